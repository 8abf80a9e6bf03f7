//! Builds the scenario of a case.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Client, Home, Link, Node, Overrides, ParameterValue, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::Position;
use netsplit_sim::time::Span;

use super::files::{Case, Fault, NODES};
use super::texts;

pub(super) const FIRST_LEADER: NodeId = NodeId(0);
const PAIRS: [(u16, u16); 3] = [(0, 1), (0, 2), (1, 2)];

/// The example gives the protocol, and says whether the nodes keep their data in a crash.
pub(super) fn of(case: &Case, example: &Scenario, round_trips_ms: [f64; 3]) -> Scenario {
    let persistent = example.nodes.iter().all(|node| node.persistent);
    let node = |name| Node { persistent, ..Node::new(name, Position::default()) };
    let link = |((a, b), ms)| Link {
        between: [NodeId(a).into(), NodeId(b).into()],
        quality: Overrides { round_trip: Some(Span::from_ms_f64(ms)), ..Overrides::default() },
    };
    let mut protocol = example.protocol.clone();
    protocol.parameters.extend(case.parameters.clone());
    // A protocol without this parameter starts with n1 anyway.
    let about = netsplit_protocols::find(&protocol.name).map(|entry| (entry.about)());
    if about.is_some_and(|about| about.parameters.iter().any(|one| one.id == Parameter::FIRST_LEADER)) {
        let number = ParameterValue::Count(u64::from(FIRST_LEADER.0) + 1);
        protocol.parameters.insert(Parameter::FIRST_LEADER.to_owned(), number);
    }
    let mut scenario = Scenario {
        title: case.title.clone(),
        note: texts::NOTE.to_owned(),
        keys: case.keys,
        protocol,
        nodes: NODES.map(node).to_vec(),
        links: PAIRS.into_iter().zip(round_trips_ms).map(link).collect(),
        clients: case.clients.clone(),
        script: case.faults.iter().map(|&(at, fault)| Step { at, action: action(case, fault) }).collect(),
        ..Scenario::empty("")
    };
    // This puts each client at its home node, as in the recording.
    scenario.place_by_round_trips();
    scenario
}

pub(super) fn home(client: &Client) -> NodeId {
    if let Home::Node(node) = client.home { node } else { FIRST_LEADER }
}

fn action(case: &Case, fault: Fault) -> StepAction {
    StepAction::Do(match fault {
        Fault::Isolate(isolated) => {
            let nodes = (0..NODES.len() as u16).map(|node| (Endpoint::from(NodeId(node)), NodeId(node)));
            let clients = (0..).zip(&case.clients).map(|(id, client)| (ClientId(id).into(), home(client)));
            let mut groups = vec![Vec::new(), Vec::new()];
            for (endpoint, node) in nodes.chain(clients) {
                groups[usize::from(node != isolated)].push(endpoint);
            }
            Action::Partition(groups)
        }
        Fault::Heal => Action::HealAll,
        Fault::Crash(node) => Action::Crash(node),
        Fault::Restart(node) => Action::Restart(node),
        Fault::Promote(node) => {
            return StepAction::Command { node, command: "force".to_owned(), target: None };
        }
    })
}
