//! Applies an [`Action`] to a running cluster.

use std::rc::Rc;

use super::Cluster;
use super::messages::{Flight, Stage};
use crate::action::Action;
use crate::collections::sorting::InOrder;
use crate::ids::{Endpoint, EventId, MessageId, NodeId, SiteId};
use crate::node::{Clock, Node, Work};
use crate::observe::activity::ActivityKind;
use crate::observe::lost_writes::LossKind;
use crate::protocol::Configuration;
use crate::protocol::Effects;
use crate::queue::Due;
use crate::replicas::Task;
use crate::sites::{SiteAction, links_after_move};
use crate::time::Span;
use crate::trace::{DropCause, EventKind};

impl Cluster {
    /// Applies an action at the current time. The caller must already have handled every event of this
    /// instant.
    pub fn act(&mut self, action: &Action) {
        let index = self.state.actions;
        self.state.actions += 1;
        let cause = self.record(EventId::NONE, EventKind::Acted { index });
        if !self.has_effect(action) {
            self.idle.push(cause);
        } else {
            self.state.disturbances.record(action, self.state.now);
        }
        self.apply(action, cause);
        self.inherit_cuts(action);
        // A request changes nothing that a survey records.
        if !matches!(action, Action::Operate(..) | Action::Ask(..)) {
            self.survey(None);
        }
        self.settle_missing();
    }

    fn apply(&mut self, action: &Action, cause: EventId) {
        match action {
            Action::Cut(a, b) => self.cut(&[(*a, *b), (*b, *a)]),
            Action::CutOneWay(from, to) => self.cut(&[(*from, *to)]),
            Action::Heal(a, b) => self.heal(*a, *b),
            Action::HealAll => self.state.network.heal_all(),
            Action::Partition(groups) => self.partition(groups),
            Action::Isolate(endpoint) => {
                let others = self.state.network.endpoints().into_iter().filter(|other| other != endpoint);
                let links = others.flat_map(|other| [(*endpoint, other), (other, *endpoint)]);
                self.cut(&links.collect::<Vec<_>>());
            }
            Action::Crash(node) | Action::CrashUnsynced(node)
                if !self.is_persistent(*node) && self.state.nodes[node.index()].runs =>
            {
                self.apply(&Action::Wipe(*node), cause);
            }
            Action::Crash(node) => self.crash(*node, false, cause),
            Action::CrashUnsynced(node) => self.crash(*node, true, cause),
            Action::Wipe(node) => {
                self.crash(*node, true, cause);
                self.state.replicas.wipe(*node);
                self.ledger.wipes.push((*node, cause));
                self.touch(*node);
                self.look_for_losses(*node, cause, LossKind::Wiped);
            }
            Action::Restart(node) => {
                if !self.state.nodes[node.index()].runs {
                    self.start(*node, cause);
                }
            }
            Action::Pause(node) => self.pause(*node),
            Action::Resume(node) => self.resume(*node),
            Action::Slow(node, times) => self.state.nodes[node.index()].slow = (*times).max(1),
            Action::SlowDisk(node, delay) => self.slow_disk(*node, *delay),
            &Action::SetClock(node, ahead_ns, drift_ppm) => self.set_clock(node, ahead_ns, drift_ppm),
            Action::Lie(node, lie) => self.state.nodes[node.index()].lie = *lie,
            Action::DropMessage(message) => {
                for slot in self.slots_in_flight(*message) {
                    self.drop_flight(slot, DropCause::Hand);
                }
            }
            Action::DuplicateMessage(message) => {
                if let Some(&slot) = self.slots_in_flight(*message).first() {
                    self.duplicate(slot);
                }
            }
            Action::HoldMessage(message) => {
                for slot in self.slots_in_flight(*message) {
                    self.hold(slot, cause);
                }
            }
            Action::ReleaseMessage(message) => {
                for slot in self.slots_in_flight(*message) {
                    self.release(slot, cause);
                }
            }
            &Action::EditMessage(address, nth, edit) => self.arm_message_edit(address, nth, edit),
            &Action::SetTimeout(address, nth, edit) => self.arm_timeout(address, nth, edit),
            Action::Command(id, ..) if self.state.is_absent(*id) => {
                self.idle.push(cause);
                self.reasons.push((cause, "the node isn’t in the cluster"));
            }
            Action::Command(id, command, target) => {
                let node = &mut self.state.nodes[id.index()];
                if node.runs {
                    node.line.push_back(Work::Command { command: *command, target: *target, cause });
                    self.serve(*id);
                } else {
                    self.idle.push(cause);
                    self.reasons.push((cause, "the node is down"));
                }
            }
            Action::Move(endpoint, position) => self.state.network.move_to(*endpoint, *position),
            Action::Relocate(endpoint, site) => self.relocate(*endpoint, *site, cause),
            Action::Site(site, SiteAction::Move(to)) => self.state.network.move_site(*site, *to),
            Action::Site(site, what) => {
                for each in self.expand_site_action(*site, *what) {
                    self.apply(&each, cause);
                }
            }
            Action::SetLink(a, b, quality) => {
                self.change_links(&|network| network.set_quality(*a, *b, *quality));
            }
            Action::SetNetwork(quality) => self.change_links(&|network| network.set_all_qualities(*quality)),
            Action::Operate(client, call) => {
                let call = call.with_value(self.next_value(call.key()));
                self.invoke(cause, *client, call, false);
            }
            Action::Ask(client, many) => self.ask(cause, *client, *many, false),
            Action::Reshape(change) => self.reshape(change, cause),
            Action::SetPace(id, pace) => {
                let client = &mut self.state.clients[id.index()];
                client.pace = *pace;
                client.generation += 1;
                self.schedule_first_tick(*id);
            }
            Action::Configure(node, configuration) => self.configure(*node, configuration, cause),
            Action::Skip => {}
        }
    }

    /// Whether the action would change anything. For a protocol's command, the handler decides that later.
    fn has_effect(&self, action: &Action) -> bool {
        let is_cut = |from: Endpoint, to: Endpoint| self.state.network.is_cut(from, to);
        let node = |id: NodeId| &self.state.nodes[id.index()];
        let flying = |message: MessageId, is_it: fn(&Flight) -> bool| {
            self.slots_in_flight(message).iter().any(|&slot| is_it(&self.state.flights[slot as usize]))
        };
        match *action {
            Action::Cut(a, b) => !is_cut(a, b) || !is_cut(b, a),
            Action::CutOneWay(from, to) => !is_cut(from, to),
            Action::Heal(a, b) => is_cut(a, b) || is_cut(b, a),
            Action::HealAll => self.state.network.is_any_cut(),
            Action::Crash(id) | Action::CrashUnsynced(id) => node(id).runs,
            Action::Restart(id) => !node(id).runs,
            Action::Pause(id) => node(id).runs && !node(id).paused,
            Action::Resume(id) => node(id).paused,
            Action::DropMessage(message) | Action::DuplicateMessage(message) => flying(message, |_| true),
            Action::HoldMessage(message) => flying(message, |flight| flight.held.is_none()),
            Action::ReleaseMessage(message) => flying(message, |flight| flight.held.is_some()),
            Action::Relocate(endpoint, site) => self.state.network.site_of(endpoint) != site,
            Action::Site(_, SiteAction::Move(_)) => true,
            Action::Site(site, what) => {
                self.expand_site_action(site, what).iter().any(|each| self.has_effect(each))
            }
            Action::Skip => false,
            _ => true,
        }
    }

    fn set_clock(&mut self, id: NodeId, ahead_ns: i64, drift_ppm: i32) {
        let (since, node) = (self.state.now, &mut self.state.nodes[id.index()]);
        let step_ns = ahead_ns.saturating_sub(node.clock.ahead(since));
        node.clock = Clock { since, ahead_ns, drift_ppm };
        node.monotonic_clock = Clock { ahead_ns: node.monotonic_clock.ahead(since), ..node.clock };
        if step_ns != 0 && node.runs && self.state.view(id).has_wall_clock_timers {
            self.move_timers(id, step_ns);
        }
    }

    /// Keeps each pending timer of a node at its time of day after a step of the clock. Timers whose deadline the step has
    /// passed fire now, in the order of their deadlines.
    fn move_timers(&mut self, id: NodeId, step_ns: i64) {
        let now = self.state.now;
        let shift = self.state.nodes[id.index()].clock.really(Span(step_ns.unsigned_abs()));
        let timers = (0..).zip(&self.state.timers).filter_map(|(slot, timer)| Some((slot, (*timer)?)));
        let mut pending: Vec<_> = timers.filter(|(_, timer)| timer.node == id && timer.due > now).collect();
        pending.put_in_order_by_key(|(_, timer)| (timer.due, timer.number));
        for (slot, mut timer) in pending {
            timer.due = if step_ns > 0 { now + timer.due.since(now + shift) } else { timer.due + shift };
            self.state.timers[slot as usize] = Some(timer);
            self.state.queue.push(timer.due, Due::Timer { slot, generation: timer.generation });
        }
    }

    fn slow_disk(&mut self, id: NodeId, delay: Span) {
        let node = &mut self.state.nodes[id.index()];
        // The record of its work may begin only now, and must include the messages that a pause has left waiting.
        let waiting = node.line.iter().filter(|work| matches!(work, Work::Message { .. }));
        let unrecorded = if node.takes_time() { 0 } else { waiting.count() };
        node.disk_delay = Some(delay);
        (0..unrecorded).for_each(|_| self.note(id, ActivityKind::Came));
    }

    fn relocate(&mut self, endpoint: Endpoint, site: SiteId, cause: EventId) {
        let network = &self.state.network;
        if network.site_of(endpoint) == site {
            return;
        }
        let (mut there, others) = (network.sides(site).0, network.endpoints());
        there.retain(|one| !self.is_absent(*one));
        let links = links_after_move(endpoint, &there, &others, &|from, to| network.is_cut(from, to));
        for each in links {
            self.apply(&each, cause);
        }
        self.state.network.relocate(endpoint, site);
    }

    fn expand_site_action(&self, site: SiteId, what: SiteAction) -> Vec<Action> {
        let (mut here, others) = self.state.network.sides(site);
        here.retain(|one| !self.is_absent(*one));
        what.one_by_one(&here, &others)
    }

    /// Gives a replica a command. If the handler requests no effects, the command is recorded as having done
    /// nothing.
    pub(super) fn command(&mut self, id: NodeId, command: u8, target: Option<NodeId>, cause: EventId) {
        self.run_handler(id, cause, None, Task::Command(command, target));
        let Effects { sends, replies, tells, visible, notes, timers, cancelled, synced, .. } = &self.effects;
        let lengths = [sends.len(), replies.len(), tells.len(), visible.len(), notes.len()];
        let has_no_effects = !synced && lengths == [0; 5] && timers.is_empty() && cancelled.is_empty();
        // A node that begins to lead makes a note of it. One that has only stored the request doesn't lead.
        let promotion = || self.about().commands.get(usize::from(command))?.promotion;
        if has_no_effects || notes.is_empty() && promotion() == Some(crate::protocol::Promotion::Forced) {
            self.idle.push(cause);
        }
        self.drain(id, cause);
    }

    /// The commands that wait for a paused node.
    pub fn waiting_commands(&self) -> impl Iterator<Item = EventId> {
        let waiting = self.state.nodes.iter().filter(|node| node.paused).flat_map(Node::pending);
        waiting.filter_map(|work| if let Work::Command { cause, .. } = work { Some(*cause) } else { None })
    }

    fn configure(&mut self, only: Option<NodeId>, configuration: &Configuration, cause: EventId) {
        let configuration = Rc::new(configuration.clone());
        for n in 0..self.state.nodes.len() {
            let id = NodeId(n as u16);
            if only.is_some_and(|only| only != id) {
                continue;
            }
            self.touch(id);
            self.state.replicas.configure(id, &configuration);
            let node = &mut self.state.nodes[n];
            node.configuration = Rc::clone(&configuration);
            if node.runs && !self.state.membership.roster.absent.contains(id) {
                node.line.push_back(Work::Configuration { cause });
                self.serve(id);
            }
        }
    }

    /// The slots of a message that is in flight or held. There is one for each copy, if the message was
    /// duplicated.
    pub(super) fn slots_in_flight(&self, message: MessageId) -> Vec<u32> {
        let flying = |flight: &Flight| {
            flight.message == message && matches!(flight.stage, Stage::InFlight | Stage::Held)
        };
        (0..self.state.flights.len())
            .filter(|&slot| flying(&self.state.flights[slot]))
            .map(|s| s as u32)
            .collect()
    }

    fn hold(&mut self, slot: u32, cause: EventId) {
        let now = self.state.now;
        let flight = &mut self.state.flights[slot as usize];
        if flight.stage == Stage::InFlight {
            flight.stage = Stage::Held;
            flight.held = Some(now);
            let message = flight.message;
            self.record(cause, EventKind::Held { message });
        }
    }

    /// Lets a held message continue from where it stopped.
    fn release(&mut self, slot: u32, cause: EventId) {
        let now = self.state.now;
        let flight = &mut self.state.flights[slot as usize];
        let Some(held) = flight.held.take() else { return };
        flight.stage = Stage::InFlight;
        flight.generation = flight.generation.wrapping_add(1);
        let waited = now.since(held);
        flight.sent += waited;
        flight.arrives += waited;
        let (message, arrives, generation) = (flight.message, flight.arrives, flight.generation);
        self.state.queue.push(arrives, Due::Arrival { slot, generation });
        self.record(cause, EventKind::Released { message });
    }

    /// Sends a copy right behind the message.
    fn duplicate(&mut self, slot: u32) {
        let mut copy = self.state.flights[slot as usize].clone();
        if copy.held.take().is_some() {
            copy.stage = Stage::InFlight;
            copy.arrives = copy.arrives.max(self.state.now);
        }
        copy.arrives += Span(1);
        self.launch_duplicate(copy);
    }

    /// Cuts links, and drops the messages that are in flight on each of them.
    fn cut(&mut self, links: &[(Endpoint, Endpoint)]) {
        let is_in_flight = |flight: &Flight| matches!(flight.stage, Stage::InFlight | Stage::Held);
        let flights = (0..).zip(&self.state.flights).filter(|(_, flight)| is_in_flight(flight));
        let mut in_flight: Vec<(Endpoint, Endpoint, u32)> =
            flights.map(|(slot, flight)| (flight.from, flight.to, slot)).collect();
        in_flight.put_in_order();
        for &(from, to) in links {
            self.state.network.cut(from, to);
            let first = in_flight.partition_point(|&(a, b, _)| (a, b) < (from, to));
            let on_it = in_flight[first..].iter().take_while(|&&(a, b, _)| (a, b) == (from, to));
            for &(_, _, slot) in on_it {
                self.drop_flight(slot, DropCause::Cut);
            }
        }
    }

    fn heal(&mut self, a: Endpoint, b: Endpoint) {
        self.state.network.heal(a, b);
        self.state.network.heal(b, a);
    }

    fn partition(&mut self, groups: &[Vec<Endpoint>]) {
        let group = |endpoint| Some((endpoint, groups.iter().position(|group| group.contains(&endpoint))?));
        let named: Vec<(Endpoint, usize)> =
            self.state.network.endpoints().into_iter().filter_map(group).collect();
        let mut apart = Vec::new();
        for (place, &(a, of_a)) in named.iter().enumerate() {
            for &(b, of_b) in &named[place + 1..] {
                if of_a == of_b {
                    self.heal(a, b);
                } else {
                    apart.extend([(a, b), (b, a)]);
                }
            }
        }
        self.cut(&apart);
    }
}
