//! Names the period of a moment's figures. The lab's meters show only the last few seconds, so their numbers often differ.

use netsplit_sim::time::Time;

/// The measures that describe the cluster at one instant, by the first part of their names.
const STATES: [&str; 11] = [
    "available",
    "bytes",
    "copies",
    "diverged_keys",
    "holds",
    "keys",
    "leads",
    "link",
    "load",
    "moved",
    "told",
];
/// The measures that count from the start of the run, whatever the moment's period.
const TOTALS: [&str; 3] = ["overwritten_writes", "thrown_away_writes", "unseen_writes"];

/// `measures` are the names of those that the moment shows. `None` if it shows none.
pub(super) fn sentence(measures: &[String], from: Time, at: Time) -> Option<String> {
    let kinds = || measures.iter().filter_map(|name| name.split('.').next());
    let has_total = kinds().any(|kind| TOTALS.contains(&kind));
    let has_period = kinds().any(|kind| !STATES.contains(&kind) && !TOTALS.contains(&kind));
    let seconds = |time: Time| format!("{}\u{a0}s", time.0 as f64 / 1e9);
    let since = |start| format!("Measured from {} to {}.", seconds(start), seconds(at));
    Some(match (has_period, has_total) {
        _ if measures.is_empty() => return None,
        (true, true) if from > Time::ZERO => since(from) + " Lost writes are counted from the start.",
        (true, _) => since(from),
        (false, true) => since(Time::ZERO),
        (false, false) => format!("Measured at {}.", seconds(at)),
    })
}
