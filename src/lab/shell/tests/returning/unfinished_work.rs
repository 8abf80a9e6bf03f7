//! Unfinished work is offered again, and leaving a mode loses none of it. Each [`Tab`] shares the browser's storage.

use netsplit_gradebook::assignment::token::Token;
use netsplit_scenario::Scenario;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::page;
use super::tab::{STORAGE, Tab, stored};
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Offer;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::teach::Exit;
use crate::teach::texts::{PROGRESS_NOT_SAVED, SUBMISSIONS_NOT_SAVED};
use crate::teach::unfinished::STORED;
use crate::teach::unfinished::texts::{NO_ROOM, NOT_STORED};
use crate::{To, compare::side_by_side};

impl Tab {
    fn crash(&mut self, node: u16) -> Scenario {
        self.does(|lab| assert!(lab.workspace.act(Side::A, Action::Crash(NodeId(node)))));
        self.scenario()
    }

    fn scenario(&self) -> Scenario {
        self.lab.run(Side::A).session.scenario().clone()
    }

    fn link(&self) -> String {
        self.lab.run(Side::A).session.link().expect("it is short")
    }

    fn continues(&mut self) {
        let work = self.lab.teach.unfinished.offer().expect("there is an offer").clone();
        self.does(|lab| lab.continue_work(&work));
    }

    /// Types it one letter at a time.
    pub(super) fn enter_name(&mut self, name: &str) {
        for letter in name.chars() {
            self.does(|lab| {
                lab.teach.assignments.change_draft(&mut lab.workspace.out, |draft| draft.name.push(letter));
            });
        }
    }

    fn offers(&self, offer: Offer) -> bool {
        self.lab.workspace.out.notices().iter().any(|notice| notice.offer == Some(offer))
    }
}

/// The students' link of an assignment with these instructions.
fn assignment(words: &str) -> String {
    let mut lab = page("#/open/assignment");
    lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| words.clone_into(&mut terms.words));
    lab.teach.assignments.route(None).print()
}

/// The runs that a new tab can continue from this link, the latest first.
fn attempts(link: &str) -> Vec<Scenario> {
    let tab = Tab::open(link);
    let runs = tab.lab.teach.unfinished.alternatives().into_iter().map(|work| page(&work.address));
    runs.map(|lab| lab.run(Side::A).session.scenario().clone()).collect()
}

#[test]
fn an_attempt_is_offered_with_its_explanation_and_only_for_its_own_assignment() {
    let link = assignment("First");
    let mut first = Tab::open(&link);
    assert!(first.lab.teach.unfinished.offer().is_none() && stored(STORED).is_none());
    first.crash(0);
    let attempt = first.crash(1);
    first.does(|lab| {
        lab.teach
            .assignments
            .change_draft(&mut lab.workspace.out, |draft| draft.explanation = "Two down".to_owned());
    });
    assert!(Tab::open(&assignment("Second")).lab.teach.unfinished.offer().is_none());

    let mut later = Tab::open(&link);
    assert!(later.lab.teach.assignments.is_at_start(&later.lab.workspace));
    later.continues();
    assert_eq!(later.scenario(), attempt);
    assert_eq!(later.lab.teach.assignments.draft().explanation, "Two down");
    assert!(later.lab.teach.unfinished.offer().is_none() && later.lab.assignment().is_some());
    let continued = later.crash(2);
    assert_eq!(attempts(&link), [continued]);
}

#[test]
fn an_attempt_with_a_name_is_hidden_until_that_name_is_entered() {
    let link = assignment("Shared");
    for explanation in ["Two down", ""] {
        STORAGE.with_borrow_mut(std::collections::BTreeMap::clear);
        let mut ana = Tab::open(&link);
        let attempt = ana.crash(0);
        ana.enter_name("Ana");
        ana.does(|lab| {
            lab.teach
                .assignments
                .change_draft(&mut lab.workspace.out, |draft| explanation.clone_into(&mut draft.explanation));
        });

        // Another student finds the same run, and has a name that begins with Ana's.
        let mut anabel = Tab::open(&link);
        let sees_nothing = |tab: &Tab| {
            let unfinished = &tab.lab.teach.unfinished;
            unfinished.offer().is_none()
                && unfinished.alternatives().is_empty()
                && tab.lab.teach.assignments.draft().explanation.is_empty()
        };
        assert!(sees_nothing(&anabel) && anabel.lab.teach.unfinished.asks_name());
        assert_eq!(anabel.crash(0), attempt);
        anabel.enter_name("Anabel");
        anabel.crash(1);
        assert!(sees_nothing(&anabel));

        let mut later = Tab::open(&link);
        later.enter_name("ana ");
        assert_eq!(later.lab.teach.unfinished.alternatives().len(), 1);
        later.continues();
        assert_eq!(
            (later.scenario(), later.lab.teach.assignments.draft()),
            (attempt, ana.lab.teach.assignments.draft())
        );
        later.crash(2);
        assert!(
            later.lab.teach.unfinished.alternatives().is_empty() && !later.lab.teach.unfinished.asks_name()
        );
    }
}

#[test]
fn a_student_keeps_their_attempt_when_the_next_one_types_over_their_name() {
    let mut tab = Tab::open(&assignment("One tab"));
    tab.crash(0);
    tab.enter_name("Ana");
    tab.does(|lab| lab.teach.unfinished.finish_name("Ana"));
    for _ in 0..3 {
        tab.does(|lab| {
            lab.teach.assignments.change_draft(&mut lab.workspace.out, |draft| _ = draft.name.pop());
        });
    }
    tab.enter_name("Bo");
    let list = crate::teach::unfinished::list::read(&stored(STORED).expect("both are stored"));
    assert_eq!(list.iter().map(|work| work.name.as_str()).collect::<Vec<_>>(), ["Bo", "Ana"]);
}

#[test]
fn a_slip_or_a_fresh_start_keeps_the_earlier_attempt() {
    let link = assignment("Slips");
    let attempt = Tab::open(&link).crash(0);
    let mut later = Tab::open(&link);
    let slip = later.crash(1);
    later.continues();
    assert_eq!(later.scenario(), attempt);
    later.does(Lab::start_over);
    assert!(later.lab.teach.unfinished.offer().is_some());
    later.does(|lab| lab.workspace.undo());
    assert!(later.scenario() == attempt && later.lab.teach.unfinished.offer().is_none());
    later.does(Lab::start_over);
    later.does(|lab| lab.teach.unfinished.decline_offer());
    let fresh = later.crash(2);
    assert_eq!(attempts(&link), [fresh, attempt, slip]);
}

#[test]
fn two_tabs_that_continue_one_attempt_keep_both_results() {
    let link = assignment("Tabs");
    Tab::open(&link).crash(0);
    let mut tabs = [Tab::open(&link), Tab::open(&link)];
    tabs.iter_mut().for_each(Tab::continues);
    let (first, second) = (tabs[0].crash(1), tabs[1].crash(2));
    assert_eq!(attempts(&link), [second, first]);
}

#[test]
fn a_submission_never_becomes_the_teachers_attempt() {
    let link = assignment("Grading");
    let mut student = Tab::without_storage(&link);
    student.crash(1);
    let mut teacher = Tab::open(&link);
    let own = teacher.crash(0);
    // A short solution is often the same as the teacher's.
    for submission in [student.link(), teacher.link()] {
        let token = Token::new("Mina", &submission).to_string();
        teacher.does(|lab| lab.teach.assignments.paste(&mut lab.workspace, token.clone()));
        teacher.does(|lab| lab.open_submission(&submission));
        teacher.does(|lab| lab.workspace.page.panel = None);
        teacher.crash(2);
    }
    // The Back button, or a reload, opens a submission by its address.
    teacher.does(|lab| lab.open_address(&format!("{link}/{}", student.link()), None));
    teacher.crash(2);
    assert_eq!(attempts(&link), [own]);
}

#[test]
fn a_puzzle_is_offered_again_and_starting_over_keeps_it() {
    let link = page("#/open/puzzle").teach.assignments.route(None).print();
    // The diagram reports any run as a link.
    let mut runs = Tab::without_storage("#/lab");
    let start = runs.link();
    runs.crash(0);
    let edited = runs.link();
    let report = |tab: &mut Tab, run: &str| {
        tab.does(|lab| lab.teach.assignments.set_puzzle_run(&mut lab.workspace, run));
    };

    let mut first = Tab::open(&link);
    report(&mut first, &start);
    assert_eq!(stored(STORED), None);
    report(&mut first, &edited);
    first.does(|lab| lab.teach.assignments.open_puzzle_run(&mut lab.workspace, None));
    report(&mut first, &start);
    assert!(first.lab.teach.unfinished.offer().is_some());

    let mut later = Tab::open(&link);
    report(&mut later, &start);
    later.continues();
    assert_eq!(later.lab.teach.assignments.puzzle_run(&later.lab.workspace).0, Some(edited.as_str()));
}

#[test]
fn a_draft_is_offered_for_a_new_assignment_and_is_no_attempt() {
    let mut teacher = Tab::open("#/open/assignment");
    assert_eq!(stored(STORED), None);
    for words in ["Surv", "Survive"] {
        teacher.does(|lab| {
            lab.teach
                .assignments
                .change_terms(&mut lab.workspace, &|terms| words.clone_into(&mut terms.words));
        });
    }
    let map = teacher.crash(0);
    teacher.does(|lab| lab.workspace.page.panel = None);
    assert!(attempts(&teacher.lab.teach.assignments.route(None).print()).is_empty());

    let mut later = Tab::open("#/open/assignment");
    assert_eq!(later.lab.teach.unfinished.alternatives().len(), 1);
    later.continues();
    assert_eq!(later.lab.assignment(), teacher.lab.assignment());
    assert!(later.lab.page().is_open(Panel::ASSIGNMENT) && later.scenario() == map);
}

#[test]
fn a_changed_run_is_offered_once_and_not_to_the_recipient_of_a_link() {
    let mut first = Tab::open("#/lab");
    assert!(first.lab.workspace.out.notices().is_empty() && stored(STORED).is_none());
    let link = format!("#/lab/{}", first.link());
    first.crash(0);
    first.does(|lab| side_by_side::start(&mut lab.workspace));
    let changed = first.crash(1);
    assert!(!Tab::open(&link).offers(Offer::ContinueRun));

    let (mut second, third) = (Tab::open("#/lab"), Tab::open("#/lab"));
    assert!(second.offers(Offer::ContinueRun) && !third.offers(Offer::ContinueRun));
    assert_eq!(third.lab.teach.unfinished.runs().len(), 1);
    second.does(|lab| lab.accept(Offer::ContinueRun));
    assert!(second.scenario() == changed && second.lab.is_comparing());
}

#[test]
fn damaged_storage_is_harmless() {
    let link = assignment("Damage");
    let damaged = format!("\u{0}é nonsense\nattempt 7 1 {link}/3.cut-off   \nattempt 8");
    STORAGE.with_borrow_mut(|storage| storage.insert(STORED, damaged));
    let mut tab = Tab::open(&link);
    tab.continues();
    assert!(tab.lab.assignment().is_some() && tab.lab.teach.assignments.is_at_start(&tab.lab.workspace));
    let attempt = tab.crash(0);
    assert_eq!(attempts(&link)[0], attempt);
}

#[test]
fn leaving_an_assignment_keeps_the_run_and_offers_to_return_even_without_storage() {
    for leave in [Lab::leave, Lab::arrive_outside_assignment] {
        let mut tab = Tab::without_storage(&assignment("Exits"));
        let attempt = tab.crash(0);
        assert_eq!(tab.lab.exit(), Some(Exit::Assignment));
        tab.does(leave);
        assert!(tab.lab.exit().is_none() && tab.lab.assignment().is_none() && tab.scenario() == attempt);
        assert!(tab.lab.workspace.address().is_some_and(|address| address.contains("#/lab/")));
        assert!(tab.offers(Offer::ReturnToAssignment));
        tab.crash(1);
        tab.does(|lab| lab.accept(Offer::ReturnToAssignment));
        assert!(tab.lab.assignment().is_some() && tab.scenario() == attempt);
        assert!(tab.lab.run(Side::A).session.changes().can_undo());
    }
}

#[test]
fn leaving_grading_shows_the_map_and_keeps_the_submissions() {
    let mut tab = Tab::open(&assignment("Class"));
    let token = Token::new("Mina", &tab.link()).to_string();
    tab.does(|lab| lab.teach.assignments.paste(&mut lab.workspace, token.clone()));
    assert_eq!(tab.lab.exit(), Some(Exit::Grading));
    tab.does(Lab::leave);
    assert!(tab.lab.exit().is_none() && !tab.lab.page().panel_height.is_full());
    tab.does(|lab| lab.accept(Offer::ReturnToAssignment));
    assert!(tab.lab.page().is_open(Panel::GRADING) && tab.lab.teach.assignments.has_submissions());
}

#[test]
fn reloading_a_comparison_stays_in_the_assignment() {
    for has_stored_runs in [false, true] {
        let mut tab = Tab::open(&assignment("Compare"));
        tab.does(|lab| side_by_side::start(&mut lab.workspace));
        let (attempt, opened) = (tab.crash(0), tab.lab.assignment().cloned());
        if has_stored_runs {
            tab.store();
        }
        tab.reload();
        assert!(opened.is_some() && tab.lab.assignment() == opened.as_ref());
        assert!(tab.lab.is_comparing() && tab.scenario() == attempt && tab.lab.page().rules().is_some());
        tab.does(Lab::leave);
        tab.reload();
        assert!(tab.lab.is_comparing() && tab.lab.assignment().is_none());
    }
}

#[test]
fn a_deleted_attempt_is_gone_for_all_tabs_until_undo_brings_it_back() {
    let link = assignment("Deleting");
    let [first, second] = [0, 1].map(|node| Tab::open(&link).crash(node));
    let mut tab = Tab::open(&link);
    let latest = tab.lab.teach.unfinished.offer().expect("there is an offer").clone();
    tab.does(|lab| lab.teach.unfinished.delete(&mut lab.workspace.out, &latest));
    assert!(tab.lab.teach.unfinished.offer().is_none() && tab.offers(Offer::Undo));
    assert_eq!(attempts(&link), std::slice::from_ref(&first));

    let third = Tab::open(&link).crash(2);
    tab.does(|lab| lab.accept(Offer::Undo));
    assert_eq!(attempts(&link), [second, third.clone(), first.clone()]);
    tab.does(|lab| lab.workspace.redo());
    assert_eq!(attempts(&link), [third, first]);
}

#[test]
fn a_deleted_run_comes_back_with_undo() {
    Tab::open("#/lab").crash(0);
    let mut tab = Tab::open("#/lab");
    let run = tab.lab.teach.unfinished.runs()[0].clone();
    tab.does(|lab| lab.teach.unfinished.delete(&mut lab.workspace.out, &run));
    assert!(tab.lab.teach.unfinished.runs().is_empty() && !tab.offers(Offer::ContinueRun));
    tab.does(|lab| lab.workspace.undo());
    assert_eq!(tab.lab.teach.unfinished.runs(), [&run]);
}

#[test]
fn full_storage_is_reported_once_for_an_attempt_and_not_for_a_run() {
    let warns = |tab: &mut Tab, node| {
        tab.crash(node);
        tab.does(|lab| {
            lab.workspace.out.dismiss_all();
            lab.teach.unfinished.report_not_stored(&mut lab.workspace.out);
        });
        tab.lab.workspace.out.notices().iter().any(|notice| notice.text == NOT_STORED)
    };
    let mut student = Tab::without_storage(&assignment("Full"));
    assert_eq!([0, 1].map(|node| warns(&mut student, node)), [true, false]);
    assert!(!warns(&mut Tab::without_storage("#/lab"), 0));
}

#[test]
fn an_attempt_that_has_no_room_is_reported_and_deletes_nothing() {
    let link = assignment("No room");
    let full = format!("draft 1  {link} {}  \n", "x".repeat(199_950 - link.len()));
    STORAGE.with_borrow_mut(|storage| storage.insert(STORED, full.clone()));
    let mut student = Tab::open(&link);
    student.crash(0);
    assert!(student.lab.workspace.out.notices().iter().any(|notice| notice.text == NO_ROOM));
    assert_eq!(stored(STORED), Some(full));
}

/// Whether an action leads to this warning in a browser that refuses every write.
fn warns_when_full(lab: &mut Lab, warning: &str, action: impl Fn(&mut Lab)) -> bool {
    lab.workspace.out.dismiss_all();
    for effect in lab.dispatch(To::A, &|lab, _| action(lab)) {
        if let Effect::Store(key, _) = effect {
            lab.teach.report_not_stored(&mut lab.workspace, key);
        }
    }
    lab.workspace.out.notices().iter().any(|notice| notice.text == warning)
}

#[test]
fn full_storage_is_reported_for_a_level_but_not_in_a_presentation() {
    let win = |lab: &mut Lab| lab.teach.guided.record_played(&mut lab.workspace.out, "level.shop".to_owned());
    for is_presenting in [false, true] {
        let mut lab = page("#/challenge/shop");
        if is_presenting {
            lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
        }
        assert_eq!(warns_when_full(&mut lab, PROGRESS_NOT_SAVED, win), !is_presenting);
    }
}

#[test]
fn full_storage_is_reported_for_submissions_but_not_for_clearing_them() {
    let mut teacher = Tab::without_storage(&assignment("Full"));
    let token = Token::new("Mina", &teacher.link()).to_string();
    let paste = |lab: &mut Lab| lab.teach.assignments.paste(&mut lab.workspace, token.clone());
    assert!(warns_when_full(&mut teacher.lab, SUBMISSIONS_NOT_SAVED, paste));
    let clear = |lab: &mut Lab| lab.teach.assignments.clear_submissions(&mut lab.workspace.out);
    assert!(!warns_when_full(&mut teacher.lab, SUBMISSIONS_NOT_SAVED, clear));
}
