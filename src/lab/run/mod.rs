//! An open run: its session, what is on the screen, and the state of each view. A comparison has two.

pub mod causes;
pub(crate) mod key_owners;
pub mod large_cluster;
pub mod markers;
pub mod partition;
pub(crate) mod projection;
pub(crate) mod replication_modes;
pub mod selection;
pub mod value_colours;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use netsplit_protocols::partitioning;
use netsplit_scenario::claims::measure::is_visible_to;
use netsplit_scenario::describe::fault_spans::{FaultSpan, StepMarker, fault_spans};
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_sim::frame::{Frame, LinkFrame, Status};
use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, EventId, Key, MessageId, NodeId, OpId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use crate::charts::measure::Charts;
use crate::describe::{self, Names};
use crate::geometry::{Point, Size, View};
use crate::map::health::Health;
use crate::map::input::state::{Attention, Dropped, Hold};
use crate::map::layout::plates::Layout;
use crate::results::meters::Meters;
use crate::run::large_cluster::{IN_FULL, is_crowd, links_of};
use crate::run::partition::Sides;
use crate::run::selection::{Selected, Target};
use crate::run::value_colours::{HUES, Versions, held_writes};
use crate::setup::controls::Entry;
use crate::sharding::{PendingChange, Pointed, SplitDrag};
use crate::texts::runs as texts;
use crate::views::code::Code;
use crate::views::events::{self, Happened};
use crate::views::operations::Operations;
use crate::views::replicas::Data;
use crate::views::spacetime::SpaceTime;
use markers::Moments;

/// The stage of a run, and what a person does there.
pub struct Ground {
    pub size: Size,
    pub view: View,
    /// Whether the view is the one that shows everything. Then it fits again when the stage changes its size.
    pub fitted: bool,
    pub(crate) hold: Hold,
    pub(crate) dropped: Option<Dropped>,
    pub attention: Attention,
    pub menu: Option<Target>,
    /// Whether the run goes on when the menu closes.
    pub resumes: bool,
    /// The site that fills the stage, in place of the map.
    pub inside: Option<SiteId>,
    /// As it was made last: every message on its way asks for it.
    pub(crate) layout: RefCell<Option<Rc<Layout>>>,
    pub(crate) detail: Cell<Option<crate::run::large_cluster::Chosen>>,
}

#[derive(Default)]
pub struct Splitting {
    pub was_split: bool,
    pub shift: Option<SplitDrag>,
    pub asked: Option<PendingChange>,
    pub owners: Option<crate::run::key_owners::Owners>,
}

#[derive(Default)]
pub struct Views {
    pub spacetime: SpaceTime,
    pub operations: Operations,
    pub happened: Happened,
    pub data: Data,
    pub code: Code,
    pub charts: Charts,
}

pub struct Run {
    pub session: Session,
    pub frame: Frame,
    pub names: Names,
    pub versions: Versions,
    pub(crate) sides: Sides,
    pub(crate) health: Health,
    /// When a node's log was seen to part from the leader's, and at which entry.
    pub(crate) parted: Option<(Time, NodeId, u64)>,
    /// Events that are marked on the time bar.
    pub moments: Moments,
    pub meters: Meters,
    /// The node whose inside is shown; `None`: the whole cluster.
    pub inspected: Option<NodeId>,
    pub pointed_write: Option<OpId>,
    /// A slider that is being dragged: its name, its value, and when it last took effect.
    pub draft: Option<(String, Entry, f64)>,
    /// The client that the workload controls are for; `None`: all.
    pub workload_of: Option<ClientId>,
    pub selected: Option<Selected>,
    pub ground: Ground,
    pub split: Splitting,
    pub views: Views,
}

fn draws_all_links(scenario: &Scenario) -> bool {
    !is_crowd(scenario.nodes.len()) && scenario.sites.is_empty()
}

impl Run {
    /// A new run, on a stage of this size.
    pub fn new(scenario: Scenario, size: Size) -> Result<Self, Vec<Problem>> {
        Session::new(scenario).map(|session| Self::of(session, size))
    }

    pub(crate) fn of(session: Session, size: Size) -> Self {
        Self {
            names: Names::of(session.scenario()),
            frame: Frame { all_links: draws_all_links(session.scenario()), ..Frame::default() },
            meters: Meters::new(session.scenario()),
            session: session.with_thinning(),
            versions: Versions::default(),
            sides: Sides::default(),
            health: Health::default(),
            parted: None,
            moments: Moments::default(),
            inspected: None,
            pointed_write: None,
            draft: None,
            workload_of: None,
            selected: None,
            ground: Ground {
                size,
                view: View::default(),
                fitted: true,
                hold: Hold::Nothing,
                dropped: None,
                attention: Attention::default(),
                menu: None,
                resumes: false,
                inside: None,
                layout: RefCell::default(),
                detail: Cell::default(),
            },
            split: Splitting::default(),
            views: Views::default(),
        }
    }

    /// A new run that is shown like this one.
    pub fn beside(&self, scenario: Scenario) -> Result<Self, Vec<Problem>> {
        Session::new(scenario).map(|session| self.take_up(session))
    }

    /// A run that goes on, shown like this one.
    pub fn take_up(&self, session: Session) -> Self {
        let mut run = Self::of(session, self.ground.size);
        (run.ground.view, run.ground.fitted) = (self.ground.view, self.ground.fitted);
        run.split.was_split = self.split.was_split;
        run
    }

    pub(crate) fn take_in(&mut self, watched: Key) {
        self.frame.all_links = draws_all_links(self.session.scenario());
        self.session.frame(&mut self.frame);
        self.put_on_the_map();
        self.follow_owners();
        self.sides = Sides::of(&self.frame);
        let machine = self.session.cluster();
        let cast = self.cast();
        self.versions.follow(machine.history(), &cast);
        // People keep their colours.
        if cast.is_empty() {
            let shown = held_writes(&self.frame, watched);
            self.versions.tell_apart(&shown);
        }
        let machine = self.session.cluster();
        self.moments.follow(machine.trace());
        self.meters.follow(&self.session);
        self.views.spacetime.index.saw(machine.trace().len());
        self.views.happened.saw(machine.trace());
        self.views.operations.saw(machine.history());
        if self.ground.attention.hovered.is_some_and(|message| !self.is_under_way(message)) {
            self.ground.attention.hovered = None;
        }
        let attention = &mut self.ground.attention;
        attention.endpoint_stop = attention.endpoint_stop.or_else(|| Some(NodeId(0).into()));
        attention.link_stop =
            attention.link_stop.or_else(|| self.frame.links.first().map(|link| (link.a, link.b)));
    }

    /// The run has another past, so everything that was derived from it is dropped.
    pub(crate) fn forget_past(&mut self) {
        self.versions = Versions::default();
        (self.health, self.ground.dropped) = (Health::default(), None);
        self.moments = Moments::default();
        self.meters.rescale(self.session.scenario());
        self.views.happened.forget();
        self.views.code.shown = None;
        self.views.spacetime.forget();
        self.views.operations.forget();
        self.pointed_write = None;
        (self.split.shift, self.split.asked, self.split.owners) = (None, None, None);
        self.names = Names::of(self.session.scenario());
        self.parted = None;
        self.ground.layout.take();
        self.ground.detail.take();
        let sites = self.names.sites.len();
        self.ground.inside = self.ground.inside.filter(|site| site.index() < sites);
        let (nodes, clients) = (self.names.nodes.len(), self.names.clients.len());
        let exists = |endpoint: Endpoint| match endpoint.kind() {
            EndpointKind::Node(node) => node.index() < nodes,
            EndpointKind::Client(client) => client.index() < clients,
        };
        let attention = &mut self.ground.attention;
        attention.hovered = None;
        attention.pointed = Pointed::default();
        attention.endpoint_stop = attention.endpoint_stop.filter(|endpoint| exists(*endpoint));
        attention.link_stop = attention.link_stop.filter(|(a, b)| exists(*a) && exists(*b));
        if attention.moving.is_some_and(|(endpoint, _)| !exists(endpoint)) {
            attention.moving = None;
            attention.grabbed = false;
            self.ground.hold = Hold::Nothing;
        }
        let is_gone = |target: &Target| match target {
            Target::Endpoint(endpoint) => !exists(*endpoint),
            Target::Site(site) => site.index() >= sites,
            Target::Link(a, b) => !exists(*a) || !exists(*b),
            // The replay may still reach this message.
            Target::Message(_) => false,
        };
        self.ground.menu = self.ground.menu.filter(|target| !is_gone(target));
        // Events, operations and messages have other numbers now.
        self.selected = self.selected.filter(|selected| match selected {
            Selected::Target(Target::Message(_)) => false,
            Selected::Target(target) => !is_gone(target),
            _ => false,
        });
        self.workload_of = self.workload_of.filter(|client| client.index() < clients);
    }

    /// The protocols that this cluster can run: not every one can be sharded.
    pub fn protocols(&self) -> impl Iterator<Item = &'static netsplit_protocols::Entry> + use<> {
        let is_sharded = self.session.scenario().partitioning.is_some();
        netsplit_protocols::ALL.iter().filter(move |entry| !is_sharded || entry.sharded.is_some())
    }

    pub fn scheme(&self) -> Option<partitioning::About> {
        let chosen = self.session.scenario().partitioning.as_ref()?;
        partitioning::find(&chosen.scheme).map(|entry| (entry.about)())
    }

    /// What the protocol calls the time of one leader.
    pub fn term_word(&self) -> &'static str {
        let has_epochs = self.frame.nodes.first().is_some_and(|node| node.replica.is_epoch);
        if has_epochs { crate::texts::runs::EPOCH } else { crate::texts::runs::TERM }
    }

    pub fn term_words(&self, term: u64) -> String {
        format!("{} {term}", self.term_word())
    }

    /// What a view of messages says if it reaches back to `from`, and the record is thinned there.
    pub fn cleared(&self, from: Time) -> Option<String> {
        let until = self.session.thinned_until().filter(|until| from <= *until)?;
        Some(texts::messages_cleared(crate::units::playhead(until)))
    }

    pub(crate) fn is_under_way(&self, message: MessageId) -> bool {
        self.frame.flights.iter().any(|flight| flight.message == message)
    }

    pub fn place_of(&self, endpoint: Endpoint) -> Position {
        let place = match endpoint.kind() {
            EndpointKind::Node(node) => self.frame.nodes.get(node.index()).map(|node| node.position),
            EndpointKind::Client(client) => {
                self.frame.clients.get(client.index()).map(|client| client.position)
            }
        };
        place.unwrap_or_default()
    }

    /// Where an endpoint is shown: where it is dragged, or where it is.
    pub fn shown_at(&self, endpoint: Endpoint) -> Position {
        match self.ground.attention.moving {
            Some((moving, place)) if moving == endpoint => place,
            _ => self.place_of(endpoint),
        }
    }

    /// How long a link is shown to be: on a stage without sites as it is drawn, also while an end is dragged.
    pub fn km(&self, link: &LinkFrame) -> f64 {
        match self.site_of(link.a).zip(self.site_of(link.b)) {
            Some((a, b)) if a != b => self.site_shown_at(a).distance_km(self.site_shown_at(b)),
            _ if self.is_on_the_map() => link.distance_km,
            _ => self.shown_at(link.a).distance_km(self.shown_at(link.b)),
        }
    }

    /// Where an endpoint is drawn.
    pub fn point_of(&self, endpoint: Endpoint) -> Point {
        let is_moving = self.ground.attention.moving.is_some_and(|(moving, _)| moving == endpoint);
        match endpoint.client().filter(|client| self.is_on_stage(*client) && !is_moving) {
            Some(client) if self.is_theatre() && !self.has_sites() => self.stands(client),
            _ => self.lies(endpoint),
        }
    }

    /// Of the running nodes that believe that they lead, the one with the newest term.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        let leaders =
            self.frame.nodes.iter().filter(|node| node.replica.leads && node.status != Status::Down);
        leaders.rev().max_by_key(|node| node.replica.term).map(|node| node.id)
    }

    /// The side of a partition that an endpoint is on. Guided runs don't tint the sides.
    pub(crate) fn side_of(&self, endpoint: Endpoint) -> Option<u8> {
        let node = match endpoint.kind() {
            EndpointKind::Node(node) => node,
            EndpointKind::Client(client) => {
                let near =
                    self.site_of(endpoint).and_then(|site| self.session.scenario().nodes_at(site).next());
                near.unwrap_or(self.frame.clients.get(client.index())?.home)
            }
        };
        self.sides.of_node(node).filter(|_| !self.ground.attention.guided).map(|side| side % HUES)
    }

    pub fn selected_endpoint(&self) -> Option<Endpoint> {
        let Some(Selected::Target(Target::Endpoint(endpoint))) = self.selected else { return None };
        Some(endpoint)
    }

    /// The message whose menu is open, or that is under the pointer.
    pub fn pointed_message(&self) -> Option<MessageId> {
        match self.ground.menu {
            Some(Target::Message(message)) => Some(message),
            _ => self.ground.attention.hovered,
        }
    }

    /// Whether an event may be shown. Through the eyes of a node, only what that node notices.
    pub fn is_in_sight(&self, event: &Event) -> bool {
        self.ground.attention.eyes.is_none_or(|eyes| is_visible_to(event, eyes))
    }

    pub fn event_words(&self, id: EventId) -> String {
        events::event_words(id, &self.session, &self.names)
    }

    pub fn marks(&self) -> Vec<StepMarker> {
        self.of_script(Session::marks)
    }

    pub fn bands(&self) -> Vec<FaultSpan> {
        self.of_script(|session| fault_spans(session.scenario()))
    }

    /// Empty through the eyes of a node.
    fn of_script<T>(&self, read: fn(&Session) -> Vec<T>) -> Vec<T> {
        if self.ground.attention.eyes.is_some() { Vec::new() } else { read(&self.session) }
    }

    pub fn noted(&self) -> Vec<StepMarker> {
        let machine = self.session.cluster();
        let latest = self.moments.latest(machine.trace()).filter(|(_, event)| self.is_in_sight(event));
        let mark = |(id, event): (EventId, &Event)| StepMarker {
            at: event.at,
            text: match event.kind {
                // Without their sending, which would take too long to find for every mark.
                EventKind::Held { .. } => texts::MESSAGE_HELD.to_owned(),
                EventKind::Released { .. } => texts::MESSAGE_RELEASED.to_owned(),
                _ => describe::event(id, machine, self.session.about(), &self.names),
            },
        };
        latest.take(markers::NOTES).map(mark).collect()
    }

    /// Whether a person holds anything. A resting finger counts, because it may be about to open a menu.
    pub fn is_held(&self) -> bool {
        self.ground.attention.moving.is_some()
            || self.split.shift.is_some()
            || matches!(self.ground.hold, Hold::Press { touch: true, .. })
    }
}

/// Of clusters with more nodes than the stage can draw in full.
impl Run {
    /// The link between two endpoints, whether it is drawn or not.
    pub(crate) fn link(&self, a: Endpoint, b: Endpoint) -> Option<LinkFrame> {
        self.session.cluster().link(a, b)
    }

    /// All links of an endpoint.
    pub(crate) fn links_of(&self, endpoint: Endpoint) -> Vec<LinkFrame> {
        links_of(&self.session, endpoint)
    }

    /// The nodes of a list with a row or a column for each. In a crowd only the first ones, and before them the selected
    /// one, if it is not among them; and then how many that leaves out, in words.
    pub fn listed(&self, nodes: impl IntoIterator<Item = NodeId>) -> (Vec<NodeId>, Option<String>) {
        let mut listed: Vec<NodeId> = nodes.into_iter().collect();
        let more = listed.len().saturating_sub(IN_FULL);
        if more == 0 {
            return (listed, None);
        }
        let chosen = self.selected_endpoint().and_then(Endpoint::node);
        if let Some(place) =
            listed.iter().position(|node| Some(*node) == chosen).filter(|place| *place >= IN_FULL)
        {
            listed[..=place].rotate_right(1);
        }
        listed.truncate(IN_FULL);
        (listed, Some(texts::more_nodes(more)))
    }

    /// The endpoint that a person drags or has selected.
    pub(crate) fn chosen_endpoint(&self) -> Option<Endpoint> {
        self.ground.attention.moving.map(|(endpoint, _)| endpoint).or(self.selected_endpoint())
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::model::{Client, Node};

    use super::*;

    #[test]
    fn endpoints_without_a_place_cover_nothing() {
        for (nodes, clients) in [(1, 1), (1, 4), (2, 1), (3, 3), (5, 3), (7, 5)] {
            let scenario = Scenario {
                nodes: (0..nodes).map(|n| Node::new(format!("n{n}"), Position::default())).collect(),
                clients: (0..clients).map(|n| Client::new(format!("c{n}"), Position::default())).collect(),
                ..Scenario::default()
            };
            let mut run = Run::new(scenario, Size { width: 900.0, height: 620.0 }).expect("it is valid");
            run.session.frame(&mut run.frame);
            let endpoints =
                (0..nodes).map(|n| Endpoint::from(NodeId(n))).chain((0..clients).map(|n| ClientId(n).into()));
            let points: Vec<_> = endpoints.map(|endpoint| run.point_of(endpoint)).collect();
            for (place, a) in points.iter().enumerate() {
                for b in &points[..place] {
                    assert!(a.distance(*b) > 60.0, "{nodes} nodes, {clients} clients: {a:?} {b:?}");
                }
            }
        }
    }
}
