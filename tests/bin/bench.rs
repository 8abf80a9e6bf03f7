//! One round of a kernel benchmark, natively: `bench list` names the protocols, `bench WORKLOAD PROTOCOL
//! SECONDS` (two indices and simulated seconds) runs one and prints how many millions of what it counts it
//! did per second of processor time, and how many simulated seconds. `bench wars MODEL` draws trials of one of
//! [`WARS`]'s models and prints how many millions of them it did, and what they came to. `bench
//! histories FILE...` judges histories and prints how many there are, with how many operations, how many of
//! them are linearizable, and the seconds that took at first and then each time; `bench live OPERATIONS` follows a run and
//! prints the milliseconds for a frame, on average and at most, and for all at once. `make bench` runs it in turn with
//! the same work in WebAssembly. `bench sizes` compares clusters of different [`SIZES`] under one protocol, and prints how
//! many millions of messages each delivers per second of processor time, and what share of the rate of the last but one
//! the last reaches.

use netsplit_tests::checker_bench::{Histories, LiveRun};
use netsplit_tests::clusters::{Workload, delivered, run_benchmark};
use netsplit_tests::quorum_model::{WARS, run_wars};

/// How many nodes, and for how many simulated seconds, so that each sends a few hundred thousand messages.
const SIZES: [(u16, u64); 4] = [(3, 450), (8, 150), (32, 40), (256, 5)];
/// Of `bench sizes`: this kind of machine changes its speed while it works, so the sizes take turns.
const TURNS: usize = 7;

/// A round is as many runs as fill this many seconds of processor time: a run may be short.
const ROUND: f64 = 0.4;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let [word, model] = arguments.as_slice()
        && word == "wars"
    {
        return wars(model.parse().unwrap_or(0));
    }
    match arguments.split_first() {
        Some((word, files)) if word == "histories" => return histories(files),
        Some((word, [])) if word == "sizes" => return ["raft", "gossip"].into_iter().for_each(sizes),
        Some((word, [operations])) if word == "live" => return live(operations.parse().unwrap_or(0)),
        _ => {}
    }
    let number = |index: usize| arguments.get(index).and_then(|word| word.parse::<usize>().ok());
    let workload = number(0).and_then(|index| Workload::ALL.get(index)).copied();
    if let (Some(workload), Some(protocol), Some(seconds)) = (workload, number(1), number(2)) {
        // The first run warms the caches and the allocator, as the other side's warm-up does.
        let _ = run_benchmark(workload, protocol, seconds as u64);
        let start = seconds_used();
        let (mut counted, mut runs) = (0, 0);
        while seconds_used() - start < ROUND {
            counted += run_benchmark(workload, protocol, seconds as u64);
            runs += 1;
        }
        let used = seconds_used() - start;
        println!("{}", serde_json::json!([counted as f64 / used / 1e6, (runs * seconds) as f64 / used]));
    } else {
        let ids: Vec<&str> = netsplit_protocols::ALL.iter().map(|entry| (entry.about)().id).collect();
        println!("{}", serde_json::json!(ids));
    }
}

/// Measures clusters of different sizes in turn.
fn sizes(id: &str) {
    let is_it = |entry: &netsplit_protocols::Entry| (entry.about)().id == id;
    let protocol = netsplit_protocols::ALL.iter().position(is_it).expect("a registered protocol");
    let rate = |(nodes, seconds): (u16, u64)| {
        let (start, mut messages) = (seconds_used(), 0);
        while seconds_used() - start < ROUND {
            messages += delivered(nodes, protocol, seconds);
        }
        messages as f64 / (seconds_used() - start) / 1e6
    };
    let turns: Vec<[f64; SIZES.len()]> = (0..TURNS).map(|_| SIZES.map(rate)).collect();
    let median = |of: &dyn Fn(&[f64; SIZES.len()]) -> f64| {
        let mut numbers: Vec<f64> = turns.iter().map(of).collect();
        numbers.sort_by(f64::total_cmp);
        numbers[TURNS / 2]
    };
    let rates: Vec<(u16, f64)> =
        SIZES.iter().enumerate().map(|(place, (nodes, _))| (*nodes, median(&|turn| turn[place]))).collect();
    let share = median(&|turn| turn[SIZES.len() - 1] / turn[SIZES.len() - 2]);
    println!("{}", serde_json::json!([id, rates, share]));
}

/// One round of trials; without a known model, the names of all.
fn wars(model: usize) {
    const TRIALS: u64 = 1_000_000;
    if model >= WARS.len() {
        let names: Vec<&str> = WARS.iter().map(|(name, _)| *name).collect();
        println!("{}", serde_json::json!(names));
        return;
    }
    let came_to = run_wars(model, TRIALS);
    let start = seconds_used();
    let mut rounds = 0;
    while seconds_used() - start < ROUND {
        std::hint::black_box(run_wars(model, TRIALS));
        rounds += 1;
    }
    let rate = (rounds * TRIALS) as f64 / (seconds_used() - start) / 1e6;
    println!("{}", serde_json::json!([rate, came_to.to_string()]));
}

/// One round of judging histories.
fn histories(files: &[String]) {
    let mut histories = Histories::default();
    let mut operations = 0;
    for file in files {
        let text = std::fs::read_to_string(file).unwrap_or_default();
        let count = histories.add(&text);
        assert!(count > 0, "{file} is no history");
        operations += count;
    }
    let start = seconds_passed();
    let linearizable = histories.check();
    let first = seconds_passed() - start;
    let (start, mut rounds) = (seconds_used(), 0);
    while seconds_used() - start < ROUND {
        std::hint::black_box(histories.check());
        rounds += 1;
    }
    let each = (seconds_used() - start) / f64::from(rounds);
    println!("{}", serde_json::json!([files.len(), operations, linearizable, first, each]));
}

/// The frames that are measured once a run is long enough.
const FRAMES: usize = 60;

/// One round of following a run. A frame is too short for what the system tells of processor time, so this is by the
/// clock on the wall.
fn live(operations: usize) {
    let mut run = LiveRun::new();
    while run.play() < operations {
        std::hint::black_box(run.check());
    }
    let (mut all, mut most) = (0.0, 0.0_f64);
    for _ in 0..FRAMES {
        run.play();
        let start = seconds_passed();
        std::hint::black_box(run.check());
        let used = seconds_passed() - start;
        all += used;
        most = most.max(used);
    }
    let start = seconds_passed();
    std::hint::black_box(run.check_all());
    let at_once = seconds_passed() - start;
    println!("{}", serde_json::json!([all / FRAMES as f64 * 1e3, most * 1e3, at_once * 1e3]));
}

/// Processor time of this process, where the system tells it; else wall-clock time. A busy machine then
/// does not look like a slow program.
fn seconds_used() -> f64 {
    let scheduled = std::fs::read_to_string("/proc/self/schedstat").unwrap_or_default();
    if let Some(ns) = scheduled.split(' ').next().and_then(|word| word.parse::<f64>().ok()) {
        return ns / 1e9;
    }
    seconds_passed()
}

/// The clock on the wall.
fn seconds_passed() -> f64 {
    #[allow(clippy::disallowed_methods, clippy::disallowed_types)] // A benchmark is what clocks are for.
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    since.map_or(0.0, |since| since.as_secs_f64())
}
