//! The keys in order, each with its hash and a line to its node.

use netsplit_geometry::Rect;
use netsplit_protocols::partitioning::modulo;
use netsplit_scenario::describe;
use netsplit_shards::Shards;
use netsplit_shards::moves::node_colour;
use netsplit_shards::names::{Colour, key_range};
use netsplit_shards::tile::label::{Align, Label, text_width};
use netsplit_shards::tile::{Form, Shape};
use netsplit_sim::ids::Key;

use super::{Layout, ShardsPicture, font_size, texts};

/// A narrower cell has no room for text.
const LABELLED_CELL: f64 = 22.0;
/// The least room for a short tile: its own width, and the picture's height.
const SHORT_TILE: (f64, f64) = (74.0, 200.0);

pub struct KeyCell {
    pub area: Rect,
    pub colour: Colour,
    /// The height of the column of requests above it.
    pub demand: f64,
    /// Where its line ends. Of many keys, only the scanned ones have a line.
    pub target: Option<(f64, f64)>,
    pub is_scanned: bool,
}

/// A line of text through all cells: its heading, and its text for each key.
type Row = (String, Vec<String>);

impl ShardsPicture {
    pub(super) fn lay_out_keys(&self, shards: &Shards<'_>, (width, height): (f64, f64)) -> Layout {
        let (count, font) = (self.moves.keys.len() as f64, font_size(width));
        let (line, margin) = (1.3 * font, 3.1 * font);
        let cell = (width - margin) / count;
        let is_labelled = cell >= LABELLED_CELL;
        let rows = if is_labelled { self.rows(shards) } else { vec![(texts::KEY.to_owned(), Vec::new())] };
        let top = if self.demand.is_some() { (0.19 * height).max(line) } else { line } + 3.0;
        let strip = Rect::new(margin, top, width - margin, line * rows.len() as f64 + 4.0);

        let room = self.tile_width(width);
        let has_load = self.load.nodes.iter().any(|node| node.busy.is_some());
        let form = if has_load && room >= SHORT_TILE.0 && height >= SHORT_TILE.1 {
            Form::Short
        } else {
            Form::Square
        };
        let (shape, y) = (Shape::new(form, room.min(120.0)), height - form.height());
        let tiles = self.tile_row(shape, y, width, &|node| self.content_with_keys(node));
        let mut layout = Layout { tiles, ..Layout::default() };

        let rates = self.demand.as_ref().map_or(&[][..], |demand| &demand.by_key);
        let highest = rates.iter().copied().fold(f64::MIN_POSITIVE, f64::max);
        for (index, key) in self.moves.keys.iter().enumerate() {
            let Some(owner) = layout.tiles.iter_mut().find(|tile| tile.node == key.shown_on()) else {
                continue;
            };
            let is_scanned =
                self.scan.is_some_and(|(first, last)| (first..=last).contains(&Key(index as u32)));
            owner.tile.is_lit |= is_scanned;
            layout.keys.push(KeyCell {
                area: Rect { x: strip.x + cell * index as f64, width: cell, ..strip },
                colour: node_colour(owner.node),
                demand: rates.get(index).map_or(0.0, |rate| rate / highest * (top - 3.0)),
                target: (is_labelled || is_scanned).then_some((owner.x + shape.width / 2.0, y)),
                is_scanned,
            });
        }
        for (index, (heading, cells)) in rows.iter().enumerate() {
            let room = Rect::new(0.0, top + 2.0 + line * index as f64, margin - 3.0, line);
            layout.labels.push(Label::new("quiet", heading, font, Align::Right, room));
            for (text, key) in cells.iter().zip(&layout.keys) {
                let room = Rect { x: key.area.x + 1.0, width: cell - 2.0, ..room };
                layout.labels.push(Label::new(
                    if index == 0 { "note" } else { "" },
                    text,
                    font,
                    Align::Centre,
                    room,
                ));
            }
        }
        layout.labels.extend(self.heading(Rect { y: 0.0, height: line, ..strip }, cell, font));
        layout
    }

    fn rows(&self, shards: &Shards<'_>) -> Vec<Row> {
        let (hashes, nodes) = (&shards.map.picture.places, shards.map.nodes.len());
        let names = (0..self.moves.keys.len() as u32).map(|key| describe::key(Key(key)));
        let mut rows = vec![(texts::KEY.to_owned(), names.collect())];
        if !hashes.is_empty() {
            rows.push((
                texts::HASH.to_owned(),
                hashes.iter().map(|hash| format!("{:02}", hash % 100)).collect(),
            ));
        }
        // The reader can check the remainder only if the hash's last two digits decide it.
        if self.is_modulo && 100_usize.is_multiple_of(nodes) {
            let remainders = hashes.iter().map(|hash| modulo::bucket(*hash, nodes).to_string());
            rows.push((texts::modulo(nodes), remainders.collect()));
        }
        rows
    }

    /// Names the columns of requests, or else the scan.
    fn heading(&self, room: Rect, cell: f64, font: f64) -> Option<Label> {
        if self.demand.is_some() {
            // Every skewed distribution has its popular keys on the left.
            return Some(Label::new("quiet", texts::PER_KEY, font, Align::Right, room));
        }
        let (first, last) = self.scan?;
        let text = texts::scan(key_range(first, last));
        let (middle, width) =
            (room.x + cell * f64::from(first.0 + last.0 + 1) / 2.0, text_width(&text, font));
        let x = (middle - width / 2.0).min(room.right() - width).max(0.0);
        Some(Label::new("note", &text, font, Align::Centre, Rect { x, width, ..room }))
    }
}
