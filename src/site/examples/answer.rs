//! Reads an example's answer. `docs/author/other-content.md` describes the file.

use std::ops::RangeInclusive;

use netsplit_content::runs::Variant;
use netsplit_content::scene::read::{items, items_of, texts};
use netsplit_scenario::format::fields::{Fields, Reader, whole};
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::problem::Problem;

use super::choice::Choice;
use super::moment::{Moment, Picture};
use super::text::Text;

/// How many `[[moments]]` a file has.
pub(crate) const MOMENTS: usize = 3;

/// The marks that a page can explain. Each name is also a class in `examples.css`.
const MARKS: [(&str, &str); 9] = [
    ("newest", "latest acknowledged value"),
    ("uncommitted", "not known to be committed"),
    ("stale", "stale"),
    ("conflicting", "in conflict"),
    ("discarded", "discarded"),
    ("write-set", "in the write’s quorum"),
    ("read-set", "in the read’s quorum"),
    ("crown", "leads; its term or epoch rises with each new leader"),
    ("countdown", "time until it asks for votes; a pre-vote is a trial round"),
];

pub(crate) struct Answer {
    pub(crate) file: String,
    pub(crate) question: String,
    pub(crate) short: Text,
    pub(crate) explanation: Text,
    pub(crate) typed: Vec<String>,
    pub(crate) legend: Vec<(&'static str, &'static str)>,
    pub(crate) chapter: Option<u32>,
    /// Each one's title and URL.
    pub(crate) sources: Vec<(String, String)>,
    /// Three and then the contrast, or three for each design of a choice.
    pub(crate) moments: Vec<Moment>,
    pub(crate) form: Form,
}

pub(crate) enum Form {
    WhatIf {
        /// The index of the moment that the contrast differs from.
        beside: usize,
        /// The index of the moment that answers the question.
        answered_by: usize,
    },
    Choice(Choice),
}

impl Answer {
    pub(crate) fn parse(file: &str, text: &str, run: Tree) -> Result<Self, Vec<Problem>> {
        let (tree, reader) = (toml_tree::read(text)?, Reader::default());
        let answer = reader.whole_table("", &tree, |fields| {
            let (run, picture) = (Variant::of(run).changed_by(fields), Picture::default().changed_by(fields));
            let (form, moments) = if fields.get("designs").is_some() {
                let (choice, moments) = Choice::read(fields, &run, &picture);
                (Form::Choice(choice), moments)
            } else {
                read_what_if(fields, &run, &picture)
            };
            Self {
                file: file.to_owned(),
                question: fields.require_text("question", "a question"),
                short: Text::require(fields, "answer"),
                explanation: Text::require(fields, "explanation"),
                typed: texts(fields, "typed"),
                legend: items_of(fields, "legend", |reader, path, tree| {
                    reader.choice(path, tree, &MARKS.map(|mark| (mark.0, mark))).unwrap_or_default()
                }),
                chapter: fields.integer("chapter", 1..=255),
                sources: items(fields, "sources", |source| {
                    (source.require_text("title", "a title"), source.require_text("url", "a URL"))
                }),
                moments,
                form,
            }
        });
        let mut problems = reader.problems();
        for text in answer.general_texts() {
            if text.words.contains('{') {
                problems.push(
                    text.problem("only `say` can have a measure in braces, and only that of a picture"),
                );
            }
            problems.extend(text.unclaimed_numbers(answer.moments.iter().flat_map(|moment| &moment.claims)));
        }
        problems
            .extend(answer.moments.iter().flat_map(|moment| moment.say.unclaimed_numbers(&moment.claims)));
        if problems.is_empty() { Ok(answer) } else { Err(problems) }
    }

    pub(crate) fn choice(&self) -> Option<&Choice> {
        match &self.form {
            Form::Choice(choice) => Some(choice),
            Form::WhatIf { .. } => None,
        }
    }

    /// The texts that aren't about one picture.
    pub(super) fn general_texts(&self) -> impl Iterator<Item = &Text> {
        [&self.short, &self.explanation].into_iter().chain(self.choice().into_iter().flat_map(Choice::texts))
    }

    pub(crate) fn error(&self, text: &Text, message: impl Into<String>) -> String {
        format!("{}: {}\n", self.file, text.problem(message))
    }
}

fn read_what_if(fields: &mut Fields<'_>, run: &Variant, picture: &Picture) -> (Form, Vec<Moment>) {
    let number = |fields: &mut Fields<'_>, name| Some(whole_between(fields, name, 1..=MOMENTS)? - 1);
    let mut moments =
        exactly(fields, "moments", MOMENTS, "three [[moments]]", |fields| Moment::read(fields, run, picture));
    let contrast = exactly(fields, "contrast", 1, "one [contrast]", |fields| {
        let at = fields.time("at_ms").unwrap_or_default();
        let nearest = (0..moments.len()).min_by_key(|index| moments[*index].at.0.abs_diff(at.0));
        let beside = number(fields, "beside").or(nearest).unwrap_or_default();
        (beside, Moment::read(fields, run, moments.get(beside).map_or(picture, |other| &other.picture)))
    });
    let beside = contrast.first().map_or(0, |(beside, _)| *beside);
    moments.extend(contrast.into_iter().map(|(_, moment)| moment));
    (Form::WhatIf { beside, answered_by: number(fields, "answered_by").unwrap_or(beside) }, moments)
}

pub(super) fn whole_between(
    fields: &mut Fields<'_>,
    name: &'static str,
    range: RangeInclusive<usize>,
) -> Option<usize> {
    let expected = format!("a whole number from {} to {}", range.start(), range.end());
    fields.value(name, &expected, |value| whole(value).filter(|number| range.contains(number)))
}

/// Reads a list of tables, and reports it unless it has `count` of them.
pub(super) fn exactly<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    count: usize,
    expected: &str,
    read: impl Fn(&mut Fields<'_>) -> T,
) -> Vec<T> {
    let found = items(fields, name, read);
    if found.len() != count {
        let line = fields.get(name).and_then(|tree| tree.line);
        fields.reader().add(line, name, format!("expected {expected}, found {}", found.len()));
    }
    found
}
