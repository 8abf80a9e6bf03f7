//! Reads the algorithms in `static/algorithms`. `docs/author/other-content.md` describes their files.

use std::path::Path;

use netsplit_content::chapters::{Book, Placed};
use netsplit_content::scene::read::{items, items_of, texts};
use netsplit_content::terms::slug;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::read_folder;
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::problem::{Problem, did_you_mean};

use crate::content::lines;

/// In its prose, backticks mark the name of a variable.
pub(crate) struct Algorithm {
    /// Its file's name, without `.toml`.
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) summary: String,
    pub(crate) paper: String,
    /// The ids of the main parts of the cards that teach it.
    pub(crate) scenes: Vec<String>,
    pub(crate) on_disk: Vec<Variable>,
    pub(crate) in_memory: Vec<Variable>,
    pub(crate) messages: Vec<Message>,
    pub(crate) roles: Vec<Role>,
    pub(crate) guarantee: String,
    /// How the simulated protocol differs; may be empty.
    pub(crate) simulation: String,
}

pub(crate) struct Variable {
    pub(crate) name: String,
    pub(crate) says: String,
}

pub(crate) struct Message {
    pub(crate) name: String,
    /// May be empty.
    pub(crate) fields: String,
    pub(crate) says: String,
    /// The labels that it and its replies have on a space-time diagram.
    pub(crate) arrows: Vec<String>,
}

pub(crate) struct Role {
    pub(crate) name: String,
    pub(crate) rules: Vec<Rule>,
}

/// The two halves of one sentence.
pub(crate) struct Rule {
    pub(crate) when: String,
    pub(crate) then: String,
}

impl Algorithm {
    pub(crate) fn path(&self) -> String {
        format!("algorithms/{}/", self.id)
    }

    pub(crate) fn is_taught_by(&self, one: &Placed<'_>) -> bool {
        self.scenes.iter().any(|id| id == one.id())
    }
}

/// Reads `algorithms` in a folder such as `static`, if it is there.
pub(crate) fn read(content: &Path, book: &Book) -> Result<Vec<Algorithm>, String> {
    let folder = content.join("algorithms");
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    read_folder(&folder, "toml", |file, text| algorithm(file, text, book)).map_err(|mut problems| {
        // A scene's file may have the same name.
        for problem in &mut problems {
            problem.file.insert_str(0, "algorithms/");
        }
        lines(problems)
    })
}

fn algorithm(file: &str, text: &str, book: &Book) -> Result<Algorithm, Vec<Problem>> {
    let id = file.strip_suffix(".toml").unwrap_or(file).to_owned();
    if slug(&id) != id {
        let expected = "expected a file name of lower-case letters and digits, with hyphens between words";
        return Err(vec![Problem::general(expected)]);
    }
    let (tree, reader) = (toml_tree::read(text)?, Reader::default());
    let mut fields = reader.table("", &tree);
    require_items(&mut fields, "scenes", "the ids of the scenes that teach it");
    require_items(&mut fields, "roles", "the roles of its nodes, each with its rules");
    let algorithm = Algorithm {
        id,
        name: fields.require_text("name", "the algorithm’s usual name"),
        summary: fields.require_text("summary", "one sentence on how it works"),
        paper: fields.require_text("paper", "its paper’s authors, title and sections"),
        scenes: items_of(&mut fields, "scenes", |reader, path, tree| scene(reader, path, tree, book))
            .into_iter()
            .flatten()
            .collect(),
        on_disk: items(&mut fields, "on_disk", variable),
        in_memory: items(&mut fields, "in_memory", variable),
        messages: items(&mut fields, "messages", message),
        roles: items(&mut fields, "roles", role),
        guarantee: prose(&mut fields, "guarantee", "what it guarantees, and under which assumptions"),
        simulation: fields
            .get("simulation")
            .map(|_| prose(&mut fields, "simulation", ""))
            .unwrap_or_default(),
    };
    fields.finish();
    let problems = reader.problems();
    if problems.is_empty() { Ok(algorithm) } else { Err(problems) }
}

fn scene(reader: &Reader, path: &str, tree: &Tree, book: &Book) -> Option<String> {
    let id = reader.text(path, tree)?;
    let card = book.card(&id);
    if card.is_none() {
        let near = did_you_mean(&id, book.cards().map(|one| one.id()));
        reader.add(tree.line, path, format!("no card’s main scene is called “{id}”{near}"));
    }
    card.map(|one| one.id().to_owned())
}

fn variable(fields: &mut Fields<'_>) -> Variable {
    Variable {
        name: fields.require_text("name", "the variable’s name"),
        says: prose(fields, "says", "what the variable holds"),
    }
}

fn message(fields: &mut Fields<'_>) -> Message {
    Message {
        name: fields.require_text("name", "the message’s name in the paper"),
        fields: fields.text("fields"),
        says: prose(fields, "says", "who sends the message, and why"),
        arrows: texts(fields, "arrows"),
    }
}

fn role(fields: &mut Fields<'_>) -> Role {
    require_items(fields, "rules", "the role’s rules");
    Role {
        name: prose(fields, "name", "a role, such as \"Leader\""),
        rules: items(fields, "rules", |fields| Rule {
            when: prose(fields, "when", "an event or a condition, such as \"On a timeout\""),
            then: prose(fields, "then", "what the node does"),
        }),
    }
}

fn prose(fields: &mut Fields<'_>, name: &'static str, what: &str) -> String {
    let text = fields.require_text(name, what);
    if text.matches('`').count() % 2 == 1 {
        let line = fields.get(name).and_then(|tree| tree.line);
        fields.reader().add(line, &fields.path(name), "expected a second ` after the variable".to_owned());
    }
    text
}

fn require_items(fields: &mut Fields<'_>, name: &'static str, what: &str) {
    let is_empty = |tree: &&Tree| matches!(&tree.value, Value::List(list) if list.is_empty());
    if let Some(tree) = fields.require(name, what).filter(is_empty) {
        let message = format!("expected {what}, but the list is empty");
        fields.reader().add(tree.line, &fields.path(name), message);
    }
}
