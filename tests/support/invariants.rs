//! Checks two internal invariants of protocols with terms and a log (Ongaro and Ousterhout, figure 3): a term has at most
//! one leader, and committed entries never change.

use std::collections::BTreeMap;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::NodeId;

/// The leaders and committed entries seen so far.
#[derive(Default)]
pub struct Invariants {
    leaders: BTreeMap<u64, NodeId>,
    committed: BTreeMap<u64, (Option<u64>, String)>,
    frame: Frame,
}

impl Invariants {
    /// Checks every running node against what was seen before.
    ///
    /// # Errors
    /// Describes the contradiction between two nodes.
    pub fn check(&mut self, machine: &Cluster, logs: bool) -> Result<(), String> {
        machine.frame(&mut self.frame);
        for node in self.frame.nodes.iter().filter(|node| node.status == Status::Up) {
            if let Some(term) = node.replica.term.filter(|_| node.replica.leads) {
                let first = *self.leaders.entry(term).or_insert(node.id);
                if first != node.id {
                    let (one, other) = (first.0 + 1, node.id.0 + 1);
                    return Err(format!("n{one} and n{other} both lead term {term}"));
                }
            }
            if logs {
                Self::check_log(&mut self.committed, machine, node.id)?;
            }
        }
        Ok(())
    }

    fn check_log(
        committed: &mut BTreeMap<u64, (Option<u64>, String)>,
        machine: &Cluster,
        node: NodeId,
    ) -> Result<(), String> {
        let Some(log) = machine.inspect(node).log else { return Ok(()) };
        for entry in log.entries.into_iter().filter(|entry| entry.index <= log.committed) {
            let here = (entry.term, entry.text);
            match committed.get(&entry.index) {
                Some(before) if *before != here => {
                    let (index, node) = (entry.index, node.0 + 1);
                    return Err(format!(
                        "entry {index} was committed as {before:?}, and n{node} has {here:?}"
                    ));
                }
                Some(_) => {}
                None => _ = committed.insert(entry.index, here),
            }
        }
        Ok(())
    }
}
