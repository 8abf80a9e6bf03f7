//! Warnings about the whole class, which the lecturer should read before importing the grades.

use crate::grades::{Gradebook, Status};
use crate::sites::Site;
use crate::{csv, entered, texts};

impl Gradebook<'_> {
    /// Sentences about input that wasn't graded, and about grades that the course site won't get as expected.
    pub fn warnings(&self) -> Vec<String> {
        let (class, mut all) = (self.class, self.class.problems.clone());
        all.extend((self.count(Status::WrongAssignment) > 0).then(|| texts::CHECK_THE_LINK.to_owned()));
        all.extend(self.missing_points().map(str::to_owned));
        match class.site() {
            Site::MoodleWorksheet => all.extend(self.about_worksheet()),
            Site::Canvas => all.extend(self.about_canvas()),
            Site::Table => all.extend(self.about_formulas()),
            Site::MoodleQuiz | Site::None => {}
        }
        if class.site() != Site::MoodleWorksheet && class.has_moodle_folders() {
            all.push(texts::NEEDS_WORKSHEET.to_owned());
        }
        if class.is_quiz_without_identities() {
            all.push(texts::QUIZ_WITHOUT_IDENTITIES.to_owned());
        } else {
            let left_out = class.students.iter().filter(|student| !self.is_importable(student));
            all.extend(left_out.map(|student| texts::not_in_export(&student.name)));
        }
        all
    }

    /// Why there are no grades, if the lecturer has yet to give the points.
    pub fn missing_points(&self) -> Option<&'static str> {
        self.points.is_none().then_some(texts::POINTS_ARE_MISSING)
    }

    fn about_worksheet(&self) -> Option<String> {
        match self.maximum {
            None => (!entered::site_has_maximum(self.class)).then(|| texts::USES_A_SCALE.to_owned()),
            Some(maximum) => (self.points > Some(maximum)).then(|| texts::above_maximum(maximum)),
        }
    }

    fn about_canvas(&self) -> Option<String> {
        let title = self.options.title();
        let has_gradebook = self.class.tables.iter().any(|table| !table.points_possible.is_empty());
        match &self.assignments[..] {
            [] if has_gradebook => Some(texts::assignment_is_new(title)),
            [] if self.options.column.trim().is_empty() => None,
            [] => Some(texts::gradebook_is_missing(title)),
            [_] => None,
            several => {
                let titles: Vec<String> = several.iter().map(|one| format!("“{}”", one.title)).collect();
                Some(texts::assignment_is_ambiguous(titles.join(", ")))
            }
        }
    }

    /// In a plain table, nothing shows which columns are the lecturer's own, so they are guarded like the students'.
    fn about_formulas(&self) -> Vec<String> {
        let rows = self.class.students.iter().flat_map(|student| self.class.rows(student));
        let mut all = Vec::new();
        for (title, cell) in rows.flat_map(|(table, cells)| table.header.iter().zip(cells)) {
            let sentence = (csv::without_formulas(cell) != *cell).then(|| texts::formulas_are_guarded(title));
            all.extend(sentence.filter(|sentence| !all.contains(sentence)));
        }
        all
    }
}
