//! The offers that change one setting.

use netsplit_scenario::edit::templates::{THREE_CONTINENTS, fit_to_distances, round_robin};
use netsplit_sim::setup::Failover;

use super::*;
use crate::explain::why::tests::{ONE, RAFT};
use crate::results::status::tests::offers::{crashed, recovers};

#[test]
fn client_failover_restores_service_and_can_be_undone() {
    for (protocol, node, label) in
        [(RAFT, 0, "Let Ada use London"), (ONE, 1, "Let Bo use Ashburn"), (RAFT, 2, "Let Chie use London")]
    {
        let mut lab = crashed(three_cities(protocol), &[node]);
        assert_eq!(offered(&mut lab), label, "{protocol}");
        press(&mut lab);
        assert!(recovers(&mut lab), "{protocol}: {label}");
        lab.undo();
        settle(&mut lab);
        assert!(!recovers(&mut lab));
    }
}

#[test]
fn one_offer_covers_all_stranded_clients() {
    let mut lab = crashed(three_cities(ONE), &[0, 1]);
    assert_eq!(offered(&mut lab), "Let 2 clients use Tokyo");
    press(&mut lab);
    assert!(recovers(&mut lab));
}

#[test]
fn client_failover_is_not_offered_where_it_would_not_help() {
    assert_eq!(offered(&mut crashed(three_cities(RAFT), &[0, 1])), "");
}

#[test]
fn a_node_at_the_same_site_is_offered_unless_the_client_finds_it_by_itself() {
    for (failover, label) in [(Failover::Off, "Let Ada use n4"), (Failover::OwnSite, "")] {
        let mut scenario = round_robin("raft", THREE_CONTINENTS, 5);
        fit_to_distances(&mut scenario);
        scenario.clients[0].failover = failover;
        assert_eq!(offered(&mut crashed(running(scenario), &[0])), label);
    }
}

#[test]
fn a_locked_workload_and_an_assignment_get_no_client_failover() {
    let mut lab = crashed(three_cities(RAFT), &[0]);
    for (lock, expected) in [(Lock::Faults, true), (Lock::Workload, false)] {
        let mut scenario = lab.run(Side::A).session.scenario().clone();
        scenario.locked = [lock].into_iter().collect();
        let mut locked = running(scenario);
        play_on(&mut locked, 2_000);
        assert_eq!(offered(&mut locked) == "Let Ada use London", expected);
    }
    lab.workspace.page.hosting.assignment.code = Some(String::new());
    assert!(super::super::remedy::settings(&lab.workspace).is_empty());
}

#[test]
fn automatic_failover_is_offered_only_if_it_then_serves_everyone() {
    for (mode, is_offered) in [("asynchronous", true), ("synchronous", false)] {
        let mut lab = first_screen(0);
        lab.switch_mode(Side::A, mode);
        play_on(&mut lab, 3_000);
        let mut lab = crashed(lab, &[0]);
        assert_eq!(offered(&mut lab), "Keep serving");
        assert_eq!(
            lab.compare.trade.offer().unwrap().control == "story-offer",
            is_offered,
            "{}",
            details(&lab)
        );
        press(&mut lab);
        assert!(recovers(&mut lab));
    }
}

#[test]
fn a_replay_without_pre_vote_is_offered_once_the_node_is_back() {
    let mut lab = first_screen(0);
    lab.switch_mode(Side::A, "raft");
    play_on(&mut lab, 3_000);
    isolate(&mut lab, TOKYO, 4_000);
    assert_eq!(offered(&mut lab), "Keep serving");
    heal(&mut lab, 4_000);
    assert_eq!(offered(&mut lab), "Replay without pre-vote");
    press(&mut lab);
    assert!(lab.run(Side::A).takeovers()[0].0 > Time::ZERO + Span::from_s(7));
}
