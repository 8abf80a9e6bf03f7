//! Measures how long writes paused: from a fault until a write that was sent after it is acknowledged.
//!
//! A pause depends only on what was known at its end, so playing on never changes it.

use netsplit_scenario::metrics::meters::{DEADLINE, is_served};
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, Endpoint, EventId, Key, NodeId};
use netsplit_sim::observe::service::RecordedSurvey;
use netsplit_sim::time::{Span, Time};

use super::incident::{ChangeKind, Incident, STEADY};
use crate::state::run::Run;
use crate::state::run::causes::faults::Faults;
use crate::state::run::large_cluster::longest_delay;

/// Whose writes paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// Only without shards.
    Cluster,
    Client(ClientId),
    /// With its first key.
    Shard(Key),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pause {
    pub(crate) scope: Scope,
    pub(crate) from: Time,
    /// Up to the playhead, if it hasn't ended.
    pub(crate) length: Span,
    /// The acknowledgement that ended it, and the time from which requests were no longer held up.
    pub(crate) end: Option<(EventId, Time)>,
}

impl Pause {
    /// A key of the shard whose writes paused.
    pub(crate) fn shard(&self) -> Option<Key> {
        if let Scope::Shard(key) = self.scope { Some(key) } else { None }
    }
}

/// Empty without a workload, because a pause would then measure when the user happened to write.
pub(super) fn find(run: &Run, incident: &Incident) -> Vec<Pause> {
    let Some(start) = incident.start().filter(|_| run.axis_span.is_some()) else { return Vec::new() };
    let earlier = writes_from(run, Time(start.0.saturating_sub(run.scaled(STEADY).0)))
        .take_while(|one| one.invoked < start);
    let usual = earlier
        .clone()
        .filter_map(|one| Some(acknowledged(one).filter(|at| *at <= start)?.since(one.invoked)));
    let (sum, count) = usual.fold((0, 0), |(sum, count), took| (sum + took.0, count + 1));
    // A detour around the fault can take several times as long, and is no pause.
    let detour = longest_delay(&run.session, &run.frame) * 6;
    let limit = (3 * sum).checked_div(count).map_or(DEADLINE, Span).max(detour).min(DEADLINE);
    let writes = Writes {
        run,
        incident,
        limit,
        writers: earlier.map(|one| one.client).collect(),
        takeovers: run.takeovers(),
    };
    let mut pauses = Vec::new();
    // Keys may move later, and that mustn't change a pause that has ended.
    let surveys = &run.session.cluster().activity().surveys;
    let survey = surveys.get(surveys.partition_point(|survey| survey.at < start).saturating_sub(1));
    match survey.map(|survey| &survey.map).filter(|_| run.session.is_sharded()) {
        Some(map) => {
            for (index, shard) in map.shards.iter().enumerate() {
                let Some(first) = map.owners.iter().position(|owner| usize::from(*owner) == index) else {
                    continue;
                };
                let includes = |write: &Operation| map.owner_index(write.call.key()) == Some(index);
                let (key, mut own) = (Key(first as u32), Vec::new());
                writes.add_pauses(
                    Scope::Shard(key),
                    &includes,
                    &|node| shard.members.contains(&node),
                    &mut own,
                );
                pauses.extend(own.into_iter().filter(|pause| was_hit(run, key, &shard.members, pause)));
            }
        }
        None => writes.add_pauses(Scope::Cluster, &|_| true, &|_| true, &mut pauses),
    }
    for client in &run.frame.clients {
        writes.add_pauses(
            Scope::Client(client.id),
            &|write| write.client == client.id,
            &|_| false,
            &mut pauses,
        );
    }
    // A client that has left will never write again.
    pauses.retain(|pause| {
        pause.end.is_some() || !matches!(pause.scope, Scope::Client(id) if !run.is_present(id.into()))
    });
    pauses
}

/// Whether a fault affected a shard itself during a pause. Otherwise its clients were only held up at other nodes.
fn was_hit(run: &Run, key: Key, members: &[NodeId], pause: &Pause) -> bool {
    let end = pause.from + pause.length;
    // The shards' timeline won't do, because a key that moves later takes on the past of its new shard.
    let surveys = &run.session.cluster().activity().surveys;
    let [first, last] = [pause.from, end].map(|at| surveys.partition_point(|survey| survey.at <= at));
    let is_impaired = |survey: &RecordedSurvey| {
        let Some(place) = survey.map.owner_index(key) else { return false };
        let (members, reach) = (&survey.map.shards[place].members, &survey.reach);
        let is_reached = |node: &NodeId| {
            reach.clients.iter().any(|one| one.to.contains(*node) && one.from.contains(*node))
        };
        members.iter().any(|one| members.iter().any(|other| !reach.connects(*one, *other)))
            || survey.shards[place].executors.iter().all(|[_, writer]| writer.is_none())
            || !members.iter().any(is_reached)
    };
    let is_member = |[node, _]: [Endpoint; 2]| node.node().is_some_and(|node| members.contains(&node));
    surveys[first.saturating_sub(1)..last].iter().any(is_impaired)
        || Faults::during(run, pause.from, end)
            .pauses_and_degradations()
            .any(|fault| fault.place.is_none_or(is_member))
}

impl Run {
    /// The pauses of the incidents from `since` on.
    pub(crate) fn pauses_since(&self, since: Time) -> Vec<Pause> {
        let Some((latest, earlier)) = self.story_incidents(since).split_last() else { return Vec::new() };
        let mut pauses: Vec<Pause> = earlier.iter().flat_map(|incident| find(self, incident)).collect();
        // A pause that lasts into the latest incident is one of its own too.
        pauses.retain(|pause| pause.end.is_some() && Some(pause.from + pause.length) <= latest.start());
        pauses.extend(&self.account.pauses);
        pauses
    }
}

fn writes_from(run: &Run, from: Time) -> impl Iterator<Item = &Operation> + Clone {
    run.operations_from(from).iter().filter(|one| one.call.kind() != CallKind::Read)
}

fn acknowledged(write: &Operation) -> Option<Time> {
    write.returned.filter(|_| is_served(write.outcome))
}

struct Writes<'a> {
    run: &'a Run,
    incident: &'a Incident,
    /// A write that takes longer counts as delayed.
    limit: Span,
    /// The client of each write just before the incident.
    writers: Vec<ClientId>,
    takeovers: Vec<(Time, NodeId)>,
}

impl Writes<'_> {
    /// `may_lead` says whether a node's takeover concerns these writes.
    fn add_pauses(
        &self,
        scope: Scope,
        includes: &dyn Fn(&Operation) -> bool,
        may_lead: &dyn Fn(NodeId) -> bool,
        pauses: &mut Vec<Pause>,
    ) {
        let mut resumed = Time::ZERO;
        for from in self.incident.times_of(ChangeKind::Fault) {
            // It happened during the pause before.
            if from < resumed {
                continue;
            }
            let (mut sent, mut last) = (Vec::new(), None::<&Operation>);
            for write in writes_from(self.run, from + Span(1)) {
                if last.is_some_and(|last| write.invoked_event > last.returned_event) {
                    break;
                } else if includes(write) {
                    sent.push(write);
                    let is_sooner = acknowledged(write).is_some()
                        && last.is_none_or(|last| write.returned_event < last.returned_event);
                    last = is_sooner.then_some(write).or(last);
                }
            }
            let (Some(first), until) =
                (sent.first(), last.and_then(acknowledged).unwrap_or(self.run.session.now()))
            else {
                return;
            };
            let is_delayed = |write: &Operation| until.since(write.invoked) > self.limit;
            let has_failed =
                |write: &Operation| !is_served(write.outcome) && write.returned.is_some_and(|at| at <= until);
            // One client's failures are no pause of the cluster, even if the others happened to send nothing meanwhile.
            let is_general = matches!(scope, Scope::Client(_))
                || self
                    .writers
                    .iter()
                    .chain(sent.iter().map(|one| &one.client))
                    .all(|client| *client == first.client)
                || sent.iter().any(|one| one.client != first.client && (is_delayed(one) || has_failed(one)))
                || self
                    .takeovers
                    .iter()
                    .any(|(at, node)| (first.invoked..=until).contains(at) && may_lead(*node));
            if is_general && is_delayed(first) {
                let end = last
                    .map(|last| (last.returned_event, if is_delayed(last) { until } else { last.invoked }));
                pauses.push(Pause { scope, from, length: until.since(from), end });
            }
            let Some(last) = last else { return };
            resumed = last.invoked;
        }
    }
}
