//! Runs that people look for by the name of a system, or of an outage. `docs/use/which-of-my-systems.md` says what differs.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::ParameterValue::{self, Choice, Count};
use netsplit_scenario::model::{Client, Home, Node};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::{Mix, Pace};
use netsplit_sim::time::Span;

use super::{Example, at, client, node, run, script, triangle};
use crate::texts::examples as texts;

pub(super) const POSTGRES: Example =
    Example { title: texts::POSTGRES, note: texts::POSTGRES_NOTE, ms_per_second: 200, run: postgres };
pub(super) const MYSQL: Example =
    Example { title: texts::MYSQL, note: texts::MYSQL_NOTE, ms_per_second: 200, run: mysql };
pub(super) const CASSANDRA: Example =
    Example { title: texts::CASSANDRA, note: texts::CASSANDRA_NOTE, ms_per_second: 200, run: cassandra };
pub(super) const REDIS: Example =
    Example { title: texts::REDIS, note: texts::REDIS_NOTE, ms_per_second: 500, run: redis };
pub(super) const ETCD: Example =
    Example { title: texts::ETCD, note: texts::ETCD_NOTE, ms_per_second: 1_000, run: etcd };
pub(super) const ROLLING_RESTART: Example = Example {
    title: texts::ROLLING_RESTART,
    note: texts::ROLLING_RESTART_NOTE,
    ms_per_second: 500,
    run: rolling_restart,
};
pub(super) const RETRY_STORM: Example = Example {
    title: texts::RETRY_STORM,
    note: texts::RETRY_STORM_NOTE,
    ms_per_second: 1_000,
    run: retry_storm,
};

fn choice(id: &str) -> ParameterValue {
    Choice(id.to_owned())
}

fn ms(ms: u64) -> ParameterValue {
    ParameterValue::Time(Span::from_ms(ms))
}

/// With clients that pause for long enough to follow at this speed.
fn leisurely(mut scenario: Scenario) -> Scenario {
    scenario.clients.iter_mut().for_each(|client| client.pace = Pace::Closed { think: Span::from_ms(80) });
    scenario
}

fn postgres() -> Scenario {
    let nodes = vec![node("db1", at(0, 0)), node("db2", at(900, 0))];
    let clients = vec![
        client("app", at(-150, 400)),
        Client { mix: Mix { read: 1, ..Mix::default() }, ..client("web", at(1_050, 400)) },
    ];
    leisurely(run("primary-backup", &[("acks", Count(0)), ("reads", choice("any"))], nodes, clients))
}

fn mysql() -> Scenario {
    leisurely(triangle("primary-backup", &[("acks", Count(1)), ("reads", choice("any"))]))
}

fn cassandra() -> Scenario {
    // A read at ONE compares no replicas, so it repairs none.
    leisurely(triangle("quorum", &[("r", Count(1)), ("w", Count(1)), ("repair", choice("off"))]))
}

fn redis() -> Scenario {
    leisurely(triangle(
        "primary-backup",
        &[("acks", Count(0)), ("reads", choice("unconfirmed")), ("failover", choice("automatic"))],
    ))
}

fn etcd() -> Scenario {
    // etcd draws each election timeout between the configured one and twice that.
    let timers = [("heartbeat", ms(100)), ("timeout", ms(1_000)), ("spread", ms(1_000))];
    let mut scenario = leisurely(triangle("raft", &timers));
    scenario.nodes.iter_mut().for_each(|node| node.fsync = Span::from_ms(2));
    scenario.clients.iter_mut().for_each(|client| client.timeout = Span::from_s(2));
    scenario
}

fn rolling_restart() -> Scenario {
    let turn = |node: u16| {
        let begins = 1_500 + 2_000 * u64::from(node);
        [(begins, Action::Crash(NodeId(node))), (begins + 1_000, Action::Restart(NodeId(node)))]
    };
    let mut scenario = leisurely(triangle("raft", &[]));
    scenario.clients.iter_mut().for_each(|client| client.retries = 3);
    Scenario { script: script((0..3).flat_map(turn)), ..scenario }
}

/// The primary is busy four fifths of the time, so it has no room for each request twice.
fn retry_storm() -> Scenario {
    let mut scenario = triangle("primary-backup", &[("acks", Count(1)), ("reads", choice("unconfirmed"))]);
    scenario.nodes =
        (scenario.nodes.into_iter()).map(|node| Node { service: Span::from_ms(4), ..node }).collect();
    for client in &mut scenario.clients {
        (client.home, client.retries, client.pace) =
            (Home::Node(NodeId(0)), 3, Pace::Open { per_second: 48.0 });
        client.mix = Mix { read: 4, write: 1, ..Mix::default() };
    }
    Scenario {
        keys: 10,
        script: script([(5_000, Action::Slow(NodeId(0), 5)), (6_000, Action::Slow(NodeId(0), 1))]),
        ..scenario
    }
}

#[cfg(test)]
mod tests;
