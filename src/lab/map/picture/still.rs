//! Reduces a map to what a small, still picture has room for, and lists the clients that the picture can add.

use netsplit_sim::frame::{ClientFrame, LinkFrame, Shape};
use netsplit_sim::history::Outcome;
use netsplit_sim::setup::Home;

use super::election::VoteKind;
use super::endpoints::Marks;
use super::space::Space;
use super::values::ClientValues;
use super::{ClientLatency, ClientMark, Cut, FaultKind, MapPicture, TAG_HEIGHT};
use crate::map::Map;
use crate::state::geometry::{Point, Rect};

/// With more nodes, the links' round trips compete with the arrows.
const MOST_WITH_LINK_LABELS: usize = 3;
const MOST_WITH_ALL_LINKS: usize = 4;

pub struct StillClient {
    pub mark: ClientMark,
    /// `None` unless a key is watched.
    pub values: Option<ClientValues>,
    /// The card of its site, or else of its node.
    pub place: Rect,
    /// The card of the node that it uses, unless it uses several.
    pub node: Option<Rect>,
    /// Whether its link to that node is cut.
    pub is_cut: bool,
    /// Of its last request for the watched key.
    pub outcome: Option<Outcome>,
}

impl StillClient {
    pub fn has_used_key(&self) -> bool {
        self.values.as_ref().is_some_and(|values| !values.results.is_empty())
    }
}

impl Map<'_> {
    pub(crate) fn still_clients(&self, latencies: &[Vec<ClientLatency>]) -> Vec<StillClient> {
        let (run, marks) = (self.run, Marks::new(*self, latencies));
        let card = |endpoint| self.card_of(endpoint).and_then(|site| self.card(site));
        let shown =
            |client: &&ClientFrame| run.is_present(client.id.into()) && run.is_client_shown(client.id);
        let requests = || {
            run.values.iter().flat_map(|values| &values.history.requests).filter_map(|op| run.operation(*op))
        };
        let one = |client: &ClientFrame| {
            let (id, node) = (client.id.into(), self.other_node(client.id).unwrap_or(client.home).into());
            let setup = &run.session.setup().clients[client.id.index()];
            let of_node = card(node).unwrap_or_else(|| self.outline(node));
            let is_its_link = |link: &&LinkFrame| (link.a, link.b) == (node, id);
            StillClient {
                mark: marks.client(client),
                values: self.client_values(client.id),
                place: card(id).unwrap_or(of_node),
                node: (!setup.caches_map && setup.home != Home::RoundRobin).then_some(of_node),
                outcome: requests()
                    .rfind(|request| request.client == client.id)
                    .map(|request| request.outcome),
                is_cut: run.links_of(id).iter().find(is_its_link).is_some_and(|link| link.cut_forward),
            }
        };
        run.frame.clients.iter().filter(shown).map(one).collect()
    }

    /// The cards of the nodes that the primary counts as in sync, if the protocol has such a set.
    pub(crate) fn in_sync_cards(&self) -> Vec<Rect> {
        let columns = self
            .run
            .leader()
            .into_iter()
            .flat_map(|node| &self.run.frame.nodes[node.index()].replica.summary);
        let facts = columns.flat_map(|column| &column.facts).filter(|fact| fact.text == "in sync");
        let members =
            facts.flat_map(|fact| if let Shape::Replies(nodes) = &fact.shape { &nodes[..] } else { &[] });
        members.filter(|(_, is_member)| *is_member).map(|(node, _)| self.outline((*node).into())).collect()
    }

    /// The cards, with their crowns.
    pub(crate) fn taken_areas(&self, picture: &MapPicture) -> Vec<Rect> {
        Space::around_endpoints(*self, picture).taken
    }
}

pub(crate) fn simplify(map: &mut MapPicture) {
    map.cards.iter_mut().for_each(|card| card.pin = None);
    map.raised_pins.clear();
    // No page explains the queues.
    map.nodes.iter_mut().for_each(|node| node.queue = 0);
    (map.ghost, map.scale, map.sets) = Default::default();
    if map.is_tiled {
        // “Data lost” would seem to be about the shard.
        map.faults.retain(|tag| tag.kind != FaultKind::Disk);
        map.value_arrows.clear();
        // Between tiles, the links are arcs that say nothing about the shards.
        map.links.retain(|link| link.cut != Cut::No);
        return;
    }
    // Without a leader, the few links that the lab draws would seem to be the only ones.
    if map.cards.len() > MOST_WITH_ALL_LINKS && map.nodes.iter().all(|node| !node.leads) {
        map.links.retain(|link| link.cut != Cut::No);
    }
    map.tolerance.iter_mut().for_each(|note| note.area.y = 2.0);
    move_labels_onto_cards(map);
    let has_yes = map.votes.iter().any(|vote| vote.kind == VoteKind::Yes);
    map.votes.retain(|vote| !(vote.is_lost || has_yes && vote.kind == VoteKind::No));
    if map.nodes.len() > MOST_WITH_LINK_LABELS {
        map.links.iter_mut().for_each(|link| link.label = None);
    }
}

fn move_labels_onto_cards(map: &mut MapPicture) {
    for node in &mut map.nodes {
        // A fault takes the place of the node's role.
        if let Some(tag) = map.faults.iter_mut().find(|tag| tag.on == node.endpoint.name) {
            if node.label.is_empty() {
                node.label.clone_from(&node.badge);
            }
            let (at, half) = (node.endpoint.at, tag.area.half_width() + 1.0);
            let centre = Point::new(
                at.x.min(map.size.width - half).max(half),
                at.y + node.cell.below - TAG_HEIGHT / 3.0,
            );
            (tag.area, tag.anchor) = (tag.area.centred_on(centre), None);
        }
        // Neighbouring log entries name their term only once.
        let mut previous = String::new();
        for (_, term) in node.shown.iter_mut().filter(|shown| shown.is_log).flat_map(|shown| &mut shown.cells)
        {
            if std::mem::replace(&mut previous, term.clone()) == *term {
                term.clear();
            }
        }
    }
}
