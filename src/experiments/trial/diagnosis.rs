//! Explains why a run serves too few requests.

use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{DEADLINE, Window};
use netsplit_sim::history::Outcome;

use super::{frame, texts};

/// A run that serves a smaller fraction needs an explanation.
pub(super) const HEALTHY: f64 = 0.95;
/// A node that is busy for this fraction of the time can't keep up with bursts.
const OVERLOADED: f64 = 0.9;

/// A clause that follows “because”.
pub(super) fn why_unserved(session: &Session, window: Window) -> String {
    let frame = frame(session);
    let busiest = frame.nodes.iter().max_by(|a, b| a.utilisation.total_cmp(&b.utilisation));
    if let Some(node) = busiest.filter(|node| node.utilisation >= OVERLOADED) {
        return texts::overloaded(session.name_of(node.id.into()));
    }
    let mut counts: Vec<(&str, usize)> = Vec::new();
    for operation in session.cluster().history().operations.iter().filter(|one| window.contains(one.invoked))
    {
        let reason = match operation.outcome {
            Outcome::Refused(why) | Outcome::Unknown(why) => why.text(),
            _ if operation.returned.is_none_or(|at| at.since(operation.invoked) > DEADLINE) => {
                texts::TOO_SLOW
            }
            _ => continue,
        };
        match counts.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, count)) => *count += 1,
            None => counts.push((reason, 1)),
        }
    }
    counts.iter().max_by_key(|(_, count)| *count).map_or(texts::TOO_SLOW, |(reason, _)| reason).to_owned()
}
