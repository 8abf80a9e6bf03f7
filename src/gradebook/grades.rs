//! Gives each student one result: which attempt counts, its grade, and anything that the lecturer should check.

use std::collections::BTreeMap;

use crate::assignment::marks::Mark;

use crate::class::{Class, Entry, Student};
use crate::sites::{Key, Site};
use crate::texts;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Options {
    /// For a solution. By default it is the maximum in Moodle's worksheet, or else 1.
    pub points: Option<f64>,
    pub counted: Counted,
    /// The title of the column of grades, by which Canvas finds the assignment. It may be empty.
    pub column: String,
}

impl Options {
    pub const DEFAULT_COLUMN: &str = "Netsplit";

    /// Parses a number of points.
    pub fn points(text: &str) -> Option<f64> {
        text.trim().parse().ok().filter(|points| (0.001..=1e6).contains(points))
    }

    pub(crate) fn title(&self) -> &str {
        Some(self.column.trim()).filter(|title| !title.is_empty()).unwrap_or(Self::DEFAULT_COLUMN)
    }
}

/// Which of a student's attempts counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Counted {
    #[default]
    Last,
    /// The one that meets the most goals.
    Best,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Solved,
    NotSolved,
    Damaged,
    NoToken,
}

impl Status {
    pub const ALL: [Self; 4] = [Self::Solved, Self::NotSolved, Self::Damaged, Self::NoToken];

    pub fn words(self) -> &'static str {
        [texts::SOLVED, texts::NOT_SOLVED, texts::DAMAGED, texts::NO_TOKEN][self as usize]
    }
}

/// One student's result.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    /// An email address, an id, or a file's name. It tells namesakes apart.
    pub identity: String,
    pub status: Status,
    /// `None` without an intact token, so that the lecturer decides.
    pub grade: Option<f64>,
    /// The design and the goals that it misses, or why it doesn't count.
    pub details: String,
    /// The attempt that counts, and signs of copying.
    pub remarks: String,
    pub typed_name: String,
    pub explanation: String,
    /// The index of the token that counts, and of its mark.
    pub token: Option<usize>,
    /// The index of another row with the same intact token.
    pub same_token_as: Option<usize>,
}

pub struct Gradebook<'a> {
    pub(crate) class: &'a Class,
    pub(crate) options: &'a Options,
    /// In the order of the class's students.
    pub rows: Vec<Row>,
    pub points: f64,
}

impl<'a> Gradebook<'a> {
    /// `marks` are those of [`Class::tokens`]. `None` while some are missing.
    pub fn new(class: &'a Class, marks: &[Mark], options: &'a Options) -> Option<Self> {
        if marks.len() != class.tokens().len() {
            return None;
        }
        let points = options.points.or(maximum(class)).unwrap_or(1.0);
        let mut book = Self { class, options, rows: Vec::new(), points };
        book.rows = class.students.iter().map(|student| book.row(student, marks)).collect();
        book.compare_rows();
        Some(book)
    }

    fn row(&self, student: &Student, marks: &[Mark]) -> Row {
        let attempts: Vec<usize> = student.entries.iter().flat_map(|entry| entry.tokens.clone()).collect();
        let is_best = self.options.counted == Counted::Best;
        let rank = |mark: &Mark| (!mark.is_damaged(), if is_best { mark.reached() } else { 0 });
        // Of several with the same rank, this is the last.
        let counted = (1..).zip(&attempts).max_by_key(|(_, token)| rank(&marks[**token]));
        let remarks = counted.filter(|_| attempts.len() > 1).map(|(number, _)| {
            let last = if number == attempts.len() { texts::THE_LAST } else { texts::THE_LAST_INTACT };
            texts::counts(number, attempts.len(), if is_best { texts::THE_BEST } else { last })
        });
        let token = counted.map(|(_, token)| *token);
        let (status, grade, details) = match token.map(|token| &marks[token]) {
            None => {
                (Status::NoToken, None, student.entries.iter().find_map(without_token).unwrap_or_default())
            }
            Some(mark) if mark.is_damaged() => (Status::Damaged, None, texts::IS_DAMAGED.to_owned()),
            Some(mark) if mark.is_solved() => (Status::Solved, Some(self.points), details(mark)),
            Some(mark) => (Status::NotSolved, Some(0.0), details(mark)),
        };
        let submitted = token.map(|token| self.class.tokens()[token].clone()).unwrap_or_default();
        Row {
            name: student.name.clone(),
            identity: Some(self.identity(student)).filter(|text| *text != student.name).unwrap_or_default(),
            status,
            grade,
            details,
            remarks: remarks.unwrap_or_default(),
            typed_name: submitted.name,
            explanation: submitted.explanation,
            token,
            same_token_as: None,
        }
    }

    fn identity(&self, student: &Student) -> String {
        let mut rows = student.entries.iter().filter_map(|entry| entry.row.as_ref());
        let email = rows.find_map(|(table, cells)| self.class.tables[*table].email(cells));
        let file = student.entries.first().filter(|entry| entry.row.is_none()).map(|entry| &*entry.source.0);
        email.or(student.key.as_ref().map(Key::text)).or(file).unwrap_or_default().to_owned()
    }

    /// Finds shared tokens and namesakes, and adds them to the remarks.
    fn compare_rows(&mut self) {
        let mut names: BTreeMap<String, usize> = BTreeMap::new();
        let mut owners: BTreeMap<Option<usize>, Vec<usize>> = BTreeMap::new();
        for (index, row) in self.rows.iter().enumerate() {
            *names.entry(row.name.clone()).or_default() += 1;
            if row.grade.is_some() {
                owners.entry(row.token).or_default().push(index);
            }
        }
        let has_namesake = |row: &Row| names[&row.name] > 1;
        for (index, student) in self.class.students.iter().enumerate() {
            let row = &self.rows[index];
            let other = owners.get(&row.token).into_iter().flatten().copied().find(|other| *other != index);
            let copy = other.map(|other| &self.rows[other]).map(|other| {
                if has_namesake(other) && !other.identity.is_empty() {
                    texts::same_token(format!("{} ({})", other.name, other.identity))
                } else {
                    texts::same_token(&other.name)
                }
            });
            let unsure = (student.key.is_none() && has_namesake(row)).then(|| texts::SAME_NAME.to_owned());
            let all: Vec<String> = [row.remarks.clone()].into_iter().chain(copy).chain(unsure).collect();
            self.rows[index].remarks = all.join(" ").trim().to_owned();
            self.rows[index].same_token_as = other;
        }
    }

    pub fn count(&self, status: Status) -> usize {
        self.rows.iter().filter(|row| row.status == status).count()
    }

    /// Sentences about input that wasn't graded, and about grades that the course site won't get.
    pub fn warnings(&self) -> Vec<String> {
        let (class, mut all) = (self.class, self.class.problems.clone());
        let has_moodle_files = class.students.iter().any(|one| matches!(one.key, Some(Key::Moodle(..))));
        match (class.site() == Site::MoodleWorksheet, maximum(class)) {
            (true, None) => all.push(texts::USES_A_SCALE.to_owned()),
            (true, Some(maximum)) if self.points > maximum => all.push(texts::above_maximum(maximum)),
            (false, _) if has_moodle_files => all.push(texts::NEEDS_WORKSHEET.to_owned()),
            _ => {}
        }
        let left_out = class.students.iter().filter(|student| !self.is_importable(student));
        all.extend(left_out.map(|student| texts::not_in_export(&student.name)));
        all
    }
}

/// The maximum grade in Moodle's worksheet.
fn maximum(class: &Class) -> Option<f64> {
    let mut rows = class.students.iter().flat_map(|one| &one.entries).filter_map(|entry| entry.row.as_ref());
    rows.find_map(|(table, cells)| {
        let cell = cells.get(class.tables[*table].worksheet()?.maximum?)?;
        Options::points(&cell.replace(',', "."))
    })
}

/// Why a submitted file gave no token. `None` for a row of an export, which doesn't mean that anything was submitted.
fn without_token(entry: &Entry) -> Option<String> {
    let problem = entry.problem.as_deref().or(entry.row.is_none().then_some(texts::NO_TOKEN_IN_TEXT))?;
    Some(texts::in_file(entry.source.0.rsplit('/').next()?, problem) + ".")
}

fn details(mark: &Mark) -> String {
    match &mark.judged {
        Err(why) => why.clone(),
        Ok(goals) => {
            let missed = mark.missed().map(|number| texts::misses(number, &goals[number - 1].measured));
            missed.chain([mark.how() + "."]).collect::<Vec<_>>().join(" ")
        }
    }
}
