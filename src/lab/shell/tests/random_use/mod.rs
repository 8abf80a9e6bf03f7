//! Uses the lab at random, and checks that the picture at an instant doesn't depend on how it was reached.

mod actions;

use std::panic::{AssertUnwindSafe, catch_unwind};

use netsplit_sim::random::{Purpose, stream};
use netsplit_test_seeds::scaled;

use super::same_picture::assert_matches_its_link;
use super::tab::Tab;
use super::*;
use actions::{CHANGES, REMOVALS};

const ACTIONS: usize = 30;

/// `log` gets each action before it is done, so that it is complete after a panic.
fn use_at_random(seed: u64, log: &mut Vec<String>) {
    let (mut tab, mut random) = (Tab::new(), stream(seed, Purpose::Trials, 0, 0));
    log.push(format!("example {}", actions::open_example(&mut tab, &mut random)));
    let all = || CHANGES.iter().chain(REMOVALS);
    let weighted: Vec<_> = all().flat_map(|action| (0..action.1).map(move |_| action)).collect();
    for _ in 0..ACTIONS {
        let (name, _, act) = weighted[random.below(weighted.len() as u64) as usize];
        log.push((*name).to_owned());
        let details = act(&mut tab, &mut random);
        log.pop();
        log.push(format!("{name} {details}"));
        if random.chance(0.35) {
            log.push("pause, and compare with the link".to_owned());
            tab.does(Lab::pause);
            assert_matches_its_link(&mut tab.lab);
        }
    }
}

#[test]
fn the_picture_depends_only_on_the_run_and_the_instant() {
    let fails = |seed: &u64| {
        let mut log = Vec::new();
        let has_failed = catch_unwind(AssertUnwindSafe(|| use_at_random(*seed, &mut log))).is_err();
        if has_failed {
            eprintln!("That was seed {seed}, after these actions:\n  {}\n", log.join("\n  "));
        }
        has_failed
    };
    let failed: Vec<u64> = (0..scaled(60)).filter(fails).collect();
    assert!(failed.is_empty(), "these seeds fail: {failed:?}");
}
