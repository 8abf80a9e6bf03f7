//! Carries a client's health check along the path that a request would take.
//!
//! A backup or a quorum's coordinator may have no heartbeats, so it can't know by itself whether it reaches the nodes that it
//! needs. The check finds out with real messages. As with a request, the last node responds to the client directly.

use std::rc::Rc;

use super::Cluster;
use super::messages::Payload;
use crate::client::failover::Attempt;
use crate::ids::{ClientId, Endpoint, EventId, NodeId, OpId};
use crate::protocol::{HealthCheck, Label, Readiness};
use crate::sharding::ShardMap;
use crate::time::Time;
use crate::trace::{REQUEST, RESPONSE};

const HEALTH_CHECK: Label = Label::plain(REQUEST, 16);
const HEALTH_RESPONSE: Label = Label { kind: RESPONSE, ..HEALTH_CHECK };

#[derive(Clone, Copy, Hash)]
pub(super) struct Check {
    number: u32,
    client: ClientId,
    attempt: Attempt,
    /// How many nodes have passed it on.
    hops: u16,
}

#[derive(Clone, Hash)]
pub(super) enum CheckMessage {
    Ask,
    /// The first node confirms that it is running. Its shard map, if that is newer, tells the client which keys fail together.
    Received(Option<Rc<ShardMap>>),
    Redirect(NodeId),
    Ping,
    Pong,
    Passed,
}

/// A check whose node is waiting for responses to its pings.
#[derive(Clone)]
struct Pending {
    number: u32,
    question: HealthCheck,
    expires: Time,
}

#[derive(Clone, Default)]
pub(super) struct HealthChecks {
    started: u32,
    pending: Vec<Pending>,
}

impl Cluster {
    pub(super) fn start_check(&mut self, cause: EventId, client: ClientId, attempt: Attempt) {
        self.state.health_checks.started += 1;
        let check = Check { number: self.state.health_checks.started, client, attempt, hops: 0 };
        self.send_check(cause, client.into(), attempt.node.into(), check, CheckMessage::Ask);
    }

    fn send_check(
        &mut self,
        cause: EventId,
        from: Endpoint,
        to: Endpoint,
        check: Check,
        message: CheckMessage,
    ) {
        let label = match &message {
            CheckMessage::Ask | CheckMessage::Ping => HEALTH_CHECK,
            CheckMessage::Received(Some(map)) => Label { bytes: map.bytes(), ..HEALTH_RESPONSE },
            _ => HEALTH_RESPONSE,
        };
        if to.node().is_none_or(|node| !self.state.is_absent(node)) {
            self.send(cause, from, to, label, Payload::Check(Box::new((check, message))));
        }
    }

    pub(super) fn receive_check(
        &mut self,
        cause: EventId,
        from: Endpoint,
        to: Endpoint,
        (check, message): (Check, CheckMessage),
    ) {
        match (message, to.node(), from.node()) {
            (CheckMessage::Ask, Some(node), forwarded_by) => {
                self.ask_replica(cause, node, forwarded_by, check);
            }
            (CheckMessage::Ping, ..) => self.send_check(cause, to, from, check, CheckMessage::Pong),
            (CheckMessage::Pong, Some(node), Some(peer)) => self.count_pong(cause, node, peer, check),
            (CheckMessage::Redirect(node), ..) => {
                self.send_check(cause, to, node.into(), check, CheckMessage::Ask);
            }
            (CheckMessage::Received(Some(map)), ..) => self.refresh_map(check.client, map),
            (CheckMessage::Passed, ..) => self.check_passed(check.client, check.attempt),
            _ => {}
        }
    }

    fn ask_replica(&mut self, cause: EventId, node: NodeId, forwarded_by: Option<NodeId>, check: Check) {
        let (client, call) = (&self.state.clients[check.client.index()], check.attempt.call);
        let level = client.setup.request(OpId(0), check.client, call).level;
        let (now, expires) = (self.state.now, check.attempt.sent + client.setup.timeout);
        let newer_map =
            self.state.replicas.shard_map(node).filter(|map| client.routing.is_newer(map)).cloned();
        let question = HealthCheck { forwarded_by, ..HealthCheck::new(node, call, level) };
        let readiness = self.state.replicas.readiness(node, &question);
        // Two nodes may each believe that the other one leads.
        let is_looping = usize::from(check.hops) > self.state.nodes.len() + 1;
        let mut send = |to: Endpoint, message| {
            self.send_check(cause, node.into(), to, Check { hops: check.hops + 1, ..check }, message);
        };
        if check.hops == 0 && (readiness != Readiness::Serves || newer_map.is_some()) {
            send(check.client.into(), CheckMessage::Received(newer_map));
        }
        match readiness {
            Readiness::Serves => send(check.client.into(), CheckMessage::Passed),
            Readiness::Forwards(next) if !is_looping => send(next.into(), CheckMessage::Ask),
            Readiness::Redirects(next) if !is_looping => {
                send(check.client.into(), CheckMessage::Redirect(next));
            }
            Readiness::Awaits(peers) => {
                peers.without(node).iter().for_each(|peer| send(peer.into(), CheckMessage::Ping));
                let pending = &mut self.state.health_checks.pending;
                pending.retain(|other| other.expires >= now);
                pending.push(Pending { number: check.number, question, expires });
            }
            _ => {}
        }
    }

    fn count_pong(&mut self, cause: EventId, node: NodeId, peer: NodeId, check: Check) {
        let pending = &mut self.state.health_checks.pending;
        let Some(index) = pending.iter().rposition(|other| other.number == check.number) else { return };
        pending[index].question.reached.insert(peer);
        if self.state.replicas.readiness(node, &pending[index].question) == Readiness::Serves {
            pending.remove(index);
            self.send_check(cause, node.into(), check.client.into(), check, CheckMessage::Passed);
        }
    }
}
