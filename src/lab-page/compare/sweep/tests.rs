//! Tests the parameter sweep panel together with its workers.

use netsplit_chart::Form;
use netsplit_checkers::VerdictKind;
use netsplit_lab::shell::To;
use netsplit_lab::state::page::job_queue::JobQueue;
use netsplit_lab::state::run::side::Side;
use netsplit_lab::state::worker::Worker;
use netsplit_lab::{Lab, state::playback};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::{plot, presets, start, start_preset};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{TestWorkers, fresh, open_text, picture, settle};

/// Fills in fields, given by their names without the `sweep-` prefix.
fn fill(lab: &mut Lab, fields: &[(&str, &str)]) {
    for (field, text) in fields {
        lab.compare.sweep.fill(&lab.workspace.runs[Side::A], &format!("sweep-{field}"), (*text).to_owned());
    }
}

fn done(lab: &Lab) -> usize {
    lab.compare.sweep.runs().map_or(0, |runs| runs.results.done())
}

fn list<'a>(html: &'a str, name: &str) -> &'a str {
    let (_, list) = html.split_once(&format!("data-control=\"{name}\"")).expect("it has the list");
    list.split_once("</select>").expect("the list ends").0
}

#[test]
fn rare_parameters_are_under_more_and_rare_metrics_need_the_filter() {
    let (mut lab, mut html) = picture(fresh(), "runs");
    let (common, more) = list(&html, "sweep-knob").split_once("<optgroup").expect("it has more");
    assert!(common.contains("\"acks\"") && more.contains("\"breaker_ms\""));
    assert_eq!(list(&html, "sweep-measure").matches("<option").count(), 12);
    for (filter, count) in [("P9999_ms write.", 4), ("no such metric", 1), ("", 13)] {
        fill(&mut lab, &[("filter", filter)]);
        (lab, html) = picture(lab, "runs");
        assert_eq!(list(&html, "sweep-measure").matches("<option").count(), count, "{filter}");
        assert_eq!(lab.compare.sweep.measure(), "write.p9999_ms");
    }
}

#[test]
fn many_runs_fill_a_chart() {
    let mut workers = TestWorkers::default();
    let (mut lab, html) = picture(fresh(), "runs");
    assert!(!lab.compare.sweep.knobs().is_empty() && !lab.compare.sweep.values().is_empty());
    assert!(html.contains("data-of=\"0\"") && !html.contains("data-chart"));
    fill(
        &mut lab,
        &[("knob", "acks"), ("values", "0..2"), ("second", "base_ms"), ("second-values", "1, 20")],
    );
    fill(&mut lab, &[("seeds", "2"), ("seconds", "1")]);
    workers.take(lab.dispatch(To::Shown, &start));
    assert_eq!(workers.tasks.len(), 3, "one for each core");
    let (mut lab, html) = picture(lab, "runs");
    assert!(html.contains("data-running=\"true\" data-done=\"0\" data-of=\"12\""));
    while done(&lab) == 0 {
        workers.slice(&mut lab);
    }
    let (mut lab, html) = picture(lab, "runs");
    assert!(html.contains("data-chart=\"runs\""), "it is drawn as the runs end");
    workers.all(&mut lab);
    let (mut lab, html) = picture(lab, "runs");
    assert!(html.contains("data-running=\"false\" data-done=\"12\""));
    let of = |lab: &Lab| plot(&lab.compare.sweep, lab.compare.sweep.runs()?);
    let drawn = of(&lab).expect("there is a chart");
    assert_eq!((drawn.taken, drawn.of), (6, 6));
    let of_form = |wanted: fn(&Form) -> bool| {
        let series = drawn.figure.plots[0].series.iter().filter(move |series| wanted(&series.form));
        series.map(|series| series.points.clone()).collect::<Vec<_>>()
    };
    // More acknowledgements and longer links: slower.
    let heights = of_form(|form| matches!(form, Form::Each("marks", _)));
    assert!(heights[0][2].1 > heights[0][0].1 && heights[1][0].1 > heights[0][0].1, "{heights:?}");
    let intervals = of_form(|form| *form == Form::Intervals);
    assert_eq!(intervals.iter().map(Vec::len).sum::<usize>(), 12, "every mean has its interval");
    assert_eq!(of_form(|form| *form == Form::Line)[0].len(), 3, "the light floor is under it");
    workers.take(lab.dispatch(To::Shown, &|lab, _| lab.compare.sweep.save(&mut lab.workspace.out)));
    assert!(workers.saved[0].0.ends_with(".csv") && workers.saved[0].1.starts_with("acks,base_ms,measure,"));
    // Another metric needs no new runs, unless it was not measured.
    fill(&mut lab, &[("measure", "availability_by_time")]);
    assert_eq!(of(&lab).map(|plot| plot.taken), Some(6));
    fill(&mut lab, &[("measure", "read.max_ms")]);
    let html = picture(lab, "runs").1;
    assert!(!html.contains("data-chart") && html.contains("Run the sweep again"));
}

#[test]
#[ignore = "slow"]
fn a_preset_draws_its_chart_and_names_its_protocol() {
    let mut workers = TestWorkers::default();
    let (mut lab, html) = picture(fresh(), "runs");
    assert!(
        html.contains("Write latency by W")
            && !html.contains("sweep-note")
            && lab.compare.sweep.find("w").is_none()
    );
    workers.take(lab.dispatch(To::Shown, &|lab, side| start_preset(lab, side, &presets::ALL[0])));
    workers.all(&mut lab);
    let (lab, html) = picture(lab, "runs");
    assert!(html.contains("data-control=\"sweep-preset-w\" aria-pressed=\"true\""), "{html}");
    assert!(html.contains("Uses leaderless quorums") && html.contains("data-chart=\"runs\""));
    let drawn =
        plot(&lab.compare.sweep, lab.compare.sweep.runs().expect("it ran")).expect("there is a chart");
    assert_eq!((drawn.taken, drawn.of), (3, 3));
}

#[test]
fn a_sweep_that_is_wrong_or_stopped_says_so() {
    let mut workers = TestWorkers::default();
    let mut lab = fresh();
    fill(&mut lab, &[("knob", "acks")]);
    for (values, second, second_values, complaint) in [
        ("7", "", "", "acks: expected a whole number from 0 to 2"),
        ("0", "acks", "0", "two different"),
        ("0", "base_ms", "1, 2, 3, 4, 5", "at most 4 values"),
    ] {
        fill(&mut lab, &[("values", values), ("second", second), ("second-values", second_values)]);
        workers.take(lab.dispatch(To::Shown, &start));
        let html;
        (lab, html) = picture(lab, "runs");
        assert!(
            html.contains("role=\"alert\"") && html.contains(complaint),
            "{}",
            lab.compare.sweep.problem()
        );
        assert!(workers.tasks.is_empty() && html.contains("data-running=\"false\""));
    }
    fill(&mut lab, &[("second", ""), ("values", "0, 1"), ("seeds", "50")]);
    workers.take(lab.dispatch(To::Shown, &start));
    while done(&lab) == 0 {
        workers.slice(&mut lab);
    }
    workers.take(lab.dispatch(To::Shown, &|lab, _| lab.compare.sweep.stop(&mut lab.workspace)));
    assert!(!workers.slice(&mut lab), "no worker continues");
    let (mut lab, html) = picture(lab, "runs");
    assert!(html.contains("data-running=\"false\"") && html.contains("Stopped after"));
    // Results that come too late don't count.
    let before = done(&lab);
    let mut worker = Worker::default();
    worker.begin(workers.tasks.pop().expect("the sweep had tasks"));
    for late in std::iter::from_fn(|| worker.is_busy().then(|| worker.work())).flatten() {
        lab.dispatch(To::A, &|lab, _| lab.on_report(JobQueue::Trials(0), late.clone()));
    }
    assert_eq!(done(&lab), before);
}

#[test]
fn runs_that_found_no_leader_to_crash_are_reported() {
    let mut workers = TestWorkers::default();
    let mut lab = open_text(
        r#"protocol = { name = "raft" }
nodes = [{ name = "a" }, { name = "b" }, { name = "c" }]
script = [{ at = "1s", action = "crash", node = "leader" }]"#,
    );
    lab = picture(lab, "runs").0;
    fill(&mut lab, &[("knob", "timeout_ms"), ("values", "150, 5000"), ("seeds", "2"), ("seconds", "2")]);
    workers.take(lab.dispatch(To::Shown, &start));
    workers.all(&mut lab);
    let html = picture(lab, "runs").1;
    assert_eq!(html.matches("sweep-skipped").count(), 1, "{html}");
    assert!(html.contains("5000, 2 of 2 runs skipped a step"), "{html}");
}

#[test]
fn a_run_with_a_violation_opens_in_the_lab() {
    let mut workers = TestWorkers::default();
    let mut lab = fresh();
    // n3 is forcibly promoted, and the writes that it hasn't received are discarded.
    let cut = Action::Cut(NodeId(0).into(), NodeId(2).into());
    for (ms, action) in [(500, cut), (1_000, Action::Command(NodeId(2), 2, None)), (1_500, Action::HealAll)] {
        lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(ms * 1_000_000)));
        assert!(lab.apply(|lab| lab.workspace.act(Side::A, action)));
    }
    fill(&mut lab, &[("knob", "acks"), ("values", "0, 2"), ("seeds", "2"), ("seconds", "2")]);
    workers.take(lab.dispatch(To::Shown, &start));
    workers.all(&mut lab);
    let (mut lab, html) = picture(lab, "runs");
    assert_eq!(
        html.matches("data-control=\"sweep-open\"").count(),
        1,
        "only with no acknowledgement: {html}"
    );
    let runs = lab.compare.sweep.runs().expect("they are there");
    let (job, verdict) = runs.results.broke(0).expect("a write is lost");
    let (verdict, scenario) = (verdict.to_owned(), runs.sweep.scenario_of_job(job));
    assert!(html.contains(&format!("Open seed {}", scenario.seed)));
    lab.dispatch(To::Shown, &|lab, _| lab.compare.sweep.open_job(&mut lab.workspace, job));
    settle(&mut lab);
    let session = &lab.run(Side::A).session;
    assert_eq!((session.scenario(), session.now()), (&scenario, Time(2_000_000_000)));
    let found = lab
        .results
        .checks
        .results(&mut lab.workspace.runs[Side::A])
        .into_iter()
        .find(|check| check.name == verdict);
    assert!(found.is_some_and(|check| check.kind == VerdictKind::Broken));
}
