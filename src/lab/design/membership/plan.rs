//! A change of membership that can be described before it is made.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::Joining;

use super::texts;
use crate::design::setup::topology;
use crate::design::sharding::actions::Sharding;
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;
use crate::state::workspace::editing::Reach;
use crate::state::workspace::{Workspace, locks};
use crate::units;

pub struct Plan {
    /// The effect of the change, or the reason for refusing it.
    pub says: String,
    pub(super) change: Change,
}

pub(super) enum Change {
    Refused,
    Act(Action),
    /// The controller of a sharded cluster adds or removes an existing node.
    Reshape {
        node: NodeId,
        is_join: bool,
    },
    /// The scenario has a newcomer, who is absent until the playhead.
    Join {
        scenario: Box<Scenario>,
        endpoint: Endpoint,
    },
    Replay(Box<Scenario>),
}

impl Plan {
    pub(super) fn new(says: impl Into<String>, change: Change) -> Self {
        Self { says: says.into(), change }
    }

    pub(super) fn refused(why: impl Into<String>) -> Self {
        Self::new(why, Change::Refused)
    }

    pub(super) fn replay(workspace: &Workspace, side: Side, edit: &dyn Fn(&mut Scenario)) -> Self {
        let (old, new) = (workspace.runs[side].session.scenario(), topology::changed(workspace, side, edit));
        let reason = match old.joining() {
            _ if workspace.page.assignment().is_some() => texts::TESTS_WHOLE_RUNS,
            _ if workspace.runs.is_comparing() => texts::ONE_IS_FIXED,
            Joining::ReadReplicas => texts::ONLY_READ_REPLICAS,
            _ => texts::FIXED_GROUP,
        };
        Self::new(texts::will_replay(initial_nodes(&new), reason), Change::Replay(new.into()))
    }

    /// This plan, unless a lock or an assignment's rules forbid it.
    pub(super) fn if_allowed(self, workspace: &Workspace, side: Side, lock: Lock) -> Self {
        let refusal = match &self.change {
            _ if workspace.runs[side].is_locked(lock) => Some(locks::REASON.to_owned()),
            Change::Join { scenario, .. } | Change::Replay(scenario) => {
                workspace.rules_refusal(side, scenario)
            }
            Change::Act(action) => workspace.rules_refusal_of_action(side, action),
            Change::Refused | Change::Reshape { .. } => None,
        };
        refusal.map_or(self, Self::refused)
    }

    pub fn is_refused(&self) -> bool {
        matches!(self.change, Change::Refused)
    }

    pub fn replays(&self) -> bool {
        matches!(self.change, Change::Replay(_))
    }

    pub fn apply(self, sharding: &mut Sharding, workspace: &mut Workspace, side: Side) {
        workspace.begin_undo_group();
        match self.change {
            Change::Refused => workspace.out.notify(Tone::Plain, self.says),
            Change::Act(action) => _ = workspace.act_in_group(side, Reach::ThisRun, action),
            Change::Reshape { node, is_join } => {
                sharding.set_membership(workspace, side, Reach::ThisRun, node, is_join);
            }
            Change::Join { scenario, endpoint } => {
                if workspace.edit_at_playhead(side, *scenario) {
                    workspace.out.announce(texts::joins(workspace.runs[side].place_name(endpoint)));
                }
            }
            Change::Replay(scenario) => replay(workspace, side, &scenario),
        }
    }
}

fn initial_nodes(scenario: &Scenario) -> String {
    units::count(scenario.nodes.iter().filter(|node| !node.spare).count() as u64, texts::NODE)
}

fn replay(workspace: &mut Workspace, side: Side, scenario: &Scenario) {
    let shows_load = workspace.shows_load();
    if workspace.edit_from_start(side, scenario.clone()) {
        // The controls mustn't vanish because the new node has solved the problem.
        if shows_load {
            workspace.runs[side].load_view.asked = Some(true);
        }
        workspace.out.notify(Tone::Plain, texts::was_replayed(initial_nodes(scenario)));
        workspace.resume_after_gesture();
    }
}
