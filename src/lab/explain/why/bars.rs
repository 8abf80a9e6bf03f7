//! Lays out the bars of an explanation. They begin and end in the right order, but not to scale: a partition lasts a thousand
//! times longer than a read.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::Time;

use super::texts;
use crate::describe;
use crate::state::run::Run;
use crate::state::run::causes::faults::Fault;

/// The minimum width of a bar, as a multiple of the gap between two moments.
const WIDTH: f64 = 10.0;
/// A bar with more characters than this is wider, so that they fit on two lines.
const WORDY: usize = 48;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Look {
    #[default]
    Plain,
    Fault,
    /// Replication lag, without any fault.
    Lag,
    Stale,
    Lost,
    Failed,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bar {
    /// A client or a node, which is the subject of `text`. Empty for a fault, unless an operator caused it.
    pub who: String,
    /// With the markup of [`crate::state::page::emphasis`].
    pub text: String,
    pub look: Look,
    pub(crate) from: Time,
    /// [`Time::MAX`] if it doesn't end.
    pub(crate) to: Time,
    /// Where its number appears on the map: between two endpoints, or at one that is named twice.
    pub(crate) place: Option<[Endpoint; 2]>,
    /// Its left and right edges, as fractions of the width.
    pub edges: [f64; 2],
}

impl Bar {
    pub(super) fn of_fault(Fault { from, to, text, place }: Fault) -> Self {
        Self { text, look: Look::Fault, from, to, place, ..Self::default() }
    }

    pub(super) fn of_node(run: &Run, node: NodeId, look: Look, from: Time, text: String) -> Self {
        let (who, place) = (run.place_name(node.into()).to_owned(), Some([node.into(); 2]));
        Self { who, text, look, from, to: Time::MAX, place, ..Self::default() }
    }

    pub(crate) fn of_operation(run: &Run, operation: &Operation, look: Look) -> Self {
        let (history, key) = (run.session.cluster().history(), run.shown_key(operation.call.key()));
        let text = match (operation.call, operation.outcome) {
            (Call::Write { value, .. }, Outcome::Written) => {
                texts::writes_acknowledged(key, describe::value(value))
            }
            (Call::Write { value, .. }, _) => texts::writes(key, describe::value(value)),
            (_, Outcome::Read(Some(value))) => {
                texts::reads(key, describe::stored_value(history, operation.call.key(), value))
            }
            (_, Outcome::Read(None)) => texts::reads_nothing(key),
            (_, Outcome::Values(values)) => texts::reads(key, describe::values(history.values(values))),
            (call, Outcome::NotSwapped) => texts::fails_to(describe::call(call)),
            (call, _) => texts::asks_to(describe::call(call)),
        };
        Self {
            who: run.names.client(operation.client).to_owned(),
            text,
            look,
            from: operation.invoked,
            to: operation.returned.unwrap_or(Time::MAX),
            place: Some([operation.client.into(); 2]),
            ..Self::default()
        }
    }
}

/// Sorts the bars and sets their edges. Anything after `now` isn't known yet.
pub(super) fn arrange(bars: &mut [Bar], now: Time) {
    bars.put_in_order_by_key(|bar| (bar.from, !matches!(bar.look, Look::Fault | Look::Lag)));
    let mut markers = Vec::new();
    for bar in bars.iter_mut() {
        // An operation that takes no time still needs room.
        bar.to = if bar.to > now { Time::MAX } else { bar.to.max(Time(bar.from.0 + 1)) };
        markers.extend([bar.from, bar.to]);
    }
    markers.put_in_order();
    markers.dedup();
    let rank = |at: Time| markers.partition_point(|moment| *moment < at);
    let mut positions: Vec<f64> = (0..markers.len()).map(|rank| rank as f64).collect();
    for end in 0..markers.len() {
        for bar in bars.iter().filter(|bar| rank(bar.to) == end) {
            let is_wordy = bar.to != Time::MAX && bar.text.chars().count() > WORDY;
            let width = if is_wordy { 1.5 * WIDTH } else { WIDTH };
            let lacking = (width - positions[end] + positions[rank(bar.from)]).max(0.0);
            positions[end..].iter_mut().for_each(|position| *position += lacking);
        }
    }
    for bar in bars {
        bar.edges = [bar.from, bar.to].map(|at| positions[rank(at)] / positions[markers.len() - 1]);
    }
}
