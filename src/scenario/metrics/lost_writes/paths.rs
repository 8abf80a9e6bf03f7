//! Tells an overwrite that a fault has caused from an ordinary race.

use netsplit_sim::history::History;
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::observe::lost_writes::Overwrite;
use netsplit_sim::time::Time;

use crate::PlayedRun;
use crate::describe::fault_spans::{CutTracker, Cuts, Fault, FaultSpan, fault_spans};

/// The links and the nodes that were out of service at each time.
pub struct Paths {
    nodes: Vec<Endpoint>,
    /// The cuts after each step of the script.
    cuts: Vec<(Time, Cuts)>,
    stopped: Vec<FaultSpan>,
}

impl Paths {
    pub fn of(run: &PlayedRun) -> Self {
        let played = run.played_scenario();
        let nodes: Vec<Endpoint> = (0..played.nodes.len() as u16).map(|node| NodeId(node).into()).collect();
        let (mut tracker, mut cuts) = (CutTracker::new(&played, &nodes), vec![(Time::ZERO, Cuts::new())]);
        for step in played.script.iter().take_while(|step| step.at <= run.now()) {
            tracker.apply(&step.action);
            cuts.push((step.at, tracker.cuts.clone()));
        }
        let mut stopped = fault_spans(&played);
        stopped.retain(|span| matches!(span.fault, Fault::Down | Fault::Paused));
        Self { nodes, cuts, stopped }
    }

    /// Whether the nodes of the two writes had no path between them when either write was sent.
    pub fn were_apart(&self, history: &History, overwrite: &Overwrite) -> bool {
        let write = |op: OpId| {
            history.operations.get(op.index()).and_then(|one| Some((Endpoint::from(one.node?), one.invoked)))
        };
        let Some(((a, first), (b, second))) = write(overwrite.op).zip(write(overwrite.by)) else {
            return false;
        };
        !(self.has_path(a, b, first) && self.has_path(a, b, second))
    }

    fn has_path(&self, from: Endpoint, to: Endpoint, at: Time) -> bool {
        let (_, cuts) = &self.cuts[self.cuts.partition_point(|(since, _)| *since <= at) - 1];
        let is_up = |node: Endpoint| {
            !self.stopped.iter().any(|span| span.endpoint == Some(node) && (span.from..span.to).contains(&at))
        };
        let is_linked = |a: Endpoint, b: Endpoint| !cuts.contains(&(a.min(b), a.max(b)));
        let (mut reached, mut rest) = (vec![from], self.nodes.clone());
        while let Some(node) = reached.pop() {
            if is_up(node) {
                if is_linked(node, to) {
                    return is_up(to);
                }
                reached.extend(rest.extract_if(.., |other| is_linked(node, *other)));
            }
        }
        false
    }
}
