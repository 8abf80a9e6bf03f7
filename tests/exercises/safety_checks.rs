//! Tests the tests. Each exercise's `send-and-on.js` is correct without `ask` and `gather`, which would
//! discard late replies for it. It guards each safety check with `keeps("NAME")`, and must fail without any
//! one of them.

use std::collections::BTreeSet;

use netsplit_exercises::{Cause, FaultKind};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;

use super::*;

const FILE: &str = "send-and-on.js";

/// An instructor's own exercise doesn't need this file.
fn solutions() -> Vec<(Exercise, String)> {
    let exercises = all().into_iter().filter(|exercise| folder(exercise).join(FILE).exists());
    let solutions: Vec<_> = exercises.map(|one| (one.clone(), read(&folder(&one).join(FILE)))).collect();
    assert!(solutions.len() >= 8);
    solutions
}

fn without(check: &str, source: &str) -> String {
    source.replace(r#"REMOVED = """#, &format!("REMOVED = {check:?}"))
}

#[test]
#[ignore = "slow"]
fn a_solution_with_all_its_checks_passes() {
    for (mut exercise, source) in solutions() {
        assert!(!source.contains("node.ask") && !source.contains("node.gather"), "{}", exercise.id);
        assert_survives_late_messages(&exercise, &source, RUNS / 2);
        exercise.search.runs = netsplit_test_seeds::scaled(RUNS / 2);
        assert_eq!(grade(&exercise, &source).failure.map(|failure| failure.finding), None, "{}", exercise.id);
    }
}

#[test]
#[ignore = "slow"]
fn removing_any_check_fails_within_the_default_runs() {
    for (exercise, source) in solutions() {
        let names = source.split("keeps(\"").skip(1).filter_map(|rest| rest.split('"').next());
        let checks: BTreeSet<&str> = names.collect();
        assert!(checks.len() >= 2, "{}", exercise.id);
        for check in checks {
            let cause = any_failure(&exercise, &without(check, &source)).map(|failure| failure.finding.cause);
            // An exception would only show that the variant is badly written.
            assert!(
                !matches!(cause, None | Some(Cause::Error)),
                "{} without {check}: {cause:?}",
                exercise.id
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn late_messages_use_only_the_faults_of_the_exercise() {
    let (mut exercise, source) =
        solutions().into_iter().find(|(one, _)| one.id == "quorum-register").unwrap();
    exercise.search.faults = vec![FaultKind::Reordering];
    let source = without("old acknowledgement", &source);
    let grader = Grader::new(&exercise, &source).unwrap();
    let failures: Vec<_> =
        late_runs(&exercise).filter_map(|run| grader.search(run).unwrap()).take(3).collect();
    assert_eq!(failures.len(), 3);
    for step in failures.iter().flat_map(|failure| &failure.scenario.script) {
        let is_allowed = match step.action {
            StepAction::EditMessage { from, to, edit: MessageEdit::Delay(_), .. } => {
                from.node().and(to.node()).is_some()
            }
            _ => matches!(step.action, StepAction::Do(Action::Operate(..))),
        };
        assert!(is_allowed, "{step:?}");
    }
}

/// A failure among the default tests and runs. The two kinds of run alternate, which finds it sooner.
fn any_failure(exercise: &Exercise, source: &str) -> Option<Failure> {
    let grader = Grader::new(exercise, source).unwrap();
    let mut runs = (0..exercise.first_edition_runs())
        .flat_map(|run| late_runs(exercise).nth(run as usize).into_iter().chain([run]));
    let fixed = (0..exercise.tests.len()).find_map(|test| grader.test(test).unwrap());
    fixed.or_else(|| runs.find_map(|run| grader.search(run).unwrap()))
}
