//! The search in the site's header. `static/scripts/site/search.js` loads it when the field gets the focus.

use netsplit_scenes::terms::{Index, unpack};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
pub struct Search(Index);

#[wasm_bindgen]
impl Search {
    /// Reads `search.txt`. Returns nothing if it is damaged.
    pub fn read(text: &str) -> Option<Self> {
        unpack(text).ok().map(|entries| Self(Index::new(entries)))
    }

    /// Four texts for each result, best first: its path, name, kind and description.
    pub fn find(&self, query: &str) -> Vec<String> {
        let results = self.0.find(query).into_iter().filter_map(|entry| {
            let page = entry.see.first()?;
            Some([&page.address, &entry.name, &entry.topic, &page.say].map(String::clone))
        });
        results.flatten().collect()
    }
}

fn main() {}
