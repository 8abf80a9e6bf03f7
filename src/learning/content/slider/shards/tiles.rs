//! The nodes' tiles, which every picture of shards has.

use netsplit_geometry::Rect;
use netsplit_scenario::describe::units;
use netsplit_shards::tile::label::{Align, Label};
use netsplit_shards::tile::{Content, Form, Shape, Tile};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;

use super::{ShardsPicture, texts};

pub(super) const GAP: f64 = 4.0;
/// The height of the line with a full tile's name.
const HEAD: f64 = 22.0;

pub struct PlacedTile {
    pub node: NodeId,
    pub x: f64,
    pub y: f64,
    pub tile: Tile,
}

impl ShardsPicture {
    /// Without the node's keys or replicas.
    pub(super) fn content(&self, node: NodeId) -> Content {
        let status = self.frame.nodes[node.index()].status;
        let state = match status {
            Status::Up => "",
            Status::Paused => texts::PAUSED,
            Status::Down => texts::CRASHED,
        };
        Content {
            name: self.names.node(node).to_owned(),
            status,
            state: state.to_owned(),
            is_standby: !self.moves.members.contains(&node),
            load: self.load.nodes[node.index()].clone(),
            ..Content::default()
        }
    }

    pub(super) fn content_with_keys(&self, node: NodeId) -> Content {
        let (content, mut keys) = (self.content(node), self.moves.node(node));
        // The lab's labels with “joining” and “no change” don't fit on a phone.
        if keys.is_in_transit {
            keys.label =
                texts::before_and_after(keys.leaving, units::count(keys.arriving as u64, texts::KEY));
        } else if !keys.has_changed() && !content.is_standby {
            keys.label = units::count(keys.now as u64, texts::KEY);
        }
        Content { keys: Some(keys), ..content }
    }

    /// The widest that each tile can be in a row.
    pub(super) fn tile_width(&self, row_width: f64) -> f64 {
        (row_width + GAP) / self.nodes.len() as f64 - GAP
    }

    /// Spreads the tiles evenly over the width.
    pub(super) fn tile_row(
        &self,
        shape: Shape,
        y: f64,
        width: f64,
        content: &dyn Fn(NodeId) -> Content,
    ) -> Vec<PlacedTile> {
        let room = self.tile_width(width);
        let place = |(index, node): (usize, &NodeId)| {
            let content = content(*node);
            let mut tile = Tile::new(shape, &content);
            add_head(&mut tile);
            label_count(&mut tile, &content);
            PlacedTile { node: *node, x: index as f64 * (room + GAP) + (room - shape.width) / 2.0, y, tile }
        };
        self.nodes.iter().enumerate().map(place).collect()
    }
}

/// On a phone a server is the same dark-headed card as on a wide screen, if its name has a line to itself.
fn add_head(tile: &mut Tile) {
    if tile.shape.form == Form::Full {
        tile.badge = Some(Rect::new(0.0, 0.0, tile.shape.width, HEAD));
    }
}

/// A square tile has only a number for its keys, which a newcomer wouldn't understand.
fn label_count(tile: &mut Tile, content: &Content) {
    let keys = content.keys.as_ref().filter(|_| tile.shape.form == Form::Square);
    if let Some((keys, label)) = keys.zip(tile.labels.iter_mut().find(|label| label.class == "count")) {
        let room = Rect { x: 2.0, width: tile.shape.width - 4.0, ..label.area };
        *label = Label::new("count", &units::count(keys.now as u64, texts::KEY), 13.0, Align::Centre, room);
    }
}
