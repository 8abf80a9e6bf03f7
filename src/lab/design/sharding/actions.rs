//! Changes to a sharded cluster: splitting a range, dragging a split point, assigning a shard to a node, and moving a node into or
//! out of the cluster. Each is undone in one step. If the cluster refuses it, a notice explains why.

use netsplit_protocols::partitioning::Partitioned;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::layout::{Block, Layout};
use netsplit_sim::sharding::ControllerRole;

use super::band::demand;
use super::gestures::Press;
use super::texts;
use crate::describe;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::Workspace;
use crate::state::workspace::editing::Reach;
use crate::state::workspace::locks::Lock;
use netsplit_shards::LabelledShard;

/// The delay after the last key press before a moved split point takes effect.
const REST_MS: f64 = 700.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SplitDrag {
    /// The first key after the split point in the shard map.
    pub from: Key,
    pub to: Key,
    /// The time of the last key press that moved it; `None` during a pointer drag.
    pub since_ms: Option<f64>,
}

#[derive(Default)]
pub struct Sharding {
    drags: PerSide<Option<SplitDrag>>,
    /// The index in the script of the user's last change, which the controller may still refuse.
    pending: PerSide<Option<usize>>,
    pub(super) presses: PerSide<Option<Press>>,
    /// The side whose band shows the card of the selected shard.
    card: Option<Side>,
    /// Whether dropping a chip adds a replica, instead of moving one.
    is_copying: bool,
}

impl Sharding {
    /// The split point that is being dragged.
    pub fn drag(&self, side: Side) -> Option<SplitDrag> {
        self.drags[side]
    }

    pub fn is_card_open(&self, side: Side) -> bool {
        self.card == Some(side)
    }

    pub fn show_card(&mut self, side: Side, is_open: bool) {
        self.card = is_open.then_some(side);
    }

    /// The focus would disappear with the card, so it returns to the button that opened it.
    pub fn close_card(&mut self, workspace: &mut Workspace) {
        if let Some(side) = self.card.take() {
            workspace.out.push(Effect::Show(card_button_id(side)));
        }
    }

    pub fn set_copying(&mut self, is_copying: bool) {
        self.is_copying = is_copying;
    }

    /// Drops state that is stale after the run's past has changed.
    pub(crate) fn invalidate(&mut self, side: Side) {
        (self.drags[side], self.pending[side], self.presses[side]) = (None, None, None);
    }

    /// Changes the cluster's members or its shards, in both runs of a comparison.
    pub fn reshape(&mut self, workspace: &mut Workspace, side: Side, change: Reshape) {
        self.change(workspace, side, Reach::BothRuns, change);
    }

    /// Splits a range before a key. If the scheme would give the new half to a node that has no room for it, both halves stay
    /// where they are, so that the next node to join takes one.
    pub fn split(&mut self, workspace: &mut Workspace, side: Side, at: Key) {
        let crowded = crowded_receiver(&workspace.runs[side], at).filter(|_| !workspace.runs.is_comparing());
        let steps = |workspace: &Workspace| workspace.runs[side].session.scenario().script.len();
        let before = steps(workspace);
        self.reshape(workspace, side, Reshape::Split(at));
        if let Some((receiver, owners)) = crowded.filter(|_| steps(workspace) > before) {
            let run = &workspace.runs[side];
            let text = texts::halves_stay(run.node_name(owners[0]), run.node_name(receiver));
            if workspace.act_in_group(side, Reach::ThisRun, Action::Reshape(Reshape::Assign(at, owners))) {
                workspace.out.notify(Tone::Plain, text);
            }
        }
    }

    pub(super) fn change(&mut self, workspace: &mut Workspace, side: Side, reach: Reach, change: Reshape) {
        if !workspace.allows(side, Lock::Protocol) {
            return;
        }
        let run = &workspace.runs[side];
        let step = run.session.scenario().script.partition_point(|step| step.at <= run.session.seek_target());
        self.pending[side] = None;
        self.close_card(workspace);
        workspace.begin_undo_group();
        if workspace.act_in_group(side, reach, Action::Reshape(change)) {
            self.pending[side] = Some(step);
            self.check_refusal(workspace, side);
            let is_leading = |node: &NodeFrame| {
                let role = node.replica.sharding.as_ref().and_then(|view| view.controller);
                node.status == Status::Up
                    && matches!(role, Some(ControllerRole::Only | ControllerRole::Leader))
            };
            if !workspace.runs[side].frame.nodes.iter().any(is_leading) {
                workspace.out.notify(Tone::Plain, texts::WAITS_FOR_CONTROLLER);
            }
        }
    }

    /// Checks whether the cluster has refused the last change.
    fn check_refusal(&mut self, workspace: &mut Workspace, side: Side) {
        let Some(step) = self.pending[side] else { return };
        let refusal = workspace.runs[side].session.refusals().find(|refusal| refusal.step == step);
        if let Some(refusal) = refusal {
            self.pending[side] = None;
            workspace.out.notify(Tone::Bad, texts::refused(refusal.reason));
        }
    }

    /// Drags the split point at `from` to another key. With `by_keys`, it takes effect once the key presses stop.
    pub fn drag_split_point(
        &mut self,
        workspace: &mut Workspace,
        side: Side,
        from: Key,
        to: Key,
        by_keys: bool,
    ) {
        if !workspace.allows(side, Lock::Protocol) {
            return;
        }
        let Some((least, most)) = workspace.runs[side].shards().map(|shards| shards.room(from)) else {
            return;
        };
        let to = to.clamp(least, most);
        let is_new = self.drags[side].is_none_or(|shift| (shift.from, shift.to) != (from, to));
        self.drags[side] =
            Some(SplitDrag { from, to, since_ms: by_keys.then_some(workspace.clock.clock_ms) });
        if is_new {
            workspace.out.announce(texts::shard_starts_at(describe::key(to)));
        }
    }

    /// Moves the split point at `from` by this many keys.
    pub fn nudge_split_point(&mut self, workspace: &mut Workspace, side: Side, from: Key, by: i32) {
        let held = self.drags[side].filter(|shift| shift.from == from).map_or(from, |shift| shift.to);
        self.drag_split_point(workspace, side, from, Key(held.0.saturating_add_signed(by)), true);
    }

    pub fn drop_split_point(&mut self, workspace: &mut Workspace, side: Side) {
        if let Some(shift) = self.drags[side].take()
            && shift.from != shift.to
        {
            self.reshape(workspace, side, Reshape::Shift(shift.from, shift.to));
        }
    }

    /// Applies a split point that has come to rest, and watches for a refusal. Call it once per frame.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, side: Side) {
        let since = self.drags[side].and_then(|shift| shift.since_ms);
        if since.is_some_and(|since| workspace.clock.clock_ms - since > REST_MS) {
            self.drop_split_point(workspace, side);
        }
        self.check_refusal(workspace, side);
        self.card.take_if(|open| *open == side && workspace.runs[side].pointed.chosen.is_none());
    }

    pub fn cancel_drag(&mut self, side: Side) {
        self.drags[side] = None;
    }

    /// A chip was dropped on another node.
    pub(crate) fn drop_replica(
        &mut self,
        workspace: &mut Workspace,
        side: Side,
        key: Key,
        from: NodeId,
        to: NodeId,
    ) {
        self.assign_shard(workspace, side, key, Some(from), to, self.is_copying);
    }

    /// Puts the shard that has a key on a node, instead of another one or as one more replica.
    pub fn assign_shard(
        &mut self,
        workspace: &mut Workspace,
        side: Side,
        key: Key,
        from: Option<NodeId>,
        to: NodeId,
        copies: bool,
    ) {
        if !workspace.allows(side, Lock::Protocol) {
            return;
        }
        let Some(shards) = workspace.runs[side].shards() else { return };
        let Some(held) = shards.holder(key) else { return };
        let name = workspace.runs[side].node_name(to);
        let mut owners = held.shard.members.clone();
        if !shards.map.nodes.contains(&to) {
            return workspace.out.notify(Tone::Plain, texts::is_on_standby(name));
        }
        if owners.contains(&to) {
            return workspace.out.notify(Tone::Plain, texts::already_has_shard(name, &held.label));
        }
        if shards.frame.nodes[to.index()].status == Status::Down {
            return workspace.out.notify(Tone::Plain, texts::is_down(name));
        }
        if from.is_some_and(|from| !owners.contains(&from)) {
            return workspace.out.notify(Tone::Plain, texts::STILL_ARRIVING);
        }
        let gone = owners.iter().position(|owner| Some(*owner) == from).unwrap_or(owners.len() - 1);
        if copies {
            owners.push(to);
        } else {
            owners[gone] = to;
        }
        self.reshape(workspace, side, Reshape::Assign(key, owners));
    }

    /// Removes a node's replica of the shard that has a key.
    pub fn remove_replica(&mut self, workspace: &mut Workspace, side: Side, key: Key, gone: NodeId) {
        if !workspace.allows(side, Lock::Protocol) {
            return;
        }
        let Some(shards) = workspace.runs[side].shards() else { return };
        let Some(held) = shards.holder(key) else { return };
        let mut rest = held.shard.members.clone();
        rest.retain(|node| *node != gone);
        if rest.is_empty() {
            workspace.out.notify(Tone::Plain, texts::only_replica(&held.label));
        } else if rest.len() < held.shard.members.len() {
            self.reshape(workspace, side, Reshape::Assign(key, rest));
        }
    }

    pub fn set_membership(
        &mut self,
        workspace: &mut Workspace,
        side: Side,
        reach: Reach,
        node: NodeId,
        inside: bool,
    ) {
        if !workspace.allows(side, Lock::Protocol)
            || workspace.runs[side].shards().is_none_or(|shards| shards.map.nodes.contains(&node) == inside)
        {
            return;
        }
        if is_only_controller(&workspace.runs[side], node) {
            return workspace
                .out
                .notify(Tone::Plain, texts::has_to_stay(workspace.runs[side].node_name(node)));
        }
        let is_down = |frame: &NodeFrame| frame.id == node && frame.status == Status::Down;
        self.change(
            workspace,
            side,
            reach,
            match inside {
                true => Reshape::Join(node),
                // A node that is down can't hand over its data.
                false if workspace.runs[side].frame.nodes.iter().any(is_down) => Reshape::Remove(node),
                false => Reshape::Leave(node),
            },
        );
    }
}

pub fn can_change_membership(workspace: &Workspace, side: Side) -> bool {
    let run = &workspace.runs[side];
    run.shows_shards()
        && workspace.page.allowed().details
        && !run.is_locked(Lock::Protocol)
        && workspace.page.assignment().is_none()
}

pub fn card_button_id(side: Side) -> &'static str {
    if side == Side::A { "change-shard" } else { "change-shard-b" }
}

/// Whether a node has to stay in the cluster, because no other can keep the shard map.
pub(crate) fn is_only_controller(run: &Run, node: NodeId) -> bool {
    let view = run.frame.nodes.get(node.index()).and_then(|node| node.replica.sharding.as_ref());
    view.is_some_and(|view| view.keeps_map)
}

/// The node that a split before this key would give the new half to, if that would overload it. Also the range's nodes now.
fn crowded_receiver(run: &Run, at: Key) -> Option<(NodeId, Vec<NodeId>)> {
    let (shards, mut layout) = (run.shards()?, layout_now(run)?);
    let shard = shards.holder(at)?;
    layout.reshape(&Reshape::Split(at)).ok()?;
    let half = layout.place().into_iter().find(|wanted| wanted.keys[0] == at)?;
    let receiver = *half.owners.first().filter(|node| !shard.shard.members.contains(node))?;
    // A node without shards always has room for the new half.
    let has_shards = shards.shards.iter().any(|other| other.shard.members.contains(&receiver));
    let load = run.load.nodes.get(receiver.index()).filter(|load| has_shards && load.handled() > 0.0)?;
    let added = demand(run, &shards).between(at, Key(shard.first.0 + shard.keys));
    (load.busy? * (load.handled() + added) / load.handled() > 1.0)
        .then(|| (receiver, shard.shard.members.clone()))
}

/// The current layout, with only the parts updated that decide whether a change is valid.
fn layout_now(run: &Run) -> Option<Layout> {
    let (shards, about) = (run.shards()?, run.scheme()?);
    let mut layout = run.session.layout()?;
    layout.nodes.clone_from(&shards.map.nodes);
    if about.ordered {
        let block = |one: &LabelledShard<'_>| Block { first: one.first, owners: one.shard.members.clone() };
        layout.blocks = shards.shards.iter().map(block).collect();
        layout.blocks.put_in_order_by_key(|block| block.first);
    }
    Some(layout)
}
