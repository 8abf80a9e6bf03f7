//! Computes a design's availability over a year, from its runs under every combination of failed nodes and sites.
//!
//! Trials of [`crashes`] say which requests each combination serves. A [`Year`] collects them, and a [`Forecast`] weights them by
//! their probabilities under some [`Assumptions`]. So other assumptions need no new run. No formula decides what is served.

mod design;
mod forecast;
#[cfg(test)]
mod tests;
mod texts;
pub mod words;

use netsplit_scenario::metrics::availability::YEAR_S;
use netsplit_scenario::model::Client;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::setup::Failover;
use netsplit_sim::time::Time;

pub use self::design::{crash_name, healthy, single_node, spread, with_crashes};
pub use self::forecast::{Assumptions, Combination, Forecast, Group, Reason};
use crate::trial::crashes::orders::{self, Layout, combination};
use crate::trial::crashes::{self, Hindrance, Part, Played};
use crate::trial::{self, Failure, Measure, Outcome, Period, Plan};

/// Each further node doubles the combinations.
pub const MOST_NODES: usize = 9;
const SECONDS_PER_DAY: f64 = 86_400.0;
pub const DAYS: f64 = YEAR_S / SECONDS_PER_DAY;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requests {
    Writes,
    Reads,
}

/// The reason why a design has no year.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    TooManyNodes(usize),
    /// Requests keep failing after a crashed node has restarted, so the downtime depends on what people do then.
    NoRecovery,
    Trial(Failure),
}

/// The nodes that a request needs, if that describes every run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Need {
    /// With the number of all nodes.
    AtLeast(usize, usize),
    /// With their names.
    Nodes(Vec<String>),
}

/// The trials of a [`healthy`] design, with the likeliest combinations first.
pub fn plans(design: &Scenario) -> Result<Vec<Plan>, Problem> {
    if design.nodes.len() > MOST_NODES {
        return Err(Problem::TooManyNodes(design.nodes.len()));
    }
    let started = first_crash(&start(design)?).0;
    let period = Period { from_ns: started, until_ns: started };
    let parts = Part::all(design.nodes.len() as u16);
    Ok(parts.into_iter().map(|part| Plan { period, measure: Measure::Crashes(part) }).collect())
}

fn start(design: &Scenario) -> Result<Session, Problem> {
    trial::start(design.clone()).map_err(Problem::Trial)
}

/// By this time, the cluster has settled after the last step of its script.
fn first_crash(session: &Session) -> Time {
    session.scenario().script.last().map_or(Time::ZERO, |step| step.at) + crashes::settling_time(session)
}

#[derive(Clone, Debug, PartialEq)]
pub struct Year {
    names: Vec<String>,
    layout: Layout,
    /// The names of [`Layout::shared_sites`].
    site_names: Vec<String>,
    /// In the order of their [`Failed`].
    runs: Vec<Played>,
    /// Every way in which nodes can be down, in order.
    states: Vec<State>,
    /// Such as `synchronous replication`.
    pub design: String,
    pub keeps_reads_fresh: bool,
    /// The design replaces dead nodes, which the runs don't. So it is down for at most as long as they say.
    pub is_bound: bool,
    /// Whether some client stays with a node that is down.
    has_fixed_clients: bool,
}

/// Each has one bit for each node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Failed {
    nodes: u16,
    /// Those of them that crashed together, because their site failed.
    together: u16,
}

impl Failed {
    fn after(order: &[u16]) -> Self {
        order.iter().fold(Self::default(), |failed, crash| failed.and(*crash))
    }

    fn and(self, crash: u16) -> Self {
        Self {
            nodes: self.nodes | crash,
            together: self.together | if crash.is_power_of_two() { 0 } else { crash },
        }
    }

    fn count(self) -> usize {
        self.nodes.count_ones() as usize
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct State {
    failed: Failed,
    /// The fractions of writes and of reads that fail. `None` until it has been played.
    unserved: Option<[f64; 2]>,
    hindrance: Option<Hindrance>,
}

fn mean(runs: &[Played], of: fn(&Played) -> [f64; 2]) -> [f64; 2] {
    [0, 1].map(|kind| runs.iter().map(|run| of(run)[kind]).sum::<f64>() / runs.len().max(1) as f64)
}

impl Year {
    /// The year before any trial has ended. The design has at most [`MOST_NODES`].
    pub fn new(design: &Scenario) -> Self {
        let layout = Layout::of(design);
        let is_fixed = |client: &Client| client.failover == Failover::Off && !client.caches_map;
        let mut states = Vec::new();
        for nodes in 0..1 << layout.nodes {
            let mut ways = vec![Failed { nodes, together: 0 }];
            for site in layout.shared_sites().filter(|site| site & nodes == *site) {
                ways.extend(ways.clone().into_iter().map(|failed| failed.and(site)));
            }
            ways.put_in_order();
            states.extend(ways.into_iter().map(|failed| State { failed, unserved: None, hindrance: None }));
        }
        Self {
            names: (0..layout.nodes).map(|node| crash_name(design, 1 << node).to_owned()).collect(),
            site_names: layout.shared_sites().map(|site| crash_name(design, site).to_owned()).collect(),
            runs: Vec::new(),
            states,
            design: String::new(),
            keeps_reads_fresh: false,
            is_bound: crashes::replaces_nodes(design),
            has_fixed_clients: layout.nodes > 1 && design.clients.iter().any(is_fixed),
            layout,
        }
    }

    /// Adds the outcome of one of the [`plans`]. The order of these calls changes nothing.
    pub fn add(&mut self, outcome: &Outcome) -> Result<(), Problem> {
        if outcome.crashes.iter().any(|played| played.hindrance == Some(Hindrance::NoRecovery)) {
            return Err(Problem::NoRecovery);
        }
        for played in &outcome.crashes {
            let place = (Failed::after(&played.order), &played.order);
            let index =
                self.runs.partition_point(|other| (Failed::after(&other.order), &other.order) <= place);
            self.runs.insert(index, played.clone());
        }
        let played: Vec<State> = self.states.iter().map(|state| self.played(state.failed)).collect();
        let of_sites: Vec<State> =
            played.iter().copied().filter(|one| one.failed.together != 0 && one.unserved.is_some()).collect();
        self.states = played.iter().map(|state| self.completed(*state, &of_sites)).collect();
        outcome.design.clone_into(&mut self.design);
        self.keeps_reads_fresh = outcome.keeps_reads_fresh;
        Ok(())
    }

    fn runs_of(&self, failed: Failed) -> &[Played] {
        let end = |is_included| {
            self.runs.partition_point(|run| match Failed::after(&run.order) {
                other if other == failed => is_included,
                other => other < failed,
            })
        };
        &self.runs[end(false)..end(true)]
    }

    fn played(&self, failed: Failed) -> State {
        let runs = self.runs_of(failed);
        let is_complete =
            runs.len() >= if failed.together == 0 { self.layout.order_count(failed.count()) } else { 1 };
        let hindrance = runs.first().and_then(|first| {
            first.hindrance.filter(|_| runs.iter().all(|run| run.hindrance == first.hindrance))
        });
        State { failed, unserved: is_complete.then(|| mean(runs, |run| run.failed)), hindrance }
    }

    /// A failed site with more than one other failure has no run. It is as bad as its nodes crashing in turn, and as any part of it.
    fn completed(&self, state: State, of_sites: &[State]) -> State {
        let Failed { nodes, together } = state.failed;
        if state.unserved.is_some() || together == 0 {
            return state;
        }
        let in_turn = self.played(Failed { nodes, together: 0 });
        let parts = of_sites
            .iter()
            .filter(|part| part.failed.nodes & !nodes == 0 && part.failed.together & !together == 0);
        let worse = |a: [f64; 2], b: [f64; 2]| [a[0].max(b[0]), a[1].max(b[1])];
        State {
            failed: state.failed,
            unserved: in_turn.unserved.map(|own| parts.filter_map(|part| part.unserved).fold(own, worse)),
            ..in_turn
        }
    }

    pub fn names(&self) -> &[String] {
        &self.names
    }

    pub fn has_sites(&self) -> bool {
        !self.layout.sites.is_empty()
    }

    /// An order that leaves this many nodes down, with the most common result. It has a failed site if that is wanted and possible.
    pub fn typical(&self, down: usize, with_site: bool) -> Option<&[u16]> {
        let mut runs: Vec<&Played> =
            self.runs.iter().filter(|run| Failed::after(&run.order).count() == down).collect();
        let is_wanted = |run: &&Played| (Failed::after(&run.order).together != 0) == with_site;
        if runs.iter().any(is_wanted) {
            runs.retain(is_wanted);
        }
        let alike = |run: &&&Played| runs.iter().filter(|other| other.failed[0] == run.failed[0]).count();
        Some(&runs.iter().rev().max_by_key(alike)?.order)
    }

    /// `None` if no simple rule describes the runs, or if some are missing.
    pub fn need(&self, requests: Requests) -> Option<Need> {
        self.states.iter().try_for_each(|state| state.unserved.map(|_| ()))?;
        let describes = |works: &dyn Fn(u16) -> bool| {
            self.runs
                .iter()
                .all(|run| run.failed[requests as usize] == f64::from(!works(combination(&run.order))))
        };
        let nodes = self.names.len();
        if let Some(count) =
            (1..=nodes).find(|count| describes(&|down| nodes - down.count_ones() as usize >= *count))
        {
            return Some(Need::AtLeast(count, nodes));
        }
        let is_vital = |crash: &u16| {
            self.played(Failed::after(&[*crash])).unserved.is_some_and(|one| one[requests as usize] == 1.0)
        };
        let vital: u16 = (0..nodes).map(|node| 1 << node).filter(is_vital).sum();
        let names = orders::nodes_of(vital).map(|node| self.names[node.index()].clone());
        (vital != 0 && describes(&|down| down & vital == 0)).then(|| Need::Nodes(names.collect()))
    }
}
