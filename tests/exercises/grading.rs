//! The fault search, its shrinking, and the checks that don't depend on one exercise's content.

use netsplit_checkers::{Checker, Doubt, Unknown};
use netsplit_exercises::Cause;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;

use super::*;

/// An exercise whose only fixed test has no faults.
fn exercise(guarantee: &str, faults: &str) -> Exercise {
    netsplit_scripting::provide();
    let text = format!(
        r#"number = 1
        title = "A title"
        task = "A task."
        guarantees = ["{guarantee}"]
        tests = [{{ name = "Write", steps = [{{ action = "write", client = "Ada" }}] }}]
        search = {{ operations = ["read", "write"], faults = [{faults}], runs = 60 }}"#
    );
    Exercise::read("own", &text, "").unwrap()
}

/// n1 has the only replica, and the other nodes redirect to it.
const ONE_REPLICA: &str = r#"
const serve = (kind, handler) => node.serve(kind, (request) => node.id === "n1" ? handler(request) : request.redirect("n1"));
serve("read", (request) => request.reply(node.store.get(request.key)?.value ?? null));
serve("write", (request) => { node.store.set(request.key, { value: request.value }); node.sync(); request.reply(); });
"#;

#[test]
#[ignore = "slow"]
fn the_search_finds_a_mistake_and_shrinks_its_run() {
    let (exercise, source) =
        (exercise("linearizable", r#""crash""#), ONE_REPLICA.replace("node.sync();", ""));
    assert_eq!(grade(&exercise, ONE_REPLICA).failure, None);
    let report = grade(&exercise, &source);
    let failure = report.failure.clone().unwrap();
    assert_eq!(how_it_fails(&exercise, &failure), "linearizable in the fault search");
    let steps: Vec<&StepAction> =
        failure.scenario.script[..failure.own_steps].iter().map(|step| &step.action).collect();
    assert!(
        matches!(steps[..], [StepAction::Do(Action::Operate(..)), StepAction::Do(Action::CrashUnsynced(_))]),
        "{steps:?}"
    );
    assert_link_reproduces(&exercise, &failure);
    let again = std::thread::scope(|scope| scope.spawn(|| grade(&exercise, &source)).join().unwrap());
    assert_eq!(again, report);
}

#[test]
#[ignore = "slow"]
fn a_node_that_stops_serving_after_a_restart_fails() {
    let source = format!(
        r#"const hasRestarted = node.disk.get("started"); node.disk.set("started", true); node.sync();
        {}"#,
        ONE_REPLICA.replace("handler(request) :", "hasRestarted ? request.refuse() : handler(request) :")
    );
    let failure = grade(&exercise("linearizable", r#""crash""#), &source).failure.unwrap();
    assert_eq!(failure.finding.cause, Cause::NoRecovery);
}

#[test]
#[ignore = "needs Node"]
fn a_write_that_timed_out_does_not_excuse_different_final_reads() {
    let mut exercise = exercise("converges", "");
    exercise.tests[0].steps[0].may_fail = true;
    let source = r#"let value = null;
        node.serve("read", (request) => request.reply(value));
        node.serve("write", (request) => { value = request.value; });"#;
    let finding = grade(&exercise, source).failure.unwrap().finding;
    assert!(finding.sentence.ends_with("Ada read v1 from k1, and Bo read nothing."), "{finding:?}");
}

#[test]
#[ignore = "needs Node"]
fn an_undecided_check_fails() {
    let mut exercise = exercise("linearizable", "");
    exercise.guarantees = vec![&UNDECIDED];
    let failure = grade(&exercise, ONE_REPLICA).failure.unwrap();
    assert_eq!(how_it_fails(&exercise, &failure), "unknown in Write");
}

static UNDECIDED: Checker = Checker {
    name: "undecided",
    title: "Undecided",
    explanation: "",
    check: |_, spent| {
        Verdict::Unknown(Unknown {
            spent,
            doubt: Doubt::OutOfSteps,
            reason: "It ran out of steps".to_owned(),
        })
    },
};

#[test]
#[ignore = "slow"]
fn errors_and_floods_fail_with_a_clear_sentence() {
    let exercise = exercise("linearizable", r#""move""#);
    let cases = [
        ("\n\nwhile (true);".to_owned(), "n1 failed on line 3: This turn computed for too long", Some(3)),
        (ONE_REPLICA.replace("?.value ?? null", "?.value % 10"), "which no client wrote", Some(2)),
        (
            format!(
                "{ONE_REPLICA} node.on('a', () => {{}}); node.every(1, () => node.send(node.others, 'a'));"
            ),
            "6,000 events",
            None,
        ),
        (ONE_REPLICA.to_owned(), "doesn't call node.onMove", None),
    ];
    for (source, sentence, line) in cases {
        let finding = grade(&exercise, &source).failure.unwrap().finding;
        assert!(finding.sentence.contains(sentence), "{finding:?}");
        assert_eq!((finding.cause, finding.line), (Cause::Error, line));
    }
    assert!(
        Grader::new(&exercise, &" ".repeat(20_000))
            .is_err_and(|problem| problem.contains("at most 16,384 bytes"))
    );
}

#[test]
#[ignore = "slow"]
fn a_counter_that_converges_after_an_impossible_total_fails() {
    netsplit_scripting::provide();
    let exercise = catalogue::find("merging-counter").unwrap();
    let source = read(&folder(&exercise).join("reference.js"))
        .replace("request.reply(load(", "request.reply(node.now() - started < 500 ? 999 : load(");
    let failure = grade(&exercise, &format!("const started = node.now();\n{source}")).failure.unwrap();
    assert_eq!(failure.finding.cause, Cause::ImpossibleRead);
    assert_link_reproduces(&exercise, &failure);
}
