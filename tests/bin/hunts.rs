//! `make hunts`: runs the fault search on every planted bug, each on one core, and prints how long it takes to find and shrink it. Then
//! it prints how many runs in a thousand violate a guarantee with targeted faults, and with uniformly random ones.
//!
//! `hunts [SECONDS] [WORDS|WORDS…]` gives each bug that long (60), and takes only those with such words in their protocol or name.
#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "it measures real time")]

use std::sync::Mutex;
use std::time::Instant;

use netsplit_experiments::fault_search::{FaultSearcher, Outcome, SearchOptions};
use netsplit_protocols::ALL;
use netsplit_scenario::format::text;
use netsplit_tests::fault_search::catch;
use netsplit_tests::mutants::{self, Bug};
use netsplit_tests::sharded_trials;
use netsplit_tests::trials::Subject;

/// It goes on until a catch is this small.
const SMALL: usize = 5;

const SOUND: &str = "no bug, so it must not be caught";

const CLUSTER: &str = r#"
    nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }, { name = "n3", x_km = 1000, y_km = 1500 }]
    clients = [{ name = "c1", home = "n1" }, { name = "c2", x_km = 2000, home = "n2" }]
"#;
/// Settings with a known weakness: protocol, promise and faults.
const WEAK: [(&str, &str, &str); 5] = [
    (r#"name = "primary-backup", acks = 0"#, "no-lost-writes", "cut,by-hand"),
    (r#"name = "primary-backup", acks = 0, failover = "automatic""#, "no-lost-writes", "crash"),
    (
        r#"name = "primary-backup", acks = 1, failover = "automatic", reads = "unconfirmed""#,
        "linearizable",
        "cut",
    ),
    (r#"name = "quorum", r = 2, w = 2"#, "linearizable", "cut,loss,reordering"),
    (r#"name = "raft""#, "no-lost-writes", "wipe,cut"),
];

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let seconds = arguments.first().and_then(|word| word.parse().ok()).unwrap_or(60.0);
    let name = |bug: &Bug| format!("{}: {}", (bug.subject.about)().id, bug.name);
    let is_wanted =
        |bug: &Bug| arguments.get(1).is_none_or(|all| all.split('|').any(|words| name(bug).contains(words)));
    // A catch says nothing of a planted bug if the sound protocol is caught too.
    let sharded = sharded_trials::subjects()
        .into_iter()
        .filter(|(name, _)| name.starts_with("ring"))
        .map(|(_, subject)| subject);
    let sound = ALL.iter().map(Subject::from).chain(sharded).map(|subject| Bug { name: SOUND, subject });
    let bugs = Mutex::new(sound.chain(mutants::all()).chain(mutants::of_shards()).filter(is_wanted));
    println!("{:>6}{:>9}  planted bug", "steps", "seconds");
    let work = || {
        while let Some(bug) = bugs.lock().map_or(None, |mut bugs| bugs.next()) {
            let seconds = if bug.name == SOUND { seconds / 4.0 } else { seconds };
            let (steps, took) = smallest(&bug, seconds)
                .map_or(("–".to_owned(), seconds), |(steps, took)| (steps.to_string(), took));
            println!("{steps:>6}{took:>9.1}  {}", name(&bug));
        }
    };
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    std::thread::scope(|scope| (0..cores).for_each(|_| drop(scope.spawn(work))));

    println!("\n{:>6}{:>9}  of 1,000 runs break", "aimed", "even");
    for (protocol, promise, means) in WEAK {
        let [aimed, even] = [true, false].map(|aims| {
            let scenario = text::parse(&format!("protocol = {{ {protocol} }}{CLUSTER}")).expect("a scenario");
            let quarry = SearchOptions {
                promises: vec![promise.to_owned()],
                means: means.split(',').map(str::to_owned).collect(),
                aims,
                ..SearchOptions::default()
            };
            let hunt = FaultSearcher::new(scenario, quarry).expect("a hunt");
            (0..1_000).filter(|number| hunt.run(*number) == Outcome::Broke).count()
        });
        println!("{aimed:>6}{even:>9}  {promise} by {means}: {protocol}");
    }
}

/// The steps of the smallest catch, and after how many seconds it was had.
fn smallest(bug: &Bug, seconds: f64) -> Option<(usize, f64)> {
    let began = Instant::now();
    let mut seeds = (0..).take_while(|_| began.elapsed().as_secs_f64() < seconds);
    let mut smallest = None::<(usize, f64)>;
    while smallest.is_none_or(|(steps, _)| steps > SMALL)
        && let Some(found) = catch(&bug.subject, &mut seeds).and_then(|answer| answer.found)
    {
        if smallest.is_none_or(|(steps, _)| found.steps.len() < steps) {
            smallest = Some((found.steps.len(), began.elapsed().as_secs_f64()));
        }
    }
    smallest
}
