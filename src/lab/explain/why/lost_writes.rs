//! Acknowledged writes that are lost or overwritten, or will be lost: their number and their list.

use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::texts;
use crate::explain::finding::evidence::LostWrites;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::{describe, units};

/// The maximum number of reasons that are listed (the latest ones), and of writes for each client and reason.
const LISTED: (usize, usize) = (12, 60);

/// Writes that are lost for the same reason.
struct Loss {
    /// `None` if they have not been lost yet.
    at: Option<Time>,
    why: String,
    writes: Vec<OpId>,
}

/// How many acknowledged writes are lost or will be. If there are none, how many were overwritten.
pub fn count(run: &mut Run) -> usize {
    let damage = &run.account.damage;
    let lost = damage.all_lost().count() + damage.doomed.as_ref().map_or(0, |(_, writes)| writes.len());
    if lost > 0 { lost } else { run.lost_writes().overwritten.len() }
}

/// The overwritten writes if `is_overwritten` is set, otherwise the lost ones.
pub fn list(workspace: &mut Workspace, side: Side, is_overwritten: bool) -> Option<LostWrites> {
    let run = workspace.shows_results(side).then(|| &mut workspace.runs[side])?;
    let doomed = run.writes_to_discard().filter(|_| !is_overwritten);
    let [discarded, overwritten] = run.session.loss_groups();
    let gone = if is_overwritten { overwritten } else { discarded };
    let mut losses: Vec<Loss> = gone
        .into_iter()
        .map(|one| Loss { at: Some(one.at), why: one.explanation, writes: one.writes })
        .collect();
    let gone: usize = losses.iter().map(|loss| loss.writes.len()).sum();
    let coming = doomed.as_ref().map_or(0, |(_, writes)| writes.len());
    losses.extend(doomed.map(|(leader, writes)| Loss {
        at: None,
        why: texts::leader_lacks(run.place_name(leader.into())),
        writes,
    }));
    let writes =
        |count: usize| units::count(count as u64, if run.has_shops() { texts::SALE } else { texts::WRITE });
    let will = run.will_or_may();
    let title = match (gone, coming) {
        (0, 0) => return None,
        (0, _) => texts::will_be_lost(writes(coming), will),
        (_, 0) if is_overwritten => texts::overwritten(writes(gone)),
        (_, 0) => texts::lost(writes(gone)),
        _ => texts::lost_and_more(writes(gone), coming, will),
    };
    Some(LostWrites { title, count: gone + coming, list: describe(run, &losses) })
}

fn describe(run: &Run, losses: &[Loss]) -> Vec<(String, Vec<(String, String)>)> {
    let operations = &run.session.cluster().history().operations;
    let describe_loss = |loss: &Loss| {
        let of_client = |(client, name): (usize, &String)| {
            let own = loss
                .writes
                .iter()
                .map(|op| &operations[op.index()])
                .filter(|one| one.client.index() == client);
            let name = texts::confirmed_from(name, units::playhead(own.clone().next()?.returned?));
            let mut own = own.map(|one| match one.call.writes() {
                _ if run.has_shops() => run.shown_key(one.call.key()),
                Some(value) => run.value_name(one.call.key(), Some(value)),
                None => describe::call(one.call),
            });
            let listed = own.by_ref().take(LISTED.1).collect::<Vec<_>>().join(", ");
            Some((name, listed + if own.next().is_some() { " …" } else { "" }))
        };
        let why = loss.at.map_or_else(|| loss.why.clone(), |at| texts::at(units::playhead(at), &loss.why));
        (why, run.names.clients.iter().enumerate().filter_map(of_client).collect())
    };
    let mut list: Vec<_> = losses.iter().rev().take(LISTED.0).map(describe_loss).collect();
    list.extend((losses.len() > LISTED.0).then(|| (texts::EARLIER_ONES.to_owned(), Vec::new())));
    list
}
