//! Exercises in which a student writes a protocol, and the tests that grade it. `docs/author/other-content.md` describes
//! their files.
//!
//! The tests use only what the clients saw, so any correct design passes. They count work and never real time, so a solution
//! gets the same result on every machine.
//!
//! | module | purpose |
//! |---|---|
//! | `model`, `read`, [`catalogue`] | an exercise as data, its file, and the built-in exercises |
//! | `driver` | plays steps, repairs all faults, and then reads every key at every client |
//! | `checks`, `headline` | decide whether a run has failed, and say how in plain words |
//! | `search`, `shrinking` | inject random faults, and minimise a failing run |
//! | `late_messages`, `schedule` | deliver old messages during a later attempt, and decide which runs do that |
//! | `cost` | measures latency and messages |
//! | `grader` | runs all of that on a solution |
//! | `run` | a test's run, passing or failing, which a page can replay and edit |
//! | [`address`] | the link to an exercise's page, which can carry a solution |

pub mod address;
pub mod catalogue;
mod checks;
mod cost;
mod driver;
mod grader;
mod headline;
mod late_messages;
mod model;
mod read;
mod run;
mod schedule;
mod search;
mod shrinking;
mod texts;

pub use checks::{Cause, Finding};
pub use cost::Cost;
pub use grader::{Failure, Grader, Report};
pub use model::{Example, Exercise, FaultKind, Search, Test, TestStep};
pub use run::Run;
