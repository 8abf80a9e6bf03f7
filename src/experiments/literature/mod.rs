//! Reproduces published results, and compares each measurement with the published number.
//!
//! The results are grouped by source or formula. Each group either runs the real protocols, or says that it
//! samples a model.
//!
//! Each result has a tolerance. For a random measurement, it is three standard errors. It is wider if the
//! published number is itself inaccurate, and then a note says why. Seeds are fixed, so every measurement is
//! reproducible.

mod availability;
mod driver;
mod elections;
mod k_staleness;
mod pbs;
pub mod pbs_protocol;
mod queueing;
mod sharding;

pub use availability::{downtime_h, k_of_n};
pub use elections::split_vote;

use crate::texts;

#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Figure {
    pub what: String,
    pub measured: f64,
    pub published: f64,
    /// The largest acceptable difference between the two numbers. With 0, they must be equal.
    pub within: f64,
    /// The reason why the numbers may differ, or empty if none is known.
    pub note: String,
}

impl Figure {
    fn new(what: impl Into<String>, measured: f64, published: f64, within: f64) -> Self {
        Self { what: what.into(), measured, published, within, note: String::new() }
    }

    fn with_note(self, note: impl Into<String>) -> Self {
        Self { note: note.into(), ..self }
    }

    /// The measured value minus the published value.
    pub fn difference(&self) -> f64 {
        self.measured - self.published
    }

    /// Whether the difference is within the tolerance.
    pub fn agrees(&self) -> bool {
        self.difference().abs() <= self.within
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Effort {
    /// Takes about a second in a browser. It runs fewer trials, so the tolerances are wider.
    Quick,
    /// Runs many more trials, for narrow tolerances.
    Full,
}

impl Effort {
    fn choose<T>(self, quick: T, full: T) -> T {
        if self == Self::Quick { quick } else { full }
    }
}

/// A group of results from one source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The stable id, such as `pbs-protocol`. It appears in URLs and in machine-readable output.
    pub id: &'static str,
    pub title: &'static str,
    /// Two or three sentences on how the group is measured, and what a reader can learn from it.
    pub about: &'static str,
    pub source: &'static str,
}

const fn heading(
    id: &'static str,
    title: &'static str,
    about: &'static str,
    source: &'static str,
) -> Heading {
    Heading { id, title, about, source }
}

/// Every group, in display order. This is separate from [`measure`], so that a page can list the groups
/// without linking the code that its worker runs.
pub const HEADINGS: [Heading; 11] = [
    heading("pbs-wars", texts::PBS_WARS, texts::PBS_WARS_ABOUT, texts::PBS_SOURCE),
    heading("pbs-protocol", texts::PBS_PROTOCOL, texts::PBS_PROTOCOL_ABOUT, texts::PBS_SOURCE),
    heading("k-staleness", texts::K_STALENESS, texts::K_STALENESS_ABOUT, texts::K_STALENESS_SOURCE),
    heading("nines", texts::NINES, texts::NINES_ABOUT, texts::NINES_SOURCE),
    heading("k-of-n", texts::K_OF_N, texts::K_OF_N_ABOUT, texts::K_OF_N_SOURCE),
    heading("tail-at-scale", texts::TAIL, texts::TAIL_ABOUT, texts::TAIL_SOURCE),
    heading("datacentre", texts::DATACENTRE, texts::DATACENTRE_ABOUT, texts::DATACENTRE_SOURCE),
    heading("partitioning", texts::PARTITIONING, texts::PARTITIONING_ABOUT, texts::PARTITIONING_SOURCE),
    heading("queue", texts::QUEUE, texts::QUEUE_ABOUT, texts::QUEUE_SOURCE),
    heading("batching", texts::BATCHING, texts::BATCHING_ABOUT, texts::BATCHING_SOURCE),
    heading("elections", texts::ELECTIONS, texts::ELECTIONS_ABOUT, texts::ELECTIONS_SOURCE),
];

/// Measures a group, or returns `None` if no group has that id.
pub fn measure(group: &str, effort: Effort) -> Option<Vec<Figure>> {
    Some(match group {
        "pbs-wars" => pbs::wars(effort),
        "pbs-protocol" => pbs::protocol(effort),
        "k-staleness" => k_staleness::figures(effort),
        "nines" => availability::nines(effort),
        "k-of-n" => availability::k_of_n_figures(effort),
        "tail-at-scale" => sharding::tail_at_scale(effort),
        "datacentre" => sharding::barroso(effort),
        "partitioning" => sharding::partitioning(effort),
        "queue" => queueing::one_queue(effort),
        "batching" => queueing::batching(effort),
        "elections" => elections::figures(effort),
        _ => return None,
    })
}

#[cfg(test)]
mod tests;
