//! Keyboard input on the map: moving the focus, cutting links, and moving nodes and clients.

use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::Position;

use super::state::Gesture;
use crate::map::messages::LISTED;
use crate::map::picture::shown_links;
use crate::map::{Map, MapState, texts};
use crate::state::geometry::{Point, WORLD_KM};
use crate::state::page::effect::Effect;
use crate::state::page::keystroke::MapKey;
use crate::state::run::selection::{Selected, Target};
use crate::state::workspace::Workspace;
use crate::units;

const KEY_STEP: f64 = 10.0;

impl MapState {
    pub fn focus(&mut self, workspace: &mut Workspace, target: Target) {
        match target {
            Target::Endpoint(endpoint) => {
                if self.moving.is_some_and(|(moving, _)| moving != endpoint) {
                    self.finish_drag(workspace);
                }
                self.endpoint_stop = Some(endpoint);
                let run = &mut workspace.runs[self.side];
                run.pointed.node = endpoint.node().filter(|_| run.shows_shards());
            }
            Target::Link(a, b) => self.link_stop = Some((a, b)),
            Target::Site(_) | Target::Message(_) => {}
        }
    }

    /// Handles a key on the focused target. `fine` asks for smaller steps.
    pub fn press_key(&mut self, workspace: &mut Workspace, on: Target, key: MapKey, fine: bool) {
        if let Gesture::Line { turn, gap } = self.hold {
            return self.move_line(workspace, turn, gap, key);
        }
        match (key, on) {
            (MapKey::Cut, _) => self.start_line(workspace, on),
            (MapKey::Menu, _) | (MapKey::Enter, Target::Site(_) | Target::Message(_)) => {
                self.open_menu(workspace, on);
            }
            (MapKey::Escape, _) => self.escape(workspace),
            (MapKey::Enter, Target::Link(a, b)) => self.toggle_link(workspace, a, b),
            (MapKey::Enter, Target::Endpoint(endpoint)) => self.grab_or_drop(workspace, endpoint),
            (_, Target::Endpoint(endpoint)) if self.grabbed => {
                self.move_by_key(workspace, endpoint, key, fine);
            }
            _ => self.move_focus(workspace, on, key),
        }
    }

    /// Whether the user is in the middle of a gesture that Escape cancels.
    pub(crate) fn has_gesture(&self) -> bool {
        self.grabbed || self.is_dragging_chip() || self.is_cutting()
    }

    pub(crate) fn escape(&mut self, workspace: &mut Workspace) {
        if self.menu.is_some() {
            self.close_menu(workspace);
        } else if self.is_dragging_chip() || self.is_cutting() {
            self.cancel(workspace);
        } else if self.grabbed {
            let run = &workspace.runs[self.side];
            let text = texts::put_back(self.moving.map_or("", |(endpoint, _)| run.place_name(endpoint)));
            self.revert_drag(workspace);
            workspace.out.announce(text);
        } else {
            self.clear_selection(workspace);
        }
    }

    fn grab_or_drop(&mut self, workspace: &mut Workspace, endpoint: Endpoint) {
        let name = workspace.runs[self.side].place_name(endpoint).to_owned();
        if self.grabbed {
            self.finish_drag(workspace);
            return workspace.out.announce(texts::dropped(self.read(workspace).spoken_position(endpoint)));
        }
        let with_site = self.read(workspace).shows_world();
        self.start_drag(workspace, endpoint, Point::default(), with_site);
        if self.hold != Gesture::Nothing {
            self.grabbed = true;
            workspace.runs[self.side].selected = Some(Selected::Target(Target::Endpoint(endpoint)));
            workspace.out.announce(texts::grabbed(&name));
        }
    }

    fn move_by_key(&mut self, workspace: &mut Workspace, endpoint: Endpoint, key: MapKey, fine: bool) {
        let step = if fine { 1.0 } else { KEY_STEP } / self.view.scale;
        let km = step.max(1.0);
        let on_screen = match key {
            MapKey::Left => (-km, 0.0),
            MapKey::Right => (km, 0.0),
            MapKey::Up => (0.0, -km),
            MapKey::Down => (0.0, km),
            _ => return,
        };
        let by = self.view.orientation.reverse(on_screen.into());
        let (dx, dy) = (libm::round(by.x) as i32, libm::round(by.y) as i32);
        let old = self.read(workspace).shown_at(endpoint);
        let within = |km: i32| km.clamp(-WORLD_KM, WORLD_KM);
        self.moving = Some((endpoint, Position { x_km: within(old.x_km + dx), y_km: within(old.y_km + dy) }));
        let position = self.read(workspace).spoken_position(endpoint);
        workspace.out.announce(position);
    }

    fn move_focus(&mut self, workspace: &mut Workspace, on: Target, key: MapKey) {
        let targets = self.read(workspace).focus_group(on);
        let here = targets.iter().position(|target| *target == on).unwrap_or(0);
        let last = targets.len().saturating_sub(1);
        let next = match key {
            MapKey::Left | MapKey::Up => here.checked_sub(1).unwrap_or(last),
            MapKey::Right | MapKey::Down if here == last => 0,
            MapKey::Right | MapKey::Down => here + 1,
            MapKey::First => 0,
            MapKey::Last => last,
            MapKey::Enter | MapKey::Escape | MapKey::Menu | MapKey::Cut => return,
        };
        if let Some(target) = targets.get(next) {
            self.focus(workspace, *target);
            workspace.out.push(Effect::Focus(self.side, *target));
        }
    }
}

impl Map<'_> {
    /// The targets that the arrow keys cycle through from this one.
    fn focus_group(&self, on: Target) -> Vec<Target> {
        match on {
            Target::Endpoint(_) | Target::Site(_) => {
                let (layout, all) = (self.layout(), self.run.names.endpoints());
                let drawn = all.into_iter().filter(|one| self.is_drawn(*one)).map(Target::Endpoint);
                drawn.chain(layout.cards.iter().map(|card| Target::Site(card.site))).collect()
            }
            Target::Link(..) => shown_links(*self).iter().map(|link| Target::Link(link.a, link.b)).collect(),
            Target::Message(_) => {
                let listed = self.run.messages_of(self.run.selected_node()).into_iter().take(LISTED);
                listed.map(|flight| Target::Message(flight.message)).collect()
            }
        }
    }

    /// The nearest city and the distances to the first few neighbours, for screen readers.
    fn spoken_position(&self, endpoint: Endpoint) -> String {
        let to_nodes = shown_links(*self).into_iter().filter(|link| self.is_end(endpoint, link)).take(4);
        let words = to_nodes.map(|link| {
            let other = self.end_names(link.a, link.b)[usize::from(self.is_with(link.a, endpoint))];
            let km = self.km(&link);
            let delay = units::span(link.quality.floor(km));
            texts::away_from(units::km(km), &delay, other)
        });
        format!("{}. {}", self.located_name(endpoint), words.collect::<Vec<_>>().join("; "))
    }
}
