//! Which part of the map the stage shows: everything, or a closer look around a point.

use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::time::Span;

use crate::geometry::{Margin, Point, Size, View};
use crate::map::flights::{Context, Flight, flights};
use crate::map::layout::detail::Detail;
use crate::map::picture::{Stage, Target, stage};
use crate::page::effect::Effect;
use crate::run::Run;
use crate::shell::Lab;
use crate::units;

/// How long a lost message stays in sight, in seconds of wall-clock time.
const AFTERGLOW_S: f64 = 0.9;

const SCALE: (f64, f64) = (0.002, 400.0);
/// Pixels for a kilometre at which coasts can still be recognised.
const CLOSEST_MAP: f64 = 0.45;

/// The margin of the view that shows everything. It has room for the outermost cards, and on a wide map for dragging a
/// site further away.
fn margin(run: &Run) -> Margin {
    let (Size { width, height }, has_cards) = (run.ground.size, run.detail() == Detail::Cards);
    let below = if run.shows_shard_letters() { 18.0 } else { 0.0 };
    match (run.is_on_the_map(), has_cards) {
        (true, true) => Margin { side: (width * 0.3 - 90.0).max(66.0), top: 105.0, bottom: 105.0 + below },
        (true, false) => Margin { side: (width * 0.1).max(50.0), top: 50.0, bottom: 50.0 },
        (false, true) => Margin { side: (width * 0.12).clamp(66.0, 100.0), top: 84.0, bottom: 84.0 + below },
        (false, false) => Margin {
            side: (width * 0.12).clamp(52.0, 90.0),
            top: (height * 0.12).clamp(44.0, 84.0),
            bottom: (height * 0.16).clamp(56.0, 96.0) + below,
        },
    }
}

impl Lab {
    /// In pixels.
    pub fn stage_middle(&self) -> Point {
        Point::new(self.run.ground.size.width / 2.0, self.run.ground.size.height / 2.0)
    }

    /// Zooms around a point, unless something is being dragged.
    pub fn zoom(&mut self, around: Point, times: f64) {
        if self.run.ground.attention.moving.is_some() || !times.is_finite() || times <= 0.0 {
            return;
        }
        let view = &mut self.run.ground.view;
        let scale = (view.scale * times).clamp(SCALE.0, SCALE.1);
        let (dx, dy) = (around.x - view.middle.x, around.y - view.middle.y);
        view.x_km += dx / view.scale - dx / scale;
        view.y_km += dy / view.scale - dy / scale;
        view.scale = scale;
        self.run.ground.fitted = false;
    }

    pub fn pan(&mut self, by: Point) {
        if self.run.ground.attention.moving.is_some() || !by.x.is_finite() || !by.y.is_finite() {
            return;
        }
        self.run.ground.view.x_km -= by.x / self.run.ground.view.scale;
        self.run.ground.view.y_km -= by.y / self.run.ground.view.scale;
        self.run.ground.fitted = false;
    }

    pub fn resize(&mut self, size: Size) {
        if size == self.run.ground.size || size.width < 1.0 || size.height < 1.0 {
            return;
        }
        let all_were_seen = self.sees_all();
        self.run.ground.view = self.run.ground.view.recentred(self.run.ground.size, size);
        self.run.ground.size = size;
        // A view that a person chose stays, unless it would now hide what was in sight.
        if self.run.ground.fitted || (all_were_seen && !self.sees_all()) {
            self.fit();
        }
    }

    fn sees_all(&self) -> bool {
        let nodes = self.run.frame.nodes.iter().map(|node| node.position);
        let mut places = nodes.chain(self.run.frame.clients.iter().map(|client| client.position));
        let size = self.run.ground.size;
        places.all(|place| {
            let at = self.run.ground.view.point(place);
            (0.0..=size.width).contains(&at.x) && (0.0..=size.height).contains(&at.y)
        })
    }

    pub fn fit(&mut self) {
        if self.run.ground.attention.moving.is_some() {
            return;
        }
        let run = &self.run;
        let nodes = run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
        let clients =
            run.frame.clients.iter().filter(|client| run.is_placed(client)).map(|client| client.id.into());
        let places = nodes.chain(clients).filter(|one| run.is_drawn(*one)).map(|one| run.place_of(one));
        let mut view = View::fit(places, run.ground.size, run.with_room_for_keys(margin(run)));
        if run.is_on_the_map() {
            view.scale = view.scale.min(CLOSEST_MAP);
        }
        (self.run.ground.view, self.run.ground.fitted) = (view, true);
    }

    /// Lets a site fill the stage; `None` leads back to the map.
    pub fn go_inside(&mut self, site: Option<SiteId>) {
        self.cancel();
        self.drop_menu();
        self.select(None);
        self.run.ground.inside = site;
        let first = self.run.names.endpoints().into_iter().find(|one| self.run.is_drawn(*one));
        self.run.ground.attention.endpoint_stop = first;
        self.effects.extend(first.map(|first| Effect::Focus(Target::Endpoint(first))));
        self.fit();
    }

    pub fn stage(&self) -> Stage {
        let mut stage = stage(&self.run, self.shown.watched, self.present.hides());
        self.add_keys(&mut stage);
        // The status line says why there is no leader, and a presentation keeps that for the reveal.
        if !self.page.route.is_chapter() {
            stage.leaderless.clear();
        }
        stage
    }

    /// The messages on their way. `into` is reused.
    pub fn flights(&self, into: &mut Vec<Flight>) {
        let afterglow = units::SPEEDS[self.clock.speed].0 as f64 * AFTERGLOW_S;
        let context =
            Context { run: &self.run, afterglow: Span(afterglow as u64), lit: &self.pointed_writes() };
        flights(&context, into);
    }
}
