//! The part of the world that the map shows: zooming, panning and fitting.

use netsplit_sim::frame::ClientFrame;
use netsplit_sim::ids::{Endpoint, SiteId};

use super::{Map, MapState, north};
use crate::map::layout::detail::Detail;
use crate::map::layout::tiles::TileState;
use crate::state::geometry::{Margin, Orientation, Point, Size, View};
use crate::state::page::effect::Effect;
use crate::state::run::Run;
use crate::state::run::projection::project;
use crate::state::run::selection::Target;
use crate::state::workspace::Workspace;

/// A character nearer than this to a shop counts as being at it.
const COUNTER_KM: f64 = 50.0;

const SCALE: (f64, f64) = (0.002, 400.0);
/// The highest scale at which coasts are still recognisable, in pixels per kilometre.
const CLOSEST_MAP: f64 = 0.45;
/// Positions are whole kilometres, so at a higher scale a dragged tile would move in visible steps.
const CLOSEST_TILES: f64 = 1.0;

/// The margin of the view that shows everything. It has room for the outermost cards, and on a wide map for dragging a
/// site further away.
fn margin(map: Map<'_>) -> Margin {
    let (Size { width, height }, has_cards) = (map.state.size, map.detail() == Detail::Cards);
    match (map.shows_world(), has_cards) {
        (false, _) if map.has_client_cards() => Margin { side: 112.0, top: 84.0, bottom: 100.0 },
        (true, _) if map.has_client_cards() => Margin { side: 112.0, top: 20.0, bottom: 20.0 },
        (true, true) if map.has_slim_cards() => Margin { side: 50.0, top: 60.0, bottom: 60.0 },
        (true, true) => Margin { side: (width * 0.3 - 90.0).max(66.0), top: 105.0, bottom: 105.0 },
        (true, false) if map.is_shop_scene() => Margin { side: 62.0, top: 50.0, bottom: 50.0 },
        (true, false) => Margin { side: (width * 0.1).max(50.0), top: 50.0, bottom: 50.0 },
        (false, true) => Margin { side: (width * 0.12).clamp(66.0, 100.0), top: 84.0, bottom: 84.0 },
        (false, false) => Margin {
            side: (width * 0.12).clamp(52.0, 90.0),
            top: (height * 0.12).clamp(44.0, 84.0),
            bottom: (height * 0.16).clamp(56.0, 96.0),
        },
    }
}

impl MapState {
    pub fn zoom_centre(&mut self, times: f64) {
        self.zoom(Point::new(self.size.width / 2.0, self.size.height / 2.0), times);
    }

    /// Zooms around a point, unless something is being dragged.
    pub fn zoom(&mut self, around: Point, times: f64) {
        if self.moving.is_some() || !times.is_finite() || times <= 0.0 {
            return;
        }
        let view = &mut self.view;
        let scale = (view.scale * times).clamp(SCALE.0, SCALE.1);
        let (dx, dy) = (around.x - view.middle.x, around.y - view.middle.y);
        view.x_km += dx / view.scale - dx / scale;
        view.y_km += dy / view.scale - dy / scale;
        view.scale = scale;
        self.fitted = false;
    }

    pub fn pan(&mut self, by: Point) {
        if self.moving.is_some() || !by.x.is_finite() || !by.y.is_finite() {
            return;
        }
        self.view.x_km -= by.x / self.view.scale;
        self.view.y_km -= by.y / self.view.scale;
        self.fitted = false;
    }

    pub fn resize(&mut self, workspace: &Workspace, size: Size) {
        if size == self.size || size.width < 1.0 || size.height < 1.0 {
            return;
        }
        let run = &workspace.runs[self.side];
        let showed_all = self.shows_all(run);
        self.view = self.view.recentred(self.size, size);
        self.size = size;
        // A view that the user chose stays, unless it would now hide something that was visible.
        if self.fitted || (showed_all && !self.shows_all(run)) {
            self.fit(workspace);
        }
    }

    fn shows_all(&self, run: &Run) -> bool {
        let nodes = run.frame.nodes.iter().map(|node| node.position);
        nodes.chain(run.frame.clients.iter().map(|client| client.position)).all(|place| {
            let at = self.view.point(place);
            (0.0..=self.size.width).contains(&at.x) && (0.0..=self.size.height).contains(&at.y)
        })
    }

    /// Leaves a site that has become empty. A fitted view also follows a node or client that has moved out of sight.
    pub(super) fn follow_sites(&mut self, workspace: &Workspace, has_moved: bool) {
        let run = &workspace.runs[self.side];
        let is_gone = |site: SiteId| !run.is_occupied(site) && !run.session.is_replaying();
        self.menu.take_if(|target| matches!(*target, Target::Site(site) if is_gone(site)));
        let has_left = self.inside.take_if(|site| is_gone(*site)).is_some();
        if has_left || has_moved && run.has_sites() && self.fitted && !self.shows_all(run) {
            self.fit(workspace);
        }
    }

    /// Shows the whole cluster, unless something is being dragged.
    pub fn fit(&mut self, workspace: &Workspace) {
        self.fit_run(&workspace.runs[self.side], workspace);
    }

    pub(crate) fn fit_run(&mut self, run: &Run, workspace: &Workspace) {
        if self.moving.is_some() {
            return;
        }
        self.tiles = TileState::anchored(run);
        // The order of the tiles depends on the orientation, so it is set before anything is laid out.
        let shows_world = self.read_run(run, workspace).shows_world();
        self.view.orientation = if shows_world { north::orientation(run) } else { Orientation::default() };
        let map = self.read_run(run, workspace);
        let nodes = run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
        let clients =
            run.frame.clients.iter().filter(|client| is_placed(run, client)).map(|client| client.id.into());
        let places = nodes
            .chain(clients)
            .filter(|one| self.is_still || map.is_drawn(*one))
            .map(|one| run.place_of(one));
        // Zooming in on a shop that has come closer would make its link look longer.
        let origins = run.session.scenario().sites.iter().filter(|_| map.is_shop_scene());
        let places = places.chain(origins.map(|site| project(site.place)));
        let mut view = View::fit(places, self.view.orientation, self.size, margin(map));
        if map.shows_world() {
            view.scale = view.scale.min(CLOSEST_MAP);
        } else if map.is_tiled() {
            view.scale = view.scale.min(CLOSEST_TILES);
        }
        (self.view, self.fitted) = (view, true);
    }

    /// Lets a site fill the map. `None` returns to the world.
    pub fn go_inside(&mut self, workspace: &mut Workspace, site: Option<SiteId>) {
        self.cancel(workspace);
        self.dismiss_menu(&mut workspace.clock);
        workspace.runs[self.side].selected = None;
        self.inside = site;
        let map = self.read(workspace);
        let first = map.run.names.endpoints().into_iter().find(|one| map.is_drawn(*one));
        self.endpoint_stop = first;
        workspace.out.extend(first.map(|first| Effect::Focus(self.side, Target::Endpoint(first))));
        self.fit(workspace);
    }
}

/// Whether a client has its own position on the map, rather than just being at a shop.
fn is_placed(run: &Run, client: &ClientFrame) -> bool {
    let shop = run.place_of(client.home.into());
    !run.is_from_scene() || client.position.distance_km(shop) > COUNTER_KM
}
