//! Traces of single requests in small scripted runs, in which every message takes 10 ms.

use netsplit_scenario::Session;
use netsplit_scenario::describe::Names;
use netsplit_scenario::format::text;
use netsplit_scenario::request_trace::words::Words;
use netsplit_scenario::request_trace::{Fate, HopRole, Part, PartKind, RequestTrace, Spent, spread};
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::time::{Span, Time};

const SYNCHRONOUS: &str = "name = 'primary-backup', acks = 2";
const WRITE: &str = "{ at_ms = 1000, action = 'write', client = 'Ada' }";

/// Three nodes with these further fields, and the clients Ada and Bo, who both use n1. The run ends at 3 s.
fn run(protocol: &str, fields: &str, steps: &[&str]) -> Session {
    let nodes = ["n1", "n2", "n3"].map(|name| format!("{{ name = '{name}'{fields} }}")).join(", ");
    let clients =
        ["Ada", "Bo"].map(|name| format!("{{ name = '{name}', home = 'n1', pace = {{ kind = 'silent' }} }}"));
    played(&format!(
        "protocol = {{ {protocol} }}\nnetwork = {{ base_ms = 10 }}\nnodes = [{nodes}]\nclients = [{}]\nscript = [{}]",
        clients.join(", "),
        steps.join(", ")
    ))
}

fn played(source: &str) -> Session {
    let mut session = Session::new(text::parse(source).expect("a scenario")).expect("valid");
    session.seek(Time::ZERO + Span::from_s(3), u64::MAX);
    session
}

fn trace(session: &Session, op: u32) -> RequestTrace {
    RequestTrace::of(session.cluster(), OpId(op)).expect("the operation exists")
}

/// The critical path with its milliseconds, followed by the sentences about where the request stopped.
fn explained(session: &Session, op: u32) -> Vec<String> {
    let (names, trace) = (Names::of(session.scenario()), trace(session, op));
    let words = Words { names: &names, about: session.about(), history: session.cluster().history() };
    let rows =
        trace.parts.iter().map(|part| format!("{} {:.0}", words.part(&trace, part), part.duration().as_ms()));
    rows.chain(words.stop(&trace)).collect()
}

#[test]
fn a_write_is_split_into_messages_processing_and_disks() {
    let session = run("name = 'primary-backup', acks = 1", ", service_ms = 1, fsync_ms = 4", &[WRITE]);
    let trace = trace(&session, 0);
    let totals = Spent::ALL.map(|spent| trace.total(spent).as_ms().round());
    assert_eq!(totals, [40.0, 0.0, 3.0, 8.0, 0.0], "{:?}", explained(&session, 0));
    assert_eq!(trace.critical_hops().count(), 4);
    assert!(trace.hops.iter().any(|hop| hop.role == HopRole::NotWaitedFor));
}

#[test]
fn a_backup_that_replies_first_is_early_and_the_slowest_is_critical() {
    let delay =
        "{ at_ms = 900, action = 'delay-message', from = 'n1', to = 'n3', kind = 'Append', delay_ms = 50 }";
    let session = run(SYNCHRONOUS, "", &[delay, WRITE]);
    assert_eq!(explained(&session, 0), ["Ada to n1 10", "n1 to n3 60", "n3 to n1 10", "n1 to Ada 10"]);
    let early = trace(&session, 0).hops.into_iter().filter(|hop| hop.role == HopRole::Early);
    let (n1, n2) = (NodeId(0).into(), NodeId(1).into());
    assert_eq!(early.map(|hop| (hop.from, hop.to)).collect::<Vec<_>>(), [(n1, n2), (n2, n1)]);
}

#[test]
fn time_in_a_queue_and_at_a_paused_node_are_rows_of_their_own() {
    let second = "{ at_ms = 1005, action = 'write', client = 'Bo' }";
    let busy = run("name = 'single'", ", service_ms = 20", &[WRITE, second]);
    assert_eq!(explained(&busy, 1), ["Bo to n1 10", "queue at n1 15", "processing at n1 20", "n1 to Bo 10"]);
    let (pause, resume) = (
        "{ at_ms = 900, action = 'pause', node = 'n1' }",
        "{ at_ms = 1200, action = 'resume', node = 'n1' }",
    );
    let paused = run("name = 'single'", "", &[pause, WRITE, resume]);
    assert_eq!(explained(&paused, 0), ["Ada to n1 10", "n1 is paused 190", "n1 to Ada 10"]);
}

#[test]
fn a_read_waits_behind_the_round_of_an_earlier_read() {
    let reads = [
        "{ at_ms = 1000, action = 'read', client = 'Ada' }",
        "{ at_ms = 1005, action = 'read', client = 'Bo' }",
    ];
    let rows = explained(&run("name = 'primary-backup', acks = 1, failover = 'automatic'", "", &reads), 1);
    assert_eq!(rows[..2], ["Bo to n1 10", "behind Ada’s read at n1 15"], "{rows:?}");
    assert_eq!(rows.len(), 5, "{rows:?}");
}

#[test]
fn a_write_that_is_resent_in_a_batch_waits_for_the_timer() {
    let (cut, heal) =
        ("{ at_ms = 900, action = 'cut', between = ['n1', 'n3'] }", "{ at_ms = 1100, action = 'heal-all' }");
    let session =
        run(SYNCHRONOUS, "", &[cut, WRITE, "{ at_ms = 1050, action = 'write', client = 'Bo' }", heal]);
    let rows = explained(&session, 1);
    assert!(rows.iter().any(|row| row.contains("timer at n1")), "{rows:?}");
    let to_n3 = spread(session.cluster(), OpId(1), session.now()).expect("it exists");
    let to_n3: Vec<bool> = to_n3
        .iter()
        .filter(|hop| hop.to == NodeId(2).into())
        .map(|hop| matches!(hop.fate, Fate::Lost { .. }))
        .collect();
    assert_eq!(to_n3, [true, false], "the batch carries the second write too");
}

#[test]
fn a_failed_request_says_where_it_stopped() {
    let failure = |protocol, step| explained(&run(protocol, "", &[WRITE, step]), 0);
    assert_eq!(
        failure(SYNCHRONOUS, "{ at_ms = 1005, action = 'cut', between = ['n1', 'n3'] }")[3..],
        [
            "no response 970",
            "The request stopped at n1.",
            "The Append from n1 to n3 was lost, because the link is cut."
        ]
    );
    assert_eq!(
        failure("name = 'chain'", "{ at_ms = 1005, action = 'cut', between = ['Ada', 'n3'] }")[4..],
        [
            "n3 responded, but the response didn’t arrive in time.",
            "The response from n3 to Ada was lost, because the link is cut."
        ]
    );
    let crashed = failure(SYNCHRONOUS, "{ at_ms = 1015, action = 'crash', node = 'n1' }");
    assert_eq!(crashed[2], "n1 crashed while it held the request.", "{crashed:?}");
    let down = failure(SYNCHRONOUS, "{ at_ms = 1005, action = 'crash', node = 'n1' }");
    assert_eq!(
        down[1..],
        [
            "No node handled the request.",
            "The request from Ada to n1 was lost, because the receiver is down."
        ]
    );
}

#[test]
fn a_retry_that_changes_nothing_is_not_on_the_critical_path() {
    let session = played(&format!(
        "protocol = {{ name = 'primary-backup' }}\nnetwork = {{ base_ms = 10 }}
        nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}]
        clients = [{{ name = 'Ada', home = 'n1', pace = {{ kind = 'silent' }}, timeout_ms = 100, retries = 6 }}]
        script = [{{ at_ms = 900, action = 'cut', between = ['n1', 'n2'] }}, {WRITE}, {{ at_ms = 1300, action = 'heal-all' }}]"
    ));
    assert_eq!(
        explained(&session, 0),
        ["Ada to n1 10", "Resend timer at n1 400", "n1 to n2 10", "n2 to n1 10", "n1 to Ada 10"]
    );
}

#[test]
fn a_pause_is_not_blamed_on_the_disk_and_explains_a_failure() {
    let (pause, resume) = (
        "{ at_ms = 1012, action = 'pause', node = 'n1' }",
        "{ at_ms = 1500, action = 'resume', node = 'n1' }",
    );
    let rows = explained(&run("name = 'single'", ", fsync_ms = 5", &[WRITE, pause, resume]), 0);
    assert_eq!(rows, ["Ada to n1 10", "disk at n1 2", "n1 is paused 488", "disk at n1 5", "n1 to Ada 10"]);
    let rows = explained(&run("name = 'single'", "", &[WRITE, &pause.replace("1012", "1005")]), 0);
    assert_eq!(
        rows[..4],
        [
            "Ada to n1 10",
            "n1 is paused 990",
            "The request stopped at n1.",
            "The request waited while n1 was paused."
        ]
    );
}

#[test]
fn a_participant_that_inquires_does_not_hold_the_transaction() {
    let session = played(
        "keys = 3\nprotocol = { name = 'two-phase-commit' }\nnetwork = { base_ms = 10 }
        nodes = [{ name = 'n1' }, { name = 'n2' }, { name = 'n3' }]
        clients = [{ name = 'Ada', home = 'n1', pace = { kind = 'silent' } }]
        script = [{ at = '1s', action = 'pair', client = 'Ada', first = 2, second = 3 }, { at_ms = 1015, action = 'crash', node = 'n1' }]",
    );
    assert_eq!(explained(&session, 1)[2], "n1 crashed while it held the request.");
}

/// The critical path of Ada's first request with each kind of message. Ada uses n1, which has k1, and n2 has k2.
fn routed(partitioning: &str, steps: &str) -> Vec<String> {
    let session = played(&format!(
        "keys = 2\nprotocol = {{ name = 'single' }}\nnetwork = {{ base_ms = 10 }}
        partitioning = {{ scheme = 'range', replicas = 1{partitioning} }}
        nodes = [{{ name = 'n1', service_ms = 1 }}, {{ name = 'n2' }}]
        clients = [{{ name = 'Ada', home = 'n1', pace = {{ kind = 'silent' }} }}]\nscript = [{steps}]"
    ));
    let (names, trace) = (Names::of(session.scenario()), trace(&session, 0));
    let words = Words { names: &names, about: session.about(), history: session.cluster().history() };
    let row = |part: &Part| match part.kind {
        PartKind::Network(index) => Some(words.message(&trace, &trace.hops[index]).to_owned()),
        PartKind::Timer { .. } => Some(words.part(&trace, part)),
        _ => None,
    };
    trace.parts.iter().filter_map(row).collect()
}

#[test]
fn the_routing_between_shards_is_told_in_plain_words() {
    let write = "{ at_ms = 1100, action = 'write', client = 'Ada', key = 2 }";
    assert_eq!(routed("", write), ["request", "forwarded request", "response"]);
    assert_eq!(routed(", routing = 'redirect'", write), ["request", "redirect", "request", "response"]);
    assert!(routed(", linger_ms = 300", write).contains(&"n1 fills a batch".to_owned()));
    let all = "{ at_ms = 1100, action = 'query-all', client = 'Ada' }";
    assert_eq!(routed("", all), ["request", "subquery", "shard’s result", "response"]);
    let crash = format!("{{ at_ms = 1000, action = 'crash', node = 'n2' }}, {all}");
    assert_eq!(routed("", &crash), ["request", "n1 waits until the deadline", "response"]);
    let own = "{ at_ms = 1100, action = 'scan', client = 'Ada', key = 1, count = 1 }";
    assert_eq!(routed("", own), ["request", "response"], "n1 sends no message to itself");
}

/// Unlike the lab's clients, these send batches, retries, hedged requests and queries to busy nodes.
#[test]
fn the_parts_of_every_request_join_up_under_every_protocol() {
    for entry in netsplit_protocols::ALL {
        let id = (entry.about)().id;
        let sharded = entry.sharded.map(|_| "partitioning = { scheme = 'ring', replicas = 3 }");
        for partitioning in sharded.into_iter().chain([""]) {
            let nodes: Vec<String> =
                (1..=5).map(|n| format!("{{ name = 'n{n}', service_ms = 1, fsync_ms = 1 }}")).collect();
            let session = played(&format!(
                "keys = 6\nprotocol = {{ name = '{id}' }}\n{partitioning}\nnetwork = {{ base_ms = 5, loss = 0.03, duplicate = 0.05 }}
                nodes = [{}]
                clients = [
                    {{ name = 'a', batch = 3, pace = {{ kind = 'open', per_second = 30 }} }},
                    {{ name = 'b', retries = 2, timeout_ms = 150, hedge_ms = 20, cache_ms = 20 }},
                    {{ name = 'c', mix = {{ write = 1, query_all = {} }}, timeout_ms = 300 }},
                ]
                script = [{{ at = '1s', action = 'crash', node = 'n1' }}, {{ at = '2s', action = 'restart', node = 'n1' }}]",
                nodes.join(", "),
                u8::from(!partitioning.is_empty()),
            ));
            let operations = session.cluster().history().operations.len() as u32;
            assert!(operations > 50, "{id}");
            for trace in (0..operations).map(|op| trace(&session, op)) {
                let mut at = trace.operation.invoked;
                for part in &trace.parts {
                    assert!(part.start == at && part.end >= at, "{id} {partitioning}: {trace:?}");
                    at = part.end;
                }
                assert_eq!(at, trace.end, "{id} {partitioning}: {trace:?}");
                let is_unexplained = trace.parts.iter().any(|part| part.kind.name() == "no-response");
                assert!(!(is_unexplained && trace.stop.is_none()), "{id} {partitioning}: {trace:?}");
            }
        }
    }
}
