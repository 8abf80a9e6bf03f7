//! The parts of a CRDT counter, and the table that shows how a replica merged another's state into its own.

use netsplit_protocols::profile::recovery::Mechanism;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{EventId, NodeId, Value};

use super::{Watch, texts, values};
use crate::state::run::Run;
use crate::state::run::values::copies::Held;
use crate::state::run::values::history::Content;
use crate::state::run::values::{Look, ValueTile, Values};

const MOST_COLUMNS: usize = 5;

#[derive(Clone, Debug, PartialEq)]
pub struct MergeTable {
    pub title: String,
    /// Says what the columns are.
    pub heading: &'static str,
    pub columns: Vec<String>,
    /// The sign between the cells, if any.
    pub joint: &'static str,
    /// The receiver, the sender and the result, each with its label, its cells and the key's value.
    pub rows: Vec<(String, Vec<ValueTile>, String)>,
}

/// The nodes that have a part of the counter. In a small cluster, that is all of them.
pub(super) fn origins(values: &Values) -> Vec<NodeId> {
    let has_added = |node: &NodeId| {
        values
            .history
            .writes
            .iter()
            .any(|write| write.applied.first().is_some_and(|(first, _)| first == node))
    };
    values
        .copies
        .iter()
        .map(|copy| copy.node)
        .filter(|node| values.copies.len() <= 3 || has_added(node))
        .collect()
}

/// The sum of the additions at `origin` that a node had before an event, and their number. A node that has an
/// addition also has the earlier ones from the same origin.
pub(super) fn part(
    run: &Run,
    values: &Values,
    origin: NodeId,
    node: NodeId,
    before: EventId,
) -> (i64, usize) {
    let (mut sum, mut known) = (0_i64, (0, 0));
    let own = values
        .history
        .writes
        .iter()
        .filter(|write| write.applied.first().is_some_and(|(first, _)| *first == origin));
    for (count, write) in (1..).zip(own) {
        if let Some(Call::Add { amount, .. }) = run.operation(write.op).map(|one| one.call) {
            sum = sum.wrapping_add(amount);
        }
        if write.applied_at(node).is_some_and(|event| event < before) {
            known = (sum, count);
        }
    }
    known
}

/// False after a wipe, which the additions don't show.
pub(super) fn adds_up(parts: impl Iterator<Item = i64>, held: &[Held]) -> bool {
    parts.fold(0, i64::wrapping_add)
        == held.first().and_then(|held| held.value).map_or(0, |value| value.0 as i64)
}

/// A counter's sum, or a set such as `{1, 3}`.
pub(super) fn state_text(run: &Run, values: &Values, held: &[Held]) -> String {
    let elements: Vec<_> = held
        .iter()
        .filter(|held| held.value.is_some())
        .map(|held| run.value_text(values, held.value))
        .collect();
    match values.history.content {
        Content::Set => format!("{{{}}}", elements.join(", ")),
        _ => held.first().and_then(|held| held.value).map_or(0, |value| value.0 as i64).to_string(),
    }
}

impl Watch {
    /// The first merge after the user's last update, if a fault had kept the replicas apart.
    pub fn merge_table(&self, run: &Run) -> Option<MergeTable> {
        let values = values(run).filter(|values| values.history.content != Content::Register)?;
        let (mark, repair) = self
            .repairs(run)
            .find(|(mark, repair)| repair.mechanism == Mechanism::Merge && mark.at <= run.session.now())?;
        let name = |node: NodeId| run.place_name(node.into()).to_owned();
        let is_counter = values.history.content == Content::Counter;
        // Each column has its name, and in each row a text and a number that identifies the state.
        let mut columns: Vec<(String, [(String, usize); 3])> = Vec::new();
        if is_counter {
            let parts = |origin: &NodeId| {
                let (own, theirs) = (
                    part(run, values, *origin, mark.node, mark.event),
                    part(run, values, *origin, repair.from, repair.sent_event),
                );
                (name(*origin), [own, theirs, if own.1 < theirs.1 { theirs } else { own }])
            };
            let all: Vec<_> = origins(values).iter().map(parts).collect();
            if !(0..3).all(|row| adds_up(all.iter().map(|(_, parts)| parts[row].0), &repair.values[row])) {
                return None;
            }
            columns.extend(
                all.into_iter()
                    .map(|(name, parts)| (name, parts.map(|(sum, count)| (sum.to_string(), count)))),
            );
        } else {
            let has = |held: &[Held], value: Value| held.iter().any(|held| held.value == Some(value));
            let added =
                values.history.writes.iter().filter_map(|write| run.operation(write.op)?.call.writes());
            for value in added.filter(|value| repair.values.iter().any(|held| has(held, *value))) {
                let missing =
                    if has(&repair.values[2], value) { crate::units::NO_SAMPLE } else { texts::REMOVED };
                let cell = |held: &Vec<Held>| {
                    if has(held, value) {
                        (run.value_text(values, Some(value)), 1)
                    } else {
                        (missing.to_owned(), 0)
                    }
                };
                columns.push((String::new(), repair.values.each_ref().map(cell)));
            }
        }
        let row = |(row, label): (usize, String)| {
            let tile = |(_, cells): &(String, [(String, usize); 3])| {
                let is_kept = cells[0].1 != cells[1].1 && cells[row].1 == cells[2].1;
                ValueTile::new(cells[row].0.clone(), if is_kept { Look::Newest } else { Look::Plain })
            };
            (label, columns.iter().map(tile).collect(), state_text(run, values, &repair.values[row]))
        };
        let labels = [texts::had(name(mark.node)), texts::had(name(repair.from)), texts::MERGED.to_owned()];
        (columns.len() <= MOST_COLUMNS).then(|| MergeTable {
            title: texts::merge_at(name(mark.node)),
            heading: if is_counter { texts::ADDED_AT } else { texts::ELEMENTS },
            columns: columns.iter().map(|(name, _)| name.clone()).collect(),
            joint: if is_counter { "+" } else { "" },
            rows: labels.into_iter().enumerate().map(row).collect(),
        })
    }
}
