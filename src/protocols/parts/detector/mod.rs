//! Failure detectors: each node sends heartbeats, and the others suspect it when they stop arriving. If
//! network delays are unbounded, the suspicion may be wrong (Chandra and Toueg, *Unreliable Failure Detectors
//! for Reliable Distributed Systems*, 1996): a slow node and a dead one look alike.
//!
//! **Fixed timeout**: a node is suspected when its heartbeat is overdue by more than the timeout.
//!
//! **Phi accrual** (Hayashibara, Défago, Yared and Katayama, *The φ Accrual Failure Detector*, SRDS 2004,
//! section 4): the detector keeps the latest intervals between heartbeats, and models them as a normal
//! distribution with their mean μ and standard deviation σ. It then scores how unlikely the current silence
//! is. If t is the time since the last heartbeat,
//!
//! > `phi(t) = -log10(P_later(t))`, where `P_later(t) = 1/(σ√(2π)) ∫_t^∞ exp(-(x-μ)²/(2σ²)) dx = erfc((t-μ)/(σ√2)) / 2`
//!
//! So a threshold of phi = 1 gives a false suspicion about once in ten heartbeats, a threshold of 2 once in a
//! hundred, and so on, as long as the distribution fits. Unlike a fixed timeout, this adapts to a slow or
//! jittery network.
//!
//! Three details follow Akka, whose detector is the best-known implementation:
//!
//! - The window starts with an estimate, whose mean is the heartbeat interval and whose deviation is a
//!   quarter of it.
//! - σ has a minimum, here a tenth of the interval. Otherwise, on a perfectly regular network, the smallest
//!   delay would give an infinite phi.
//! - A silence that led to a suspicion isn't used as a sample, because one outage would then hide the next.
//!
//! This detector also skips intervals below that minimum, because they come from heartbeats that queued up
//! while its node was paused.

use netsplit_watch_macro::watched;
use std::collections::VecDeque;

use netsplit_sim::frame::TableView;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::{Span, Time};

/// The number of intervals that are kept for each node. The paper keeps 1,000, but a window of 100 adapts
/// sooner.
const WINDOW: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rule {
    Timeout(Span),
    Phi(f64),
}

/// A node's view of which others are alive.
#[derive(Clone, Debug)]
pub struct Detector {
    rule: Rule,
    heartbeat: Span,
    watched: Vec<Watched>,
    last_checked: Time,
}

/// The heartbeat history of one monitored node.
#[derive(Clone, Debug)]
struct Watched {
    last: Time,
    window: Window,
    suspected: bool,
}

impl Watched {
    fn new(heartbeat: Span, now: Time) -> Self {
        Self { last: now, window: Window::estimate(heartbeat), suspected: false }
    }
}

/// The latest intervals, in microseconds, with their sum and sum of squares. The sums are integers, so they
/// accumulate no rounding errors.
#[derive(Clone, Debug, Default)]
struct Window {
    intervals: VecDeque<u64>,
    sum: u64,
    squares: u128,
}

#[watched]
impl Detector {
    /// Starts as if every node had just sent a heartbeat.
    pub fn new(nodes: u16, rule: Rule, heartbeat: Span, now: Time) -> Self {
        let watched = Watched::new(heartbeat, now);
        Self { rule, heartbeat, watched: vec![watched; usize::from(nodes)], last_checked: now }
    }

    /// Starts to watch a node beyond those given to [`Self::new`], as if it had just sent a heartbeat.
    pub(crate) fn include(&mut self, node: NodeId, now: Time) {
        while self.watched.len() <= node.index() {
            self.watched.push(Watched::new(self.heartbeat, now));
        }
    }

    /// Forgets a node's history.
    pub(crate) fn restart(&mut self, node: NodeId, now: Time) {
        self.watched[node.index()] = Watched::new(self.heartbeat, now);
    }

    /// Records a heartbeat, and returns whether the node was suspected until now.
    pub fn heard(&mut self, node: NodeId, now: Time) -> bool {
        let watched = &mut self.watched[node.index()];
        let suspected = std::mem::take(&mut watched.suspected);
        let interval = now.since(watched.last);
        // Heartbeats that queued up during a pause arrive at once, and say nothing about the usual interval.
        if !suspected && interval.0 >= self.heartbeat.0 / 10 {
            watched.window.push(interval);
        }
        watched.last = now;
        suspected
    }

    pub fn heard_since(&self, node: NodeId, since: Time) -> bool {
        self.watched[node.index()].last >= since
    }

    /// Checks a node's silence against the threshold, and returns whether the node has just become suspected.
    pub fn look(&mut self, node: NodeId, now: Time) -> bool {
        self.last_checked = now;
        let newly = !self.watched[node.index()].suspected && self.exceeds_threshold(node, now);
        self.watched[node.index()].suspected |= newly;
        newly
    }

    /// Whether the node is suspected. Only [`Self::look`] starts a suspicion, and a heartbeat ends it.
    pub fn suspects(&self, node: NodeId) -> bool {
        self.watched[node.index()].suspected
    }

    fn exceeds_threshold(&self, node: NodeId, now: Time) -> bool {
        match self.rule {
            Rule::Timeout(most) => self.lateness(node, now) > most,
            Rule::Phi(most) => self.phi(node, now) >= most,
        }
    }

    /// How late the node's next heartbeat is.
    fn lateness(&self, node: NodeId, now: Time) -> Span {
        now.since(self.watched[node.index()].last + self.heartbeat)
    }

    /// The suspicion level for the node's current silence.
    pub fn phi(&self, node: NodeId, now: Time) -> f64 {
        let watched = &self.watched[node.index()];
        let (mean, deviation) = watched.window.mean_and_deviation();
        let silence_ms = now.since(watched.last).as_ms();
        phi(silence_ms, mean, deviation.max(self.heartbeat.as_ms() / 10.0))
    }

    /// The table for the Node state panel, as of the last check.
    pub fn table(&self, me: NodeId) -> TableView {
        let others = (0..self.watched.len()).map(|n| NodeId(n as u16)).filter(|&node| node != me);
        let rows = others.map(|node| {
            let watched = &self.watched[node.index()];
            let level = match self.rule {
                Rule::Timeout(_) => format!("{:.1} ms late", self.lateness(node, self.last_checked).as_ms()),
                Rule::Phi(_) => format!("phi {:.2}", self.phi(node, self.last_checked)),
            };
            let ago = format!("{:.1} ms ago", self.last_checked.since(watched.last).as_ms());
            let verdict = if watched.suspected { "suspected" } else { "trusted" };
            vec![Endpoint::from(node).to_string(), ago, level, verdict.to_owned()]
        });
        TableView {
            title: "Failure detector",
            summary: "What this node concluded from the others’ heartbeats when it last checked them.",
            columns: vec!["node", "last heartbeat", "suspicion level", "status"],
            rows: rows.collect(),
        }
    }

    pub fn footprint(&self) -> usize {
        self.watched.len() * (size_of::<Watched>() + WINDOW * 8)
    }
}

/// The suspicion level of the paper's section 4.1. All arguments are in the same unit.
pub fn phi(silence: f64, mean: f64, deviation: f64) -> f64 {
    let x = (silence - mean) / (deviation * core::f64::consts::SQRT_2);
    // Far out in the tail, erfc would underflow to zero. There its first asymptotic term is accurate to about
    // a thousandth.
    let surprise = if x > 20.0 {
        x * x * core::f64::consts::LOG10_E + libm::log10(2.0 * x * libm::sqrt(core::f64::consts::PI))
    } else {
        -libm::log10(libm::erfc(x) / 2.0)
    };
    surprise.max(0.0)
}

#[watched]
impl Window {
    /// The initial window: two samples whose mean is the heartbeat interval, and whose deviation is a quarter
    /// of it.
    fn estimate(heartbeat: Span) -> Self {
        let mut window = Self::default();
        window.push(Span(heartbeat.0 / 4 * 3));
        window.push(Span(heartbeat.0 / 4 * 5));
        window
    }

    fn push(&mut self, interval: Span) {
        let us = interval.0 / 1_000;
        if self.intervals.len() == WINDOW
            && let Some(oldest) = self.intervals.pop_front()
        {
            self.sum -= oldest;
            self.squares -= u128::from(oldest) * u128::from(oldest);
        }
        self.intervals.push_back(us);
        self.sum += us;
        self.squares += u128::from(us) * u128::from(us);
    }

    /// The mean and the standard deviation, in milliseconds.
    fn mean_and_deviation(&self) -> (f64, f64) {
        let count = self.intervals.len() as f64;
        let mean = self.sum as f64 / count;
        let variance = (self.squares as f64 / count - mean * mean).max(0.0);
        (mean / 1_000.0, libm::sqrt(variance) / 1_000.0)
    }
}

#[cfg(test)]
mod tests;
