//! Plays a case, and compares it with the predictions before the fault, during it, and after its repair.

use netsplit_scenario::format::text;
use netsplit_scenario::metrics::meters::{Request, Window};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::time::{Span, Time};

use super::case::{Case, Fault};
use super::prediction::{Question, Rule};
use super::world::{Phase, World};

/// `flaw` changes the scenario without the textbook's knowledge.
///
/// # Errors
/// Describes the first disagreement, followed by the scenario as a file.
pub fn check(case: &Case, flaw: fn(&mut Scenario)) -> Result<(), String> {
    let timeout = case.timeout();
    // A sharded cluster's nodes need a fixed time to notice each other's failures and recoveries.
    let settle = timeout * 6 + Span::from_s(if case.sharding.is_some() { 4 } else { 1 });
    let window = |from: Time, timeouts| Window { from, to: from + timeout * timeouts };
    // A request with retries needs three timeouts to end.
    let end = |window: Window| window.to + timeout * 3;
    let healthy = window(Time::ZERO + timeout * 2, 3);
    let faulty = window(end(healthy) + settle, 7);
    let repaired = window(end(faulty) + settle, 3);
    let mut scenario = case.scenario(end(healthy), end(faulty));
    flaw(&mut scenario);
    let file = text::write(&scenario);
    let mut session = Session::new(scenario).map_err(|problems| format!("{problems:?}\n{file}"))?;
    session.advance(end(repaired), u64::MAX);
    for (phase, window) in [(Phase::Healthy, healthy), (Phase::Faulty, faulty), (Phase::Repaired, repaired)] {
        check_phase(&mut session, World { case, phase }, window).map_err(|why| {
            format!("{}, {phase:?} from {} ms: {why}\n{file}", case.mode, window.from.0 / 1_000_000)
        })?;
    }
    check_history(&mut session, case).map_err(|why| format!("{}: {why}\n{file}", case.mode))
}

/// A leaderless store applies a retried write twice, and the late copy can replace a newer value.
fn resends_leaderless_writes(case: &Case) -> bool {
    Rule::of(case.mode).is_leaderless() && case.clients.iter().any(|client| client.retries > 0)
}

fn is_stale(request: &Request) -> bool {
    request.versions_behind > Some(0)
}

/// The keys and the replicas of each shard. The placement is taken as given.
fn shards(session: &Session, world: World<'_>) -> Vec<(Vec<Key>, Vec<NodeId>)> {
    match session.cluster().view(NodeId(0)).sharding {
        Some(view) => {
            view.map.shards.iter().map(|shard| (shard.keys.to_vec(), shard.members.clone())).collect()
        }
        None => vec![((0..session.scenario().keys).map(Key).collect(), world.nodes())],
    }
}

fn check_phase(session: &mut Session, world: World<'_>, window: Window) -> Result<(), String> {
    let rule = Rule::of(world.case.mode);
    let now = session.now();
    let mut requests = session.requests(Window { to: now, ..window });
    requests.retain(|request| window.contains(request.called));
    assert!(requests.len() >= 10, "seed {} has too few requests", world.case.seed);
    let operations = &session.cluster().history().operations;
    for (keys, replicas) in shards(session, world) {
        let of_shard = |request: &&Request| keys.contains(&operations[request.op.index()].call.key());
        let requests: Vec<Request> = requests.iter().filter(of_shard).copied().collect();
        let results: Vec<_> = rule
            .leaders(world, &replicas)
            .into_iter()
            .map(|leader| check_shard(world, &replicas, leader, &requests))
            .collect();
        if results.iter().all(Result::is_err) {
            return Err(format!("no leader of {replicas:?} explains the requests: {results:?}"));
        }
    }
    // A lost write stays missing until its key is written again.
    let is_excused = resends_leaderless_writes(world.case)
        || world.phase == Phase::Repaired && !session.cluster().losses().is_empty();
    match requests.iter().find(|request| is_stale(request)) {
        Some(read) if !rule.can_be_stale(world.phase) && !is_excused => Err(format!("{read:?} is stale")),
        _ => Ok(()),
    }
}

fn check_shard(
    world: World<'_>,
    replicas: &[NodeId],
    leader: NodeId,
    requests: &[Request],
) -> Result<(), String> {
    let (mut readers, mut writers) = (Vec::new(), Vec::new());
    for (client, is_write) in world.case.client_ids().flat_map(|client| [(client, false), (client, true)]) {
        let question = Question { world, replicas, leader, client, is_write };
        let expected = question.answer();
        let own: Vec<&Request> =
            requests.iter().filter(|one| one.client == client && one.is_write == is_write).collect();
        let served = own.iter().filter(|one| one.succeeded);
        let mut times: Vec<f64> =
            served.filter_map(|one| Some(one.ended?.since(one.called).as_ms())).collect();
        times.sort_by(f64::total_cmp);
        let median = times.get(times.len() / 2);
        let is_unserved = expected.most.is_finite() && times.len() < own.len();
        if is_unserved || median.is_some_and(|ms| !expected.allows(*ms)) {
            let kind = if is_write { "writes" } else { "reads" };
            let (served, sent) = (times.len(), own.len());
            return Err(format!(
                "c{} got {served} of {sent} {kind}, in {median:.1?} ms; expected {expected:.1?}",
                client.0
            ));
        }
        if question.is_served_at_home() && world.case.sharding.is_none() && !world.case.redirects {
            let executors = if is_write { &mut writers } else { &mut readers };
            executors.push(question.executor(question.allowed_nodes()[0]));
        }
    }
    let are_apart = |a: NodeId, b: NodeId| {
        replicas.iter().all(|via| !world.connects(a, *via) || !world.connects(*via, b))
    };
    let is_split = readers.iter().any(|reader| writers.iter().any(|writer| are_apart(*reader, *writer)));
    if is_split && !requests.iter().any(is_stale) {
        return Err("one side of the partition writes and the other reads, but no read is stale".to_owned());
    }
    Ok(())
}

fn check_history(session: &mut Session, case: &Case) -> Result<(), String> {
    let lost = session.lost_writes().discarded.len();
    let may_lose = Rule::of(case.mode) == Rule::Failover && !matches!(case.fault, Fault::Slow(_));
    if lost > 0 && !may_lose && !resends_leaderless_writes(case) {
        return Err(format!("{lost} writes are lost"));
    }
    let now = session.now();
    let requests = session.requests(Window { from: Time::ZERO, to: now });
    let operations = &session.cluster().history().operations;
    let mut fresh = requests.iter().filter(|request| request.versions_behind == Some(0));
    match fresh.find(|read| misses_own_write(&operations[read.op.index()], operations)) {
        Some(read) => Err(format!("{read:?} violates read-your-writes, but counts as fresh")),
        None => Ok(()),
    }
}

fn misses_own_write(read: &Operation, operations: &[Operation]) -> bool {
    let Outcome::Read(found @ Some(_)) = read.outcome else { return false };
    let earlier = operations[..read.id.index()].iter().rev();
    let mut writes = earlier.filter(|one| {
        one.outcome == Outcome::Written
            && one.call.key() == read.call.key()
            && one.returned < Some(read.invoked)
    });
    let Some(own) = writes.find(|write| write.client == read.client) else { return false };
    writes.any(|source| source.call.writes() == found && source.returned < Some(own.invoked))
}
