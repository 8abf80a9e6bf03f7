//! Finds out why a request didn't see an earlier write. The headline, “Why?” and a watched key's caption all state this cause.

use netsplit_protocols::profile::Coordinator;
use netsplit_protocols::profile::recovery::{Mechanism, MessageRole};
use netsplit_scenario::metrics::lost_writes::{LostWrite, is_acknowledged, wipe_with};
use netsplit_scenario::request_trace::{Fate, Hop, spread};
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::DropCause;

use super::fault::as_sentence;
use super::faults::Faults;
use super::losses::Failover;
use super::texts;
use crate::state::run::Run;

/// The reason why a request didn't see a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Miss {
    /// Its client's cache served it. With the reason why the read that filled the cache had missed the write too, if it had.
    Cached(Option<Box<Self>>),
    /// No replica had the write any more.
    Lost(LostWrite),
    /// This node had the write until its disk was wiped.
    Wiped(NodeId),
    /// The new leader lacks a write of the old one.
    Failover(Failover),
    /// The first node went on serving, although the second had replaced it at this time, and had accepted the write.
    Deposed([NodeId; 2], Time),
    /// The write's message from the first node to the second was lost at this time.
    Dropped([NodeId; 2], Time, DropCause),
    /// The write was on its way to this node, and no fault was in the way.
    Lag(NodeId),
    /// This node didn't have the write, but the trace doesn't show why.
    Lacking(NodeId),
}

impl Run {
    /// The write whose value a read returned.
    pub(crate) fn source_of(&self, read: &Operation) -> Option<&Operation> {
        let Outcome::Read(Some(value)) = read.outcome else { return None };
        self.session.cluster().history().operations.iter().rfind(|write| {
            write.invoked_event < read.returned_event
                && (write.call.key(), write.call.writes()) == (read.call.key(), Some(value))
        })
    }

    /// The newer writes of its key that were acknowledged before a read began, in the order of their calls. Only `searched`
    /// operations before the read are looked at.
    pub(crate) fn missed_writes<'a>(
        &'a self,
        read: &'a Operation,
        searched: usize,
    ) -> impl Iterator<Item = &'a Operation> {
        let end = if read.call.kind() == CallKind::Read { read.id.index() } else { 0 };
        let source = self.source_of(read).filter(|source| is_acknowledged(source));
        self.session.cluster().history().operations[end.saturating_sub(searched)..end].iter().filter(
            move |write| {
                write.call.key() == read.call.key()
                    && is_acknowledged(write)
                    && write.returned_event < read.invoked_event
                    && (source.is_some_and(|source| source.returned_event < write.invoked_event)
                        || self.is_newer(write, read))
            },
        )
    }

    /// The oldest write that a read missed, and the reason.
    pub(crate) fn why_stale(&self, read: OpId) -> Option<(OpId, Miss)> {
        let read = self.operation(read)?;
        let write = self.missed_writes(read, usize::MAX).next()?;
        Some((write.id, self.miss(write, read)?))
    }

    /// `None` if the trace doesn't show a replica that lacked the write.
    pub(crate) fn miss(&self, write: &Operation, later: &Operation) -> Option<Miss> {
        if later.is_from_cache() {
            let source = self.session.cluster().cache_source(later);
            let stale = source
                .filter(|read| self.missed_writes(read, usize::MAX).any(|missed| missed.id == write.id));
            return Some(Miss::Cached(stale.and_then(|read| self.miss(write, read)).map(Box::new)));
        }
        let mut losses = self.account.damage.all_lost().map(|(_, lost)| *lost);
        if let Some(lost) = losses.find(|lost| lost.op == write.id && lost.event < later.returned_event) {
            return Some(Miss::Lost(lost));
        }
        let (sources, end) = (self.sources(later), later.returned?);
        let holders: Vec<NodeId> = self.applied(write, later.invoked).map(|(_, node)| node).collect();
        let lacking: Vec<NodeId> = sources.iter().copied().filter(|node| !holders.contains(node)).collect();
        let hops = spread(self.session.cluster(), write.id, end);
        let dropped = hops.iter().flatten().find_map(|hop| match hop.fate {
            Fate::Lost { at, why } if at <= end && lacking.contains(&hop.to.node()?) => {
                Some(Miss::Dropped([hop.from.node()?, hop.to.node()?], at, why))
            }
            _ => None,
        });
        // A script may have received the write, and then ignored or forgotten it.
        if self.is_scripted() {
            return dropped;
        }
        let is_wiped = |node: &&NodeId| {
            wipe_with(self.session.cluster(), write.id, **node, later.returned_event).is_some()
        };
        if let Some(node) = sources.iter().find(is_wiped) {
            return Some(Miss::Wiped(*node));
        }
        let (&node, origin) = (lacking.first()?, self.origin(write).map(|(_, origin)| origin));
        let failover = origin.and_then(|origin| self.miss_in_failover(write, end, origin, node, &holders));
        failover.or(dropped).or_else(|| {
            let is_clear =
                |hops: &Vec<Hop>| self.is_on_its_way(hops, origin.unwrap_or(node), node, write.invoked, end);
            Some(if hops.as_ref().is_some_and(is_clear) { Miss::Lag(node) } else { Miss::Lacking(node) })
        })
    }

    /// The nodes whose data a request used, the farthest on its path first. Without quorums, the others only pass it on.
    pub(crate) fn sources(&self, request: &Operation) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for hop in self.request_trace(request.id).iter().flat_map(|trace| trace.critical_hops()) {
            if let Some(node) = hop.to.node().filter(|node| !nodes.contains(node)) {
                nodes.insert(0, node);
            }
        }
        nodes.extend(request.node.filter(|_| nodes.is_empty()));
        let is_quorum =
            matches!(self.session.profile().coordinator, Coordinator::AnyReplica | Coordinator::Client);
        nodes.truncate(if is_quorum { nodes.len() } else { 1 });
        nodes.retain(|node| self.is_replica_of(&self.frame.nodes[node.index()], request.call.key()));
        nodes
    }

    fn miss_in_failover(
        &self,
        write: &Operation,
        end: Time,
        origin: NodeId,
        server: NodeId,
        holders: &[NodeId],
    ) -> Option<Miss> {
        let mut takeovers = self.takeovers();
        takeovers.retain(|(at, _)| Time::ZERO < *at && *at <= end);
        let &(at, new) = takeovers.first().filter(|_| self.leader_word().is_some())?;
        let old = self.leader_at(Time(at.0 - 1))?;
        if (origin, server) == (new, old) && old != new && self.frame.nodes[old.index()].replica.leads {
            return Some(Miss::Deposed([old, new], at));
        }
        let failover = self.failover(write, None, &takeovers).filter(|one| server != one.old);
        failover.filter(|one| one.wipe.is_some() || !holders.contains(&one.new)).map(Miss::Failover)
    }

    /// Whether a write with these messages only needed more time to get from its origin to a node.
    fn is_on_its_way(&self, hops: &[Hop], origin: NodeId, node: NodeId, from: Time, to: Time) -> bool {
        let is_direct = |hop: &Hop| (hop.from, hop.to) == (Endpoint::from(origin), node.into());
        // These send a write in their next round, so it may not have a message yet.
        let has_rounds = self
            .session
            .profile()
            .recovery
            .messages
            .iter()
            .any(|(_, role)| matches!(role, MessageRole::Repair(Mechanism::Log | Mechanism::Merge)));
        let is_unhindered = hops.iter().all(|hop| !matches!(hop.fate, Fate::Lost { .. }));
        Faults::during(self, from, to).between(origin.into(), node.into()).is_none()
            && (hops.iter().any(is_direct)
                || is_unhindered && (has_rounds || hops.iter().any(|hop| hop.to == node.into())))
    }

    /// A sentence about one request.
    pub(crate) fn describe_miss(&self, miss: &Miss) -> String {
        let (name, role) = (|node| self.node_name(node), self.role_word());
        match *miss {
            Miss::Cached(None) => texts::CACHE_ASKS_NO_REPLICA.to_owned(),
            Miss::Cached(Some(ref earlier)) => texts::cached_while_stale(self.describe_miss(earlier)),
            Miss::Lost(lost) => texts::write_was_lost(self.describe_loss(self.loss_reason(&lost))),
            Miss::Wiped(node) => texts::forgot_after_wipe(name(node)),
            Miss::Failover(ref one) if one.accepted_afterwards => {
                texts::old_leader_took_write(role, name(one.old), name(one.new))
            }
            Miss::Failover(Failover { new, wipe: Some(_), .. }) => {
                texts::took_over_after_wipe(name(new), role)
            }
            Miss::Failover(Failover { new, fault: Some(ref fault), .. }) => {
                let past = self.past_fault(&fault.kind);
                let opening = if fault.kind.starts_with_name() { past } else { as_sentence(&past) };
                texts::took_over_after_fault(opening, name(new), role)
            }
            Miss::Failover(ref one) => texts::took_over_without_write(name(one.new), role),
            Miss::Deposed([old, new], _) => texts::old_leader_served_read(role, name(old), name(new)),
            Miss::Dropped([from, to], _, why) => {
                texts::missed_the_write(name(to), self.drop_reason(from, why))
            }
            Miss::Lag(node) => texts::not_reached_yet(name(node)),
            Miss::Lacking(node) => texts::lacked_the_write(name(node)),
        }
    }

    /// A clause for the headline, which is about many reads. `None` if the cause isn't known.
    pub(crate) fn summarise_miss(&self, miss: &Miss) -> Option<String> {
        let (name, role) = (|node| self.node_name(node), self.role_word());
        Some(match *miss {
            // The cache serves a stale value for much longer than the lag lasted.
            Miss::Cached(Some(ref earlier)) if !matches!(**earlier, Miss::Lag(_) | Miss::Lacking(_)) => {
                self.summarise_miss(earlier)?
            }
            Miss::Cached(_) => texts::A_CACHE_SERVES.to_owned(),
            Miss::Lost(_) => texts::NEWER_WRITE_WAS_LOST.to_owned(),
            Miss::Wiped(node) => texts::lost_a_write_in_wipe(name(node)),
            Miss::Failover(ref one) => texts::new_leader_lacks(role, name(one.new)),
            Miss::Deposed([old, _], _) => texts::old_leader_serves(role, name(old)),
            Miss::Dropped([from, to], _, why) => texts::missed_a_write(name(to), self.drop_reason(from, why)),
            Miss::Lag(_) => texts::WRITES_ARRIVE_LATE.to_owned(),
            Miss::Lacking(_) => return None,
        })
    }

    fn drop_reason(&self, from: NodeId, why: DropCause) -> String {
        match why {
            DropCause::Cut => texts::while_cut_off_from(self.node_name(from)),
            DropCause::NodeDown => texts::WHILE_DOWN.to_owned(),
            DropCause::Busy => texts::WHILE_OVERLOADED.to_owned(),
            DropCause::Loss | DropCause::Hand => texts::when_dropped(self.node_name(from)),
        }
    }
}
