//! An adversary for sharded trials that strikes right after a step of a handover.
//!
//! A shard is sealed for only a few round trips, so random faults rarely hit a handover. They are also too short to make the
//! controller elect a new leader or abort a handover.

use netsplit_protocols::partitioning::Layout;
use netsplit_protocols::sharded::Note;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Contract, Described, Fault, Survives};
use netsplit_sim::random::Random;
use netsplit_sim::sharding::ControllerRole;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::sharded_trials::random_change;

/// The notes after which it may strike.
const TRIGGERS: [Note; 3] = [Note::MapChanged, Note::Sealed, Note::Installed];
/// The limit on strikes in a trial. A change of the layout causes more triggers, so they might never end otherwise.
const MOST_STRIKES: u32 = 8;
/// The upper bounds for a fault's duration: an immediate repair, a few round trips, and long enough for an election.
const DURATIONS: [Span; 3] = [Span::from_ms(1), Span::from_ms(100), Span::from_s(3)];

#[derive(Clone, Copy)]
enum Strike {
    Crash,
    CrashUnsynced,
    /// Cuts a node off from the other nodes, but not from the clients.
    Isolate,
    /// Changes the layout again.
    Reshape,
}

#[derive(Clone)]
pub(crate) struct HandoverAttacker {
    random: Random,
    layout: Layout,
    nodes: u16,
    allowed: Vec<Strike>,
    strikes_left: u32,
    /// The number of trace events that it has read.
    events_read: usize,
    scheduled: Vec<(Time, Action)>,
}

impl HandoverAttacker {
    /// It uses only the faults that the contract tolerates on any number of nodes.
    pub(crate) fn new(random: Random, layout: Layout, nodes: u16, contract: &Contract) -> Self {
        let tolerated = contract.tolerances.iter().filter(|tolerance| tolerance.survives == Survives::Any);
        let faults = tolerated.filter_map(|tolerance| match tolerance.fault {
            Fault::Crash => Some(Strike::Crash),
            Fault::UnsyncedCrash => Some(Strike::CrashUnsynced),
            Fault::Cut => Some(Strike::Isolate),
            _ => None,
        });
        let allowed = faults.chain([Strike::Reshape]).collect();
        Self {
            random,
            layout,
            nodes,
            allowed,
            strikes_left: MOST_STRIKES,
            events_read: 0,
            scheduled: Vec::new(),
        }
    }

    /// Reacts to the events since the last step, and injects the faults and repairs that are due.
    pub(crate) fn step(&mut self, cluster: &mut Cluster) {
        for event in cluster.trace().since(self.events_read) {
            if let EventKind::Noted { node, note } = event.kind
                && TRIGGERS.iter().any(|trigger| trigger.kind() == note)
                && self.strikes_left > 0
                && self.random.below(3) == 0
            {
                self.strikes_left -= 1;
                self.schedule_strike(node, cluster);
            }
        }
        self.events_read = cluster.trace().len();
        let now = cluster.now();
        for (_, action) in self.scheduled.extract_if(.., |(at, _)| *at <= now) {
            cluster.act(&action);
        }
    }

    /// The victim is the node that took the step, the controller's leader, or any node.
    fn schedule_strike(&mut self, actor: NodeId, cluster: &Cluster) {
        let nodes = (0..self.nodes).map(NodeId);
        let random = &mut self.random;
        let victim = match random.below(3) {
            0 => actor,
            1 => nodes.clone().find(|node| leads_controller(cluster, *node)).unwrap_or(actor),
            _ => NodeId(random.below(self.nodes.into()) as u16),
        };
        let delay = if random.below(2) == 0 { Span::ZERO } else { Span::from_ms(random.below(20)) };
        let longest = DURATIONS[random.below(DURATIONS.len() as u64) as usize];
        let start = cluster.now() + delay;
        let end = start + random.span_between(Span::ZERO, longest);
        let restart = (end, Action::Restart(victim));
        match self.allowed[random.below(self.allowed.len() as u64) as usize] {
            Strike::Crash => self.scheduled.extend([(start, Action::Crash(victim)), restart]),
            Strike::CrashUnsynced => self.scheduled.extend([(start, Action::CrashUnsynced(victim)), restart]),
            Strike::Isolate => {
                for other in nodes.filter(|node| *node != victim) {
                    let (one, other) = (victim.into(), other.into());
                    self.scheduled
                        .extend([(start, Action::Cut(one, other)), (end, Action::Heal(one, other))]);
                }
            }
            Strike::Reshape => {
                let change = random_change(&self.layout, self.nodes, random);
                self.scheduled.push((start, Action::Reshape(change)));
            }
        }
    }
}

fn leads_controller(cluster: &Cluster, node: NodeId) -> bool {
    let role = || cluster.view(node).sharding?.controller;
    cluster.status(node).0 == Status::Up
        && matches!(role(), Some(ControllerRole::Leader | ControllerRole::Only))
}
