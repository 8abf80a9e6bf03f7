//! Broadcast with retransmission: once the faults end, every broadcast, transfer, snapshot and standing query finishes.

use netsplit_scenario::Session;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::observe::milestone::Milestone;
use netsplit_sim::protocol::Range;
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;
use netsplit_tests::scripted::{self, call, fault, notes, seek, violation};
use netsplit_tests::trials::{Subject, Trial, TrialStep, broken};

use super::settings::recorded_tickets;

const SEEDS: u64 = 100;

/// n3 misses the first of two writes, because it is cut off until 1 s.
fn missed_write(settings: &str, later: &[String]) -> Session {
    let mut steps = vec![
        "at_ms = 0, action = 'isolate', site = 'n3'".to_owned(),
        call(10, "write", 2),
        "at_ms = 1000, action = 'heal-all'".to_owned(),
        call(1_010, "write", 2),
    ];
    steps.extend_from_slice(later);
    let mut session = scripted::session(&format!("name = 'broadcast', {settings}"), 3, &steps);
    seek(&mut session, 10_000);
    session
}

fn deliveries(cluster: &Cluster, node: u16) -> usize {
    let at_node = cluster.milestones().iter().filter(|reached| reached.node == NodeId(node));
    at_node.filter(|reached| matches!(reached.milestone, Milestone::Delivered { .. })).count()
}

#[test]
fn a_node_that_missed_a_message_catches_up_only_with_retransmission() {
    for delivery in ["fifo", "causal", "total"] {
        assert_eq!(deliveries(missed_write(&format!("delivery = '{delivery}'"), &[]).cluster(), 2), 0);
        let mut session = missed_write(&format!("delivery = '{delivery}', retransmit = 'on'"), &[]);
        assert_eq!(deliveries(session.cluster(), 2), 2, "{delivery}");
        for result in ["converges", "delivery-order", "clock-condition"] {
            assert_eq!(violation(&mut session, result), None, "{delivery}");
        }
        assert_eq!(
            notes(&session, "resent"),
            5,
            "once per interval during the cut, and never after it is repaired"
        );
    }
}

#[test]
fn switching_retransmission_on_repairs_earlier_losses() {
    let on = "at_ms = 3000, action = 'configure', parameters = { retransmit = 'on' }".to_owned();
    assert_eq!(deliveries(missed_write("delivery = 'causal'", &[on]).cluster(), 2), 2);
}

#[test]
fn a_sender_resends_after_its_own_crash() {
    let steps = [fault(1_025, "crash-unsynced", 2), fault(2_000, "restart", 2)];
    let session = missed_write("retransmit = 'on', resend_ms = 1500", &steps);
    assert_eq!(deliveries(session.cluster(), 2), 2);
}

#[test]
fn a_node_catches_up_even_if_its_acknowledgements_are_lost() {
    let steps = [
        "at_ms = 0, action = 'cut-one-way', from = 'n2', to = 'n1'".to_owned(),
        "at_ms = 0, action = 'drop-message', from = 'n1', to = 'n2', kind = 'Broadcast', nth = 2".to_owned(),
        call(0, "write", 1),
        call(30, "write", 1),
        call(60, "write", 1),
    ];
    let mut session = scripted::session("name = 'broadcast', retransmit = 'on'", 2, &steps);
    seek(&mut session, 2_000);
    assert_eq!(deliveries(session.cluster(), 1), 3);
}

#[test]
fn a_later_switch_to_total_order_does_not_guarantee_convergence() {
    let switch = "at_ms = 500, action = 'configure', parameters = { delivery = 'total' }".to_owned();
    let steps = [call(0, "write", 1), call(0, "write", 2), switch];
    let mut session = scripted::session("name = 'broadcast', apply = 'append', retransmit = 'on'", 2, &steps);
    seek(&mut session, 10_000);
    assert!(violation(&mut session, "converges").is_some());
    assert!(session.expectation("converges").starts_with("This is expected: the settings changed"));
}

/// Runs a trial of the swarm with these choices, in which every node gets these commands. Checks the contract's guarantees.
fn swarm_run(seed: u64, choices: &[(&str, &str)], commands: &[(u64, &str)]) -> (Cluster, u16) {
    let subject = Subject::from(netsplit_protocols::find("broadcast").expect("registered"));
    let (about, mut trial) = ((subject.about)(), Trial::new(&subject, seed));
    let nodes = trial.setup.nodes.len() as u16;
    for (parameter, value) in about.parameters.iter().zip(&mut trial.parameters.values) {
        let chosen = [("retransmit", "on")].iter().chain(choices).find(|(id, _)| *id == parameter.id);
        if let (Some((_, chosen)), Range::Choice { of, .. }) = (chosen, &parameter.range) {
            *value = of.iter().position(|choice| choice.id == *chosen).expect("a choice") as u64;
        }
    }
    for &(at_ms, id) in commands {
        let command = about.commands.iter().position(|command| command.id == id).expect("a command") as u8;
        let steps = (0..nodes).map(|node| TrialStep::Act(Action::Command(NodeId(node), command, None)));
        trial.script.extend(steps.map(|step| (Time::ZERO + Span::from_ms(at_ms), step)));
    }
    trial.script.sort_by_key(|(at, _)| *at);
    let cluster = trial.run(&subject);
    let promises = (subject.contract)(&trial.parameters, nodes).promises;
    assert_eq!(broken(&cluster, &promises), [], "seed {seed}, {choices:?}");
    (cluster, nodes)
}

fn lanes(cluster: &Cluster, nodes: u16) -> impl Iterator<Item = String> {
    (0..nodes).map(|node| cluster.lane(NodeId(node), Key(0)).caption.expect("a caption").text)
}

#[test]
fn after_random_faults_every_node_has_delivered_every_broadcast() {
    for seed in 0..scaled(SEEDS) {
        let apply = ["overwrite", "append", "max"][seed as usize % 3];
        let (cluster, nodes) = swarm_run(seed, &[("apply", apply)], &[]);
        let counts: Vec<usize> = (0..nodes).map(|node| deliveries(&cluster, node)).collect();
        assert!(counts.iter().all(|count| *count == counts[0]), "seed {seed}: {counts:?}");
    }
}

#[test]
fn after_random_faults_the_balances_and_the_last_snapshot_have_all_twenty_tickets() {
    for seed in 0..scaled(SEEDS) {
        let choices = [("apply", "transfer"), ("delivery", "fifo")];
        let (cluster, nodes) = swarm_run(seed, &choices, &[(700, "snapshot"), (2_501, "snapshot")]);
        let balance = |lane: String| lane.split(' ').next()?.parse::<u64>().ok();
        assert_eq!(lanes(&cluster, nodes).map(balance).sum::<Option<u64>>(), Some(20), "seed {seed}");
        assert_eq!(recorded_tickets(&cluster, nodes.into()), Some(20), "seed {seed}");
    }
}

#[test]
fn after_random_faults_every_node_gives_the_same_final_answer() {
    for seed in 0..scaled(SEEDS) {
        let choices = [("apply", "set"), ("query", "unsold-after-closing")];
        // A node that is down misses a command, so both are given again once every node is up.
        let commands = [(0, "ask"), (seed % 5 * 400 + 5, "close"), (2_501, "ask"), (2_501, "close")];
        let (cluster, nodes) = swarm_run(seed, &choices, &commands);
        let answers: Vec<String> = lanes(&cluster, nodes).collect();
        assert!(
            answers.iter().all(|answer| *answer == answers[0] && answer.contains("seat 7")),
            "seed {seed}: {answers:?}"
        );
    }
}
