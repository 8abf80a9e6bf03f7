//! The map: nodes, clients, links and messages in pixels, and the gestures on them.
//!
//! [`MapState`] is the map's state, which `input` and `viewport` change. [`Map`] pairs that state with its run for read-only
//! queries: `layout` computes positions, [`picture`] and [`flights`] produce the shapes that the page draws, and `menu` fills
//! the menus.

pub mod dots;
pub mod flights;
pub mod health;
pub(crate) mod input;
pub mod layout;
mod maps;
pub mod menu;
pub mod messages;
pub mod north;
mod partition;
pub mod pen;
pub mod picture;
pub(crate) mod round_trip;
mod sample;
mod selection;
pub(crate) mod sharding_code;
pub mod stroke;
pub(crate) mod texts;
mod viewport;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use netsplit_sim::ids::{Endpoint, MessageId, NodeId, SiteId};
use netsplit_sim::setup::Position;

use crate::design::membership::Place;
use crate::map::layout::detail::Chosen;
use crate::state::geometry::{Point, Rect, Size, View};
use crate::state::run::Run;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::run::values::Values;
use crate::state::workspace::Workspace;
use health::Health;
use input::state::Gesture;
use layout::cards::Layout;
use layout::tiles::TileState;
pub use maps::Maps;
use stroke::Stroke;

/// The size until the page has measured the map.
const DEFAULT_SIZE: Size = Size { width: 600.0, height: 480.0 };

/// The map of one side.
pub struct MapState {
    side: Side,
    size: Size,
    view: View,
    /// Whether the view shows the whole cluster. Then it is fitted again when the map is resized.
    fitted: bool,
    /// The site that fills the map, instead of the world.
    inside: Option<SiteId>,
    hold: Gesture,
    /// The endpoint that is being moved, and where it is now.
    moving: Option<(Endpoint, Position)>,
    /// Whether its whole site moves with it.
    carries_site: bool,
    /// The other sites' cards when that site was picked up, and the one that it is now held over.
    resting_cards: Vec<(SiteId, Rect)>,
    drop_site: Option<SiteId>,
    /// Whether this drag has added a step to the script yet.
    has_recorded_move: bool,
    /// Whether the keyboard moves it.
    grabbed: bool,
    /// Where Tab enters the group of endpoints, and the group of links.
    endpoint_stop: Option<Endpoint>,
    link_stop: Option<(Endpoint, Endpoint)>,
    /// The stroke that a button has made, and the real time until which it is shown.
    shown_stroke: Option<(Stroke, f64)>,
    hovered: Option<MessageId>,
    menu: Option<Target>,
    health: Health,
    /// Cached, because every message in flight needs them.
    layout: RefCell<Option<Rc<Layout>>>,
    detail: Cell<Option<Chosen>>,
    tiles: TileState,
    /// The members of the sites for which the layout was made.
    membership: Vec<SiteId>,
    absent: Vec<Endpoint>,
    /// Whether it was made for watching a key.
    is_watched: bool,
    /// Whether it was made with a row for each node's load bar.
    has_load_rows: bool,
    /// See [`layout::still`].
    is_still: bool,
    /// Whether a still picture keeps the sites at their true places.
    is_to_scale: bool,
}

/// A map with the run that it shows.
#[derive(Clone, Copy)]
pub struct Map<'a> {
    pub run: &'a Run,
    state: &'a MapState,
    pub(crate) workspace: &'a Workspace,
    /// The key that a step of the stepper is about. It takes the place of the watched key, but leaves the layout alone.
    explained: Option<&'a Values>,
}

impl Map<'_> {
    /// See [`Allowed::details`](crate::state::page::host::Allowed::details).
    pub(crate) fn has_details(&self) -> bool {
        self.workspace.page.allowed().details
    }

    /// Whether a guided scene is about the run's seat.
    pub(crate) fn is_shop_scene(&self) -> bool {
        !self.has_details() && self.run.has_shops()
    }

    /// Like [`Run::side_of`], but a guided scene tints the sides only of shops.
    fn side_of(&self, endpoint: Endpoint) -> Option<u8> {
        self.run.side_of(endpoint).filter(|_| self.has_details() || self.run.has_shops())
    }

    /// Whether a class is still predicting the result, so that states and latencies stay hidden.
    fn hides_results(&self) -> bool {
        self.workspace.page.hosting.slide.is_some_and(|slide| slide.hides_results)
    }

    pub(crate) fn is_still(&self) -> bool {
        self.state.is_still
    }

    fn hides_load(&self) -> bool {
        self.workspace.page.hosting.slide.is_some_and(|slide| slide.hides_load)
    }
}

impl MapState {
    pub(crate) fn new(side: Side) -> Self {
        Self {
            side,
            size: DEFAULT_SIZE,
            view: View::default(),
            fitted: true,
            inside: None,
            hold: Gesture::Nothing,
            moving: None,
            carries_site: false,
            resting_cards: Vec::new(),
            drop_site: None,
            has_recorded_move: false,
            grabbed: false,
            endpoint_stop: None,
            link_stop: None,
            shown_stroke: None,
            hovered: None,
            menu: None,
            health: Health::default(),
            layout: RefCell::default(),
            detail: Cell::default(),
            tiles: TileState::default(),
            membership: Vec::new(),
            absent: Vec::new(),
            is_watched: false,
            has_load_rows: false,
            is_still: false,
            is_to_scale: false,
        }
    }

    /// A new map with the same size and view.
    pub(crate) fn same_view(&self, side: Side) -> Self {
        Self { size: self.size, view: self.view, fitted: self.fitted, ..Self::new(side) }
    }

    /// Call it when the map's run has become run A.
    pub(crate) fn become_a(&mut self) {
        self.side = Side::A;
    }

    pub fn size(&self) -> Size {
        self.size
    }

    #[cfg(test)]
    pub(crate) fn view(&self) -> View {
        self.view
    }

    /// Where a click at this point would add a node or a client.
    pub fn place_for_newcomer(&self, workspace: &Workspace, at: Point) -> Place {
        let map = self.read(workspace);
        Place::on_map(map.run, map.site_near(at).or(map.inside()), self.place(at))
    }

    /// The position that a point of the map shows.
    pub(crate) fn place(&self, at: Point) -> Position {
        self.view.place(at)
    }

    pub fn is_fitted(&self) -> bool {
        self.fitted
    }

    /// The target whose menu is open.
    pub fn menu(&self) -> Option<Target> {
        self.menu
    }

    /// The message under the pointer.
    pub fn hovered(&self) -> Option<MessageId> {
        self.hovered
    }

    /// The message whose menu is open, or that is under the pointer.
    pub fn pointed_message(&self) -> Option<MessageId> {
        match self.menu {
            Some(Target::Message(message)) => Some(message),
            _ => self.hovered,
        }
    }

    /// Whether a node, a client or a site is being moved.
    pub fn is_dragging(&self) -> bool {
        self.moving.is_some()
    }

    /// Whether the user is dragging something. A resting finger counts, because it may be about to open a menu.
    pub(crate) fn is_held(&self) -> bool {
        self.moving.is_some() || matches!(self.hold, Gesture::Press { touch: true, .. } | Gesture::Chip(_))
    }

    pub fn read<'a>(&'a self, workspace: &'a Workspace) -> Map<'a> {
        self.read_run(&workspace.runs[self.side], workspace)
    }

    /// Like [`Self::read`], for a run that isn't open.
    pub(crate) fn read_run<'a>(&'a self, run: &'a Run, workspace: &'a Workspace) -> Map<'a> {
        Map { run, state: self, workspace, explained: None }
    }

    /// Catches up with the run's new frame.
    pub(crate) fn update(&mut self, workspace: &mut Workspace) {
        let run = &workspace.runs[self.side];
        let has_moved =
            self.membership.len() == run.frame.membership.len() && self.membership != run.frame.membership;
        let has_resized = self.absent != run.absent;
        self.follow(run, workspace.page.allowed().details);
        if std::mem::replace(&mut self.is_watched, run.is_watched) != run.is_watched {
            self.forget_layout();
            self.endpoint_stop =
                self.endpoint_stop.filter(|stop| stop.node().is_some()).or(Some(NodeId(0).into()));
            if self.fitted {
                self.fit(workspace);
            }
        }
        if has_resized && self.fitted {
            self.fit(workspace);
        }
        self.follow_sites(workspace, has_moved);
        let run = &workspace.runs[self.side];
        if let Some(Target::Message(message)) = self.menu
            && !workspace.clock.rebuilding
            && run.flight(message).is_none()
        {
            self.close_menu(workspace);
        }
    }

    pub(crate) fn follow(&mut self, run: &Run, has_details: bool) {
        self.hovered = self.hovered.filter(|message| run.flight(*message).is_some());
        self.endpoint_stop = self
            .endpoint_stop
            .filter(|stop| run.is_present(*stop))
            .or_else(|| run.names.endpoints().into_iter().find(|one| run.is_present(*one)));
        self.link_stop.take_if(|(a, b)| !run.is_present(*a) || !run.is_present(*b));
        self.menu.take_if(|target| matches!(*target, Target::Endpoint(one) if !run.is_present(one) && !run.session.is_replaying()));
        self.link_stop = self.link_stop.or_else(|| run.frame.links.first().map(|link| (link.a, link.b)));
        self.health.update(run);
        if self.membership != run.frame.membership || self.absent != run.absent {
            self.absent.clone_from(&run.absent);
            self.membership.clone_from(&run.frame.membership);
            self.forget_layout();
        }
        // A watched key's values and a scene's captions need that room.
        let has_load_rows = !run.is_watched && has_details && run.is_about_load();
        if std::mem::replace(&mut self.has_load_rows, has_load_rows) != has_load_rows {
            self.layout.take();
            self.detail.take();
        }
        if self.tiles.is_outdated(run) {
            self.tiles = TileState::anchored(run);
        }
    }

    fn forget_layout(&mut self) {
        self.layout.take();
        self.detail.take();
        self.tiles.invalidate();
    }

    /// Drops state that is stale after the run's past has changed.
    pub(crate) fn invalidate(&mut self, run: &Run) {
        (self.health, self.hovered) = (Health::default(), None);
        self.forget_layout();
        self.inside = self.inside.filter(|site| run.has(Target::Site(*site)));
        self.endpoint_stop = self.endpoint_stop.filter(|endpoint| run.has(Target::Endpoint(*endpoint)));
        self.link_stop = self.link_stop.filter(|(a, b)| run.has(Target::Link(*a, *b)));
        if self.moving.is_some_and(|(endpoint, _)| !run.has(Target::Endpoint(endpoint))) {
            (self.moving, self.grabbed, self.hold) = (None, false, Gesture::Nothing);
        }
        self.menu = self.menu.filter(|target| run.has(*target));
    }
}
