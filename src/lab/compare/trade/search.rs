//! The search for an offer: which remedies to try, and their outcomes.

use netsplit_experiments::trial::Period;
use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use super::offer::{self, Offer};
use super::remedy::{self, Remedy};
use super::{period, texts, trials};
use crate::state::page::outbox::Tone;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::side::Side;
use crate::state::views::Goal;
use crate::state::worker::tried::Tried;
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::link_of;

/// The inputs of a search.
#[derive(Clone, PartialEq)]
pub(super) struct Situation {
    pub(super) revision: u64,
    /// The time of the last change.
    pub(super) changed: Time,
    pub(super) period: Period,
    remedies: Vec<Remedy>,
    /// Tried only if none of `remedies` serves more.
    more_nodes: Vec<Remedy>,
}

impl Situation {
    /// `table` is the period of the open table. `None` if there is nothing to try.
    pub(super) fn of(workspace: &Workspace, table: Option<Period>, goals: &[Goal]) -> Option<Self> {
        let run = &workspace.runs[Side::A];
        let last = run.incident().changes.last().map(|(_, kind)| *kind);
        // The trials of a fault start before its consequences show.
        let tries_modes = last == Some(ChangeKind::Fault)
            || goals.contains(&Goal::Speed)
            || !goals.is_empty() && (last.is_some() || !workspace.is_about_load());
        let [mut remedies, mut more_nodes] = [Vec::new(), Vec::new()];
        if goals.first() == Some(&Goal::Throughput) {
            [remedies, more_nodes] = remedy::scales(workspace);
        } else if !run.is_locked(Lock::Time) {
            remedies = remedy::settings(workspace);
            remedies.extend(if tries_modes { remedy::modes(workspace) } else { Vec::new() });
        }
        if remedies.is_empty() && more_nodes.is_empty() && table.is_none() {
            return None;
        }
        let period = table.or_else(|| period::of(run))?;
        Some(Self {
            revision: run.session.changes().revision(),
            changed: period::changed(run),
            period,
            remedies,
            more_nodes,
        })
    }
}

pub(super) struct Search {
    pub(super) situation: Situation,
    /// The remedies whose links haven't been made yet. Each frame makes one, so that the map doesn't stall.
    waiting: Vec<Remedy>,
    /// Those of the situation, until they are waiting.
    more_nodes: Vec<Remedy>,
    remedies: Vec<(Remedy, String)>,
    /// The link of the open run with the keys that the remedies add, if they are about scale.
    baseline: Option<String>,
    /// Of the open run, and of each of `remedies`.
    outcomes: Option<Vec<Option<Tried>>>,
}

impl Search {
    pub(super) fn new(situation: Situation) -> Self {
        let [waiting, more_nodes] =
            [&situation.remedies, &situation.more_nodes].map(|all| all.iter().rev().cloned().collect());
        Self { situation, waiting, more_nodes, remedies: Vec::new(), baseline: None, outcomes: None }
    }

    pub(super) fn is_preparing(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(super) fn is_done(&self) -> bool {
        self.outcomes.is_some()
    }

    /// Does one frame's work. `current` is the link of the open run.
    pub(super) fn advance(&mut self, workspace: &mut Workspace, current: &str) {
        if let Some(remedy) = self.waiting.pop()
            && let Some(scenario) = remedy.scenario(workspace)
        {
            if matches!(remedy, Remedy::Scale { .. }) && self.baseline.is_none() {
                self.baseline =
                    link_of(remedy.baseline(workspace.runs[Side::A].session.scenario(), &scenario)).ok();
            }
            self.remedies.extend(link_of(scenario).ok().map(|link| (remedy, link)));
        }
        if self.waiting.is_empty() && self.remedies.is_empty() {
            self.waiting = std::mem::take(&mut self.more_nodes);
        }
        if self.waiting.is_empty() {
            let others = self.remedies.iter().map(|(_, link)| link.as_str());
            let links: Vec<&str> =
                [self.baseline.as_deref().unwrap_or(current)].into_iter().chain(others).collect();
            self.outcomes = trials::outcomes(workspace, &links, self.situation.period);
        }
        if self.baseline.is_some() {
            self.end_round(workspace);
        }
    }

    /// If no remedy serves more, tries more nodes. Otherwise the user should know if a trial was given up.
    fn end_round(&mut self, workspace: &mut Workspace) {
        let has_no_offer = || self.offer(workspace, &[Goal::Throughput]).is_none();
        let Some(outcomes) = self.outcomes.as_ref().filter(|_| has_no_offer()) else { return };
        if outcomes[0].as_ref().is_some_and(|current| current.screen.is_overloaded)
            && !self.more_nodes.is_empty()
        {
            (self.waiting, self.outcomes) = (std::mem::take(&mut self.more_nodes), None);
        } else if outcomes.iter().any(Option::is_none) {
            workspace.out.notify(Tone::Plain, texts::CANT_TRY_SCALING);
        }
    }

    pub(super) fn offer(&self, workspace: &Workspace, goals: &[Goal]) -> Option<Offer> {
        let (current, others) = self.outcomes.as_ref()?.split_first()?;
        let tried = self.remedies.iter().zip(others);
        let others: Vec<_> =
            tried.filter_map(|((remedy, _), outcome)| Some((remedy, outcome.as_ref()?))).collect();
        offer::choose(workspace, goals, current.as_ref()?, &others)
    }
}
