//! The lesson plans in `static/course`.

mod given;
mod handout;
mod read;
#[cfg(test)]
mod tests;

use crate::catalogue::slide::{Slide, write};
use crate::terms::See;

pub use handout::page;
pub use read::read;

#[derive(Clone, Debug)]
pub struct Lesson {
    /// Its file's name, without the number.
    pub id: String,
    pub title: String,
    pub summary: String,
    pub questions: Vec<Question>,
    /// More to show in a whole lecture.
    pub see: Vec<See>,
    /// Each with its solution.
    pub exercises: Vec<(String, String)>,
}

/// A slide, with the notes for it.
#[derive(Clone, Debug)]
pub struct Question {
    pub slide: Slide,
    /// The settings and events that the class needs to know. Empty if the file has none.
    pub given: String,
    /// The scenes that are presented before it and after it.
    pub before: Vec<See>,
    pub after: Vec<See>,
    pub answer: String,
    /// The captions of its stops.
    pub explanation: String,
    pub common_mistake: String,
}

impl Lesson {
    /// The presentations, as codes for `#/present/`: the first question, all questions with their scenes, and those followed by
    /// `see`.
    pub fn presentations(&self) -> [String; 3] {
        let first: Vec<Slide> =
            self.questions.iter().take(1).map(|question| question.slide.clone()).collect();
        let mut slides = Vec::new();
        for question in &self.questions {
            slides.extend(question.before.iter().filter_map(Slide::of_place));
            slides.push(question.slide.clone());
            slides.extend(question.after.iter().filter_map(Slide::of_place));
        }
        let (first, all) = (write(&first), write(&slides));
        slides.extend(self.see.iter().filter_map(Slide::of_place));
        [first, all, write(&slides)]
    }
}
