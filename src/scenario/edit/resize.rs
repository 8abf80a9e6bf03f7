//! Changes the number of nodes, clients or keys. Anything that refers to a removed one is removed too, so the scenario
//! stays valid.

use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId};
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::setup::{Mix, Position};

use crate::build::script::edits::{message_label, timer_label};
use crate::model::limits;
use crate::model::{Client, Home, Node, ParameterValue, Parameters, Scenario, StepAction};

impl Scenario {
    /// Makes this many nodes members for the whole run, in place of any joins and departures. New nodes are spread over the sites.
    pub fn resize_cluster(&mut self, count: usize) {
        let spares: Vec<String> =
            self.nodes.iter().filter(|node| node.spare).map(|node| node.name.clone()).collect();
        self.start_with_final_nodes();
        self.script.retain(|step| {
            !matches!(
                step.action,
                StepAction::Do(Action::Reshape(Reshape::Join(_) | Reshape::Leave(_) | Reshape::Remove(_)))
            )
        });
        self.nodes.iter_mut().for_each(|node| node.spare = false);
        // A node that was added for a join takes its site with it, if nothing else is there.
        while self.nodes.len() > count.max(1)
            && self.nodes.last().is_some_and(|last| spares.contains(&last.name))
        {
            self.remove_node(NodeId(self.nodes.len() as u16 - 1));
        }
        self.spread_nodes(count);
    }

    /// Clamps `count` to [`limits::NODES`]. New nodes copy the last one and get a free position; shrinking removes the
    /// last ones.
    pub fn resize_nodes(&mut self, count: usize) {
        let count = count.clamp(1, limits::NODES);
        if self.nodes.len() < count && self.partitioning.is_none() {
            self.start_with_spares();
        }
        while self.nodes.len() < count {
            self.nodes.push(self.new_node());
        }
        while self.nodes.len() > count {
            self.nodes.pop();
            remove_references(self, NodeId(self.nodes.len() as u16).into());
        }
        self.clamp_counts();
    }

    /// A copy of the last node, with a free name and position.
    pub fn new_node(&self) -> Node {
        let is_crowded = self.nodes.len() >= RINGED;
        Node {
            position: free_place(self, |ground| {
                ground
                    .within_region()
                    .unwrap_or_else(|| if is_crowded { ground.between() } else { ground.around(1.0) })
            }),
            name: free_name(self, 'n'),
            spare: false,
            ..self.nodes.last().cloned().unwrap_or_default()
        }
    }

    /// A copy of the last client that is there from the start, with a free name and position.
    pub fn new_client(&self) -> Client {
        let last = self.clients.iter().rfind(|client| !client.pace.is_absent());
        Client {
            position: free_place(self, |ground| ground.around(1.35)),
            name: free_name(self, 'c'),
            ..last.cloned().unwrap_or_else(|| Client::new("", Position::default()))
        }
    }

    /// Within [`limits::CLIENTS`]. New clients are like the last one.
    pub fn resize_clients(&mut self, count: usize) {
        let count = count.clamp(1, limits::CLIENTS);
        while self.clients.len() < count {
            self.clients.push(self.new_client());
        }
        while self.clients.len() > count {
            self.clients.pop();
            remove_references(self, ClientId(self.clients.len() as u16).into());
        }
    }

    /// Clamps `count` to [`limits::KEYS`], and removes the steps that name other keys.
    pub fn resize_keys(&mut self, count: u32) {
        let keys = count.clamp(1, limits::KEYS);
        self.keys = keys;
        self.script.retain(|step| match &step.action {
            StepAction::Do(action) => action.keys().iter().all(|key| key.0 < keys || *key == Key::QUIET),
            _ => true,
        });
        if let Some(partitioning) = &mut self.partitioning {
            partitioning.blocks.retain(|block| block.first < keys);
        }
    }

    /// Brings counts of replicas into their ranges, which depend on the size of the cluster.
    pub fn clamp_counts(&mut self) {
        let Some(entry) = netsplit_protocols::find(&self.protocol.name) else { return };
        let clamp = |parameters: &mut Parameters, of: &Parameter, nodes| {
            if let Some(ParameterValue::Count(value)) = parameters.get_mut(of.id) {
                let (least, most) = of.range.bounds(nodes);
                *value = (*value).clamp(least, most);
            }
        };
        if let Some(partitioning) = &mut self.partitioning {
            for parameter in ShardSettings::parameters() {
                clamp(&mut partitioning.parameters, &parameter, self.nodes.len() as u16);
            }
        }
        let group = self.group_size();
        for parameter in (entry.about)().parameters {
            clamp(&mut self.protocol.parameters, &parameter, group);
            for step in &mut self.script {
                if let StepAction::Configure { parameters, .. } = &mut step.action {
                    clamp(parameters, &parameter, group);
                }
            }
        }
    }

    /// Removes everything that needs sharded data. A protocol with transactions needs none for operations on several
    /// keys.
    pub fn remove_sharding(&mut self) {
        self.fit_to_one_group(false);
    }

    /// Like [`Self::remove_sharding`], but it can keep the joins and departures that the protocol supports by itself.
    pub(super) fn fit_to_one_group(&mut self, keeps_joins: bool) {
        let rules = Some(self.membership_rules()).filter(|rules| keeps_joins && rules.allows_spares());
        let about = netsplit_protocols::find(&self.protocol.name).map(|entry| (entry.about)());
        let has_transactions = about.as_ref().is_some_and(|about| about.transactions);
        self.nodes.iter_mut().for_each(|node| node.spare &= rules.is_some());
        for client in self.clients.iter_mut().filter(|_| !has_transactions) {
            let mix = &mut client.mix;
            (mix.scan, mix.query_all, mix.pair) = (0, 0, 0);
            if *mix == Mix::default() {
                mix.read = 1;
            }
        }
        self.script.retain_mut(|step| match &mut step.action {
            StepAction::Do(Action::Ask(..)) => has_transactions,
            StepAction::Do(Action::Reshape(change)) => rules.is_some_and(|rules| rules.allows(change)),
            // The sharding layer has messages and timers of its own.
            StepAction::EditMessage { from, to, kind, .. } => {
                about.as_ref().is_none_or(|about| message_label(about, *from, *to, kind).is_some())
            }
            StepAction::SetTimeout { timer, .. } => {
                about.as_ref().is_none_or(|about| timer_label(about, timer).is_some())
            }
            StepAction::Configure { parameters, partitioning, .. } => {
                partitioning.clear();
                !parameters.is_empty()
            }
            _ => true,
        });
    }
}

/// The first free name, such as `n4`.
fn free_name(scenario: &Scenario, letter: char) -> String {
    (1..).map(|n| format!("{letter}{n}")).find(|name| !scenario.has_name(name)).unwrap_or_default()
}

/// With more nodes than this, new ones are placed among the others, because rings around them would keep growing.
const RINGED: usize = 32;

/// The smallest ring on which new endpoints are placed, as a radius in kilometres.
const SMALLEST_RING_KM: f64 = 300.0;
/// Even nodes that share one place get a region this wide, so that each new node has a position of its own.
const SMALLEST_REGION_KM: f64 = 30.0;

/// At a site there is always room.
fn free_place(scenario: &Scenario, find: impl FnOnce(&Positions) -> Position) -> Position {
    if scenario.sites.is_empty() { find(&Positions::of(scenario)) } else { Position::default() }
}

/// The positions of the existing endpoints, for finding a free one.
struct Positions {
    /// The centre of the nodes, in kilometres.
    x: f64,
    y: f64,
    /// How far from there they are on average, at least [`SMALLEST_RING_KM`].
    spread: f64,
    nodes: Vec<Position>,
    taken: Vec<Position>,
}

impl Positions {
    fn of(scenario: &Scenario) -> Self {
        let nodes: Vec<Position> = scenario.nodes.iter().map(|node| node.position).collect();
        let count = nodes.len().max(1) as f64;
        let x = nodes.iter().map(|p| f64::from(p.x_km)).sum::<f64>() / count;
        let y = nodes.iter().map(|p| f64::from(p.y_km)).sum::<f64>() / count;
        let centre = Position { x_km: x as i32, y_km: y as i32 };
        let spread = nodes.iter().map(|p| p.distance_km(centre)).sum::<f64>() / count;
        let clients = scenario.clients.iter().map(|client| client.position);
        let taken = nodes.iter().copied().chain(clients).collect();
        Self { x, y, spread: spread.max(SMALLEST_RING_KM), nodes, taken }
    }

    /// The place at this distance from the centre, in kilometres, and in this direction.
    fn at(&self, out: f64, turns: f64) -> Position {
        let angle = turns * std::f64::consts::TAU;
        let within = |km: f64| (km as i32).clamp(-limits::KM, limits::KM);
        Position {
            x_km: within(self.x + out * libm::cos(angle)),
            y_km: within(self.y + out * libm::sin(angle)),
        }
    }

    fn nearest(&self, place: &Position) -> f64 {
        self.taken.iter().map(|other| other.distance_km(*place)).fold(f64::MAX, f64::min)
    }

    fn most_distant(&self, places: impl Iterator<Item = Position>) -> Position {
        places.max_by(|a, b| self.nearest(a).total_cmp(&self.nearest(b))).unwrap_or_default()
    }

    /// A place on a ring around the nodes, far from the endpoints that are there.
    fn around(&self, wide: f64) -> Position {
        let ring = self.spread * wide;
        let best_on =
            |ring: f64| self.most_distant((0..24).map(|turn| self.at(ring, f64::from(turn) / 24.0)));
        // A wider ring only when this one is full.
        let rings = [1.0, 1.3, 1.6, 2.0, 2.5, 3.0].map(|wider| best_on(ring * wider));
        let roomy = rings.into_iter().find(|place| self.nearest(place) > ring * 0.85);
        roomy.unwrap_or_else(|| best_on(ring * 3.0))
    }

    /// A place between the nodes, far from the endpoints that are there.
    fn between(&self) -> Position {
        // The points of a disc are two thirds of its radius from the centre on average, so this one keeps its size.
        self.most_distant(self.disc(self.spread * 1.5, 0.0))
    }

    /// A free place that keeps the greatest distance between two nodes as it is. `None` for a single node, and for a cluster
    /// that is wide enough for a ring.
    fn within_region(&self) -> Option<Position> {
        let farthest =
            |from: &Position| self.nodes.iter().map(|to| to.distance_km(*from)).fold(0.0, f64::max);
        let width = self.nodes.iter().map(farthest).fold(SMALLEST_REGION_KM, f64::max);
        // Turning the disc offers other places to each new node.
        let places = self.disc(width, self.nodes.len() as f64 * 0.1).filter(|place| farthest(place) <= width);
        (self.nodes.len() > 1 && width < 2.0 * SMALLEST_RING_KM).then(|| self.most_distant(places))
    }

    /// Places around the centre, spread like the seeds of a sunflower.
    fn disc(&self, radius: f64, turns: f64) -> impl Iterator<Item = Position> {
        const PLACES: u32 = 240;
        (0..PLACES).map(f64::from).map(move |place| {
            self.at(
                radius * libm::sqrt((place + 0.5) / f64::from(PLACES)),
                turns + place * 0.381_966_011_250_105,
            )
        })
    }
}

/// Removes all references to a node or client that was just taken off its list.
pub(super) fn remove_references(scenario: &mut Scenario, gone: Endpoint) {
    if let Some(partitioning) = &mut scenario.partitioning {
        partitioning
            .blocks
            .iter_mut()
            .for_each(|block| block.owners.retain(|owner| Endpoint::from(*owner) != gone));
    }
    scenario.links.retain(|link| !link.between.contains(&gone));
    for client in &mut scenario.clients {
        if gone.node().is_some_and(|gone| client.home == Home::Node(gone)) {
            client.home = Home::Nearest;
        }
    }
    scenario.script.retain_mut(|step| match &mut step.action {
        StepAction::Do(Action::Partition(groups)) => {
            groups.iter_mut().for_each(|group| group.retain(|endpoint| *endpoint != gone));
            groups.retain(|group| !group.is_empty());
            !groups.is_empty()
        }
        StepAction::Do(Action::Reshape(Reshape::Assign(_, owners))) => {
            owners.retain(|owner| Endpoint::from(*owner) != gone);
            !owners.is_empty()
        }
        // With different endpoints, a message number would refer to a different message.
        StepAction::Do(action) if action.is_about_a_message() => false,
        action => !action.endpoints().contains(&gone),
    });
}
