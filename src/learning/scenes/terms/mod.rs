//! The index: what a word of the field means in one sentence, what it is taken for, and where to see it happen.
//!
//! People write it in `static/terms`: each file there is a topic with its terms, and `static/runs` has the runs that
//! show them (`docs/author/write-a-term.md`). [`pack()`] plays each run to its moment, holds it to what is claimed of it, and
//! makes it a link, so that the page only has to show it. [`crate::search`] finds terms by what people type. Texts elsewhere lead to
//! a term by any name that it has here ([`linked()`]).

mod linked;
pub(crate) mod pack;

use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::{FileProblem, with_file_name};
use netsplit_scenario::format::plain;
use netsplit_scenario::format::tree::{Tree, Value};

use crate::scene::read::{MOST, items, texts as list_of_texts};
use crate::texts;

pub use linked::{GLOSSARY, address, linked, plain};
pub use pack::pack;

#[cfg(test)]
mod tests;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Term {
    /// What its address ends with, such as `vector-clock`: made from its name.
    pub slug: String,
    /// The heading that it stands under.
    pub topic: String,
    pub name: String,
    /// What it is.
    pub says: String,
    /// Its synonyms.
    pub also: Vec<String>,
    /// Names of its parts, kinds and neighbours. One that has no entry of its own leads to this term.
    pub related: Vec<String>,
    /// What it is taken for; empty if nothing.
    pub unlike: String,
    /// What people type who don’t know the word. It is not shown.
    pub typed: Vec<String>,
    pub questions: Vec<Question>,
    pub see: Vec<See>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    pub ask: String,
    pub say: String,
}

/// A run at its moment, or a guided run.
#[derive(Clone, Debug, PartialEq)]
pub struct See {
    pub address: String,
    /// What there is to see at the moment, or what the guided run asks.
    pub say: String,
}

impl Term {
    /// Those that may have links.
    fn texts(&self) -> impl Iterator<Item = &String> {
        self.questions.iter().map(|question| &question.say).chain([&self.unlike])
    }
}

/// The term with this name: its own, a synonym, one that people type, or else a related one.
pub fn called<'a>(terms: &'a [Term], name: &str) -> Option<&'a Term> {
    let name = slug(name);
    // “Timeouts” are explained under “timeout”.
    let is_it = |other: &String| {
        let other = slug(other);
        name.trim_end_matches('s') == other.trim_end_matches('s')
    };
    let has = |term: &&Term| term.also.iter().chain(&term.typed).any(is_it);
    let named = terms.iter().find(|term| is_it(&term.name)).or_else(|| terms.iter().find(has));
    named.or_else(|| terms.iter().find(|term| term.related.iter().any(is_it)))
}

impl See {
    /// The id of its scene, if it is one.
    pub fn scene(&self) -> Option<&str> {
        [pack::DRAWN, pack::GUIDED].iter().find_map(|start| self.address.strip_prefix(start))
    }

    /// The payload of its link, if it is a run at its moment.
    pub fn run(&self) -> Option<&str> {
        self.address.strip_prefix(pack::RUN)
    }
}

/// Reads what [`pack()`] wrote.
pub fn unpack(text: &str) -> Result<Vec<Term>, Vec<FileProblem>> {
    let see = |fields: &mut Fields<'_>| {
        Some(See { address: fields.require_text("address", ""), say: fields.require_text("say", "") })
    };
    let read = |text| {
        let tree = plain::read(text)?;
        let reader = Reader::default();
        let mut fields = reader.table("", &tree);
        let topics = fields.get("topics").map(|tree| reader.list("topics", tree, usize::MAX));
        let terms = topics.into_iter().flatten().flat_map(|(path, tree)| topic(&reader, &path, tree, see));
        let terms: Vec<Term> = terms.collect();
        let problems = reader.problems();
        if problems.is_empty() { Ok(terms) } else { Err(problems) }
    };
    with_file_name("terms", read(text))
}

/// Reads a topic. `see` reads where to see one of its terms.
fn topic(
    reader: &Reader,
    path: &str,
    tree: &Tree,
    see: impl Fn(&mut Fields<'_>) -> Option<See>,
) -> Vec<Term> {
    let mut fields = reader.table(path, tree);
    let topic = fields.require_text("topic", texts::A_TOPIC);
    let terms = items(&mut fields, "terms", |fields| {
        let name = fields.require_text("name", texts::A_TERM);
        Term {
            slug: slug(&name),
            topic: topic.clone(),
            name,
            says: fields.require_text("says", texts::ONE_SENTENCE),
            also: list_of_texts(fields, "also"),
            related: list_of_texts(fields, "related"),
            unlike: fields.text("unlike"),
            typed: list_of_texts(fields, "typed"),
            questions: items(fields, "questions", |fields| Question {
                ask: fields.require_text("ask", texts::A_QUESTION),
                say: fields.require_text("say", texts::ITS_ANSWER),
            }),
            see: items(fields, "see", &see).into_iter().flatten().collect(),
        }
    });
    fields.finish();
    terms
}

/// Such as `r-w-n` for “R + W > N”.
pub fn slug(name: &str) -> String {
    // Only ASCII remains, and Unicode's case tables would add several kB to the start page.
    let name = name.to_ascii_lowercase();
    let words = name.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// The text for [`unpack`].
fn write(terms: &[Term]) -> String {
    let text = |text: &String| Tree::from(Value::Text(text.clone()));
    let texts = |texts: &[String]| Tree::from(Value::List(texts.iter().map(text).collect()));
    let table = |fields: Vec<(&str, Tree)>| {
        let fields = fields
            .into_iter()
            .filter(|(_, tree)| !matches!(&tree.value, Value::List(list) if list.is_empty()));
        Tree::from(Value::Table(fields.map(|(name, tree)| (name.to_owned(), tree)).collect()))
    };
    let question = |one: &Question| table(vec![("ask", text(&one.ask)), ("say", text(&one.say))]);
    let see = |one: &See| table(vec![("address", text(&one.address)), ("say", text(&one.say))]);
    let term = |term: &Term| {
        table(vec![
            ("name", text(&term.name)),
            ("says", text(&term.says)),
            ("also", texts(&term.also)),
            ("related", texts(&term.related)),
            ("unlike", text(&term.unlike)),
            ("typed", texts(&term.typed)),
            ("questions", Value::List(term.questions.iter().map(question).collect()).into()),
            ("see", Value::List(term.see.iter().map(see).collect()).into()),
        ])
    };
    let topic = |terms: &[Term]| {
        table(vec![
            ("topic", text(&terms[0].topic)),
            ("terms", Value::List(terms.iter().map(term).collect()).into()),
        ])
    };
    let topics =
        terms.chunk_by(|a, b| a.topic == b.topic).flat_map(|terms| terms.chunks(MOST)).map(topic).collect();
    plain::write(&vec![("topics".to_owned(), Value::List(topics).into())])
}
