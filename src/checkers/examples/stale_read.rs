//! Checks a history with a stale read. It isn't linearizable, but it is sequentially consistent.
//!
//! `cargo run -p netsplit-checkers --example stale_read`

use netsplit_checkers::formats::{self, Reading};
use netsplit_checkers::{Bounds, DEFAULT_BUDGET, VerdictKind, find};

/// In Jepsen's format. Process 1 starts its read after the second write has returned, but gets the first value.
const HISTORY: &str = "
[{:type :invoke, :f :write, :value 1, :process 0, :time 0}
 {:type :ok, :f :write, :value 1, :process 0, :time 1000000}
 {:type :invoke, :f :write, :value 2, :process 0, :time 2000000}
 {:type :ok, :f :write, :value 2, :process 0, :time 3000000}
 {:type :invoke, :f :read, :value nil, :process 1, :time 4000000}
 {:type :ok, :f :read, :value 1, :process 1, :time 5000000}]";

fn main() {
    let (_, history) = formats::open(HISTORY, Reading::default()).expect("the history is well formed");
    for (name, expected) in [("linearizable", VerdictKind::Broken), ("sequential", VerdictKind::Holds)] {
        let checker = find(name).expect("there is such a checker");
        let verdict = history.judge(checker, Bounds::default(), DEFAULT_BUDGET);
        println!("{}: {:?}. {}", checker.title, verdict.kind(), verdict.sentence());
        assert_eq!(verdict.kind(), expected);
    }
}

#[test]
fn the_examples_assertions_hold() {
    main();
}
