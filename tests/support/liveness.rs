//! Checks liveness, as TigerBeetle's simulator does. After a trial's random faults have ended, some nodes stay down for good, and
//! every key whose replicas still have their quorum must be served again. After a full heal, every move must finish.

use netsplit_scenario::metrics::meters::is_served;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::protocol::{About, Contract, Needs, Reason};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::{Home, Pace};
use netsplit_sim::sharding::ShardMap;
use netsplit_sim::time::Span;

use crate::sharded_trials::unsettled;
use crate::trials::{Subject, Trial, TrialStep, broken};

/// Every key with a quorum must be served this long after the last failure.
pub const RECOVERY: Span = Span::from_s(8);
const OBSERVED: Span = Span::from_s(2);

/// Checks each seed with each node as the victim, and in a larger cluster also with two victims. Returns the failures, and how
/// many operations had to be served.
pub fn failures(subject: &Subject, seeds: impl Iterator<Item = u64>) -> (Vec<String>, usize) {
    let (mut failures, mut served) = (Vec::new(), 0);
    for seed in seeds {
        let nodes = Trial::new(subject, seed).setup.nodes.len() as u16;
        let first = (seed % u64::from(nodes)) as u16;
        let pair = (nodes >= 5).then(|| vec![NodeId(first), NodeId((first + 1) % nodes)]);
        let served_before = served;
        for victims in (0..nodes).map(|node| vec![NodeId(node)]).chain(pair).chain([Vec::new()]) {
            // A protocol that needs every node, such as two-phase commit, must still serve once all are back.
            if victims.is_empty() && served > served_before {
                continue;
            }
            match check(subject, seed, &victims) {
                Ok(count) => served += count,
                Err(why) => failures.push(format!("seed {seed}, {victims:?} down: {why}")),
            }
        }
    }
    (failures, served)
}

/// Runs a seed's trial, and then crashes `victims` for good, in the middle of a handover if there is one.
///
/// # Errors
/// Describes the first failure of liveness or safety. Otherwise it returns the number of operations that had to be served.
fn check(subject: &Subject, seed: u64, victims: &[NodeId]) -> Result<usize, String> {
    // An operator who demotes every node, or removes members, leaves fewer nodes than the contract counts on.
    let mut trial = Trial::new(subject, seed);
    trial
        .script
        .retain(|(_, step)| !matches!(step, TrialStep::Act(Action::Command(..) | Action::SetPace(..))));
    let all = (0..trial.setup.nodes.len() as u16).map(NodeId);
    let survivors: Vec<NodeId> = all.clone().filter(|node| !victims.contains(node)).collect();
    let about = (subject.about)();
    // The lock's workers take turns, so the usual load would overload them even without a fault.
    let per_second = if about.id == "lock" { 2.0 } else { 25.0 };
    for (client, home) in trial.setup.clients.iter_mut().zip(survivors.iter().cycle()) {
        (client.home, client.retries) = (Home::Node(*home), 0);
        (client.pace, client.timeout) = (Pace::Open { per_second }, Span::from_ms(700));
    }
    without_operator(&about, &mut trial);
    let mut cluster = trial.build(subject);
    for (at, step) in &trial.script {
        cluster.run_until(*at, u64::MAX);
        for action in step.actions(&cluster) {
            cluster.act(&action);
        }
    }
    if let Some(layout) = trial.layout() {
        start_handover(&mut cluster, seed, layout.keys);
    }
    let has_controller = controller_survives(&cluster, victims);
    let sealed = sealed_keys(&cluster);
    for &victim in victims {
        cluster.act(&Action::Crash(victim));
    }
    let (crashed, recovered) = (cluster.now(), cluster.now() + RECOVERY);
    cluster.run_until(recovered, u64::MAX);
    let before = frame(&cluster);
    cluster.run_until(recovered + OBSERVED, u64::MAX);
    let after = frame(&cluster);
    let ever_down = cluster.activity().statuses.iter().filter(|(_, _, status)| *status == Status::Down);
    let ever_down: Vec<NodeId> = ever_down.map(|(_, node, _)| *node).collect();
    let is_required = |operation: &&Operation| {
        let group = trial.layout().map_or(after.nodes.len(), |layout| layout.copies());
        let can_serve = |needs, lost: &[NodeId]| {
            [&before, &after]
                .iter()
                .all(|frame| has_quorum(frame, operation.call.key(), needs, group, lost, has_controller))
        };
        let Contract { reads, writes, .. } = trial.contract;
        let has_nodes = match (operation.call, reads) {
            // The first two nodes are the storage node and the lock service. Any worker may fail.
            _ if about.id == "lock" => victims.iter().all(|victim| victim.0 > 1),
            // A restarted primary has to commit its log before it serves a read, and that takes the nodes of a write.
            // Aborting a handover restarts the sealed replicas too.
            (Call::Read { key }, Needs::Primary(_))
                if !can_serve(reads, &ever_down) || sealed.contains(&key) =>
            {
                can_serve(reads, victims) && can_serve(writes, victims)
            }
            (Call::Read { .. }, _) => can_serve(reads, victims),
            _ => can_serve(writes, victims),
        };
        // A client keeps a key's route for reads, and another for writes, until a request on that route times out. A query
        // always starts at the client's home, so its parts try no route.
        let route = |of: &Operation| (of.client, of.call.key(), matches!(of.call, Call::Read { .. }));
        let has_tried_route = |other: &Operation| {
            route(other) == route(operation)
                && other.query.is_none()
                && other.invoked > crashed
                && other.returned.is_some_and(|at| at <= operation.invoked)
        };
        let has_old_route = operation.node.is_some_and(|node| victims.contains(&node))
            && !cluster.history().operations.iter().any(has_tried_route);
        operation.invoked > recovered
            && !has_old_route
            // A local quorum can never be reached at a site without a replica, even if every node is up.
            && !matches!(operation.outcome, Outcome::Refused(Reason::NoLocalReplica) | Outcome::Unknown(Reason::NoLocalReplica))
            && operation.returned.is_some()
            && (operation.query.is_none() || about.transactions)
            && has_nodes
    };
    let required: Vec<&Operation> = cluster.history().operations.iter().filter(is_required).collect();
    // A refusal because of what the request asks for, such as removing a missing element, says nothing about liveness.
    if let Some(operation) = required.iter().find(|operation| operation.outcome.is_unavailable()) {
        return Err(format!("{operation:?} wasn't served; {:?}", trial.parameters));
    }
    let served = required.iter().filter(|operation| is_served(operation.outcome)).count();
    all.for_each(|node| cluster.act(&Action::Restart(node)));
    (0..trial.setup.clients.len() as u16)
        .for_each(|client| cluster.act(&Action::SetPace(ClientId(client), Pace::Silent)));
    cluster.run_until(cluster.now() + Span::from_s(15), u64::MAX);
    let mut promises = trial.contract.promises;
    promises.retain(|promise| *promise != netsplit_sim::protocol::Promise::ReadLocalWrites);
    let unsafe_result = broken(&cluster, &promises).pop().map(|(_, sentence)| sentence);
    unsafe_result
        .or_else(|| trial.parameters.layout.and_then(|_| unsettled(&cluster)))
        .map_or(Ok(served), Err)
}

/// Chooses the settings with which a cluster recovers by itself.
pub(crate) fn without_operator(about: &About, trial: &mut Trial) {
    // Manual demotion needs an operator, and writes that wait for a slow apply can't keep up with this load.
    for (parameter, value) in about.parameters.iter().zip(&mut trial.parameters.values) {
        if ["demotion", "ack_after"].contains(&parameter.id) {
            *value = 0;
        }
    }
    // Broadcast only recovers with retransmission, which the lab turns on.
    if let Some(entry) = netsplit_protocols::find(about.id) {
        let in_lab = about.parameters.iter().zip(entry.lab_parameters(trial.setup.nodes.len() as u16));
        for ((parameter, in_lab), value) in in_lab.zip(&mut trial.parameters.values) {
            if entry.profile().lab_choices.iter().any(|(id, _)| *id == parameter.id) {
                *value = in_lab;
            }
        }
    }
}

fn frame(cluster: &Cluster) -> Frame {
    let mut frame = Frame::default();
    cluster.frame(&mut frame);
    frame
}

fn newest_map(frame: &Frame) -> Option<&ShardMap> {
    let maps = frame.nodes.iter().filter_map(|node| Some(&*node.replica.sharding.as_ref()?.map));
    maps.max_by_key(|map| map.version)
}

fn sealed_keys(cluster: &Cluster) -> Vec<Key> {
    let frame = frame(cluster);
    let moves = newest_map(&frame).into_iter().flat_map(|map| &map.moves);
    moves.filter(|moved| moved.sealing).flat_map(|moved| moved.to.keys.iter().copied()).collect()
}

/// Moves a shard to other nodes, and runs on until shortly after its sealing has begun.
fn start_handover(cluster: &mut Cluster, seed: u64, keys: u32) {
    let mut random = stream(seed, Purpose::Faults, 8, 0);
    cluster.run_until(cluster.now() + Span::from_s(4), u64::MAX);
    let (now, key) = (frame(cluster), Key(random.below(keys.into()) as u32));
    let map = newest_map(&now).expect("it is sharded");
    let copies = map.owner(key).expect("every key has a shard").members.len();
    let owners = map.nodes.iter().cycle().skip(random.below(8) as usize).take(copies).copied().collect();
    cluster.act(&Action::Reshape(Reshape::Assign(key, owners)));
    let is_sealing = |cluster: &Cluster| {
        cluster.view(NodeId(0)).sharding.is_some_and(|view| view.map.moves.iter().any(|moved| moved.sealing))
    };
    let end = cluster.now() + Span::from_s(1);
    while !is_sealing(cluster) && cluster.now() < end {
        cluster.run_until(cluster.now() + Span::from_ms(5), u64::MAX);
    }
    cluster.run_until(cluster.now() + Span::from_ms(random.below(30)), u64::MAX);
}

/// Whether a majority of the controller's members isn't among the victims.
fn controller_survives(cluster: &Cluster, victims: &[NodeId]) -> bool {
    let frame = frame(cluster);
    let members = frame
        .nodes
        .iter()
        .filter(|node| node.replica.sharding.as_ref().is_some_and(|view| view.controller.is_some()));
    let (down, up): (Vec<_>, Vec<_>) = members.partition(|node| victims.contains(&node.id));
    up.len() > down.len()
}

/// Whether the contract says that the surviving replicas of a key are enough. It is a contract for `group` replicas.
fn has_quorum(
    frame: &Frame,
    key: Key,
    needs: Needs,
    group: usize,
    victims: &[NodeId],
    has_controller: bool,
) -> bool {
    let map = newest_map(frame);
    let shard = map.and_then(|map| map.owner(key));
    let members =
        shard.map_or_else(|| frame.nodes.iter().map(|node| node.id).collect(), |shard| shard.members.clone());
    let running: Vec<&NodeId> = members.iter().filter(|node| !victims.contains(node)).collect();
    let leads = |node: &&NodeId| {
        let replica = &frame.nodes[node.index()].replica;
        let mut copies = replica.sharding.iter().flat_map(|view| &view.copies);
        replica.leads || copies.any(|copy| Some(copy.id) == shard.map(|shard| shard.id) && copy.leads)
    };
    // Only the controller can finish or abort a handover, or tell every node its outcome.
    let is_stuck = map.is_some_and(|newest| {
        let is_behind = |view: &netsplit_sim::sharding::ShardingView| view.map.version < newest.version;
        let has_stale_map =
            frame.nodes.iter().any(|node| node.replica.sharding.as_ref().is_some_and(is_behind));
        !has_controller && (has_stale_map || newest.moves.iter().any(|moved| moved.sealing))
    });
    let is_enough = match needs {
        Needs::Any(count) => running.len() >= count.into(),
        Needs::Primary(others) => running.len() > others.into() && running.iter().any(leads),
        Needs::Roles(_) => running.len() == members.len(),
    };
    members.len() == group && is_enough && !is_stuck
}
