//! Compares the years of generated designs with long runs under random crashes and repairs.

use netsplit_scenario::metrics::meters::{DEADLINE, Request};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_test_seeds::scaled;

use super::*;

const UPTIME: f64 = 0.8;
/// It is long beside a failover.
const REPAIR: Span = Span::from_s(90);
/// The run is divided into this many batches, whose differences from the year show the size of chance.
const BATCHES: usize = 10;
const LENGTH: Span = Span::from_s(3_000);

fn pick<'a>(random: &mut Random, all: &[&'a str]) -> &'a str {
    all[random.below(all.len() as u64) as usize]
}

/// A scenario's file. Not every combination is valid.
fn draft(random: &mut Random) -> String {
    let stores = netsplit_protocols::ALL
        .iter()
        .filter(|entry| entry.purpose == netsplit_protocols::profile::Purpose::Store);
    let name = pick(random, &stores.map(|entry| (entry.about)().id).collect::<Vec<_>>());
    let settings = pick(
        random,
        match name {
            "primary-backup" => {
                &["acks = 0", "acks = 1", "acks = 1, failover = 'automatic'", "acks = 0, reads = 'any'"]
            }
            "quorum" => &["r = 1, w = 1", "r = 2, w = 2", "n = 2, r = 1, w = 2", "r = 1, w = 3"],
            "raft" => &["reads = 'read-index'", "reads = 'any'", "first_leader = 'n1'"],
            _ => &[""],
        },
    );
    let mut file =
        format!("seed = {}\nkeys = 24\nprotocol = {{ name = '{name}', {settings} }}\n", random.below(1_000))
            .replace(",  }", " }");
    let (nodes, has_read_replica) = (2 + random.below(3), name == "primary-backup" && random.chance(0.3));
    if has_read_replica {
        file += &format!("script = [{{ at = '1s', action = 'join', node = 'n{}' }}]\n", nodes + 1);
    } else if random.chance(0.25) {
        file += &format!("partitioning = {{ scheme = 'range', replicas = {} }}\n", 1 + random.below(3));
    }
    // With this service time, some designs keep up, some don't, and some only while all nodes are up.
    let service = pick(random, &["0", "0", "0", "8", "16"]);
    for node in 1..=nodes + u64::from(has_read_replica) {
        file += &format!("[[nodes]]\nname = 'n{node}'\nservice_ms = {service}\nspare = {}\n", node > nodes);
    }
    for client in 1..=1 + random.below(2) {
        let mix = pick(
            random,
            &[
                "read = 1, write = 1",
                "read = 4, write = 1",
                "write = 1",
                "read = 2, pair = 1",
                "write = 1, scan = 1",
                "read = 1, add = 1",
            ],
        );
        let (rate, fails_over) = (2 + random.below(5), random.chance(0.6));
        file += &format!(
            "[[clients]]\nname = 'c{client}'\nhome = 'n{client}'\nfailover = {fails_over}\nmix = {{ {mix} }}\n"
        );
        file += &format!("pace = {{ kind = 'open', per_second = {rate} }}\n");
    }
    file
}

/// The times at which the set of failed nodes changes, each with the new set.
fn outages(random: &mut Random, nodes: u16) -> Vec<(Time, u16)> {
    let mut changes = Vec::new();
    for node in 0..nodes {
        let mut at = Time::ZERO + Span::from_s(10);
        for mean in [REPAIR.as_ms() * UPTIME / (1.0 - UPTIME), REPAIR.as_ms()].into_iter().cycle() {
            at += Span::from_ms_f64(random.exponential(mean));
            if at > Time::ZERO + LENGTH {
                break;
            }
            changes.push((at, 1 << node));
        }
    }
    changes.sort_unstable();
    let toggle = |down: &mut u16, (at, node): (Time, u16)| {
        *down ^= node;
        Some((at, *down))
    };
    changes.into_iter().scan(0, toggle).collect()
}

/// Also returns its end, which is earlier if it reaches the limit of events.
fn long_run(scenario: &Scenario, outages: &[(Time, u16)]) -> (Vec<Request>, Time) {
    let (mut scenario, mut before) = (scenario.clone(), 0);
    for &(at, down) in outages {
        let node = NodeId((down ^ before).trailing_zeros() as u16);
        let action = if down > before { Action::Crash(node) } else { Action::Restart(node) };
        scenario.script.push(Step { at, action: StepAction::Do(action) });
        before = down;
    }
    let mut session = Session::new(scenario).unwrap().with_thinning();
    session.advance(Time::ZERO + LENGTH, u64::MAX);
    let history = session.cluster().history();
    let singles = history.operations.iter().filter(|one| one.query.is_none()).map(Request::of);
    (singles.chain(history.queries.iter().map(Request::of_query)).collect(), session.now())
}

/// The year's prediction takes the combinations as they happened, because their chance would otherwise hide any difference.
fn disagreement(scenario: &Scenario, year: &Year, random: &mut Random) -> Option<String> {
    let forecast = year.forecast(Assumptions { uptime: UPTIME, site_uptime: 1.0, repair: REPAIR });
    let combinations: Vec<Combination> = forecast.combinations().collect();
    let outages = outages(random, scenario.nodes.len() as u16);
    let (requests, end) = long_run(scenario, &outages);
    let batch = (end.0 - DEADLINE.0) / BATCHES as u64;
    [Requests::Writes, Requests::Reads].into_iter().find_map(|kind| {
        let mut batches = [[0.0; 3]; BATCHES];
        for request in requests.iter().filter(|one| one.is_write == (kind == Requests::Writes)) {
            let down = outages[..outages.partition_point(|(at, _)| *at <= request.called)].last().map_or(0, |(_, down)| *down);
            let Some([sent, failed, predicted]) = batches.get_mut((request.called.0 / batch) as usize) else { continue };
            *sent += 1.0;
            *failed += f64::from(request.is_unserved_at(Time::MAX));
            *predicted += combinations[usize::from(down)].failed[kind as usize];
        }
        batches.iter().all(|[sent, ..]| *sent > 0.0).then_some(())?;
        let differences = batches.map(|[sent, failed, predicted]| (failed - predicted) / sent);
        let mean = differences.iter().sum::<f64>() / BATCHES as f64;
        let variance = differences.iter().map(|one| (one - mean) * (one - mean)).sum::<f64>() / (BATCHES - 1) as f64;
        // The pauses are added once for every crash, although some fall into an outage.
        let (chance, pauses) = (4.0 * libm::sqrt(variance / BATCHES as f64) + 0.005, forecast.pauses(kind));
        (mean < -chance || mean > chance + pauses)
            .then(|| format!("{kind:?} fail {mean:.3} more often than the year says. Chance explains {chance:.3}, and pauses {pauses:.3}."))
    })
}

/// `NETSPLIT_YEAR_SEEDS=40..41` replays one design.
#[test]
#[ignore = "slow"]
fn a_year_agrees_with_a_long_run_under_random_crashes() {
    let chosen = std::env::var("NETSPLIT_YEAR_SEEDS").ok().map(|seeds| {
        let (from, to) = seeds.split_once("..").unwrap();
        from.parse().unwrap()..to.parse().unwrap()
    });
    let seeds = chosen.unwrap_or(0..scaled(200));
    let (mut wrong, mut refused) = (Vec::new(), 0);
    for seed in seeds.clone() {
        let mut random = stream(seed, Purpose::Trials, 0, 0);
        let is_valid =
            |file: String| Some((parse(&file).ok().filter(|one| Session::new(one.clone()).is_ok())?, file));
        let (scenario, file) = std::iter::repeat_with(|| draft(&mut random)).find_map(is_valid).unwrap();
        match try_to_play(&scenario) {
            Ok(year) => wrong.extend(
                disagreement(&scenario, &year, &mut random)
                    .map(|what| format!("seed {seed}: {what}\n{file}")),
            ),
            Err(problem) => {
                println!("seed {seed}: {problem}\n{file}");
                refused += 1;
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(refused <= seeds.count().div_ceil(10), "{refused} designs have no year");
}
