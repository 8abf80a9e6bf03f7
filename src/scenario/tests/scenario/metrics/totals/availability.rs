//! Tests that availability reflects the clients' outages, whatever their workload.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Client, Node, ParameterValue, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::{Mix, Pace, Position};
use netsplit_sim::time::Span;

use super::work::played;
use super::{ms, value};

/// Three copies that must all answer, one of them down at these times in seconds; what clients felt in 20 s.
fn all_must_answer(down: &[(u64, u64)], client: Client) -> (Option<f64>, Option<f64>, Option<f64>) {
    let at = |x_km| Position { x_km, y_km: 0 };
    let mut scenario = Scenario {
        nodes: ["n1", "n2", "n3"].map(|name| Node::new(name, at(0))).to_vec(),
        clients: vec![client.clone(), Client { name: "c2".to_owned(), ..client }],
        ..Scenario::default()
    };
    scenario.protocol.parameters.insert("acks".to_owned(), ParameterValue::Count(2));
    for (from, to) in down {
        let step = |at, action| Step { at: ms(at * 1_000), action: StepAction::Do(action) };
        scenario.script.push(step(*from, Action::Crash(NodeId(2))));
        scenario.script.push(step(*to, Action::Restart(NodeId(2))));
    }
    let mut session = played(scenario, 20_000);
    let metrics = session.metrics();
    let [time, outages, operations] =
        ["availability_by_time", "availability_by_time.failures", "availability"]
            .map(|name| value(metrics, name));
    (time, outages, operations)
}

#[test]
#[ignore = "slow"]
fn an_outage_counts_for_as_long_as_it_lasts() {
    let client = |per_cent_read: u16, pace| Client {
        mix: Mix { read: per_cent_read, write: 100 - per_cent_read, ..Mix::default() },
        pace,
        ..Client::new("c1", Position::default())
    };
    let closed = Pace::Closed { think: Span::from_ms(10) };
    // A request that waits for the last 250 ms of an outage still counts as served.
    let near = |found: Option<f64>, expected: f64| {
        found.is_some_and(|found| (-0.01..=0.0125).contains(&(found - expected)))
    };
    for pace in [closed, Pace::Open { per_second: 100.0 }] {
        for reads in [0, 20] {
            let (time, outages, _) = all_must_answer(&[(5, 8)], client(reads, pace));
            assert!(
                near(time, 0.85) && outages == Some(2.0),
                "{pace:?}, {reads} % reads: {time:?}, {outages:?}"
            );
        }
        assert_eq!(
            all_must_answer(&[(5, 8)], client(100, pace)),
            (Some(1.0), Some(0.0), Some(1.0)),
            "reads need one"
        );
    }
    // A client that waits asks little, so hardly any operations failed.
    let (.., operations) = all_must_answer(&[(5, 8)], client(0, closed));
    assert!(operations.is_some_and(|share| share > 0.99), "{operations:?}");
    let (time, outages, _) = all_must_answer(&[(2, 4), (9, 10), (12, 15)], client(50, closed));
    assert!(near(time, 0.7) && outages == Some(6.0), "{time:?}, {outages:?}");
    assert_eq!(all_must_answer(&[(5, 8)], client(50, Pace::Silent)), (None, Some(0.0), None));
}
