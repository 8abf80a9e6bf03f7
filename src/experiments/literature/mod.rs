//! What the literature has a number for, measured, beside that number.
//!
//! The figures come in groups, one for each source or formula. A group is measured by code that does what the rest of
//! Netsplit does: it runs the real protocols, or states plainly that it samples a model.
//!
//! How far a figure may be from the published one is said with it. Where luck has a part in the measurement that is three
//! standard errors of it, and more where the publication itself is off, with a note that says why. Seeds are fixed, so
//! every measurement comes out the same each time.

mod availability;
mod elections;
mod pbs;
pub mod pbs_protocol;
mod queueing;
mod running;
mod splitting;
mod versions;

pub use availability::{downtime_h, k_of_n};
pub use elections::split_vote;

use crate::texts;

#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Figure {
    pub what: String,
    pub measured: f64,
    pub published: f64,
    /// How far the one may be from the other; 0: not at all.
    pub within: f64,
    /// Why it may differ, where that is known; else empty.
    pub note: String,
}

impl Figure {
    fn new(what: impl Into<String>, measured: f64, published: f64, within: f64) -> Self {
        Self { what: what.into(), measured, published, within, note: String::new() }
    }

    fn with_note(self, note: impl Into<String>) -> Self {
        Self { note: note.into(), ..self }
    }

    /// By how much the measured figure is above the published one.
    pub fn difference(&self) -> f64 {
        self.measured - self.published
    }

    /// Whether it is as close to the published one as it has to be.
    pub fn agrees(&self) -> bool {
        self.difference().abs() <= self.within
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Effort {
    /// About a second in a browser: tolerances are as wide as few trials need.
    Quick,
    /// As many trials as the tolerances of the tests need.
    Full,
}

impl Effort {
    fn choose<T>(self, quick: T, full: T) -> T {
        if self == Self::Quick { quick } else { full }
    }
}

/// A group of figures from one source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The stable name, such as `pbs-protocol`: part of addresses and of what other programs read.
    pub id: &'static str,
    pub title: &'static str,
    /// How it is measured here, and what a reader learns from it, in two or three sentences.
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

/// Every group, in the order of display. This is all that a page needs whose worker measures: the code that measures comes
/// with [`measure`].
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

/// Measures a group; nothing if there is none of that name.
pub fn measure(group: &str, effort: Effort) -> Option<Vec<Figure>> {
    Some(match group {
        "pbs-wars" => pbs::wars(effort),
        "pbs-protocol" => pbs::protocol(effort),
        "k-staleness" => versions::figures(effort),
        "nines" => availability::nines(effort),
        "k-of-n" => availability::k_of_n_figures(effort),
        "tail-at-scale" => splitting::tail_at_scale(effort),
        "datacentre" => splitting::barroso(effort),
        "partitioning" => splitting::partitioning(effort),
        "queue" => queueing::one_queue(effort),
        "batching" => queueing::batching(effort),
        "elections" => elections::figures(effort),
        _ => return None,
    })
}

#[cfg(test)]
mod tests;
