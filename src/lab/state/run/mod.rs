//! An open run: its session, the current frame, and the data derived from them that several features need. A comparison has two.
//!
//! A run knows nothing of the features that display it. They keep their own state, and read the run.

pub mod account;
pub mod causes;
pub mod changes;
pub(crate) mod events;
mod exact;
pub mod large_cluster;
pub(crate) mod load_view;
pub mod markers;
pub mod messages;
pub(crate) mod moment;
pub(crate) mod partition;
mod presence;
pub(crate) mod projection;
pub(crate) mod replicas;
mod roles;
pub(crate) mod script;
pub mod selection;
mod shard_view;
pub(crate) mod sharding_code;
mod shops;
pub mod side;
pub(crate) mod sites;

pub(crate) mod texts;
pub mod time_scale;
pub mod values;

use netsplit_experiments::replication_modes;
use netsplit_experiments::replication_modes::ReplicationMode;
use netsplit_protocols::partitioning;
use netsplit_scenario::metrics::lost_writes::LostWrites;
use netsplit_scenario::model::{Lock, Locks, ProtocolChoice, StepAction};
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_shards::Shards;
use netsplit_shards::health::{Health, Timeline};
use netsplit_shards::load::Load;
use netsplit_shards::moves::Moves;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::{Endpoint, EndpointKind, Key, NodeId, OpId};
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::Position;
use netsplit_sim::time::{Span, Time};

use crate::describe::Names;
use crate::state::run::large_cluster::{IN_FULL, is_large_cluster};
use crate::state::run::partition::Partition;
use crate::state::run::selection::{Selected, Target};
use crate::state::run::values::colours::{ValueColours, held_writes};
use account::Account;
use causes::traces::Traces;
pub(crate) use exact::Accuracy;
use load_view::LoadView;
use markers::Markers;
use roles::Roles;
use selection::Pointed;
use sharding_code::SHARDING;

fn draws_all_links(scenario: &Scenario) -> bool {
    !is_large_cluster(scenario.nodes.len()) && scenario.sites.is_empty()
}

pub struct Run {
    pub session: Session,
    pub frame: Frame,
    pub names: Names,
    /// For the panels. As on the map, a node that is alone at its site has the site's name.
    pub shown_names: Names,
    /// The number of steps that had been played when those were chosen.
    named_after: Option<usize>,
    /// See [`Self::placed`]. `None` while everything is at the site where it started.
    relocated: Option<Scenario>,
    /// See [`Self::is_present`].
    pub(crate) absent: Vec<Endpoint>,
    pub versions: ValueColours,
    /// `None` unless the map shows the values of the watched key.
    pub(crate) values: Option<values::Values>,
    /// Whether the user is watching that key, so that the clients have buttons for it. Only the workspace's `refresh` writes it.
    pub(crate) is_watched: bool,
    /// Of the last update.
    pub(crate) wanted: values::Wanted,
    /// See [`Scenario::quiet_key`].
    pub(crate) quiet_key: Key,
    pub(crate) sides: Partition,
    /// The events that are marked on the time bar.
    pub markers: Markers,
    pub(crate) account: Account,
    pub(crate) roles: Roles,
    traces: Traces,
    /// The time and the length of the trace at the last update. `None` before the first.
    updated: Option<(Time, usize)>,
    /// Whether all derived data was computed for this playhead, with none cached from an earlier frame: see [`Accuracy`].
    pub(crate) is_exact: bool,
    /// See [`Self::lost_writes`].
    recounted_losses: Option<LostWrites>,
    /// The node that has each key. Empty without sharding.
    pub moves: Moves,
    /// Whether the user has chosen the ring or the bar.
    pub prefers_ring: Option<bool>,
    /// Empty without sharding.
    pub shard_health: Health,
    pub(crate) shard_timeline: Timeline,
    pub load: Load,
    pub(crate) load_view: LoadView,
    /// The length of the meters' time axis. `None` if clients send only scripted requests.
    pub(crate) axis_span: Option<Span>,
    /// The timeouts that a new map has replaced, and the edit revision at that time.
    pub(crate) timeouts_before_refit: Option<(Vec<(Parameter, u64)>, u64)>,
    /// The script that the user has switched away from, so that the sentence's menu can switch back.
    pub(crate) earlier_script: Option<ProtocolChoice>,
    /// The user's last choices in the sentence, which later choices keep.
    pub(crate) chosen_mode: Option<&'static ReplicationMode>,
    pub(crate) chosen_replicas: Option<u16>,
    /// The design before the latest changes of one number, so that going back to a value gives the same cluster.
    pub(crate) origin: Option<Scenario>,
    pub selected: Option<Selected>,
    /// The write that is highlighted in the replicas and in the messages that carry it.
    pub pointed_write: Option<OpId>,
    pub pointed: Pointed,
    /// If set, the page shows only what this node knows.
    pub viewpoint: Option<NodeId>,
}

impl Run {
    pub fn new(scenario: Scenario) -> Result<Self, Vec<Problem>> {
        Session::new(scenario).map(Self::of)
    }

    pub(crate) fn of(session: Session) -> Self {
        Self {
            names: Names::of(session.scenario()),
            shown_names: Names::of(session.scenario()),
            named_after: None,
            frame: Frame { all_links: draws_all_links(session.scenario()), ..Frame::default() },
            axis_span: time_scale::axis_span(session.scenario()),
            quiet_key: session.scenario().quiet_key(),
            roles: Roles::of(&session),
            account: Account::default(),
            values: None,
            is_watched: false,
            wanted: values::Wanted::FIRST_KEY,
            session: session.with_thinning(),
            relocated: None,
            absent: Vec::new(),
            versions: ValueColours::default(),
            sides: Partition::default(),
            markers: Markers::default(),
            traces: Traces::default(),
            updated: None,
            is_exact: false,
            recounted_losses: None,
            moves: Moves::default(),
            prefers_ring: None,
            shard_health: Health::default(),
            shard_timeline: Timeline::default(),
            load: Load::default(),
            load_view: LoadView::default(),
            timeouts_before_refit: None,
            earlier_script: None,
            chosen_mode: None,
            chosen_replicas: None,
            origin: None,
            selected: None,
            pointed_write: None,
            pointed: Pointed::default(),

            viewpoint: None,
        }
    }

    /// Brings the frame and the derived data up to the session's playhead.
    pub(crate) fn update(&mut self, wanted: values::Wanted, accuracy: Accuracy) {
        let is_exact = accuracy == Accuracy::Exact;
        self.wanted = wanted;
        if is_exact {
            (self.load, self.traces) = (Load::default(), Traces::default());
        }
        (self.updated, self.is_exact, self.recounted_losses) = (Some(self.playhead()), is_exact, None);
        self.frame.all_links = draws_all_links(self.session.scenario());
        self.session.frame(&mut self.frame);
        self.update_presence();
        self.project_sites();
        let steps =
            Some(self.session.scenario().script.partition_point(|step| step.at <= self.session.now()));
        if std::mem::replace(&mut self.named_after, steps) != steps {
            self.shown_names = self.map_names();
        }
        if let Some(code) = SHARDING.get() {
            (code.update_shards)(self);
        }
        self.update_load();
        self.frame.links.retain(|link| !self.absent.contains(&link.a) && !self.absent.contains(&link.b));
        self.sides = Partition::of(self);
        let (cluster, cast) = (self.session.cluster(), self.cast());
        self.versions.follow(cluster.history(), &cast);
        // The characters of a scene keep their colours.
        if cast.is_empty() {
            self.versions.make_distinct(&held_writes(&self.frame, wanted.key));
        }
        self.markers.follow(cluster.trace());
        self.update_values(wanted);
        self.update_account(accuracy == Accuracy::BetweenSnapshots);
    }

    /// Replays the run up to a moment. `None` if it is too long for that.
    pub(crate) fn copy_at(&self, at: Time) -> Option<Self> {
        let mut copy = Self::new(self.session.scenario().clone()).ok()?;
        copy.seek(at, u64::MAX);
        copy.update(values::Wanted::FIRST_KEY, Accuracy::Fast);
        (!copy.session.is_replaying()).then_some(copy)
    }

    /// Replaces the scenario. If that removes a script, the sentence's menu can still switch back to it.
    pub(crate) fn edit(&mut self, undo_group: u64, scenario: Scenario) -> Result<(), Vec<Problem>> {
        let old = &self.session.scenario().protocol;
        if old.script.is_some() {
            self.earlier_script = Some(old.clone());
        }
        self.session.edit().in_group(undo_group).replace(scenario)
    }

    /// Call it when the script has a new step at the playhead, which may start clients that were silent.
    pub(crate) fn rescale(&mut self) {
        let span = time_scale::axis_span(self.session.scenario());
        if std::mem::replace(&mut self.axis_span, span) != span {
            self.load_view.forget_measurements();
        }
    }

    /// Drops the derived data, because the run now has a different past.
    pub(crate) fn invalidate(&mut self) {
        self.versions = ValueColours::default();
        (self.values, self.quiet_key) = (None, self.session.scenario().quiet_key());
        self.markers = Markers::default();
        (self.account, self.roles) = (Account::default(), Roles::of(&self.session));
        self.relocated = None;
        self.traces = Traces::default();
        self.load = Load::default();
        self.load_view.forget_measurements();
        self.axis_span = time_scale::axis_span(self.session.scenario());
        self.names = Names::of(self.session.scenario());
        (self.shown_names, self.named_after) = (self.names.clone(), None);
        (self.moves, self.pointed_write, self.pointed) = (Moves::default(), None, self.pointed.selection());
        // Events, operations and messages have different numbers now.
        self.selected = self.selected.filter(|selected| match selected {
            Selected::Target(Target::Message(_)) => false,
            Selected::Target(target) => self.has(*target),
            _ => false,
        });
    }

    /// Whether the target still exists. A message always does, because a replay may still reach it.
    pub(crate) fn has(&self, target: Target) -> bool {
        let exists = |endpoint: Endpoint| match endpoint.kind() {
            EndpointKind::Node(node) => node.index() < self.names.nodes.len(),
            EndpointKind::Client(client) => client.index() < self.names.clients.len(),
        };
        match target {
            Target::Endpoint(endpoint) => exists(endpoint),
            Target::Site(site) => site.index() < self.names.sites.len(),
            Target::Link(a, b) => exists(a) && exists(b),
            Target::Message(_) => true,
        }
    }

    /// Whether the viewpoint hides this endpoint's state.
    pub(crate) fn hides(&self, endpoint: Endpoint) -> bool {
        self.viewpoint.is_some_and(|node| endpoint != node.into())
    }

    /// The run's name, or else the nearest real system.
    pub(crate) fn title(&self) -> &str {
        let title = &self.session.scenario().title;
        if title.is_empty() { replication_modes::words(&self.session).1 } else { title }
    }

    pub(crate) fn is_at_start(&self) -> bool {
        self.session.now() == Time::ZERO
    }

    pub fn locks(&self) -> &Locks {
        &self.session.scenario().locked
    }

    pub fn is_locked(&self, lock: Lock) -> bool {
        self.locks().contains(&lock)
    }

    /// The scenario with the network and the paces that its script has set by now.
    pub fn scenario_now(&self) -> Scenario {
        let (now, begun) = (self.session.now(), self.session.scenario());
        let mut scenario = begun.clone();
        for step in begun.script.iter().take_while(|step| step.at <= now) {
            match &step.action {
                StepAction::SetNetwork { quality } => scenario.network = quality.over(&scenario.network),
                StepAction::Do(Action::SetPace(client, pace)) => {
                    scenario.clients[client.index()].pace = *pace;
                }
                _ => {}
            }
        }
        scenario
    }

    pub fn bookmark_here(&self) -> Option<&str> {
        let now = self.session.seek_target();
        let bookmarks = &self.session.scenario().bookmarks;
        bookmarks.iter().find(|bookmark| bookmark.at == now).map(|bookmark| bookmark.caption.as_str())
    }

    /// `None` without sharding, and from the viewpoint of one node.
    pub fn shards(&self) -> Option<Shards<'_>> {
        Shards::of(&self.frame, self.pointed).filter(|_| self.shows_shards())
    }

    pub fn scheme(&self) -> Option<partitioning::About> {
        let chosen = self.session.scenario().partitioning.as_ref()?;
        partitioning::find(&chosen.scheme).map(|entry| (entry.about)())
    }

    pub fn has_epochs(&self) -> bool {
        self.frame.nodes.first().is_some_and(|node| node.replica.is_epoch)
    }

    /// The protocol's word for a leader's period in office: term or epoch.
    pub fn term_word(&self) -> &'static str {
        if self.has_epochs() { texts::EPOCH } else { texts::TERM }
    }

    pub fn describe_term(&self, term: u64) -> String {
        format!("{} {term}", self.term_word())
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
}

/// Support for clusters with more nodes than the map can draw in full.
impl Run {
    /// The nodes for a list with a row or a column for each, and a note on how many are left out. A large cluster lists only
    /// its first nodes, preceded by the selected one if it is not among them.
    pub fn listed(&self, nodes: impl IntoIterator<Item = NodeId>) -> (Vec<NodeId>, Option<String>) {
        let mut listed: Vec<NodeId> =
            nodes.into_iter().filter(|node| self.is_present((*node).into())).collect();
        let more = listed.len().saturating_sub(IN_FULL);
        if more == 0 {
            return (listed, None);
        }
        let chosen = self.selected_node();
        if let Some(place) =
            listed.iter().position(|node| Some(*node) == chosen).filter(|place| *place >= IN_FULL)
        {
            listed[..=place].rotate_right(1);
        }
        listed.truncate(IN_FULL);
        (listed, Some(texts::more_nodes(more)))
    }
}
