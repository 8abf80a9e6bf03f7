//! An adversary for trials that always attacks the leader.

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, ReplicaView, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::random::Random;
use netsplit_sim::time::{Span, Time};

/// Soon after a node becomes leader, this isolates it, lets it accept requests for a moment, crashes it, and restarts
/// the previous victim. Every leader thus leaves uncommitted entries and inherits some (figure 8 of the Raft paper).
#[derive(Clone)]
pub struct LeaderKiller {
    random: Random,
    plan: Plan,
    /// The term of the leader that was struck last.
    struck: Option<Option<u64>>,
    /// The node that was crashed last.
    victim: Option<NodeId>,
}

#[derive(Clone, Copy)]
enum Plan {
    Watch,
    /// Cut this node off at this time.
    CutOff(NodeId, Time),
    /// Crash it at this time.
    Crash(NodeId, Time),
}

impl LeaderKiller {
    /// Starts by waiting for a leader.
    #[must_use]
    pub fn new(random: Random) -> Self {
        Self { random, plan: Plan::Watch, struck: None, victim: None }
    }

    /// Inspects the cluster, and injects the next fault if it is due.
    pub fn step(&mut self, machine: &mut Cluster) {
        let now = machine.now();
        match self.plan {
            Plan::Watch => {
                if let Some((leader, term)) = leader(machine).filter(|(_, term)| self.struck != Some(*term)) {
                    self.struck = Some(term);
                    self.plan = Plan::CutOff(leader, now + Span(self.random.below(50_000_000)));
                }
            }
            Plan::CutOff(node, at) if at <= now => {
                for other in (0..nodes(machine)).map(NodeId).filter(|&other| other != node) {
                    machine.act(&Action::Cut(node.into(), other.into()));
                }
                self.plan = Plan::Crash(node, now + Span(self.random.below(30_000_000)));
            }
            Plan::Crash(node, at) if at <= now => {
                machine.act(&Action::Crash(node));
                machine.act(&Action::HealAll);
                if let Some(before) = self.victim.replace(node) {
                    machine.act(&Action::Restart(before));
                }
                self.plan = Plan::Watch;
            }
            Plan::CutOff(..) | Plan::Crash(..) => {}
        }
    }
}

fn nodes(machine: &Cluster) -> u16 {
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    frame.nodes.len() as u16
}

/// The node that runs and believes to lead, with its term; of several the one with the latest. Who counts votes for a
/// transaction leads it.
#[must_use]
pub fn leader(machine: &Cluster) -> Option<(NodeId, Option<u64>)> {
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    let leads = |replica: &ReplicaView| replica.leads || replica.role == "coordinator";
    let leading = frame.nodes.iter().filter(|node| node.status == Status::Up && leads(&node.replica));
    leading.map(|node| (node.id, node.replica.term)).max_by_key(|(_, term)| *term)
}
