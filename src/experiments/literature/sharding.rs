//! Results about sharding. Some need only a partitioning scheme, and others run a whole cluster.

use netsplit_protocols::partitioning;
use netsplit_scenario::Session;
use netsplit_scenario::model::{
    Client, Home, Link, Node, Overrides, ParameterValue, Partitioning, Scenario, Step, StepAction,
};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::setup::{KeyPick, LinkQuality, Mix, Pace, Position};
use netsplit_sim::sharding::ShardMap;
use netsplit_sim::time::{Span, Time};

use super::pbs::sampling_error;
use super::{Effort, Figure};
use crate::texts;

/// A scenario that is sharded with this scheme, and has one replica of each key.
fn split(
    scheme: &str,
    parameters: &[(&str, ParameterValue)],
    keys: u32,
    nodes: Vec<Node>,
    client: Client,
) -> Scenario {
    let mut partitioning = Partitioning::new(scheme);
    partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(1));
    for (id, value) in parameters {
        partitioning.parameters.insert((*id).to_owned(), value.clone());
    }
    Scenario {
        keys,
        partitioning: Some(partitioning),
        nodes,
        clients: vec![client],
        ..Scenario::empty("single")
    }
}

fn play(scenario: Scenario, until: Span) -> Session {
    let mut session = Session::new(scenario).expect("the scenario of a figure is right");
    session.seek(Time::ZERO + until, u64::MAX);
    session
}

fn metric(session: &mut Session, name: &str) -> f64 {
    let list = session.metrics().list();
    let metric = list.iter().find(|metric| metric.name == name);
    metric.and_then(|metric| metric.value).unwrap_or(f64::NAN)
}

fn nodes(count: u16) -> Vec<Node> {
    (1..=count).map(|n| Node::new(format!("n{n}"), Position::default())).collect()
}

/// Measures the partitioning schemes on their own, and the keys that move when a node joins a running
/// cluster.
pub(super) fn partitioning(_: Effort) -> Vec<Figure> {
    let of_schemes = partitioning::figures::all().into_iter().map(|figure| {
        Figure::new(figure.what, figure.measured, figure.published, figure.within)
            .with_note(format!("{}.", figure.source))
    });
    let mut figures: Vec<Figure> = of_schemes.collect();
    let virtual_nodes = [("virtual_nodes", ParameterValue::Count(128))];
    for (scheme, parameters, published) in [("ring", &virtual_nodes[..], 0.2), ("modulo", &[], 0.8)] {
        figures.push(
            Figure::new(texts::keys_moved(scheme), changed_owner(scheme, parameters), published, 0.06)
                .with_note(texts::IN_A_CLUSTER),
        );
    }
    figures
}

/// The fraction of keys that change their owner when a fifth node joins four others, while a client keeps
/// writing.
fn changed_owner(scheme: &str, parameters: &[(&str, ParameterValue)]) -> f64 {
    let keys = 400;
    let mut all = nodes(5);
    all[4].spare = true;
    let client = Client {
        pace: Pace::Closed { think: Span::from_ms(1) },
        mix: Mix { write: 1, ..Mix::default() },
        keys: KeyPick::Sequential,
        ..Client::new("c1", Position::default())
    };
    let mut scenario = split(scheme, parameters, keys, all, client);
    let action = StepAction::Do(Action::Reshape(Reshape::Join(NodeId(4))));
    scenario.script.push(Step { at: Time::ZERO + Span::from_s(2), action });
    let mut session = play(scenario, Span::from_ms(1_900));
    let mut map = |at: Span| -> ShardMap {
        session.seek(Time::ZERO + at, u64::MAX);
        session.sharding().map_or_else(ShardMap::default, |sharding| (*sharding.map).clone())
    };
    let (before, after) = (map(Span::from_ms(1_900)), map(Span::from_s(20)));
    let owner = |map: &ShardMap, key| map.owner(Key(key)).map(|shard| shard.members.clone());
    let changed = (0..keys).filter(|&key| owner(&before, key) != owner(&after, key)).count();
    changed as f64 / f64::from(keys)
}

/// Measures queries that fan out to every node, when each node is occasionally slow.
pub(super) fn tail_at_scale(effort: Effort) -> Vec<Figure> {
    let queries = effort.choose(1_500, 20_000);
    let figure = |&count: &u16| {
        let published = 1.0 - (0..count).map(|_| 0.99).product::<f64>();
        Figure::new(
            texts::met_a_slow_node(count),
            slow_share(count, queries),
            published,
            sampling_error(published, queries.into()),
        )
    };
    [1, 10, 31].iter().map(figure).collect()
}

/// The fraction of queries over all keys that hit a slow node. A spare node, which is never slow, coordinates
/// them.
fn slow_share(count: u16, queries: u32) -> f64 {
    let mut all = nodes(count);
    for node in &mut all {
        node.service = Span::from_us(100);
        node.hiccup_share = 0.01;
        node.hiccup_times = 200;
    }
    all.push(Node { spare: true, ..Node::new("asker", Position::default()) });
    let client = Client {
        home: Home::Node(NodeId(count)),
        pace: Pace::Closed { think: Span::from_ms(1) },
        mix: Mix { query_all: 1, ..Mix::default() },
        timeout: Span::from_s(10),
        operations: Some(queries),
        ..Client::new("c1", Position::default())
    };
    let deadline = [("deadline", ParameterValue::Time(Span::from_s(5)))];
    let scenario = split("range", &deadline, count.into(), all, client);
    metric(&mut play(scenario, Span::from_s(1_000)), "slow.share")
}

/// Reproduces the model in *The Datacenter as a Computer*, in which a job accesses data that is spread evenly
/// over all nodes.
pub(super) fn barroso(_: Effort) -> Vec<Figure> {
    let mut figures = Vec::new();
    for (accesses, called) in [(1, "light"), (10, "medium"), (100, "high")] {
        for count in [1, 2, 4, 8, 16, 32] {
            let n = f64::from(count);
            let published = 1_000.0 + f64::from(accesses) * (0.1 / n + 100.0 * (1.0 - 1.0 / n));
            figures.push(Figure::new(
                if count == 1 { texts::job_on_one_node(called) } else { texts::job(called, count) },
                job_us(count, accesses),
                published,
                0.001 * published,
            ));
        }
    }
    figures
}

/// The mean duration of a job in microseconds. The simulation is scaled to be a thousand times slower than
/// the real system, because a link's delay is at least a microsecond. The client is 0.05 ms from its node, so
/// a local access takes 0.1 ms. Forwarding a request to another node takes 49.975 ms, and so does that node's
/// response, so a remote access takes 100 ms. Each node has one key, and the client reads the keys in turn.
fn job_us(count: u16, accesses: u32) -> f64 {
    let client = Client {
        home: Home::Node(NodeId(0)),
        pace: Pace::Job { accesses, compute: Span::from_s(1) },
        keys: KeyPick::Sequential,
        mix: Mix { read: 1, ..Mix::default() },
        timeout: Span::from_s(10),
        operations: Some(accesses * u32::from(count)),
        ..Client::new("c1", Position::default())
    };
    let mut scenario = split("range", &[], count.into(), nodes(count), client);
    scenario.network = LinkQuality { base: Span::from_us(49_975), ..LinkQuality::default() };
    scenario.links.push(Link {
        between: [ClientId(0).into(), NodeId(0).into()],
        quality: Overrides { base: Some(Span::from_us(50)), ..Overrides::default() },
    });
    metric(&mut play(scenario, Span::from_s(1_000)), "job.mean_ms")
}
