//! Reads from a request's trace why the request failed, or why it has to wait.

use netsplit_scenario::metrics::meters::{DEADLINE, Request};
use netsplit_scenario::request_trace::{Fate, Hop, RequestTrace};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::protocol::{Needs, Reason};
use netsplit_sim::setup::Failover;
use netsplit_sim::time::Time;
use netsplit_sim::trace::DropCause;

use super::cause::{Cause, Mishap, Shortfall, merged};
use super::fault::Fault;
use super::faults::Faults;
use super::{Wait, texts};
use crate::state::run::Run;

/// How much a trace says about the cause, from the most to the least.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Evidence {
    /// One of the request's own messages was lost or held up.
    #[default]
    Own,
    /// Only other messages of the node that held the request were lost, such as heartbeats. That may be a coincidence.
    Nearby,
    /// No message was lost, so the trace only shows where the request ended.
    Place,
}

#[derive(Debug, Default)]
pub(crate) struct Obstacle {
    pub(crate) evidence: Evidence,
    pub(crate) fault: Option<Fault>,
    /// The first is the main one.
    pub(crate) causes: Vec<Cause>,
    /// The node where the request is stuck, and a description of its state.
    pub(crate) stuck: Option<(NodeId, String)>,
    /// The links on which the request's own messages were lost.
    pub(crate) waits: Vec<Wait>,
}

/// A lost message.
#[derive(Clone, Copy)]
struct Dropped {
    from: Endpoint,
    to: Endpoint,
    why: DropCause,
}

pub(crate) fn is_unserved(request: &Operation, now: Time) -> bool {
    Request::of(request).is_unserved_at(now)
}

/// Whether a pending request has lost a message, and has none left that could bring it further.
pub(crate) fn is_stalled(trace: &RequestTrace) -> bool {
    trace.hops.iter().any(|hop| matches!(hop.fate, Fate::Lost { .. }))
        && trace.hops.iter().all(|hop| matches!(hop.fate, Fate::Lost { .. } | Fate::Handled { .. }))
}

/// Whether a message goes back to the node that holds the request, so that its receiver is the one that waits.
fn is_for_holder(trace: &RequestTrace, to: Endpoint) -> bool {
    trace.stop.as_ref().is_some_and(|stop| stop.place == to) && trace.hops.iter().any(|hop| hop.from == to)
}

impl Run {
    /// `None` if the request has no trace, or if it was merely slow.
    pub(crate) fn obstacle(&self, op: OpId) -> Option<Obstacle> {
        let trace = self.request_trace(op)?;
        let faults = Faults::during(self, trace.operation.invoked, trace.end);
        self.queued(&trace, &faults)
            .or_else(|| self.crashed(&trace, &faults))
            .or_else(|| self.lost_own(&trace, &faults))
            .or_else(|| self.out_of_time(&trace))
            .or_else(|| self.lost_nearby(&trace, &faults))
            .or_else(|| self.ended_at(&trace))
            .map(|obstacle| {
                match self.stranded(&trace, &obstacle).or_else(|| self.missing_quorum(&trace, &obstacle)) {
                    Some(causes) => Obstacle { causes, evidence: Evidence::Own, ..obstacle },
                    None => self.with_home(&trace, obstacle),
                }
            })
    }

    /// The part of a request's cause that is still true at the playhead.
    pub(crate) fn still_true(&self, mut cause: Cause) -> Option<Cause> {
        let remains = match &mut cause {
            Cause::Down(nodes) => {
                nodes.retain(|node| self.status_of((*node).into()) == Status::Down);
                !nodes.is_empty()
            }
            Cause::Unreachable { from, to, role } => {
                to.retain(|to| {
                    !self.is_connected(from[0], *to) && self.is_present(from[0]) && self.is_present(*to)
                });
                role.take_if(|_| self.leader().is_some_and(|leader| *to != [leader.into()]));
                !to.is_empty()
            }
            Cause::ResponsesLost([from, to]) => !self.carries(*from, *to),
            Cause::Fault(fault) => fault.to > self.session.now(),
            _ => true,
        };
        remains.then_some(cause)
    }

    /// Adds the fault that has driven a client from its own node to one that it can't reach either.
    fn with_home(&self, trace: &RequestTrace, mut obstacle: Obstacle) -> Obstacle {
        let client = &self.frame.clients[trace.operation.client.index()];
        let has_left = trace
            .operation
            .node
            .is_some_and(|node| node != client.home && !self.reaches(client.id.into(), node.into()));
        if has_left && obstacle.fault.is_some() {
            obstacle.causes = merged(
                obstacle
                    .causes
                    .into_iter()
                    .chain(Faults::now(self).on_links([[client.id.into(), client.home.into()]])),
            );
        }
        obstacle
    }

    /// A request shows only the node that its client tried last. The client goes unserved because of the faults at all the others too.
    fn stranded(&self, trace: &RequestTrace, obstacle: &Obstacle) -> Option<Vec<Cause>> {
        obstacle.fault.as_ref().filter(|fault| fault.to > self.session.now())?;
        let (id, mut nodes) = (trace.operation.client, self.members());
        nodes.retain(|node| !self.is_joining(*node));
        let may_switch =
            nodes.len() > 1 && self.session.setup().clients[id.index()].failover != Failover::Off;
        let links = nodes.into_iter().map(|node| [id.into(), node.into()]);
        (may_switch && !links.clone().any(|[client, node]| self.reaches(client, node))).then(|| {
            [Cause::Stranded(vec![id.into()])].into_iter().chain(Faults::now(self).on_links(links)).collect()
        })
    }

    /// The rule and the faults that break it, if the request is stuck at a node that reaches too few others. A single crash or
    /// cut is clearer without the rule.
    fn missing_quorum(&self, trace: &RequestTrace, obstacle: &Obstacle) -> Option<Vec<Cause>> {
        let node = trace.stop.as_ref()?.place.node()?;
        let nodes: Vec<_> = self.voters().into_iter().map(|id| &self.frame.nodes[id.index()]).collect();
        let fault = obstacle.fault.as_ref().filter(|fault| fault.to > self.session.now())?;
        let is_among_nodes = fault.place?.iter().all(|end| end.node().is_some());
        // Otherwise the quorum is counted among only some of the nodes.
        let all_count = !self.session.is_sharded()
            && nodes.iter().all(|one| {
                one.replica.non_members.iter().all(|other| self.is_joining(*other))
                    && one.replica.foreign_keys.is_empty()
            });
        // The contract has the strictest level of any client, which needn't be this one's.
        let has_own_levels = self
            .session
            .scenario()
            .clients
            .iter()
            .any(|one| [one.read_level, one.write_level] != [Default::default(); 2]);
        let mut scopes = self.session.profile().quorum_scopes.iter();
        let all_count = all_count && !has_own_levels && scopes.all(|id| self.parameter(node, id) == Some(0));
        let (contract, is_read) = (self.session.contract(), trace.operation.call.kind() == CallKind::Read);
        let Needs::Any(needed) = (if is_read { contract.reads } else { contract.writes }) else {
            return None;
        };
        let (needed, side, own) = (needed.into(), self.sides.of_node(node), Endpoint::from(node));
        let voters = || nodes.iter().map(|one| one.id);
        let on_side: Vec<NodeId> = voters().filter(|one| self.sides.of_node(*one) == side).collect();
        let running = on_side.iter().copied().filter(|one| self.reaches((*one).into(), (*one).into()));
        let running: Vec<NodeId> = running.collect();
        let is_partition = side.is_some() && running.len() < needed && needed <= nodes.len() / 2 + 1;
        // A follower needs only its leader.
        let asks_all = self.leader_word().is_none() || self.frame.nodes[node.index()].replica.leads;
        let reached = if is_partition {
            running
        } else {
            voters().filter(|one| self.reaches(own, (*one).into())).collect()
        };
        let is_short = reached.len() < needed && reached.contains(&node);
        if !(is_among_nodes
            && all_count
            && is_short
            && (is_partition || asks_all && reached.len() + 1 < nodes.len()))
        {
            return None;
        }
        let faults = Faults::now(self).on_links(if is_partition {
            on_side.iter().map(|one| [(*one).into(); 2]).collect::<Vec<_>>()
        } else {
            voters().map(|one| [own, one.into()]).collect()
        });
        let rule = Shortfall { groups: vec![(node, reached)], is_partition, needed, voters: nodes.len() };
        Some([Cause::Shortfall(rule)].into_iter().chain(faults).collect())
    }

    fn needed_hops<'a>(&self, trace: &'a RequestTrace) -> impl Iterator<Item = &'a Hop> {
        trace
            .hops
            .iter()
            .filter(|hop| !self.is_bystander(trace, hop.from) && !self.is_bystander(trace, hop.to))
    }

    /// One of its messages spent much of the request's time at a node that was paused or busy.
    fn queued(&self, trace: &RequestTrace, faults: &Faults<'_>) -> Option<Obstacle> {
        let wait = |hop: &Hop| match hop.fate {
            Fate::Queued { arrived } => trace.end.0.saturating_sub(arrived.0),
            Fate::Handled { arrived, at, .. } => at.min(trace.end).0.saturating_sub(arrived.0),
            Fate::InFlight | Fate::Lost { .. } => 0,
        };
        let hop = self.needed_hops(trace).max_by_key(|hop| wait(hop))?;
        let node = hop.to.node().filter(|_| 4 * wait(hop) > trace.latency().0)?;
        let queue = self.frame.nodes.get(node.index())?.queue;
        let (fault, cause) = match faults.stopped(hop.to) {
            // The request would still have been in time after this pause.
            Some(fault) if fault.to < trace.end && 2 * wait(hop) < trace.latency().0.min(2 * DEADLINE.0) => {
                return None;
            }
            Some(fault) => (Some(fault.clone()), Cause::Fault(fault)),
            // Any request that is refused immediately has spent most of its time at a node.
            None if queue <= 1 && 4 * wait(hop) < DEADLINE.0 => return None,
            // A lost message explains more than a short queue does.
            None if queue <= 1 && trace.stop.as_ref().is_some_and(|stop| !stop.lost.is_empty()) => {
                return None;
            }
            None => (
                // Retries can keep a node overloaded long after the fault that started it.
                faults.slowness(hop.to).filter(|fault| fault.to > self.session.now()),
                mishap(trace, hop.to, if queue > 1 { Mishap::Overloaded } else { Mishap::Slow }),
            ),
        };
        let stuck = Some((node, texts::KEEPS_IT_QUEUED.to_owned()));
        Some(Obstacle { fault, causes: vec![cause], stuck, ..Obstacle::default() })
    }

    fn crashed(&self, trace: &RequestTrace, faults: &Faults<'_>) -> Option<Obstacle> {
        let node = trace.stop.as_ref().filter(|stop| stop.crashed.is_some())?.place.node()?;
        Some(Obstacle {
            fault: faults.stopped(node.into()),
            causes: vec![Cause::Down(vec![node])],
            stuck: Some((node, texts::CRASHES_WITH_IT.to_owned())),
            ..Obstacle::default()
        })
    }

    fn lost_own(&self, trace: &RequestTrace, faults: &Faults<'_>) -> Option<Obstacle> {
        let lost = self.needed_hops(trace).filter_map(|hop| match hop.fate {
            Fate::Lost { at, why } if at <= trace.end => Some(Dropped { from: hop.from, to: hop.to, why }),
            _ => None,
        });
        let (lost, place): (Vec<Dropped>, _) = (lost.collect(), trace.stop.as_ref().map(|stop| stop.place));
        // After a lost response, the request needed nothing else.
        let main = *lost.iter().min_by_key(|one| (one.to.client().is_none(), Some(one.from) != place))?;
        let (obstacle, peers) = self.lost(trace, faults, main, &lost);
        let stuck = match (main.from.node(), main.to.node()) {
            (Some(_), Some(node)) if main.why != DropCause::NodeDown && is_for_holder(trace, main.to) => {
                Some((node, texts::waits_for(self.place_name(main.from))))
            }
            (Some(node), Some(_)) => Some((node, texts::waits_for(self.place_names(&peers)))),
            (Some(node), None) => Some((node, texts::RESPONSE_IS_LOST.to_owned())),
            (None, node) => node.map(|node| (node, texts::DOESNT_GET_IT.to_owned())),
        };
        let ends = peers.into_iter().map(Endpoint::from).chain(main.to.client().map(Endpoint::from));
        let waits = ends.map(|to| Wait { op: trace.operation.id, link: [main.from, to] }).collect();
        Some(Obstacle { stuck, waits, ..obstacle })
    }

    /// The client gave up while a message of the request was in flight, and one had been for nearly all of the time.
    fn out_of_time(&self, trace: &RequestTrace) -> Option<Obstacle> {
        let request =
            Some(trace.operation).filter(|one| one.outcome == Outcome::Unknown(Reason::ClientTimeout))?;
        let (mut covered, mut travelled) = (request.invoked, 0);
        for hop in self.needed_hops(trace).filter(|hop| hop.sent <= trace.end) {
            let arrived = match hop.fate {
                Fate::InFlight => trace.end,
                Fate::Lost { at, .. } => at.min(trace.end),
                Fate::Queued { arrived } | Fate::Handled { arrived, .. } => arrived.min(trace.end),
            };
            travelled += arrived.0.saturating_sub(covered.max(hop.sent).0);
            covered = covered.max(arrived);
        }
        let timeout = self.session.setup().clients[request.client.index()].timeout;
        (covered == trace.end && 10 * travelled >= 9 * trace.latency().0).then(|| Obstacle {
            causes: vec![mishap(trace, request.client.into(), Mishap::OutOfTime(timeout))],
            ..Obstacle::default()
        })
    }

    fn lost_nearby(&self, trace: &RequestTrace, faults: &Faults<'_>) -> Option<Obstacle> {
        let node = trace.stop.as_ref()?.place.node()?;
        let from = Endpoint::from(node);
        let lost = trace.recent_losses(self.session.cluster()).into_iter().filter_map(|loss| {
            let to = if loss.from == from { loss.to } else { loss.from };
            let counts = loss.why == DropCause::Cut || loss.why == DropCause::NodeDown && loss.from == from;
            (counts && !self.is_bystander(trace, to)).then_some(Dropped { from, to, why: loss.why })
        });
        let lost: Vec<Dropped> = lost.collect();
        let (obstacle, peers) = self.lost(trace, faults, *lost.iter().min_by_key(|one| one.to)?, &lost);
        let stuck = Some((
            node,
            texts::is_cut_off_from(self.lost_contact(&[node], &peers), self.place_names(&peers)),
        ));
        // The fault may have ended before the request began.
        obstacle.fault.is_some().then_some(Obstacle { evidence: Evidence::Nearby, stuck, ..obstacle })
    }

    /// Describes a lost message, and then the others that its sender lost. Also returns the nodes that didn't get a message for
    /// the same reason.
    fn lost(
        &self,
        trace: &RequestTrace,
        faults: &Faults<'_>,
        main: Dropped,
        all: &[Dropped],
    ) -> (Obstacle, Vec<NodeId>) {
        let Dropped { from, to, why } = main;
        let siblings =
            all.iter().filter(|one| one.from == from && to.node().is_some() && one.to.node().is_some());
        let peers = |why: DropCause| {
            let mut peers: Vec<NodeId> =
                siblings.clone().filter(|one| one.why == why).filter_map(|one| one.to.node()).collect();
            peers.put_in_order();
            peers.dedup();
            peers
        };
        let leader = self.leader_at(trace.operation.invoked);
        let cause = |&Dropped { to, why, .. }: &Dropped| match (why, peers(why)) {
            (DropCause::NodeDown, peers) => Cause::Down(peers),
            (DropCause::Cut, peers) if peers.is_empty() || is_for_holder(trace, to) => {
                Cause::ResponsesLost([from, to])
            }
            (DropCause::Cut, peers) => Cause::Unreachable {
                from: vec![from],
                role: self.leader_word().filter(|_| leader.is_some_and(|leader| peers == [leader])),
                to: peers.into_iter().map(Endpoint::from).collect(),
            },
            (DropCause::Busy, _) => mishap(trace, to, Mishap::Overloaded),
            (DropCause::Loss, _) => mishap(trace, to, Mishap::RandomLoss),
            (DropCause::Hand, _) => mishap(trace, to, Mishap::Dropped),
        };
        let fault = match why {
            DropCause::NodeDown => faults.stopped(to),
            DropCause::Cut => faults.cut(from, to),
            DropCause::Loss => faults.message_loss(),
            DropCause::Busy | DropCause::Hand => None,
        };
        let others = siblings.clone().filter(|one| one.why != why);
        let causes = merged([&main].into_iter().chain(others).map(cause));
        (Obstacle { fault, causes, ..Obstacle::default() }, peers(why))
    }

    fn ended_at(&self, trace: &RequestTrace) -> Option<Obstacle> {
        let place = trace.stop.as_ref()?.place;
        let (how, what) = match trace.operation.outcome {
            Outcome::Refused(why) if place.node().is_none() => (Mishap::Error(why), ""),
            _ if place.node().is_none() => return None,
            Outcome::Refused(why) | Outcome::Unknown(why) if !why.is_timeout() => {
                (Mishap::Error(why), texts::RESPONDS_WITH_ERROR)
            }
            _ => (Mishap::Stalled, texts::HOLDS_IT),
        };
        let (causes, stuck) =
            (vec![mishap(trace, place, how)], place.node().map(|node| (node, what.to_owned())));
        Some(Obstacle { evidence: Evidence::Place, causes, stuck, ..Obstacle::default() })
    }
}

fn mishap(trace: &RequestTrace, place: Endpoint, mishap: Mishap) -> Cause {
    Cause::Request { op: trace.operation.id, place, mishap }
}
