//! The page's one undo history, and the notices that offer Undo.

use netsplit_gradebook::files::Document;

use super::*;
use crate::design::setup::examples;
use crate::results::reset;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::Offer;
use crate::state::playback::{bookmarks, branches};
use crate::state::worker::Report;
use crate::teach::present::list::{self, Slide};
use crate::teach::present::timing::Change;
use crate::{compare::side_by_side, teach::present};

type Act = fn(&mut Lab);

fn does(lab: &mut Lab, action: impl Fn(&mut Lab)) -> Vec<Effect> {
    let effects = lab.dispatch(To::A, &|lab, _| action(lab));
    settle(lab);
    effects
}

fn undo(lab: &mut Lab) -> Vec<Effect> {
    does(lab, |lab| lab.workspace.undo())
}

fn redo(lab: &mut Lab) {
    does(lab, |lab| lab.workspace.redo());
}

/// Everything that the user could lose.
fn work(lab: &Lab) -> String {
    let workspace = &lab.workspace;
    let runs: Vec<_> = workspace.runs.all().map(|run| run.session.scenario()).collect();
    let tree = workspace.branches.tree();
    let branches: Vec<_> = tree.iter().map(|(branch, depth)| (&branch.name, depth)).collect();
    let assignment = (&workspace.page.hosting.assignment.code, &workspace.page.hosting.assignment.puzzle_run);
    format!(
        "{runs:?} {branches:?} {:?} {assignment:?} {}",
        lab.teach.present.list(),
        lab.teach.assignments.has_submissions()
    )
}

fn offer(lab: &Lab) -> Option<&str> {
    let mut notices = lab.workspace.out.notices().iter();
    notices.find(|notice| notice.offer == Some(Offer::Undo)).map(|notice| notice.text.as_str())
}

fn crash(lab: &mut Lab) {
    assert!(lab.workspace.act(Side::A, Action::Crash(NodeId(1))));
}

fn cut(lab: &mut Lab) {
    assert!(lab.workspace.act(Side::A, Action::Cut(n(1), n(3))));
}

fn fork(lab: &mut Lab) {
    branches::fork(&mut lab.workspace, Side::A);
}

fn add_slide(lab: &mut Lab) {
    lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided);
}

fn remove_slide(lab: &mut Lab) {
    lab.teach.present.remove(&mut lab.workspace.out, 0);
}

fn remove_goal(lab: &mut Lab) {
    lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| _ = terms.goals.pop());
}

fn retime(lab: &mut Lab, change: &Change) {
    lab.teach.present.retime(&mut lab.workspace, &mut lab.teach.guided, 0, change);
}

fn open_file(lab: &mut Lab) {
    let link = played(0).run(Side::A).session.link().expect("short");
    lab.on_report(JobQueue::Scenario, Report::Scenario { name: "a.toml".to_owned(), link });
}

fn add_submission(lab: &mut Lab) {
    let document = Document { name: "ada.txt".to_owned(), text: Ok("no token".to_owned()) };
    lab.teach.assignments.add_documents(&mut lab.workspace, &[document]);
}

/// Each list of actions ends with a removal.
const REMOVALS: [(&str, &[Act]); 16] = [
    ("Reset", &[crash, |lab| reset::reset(&mut lab.workspace)]),
    ("an example", &[crash, fork, |lab| examples::open(&mut lab.workspace, 2)]),
    ("a file", &[crash, open_file]),
    ("a file in an assignment", &[Lab::edit_assignment, crash, open_file]),
    (
        "a link",
        &[crash, |lab| lab.open_address(&played(0).workspace.own_route().expect("short").print(), None)],
    ),
    ("keeping A", &[Lab::start_comparison, crash, |lab| lab.workspace.end_comparison(Side::A)]),
    (
        "keeping B",
        &[
            crash,
            Lab::start_comparison,
            |lab| side_by_side::apply_preset(&mut lab.workspace, 0),
            |lab| lab.workspace.end_comparison(Side::B),
        ],
    ),
    (
        "a bookmark",
        &[
            |lab| bookmarks::set_caption(&mut lab.workspace, Time(5), "Look"),
            |lab| bookmarks::set_caption(&mut lab.workspace, Time(5), ""),
        ],
    ),
    ("a branch", &[fork, crash, |lab| branches::remove(&mut lab.workspace, 0)]),
    ("a slide", &[add_slide, crash, remove_slide]),
    ("a stop", &[add_slide, |lab| retime(lab, &Change::AddStop), |lab| retime(lab, &Change::RemoveStop(0))]),
    ("an attempt", &[Lab::edit_assignment, crash, Lab::start_over]),
    ("a goal", &[Lab::edit_assignment, remove_goal]),
    (
        "the starting cluster",
        &[
            Lab::edit_assignment,
            |lab| lab.switch_mode(Side::A, "raft"),
            |lab| lab.teach.assignments.start_from_map(&mut lab.workspace),
        ],
    ),
    (
        "submissions",
        &[Lab::edit_assignment, add_submission, |lab| {
            lab.teach.assignments.clear_submissions(&mut lab.workspace.out);
        }],
    ),
    (
        "a puzzle's run",
        &[
            Lab::assign_puzzle,
            |lab| lab.teach.assignments.set_puzzle_run(&mut lab.workspace, "edited"),
            |lab| lab.teach.assignments.restart_puzzle(&mut lab.workspace),
        ],
    ),
];

#[test]
#[ignore = "slow"]
fn every_removal_offers_undo_and_can_be_redone() {
    for (name, actions) in REMOVALS {
        let mut lab = played(50);
        let mut before = String::new();
        for action in actions {
            before = work(&lab);
            does(&mut lab, action);
        }
        let after = work(&lab);
        assert!(after != before && offer(&lab).is_some(), "{name}");
        does(&mut lab, |lab| lab.accept(Offer::Undo));
        assert_eq!((work(&lab), offer(&lab)), (before, None), "{name}");
        redo(&mut lab);
        assert_eq!(work(&lab), after, "{name}");
    }
}

#[test]
fn actions_of_all_kinds_are_undone_and_redone_in_order() {
    let actions: [Act; 14] = [
        crash,
        add_slide,
        fork,
        cut,
        |lab| branches::rename(&mut lab.workspace, 1, "Cut"),
        |lab| branches::remove(&mut lab.workspace, 0),
        |lab| reset::reset(&mut lab.workspace),
        |lab| lab.switch_mode(Side::A, "raft"),
        remove_slide,
        Lab::start_comparison,
        crash,
        |lab| side_by_side::apply_preset(&mut lab.workspace, 0),
        |lab| lab.workspace.end_comparison(Side::B),
        |lab| examples::open(&mut lab.workspace, 2),
    ];
    let mut lab = played(50);
    let mut states = vec![work(&lab)];
    for action in actions {
        does(&mut lab, action);
        states.push(work(&lab));
    }
    for _ in 0..2 {
        for (index, state) in states.iter().enumerate().rev().skip(1) {
            undo(&mut lab);
            assert_eq!(&work(&lab), state, "before action {index}");
        }
        assert!(!lab.workspace.can_undo());
        for (index, state) in states.iter().skip(1).enumerate() {
            redo(&mut lab);
            assert_eq!(&work(&lab), state, "after action {index}");
        }
        assert!(!lab.workspace.can_redo());
    }
}

#[test]
fn undoing_reset_returns_to_the_same_instant_without_a_new_address() {
    let mut lab = played(50);
    does(&mut lab, crash);
    play_on(&mut lab, 100);
    let state = |lab: &Lab| (lab.run(Side::A).session.now(), lab.run(Side::A).session.hash());
    let before = state(&lab);
    does(&mut lab, |lab| reset::reset(&mut lab.workspace));
    let effects = undo(&mut lab);
    assert_eq!(state(&lab), before);
    assert!(effects.iter().any(|effect| matches!(effect, Effect::ReplaceAddress(_))));
    assert!(!effects.iter().any(|effect| matches!(effect, Effect::Address(_))));
}

#[test]
fn a_notice_disappears_once_its_button_would_undo_something_else() {
    let later: [Act; 3] = [crash, |lab| lab.workspace.undo(), |lab| lab.open_address("#/evidence", None)];
    for action in later {
        let mut lab = played(50);
        does(&mut lab, add_slide);
        does(&mut lab, remove_slide);
        frames(&mut lab, 100);
        assert_eq!(offer(&lab), Some("Slide removed."));
        does(&mut lab, action);
        assert_eq!(offer(&lab), None);
    }
}

#[test]
fn replacing_an_untouched_run_has_no_notice_and_the_first_address_is_no_step() {
    let mut lab = lab();
    does(&mut lab, |lab| examples::open(&mut lab.workspace, 2));
    assert!(offer(&lab).is_none() && lab.workspace.can_undo());
    does(&mut lab, Lab::start_comparison);
    assert!(!page(&lab.workspace.own_route().expect("short").print()).workspace.can_undo());
}

#[test]
fn undo_opens_the_branch_of_the_last_change() {
    let mut lab = played(50);
    does(&mut lab, fork);
    does(&mut lab, crash);
    does(&mut lab, |lab| branches::switch(&mut lab.workspace, 0));
    undo(&mut lab);
    assert_eq!((lab.workspace.branches.current, script(&lab).len()), (1, 0));
}

#[test]
fn typing_in_one_field_is_one_step() {
    let mut lab = played(50);
    does(&mut lab, add_slide);
    for text in ["W", "Wh", "Who?"] {
        does(&mut lab, |lab| lab.teach.present.set_title(&mut lab.workspace.out, 0, text));
    }
    for text in ["W", "Why?"] {
        does(&mut lab, |lab| lab.teach.present.set_question(&mut lab.workspace.out, Some(0), text));
    }
    undo(&mut lab);
    let Slide { title, question, .. } = &lab.teach.present.list()[0];
    assert_eq!((title.as_str(), question.as_str()), ("Who?", ""));
    undo(&mut lab);
    undo(&mut lab);
    assert!(lab.teach.present.list().is_empty());
}

#[test]
fn undo_keeps_a_slide_that_another_tab_has_added() {
    let mut lab = played(50);
    does(&mut lab, add_slide);
    let first = lab.teach.present.list()[0].clone();
    does(&mut lab, remove_slide);
    let other = Slide { title: "From another tab".to_owned(), ..first.clone() };
    lab.teach.present.remember(&list::write(std::slice::from_ref(&other)));
    let effects = undo(&mut lab);
    assert!(effects.contains(&Effect::Store(present::STORED, list::write(&[first, other]))));
}

#[test]
fn a_presentation_undoes_only_its_live_changes_and_the_rest_waits() {
    let mut lab = played(50);
    does(&mut lab, add_slide);
    does(&mut lab, crash);
    let own = work(&lab);
    does(&mut lab, |lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided));
    does(&mut lab, cut);
    undo(&mut lab);
    assert!(script(&lab).is_empty() && !lab.workspace.can_undo() && offer(&lab).is_none());
    does(&mut lab, |lab| lab.teach.present.leave(&mut lab.workspace));
    undo(&mut lab);
    assert_eq!(work(&lab), own);
}

#[test]
fn undo_never_puts_another_run_into_an_assignment() {
    let mut lab = played(50);
    does(&mut lab, crash);
    does(&mut lab, Lab::edit_assignment);
    assert!(!lab.workspace.can_undo());
}

#[test]
fn removals_can_be_undone_after_the_back_button() {
    let mut lab = played(50);
    does(&mut lab, add_slide);
    does(&mut lab, crash);
    let first = work(&lab);
    does(&mut lab, |lab| reset::reset(&mut lab.workspace));
    let (address, id) = (lab.workspace.page.route.print(), lab.workspace.run_id());
    does(&mut lab, |lab| examples::open(&mut lab.workspace, 2));
    does(&mut lab, remove_slide);
    does(&mut lab, |lab| lab.open_address(&address, Some(id)));
    undo(&mut lab);
    undo(&mut lab);
    assert_eq!(work(&lab), first);
}

#[test]
fn the_last_200_steps_are_kept() {
    let mut lab = lab();
    does(&mut lab, fork);
    for number in 0..205 {
        does(&mut lab, |lab| branches::rename(&mut lab.workspace, 1, &number.to_string()));
    }
    while lab.workspace.can_undo() {
        undo(&mut lab);
    }
    assert_eq!(lab.workspace.branches.tree()[1].0.name, "4");
}
