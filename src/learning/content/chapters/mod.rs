//! The book's chapters. A chapter is a numbered folder in `static/chapters`, with a `chapter.toml` and its scenes.
//! `docs/author/other-content.md` describes it.

mod main_path;
mod read;
mod replaced;
mod texts;

#[cfg(test)]
mod tests;

use std::rc::Rc;

use crate::scene::pack::SceneFile;
use crate::scene::{Scene, Stage};
use crate::terms::slug;

pub use main_path::{PathEntry, Target};
pub use read::{section_names, unknown_section};
pub(crate) use replaced::Replacements;

/// The address of a chapter's last page, which no card can have.
const TAKEAWAYS: &str = "takeaways";
const ENDING: &str = "ending";

#[derive(Debug)]
pub struct Book {
    /// The scene on the start page.
    pub start: Rc<SceneFile>,
    pub chapters: Vec<Chapter>,
    /// Every scene, including the first one.
    pub scenes: Vec<Rc<SceneFile>>,
}

#[derive(Debug)]
pub struct Chapter {
    pub number: u32,
    pub title: String,
    /// A few of its terms.
    pub topics: String,
    /// One sentence.
    pub summary: String,
    /// The URL of the chapter in the book.
    pub book: String,
    /// The scene whose cover stands for the chapter; may be empty.
    pub cover: String,
    pub is_in_preparation: bool,
    /// The field `short_path`: the key scenes, and the activities that follow them.
    pub main_path: Vec<PathEntry>,
    /// The ids of the lesson plans that cover it.
    pub lessons: Vec<String>,
    pub sections: Vec<Section>,
    /// The paragraphs of a page that closes the book after this chapter; usually none.
    pub ending: Vec<Theme>,
}

/// An idea that runs through several chapters.
#[derive(Debug)]
pub struct Theme {
    pub heading: String,
    /// May have links to the glossary.
    pub text: String,
    /// The ids of the scenes that show it, from any chapter.
    pub scenes: Vec<String>,
}

#[derive(Debug, Default)]
pub struct Section {
    pub name: String,
    /// The value of `section` with which a scene that no chapter lists joins this one; may be empty.
    pub heading_in_book: String,
    /// The URL of the section in the book; may be empty.
    pub book: String,
    /// May have links to the glossary.
    pub introduction: String,
    pub cards: Vec<Card>,
}

/// One idea: a scene, and perhaps a second one that goes deeper.
#[derive(Debug)]
pub struct Card {
    /// The idea's usual name.
    pub term: String,
    /// The last part of its path.
    pub address: String,
    /// The chapter that first published it, whose number stays in its path.
    pub moved_from: Option<u32>,
    pub main: Rc<SceneFile>,
    pub deeper: Option<Rc<SceneFile>>,
    /// The ids of retired scenes whose addresses lead here.
    pub replaces: Vec<String>,
    pub practice: Option<Practice>,
}

/// The kind of practice question that tests a card's idea. The site's generator knows the kinds, and checks it.
#[derive(Debug)]
pub struct Practice {
    pub kind: String,
    /// Its line in `chapter.toml`.
    pub line: Option<u32>,
}

/// A card with its place in the book.
#[derive(Clone, Copy, Debug)]
pub struct Placed<'a> {
    pub chapter: &'a Chapter,
    pub section: &'a Section,
    pub card: &'a Card,
    /// Within the chapter, from 1.
    pub number: usize,
}

impl Book {
    pub fn cards(&self) -> impl Iterator<Item = Placed<'_>> {
        self.chapters.iter().flat_map(Chapter::cards)
    }

    /// The path of the page that plays a scene, relative to the site's root.
    pub fn path_of_scene(&self, id: &str) -> Option<String> {
        let deeper =
            || self.cards().find(|one| one.card.deeper.as_ref().is_some_and(|part| part.scene.slug == id));
        let start = || (id == self.start.scene.slug).then(String::new);
        self.card(id).map(|one| one.path()).or_else(|| Some(deeper()?.deeper_path())).or_else(start)
    }

    /// The card whose main part is this scene, or replaces it.
    pub fn card(&self, id: &str) -> Option<Placed<'_>> {
        let replaced = || self.cards().find(|one| one.card.replaces.iter().any(|old| old == id));
        self.cards().find(|one| one.id() == id).or_else(replaced)
    }

    /// A part that has got a card of its own keeps its “Go deeper” address, but isn't offered twice.
    pub fn offers_deeper(&self, card: &Card) -> bool {
        card.deeper.as_ref().is_some_and(|part| self.card(&part.scene.slug).is_none())
    }

    /// The ids that an old link may ask the lab for, but that have a page elsewhere.
    pub fn moved_ids(&self) -> impl Iterator<Item = &str> {
        let ids = self
            .cards()
            .flat_map(|one| one.card.replaces.iter().chain(one.deeper_page().map(|scene| &scene.slug)));
        ids.map(String::as_str)
    }
}

impl Chapter {
    pub fn path(&self) -> String {
        format!("book/{}/", self.number)
    }

    /// The page that ends the chapter. A chapter in preparation has none.
    pub fn takeaways_path(&self) -> Option<String> {
        (!self.is_in_preparation && self.cards().next().is_some())
            .then(|| format!("{}{TAKEAWAYS}/", self.path()))
    }

    pub fn quiz_path(&self) -> String {
        // An author's scene keeps the address if it has it.
        let mut address = main_path::QUIZ.to_owned();
        while self.cards().any(|one| one.card.address == address) {
            address.push_str("-2");
        }
        format!("{}{address}/", self.path())
    }

    pub fn ending_path(&self) -> Option<String> {
        (!self.ending.is_empty()).then(|| format!("{}{ENDING}/", self.path()))
    }

    pub fn cards(&self) -> impl Iterator<Item = Placed<'_>> {
        let cards =
            self.sections.iter().flat_map(|section| section.cards.iter().map(move |card| (section, card)));
        cards.zip(1..).map(|((section, card), number)| Placed { chapter: self, section, card, number })
    }
}

impl Section {
    /// Its id on the chapter's page.
    pub fn anchor(&self) -> String {
        slug(&self.name)
    }
}

impl<'a> Placed<'a> {
    pub fn path(&self) -> String {
        format!("book/{}/{}/", self.chapter_in_path(), self.card.address)
    }

    pub fn chapter_in_path(&self) -> u32 {
        self.card.moved_from.unwrap_or(self.chapter.number)
    }

    /// Its “Go deeper” part, if that has a page of its own. Only a scene on the cluster can share the card's page.
    pub fn deeper_page(&self) -> Option<&'a Scene> {
        self.card.deeper.as_ref().map(|part| &part.scene).filter(|scene| scene.stage != Stage::Cluster)
    }

    pub fn deeper_path(&self) -> String {
        self.path() + if self.deeper_page().is_some() { "deeper/" } else { "#deeper" }
    }

    /// The id of its main part.
    pub fn id(&self) -> &'a str {
        &self.card.main.scene.slug
    }
}
