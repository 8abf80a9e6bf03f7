//! Grades the solutions in this folder. Each exercise has two correct ones, `reference.js` and `alternative.js`, and its usual
//! mistakes. A mistake's line `// fails: CAUSE in TEST` says how it must fail, and so does `starter.txt` for the starter.

mod files;
mod grading;
mod headlines;
mod returning_shard;
mod safety_checks;

use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use netsplit_checkers::Verdict;
use netsplit_exercises::{Exercise, Failure, Grader, Report, catalogue};
use netsplit_scenario::Session;
use netsplit_sim::time::Time;

/// The runs of the fault search that a correct solution gets here. `netsplit exercise --runs` tries more.
const RUNS: u32 = 40;

fn all() -> Vec<Exercise> {
    netsplit_scripting::provide();
    catalogue::all().unwrap_or_else(|problems| panic!("{problems:#?}"))
}

fn folder(exercise: &Exercise) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("exercises").join(&exercise.id)
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn grade(exercise: &Exercise, source: &str) -> Report {
    Grader::new(exercise, source).unwrap().grade(|_| ()).unwrap()
}

/// The default runs that deliver old messages during a later attempt.
fn late_runs(exercise: &Exercise) -> Range<u32> {
    exercise.first_edition_runs()..exercise.search.runs
}

fn assert_survives_late_messages(exercise: &Exercise, source: &str, runs: u32) {
    let grader = Grader::new(exercise, source).unwrap();
    for run in late_runs(exercise).take(netsplit_test_seeds::scaled(runs as usize)) {
        assert_eq!(
            grader.search(run).unwrap().map(|failure| failure.finding),
            None,
            "{}, run {run}",
            exercise.id
        );
    }
}

fn how_it_fails(exercise: &Exercise, failure: &Failure) -> String {
    let test = failure.test.map_or("the fault search", |index| &exercise.tests[index].name);
    format!("{} in {test}", failure.finding.cause.id())
}

/// Plays a failure's link, and checks that the run fails there in the same way.
fn assert_link_reproduces(exercise: &Exercise, failure: &Failure) {
    let shared = netsplit_scenario::link::decode(&failure.link().unwrap()).unwrap();
    let mut session = Session::new(shared.scenario).unwrap();
    session.advance(shared.until, u64::MAX);
    assert_eq!(Some(session.hash()), shared.hash);
    let cause = failure.run().recheck(exercise, &session).map(|finding| finding.cause);
    assert_eq!(cause.as_ref(), Some(&failure.finding.cause), "{}: {:?}", exercise.id, failure.finding);
}

#[test]
fn the_exercises_are_numbered_and_complete() {
    let all = all();
    assert!(all.len() >= 8);
    for (number, exercise) in (1..).zip(&all) {
        assert_eq!(exercise.number, number, "{}", exercise.id);
        let lists =
            [exercise.chapters.len(), exercise.details.len(), exercise.examples.len(), exercise.hints.len()];
        assert!(!lists.contains(&0) && !exercise.lesson.is_empty(), "{}", exercise.id);
    }
}

#[test]
#[ignore = "slow"]
fn two_different_solutions_pass_each_exercise() {
    for mut exercise in all() {
        let files = ["reference.js", "alternative.js"];
        for file in files {
            assert_survives_late_messages(&exercise, &read(&folder(&exercise).join(file)), RUNS / 4);
        }
        exercise.search.runs = netsplit_test_seeds::scaled(RUNS);
        for file in files {
            let report = grade(&exercise, &read(&folder(&exercise).join(file)));
            assert_eq!(report.failure.map(|failure| failure.finding), None, "{} {file}", exercise.id);
            assert_eq!(report.runs, exercise.search.runs);
            assert!(report.cost.is_some(), "{} {file}", exercise.id);
            if file == "reference.js" {
                assert_eq!(report.cost, exercise.reference, "the figures in {}'s exercise.toml", exercise.id);
            }
        }
    }
}

#[test]
#[ignore = "needs Node"]
fn the_lab_finds_no_mistake_in_a_reference_solution() {
    for exercise in all() {
        let source = read(&folder(&exercise).join("reference.js"));
        let mut session = Session::new(exercise.playground(&source)).unwrap();
        session.advance(Time(5_000_000_000), u64::MAX);
        let successes = session.cluster().history().operations.iter().filter(|one| one.outcome.is_success());
        assert!(successes.count() > 10, "{}", exercise.id);
        let status = session.guarantee_status();
        for (name, verdict) in session.check_results() {
            assert!(
                !(status(name).0 && matches!(verdict, Verdict::Broken(_))),
                "{}: {verdict:?}",
                exercise.id
            );
        }
    }
}

#[test]
#[ignore = "needs Node"]
fn each_starter_works_until_something_fails() {
    for exercise in all() {
        let report = grade(&exercise, &exercise.starter);
        assert!(report.tests[0], "{}", exercise.id);
        let failure = report.failure.unwrap_or_else(|| panic!("{} passes", exercise.id));
        assert_eq!(how_it_fails(&exercise, &failure), read(&folder(&exercise).join("starter.txt")).trim());
        assert_link_reproduces(&exercise, &failure);
    }
}

#[test]
#[ignore = "slow"]
fn each_mistake_fails_for_its_reason() {
    for exercise in all() {
        let mistakes: Vec<_> = fs::read_dir(folder(&exercise).join("mistakes")).unwrap().flatten().collect();
        assert!(mistakes.len() >= 2, "{}", exercise.id);
        for path in mistakes.iter().map(fs::DirEntry::path) {
            let source = read(&path);
            let failure = grade(&exercise, &source).failure.unwrap_or_else(|| panic!("{path:?} passes"));
            let expected = source.lines().find_map(|line| line.strip_prefix("// fails: "));
            assert_eq!(Some(&*how_it_fails(&exercise, &failure)), expected, "{path:?}");
            assert_link_reproduces(&exercise, &failure);
        }
    }
}

#[test]
#[ignore = "slow"]
fn avoiding_the_work_never_passes() {
    let everything = |answer: &str| {
        format!(
            "for (const kind of ['read', 'write', 'add', 'cas']) node.serve(kind, (request) => {answer}); node.onMove(() => {{}});"
        )
    };
    let empty = "request.reply({ read: null, cas: true }[kind])";
    let sources =
        ["request.refuse()", "request.giveUp()", "{}", "request.redirect(node.id)", empty].map(everything);
    for exercise in all() {
        for source in sources.iter().map(String::as_str).chain([""]) {
            assert!(grade(&exercise, source).failure.is_some(), "{}: {source}", exercise.id);
        }
    }
}
