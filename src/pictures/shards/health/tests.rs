//! The health of shards, checked against what requests experience.

use std::fmt::Write;

use netsplit_scenario::Session;
use netsplit_scenario::format::text::parse;
use netsplit_scenario::metrics::meters::{Window, is_served};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::Frame;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, SiteId};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::rows::{Look, Row, Rows};
use super::*;
use crate::Pointed;

const RAFT: &str = r#"name = "raft""#;

fn ms(count: u64) -> Time {
    Time::ZERO + Span::from_ms(count)
}

fn n(number: u16) -> NodeId {
    NodeId(number - 1)
}

/// Six nodes and three clients at three nearby sites. A is on n1, n2 and n3, B on n4, n2 and n6, and C on n5, n4 and n3.
fn cluster(protocol: &str, seed: u64, settings: &str) -> Session {
    open(&(scenario(protocol, seed) + settings))
}

fn without_failover(protocol: &str, seed: u64) -> Session {
    open(&scenario(protocol, seed).replace("failover = true", "failover = false"))
}

fn scenario(protocol: &str, seed: u64) -> String {
    let mut text = format!("seed = {seed}\nkeys = 12\nprotocol = {{ {protocol} }}\n");
    for (site, client) in ["Ada", "Bo", "Chie"].iter().enumerate() {
        let _ = write!(
            text,
            "[[sites]]\nname = \"S{site}\"\nlatitude = 50.{site}\nlongitude = 8.0\n\
             [[clients]]\nname = \"{client}\"\nsite = \"S{site}\"\nhome = \"n{}\"\nfailover = true\ntimeout_ms = 1000\n\
             pace = {{ kind = \"open\", per_second = 12 }}\n",
            site + 1
        );
    }
    for node in 0..6 {
        let _ = write!(text, "[[nodes]]\nname = \"n{}\"\nsite = \"S{}\"\n", node + 1, node % 3);
    }
    text += "[partitioning]\nscheme = \"range\"\nreplicas = 3\nblocks = [{ first = 1, owners = [\"n1\", \"n2\", \"n3\"] }, \
             { first = 5, owners = [\"n4\", \"n2\", \"n6\"] }, { first = 9, owners = [\"n5\", \"n4\", \"n3\"] }]\n";
    text
}

fn open(text: &str) -> Session {
    Session::new(parse(text).expect("the scenario parses")).expect("the scenario is valid")
}

fn play_to(session: &mut Session, at_ms: u64) {
    session.advance(ms(at_ms), u64::MAX);
}

fn act(session: &mut Session, action: Action) {
    session.edit().act(action).expect("the action is valid");
}

fn look<T>(session: &Session, read: impl FnOnce(&Shards<'_>, &Health) -> T) -> T {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    let shards = Shards::of(&frame, Pointed::default()).expect("it is sharded");
    read(&shards, &Health::of(session, &shards))
}

fn conditions(session: &Session) -> Vec<Condition> {
    look(session, |_, health| health.shards.iter().map(|shard| shard.condition).collect())
}

fn timeline(session: &Session) -> Timeline {
    let mut timeline = Timeline::default();
    timeline.follow(session);
    timeline
}

fn rows(session: &Session) -> Vec<Row> {
    let (axis, timeline) = (Window { from: Time::ZERO, to: session.now() }, &timeline(session));
    let recent = Time(session.now().0.saturating_sub(Span::from_ms(500).0));
    look(session, |shards, health| {
        Rows { session, shards, health, timeline, axis, recent, rates: None }.list(8, 5)
    })
}

/// Every protocol that can be sharded, with its defaults, and the settings that change what a request needs.
fn protocols() -> Vec<String> {
    let shardable = netsplit_protocols::ALL.iter().filter(|entry| entry.sharded.is_some());
    let mut all: Vec<String> = shardable.map(|entry| format!("name = \"{}\"", (entry.about)().id)).collect();
    all.extend(VARIANTS.map(str::to_owned));
    all
}

const VARIANTS: [&str; 9] = [
    r#"name = "raft", routing = "forward""#,
    r#"name = "raft", routing = "forward", reads = "any""#,
    r#"name = "primary-backup", failover = "automatic""#,
    r#"name = "primary-backup", failover = "automatic", acks = 0, reads = "any""#,
    r#"name = "primary-backup", failover = "automatic", acks = 0, epochs = "off""#,
    r#"name = "primary-backup", acks = 2"#,
    r#"name = "quorum", r = 1, w = 3"#,
    r#"name = "quorum", short = "accept""#,
    r#"name = "quorum", reads = "local-quorum", writes = "each-quorum""#,
];

fn random_action(random: &mut Random) -> Action {
    let node = NodeId(random.below(6) as u16);
    let other = NodeId((node.0 + 1 + random.below(5) as u16) % 6);
    match random.below(12) {
        0..=3 => Action::Crash(node),
        4 => Action::Pause(node),
        5 => Action::Cut(node.into(), other.into()),
        6 => Action::Isolate(node.into()),
        7 | 8 => Action::Site(SiteId(node.0 % 3), SiteAction::CutOff),
        9 => Action::Reshape(Reshape::Split(Key(1 + 2 * u32::from(node.0)))),
        10 => Action::Restart(node),
        _ => Action::HealAll,
    }
}

#[test]
#[ignore = "slow"]
fn under_random_faults_each_shard_is_in_the_state_that_its_requests_experience() {
    // Clients and nodes need this long to learn which nodes don't respond.
    let (settling, gap_ms) = (Span::from_ms(3_500), 5_500);
    let (mut wrong, mut checked) = (Vec::new(), [0_u32; 4]);
    // Requests that a client sent to a node that it should have avoided, because other timeouts made it distrust the rest.
    let mut strays = 0;
    // The requests of clients that were said to be cut off, and how many of those were served.
    let (mut of_cut_off, mut served_anyway) = (0, 0);
    for (protocol, seed) in protocols()
        .iter()
        .flat_map(|protocol| (0..2 * netsplit_test_seeds::scaled(10)).map(move |seed| (protocol, seed)))
    {
        let has_failover = seed % 2 == 0;
        let mut session =
            if has_failover { cluster(protocol, seed, "") } else { without_failover(protocol, seed) };
        let mut random = stream(seed, Purpose::Workload, protocol.len() as u16, 0);
        let (mut timeline, mut actions) = (Timeline::default(), Vec::new());
        // By step of 50 ms: each key's state, as it was shown at the time.
        let mut shown: Vec<Vec<State>> = Vec::new();
        for at_ms in (0..1_500 + 4 * gap_ms).step_by(50) {
            play_to(&mut session, at_ms);
            if at_ms % gap_ms == 1_500 {
                actions.push(random_action(&mut random));
                // A split point may exist already.
                let _ = session.edit().act(actions[actions.len() - 1].clone());
            }
            timeline.follow(&session);
            shown.push((0..12).map(|key| timeline.state(Key(key), session.now())).collect());
        }
        let step = |at: Time| (at.0 / Span::from_ms(50).0) as usize;
        let operations = &session.cluster().history().operations;
        for request in operations {
            let Some(ended) = request.returned.filter(|ended| step(*ended) + 1 < shown.len()) else {
                continue;
            };
            let (kind, key) =
                (usize::from(request.call.kind() != CallKind::Read), request.call.key().0 as usize);
            let state = shown[step(request.invoked)][key];
            let is_steady =
                |from: Time| shown[step(from)..=step(ended) + 1].iter().all(|all| all[key] == state);
            let last_action = ms(1_500 + (ended.since(ms(1_500)).0 / 1_000_000) / gap_ms * gap_ms);
            let is_settled = request.invoked > last_action + settling
                && is_steady(Time(request.invoked.0 - settling.0 / 2));
            let must_fail = state.fails[kind] && is_steady(request.invoked);
            let is_erratic = state.condition == Condition::Partial
                && state.cause != Cause::CutOff
                && state.fails == [false; 2];
            let is_astray = state.unserved[kind].union(state.doubtful[kind]).contains(request.client);
            let must_succeed = is_settled && !is_erratic && !is_astray;
            if is_settled
                && state.cut_off().contains(request.client)
                && state.unserved[kind].contains(request.client)
            {
                of_cut_off += 1;
                served_anyway += u32::from(is_served(request.outcome));
            }
            // A client whose requests time out tries other nodes now and then, so only its usual node has to fail.
            let is_cut_off = is_settled && is_astray && request.node == Some(NodeId(request.client.0));
            let is_refused_anyway = !session.supported_calls().contains(&request.call.kind());
            if !is_refused_anyway && (must_fail || must_succeed || is_cut_off) {
                checked[state.condition as usize] += 1;
                let surveys = &session.cluster().activity().surveys;
                let reach =
                    &surveys[surveys.partition_point(|survey| survey.at <= request.invoked) - 1].reach;
                let arrives =
                    |node| reach.up.contains(node) && reach.clients[request.client.index()].to.contains(node);
                if must_succeed && !request.node.is_some_and(arrives) {
                    strays += 1;
                } else if is_served(request.outcome) != must_succeed {
                    wrong.push(format!("{protocol}, seed {seed}, {actions:?}: {state:?} but {request:?}"));
                    break;
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(50 * strays < checked.iter().sum::<u32>(), "{strays} stray requests among {checked:?}");
    assert!(
        50 * served_anyway < of_cut_off,
        "{served_anyway} of {of_cut_off} requests of cut-off clients were served"
    );
    assert!(checked.iter().all(|count| *count > 20), "requests in each condition: {checked:?}");
}

#[test]
fn a_shard_that_loses_its_majority_is_unavailable_before_any_request_times_out() {
    let mut session = cluster(RAFT, 1, "");
    assert_eq!(conditions(&session), [Condition::Working; 3], "the first election is not an outage");
    play_to(&mut session, 2_000);
    act(&mut session, Action::Crash(n(1)));
    play_to(&mut session, 4_000);
    assert_eq!(conditions(&session), [Condition::AtRisk, Condition::Working, Condition::Working]);
    act(&mut session, Action::Crash(n(2)));
    let a = look(&session, |_, health| health.shards[0].clone());
    assert_eq!(
        (a.condition, a.state.cause, a.obstacle),
        (Condition::Unavailable, Cause::NoMajority, "no leader")
    );
    play_to(&mut session, 8_000);
    assert_eq!(conditions(&session), [Condition::Unavailable, Condition::AtRisk, Condition::Working]);
    let rows = rows(&session);
    let readings: Vec<&str> = rows.iter().map(|row| row.reading.as_str()).collect();
    assert_eq!(readings, ["1 of 3 up", "2 of 3 up", "3 of 3 up"]);
    let outage = rows[0].bands.iter().rfind(|band| band.look == Look::Unavailable).expect("it has an outage");
    assert_eq!((outage.x, outage.width, rows[0].notes[0].text.as_str()), (50.0, 50.0, "no majority"));
    assert!(rows[0].bands.iter().any(|band| band.look == Look::AtRisk));
}

#[test]
fn a_shard_that_still_serves_reads_is_read_only() {
    let mut session = cluster(r#"name = "raft", reads = "any""#, 1, "");
    play_to(&mut session, 2_000);
    [1, 2].into_iter().for_each(|node| act(&mut session, Action::Crash(n(node))));
    play_to(&mut session, 4_000);
    assert_eq!(look(&session, |_, health| health.shards[0].state.fails), [false, true]);
    assert_eq!(rows(&session)[0].notes[0].text, "writes fail");
}

#[test]
fn the_clients_of_an_isolated_site_are_cut_off_but_no_shard_is_unavailable() {
    let mut session = cluster(RAFT, 1, "");
    play_to(&mut session, 2_000);
    act(&mut session, Action::Site(SiteId(2), SiteAction::CutOff));
    play_to(&mut session, 5_000);
    assert_eq!(conditions(&session), [Condition::Partial; 3]);
    let cut_off = |session: &Session| {
        look(session, |_, health| health.shards[0].state.cut_off().iter().collect::<Vec<_>>())
    };
    assert_eq!(cut_off(&session), [ClientId(2)]);
    act(&mut session, Action::HealAll);
    act(&mut session, Action::Isolate(Endpoint::from(ClientId(0))));
    assert_eq!(cut_off(&session), [ClientId(0)]);
}

/// Ada has been redirected for every key of shard A, whose leader is not her node.
fn after_the_crash_of_a_follower(protocol: &str) -> Session {
    let follows = |session: &Session| timeline(session).state(Key(0), session.now()).leader != Some(n(1));
    let mut sessions = (1..20).map(|seed| {
        let mut session = without_failover(protocol, seed);
        play_to(&mut session, 8_000);
        session
    });
    let mut session = sessions.find(follows).expect("n1 doesn’t always lead");
    act(&mut session, Action::Crash(n(1)));
    session
}

#[test]
fn a_client_whose_node_has_crashed_is_cut_off_only_where_its_requests_fail() {
    for (protocol, is_cut_off) in [(RAFT, false), (r#"name = "raft", routing = "forward""#, true)] {
        let (mut session, mut followed) = (after_the_crash_of_a_follower(protocol), Timeline::default());
        for at_ms in (8_000..=13_000).step_by(50) {
            play_to(&mut session, at_ms);
            followed.follow(&session);
        }
        let own = session.cluster().history().operations.iter().filter(|one| {
            one.client == ClientId(0)
                && one.call.key().0 < 4
                && one.invoked > ms(8_000)
                && one.returned.is_some()
        });
        assert_eq!(own.filter(|one| is_served(one.outcome)).count() == 0, is_cut_off, "{protocol}");
        let periods = followed.periods(Key(0), session.now()).to_vec();
        let says_so = |period: &Period| period.state.cut_off().contains(ClientId(0));
        assert_eq!(
            [periods.iter().any(says_so), periods.last().is_some_and(says_so)],
            [is_cut_off; 2],
            "{periods:#?}"
        );
        assert_eq!(periods, timeline(&session).periods(Key(0), session.now()));
        session.seek(ms(8_500), u64::MAX);
        followed.follow(&session);
        assert!(!followed.periods(Key(0), Time::MAX).iter().any(says_so), "no request has failed yet");
    }
}

#[test]
fn a_primary_that_counts_itself_as_a_backup_serves_without_one() {
    let mut session =
        cluster(r#"name = "primary-backup", acks = 2, flaw = "counts-one-ack-too-many""#, 1, "");
    play_to(&mut session, 1_000);
    act(&mut session, Action::Crash(n(6)));
    play_to(&mut session, 3_000);
    let mut requests = session.cluster().history().operations.iter();
    assert!(requests.any(|one| {
        one.invoked > ms(1_000)
            && (4..8).contains(&one.call.key().0)
            && one.call.kind() == CallKind::Write
            && is_served(one.outcome)
    }));
    assert_eq!(conditions(&session)[1], Condition::AtRisk);
}

#[test]
fn survivors_that_overload_after_a_crash_show_their_failures() {
    let mut session = open(
        r#"keys = 1000
        protocol = { name = "quorum", r = 1, w = 1 }
        nodes = [{ name = "n1", service_ms = 10, queue = 5 }, { name = "n2", service_ms = 10, queue = 5 }]
        partitioning = { scheme = "range", replicas = 2 }
        clients = [
            { name = "Ada", home = "n1", failover = true, timeout_ms = 1000, mix = { read = 1 }, pace = { kind = "open", per_second = 70 } },
            { name = "Bo", home = "n2", failover = true, timeout_ms = 1000, mix = { read = 1 }, pace = { kind = "open", per_second = 70 } },
        ]"#,
    );
    play_to(&mut session, 1_000);
    act(&mut session, Action::Crash(n(2)));
    play_to(&mut session, 2_500);
    assert_eq!(conditions(&session).into_iter().max(), Some(Condition::AtRisk));
    assert!(rows(&session).iter().all(|row| row.reading == "1 of 2 up"), "{:#?}", rows(&session));
    play_to(&mut session, 6_000);
    assert!(rows(&session).iter().all(|row| row.reading.ends_with('%')), "{:#?}", rows(&session));
}

#[test]
fn an_overloaded_shard_works_and_its_row_shows_the_requests_that_fail() {
    let mut session = open(
        r#"keys = 4
        protocol = { name = "single" }
        nodes = [{ name = "n1", service_ms = 20, queue = 5 }]
        clients = [{ name = "Ada", pace = { kind = "open", per_second = 150 } }]
        partitioning = { scheme = "range", replicas = 1 }"#,
    );
    play_to(&mut session, 3_000);
    assert_eq!(conditions(&session), [Condition::Working]);
    let row = &rows(&session)[0];
    let served: u32 = row.reading.trim_end_matches('%').parse().expect("a percentage");
    assert!((15..60).contains(&served), "{served}");
    assert!(row.bands.iter().filter(|band| band.look == Look::Failures).count() > 20);
}

#[test]
fn a_split_is_no_outage_and_both_halves_keep_the_past_of_their_shard() {
    let mut session = cluster(RAFT, 1, "");
    play_to(&mut session, 1_000);
    act(&mut session, Action::Crash(n(1)));
    play_to(&mut session, 2_000);
    act(&mut session, Action::Restart(n(1)));
    play_to(&mut session, 4_000);
    act(&mut session, Action::Reshape(Reshape::Split(Key(2))));
    play_to(&mut session, 8_000);
    let (timeline, rows) = (timeline(&session), rows(&session));
    assert_eq!(rows.len(), 4);
    for key in [Key(0), Key(2)] {
        assert_eq!(timeline.state(key, ms(1_900)).condition, Condition::AtRisk);
        let later: Vec<_> =
            timeline.periods(key, session.now()).iter().filter(|one| one.from > ms(4_000)).collect();
        assert!(later.iter().any(|period| period.state.cause == Cause::Handover));
        assert!(later.iter().all(|period| period.state.condition == Condition::Working), "{later:#?}");
    }
}

#[test]
fn a_replaced_replica_is_seen_being_copied_until_its_shard_works_again() {
    let mut session = cluster(RAFT, 1, "replace_ms = 1000\nchunk = 1\npause_ms = 200\n");
    play_to(&mut session, 2_000);
    act(&mut session, Action::Crash(n(6)));
    let mut seen: Vec<String> = Vec::new();
    for at_ms in (3_000..9_000).step_by(100) {
        play_to(&mut session, at_ms);
        seen.extend(rows(&session).into_iter().map(|row| row.reading));
    }
    assert!(seen.iter().any(|one| one == "50% copied"), "{seen:?}");
    assert_eq!(conditions(&session), [Condition::Working; 3]);
}

#[test]
fn a_shard_that_keeps_losing_its_leader_is_unstable_instead_of_flickering() {
    let mut session =
        cluster(r#"name = "raft", timeout_ms = 150, spread_ms = 150, heartbeat_ms = 140"#, 2, "");
    let quality = netsplit_sim::setup::LinkQuality { loss: 0.35, ..session.setup().network };
    act(&mut session, Action::SetNetwork(quality));
    play_to(&mut session, 12_000);
    let surveys = &session.cluster().activity().surveys;
    let leaderless = surveys.iter().filter(|survey| survey.shards[0].leaders.is_empty()).count();
    let timeline = timeline(&session);
    let periods = timeline.periods(Key(0), session.now());
    let shown: Vec<_> = periods.iter().map(|period| (period.from, period.state.condition)).collect();
    assert!(leaderless > 5, "{leaderless} surveys without a leader");
    assert!(shown.iter().all(|(_, condition)| *condition != Condition::Unavailable), "{shown:?}");
    let is_brief = |two: &[(Time, Condition)]| {
        two[0].1 == Condition::Partial && two[1].1 != two[0].1 && two[1].0.since(two[0].0) < Span::from_s(2)
    };
    assert!(!shown.windows(2).any(is_brief), "{shown:?}");
    assert!(periods.iter().any(|period| period.state.cause == Cause::Unstable));
}

#[test]
fn an_instant_has_the_same_past_however_it_is_reached() {
    let (mut session, mut followed) = (cluster(RAFT, 2, ""), Timeline::default());
    let past =
        |timeline: &Timeline, at_ms| [0, 4, 8].map(|key| timeline.periods(Key(key), ms(at_ms)).to_vec());
    let mut at_first = None;
    for at_ms in (0..=6_000).step_by(20) {
        play_to(&mut session, at_ms);
        match at_ms {
            1_000 => act(&mut session, Action::Crash(n(2))),
            3_000 => act(&mut session, Action::Crash(n(4))),
            _ => {}
        }
        followed.follow(&session);
        at_first = at_first.or((at_ms == 3_100).then(|| past(&followed, at_ms)));
    }
    session.seek(ms(3_100), u64::MAX);
    followed.follow(&session);
    assert_eq!(Some(past(&followed, 3_100)), at_first);
    let mut direct = Session::new(session.scenario().clone()).expect("it is valid");
    play_to(&mut direct, 3_100);
    assert_eq!(Some(past(&timeline(&direct), 3_100)), at_first);
    session.edit().undo();
    session.resume(u64::MAX);
    followed.follow(&session);
    assert_eq!(followed.state(Key(4), ms(3_100)).condition, Condition::AtRisk);
}

#[test]
fn of_many_shards_the_five_worst_have_rows_and_one_row_sums_up_the_others() {
    let nodes: Vec<String> = (1..=12).map(|node| format!("{{ name = \"n{node}\" }}")).collect();
    let mut session = open(&format!(
        "keys = 24\nprotocol = {{ name = \"single\" }}\nnodes = [{}]\nclients = [{{ name = \"Ada\", home = \"n1\" }}]\n\
         partitioning = {{ scheme = \"range\", replicas = 1 }}",
        nodes.join(", ")
    ));
    play_to(&mut session, 500);
    act(&mut session, Action::Crash(n(11)));
    let rows = rows(&session);
    let labels: Vec<&str> = rows.iter().map(|row| row.label.as_str()).collect();
    assert_eq!(labels, ["A", "B", "C", "D", "K", ""]);
    assert_eq!(rows[4].spoken, "Shard K: unavailable (down), down");
    assert_eq!(rows[5].spoken, "7 others: all up");
}
