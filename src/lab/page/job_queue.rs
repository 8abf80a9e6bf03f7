//! The kinds of long work. What takes longer than a frame is a [`Task`](netsplit_experiments::work::Task) for a worker.
//! There is one worker for each kind, and a new task replaces the last.

/// The most that share one piece of work.
pub(crate) const WORKERS: u8 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum JobQueue {
    Models,
    Sweep(u8),
    FaultSearch(u8),
    Evidence,
    History,
    Export,
    Scenario,
    Grading(Batch),
}

/// What is held to an assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Batch {
    /// The run on the stage.
    Own,
    Guesses,
    Answers,
}
