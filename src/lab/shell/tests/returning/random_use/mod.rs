//! Uses the lab at random. Every removal can be undone until the page is reloaded, and the picture at an instant doesn't depend on
//! how it was reached.

pub(crate) mod actions;
mod past;
mod removals;

use std::panic::{AssertUnwindSafe, catch_unwind};

use netsplit_sim::random::{Purpose, stream};
use netsplit_test_seeds::scaled;

use super::same_picture::assert_matches_its_link;
use super::tab::Tab;
use super::*;
use actions::{BACK, CHANGES, RELOAD, REMOVALS};
use removals::{Removals, work};

const ACTIONS: usize = 30;

/// `log` gets each action before it is done, so that it is complete after a panic.
fn use_at_random(seed: u64, log: &mut Vec<String>) {
    let (mut tab, mut random) = (Tab::new(), stream(seed, Purpose::Trials, 0, 0));
    let mut removals = Removals::default();
    log.push(format!("example {}", actions::open_example(&mut tab, &mut random)));
    let all = CHANGES.iter().chain(REMOVALS);
    let weighted: Vec<_> = all.flat_map(|action| (0..action.1).map(move |_| action)).collect();
    for number in 1..=ACTIONS {
        let &(name, _, act) = weighted[random.below(weighted.len() as u64) as usize];
        let (before, entry) = (work(&tab.lab), tab.past.len());
        log.push(format!("{number}: {name} "));
        let details = act(&mut tab, &mut random);
        log.last_mut().expect("it was just added").push_str(&details);
        let after = work(&tab.lab);
        if name == RELOAD {
            removals = Removals::default();
        } else if name == BACK {
            removals.go_back_to(tab.past.len());
        } else if before != after && REMOVALS.iter().any(|removal| removal.0 == name) {
            removals.add(number, entry, &before, &after);
            if random.chance(0.3) {
                log.push("undo and redo".to_owned());
                tab.does(Lab::undo);
                assert!(work(&tab.lab) == before, "one undo reverts the removal, and nothing else");
                tab.does(Lab::redo);
                assert!(work(&tab.lab) == after, "one redo repeats the removal");
            }
        }
        removals.follow(&tab.lab);
        if random.chance(0.3) {
            compare_with_link(&mut tab, log);
        }
    }
    log.push("undo everything".to_owned());
    removals.assert_all_come_back(&mut tab);
    compare_with_link(&mut tab, log);
}

fn compare_with_link(tab: &mut Tab, log: &mut Vec<String>) {
    log.push("pause, and compare with the link".to_owned());
    tab.does(Lab::pause);
    // A new run hasn't handled the events at time zero yet, but a link always leads to the end of an instant.
    if tab.lab.run(Side::A).is_at_start() {
        tab.does(|lab| lab.scrub(Time::ZERO));
    }
    assert_matches_its_link(&mut tab.lab);
}

#[test]
#[ignore = "slow"]
fn removals_can_be_undone_and_an_instant_has_one_picture() {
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
