//! The key-space bar above the nodes' tiles, with the phase of a move.

use netsplit_geometry::Rect;
use netsplit_shards::Shards;
use netsplit_shards::bar::{Bar, Source};
use netsplit_shards::health::Health;
use netsplit_shards::ring::short_name;
use netsplit_shards::tile::label::{Align, Label};
use netsplit_shards::tile::{Content, Form, Highlight, Replica, Shape, Surroundings};

use super::tiles::GAP;
use super::{Layout, ShardsPicture, font_size, texts};

/// In a lower picture, a bar with a histogram gets lower segments, so that the tiles have room to state their load.
const LOW_PICTURE: f64 = 170.0;
const LOW_SEGMENT: f64 = 30.0;
const WIDE_TILE: f64 = 150.0;
/// A wide tile that touched the bar would seem to belong to the shard above it.
const BELOW_BAR: f64 = 16.0;

impl ShardsPicture {
    pub(super) fn lay_out_ranges(&self, shards: &Shards<'_>, (width, height): (f64, f64)) -> Layout {
        let (health, highlight) = (&Health::default(), &Highlight::default());
        let mut bar = Bar::of(&Source {
            shards,
            names: &self.names,
            has_ranges: self.has_ranges,
            health,
            demand: self.demand.as_ref(),
            spotlight: None,
            marked: &[],
            is_editable: false,
            drag: None,
            width,
        });
        if height < LOW_PICTURE && bar.histogram.is_some() && bar.segment_height > LOW_SEGMENT {
            bar.height -= std::mem::replace(&mut bar.segment_height, LOW_SEGMENT) - LOW_SEGMENT;
        }
        let font = font_size(width) + 2.0;
        let heading = if self.options.shows_move { 1.8 * font } else { 0.0 };
        let shape = shape(self.tile_width(width), height - heading - bar.height - GAP);
        let above_tiles = heading + bar.height + GAP + if shape.form == Form::Wide { BELOW_BAR } else { 0.0 };
        let top = ((height - above_tiles - shape.height) / 2.0).max(0.0);
        let surroundings = Surroundings { shards, health, highlight, session: None };
        let content = |node| {
            let mut content =
                Content { replicas: Replica::all_on(node, &surroundings), ..self.content(node) };
            // Beside the shards, there is room for three letters.
            if matches!(shape.form, Form::Short | Form::Line) {
                content.name = short_name(&content.name);
            }
            content
        };
        let phase = || {
            Label::new("note", &self.phase(shards), font, Align::Left, Rect::new(0.0, top, width, heading))
        };
        Layout {
            tiles: self.tile_row(shape, top + above_tiles, width, &content),
            labels: self.options.shows_move.then(phase).into_iter().collect(),
            bar: Some((bar, top + heading)),
            ..Layout::default()
        }
    }

    fn phase(&self, shards: &Shards<'_>) -> String {
        let moving = || self.moves.keys.iter().filter(|key| key.moves());
        let Some(key) = moving().next() else { return texts::BEFORE_MOVE.to_owned() };
        if shards.map.moves.is_empty() {
            texts::now_serves(self.names.node(key.to))
        } else if shards.map.moves.iter().any(|moving| moving.sealing) {
            texts::HANDOVER.to_owned()
        } else {
            texts::copying(
                self.names.node(key.from),
                moving().filter(|key| !key.is_pending).count(),
                moving().count(),
            )
        }
    }
}

/// The most detailed tile that fits.
fn shape(width: f64, height: f64) -> Shape {
    let wide =
        Shape::all(Form::Wide, width).filter(|one| width >= WIDE_TILE && one.height + BELOW_BAR <= height);
    let others = [Form::Full, Form::Short].into_iter().flat_map(|form| Shape::all(form, width));
    wide.chain(others).find(|one| one.height <= height).unwrap_or_else(|| Shape::new(Form::Line, width))
}
