//! “Find a failure”: workers search for the smallest set of faults that violates a guarantee. The user can try by hand first.

mod failure;
mod search;
#[cfg(test)]
mod tests;
pub(crate) mod texts;

use netsplit_experiments::fault_search::{FaultType, SearchOptions, SearchResult, Tally};
use netsplit_experiments::replication_modes::ReplicationMode;
use netsplit_scenario::model::ProtocolChoice;
use netsplit_sim::protocol::Fault;

use crate::state::run::Run;
use crate::units;
use failure::Shown;

/// The sets of faults that a search may use, each with its id, its label and its faults. Those without a list are defined in
/// [`FaultSearch::quarry`].
const FAULT_SETS: [(&str, &str, &[Fault]); 10] = [
    ("all", texts::COMMON_AND_COMMANDS, &[]),
    ("faults", texts::COMMON, &[]),
    ("contract", texts::TOLERATED, &[]),
    ("partitions", texts::PARTITIONS, &[Fault::Cut, Fault::OneWayCut]),
    ("messages", texts::MESSAGES, &[Fault::Loss, Fault::Duplication, Fault::Reordering]),
    ("crashes", texts::CRASHES, &[Fault::Crash, Fault::UnsyncedCrash]),
    ("slow", texts::SLOW_NODES, &[Fault::Slow, Fault::Pause]),
    ("clocks", texts::CLOCKS, &[Fault::ClockSkew, Fault::ClockDrift]),
    ("wipes", texts::WIPES, &[Fault::Wipe]),
    ("byzantine", texts::BYZANTINE, &[Fault::Lie]),
];

/// The id and the label of each set of faults.
pub fn fault_sets() -> impl Iterator<Item = (&'static str, &'static str)> {
    FAULT_SETS.iter().map(|(id, label, _)| (*id, *label))
}

pub struct FaultSearch {
    /// The name of the checker that the user chose, if any. It may not apply to the current protocol.
    guarantee: String,
    /// The id of one of [`FAULT_SETS`].
    means: String,
    problem: String,
    search: Option<Search>,
    /// The failure that has replaced the user's run.
    shown: Option<Shown>,
}

impl Default for FaultSearch {
    fn default() -> Self {
        Self {
            guarantee: String::new(),
            means: FAULT_SETS[0].0.to_owned(),
            problem: String::new(),
            search: None,
            shown: None,
        }
    }
}

impl FaultSearch {
    pub fn search(&self) -> Option<&Search> {
        self.search.as_ref()
    }

    /// The name of the checker to search with: the user's choice if it applies to the run, or else the run's first one.
    pub fn guarantee(&self, run: &Run) -> &'static str {
        let checkers = run.session.checkers();
        checkers.iter().find(|checker| checker.name == self.guarantee).unwrap_or(&checkers[0]).name
    }

    pub fn means(&self) -> &str {
        &self.means
    }

    pub fn problem(&self) -> &str {
        &self.problem
    }

    /// The faults to try next if the search found nothing: the id of their set, and a button's label.
    pub fn harder_faults(&self) -> Option<(&'static str, &'static str)> {
        match &*self.means {
            "all" => Some(("wipes", texts::TRY_WIPES)),
            "wipes" => Some(("byzantine", texts::TRY_BYZANTINE)),
            "byzantine" => None,
            _ => Some(("all", texts::TRY_COMMON)),
        }
    }

    fn quarry(&self, run: &Run) -> SearchOptions {
        let listed =
            FAULT_SETS.iter().find(|(id, ..)| *id == self.means).map_or(&[][..], |(.., faults)| faults);
        let is_chosen = |means: &FaultType| match means {
            FaultType::Fault(fault) => {
                listed.contains(fault) || self.means == "faults" && means.is_everyday()
            }
            FaultType::ByHand => false,
        };
        SearchOptions {
            promises: vec![self.guarantee(run).to_owned()],
            means: FaultType::all().filter(is_chosen).map(|means| means.id().to_owned()).collect(),
            within_contract: self.means == "contract",
            ..SearchOptions::default()
        }
    }
}

pub struct Search {
    pub(crate) link: String,
    pub quarry: SearchOptions,
    pub tally: Tally,
    /// The title, the protocol and the number of nodes of the run that was searched. The map may show another run by now.
    title: String,
    cluster: (ProtocolChoice, usize),
    /// A mode that doesn't provide the guarantee, if the run's own does.
    pub(crate) weaker_mode: Option<&'static ReplicationMode>,
    /// The number of steps in which the user had violated the guarantee, if they had.
    pub(crate) by_hand: Option<usize>,
    pub phase: Phase,
}

pub enum Phase {
    Searching,
    Answering,
    Done(Box<SearchResult>),
}

impl Search {
    pub fn answer(&self) -> Option<&SearchResult> {
        if let Phase::Done(answer) = &self.phase { Some(answer) } else { None }
    }

    /// The result in one line.
    pub fn headline(&self) -> Option<String> {
        let answer = self.answer()?;
        Some(match answer.found.as_ref().map(|found| found.steps.len()) {
            Some(steps @ 1..) => texts::smallest_failure(units::count(steps as u64, texts::STEP)),
            _ => answer.says.clone(),
        })
    }

    /// The title of the run that was searched, if this run is a different cluster.
    pub fn other_run(&self, run: &Run) -> Option<&str> {
        let scenario = run.session.scenario();
        ((&self.cluster.0, self.cluster.1) != (&scenario.protocol, scenario.nodes.len()))
            .then_some(&*self.title)
    }

    /// The label of the button that switches to a weaker mode.
    pub fn weaker_mode_label(&self) -> Option<String> {
        self.weaker_mode.map(|mode| texts::try_mode(mode.says))
    }

    pub fn progress(&self) -> String {
        match self.tally.first_violation() {
            Some(_) => texts::SHRINKING.to_owned(),
            None => texts::runs_so_far(self.tally.counted(), units::grouped(self.quarry.runs.into())),
        }
    }

    /// Says whether the user or the search needed fewer steps.
    pub fn score(&self) -> Option<String> {
        let (own, found) = (self.by_hand?, self.answer()?.found.as_ref().map(|found| found.steps.len()));
        Some(match found {
            Some(found) if found < own => texts::you_needed(units::count(own as u64, texts::STEP)),
            Some(found) if found == own => texts::A_DRAW.to_owned(),
            _ => texts::YOU_WIN.to_owned(),
        })
    }
}
