//! Saves and restores sessions, and converts them to and from links.

use std::cell::OnceCell;

use netsplit_sim::time::Time;

use super::Session;
use super::storage::Links;
use crate::link::{self, SharedRun};
use crate::model::Locks;
use crate::session::undo::UndoHistory;
use crate::{Problem, Scenario};

/// A saved session: its scenario, undo history and playhead. Restoring it replays the run.
#[derive(Clone)]
pub struct SavedSession {
    pub(super) scenario: Scenario,
    pub(super) changes: UndoHistory,
    pub(super) goal: Time,
    pub(super) horizon: Time,
    /// Computed on first use, because writing links takes time.
    pub(super) links: OnceCell<Option<Links>>,
}

impl SavedSession {
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn at(&self) -> Time {
        self.goal
    }

    pub fn horizon(&self) -> Time {
        self.horizon
    }

    /// How many changes can be undone, and redone.
    pub fn changes(&self) -> [u64; 2] {
        self.changes.count()
    }
}

impl Session {
    /// Opens a link: a session at its start, the instant to show, and the run's hash there, if it is known.
    pub fn open(link: &str) -> Result<(Self, Time, Option<u64>), Vec<Problem>> {
        let (SharedRun { scenario, until, hash }, built) = link::decode_and_build(link)?;
        Ok((Self::of(scenario, built.if_runnable()?), until, hash))
    }

    /// The payload of a link to this run at this instant.
    pub fn link(&self) -> Result<String, Problem> {
        self.link_with(self.runner.scenario.locked.clone())
    }

    /// With other locks; they change nothing about the run.
    pub fn link_with(&self, locked: Locks) -> Result<String, Problem> {
        // In the middle of an instant or a replay, the hash would match no other run.
        let mid = self.is_mid_instant();
        let shared = SharedRun {
            scenario: Scenario { locked, ..self.runner.scenario.clone() },
            until: self.seek_target(),
            hash: (!mid).then(|| self.hash()),
        };
        link::encode(&shared)
    }

    pub fn save(&self) -> SavedSession {
        SavedSession {
            scenario: self.runner.scenario.clone(),
            changes: self.changes.clone(),
            goal: self.seek_target(),
            horizon: self.horizon(),
            links: OnceCell::new(),
        }
    }

    /// Restores a saved session, and starts seeking to its playhead: see [`Session::resume`].
    pub fn restore(kept: &SavedSession) -> Result<Self, Vec<Problem>> {
        let mut session = Self::new(kept.scenario.clone())?;
        session.changes = kept.changes.clone();
        session.horizon = kept.horizon;
        session.seek(kept.goal, 0);
        Ok(session)
    }
}
