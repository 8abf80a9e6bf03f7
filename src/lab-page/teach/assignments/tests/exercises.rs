//! Setting an exercise as an assignment, and grading its solutions on several workers.

use netsplit_gradebook::assignment::exercises::{FIRST, solution_link};
use netsplit_gradebook::assignment::token::Token;
use netsplit_lab::state::page::effect::Effect;
use netsplit_lab::state::page::job_queue::JobQueue;
use netsplit_lab::state::worker::{Report, Task};
use netsplit_lab::teach::Exit;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{TestWorkers, fresh, page, picture, values};
use crate::state::widgets::prelude::*;

/// Pastes a token for each name. The solutions differ in their error, which is the name's first letter.
fn paste(lab: &mut Lab, names: &[&str]) -> Vec<Effect> {
    let token = |name: &&str| {
        let source = format!("throw new Error('<b>{}');", &name[..1]);
        format!("{}\n", Token::new(name, &solution_link(FIRST, &source)))
    };
    let text: String = names.iter().map(token).collect();
    lab.dispatch(To::A, &|lab, _| lab.teach.assignments.paste(&mut lab.workspace, text.clone()))
}

fn workers_given(effects: &[Effect]) -> Vec<u8> {
    let worker = |effect: &Effect| match effect {
        Effect::Work(JobQueue::Solutions(worker), Task::TestSolution(_)) => Some(*worker),
        _ => None,
    };
    effects.iter().filter_map(worker).collect()
}

fn grading() -> Lab {
    netsplit_scripting::provide();
    page("#/open/exercise")
}

#[test]
fn the_students_link_leads_to_the_exercise_and_opens_its_grading() {
    let mut lab = grading();
    lab.apply(|lab| lab.teach.assignments.choose_exercise(&mut lab.workspace, "quorum-register"));
    assert_eq!(lab.exit(), Some(Exit::Assignment));
    for (base, root) in [
        ("https://x/lab/site/lab/index.html", "https://x/lab/site/"),
        ("file:///netsplit.html?lab/", "file:///netsplit.html?"),
    ] {
        lab.workspace.page.base = base.to_owned();
        let link = lab.teach.assignments.link_for_students(lab.page());
        assert!(link.starts_with(&format!("{root}exercises/quorum-register/#assignment=2.")), "{link}");
        let mut grader = fresh();
        grader.apply(|grader| grader.grade_assignment(&link));
        assert!(grader.assignment() == lab.assignment() && grader.page().is_open(Panel::GRADING));
    }
}

#[test]
fn editing_an_older_assignment_gives_it_todays_tests_and_undo_restores_its_link() {
    let mut lab = fresh();
    lab.apply(|lab| {
        lab.grade_assignment(include_str!("../../../../cli/commands/grade/fixtures/exercise-task.txt"));
    });
    let (old, today) =
        (lab.assignment().cloned(), netsplit_gradebook::assignment::Assignment::of_exercise(FIRST).start);
    lab.apply(Lab::edit_assignment);
    assert!(lab.assignment() == old.as_ref() && old.as_ref().is_some_and(|old| old.start != today));
    lab.apply(|lab| lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| terms.words.push('!')));
    assert_eq!(lab.assignment().map(|edited| &edited.start), Some(&today));
    lab.apply(|lab| lab.workspace.undo());
    assert_eq!(lab.assignment(), old.as_ref());
}

#[test]
#[ignore = "slow"]
fn each_core_gets_a_solution_and_none_is_tested_twice() {
    let (mut lab, mut workers) = (grading(), TestWorkers::default());
    let effects = paste(&mut lab, &["Ana", "Ari", "Bo", "Chie", "Dev"]);
    assert_eq!(workers_given(&effects), [0, 1, 2]);
    workers.take(effects);
    let (mut lab, html) = picture(lab, Panel::GRADING.0);
    assert!(html.contains("<progress") && html.contains("0 of 5 tokens"), "{html}");
    workers.take(paste(&mut lab, &["Ben"]));
    workers.all(&mut lab);
    workers.take(paste(&mut lab, &["Cy", "Eze"]));
    workers.all(&mut lab);
    assert_eq!(workers.tasks.len(), 5);
    let rows = lab.teach.assignments.gradebook().expect("all are graded").rows;
    assert_eq!(rows.len(), 8);
    assert!(rows.iter().all(|row| row.details.contains(&format!("<b>{}", &row.name[..1]))), "{rows:?}");
    let html = picture(lab, Panel::GRADING.0).1;
    assert!(html.contains("&lt;b&gt;A") && !html.contains("<b>A"));
    let links = |start: &str| values(&html, "href").iter().filter(|href| href.starts_with(start)).count();
    assert!(links("../lab/#/lab/3.") == 8 && links("../exercises/survive-a-crash/#code=") >= 8, "{html}");
}

#[test]
#[ignore = "slow"]
fn a_failed_engine_gives_no_grade_and_a_retry_finishes_the_class() {
    let (mut lab, mut workers) = (grading(), TestWorkers::default());
    workers.take(paste(&mut lab, &["Ana", "Bo", "Chie", "Dev"]));
    let fail = |lab: &mut Lab, _| {
        lab.on_report(JobQueue::Solutions(1), Report::Failed("the engine failed".to_owned()));
    };
    workers.take(lab.dispatch(To::A, &fail));
    workers.all(&mut lab);
    assert!(lab.teach.assignments.gradebook().is_none());
    let (mut lab, html) = picture(lab, Panel::GRADING.0);
    assert!(
        html.contains("solution of Bo: the engine failed.")
            && html.contains("grading-retry")
            && html.contains("2 of 4"),
        "{html}"
    );
    let effects = lab.dispatch(To::A, &|lab, side| lab.retry_jobs(side));
    assert_eq!(workers_given(&effects), [0, 1]);
    workers.take(effects);
    workers.all(&mut lab);
    assert!(lab.teach.assignments.gradebook().is_some() && lab.teach.assignments.testing_problem().is_none());
}

#[test]
fn clearing_the_submissions_stops_their_workers() {
    let mut lab = grading();
    paste(&mut lab, &["Ana", "Bo"]);
    let effects =
        lab.dispatch(To::A, &|lab, _| lab.teach.assignments.clear_submissions(&mut lab.workspace.out));
    assert!([0, 1].iter().all(|worker| effects.contains(&Effect::Stop(JobQueue::Solutions(*worker)))));
    assert_eq!(workers_given(&effects), [0_u8; 0]);
}
