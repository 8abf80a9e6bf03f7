//! Holds, loses and releases the messages between the coordinator and the other nodes.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{MessageId, NodeId};
use netsplit_sim::random::Random;
use netsplit_sim::trace::{Event, EventKind};

use super::causes::{Request, last_request};
use crate::FaultKind;
use crate::driver::Driver;
use crate::search::pick;

#[derive(Clone, Copy)]
pub(super) enum Rule {
    Deliver,
    /// Holds the messages to the slow peer, from this phase on.
    HoldRequests {
        phase: usize,
    },
    /// Holds the slow peer's messages. Holding all other replies too makes the attempt time out.
    HoldReplies {
        all_from_phase: Option<usize>,
    },
    /// Lets the rival's first phase reach the coordinator, and holds the replies to the coordinator's second.
    Compete,
    /// Loses every message. A partition would also lose those that are being held.
    Isolate,
    /// Loses the requests of this phase, and releases old replies in their place.
    Substitute {
        phase: usize,
        replies: Replies,
    },
    /// Holds the first message of each kind to and from this peer, so that only retries arrive in time.
    HoldFirstOfEachKind {
        peer: NodeId,
    },
    /// Delivers the first few kinds of message from this peer, and holds all others.
    HoldFrom {
        peer: NodeId,
        after_kinds: usize,
    },
    /// Delivers the first few kinds of message to this peer, and loses all others.
    LoseTo {
        peer: NodeId,
        after_kinds: usize,
    },
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Replies {
    /// The replies to the same kind of request in the same phase.
    Matching,
    /// One node's matching replies, which leaves the others for a further attempt.
    OneSender,
    /// The replies of any phase, which a solution may mistake for each other.
    All,
}

#[derive(Clone, Copy)]
struct Message {
    id: MessageId,
    from: NodeId,
    to: NodeId,
    label: u8,
    /// The request that it is, or that it replies to.
    request: Option<Request>,
    /// The same from the rival's point of view.
    rival_request: Option<Request>,
}

pub(super) struct Network {
    pub(super) rule: Rule,
    /// A node whose messages are lost, except as [`Rule::Compete`] allows.
    pub(super) rival: Option<NodeId>,
    coordinator: NodeId,
    may_lose: bool,
    /// One of the first nodes that the coordinator sends to.
    slow_peer: Option<NodeId>,
    held: Vec<Message>,
    /// The sender and the label of each kind of message that the current move's rule has seen, in order.
    kinds: Vec<(NodeId, u8)>,
    /// The number of events that have been examined.
    seen: usize,
}

impl Network {
    pub(super) fn new(coordinator: NodeId, faults: &[FaultKind], driver: &Driver) -> Self {
        Self {
            rule: Rule::Deliver,
            rival: None,
            coordinator,
            may_lose: faults.contains(&FaultKind::Loss),
            slow_peer: None,
            held: Vec::new(),
            kinds: Vec::new(),
            seen: driver.cluster().trace().len(),
        }
    }

    pub(super) fn begin_move(&mut self, rule: Rule) {
        self.rule = rule;
        self.kinds.clear();
    }

    pub(super) fn kinds_seen(&self) -> usize {
        self.kinds.len()
    }

    /// Records the message's kind, and returns the number of kinds that appeared before it.
    fn record_kind(&mut self, message: Message) -> usize {
        let kind = (message.from, message.label);
        self.kinds.iter().position(|known| *known == kind).unwrap_or_else(|| {
            self.kinds.push(kind);
            self.kinds.len() - 1
        })
    }

    pub(super) fn is_holding_a_reply(&self) -> bool {
        self.held_phases().next().is_some()
    }

    fn held_phases(&self) -> impl Iterator<Item = usize> {
        let replies = self.held.iter().filter(|message| message.to == self.coordinator);
        replies.filter_map(|message| Some(message.request?.phase))
    }

    /// The rule for the later attempt. It aims at a phase for which a reply is being held.
    pub(super) fn substitution(&self, prefers_later_phase: bool, random: &mut Random) -> Rule {
        let (preferred, others): (Vec<usize>, _) =
            self.held_phases().partition(|phase| (*phase > 0) == prefers_later_phase);
        let phases = if preferred.is_empty() { others } else { preferred };
        if phases.is_empty() {
            return Rule::Deliver;
        }
        let replies = pick(random, &[Replies::Matching, Replies::OneSender, Replies::All]);
        Rule::Substitute { phase: pick(random, &phases), replies }
    }

    /// Applies the rule to the new messages. Call it at every instant that has events.
    pub(super) fn intercept(&mut self, driver: &mut Driver, random: &mut Random) {
        let (sent, coordinator) = (self.new_messages(driver), self.coordinator);
        if self.slow_peer.is_none() && !matches!(self.rule, Rule::Deliver) {
            let peers: Vec<NodeId> = sent.iter().map(|one| one.to).filter(|to| *to != coordinator).collect();
            self.slow_peer = (!peers.is_empty()).then(|| pick(random, &peers));
        }
        let mut replaced = None;
        for message in sent {
            let own_phase = message.request.map(|request| request.phase);
            let has_reached = |phase| own_phase >= Some(phase);
            let involves = |node| [message.from, message.to].contains(&node);
            match self.rule {
                rule if self.rival.is_some_and(involves) => {
                    let is_first_phase = message.rival_request.is_some_and(|request| request.phase == 0);
                    if !(matches!(rule, Rule::Compete) && is_first_phase && involves(coordinator)) {
                        self.lose(driver, message);
                    }
                }
                Rule::Compete if message.to == coordinator && has_reached(1) => self.hold(driver, message),
                Rule::HoldRequests { phase } if Some(message.to) == self.slow_peer && has_reached(phase) => {
                    self.hold(driver, message);
                }
                Rule::HoldReplies { all_from_phase }
                    if Some(message.from) == self.slow_peer
                        || (message.to == coordinator && all_from_phase.is_some_and(has_reached)) =>
                {
                    self.hold(driver, message);
                }
                Rule::Isolate => self.lose(driver, message),
                Rule::Substitute { phase, replies }
                    if message.from == coordinator && own_phase == Some(phase) =>
                {
                    self.lose(driver, message);
                    if replaced != message.request {
                        replaced = message.request;
                        self.release_replies(driver, replaced, replies);
                    }
                }
                Rule::HoldFirstOfEachKind { peer } if involves(peer) => {
                    let known = self.kinds_seen();
                    if self.record_kind(message) == known {
                        self.hold(driver, message);
                    }
                }
                Rule::HoldFrom { peer, after_kinds } if message.from == peer => {
                    let earlier_kinds = self.record_kind(message);
                    if earlier_kinds >= after_kinds {
                        self.hold(driver, message);
                    }
                }
                Rule::LoseTo { peer, after_kinds } if message.to == peer => {
                    let earlier_kinds = self.record_kind(message);
                    if earlier_kinds >= after_kinds {
                        self.lose(driver, message);
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns the receiver of the oldest message, if any was still being held.
    pub(super) fn release_all(&mut self, driver: &mut Driver) -> Option<NodeId> {
        let receiver = self.held.first()?.to;
        self.release(driver, |_| true);
        Some(receiver)
    }

    fn new_messages(&mut self, driver: &Driver) -> Vec<Message> {
        let (trace, coordinator, rival) = (driver.cluster().trace(), self.coordinator, self.rival);
        let message = |event: &Event| {
            let EventKind::Sent { message: id, from, to, label } = event.kind else { return None };
            let (from, to) = (from.node()?, to.node()?);
            [from, to].into_iter().any(|end| end == coordinator || Some(end) == rival).then(|| Message {
                id,
                from,
                to,
                label,
                request: last_request(trace, event, coordinator),
                rival_request: rival.and_then(|rival| last_request(trace, event, rival)),
            })
        };
        trace.since(std::mem::replace(&mut self.seen, trace.len())).iter().filter_map(message).collect()
    }

    fn hold(&mut self, driver: &mut Driver, message: Message) {
        driver.act(StepAction::Do(Action::HoldMessage(message.id)));
        self.held.push(message);
    }

    /// In an exercise without loss, the message is held until the end of the plan.
    fn lose(&mut self, driver: &mut Driver, message: Message) {
        if self.may_lose {
            driver.act(StepAction::Do(Action::DropMessage(message.id)));
        } else {
            self.hold(driver, Message { request: None, ..message });
        }
    }

    fn release_replies(&mut self, driver: &mut Driver, request: Option<Request>, replies: Replies) {
        let (coordinator, mut sender) = (self.coordinator, None);
        self.release(driver, |old| match replies {
            _ if old.to != coordinator => false,
            Replies::Matching => old.request == request,
            Replies::OneSender => old.request == request && *sender.get_or_insert(old.from) == old.from,
            Replies::All => old.request.is_some(),
        });
    }

    fn release(&mut self, driver: &mut Driver, is_chosen: impl FnMut(&mut Message) -> bool) {
        for message in self.held.extract_if(.., is_chosen) {
            driver.act(StepAction::Do(Action::ReleaseMessage(message.id)));
        }
    }
}
