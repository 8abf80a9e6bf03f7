//! The picture that an address opens with, computed without a browser. The site's build draws the examples with it.

use netsplit_diagram::{Canvas, Overlay, draw};
use netsplit_shards::ring::Ring;

use super::{Lab, Preferences, To};
use crate::design::sharding::ring::ring;
use crate::map::picture::MapPicture;
use crate::map::picture::still::{StillClient, simplify};
use crate::state::geometry::{Rect, Size};
use crate::state::on_demand::Opaque;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::teach::share::pictures::BAR_MARGIN;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// As in the lab.
    Full,
    /// Large cards that fill a small picture. The clients are left to [`Lab::still_clients`].
    Small,
    /// The same, with small cards at their true places.
    ToScale,
}

pub enum Still {
    Map(Box<MapPicture>),
    Ring(Box<Ring>),
    /// As an SVG element.
    Diagram(String),
}

impl Lab {
    /// Opens an address, and plays its run to the address's moment.
    pub fn paused_at(hash: &str) -> Self {
        let mut lab = Self::new("", hash, &Preferences { reduced_motion: true, ..Preferences::default() });
        while lab.clock().rebuilding {
            lab.tick(0.0, &mut || true);
        }
        lab.tick(0.0, &mut || true);
        lab
    }

    /// The map as the lab shows it at this size, below the key space if it has one.
    fn still_map(&mut self, size: Size, adjust: fn(&mut MapPicture)) -> MapPicture {
        let bar = self.design.sharding.bar(&self.workspace, Side::A, size.width - 2.0 * BAR_MARGIN);
        let height = size.height - bar.as_ref().map_or(0.0, |bar| bar.height + 2.0 * BAR_MARGIN);
        self.dispatch(To::A, &|lab, side| lab.maps[side].resize(&lab.workspace, Size { height, ..size }));
        self.tick(0.0, &mut || true);
        MapPicture { key_space: bar.map(Opaque::new), ..self.picture_with(Side::A, adjust) }
    }

    /// The main view.
    pub fn still(&mut self, size: Size, layout: Layout) -> Still {
        if self.page().is_open(Panel::SPACE_TIME) {
            self.inspect.update_diagram(&self.workspace, Side::A);
        }
        if let Some((recording, view)) = self.inspect.views[Side::A].spacetime.shown() {
            let (run, mut view) = (self.run(Side::A), view.clone());
            view.words.extend(run.names.nodes.iter().cloned().zip(run.map_names().nodes));
            let canvas = Canvas { width: size.width, height: size.height };
            return Still::Diagram(draw(recording, &view, &Overlay::default(), canvas).svg());
        }
        if let Some(ring) = ring(&self.workspace, Side::A, size) {
            return Still::Ring(Box::new(ring));
        }
        if layout == Layout::Full {
            return Still::Map(Box::new(self.still_map(size, |_| {})));
        }
        self.maps[Side::A].become_still(layout == Layout::ToScale);
        Still::Map(Box::new(self.still_map(size, simplify)))
    }

    /// The clients of the last small map.
    pub fn still_clients(&self) -> Vec<StillClient> {
        self.map(Side::A).still_clients(self.results.meters.latencies(Side::A))
    }

    pub fn in_sync_cards(&self) -> Vec<Rect> {
        self.map(Side::A).in_sync_cards()
    }

    /// The areas of the last small map that a client must not cover.
    pub fn taken_areas(&self, picture: &MapPicture) -> Vec<Rect> {
        self.map(Side::A).taken_areas(picture)
    }
}
