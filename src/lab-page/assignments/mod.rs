//! Assignments, for students and for teachers.

pub(crate) mod student;
pub(crate) mod teacher;
pub(crate) mod texts;
