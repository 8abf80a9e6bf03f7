//! How a client chooses a node: by the last redirect, by its copy of the shard map if it caches one, or by its home. If that
//! node has failed, the client's [`FailoverPolicy`] chooses another.

use std::rc::Rc;

use super::{Cluster, State};
use crate::client::failover::{Attempt, FailoverPolicy, Scope};
use crate::collections::ordered::OrderedMap;
use crate::collections::sorting::InOrder;
use crate::history::{Call, Operation, Outcome, Query, QueryId};
use crate::ids::{ClientId, EventId, Key, NodeId, OpId};
use crate::observe::basis::Basis;
use crate::setup::{ClientSetup, Failover, Setup};
use crate::sharding::ShardMap;

#[derive(Clone, Debug, Default)]
pub(crate) struct Routing {
    /// `None` for a client that never leaves its node.
    policy: Option<FailoverPolicy>,
    /// The newest shard map that the client has received. It only routes by it with [`ClientSetup::caches_map`].
    map: Option<Rc<ShardMap>>,
    /// The nodes of its last read and of its last write. Like `failures`, it is only for [`Basis::LeftNode`].
    last_nodes: [Option<NodeId>; 2],
    /// By node: the latest request that has failed there.
    failures: OrderedMap<NodeId, OpId>,
}

impl Routing {
    pub(super) fn new(setup: &Setup, client: &ClientSetup, asks_all: bool) -> Self {
        let fails_over =
            (client.failover != Failover::Off || client.caches_map) && !asks_all && setup.nodes.len() > 1;
        let policy = fails_over.then(|| FailoverPolicy::new(setup.nodes.len(), client.timeout));
        Self { policy, ..Self::default() }
    }

    pub(super) fn checks_health(&self) -> bool {
        self.policy.is_some()
    }

    pub(super) fn is_newer(&self, map: &ShardMap) -> bool {
        self.map.as_ref().is_none_or(|known| known.version < map.version)
    }

    /// The scope of an operation, or of a multi-key query if there is no call.
    fn scope(&self, call: Option<Call>) -> Scope {
        let Some(call) = call else { return Scope::Queries };
        let shard = self.map.as_ref().and_then(|map| map.owner(call.key())).map(|shard| shard.id);
        if matches!(call, Call::Read { .. }) { Scope::Reads(shard) } else { Scope::Writes(shard) }
    }
}

impl State {
    /// The node that a client asks unless it has been redirected or has failed over.
    pub(super) fn home(&self, id: ClientId) -> NodeId {
        let nearest = self.network.nearest_node(id);
        let home = self.clients[id.index()].home(nearest);
        if self.network.is_listed(home) { home } else { nearest }
    }
}

impl Cluster {
    fn policy(&mut self, id: ClientId) -> Option<&mut FailoverPolicy> {
        self.state.clients[id.index()].routing.policy.as_mut()
    }

    /// The node that a client uses instead of its home node, if its reads or writes have failed over. In a sharded cluster,
    /// that is the case only if its home node is unresponsive.
    pub fn fallback_node(&self, id: ClientId) -> Option<NodeId> {
        let (routing, home) = (&self.state.clients.get(id.index())?.routing, self.state.home(id));
        let policy = routing.policy.as_ref()?;
        let scopes = [Scope::Writes(None), Scope::Reads(None)].into_iter();
        scopes
            .filter(|scope| policy.avoids(*scope, home))
            .map(|scope| policy.choose(scope, &self.nodes_by_distance(id)))
            .find(|node| *node != home)
    }

    /// Whether failover has sent any request to another site than that of its client's home node.
    pub fn has_failed_over_between_sites(&self) -> bool {
        self.state.has_failed_over_between_sites
    }

    /// The node for the first attempt of an operation, or of a multi-key query if there is no call.
    pub(super) fn first_node(&mut self, id: ClientId, call: Option<Call>) -> NodeId {
        let client = &self.state.clients[id.index()];
        let told = call
            .and_then(|call| client.redirected_to(call))
            .filter(|node| self.state.network.is_listed(*node));
        let home = self.state.home(id);
        let Some(policy) = &client.routing.policy else { return told.unwrap_or(home) };
        if let Some(node) = told.filter(|node| !policy.is_unresponsive(*node)) {
            return node;
        }
        let scope = client.routing.scope(call);
        if !client.setup.caches_map && !policy.avoids(scope, home) {
            return home;
        }
        let candidates = self.candidates(id, scope, call.map_or(Key(0), |call| call.key()));
        let chosen = policy.choose(scope, &candidates);
        self.note_failover(candidates[0], chosen);
        chosen
    }

    /// Records why a client sends a new request to `node`, if it has left another one.
    pub(super) fn record_switch(&mut self, invoked: EventId, id: ClientId, call: Call, node: NodeId) {
        let routing = &mut self.state.clients[id.index()].routing;
        let last = routing.last_nodes[usize::from(!matches!(call, Call::Read { .. }))].replace(node);
        if let Some((last, policy)) = last.filter(|last| *last != node).zip(routing.policy.as_ref())
            && policy.avoids(routing.scope(Some(call)), last)
        {
            self.bases.push((
                invoked,
                Basis::LeftNode { node: last, failed: routing.failures.get(&last).copied() },
            ));
        }
    }

    fn note_failover(&mut self, from: NodeId, to: NodeId) {
        let network = &self.state.network;
        self.state.has_failed_over_between_sites |=
            network.site_of(from.into()) != network.site_of(to.into());
    }

    fn is_at_another_site(&self, id: ClientId, node: NodeId) -> bool {
        self.state.network.site_of(node.into()) != self.state.network.site_of(id.into())
    }

    /// The nodes that a client may use for a key: the preferred one, and then the others by distance.
    fn candidates(&self, id: ClientId, scope: Scope, key: Key) -> Vec<NodeId> {
        let client = &self.state.clients[id.index()];
        let map = client.routing.map.as_ref().filter(|_| client.setup.caches_map && scope != Scope::Queries);
        let Some(shard) = map.and_then(|map| map.owner(key)).filter(|shard| !shard.members.is_empty()) else {
            return self.nodes_by_distance(id);
        };
        let mut members = shard.members.clone();
        let is_local = |node: &NodeId| !self.is_at_another_site(id, *node);
        let responds = |node: &NodeId| {
            client.routing.policy.as_ref().is_none_or(|policy| !policy.is_unresponsive(*node))
        };
        // Like a node that routes for it, the client uses another site's replica if none of its own responds.
        if client.setup.failover != Failover::AnySite
            && members.iter().any(|node| is_local(node) && responds(node))
        {
            members.retain(is_local);
        }
        members.put_in_order_by_key(|node| self.is_at_another_site(id, *node));
        self.sort_by_distance(id, &mut members[1..]);
        members
    }

    fn nodes_by_distance(&self, id: ClientId) -> Vec<NodeId> {
        let (home, count) = (self.state.home(id), self.state.nodes.len() as u16);
        let is_allowed = |node: &NodeId| match self.state.clients[id.index()].setup.failover {
            Failover::Off => false,
            Failover::OwnSite => !self.is_at_another_site(id, *node),
            Failover::AnySite => true,
        };
        // Equally near nodes follow the home node, so that the clients of different nodes don't all move to the first one.
        let others = (1..count).map(|step| NodeId((home.0 + step) % count));
        let mut nodes = vec![home];
        nodes.extend(others.filter(is_allowed).filter(|node| self.state.network.is_listed(*node)));
        self.sort_by_distance(id, &mut nodes[1..]);
        nodes
    }

    fn sort_by_distance(&self, id: ClientId, nodes: &mut [NodeId]) {
        nodes.put_in_order_by_key(|node| {
            (self.is_at_another_site(id, *node), self.state.network.floor(id.into(), (*node).into()))
        });
    }

    /// The current attempt of a pending operation, if its client has a policy.
    fn attempt_of(&self, op: OpId) -> Option<Attempt> {
        let Operation { client, call, .. } = self.history.operations[op.index()];
        let client = &self.state.clients[client.index()];
        client.routing.policy.as_ref()?;
        let waiting = client.waiting.iter().find(|waiting| waiting.op == op)?;
        Some(Attempt {
            scope: client.routing.scope(Some(call)),
            call,
            node: waiting.chosen,
            sent: waiting.sent,
        })
    }

    /// Half of a request's timeout has passed. The client checks the nodes now, so that it knows where to go at the timeout.
    pub(super) fn overdue(&mut self, op: OpId) {
        let Operation { client, invoked_event, returned: None, .. } = self.history.operations[op.index()]
        else {
            return;
        };
        if let Some(request) = self.attempt_of(op) {
            self.search(invoked_event, client, request);
        }
    }

    fn search(&mut self, cause: EventId, id: ClientId, request: Attempt) {
        let (candidates, now) = (self.candidates(id, request.scope, request.call.key()), self.state.now);
        let Some(policy) = self.policy(id) else { return };
        for node in policy.search(request, &candidates, now) {
            self.check(cause, id, Attempt { node, sent: now, ..request });
        }
    }

    fn check(&mut self, cause: EventId, id: ClientId, check: Attempt) {
        self.policy(id).into_iter().for_each(|policy| policy.checks(check));
        self.start_check(cause, id, check);
    }

    /// Records that a request has timed out, or has found no leader or no quorum.
    fn request_failed(&mut self, cause: EventId, op: OpId, request: Attempt) {
        let (id, now) = (self.history.operations[op.index()].client, self.state.now);
        if let Some(policy) = self.policy(id) {
            policy.failed(request, now);
            self.state.clients[id.index()].routing.failures.insert(request.node, op);
            self.search(cause, id, request);
        }
    }

    /// Records an operation's timeout. Returns the node for a retry, if failover knows a better one than the next.
    pub(super) fn fail_over(&mut self, op: OpId) -> Option<NodeId> {
        let Operation { client: id, call, invoked_event, .. } = self.history.operations[op.index()];
        let request = self.attempt_of(op)?;
        self.request_failed(invoked_event, op, request);
        let chosen = self.first_node(id, Some(call));
        (!self.policy(id)?.avoids(request.scope, chosen)).then_some(chosen)
    }

    fn learn_from_outcome(&mut self, cause: EventId, op: OpId, request: Attempt, outcome: Outcome) {
        if outcome.is_unavailable() {
            self.request_failed(cause, op, request);
        } else if let Some(policy) = self.policy(self.history.operations[op.index()].client) {
            policy.served(request);
        }
    }

    /// `asked` is the node to which the client last sent the operation.
    pub(super) fn learn_from_response(&mut self, cause: EventId, op: OpId, asked: NodeId, outcome: Outcome) {
        let Operation { client: id, call, invoked, .. } = self.history.operations[op.index()];
        if outcome.is_unavailable() {
            self.state.clients[id.index()].forget_redirects_to(asked, call);
        }
        // After a retry, the response may belong to any of the attempts.
        if let Some(request) = self.attempt_of(op).filter(|request| request.sent == invoked) {
            self.learn_from_outcome(cause, op, request, outcome);
        }
    }

    /// A query that has ended counts like its first failed part.
    pub(super) fn learn_from_query(&mut self, cause: EventId, query: QueryId) {
        let Query { node, first, parts, invoked: sent, .. } = self.history.queries[query.0 as usize];
        let parts = &self.history.operations[first.index()..][..parts as usize];
        let failed = parts.iter().find(|part| part.outcome.is_unavailable());
        if let Some(&Operation { id, call, outcome, .. }) = failed.or(parts.first()) {
            self.learn_from_outcome(cause, id, Attempt { scope: Scope::Queries, call, node, sent }, outcome);
        }
    }

    pub(super) fn check_passed(&mut self, id: ClientId, mut check: Attempt) {
        let now = self.state.now;
        // The client may have received a shard map since it sent the check.
        if check.scope != Scope::Queries {
            check.scope = self.state.clients[id.index()].routing.scope(Some(check.call));
        }
        if let Some(policy) = self.policy(id) {
            policy.passed(check, now);
        }
    }

    pub(super) fn heard_from(&mut self, id: ClientId, node: NodeId) {
        let now = self.state.now;
        if let Some(policy) = self.policy(id) {
            policy.heard_from(node, now);
        }
    }

    /// Checks whether the nodes that a client has left have recovered. It does so only when it sends a request, so that an
    /// idle cluster is quiet.
    pub(super) fn recheck_nodes(&mut self, cause: EventId, id: ClientId, call: Option<Call>) {
        let (routing, sent) = (&mut self.state.clients[id.index()].routing, self.state.now);
        let scope = routing.scope(call);
        let Some(policy) = &mut routing.policy else { return };
        for (scope, call) in policy.due_for_recheck(scope, call.unwrap_or(Call::Read { key: Key(0) }), sent) {
            let candidates = self.candidates(id, scope, call.key());
            for node in self.policy(id).map_or_else(Vec::new, |policy| policy.recheck(scope, &candidates)) {
                self.check(cause, id, Attempt { scope, call, node, sent });
            }
        }
    }

    /// Keeps the shard map that came with a redirect or a health check, if it is newer than the client's.
    pub(super) fn refresh_map(&mut self, id: ClientId, map: Rc<ShardMap>) {
        let client = &mut self.state.clients[id.index()];
        if !client.routing.is_newer(&map) {
            return;
        }
        if let Some(policy) = &mut client.routing.policy {
            policy.retain_shards(&|id| map.shards.iter().any(|shard| shard.id == id));
        }
        client.routing.map = Some(map);
        if client.setup.caches_map {
            client.routes.clear();
        }
    }
}
