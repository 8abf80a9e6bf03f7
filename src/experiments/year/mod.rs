//! Computes a design's availability over a year, from its runs under every combination of failed nodes.
//!
//! Trials of [`crashes`] say which requests each combination serves. A [`Year`] weights them by their probabilities, with nodes that
//! fail independently, and adds the pause after each crash. So another uptime needs no new run. No formula decides what is served.

mod design;
#[cfg(test)]
mod tests;
mod texts;
pub mod words;

use netsplit_scenario::model::Client;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::setup::Failover;
use netsplit_sim::time::Time;

pub use self::design::{healthy, node_name, single_node, with_crashes};
use crate::trial::crashes::orders::{self, combination};
use crate::trial::crashes::{self, Part, Played};
use crate::trial::{self, Failure, Measure, Outcome, Period, Plan};

/// Each further node doubles the combinations.
pub const MOST_NODES: usize = 9;
pub const DAYS: f64 = 365.0;
pub const SECONDS_PER_DAY: f64 = 86_400.0;
/// Together with the uptime, it decides how often a node crashes.
const REPAIR_DAYS: f64 = 1.0;
/// An unfinished year has a figure once its missing combinations could add at most this much to its downtime.
const TOLERANCE: f64 = 0.25;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requests {
    Writes,
    Reads,
}

/// The reason why a design has no year.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    TooManyNodes(usize),
    Trial(Failure),
}

/// The nodes that a request needs, if that describes every run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Need {
    /// With the number of all nodes.
    AtLeast(usize, usize),
    /// With its name.
    Node(String),
}

/// The trials of a [`healthy`] design, with the likeliest combinations first.
pub fn plans(design: &Scenario) -> Result<Vec<Plan>, Problem> {
    if design.nodes.len() > MOST_NODES {
        return Err(Problem::TooManyNodes(design.nodes.len()));
    }
    let started = (Time::ZERO + crashes::settling_time(&start(design)?)).0;
    let period = Period { from_ns: started, until_ns: started };
    let parts = Part::all(design.nodes.len() as u16);
    Ok(parts.into_iter().map(|part| Plan { period, measure: Measure::Crashes(part) }).collect())
}

fn start(design: &Scenario) -> Result<Session, Problem> {
    trial::start(design.clone()).map_err(Problem::Trial)
}

#[derive(Clone, Debug, PartialEq)]
pub struct Year {
    names: Vec<String>,
    /// The runs of each combination, by its bits.
    combinations: Vec<Vec<Played>>,
    /// Such as `synchronous replication`.
    pub design: String,
    pub keeps_reads_fresh: bool,
    /// Whether some client stays with a node that is down.
    has_fixed_clients: bool,
}

/// A set of failed nodes.
pub struct Combination<'a> {
    /// One of the orders in which they were crashed.
    pub order: &'a [u16],
    /// The fractions of writes and of reads that fail, averaged over the orders.
    pub failed: [f64; 2],
    pub pause_s: [f64; 2],
}

/// The time in which a number of nodes are down.
pub struct Group {
    pub down: usize,
    /// As a fraction of the year.
    pub time: f64,
    /// The fractions of writes and of reads that fail in that time.
    pub failed: [f64; 2],
}

impl Year {
    /// The year before any trial has ended. The design has at most [`MOST_NODES`].
    pub fn new(design: &Scenario) -> Self {
        let nodes = design.nodes.len().min(MOST_NODES) as u16;
        let is_fixed = |client: &Client| client.failover == Failover::Off && !client.caches_map;
        Self {
            names: (0..nodes).map(|node| node_name(design, node).to_owned()).collect(),
            combinations: vec![Vec::new(); 1 << nodes],
            design: String::new(),
            keeps_reads_fresh: false,
            has_fixed_clients: nodes > 1 && design.clients.iter().any(is_fixed),
        }
    }

    /// Adds the outcome of one of the [`plans`]. The order of these calls changes nothing.
    pub fn add(&mut self, outcome: &Outcome) {
        for played in &outcome.crashes {
            let runs = &mut self.combinations[usize::from(combination(&played.order))];
            runs.insert(runs.partition_point(|other| other.order < played.order), played.clone());
        }
        outcome.design.clone_into(&mut self.design);
        self.keeps_reads_fresh = outcome.keeps_reads_fresh;
    }

    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// Those that have been played.
    pub fn combinations(&self) -> impl Iterator<Item = Combination<'_>> {
        self.combinations.iter().filter_map(|runs| {
            let mean = |of: fn(&Played) -> [f64; 2]| {
                [0, 1].map(|kind| runs.iter().map(|run| of(run)[kind]).sum::<f64>() / runs.len() as f64)
            };
            let order = &runs.first()?.order;
            Some(Combination { order, failed: mean(|run| run.failed), pause_s: mean(|run| run.pause_s) })
        })
    }

    /// The probability that exactly some given nodes are down. `uptime` is the fraction of the time that each node is up.
    pub fn probability(&self, down: usize, uptime: f64) -> f64 {
        libm::pow(1.0 - uptime, down as f64) * libm::pow(uptime, (self.names.len() - down) as f64)
    }

    /// Those with this many failed nodes.
    fn with_down(&self, down: usize) -> Vec<Combination<'_>> {
        self.combinations().filter(|one| one.order.len() == down).collect()
    }

    /// For each number of failed nodes whose combinations have all been played.
    pub fn groups(&self, uptime: f64) -> Vec<Group> {
        let group = |down| {
            let own = self.with_down(down);
            let failed =
                [0, 1].map(|kind| own.iter().map(|one| one.failed[kind]).sum::<f64>() / own.len() as f64);
            Group { down, time: own.len() as f64 * self.probability(down, uptime), failed }
        };
        (0..self.missing().min().unwrap_or(self.names.len() + 1)).map(group).collect()
    }

    /// An order of this many crashes that has their most common result.
    pub fn typical(&self, down: usize) -> Option<&[u16]> {
        let runs: Vec<&Played> =
            self.combinations.iter().flatten().filter(|run| run.order.len() == down).collect();
        let alike = |run: &&&Played| runs.iter().filter(|other| other.failed[0] == run.failed[0]).count();
        Some(&runs.iter().rev().max_by_key(alike)?.order)
    }

    /// The size of each combination that lacks a run.
    fn missing(&self) -> impl Iterator<Item = usize> {
        let all =
            self.combinations.iter().enumerate().map(|(bits, runs)| (bits.count_ones() as usize, runs.len()));
        all.filter(|(down, runs)| *runs < orders::count(*down)).map(|(down, _)| down)
    }

    /// The number of crashes in a year, over all nodes.
    pub fn crashes(&self, uptime: f64) -> f64 {
        self.names.len() as f64 * (1.0 - uptime) * DAYS / REPAIR_DAYS
    }

    /// The part of the [`downtime`](Self::downtime) in which the cluster and its clients fail over.
    pub fn pauses(&self, requests: Requests, uptime: f64) -> f64 {
        let seconds: f64 = self.combinations().map(|one| one.pause_s[requests as usize]).sum();
        self.crashes(uptime) * seconds / self.names.len() as f64 / SECONDS_PER_DAY / DAYS
    }

    /// The fraction of the requests that fail.
    pub fn downtime(&self, requests: Requests, uptime: f64) -> f64 {
        let failed =
            |one: Combination<'_>| self.probability(one.order.len(), uptime) * one.failed[requests as usize];
        (self.combinations().map(failed).sum::<f64>() + self.pauses(requests, uptime)).min(1.0)
    }

    /// Whether the combinations that are still missing can't change the downtime by much.
    pub fn has_figure(&self, uptime: f64) -> bool {
        let time: f64 = self.missing().map(|down| self.probability(down, uptime)).sum();
        [Requests::Writes, Requests::Reads]
            .into_iter()
            .all(|kind| time <= TOLERANCE * self.downtime(kind, uptime))
    }

    /// `None` if no simple rule describes the runs, or if some are missing.
    pub fn need(&self, requests: Requests) -> Option<Need> {
        let describes = |works: &dyn Fn(&[u16]) -> bool| {
            let fits = |run: &Played| run.failed[requests as usize] == f64::from(!works(&run.order));
            self.missing().next().is_none() && self.combinations.iter().flatten().all(fits)
        };
        let nodes = self.names.len();
        let count = (1..=nodes).find(|count| describes(&|down| nodes - down.len() >= *count));
        let node = || (0..).zip(&self.names).find(|(node, _)| describes(&|down| !down.contains(node)));
        count.map(|count| Need::AtLeast(count, nodes)).or_else(|| Some(Need::Node(node()?.1.clone())))
    }
}
