//! Reads the lab's experiments, for the links from the cards and the scenes, and for the search.

use std::path::Path;

use netsplit_content::chapters::Book;
use netsplit_scenario::format::files::read_folder;
use netsplit_scenario::format::text;
use netsplit_scenario::format::tree::{Value, field, text_field};

use crate::content::lines;

pub(crate) struct Experiment {
    id: String,
    pub(crate) name: String,
    pub(crate) question: String,
    pub(crate) say: String,
    /// The ids of the scenes whose cards link to it.
    pub(crate) cards: Vec<String>,
    /// The ids of the scenes whose “Open in the lab” opens it, in place of their own run.
    pub(crate) opened_by: Vec<String>,
}

impl Experiment {
    pub(crate) fn path(&self) -> String {
        format!("lab/#/experiment/{}", self.id)
    }
}

/// The lab's build checks the other fields.
pub(crate) fn read(folder: &Path, book: &Book) -> Result<Vec<Experiment>, String> {
    let folder = folder.join("experiments");
    if !folder.exists() {
        return Ok(Vec::new());
    }
    let all = read_folder(&folder, "toml", |_, text| {
        let tree = text::tree(text)?;
        let text = |name| text_field(&tree, name).unwrap_or_default().to_owned();
        let list = |name| match field(&tree, name) {
            Some(Value::List(items)) => items
                .iter()
                .filter_map(|item| if let Value::Text(id) = &item.value { Some(id.clone()) } else { None })
                .collect(),
            _ => Vec::new(),
        };
        let [id, name, question, say] = ["id", "name", "question", "say"].map(text);
        Ok(Experiment { id, name, question, say, cards: list("cards"), opened_by: list("opened_by") })
    });
    let all = all.map_err(lines)?;
    for one in &all {
        if let Some(scene) =
            one.cards.iter().chain(&one.opened_by).find(|id| book.path_of_scene(id).is_none())
        {
            return Err(format!("experiments: {}: no scene is called “{scene}”", one.id));
        }
    }
    Ok(all)
}
