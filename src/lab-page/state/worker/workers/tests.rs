//! Tests the tasks that are sent to workers, including workers that fail to start.

use netsplit_experiments::literature::HEADINGS;
use netsplit_lab::shell::To;
use netsplit_lab::state::page::job_queue::JobQueue;
use netsplit_lab::state::page::panels::Panel;
use netsplit_lab::state::run::side::Side;
use netsplit_lab::state::worker::Task;
use netsplit_lab::teach::share::files;
use netsplit_lab::{Effect, Lab};

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{TestWorkers, fresh, picture, play};

fn asked(effects: &[Effect]) -> Vec<(JobQueue, Task)> {
    let work = |effect: &Effect| match effect {
        Effect::Work(queue, task) => Some((*queue, task.clone())),
        _ => None,
    };
    effects.iter().filter_map(work).collect()
}

#[test]
fn a_task_whose_worker_failed_waits_until_the_user_retries() {
    let mut lab = fresh();
    lab.toggle_play();
    lab.workspace.page.panel = Some(Panel::MODELS);
    let first = asked(&lab.tick(10.0, &mut || true));
    let [(JobQueue::Models, judge)] = first.as_slice() else { panic!("{first:?}") };
    let lost = lab.dispatch(To::A, &|lab, _| lab.on_worker_lost(JobQueue::Models, vec![judge.clone()]));
    assert!(lost.contains(&Effect::Stop(JobQueue::Models)));
    let number = lab.workspace.out.notices().last().expect("it says so").number;
    // The run continues. No task is sent to a missing worker, even after the notice has gone.
    assert!(asked(&lab.tick(50.0, &mut || true)).is_empty());
    lab.dismiss_notice(number);
    assert!(asked(&lab.tick(50.0, &mut || true)).is_empty());
    let (mut lab, html) = picture(lab, "models");
    assert!(html.contains("data-control=\"models-again\"") && html.contains("data-busy=\"false\""));
    lab.dispatch(To::A, &|lab, side| lab.retry_jobs(side));
    assert_eq!(asked(&lab.tick(50.0, &mut || true)).len(), 1);
}

#[test]
fn other_tasks_are_retried_immediately() {
    let mut lab = fresh();
    let all = |lab: &mut Lab| lab.check.evidence.measure(&mut lab.workspace.out, HEADINGS);
    let export = |lab: &mut Lab| files::export(&lab.workspace.runs[Side::A], "edn", &mut lab.workspace.out);
    for begin in [
        &(|lab: &mut Lab| lab.check.history.show_example(&mut lab.workspace.out)) as &dyn Fn(&mut Lab),
        &all,
        &|lab| lab.check.real_systems.compare(&mut lab.workspace.out),
        &export,
        &|lab| lab.compare.sweep.start(&mut lab.workspace, Side::A),
    ] {
        let before = asked(&lab.dispatch(To::A, &|lab, _| begin(lab)));
        let (queue, task) = before[0].clone();
        lab.dispatch(To::A, &|lab, _| lab.on_worker_lost(queue, vec![task.clone()]));
        assert_eq!(lab.workspace.out.notices().len(), 1);
        assert_eq!(asked(&lab.dispatch(To::A, &|lab, side| lab.retry_jobs(side))), before);
        assert!(lab.workspace.out.notices().is_empty());
    }
}

#[test]
fn the_run_is_written_for_other_tools() {
    let (mut lab, mut workers) = (fresh(), TestWorkers::default());
    play(&mut lab, 200);
    for (form, _) in netsplit_experiments::history_check::export_formats() {
        workers.take(lab.dispatch(To::A, &|lab, side| {
            files::export(&lab.workspace.runs[side], form, &mut lab.workspace.out);
        }));
    }
    assert!(workers.saved.is_empty());
    workers.all(&mut lab);
    // A job queue runs one job at a time: here, the format that was requested last.
    assert_eq!(workers.saved.len(), 1);
    assert!(workers.saved[0].0.contains("shiviz") && workers.saved[0].1.len() > 100);
    workers.take(lab.dispatch(To::A, &|lab, side| {
        files::export(&lab.workspace.runs[side], "jsonl", &mut lab.workspace.out);
    }));
    workers.all(&mut lab);
    let seen = netsplit_checkers::formats::jsonl::read(&workers.saved[1].1).expect("it is a history");
    assert_eq!(seen.operations.len(), lab.run(Side::A).session.cluster().history().operations.len());
}
