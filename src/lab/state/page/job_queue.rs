//! The queues for background jobs. Anything that takes longer than a frame is a [`Task`](crate::state::worker::Task) for
//! a worker. Each queue has one worker, and a new task replaces the previous one.

use netsplit_scenario::Scenario;

/// The most workers that share one job.
pub(crate) const WORKERS: u8 = 8;
/// Each scripted node has a WebAssembly memory, and Chromium allows about 125 for a page and its workers
/// together. The workers of one job get half, which leaves room for the page's own runs and for spares.
const MEMORIES: usize = 64;

/// How many workers may play a scenario at the same time.
pub(crate) fn workers_for(scenario: &Scenario, cores: u8) -> u8 {
    let scripted = if scenario.protocol.script.is_some() { scenario.nodes.len() } else { 0 };
    // The worker's own module has a memory too.
    cores.min((MEMORIES / (scripted + 1)) as u8).clamp(1, WORKERS)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum JobQueue {
    Models,
    /// The workspace's pool, which all tables, offers and sweeps share.
    Trials(u8),
    FaultSearch(u8),
    Evidence,
    RealSystems,
    History,
    Export,
    Scenario,
    Lines,
    Grading(Batch),
    /// A class's solutions to an exercise.
    Solutions(u8),
}

/// The runs to grade against an assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Batch {
    /// The run on the map.
    Own,
    Guesses,
    Answers,
    /// The starting cluster, while the lecturer chooses between it and the map.
    Start,
    /// The map's cluster, as if students started with it.
    MapAsStart,
}
