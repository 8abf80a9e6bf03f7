//! A client's failover policy: it uses its preferred node, or else the nearest one that can serve it.
//!
//! A failed request doesn't say whose fault it was, because the node may have forwarded it to a crashed leader. So the client
//! sends health checks, and moves to a node that passes one. If none passes, it stays with a node that at least responds.
//! On a lossy link single results say little, so there it goes by each node's [`Reliability`].
//! The policy only chooses nodes, and never resends a request.

mod reliability;
#[cfg(test)]
mod tests;

use std::mem::discriminant;

use self::reliability::Reliability;
use crate::collections::node_set::Nodes;
use crate::history::Call;
use crate::ids::NodeId;
use crate::sharding::ShardId;
use crate::time::{Span, Time};

/// The time between two checks of a node that the client wants to return to.
const RECHECK_EVERY: Span = Span::from_ms(500);
/// A node may ping every replica for a check, so a large cluster's nodes take turns.
const NODES_PER_ROUND: usize = 7;
/// So do the scopes, if many shards have failed.
const SCOPES_PER_ROUND: usize = 8;
/// For this many timeouts, the client ignores the checks of a node that passed one and then failed again.
const DISTRUST: u64 = 8;
/// That time doubles if it happens again, up to this many times.
const DOUBLINGS: u8 = 2;

/// Requests that succeed or fail together. A node may serve reads but not writes, or one shard but not another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Scope {
    Reads(Option<ShardId>),
    Writes(Option<ShardId>),
    Queries,
}

/// One attempt of a request, or a health check.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Attempt {
    pub(crate) scope: Scope,
    pub(crate) call: Call,
    /// The node that the client chose, before any redirect.
    pub(crate) node: NodeId,
    pub(crate) sent: Time,
}

/// One node's results in one scope. The times say when the client sent the message, so a late timeout can't undo newer news.
#[derive(Clone, Copy, Debug, Default)]
struct Results {
    failed: Option<Time>,
    passed: Option<Time>,
    /// When it first passed a check after a failure, unless it has served a request since.
    on_trial_since: Option<Time>,
    failed_trials: u8,
}

impl Results {
    fn is_failing(self) -> bool {
        self.failed > self.passed
    }
}

/// The client's record of a scope in which a request has been overdue or has failed.
#[derive(Clone, Debug)]
struct Record {
    scope: Scope,
    /// The latest such request. Health checks ask about it.
    call: Call,
    last_failure: Option<Time>,
    last_search: Option<Time>,
    by_node: Vec<Results>,
    /// By node.
    reliability: Vec<Reliability>,
    turn: usize,
}

impl Record {
    fn has_failing_node(&self) -> bool {
        self.by_node.iter().any(|results| results.is_failing())
    }

    fn has_lossy_node(&self) -> bool {
        self.reliability.iter().any(Reliability::is_lossy)
    }

    fn count(&mut self, attempt: Attempt, has_succeeded: bool) {
        self.reliability[attempt.node.index()].add(attempt.sent, has_succeeded);
    }

    /// Whether one node fails where another has passed since, so that the fault is the node's and not the shard's.
    fn has_detour(&self) -> bool {
        self.has_failing_node()
            && self.by_node.iter().any(|results| !results.is_failing() && results.passed >= self.last_failure)
    }

    /// The results that another shard starts with. Any new check overrides them.
    fn lend_results(&self) -> Vec<Results> {
        let lend = |results: &Results| {
            if results.is_failing() {
                Results { failed: Some(Time::ZERO), ..Results::default() }
            } else {
                Results { passed: results.passed, ..Results::default() }
            }
        };
        self.by_node.iter().map(lend).collect()
    }

    /// The first node, and as many of the others as fit into a round.
    fn take_turns(&mut self, mut nodes: Vec<NodeId>) -> Vec<NodeId> {
        if nodes.len() > NODES_PER_ROUND {
            let others = &mut nodes[1..];
            others.rotate_left(self.turn % others.len());
            self.turn += NODES_PER_ROUND - 1;
            nodes.truncate(NODES_PER_ROUND);
        }
        nodes
    }
}

/// How likely a node is to serve a request, from best to worst.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Prospect {
    Passed,
    Responsive,
    Unknown,
    /// It responds again after a silence, but hasn't passed a check.
    Returning,
    Unresponsive,
}

/// In the methods, `candidates` are the nodes that the client may use: the preferred one, and then the others by distance.
#[derive(Clone, Debug)]
pub(crate) struct FailoverPolicy {
    timeout: Span,
    last_heard: Vec<Option<Time>>,
    /// By node: the checks and timeouts since it last responded, in all scopes.
    unanswered: Vec<u32>,
    /// The nodes that were silent for a whole timeout, and have passed no check since. They are avoided in every scope.
    unresponsive: Nodes,
    records: Vec<Record>,
    next_recheck: Time,
}

impl FailoverPolicy {
    pub(crate) fn new(nodes: usize, timeout: Span) -> Self {
        Self {
            timeout,
            last_heard: vec![None; nodes],
            unanswered: vec![0; nodes],
            unresponsive: Nodes::default(),
            records: Vec::new(),
            next_recheck: Time::ZERO,
        }
    }

    /// A shard without a record borrows another shard's detour, so that a node which is cut off doesn't cost a timeout for each.
    fn record(&self, scope: Scope) -> Option<&Record> {
        let own = self.records.iter().find(|record| record.scope == scope);
        own.or_else(|| {
            let is_similar = |record: &&Record| discriminant(&record.scope) == discriminant(&scope);
            self.records.iter().filter(is_similar).find(|record| record.has_detour())
        })
    }

    fn record_mut(&mut self, scope: Scope) -> Option<&mut Record> {
        self.records.iter_mut().find(|record| record.scope == scope)
    }

    fn open_record(&mut self, scope: Scope, call: Call) -> &mut Record {
        if self.record_mut(scope).is_none() {
            let by_node = self
                .record(scope)
                .map_or_else(|| vec![Results::default(); self.last_heard.len()], Record::lend_results);
            self.records.push(Record {
                scope,
                call,
                last_failure: None,
                last_search: None,
                reliability: vec![Reliability::default(); by_node.len()],
                by_node,
                turn: 0,
            });
        }
        self.record_mut(scope).expect("it has just been added")
    }

    pub(crate) fn is_unresponsive(&self, node: NodeId) -> bool {
        self.unresponsive.contains(node)
    }

    /// The scope's record and the node's part of it, if the node's link is lossy and the node doesn't seem to be down as well.
    fn lossy(&self, scope: Scope, node: NodeId) -> Option<(&Record, &Reliability)> {
        let record = self.record(scope)?;
        let own = record.reliability.get(node.index()).filter(|own| own.is_only_lossy())?;
        (!self.is_unresponsive(node) || own.explains(self.unanswered[node.index()])).then_some((record, own))
    }

    pub(crate) fn avoids(&self, scope: Scope, node: NodeId) -> bool {
        let record = self.record(scope);
        if let Some((record, own)) = self.lossy(scope, node) {
            return record.reliability.iter().any(|other| other.beats(own));
        }
        self.is_unresponsive(node) || record.is_some_and(|record| record.by_node[node.index()].is_failing())
    }

    fn prospect(&self, scope: Scope, node: NodeId) -> Prospect {
        let record = self.record(scope);
        let last_failure = record.and_then(|record| record.last_failure);
        // Requests that were in flight keep failing for a timeout after the client has found a better node.
        let is_recent = |at: Option<Time>| at.is_some_and(|at| Some(at + self.timeout) > last_failure);
        let passed = record.and_then(|record| record.by_node[node.index()].passed);
        if self.is_unresponsive(node) {
            if self.last_heard[node.index()].is_some() { Prospect::Returning } else { Prospect::Unresponsive }
        } else if is_recent(passed) && !self.avoids(scope, node) {
            Prospect::Passed
        } else if self.last_heard[node.index()] > last_failure {
            Prospect::Responsive
        } else {
            Prospect::Unknown
        }
    }

    pub(crate) fn choose(&self, scope: Scope, candidates: &[NodeId]) -> NodeId {
        let preferred = candidates[0];
        if !self.avoids(scope, preferred) {
            return preferred;
        }
        if let Some((record, own)) = self.lossy(scope, preferred) {
            let is_better =
                |node: &NodeId| record.reliability[node.index()].beats(own) && !self.avoids(scope, *node);
            return candidates.iter().copied().find(is_better).unwrap_or(preferred);
        }
        candidates.iter().copied().min_by_key(|node| self.prospect(scope, *node)).unwrap_or(preferred)
    }

    pub(crate) fn heard_from(&mut self, node: NodeId, now: Time) {
        self.last_heard[node.index()] = Some(now);
        self.unanswered[node.index()] = 0;
    }

    pub(crate) fn served(&mut self, request: Attempt) {
        if let Some(record) = self.record_mut(request.scope) {
            let results = &mut record.by_node[request.node.index()];
            results.on_trial_since = None;
            results.failed_trials = 0;
            record.count(request, true);
        }
    }

    /// A request has timed out, or its response says that there is no leader or no quorum.
    pub(crate) fn failed(&mut self, request: Attempt, now: Time) {
        let (sent, timeout) = (Some(request.sent), self.timeout);
        if now.since(request.sent) < timeout {
            // Even if another node has responded, this one has passed the request on.
            self.heard_from(request.node, now);
        } else if self.last_heard[request.node.index()] < sent {
            self.unresponsive.insert(request.node);
            self.unanswered[request.node.index()] += 1;
            self.last_heard[request.node.index()] = None;
        }
        let record = self.open_record(request.scope, request.call);
        record.call = request.call;
        record.count(request, false);
        record.last_failure = record.last_failure.max(sent);
        let results = &mut record.by_node[request.node.index()];
        results.failed = results.failed.max(sent);
        if results.on_trial_since.is_some_and(|since| since <= request.sent) {
            // The checks miss this fault, such as a stalled disk.
            results.failed = Some(now + timeout * (DISTRUST << results.failed_trials));
            results.failed_trials = DOUBLINGS.min(results.failed_trials + 1);
            results.on_trial_since = None;
        } else if !results.is_failing() {
            results.on_trial_since.get_or_insert(now);
        }
    }

    pub(crate) fn checks(&mut self, check: Attempt) {
        self.unanswered[check.node.index()] += 1;
        self.record_mut(check.scope).into_iter().for_each(|record| record.count(check, false));
    }

    pub(crate) fn passed(&mut self, check: Attempt, now: Time) {
        // A request that took this long would have timed out.
        if now.since(check.sent) > self.timeout {
            return;
        }
        self.unresponsive = self.unresponsive.without(check.node);
        let record = self.open_record(check.scope, check.call);
        record.reliability.get_mut(check.node.index()).into_iter().for_each(|own| own.pass(check.sent));
        let results = &mut record.by_node[check.node.index()];
        let was_failing = results.is_failing();
        results.passed = results.passed.max(Some(check.sent));
        if was_failing && !results.is_failing() {
            results.on_trial_since = Some(now);
        }
    }

    /// The nodes to check because a request is overdue or has failed. There are none if a search has begun since it was sent.
    pub(crate) fn search(&mut self, request: Attempt, candidates: &[NodeId], now: Time) -> Vec<NodeId> {
        // Without a pause, a node that refuses immediately would start a search with every request.
        let pause = Span(self.timeout.0 / 2);
        let record = self.open_record(request.scope, request.call);
        if record.last_search.is_some_and(|last| last > request.sent || now.since(last) < pause) {
            return Vec::new();
        }
        record.last_search = Some(now);
        let others = candidates.iter().copied().filter(|node| *node != request.node);
        record.take_turns([request.node].into_iter().chain(others).collect())
    }

    /// The scopes whose turn it is for [`Self::recheck`], each with a request to ask about. `call` is being sent now.
    pub(crate) fn due_for_recheck(&mut self, scope: Scope, call: Call, now: Time) -> Vec<(Scope, Call)> {
        if self.record(scope).is_some_and(|record| record.scope != scope) {
            // The borrowed detour may be needless for this shard.
            self.open_record(scope, call);
            return vec![(scope, call)];
        }
        if now < self.next_recheck {
            return Vec::new();
        }
        self.next_recheck = now + RECHECK_EVERY;
        let settled = Time(now.0.saturating_sub(self.timeout.0));
        self.records
            .iter_mut()
            .flat_map(|record| &mut record.reliability)
            .for_each(|one| one.settle(settled));
        let has_unresponsive = !self.unresponsive.is_empty();
        if has_unresponsive {
            self.open_record(scope, call);
        }
        let (mut due, mut visited) = (Vec::new(), 0);
        for record in &self.records {
            if due.len() == SCOPES_PER_ROUND {
                break;
            }
            visited += 1;
            if has_unresponsive || record.has_failing_node() || record.has_lossy_node() {
                due.push((record.scope, record.call));
            }
        }
        self.records.rotate_left(visited);
        if due.is_empty() {
            // The fault is over, and its results mustn't get in the way during the next one.
            let memory = self.timeout * (DISTRUST << (DOUBLINGS + 1));
            self.records.retain(|record| record.last_search.is_some_and(|at| now.since(at) < memory));
        }
        due
    }

    /// The nodes to check in case they have recovered: those that are nearer than the chosen one, or that have failed.
    /// While a link is lossy, all nodes are checked, so that their rates can be compared.
    pub(crate) fn recheck(&mut self, scope: Scope, candidates: &[NodeId]) -> Vec<NodeId> {
        let chosen = self.choose(scope, candidates);
        let (nearer, rest) =
            candidates.split_at(candidates.iter().take_while(|node| **node != chosen).count());
        let compares = self.record(scope).is_some_and(Record::has_lossy_node);
        let nodes = nearer
            .iter()
            .chain(rest.iter().filter(|node| compares || self.avoids(scope, **node)))
            .copied()
            .collect();
        self.record_mut(scope).map_or_else(Vec::new, |record| record.take_turns(nodes))
    }

    /// Forgets the scopes of shards that have been replaced.
    pub(crate) fn retain_shards(&mut self, exists: &dyn Fn(ShardId) -> bool) {
        self.records.retain(|record| match record.scope {
            Scope::Reads(shard) | Scope::Writes(shard) => shard.is_some_and(exists),
            Scope::Queries => true,
        });
    }
}
