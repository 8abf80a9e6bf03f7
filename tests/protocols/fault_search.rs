//! The fault search against correct protocols and against planted bugs. `make hunts` tries every planted bug.

use netsplit_protocols::ALL;
use netsplit_test_seeds::scaled;
use netsplit_tests::trials::Subject;
use netsplit_tests::{fault_search, mutants, sharded_trials};

#[test]
#[ignore = "slow"]
fn within_its_contract_no_protocol_is_caught() {
    let sharded = sharded_trials::subjects()
        .into_iter()
        .filter(|(name, _)| name.starts_with("ring"))
        .map(|(_, subject)| (subject, 1));
    for (subject, clusters) in ALL.iter().map(|entry| (Subject::from(entry), 3)).chain(sharded) {
        assert_eq!(fault_search::catch(&subject, 0..scaled(clusters)), None, "{}", (subject.about)().id);
    }
}

#[test]
#[ignore = "slow"]
fn a_planted_bug_is_found_and_attributed() {
    // The last three need a story that chance hardly tells; each gets the first cluster in which it is found.
    for (name, clusters) in [
        ("votes for any log", 0..20),
        ("commits entries of old terms by counting", 208..209),
        ("forgets its vote in a crash", 621..622),
        ("a seal is not on disk when the others hear of it", 570..571),
    ] {
        let mut bugs = mutants::all().into_iter().chain(mutants::of_shards());
        let bug = bugs.find(|bug| bug.name == name).expect("it is planted");
        if let Some(correct) = bug.correct_sharded_subject() {
            assert_eq!(fault_search::catch(&correct, clusters.clone()), None, "without “{name}”");
        }
        let answer = fault_search::catch(&bug.subject, clusters).expect(name);
        assert!(answer.found.is_some_and(|found| found.steps.len() <= 5), "{}", answer.says);
        let cause = if bug.subject.flaw == 0 { "so this is a bug" } else { name };
        assert!(answer.details.iter().any(|detail| detail.contains(cause)), "{:?}", answer.details);
    }
}
