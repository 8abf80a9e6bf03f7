//! A copied text has the last edit, and an assignment isn't handed out before its cluster is chosen.

use netsplit_gradebook::assignment::goals::KINDS;
use netsplit_gradebook::assignment::marks::Mark;
use netsplit_gradebook::assignment::{Assignment, Goal, Trial, code_in};
use netsplit_scenario::link;

use super::*;
use crate::design::setup::headline::Phrase;
use crate::state::page::job_queue::{Batch, JobQueue};
use crate::state::page::route::Route;
use crate::state::worker::Worker;
use crate::teach::assignments::cluster_choice::Cluster;

const ASSIGNMENTS: &str = include_str!("../../../../tests/stored/assignments.txt");

/// Presses a button as the page does, with no time to replay the run. Returns the copied text, once the workers have finished.
fn hand_out(lab: &mut Lab, action: impl Fn(&mut Lab)) -> Option<String> {
    let effects = lab.dispatch(To::A, &|lab, _| {
        if lab.prepare_to_hand_out(false, &mut || false) {
            action(lab);
        }
    });
    let mut copied = None;
    for effect in effects {
        match effect {
            Effect::Copy(text) => copied = Some(text),
            Effect::Work(queue @ JobQueue::Grading(_), task) => {
                let mut worker = Worker::default();
                worker.begin(task);
                while worker.is_busy() {
                    worker.work().into_iter().for_each(|report| lab.on_report(queue, report));
                }
            }
            _ => {}
        }
    }
    copied
}

/// It has only one goal, which is quick to test and which every cluster meets.
fn setting_up() -> Lab {
    let mut lab = page("#/open/assignment");
    let goal =
        Goal { says: "Anything".to_owned(), condition: "write.p99_ms < 9000".to_owned(), ..Goal::default() };
    lab.apply(|lab| {
        lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| terms.goals = vec![goal.clone()]);
    });
    lab
}

fn nodes_of(address: &str) -> usize {
    link::open(&Assignment::read(address).expect("it is an assignment").start).expect("it opens").nodes.len()
}

#[test]
fn an_open_card_copies_an_edit_that_no_frame_has_seen() {
    let mut lab = played(20_000);
    hand_out(&mut lab, Lab::share);
    lab.apply(|lab| lab.retitle(Side::A, "Renamed"));
    lab.enter("seed", &Entry::Number(77.0), true);
    let address = hand_out(&mut lab, Lab::copy_shared_link).expect("it is copied");
    let copy = page(&address[BASE.len()..]);
    let scenario = copy.run(Side::A).session.scenario();
    assert_eq!((scenario.title.as_str(), scenario.seed), ("Renamed", 77));
}

#[test]
fn a_token_has_the_last_edit_before_it_is_graded() {
    let mut lab = page(&setting_up().teach.assignments.route(None).print());
    lab.apply(|lab| {
        lab.teach.assignments.change_draft(&mut lab.workspace.out, |draft| draft.name = "Ana".into());
    });
    let copy = |lab: &mut Lab| hand_out(lab, |lab| lab.teach.assignments.copy_token(&mut lab.workspace));
    let before = copy(&mut lab);
    lab.choose_in_sentence(Phrase::Nodes, "5");
    let token = copy(&mut lab).expect("it is copied");
    assert_ne!(Some(&token), before.as_ref());
    assert!(token.contains(&lab.teach.assignments.batch(Batch::Own).marks[0].link));
}

#[test]
fn an_invalid_or_refused_edit_copies_nothing_and_withdraws_the_last_report() {
    let mut lab = setting_up();
    let says =
        |lab: &Lab, text: &str| lab.workspace.out.notices().iter().any(|notice| notice.text.contains(text));
    let link = hand_out(&mut lab, Lab::copy_link_for_students).expect("it is copied");
    lab.report_copy(&link, true);
    assert!(says(&lab, "Copied."));
    assert!(!lab.prepare_to_hand_out(true, &mut || true));
    assert!(says(&lab, "needs a valid number") && !says(&lab, "Copied."));

    lab.workspace.out.begin_entry();
    lab.apply(|lab| lab.retitle(Side::A, &"long ".repeat(99)));
    lab.workspace.out.end_entry();
    assert_eq!(hand_out(&mut lab, Lab::copy_link_for_students), None);
    assert!(says(&lab, "your last edit was refused"));
    assert_eq!(hand_out(&mut lab, Lab::copy_link_for_students), Some(link));
    assert!(!says(&lab, "Nothing was copied"));
}

#[test]
fn a_changed_map_is_handed_out_only_if_the_lecturer_chooses_it() {
    let buttons: [fn(&mut Lab); 3] = [Lab::copy_link_for_students, Lab::share, Lab::copy_shared_link];
    for (index, button) in buttons.into_iter().enumerate() {
        let mut lab = setting_up();
        let link = hand_out(&mut lab, Lab::share).expect("the map is the start");
        assert_eq!(link, lab.teach.assignments.link_for_students(lab.page()));

        lab.choose_in_sentence(Phrase::Nodes, "5");
        assert!(hand_out(&mut lab, button).is_none() && lab.teach.assignments.asks_for_cluster(), "{index}");
        assert_eq!(hand_out(&mut lab, |lab| lab.choose_cluster(Cluster::Start)).as_ref(), Some(&link));
        assert_eq!(hand_out(&mut lab, button), Some(link), "the same map isn't asked about again");

        lab.choose_in_sentence(Phrase::Nodes, "1");
        assert_eq!(hand_out(&mut lab, button), None);
        let link = hand_out(&mut lab, |lab| lab.choose_cluster(Cluster::Map));
        assert_eq!(link.as_deref().map(nodes_of), Some(1), "{index}");
        assert_eq!(hand_out(&mut lab, button), link);
    }
}

#[test]
fn the_question_has_each_clusters_own_result_and_undo_closes_it() {
    let mut lab = setting_up();
    let budget = KINDS.iter().map(|kind| kind.goal(2.0, Trial::Calm)).find(Goal::is_budget);
    // Students may change nothing, so the map can be tested only as a starting cluster.
    lab.apply(|lab| {
        lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| {
            (terms.goals, terms.free) = (budget.iter().cloned().collect(), Vec::new());
        });
    });
    lab.choose_in_sentence(Phrase::Nodes, "1");
    hand_out(&mut lab, Lab::copy_link_for_students);
    let is_solved = |cluster| lab.teach.assignments.cluster_mark(cluster).ok().flatten().map(Mark::is_solved);
    assert_eq!([Cluster::Start, Cluster::Map].map(is_solved), [Some(false), Some(true)]);
    lab.undo();
    frames(&mut lab, 20);
    assert!(!lab.teach.assignments.asks_for_cluster());
}

#[test]
fn stored_assignments_and_levels_are_copied_unchanged_without_a_question() {
    let stored = ASSIGNMENTS.lines().filter_map(|line| line.strip_prefix("assignment ")?.split_once(' '));
    let mut count = 0;
    for (name, address) in stored {
        let code = code_in(address).unwrap_or(address);
        let mut lab = page(&Route::Assignment(code.to_owned(), None).print());
        lab.apply(Lab::edit_assignment);
        let link = hand_out(&mut lab, Lab::copy_link_for_students).expect(name);
        assert_eq!(code_in(&link), Some(code), "{name}");
        count += 1;
    }
    assert!(count >= 7);
    for id in crate::teach::assignments::challenge::ids() {
        let mut lab = page(&format!("#/challenge/{id}"));
        lab.apply(Lab::edit_assignment);
        assert!(!lab.teach.assignments.needs_cluster_choice(&lab.workspace), "{id}");
    }
}
