//! Serialises a saved session for browser storage, so that it survives a reload. The run and each undo or redo state are
//! stored as links, so they are validated like links, and stay readable as long as links do.

use std::cell::OnceCell;

use netsplit_sim::time::Time;

use super::SavedSession;
use crate::Scenario;
use crate::link::{SharedRun, decode, encode};
use crate::model::limits;
use crate::session::undo::UndoHistory;

/// The most steps of undo that are stored, and of redo.
const STEPS: usize = 12;
/// Separates the parts; no link contains it.
const BETWEEN: &str = "~";

#[derive(Clone)]
pub(super) struct Links {
    /// Oldest state first.
    all: Vec<String>,
    /// The index of the current state.
    place: usize,
}

impl Links {
    /// `None` if the run is too long for a link. Undo and redo go as far as their states have links.
    fn of(kept: &SavedSession) -> Option<Self> {
        let link = |scenario: &Scenario, until| {
            encode(&SharedRun { scenario: scenario.clone(), until, hash: None }).ok()
        };
        let own = link(&kept.scenario, kept.goal)?;
        let [past, future] = kept
            .changes
            .around(&kept.scenario, STEPS)
            .map(|states| states.iter().map_while(|scenario| link(scenario, Time::ZERO)).collect::<Vec<_>>());
        let place = past.len();
        Some(Self { all: past.into_iter().rev().chain([own]).chain(future).collect(), place })
    }
}

impl SavedSession {
    /// Serialises it, with at most `steps` steps of undo and of redo. `None` if the run is too long for a link.
    pub fn write(&self, steps: usize) -> Option<String> {
        let Links { all, place } = self.links.get_or_init(|| Links::of(self)).as_ref()?;
        let first = place.saturating_sub(steps);
        let last = place.saturating_add(steps).min(all.len() - 1);
        let numbers =
            [self.horizon.0, (place - first) as u64, (last - place) as u64].map(|number| number.to_string());
        let parts = numbers.iter().chain(&all[first..=last]).map(String::as_str);
        Some(parts.collect::<Vec<_>>().join(BETWEEN))
    }

    /// `None` for anything that [`SavedSession::write`] did not write.
    pub fn read(text: &str) -> Option<Self> {
        let mut parts = text.split(BETWEEN);
        let horizon = Time(parts.next()?.parse().ok()?).min(limits::TIME);
        let mut steps = || parts.next()?.parse().ok().filter(|steps| *steps <= STEPS);
        let (place, after): (usize, usize) = (steps()?, steps()?);
        let links: Vec<&str> = parts.take(2 * STEPS + 2).collect();
        if links.len() != place + 1 + after {
            return None;
        }
        let states = links.into_iter().map(|link| decode(link).ok()).collect::<Option<Vec<SharedRun>>>()?;
        let until = states.get(place)?.until;
        let mut past: Vec<Scenario> = states.into_iter().map(|state| state.scenario).collect();
        let future = past.split_off(place + 1);
        let scenario = past.pop()?;
        past.reverse();
        let changes = UndoHistory::leading_to([past, future]);
        Some(Self { scenario, changes, goal: until, horizon: horizon.max(until), links: OnceCell::new() })
    }

    /// Whether it is at this scenario, or undo or redo can get there.
    pub fn can_reach(&self, scenario: &Scenario) -> bool {
        self.scenario == *scenario
            || self.changes.around(&self.scenario, STEPS).iter().flatten().any(|other| other == scenario)
    }
}
