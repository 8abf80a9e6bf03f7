//! Puts the changes of a link into words, including those that belong to no incident.

use netsplit_sim::ids::EventId;
use netsplit_sim::time::Time;
use netsplit_texts::capitalised;

use super::texts;
use crate::explain::finding::step::{Fact, Step};
use crate::state::run::changes::Change;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Runs;
use crate::units;

/// A change, and its description.
pub(super) struct Told {
    pub(super) from: Time,
    event: Option<EventId>,
    text: String,
}

/// The changes up to a moment, in order. Later changes are left out, because the link may be asking for a prediction.
pub(super) fn changes(runs: &Runs, until: Time) -> Vec<Told> {
    let of_side = |side: Side| -> Vec<Told> {
        let run = &runs[side];
        let tell = |change: Change| Told {
            from: change.from,
            event: run.event_of(change),
            text: run.describe_change(change),
        };
        run.changes_until(until).into_iter().map(tell).collect()
    };
    let mut all = of_side(Side::A);
    if !runs.is_comparing() {
        return all;
    }
    let mut only_b = of_side(Side::B);
    for change in &mut all {
        match only_b.iter().position(|other| other.from == change.from && other.text == change.text) {
            Some(index) => _ = only_b.remove(index),
            None => change.text = texts::in_run(&change.text, Side::A.letter()),
        }
    }
    for change in only_b {
        let index = all.partition_point(|other| other.from <= change.from);
        all.insert(index, Told { text: texts::in_run(&change.text, Side::B.letter()), ..change });
    }
    all
}

/// Names the last of some changes, and counts the others.
pub(super) fn earlier(changes: &[Told]) -> Option<String> {
    let (last, others) = changes.split_last()?;
    Some(match others.len() {
        0 => texts::earlier(&last.text),
        count => texts::earlier_and_more(&last.text, units::count(count as u64, texts::OTHER_CHANGE)),
    })
}

impl Told {
    pub(super) fn step(&self) -> Step {
        Step { event: self.event, ..Step::state(self.from, Fact::Told(capitalised(&self.text))) }
    }
}
