//! The marks of nodes and clients on the map.

use netsplit_content::faces::{self, Mood};
use netsplit_experiments::replication_modes;
use netsplit_sim::frame::{ClientFrame, NodeFrame, Status};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId};

use super::election::{Ring, VoteMark};
use super::values::{ClientValues, NodeValues};
use super::{ClientLatency, SummaryLine, faults, texts, tiles};
use crate::describe;
use crate::map::Map;
use crate::map::health::{self, ReplicaState, Trouble};
use crate::map::layout::detail::Extent;
use crate::state::geometry::{Point, Rect};
use crate::state::on_demand::Opaque;
use crate::state::run::Run;
use crate::state::run::account::clients::ClientState;
use crate::state::run::selection::Target;
use crate::state::run::values::ValueTile;
use crate::state::run::values::colours::{Seen, last_seen};
use netsplit_shards::load::NodeLoad;
use netsplit_shards::tile::Tile;

#[derive(Clone, Debug, PartialEq)]
pub struct EndpointMark {
    pub name: String,
    pub at: Point,
    pub selected: bool,
    pub moving: bool,
    pub has_menu_button: bool,
    pub tab_stop: bool,
    pub spoken: String,
}

/// The card that a node is on, which decides where its name and its crown go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Housing {
    /// On a card of its own, with its name in the header.
    Card,
    /// Alone on the card of its site.
    Site,
    /// Beside other nodes on the card of its site, or without a card.
    Shared,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeMark {
    pub node: NodeId,
    pub endpoint: EndpointMark,
    pub housing: Housing,
    pub cell: Extent,
    pub status: Status,
    /// `None` if the viewer may not know it.
    pub state: Option<ReplicaState>,
    /// The state in words.
    pub label: String,
    /// The watched key, if there are others.
    pub key: Option<String>,
    /// The values of the watched key, if they are shown in place of the disc.
    pub shown: Option<NodeValues>,
    pub ring: Option<Ring>,
    pub vote: Option<VoteMark>,
    /// Whether the viewpoint hides it.
    pub is_hidden: bool,
    /// How many values of the watched key it holds.
    pub values: usize,
    pub leads: bool,
    /// Whether it leads, or is one of the leaders of multi-leader replication.
    pub has_crown: bool,
    /// Such as `term 2` or `epoch 2`. A node that follows the leader of its term doesn't repeat it.
    pub term: Option<String>,
    /// Its role.
    pub badge: String,
    pub summary: Vec<SummaryLine>,
    /// Including the message that is being served.
    pub queue: usize,
    /// `None` unless the run is about load, or it is noticeably busy. A tile has its own.
    pub load: Option<NodeLoad>,
    pub tile: Option<Opaque<Tile>>,
    pub standing_by: bool,
    /// Whether it, or a shard that it holds, is pointed at.
    pub lit: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Portrait {
    /// See [`faces::character`].
    pub character: usize,
    pub mood: Mood,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClientMark {
    pub client: ClientId,
    pub portrait: Portrait,
    /// Whether the map is so crowded that it has only its face and its name.
    pub is_small: bool,
    pub endpoint: EndpointMark,
    /// Of its reads, then of its writes, if it has made any. Empty while it is not served.
    pub latency: Vec<ClientLatency>,
    /// Its trouble in words, or what it last read or wrote.
    pub label: String,
    pub trouble: Option<Trouble>,
    /// Whether the viewer may not know how it is doing.
    pub concealed: bool,
    /// Among tiles, its label has a fixed size.
    pub area: Option<Rect>,
    /// Such as `moved to n4`. Empty if its arrow says enough.
    pub route: String,
    /// Whether it has failed over to another node.
    pub has_moved: bool,
    pub has_cache: bool,
    /// It is drawn in place of the label, if the map has room for that.
    pub card: Option<ClientValues>,
    /// Without a card, the request that a guided scene is waiting for. Its button takes the place of the label.
    pub button: Option<(String, Call)>,
    /// Without a card, the values that follow the label.
    pub tiles: Vec<ValueTile>,
}

/// The settings that all nodes and clients of one picture share.
pub(super) struct Marks<'a> {
    map: Map<'a>,
    latencies: &'a [Vec<ClientLatency>],
    watched: Key,
    conceals: bool,
    shows_values: bool,
    leader_term: Option<u64>,
    /// Whether the leader's term would only distract from a problem.
    hides_term: bool,
    is_multi_leader: bool,
}

impl<'a> Marks<'a> {
    pub(super) fn new(map: Map<'a>, latencies: &'a [Vec<ClientLatency>]) -> Self {
        Self {
            map,
            latencies,
            watched: map.explained.map_or_else(|| map.workspace.watched(), |values| values.history.key),
            conceals: map.hides_results(),
            shows_values: map.values().is_some(),
            hides_term: map.has_problem()
                && map.run.frame.nodes.iter().filter(|node| node.replica.leads).count() == 1,
            is_multi_leader: replication_modes::is_multi_leader(&map.run.session),
            leader_term: map.run.leader().and_then(|leader| map.run.frame.nodes[leader.index()].replica.term),
        }
    }

    fn endpoint(&self, endpoint: Endpoint, spoken: String) -> EndpointMark {
        let (map, state) = (self.map, self.map.state);
        let selected = map.run.selected_endpoint() == Some(endpoint);
        let moving = !state.carries_site && state.moving.is_some_and(|(moving, _)| moving == endpoint);
        EndpointMark {
            name: map.run.names.endpoint(endpoint).to_owned(),
            at: map.point_of(endpoint),
            selected,
            moving,
            has_menu_button: selected && !moving && map.workspace.page.has_menu(Target::Endpoint(endpoint)),
            tab_stop: state.endpoint_stop == Some(endpoint),
            spoken,
        }
    }

    pub(super) fn node(&self, node: &NodeFrame) -> NodeMark {
        let (map, id) = (self.map, Endpoint::from(node.id));
        let name = map.located_name(id);
        let mark = |spoken| NodeMark {
            node: node.id,
            endpoint: self.endpoint(id, spoken),
            housing: match map.has_card(id) {
                true => Housing::Card,
                false if !map.is_crowded() && map.is_its_site(id) => Housing::Site,
                false => Housing::Shared,
            },
            cell: map.cell(id),
            status: Status::Up,
            state: None,
            label: texts::STATE_UNKNOWN.to_owned(),
            key: None,
            shown: None,
            ring: None,
            vote: None,
            is_hidden: map.run.hides(id),
            values: 0,
            leads: false,
            has_crown: false,
            term: None,
            badge: String::new(),
            summary: Vec::new(),
            queue: 0,
            load: None,
            tile: None,
            standing_by: false,
            lit: false,
        };
        if map.run.hides(id) {
            return mark(texts::spoken_unknown(name));
        }
        // No node knows whether it is behind.
        let is_known = node.status != Status::Up || !self.conceals && map.run.viewpoint.is_none();
        let state = is_known.then(|| map.replica_state(node.id));
        let (label, described) = match state {
            // A state is about all keys, so it could contradict a step about one.
            _ if map.is_explaining() && node.status == Status::Up => Default::default(),
            // The disc has no room for the number.
            Some(state @ ReplicaState::Behind(_)) if self.shows_values => {
                (state.description(), state.description())
            }
            Some(state) => (map.state_label(node, state).to_owned(), map.state_description(node, state)),
            None => Default::default(),
        };
        let has_role = node.status != Status::Down && map.has_details() && !map.run.has_shops();
        let badge = match script_label(map.run, node.id) {
            _ if !has_role => String::new(),
            Some(label) => shortened(label),
            None if map.run.is_scripted() => String::new(),
            None if map.run.is_joining(node.id) => texts::JOINING.to_owned(),
            None if map.run.member_change(node.id).is_some() => texts::LEAVING.to_owned(),
            None if self.is_multi_leader => texts::LEADER.to_owned(),
            None => node.replica.role.to_owned(),
        };
        let mut faults: Vec<String> =
            faults::of_node(map.run, node).into_iter().map(|(_, text)| text).collect();
        faults.retain(|_| map.run.viewpoint.is_none());
        // A crashed node may still have this on its disk, but it isn't leading.
        let leads = node.replica.leads && node.status != Status::Down;
        let term = node.replica.term.map(|term| map.run.describe_term(term));
        let (holds, values) = self.held(node);
        let mut shown = map.node_values(node.id);
        shown.iter_mut().filter(|_| node.status != Status::Up).for_each(|shown| shown.label = None);
        let load = tiles::notable_load(map, node);
        let queue = match &load {
            Some(load) if !map.run.shows_shards() => load.spoken(),
            _ if node.queue == 0 || map.hides_load() || map.is_tiled() => String::new(),
            _ => texts::queued(crate::units::count(node.queue as u64, texts::QUEUED_MESSAGE)),
        };
        let spoken = [
            &texts::spoken_node(name)[..],
            &badge,
            if leads { texts::LEADS } else { "" },
            term.as_deref().unwrap_or_default(),
            &described,
            &map.spoken_summary(node),
            &faults.join(", "),
            &holds,
            shown.as_ref().and_then(|shown| shown.label.as_ref()).map_or("", |(label, _)| label),
            &queue,
        ];
        let spoken = joined(&spoken, ", ");
        let shows_term = node.replica.term > Some(0)
            && (leads && !self.hides_term || node.replica.term != self.leader_term);
        NodeMark {
            status: node.status,
            state,
            label,
            key: (map.run.session.scenario().keys > 1 || map.run.is_from_scene() || map.shows_requests())
                .then(|| map.run.shown_key(self.watched)),
            shown,
            values,
            leads,
            has_crown: leads || self.is_multi_leader && node.status != Status::Down,
            term: term.filter(|_| shows_term),
            badge,
            summary: map.summary_lines(node),
            queue: if map.hides_load() { 0 } else { node.queue },
            load,
            ..mark(spoken)
        }
    }

    /// The node's value of the watched key for screen readers, and the number of values.
    fn held(&self, node: &NodeFrame) -> (String, usize) {
        let (map, watched) = (self.map, self.watched);
        let held: Vec<_> = node.replica.keys.iter().filter(|held| held.key == watched).collect();
        let (values, key): (Vec<_>, _) =
            (held.iter().map(|held| held.value).collect(), map.run.shown_key(watched));
        let single = |value: String| texts::is_value(&key, value);
        let spoken = match values[..] {
            _ if map.run.is_from_scene() && map.run.is_replica_of(node, watched) => {
                single(map.run.holder(held.last().map(|held| held.op)))
            }
            [] => texts::no_value(&key),
            [one] => single(describe::stored_value(map.run.session.cluster().history(), watched, one)),
            _ => texts::has_values(&key, values.len(), describe::values_of(watched, &values)),
        };
        (spoken, values.len())
    }

    pub(super) fn client(&self, client: &ClientFrame) -> ClientMark {
        let map = self.map;
        let hidden = map.run.hides(client.id.into());
        let concealed = hidden || self.conceals;
        // Stale reads of other keys would distract from the watched one.
        let is_shown = |trouble: &Trouble| {
            map.explained.is_none()
                && (!map.run.is_watched || map.run.is_from_scene() || trouble.is_unserved())
        };
        let trouble = map.client_trouble(client.id).filter(|trouble| !concealed && is_shown(trouble));
        let is_served = !concealed && !trouble.is_some_and(Trouble::is_unserved);
        let latencies = self.latencies.get(client.id.index());
        let mut latency = latencies
            .filter(|_| is_served && !map.run.is_from_scene() && !map.run.is_watched)
            .cloned()
            .unwrap_or_default();
        // Like the meters, a comparison sets the runs against each other and not against their past.
        if map.workspace.runs.is_comparing() {
            latency.iter_mut().for_each(|one| one.before_ms = None);
        }
        let values = map.client_values(client.id);
        let saw = match &values {
            _ if hidden => String::new(),
            Some(values) if !map.run.is_from_scene() => values.summary(),
            _ => self.last_outcome(client.id),
        };
        let fallback = map.fallback_node(client.id);
        let label = match trouble {
            // The scene's caption says that it is stale, and a phone has no room for that.
            Some(Trouble::Stale(_)) if map.is_shop_scene() && map.has_slim_cards() => saw.clone(),
            // The response about the seat is the point of that run.
            Some(Trouble::Stale(_)) if map.run.is_from_scene() && self.has_read_last(client.id) => {
                texts::stale(&saw)
            }
            Some(trouble) => health::client_label(map, client.id, trouble),
            None if self.shows_values => saw.clone(),
            // Among tiles, the route has its own line.
            None if map.tile_plan().is_some() => String::new(),
            None => fallback.map_or_else(String::new, |node| texts::via(map.run.place_name(node.into()))),
        };
        let spoken = [
            &texts::spoken_client(
                map.located_name(client.id.into()),
                map.run.node_name(fallback.unwrap_or(client.home)),
            )[..],
            &latency.iter().map(|one| one.spoken()).collect::<Vec<_>>().join(", "),
            &trouble.map(|trouble| health::client_label(map, client.id, trouble)).unwrap_or_default(),
            &if saw.is_empty() { saw } else { texts::last(saw) },
        ];
        let endpoint = self.endpoint(client.id.into(), joined(&spoken, ", "));
        let has_successes = |state: &ClientState| state.reads.has_successes() || state.writes.has_successes();
        let mood = match trouble {
            None if is_served
                && map.run.account.clients.get(client.id.index()).is_some_and(has_successes) =>
            {
                Mood::Glad
            }
            None | Some(Trouble::Waiting { .. }) => Mood::Calm,
            Some(Trouble::Stale(_) | Trouble::Forged(_)) => Mood::Startled,
            Some(_) => Mood::Sad,
        };
        ClientMark {
            client: client.id,
            portrait: Portrait { character: faces::character(&endpoint.name, client.id.index()), mood },
            is_small: false,
            endpoint,
            latency,
            label,
            trouble,
            concealed,
            area: None,
            route: String::new(),
            has_moved: fallback.is_some(),
            has_cache: map.run.has_cache(client.id),
            button: values
                .as_ref()
                .filter(|_| map.is_shop_scene())
                .and_then(|values| values.buttons.first().cloned()),
            card: values.filter(|_| map.has_client_cards()),
            tiles: Vec::new(),
        }
    }

    /// The outcome of the client's last operation on the watched key.
    fn last_outcome(&self, client: ClientId) -> String {
        let (map, history) = (self.map, self.map.run.session.cluster().history());
        match last_seen(history, client, self.watched) {
            Seen::Nothing => String::new(),
            seen if map.run.is_from_scene() && seen.is_certain() => map.run.told(seen).to_owned(),
            Seen::Empty => texts::READ_NOTHING.to_owned(),
            Seen::Read(value) => texts::read(describe::stored_value(history, self.watched, value)),
            Seen::Several(found) => match history.values(found) {
                few if few.len() <= 2 => texts::read(describe::values_of(self.watched, few)),
                many => texts::read_values(many.len()),
            },
            Seen::Wrote(value) => texts::wrote(describe::value_of(self.watched, value)),
            Seen::Changed(kind) => texts::done(describe::call_kind(kind)),
            Seen::Refused => health::texts::REFUSED.to_owned(),
            Seen::Unanswered => health::texts::TIMED_OUT.to_owned(),
        }
    }

    fn has_read_last(&self, client: ClientId) -> bool {
        let seen = last_seen(self.map.run.session.cluster().history(), client, self.watched);
        matches!(seen, Seen::Empty | Seen::Read(_) | Seen::Several(_))
    }
}

/// With many clients, only the one with the worst problem keeps its text.
pub(super) fn shrink_crowd(clients: &mut [ClientMark]) {
    const MOST_WITH_TEXT: usize = 6;
    let severity = |client: &ClientMark| match client.trouble? {
        Trouble::Forged(_) | Trouble::Lost { .. } => Some(3),
        Trouble::Stale(_) | Trouble::Overwritten { .. } => Some(1),
        _ => Some(2),
    };
    if clients.len() > MOST_WITH_TEXT {
        let worst = clients.iter().rev().max_by_key(|client| severity(client)).map(|client| client.client);
        clients
            .iter_mut()
            .for_each(|client| client.is_small = Some(client.client) != worst && !client.endpoint.selected);
    }
}

/// A script's label, cut off so that it stays legible on a card.
fn shortened(mut label: String) -> String {
    const CHARACTERS: usize = 18;
    if let Some((end, _)) = label.char_indices().nth(CHARACTERS) {
        label.truncate(end);
        label.push('…');
    }
    label
}

/// Joins the parts that are not empty.
pub fn joined(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

/// The text that a node's script has set with `node.label`.
pub(crate) fn script_label(run: &Run, node: NodeId) -> Option<String> {
    run.script()?;
    Some(run.session.cluster().lane(node, Key(0)).caption?.text)
}
