//! Recognises a course site's export, and finds each student's identity in it.

pub(crate) mod dates;
pub(crate) mod file_names;
pub(crate) mod moodle;
pub(crate) mod recognition;
pub(crate) mod table;
mod titles;

use crate::texts;

/// The kind of export. If there are several, the grades are written for the first in this order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Site {
    MoodleWorksheet,
    Canvas,
    MoodleQuiz,
    /// Google Forms, Microsoft Forms, or any other table.
    Table,
    /// Loose files, or pasted text.
    #[default]
    None,
}

impl Site {
    pub const ALL: [Self; 5] =
        [Self::MoodleWorksheet, Self::Canvas, Self::MoodleQuiz, Self::Table, Self::None];

    /// Its name on the command line and in the browser's storage.
    pub fn id(self) -> &'static str {
        ["moodle-assignment", "canvas", "moodle-quiz", "table", "files"][self as usize]
    }

    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|site| site.id() == id)
    }

    /// Its name in a sentence.
    pub(crate) fn words(self) -> &'static str {
        texts::EXPORTS[self as usize][0]
    }

    /// Describes the columns or file names that this kind of export requires.
    pub(crate) fn requirement(self) -> &'static str {
        texts::EXPORTS[self as usize][1]
    }
}

/// Submissions with the same key are attempts of one student.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    /// The participant's number in a worksheet.
    Moodle(String),
    /// A folder in Moodle's zip. Only the worksheet shows whether it is a participant's or a group's.
    MoodleFolder {
        number: String,
        name: String,
    },
    Canvas(String),
    /// An email address, a user name or a student number, in lower case.
    Account(String),
}

impl Key {
    pub(crate) fn text(&self) -> &str {
        match self {
            Self::Moodle(text)
            | Self::MoodleFolder { number: text, .. }
            | Self::Canvas(text)
            | Self::Account(text) => text,
        }
    }
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit())
}
