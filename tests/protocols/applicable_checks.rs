//! A check reports only on what it applies to: the checks for registers on registers, and convergence on a key's replicas.

use netsplit_checkers::Verdict;
use netsplit_protocols::ALL;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::protocol::{About, Promise, Range};
use netsplit_sim::trace::EventKind;
use netsplit_test_seeds::runs_all_seeds;
use netsplit_tests::scripted::{self, call, fault, seek, violation};

const NODES: u16 = 4;
const KEYS: u32 = 3;
const SHARDED: &str = "partitioning = { scheme = 'round-robin', replicas = 3 }";
const REGISTER_CHECKS: [&str; 3] = ["linearizable", "read-your-writes-by-clock", "monotonic-reads-by-clock"];

fn result(session: &mut Session, name: &str) -> Verdict {
    session.check_results().iter().find(|(checker, _)| *checker == name).expect(name).1.clone()
}

/// The protocol's defaults, each other value of a choice or of a number of replicas, and with all seeds every pair of those.
fn modes(about: &About, nodes: u16) -> Vec<String> {
    let mut changes = Vec::new();
    for parameter in about.parameters.iter().filter(|parameter| !parameter.is_flaw()) {
        let ((least, most), default) = (parameter.range.bounds(nodes), parameter.range.default_value(nodes));
        let others = (least..=most).filter(|value| *value != default);
        let id = parameter.id;
        match &parameter.range {
            Range::Choice { of, .. } => {
                changes.extend(others.map(|value| (id, format!("'{}'", of[value as usize].id))));
            }
            Range::Replicas { .. } => changes.extend(others.map(|value| (id, value.to_string()))),
            Range::Count { .. } | Range::Time { .. } => {}
        }
    }
    let name = format!("name = '{}'", about.id);
    let mut modes = vec![name.clone()];
    for (place, (id, value)) in changes.iter().enumerate() {
        let one = format!("{name}, {id} = {value}");
        let others = changes[..place].iter().filter(|(other, _)| other != id && runs_all_seeds());
        modes.extend(others.map(|(id, value)| format!("{one}, {id} = {value}")));
        modes.push(one);
    }
    modes
}

/// A run in which a client at each node reads and updates for a while. `None` if the settings are invalid together, as R
/// above N is.
fn busy(mode: &str, sharding: &str, update: CallKind) -> Option<Session> {
    let list = |item: &dyn Fn(u16) -> String| (1..=NODES).map(item).collect::<Vec<_>>().join(", ");
    let update = update.name();
    // A node may learn a value only when it is asked, as in Paxos, so each client ends by reading every key.
    let reads = (1..=KEYS)
        .map(|key| list(&|n| format!("{{ at_ms = 2000, action = 'read', client = 'c{n}', key = {key} }}")));
    let stops = list(&|n| {
        format!("{{ at_ms = 1200, action = 'set-pace', client = 'c{n}', pace = {{ kind = 'silent' }} }}")
    });
    let source = format!(
        "keys = {KEYS}\nprotocol = {{ {mode} }}\n{sharding}\nnodes = [{}]\nclients = [{}]\nscript = [{}]",
        list(&|n| format!("{{ name = 'n{n}', x_km = {} }}", 700 * n)),
        list(&|n| format!(
            "{{ name = 'c{n}', home = 'n{n}', x_km = {}, mix = {{ read = 1, {update} = 3 }}, \
             pace = {{ kind = 'closed', think_ms = 30 }} }}",
            700 * n
        )),
        [stops].into_iter().chain(reads).collect::<Vec<_>>().join(", "),
    );
    Session::new(text::parse(&source).ok()?).ok()
}

/// Whether two nodes have different values of a key. A node counts only if it has ever applied a write to that key, which
/// is independent of what the protocol declares.
fn really_differ(session: &Session, nodes: &[NodeId]) -> bool {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    let values = |node: NodeId, key: Key| {
        let held = frame.nodes[node.index()].replica.keys.iter().filter(|held| held.key == key);
        let mut values: Vec<Value> = held.map(|held| held.value).collect();
        values.sort_unstable();
        values
    };
    let has_applied = |node: NodeId, key: Key| {
        let mut events = session.cluster().trace().kept().iter();
        events.any(|event| matches!(event.kind, EventKind::Visible { node: at, key: of, .. } if (at, of) == (node, key)))
    };
    let differs = |key| values(nodes[0], key) != values(nodes[1], key);
    (0..KEYS).map(Key).any(|key| differs(key) && nodes.iter().all(|&node| has_applied(node, key)))
}

/// What a run without faults reports although it shouldn't.
fn false_reports(session: &mut Session) -> Vec<String> {
    seek(session, 12_000);
    if matches!(result(session, "converges"), Verdict::Unknown(_)) {
        seek(session, 120_000);
    }
    let mut reports = Vec::from_iter(violation(session, "no-lost-writes"));
    for metric in ["thrown_away_writes", "unseen_writes"] {
        reports.extend(
            session
                .metrics()
                .value(metric)
                .filter(|count| *count > 0.0)
                .map(|count| format!("{metric} {count}")),
        );
    }
    let diverged = session.metrics().value("diverged_keys").expect("a metric");
    let is_guaranteed = session.guarantees().contains(&Promise::Converges);
    match result(session, "converges") {
        Verdict::Holds if diverged == 0.0 => {}
        Verdict::Broken(witness) if !is_guaranteed && really_differ(session, &witness.nodes) => {}
        verdict => reports.push(format!("{diverged} diverged keys: {}", verdict.sentence())),
    }
    reports
}

#[test]
#[ignore = "slow"]
fn without_faults_no_mode_of_any_protocol_loses_a_write_or_compares_non_replicas() {
    let mut wrong = Vec::new();
    for entry in ALL {
        let about = (entry.about)();
        for (sharding, group) in [("", NODES)].into_iter().chain(entry.sharded.map(|_| (SHARDED, 3))) {
            let mut acknowledged = 0;
            for mode in modes(&about, group) {
                let Some(calls) =
                    busy(&mode, sharding, CallKind::Write).map(|session| session.supported_calls())
                else {
                    continue;
                };
                for update in [CallKind::Write, CallKind::Add, CallKind::Insert] {
                    if calls.contains(&update) {
                        let mut session = busy(&mode, sharding, update).expect("a valid scenario");
                        let reports = false_reports(&mut session).into_iter();
                        wrong
                            .extend(reports.map(|report| format!("{mode} {sharding}, {update:?}: {report}")));
                        acknowledged += session.lost_writes().acknowledged;
                    }
                }
            }
            assert!(acknowledged > 0, "{} {sharding} was never tested", about.id);
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn write(at_ms: u64, client: u16, value: u64) -> String {
    format!("{}, value = {value}", call(at_ms, "write", client))
}

fn played(protocol: &str, nodes: u16, steps: &[String]) -> Session {
    let mut session = scripted::session(protocol, nodes, steps);
    seek(&mut session, 30_000);
    session
}

#[test]
fn the_checks_for_registers_skip_writes_that_do_not_overwrite() {
    for apply in ["append", "max", "set", "transfer"] {
        let steps = [write(10, 1, 7), write(200, 2, 3), call(500, "read", 2)];
        let mut session = played(&format!("name = 'broadcast', apply = '{apply}'"), 2, &steps);
        for name in REGISTER_CHECKS {
            let verdict = result(&mut session, name);
            assert!(
                verdict.name() == "unknown" && verdict.sentence().contains("only to registers"),
                "{apply}: {verdict:?}"
            );
        }
        assert_eq!(violation(&mut session, "no-lost-writes"), None, "{apply}");
        assert_eq!(session.metrics().value("stale_reads"), None, "{apply}");
    }
}

#[test]
fn a_change_of_the_effect_counts_once_an_operation_can_have_met_it() {
    let apply = |at_ms: u64, id: &str| {
        format!("at_ms = {at_ms}, action = 'configure', parameters = {{ apply = '{id}' }}")
    };
    let linearizable = |first: &str, steps: &[String]| {
        result(&mut played(&format!("name = 'broadcast', apply = '{first}'"), 2, steps), "linearizable")
            .name()
    };
    assert_eq!(linearizable("transfer", &[apply(5, "overwrite"), write(10, 1, 3)]), "holds");
    assert_eq!(linearizable("transfer", &[write(10, 1, 3), apply(100, "overwrite")]), "unknown");
    assert_eq!(linearizable("overwrite", &[write(10, 1, 3), apply(100, "max")]), "unknown");
}

#[test]
fn a_write_that_does_not_overwrite_can_still_be_lost() {
    let steps = [fault(0, "crash", 2), write(10, 1, 7), fault(100, "wipe", 1)];
    assert!(
        violation(&mut played("name = 'broadcast', apply = 'max'", 2, &steps), "no-lost-writes").is_some()
    );
}

#[test]
fn unordered_appends_do_not_converge() {
    let steps = [write(10, 1, 4), write(10, 2, 9)];
    let mut session = played("name = 'broadcast', delivery = 'immediate', apply = 'append'", 2, &steps);
    assert!(violation(&mut session, "converges").is_some_and(|sentence| sentence.contains("v49")));
}

#[test]
fn only_the_replicas_of_a_key_are_compared() {
    let protocol = "name = 'quorum', n = 2, r = 1, w = 1";
    assert_eq!(violation(&mut played(protocol, 3, &[write(10, 1, 1)]), "converges"), None);
    let while_down = |node| [fault(0, "crash", node), write(10, 1, 1), fault(5_000, "restart", node)];
    let missed = violation(&mut played(protocol, 3, &while_down(2)), "converges");
    assert!(missed.is_some_and(|sentence| sentence.ends_with("n2 holds nothing")));
    assert_eq!(violation(&mut played(protocol, 3, &while_down(3)[..2]), "converges"), None);
}

#[test]
fn a_removed_raft_member_is_not_compared_even_if_it_never_learns_of_its_removal() {
    let remove =
        "at_ms = 3000, action = 'command', node = 'n1', command = 'remove', target = 'n4'".to_owned();
    let steps = [
        write(1_000, 1, 1),
        fault(1_500, "crash", 4),
        remove,
        write(5_000, 1, 2),
        fault(9_000, "restart", 4),
    ];
    let is_running = [&steps[..1], &steps[2..4]].concat();
    for steps in [&is_running[..], &steps[..4], &steps[..]] {
        let mut session = played("name = 'raft'", 4, steps);
        assert_eq!(session.lost_writes().acknowledged, 2, "{steps:?}");
        assert_eq!(violation(&mut session, "converges"), None, "{steps:?}");
        assert_eq!(session.metrics().value("diverged_keys"), Some(0.0), "{steps:?}");
    }
}

#[test]
fn a_node_that_was_removed_from_a_sharded_cluster_is_not_compared() {
    for restart in ["", "{ at_ms = 9000, action = 'restart', node = 'n2' }"] {
        let source = format!(
            "keys = 4\nprotocol = {{ name = 'raft' }}\n{SHARDED}\n\
             nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}, {{ name = 'n4' }}]\n\
             clients = [{{ name = 'c1', home = 'n1' }}]\n\
             script = [{{ at_ms = 2000, action = 'crash', node = 'n2' }}, {{ at_ms = 2500, action = 'remove-node', node = 'n2' }}, \
             {{ at_ms = 8000, action = 'set-pace', client = 'c1', pace = {{ kind = 'silent' }} }}, {restart}]"
        );
        let mut session =
            Session::new(text::parse(&source).expect("a valid file")).expect("a valid scenario");
        seek(&mut session, 25_000);
        assert_eq!(violation(&mut session, "converges"), None, "{restart}");
    }
}

#[test]
fn a_counter_that_stays_split_after_a_heal_has_lost_additions() {
    let add = |at_ms, amount: u8| format!("{}, amount = {amount}", call(at_ms, "add", 2));
    let steps = [
        "at_ms = 100, action = 'configure', node = 'n2', parameters = { flaw = 'answers-before-sync' }"
            .to_owned(),
        add(200, 9),
        "at_ms = 1000, action = 'partition', groups = [['n2', 'c2'], ['n1', 'n3']]".to_owned(),
        fault(1_100, "crash-unsynced", 2),
        fault(1_200, "restart", 2),
        add(1_300, 1),
        add(1_400, 2),
        "at_ms = 2000, action = 'heal-all'".to_owned(),
    ];
    assert_eq!(
        violation(&mut played("name = 'gossip', data = 'pn-counter'", 3, &steps), "no-lost-writes")
            .as_deref(),
        Some(
            "The acknowledged additions to k1 add up to 12, but no replica has all of them exactly once: n1 holds 9 and n2 holds 3"
        )
    );
}
