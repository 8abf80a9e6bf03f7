//! The controller: it detects failed nodes, changes the layout, and takes each handover through its steps.
//!
//! Only its leader runs this code. A decision is a new [`ControllerState`], and takes effect once [`super::controller_group`] has
//! committed it. Everything else that the leader knows comes from the nodes' reports, so a new leader can continue any handover.

use std::rc::Rc;

use netsplit_sim::action::Reshape;
use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::sharding::{Move, ShardId, ShardMap};

use super::membership::Heartbeat;
use super::message::{Message, Report};
use super::shard_map::{self, ControllerState};
use super::{Flaw, Note, REPORT, SILENT, Sharded};
use crate::partitioning::{Layout, Partitioned};
use crate::prelude::*;

/// The state that the controller's leader builds from the nodes' reports. It isn't on disk.
#[derive(Clone, Default)]
pub(super) struct Observations {
    /// The members that have copied each new shard.
    copied: OrderedMap<ShardId, Vec<NodeId>>,
    /// The new shards that are ready to take over.
    ready: OrderedSet<ShardId>,
    /// The recent load of each key.
    pub(super) load: Vec<u64>,
    /// The report intervals since sealing began, or since the last handover ran out of time.
    intervals: u32,
    /// How many handovers in a row have run out of time.
    timeouts: u32,
    /// The last heartbeat of each node.
    pub(super) heartbeats: Vec<Heartbeat>,
}

impl Observations {
    /// The report intervals that a handover may take. It starts at 3 s, and doubles so that a slow handover finishes eventually.
    fn time_limit(&self) -> u32 {
        12 << self.timeouts.min(10)
    }

    /// After a handover has run out of time, the old shards serve for as long as they were sealed.
    fn is_backing_off(&self) -> bool {
        self.timeouts > 0 && self.intervals < self.time_limit() / 2
    }
}

#[watched]
impl Sharded {
    /// Adopts a committed map, and sends it to every other node.
    pub(super) fn publish(&mut self, map: &Rc<ShardMap>, context: &mut Context<'_, Self>) {
        if map.version <= self.disk.records.map.version {
            return;
        }
        if map.shards != self.disk.records.map.shards {
            context.note(Note::TookOver);
            self.observed.timeouts = 0;
        }
        if !self.is_single_group() {
            context.note(Note::MapChanged);
        }
        self.note_epochs(map, context);
        let is_moving = |id: &ShardId| map.moves.iter().any(|moved| moved.to.id == *id);
        self.observed.copied.retain(|id, _| is_moving(id));
        self.observed.ready.retain(is_moving);
        self.adopt(Rc::clone(map), context);
        for node in self.others() {
            self.send(node, Message::Map(Rc::clone(map)), context);
        }
    }

    pub(super) fn decide_map(
        &mut self,
        mut state: ControllerState,
        map: ShardMap,
        context: &mut Context<'_, Self>,
    ) {
        state.map = Rc::new(map);
        self.decide(state, context);
    }

    pub(super) fn on_report(&mut self, from: NodeId, report: &Report, context: &mut Context<'_, Self>) {
        if !self.is_leader() {
            return;
        }
        self.silent[from.index()] = 0;
        self.observed.load.resize(self.layout.keys as usize, 0);
        for &(key, served) in &report.served {
            if let Some(load) = self.observed.load.get_mut(key.0 as usize) {
                *load += u64::from(served);
            }
        }
        for &id in &report.copied {
            let nodes = self.observed.copied.or_default(id);
            if !nodes.contains(&from) {
                nodes.push(from);
            }
        }
        let map = Rc::clone(&self.disk.records.map);
        if from != self.me {
            if report.version < map.version {
                self.send_if_clear(from, Message::Map(Rc::clone(&map)), context);
            }
            let absent = context.roster().absent;
            let present = || self.up.iter().copied().filter(|node| !absent.contains(*node)).collect();
            let up = if absent.is_empty() { Rc::clone(&self.up) } else { present() };
            self.send(from, Message::Alive { version: map.version, up }, context);
        }
        self.seal_if_ready(context);
    }

    /// Runs once per report interval: looks for failed nodes, stuck handovers, and ranges to split or merge.
    pub(super) fn supervise(&mut self, context: &mut Context<'_, Self>) {
        for node in self.others() {
            self.silent[node.index()] = self.silent[node.index()].saturating_add(1);
        }
        // A spare node that hasn't started hasn't failed. Once it starts, the next round tells it where to report.
        context.roster().absent.iter().for_each(|node| self.silent[node.index()] = 1);
        let is_up = |node: &NodeId| *node == self.me || self.silent[node.index()] <= SILENT;
        self.learn_health((0..self.silent.len() as u16).map(NodeId).filter(is_up).collect());
        self.maintain_group(context);
        self.abort_if_stuck(context);
        self.seal_if_ready(context);
        let Some(state) = self.leader_state() else { return };
        // The parameters may have changed while there was no leader.
        let parameters = |layout: &Layout| (layout.scheme, layout.settings, layout.own.clone());
        if parameters(&state.layout) != parameters(&self.layout) {
            self.apply_parameters(context);
        }
        let replace = self.layout.settings.replace;
        let after = (replace > Span::ZERO).then(|| (replace.0 / REPORT.0).max(SILENT.into()));
        let is_gone =
            |node: &&NodeId| after.is_some_and(|after| u64::from(self.silent[node.index()]) > after);
        if let Some(&node) = state.map.nodes.iter().find(is_gone)
            && self.change_layout(None, |layout| layout.reshape(&Reshape::Remove(node)), context).is_ok()
        {
            context.note(Note::RemovedNode);
        }
        if let Some(state) = self.leader_state().filter(|state| state.map.moves.is_empty())
            && let Some(change) = state.layout.automatic(&self.observed.load)
            && self.change_layout(None, |layout| layout.reshape(&change), context).is_ok()
        {
            context.note(if matches!(change, Reshape::Split(_)) { Note::Split } else { Note::Merged });
        }
        // The old load halves about every four seconds.
        self.observed.load.iter_mut().for_each(|load| *load -= load.div_ceil(24));
    }

    /// Whether the collector is up, and enough members of each old shard to seal it.
    fn can_hand_over(&self, map: &ShardMap, moved: &Move) -> bool {
        let running = |members: &[NodeId]| members.iter().filter(|node| self.up.contains(node)).count();
        let can_seal = |id: &ShardId| {
            map.shard(*id).is_some_and(|old| running(&self.sealable(map, old)) >= self.needed(*id).into())
        };
        let members = &moved.to.members;
        self.up.contains(&members[0]) && moved.from.iter().all(can_seal)
    }

    /// Starts sealing the old shards, once their keys are copied and enough nodes are running to finish every move.
    fn seal_if_ready(&mut self, context: &mut Context<'_, Self>) {
        let is_published = |state: &Rc<ControllerState>| state.map.version == self.disk.records.map.version;
        let Some(state) = self.leader_state().filter(is_published) else { return };
        let is_ready = |moved: &Move| {
            let copied = self.observed.copied.get(&moved.to.id).map_or(&[][..], Vec::as_slice);
            let members = &moved.to.members;
            let has_copied = |member: &&NodeId| copied.contains(member);
            copied.contains(&members[0])
                && members.iter().filter(has_copied).count() > members.len() / 2
                && members.iter().all(|member| has_copied(&member) || !self.up.contains(member))
                && self.can_hand_over(&state.map, moved)
        };
        let mut waiting = state.map.moves.iter().filter(|moved| !moved.sealing).peekable();
        if waiting.peek().is_some() && waiting.all(is_ready) && !self.observed.is_backing_off() {
            self.observed.intervals = 0;
            let mut map = ShardMap::clone(&state.map);
            map.version += 1;
            map.moves.iter_mut().for_each(|moved| moved.sealing = true);
            self.decide_map(ControllerState::clone(&state), map, context);
        }
    }

    /// Aborts the handover if a node that it needs has failed, or if it takes too long, as it does when a link between two of
    /// its nodes is cut. The sealed shards would otherwise wait for the repair.
    fn abort_if_stuck(&mut self, context: &mut Context<'_, Self>) {
        let may_abort = !self.has(Flaw::NeverAborts);
        let Some(state) = self.leader_state().filter(|_| may_abort) else { return };
        let is_stuck = |moved: &Move| {
            let members = &moved.to.members;
            let has_majority =
                members.iter().filter(|node| self.up.contains(node)).count() > members.len() / 2;
            let can_finish = has_majority && self.can_hand_over(&state.map, moved);
            moved.sealing && !can_finish && !self.observed.ready.contains(&moved.to.id)
        };
        let has_failed = state.map.moves.iter().any(is_stuck);
        self.observed.intervals = self.observed.intervals.saturating_add(1);
        let is_late = state.map.moves.iter().any(|moved| moved.sealing)
            && self.observed.intervals > self.observed.time_limit();
        if is_late {
            (self.observed.timeouts, self.observed.intervals) = (self.observed.timeouts + 1, 0);
        }
        if has_failed || is_late {
            let mut state = ControllerState::clone(&state);
            let mut map = shard_map::aborted(&mut state);
            map.version += 1;
            context.note(Note::Aborted);
            self.decide_map(state, map, context);
        }
    }

    /// A new shard is ready to take over. All new shards take over together, because an old shard
    /// that has given away some of its keys can't serve again.
    pub(super) fn on_finished(&mut self, shard: ShardId, context: &mut Context<'_, Self>) {
        let Some(state) = self.leader_state() else { return };
        self.observed.ready.insert(shard);
        let switching: Vec<_> = state.map.moves.iter().map(|moved| moved.to.id).collect();
        if switching.is_empty() || !switching.iter().all(|id| self.observed.ready.contains(id)) {
            return;
        }
        let switch = |map: ShardMap, id| shard_map::after(&map, &state.layout, id);
        if let Some(map) = switching.into_iter().try_fold(ShardMap::clone(&state.map), switch) {
            let version = state.map.version + 1;
            self.decide_map(ControllerState::clone(&state), ShardMap { version, ..map }, context);
        }
    }

    /// Applies or refuses an operator's change, unless it has already.
    pub(super) fn reshape(&mut self, number: u32, change: &Reshape, context: &mut Context<'_, Self>) {
        let Some(state) = self.leader_state().filter(|state| number > state.last_change) else { return };
        let result = if self.is_single_group() {
            self.change_nodes(number, change, context)
        } else {
            self.change_layout(Some(number), |layout| layout.reshape(change), context)
        };
        if let Err(reason) = result {
            context.note(Note::Refused);
            context.explain(reason);
            self.decide(ControllerState { last_change: number, ..ControllerState::clone(&state) }, context);
        }
    }

    /// Puts this node's parameters into the layout, which may change where shards should be.
    pub(super) fn apply_parameters(&mut self, context: &mut Context<'_, Self>) {
        let Layout { scheme, settings, own, .. } = self.layout.clone();
        let change = |layout: &mut Layout| {
            (layout.scheme, layout.settings, layout.own) = (scheme, settings, own);
            Ok(())
        };
        // Only the leader changes the layout.
        let _ = self.change_layout(None, change, context);
    }

    /// Changes the layout, and plans the necessary moves. Fails if the change is impossible, or if this node isn't
    /// the leader. `number` is set for an operator's change.
    fn change_layout(
        &mut self,
        number: Option<u32>,
        change: impl FnOnce(&mut Layout) -> Result<(), &'static str>,
        context: &mut Context<'_, Self>,
    ) -> Result<(), &'static str> {
        let before = self.leader_state().ok_or(crate::texts::NOT_THE_CONTROLLER)?;
        let (old, mut state) = (&before.map, ControllerState::clone(&before));
        change(&mut state.layout)?;
        state.last_change = number.unwrap_or(state.last_change);
        let mut map = shard_map::next(&mut state, old);
        state.doomed.clear();
        if map.moves != old.moves && old.moves.iter().any(|moved| moved.sealing) {
            context.note(Note::Aborted);
            let aborted = shard_map::aborted(&mut state);
            map = shard_map::next(&mut state, &aborted);
        }
        if map.moves != old.moves || map.nodes != old.nodes || map.picture != old.picture {
            state.map = Rc::new(map);
        }
        self.decide(state, context);
        Ok(())
    }
}
