//! Looks up the faults that were active during an operation, the leader at a given time, and where a write was first applied.

use netsplit_protocols::profile::Coordinator;
use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::describe::fault_spans::{self, FaultSpan, cut_during, fault_spans};
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Endpoint, EventId, NodeId, OpId, SiteId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::fault::{Fault, FaultKind, Place};
use super::texts;
use crate::describe::Names;
use crate::state::run::Run;

/// The faults that were in force at some moment of a period.
pub(crate) struct Faults<'a> {
    pub(super) run: &'a Run,
    from: Time,
    to: Time,
    bands: Vec<FaultSpan>,
}

impl<'a> Faults<'a> {
    pub(crate) fn during(run: &'a Run, from: Time, to: Time) -> Self {
        let mut bands = fault_spans(&run.session.played_scenario());
        bands.retain(|band| band.from <= to && band.to > from);
        // No step ends the faults of a node that has left.
        let has_left = |band: &FaultSpan| match band.endpoint {
            Some(node) => !run.is_present(node),
            None => {
                band.fault == fault_spans::Fault::Cut
                    && band.to == Time::MAX
                    && run.cut_links().next().is_none()
            }
        };
        bands.retain(|band| run.absent.is_empty() || to < run.session.now() || !has_left(band));
        Self { run, from, to, bands }
    }

    /// The fault that stops messages between two endpoints: one of them is down or paused, or their link is cut.
    pub(crate) fn between(&self, a: Endpoint, b: Endpoint) -> Option<Fault> {
        self.stopped(a).or_else(|| self.stopped(b)).or_else(|| self.cut(a, b))
    }

    /// The latest crash or pause of a node.
    pub(crate) fn stopped(&self, node: Endpoint) -> Option<Fault> {
        let stops = [fault_spans::Fault::Down, fault_spans::Fault::Paused];
        let own = self.bands.iter().filter(|band| stops.contains(&band.fault) && band.endpoint == Some(node));
        own.max_by_key(|band| band.from).map(|band| self.of_band(band))
    }

    /// When the first of these faults began.
    pub(crate) fn start(&self) -> Option<Time> {
        self.bands.iter().map(|band| band.from).min()
    }

    /// The latest fault that slows a node down.
    pub(crate) fn slowness(&self, node: Endpoint) -> Option<Fault> {
        let slows = [fault_spans::Fault::Slow, fault_spans::Fault::SlowDisk];
        let own = self.bands.iter().rfind(|band| slows.contains(&band.fault) && band.endpoint == Some(node));
        own.map(|band| self.of_band(band))
    }

    pub(crate) fn message_loss(&self) -> Option<Fault> {
        self.bands.iter().rfind(|band| band.fault == fault_spans::Fault::Loss).map(|band| self.of_band(band))
    }

    pub(crate) fn pauses_and_degradations(&self) -> impl Iterator<Item = Fault> {
        let others = [fault_spans::Fault::Cut, fault_spans::Fault::Down];
        self.bands.iter().filter(move |band| !others.contains(&band.fault)).map(|band| self.of_band(band))
    }

    fn of_band(&self, band: &FaultSpan) -> Fault {
        let kind = match (band.fault, band.endpoint.and_then(Endpoint::node)) {
            (fault_spans::Fault::Clock, Some(node)) => {
                FaultKind::Clock(node, self.to.min(Time(band.to.0.saturating_sub(1))))
            }
            (condition, _) => FaultKind::Of(condition, band.endpoint),
        };
        Fault { from: band.from, to: band.to, kind, place: band.endpoint.map(|node| [node; 2]) }
    }

    pub(crate) fn cut(&self, a: Endpoint, b: Endpoint) -> Option<Fault> {
        let (run, played) = (self.run, self.run.session.played_scenario());
        let (step, until) = cut_during(&played, [a, b], self.from, self.to)?;
        let (step, link) = (&played.script[step], [a.min(b), a.max(b)]);
        let kind = match step.action {
            StepAction::Do(Action::CutOneWay(from, to)) if run.carries(to, from) => {
                FaultKind::OneWay([from, to])
            }
            StepAction::Do(Action::Isolate(endpoint)) => FaultKind::Isolated(run.as_place(endpoint)),
            StepAction::Do(Action::Site(site, _)) => FaultKind::Isolated(Place::Site(site)),
            StepAction::Do(Action::Partition(ref groups)) => self.partition(step, groups, link),
            _ => FaultKind::Link(link.map(|end| run.as_place(end))),
        };
        Some(Fault { from: step.at, to: until, kind, place: Some([a, b]) })
    }

    /// A partition, as the fault of one of the links that it cuts.
    fn partition(&self, step: &Step, groups: &[Vec<Endpoint>], link: [Endpoint; 2]) -> FaultKind {
        if self.run.spans_sites(groups)
            && link.iter().all(|end| groups.iter().any(|group| group.contains(end)))
        {
            return match groups {
                [one, other] => FaultKind::Separated([one.clone(), other.clone()]),
                _ => FaultKind::Split(groups.len()),
            };
        }
        // A click on the link between two sites separates all of their nodes and clients.
        let placed = self.run.placed_before(step);
        let is_together = |site: &SiteId| {
            let members = placed.members(*site);
            groups.iter().any(|group| members.iter().all(|member| group.contains(member)))
        };
        // The link between two sites has the same name for all of their nodes and clients.
        FaultKind::Link(
            match link.map(|end| {
                placed.site_of(end).filter(is_together).map_or(self.run.as_place(end), Place::Site)
            }) {
                [Place::Site(one), Place::Site(other)] if one.index() > other.index() => {
                    [Place::Site(other), Place::Site(one)]
                }
                ends => ends,
            },
        )
    }
}

impl Run {
    pub(crate) fn operation(&self, op: OpId) -> Option<&Operation> {
        self.session.cluster().history().operations.get(op.index())
    }

    pub(crate) fn time_of(&self, event: EventId) -> Time {
        let mut events = self.session.cluster().trace().numbered(event.index());
        events.next().map_or(self.session.now(), |(_, event)| event.at)
    }

    /// A site's only node goes by the site's name, as it does on the map.
    pub(crate) fn place_name(&self, endpoint: Endpoint) -> &str {
        self.names.place(self.placed(), endpoint)
    }

    /// The names of all endpoints as [`Self::place_name`] gives them.
    pub(crate) fn map_names(&self) -> Names {
        self.at_playhead().map_names()
    }

    pub(super) fn whole_site(&self, nodes: &[NodeId]) -> Option<SiteId> {
        self.at_playhead().whole_site(nodes)
    }

    /// See [`Moment::names`](crate::state::run::moment::Moment::names).
    pub(crate) fn place_names(&self, nodes: &[NodeId]) -> String {
        self.at_playhead().names(nodes)
    }

    /// Whether a partition is more than the cut of the link between two sites.
    pub(crate) fn spans_sites(&self, groups: &[Vec<Endpoint>]) -> bool {
        let mut sites: Vec<SiteId> =
            groups.iter().flatten().filter_map(|end| self.site_of(end.node()?.into())).collect();
        sites.put_in_order();
        sites.dedup();
        sites.len() > 2
    }

    /// One side of a partition, by its nodes if it has any.
    pub(crate) fn side_name(&self, group: &[Endpoint]) -> String {
        let mut present = group.to_vec();
        present.retain(|end| self.is_present(*end));
        let nodes = present.iter().filter(|end| end.node().is_some()).count();
        match self.placed().whole_sites(&present).as_deref() {
            Some(&[one, other]) if nodes > 2 => texts::both(self.names.site(one), self.names.site(other)),
            _ => self.endpoint_names(if present.is_empty() { group } else { &present }),
        }
    }

    /// The verb for nodes that have lost contact with others: `can’t hear from` if only the way back is cut, and
    /// otherwise `can’t reach`.
    pub(crate) fn lost_contact(&self, nodes: &[NodeId], others: &[NodeId]) -> &'static str {
        let is_deaf =
            |node: Endpoint, other: Endpoint| self.carries(node, other) && !self.carries(other, node);
        let are_deaf =
            nodes.iter().all(|node| others.iter().all(|other| is_deaf((*node).into(), (*other).into())));
        if are_deaf && !nodes.is_empty() && !others.is_empty() { texts::CANT_HEAR } else { texts::CANT_REACH }
    }

    /// Such as `n1 and n2 are down`.
    pub(crate) fn are_down(&self, nodes: &[NodeId]) -> String {
        let is_plural = nodes.len() > 1 && self.whole_site(nodes).is_none();
        if is_plural {
            texts::are_down(self.place_names(nodes))
        } else {
            texts::is_down(self.place_names(nodes))
        }
    }

    /// The time of the last step of some kind that the script has taken, or zero.
    pub(crate) fn last_step(&self, is_wanted: &dyn Fn(&StepAction) -> bool) -> Time {
        let mut steps = self.session.scenario().script.iter();
        let last = steps.rfind(|step| step.at <= self.session.now() && is_wanted(&step.action));
        last.map_or(Time::ZERO, |step| step.at)
    }

    /// When the script last did something other than send a request.
    pub(crate) fn last_change(&self) -> Time {
        self.last_step(&|action| !matches!(action, StepAction::Do(Action::Operate(..) | Action::Ask(..))))
    }

    /// Whether one primary orders all writes.
    pub(crate) fn has_primary(&self) -> bool {
        self.session.profile().coordinator == Coordinator::Primary && !self.session.is_sharded()
    }

    /// The protocol's name for the node that orders writes. `None` if it has no such node, or one for each shard.
    pub(crate) fn leader_word(&self) -> Option<&'static str> {
        match self.session.profile().coordinator {
            _ if self.session.is_sharded() => None,
            Coordinator::ElectedLeader => Some(texts::LEADER),
            Coordinator::Primary => Some(texts::PRIMARY),
            Coordinator::OnlyReplica => Some(texts::ONLY_REPLICA),
            Coordinator::AnyReplica
            | Coordinator::KeyOwner
            | Coordinator::Client
            | Coordinator::Head
            | Coordinator::LockHolder => None,
        }
    }

    /// Whether the protocol elects a leader, for the cluster or for each shard.
    pub(crate) fn elects_leaders(&self) -> bool {
        self.session.profile().coordinator == Coordinator::ElectedLeader
    }

    /// The protocol's name for a node that orders writes, with or without shards.
    pub(crate) fn role_word(&self) -> &'static str {
        self.leader_word().or(self.shard_leader_word()).unwrap_or(texts::PRIMARY)
    }

    /// Each time a node became the leader or primary, the latest first.
    pub(crate) fn takeovers(&self) -> Vec<(Time, NodeId)> {
        let notes = &self.session.about().notes;
        let elected = self.session.profile().election_notes.map(|[_, end]| end);
        let took_over = notes.iter().position(|note| Some(note.name) == elected);
        let events = self.markers.latest(self.session.cluster().trace());
        let takeovers = events.filter_map(|(_, event)| match event.kind {
            EventKind::Noted { node, note } if Some(note.into()) == took_over => Some((event.at, node)),
            _ => None,
        });
        takeovers.collect()
    }

    /// The last node to take over by this time. A cluster that elects its leader starts without one.
    pub(crate) fn leader_at(&self, at: Time) -> Option<NodeId> {
        self.leader_word()?;
        let first = (self.session.profile().coordinator != Coordinator::ElectedLeader).then_some(NodeId(0));
        self.takeovers().iter().find(|(since, _)| *since <= at).map(|(_, node)| *node).or(first)
    }

    /// Whether a node had stepped down by this time, and hadn't taken over again.
    pub(crate) fn has_stepped_down(&self, node: NodeId, at: Time) -> bool {
        let events = self.markers.latest(self.session.cluster().trace()).filter(|(_, event)| event.at <= at);
        let mut roles = events.filter_map(|(_, event)| match event.kind {
            EventKind::Noted { node: own, note } if own == node => self.roles.note(note),
            _ => None,
        });
        roles.find(|role| matches!(role, NoteRole::TookOver | NoteRole::SteppedDown))
            == Some(NoteRole::SteppedDown)
    }

    pub(crate) fn is_before_first_leader(&self, at: Time) -> bool {
        self.leader_word().is_some() && self.leader_at(at).is_none()
    }

    /// When and where a write was applied, in order, until a moment.
    pub(crate) fn applied(&self, write: &Operation, until: Time) -> impl Iterator<Item = (Time, NodeId)> {
        let events = self.session.cluster().trace().since(write.invoked_event.index()).iter();
        events.take_while(move |event| event.at <= until).filter_map(|event| match event.kind {
            EventKind::Visible { node, op, .. } if op == write.id => Some((event.at, node)),
            _ => None,
        })
    }

    /// When and where an acknowledged write took effect: on the primary that accepted it, or else on the first replica.
    pub(crate) fn origin(&self, write: &Operation) -> Option<(Time, NodeId)> {
        let acknowledged = write.returned?;
        // A primary that waits for its backups applies a write after they do.
        let primary = write.version.filter(|_| self.has_primary()).map(|version| version.node);
        let first = self
            .applied(write, acknowledged)
            .find(|(_, node)| primary.is_none_or(|primary| primary == *node));
        first.or(primary.or(write.node).map(|node| (acknowledged, node)))
    }
}
