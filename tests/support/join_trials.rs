//! Trials in which nodes and clients join and leave a cluster without a controller, during random faults.
//!
//! Each change must leave the earlier run unchanged. Once the faults have ended, every change must finish, and the cluster's
//! guarantees must hold.

use netsplit_checkers::Verdict;
use netsplit_protocols::Entry;
use netsplit_scenario::Session;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::faults::plan::fault_at_node;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::{Fault, Joining};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};

const FAULTS: [Fault; 6] =
    [Fault::Cut, Fault::OneWayCut, Fault::Crash, Fault::UnsyncedCrash, Fault::Pause, Fault::Loss];

/// Returns how many nodes have joined, and how many have left.
pub fn trial(entry: &Entry, seed: u64) -> Result<[usize; 2], String> {
    let scenario = crate::fault_search::scenario(&entry.into(), seed);
    let initial = scenario.nodes.len();
    if scenario.joining() != entry.joining || entry.joining == Joining::Never {
        return Ok([0, 0]);
    }
    let mut session = Session::new(scenario).map_err(|problems| format!("seed {seed}: {problems:?}"))?;
    disturb(&mut session, &mut stream(seed, Purpose::Trials, 7, 7))
        .and_then(|()| check(&mut session))
        .map_err(|problem| format!("seed {seed}: {problem}; link {}", session.link().unwrap_or_default()))?;
    let nodes = session.scenario().nodes.len();
    Ok([
        nodes - initial,
        (0..nodes as u16).filter(|node| session.cluster().is_absent(NodeId(*node).into())).count(),
    ])
}

fn disturb(session: &mut Session, random: &mut Random) -> Result<(), String> {
    let (mut repairs, network) = (Vec::new(), session.scenario().network);
    for _ in 0..12 {
        session.advance(session.now() + random.span_between(Span::from_ms(1), Span::from_ms(600)), u64::MAX);
        let node = NodeId(random.below(session.scenario().nodes.len() as u64) as u16);
        let client = ClientId(random.below(session.scenario().clients.len() as u64) as u16);
        match random.below(12) {
            kind @ 0..4 => join(session, node, kind == 0)?,
            // The scenario rejects a node that can't leave.
            4..6 => _ = session.edit().act(Action::Reshape(Reshape::Leave(node))),
            6 => act(session, [Action::SetPace(client, Pace::Absent)]),
            7..9 => act(session, repairs.drain(..)),
            _ => {
                let fault = FAULTS[random.below(FAULTS.len() as u64) as usize];
                if let Some((action, repair)) = fault_at_node(fault, node, random, session.setup()) {
                    act(session, [action]);
                    repairs.extend(repair);
                }
            }
        }
    }
    let silence =
        (0..session.scenario().clients.len() as u16).map(|id| Action::SetPace(ClientId(id), Pace::Silent));
    act(session, repairs.into_iter().chain([Action::HealAll, Action::SetNetwork(network)]).chain(silence));
    session.advance(session.now() + Span::from_s(30), u64::MAX);
    Ok(())
}

fn act(session: &mut Session, actions: impl IntoIterator<Item = Action>) {
    actions.into_iter().for_each(|action| session.edit().act(action).expect("the action is valid"));
}

fn join(session: &mut Session, beside: NodeId, is_client: bool) -> Result<(), String> {
    let (mut scenario, now) = (session.scenario().clone(), session.now());
    let past = |session: &Session| session.cluster().history().operations.clone();
    let (before, at) = (past(session), Time(now.0 + 1));
    if is_client {
        scenario.join_client(scenario.new_client(), at);
    } else {
        let mut node = scenario.nodes[beside.index()].clone();
        node.name = scenario.new_node().name;
        scenario.join_node(node, at);
    }
    session.edit().replace(scenario).map_err(|problems| format!("{problems:?}"))?;
    session.resume(u64::MAX);
    if past(session) == before { Ok(()) } else { Err(format!("the join at {at:?} changed the past")) }
}

fn check(session: &mut Session) -> Result<(), String> {
    if let Some(change) = session.cluster().member_changes().next() {
        return Err(format!("{change:?} never finished"));
    }
    let status = session.guarantee_status();
    let mut results = session.check_results().iter();
    let violated = results.find(|(name, verdict)| matches!(verdict, Verdict::Broken(_)) && status(name).0);
    violated.map_or(Ok(()), |(name, _)| Err(format!("{name} is violated")))
}
