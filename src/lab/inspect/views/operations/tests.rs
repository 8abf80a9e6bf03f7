//! The timeline of the operations, compared with runs.

use netsplit_sim::action::Action;
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::bars::{Bars, bars};
use super::card::explained;
use super::*;
use crate::Lab;
use crate::inspect::views::time_window::WindowIntent;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on};
use crate::state::run::side::Side;

fn opened(ms: u64) -> Lab {
    let mut lab = lab();
    play(&mut lab, ms);
    lab
}

fn play(lab: &mut Lab, ms: u64) {
    play_on(lab, ms);
    let (run, views) = (&mut lab.workspace.runs[Side::A], &mut lab.inspect.views[Side::A]);
    views.operations.follow(run);
    views.spacetime.change_window(run, WindowIntent::ShowedAll);
}

fn draw(lab: &Lab) -> Bars {
    bars(
        lab.run(Side::A),
        &lab.inspect.views[Side::A].operations,
        lab.inspect.views[Side::A].spacetime.window(),
        None,
    )
}

fn history(lab: &Lab) -> &[Operation] {
    &lab.run(Side::A).session.cluster().history().operations
}

fn is_called_stale(lab: &Lab, read: &Operation) -> bool {
    explained(lab.run(Side::A), read).0.iter().any(|line| line.contains("is stale"))
}

#[test]
fn every_operation_is_a_bar_from_its_call_to_its_answer() {
    let lab = opened(600);
    let Bars { lanes, bars, left_out, .. } = draw(&lab);
    assert_eq!((bars.len(), left_out), (history(&lab).len(), 0));
    let window = lab.inspect.views[Side::A].spacetime.window();
    for bar in &bars {
        let operation = &history(&lab)[bar.op.index()];
        assert!((bar.from - window.x(operation.invoked)).abs() < 3.1, "{bar:?}");
        let (top, bottom) = lanes[operation.client.index()];
        assert!((top..bottom).contains(&bar.y));
        for other in bars.iter().filter(|other| other.op < bar.op && other.y == bar.y) {
            assert!(other.to <= bar.from + 3.1, "bars of one row do not cover each other");
        }
    }
}

#[test]
fn a_linearizable_history_has_a_point_on_every_completed_bar() {
    let lab = opened(600);
    assert_eq!(lab.inspect.views[Side::A].operations.linearizable, Some(true));
    let bars = draw(&lab).bars;
    let is_done = |op: OpId| history(&lab)[op.index()].outcome.is_success();
    let done: Vec<_> = bars.iter().filter(|bar| is_done(bar.op)).collect();
    assert!(done.len() > 5);
    for bar in done {
        let point = bar.point.expect("an answered operation took effect");
        assert!((bar.from..=bar.to).contains(&point), "{bar:?}");
    }
}

#[test]
fn a_stale_read_is_marked_and_explained() {
    let mut lab = opened(0);
    // Reads go to any replica, and writes wait for none.
    lab.open_example(1);
    play(&mut lab, 3_000);
    let operations = &lab.inspect.views[Side::A].operations;
    assert_eq!((operations.linearizable, operations.points.len()), (Some(false), 0));
    let witness = history(&lab).iter().rfind(|op| operations.is_witness(op.id)).expect("a witness");
    let drawn = draw(&lab).bars;
    assert!(drawn.iter().any(|bar| bar.op == witness.id));
    // A read is called stale if and only if the history proves it. The test checks that by trying every write.
    let mut stale = 0;
    for read in history(&lab) {
        let Outcome::Read(value) = read.outcome else { continue };
        let source = history(&lab).iter().find(|op| op.call.writes() == value && value.is_some());
        let is_stale = history(&lab).iter().any(|write| {
            write.call.kind() == CallKind::Write
                && write.outcome == Outcome::Written
                && write.call.key() == read.call.key()
                && write.returned_event < read.invoked_event
                && source.is_none_or(|source| {
                    source.returned.is_some() && source.returned_event < write.invoked_event
                })
        });
        assert_eq!(is_called_stale(&lab, read), is_stale, "{read:?}");
        stale += usize::from(is_stale);
    }
    assert!(stale > 0, "somebody read an old value");
}

#[test]
fn a_fresh_read_is_not_called_stale() {
    let lab = opened(1_500);
    assert_eq!(lab.inspect.views[Side::A].operations.linearizable, Some(true));
    let reads = || history(&lab).iter().filter(|op| matches!(op.outcome, Outcome::Read(_)));
    assert!(reads().count() > 3 && lab.inspect.views[Side::A].operations.broken.is_empty());
    assert!(!reads().any(|read| is_called_stale(&lab, read)));
}

#[test]
fn keys_lead_to_the_operations_of_a_client_and_to_the_next() {
    let lab = opened(800);
    let history = lab.run(Side::A).session.cluster().history();
    let beside = |from: &Operation, on, down| {
        lab.inspect.views[Side::A]
            .operations
            .beside(from, on, down, history)
            .map(|op| &history.operations[op.index()])
    };
    let last = history.operations.last().expect("somebody asked");
    let before = beside(last, -1, 0).expect("it is not the first");
    assert!(before.id < last.id && before.client == last.client);
    assert_eq!(beside(before, 1, 0), Some(last));
    assert_eq!(beside(last, 1, 0), None);
    let by = if last.client.0 == 0 { 1 } else { -1 };
    assert_eq!(beside(last, 0, by).map(|other| other.client.0 as isize), Some(last.client.0 as isize + by));
    assert_eq!(beside(last, 0, 100), None);
}

#[test]
fn the_timeline_follows_a_truncated_history() {
    let mut lab = opened(900);
    lab.scrub(Time(200_000_000));
    lab.act_by_menu(Action::Crash(NodeId(0)));
    play(&mut lab, 1_500);
    let after = draw(&lab);
    lab.inspect.views[Side::A].operations.invalidate();
    play(&mut lab, 0);
    assert_eq!(after, draw(&lab));
}
