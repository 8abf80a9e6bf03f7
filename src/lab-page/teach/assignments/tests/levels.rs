//! Plays the design challenges with the lab's own actions, and records an outage as an instructor.

use netsplit_gradebook::assignment::Trial;
use netsplit_lab::design::setup::controls::Entry;
use netsplit_lab::design::setup::headline::{self, Phrase};
use netsplit_lab::teach::assignments::challenge::{self, Challenge};

use super::*;
use crate::shell::tests::{TestWorkers, picture, values};

/// Runs the page and its workers until the goals are up to date.
fn update(lab: &mut Lab) {
    let mut workers = TestWorkers::default();
    let mut quiet_frames = 0;
    while quiet_frames < 3 {
        workers.take(lab.tick(20.0, &mut || true));
        workers.all(lab);
        quiet_frames += u32::from(!lab.clock().rebuilding);
    }
}

fn open(address: &str) -> Lab {
    let mut lab = page(address);
    update(&mut lab);
    lab
}

pub(super) fn level(id: &str) -> Lab {
    open(&format!("#/challenge/{id}"))
}

pub(super) fn act(lab: &mut Lab, action: impl FnOnce(&mut Lab)) {
    lab.apply(action);
    update(lab);
}

pub(super) fn state(lab: &Lab) -> &Challenge {
    lab.teach.assignments.challenge(lab.page()).expect("a level is open")
}

pub(super) fn card(lab: &mut Lab) -> String {
    let html;
    (*lab, html) = picture(std::mem::replace(lab, fresh()), "assignment-card");
    html
}

fn steps(lab: &Lab) -> usize {
    lab.run(Side::A).session.scenario().script.len()
}

#[derive(Clone, Copy)]
enum Change {
    Move(u16, &'static str),
    Nodes(usize),
    Choose(Phrase, &'static str),
    Number(&'static str, f64),
    SwitchOn(&'static str),
}

fn make(lab: &mut Lab, change: Change) {
    act(lab, |lab| match change {
        Change::Move(node, city) => lab.move_to(Side::A, Target::Endpoint(NodeId(node - 1).into()), city),
        Change::Nodes(count) => challenge::set_node_count(&mut lab.workspace, count),
        Change::Choose(phrase, start) => {
            let choices = headline::choices(lab.run(Side::A), phrase);
            let index = choices.iter().position(|one| one.id == start || one.says.starts_with(start));
            lab.choose_phrase(phrase, index.expect(start));
        }
        Change::Number(name, value) => {
            lab.design.setup.enter(&mut lab.workspace, Side::A, name, &Entry::Number(value), true);
        }
        Change::SwitchOn(name) => {
            lab.design.setup.enter(&mut lab.workspace, Side::A, name, &Entry::Choice("on".to_owned()), true);
        }
    });
}

/// The lab's menus adjust more settings than a level's `[solution]` does.
#[test]
#[ignore = "slow"]
fn following_the_last_hint_in_the_lab_wins() {
    use Change::*;
    let read_replicas = Choose(Phrase::Replication, "asynchronous with read replicas");
    for (id, changes) in [
        ("shop", vec![Move(1, "London")]),
        ("login", vec![Nodes(2), Nodes(3)]),
        ("orders", vec![Move(1, "Paris"), Move(2, "Amsterdam")]),
        ("ledger", vec![Choose(Phrase::Replication, "synchronous"), Move(2, "Paris")]),
        ("news", vec![read_replicas]),
        ("payments", vec![Move(2, "Chicago")]),
        ("leaderboard", vec![Nodes(1), Nodes(5), read_replicas]),
        ("chat", vec![Choose(Phrase::Sharding, "range"), Nodes(5)]),
        ("analytics", vec![Choose(Phrase::Sharding, "modulo"), Nodes(6)]),
        ("auction", vec![Number("r", 1.0), Number("w", 3.0)]),
        ("github", vec![Move(2, "Ashburn")]),
        ("github", vec![Move(2, "Chicago")]),
        ("cloudflare", vec![Nodes(4), SwitchOn("prevote")]),
        ("dynamodb", vec![Number("timeout_ms", 100.0), Number("retry_budget", 10.0)]),
    ] {
        let mut lab = level(id);
        for change in changes {
            assert!(lab.teach.guided.played().is_empty(), "{id} is solved too early");
            make(&mut lab, change);
        }
        assert_eq!(lab.teach.guided.played(), [format!("level.{id}")], "{:?}", state(&lab).own);
        let html = card(&mut lab);
        let Challenge { level, ours, .. } = state(&lab);
        assert!(ours.as_ref().is_some_and(|ours| ours.is_solved()), "{id}");
        let post_mortem = level.incident.iter().map(|incident| &incident.post_mortem);
        for text in post_mortem.chain([&level.debrief.idea, &level.debrief.scene, &level.debrief.book]) {
            assert!(html.contains(text), "{id}: {text}");
        }
    }
}

#[test]
fn a_tests_faults_go_with_a_new_design_and_can_be_removed_after_a_reload() {
    let mut lab = level("orders");
    act(&mut lab, |lab| lab.show_test(0));
    let mut reloaded = open(&lab.workspace.own_route().expect("short").print());
    assert!(steps(&reloaded) > 0 && card(&mut reloaded).contains("back-to-design"));
    act(&mut reloaded, Lab::return_to_design);
    make(&mut lab, Change::Move(3, "Paris"));
    assert_eq!([steps(&lab), steps(&reloaded)], [0, 0]);
    assert!(state(&lab).own.as_ref().is_some_and(|own| own.how().contains("1 in Paris")));
}

#[test]
fn backups_that_are_busy_forwarding_reads_are_not_the_bottleneck() {
    let mut lab = level("leaderboard");
    make(&mut lab, Change::Nodes(4));
    let status = lab.status(Side::A).expect("it is shown").text;
    assert!(status.contains("primary") && !status.contains("saturated"), "{status}");
}

#[test]
fn hints_come_one_at_a_time() {
    let mut lab = level("login");
    for count in 0..=3 {
        let html = card(&mut lab);
        assert_eq!(state(&lab).level.hints.iter().filter(|hint| html.contains(*hint)).count(), count);
        assert_eq!(values(&html, "data-control").contains(&"hint"), count < 3);
        act(&mut lab, |lab| lab.teach.assignments.show_hint(&mut lab.workspace.out));
    }
}

#[test]
fn a_shared_solution_opens_solved_but_is_not_the_recipients_progress() {
    let mut lab = level("login");
    make(&mut lab, Change::Nodes(5));
    let effects = lab.dispatch(To::A, &|lab, _| lab.teach.assignments.copy_solution(&mut lab.workspace));
    let [Effect::Copy(address)] = &effects[..] else { panic!("{effects:?}") };
    let mut friend = open(&address[address.find("#/challenge/login/").expect("a level")..]);
    assert!(card(&mut friend).contains("<td>5</td><td>3</td>") && friend.teach.guided.played().is_empty());
    act(&mut friend, Lab::start_over);
    make(&mut friend, Change::Nodes(3));
    assert_eq!(friend.teach.guided.played(), ["level.login"]);
}

#[test]
#[ignore = "slow"]
fn a_level_as_homework_has_its_rules_in_the_link_and_no_hints() {
    let teacher = open("#/open/homework/github");
    let address = teacher.teach.assignments.route(None).print();
    assert!(teacher.page().is_open(Panel::ASSIGNMENT) && address.starts_with("#/task/2."));
    let mut student = open(&address);
    assert_eq!(student.assignment(), level("github").assignment());
    let html = card(&mut student);
    assert!(html.contains("hand-in") && html.contains("show-failure") && !html.contains("hint"));
}

#[test]
fn an_unknown_level_gets_an_error_that_lists_the_levels() {
    for address in ["#/challenge/nope", "#/challenge", "#/open/homework/nope"] {
        let lab = open(address);
        assert!(lab.assignment().is_none() && lab.workspace.out.notices()[0].text.contains("shop, login"));
    }
}

#[test]
fn a_damaged_design_gets_an_error_and_the_levels_start() {
    let lab = level("shop/3.damaged");
    assert!(lab.teach.assignments.is_at_start(&lab.workspace) && lab.workspace.out.notices().len() == 1);
}

#[test]
fn an_instructor_records_an_outage_and_tests_a_goal_against_it() {
    let mut lab = open("#/open/homework/shop");
    make(&mut lab, Change::Move(1, "London"));
    lab.act_by_menu(Action::Crash(NodeId(0)));
    act(&mut lab, |lab| lab.teach.assignments.record_outage(&mut lab.workspace));
    assert_eq!((lab.teach.assignments.outage_steps().len(), steps(&lab)), (1, 0));
    let is_solved = |lab: &Lab| {
        open(&lab.teach.assignments.route(None).print()).teach.assignments.batch(Batch::Own).marks[0]
            .is_solved()
    };
    assert!(is_solved(&lab));
    lab.apply(|lab| {
        lab.teach.assignments.change_terms(&mut lab.workspace, &|terms| terms.goals[0].trial = Trial::Outage);
    });
    assert!(!is_solved(&lab));
}
