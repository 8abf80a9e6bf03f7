//! Gives every replication mode the same first leader, so that a comparison doesn't credit a mode for its leader's place.
//!
//! A primary is always the first node. So the leader moves to the front of the list, and an elected leader is chosen there too.

use netsplit_scenario::model::{ParameterValue, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::Pace;
use netsplit_sim::trace::EventKind;

/// A first election that takes more events than this has failed.
const MOST_EVENTS: u64 = 20_000;

fn elects_first_leader(scenario: &Scenario) -> bool {
    netsplit_protocols::find(&scenario.protocol.name)
        .is_some_and(|entry| (entry.about)().parameters.iter().any(|one| one.id == Parameter::FIRST_LEADER))
}

/// The winner of the first election. `None` if there is none, or if each shard has its own.
fn first_elected(scenario: &Scenario) -> Option<NodeId> {
    if scenario.partitioning.is_some() || !elects_first_leader(scenario) {
        return None;
    }
    if let Some(&ParameterValue::Count(number @ 1..)) =
        scenario.protocol.parameters.get(Parameter::FIRST_LEADER)
    {
        return (number <= scenario.nodes.len() as u64).then(|| NodeId(number as u16 - 1));
    }
    let mut quiet = scenario.clone();
    quiet
        .clients
        .iter_mut()
        .filter(|client| !client.pace.is_absent())
        .for_each(|client| client.pace = Pace::Silent);
    quiet
        .script
        .retain(|step| !matches!(&step.action, StepAction::Do(action) if action.is_about_a_message()));
    let mut session = Session::new(quiet).ok()?;
    let [_, won] = session.profile().election_notes?;
    let won = session.about().notes.iter().position(|note| note.name == won)?;
    let mut seen = 0;
    while session.cluster().totals().events < MOST_EVENTS {
        if session.advance(session.cluster().next_at()?, MOST_EVENTS) != Progress::Reached {
            break;
        }
        let events = session.cluster().trace().kept();
        for event in &events[seen..] {
            if let EventKind::Noted { node, note } = event.kind
                && usize::from(note) == won
            {
                return Some(node);
            }
        }
        seen = events.len();
    }
    None
}

/// Reorders the nodes so that the scenario's first leader is the first node. Names, places and faults stay with their nodes.
pub fn move_to_front(scenario: &mut Scenario) {
    if let Some(leader) = first_elected(scenario).filter(|node| !scenario.nodes[node.index()].spare) {
        scenario.swap_nodes(NodeId(0), leader);
        elect_first_node(scenario);
    }
}

/// Lets the first node, or each shard's first replica, win the first election.
pub fn elect_first_node(scenario: &mut Scenario) {
    if elects_first_leader(scenario) {
        scenario.protocol.parameters.insert(Parameter::FIRST_LEADER.to_owned(), ParameterValue::Count(1));
    }
}
