//! The overview of every protocol, and the key that it opens on.

use netsplit_scenario::Scenario;
use netsplit_scenario::format::text;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Shape;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Endpoint, Value};
use netsplit_sim::time::Time;

use super::*;
use crate::state::run::selection::{Selected, Target};
use crate::state::run::values::Wanted;

fn play(run: &mut Run, ms: u64) {
    run.session.advance(Time(ms * 1_000_000), u64::MAX);
    run.update(Wanted::FIRST_KEY, crate::state::run::Accuracy::Fast);
}

fn run_of(scenario: Scenario, ms: u64) -> Run {
    let mut run = Run::new(scenario).expect("valid");
    play(&mut run, ms);
    run
}

fn file(path: &str, ms: u64) -> Run {
    let path = format!("{}/../../static/runs/{path}.toml", env!("CARGO_MANIFEST_DIR"));
    run_of(text::parse(&std::fs::read_to_string(path).expect("the run exists")).expect("valid"), ms)
}

/// Nodes 300 km apart, and two clients that send only what the script says.
fn scripted(settings: &str, nodes: usize, script: &str, ms: u64) -> Run {
    let nodes: Vec<String> = (1..=nodes)
        .map(|node| {
            format!(r#"{{ name = "n{node}", x_km = {}, y_km = {} }}"#, node % 7 * 300, node / 7 * 300)
        })
        .collect();
    let client =
        |name, home| format!(r#"{{ name = "{name}", home = "{home}", pace = {{ kind = "silent" }} }}"#);
    let clients = [client("Ada", "n1"), client("Bo", "n2")].join(",");
    let all = format!(
        "keys = 6\n{settings}\nnodes = [{}]\nclients = [{clients}]\nscript = [{script}]",
        nodes.join(",")
    );
    run_of(text::parse(&all).expect("valid"), ms)
}

fn write(ms: u64, client: &str, key: u32) -> String {
    format!(r#"{{ at_ms = {ms}, action = "write", client = "{client}", key = {key} }},"#)
}

fn opened(run: &mut Run) -> Overview {
    let key = Focus::default().key(run);
    Overview::for_panel(run, key, 8, None).0
}

fn column(overview: &Overview, row: usize, title: &str) -> Vec<Shape> {
    let place = overview.columns.iter().position(|column| column.title == title).expect(title);
    overview.rows[row].facts[place].iter().map(|fact| fact.shape.clone()).collect()
}

fn counters(shape: &Shape) -> Vec<(u16, u128)> {
    let Shape::Counters(counters) = shape else { panic!("{shape:?}") };
    counters.iter().map(|counter| (counter.node.0, counter.count)).collect()
}

#[test]
fn every_protocol_shows_a_log_or_values_for_all_its_nodes() {
    for entry in netsplit_protocols::ALL {
        let id = (entry.about)().id;
        let mut run = run_of(Scenario::default().with_protocol(id).0, 2_000);
        run.session.edit().act(Action::Crash(NodeId(1))).expect("valid");
        play(&mut run, 2_001);
        let overview = opened(&mut run);
        assert_eq!(overview.rows.len(), run.frame.nodes.len(), "{id}");
        assert!(overview.rows[1].is_down && !overview.rows[0].is_down, "{id}");
        assert!(overview.rows.iter().all(|row| row.facts.len() == overview.columns.len()), "{id}");
        let stored: Vec<_> =
            overview.rows.iter().flat_map(|row| &row.values).flat_map(|of| &of.stored).collect();
        assert_ne!(overview.has_slot(|slot| matches!(slot, Slot::Entry(_))), !stored.is_empty(), "{id}");
        assert!(stored.iter().all(|one| one.version.is_some() == overview.versions.is_some()), "{id}");

        run.viewpoint = Some(NodeId(2));
        assert!(opened(&mut run).rows.iter().map(|row| row.id).eq([NodeId(2)]), "{id}");
    }
}

#[test]
fn neither_table_calls_a_key_missing_on_a_node_that_is_not_its_replica() {
    let run = scripted("protocol = { name = \"quorum\", n = 3, r = 2, w = 2 }", 5, &write(10, "Ada", 1), 500);
    let overview = Overview::for_panel(&run, Key(1), 8, None).0;
    let in_rows: Vec<_> =
        overview.rows.iter().flat_map(|row| &row.values).map(|values| values.state).collect();
    assert_eq!(in_rows.iter().filter(|state| **state == keys::State::NotHere).count(), 2);
    let table = keys::keys(&run, &visible(&run).collect::<Vec<_>>(), &overview.logs, &Paging::default());
    assert_eq!(table.rows[0].cells.iter().map(|(_, state)| *state).collect::<Vec<_>>(), in_rows);
    assert_eq!(table.differing, 0);
}

#[test]
fn an_isolated_leader_keeps_uncommitted_entries_that_the_new_leader_will_overwrite() {
    let mut run = scripted("protocol = { name = \"raft\" }", 3, "", 1_000);
    let old = run.leader().expect("one was elected");
    let client = run.session.find("Ada").and_then(Endpoint::client).expect("a client");
    let call = Call::Write { key: Key(0), value: Value::FRESH };
    for other in (0..3).map(NodeId).filter(|node| *node != old) {
        run.session.edit().act(Action::Cut(old.into(), other.into())).expect("valid");
    }
    run.session.edit().act(Action::Operate(client, call)).expect("valid");
    play(&mut run, 2_000);
    let (overview, new) = (opened(&mut run), run.leader().expect("another was elected"));
    let second = |node: NodeId| match &overview.log.as_ref().expect("a log").rows[node.index()].slots[1] {
        Slot::Entry(entry) => (entry.term, entry.is_committed, entry.is_doomed),
        other => panic!("{other:?}"),
    };
    assert_eq!(second(old), (overview.rows[old.index()].term, false, true));
    assert_eq!(second(new), (overview.rows[new.index()].term, true, false));
    let election = |node: NodeId| overview.rows[node.index()].election.expect("Raft has elections");
    let follower = election(NodeId(3 - old.0 - new.0));
    assert!(follower.timer.is_some_and(|timer| timer.hears_leader) && election(new).timer.is_none());
    assert_eq!(follower.voted_for, Some(new));
}

#[test]
fn a_backup_entry_is_ticked_only_once_the_primary_has_the_acknowledgement() {
    let mut run = scripted("protocol = { name = \"primary-backup\" }", 2, &write(100, "Ada", 1), 99);
    let mut stages = Vec::new();
    for ms in 100..130 {
        play(&mut run, ms);
        let overview = opened(&mut run);
        let written = overview.log.iter().flat_map(|log| &log.rows[1].slots).find_map(|slot| match slot {
            Slot::Entry(entry) if entry.text.starts_with("k1") => Some(entry.is_acknowledged),
            _ => None,
        });
        stages.push(written);
    }
    stages.dedup();
    assert_eq!(stages, [None, Some(false), Some(true)]);
}

#[test]
fn siblings_have_their_own_dots_and_their_key_has_one_vector() {
    let overview = opened(&mut file("conflicts/version-vector", 150));
    let stored = &overview.rows[0].values.as_ref().expect("values").stored;
    let dots: Vec<_> =
        stored.iter().map(|one| counters(&one.version.as_ref().expect("a dot").shape)).collect();
    assert_eq!(dots, [[(0, 1)], [(1, 1)]]);
    assert_eq!(
        column(&overview, 0, "Version vector").iter().map(counters).collect::<Vec<_>>(),
        [[(0, 1), (1, 1)]]
    );
}

#[test]
fn a_concurrent_counter_is_not_called_older() {
    let overview = opened(&mut file("conflicts/crdt", 600));
    let states: Vec<_> =
        overview.rows.iter().flat_map(|row| &row.values).map(|values| values.state.words().0).collect();
    assert_eq!(states, ["differs", "newest"]);
}

#[test]
fn participants_keep_their_locks_while_the_coordinator_is_down() {
    let overview = opened(&mut file("transactions/coordinator-crashes", 108));
    assert!(
        matches!(&column(&overview, 2, "Votes received")[..], [Shape::Replies(asked)] if asked.len() == 2)
    );
    let overview = opened(&mut file("transactions/coordinator-crashes", 1_000));
    for node in [0, 1] {
        assert_eq!(column(&overview, node, "Locks"), [Shape::Lock(Key(node as u32))]);
        assert_eq!(column(&overview, node, "Own vote"), [Shape::Node(NodeId(2))]);
    }
    assert_eq!(column(&overview, 2, "Decision"), [], "it crashed before any vote arrived");
}

#[test]
fn the_key_changes_only_for_a_stronger_reason() {
    let script = [
        write(10, "Ada", 3),
        write(100, "Ada", 3),
        write(200, "Ada", 3),
        write(300, "Ada", 5),
        write(300, "Bo", 5),
    ];
    let mut run =
        scripted("protocol = { name = \"quorum\", versions = \"vectors\" }", 3, &script.concat(), 0);
    let mut focus = Focus::default();
    assert_eq!(focus.key(&mut run), Key(2), "the script uses it most");
    play(&mut run, 400);
    assert_eq!(focus.key(&mut run), Key(4), "it has siblings");

    let pair = r#"{ at_ms = 100, action = "pair", client = "Ada", first = 5, second = 6 }, { at_ms = 103, action = "crash", node = "n1" }"#;
    let script = write(10, "Bo", 2) + &write(50, "Bo", 2) + pair;
    let mut run = scripted("protocol = { name = \"two-phase-commit\" }", 3, &script, 90);
    assert_eq!(Focus::default().key(&mut run), Key(1));
    play(&mut run, 200);
    assert_eq!(Focus::default().key(&mut run), Key(4), "it is locked");
}

#[test]
fn a_node_lists_its_shards_by_the_letters_on_the_map_even_while_they_move_or_it_is_cut_off() {
    let settings = "protocol = { name = \"raft\" }\npartitioning = { scheme = \"modulo\", replicas = 3 }";
    let script =
        r#"{ at_ms = 900, action = "crash", node = "n6" }, { at_ms = 1000, action = "leave", node = "n5" }"#;
    let mut run = scripted(settings, 6, script, 800);
    let listed = |run: &Run, node: &NodeFrame| -> Vec<String> {
        let tables =
            inspect(run, node).tables.into_iter().filter(|table| table.title == "Shards on this node");
        tables.flat_map(|table| table.rows).map(|row| row[0].clone()).collect()
    };
    for node in &run.frame.nodes {
        let chips = run.shards().expect("it is sharded").copies(node.id);
        let letters = listed(&run, node);
        assert!(letters.len() == chips.len() && chips.iter().all(|chip| letters.contains(&chip.label)));
    }
    let mut has_moved = false;
    for ms in (1_000..4_000).step_by(20) {
        play(&mut run, ms);
        has_moved |= run.shard_map().is_some_and(|map| !map.moves.is_empty());
        for name in run.frame.nodes.iter().flat_map(|node| listed(&run, node)) {
            assert!(name.bytes().all(|letter| letter.is_ascii_uppercase()), "{name} at {ms} ms");
        }
    }
    assert!(has_moved);
}

#[test]
fn a_shard_names_the_nodes_of_the_cluster_in_its_vectors() {
    let settings = "protocol = { name = \"quorum\", versions = \"vectors\" }\npartitioning = { scheme = \"modulo\", replicas = 3 }";
    let run = scripted(settings, 6, &(1..=6).map(|key| write(500, "Ada", key)).collect::<String>(), 1_000);
    for key in (0..6).map(Key) {
        let overview = Overview::for_panel(&run, key, 8, None).0;
        let members = &run.shard_map().and_then(|map| map.owner(key)).expect("a shard").members;
        for (place, row) in overview.rows.iter().enumerate() {
            let vector: Vec<_> =
                column(&overview, place, "Version vector").iter().flat_map(counters).collect();
            assert_eq!(vector.len(), usize::from(members.contains(&row.id)), "{key:?} at {}", row.name);
            assert!(
                vector.iter().all(|(node, _)| members.contains(&NodeId(*node))),
                "{vector:?} of {members:?}"
            );
        }
    }
}

#[test]
fn a_large_cluster_is_counted_in_full_and_lists_the_selected_node() {
    let mut run = scripted("protocol = { name = \"gossip\" }", 40, &write(10, "Ada", 1), 14);
    run.select(Some(Selected::Target(Target::Endpoint(NodeId(39).into()))));
    let (overview, more) = Overview::for_panel(&run, Key(0), 8, None);
    assert!(is_crowded(&run) && more.is_some() && overview.rows[0].id == NodeId(39));
    let groups: Vec<_> =
        census(&run, Some(Key(0))).into_iter().map(|group| (group.label, group.nodes)).collect();
    let have = run.frame.nodes.iter().filter(|node| !node.replica.keys.is_empty()).count();
    assert_eq!(groups, [("no value".to_owned(), 40 - have), ("v1".to_owned(), have)]);
}
