//! The hash ring beside each node's keys. A scheme without a ring has only the keys.

use netsplit_geometry::Rect;
use netsplit_scenario::describe;
use netsplit_shards::Shards;
use netsplit_shards::health::Health;
use netsplit_shards::ring::{Focus, Ring, Source, short_name};
use netsplit_shards::tile::label::{Align, Label};
use netsplit_shards::tile::{Content, Form, Shape, Tile};
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::time::Span;

use super::tiles::GAP;
use super::{Layout, PlacedTile, ShardsPicture, font_size, texts};

/// For how much of the run's time each key serves as the example.
const EXAMPLE_LASTS: Span = Span::from_ms(400);
/// In a smaller ring, text would cover the keys.
const LABELLED_RADIUS: f64 = 110.0;
/// The least width of the tiles beside the ring.
const COLUMN: f64 = 148.0;

impl ShardsPicture {
    pub(super) fn lay_out_ring(&self, shards: &Shards<'_>, (width, height): (f64, f64)) -> Layout {
        let example = Key((self.frame.now.0 / EXAMPLE_LASTS.0 % self.moves.keys.len() as u64) as u32);
        let example = (self.moves.follows_ring && self.moves.change.is_none()).then_some(example);
        let focus = Focus { key: example, ..Focus::default() };
        let source =
            Source { shards, moves: &self.moves, health: &Health::default(), names: &self.names, focus };
        let mut ring = Ring::new(source, width - COLUMN.max(0.3 * width) - GAP, height);
        if let Some(ring) = ring.as_mut().filter(|ring| ring.radius < LABELLED_RADIUS) {
            // The first label marks hash 0.
            ring.labels.truncate(1);
            ring.leaders.clear();
        }
        let (left, columns) = ring.as_ref().map_or((0.0, 2), |ring| (ring.width + GAP, 1));
        let (font, rows) = (font_size(width) + 1.0, self.nodes.len().div_ceil(columns) as f64);
        let lines = self.explanation(shards, example);
        let heading = 1.3 * font * lines.len() as f64 + GAP;
        let room = ((height - heading) / rows - GAP).min(Form::Keys.height());
        let tile_width = (width - left + GAP) / columns as f64 - GAP;
        let shape = if room >= Form::Square.height() {
            Shape { height: room, ..Shape::new(Form::Keys, tile_width) }
        } else {
            Shape::new(Form::Line, tile_width)
        };
        let top = ((height - heading - rows * (shape.height + GAP)) / 2.0).max(0.0);
        let tile = |(index, node): (usize, &NodeId)| PlacedTile {
            node: *node,
            x: left + (index % columns) as f64 * (shape.width + GAP),
            y: top + heading + (index / columns) as f64 * (shape.height + GAP),
            // A tile's disc is as small as the one on the ring, so both have the same short name.
            tile: Tile::new(
                shape,
                &Content { name: short_name(self.names.node(*node)), ..self.content_with_keys(*node) },
            ),
        };
        let label = |(index, text): (usize, &String)| {
            let room = Rect::new(left, top + 1.3 * font * index as f64, width - left, 1.3 * font);
            Label::new("", text, font, Align::Centre, room)
        };
        Layout {
            ring,
            tiles: self.nodes.iter().enumerate().map(tile).collect(),
            labels: lines.iter().enumerate().map(label).collect(),
            ..Layout::default()
        }
    }

    /// Lines may be empty, so that the tiles stay where they are.
    fn explanation(&self, shards: &Shards<'_>, example: Option<Key>) -> Vec<String> {
        let keys = &self.moves.keys;
        if let Some(key) = example {
            let percent = 100.0 * shards.map.picture.places[key.0 as usize] as f64 / u64::MAX as f64;
            let owner = self.names.node(keys[key.0 as usize].now);
            return vec![texts::hashes_to(describe::key(key), percent), texts::belongs_to(owner)];
        }
        let moved = keys.iter().filter(|key| key.shown_on() != key.from).count();
        let moved =
            self.moves.change.as_ref().map(|_| [texts::moved(moved, keys.len()), texts::HOLLOW.to_owned()]);
        if !self.is_modulo {
            return moved.unwrap_or_default().into();
        }
        vec![
            texts::modulo_rule(shards.map.nodes.len()),
            moved.map(|parts| parts.join(" ")).unwrap_or_default(),
        ]
    }
}
