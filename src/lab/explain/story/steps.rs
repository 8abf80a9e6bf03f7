//! Collects the steps of an incident.
//!
//! A step is placed where its event became known, and a repeat only joins the first such step since the last change. So playing
//! on only appends steps.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, EventId, Key, NodeId};
use netsplit_sim::observe::basis::Basis;
use netsplit_sim::setup::{Failover, Home};
use netsplit_sim::time::Time;

use super::record::Record;
use crate::explain::finding::campaigns::Outcome;
use crate::explain::finding::step::{Fact, Step, Switch};
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::account::pauses::{Pause, Scope};

/// The steps of the record's incidents, with `of_key`, those of a watched key. Of two about one event, the first says more.
pub(super) fn list(run: &Run, record: &Record, of_key: Vec<Step>) -> Vec<Step> {
    let changes = run.story_incidents(record.start).iter().flat_map(|incident| &incident.changes);
    let mut changes: Vec<Step> = changes
        .filter_map(|(change, kind)| Step::of_change(run, *change, *kind == ChangeKind::Fault))
        .collect();
    let phases = Phases(changes.iter().filter_map(|step| step.event).collect());
    let of_nodes = of_nodes(run, record, &phases);
    changes.retain(|change| {
        !of_nodes.iter().any(|step| matches!(step.fact, Fact::Promoted(_)) && step.covers(change))
    });
    [changes, of_key, of_nodes, of_clients(run, record.start, &phases)].concat()
}

/// The events that divide an incident into phases, in order.
struct Phases(Vec<EventId>);

impl Phases {
    /// Groups items that are in the order of their events. Each group is from one phase, and becomes one step.
    fn group<'a, T>(&self, items: &'a [T], event: impl Fn(&T) -> EventId) -> impl Iterator<Item = &'a [T]> {
        let phase = move |item: &T| self.0.partition_point(|start| *start <= event(item));
        items.chunk_by(move |a, b| phase(a) == phase(b))
    }

    /// The same, but the items of a group also have equal reasons.
    fn group_by_reason<T: Copy, R: PartialEq>(
        &self,
        items: &[T],
        event: impl Fn(&T) -> EventId,
        reason: impl Fn(&T) -> R,
    ) -> Vec<Vec<T>> {
        let mut groups: Vec<(R, Vec<T>)> = Vec::new();
        for phase in self.group(items, event) {
            let first = groups.len();
            for item in phase {
                let own = reason(item);
                match groups[first..].iter_mut().find(|(known, _)| *known == own) {
                    Some((_, group)) => group.push(*item),
                    None => groups.push((own, vec![*item])),
                }
            }
        }
        groups.into_iter().map(|(_, group)| group).collect()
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
        // Each leader steps down for a reason of its own.
        let own =
            |step: &&Step| step.node().filter(|_| matches!(step.fact, Fact::Noted(NoteRole::SteppedDown, _)));
        for group in phases.group_by_reason(&all, |step| step.event.unwrap_or(EventId::NONE), own) {
            let mut nodes: Vec<NodeId> = group.iter().filter_map(|step| step.node()).collect();
            nodes.put_in_order();
            nodes.dedup();
            let fact = match group[0].fact {
                Fact::Noted(role, _) => Fact::Noted(role, nodes),
                Fact::TookOver(_) => Fact::TookOverShards(
                    nodes,
                    group.iter().filter_map(|step| shard_of(run, step.event?)).collect(),
                ),
                // The other nodes time out or catch up later, so the step isn't about them.
                ref fact => fact.clone(),
            };
            steps.push(Step { fact, ..group[0].clone() });
        }
    };
    for outcome in [Outcome::Lost, Outcome::Split] {
        add(&terms, &|step| matches!(&step.fact, Fact::FailedRound(round) if round.outcome == outcome));
    }
    add(&terms, &|step| matches!(step.fact, Fact::TimedOut { .. }));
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

/// The first key of the shard that a note is about.
fn shard_of(run: &Run, note: EventId) -> Option<Key> {
    run.session
        .cluster()
        .bases(note)
        .find_map(|basis| if let Basis::Shard(key) = basis { Some(key) } else { None })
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
    let reason = |(_, one): &(&Operation, Switch)| (one.old, one.failed.is_some());
    for group in phases.group_by_reason(&switches, |(request, _)| request.returned_event, reason) {
        let (first, all) = (group[0].0, group.iter().map(|(_, switch)| *switch));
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
    let known = |(at, one): &(Time, LostWrite)| one.event.max(EventId(run.first_event_from(*at) as u32));
    for group in phases.group_by_reason(&lost, known, |(_, one)| run.loss_reason(one)) {
        steps.push(Step::of_losses(run, group.iter().map(|(_, one)| *one).collect()));
    }
    steps
}

/// A client's first success at another node, after it has left one in this incident.
fn switch(run: &Run, client: ClientId, start: Time) -> Option<(&Operation, Switch)> {
    let setup = run.session.setup().clients.get(client.index())?;
    // The last two change their node without any failure.
    if setup.failover == Failover::Off || setup.caches_map || setup.home == Home::RoundRobin {
        return None;
    }
    // Reads and writes can go to different nodes.
    let (mut left, mut first) = ([None; 2], None::<(&Operation, Switch)>);
    for request in run.operations_from(start).iter().filter(|one| one.client == client) {
        let earliest = first.map_or(EventId::NONE, |(first, _)| first.returned_event);
        if first.is_some() && request.invoked_event > earliest {
            break;
        }
        let left = &mut left[usize::from(request.call.kind() == CallKind::Read)];
        *left = left.or_else(|| {
            let mut bases = run.session.cluster().bases(request.invoked_event);
            bases.find_map(|basis| {
                if let Basis::LeftNode { node, failed } = basis { Some((node, failed)) } else { None }
            })
        });
        if let Some(((old, failed), new)) = left.zip(request.node)
            && new != old
            && request.outcome.is_success()
            && (first.is_none() || request.returned_event < earliest)
        {
            first = Some((request, Switch { client, old, new, failed }));
        }
    }
    first
}
