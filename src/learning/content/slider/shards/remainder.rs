//! Draws “hash mod n”: a numbered card for each node, with its keys' hashes. One key is worked out, so that the reader can check
//! why it moves. A key keeps the colour of its first node, so the moved keys stand out.

use netsplit_geometry::Rect;
use netsplit_protocols::partitioning::modulo;
use netsplit_scenario::describe;
use netsplit_shards::Shards;
use netsplit_shards::moves::node_colour;
use netsplit_shards::names::Colour;
use netsplit_shards::tile::label::{Align, Label};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, NodeId};

use super::tiles::GAP;
use super::{Layout, ShardsPicture, font_size, texts};

/// A real hash has up to 20 digits. Modulo this number, it has two, and the same remainders for up to six nodes.
const SHORT_HASHES: u64 = 60;
/// A card has room for this many keys across, and down.
const ACROSS: usize = 3;
const DOWN: usize = 4;

pub struct KeyBox {
    /// A class of the style sheet.
    pub class: &'static str,
    pub colour: Colour,
    pub area: Rect,
}

impl ShardsPicture {
    /// A scene may order its nodes differently for a ring, and a node should have the same colour in both pictures.
    fn colour(&self, node: NodeId) -> Colour {
        let place = self.options.colours.iter().position(|name| name == self.names.node(node));
        place.map_or_else(|| node_colour(node), Colour::nth)
    }

    /// `None` unless one node can join, the short hashes give the true remainders, and the keys fit.
    pub(super) fn lay_out_remainders(
        &self,
        shards: &Shards<'_>,
        (width, height): (f64, f64),
    ) -> Option<Layout> {
        let (after, now) = (self.nodes.len(), shards.map.nodes.len());
        let before = after.checked_sub(1).filter(|_| self.is_modulo)?;
        let is_exact = [before, after].iter().all(|nodes| SHORT_HASHES.is_multiple_of(*nodes as u64));
        let hashes: Vec<u64> = shards.map.picture.places.iter().map(|hash| hash % SHORT_HASHES).collect();
        // The same key serves before and after the join. It leaves the first node.
        let moves = |hash: &u64| {
            *hash >= 10 && modulo::bucket(*hash, before) == 0 && modulo::bucket(*hash, after) > 0
        };
        let example = hashes.iter().position(|hash| is_exact && moves(hash))?;
        let (key, hash, place) =
            (describe::key(Key(example as u32)), hashes[example], self.moves.keys.get(example)?);
        let worked = |nodes: usize, owner: NodeId| {
            texts::remainder(&key, hash, nodes, modulo::bucket(hash, nodes), self.names.node(owner))
        };
        let lines = match now {
            _ if now == before && self.moves.change.is_none() => {
                [texts::has_hash(&key, hash), worked(before, place.now)]
            }
            _ if now == after && place.moves() => [worked(before, place.from), worked(after, place.to)],
            _ => return None,
        };
        let font = (font_size(width) * (height / 220.0).clamp(1.0, 1.3)).min(width / 22.0);
        let (line, mut layout) = (1.3 * font, Layout::default());
        let heading = |(index, text): (usize, &String)| {
            Label::new("", text, font, Align::Centre, Rect::new(0.0, line * index as f64, width, line))
        };
        layout.labels.extend(lines.iter().enumerate().map(heading));

        // The remainder counts the members in the order of their ids.
        let mut nodes = self.nodes.clone();
        nodes.put_in_order();
        let (top, room) = (2.0 * line + GAP, self.tile_width(width));
        let bottom = height.min(top + line * 1.2 + room * 1.1);
        for (index, node) in nodes.iter().enumerate() {
            let card = Rect::new(index as f64 * (room + GAP), top, room, bottom - top);
            let (head, colour, name) =
                (Rect { height: 1.2 * line, ..card }, self.colour(*node), self.names.node(*node));
            let number = nodes
                .iter()
                .filter(|other| shards.map.nodes.contains(other))
                .position(|member| member == node);
            let title = number.map_or_else(|| name.to_owned(), |number| texts::numbered(number, name));
            layout.boxes.push(KeyBox {
                class: if number.is_some() { "node-card" } else { "node-card standby" },
                colour,
                area: card,
            });
            layout.boxes.extend(number.map(|_| KeyBox { class: "node-head", colour, area: head }));
            layout.labels.push(Label::new(
                if number.is_some() { "on-head" } else { "quiet" },
                &title,
                font,
                Align::Centre,
                head,
            ));

            let mut keys: Vec<usize> = (0..hashes.len())
                .filter(|key| self.moves.keys.get(*key).is_some_and(|key| key.shown_on() == *node))
                .collect();
            // The worked key comes first, and takes two places.
            if let Some(place) = keys.iter().position(|key| *key == example) {
                keys[..=place].rotate_right(1);
            }
            let cell = ((room - GAP) / ACROSS as f64, (card.bottom() - head.bottom() - GAP) / DOWN as f64);
            let mut slot = 0;
            for index in keys {
                let is_example = index == example;
                let (x, y) = (
                    card.x + GAP / 2.0 + cell.0 * (slot % ACROSS) as f64,
                    head.bottom() + GAP / 2.0 + cell.1 * (slot / ACROSS) as f64,
                );
                let area = Rect::new(x, y, cell.0 * if is_example { 2.0 } else { 1.0 }, cell.1)
                    .grown(-0.07 * cell.0.min(cell.1));
                slot += 1 + usize::from(is_example);
                (slot <= ACROSS * DOWN).then_some(())?;
                let text =
                    if is_example { texts::key_with_hash(&key, hash) } else { hashes[index].to_string() };
                let class = if is_example { "key-box worked" } else { "key-box" };
                layout.boxes.push(KeyBox { class, colour: self.colour(self.moves.keys[index].from), area });
                layout.labels.push(Label::new("", &text, font, Align::Centre, area));
            }
        }
        Some(layout)
    }
}
