//! Builds a scenario, plays it, checks it, and replays it from its link.

use netsplit_checkers::Verdict;
use netsplit_scenario::format::text;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;

const CLUSTER: &str = r#"
revision = 9
keys = 1
protocol = { name = "quorum", r = 1, w = 1 }
nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }]
clients = [
    { name = "writer", home = "n1", pace = { kind = "open", per_second = 20 }, mix = { write = 1 } },
    { name = "reader", home = "n2", pace = { kind = "open", per_second = 20 }, mix = { read = 1 } },
]
"#;

#[test]
fn an_outsider_builds_plays_and_checks_a_scenario() {
    let mut scenario = Scenario { seed: 7, ..text::parse(CLUSTER).unwrap() };
    scenario.nodes[0].service = Span::from_ms(1);
    let mut session = Session::new(scenario).unwrap();
    session.act(Action::Cut(NodeId(0).into(), NodeId(1).into())).unwrap();
    session.advance(session.now() + Span::from_s(2), u64::MAX);

    assert!(session.metrics().value("read.mean_ms").unwrap() > 10.0);
    let (_, result) = session.check_results().iter().find(|(name, _)| *name == "linearizable").unwrap();
    assert!(matches!(result, Verdict::Broken(_)), "{}", result.sentence());

    let SharedRun { scenario, until, hash } = link::decode(&session.link().unwrap()).unwrap();
    let mut replay = Session::new(scenario).unwrap();
    replay.advance(until, u64::MAX);
    assert_eq!([hash, Some(replay.hash())], [Some(session.hash()); 2]);
}
