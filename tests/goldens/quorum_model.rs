//! The results of the WARS quorum model must never change. `tests/browser/site/probe.test.mjs` expects the same numbers in
//! WebAssembly.

use netsplit_tests::quorum_model::{WARS, run_wars};

const GOLDEN: [(&str, u64); 5] = [
    ("exponential", 9_442_727_613_950_835_625),
    ("LNKD-SSD", 5_617_211_102_579_654_391),
    ("LNKD-DISK", 3_820_342_912_899_672_286),
    ("YMMR", 12_826_512_996_936_615_652),
    ("WAN", 1_585_847_363_907_722_547),
];

#[test]
#[ignore = "slow"]
fn trials_give_the_same_results_for_ever() {
    let found: Vec<(&str, u64)> =
        (0..).zip(WARS).map(|(model, (name, _))| (name, run_wars(model, 100_000))).collect();
    assert_eq!(found, GOLDEN);
}
