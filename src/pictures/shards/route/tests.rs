//! Tests the routes of real requests, under several protocols and schemes.

use netsplit_scenario::describe::Names;
use netsplit_scenario::format::text;
use netsplit_scenario::request_trace::words::Words;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::OpId;
use netsplit_sim::trace::RESPONSE;

use super::*;
use crate::{Pointed, Shards};

const PROTOCOLS: [(&str, u8); 5] =
    [("single", 1), ("primary-backup", 2), ("raft", 3), ("quorum", 3), ("gossip", 2)];
const SCHEMES: [&str; 3] = ["range", "ring", "modulo"];

/// Twelve keys on four nodes, with 5 ms between any two. Ada uses n1.
fn scenario(protocol: &str, partitioning: &str, script: &[String]) -> String {
    let nodes = ["n1", "n2", "n3", "n4"].map(|name| format!("{{ name = '{name}', service_ms = 0.5 }}"));
    format!(
        "keys = 12\nprotocol = {{ name = '{protocol}' }}\npartitioning = {{ {partitioning} }}\nnetwork = {{ base_ms = 5 }}
        nodes = [{}]\nclients = [{{ name = 'Ada', home = 'n1', pace = {{ kind = 'silent' }} }}]\nscript = [{}]",
        nodes.join(", "),
        script.join(", ")
    )
}

fn ada(at_ms: u64, action: &str) -> String {
    format!("{{ at_ms = {at_ms}, client = 'Ada', action = {action} }}")
}

fn step(at_ms: u64, action: &str) -> String {
    format!("{{ at_ms = {at_ms}, action = {action} }}")
}

fn played(source: &str, until_ms: u64) -> Session {
    let mut session = Session::new(text::parse(source).expect("a scenario")).expect("valid");
    session.seek(Time::ZERO + Span::from_ms(until_ms), u64::MAX);
    session
}

/// One for each request. A query counts once.
fn routes(session: &Session) -> Vec<(RequestTrace, Route)> {
    let history = session.cluster().history();
    let traces = history.operations.iter().filter_map(|operation| {
        let is_first =
            operation.query.is_none_or(|query| history.queries[query.0 as usize].first == operation.id);
        is_first.then(|| RequestTrace::of(session.cluster(), operation.id).expect("a trace"))
    });
    traces
        .map(|trace| (trace.clone(), Route::of(session, &trace, &mut Recorder::default()).expect("a route")))
        .collect()
}

fn told<T>(session: &Session, tell: impl FnOnce(Words<'_>) -> T) -> T {
    let names = Names::of(session.scenario());
    tell(Words { names: &names, about: session.about(), history: session.cluster().history() })
}

/// Each key's shard at the session's playhead.
fn owners(session: &Session) -> Vec<(ShardId, String)> {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    let shards = Shards::of(&frame, Pointed::default()).expect("it is sharded");
    let holders = (0..12).map(|key| shards.holder(Key(key)).expect("a shard"));
    holders.map(|holder| (holder.shard.id, holder.label.clone())).collect()
}

/// Checks the invariants of a route, which hold whatever happens to the cluster.
fn check(session: &Session, trace: &RequestTrace, route: &Route, name: &str) {
    let history = session.cluster().history();
    let (mut named, mut asked): (Vec<Key>, Vec<Key>) =
        (route.keys().collect(), parts(history, trace).iter().map(|part| part.call.key()).collect());
    named.sort_unstable();
    asked.sort_unstable();
    assert_eq!(named, asked, "{name}");
    assert_eq!(trace.parts.iter().map(|part| part.duration().0).sum::<u64>(), trace.latency().0, "{name}");
    let Some(query) = query(history, trace) else {
        let responder =
            trace.critical_hops().last().filter(|hop| hop.label == RESPONSE && trace.stop.is_none());
        let responder = responder.and_then(|hop| hop.from.node());
        assert!(responder.is_none_or(|node| route.branches[0].replicas.contains(&node)), "{name}: {route:?}");
        return;
    };
    let fan_out = route.fan_out.expect("n1 is running");
    for branch in &route.branches {
        let mut own = parts(history, trace).iter().filter(|part| branch.keys.contains(&part.call.key()));
        assert_eq!(branch.is_missing(), own.any(|part| !part.outcome.is_success()), "{name}: {branch:?}");
        if let Some(reply) = branch.reply {
            assert!(branch.replicas.contains(&reply.from), "{name}: {branch:?}");
            assert!((fan_out.start..=fan_out.end).contains(&reply.at), "{name}: {branch:?}");
        }
    }
    assert!(fan_out.slowest.is_some() || !query.is_exact(), "{name}");
    if let Some(slowest) = fan_out.slowest {
        let outside = fan_out.start.since(query.invoked).0 + trace.end.since(fan_out.end).0;
        assert_eq!(
            outside + fan_out.wait_for(&route.branches[slowest]).0,
            trace.latency().0,
            "{name}: {route:?}"
        );
    }
}

fn each_cluster(test: impl Fn(&str, &str, &str)) {
    for (protocol, replicas) in PROTOCOLS {
        for scheme in SCHEMES {
            test(
                protocol,
                &format!("scheme = '{scheme}', replicas = {replicas}"),
                &format!("{protocol}, {scheme}"),
            );
        }
    }
}

fn queries(from_ms: u64) -> Vec<String> {
    let actions =
        ["'query-all'", "'scan', key = 3, count = 5", "'pair', first = 2, second = 11", "'write', key = 7"];
    (0..).zip(actions).map(|(index, action)| ada(from_ms + 10 * index, action)).collect()
}

#[test]
fn a_request_names_exactly_the_shards_of_its_keys_whether_or_not_a_node_is_down() {
    each_cluster(|protocol, partitioning, name| {
        let script = [queries(1_000), vec![step(1_500, "'crash', node = 'n3'")], queries(1_510)].concat();
        let session = played(&scenario(protocol, partitioning, &script), 2_800);
        let (owners, routes) = (owners(&session), routes(&session));
        assert_eq!(routes.len(), 8, "{name}");
        for (trace, route) in &routes {
            check(&session, trace, route, name);
            for branch in &route.branches {
                let is_owner = |key: &Key| owners[key.0 as usize] == (branch.id, branch.label.clone());
                assert!(branch.keys.iter().all(is_owner), "{name}: {branch:?}");
            }
            let counted = query(session.cluster().history(), trace).map_or(1, |query| query.shards);
            assert_eq!(route.branches.len() as u32, counted, "{name}");
        }
        assert!(routes[..4].iter().all(|(trace, _)| trace.stop.is_none()), "{name}");
    });
}

#[test]
#[ignore = "slow"]
fn a_request_during_a_move_names_the_shards_that_served_it() {
    each_cluster(|protocol, partitioning, name| {
        let requests = (0..9).flat_map(|round| queries(1_000 + 35 * round).into_iter().step_by(3));
        let script: Vec<String> = [step(1_000, "'leave', node = 'n4'")].into_iter().chain(requests).collect();
        let source = scenario(protocol, partitioning, &script);
        let (session, mut earlier) = (played(&source, 3_000), played(&source, 0));
        let (first, last) = (owners(&earlier), owners(&session));
        assert_ne!(first, last, "{name}");
        let mut seen = [false; 2];
        for (trace, route) in routes(&session) {
            check(&session, &trace, &route, name);
            let [at_call, at_end] = [trace.operation.invoked, trace.end].map(|at| {
                earlier.seek(at, u64::MAX);
                owners(&earlier)
            });
            for (branch, key) in route.branches.iter().map(|branch| (branch, branch.keys[0].0 as usize)) {
                assert!([at_call[key].0, at_end[key].0].contains(&branch.id), "{name}: {branch:?}");
                seen[usize::from(branch.id == last[key].0)] |= first[key] != last[key];
            }
        }
        assert_eq!(seen, [true; 2], "{name}: requests come both before and after the takeover");
    });
}

#[test]
fn a_write_says_its_key_shard_and_replicas_and_what_each_node_did() {
    for (routing, role) in [("forward", Role::Forwards), ("redirect", Role::Redirects)] {
        let partitioning = format!("scheme = 'range', replicas = 2, routing = '{routing}'");
        let script = [ada(1_000, "'write', key = 4"), step(1_500, "'leave', node = 'n2'")];
        let session = played(&scenario("primary-backup", &partitioning, &script), 3_000);
        let (trace, route) = &routes(&session)[0];
        assert_eq!(
            told(&session, |words| route.headline(trace, words, true).title),
            "Ada writes k4 → shard B → n2, n3"
        );
        assert_eq!(
            told(&session, |words| route.headline(trace, words, false).title),
            "Ada writes k4 → n2, n3"
        );
        assert_eq!(route.roles, [(NodeId(0), role), (NodeId(1), Role::Leader), (NodeId(2), Role::Follower)]);
    }
}

#[test]
fn a_query_says_its_slowest_shard_its_values_and_what_is_missing() {
    let script = [
        ada(500, "'write', key = 2"),
        step(900, "'delay-message', from = 'n1', to = 'n3', kind = 'Query part', delay_ms = 40"),
        ada(1_000, "'query-all'"),
        step(1_400, "'crash', node = 'n2'"),
        ada(1_500, "'query-all'"),
    ];
    let session = played(&scenario("single", "scheme = 'range', replicas = 1", &script), 3_000);
    let [_, (whole, slow), (partial, broken)] = &routes(&session)[..] else { panic!("three requests") };
    told(&session, |words| {
        let headline = slow.headline(whole, words, true);
        assert!(headline.title.starts_with("12 keys from 4 shards in 6"), "{headline:?}");
        assert_eq!(headline.aside, "Ada reads all keys.");
        let marks = [0, 1, 2, 3].map(|index| slow.describe_branch(index, whole, words));
        assert_eq!(marks.iter().map(|(_, mark)| *mark).collect::<Vec<_>>(), ["", "", "slowest", ""]);
        assert_eq!(marks[2].0, "shard C on n3");
        assert!(slow.describe_slowest().is_some_and(|(main, _)| main.ends_with("its slowest shard, C.")));
        assert_eq!(Route::describe_values(whole, words), "Result: k2 = v1. 11 keys have no value.");
        assert!(slow.describe_missing(whole, words).is_empty());

        assert_eq!(broken.headline(partial, words, true).title, "9 of 12 keys: shard B is missing");
        assert_eq!(broken.describe_branch(1, partial, words), ("shard B".to_owned(), "no response"));
        let missing = broken.describe_missing(partial, words);
        assert_eq!(missing, ["Ada has no result for 3 keys, because shard B didn’t respond in time."]);
        assert_eq!(broken.describe_slowest(), None);
    });
}

/// No message marks the end of the coordinator's own shard: its quorum is complete before the last reply arrives.
#[test]
fn the_coordinators_own_shard_ends_with_its_quorum() {
    let delay = |ends, ms| step(0, &format!("'set-link', between = [{ends}], base_ms = {ms}"));
    let script = [
        delay("'n1', 'n3'", 30),
        delay("'n2', 'n3'", 60),
        delay("'n2', 'n4'", 60),
        ada(1_000, "'pair', first = 1, second = 4"),
    ];
    let session =
        played(&scenario("quorum", "scheme = 'range', replicas = 3, deadline_ms = 900", &script), 3_000);
    let (trace, route) = &routes(&session)[0];
    let (own, fan_out) = (&route.branches[0], route.fan_out.expect("a query"));
    assert_eq!(own.replicas, [0, 1, 2].map(NodeId));
    assert_eq!(own.reply.map(|reply| reply.from), Some(NodeId(0)));
    assert!(trace.latency() > Span::from_ms(100) && fan_out.slowest == Some(1), "{route:?}");
    assert!(trace.stop.is_none() && fan_out.wait_for(own) < Span::from_ms(30), "{route:?}");
}

#[test]
fn a_recorder_that_follows_the_playhead_gives_the_same_routes_as_a_new_one() {
    let source = scenario("raft", "scheme = 'range', replicas = 3", &[ada(1_000, "'query-all'")]);
    let (mut session, mut recorder) = (played(&source, 1_000), Recorder::default());
    let mut replies_at = |ms: u64| {
        session.seek(Time::ZERO + Span::from_ms(ms), u64::MAX);
        let trace = RequestTrace::of(session.cluster(), OpId(0)).expect("a trace");
        let route = Route::of(&session, &trace, &mut recorder);
        assert_eq!(route, Route::of(&session, &trace, &mut Recorder::default()));
        route.expect("a route").branches.iter().filter(|branch| branch.reply.is_some()).count()
    };
    let replies: Vec<usize> = (1_000..1_120).step_by(4).map(&mut replies_at).collect();
    assert!(replies.is_sorted() && replies[0] == 0 && replies.last() == Some(&4), "{replies:?}");
    let partway =
        replies.iter().position(|count| (1..4).contains(count)).expect("the shards reply one by one");
    assert_eq!([1_000 + 4 * partway as u64, 1_002].map(replies_at), [replies[partway], 0]);
}

#[test]
fn an_empty_result_is_a_success_and_says_so_if_nothing_was_written() {
    let script = [
        ada(500, "'query-all'"),
        ada(1_000, "'write', key = 2"),
        ada(1_500, "'delete', key = 2"),
        ada(2_000, "'query-all'"),
    ];
    let session = played(&scenario("single", "scheme = 'range', replicas = 1", &script), 3_000);
    let [(unwritten, _), _, _, (deleted, _)] = &routes(&session)[..] else { panic!("four requests") };
    told(&session, |words| {
        assert_eq!(
            Route::describe_values(unwritten, words),
            "The query read all 12 keys. None has a value, because no client has written them yet."
        );
        assert_eq!(Route::describe_values(deleted, words), "12 keys have no value.");
    });
}
