//! Pointer gestures on the map: clicks, drags, strokes, and long presses.

use netsplit_sim::ids::{ClientId, Endpoint};

use super::state::{ChipDrag, Gesture};
use crate::design::setup::relocation;
use crate::map::messages::{FINGER_REACH, MOUSE_REACH};
use crate::map::sharding_code::SHARDING;
use crate::map::stroke::Stroke;
use crate::map::{Map, MapState};
use crate::state::geometry::{Point, Rect};
use crate::state::page::panels::Panel;
use crate::state::run::projection::unproject;
use crate::state::run::selection::{Selected, Target};
use crate::state::views;
use crate::state::workspace::Workspace;
use crate::state::workspace::clock::Clock;

/// Movement below this many pixels doesn't start a drag.
const SLACK: f64 = 5.0;

/// A touch that is held this long opens the menu.
const LONG_PRESS_MS: f64 = 500.0;

/// How often a drag takes effect while the run plays.
const COMMIT_EVERY_MS: f64 = 250.0;

impl MapState {
    /// A pointer went down. Only a finger or a pen can make a long press.
    pub(crate) fn press(&mut self, workspace: &mut Workspace, on: Option<Target>, at: Point, touch: bool) {
        self.finish_drag(workspace);
        let on = self.read(workspace).target_at(on, at, touch);
        match on {
            None => self.dismiss_menu(&mut workspace.clock),
            Some(Target::Message(_)) => self.pause_for_message(&mut workspace.clock),
            Some(Target::Endpoint(_) | Target::Site(_) | Target::Link(..)) => {}
        }
        self.hold = Gesture::Press { on, at, since_ms: workspace.clock.clock_ms, touch };
    }

    /// Opens the menu of the message at a point, or the menu of `on` if no message is near.
    pub fn open_menu_at(&mut self, workspace: &mut Workspace, on: Option<Target>, at: Point) {
        self.cancel(workspace);
        if let Some(target) = self.read(workspace).target_at(on, at, false) {
            self.open_menu(workspace, target);
        }
    }

    pub fn move_pointer(&mut self, workspace: &mut Workspace, at: Point) {
        match self.hold {
            Gesture::Nothing => {
                self.hovered = self.read(workspace).message_at(at, MOUSE_REACH);
                if let Some(code) = SHARDING.get() {
                    (code.point_at_shards)(self, workspace, at);
                }
            }
            Gesture::Press { at: began, .. } if began.distance(at) < SLACK => {}
            Gesture::Press { on, at: began, .. } => {
                // This resumes the run if a message under the finger had paused it.
                self.dismiss_menu(&mut workspace.clock);
                let map = self.read(workspace);
                let chip = SHARDING.get().and_then(|code| (code.chip_at)(&map, began));
                match (chip, on.and_then(|target| map.draggable(target))) {
                    (Some(chip), _) => self.pick_up_chip(workspace, chip, at),
                    (None, Some((endpoint, centre, with_site))) => {
                        let grip = Point::new(centre.x - began.x, centre.y - began.y);
                        self.start_drag(workspace, endpoint, grip, with_site);
                    }
                    (None, None) => self.hold = Gesture::Stroke(Stroke { from: began, to: at }),
                }
                self.move_pointer(workspace, at);
            }
            Gesture::Endpoint(drag) => {
                let place = self.view.place(Point::new(at.x + drag.grip.x, at.y + drag.grip.y));
                self.moving = Some((drag.endpoint, place));
                self.drop_site = self
                    .resting_cards
                    .iter()
                    .find(|(_, card)| card.contains(at.x, at.y))
                    .map(|(site, _)| *site);
            }
            Gesture::Chip(drag) => self.hold = Gesture::Chip(ChipDrag { at, ..drag }),
            Gesture::Stroke(stroke) => self.hold = Gesture::Stroke(Stroke { to: at, ..stroke }),
            Gesture::Line { .. } => {}
        }
    }

    pub fn release(&mut self, workspace: &mut Workspace, at: Point) {
        self.move_pointer(workspace, at);
        match self.hold {
            Gesture::Nothing | Gesture::Line { .. } => {}
            Gesture::Press { on, at: began, .. } => {
                self.hold = Gesture::Nothing;
                if SHARDING.get().is_some_and(|code| (code.click_chip)(self, workspace, began)) {
                    return;
                }
                match on {
                    Some(Target::Endpoint(endpoint)) => self.click_endpoint(workspace, endpoint),
                    Some(Target::Link(a, b)) => self.toggle_link(workspace, a, b),
                    Some(Target::Site(site)) if self.read(workspace).has_closed_cities() => {
                        self.go_inside(workspace, Some(site));
                    }
                    Some(target @ (Target::Site(_) | Target::Message(_))) => {
                        self.open_menu(workspace, target);
                    }
                    None => self.clear_selection(workspace),
                }
            }
            Gesture::Endpoint(drag) if drag.site.is_none() && self.read(workspace).shows_world() => {
                self.revert_drag(workspace);
                self.relocate(workspace, drag.endpoint, at);
            }
            Gesture::Endpoint(drag) => match drag.site.zip(self.drop_site) {
                Some(((from, _), to)) => {
                    self.revert_drag(workspace);
                    relocation::merge_sites(workspace, self.side, from, to);
                }
                None => self.finish_drag(workspace),
            },
            Gesture::Chip(drag) => self.drop_chip(workspace, drag),
            Gesture::Stroke(_) => self.finish_stroke(workspace),
        }
    }

    /// The browser cancelled the pointer, or the user pressed Escape.
    pub fn cancel(&mut self, workspace: &mut Workspace) {
        if let Gesture::Endpoint(_) = self.hold {
            return self.revert_drag(workspace);
        }
        self.hold = Gesture::Nothing;
        if self.menu.is_none() {
            self.dismiss_menu(&mut workspace.clock);
        }
    }

    /// Handles a pointer that is held still: a long press, or a drag that takes effect while the run plays.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace) {
        let Clock { clock_ms, playing, .. } = workspace.clock;
        self.shown_stroke.take_if(|(_, until_ms)| *until_ms < clock_ms);
        match self.hold {
            Gesture::Press { on: Some(target), since_ms, touch: true, .. }
                if clock_ms - since_ms > LONG_PRESS_MS =>
            {
                self.hold = Gesture::Nothing;
                self.open_menu(workspace, target);
            }
            Gesture::Endpoint(drag) if playing && clock_ms - drag.committed_ms > COMMIT_EVERY_MS => {
                self.commit_drag(workspace);
            }
            _ => {}
        }
    }

    fn click_endpoint(&mut self, workspace: &mut Workspace, endpoint: Endpoint) {
        self.endpoint_stop = Some(endpoint);
        let followed = endpoint.client().filter(|client| self.read(workspace).follows_on_click(*client));
        if let Some(client) = followed {
            workspace.runs[self.side].select(Some(Selected::Target(Target::Endpoint(endpoint))));
            return workspace.report_click(client);
        }
        let (run, page) = (&mut workspace.runs[self.side], &workspace.page);
        // With sites, shops or shards, only the node state panel has anything to show for a selection.
        let opens = page.has_tools()
            && !page.is_open(Panel::NODE_STATE)
            && (run.has_sites() || run.has_shops() || run.shows_shards());
        if opens || run.selected_endpoint() == Some(endpoint) {
            self.open_menu(workspace, Target::Endpoint(endpoint));
        } else {
            run.selected = Some(Selected::Target(Target::Endpoint(endpoint)));
            self.dismiss_menu(&mut workspace.clock);
        }
    }

    /// An endpoint that is dropped on a site's card moves to that site. Anywhere else it gets a new site.
    fn relocate(&self, workspace: &mut Workspace, endpoint: Endpoint, at: Point) {
        match self.read(workspace).site_near(at) {
            Some(site) => relocation::to_site(workspace, self.side, endpoint, site),
            None if Rect::around(at, 0.0, 0.0).inside(self.size) => {
                relocation::to_place(workspace, self.side, endpoint, unproject(self.view.place(at)));
            }
            None => {}
        }
    }
}

impl Map<'_> {
    /// A click on a selected client opens its menu. So does a click on a shop's customer, because buying is the point there.
    fn follows_on_click(&self, client: ClientId) -> bool {
        let (run, operations) = (self.run, &self.run.session.cluster().history().operations);
        self.workspace.can_show(views::Kind::Request)
            && !(run.has_shops() || self.workspace.page.is_open(Panel::NODE_STATE))
            && run.selected_endpoint() != Some(client.into())
            && operations.iter().any(|operation| operation.client == client)
    }

    /// The node or client under the pointer, or else the nearest message, or else the element that the page found.
    fn target_at(&self, on: Option<Target>, at: Point, touch: bool) -> Option<Target> {
        let reach = if touch { FINGER_REACH } else { MOUSE_REACH };
        match on {
            Some(Target::Endpoint(_) | Target::Site(_)) => on,
            // Otherwise a busy link could never be cut.
            Some(Target::Link(..))
                if self.workspace.clock.playing && (self.shows_world() || self.run.has_shops()) =>
            {
                on
            }
            _ => self.message_at(at, reach).map(Target::Message).or(on),
        }
    }

    /// The endpoint that dragging a target moves, its centre, and whether its site moves with it.
    fn draggable(&self, target: Target) -> Option<(Endpoint, Point, bool)> {
        let (endpoint, with_site) = match target {
            // In an assignment the clients stay where they are.
            Target::Endpoint(endpoint) => {
                (endpoint, self.is_its_site(endpoint) && self.workspace.page.assignment().is_none())
            }
            Target::Site(site) if self.shows_world() => (*self.run.placed().members(site).first()?, true),
            _ => return None,
        };
        // A site or a tile is dragged by its true position, even if it is drawn elsewhere.
        let centre = if with_site || self.is_tiled() && !self.shows_world() {
            self.state.view.point(self.run.place_of(endpoint))
        } else {
            self.point_of(endpoint)
        };
        Some((endpoint, centre, with_site))
    }
}
