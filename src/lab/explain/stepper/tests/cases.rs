//! Runs whose steps are easy to get wrong: each event once and in order, with the roles and names of its own moment.

use netsplit_scenario::model::cities::City;
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, NodeId, SiteId, Value};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;

use super::*;
use crate::results::status::tests::said;
use crate::shell::tests::page;
use crate::state::run::causes::Subject;

const ADA: ClientId = ClientId(0);
const BO: ClientId = ClientId(1);
const CHIE: ClientId = ClientId(2);
const ISOLATE_TOKYO: Action = Action::Site(SiteId(2), SiteAction::CutOff);

fn write(client: ClientId) -> Action {
    Action::Operate(client, Call::Write { key: Key::QUIET, value: Value::FRESH })
}

fn read(client: ClientId) -> Action {
    Action::Operate(client, Call::Read { key: Key::QUIET })
}

fn after(lab: &mut Lab, steps: &[(Action, u64)]) {
    for (action, ms) in steps {
        assert!(lab.act(action.clone()));
        play_on(lab, *ms);
    }
}

fn example(id: &str) -> Lab {
    let mut lab = page(&format!("#/example/{id}"));
    settle(&mut lab);
    lab
}

fn watching(mode: &str) -> Lab {
    let mut lab = three_cities(mode);
    play_on(&mut lab, 2_000);
    does(&mut lab, |lab| crate::explain::watch::open(&mut lab.workspace));
    lab
}

fn why(lab: &mut Lab) -> Vec<String> {
    press_why(lab);
    lab.steps().unwrap().0.steps.iter().map(|step| plain(&step.text)).collect()
}

#[test]
fn a_stale_cache_is_explained_by_the_read_that_filled_it() {
    let mut lab = example("stale-cache");
    after(&mut lab, &[(read(BO), 500), (write(ADA), 500), (read(BO), 100)]);
    assert_eq!(
        why(&mut lab),
        ["Bo read 1", "Ada’s write of 2 was acknowledged", "Bo read 1, which was stale"]
    );
    assert!(headline(&mut lab).contains("Bo caches the value for "));
    assert!(go_to(&mut lab, "stale").ends_with("it asks no replica until the entry expires."));
}

#[test]
fn a_leader_that_has_stepped_down_is_not_called_the_leader() {
    let mut lab = three_cities("raft");
    play_on(&mut lab, 3_000);
    let crash = |node| Action::Crash(NodeId(node));
    after(&mut lab, &[(crash(1), 0), (crash(2), 2_500), (crash(0), 500)]);
    let steps = why(&mut lab);
    let place =
        |text: &str| steps.iter().position(|step| step == text).unwrap_or_else(|| panic!("{steps:#?}"));
    assert!(place("Ashburn stepped down") < place("Ashburn crashed"));
}

#[test]
fn a_read_repair_that_changed_the_next_read_is_a_step() {
    let mut lab = watching("one");
    after(
        &mut lab,
        &[(write(ADA), 1_000), (ISOLATE_TOKYO, 500), (write(ADA), 1_000), (Action::HealAll, 7_000)],
    );
    after(&mut lab, &[(read(CHIE), 1_000), (read(CHIE), 500)]);
    let expected = ["Chie read 1, which was stale", "Tokyo caught up via read repair", "Chie read 2"];
    let steps = why(&mut lab);
    assert!(steps.ends_with(&expected.map(str::to_owned)), "{steps:#?}");
}

#[test]
fn conflicting_writes_are_told_once_with_the_values_of_the_map() {
    let mut lab = example("conflicting-writes");
    after(&mut lab, &[(write(CHIE), 500), (Action::HealAll, 5_000)]);
    let steps = why(&mut lab);
    assert_eq!(steps.iter().filter(|step| step.contains("Chie’s write of 3")).count(), 1, "{steps:#?}");
    assert!(steps.iter().any(|step| step.starts_with("2 was overwritten by 3 on ")), "{steps:#?}");
    let finding = explanation(&mut lab).unwrap();
    assert!(finding.bars.iter().all(|bar| finding.index_of(&bar.step).is_some()), "{finding:#?}");
    assert!(!format!("{steps:?} {}", finding.says).contains("v3"), "{finding:#?}");
}

#[test]
fn a_step_never_borrows_the_reason_of_another_event() {
    let mut lab = three_cities("raft");
    play_on(&mut lab, 3_000);
    let steps = [
        (Action::Pause(NodeId(1)), 100),
        (Action::Crash(NodeId(0)), 2_000),
        (Action::Resume(NodeId(1)), 3_000),
    ];
    after(&mut lab, &steps);
    press_why(&mut lab);
    assert!(go_to(&mut lab, "London continued").ends_with("may be out of date."));
}

#[test]
fn a_step_has_the_names_that_the_map_showed_then() {
    let mut lab = three_cities("synchronous");
    let to_delhi = Action::Site(SiteId(2), SiteAction::Move(City::find("delhi").unwrap().place));
    after(&mut lab, &[(Action::Crash(NodeId(2)), 1_500), (to_delhi, 500), (Action::Restart(NodeId(2)), 500)]);
    let steps = why(&mut lab);
    assert!(steps[0] == "Tokyo crashed" && steps.contains(&"Delhi restarted".to_owned()), "{steps:#?}");
}

#[test]
fn after_a_heal_the_headline_blames_the_cut_and_not_lag() {
    let mut lab = three_cities("one");
    let silence = [ADA, BO, CHIE].map(|client| (Action::SetPace(client, Pace::Silent), 500));
    after(&mut lab, &silence);
    after(&mut lab, &[(ISOLATE_TOKYO, 500), (write(ADA), 500), (Action::HealAll, 8_000), (read(CHIE), 100)]);
    assert_eq!(
        said(&mut lab),
        "Some reads are stale, because Tokyo missed a write while it was cut off from Ashburn."
    );
}

#[test]
fn a_newer_value_with_a_lower_number_is_explained() {
    let file = r#"protocol = { name = "primary-backup", acks = 0, reads = "any" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 9000 }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "silent" } }, { name = "c2", home = "n1", x_km = 3000, pace = { kind = "silent" } }, { name = "c3", home = "n2", x_km = 9000, pace = { kind = "silent" } }]
        keys = 1
        script = [
          { at = "1000ms", action = "write", client = "c2" },
          { at = "1001ms", action = "write", client = "c1" },
          { at = "1055ms", action = "read", client = "c3" },
        ]"#;
    let mut lab = lab();
    assert!(lab.load(text::parse(file).unwrap()));
    play_on(&mut lab, 1_200);
    press_why(&mut lab);
    let text = go_to(&mut lab, "stale");
    assert!(text.contains("v1 was sent before v2, but the cluster ordered it later"), "{text}");
}

#[test]
fn a_manual_failover_needs_no_majority() {
    let mut lab = three_cities("read-replicas");
    play_on(&mut lab, 3_000);
    after(&mut lab, &[(Action::Pause(NodeId(0)), 3_000), (Action::Crash(NodeId(2)), 3_000)]);
    assert!(!said(&mut lab).contains("majority"), "{}", said(&mut lab));
    assert_eq!(why(&mut lab).last().unwrap(), "No backup takes over: failover is manual");
}

#[test]
fn a_node_that_has_continued_is_not_called_paused() {
    let mut lab = three_cities("raft");
    play_on(&mut lab, 3_000);
    let (ashburn, london) = (NodeId(0), NodeId(1));
    after(&mut lab, &[(Action::Cut(ashburn.into(), london.into()), 1_000), (Action::Pause(ashburn), 1_000)]);
    after(&mut lab, &[(Action::Crash(NodeId(2)), 2_000), (Action::Resume(ashburn), 1_200)]);
    for request in lab.run(Side::A).session.cluster().history().operations.clone().iter().rev().take(60) {
        let (workspace, subject) = (&mut lab.workspace, Subject::Unserved(request.id));
        let finding = lab.explain.why.explain(&mut workspace.runs[Side::A], Side::A, subject).unwrap();
        assert!(!finding.says.contains("is paused"), "{}", finding.says);
    }
}

#[test]
fn a_paused_primary_that_was_deposed_makes_no_replica_diverge() {
    let mut lab = three_cities("failover");
    play_on(&mut lab, 3_000);
    after(&mut lab, &[(Action::Pause(NodeId(0)), 4_000), (Action::Crash(NodeId(1)), 2_000)]);
    assert_eq!(lab.run(Side::A).takeovers()[0].1, NodeId(1));
    let tokyo = lab.picture(Side::A).nodes.into_iter().find(|mark| mark.node == NodeId(2)).unwrap();
    assert_ne!(tokyo.state.unwrap().id(), "diverged");
}
