//! The pages that the search can find, and the file that lists them.

use std::ops::Range;

use crate::scene::display_name;
use crate::terms::{Term, plain, slug};

/// The id of the part of a term's page that says what it is confused with.
pub const UNLIKE: &str = "confused-with";
/// The kind of the manual's pages.
pub const MANUAL: &str = "Manual";
const TERM: &str = "Term";
/// A shorter sentence, such as “No.”, stays with the next one, which gives the reason.
const SHORTEST_SENTENCE: usize = 36;

/// One page, with the texts that it is found by.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Relative to the site's root.
    pub path: String,
    /// Such as “Term” or “Lesson plan”.
    pub kind: String,
    pub name: String,
    /// Its score is scaled to this percentage, so that a term comes before a lesson plan that matches equally well.
    pub priority: u8,
    pub passages: Vec<(Field, String)>,
    /// The ids of the page's parts, each with the index of its first passage.
    anchors: Vec<(usize, String)>,
}

/// The part of a page that a passage comes from. It sets the passage's weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Name,
    Synonym,
    /// A related name, or words that people type. Results don't show it.
    Keyword,
    /// A definition or a takeaway. A result shows it unless another sentence matches better.
    Summary,
    /// A question that the next passage answers.
    Question,
    /// One sentence of an explanation.
    Sentence,
    /// Like a sentence, but results don't show it.
    Detail,
    /// In a choice, a name of its first design, or of its second. Results don't show it.
    FirstDesign,
    SecondDesign,
}

impl Field {
    pub(super) const ALL: [Self; 9] = [
        Self::Name,
        Self::Synonym,
        Self::Keyword,
        Self::Summary,
        Self::Question,
        Self::Sentence,
        Self::Detail,
        Self::FirstDesign,
        Self::SecondDesign,
    ];
}

impl Entry {
    pub fn new(path: String, kind: &str, name: &str, priority: u8) -> Self {
        let [kind, name] = [kind, name].map(on_one_line);
        Self { path, kind, passages: vec![(Field::Name, name.clone())], name, priority, anchors: Vec::new() }
    }

    pub fn of_term(term: &Term, path: String) -> Self {
        let mut entry = Self::new(path, TERM, &display_name(&term.name), 100);
        entry.add(Field::Synonym, &term.also);
        entry.add(Field::Keyword, term.related.iter().chain(&term.typed));
        entry.add(Field::Summary, [&term.says]);
        entry.start_part(UNLIKE);
        entry.add(Field::Sentence, [&term.unlike]);
        for question in &term.questions {
            entry.start_part(&slug(&question.ask));
            entry.add(Field::Question, [&question.ask]);
            entry.add(Field::Sentence, [&question.say]);
        }
        entry
    }

    pub(super) fn is_term(&self) -> bool {
        self.kind == TERM
    }

    pub(super) fn is_manual(&self) -> bool {
        self.kind == MANUAL
    }

    /// The index of the passage that lists the names in one of the manual's tables, if the query is one of them.
    pub(super) fn table_with(&self, query: &str) -> Option<usize> {
        let has_name = |names: &str| names.split(", ").any(|name| name == query.trim());
        let lists_it = |(field, text): &(Field, String)| *field == Field::Sentence && has_name(text);
        self.is_manual().then(|| self.passages.iter().position(lists_it))?
    }

    /// The following passages are in the element with this id. An empty id means the top of the page.
    pub fn start_part(&mut self, anchor: &str) {
        self.anchors.retain(|(first, _)| *first < self.passages.len());
        self.anchors.push((self.passages.len(), anchor.to_owned()));
    }

    /// The id of a passage's part, and the indices of that part's passages.
    pub(super) fn part_of(&self, passage: usize) -> (&str, Range<usize>) {
        let (before, after) =
            self.anchors.split_at(self.anchors.partition_point(|(first, _)| *first <= passage));
        let (start, anchor) = before.last().map_or((0, ""), |(first, anchor)| (*first, anchor));
        (
            anchor,
            start..after.first().map_or(self.passages.len(), |(first, _)| self.passages.len().min(*first)),
        )
    }

    /// Adds texts without their links. An explanation is split into its sentences.
    pub fn add(&mut self, field: Field, texts: impl IntoIterator<Item = impl AsRef<str>>) {
        for text in texts {
            let text = on_one_line(&plain(text.as_ref()));
            let parts = if field == Field::Sentence { sentences(&text) } else { vec![text.as_str()] };
            for passage in parts.into_iter().filter(|part| !part.is_empty()) {
                self.passages.push((field, passage.to_owned()));
            }
        }
    }
}

fn on_one_line(text: &str) -> String {
    text.split_ascii_whitespace().collect::<Vec<_>>().join(" ")
}

fn sentences(text: &str) -> Vec<&str> {
    let (mut sentences, mut start) = (Vec::new(), 0);
    for (space, _) in text.match_indices(' ') {
        let before = &text[start..space];
        // “e.g.”, “et al.” and “vs.” don't end a sentence.
        if before.ends_with(['.', '?', '!'])
            && before.len() >= SHORTEST_SENTENCE
            && !["e.g.", " al.", " vs."].iter().any(|end| before.ends_with(end))
        {
            sentences.push(before);
            start = space + 1;
        }
    }
    sentences.push(&text[start..]);
    sentences
}

/// The text for [`read`]. Each entry is a line with its path, kind, name and priority, then a line for each further passage
/// and each anchor, and an empty line.
pub fn write(entries: &[Entry]) -> String {
    let mut lines = Vec::new();
    for Entry { path, kind, name, priority, passages, anchors } in entries {
        lines.push(format!("{path}\t{kind}\t{name}\t{priority}"));
        lines.extend(passages.iter().skip(1).map(|(field, text)| format!("{}\t{text}", *field as u8)));
        lines.extend(anchors.iter().map(|(first, anchor)| format!("#{first}\t{anchor}")));
        lines.push(String::new());
    }
    lines.join("\n") + "\n"
}

/// Returns nothing if the text is damaged.
pub fn read(text: &str) -> Option<Vec<Entry>> {
    let entry = |text: &str| {
        let mut lines = text.lines();
        let [path, kind, name, priority] = lines.next()?.split('\t').collect::<Vec<_>>()[..] else {
            return None;
        };
        let mut entry = Entry::new(path.to_owned(), kind, name, priority.parse().ok()?);
        for line in lines {
            let (field, text) = line.split_once('\t')?;
            match field.strip_prefix('#') {
                Some(first) => entry.anchors.push((first.parse().ok()?, text.to_owned())),
                None => {
                    entry.passages.push((*Field::ALL.get(field.parse::<usize>().ok()?)?, text.to_owned()));
                }
            }
        }
        Some(entry)
    };
    text.strip_suffix("\n\n")?.split("\n\n").map(entry).collect()
}
