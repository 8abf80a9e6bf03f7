//! Finds a scene by its id, or by the id of a retired scene that its card `replaces`.

use std::path::Path;

use netsplit_scenario::format::fields::Reader;
use netsplit_scenario::format::files::read_text;
use netsplit_scenario::format::toml_tree;

use crate::scene::Scene;
use crate::scene::pack::{CHAPTER_FILE, chapter_folders};
use crate::scene::read::{items, texts};

/// The retired ids of each card, with the id of its main scene.
pub(crate) struct Replacements(Vec<(Vec<String>, String)>);

impl Replacements {
    /// Reads the chapters in a folder such as `static`. [`super::Book::read`] reports their mistakes.
    pub(crate) fn read(content: &Path) -> Self {
        let of_chapter = |folder: &Path| {
            let tree = toml_tree::read(&read_text(&folder.join(CHAPTER_FILE)).ok()?).ok()?;
            let reader = Reader::default();
            Some(items(&mut reader.table("", &tree), "sections", |section| {
                items(section, "cards", |card| (texts(card, "replaces"), card.text("scene")))
            }))
        };
        let folders = chapter_folders(&content.join("chapters"));
        Self(folders.iter().filter_map(|folder| of_chapter(folder)).flatten().flatten().collect())
    }

    /// The scene's index in `scenes`.
    pub(crate) fn find<'a>(
        &self,
        id: &str,
        scenes: impl Iterator<Item = &'a Scene> + Clone,
    ) -> Option<usize> {
        let index = |id: &str| scenes.clone().position(|scene| scene.slug == id);
        index(id)
            .or_else(|| index(&self.0.iter().find(|(retired, _)| retired.iter().any(|old| old == id))?.1))
    }
}
