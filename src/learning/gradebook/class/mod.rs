//! Finds the students in a set of documents, and each student's attempts.

mod joining;
mod ordering;

use crate::assignment::token::Token;
use crate::csv::Record;
use crate::files::Document;
use crate::index::Index;
use crate::lines::Submissions;
use crate::sites::dates::Readings;
use crate::sites::file_names::{self, Naming};
use crate::sites::table::{self, Table};
use crate::sites::{Key, Site, recognition};
use crate::{texts, unwrapping};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Class {
    /// Each distinct token once.
    tokens: Vec<Token>,
    /// The tokens by their text.
    token_index: Index,
    pub(crate) students: Vec<Student>,
    /// The students by [`Entry::lookup_text`]. It is empty once all documents are read.
    student_index: Index,
    pub(crate) tables: Vec<Table>,
    site: Site,
    /// The kind of export that the lecturer has chosen.
    chosen: Option<Site>,
    /// Sentences about text that belongs to no student, and about files that can't be recognised.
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
    order: Option<Readings>,
    /// Whether it is from pasted text, or from a file with several students' tokens.
    is_from_list: bool,
}

impl Class {
    pub fn read(documents: &[Document]) -> Self {
        Self::read_as(documents, None)
    }

    /// Reads the documents as the `chosen` kind of export. Without one, it recognises the kind.
    pub fn read_as(documents: &[Document], chosen: Option<Site>) -> Self {
        let mut class = Self { chosen, ..Self::default() };
        let tables: Vec<_> = documents.iter().map(|document| table_in(document, chosen)).collect();
        let namings = namings(documents, &tables, chosen);
        for naming in &namings {
            let problem = match naming {
                Naming::Perhaps(Site::Canvas) => texts::PERHAPS_CANVAS_FILES,
                Naming::Perhaps(_) => texts::PERHAPS_MOODLE_FILES,
                _ => continue,
            };
            if !class.problems.iter().any(|known| known == problem) {
                class.problems.push(problem.to_owned());
            }
        }
        for (index, (table, naming)) in tables.into_iter().zip(namings).enumerate() {
            class.add_document(index, &documents[index], table, naming);
        }
        // Joining changes the students' positions.
        class.student_index = Index::default();
        joining::join_worksheet(&mut class);
        class.site = class.find_site();
        ordering::put_in_order(&mut class.students);
        if let Some(chosen) = chosen.filter(|chosen| *chosen != class.kind()) {
            class.problems.push(texts::is_not_this_kind(chosen.words(), chosen.requirement()));
            class.has_unusable_file = true;
        }
        class
    }

    /// The tokens to grade. [`crate::Gradebook::new`] takes their marks in this order.
    pub fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    /// Whether a file that was opened on its own has neither students nor tokens, or the export can't give the site's file.
    pub fn has_unusable_file(&self) -> bool {
        self.has_unusable_file || self.is_quiz_without_identities()
    }

    pub fn chosen(&self) -> Option<Site> {
        self.chosen
    }

    /// A sentence that says which kind of export the documents were read as, and why.
    pub fn recognition(&self) -> String {
        match self.kind() {
            kind if self.chosen == Some(kind) => texts::chosen(kind.words()),
            kind @ (Site::Table | Site::None) => texts::not_recognised(kind.words()),
            kind => texts::recognised(kind.words()),
        }
    }

    /// The kind of export. It differs from [`Self::site`] for Moodle's zip, which gives no file for Moodle without a worksheet.
    fn kind(&self) -> Site {
        match self.site() {
            Site::None if self.has_moodle_folders() => Site::MoodleWorksheet,
            site => site,
        }
    }

    /// The site for which the grades are written.
    pub fn site(&self) -> Site {
        self.site
    }

    fn find_site(&self) -> Site {
        let has_canvas_files = self.students.iter().any(|one| matches!(one.key, Some(Key::Canvas(_))));
        let sites = self.tables.iter().map(|table| table.site);
        let sites = sites.chain(has_canvas_files.then_some(Site::Canvas));
        sites.min_by_key(|site| (Some(*site) != self.chosen, *site)).unwrap_or_default()
    }

    pub(crate) fn has_moodle_folders(&self) -> bool {
        self.students.iter().any(|one| matches!(one.key, Some(Key::MoodleFolder { .. })))
    }

    /// Moodle's settings decide whether a quiz's report has addresses or ids.
    pub(crate) fn is_quiz_without_identities(&self) -> bool {
        let mut rows = self.students.iter().flat_map(|student| self.rows(student));
        self.site() == Site::MoodleQuiz
            && !rows.any(|(table, cells)| table.site == Site::MoodleQuiz && table.key(cells).is_some())
    }

    /// A student's rows with their tables, the oldest first.
    pub(crate) fn rows<'a>(
        &'a self,
        student: &'a Student,
    ) -> impl DoubleEndedIterator<Item = (&'a Table, &'a [String])> {
        student.entries.iter().filter_map(|entry| self.row(entry))
    }

    pub(crate) fn row<'a>(&'a self, entry: &'a Entry) -> Option<(&'a Table, &'a [String])> {
        entry.row.as_ref().map(|(table, cells)| (&self.tables[*table], &cells[..]))
    }

    fn add_document(
        &mut self,
        index: usize,
        Document { name, text }: &Document,
        table: TableAndRows<'_>,
        naming: Naming,
    ) {
        let problem = text.as_ref().err().cloned();
        let entry = Entry { source: (name.clone(), index), problem, ..Entry::default() };
        let text = text.as_deref().unwrap_or_default();
        let is_export = table.as_ref().is_some_and(|(table, _)| table.site < Site::Table);
        let owner = match naming {
            Naming::Owned(owner) => Some(owner),
            _ => file_names::sender(text).filter(|_| !is_export),
        };
        match (owner, table) {
            (Some((key, owner)), _) => {
                let tokens = self.add_tokens(unwrapping::tokens(text));
                self.add_entry(Some(key), owner, Entry { tokens, ..entry });
            }
            (None, Some((table, rows))) => self.add_table(table, rows, &entry),
            (None, None) => self.add_loose_text(text, entry),
        }
    }

    fn add_table(&mut self, table: Table, rows: Vec<Record<'_>>, entry: &Entry) {
        let doubt = recognition::doubt(&table, &rows).filter(|_| self.chosen != Some(Site::Table));
        let address =
            rows.iter().find_map(|row| table.unknown_address(&row.cells)).map(texts::unknown_address);
        self.problems.extend(doubt.or(address.as_deref()).map(|problem| entry.about_file(problem)));
        let orders = table.orders(&rows);
        for (Record { line, cells, may_join_rows, .. }, order) in rows.into_iter().zip(orders) {
            self.problems.extend(may_join_rows.then(|| entry.about_file(&texts::rows_may_be_joined(line))));
            let tokens = self.add_tokens(table.responses(&cells).flat_map(unwrapping::tokens).collect());
            let key = table.key(&cells);
            let typed = tokens.first().map(|token| self.tokens[*token].name.clone());
            let names = [Some(table.name(&cells)), key.as_ref().map(|key| key.text().to_owned()), typed];
            let name = names.into_iter().flatten().find(|name| !name.is_empty());
            let entry = Entry { row: Some((self.tables.len(), cells)), tokens, order, ..entry.clone() };
            self.add_entry(key, name.unwrap_or_else(|| texts::row_number(line)), entry);
        }
        self.tables.push(table);
    }

    /// Without a course site's identities, each token is one student, under the name in it.
    fn add_loose_text(&mut self, text: &str, entry: Entry) {
        let (file, tokens) = (entry.source.0.clone(), self.add_tokens(unwrapping::tokens(text)));
        let report = |problem: &str| entry.about_file(problem);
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
            let Submissions { tokens: all, ungraded } = Submissions::read(text).unwrap_or_default();
            self.problems.extend(ungraded.iter().map(|problem| report(problem)));
            let mut seen = Index::default();
            let repeated =
                all.iter().enumerate().filter(|(at, token)| seen.add(&token.to_string(), *at).len() == 2);
            self.problems.extend(repeated.map(|(_, token)| report(&texts::repeated_token(&token.name))));
        }
        let is_from_list = tokens.len() > 1 || file.is_empty();
        for token in tokens {
            let name = Some(self.tokens[token].name.clone()).filter(|name| !name.is_empty());
            self.add_entry(
                None,
                name.unwrap_or_else(|| file.clone()),
                Entry { tokens: vec![token], is_from_list, ..entry.clone() },
            );
        }
    }

    fn add_tokens(&mut self, tokens: Vec<Token>) -> Vec<usize> {
        let mut indices = Vec::new();
        for token in tokens {
            let text = token.to_string();
            match self.token_index.get(&text).first() {
                Some(index) if indices.contains(index) => {}
                Some(index) => indices.push(*index),
                None => {
                    self.token_index.add(&text, self.tokens.len());
                    indices.push(self.tokens.len());
                    self.tokens.push(token);
                }
            }
        }
        indices
    }

    fn add_entry(&mut self, key: Option<Key>, name: String, entry: Entry) {
        let is_them = |index: &usize| {
            let one = &self.students[*index];
            one.key == key && (key.is_some() || one.entries.iter().any(|known| entry.repeats(known)))
        };
        let text = entry.lookup_text(key.as_ref());
        let Some(index) = self.student_index.get(&text).iter().copied().find(is_them) else {
            self.student_index.add(&text, self.students.len());
            return self.students.push(Student { key, name, entries: vec![entry] });
        };
        let student = &mut self.students[index];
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

type TableAndRows<'t> = Option<(Table, Vec<Record<'t>>)>;

fn table_in(document: &Document, chosen: Option<Site>) -> TableAndRows<'_> {
    let text = document.text.as_ref().ok().filter(|_| chosen != Some(Site::None))?;
    table::read(&document.name, text, chosen)
}

/// Identifies each document's owner from its name, where that is possible.
fn namings(documents: &[Document], tables: &[TableAndRows<'_>], chosen: Option<Site>) -> Vec<Naming> {
    let (mut paths, mut roster) = (Vec::new(), Vec::new());
    for (Document { name, .. }, table) in documents.iter().zip(tables) {
        let lists_students = table.as_ref().is_some_and(|(table, rows)| {
            table.site < Site::Table
                || rows.iter().any(|row| table.key(&row.cells).is_some())
                || rows.iter().filter(|row| unwrapping::has_token(row.text)).nth(1).is_some()
        });
        // A list of students that was opened on its own is the lecturer's, whatever it is called.
        paths.push(if lists_students && !name.contains('/') { "" } else { name.as_str() });
        let Some((table, rows)) = table else { continue };
        for Record { cells, .. } in rows {
            if let Some(Key::Canvas(id)) = table.key(cells) {
                roster.push((id, table.name(cells)));
            }
        }
    }
    let has_worksheet = tables.iter().flatten().any(|(table, _)| table.worksheet.is_some());
    file_names::namings(&paths, chosen, &roster, has_worksheet)
}

impl Entry {
    fn about_file(&self, problem: &str) -> String {
        if self.source.0.is_empty() { problem.to_owned() } else { texts::in_file(&self.source.0, problem) }
    }

    /// A text that is equal for entries with the same key, and for entries without a key of which one [repeats](Self::repeats) the other.
    fn lookup_text(&self, key: Option<&Key>) -> String {
        match (key, self.tokens.first(), &self.row) {
            (Some(key), ..) => key.text().to_owned(),
            (None, Some(token), _) => token.to_string(),
            (None, None, Some((_, cells))) => cells.concat(),
            (None, None, None) => self.source.0.clone(),
        }
    }

    /// Whether this is the same submission again, because a newer export was opened on top of an older one.
    fn repeats(&self, known: &Self) -> bool {
        let is_same = match (&self.row, &known.row) {
            (Some((_, cells)), Some((_, other))) => {
                cells == other || self.has_order_of(known) && !self.tokens.is_empty()
            }
            (None, None) => {
                // Two files with one token each are two students, even if one has copied the other's token.
                let is_opened_list = |entry: &Self| entry.is_from_list && !entry.source.0.contains('/');
                self.source.0 == known.source.0 || is_opened_list(self) || is_opened_list(known)
            }
            _ => false,
        };
        is_same && self.tokens == known.tokens && self.source.1 != known.source.1
    }
}
