//! The big swarm: `make swarm`. Runs the trials of `support/trials.rs` over thousands of seeds for every registered
//! protocol, then looks for every planted bug, and prints the totals. Exits with 1 if a guarantee was violated
//! or a bug was missed.
//!
//! Every partitioning scheme with every protocol gets a tenth of the seeds, and so do the trials of `leadership.rs`, `join_trials.rs` and
//! `membership_trials.rs`. The check of liveness gets a hundredth of each number, because it runs a seed once for each node. The checks
//! of `overload_trials.rs`, `refusal_trials.rs` and `durability_trials.rs` get a fiftieth.
//!
//! `swarm [SEEDS] [PROTOCOL] [FIRST]` runs that many seeds (ten thousand if not given) of one protocol or of
//! all, from the first seed on. With `textbook` as the protocol, it only compares generated runs with the textbook.

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use netsplit_sim::protocol::Joining;
use netsplit_tests::mutants::{self, Bug};
use netsplit_tests::trials::{Subject, Trial};
use netsplit_tests::{
    durability_trials, join_trials, leadership, liveness, membership_trials, overload_trials, refusal_trials,
    session_trials, sharded_trials, textbook,
};

/// How many broken trials are printed for a protocol.
const SHOWN: usize = 5;

/// What many trials came to.
#[derive(Default)]
struct Tally {
    events: u64,
    sights: BTreeMap<String, u64>,
    broken: Vec<String>,
}

impl Tally {
    fn add(mut self, other: Self) -> Self {
        self.events += other.events;
        for (sight, times) in other.sights {
            *self.sights.entry(sight).or_default() += times;
        }
        self.broken.extend(other.broken);
        self
    }
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let number = |index: usize| arguments.get(index).and_then(|word| word.parse::<u64>().ok());
    let seeds = number(0).unwrap_or(10_000);
    let first = number(2).unwrap_or(0);
    let only = arguments.get(1).filter(|id| *id != "all");
    let wanted = |subject: &Subject| only.is_none_or(|id| (subject.about)().id == id);

    let mut failed = false;
    println!("{:<18}{:>8}{:>12}{:>10}", "protocol", "seeds", "events", "broken");
    for entry in netsplit_protocols::ALL {
        let subject = Subject::from(entry);
        if !wanted(&subject) {
            continue;
        }
        let about = (entry.about)();
        let tally = many(&subject, first, seeds);
        let (events, broken) = (tally.events, tally.broken.len());
        println!("{:<18}{seeds:>8}{:>10.1} M{broken:>10}", about.id, events as f64 / 1e6);
        for what in ["fault: ", "note: ", "promised: "] {
            let seen =
                tally.sights.iter().filter_map(|(sight, times)| Some((sight.strip_prefix(what)?, times)));
            let seen: Vec<String> = seen.map(|(name, times)| format!("{name} {times}")).collect();
            println!("    {what}{}", seen.join(", "));
        }
        // Some notes occur only with a controller.
        let supervised = membership_trials::subjects().into_iter().map(|(_, subject)| subject);
        let supervised =
            supervised.filter(|subject| (subject.about)().id == about.id && subject.scheme.is_none());
        let with_controller =
            supervised.map(|subject| many(&subject, first, 20)).fold(Tally::default(), Tally::add);
        let is_seen =
            |sight: String| [&tally, &with_controller].iter().any(|one| one.sights.contains_key(&sight));
        let missing: Vec<&str> = (about.notes.iter())
            .filter(|note| !is_seen(format!("note: {}", note.name)))
            .map(|note| note.name)
            .collect();
        if !missing.is_empty() {
            println!("    never seen: {}", missing.join(", "));
        }
        for line in tally.broken.iter().take(SHOWN) {
            println!("    BROKEN: {line}");
        }
        failed |= broken > 0 || !missing.is_empty();
        failed |= !is_live(&subject, first, seeds);
        failed |= !recovers(&subject, first, seeds) | !refuses_for_good(&subject, first, seeds);
        if entry.joining != Joining::Never {
            let trials: Vec<_> =
                (first..first + seeds.div_ceil(10)).map(|seed| join_trials::trial(entry, seed)).collect();
            let [joins, departures] =
                [0, 1].map(|kind| trials.iter().flatten().map(|counts| counts[kind]).sum::<usize>());
            let broken: Vec<String> = trials.into_iter().filter_map(Result::err).collect();
            println!("    with {joins} joins and {departures} departures: {} trials failed", broken.len());
            broken.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
            failed |= !broken.is_empty();
        }
        if leadership::elects(entry) {
            let trials = first..first + seeds.div_ceil(10);
            let deposed: Vec<String> =
                trials.clone().filter_map(|seed| leadership::trial(entry, seed, None).err()).collect();
            println!(
                "    a leader with a majority lost its office in {} of {} trials",
                deposed.len(),
                trials.count()
            );
            deposed.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
            failed |= !deposed.is_empty();
        }
    }

    println!("\n{:<44}{:>8}{:>12}{:>10}", "no-lost-writes, before a repair", "held", "at risk", "broken");
    for (name, subject) in durability_trials::subjects().iter().filter(|(_, subject)| wanted(subject)) {
        failed |= !keeps_safe_writes(name, subject, first, seeds);
    }

    println!("\n{:<44}{:>8}{:>12}{:>10}", "scheme and protocol", "seeds", "events", "broken");
    let with_controller = sharded_trials::subjects().into_iter().chain(membership_trials::subjects());
    for (name, subject) in
        with_controller.chain(session_trials::subjects()).filter(|(_, subject)| wanted(subject))
    {
        let seeds = seeds.div_ceil(10);
        let tally = many(&subject, first, seeds);
        let (events, broken) = (tally.events, tally.broken.len());
        println!("{name:<44}{seeds:>8}{:>10.1} M{broken:>10}", events as f64 / 1e6);
        for line in tally.broken.iter().take(SHOWN) {
            println!("    BROKEN: {line}");
        }
        failed |= broken > 0;
        failed |= !recovers(&subject, first, seeds) | !refuses_for_good(&subject, first, seeds);
        // A trial of a supervised group checks its own recovery. The check of liveness needs clients that stay at one node.
        failed |= subject.choices.is_empty() && !subject.has_sessions && !is_live(&subject, first, seeds);
    }

    println!("\n{:<18}{:<64}{:>12}", "protocol", "planted bug", "seeds needed");
    let bugs = mutants::all().into_iter().chain(mutants::of_shards()).collect::<Vec<_>>();
    for bug in bugs.iter().filter(|bug| wanted(&bug.subject)) {
        let needed = hunt(bug, first, seeds);
        let told = needed.map_or("NOT CAUGHT".to_owned(), |seeds| seeds.to_string());
        println!("{:<18}{:<64}{told:>12}", (bug.subject.about)().id, bug.name);
        failed |= needed.is_none();
    }
    if only.is_none_or(|id| id == "textbook") {
        let failures = textbook::failures(first..first + seeds);
        println!("\n{} of {seeds} generated cases disagree with the textbook", failures.len());
        failures.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
        failed |= !failures.is_empty();
    }
    ExitCode::from(u8::from(failed))
}

/// Runs the check of liveness, and prints its result.
fn is_live(subject: &Subject, first: u64, seeds: u64) -> bool {
    let (failures, served) = liveness::failures(subject, first..first + seeds.div_ceil(100));
    println!("    with nodes down for good: {served} operations served, {} trials failed", failures.len());
    failures.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
    failures.is_empty()
}

/// Runs the check of recovery on thin links and slow disks, and prints its result.
fn recovers(subject: &Subject, first: u64, seeds: u64) -> bool {
    let (failures, recovered) = overload_trials::failures(subject, first..first + seeds.div_ceil(50));
    println!(
        "    on thin links and slow disks: {recovered} clusters recovered, {} trials failed",
        failures.len()
    );
    failures.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
    failures.is_empty()
}

/// Runs the check that refused operations never take effect, and prints its result.
fn refuses_for_good(subject: &Subject, first: u64, seeds: u64) -> bool {
    let trials: Vec<_> =
        (first..first + seeds.div_ceil(50)).map(|seed| refusal_trials::trial(subject, seed)).collect();
    let refused: usize = trials.iter().flatten().sum();
    let failures: Vec<String> = trials.into_iter().filter_map(Result::err).collect();
    println!("    with retries and duplicates: {refused} updates refused, {} trials failed", failures.len());
    failures.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
    failures.is_empty()
}

/// Runs the check that a repair loses no write while `no-lost-writes` holds, and prints its result.
fn keeps_safe_writes(name: &str, subject: &Subject, first: u64, seeds: u64) -> bool {
    let trials: Vec<_> =
        (first..first + seeds.div_ceil(50)).map(|seed| durability_trials::trial(subject, seed)).collect();
    let held: usize = trials.iter().flatten().map(|moments| moments.held).sum();
    let at_risk: usize = trials.iter().flatten().map(|moments| moments.at_risk).sum();
    let failures: Vec<String> = trials.into_iter().filter_map(Result::err).collect();
    println!("{name:<44}{held:>8}{at_risk:>12}{:>10}", failures.len());
    failures.iter().take(SHOWN).for_each(|line| println!("    BROKEN: {line}"));
    failures.is_empty()
}

/// Runs trials on all processors; every seed is taken once.
fn many(subject: &Subject, first: u64, seeds: u64) -> Tally {
    let next = AtomicU64::new(first);
    let worker = || {
        let mut tally = Tally::default();
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= first + seeds {
                return tally;
            }
            let trial = Trial::new(subject, seed);
            let report = trial.report(subject);
            tally.events += report.events;
            for (sight, times) in report.sights {
                *tally.sights.entry(sight).or_default() += times;
            }
            for (what, sentence) in report.broken {
                let parameters = &trial.parameters;
                tally.broken.push(format!("seed {seed}, {parameters:?}: {what}: {sentence}"));
            }
        }
    };
    thread::scope(|scope| {
        let workers: Vec<_> = (0..processors()).map(|_| scope.spawn(worker)).collect();
        let tallies = workers.into_iter().map(|worker| worker.join().expect("a trial does not panic"));
        tallies.fold(Tally::default(), Tally::add)
    })
}

fn processors() -> usize {
    thread::available_parallelism().map_or(1, std::num::NonZero::get)
}

/// How many seeds it takes to catch a bug.
fn hunt(bug: &Bug, first: u64, seeds: u64) -> Option<u64> {
    let caught = |seed: &u64| !Trial::new(&bug.subject, *seed).report(&bug.subject).broken.is_empty();
    (first..first + seeds).find(caught).map(|seed| seed - first + 1)
}
