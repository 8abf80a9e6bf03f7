//! Shows two logs at the entry where they diverge. They stay after the partition heals, so that the user can watch the old
//! entries being discarded.

use netsplit_logs::{Logs, State};
use netsplit_sim::frame::NodeFrame;
use netsplit_sim::ids::NodeId;

use super::{Why, texts};
use crate::explain::finding::evidence::{Entry, LogDivergence};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

/// How many entries are shown, from the last one that both logs share.
const ENTRIES: usize = 6;
/// The maximum number of logs that are searched.
const MAX_LOGS: usize = 4;

impl Why {
    pub fn log_divergence(&mut self, workspace: &Workspace, side: Side) -> Option<LogDivergence> {
        let run = &workspace.runs[side];
        let (leader, now) = (run.leader().filter(|_| !workspace.clock.rebuilding)?, run.session.now());
        let node = |id: NodeId| &run.frame.nodes[id.index()];
        let logs = |id: NodeId| Logs::of(&run.session, &[node(id), node(leader)]);
        let behind = run.frame.nodes.iter().filter(|other| other.replica.term < node(leader).replica.term);
        let divergence_of = |other: &NodeFrame| {
            let logs = logs(other.id);
            Some((logs.disputed().1, other.id, logs.part()?))
        };
        let found = behind
            .take(MAX_LOGS)
            .filter_map(divergence_of)
            .min_by_key(|(doomed, ..)| std::cmp::Reverse(*doomed));
        let divergence = found.map(|(_, id, index)| (now, id, index)).or(self.divergence[side]);
        let (_, other, index) = divergence.filter(|(seen, other, _)| *seen <= now && *other != leader)?;
        let (logs, from) = (logs(other), (index as usize).saturating_sub(2));
        let operations = &run.session.cluster().history().operations;
        let mut rows = [other, leader].map(|id| (run.place_name(id.into()).to_owned(), Vec::new()));
        for index in (from as u64 + 1..).take(ENTRIES) {
            for ((_, row), cell) in rows.iter_mut().zip(logs.row(index)) {
                row.extend(cell.map(|(entry, state)| {
                    let call = entry.op.and_then(|op| operations.get(op.index())).map(|write| write.call);
                    Entry {
                        term: entry.term,
                        value: call.map_or_else(
                            || units::NO_SAMPLE.to_owned(),
                            |call| run.value_name(call.key(), call.writes()),
                        ),
                        is_doomed: state == State::Doomed,
                    }
                }));
            }
        }
        let says = match logs.disputed() {
            (0, 0) => texts::has_dropped(&rows[0].0, &rows[1].0),
            (_, 0) => return None,
            (_, 1) => texts::will_drop(&rows[0].0, texts::ONE_ENTRY, &rows[1].0, run.discard_label()),
            (_, doomed) => texts::will_drop(
                &rows[0].0,
                texts::entries(units::grouped(doomed as f64)),
                &rows[1].0,
                run.discard_label(),
            ),
        };
        self.divergence[side] = divergence;
        // A snapshot may have replaced these entries.
        logs.each().all(|log| log.compacted <= from as u64).then_some(LogDivergence { says, logs: rows })
    }
}
