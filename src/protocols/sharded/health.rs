//! A node's reports to the controller, and its own record of which nodes respond.
//!
//! Routing must work without the controller, and heartbeats between all pairs of nodes wouldn't scale. So a node only checks on
//! the nodes that it sends requests to: it pings one that it hasn't heard from since, and avoids it if the pings get no response.
//! The controller tells it about the other nodes. Without the controller, it also pings the nodes that it would send requests to.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::sharding::Move;

use super::disk::Arrival;
use super::message::{Control, Message, Report};
use super::{REPORT, SILENT, Sharded};
use crate::prelude::*;

/// The first ping follows this many intervals after a request, so that a busy pair of nodes rarely needs one.
const FIRST_PING: u32 = 2;
/// A node is unresponsive after this many intervals.
const UNRESPONSIVE: u32 = FIRST_PING + SILENT;
/// After this many intervals, the controller has been silent for longer than an election takes.
const CONTROLLER_LOST: u32 = 3 * SILENT;

#[derive(Clone, Default)]
pub(super) struct Health {
    /// For each node from which a response is expected, the number of report intervals that it has been silent.
    silent: OrderedMap<NodeId, u32>,
    /// Unresponsive nodes are pinged in turn, one per interval.
    turn: usize,
    /// The report intervals since the controller last said which nodes are running.
    without_controller: u32,
    /// Whether that is longer than the failure timeout of supervised shards.
    is_isolated: bool,
}

impl Health {
    pub(super) fn expect(&mut self, node: NodeId) {
        self.silent.or_default(node);
    }

    pub(super) fn avoid(&mut self, node: NodeId) {
        self.silent.insert(node, UNRESPONSIVE);
    }

    pub(super) fn heard(&mut self, node: NodeId) {
        self.silent.remove(&node);
    }

    pub(super) fn is_unresponsive(&self, node: NodeId) -> bool {
        self.silent.get(&node).is_some_and(|intervals| *intervals >= UNRESPONSIVE)
    }

    /// Counts an interval, and returns the nodes to ping.
    fn tick(&mut self) -> Vec<NodeId> {
        self.silent.values_mut().for_each(|intervals| *intervals = UNRESPONSIVE.min(*intervals + 1));
        let due =
            self.silent.iter().filter(|(_, intervals)| **intervals >= FIRST_PING).map(|(node, _)| *node);
        let (unresponsive, mut doubtful): (Vec<_>, Vec<_>) =
            due.partition(|node| self.is_unresponsive(*node));
        self.turn += 1;
        doubtful.extend(self.turn.checked_rem(unresponsive.len()).map(|turn| unresponsive[turn]));
        doubtful
    }
}

#[watched]
impl Sharded {
    pub(super) fn on_report_timer(&mut self, context: &mut Context<'_, Self>) {
        self.send_report(true, context);
        self.probe_routes();
        self.report_isolation(context);
        for node in self.health.tick() {
            self.send_control(node, Control::Ping, context);
        }
        self.request_missed_data(context);
    }

    fn probe_routes(&mut self) {
        self.health.without_controller =
            if self.is_leader() { 0 } else { self.health.without_controller + 1 };
        if self.health.without_controller > CONTROLLER_LOST {
            let (map, me) = (Rc::clone(&self.disk.records.map), self.me);
            for shard in map.shards.iter().filter(|shard| !shard.members.contains(&me)) {
                // This expects a response from the chosen replica, so the replica gets pings.
                self.target(shard);
            }
        }
    }

    fn report_isolation(&mut self, context: &mut Context<'_, Self>) {
        let Some(supervision) = self.supervision() else { return };
        // The count includes the interval that has just begun. One lost report says nothing, however short the timeout is.
        let silence = REPORT * u64::from(self.health.without_controller.saturating_sub(1));
        let is_isolated = silence >= supervision.timeout.max(REPORT * SILENT.into());
        self.disk.members.values_mut().for_each(|member| member.set_isolated(is_isolated));
        if std::mem::replace(&mut self.health.is_isolated, is_isolated) != is_isolated {
            context.request_survey();
        }
    }

    /// Reports without waiting for the timer. It doesn't count as an interval, or a fast transfer would make
    /// healthy nodes look silent.
    pub(super) fn report(&mut self, context: &mut Context<'_, Self>) {
        self.send_report(false, context);
    }

    /// Tells the controller what this node has served and copied.
    fn send_report(&mut self, ends_interval: bool, context: &mut Context<'_, Self>) {
        let complete = |(moved, arrival): (&Move, &Arrival)| {
            moved.from.iter().all(|from| arrival.complete.contains(from)).then_some(moved.to.id)
        };
        let report = Report {
            version: self.disk.records.map.version,
            copied: self.disk.arriving().filter_map(complete).collect(),
            served: std::mem::take(&mut self.served).into_iter().collect(),
        };
        let (_, leader) = self.leader;
        if self.is_leader() {
            self.on_report(self.me, &report, context);
            if ends_interval {
                self.supervise(context);
            }
        } else if leader != self.me {
            self.silent[leader.index()] += u32::from(ends_interval);
            if self.silent[leader.index()] > SILENT {
                self.up = self.up.iter().copied().filter(|&node| node != leader).collect();
            }
            self.health.expect(leader);
            self.send(leader, Message::Report(report), context);
        }
    }

    /// Handles the controller's response to a report.
    pub(super) fn on_alive(
        &mut self,
        from: NodeId,
        version: u64,
        up: Rc<[NodeId]>,
        context: &mut Context<'_, Self>,
    ) {
        if from == self.leader.1 {
            self.silent[from.index()] = 0;
            self.health.without_controller = 0;
            self.report_isolation(context);
            self.learn_health(up);
            // A spare node that hasn't started isn't on the list, but it hasn't failed.
            context.roster().absent.iter().for_each(|node| _ = self.health.silent.remove(&node));
        }
        if version > self.disk.records.map.version {
            self.send(from, Message::WantMap, context);
        }
    }

    /// Adopts the controller's list of running nodes. A node that drops out of it is avoided without losing a request first.
    pub(super) fn learn_health(&mut self, up: Rc<[NodeId]>) {
        if self.up != up {
            for &node in self.up.iter().filter(|node| **node != self.me && up.binary_search(node).is_err()) {
                self.health.avoid(node);
            }
            self.up = up;
        }
    }
}
