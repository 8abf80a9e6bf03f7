//! The runs in which a shard leaves, returns and leaves again. The solutions that must fail them are
//! `move-a-shard/mistakes/*-a-later-copy.js`.

use super::*;

#[test]
#[ignore = "slow"]
fn correct_solutions_pass_whether_they_push_or_pull() {
    let exercise = all().into_iter().find(|exercise| exercise.id == "move-a-shard").unwrap();
    for file in ["push.js", "pull.js", "reference.js", "alternative.js", "send-and-on.js"] {
        let source = read(&folder(&exercise).join(file));
        let grader = Grader::new(&exercise, &source).unwrap();
        let tests = (0..exercise.tests.len()).map(|test| grader.test(test));
        let runs = (exercise.second_edition_runs()..exercise.search.runs).map(|run| grader.search(run));
        let failure = tests.chain(runs).find_map(Result::unwrap);
        assert_eq!(failure.map(|failure| failure.finding), None, "{file}");
    }
}
