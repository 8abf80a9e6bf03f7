//! Collects the steps of an incident.
//!
//! A step is placed where its event became known, and a repeat only joins the first such step since the last change. So playing
//! on only appends steps.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{ClientId, EventId, Key, NodeId};
use netsplit_sim::setup::{Failover, Home};
use netsplit_sim::time::Time;

use super::record::Record;
use crate::explain::finding::campaigns::Outcome;
use crate::explain::finding::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::account::pauses::{Pause, Scope};

/// The most operations that are searched for a client's node before the incident.
const LOOK_BACK: usize = 2_000;

/// The steps of the record's incidents, with `of_key`, those of a watched key. Of two about one event, the first says more.
pub(super) fn list(run: &Run, record: &Record, of_key: Vec<Step>) -> Vec<Step> {
    let changes = run.story_incidents(record.start).iter().flat_map(|incident| &incident.changes);
    let changes: Vec<Step> = changes
        .filter_map(|(change, kind)| Step::of_change(run, *change, *kind == ChangeKind::Fault))
        .collect();
    let phases = Phases(changes.iter().filter_map(|step| step.event).collect());
    [changes, of_key, of_nodes(run, record, &phases), of_clients(run, record.start, &phases)].concat()
}

/// The events that divide an incident into phases, in order.
struct Phases(Vec<EventId>);

impl Phases {
    /// Groups items that are in the order of their events. Each group is from one phase, and becomes one step.
    fn group<'a, T>(&self, items: &'a [T], event: impl Fn(&T) -> EventId) -> impl Iterator<Item = &'a [T]> {
        let phase = move |item: &T| self.0.partition_point(|start| *start <= event(item));
        items.chunk_by(move |a, b| phase(a) == phase(b))
    }
}

/// The steps that the nodes took.
fn of_nodes(run: &Run, record: &Record, phases: &Phases) -> Vec<Step> {
    let takeovers = record.steps.iter().filter(|step| step.is_takeover());
    let mut steps: Vec<Step> = takeovers.clone().filter(|_| run.leader_word().is_some()).cloned().collect();
    // Each takeover has timeouts of its own.
    let mut terms = Phases(phases.0.iter().copied().chain(takeovers.filter_map(|step| step.event)).collect());
    terms.0.put_in_order();
    let mut add = |phases: &Phases, is_it: &dyn Fn(&Step) -> bool| {
        let all: Vec<&Step> = record.steps.iter().filter(|step| is_it(step)).collect();
        for group in phases.group(&all, |step| step.event.unwrap_or(EventId::NONE)) {
            let mut nodes: Vec<NodeId> = group.iter().filter_map(|step| step.node()).collect();
            nodes.put_in_order();
            nodes.dedup();
            let fact = match group[0].fact {
                Fact::Noted(role, _) => Fact::Noted(role, nodes),
                Fact::TookOver(_) => shard_takeovers(run, group[0], nodes, phases),
                // The other nodes time out or catch up later, so the step isn't about them.
                ref fact => fact.clone(),
            };
            steps.push(Step { fact, ..group[0].clone() });
        }
    };
    for outcome in [Outcome::Lost, Outcome::Split] {
        add(&terms, &|step| matches!(&step.fact, Fact::FailedRound(round) if round.outcome == outcome));
    }
    add(&terms, &|step| matches!(step.fact, Fact::TimedOut(..)));
    let is_noted = |role| move |step: &Step| matches!(step.fact, Fact::Noted(own, _) if own == role);
    if run.shows_shards() {
        add(phases, &Step::is_takeover);
    } else {
        add(&terms, &is_noted(NoteRole::SteppedDown));
        add(&terms, &is_noted(NoteRole::BecameHead));
        add(phases, &is_noted(NoteRole::DroppedReplica));
    }
    add(phases, &is_noted(NoteRole::InDoubt));
    // A watched key has steps of its own for these.
    if !run.is_watched {
        let healed =
            run.story_incidents(record.start).iter().find_map(|one| one.times_of(ChangeKind::Repair).next());
        let is_healed = |step: &Step| healed.is_some_and(|at| step.at >= at);
        // Handing hints over changes them too.
        add(phases, &|step| is_noted(NoteRole::ChangedHints)(step) && !is_healed(step));
        add(phases, &|step| matches!(step.fact, Fact::CaughtUp(..)) && is_healed(step));
    }
    steps
}

/// The trace doesn't say which shard a takeover is for, so this compares the leaders at both ends of the phase.
fn shard_takeovers(run: &Run, first: &Step, nodes: Vec<NodeId>, phases: &Phases) -> Fact {
    let next = phases.0.partition_point(|start| Some(*start) <= first.event);
    let before = |event: &EventId| Time(run.time_of(*event).0.saturating_sub(1));
    let ends =
        [before(&phases.0[next.saturating_sub(1)]), phases.0.get(next).map_or(run.session.now(), before)];
    let shards = run.shards().map(|shards| shards.shards).unwrap_or_default();
    let has_new_leader = |key: &Key| {
        let [old, new] = ends.map(|at| run.shard_timeline.state(*key, at).leader);
        old != new && new.is_some_and(|new| nodes.contains(&new))
    };
    let keys = shards.iter().map(|shard| shard.first).filter(has_new_leader).collect();
    Fact::TookOverShards(nodes, keys)
}

/// The steps that the clients saw.
fn of_clients(run: &Run, start: Time, phases: &Phases) -> Vec<Step> {
    let pauses = run.pauses_since(start);
    let resumed = |is_it: &dyn Fn(&Pause) -> bool| -> Vec<Step> {
        let mut ends: Vec<(EventId, Scope)> =
            pauses.iter().filter(|one| is_it(one)).filter_map(|one| Some((one.end?.0, one.scope))).collect();
        ends.put_in_order_by_key(|(event, _)| *event);
        let step = |group: &[(EventId, Scope)]| {
            let mut all = run.session.cluster().history().operations.iter();
            let write = all.rfind(|one| one.returned.is_some() && one.returned_event == group[0].0)?;
            let scopes = group.iter().map(|(_, scope)| *scope).collect();
            Some(Step::of_request(run, write, Fact::Resumed(write.id, scopes)))
        };
        phases.group(&ends, |(event, _)| *event).filter_map(step).collect()
    };
    let mut steps = resumed(&|pause| pause.scope == Scope::Cluster);
    steps.extend(resumed(&|pause| pause.shard().is_some()));
    // With shards, the node of a request can depend on its key.
    let clients = run.frame.clients.iter().filter(|_| !run.is_watched && !run.shows_shards());
    let mut switches: Vec<_> = clients.filter_map(|client| switch(run, client.id, start)).collect();
    switches.put_in_order_by_key(|(request, _)| request.returned_event);
    for group in phases.group(&switches, |(request, _)| request.returned_event) {
        let (first, all) = (group[0].0, group.iter().map(|(request, nodes)| (request.client, *nodes)));
        steps.push(Step::of_request(run, first, Fact::Switched(first.id, all.collect())));
    }
    // During a pause of the cluster, every client's writes pause.
    let is_own = |pause: &Pause| {
        let overlaps = |other: &Pause| {
            other.scope == Scope::Cluster && (pause.from..pause.from + pause.length).contains(&other.from)
        };
        matches!(pause.scope, Scope::Client(_)) && !pauses.iter().any(overlaps)
    };
    steps.extend(resumed(&is_own));
    let mut lost: Vec<_> = run.account.damage.all_lost().filter(|(at, _)| *at >= start).copied().collect();
    lost.put_in_order_by_key(|(at, _)| *at);
    for group in phases.group(&lost, |(at, one)| one.event.max(EventId(run.first_event_from(*at) as u32))) {
        steps.push(Step::of_losses(run, group.iter().map(|(_, one)| *one).collect()));
    }
    steps
}

/// A client's first success at another node than before the incident, and both nodes.
fn switch(run: &Run, client: ClientId, start: Time) -> Option<(&Operation, [NodeId; 2])> {
    let setup = run.session.setup().clients.get(client.index())?;
    if setup.failover == Failover::Off || setup.caches_map || setup.home == Home::RoundRobin {
        return None;
    }
    let (all, later) = (&run.session.cluster().history().operations, run.operations_from(start));
    let node = |one: &Operation| one.node.filter(|_| one.client == client);
    let old = all[..all.len() - later.len()].iter().rev().take(LOOK_BACK).find_map(node)?;
    let own = later.iter().filter(|one| one.client == client);
    let is_elsewhere = |one: &&Operation| one.outcome.is_success() && one.node.is_some_and(|new| new != old);
    // Writes may go straight to the leader, so it only counts while a request at the old node has had no success.
    let follows_failure = |one: &&Operation| {
        let mut earlier = own.clone().take_while(|other| other.id < one.id);
        earlier.any(|other| {
            other.node == Some(old)
                && !(other.outcome.is_success() && other.returned_event < one.returned_event)
        })
    };
    let first = own.clone().filter(is_elsewhere).find(follows_failure)?;
    let rivals = own
        .clone()
        .take_while(|one| one.invoked_event < first.returned_event)
        .filter(is_elsewhere)
        .filter(follows_failure);
    let request = rivals.min_by_key(|one| one.returned_event)?;
    Some((request, [old, request.node?]))
}
