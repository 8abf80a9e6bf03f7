//! Practice questions. A seed generates a small run or history, and the simulator or a checker supplies the answer. It knows
//! nothing of the web.
//!
//! | module | purpose |
//! |---|---|
//! | [`figure`] | a question's picture, as plain data |
//! | [`question`] | a question with its answer, and the marking of a reader's entry |
//! | `draws` | the random choices of a generator |
//! | `script` | builds and plays a scenario |
//! | [`kinds`] | the generators, one file each |
//! | [`quiz`] | the questions on a chapter or on the whole book, as a link |
//! | [`attempt`] | the reader's answers to a quiz, and the unfinished quizzes |
//! | [`scores`] | the reader's recent results, and the choice of the next kind |
//! | [`address`] | reads the page's address |
//!
//! A kind is a topic with its own score. To add one, write a file in `kinds/`, list it in `KINDS`, and give each of its variants a
//! solver and a misconception in the tests. A solver works from the question's text and figure alone.
//!
//! A quiz leaves out the cases that a usual misconception also solves, and asks only what its chapter's main path teaches. Endless
//! practice draws every case.

pub mod address;
pub mod attempt;
mod draws;
pub mod figure;
pub mod kinds;
pub mod question;
pub mod quiz;
pub mod scores;
mod script;
mod texts;

pub use kinds::{Asked, KINDS, Kind};
pub use question::Question;
pub use quiz::scenes_of_quiz;

#[cfg(test)]
mod tests;
