//! Gives each student one result: which attempt counts, its grade, and anything that the lecturer should check.

use crate::assignment::marks::Mark;

use crate::class::{Class, Entry, Student};
use crate::entered::CanvasAssignment;
use crate::index::Index;
use crate::sites::Key;
use crate::{entered, files, texts};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Options {
    /// For a solution. By default it is the course site's maximum, or 1 without such a site.
    pub points: Option<f64>,
    pub counted: Counted,
    /// The title of the column of grades, by which Canvas finds the assignment. It may be empty.
    pub column: String,
    /// Whether a result replaces a different grade that the export already has.
    pub replaces_grades: bool,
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
    /// The one with the highest grade, and then the most goals.
    Best,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Solved,
    NotSolved,
    Damaged,
    NoToken,
    WrongAssignment,
}

impl Status {
    pub const ALL: [Self; 5] =
        [Self::Solved, Self::NotSolved, Self::Damaged, Self::NoToken, Self::WrongAssignment];

    pub fn words(self) -> &'static str {
        [texts::SOLVED, texts::NOT_SOLVED, texts::DAMAGED, texts::NO_TOKEN, texts::WRONG_ASSIGNMENT]
            [self as usize]
    }

    /// Whether the student has an intact token for this assignment.
    pub fn has_result(self) -> bool {
        matches!(self, Self::Solved | Self::NotSolved)
    }
}

/// One student's result.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    /// An email address, an id, or a file's name. It tells namesakes apart.
    pub identity: String,
    pub status: Status,
    /// `None` without an intact token, so that the lecturer decides, or without [`Gradebook::points`].
    pub grade: Option<f64>,
    /// The grade that the export already has, if it stays in place of [`Self::grade`].
    pub kept_grade: Option<String>,
    /// Whether the export already has a grade that differs from [`Self::grade`].
    pub has_other_grade: bool,
    /// The new feedback comment for Moodle's worksheet.
    pub(crate) comment: Option<String>,
    /// The design and the goals that it misses, the tests that a solution fails, or why it doesn't count.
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

impl Row {
    /// The grade that the student ends up with. It may be empty.
    pub fn final_grade(&self) -> String {
        // With a decimal point, which Moodle and Canvas accept in every language.
        self.kept_grade.clone().or(self.grade.map(|grade| grade.to_string())).unwrap_or_default()
    }

    pub(crate) fn remark(&mut self, sentence: &str) {
        self.remarks.extend([if self.remarks.is_empty() { "" } else { " " }, sentence]);
    }
}

pub struct Gradebook<'a> {
    pub(crate) class: &'a Class,
    pub(crate) options: &'a Options,
    /// In the order of the class's students.
    pub rows: Vec<Row>,
    /// `None` if the course site's export has no maximum, until the lecturer gives the points.
    pub points: Option<f64>,
    /// The assignment's maximum grade, if the export has it.
    pub(crate) maximum: Option<f64>,
    /// The assignments in Canvas's gradebook that have the chosen title.
    pub(crate) assignments: Vec<CanvasAssignment<'a>>,
}

impl<'a> Gradebook<'a> {
    /// `marks` are those of [`Class::tokens`]. `None` while some are missing.
    pub fn new(class: &'a Class, marks: &[Mark], options: &'a Options) -> Option<Self> {
        if marks.len() != class.tokens().len() {
            return None;
        }
        let assignments = entered::canvas_assignments(class, options.title());
        let maximum = entered::maximum(class, &assignments);
        let points = options.points.or(maximum).or((!entered::site_has_maximum(class)).then_some(1.0));
        let mut book = Self { class, options, rows: Vec::new(), points, maximum, assignments };
        book.rows = class.students.iter().map(|student| book.row(student, marks)).collect();
        book.compare_rows();
        book.compare_sources(marks);
        book.remark_on_newer_tests(marks);
        Some(book)
    }

    fn row(&self, student: &Student, marks: &[Mark]) -> Row {
        let attempts = student.attempts();
        let is_best = self.options.counted == Counted::Best;
        let merit = |mark: &Mark| (mark.is_solved(), mark.partial_credit(), mark.reached());
        let rank = |mark: &Mark| (!mark.is_damaged(), is_best.then(|| merit(mark)));
        // Of several with the same rank, this is the last.
        let counted_of = |attempts: &[usize]| {
            (1..).zip(attempts.iter().copied()).max_by_key(|(_, token)| rank(&marks[*token]))
        };
        let counted = counted_of(&attempts);
        let token = counted.map(|(_, token)| token);
        let (status, grade, details) = match token.map(|token| &marks[token]) {
            None => {
                // An unreadable file may have the token, so it matters more than a file that has none.
                let unreadable = student.entries.iter().filter(|entry| entry.problem.is_some());
                let details = unreadable.chain(&student.entries).find_map(without_token);
                (Status::NoToken, None, details.unwrap_or_default())
            }
            Some(mark) if mark.is_for_other_assignment() => (Status::WrongAssignment, None, mark.how()),
            Some(mark) if mark.is_damaged() => (Status::Damaged, None, texts::IS_DAMAGED.to_owned()),
            Some(mark) if mark.is_solved() => (Status::Solved, self.points, details(mark)),
            Some(mark) => (Status::NotSolved, self.points.map(|points| mark.grade(points)), details(mark)),
        };
        let submitted = token.map(|token| self.class.tokens()[token].clone()).unwrap_or_default();
        let mut row = Row {
            name: student.name.clone(),
            identity: Some(self.identity(student)).filter(|text| *text != student.name).unwrap_or_default(),
            status,
            grade,
            details,
            kept_grade: None,
            has_other_grade: false,
            comment: None,
            remarks: String::new(),
            typed_name: submitted.name,
            explanation: submitted.explanation,
            token,
            same_token_as: None,
        };
        if let Some((number, token)) = counted.filter(|_| attempts.len() > 1) {
            let last = if number == attempts.len() { texts::THE_LAST } else { texts::THE_LAST_INTACT };
            row.remark(&texts::counts(number, attempts.len(), if is_best { texts::THE_BEST } else { last }));
            if attempts.iter().any(|token| marks[*token].is_for_other_assignment())
                && status != Status::WrongAssignment
            {
                row.remark(texts::HAS_OTHER_ASSIGNMENT);
            }
            if !is_best && !student.has_ordered_attempts() {
                row.remark(texts::ORDER_IS_UNKNOWN);
            }
            let possible = student.possible_attempts();
            if possible.iter().filter_map(|attempts| counted_of(attempts)).any(|(_, other)| other != token) {
                row.remark(texts::DATES_ARE_AMBIGUOUS);
            }
        }
        let own_row = self.own_row(student, token).filter(|_| token.is_some());
        if let Some(status) = own_row.and_then(|(table, cells)| table.unfinished(cells)) {
            row.remark(&texts::unfinished(status));
        }
        if self.class.rows(student).any(|(table, cells)| table.may_be_cut_off(cells)) {
            row.remark(texts::ROW_IS_SHORT);
        }
        // A table spells its students' names itself, whatever their files are called.
        let mut files = student.entries.iter().filter(|_| self.class.rows(student).next().is_none());
        if let Some(sentence) = files.find_map(|entry| files::remark_on_name(&entry.source.0)) {
            row.remark(sentence);
        }
        let names = self.names(student, marks);
        if names.len() > 1 {
            row.remark(&texts::several_names(names.join(", ")));
        }
        entered::reconcile(self, student, &mut row);
        row
    }

    /// The different names in submissions that only a typed address or a file's name has joined.
    fn names(&self, student: &Student, marks: &[Mark]) -> Vec<String> {
        let mut all: Vec<String> = self.class.rows(student).map(|(table, cells)| table.name(cells)).collect();
        if all.is_empty() {
            let intact = student.attempts().into_iter().filter(|token| !marks[*token].is_damaged());
            all.extend(intact.map(|token| self.class.tokens()[token].name.clone()));
        } else if !matches!(student.key, Some(Key::Account(_))) {
            all.clear();
        }
        let mut names: Vec<String> = Vec::new();
        for name in all {
            if !name.is_empty() && !names.iter().any(|known| known.to_lowercase() == name.to_lowercase()) {
                names.push(name);
            }
        }
        names
    }

    fn identity(&self, student: &Student) -> String {
        let email = self.class.rows(student).find_map(|(table, cells)| table.email(cells));
        let file = student.entries.first().filter(|entry| entry.row.is_none()).map(|entry| &*entry.source.0);
        email.or(student.key.as_ref().map(Key::text)).or(file).unwrap_or_default().to_owned()
    }

    /// Finds shared tokens and namesakes, and adds them to the remarks.
    fn compare_rows(&mut self) {
        let (mut names, mut owners) = (Index::default(), vec![Vec::new(); self.class.tokens().len()]);
        for (index, row) in self.rows.iter().enumerate() {
            names.add(&row.name, index);
            if let Some(token) = row.token.filter(|_| row.status.has_result()) {
                owners[token].push(index);
            }
        }
        let has_namesake = |row: &Row| names.get(&row.name).len() > 1;
        let class = self.class;
        let group = |student| {
            let latest = class.rows(student).rev().find_map(|(table, cells)| table.participant(cells));
            latest.map(|participant| participant.group).filter(|group| !group.is_empty())
        };
        let groups: Vec<Option<&str>> = class.students.iter().map(group).collect();
        for (index, student) in class.students.iter().enumerate() {
            let row = &self.rows[index];
            // A group's members have one submission.
            let is_outsider = |other: &usize| {
                *other != index && (groups[index].is_none() || groups[*other] != groups[index])
            };
            let other = row.token.and_then(|token| owners[token].iter().copied().find(is_outsider));
            let copy = other.map(|other| &self.rows[other]).map(|other| {
                if has_namesake(other) && !other.identity.is_empty() {
                    texts::same_token(format!("{} ({})", other.name, other.identity))
                } else {
                    texts::same_token(&other.name)
                }
            });
            let unsure = (student.key.is_none() && has_namesake(row)).then(|| texts::SAME_NAME.to_owned());
            for sentence in copy.into_iter().chain(unsure) {
                self.rows[index].remark(&sentence);
            }
            self.rows[index].same_token_as = other;
        }
    }

    /// Unlike two short runs, two programs are rarely identical by chance.
    fn compare_sources(&mut self, marks: &[Mark]) {
        let mark = |row: &Row| row.token.map(|token| &marks[token]);
        let mut links = Index::default();
        for (index, row) in self.rows.iter().enumerate() {
            if let Some(mark) = mark(row) {
                links.add(&mark.link, index);
            }
        }
        for index in 0..self.rows.len() {
            let row = &self.rows[index];
            let Some((own, tested)) = mark(row).and_then(|own| Some((own, own.tested.as_ref()?))) else {
                continue;
            };
            let mut others = links.get(&own.link).iter().map(|other| &self.rows[*other]);
            let copy =
                others.find(|other| other.token != row.token).map(|other| texts::same_source(&other.name));
            if let Some(sentence) = tested.is_starter.then(|| texts::IS_STARTER.to_owned()).or(copy) {
                self.rows[index].remark(&sentence);
            }
        }
    }

    fn remark_on_newer_tests(&mut self, marks: &[Mark]) {
        for row in &mut self.rows {
            for sentence in row.token.into_iter().flat_map(|token| marks[token].remarks_on_newer_tests()) {
                row.remark(&sentence);
            }
        }
    }

    /// The number of students with each result. The rare one is left out unless it occurs.
    pub fn counts(&self) -> impl Iterator<Item = (Status, usize)> {
        let all = Status::ALL.into_iter().map(|status| (status, self.count(status)));
        all.filter(|(status, count)| *count > 0 || *status != Status::WrongAssignment)
    }

    pub fn count(&self, status: Status) -> usize {
        self.rows.iter().filter(|row| row.status == status).count()
    }
}

/// Why a submitted file gave no token. `None` for a row of an export, which doesn't mean that anything was submitted.
fn without_token(entry: &Entry) -> Option<String> {
    let problem = entry.problem.as_deref().or(entry.row.is_none().then_some(texts::NO_TOKEN_IN_TEXT))?;
    Some(texts::in_file(entry.source.0.rsplit('/').next()?, problem) + ".")
}

fn details(mark: &Mark) -> String {
    match (&mark.judged, &mark.tested) {
        (Err(why), _) => why.to_string(),
        (_, Some(tested)) => match mark.partial_credit() {
            Some((passed, all)) => format!("{} {}", tested.details, texts::partial_credit(passed, all)),
            None => tested.details.clone(),
        },
        (Ok(goals), None) => {
            let missed = mark.missed().map(|number| texts::misses(number, &goals[number - 1].measured));
            missed.chain([mark.how() + "."]).collect::<Vec<_>>().join(" ")
        }
    }
}
