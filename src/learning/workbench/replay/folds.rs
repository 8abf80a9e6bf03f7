//! Chooses the diagram's window, and shortens its long waits, such as a timeout or the second before the final reads.

use netsplit_diagram::view::Fold;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::{Span, Time};

use super::{Played, SLACK};

/// The time on each side of a fold that is still drawn in full.
const EDGE: Span = Span::from_ms(8);
/// A shorter wait isn't folded.
const MIN_WAIT: Span = Span::from_ms(90);
const MIN_WINDOW: Span = Span::from_ms(10);
/// The length of a fold, as a fraction of the time that is drawn in full.
const FOLD_LENGTH: f64 = 0.055;

/// The end of the window, which lies after `reach`, and its folds.
pub(super) fn window(played: &Played, reach: Time) -> (Time, Vec<Fold>) {
    let (recording, end) = (&played.recording, played.end.max(reach));
    let shown = recording
        .messages
        .iter()
        .filter(|one| one.sent <= end && played.relevance.messages.contains(&one.id));
    let steps = played.session.scenario().script.iter().map(|step| step.at);
    let returns = recording.operations.iter().filter_map(|one| Some(one.result.as_ref()?.at));
    let changes = recording.states.iter().flatten().map(|state| state.since);
    let mut instants: Vec<Time> = steps.chain(returns).chain(changes).filter(|at| *at <= end).collect();
    instants.extend(shown.flat_map(|one| [one.sent, one.end()]).filter(|at| *at <= end + SLACK));
    // A faded message that a request caused belongs to the picture too, but the traffic in the background doesn't.
    let caused = recording.messages.iter().filter(|one| !one.operations.is_empty() && !one.is_repeat);
    instants.extend(caused.flat_map(|one| [one.sent, one.end()]).filter(|at| *at <= end));
    instants.extend([Time::ZERO, reach, end]);
    instants.put_in_order();
    let last = instants[instants.len() - 1].max(Time::ZERO + MIN_WINDOW);
    let waits = instants.windows(2).filter(|pair| pair[1].since(pair[0]) >= MIN_WAIT);
    let waits: Vec<(Time, Time)> = waits.map(|pair| (pair[0] + EDGE, pair[1] - EDGE)).collect();
    let drawn_ns = last.0 - waits.iter().map(|(from, to)| to.since(*from).0).sum::<u64>();
    let fold = |(from, to): (Time, Time)| Fold {
        from,
        to,
        scale: drawn_ns as f64 * FOLD_LENGTH / to.since(from).0 as f64,
    };
    // The margin has room for the last result's label, and for dragging the last arrow further.
    let margin = Span(drawn_ns / 7).min(SLACK);
    (last + margin, waits.into_iter().map(fold).filter(|fold| fold.scale < 0.5).collect())
}
