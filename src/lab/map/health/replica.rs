//! Chooses the single state to show for each replica, such as behind, diverged or unreachable.

use netsplit_protocols::profile::{Coordinator, Purpose};
use netsplit_scenario::describe::fault_spans::{FaultCategory, fault_spans};
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::{Endpoint, Key, NodeId, OpId};
use netsplit_sim::time::{Span, Time};

use super::writes::{Acknowledged, Writes, bit, is_write};
use super::{reach, texts};
use crate::state::run::Run;
use crate::state::run::account::clients::ClientState;
use crate::state::run::large_cluster::{is_large_cluster, longest_delay};
use crate::state::run::replicas::held_version;

/// Replication always takes a moment, so a replica counts as behind only after this long.
pub(super) const BEHIND_AFTER: Span = Span::from_ms(250);
const UNCOMMITTED_AFTER: Span = Span::from_ms(500);
/// The most writes that are searched for those that a partition has kept from a replica.
const LOOK_BACK: usize = 20_000;

/// In order of priority. The numbers count writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaState {
    Down,
    Paused,
    /// It has acknowledged writes that the new primary lacks.
    Diverged(usize),
    /// It has not received acknowledged writes to its keys.
    Behind(usize),
    /// It has delivered the same broadcasts as another replica, but their order has left it with a different value.
    Disagrees,
    /// It is cut off from the leader, from its predecessor in a chain, or from every other running node.
    Unreachable,
    /// Its log has writes that the leader can't commit.
    Uncommitted(usize),
    /// It gets every write within the usual delay, but has just served a stale read during that delay.
    Lagging,
    UpToDate,
}

impl ReplicaState {
    pub(super) fn stopped(status: Status) -> Option<Self> {
        match status {
            Status::Up => None,
            Status::Down => Some(Self::Down),
            Status::Paused => Some(Self::Paused),
        }
    }

    /// The value of `data-state`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::Down => "down",
            Self::Paused => "paused",
            Self::Diverged(_) | Self::Disagrees => "diverged",
            Self::Behind(_) => "behind",
            Self::Unreachable => "unreachable",
            Self::Uncommitted(_) => "uncommitted",
            Self::Lagging => "lagging",
            Self::UpToDate => "up-to-date",
        }
    }

    pub fn writes(self) -> Option<usize> {
        match self {
            Self::Diverged(writes) | Self::Behind(writes) | Self::Uncommitted(writes) => Some(writes),
            _ => None,
        }
    }

    /// The label below the number.
    pub fn label(self) -> &'static str {
        match self {
            Self::Down => texts::DOWN,
            Self::Paused => texts::PAUSED,
            Self::Diverged(_) | Self::Disagrees => texts::DIVERGED,
            Self::Behind(1) => texts::WRITE_BEHIND,
            Self::Behind(_) => texts::WRITES_BEHIND,
            Self::Unreachable => texts::UNREACHABLE,
            Self::Uncommitted(_) => texts::UNCOMMITTED,
            Self::Lagging => texts::LAGGING,
            Self::UpToDate => texts::UP_TO_DATE,
        }
    }

    /// The state with its number, for menus and screen readers.
    pub fn description(self) -> String {
        match self {
            Self::Diverged(writes) => texts::diverged_by(texts::writes(writes)),
            Self::Disagrees => texts::DISAGREES.to_owned(),
            Self::Behind(writes) => texts::behind_by(texts::writes(writes)),
            Self::Uncommitted(writes) => texts::uncommitted(texts::writes(writes)),
            Self::Lagging => texts::SERVED_STALE_READ.to_owned(),
            _ => self.label().to_owned(),
        }
    }
}

/// The acknowledged writes that the current primary lacks. Finding them reads the whole history, so the result is cached
/// while the run plays.
#[derive(Default)]
pub(super) struct Divergence {
    /// The search is repeated when one of these numbers changes.
    inputs: [u64; 5],
    /// Sorted.
    pub(super) writes: Vec<OpId>,
    /// By node: how many of them it has.
    held: Vec<usize>,
}

impl Divergence {
    pub(super) fn follow(&mut self, run: &Run, writes: &Writes) {
        let nodes = &run.frame.nodes;
        // Unless a disk was wiped, only primary/backup can choose a leader that lacks acknowledged writes.
        let has_wipes = run.leader_word().is_some() && !run.session.cluster().wipes().is_empty();
        let Some(leader) = run.leader().filter(|leader| has_wipes || nodes[leader.index()].replica.is_epoch)
        else {
            *self = Self::default();
            return;
        };
        let mut recent = writes.acknowledged.iter().rev().take(LOOK_BACK);
        // A deposed primary keeps its role while it is paused, even after its successor has crashed.
        let is_newest = |_: &&Acknowledged| run.takeovers().first().is_none_or(|(_, node)| *node == leader);
        let Some(from_old_primary) = recent.find(|write| write.version.node != leader).filter(is_newest)
        else {
            *self = Self::default();
            return;
        };
        let inputs = [
            u64::from(leader.0) + 1,
            from_old_primary.op.0.into(),
            nodes.iter().filter_map(|node| node.replica.term).sum(),
            nodes.iter().filter(|node| node.replica.leads).count() as u64,
            writes.losses_seen as u64,
        ];
        if std::mem::replace(&mut self.inputs, inputs) != inputs || run.is_exact {
            self.writes = run.session.cluster().lacks(leader);
            self.writes.retain(|op| !writes.is_lost(*op));
        }
        let held =
            |node: &NodeFrame| self.writes.iter().filter(|op| writes.was_applied(**op, node.id)).count();
        self.held = nodes.iter().map(held).collect();
    }
}

/// Decides which acknowledged writes a replica is missing.
pub(super) struct Lag<'a> {
    run: &'a Run,
    writes: &'a Writes,
    divergence: &'a Divergence,
    /// Writes that were acknowledged after this don't count yet.
    due: Time,
    /// When the oldest cut began, if the protocol accepts writes on both sides of a cut.
    cut_since: Option<Time>,
    merges_states: bool,
}

impl<'a> Lag<'a> {
    pub(super) fn new(run: &'a Run, writes: &'a Writes, divergence: &'a Divergence) -> Self {
        let (now, profile) = (run.session.now(), run.session.profile());
        let is_leaderless = profile.coordinator == Coordinator::AnyReplica
            && profile.purpose == Purpose::Store
            && !run.session.is_sharded();
        let cuts = (is_leaderless && run.cut_links().next().is_some())
            .then(|| fault_spans(&run.session.played_scenario()));
        let cuts = cuts.iter().flatten().filter(|band| band.category == FaultCategory::Cut && now <= band.to);
        Self {
            run,
            writes,
            divergence,
            due: before(run, BEHIND_AFTER),
            cut_since: cuts.map(|band| band.from).min(),
            merges_states: is_leaderless && profile.merges_states,
        }
    }

    /// Calls `found` for every write that the replica has not received.
    pub(super) fn missing(&self, node: &NodeFrame, found: &mut dyn FnMut(&Acknowledged)) {
        let mut report = |write: &Acknowledged| {
            let is_discarded =
                self.writes.is_lost(write.op) || self.divergence.writes.binary_search(&write.op).is_ok();
            if write.at <= self.due && !is_discarded {
                found(write);
            }
        };
        if self.run.is_scripted() {
            return self.superseding(node, &mut report);
        }
        // A broadcast replica shows the write that it delivered last, which may not have the newest version.
        if self.run.session.purpose() == Purpose::Broadcast && bit(node.id) != 0 {
            let recent = self.writes.acknowledged.iter().rev().take(LOOK_BACK);
            return recent.filter(|write| !self.writes.was_applied(write.op, node.id)).for_each(report);
        }
        for (key, writes) in (0..).map(Key).zip(&self.writes.keys) {
            // The versions of a set, or of a CRDT counter, say nothing about which writes it includes.
            let has_order = !(writes.is_set || writes.accumulates && self.merges_states);
            if has_order && !writes.acknowledged.is_empty() && self.run.is_replica_of(node, key) {
                let newer = writes.newer_than(held_version(node, key)).iter();
                newer
                    .skip_while(|write| write.at <= self.due && self.is_in_log(node, write))
                    .for_each(&mut report);
            }
        }
        self.undelivered(node, &mut report);
    }

    /// Only a script knows how it orders concurrent writes, and where it keeps its data. So a node misses only the writes that
    /// began after the value in its `node.store` was acknowledged, and a key counts only if some node has it there.
    fn superseding(&self, node: &NodeFrame, found: &mut dyn FnMut(&Acknowledged)) {
        let operations = &self.run.session.cluster().history().operations;
        for (key, writes) in (0..).map(Key).zip(&self.writes.keys) {
            let is_stored = || self.run.frame.nodes.iter().any(|other| held_version(other, key).is_some());
            if writes.accumulates || !self.run.is_replica_of(node, key) || !is_stored() {
                continue;
            }
            let held = held_version(node, key);
            let source = writes.acknowledged.iter().rfind(|write| Some(write.version) == held);
            // A write that wasn't acknowledged may have taken effect after all the others.
            if held.is_none() || source.is_some() {
                let since = source.map(|source| operations[source.op.index()].returned_event);
                let is_later =
                    |write: &&Acknowledged| Some(operations[write.op.index()].invoked_event) > since;
                writes.newer_than(held).iter().filter(is_later).for_each(&mut *found);
            }
        }
    }

    /// A follower that loses its elected leader has committed writes in its log, but can't apply them until the next leader
    /// says so. It would be wrong to show a majority as missing them.
    fn is_in_log(&self, node: &NodeFrame, write: &Acknowledged) -> bool {
        let session = &self.run.session;
        session.profile().coordinator == Coordinator::ElectedLeader
            && !session.is_sharded()
            && session.cluster().stores(node.id, write.op)
    }

    /// Without a leader, a replica's own writes can have newer versions than the writes that never reached it. So for each
    /// other node, this finds its writes after the last one that the replica applied.
    fn undelivered(&self, node: &NodeFrame, found: &mut dyn FnMut(&Acknowledged)) {
        let has_crdts = self.merges_states && self.writes.keys.iter().any(|key| key.accumulates);
        let since = if has_crdts { Some(Time::ZERO) } else { self.cut_since };
        let Some(since) = since.filter(|_| !is_large_cluster(self.run.frame.nodes.len())) else { return };
        let is_cut_off = |from: NodeId| {
            // Merged states also travel through other nodes.
            let is_relayed =
                self.merges_states && self.run.sides.of_node(from) == self.run.sides.of_node(node.id);
            !is_relayed && !self.run.carries(from.into(), node.id.into())
        };
        let origins = self.run.frame.nodes.iter().map(|origin| origin.id).filter(|origin| *origin != node.id);
        let mut open: u64 = origins.filter(|origin| has_crdts || is_cut_off(*origin)).map(bit).sum();
        for write in self.writes.acknowledged.iter().rev().take(LOOK_BACK) {
            let (origin, key) = (bit(write.version.node), write.call.key());
            if open == 0 || write.at < since {
                break;
            } else if open & origin == 0 {
                continue;
            } else if self.writes.was_applied(write.op, node.id) {
                open &= !origin;
                continue;
            }
            let is_uncounted = match write.call {
                Call::Add { .. } | Call::Insert { .. } => true,
                // The trace doesn't say when a removal was applied.
                Call::Remove { .. } => false,
                _ => Some(write.version) <= held_version(node, key),
            };
            if is_uncounted && self.run.is_replica_of(node, key) {
                found(write);
            }
        }
    }
}

/// The time before which a write should have arrived. It is now if the user sends single writes to see each one spread.
pub(super) fn before(run: &Run, longest: Span) -> Time {
    let delay = run.session.profile().propagation_delay;
    let timer = delay.and_then(|(id, times)| Some(run.parameter(NodeId(0), id)? * times));
    let usual = longest_delay(&run.session, &run.frame) * 4 + Span(timer.unwrap_or(0));
    let patience =
        if run.has_only_manual_requests() { Span::ZERO } else { run.scaled(longest).max(usual).min(longest) };
    Time(run.session.now().0.saturating_sub(patience.0))
}

pub(super) fn states(
    run: &Run,
    writes: &Writes,
    divergence: &Divergence,
    uncommitted: &[usize],
) -> Vec<ReplicaState> {
    let lag = Lag::new(run, writes, divergence);
    let (unreachable, lagging) = (reach::unreachable(run), lagging(run, writes, divergence));
    let count_missing = |node: &NodeFrame| {
        let mut behind = 0;
        lag.missing(node, &mut |_| behind += 1);
        behind
    };
    let missing: Vec<usize> = run.frame.nodes.iter().map(count_missing).collect();
    let disagreeing = disagreeing(run, writes, &missing, lag.due);
    let state = |node: &NodeFrame| {
        let behind = missing[node.id.index()];
        match (divergence.held.get(node.id.index()), uncommitted[node.id.index()]) {
            (Some(&held @ 1..), _) => ReplicaState::Diverged(held),
            _ if behind > 0 => ReplicaState::Behind(behind),
            _ if disagreeing & bit(node.id) != 0 => ReplicaState::Disagrees,
            _ if unreachable[node.id.index()] => ReplicaState::Unreachable,
            (_, writes @ 1..) => ReplicaState::Uncommitted(writes),
            _ if lagging.contains(&node.id) => ReplicaState::Lagging,
            _ => ReplicaState::UpToDate,
        }
    };
    run.frame.nodes.iter().map(state).collect()
}

/// The replicas that have just served a stale read. If the user sends single writes, a replica counts as behind without any
/// delay, which says more.
fn lagging(run: &Run, writes: &Writes, divergence: &Divergence) -> Vec<NodeId> {
    let operations = &run.session.cluster().history().operations;
    let server = |client: &ClientState| {
        let read = &operations[client.stale?.index()];
        let node = (*writes.responders.get(read.id.index())?)?;
        // A write that is lost, or that another primary has accepted, isn't in flight.
        let mut gone =
            divergence.writes.iter().chain(run.session.cluster().losses().iter().map(|loss| &loss.op));
        let is_missed = |write: &Operation| write.call.key() == read.call.key() && run.is_newer(write, read);
        let leads = run.leader_word().is_some()
            && run.frame.nodes.get(node.index())?.replica.leads
            && !divergence.writes.is_empty();
        (!leads
            && !gone.any(|op| is_missed(&operations[op.index()]))
            && run.is_replica_of(run.frame.nodes.get(node.index())?, read.call.key()))
        .then_some(node)
    };
    run.account.clients.iter().filter_map(server).filter(|_| !run.has_only_manual_requests()).collect()
}

/// The broadcast replicas that miss no write, and yet differ in a key. A key with a write after `due` doesn't count, because
/// that write may still be in flight.
fn disagreeing(run: &Run, writes: &Writes, missing: &[usize], due: Time) -> u64 {
    let has_own_values = run.frame.nodes.iter().any(|node| node.replica.has_own_values);
    if run.session.purpose() != Purpose::Broadcast || has_own_values {
        return 0;
    }
    let pending = run.session.cluster().history().operations[writes.first_pending..].iter();
    let pending = pending.filter(|one| is_write(one) && one.returned.is_none()).map(|one| one.call.key());
    let recent = writes.acknowledged.iter().rev().take_while(|write| write.at > due);
    let unsettled: Vec<Key> = pending.chain(recent.map(|write| write.call.key())).collect();
    let values = |node: &NodeFrame| -> Vec<_> {
        let settled = node.replica.keys.iter().filter(|held| !unsettled.contains(&held.key));
        settled.map(|held| (held.key, held.value)).collect()
    };
    let complete =
        || run.frame.nodes.iter().filter(|node| node.status == Status::Up && missing[node.id.index()] == 0);
    let first = complete().next().map(values).unwrap_or_default();
    let agrees = |node: &NodeFrame| {
        let own = values(node);
        own.len() == first.len() && own.iter().all(|value| first.contains(value))
    };
    // No order is the right one, so a disagreement counts against all of them.
    if complete().all(agrees) { 0 } else { complete().map(|node| bit(node.id)).sum() }
}

/// By node: the overdue writes in its part of a leader's log.
pub(super) fn uncommitted(run: &Run, writes: &Writes) -> Vec<usize> {
    let mut counts = vec![0; run.frame.nodes.len()];
    let (operations, due) = (&run.session.cluster().history().operations, before(run, UNCOMMITTED_AFTER));
    let is_overdue =
        |op: OpId| operations.get(op.index()).is_some_and(|one| is_write(one) && one.invoked <= due);
    // Reading a log is slow, so that happens only while some write is stuck.
    let is_stuck =
        operations[writes.first_pending..].iter().any(|one| one.returned.is_none() && is_overdue(one.id))
            || writes.clients.iter().any(|latest| latest.failed_write > latest.written);
    for leader in run.frame.nodes.iter().filter(|node| is_stuck && node.replica.leads) {
        let Some(log) = run.session.inspect(leader.id).log else { continue };
        let tail = &log.entries[log.entries.partition_point(|entry| entry.index <= log.committed)..];
        for (node, count) in run.frame.nodes.iter().zip(&mut counts).filter(|_| !tail.is_empty()) {
            // The leader's log has marks for the entries that it has sent to each node, and those that the node has
            // acknowledged.
            let name = format!(" {}", Endpoint::from(node.id));
            let marks = log.marks.iter().filter(|(mark, _)| mark.ends_with(&name));
            let stored = marks.map(|(_, index)| *index).min().unwrap_or(0);
            let held = tail.iter().filter(|entry| node.id == leader.id || entry.index <= stored);
            *count = held.filter_map(|entry| entry.op).filter(|op| is_overdue(*op)).count().max(*count);
        }
    }
    counts
}
