//! Enforces the locks that the author of a link has set. Locked actions are refused with a notice, and their controls are
//! disabled. This is for teaching, not for security: the page also offers the run without locks.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::sites::SiteAction;

use super::{Workspace, texts};
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;

pub use netsplit_scenario::model::{Lock, Locks};

pub const REASON: &str = texts::LOCKED;

pub fn title(lock: Lock) -> &'static str {
    match lock {
        Lock::Move => texts::LOCKS_MOVING,
        Lock::Faults => texts::LOCKS_FAULTS,
        Lock::Workload => texts::LOCKS_WORKLOAD,
        Lock::Protocol => texts::LOCKS_PROTOCOL,
        Lock::Time => texts::LOCKS_TIME,
    }
}

pub(crate) fn lock_of(action: &Action) -> Lock {
    match action {
        Action::Move(..) | Action::Relocate(..) | Action::Site(_, SiteAction::Move(_)) => Lock::Move,
        Action::Operate(..) | Action::Ask(..) | Action::SetPace(..) => Lock::Workload,
        Action::Command(..)
        | Action::SetLink(..)
        | Action::SetNetwork(..)
        | Action::Reshape(..)
        | Action::Configure(..) => Lock::Protocol,
        Action::Cut(..)
        | Action::CutOneWay(..)
        | Action::Heal(..)
        | Action::HealAll
        | Action::Partition(..)
        | Action::Isolate(..)
        | Action::Site(..)
        | Action::Crash(..)
        | Action::CrashUnsynced(..)
        | Action::Wipe(..)
        | Action::Restart(..)
        | Action::Pause(..)
        | Action::Resume(..)
        | Action::Slow(..)
        | Action::SlowDisk(..)
        | Action::Skip
        | Action::SetClock(..)
        | Action::Lie(..)
        | Action::EditMessage(..)
        | Action::SetTimeout(..)
        | Action::DropMessage(..)
        | Action::DuplicateMessage(..)
        | Action::HoldMessage(..)
        | Action::ReleaseMessage(..) => Lock::Faults,
    }
}

fn locks_of_change(old: &Scenario, new: &Scenario) -> Locks {
    let placeless = |scenario: &Scenario| {
        let (mut nodes, mut clients) = (scenario.nodes.clone(), scenario.clients.clone());
        nodes.iter_mut().for_each(|node| node.position = Default::default());
        clients.iter_mut().for_each(|client| client.position = Default::default());
        (nodes, clients)
    };
    let fixed = |scenario: &Scenario| {
        let Scenario { protocol, partitioning, network, links, seed, keys, sites, .. } = scenario.clone();
        (protocol, partitioning, network, links, seed, keys, sites)
    };
    let ((old_nodes, old_clients), (new_nodes, new_clients)) = (placeless(old), placeless(new));
    let (same_nodes, same_clients) = (old_nodes == new_nodes, old_clients == new_clients);
    let same_protocol = same_nodes && fixed(old) == fixed(new);
    let moved = (same_nodes && old.nodes != new.nodes) || (same_clients && old.clients != new.clients);
    let touched = [
        (Lock::Protocol, !same_protocol),
        (Lock::Workload, !same_clients),
        (Lock::Move, moved),
        (Lock::Faults, same_protocol && same_clients && old.script != new.script),
    ];
    touched.into_iter().filter(|(_, touched)| *touched).map(|(lock, _)| lock).collect()
}

impl Workspace {
    /// Whether the link's author has left this unlocked. If not, the user gets a notice.
    pub(crate) fn allows(&mut self, side: Side, lock: Lock) -> bool {
        let is_locked = self.runs[side].is_locked(lock);
        if is_locked {
            self.out.notify(Tone::Plain, texts::is_locked(title(lock)));
        }
        !is_locked
    }

    /// Whether the locks allow an edit that removes this step from the script.
    pub(crate) fn can_remove_step(&self, side: Side, step: &Step) -> bool {
        let lock = match &step.action {
            StepAction::Do(action) => lock_of(action),
            StepAction::EditMessage { .. } | StepAction::SetTimeout { .. } => Lock::Faults,
            _ => Lock::Protocol,
        };
        // Every edit of the script counts as a change to the faults.
        !self.runs[side].is_locked(lock) && !self.runs[side].is_locked(Lock::Faults)
    }

    pub(super) fn allows_edit(&mut self, side: Side, new: &Scenario) -> bool {
        if self.runs[side].locks().is_empty() && self.page.hosting.scene().is_none() {
            return true;
        }
        let locks = locks_of_change(self.runs[side].session.scenario(), new);
        if self.page.hosting.scene().is_some() {
            return locks.is_empty();
        }
        locks.into_iter().all(|lock| self.allows(side, lock))
    }
}
