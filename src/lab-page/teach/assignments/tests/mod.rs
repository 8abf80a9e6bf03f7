//! Setting, solving and grading on the page, without a browser.

mod exercises;
mod levels;
mod missed_goals;

use std::cell::RefCell;

use netsplit_gradebook::Site;
use netsplit_gradebook::assignment::token::Token;
use netsplit_gradebook::assignment::{Goal, Permission};
use netsplit_gradebook::files::Document;
use netsplit_lab::state::page::effect::Effect;
use netsplit_lab::state::page::job_queue::Batch;
use netsplit_lab::teach::assignments::grading::ANSWERS;
use netsplit_sim::action::Action;
use netsplit_sim::setup::Pace;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, page, picture};
use crate::state::widgets::prelude::*;

fn with_assignment() -> Lab {
    let mut lab = fresh();
    lab.apply(Lab::edit_assignment);
    lab
}

/// The students' link, opened in a tab that has this text stored under [`ANSWERS`].
fn reloaded(lab: &Lab, stored: Option<String>) -> Lab {
    thread_local!(static STORED: RefCell<Option<String>> = const { RefCell::new(None) });
    STORED.set(stored);
    let mut lab = page(&lab.teach.assignments.route(None).print());
    lab.apply(|lab| {
        lab.teach.load_storage(&mut lab.workspace, |key| {
            STORED.with_borrow(Clone::clone).filter(|_| key == ANSWERS)
        });
    });
    lab.apply(|lab| lab.teach.assignments.recall_submissions(&mut lab.workspace));
    lab
}

#[test]
fn submissions_survive_a_reload() {
    let mut lab = with_assignment();
    let token = Token::new("Mina", &lab.assignment().expect("it is set").start);
    let documents = [
        Document {
            name: "my class.csv".to_owned(),
            text: Ok(format!("name,answer\nMina,{token}\nJun,Out of time\n")),
        },
        Document { name: "scan.pdf".to_owned(), text: Err("not text".to_owned()) },
    ];
    let effects =
        lab.dispatch(To::A, &|lab, _| lab.teach.assignments.add_documents(&mut lab.workspace, &documents));
    let stored = effects.into_iter().rev().find_map(|effect| match effect {
        Effect::Store(ANSWERS, text) => Some(text),
        _ => None,
    });
    let again = reloaded(&lab, stored);
    assert!(
        again.teach.assignments.class() == lab.teach.assignments.class()
            && again.page().is_open(Panel::GRADING)
    );
    assert_eq!(again.teach.assignments.batch(Batch::Answers).of, 1);
}

#[test]
fn the_chosen_kind_of_export_survives_more_files_and_a_reload_but_not_clearing() {
    let mut lab = with_assignment();
    let add = |lab: &mut Lab, name: &str| {
        let documents =
            [Document { name: name.to_owned(), text: Ok(format!("name,id,section\n{name},7,A\n")) }];
        lab.dispatch(To::A, &|lab, _| lab.teach.assignments.add_documents(&mut lab.workspace, &documents))
    };
    add(&mut lab, "a.csv");
    assert_eq!(lab.teach.assignments.class().site(), Site::Table);
    lab.apply(|lab| lab.teach.assignments.choose_export(&mut lab.workspace.out, Some(Site::Canvas)));
    let stored = add(&mut lab, "b.csv").into_iter().rev().find_map(|effect| match effect {
        Effect::Store(ANSWERS, text) => Some(text),
        _ => None,
    });
    assert_eq!(reloaded(&lab, stored).teach.assignments.class().site(), Site::Canvas);
    lab.apply(|lab| lab.teach.assignments.clear_submissions(&mut lab.workspace.out));
    assert_eq!(lab.teach.assignments.class().chosen(), None);
}

#[test]
fn a_forbidden_change_does_not_happen_but_faults_and_the_lecturers_changes_do() {
    let mut teacher = with_assignment();
    let mut student = reloaded(&teacher, None);
    let steps = |lab: &Lab| lab.run(Side::A).session.scenario().script.len();
    let silence = || Action::SetPace(ClientId(0), Pace::Silent);
    student.act_by_menu(silence());
    assert!(steps(&student) == 0 && student.page().forbids(Permission::Clients));
    assert_eq!(student.workspace.out.notices()[0].text, "The assignment doesn’t allow changing the clients.");
    student.act_by_menu(Action::Crash(NodeId(0)));
    assert_eq!(steps(&student), 1);

    let start = teacher.assignment().expect("it is set").start.clone();
    assert!(!teacher.teach.assignments.has_other_cluster(&teacher.workspace));
    teacher.act_by_menu(silence());
    assert!(teacher.teach.assignments.has_other_cluster(&teacher.workspace));
    teacher.apply(|lab| lab.teach.assignments.start_from_map(&mut lab.workspace));
    assert!(!teacher.teach.assignments.has_other_cluster(&teacher.workspace));
    assert_ne!(teacher.assignment().expect("it is set").start, start);
}

#[test]
fn grading_asks_for_the_link_whatever_is_open_and_then_names_the_assignment() {
    let mut first = with_assignment();
    first.apply(|lab| lab.retitle(Side::A, "Homework 1"));
    let link = first.teach.assignments.link_for_students(first.page());
    let token = Token::new("Mina", &first.assignment().expect("it is set").start).to_string();
    let documents = [Document { name: "mina.txt".to_owned(), text: Ok(token) }];
    for draft in ["#/open/assignment", "#/open/puzzle", "#/open/exercise", "#/challenge/shop"] {
        let mut lab = page(draft);
        lab.apply(|lab| lab.open_submissions(&documents));
        assert!(!lab.teach.assignments.has_submissions() && !lab.takes_submissions(), "{draft}");
        lab.apply(|lab| lab.grade_assignment(&link));
        lab.apply(|lab| lab.open_submissions(&documents));
        assert!(lab.teach.assignments.has_submissions(), "{draft}");
        let (mut lab, html) = picture(lab, Panel::GRADING.0);
        assert!(html.contains("Grading “Homework 1”."), "{html}");
        lab.apply(|lab| lab.open_address("#/open/grading", None));
        assert!(lab.assignment().is_none() && picture(lab, Panel::GRADING.0).1.contains("grading-link"));
    }
}

#[test]
fn only_the_lecturer_renames_an_assignment_and_one_undo_takes_that_back() {
    let title = |lab: &Lab| lab.run(Side::A).session.scenario().title.clone();
    let mut teacher = with_assignment();
    let before = (teacher.teach.assignments.route(None), title(&teacher));
    teacher.apply(|lab| lab.retitle(Side::A, "Homework 2"));
    assert!(!teacher.teach.assignments.has_other_cluster(&teacher.workspace));
    let mut student = reloaded(&teacher, None);
    assert_eq!(title(&student), "Homework 2");
    student.apply(|lab| lab.retitle(Side::A, "Mine"));
    assert_eq!(student.assignment(), teacher.assignment());
    teacher.apply(|lab| lab.workspace.undo());
    assert_eq!((teacher.teach.assignments.route(None), title(&teacher)), before);
}

#[test]
fn a_mistyped_goal_is_not_added() {
    let mut lab = with_assignment();
    let before = lab.teach.assignments.route(None);
    let goal = Goal { says: "Fast".to_owned(), condition: "wirte.p99_ms < 5".to_owned(), ..Goal::default() };
    assert!(!lab.apply(|lab| lab.teach.assignments.add_goal(&mut lab.workspace, &goal)));
    assert!(lab.teach.assignments.route(None) == before && lab.teach.assignments.refusal().contains("wirte"));
}

#[test]
fn leaving_a_puzzle_for_the_lab_closes_the_assignment() {
    let mut lab = fresh();
    lab.apply(Lab::assign_puzzle);
    assert!(!lab.page().has_map() && lab.assignment().is_some_and(|one| one.puzzle().is_some()));
    lab.apply(|lab| lab.open_address("#/lab", None));
    assert!(lab.page().has_tools() && lab.assignment().is_none());
}
