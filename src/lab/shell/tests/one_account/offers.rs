//! An accepted offer keeps its word: its table shows the gain and the price that its small line has promised.

use super::super::returning::tab::Tab;
use super::super::*;
use super::screen::Screen;
use super::table::{self, Recounted};
use crate::compare::trade::tests::try_remedies;

/// Presses the button, if there is one. Returns its label, which is empty otherwise.
pub(super) fn accept(tab: &mut Tab) -> String {
    try_remedies(&mut tab.lab);
    let Some(offer) = tab.lab.compare.trade.offer().cloned() else { return String::new() };
    let mut previous = tab.lab.run(Side::A).session.scenario().clone();
    tab.does(Lab::accept_trade);
    if offer.control == "cut-off" {
        return offer.label;
    }
    let screen = Screen::of(&mut tab.lab, Side::A);
    let (run, about) = (tab.lab.run(Side::A), format!("{}: {}", offer.label, offer.details));
    let table = tab.lab.table().unwrap_or_else(|| panic!("{about}: there is no table"));
    assert!(!table.is_outdated, "{about}: the table doesn't reuse the offer's trial");
    if offer.control == "serve-more" {
        previous.keys = run.session.scenario().keys;
    }
    let [old, new] =
        [&previous, run.session.scenario()].map(|scenario| Recounted::of(scenario, table.period));
    assert_eq!(table::wrong_claim(&offer.details, &[old.clone(), new.clone()]), None, "{about}: {table:?}");
    let is_gain = |id: &str| {
        let row = table.rows.iter().find(|row| row.id == id && row.is_different);
        row.is_some_and(|row| row.cells[1].value < row.cells[0].value)
    };
    let is_kept = match offer.label.as_str() {
        "Keep serving" => {
            (!screen.has_red_card() || screen.now.0 < table.period.until_ns) && new.failed < old.failed
        }
        "Keep reads fresh" => is_gain("stale") && new.stale.is_none_or(|stale| stale == 0),
        "Keep every write" => is_gain("lost") && new.lost == 0,
        "Respond faster" => {
            let total = |one: &Recounted| one.write_ms.unwrap_or(0.0) + one.read_ms.unwrap_or(0.0);
            total(&new) < total(&old) && new.failed <= old.failed
        }
        "Serve more" => new.throughput > 1.1 * old.throughput,
        "Replay without pre-vote" => new.takeovers > old.takeovers,
        _ => is_gain("failed"),
    };
    assert!(is_kept, "{about}: {table:?}\n{screen}");
    offer.label
}
