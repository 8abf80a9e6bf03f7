//! Reads the chapters and their scenes, and gives each scene a card.

use std::cell::RefCell;
use std::path::Path;
use std::rc::Rc;

use netsplit_scenario::format::fields::{Fields, Reader, whole};
use netsplit_scenario::format::files::{FileProblem, read_text, with_file_name};
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::{Value, field, text_field};
use netsplit_scenario::problem::{Problem, did_you_mean, one_of};
use netsplit_sim::collections::sorting::InOrder;

use super::{Book, Card, Chapter, Practice, Replacements, Section, texts};
use crate::scene::Stage;
use crate::scene::pack::{CHAPTER_FILE, SceneFile, chapter_folders, read_scenes};
use crate::scene::read::{items, texts as list_of_texts};
use crate::terms::slug;

type Problems = Vec<FileProblem>;
/// The chapter's number and the address in each card's path.
type Addresses = RefCell<Vec<(u32, String)>>;

fn problem(file: impl ToString, message: impl Into<String>) -> Problems {
    vec![FileProblem { file: file.to_string(), problem: Problem::general(message.into()) }]
}

impl Book {
    /// Reads `chapters` and `scenes` in a folder such as `static`. A scene that no `chapter.toml` lists gets a card at the
    /// end of the section that it names. Those in `scenes` belong to the first chapter.
    pub fn read(content: &Path) -> Result<Self, Problems> {
        let (folder, own) = (content.join("chapters"), content.join("scenes"));
        let mut numbered = Vec::new();
        for chapter in chapter_folders(&folder) {
            let number = chapter.file_name().and_then(|name| name.to_str()?.parse::<u32>().ok());
            let number = number.ok_or_else(|| problem(chapter.display(), texts::NUMBERED_FOLDER))?;
            numbered.push((number, shared(&chapter)?, chapter.join(CHAPTER_FILE)));
        }
        numbered.put_in_order_by_key(|(number, ..)| *number);
        let (_, first, _) =
            numbered.first_mut().ok_or_else(|| problem(folder.display(), texts::NO_CHAPTER))?;
        if own.is_dir() {
            first.extend(shared(&own)?);
        }
        let is_start = |one: &Rc<SceneFile>| one.scene.slug == "start" && one.scene.stage == Stage::Theatre;
        let start = shared(&folder)?
            .into_iter()
            .find(is_start)
            .ok_or_else(|| problem(folder.display(), texts::NO_START))?;
        let mut scenes: Vec<Rc<SceneFile>> = Vec::new();
        for one in [&start].into_iter().chain(numbered.iter().flat_map(|(_, scenes, _)| scenes)) {
            if scenes.iter().any(|other| other.scene.slug == one.scene.slug) {
                return Err(problem(&one.file, texts::id_is_taken(&one.scene.slug)));
            } else if slug(&one.scene.slug).is_empty() {
                return Err(problem(&one.file, texts::NO_ADDRESS));
            } else if one.scene.beats.is_empty() {
                return Err(problem(&one.file, texts::NO_BEATS));
            }
            scenes.push(Rc::clone(one));
        }
        let known = Known { scenes: scenes.clone(), replacements: Replacements::read(content) };
        let mut book = Self { start, chapters: Vec::new(), scenes };
        let addresses = Addresses::default();
        for (number, _, file) in &numbered {
            let chapter = chapter(*number, file, &known, &addresses);
            book.chapters.push(with_file_name(&file.display().to_string(), chapter)?);
        }
        for (place, (_, scenes, _)) in numbered.iter().enumerate() {
            scenes.iter().for_each(|one| book.list(place, one, &known));
        }
        Ok(book)
    }

    /// Gives a scene a card, unless it is part of one.
    fn list(&mut self, chapter: usize, one: &Rc<SceneFile>, known: &Known) {
        let scene = &one.scene;
        let is_part = |card: &Card| {
            [Some(&card.main), card.deeper.as_ref()].iter().flatten().any(|part| Rc::ptr_eq(part, one))
        };
        if self.cards().any(|placed| is_part(placed.card)) {
            return;
        }
        let deeper = known.find(&scene.cluster).filter(|other| {
            other.scene.stage == Stage::Cluster || self.moved_ids().any(|id| id == scene.cluster)
        });
        let number = self.chapters[chapter].number;
        // A scene of one's own may be named after a term that already has a card.
        let mut address = slug(&scene.slug);
        while [super::TAKEAWAYS, super::ENDING].contains(&&*address)
            || self.cards().any(|other| other.chapter_in_path() == number && other.card.address == address)
        {
            address.push_str("-2");
        }
        let named = |section: &Section| {
            !scene.section.0.is_empty()
                && [&section.heading_in_book, &section.name].contains(&&scene.section.0)
        };
        let sections = &mut self.chapters[chapter].sections;
        let other = || sections.iter().position(|section| section.name == texts::OTHER);
        let place = sections.iter().position(named).or_else(other).unwrap_or_else(|| {
            sections.push(Section { name: texts::OTHER.to_owned(), ..Section::default() });
            sections.len() - 1
        });
        sections[place].cards.push(Card {
            term: scene.title.clone(),
            address,
            moved_from: None,
            main: Rc::clone(one),
            deeper,
            replaces: Vec::new(),
            practice: None,
        });
    }
}

/// The scenes that a chapter can name.
struct Known {
    scenes: Vec<Rc<SceneFile>>,
    replacements: Replacements,
}

impl Known {
    fn find(&self, id: &str) -> Option<Rc<SceneFile>> {
        let index = self.replacements.find(id, self.scenes.iter().map(|one| &one.scene))?;
        Some(Rc::clone(&self.scenes[index]))
    }
}

fn shared(folder: &Path) -> Result<Vec<Rc<SceneFile>>, Problems> {
    Ok(read_scenes(folder)?.into_iter().map(Rc::new).collect())
}

fn chapter(number: u32, file: &Path, known: &Known, addresses: &Addresses) -> Result<Chapter, Vec<Problem>> {
    let text = read_text(file)?;
    let (tree, reader) = (toml_tree::read(&text)?, Reader::default());
    let mut fields = reader.table("", &tree);
    let mut chapter = Chapter {
        number,
        title: fields.require_text("title", texts::TITLE),
        topics: fields.text("topics"),
        summary: fields.text("summary"),
        book: fields.text("book"),
        cover: scene(&mut fields, "cover", known).map(|one| one.scene.slug.clone()).unwrap_or_default(),
        is_in_preparation: fields.boolean("in_preparation").unwrap_or_default(),
        main_path: Vec::new(),
        lessons: list_of_texts(&mut fields, "lessons"),
        sections: items(&mut fields, "sections", |fields| Section {
            name: fields.require_text("name", texts::SECTION_NAME),
            heading_in_book: fields.text("heading_in_book"),
            book: fields.text("book"),
            introduction: fields.text("introduction"),
            cards: items(fields, "cards", |fields| card(fields, number, known, addresses))
                .into_iter()
                .flatten()
                .collect(),
        }),
        ending: items(&mut fields, "ending", |fields| super::Theme {
            heading: fields.require_text("heading", texts::SECTION_NAME),
            text: fields.text("text"),
            scenes: list_of_texts(fields, "scenes"),
        }),
    };
    chapter.main_path = super::main_path::read(&mut fields, &chapter);
    fields.finish();
    for one in chapter
        .cards()
        .filter(|one| chapter.cards().take(one.number - 1).any(|earlier| earlier.id() == one.id()))
    {
        reader.add(tree.line_of("sections"), "sections", texts::listed_twice(one.id()));
    }
    let problems = reader.problems();
    if problems.is_empty() { Ok(chapter) } else { Err(problems) }
}

fn card(fields: &mut Fields<'_>, chapter: u32, known: &Known, addresses: &Addresses) -> Option<Card> {
    let term = fields.require_text("term", texts::TERM);
    let address = slug(&Some(fields.text("address")).filter(|own| !own.is_empty()).unwrap_or(term.clone()));
    let (deeper, replaces) = (scene(fields, "deeper", known), list_of_texts(fields, "replaces"));
    let practice = fields.get("practice").and_then(|tree| {
        Some(Practice { kind: fields.reader().text(&fields.path("practice"), tree)?, line: tree.line })
    });
    let moved_from = fields.value("moved_from", texts::CHAPTER_NUMBER, whole);
    let in_path = (moved_from.unwrap_or(chapter), address.clone());
    let line = fields.require("scene", texts::SCENE)?.line;
    let main = scene(fields, "scene", known)?;
    let report = |field, message: String| fields.reader().add(line, &fields.path(field), message);
    if address.is_empty() {
        report("term", texts::NO_ADDRESS.to_owned());
    } else if address == super::TAKEAWAYS || addresses.borrow().contains(&in_path) {
        report("term", texts::address_is_taken(in_path.0, &address));
    }
    addresses.borrow_mut().push(in_path);
    Some(Card { term, address, moved_from, main, deeper, replaces, practice })
}

/// The scene that a field names, if the field is there.
fn scene(fields: &mut Fields<'_>, name: &'static str, known: &Known) -> Option<Rc<SceneFile>> {
    let (tree, path) = (fields.get(name)?, fields.path(name));
    let id = fields.reader().text(&path, tree)?;
    let found = known.find(&id);
    if found.is_none() {
        let near = did_you_mean(&id, known.scenes.iter().map(|one| one.scene.slug.as_str()));
        fields.reader().add(tree.line, &path, texts::no_such_scene(&id, near));
    }
    found
}

/// The names by which a scene can join a section: each `heading_in_book` and `name` in the text of a `chapter.toml`.
pub fn section_names(chapter: &str) -> Vec<String> {
    let tree = toml_tree::read(chapter).ok();
    let Some(Value::List(sections)) = tree.as_ref().and_then(|tree| field(tree, "sections")) else {
        return Vec::new();
    };
    let mut names: Vec<&str> = sections
        .iter()
        .flat_map(|section| ["heading_in_book", "name"].map(|name| text_field(section, name)))
        .flatten()
        .collect();
    names.dedup();
    names.into_iter().map(str::to_owned).collect()
}

/// Warns that a scene will be listed under “Other”. A scene without a takeaway, such as the start page's, needs no section.
pub fn unknown_section(one: &SceneFile, headings: &[String]) -> Option<FileProblem> {
    let name = &one.scene.section.0;
    if one.scene.card.is_empty() || headings.contains(name) {
        return None;
    }
    let quoted: Vec<String> = headings.iter().map(|heading| format!("{heading:?}")).collect();
    let found = if name.is_empty() { texts::NO_SECTION.to_owned() } else { format!("{name:?}") };
    let near = did_you_mean(name, headings.iter().map(String::as_str));
    let message = texts::listed_under_other(one_of(quoted.iter().map(String::as_str)), found, near);
    let line = one.tree.line_of("section").filter(|_| !name.is_empty());
    Some(FileProblem { file: one.file.clone(), problem: Problem { line, ..Problem::at("section", message) } })
}
