//! The offers beside the status line: restarting a node, and letting a client use another one.

use netsplit_scenario::edit::templates::{THREE_CONTINENTS, fit_to_distances, round_robin};
use netsplit_scenario::model::{Lock, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::Failover;
use netsplit_sim::time::{Span, Time};

use crate::Lab;
use crate::map::health::tests::running;
use crate::results::status::repairs::{self, Repair};
use crate::results::why::tests::{ASHBURN, ASYNCHRONOUS, ONE, RAFT, SYNCHRONOUS, isolate, three_cities};
use crate::run::causes::unserved::is_unserved;
use crate::run::side::Side;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};

fn crashed(mut lab: Lab, nodes: &[u16]) -> Lab {
    for node in nodes {
        assert!(lab.act(Action::Crash(NodeId(*node))));
    }
    play_on(&mut lab, 3_000);
    lab
}

/// The labels of the two buttons, once the page has come to rest.
fn offers(lab: &mut Lab) -> [String; 2] {
    lab.workspace.clock.playing = false;
    lab.tick(16.0, &mut || true);
    while lab.is_animating() {
        lab.tick(16.0, &mut || true);
    }
    [
        repairs::offer(&lab.workspace, Side::A, Repair::Restart).map(|(label, _)| label),
        lab.failover.label().map(str::to_owned),
    ]
    .map(Option::unwrap_or_default)
}

fn recovers(lab: &mut Lab) -> bool {
    play_on(lab, 8_000);
    let session = &lab.run(Side::A).session;
    let requests = session.cluster().history().operations.iter();
    let recent: Vec<_> = requests.filter(|one| session.now().since(one.invoked) < Span::from_s(4)).collect();
    !recent.is_empty() && !recent.iter().any(|one| is_unserved(one, session.now()))
}

#[test]
fn a_restart_keeps_the_past_restores_service_and_is_one_step_of_undo() {
    for protocol in [SYNCHRONOUS, ASYNCHRONOUS, RAFT, ONE] {
        for (nodes, label) in
            [(&[0][..], "Restart Ashburn"), (&[0, 1], "Restart both"), (&[0, 1, 2], "Restart all")]
        {
            let mut lab = crashed(three_cities(protocol), nodes);
            assert_eq!(offers(&mut lab)[0], label);
            let past = lab.run(Side::A).session.cluster().history().clone();
            lab.apply(|lab| repairs::accept(&mut lab.workspace, Side::A, Repair::Restart));
            assert_eq!(offers(&mut lab), ["", ""]);
            assert_eq!(*lab.run(Side::A).session.cluster().history(), past);
            assert!(recovers(&mut lab), "{protocol}: {label}");
            lab.undo();
            assert_eq!(offers(&mut lab)[0], label);
        }
    }
}

#[test]
fn failover_restores_service_says_that_it_replayed_and_can_be_undone() {
    for protocol in [RAFT, ONE] {
        for (node, label) in
            [(0, "Let Ada use London"), (1, "Let Bo use Ashburn"), (2, "Let Chie use London")]
        {
            let mut lab = crashed(three_cities(protocol), &[node]);
            assert_eq!(offers(&mut lab)[1], label, "{protocol}");
            let now = lab.run(Side::A).session.now();
            // The second click of a double click must not add a step of undo.
            for _ in 0..2 {
                lab.apply(|lab| lab.failover.accept(&mut lab.workspace));
            }
            assert_eq!(offers(&mut lab)[1], "");
            assert_eq!(lab.run(Side::A).session.now(), now);
            assert!(lab.workspace.out.notices().iter().any(|notice| notice.text.starts_with("Replayed")));
            assert!(recovers(&mut lab), "{protocol}: {label}");
            lab.undo();
            settle(&mut lab);
            assert!(!recovers(&mut lab));
            assert_eq!(offers(&mut lab)[1], label);
        }
    }
}

#[test]
fn one_offer_covers_all_stranded_clients() {
    let mut lab = crashed(three_cities(ONE), &[0, 1]);
    assert_eq!(offers(&mut lab), ["Restart both", "Let 2 clients use Tokyo"]);
    lab.apply(|lab| lab.failover.accept(&mut lab.workspace));
    settle(&mut lab);
    assert!(recovers(&mut lab));
}

#[test]
fn failover_is_not_offered_where_it_would_not_help() {
    assert_eq!(offers(&mut crashed(three_cities(RAFT), &[0, 1])), ["Restart both", ""]);
    let mut cut_off = three_cities(RAFT);
    isolate(&mut cut_off, ASHBURN, 3_000);
    assert_eq!(offers(&mut cut_off), ["", ""]);
    let mut scenario = three_cities(SYNCHRONOUS).run(Side::A).session.scenario().clone();
    let later = Time::ZERO + Span::from_ms(7_100);
    scenario.script.push(Step { at: later, action: StepAction::Do(Action::Restart(NodeId(1))) });
    assert_eq!(offers(&mut crashed(running(scenario), &[1])), ["Restart London", ""]);
}

#[test]
fn a_node_at_the_same_site_is_offered_unless_the_client_finds_it_by_itself() {
    for (failover, label) in [(Failover::Off, "Let Ada use n4"), (Failover::OwnSite, "")] {
        let mut scenario = round_robin("raft", THREE_CONTINENTS, 5);
        fit_to_distances(&mut scenario);
        scenario.clients[0].failover = failover;
        assert_eq!(offers(&mut crashed(running(scenario), &[0]))[1], label);
    }
}

#[test]
fn locks_and_assignments_withhold_the_offers() {
    let mut lab = crashed(three_cities(RAFT), &[0]);
    for (lock, expected) in
        [(Lock::Faults, ["", "Let Ada use London"]), (Lock::Workload, ["Restart Ashburn", ""])]
    {
        let mut scenario = lab.run(Side::A).session.scenario().clone();
        scenario.locked = [lock].into_iter().collect();
        let mut locked = running(scenario);
        play_on(&mut locked, 2_000);
        assert_eq!(offers(&mut locked), expected);
    }
    assert_eq!(offers(&mut lab), ["Restart Ashburn", "Let Ada use London"]);
    lab.workspace.page.mode.assignment = Some(String::new());
    lab.failover.tick(&lab.workspace);
    assert_eq!(
        (
            repairs::offer(&lab.workspace, Side::A, Repair::Restart).map(|(label, _)| label),
            lab.failover.label()
        ),
        (None, None)
    );
}
