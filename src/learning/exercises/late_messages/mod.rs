//! Plays a run in which the messages of a node's earlier attempt arrive during a later one.
//!
//! Random delays rarely expose a solution that counts an old reply: the reply has to arrive in the right
//! phase, the current request has to be lost, and a read has to avoid the one node that has the result. So
//! these runs follow a plan, and only its details are random:
//!
//! 1. One node, the coordinator, handles a request or moves a shard. Some messages are held back.
//! 2. A peer may update the key or compete for it, or the shard comes back. The coordinator may restart.
//! 3. The coordinator makes another attempt. One phase's messages are lost, and old replies arrive instead.
//! 4. Clients read while the coordinator can't reach the others, and again after all old messages arrive.

mod cases;
mod causes;
mod delays;
mod network;
pub(crate) mod returning_shard;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Home;
use netsplit_sim::time::Span;

use self::cases::{Aim, Case};
use self::network::{Network, Replies, Rule};
use crate::driver::{Driver, MAX_EVENTS};
use crate::search::{TAIL, call, move_command, pick};
use crate::{FaultKind, Search};

/// Long enough for three phases in the default cluster, but shorter than the usual timeout.
const ATTEMPT: Span = Span::from_ms(110);
/// Long enough for a solution to time out and try again.
const RETRY: Span = Span::from_ms(400);
/// Longer than a client waits by default.
const CLIENT_TIMEOUT: Span = Span::from_ms(1_050);
const PAUSE: Span = Span::from_ms(5);
/// The plan is cut short here, so that a correct solution with many background messages can still recover.
const MAX_PLAN_EVENTS: u64 = MAX_EVENTS / 4;

/// Whether the exercise's faults allow late messages between nodes.
pub(crate) fn applies(search: &Search, cluster: &Scenario) -> bool {
    search.faults.contains(&FaultKind::Reordering) && cluster.nodes.len() > 1
}

/// Plays the run with this number. Returns its steps in a form that can be shrunk and edited.
pub(crate) fn play(search: &Search, number: u32, driver: &mut Driver) -> Vec<Step> {
    let (nodes, keys) = (driver.scenario().nodes.len(), driver.scenario().keys);
    let mut plan = Plan::begin(search, number, driver);
    let (case, key) = (plan.case, plan.own_key());
    let later_key = if case.changes_key { Key((key.0 + 1) % keys) } else { key };
    if search.faults.contains(&FaultKind::Move) && plan.random.chance(0.85) {
        plan.move_twice(key, later_key);
    } else if case.is_forwarded {
        plan.forward_twice(key);
    } else if nodes > 2 && case.has_rival {
        plan.compete(later_key);
    } else {
        plan.request_twice(key, later_key);
    }
    plan.read(later_key);
    delays::without_holds(driver)
}

struct Plan<'a> {
    case: Case,
    search: &'a Search,
    driver: &'a mut Driver,
    random: Random,
    network: Network,
    coordinator: NodeId,
    peers: Vec<NodeId>,
}

impl<'a> Plan<'a> {
    fn begin(search: &'a Search, number: u32, driver: &'a mut Driver) -> Self {
        let random = stream(2, Purpose::Hunt, (number >> 16) as u16, number as u16);
        let nodes = driver.scenario().nodes.len() as u32;
        let coordinator = NodeId((number % nodes) as u16);
        let peers = (0..nodes as u16).map(NodeId).filter(|node| *node != coordinator).collect();
        let network = Network::new(coordinator, &search.faults, driver);
        let mut plan =
            Self { case: Case::of_run(number), search, driver, random, network, coordinator, peers };
        plan.wait(PAUSE);
        plan
    }

    /// With shards, the coordinator is this key's first owner.
    fn own_key(&self) -> Key {
        Key(u32::from(self.coordinator.0) % self.driver.scenario().keys)
    }

    fn request_twice(&mut self, key: Key, later_key: Key) {
        let (coordinator, peer) = (self.coordinator, pick(&mut self.random, &self.peers));
        // The chances that the earlier request is an update, that a peer updates, and that the later one
        // does.
        let [earlier, between, later] = match self.case.aim {
            Aim::MisleadRead => [0.3, 1.0, 0.0],
            Aim::MisleadUpdate => [0.7, 0.85, 1.0],
            Aim::ConfirmUpdate => [1.0, 0.15, 0.9],
        };
        self.hold_messages();
        let kind = self.operation(earlier);
        self.request(coordinator, kind, key);
        self.wait(ATTEMPT);
        let restarts = self.restarts();
        // If the request is left open, the later attempt is the solution's own retry.
        if !restarts && self.random.chance(0.6) {
            if self.random.chance(0.5) {
                self.network.rule = Rule::Deliver;
            }
            self.await_response(coordinator, CLIENT_TIMEOUT);
        }
        let substitution = self.substitution();
        self.network.rule = Rule::Isolate;
        if restarts {
            self.restart();
        }
        if self.random.chance(between) {
            self.update(peer, later_key);
        }
        if restarts {
            self.network.rule = Rule::Deliver;
            self.await_response(coordinator, CLIENT_TIMEOUT);
        }
        self.network.rule = substitution;
        let kind = self.operation(later);
        self.request(coordinator, kind, later_key);
        self.await_response(coordinator, RETRY);
    }

    /// Old acknowledgements make a primary confirm an update that the client's own node doesn't have.
    fn forward_twice(&mut self, key: Key) {
        let peer = pick(&mut self.random, &self.peers);
        self.network.rule = Rule::HoldReplies { all_from_phase: Some(0) };
        self.update(peer, key);
        self.network.rule = Rule::Deliver;
        if self.restarts() {
            self.restart();
        }
        self.await_response(peer, CLIENT_TIMEOUT);
        self.network.rule = Rule::Substitute { phase: 0, replies: Replies::Matching };
        self.update(peer, key);
        // Only this client is guaranteed to read that update.
        self.peers = vec![peer];
    }

    /// A rival interrupts the coordinator between its phases, so that the earlier attempt fails even though
    /// a peer acknowledges it. Otherwise that acknowledgement would prove a majority, however late it came.
    fn compete(&mut self, key: Key) {
        let (rival, kind) = (pick(&mut self.random, &self.peers), self.operation(1.0));
        (self.network.rival, self.network.rule) = (Some(rival), Rule::Compete);
        self.request(rival, kind, key);
        self.wait(PAUSE);
        self.request(self.coordinator, kind, key);
        self.wait_until(ATTEMPT, |plan| plan.network.is_holding_a_reply());
        self.network.rule = self.substitution();
        self.await_response(self.coordinator, RETRY);
        self.network.rival = None;
        // The rival's client may still be waiting, so another one has to read.
        self.peers.retain(|peer| *peer != rival);
    }

    fn move_twice(&mut self, key: Key, later_key: Key) {
        let coordinator = self.coordinator;
        let [first, other] = [(); 2].map(|()| pick(&mut self.random, &self.peers));
        self.update(coordinator, key);
        self.hold_messages();
        self.move_shard(key, first);
        self.network.rule = Rule::Deliver;
        if self.random.chance(0.7) {
            self.wait(RETRY);
        }
        self.update(first, later_key);
        if other != first {
            self.move_shard(later_key, other);
        }
        self.move_shard(later_key, coordinator);
        if self.restarts() {
            self.restart();
        }
        self.update(coordinator, later_key);
        // Otherwise the old messages arrive while the coordinator owns the shard again.
        if self.random.chance(0.8) {
            self.network.rule = self.substitution();
            let target = pick(&mut self.random, &[first, first, other]);
            self.move_shard(later_key, target);
        }
    }

    fn read(&mut self, key: Key) {
        let peer = pick(&mut self.random, &self.peers);
        self.network.rule = Rule::Isolate;
        for (node, patience) in [(peer, RETRY), (self.coordinator, PAUSE * 2)] {
            self.request(node, CallKind::Read, key);
            self.await_response(node, patience);
        }
        self.network.rule = Rule::Deliver;
        // The final reads come too late to see damage that background messages repair.
        if let Some(receiver) = self.network.release_all(self.driver) {
            self.wait(PAUSE * 5);
            self.request(receiver, CallKind::Read, key);
        }
        self.driver.advance(self.driver.now() + TAIL);
    }

    fn hold_messages(&mut self) {
        let phase = usize::from(self.case.aim == Aim::ConfirmUpdate);
        self.network.rule = match self.random.below(10) {
            0..2 => Rule::HoldRequests { phase },
            2..5 => Rule::HoldReplies { all_from_phase: Some(phase) },
            _ => Rule::HoldReplies { all_from_phase: None },
        };
    }

    fn substitution(&mut self) -> Rule {
        self.network.substitution(self.case.aim == Aim::ConfirmUpdate, &mut self.random)
    }

    fn restarts(&self) -> bool {
        self.case.restarts && self.search.faults.contains(&FaultKind::Crash)
    }

    fn restart(&mut self) {
        for action in [Action::CrashUnsynced, Action::Restart] {
            self.act(StepAction::Do(action(self.coordinator)));
            self.wait(PAUSE);
        }
    }

    fn operation(&mut self, chance_of_update: f64) -> CallKind {
        let updates: Vec<CallKind> =
            self.search.operations.iter().copied().filter(|kind| *kind != CallKind::Read).collect();
        if !updates.is_empty() && self.random.chance(chance_of_update) {
            pick(&mut self.random, &updates)
        } else {
            CallKind::Read
        }
    }

    fn update(&mut self, node: NodeId, key: Key) {
        let kind = self.operation(1.0);
        self.request(node, kind, key);
        self.await_response(node, RETRY);
    }

    /// Does nothing if the node's client is still waiting for a response.
    fn request(&mut self, node: NodeId, kind: CallKind, key: Key) {
        let call = call(kind, key, pick(&mut self.random, &self.search.amounts));
        if self.is_idle(node) {
            self.act(StepAction::Do(Action::Operate(self.client_at(node), call)));
        }
    }

    /// Only the solution knows which node owns the shard, so all nodes but the new owner are asked.
    fn move_shard(&mut self, key: Key, to: NodeId) {
        let nodes = self.driver.scenario().nodes.len();
        for node in (0..nodes as u16).map(NodeId).filter(|node| *node != to) {
            let command = move_command(key.0 as usize % nodes.min(3));
            self.act(StepAction::Command { node, command, target: Some(to) });
        }
        self.wait(ATTEMPT);
    }

    fn client_at(&self, node: NodeId) -> ClientId {
        let clients = &self.driver.scenario().clients;
        let index = clients.iter().position(|client| client.home == Home::Node(node));
        ClientId(index.unwrap_or(node.index() % clients.len()) as u16)
    }

    fn is_idle(&self, node: NodeId) -> bool {
        let (client, history) = (self.client_at(node), self.driver.cluster().history());
        history.operations.iter().all(|one| one.client != client || one.returned.is_some())
    }

    fn is_cut_short(&self) -> bool {
        self.driver.cluster().totals().events >= MAX_PLAN_EVENTS
    }

    fn act(&mut self, action: StepAction) {
        if !self.is_cut_short() {
            self.driver.act(action);
            self.network.intercept(self.driver, &mut self.random);
        }
    }

    fn await_response(&mut self, node: NodeId, at_most: Span) {
        self.wait_until(at_most, |plan| plan.is_idle(node));
        self.wait(PAUSE);
    }

    fn wait(&mut self, span: Span) {
        self.wait_until(span, |_| false);
    }

    fn wait_until(&mut self, at_most: Span, is_done: impl Fn(&Self) -> bool) {
        let limit = self.driver.now() + at_most;
        while !is_done(self) && !self.is_cut_short() && self.driver.next_instant(limit).is_some() {
            self.network.intercept(self.driver, &mut self.random);
        }
    }
}
