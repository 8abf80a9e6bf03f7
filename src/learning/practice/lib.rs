//! Practice questions. A seed generates a small run or history, and the simulator or a checker supplies the answer. It knows
//! nothing of the web. `docs/develop/practice.md` describes it.
//!
//! | module | purpose |
//! |---|---|
//! | [`figure`] | a question's picture, as plain data |
//! | [`question`] | a question with its answer, and the marking of a reader's entry |
//! | `draws` | the random choices of a generator |
//! | `script` | builds and plays a scenario |
//! | [`kinds`] | the generators, one file each |
//! | [`quiz`] | the questions on a chapter or on the whole book, as a link |
//! | [`scores`] | the reader's recent results, and the choice of the next kind |
//! | [`address`] | reads the page's address |

pub mod address;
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
