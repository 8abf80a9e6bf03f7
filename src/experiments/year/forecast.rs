//! Weights the runs of a year by how likely their failures are.

use netsplit_scenario::metrics::availability::YEAR_S;
use netsplit_sim::time::Span;

use super::{Failed, Need, Requests, State, Year, mean};
use crate::trial::crashes::Hindrance;

/// An unfinished year has a figure once its missing combinations could add at most this much to its downtime.
const TOLERANCE: f64 = 0.25;

/// Nodes and sites fail independently of each other.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Assumptions {
    /// The fraction of the time that each node is up, as long as its site is.
    pub uptime: f64,
    /// The same for each site. It doesn't matter on a map without sites.
    pub site_uptime: f64,
    /// The mean time for which a node or a site stays down. With the uptimes, it decides how often they fail.
    pub repair: Span,
}

pub struct Forecast<'a> {
    pub year: &'a Year,
    assumptions: Assumptions,
    /// For each of the year's states.
    probabilities: Vec<f64>,
}

/// A set of failed nodes.
pub struct Combination {
    /// One bit for each.
    pub nodes: u16,
    pub probability: f64,
    /// The fractions of writes and of reads that fail.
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
    /// Whether a site is down for most of that time.
    pub is_due_to_sites: bool,
}

/// The cause of most of the time in which writes are down.
#[derive(Clone, Debug, PartialEq)]
pub enum Reason {
    /// With whether it applies even while all nodes are up.
    Hindrance(Hindrance, bool),
    /// With their mean length.
    Pauses(Span),
    /// Writes stop when this site fails, because too few nodes are elsewhere.
    Site {
        name: String,
        nodes: usize,
        of: usize,
    },
    Sites(Option<Need>),
    Need(Need),
}

impl Year {
    pub fn forecast(&self, assumptions: Assumptions) -> Forecast<'_> {
        let Assumptions { uptime, site_uptime, .. } = assumptions;
        let factor = |is_down: bool, up: f64| if is_down { 1.0 - up } else { up };
        let probability = |state: &State| {
            let Failed { nodes, together } = state.failed;
            let of_node = |node: u16| {
                let is_alone = self.layout.sites.contains(&node);
                factor(nodes & node != 0, uptime * if is_alone { site_uptime } else { 1.0 })
            };
            let singly = (0..self.layout.nodes).map(|node| 1 << node).filter(|node| together & node == 0);
            let sites = self.layout.shared_sites().map(|site| factor(together & site != 0, site_uptime));
            singly.map(of_node).chain(sites).product()
        };
        Forecast { year: self, assumptions, probabilities: self.states.iter().map(probability).collect() }
    }
}

/// The total probability of some states, and the fractions that fail in them. `None` if one of them hasn't been played.
fn summarise<'a>(states: impl Iterator<Item = (&'a State, f64)> + Clone) -> Option<(f64, [f64; 2])> {
    let time: f64 = states.clone().map(|(_, probability)| probability).sum();
    let (mut weights, mut failed) = (0.0, [0.0; 2]);
    for (state, probability) in states {
        // Nodes that never fail still have a result.
        let (weight, unserved) = (if time > 0.0 { probability } else { 1.0 }, state.unserved?);
        weights += weight;
        failed = [0, 1].map(|kind| failed[kind] + weight * unserved[kind]);
    }
    Some((time, failed.map(|sum| sum / weights)))
}

impl Forecast<'_> {
    fn states(&self) -> impl Iterator<Item = (&State, f64)> + Clone {
        self.year.states.iter().zip(self.probabilities.iter().copied())
    }

    /// Those that have been played.
    pub fn combinations(&self) -> impl Iterator<Item = Combination> {
        (0..1 << self.year.layout.nodes).filter_map(|nodes| {
            let (probability, failed) =
                summarise(self.states().filter(|(state, _)| state.failed.nodes == nodes))?;
            let pause_s = mean(self.year.runs_of(Failed { nodes, together: 0 }), |run| run.pause_s);
            Some(Combination { nodes, probability, failed, pause_s })
        })
    }

    fn with_lasting_sites(&self) -> Self {
        self.year.forecast(Assumptions { site_uptime: 1.0, ..self.assumptions })
    }

    /// For each number of failed nodes whose combinations have all been played.
    pub fn groups(&self) -> Vec<Group> {
        let of_nodes = self.with_lasting_sites();
        let all_sites_up = libm::pow(self.assumptions.site_uptime, self.year.layout.sites.len() as f64);
        let group = |down| {
            let is_own = |(state, _): &(&State, f64)| state.failed.count() == down;
            let (time, failed) = summarise(self.states().filter(is_own))?;
            let without_site =
                all_sites_up * of_nodes.states().filter(is_own).map(|(_, time)| time).sum::<f64>();
            Some(Group { down, time, failed, is_due_to_sites: without_site < time / 2.0 })
        };
        (0..=self.year.names.len()).map_while(group).collect()
    }

    /// Each node and each site, with the number of times that it fails in a year, and its uptime.
    fn failures(&self) -> impl Iterator<Item = (u16, f64, f64)> {
        let Assumptions { uptime, site_uptime, repair } = self.assumptions;
        let nodes = (0..self.year.layout.nodes).map(move |node| (1 << node, uptime));
        let sites = self.year.layout.sites.iter().map(move |site| (*site, site_uptime));
        nodes.chain(sites).map(move |(crash, up)| (crash, (1.0 - up) * YEAR_S * 1_000.0 / repair.as_ms(), up))
    }

    /// The number of crashes of single nodes in a year.
    pub fn crashes(&self) -> f64 {
        self.failures().take(self.year.names.len()).map(|(_, times, _)| times).sum()
    }

    /// The number of failed nodes and sites that someone has to repair in a year.
    pub fn repairs(&self) -> f64 {
        self.failures().map(|(_, times, _)| times).sum()
    }

    /// The number of those failures that make more requests fail until they are repaired.
    pub fn urgent_repairs(&self) -> f64 {
        let unserved = |failed| {
            let index = self.year.states.binary_search_by_key(&failed, |state| state.failed).ok()?;
            self.year.states[index].unserved
        };
        let harm = |before: &State, crash: u16| {
            let (failed, old) = (before.failed.and(crash), before.unserved?);
            let is_worse = |new: [f64; 2]| (0..2).any(|kind| new[kind] > old[kind] + 1e-9);
            // If the result depends on the order, only some orders are urgent.
            Some(match self.year.runs_of(failed) {
                _ if failed.nodes == before.failed.nodes || !is_worse(unserved(failed)?) => 0.0,
                [] => 1.0,
                runs => runs.iter().filter(|run| is_worse(run.failed)).count() as f64 / runs.len() as f64,
            })
        };
        let of_failure = |(crash, times, up): (u16, f64, f64)| {
            let harmed =
                self.states().filter_map(|(state, probability)| Some(probability * harm(state, crash)?));
            times / up * harmed.sum::<f64>()
        };
        self.failures().map(of_failure).sum()
    }

    /// The part of the [`downtime`](Self::downtime) in which the cluster and its clients fail over.
    pub fn pauses(&self, requests: Requests) -> f64 {
        let of_failure = |(crash, times, _): (u16, f64, f64)| {
            let pause_s =
                mean(self.year.runs_of(Failed::after(&[crash])), |run| run.pause_s)[requests as usize];
            times * pause_s.min(self.assumptions.repair.as_ms() / 1_000.0)
        };
        self.failures().map(of_failure).sum::<f64>() / YEAR_S
    }

    fn lost(&self, requests: Requests, is_counted: &dyn Fn(&State) -> bool) -> f64 {
        let lost =
            |(state, probability): (&State, f64)| Some(probability * state.unserved?[requests as usize]);
        self.states().filter(|(state, _)| is_counted(state)).filter_map(lost).sum()
    }

    /// The fraction of the requests that fail.
    pub fn downtime(&self, requests: Requests) -> f64 {
        (self.lost(requests, &|_| true) + self.pauses(requests)).min(1.0)
    }

    /// Whether the combinations that are still missing can't change the downtime by much.
    pub fn has_figure(&self) -> bool {
        let time: f64 =
            self.states().filter(|(state, _)| state.unserved.is_none()).map(|(_, time)| time).sum();
        [Requests::Writes, Requests::Reads].into_iter().all(|kind| time <= TOLERANCE * self.downtime(kind))
    }

    /// Whether writes would be down for less than half as long if no site failed.
    pub fn is_due_to_sites(&self) -> bool {
        self.with_lasting_sites().downtime(Requests::Writes) < self.downtime(Requests::Writes) / 2.0
    }

    /// `None` if the runs show no simple one.
    pub fn reason(&self) -> Option<Reason> {
        let (year, writes) = (self.year, Requests::Writes);
        let is_most = |part: f64| part > self.downtime(writes) / 2.0;
        // A promotion may be impossible after a whole site has failed.
        let hindered = |hindrance: &Hindrance| {
            is_most(self.lost(writes, &|state| state.hindrance == Some(*hindrance)))
                && !(*hindrance == Hindrance::NoPromotion && self.is_due_to_sites())
        };
        if let Some(hindrance) =
            [Hindrance::Overload, Hindrance::Latency, Hindrance::NoPromotion].into_iter().find(hindered)
        {
            return Some(Reason::Hindrance(hindrance, year.states[0].hindrance == Some(hindrance)));
        }
        if is_most(self.pauses(writes)) {
            let seconds = self.pauses(writes) * YEAR_S / self.repairs();
            return Some(Reason::Pauses(Span::from_ms(10 * (libm::round(seconds * 100.0) as u64).max(1))));
        }
        if !self.is_due_to_sites() {
            return year.need(writes).map(Reason::Need);
        }
        let mut sites = year.layout.shared_sites().zip(&year.site_names);
        Some(
            match sites.find(|(site, _)| is_most(self.lost(writes, &|state| state.failed.together == *site)))
            {
                Some((site, name)) => Reason::Site {
                    name: name.clone(),
                    nodes: site.count_ones() as usize,
                    of: year.names.len(),
                },
                None => Reason::Sites(year.need(writes)),
            },
        )
    }
}
