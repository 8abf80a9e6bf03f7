//! The summary's notes on joins and departures that didn't do all that the script's words suggest.

use netsplit_scenario::Session;
use netsplit_sim::ids::NodeId;

pub(super) fn notes(session: &Session) -> Vec<String> {
    let cluster = session.cluster();
    let note = |node: NodeId| {
        let name = session.name_of(node.into());
        if let Some(change) = cluster.member_changes().find(|change| change.node == node) {
            let change = if change.is_join { "joining" } else { "leaving" };
            return Some(format!("{name} hasn’t finished {change}, and clients don’t use it meanwhile."));
        }
        (session.is_read_replica(node) && !cluster.is_absent(node.into()))
            .then(|| format!("{name} joined as a read replica, so it has no vote."))
    };
    (0..session.scenario().nodes.len() as u16).map(NodeId).filter_map(note).collect()
}
