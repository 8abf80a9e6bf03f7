//! An adversary for trials that restarts a node as soon as it has joined a new term.
//!
//! That is when a follower has just voted. If it forgets the vote, it can give another to a second candidate of the same term
//! (Raft paper, section 5.2). Random crashes almost never hit that moment.

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Status};

#[derive(Clone, Default)]
pub(crate) struct VoterRestarter {
    /// Each node's term at the previous step.
    terms: Vec<Option<u64>>,
}

impl VoterRestarter {
    pub(crate) fn step(&mut self, cluster: &mut Cluster) {
        let mut frame = Frame::default();
        cluster.frame(&mut frame);
        for (node, before) in frame.nodes.iter().zip(&self.terms) {
            if node.status == Status::Up && node.replica.role == "follower" && node.replica.term > *before {
                cluster.act(&Action::Crash(node.id));
                cluster.act(&Action::Restart(node.id));
            }
        }
        self.terms = frame.nodes.iter().map(|node| node.replica.term).collect();
    }
}
