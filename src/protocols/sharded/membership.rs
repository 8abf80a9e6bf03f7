//! Changes the members of supervised shards by epoch ([`crate::supervision`]): the nodes' heartbeats, the controller's review of
//! them, and the delivery of each new epoch to the replicas.
//!
//! A membership is part of the shard map, so it takes effect only once the controller's majority has committed it.

use std::rc::Rc;

use netsplit_sim::sharding::{Membership, Shard, ShardId, ShardMap};
use netsplit_sim::time::Time;

use super::message::{Control, ReplicaReport};
use super::next_membership::{Liveness, Replica, next_membership};
use super::shard_map::ControllerState;
use super::{Flaw, Note, Sharded, Timer};
use crate::prelude::*;
use crate::supervision::Supervision;

/// A node's last heartbeat, on the controller's leader.
#[derive(Clone, Default)]
pub(super) struct Heartbeat {
    /// The heartbeat intervals since it arrived, or since this node became the leader.
    age: u64,
    /// When it arrived, by the monotonic clock.
    arrived: Option<Time>,
    standings: Vec<ReplicaReport>,
}

fn set_membership(map: &mut ShardMap, shard: ShardId, membership: Membership) {
    map.memberships.0.retain(|(id, _)| *id != shard);
    map.memberships.0.push((shard, membership));
}

#[watched]
impl Sharded {
    pub(super) fn supervision(&self) -> Option<Supervision> {
        (self.family.supervision)(&self.inner)
    }

    pub(super) fn schedule_heartbeat(&self, context: &mut Context<'_, Self>) {
        if let Some(supervision) = self.supervision() {
            context.set_timer(supervision.heartbeat, Timer::Heartbeat);
        }
    }

    pub(super) fn on_heartbeat_timer(&mut self, context: &mut Context<'_, Self>) {
        self.schedule_heartbeat(context);
        let serving = self.disk.members.iter().filter(|(id, _)| self.serves(**id));
        let standings: Vec<_> = serving
            .map(|(&shard, member)| ReplicaReport {
                shard,
                standing: member.standing(),
                newest_leader: member.newest_leader(),
            })
            .collect();
        let (_, leader) = self.leader;
        if self.is_leader() {
            self.observed.heartbeats.resize(self.silent.len(), Heartbeat::default());
            self.observed.heartbeats.iter_mut().for_each(|heartbeat| heartbeat.age += 1);
            self.observed.heartbeats[self.me.index()] = Heartbeat { age: 0, arrived: None, standings };
            self.review_memberships(context);
        } else if leader != self.me {
            self.send_control(leader, Control::Heartbeat(standings), context);
            if self.has(Flaw::PromotesItself) && self.silent[leader.index()] > 2 {
                self.promote_itself(context);
            }
        }
    }

    pub(super) fn on_heartbeat(
        &mut self,
        from: NodeId,
        standings: Vec<ReplicaReport>,
        context: &mut Context<'_, Self>,
    ) {
        let has_proposal = standings.iter().any(|report| report.standing.proposal.is_some());
        let Some(heartbeat) = self.observed.heartbeats.get_mut(from.index()) else { return };
        *heartbeat = Heartbeat { age: 0, arrived: Some(context.monotonic_clock()), standings };
        if has_proposal {
            self.review_memberships(context);
        }
    }

    /// On the controller's leader: begins a new epoch for every shard that needs one.
    fn review_memberships(&mut self, context: &mut Context<'_, Self>) {
        let (Some(state), Some(supervision)) = (self.leader_state(), self.supervision()) else { return };
        // A leader that has lost its majority would otherwise pile up decisions that rest on old heartbeats.
        if state.map.version != self.disk.records.map.version {
            return;
        }
        let is_sealing = |shard: &Shard| {
            state.map.moves.iter().any(|moved| moved.sealing && moved.from.contains(&shard.id))
        };
        let now = context.monotonic_clock();
        let mut changed: Option<ShardMap> = None;
        for shard in state.map.shards.iter().filter(|shard| !is_sealing(shard)) {
            let replica = |node: &NodeId| self.replica(*node, shard.id, &state, supervision, now);
            let replicas: Vec<Replica> = shard.members.iter().map(replica).collect();
            // The map's version grows across handovers too, so a key never sees the same epoch twice.
            let epoch = state.map.version;
            if let Some(next) = next_membership(supervision, &state.map.membership(shard), &replicas, epoch) {
                set_membership(changed.get_or_insert_with(|| ShardMap::clone(&state.map)), shard.id, next);
            }
        }
        if let Some(map) = changed {
            self.decide_map(
                ControllerState::clone(&state),
                ShardMap { version: map.version + 1, ..map },
                context,
            );
        }
    }

    fn replica(
        &self,
        node: NodeId,
        shard: ShardId,
        state: &ControllerState,
        supervision: Supervision,
        now: Time,
    ) -> Replica {
        let heartbeat = &self.observed.heartbeats[node.index()];
        // The last heartbeat may have arrived just before an interval ended, and the next one is due an interval later.
        let allowed = 1 + supervision.timeout.0.div_ceil(supervision.heartbeat.0);
        // The time alone isn't enough, because this node may have been paused.
        let is_overdue =
            heartbeat.arrived.is_some_and(|at| now.since(at) > supervision.heartbeat + supervision.timeout);
        let liveness = match heartbeat.age {
            age if age > allowed || age == allowed && is_overdue => Liveness::Suspected,
            age if age > allowed.div_ceil(2) => Liveness::Late,
            _ => Liveness::Alive,
        };
        // With sharding, a node that leaves keeps serving until its shards have moved, unless it has failed.
        let is_removed = !state.layout.nodes.contains(&node)
            && (self.is_single_group() || liveness == Liveness::Suspected);
        let report = heartbeat.standings.iter().find(|report| report.shard == shard);
        let newest_leader = report.and_then(|report| report.newest_leader);
        Replica { liveness, is_removed, standing: report.map(|report| report.standing), newest_leader }
    }

    /// Records how a committed map changes the memberships.
    pub(super) fn note_epochs(&self, map: &ShardMap, context: &mut Context<'_, Self>) {
        for (id, new) in &map.memberships.0 {
            let Some(old) = map.shard(*id).map(|shard| self.disk.records.map.membership(shard)) else {
                continue;
            };
            let has_more = |one: &Membership, other: &Membership| {
                one.members.iter().any(|member| !other.members.contains(member))
            };
            for (has_happened, note) in [
                (has_more(&old, new), Note::Dropped),
                (has_more(new, &old), Note::Added),
                // A forced epoch can have the same number as the one before it.
                (new.leader_since != old.leader_since || new.leader() != old.leader(), Note::Promoted),
            ] {
                if has_happened {
                    context.note(note);
                }
            }
        }
    }

    /// Gives a supervised replica the membership in this node's map.
    pub(super) fn give_membership(&mut self, id: ShardId) {
        let (is_supervised, records) = (self.supervision().is_some(), &self.disk.records);
        if is_supervised
            && let (Some(copy), Some(member)) = (records.copies.get(&id), self.disk.members.get_mut(&id))
        {
            member.set_membership(records.map.membership(&copy.shard));
        }
    }

    /// Tells each serving replica whose epoch has changed since an earlier map. A sealed replica learns of it when it restarts.
    pub(super) fn announce_epochs(&mut self, before: &ShardMap, context: &mut Context<'_, Self>) {
        let map = Rc::clone(&self.disk.records.map);
        for entry @ (id, _) in &map.memberships.0 {
            if self.serves(*id) && !before.memberships.0.contains(entry) {
                self.give_membership(*id);
                self.with_member(*id, context, |member, around| member.on_membership(around));
            }
        }
    }

    /// The planted bug [`Flaw::PromotesItself`].
    fn promote_itself(&mut self, context: &mut Context<'_, Self>) {
        let old = Rc::clone(&self.disk.records.map);
        let mut map = ShardMap { version: old.version + 1, ..ShardMap::clone(&old) };
        for shard in &old.shards {
            let Some(place) = self.place(shard.id).filter(|place| *place != old.membership(shard).leader())
            else {
                continue;
            };
            let (epoch, members) = (old.version, vec![place]);
            set_membership(
                &mut map,
                shard.id,
                Membership { epoch, leader_since: epoch, members, ..Membership::default() },
            );
        }
        if map.memberships != old.memberships {
            self.adopt(Rc::new(map), context);
        }
    }
}
