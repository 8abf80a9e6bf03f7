//! Derives a route from a request's trace, and from the run's surveys of the shards at that time.

use netsplit_protocols::sharded::Routing;
use netsplit_scenario::Session;
use netsplit_scenario::request_trace::{Fate, Hop, RequestTrace};
use netsplit_sim::ids::{Endpoint, EventId, NodeId};
use netsplit_sim::observe::service::RecordedSurvey;
use netsplit_sim::sharding::{Shard, ShardId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, REQUEST, RESPONSE};

use super::{Branch, FanOut, Recorder, Reply, Role, Route, parts, query};
use crate::names::{Colour, label};

pub(super) fn route(session: &Session, trace: &RequestTrace, recorder: &mut Recorder) -> Option<Route> {
    let (request, history) = (Request::of(session, trace)?, session.cluster().history());
    let query = query(history, trace);
    let gathered = query.map_or(&[None][..], |query| recorder.gathered(session, trace, query));
    let completed = request.completion();
    let has_response =
        !trace.is_pending() && request.response.is_some_and(|hop| handled_at(hop, trace).is_some());
    // Each branch with the event of its reply. Times wouldn't do, because several replies can arrive in one instant.
    let mut branches: Vec<(Branch, Option<EventId>)> = Vec::new();
    for (part, gathered) in parts(history, trace).iter().zip(gathered) {
        let (key, event) = (part.call.key(), gathered.or(completed));
        let has_failed = has_response && !part.outcome.is_success();
        let answer = query.zip(event).map(|(query, event)| request.reply(query.node, event, has_failed));
        let reply = answer.map(|(reply, _)| reply);
        let (responder, served) = match (query, request.response) {
            (None, Some(response)) => (response.from.node(), response.sent),
            _ => answer.map_or((None, trace.end), |(reply, sent)| (Some(reply.from), sent)),
        };
        let surveys = request.surveys_until(served);
        let map = &surveys.last()?.map;
        let shard = map.owner(key)?;
        if let Some((known, latest)) = branches.iter_mut().find(|(known, _)| known.id == shard.id) {
            known.keys.push(key);
            known.reply = known.reply.zip(reply).map(|(old, new)| Reply {
                has_failed: old.has_failed || new.has_failed,
                ..if event > *latest { new } else { old }
            });
            *latest = event.max(*latest);
        } else {
            let leader = request.leader(surveys, shard.id, responder);
            let (id, label, colour) = (shard.id, label(shard), Colour::of(map, shard));
            let replicas = replicas(shard, leader);
            branches.push((Branch { id, label, colour, keys: vec![key], replicas, leader, reply }, event));
        }
    }
    let slowest = (0..branches.len()).max_by_key(|index| branches[*index].1);
    let branches: Vec<Branch> = branches.into_iter().map(|(branch, _)| branch).collect();
    let start = trace.hops.iter().filter(|hop| hop.label == REQUEST).find_map(|hop| handled_at(hop, trace));
    let fan_out = query.zip(start).map(|(query, start)| FanOut {
        coordinator: query.node,
        start,
        end: request.response.map_or(trace.end, |hop| hop.sent),
        slowest: slowest.filter(|_| branches.iter().all(|branch| branch.reply.is_some())),
    });
    let nodes = (0..).map(NodeId).take(session.scenario().nodes.len());
    let roles = nodes.filter_map(|node| Some((node, request.role(node, &branches, fan_out)?))).collect();
    Some(Route { branches, fan_out, roles })
}

fn replicas(shard: &Shard, leader: Option<NodeId>) -> Vec<NodeId> {
    leader.into_iter().chain(shard.members.iter().copied().filter(|node| Some(*node) != leader)).collect()
}

/// `None` if the hop hadn't been handled by the end of its request.
fn handled_at(hop: &Hop, trace: &RequestTrace) -> Option<Time> {
    if let Fate::Handled { at, .. } = hop.fate { Some(at).filter(|at| *at <= trace.end) } else { None }
}

struct Request<'a> {
    session: &'a Session,
    trace: &'a RequestTrace,
    /// The response that ended it, or else the first that was sent.
    response: Option<&'a Hop>,
    /// From the survey that held at the call.
    surveys: &'a [RecordedSurvey],
}

impl<'a> Request<'a> {
    /// `None` without sharding.
    fn of(session: &'a Session, trace: &'a RequestTrace) -> Option<Self> {
        let all = &session.cluster().activity().surveys;
        let first = all.partition_point(|survey| survey.at <= trace.operation.invoked).checked_sub(1)?;
        let is_response = |hop: &&Hop| hop.label == RESPONSE && !trace.is_redirect(hop);
        let response =
            trace.critical_hops().filter(is_response).last().or_else(|| trace.hops.iter().find(is_response));
        Some(Self { session, trace, response, surveys: &all[first..] })
    }

    fn surveys_until(&self, until: Time) -> &'a [RecordedSurvey] {
        &self.surveys[..self.surveys.partition_point(|survey| survey.at <= until).max(1)]
    }

    fn routing(&self, hop: &Hop) -> Option<Routing> {
        Routing::of_message(hop.label, self.session.about())
    }

    fn sent_by(&self, node: NodeId) -> impl Iterator<Item = &Hop> {
        self.trace.hops.iter().filter(move |hop| hop.from == Endpoint::from(node))
    }

    /// The event in which a query's last part arrived. `None` if the response was sent because of the deadline.
    fn completion(&self) -> Option<EventId> {
        let events = self.session.cluster().trace();
        let cause = events.get(self.response?.sent_event.index())?.cause;
        let is_deadline = matches!(events.get(cause.index())?.kind, EventKind::TimerFired { label, .. }
            if Routing::of_timer(label, self.session.about()) == Some(Routing::Deadline));
        (!is_deadline).then_some(cause)
    }

    /// The reply that a query's coordinator got in an event, and the time at which the shard sent it.
    fn reply(&self, coordinator: NodeId, event: EventId, has_failed: bool) -> (Reply, Time) {
        let at = self.session.cluster().trace()[event.index()].at;
        let is_reply = |hop: &&Hop| matches!(self.routing(hop), Some(Routing::PartDone | Routing::Batch));
        let hop = self.trace.hops.iter().find(|hop| hop.handled() == Some(event)).filter(is_reply);
        let from = hop.and_then(|hop| hop.from.node()).unwrap_or(coordinator);
        (Reply { from, at, has_failed }, hop.map_or(at, |hop| hop.sent))
    }

    /// If several replicas led meanwhile, this is the one that responded, or else the one that did the most for the request.
    fn leader(&self, surveys: &[RecordedSurvey], id: ShardId, responder: Option<NodeId>) -> Option<NodeId> {
        let services = surveys.iter().filter_map(|survey| {
            survey.shards.get(survey.map.shards.iter().position(|shard| shard.id == id)?)
        });
        let leaders = services.flat_map(|service| service.leaders.iter());
        leaders.max_by_key(|node| (Some(*node) == responder, self.sent_by(*node).count()))
    }

    fn role(&self, node: NodeId, branches: &[Branch], fan_out: Option<FanOut>) -> Option<Role> {
        let has_handled = |hop: &Hop| hop.to == Endpoint::from(node) && hop.handled().is_some();
        if self.sent_by(node).next().is_none() && !self.trace.hops.iter().any(has_handled) {
            return None;
        }
        let held = || branches.iter().filter(|branch| branch.replicas.contains(&node));
        if fan_out.is_some_and(|fan_out| fan_out.coordinator == node) {
            Some(Role::Coordinator)
        } else if held().any(|branch| branch.leader == Some(node) && branch.replicas.len() > 1) {
            Some(Role::Leader)
        } else if held().any(|branch| branch.leader.is_some_and(|leader| leader != node)) {
            Some(Role::Follower)
        } else if held().next().is_some() {
            Some(Role::Replica)
        } else if self.sent_by(node).any(|hop| self.trace.is_redirect(hop)) {
            Some(Role::Redirects)
        } else if self.sent_by(node).any(|hop| self.routing(hop) == Some(Routing::Bounce)) {
            Some(Role::Returns)
        } else {
            // The other nodes on the critical path had a part in a handover that the request waited for.
            let carried = |hop: &Hop| self.session.cluster().activity().carried_by(hop.message).next();
            let forwards = |hop: &Hop| self.routing(hop).is_some() && carried(hop).is_some();
            self.sent_by(node).any(forwards).then_some(Role::Forwards)
        }
    }
}
