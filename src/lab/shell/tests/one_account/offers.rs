//! An accepted offer keeps its word: its replay removes the consequence that it names, and gives the totals on its label.

use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::time::Span;

use super::super::returning::tab::Tab;
use super::super::*;
use super::recount::{DEADLINE, Recount, is_stale};
use super::screen::Screen;
use crate::run::Run;
use crate::trade::table::Table;
use crate::trade::tests::try_remedies;

/// The failed requests and the stale reads among those that were sent in the table's period. Call it at the period's end.
fn recount(run: &Run, table: &Table) -> [usize; 2] {
    let (history, now) = (run.session.cluster().history(), run.session.now());
    let is_sent = |at: Time| (table.period.from_ns..=table.period.until_ns).contains(&at.0);
    let single = || history.operations.iter().filter(|one| one.query.is_none() && is_sent(one.invoked));
    let queries = history.queries.iter().filter(|one| is_sent(one.invoked));
    let results = single()
        .map(|one| (one.invoked, one.returned, one.outcome.is_success()))
        .chain(queries.map(|one| (one.invoked, one.returned, one.is_exact())));
    let has_failed = |(sent, ended, succeeded): &(Time, Option<Time>, bool)| {
        !succeeded || ended.unwrap_or(now).since(*sent) > DEADLINE
    };
    let is_wrong = |one: &&Operation| is_stale(&history.operations, one) || is_forged(history, one);
    let reads = single().filter(|one| one.call.kind() == CallKind::Read && one.outcome.is_success());
    [results.filter(has_failed).count(), reads.filter(is_wrong).count()]
}

/// The writes of the period that the simulator has recorded as lost, five seconds after all nodes are back.
fn lost_after_a_heal(run: &Run, table: &Table) -> usize {
    let mut copy = Session::new(run.session.scenario().clone()).expect("it is valid").with_thinning();
    copy.advance(run.session.now(), u64::MAX);
    copy.fork();
    for node in run.frame.nodes.iter().filter(|node| node.status != Status::Up) {
        _ = copy.act(if node.status == Status::Down {
            Action::Restart(node.id)
        } else {
            Action::Resume(node.id)
        });
    }
    _ = copy.act(Action::HealAll);
    copy.advance(copy.now() + Span::from_s(5), u64::MAX);
    let is_of_period = |op: usize| copy.cluster().history().operations[op].invoked.0 <= table.period.until_ns;
    let losses = copy.cluster().losses().iter();
    losses.filter(|loss| loss.certain.0 >= table.period.from_ns && is_of_period(loss.op.index())).count()
}

/// Presses the button, if there is one. Returns its label, which is empty otherwise.
pub(super) fn accept(tab: &mut Tab) -> String {
    try_remedies(&mut tab.lab);
    let Some(offer) = tab.lab.trade.offer().cloned() else { return String::new() };
    let previous = tab.lab.run(Side::A).session.scenario().clone();
    tab.does(Lab::accept_trade);
    if offer.control == "cut-off" {
        return offer.label;
    }
    let screen = Screen::of(&mut tab.lab, Side::A);
    let (run, about) = (tab.lab.run(Side::A), format!("{}: {}", offer.label, offer.details));
    let table = tab.lab.trade.table(run).unwrap_or_else(|| panic!("{about}: there is no table"));
    let [failed, stale, lost] =
        [0, 1, 2].map(|row| table.rows[row].cells.each_ref().map(|cell| cell.value.unwrap() as usize));
    let mut old = Run::new(previous).expect("it is valid");
    old.session.advance(run.session.now(), u64::MAX);
    old.session.frame(&mut old.frame);
    for (column, run) in [&old, run].into_iter().enumerate() {
        let [counted_failed, counted_stale] = recount(run, &table);
        assert_eq!(failed[column], counted_failed, "{about}: {table:?}");
        if Recount::of(run, screen.window()).has_plain_values() {
            assert_eq!(stale[column], counted_stale, "{about}: {table:?}");
        }
        // The simulator's record lacks the overwritten writes.
        let (counted, has_overwrites) = (lost_after_a_heal(run, &table), run.session.contract().overwrites);
        assert!(
            lost[column] == counted || has_overwrites && lost[column] > counted,
            "{about}: {counted}, {table:?}"
        );
    }
    for (name, [old, new]) in [("failed requests", failed), ("stale reads", stale), ("lost writes", lost)] {
        let change = format!("{name} {} from {old} to {new}", if new < old { "fall" } else { "rise" });
        assert!(!about.contains(name) || about.replace(',', "").contains(&change), "{about}: {table:?}");
    }
    let is_removed = match offer.label.as_str() {
        "Keep serving" => !screen.has_red_card() && failed[1] < failed[0],
        "Keep reads fresh" => stale[0] > 0 && stale[1] == 0,
        "Keep every write" => lost[0] > 0 && lost[1] == 0,
        "Replay without pre-vote" => run.takeovers().len() > old.takeovers().len(),
        _ => failed[1] < failed[0],
    };
    assert!(is_removed, "{about}: {table:?}\n{screen}");
    offer.label
}
