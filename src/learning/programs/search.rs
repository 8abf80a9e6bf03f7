//! The search in the site's header. `static/scripts/site/search.js` loads it when the field gets the focus.

use netsplit_content::search::{self, Hit, Index};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
pub struct Search(Index);

#[wasm_bindgen]
impl Search {
    /// Reads `search.txt`. Returns nothing if it is damaged.
    pub fn read(text: &str) -> Option<Self> {
        search::read(text).map(|entries| Self(Index::new(entries)))
    }

    /// A line for each result, best first. Tabs separate its address, name and kind, and the pieces of its excerpt.
    pub fn find(&self, query: &str) -> Vec<String> {
        let line = |hit: Hit<'_>| {
            [hit.address().as_str(), &hit.entry.name, &hit.entry.kind, &hit.excerpt.join("\t")].join("\t")
        };
        self.0.find(query).into_iter().map(line).collect()
    }

    /// The line above the results.
    pub fn status(&self, query: &str, results: usize) -> String {
        self.0.status(query, results)
    }
}

fn main() {
    std::panic::set_hook(Box::new(netsplit_browser::show_panic));
}
