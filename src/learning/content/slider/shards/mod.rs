//! The slider stage's picture of a sharded cluster. It follows the run, and arranges the lab's pictures in the scene's box.

mod keys;
mod ranges;
mod remainder;
mod ring;
#[cfg(test)]
mod tests;
mod texts;
mod tiles;

use netsplit_protocols::partitioning::Partitioned;
use netsplit_scenario::Session;
use netsplit_scenario::describe::Names;
use netsplit_scenario::format::fields::Fields;
use netsplit_scenario::format::tree::Value;
use netsplit_shards::bar::Bar;
use netsplit_shards::demand::Demand;
use netsplit_shards::load::{self, Load};
use netsplit_shards::moves::Moves;
use netsplit_shards::ring::Ring;
use netsplit_shards::tile::label::Label;
use netsplit_shards::{Pointed, Shards};
use netsplit_sim::frame::Frame;
use netsplit_sim::history::Many;
use netsplit_sim::ids::{Key, NodeId};

pub use keys::KeyCell;
pub use remainder::KeyBox;
pub use tiles::PlacedTile;

/// The table `[slider.shards]`.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    kind: Kind,
    shows_demand: bool,
    shows_scan: bool,
    shows_move: bool,
    /// The names of the nodes in the order of the palette, for the picture of remainders.
    colours: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Keys,
    Ranges,
    Ring,
}

impl Options {
    pub(super) fn read(fields: &mut Fields<'_>) -> Self {
        let kind = fields.value("picture", texts::A_PICTURE, |value| match value {
            Value::Text(name) if name == "keys" => Some(Kind::Keys),
            Value::Text(name) if name == "ranges" => Some(Kind::Ranges),
            Value::Text(name) if name == "ring" => Some(Kind::Ring),
            _ => None,
        });
        Self {
            kind: kind.unwrap_or(Kind::Ranges),
            shows_demand: fields.boolean("demand").unwrap_or(false),
            shows_scan: fields.boolean("scan").unwrap_or(false),
            shows_move: fields.boolean("move").unwrap_or(false),
            colours: crate::scene::read::texts(fields, "colours"),
        }
    }
}

pub struct ShardsPicture {
    options: Options,
    frame: Frame,
    names: Names,
    /// In the order in which they are drawn, with the spares last.
    nodes: Vec<NodeId>,
    is_modulo: bool,
    has_ranges: bool,
    load: Load,
    moves: Moves,
    demand: Option<Demand>,
    /// The first and the last key of the latest scan.
    scan: Option<(Key, Key)>,
}

/// Everything to draw, in pixels.
#[derive(Default)]
pub struct Layout {
    /// With its upper edge.
    pub bar: Option<(Bar, f64)>,
    pub ring: Option<Ring>,
    pub keys: Vec<KeyCell>,
    pub tiles: Vec<PlacedTile>,
    /// Below the labels.
    pub boxes: Vec<KeyBox>,
    pub labels: Vec<Label>,
}

impl ShardsPicture {
    pub(super) fn new(options: &Options) -> Self {
        Self {
            options: options.clone(),
            frame: Frame::default(),
            names: Names::default(),
            nodes: Vec::new(),
            is_modulo: false,
            has_ranges: false,
            load: Load::default(),
            moves: Moves::default(),
            demand: None,
            scan: None,
        }
    }

    pub(super) fn update(&mut self, session: &mut Session, frame: &Frame) {
        let Some(shards) = Shards::of(frame, Pointed::default()) else { return };
        if self.nodes.is_empty() {
            self.read_setup(session, frame);
        }
        self.frame.clone_from(frame);
        self.load.update(session, frame, load::WINDOW);
        let history = session.cluster().history();
        self.moves.follow(session, &shards);
        self.demand = self.options.shows_demand.then(|| Demand::steady(history, shards.map, frame.now));
        if self.options.shows_scan {
            self.scan = history.queries.iter().rev().find_map(|query| match query.many {
                Many::Scan { from, .. } => Some((from, Key(from.0 + query.parts.checked_sub(1)?))),
                _ => None,
            });
        }
    }

    fn read_setup(&mut self, session: &Session, frame: &Frame) {
        let Some(layout) = session.layout() else { return };
        let scheme = (layout.partitioner().about)();
        (self.is_modulo, self.has_ranges) = (scheme.id == "modulo", scheme.ordered);
        self.names = session.names().clone();
        let spares = frame.nodes.iter().map(|node| node.id).filter(|node| !layout.nodes.contains(node));
        self.nodes = layout.nodes.iter().copied().chain(spares).collect();
    }

    /// Empty if the run isn't sharded.
    pub fn layout(&self, size: (f64, f64)) -> Layout {
        let Some(shards) = Shards::of(&self.frame, Pointed::default()) else { return Layout::default() };
        match self.options.kind {
            Kind::Keys => self.lay_out_keys(&shards, size),
            Kind::Ranges => self.lay_out_ranges(&shards, size),
            Kind::Ring => {
                self.lay_out_remainders(&shards, size).unwrap_or_else(|| self.lay_out_ring(&shards, size))
            }
        }
    }

    /// Describes the picture for screen readers.
    pub fn spoken(&self) -> String {
        let node = |node: &NodeId| texts::spoken_node(self.names.node(*node), self.moves.node(*node).label);
        self.nodes.iter().map(node).collect::<Vec<_>>().join(" ")
    }
}

/// The size of the picture's own labels in a box of this width.
fn font_size(width: f64) -> f64 {
    (width / 38.0).clamp(13.0, 17.0)
}
