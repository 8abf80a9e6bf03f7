//! Puts the changes of a link into words, such as “Moved Tokyo to Delhi, then cut Ashburn–London.”

use netsplit_sim::time::Time;
use netsplit_texts::capitalised;

use super::texts;
use crate::run::changes::Change;
use crate::run::side::Side;
use crate::units;
use crate::workspace::runs::Runs;

/// The most characters that the named changes may take, so that the summary fits a phone. The first is always named.
const LONGEST: usize = 64;

/// A change, and its description.
pub(super) struct Told {
    pub(super) from: Time,
    pub(super) to: Time,
    pub(super) text: String,
}

/// The changes up to a moment, in order. Later changes are left out, because the link may be asking for a prediction.
pub(super) fn changes(runs: &Runs, until: Time) -> Vec<Told> {
    let of_side = |side: Side| -> Vec<Told> {
        let run = &runs[side];
        let tell =
            |change: Change| Told { from: change.from, to: change.to, text: run.describe_change(change) };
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

/// One sentence that names the first changes, and counts the others.
pub(super) fn summary(changes: &[Told]) -> String {
    let mut text = String::new();
    for (index, change) in changes.iter().enumerate() {
        let longer = if index == 0 { change.text.clone() } else { texts::then(&text, &change.text) };
        let left = changes.len() - index;
        // Counting a short last change would take as much room as naming it.
        let rest = texts::then(&text, texts::made(units::count(left as u64, texts::MORE_CHANGE)));
        let room = if left == 1 { LONGEST.max(rest.chars().count() + 5) } else { LONGEST };
        if index > 0 && longer.chars().count() > room {
            text = rest;
            break;
        }
        text = longer;
    }
    // Every description starts with a verb.
    capitalised(&text) + "."
}
