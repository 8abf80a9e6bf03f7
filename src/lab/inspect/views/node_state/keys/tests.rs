//! The keys of a run's nodes side by side.

use netsplit_sim::action::Action;
use netsplit_sim::ids::Value;

use super::*;
use crate::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::lab;
use crate::state::run::side::Side;

fn page(example: usize, ms: u64) -> Lab {
    let mut lab = lab();
    lab.open_example(example);
    play_to(&mut lab, ms);
    lab
}

fn play_to(lab: &mut Lab, ms: u64) {
    crate::shell::tests::play_to(lab, Time(ms * 1_000_000));
}

fn table(lab: &Lab) -> Keys<'_> {
    let nodes: Vec<&NodeFrame> = lab.run(Side::A).frame.nodes.iter().collect();
    keys(
        lab.run(Side::A),
        &nodes,
        &Logs::of(&lab.run(Side::A).session, &nodes),
        &lab.inspect.views[Side::A].paging,
    )
}

#[test]
fn the_cells_are_what_the_replicas_hold() {
    assert!(table(&page(1, 0)).rows.is_empty());
    let lab = page(1, 400);
    let table = table(&lab);
    assert_eq!(table.listed, table.rows.len());
    for (place, node) in lab.run(Side::A).frame.nodes.iter().enumerate() {
        for row in &table.rows {
            let shown: Vec<OpId> = row.cells[place].0.iter().map(|view| view.op).collect();
            let held = node.replica.keys.iter().filter(|view| view.key == row.key);
            assert_eq!(shown, held.map(|view| view.op).collect::<Vec<_>>());
        }
    }
}

#[test]
fn a_replica_that_lags_is_marked_and_the_filter_finds_it() {
    let mut lab = page(1, 300);
    lab.act_by_menu(Action::Isolate(NodeId(1).into()));
    play_to(&mut lab, 900);
    let all = table(&lab);
    let behind: Vec<_> = all.rows.iter().filter(|row| row.differs).collect();
    assert!(!behind.is_empty() && behind.len() == all.differing);
    for row in &behind {
        assert!(matches!(row.cells[1].1, State::Older | State::Missing), "{row:?}");
        assert!(row.cells[1].1.words().1.is_some(), "it has a sign");
        assert_eq!(row.cells[0].1, State::Newest);
    }
    let behind = behind.len();
    lab.inspect.views[Side::A].paging.differing = true;
    let only = table(&lab);
    assert!(only.rows.len() == behind && only.rows.iter().all(|row| row.differs));
    // A node that is down shows its disk, which doesn't count as a difference.
    lab.act_by_menu(Action::Crash(NodeId(1)));
    assert_eq!(table(&lab).differing, 0);
    // A single node has nothing to differ from.
    let nodes = [&lab.run(Side::A).frame.nodes[2]];
    let alone = keys(lab.run(Side::A), &nodes, &Logs::default(), &lab.inspect.views[Side::A].paging);
    assert!(alone.differing == 0 && alone.rows.iter().all(|row| row.cells.len() == 1));
}

#[test]
fn what_changed_at_the_latest_event_is_new() {
    let mut lab = page(1, 0);
    for _ in 0..4_000 {
        lab.step();
        let trace = lab.run(Side::A).session.cluster().trace().kept();
        let latest = trace.last().expect("something happened");
        if let EventKind::Visible { node, key, .. } = latest.kind {
            assert_eq!(changed(trace, latest.at), [(node, key)].into());
            return;
        }
    }
    panic!("no copy ever showed a write");
}

#[test]
fn with_sharding_only_owners_have_a_cell() {
    let title = "Shard and replicate: A, B and C";
    let number = crate::state::examples::ALL.iter().position(|example| example.title == title);
    let lab = page(number.expect("there is such an example"), 800);
    let table = table(&lab);
    let has = |state: State| table.rows.iter().flat_map(|row| &row.cells).any(|cell| cell.1 == state);
    assert!(has(State::NotHere) && has(State::Newest));
}

#[test]
fn ten_thousand_keys_are_shown_one_page_at_a_time() {
    let mut lab = page(1, 300);
    let pattern = lab.run(Side::A).frame.nodes[0].replica.keys[0];
    for node in &mut lab.run_mut(Side::A).frame.nodes {
        let key = |key| KeyView { key: Key(key), ..pattern };
        node.replica.keys = (0..10_000).map(key).collect();
    }
    lab.run_mut(Side::A).frame.nodes[1].replica.keys.remove(7_777);
    let first = table(&lab);
    assert_eq!((first.rows.len(), first.listed, first.differing), (PAGE, 10_000, 1));
    lab.inspect.views[Side::A].paging.from = 9_995;
    let last = table(&lab);
    assert_eq!((last.from, last.rows.last().map(|row| row.key)), (9_990, Some(Key(9_999))));
    // A list that got shorter shows its last page.
    lab.inspect.views[Side::A].paging.differing = true;
    let only = table(&lab);
    assert_eq!((only.from, only.rows.len(), only.rows[0].key), (0, 1, Key(7_777)));
    lab.inspect.views[Side::A].paging.from = usize::MAX;
    assert_eq!(table(&lab).from, 0);
}

fn view(key: u32, counter: u64, op: u32) -> KeyView {
    KeyView {
        key: Key(key),
        value: Value(u64::from(op)),
        version: Version { counter, node: NodeId(0) },
        op: OpId(op),
    }
}

fn all(_: usize) -> bool {
    true
}

fn none(_: usize) -> bool {
    false
}

#[test]
fn cells_are_compared_with_the_newest_replica() {
    let (new, old) = ([view(0, 5, 2)], [view(0, 3, 1)]);
    let row: [&[KeyView]; 3] = [&new, &old, &[]];
    assert_eq!(states(&row, &all, &none), [State::Newest, State::Older, State::Missing]);
    // A replica on a node that doesn't own the key doesn't count.
    let owns = |place: usize| place > 0;
    assert_eq!(states(&row, &owns, &none), [State::NotHere, State::Newest, State::Missing]);
    assert_eq!(states(&[&[], &[]], &all, &none), [State::Newest, State::Newest]);
    // A value that will be discarded is never the newest, whatever its version.
    let is_doomed = |place: usize| place == 0;
    assert_eq!(states(&row, &all, &is_doomed), [State::Doomed, State::Newest, State::Missing]);
}

#[test]
fn no_value_of_a_script_is_called_older() {
    let (one, other) = ([view(0, 5, 2)], [view(0, 3, 1)]);
    assert_eq!(
        states_by_value(&[&one, &other, &other], &all),
        [State::Differs, State::Newest, State::Newest]
    );
    assert_eq!(states_by_value(&[&one, &other, &[]], &all), [State::Differs, State::Differs, State::Missing]);
}

#[test]
fn the_majority_decides_among_equally_new_replicas() {
    let (both, one) = ([view(0, 3, 1), view(0, 5, 2)], [view(0, 5, 2)]);
    assert_eq!(states(&[&both, &one, &both], &all, &none), [State::Newest, State::Differs, State::Newest]);
}
