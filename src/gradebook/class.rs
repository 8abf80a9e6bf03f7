//! Finds the students in a set of documents, and each student's attempts.

use crate::assignment::token::Token;
use netsplit_sim::collections::sorting::InOrder;

use crate::files::Document;
use crate::lines::Submissions;
use crate::sites::table::{self, Table};
use crate::sites::{Key, Site, file_names};
use crate::{texts, unwrapping};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Class {
    /// Each distinct token once.
    tokens: Vec<Token>,
    pub(crate) students: Vec<Student>,
    pub(crate) tables: Vec<Table>,
    /// Sentences about text that belongs to no student.
    pub(crate) problems: Vec<String>,
    has_unusable_file: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Student {
    pub(crate) key: Option<Key>,
    pub(crate) name: String,
    /// The rows and files about this student, the oldest first.
    pub(crate) entries: Vec<Entry>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Entry {
    /// The document's name and index.
    pub(crate) source: (String, usize),
    /// The index of its table, and its cells.
    pub(crate) row: Option<(usize, Vec<String>)>,
    /// Indices into the class's tokens. Each is an attempt.
    pub(crate) tokens: Vec<usize>,
    /// Why its file can't be read.
    pub(crate) problem: Option<String>,
    order: Option<[u32; 6]>,
}

impl Class {
    pub fn read(documents: &[Document]) -> Self {
        let mut class = Self::default();
        for (index, document) in documents.iter().enumerate() {
            class.add_document(index, document);
        }
        for student in &mut class.students {
            // Otherwise they stay in the order of the files and their rows.
            if student.entries.iter().all(|entry| entry.order.is_some() || entry.tokens.is_empty()) {
                student.entries.put_in_order_by_key(|entry| entry.order);
            }
        }
        class
    }

    /// The tokens to grade. [`crate::Gradebook::new`] takes their marks in this order.
    pub fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    /// Whether a file that was opened on its own has neither students nor tokens.
    pub fn has_unusable_file(&self) -> bool {
        self.has_unusable_file
    }

    /// The site for which the grades are written.
    pub fn site(&self) -> Site {
        let has_canvas_files = self.students.iter().any(|one| matches!(one.key, Some(Key::Canvas(_))));
        let sites = self.tables.iter().map(|table| table.site);
        sites.chain(has_canvas_files.then_some(Site::Canvas)).min().unwrap_or_default()
    }

    fn add_document(&mut self, index: usize, Document { name, text }: &Document) {
        let problem = text.as_ref().err().cloned();
        let entry = Entry { source: (name.clone(), index), problem, ..Entry::default() };
        let text = text.as_deref().unwrap_or_default();
        if let Some((key, owner)) = file_names::owner(name, text) {
            let tokens = self.add_tokens(unwrapping::tokens(text));
            return self.add_entry(Some(key), owner, Entry { tokens, ..entry });
        }
        let Some((table, rows)) = table::read(name, text).filter(|(_, rows)| !rows.is_empty()) else {
            return self.add_loose_text(text, entry);
        };
        for row in rows {
            let cells = row.cells;
            let tokens = self.add_tokens(table.responses(&cells).flat_map(unwrapping::tokens).collect());
            let (key, order) = (table.key(&cells), table.order(&cells));
            let typed = tokens.first().map(|token| self.tokens[*token].name.clone());
            let names = [Some(table.name(&cells)), key.as_ref().map(|key| key.text().to_owned()), typed];
            let name = names.into_iter().flatten().find(|name| !name.is_empty());
            let entry = Entry { row: Some((self.tables.len(), cells)), tokens, order, ..entry.clone() };
            self.add_entry(key, name.unwrap_or_else(|| texts::row_number(row.line)), entry);
        }
        self.tables.push(table);
    }

    /// Without a course site's identities, each token is one student, under the name in it.
    fn add_loose_text(&mut self, text: &str, entry: Entry) {
        let (file, tokens) = (entry.source.0.clone(), self.add_tokens(unwrapping::tokens(text)));
        let report =
            |problem: &str| if file.is_empty() { problem.to_owned() } else { texts::in_file(&file, problem) };
        if tokens.is_empty() {
            // A file in a folder or a zip is someone's submission. A file on its own is more likely the wrong file.
            if file.contains('/') {
                return self.add_entry(None, file.clone(), entry);
            }
            self.has_unusable_file = true;
            return self.problems.push(report(entry.problem.as_deref().unwrap_or(texts::NO_TOKEN_IN_TEXT)));
        }
        // One student's file has prose around its token, but in a list, a line without a token may be a student.
        if tokens.len() > 1 || !file.contains('/') {
            let lines = Submissions::read(text).map(|found| found.ungraded).unwrap_or_default();
            self.problems.extend(lines.iter().map(|problem| report(problem)));
        }
        for token in tokens {
            let name = Some(self.tokens[token].name.clone()).filter(|name| !name.is_empty());
            self.add_entry(
                None,
                name.unwrap_or_else(|| file.clone()),
                Entry { tokens: vec![token], ..entry.clone() },
            );
        }
    }

    fn add_tokens(&mut self, tokens: Vec<Token>) -> Vec<usize> {
        let mut indices = Vec::new();
        for token in tokens {
            let index = self.tokens.iter().position(|known| *known == token).unwrap_or_else(|| {
                self.tokens.push(token);
                self.tokens.len() - 1
            });
            if !indices.contains(&index) {
                indices.push(index);
            }
        }
        indices
    }

    fn add_entry(&mut self, key: Option<Key>, name: String, entry: Entry) {
        let is_them = |one: &&mut Student| {
            one.key == key && (key.is_some() || one.entries.iter().any(|known| entry.repeats(known)))
        };
        let Some(student) = self.students.iter_mut().find(is_them) else {
            return self.students.push(Student { key, name, entries: vec![entry] });
        };
        // A table spells a name better than a file's name does.
        if entry.row.is_some() {
            student.name = name;
        }
        match student.entries.iter_mut().find(|known| entry.repeats(known)) {
            Some(known) => *known = entry,
            None => student.entries.push(entry),
        }
    }
}

impl Entry {
    /// Whether this is the same submission again, because a newer export was opened on top of an older one.
    fn repeats(&self, known: &Self) -> bool {
        let is_same = match (&self.row, &known.row) {
            (Some((_, cells)), Some((_, other))) => {
                cells == other || self.order.is_some() && self.order == known.order && !self.tokens.is_empty()
            }
            (None, None) => {
                self.source.0 == known.source.0 || !self.source.0.contains('/') && !self.tokens.is_empty()
            }
            _ => false,
        };
        is_same && self.tokens == known.tokens && self.source.1 != known.source.1
    }
}
