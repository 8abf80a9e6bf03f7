//! The hunt against protocols that are sound, and against some that are not. `make hunts` tries every planted bug.

use netsplit_protocols::ALL;
use netsplit_tests::trials::Subject;
use netsplit_tests::{hunting, mutants, splitting};

#[test]
fn within_its_contract_no_protocol_is_caught() {
    let sharded = splitting::subjects()
        .into_iter()
        .filter(|(name, _)| name.starts_with("ring"))
        .map(|(_, subject)| (subject, 1));
    for (subject, clusters) in ALL.iter().map(|entry| (Subject::from(entry), 3)).chain(sharded) {
        assert_eq!(hunting::catch(&subject, 0..clusters), None, "{}", (subject.about)().id);
    }
}

#[test]
fn a_planted_bug_is_found_and_called_one() {
    let bugs = mutants::all();
    let bug = bugs
        .iter()
        .find(|bug| bug.name == "a vote for a log that lacks committed entries")
        .expect("it is planted");
    let answer = hunting::catch(&bug.subject, 0..20).expect("it is caught");
    assert!(answer.found.is_some_and(|found| found.steps.len() <= 5), "{}", answer.says);
    assert!(answer.details.iter().any(|detail| detail.contains("has a bug")));
}
