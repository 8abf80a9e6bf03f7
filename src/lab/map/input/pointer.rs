//! Gestures on the stage: dragging a node or client, swiping across links, long presses, and the same by keyboard.

use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::Together;

use crate::geometry::{Point, WORLD_KM};
use crate::map::input::state::{Drag, Hold};
use crate::map::messages::{FINGER_REACH, LISTED, MOUSE_REACH};
use crate::map::picture::{crossed, shown_links};
use crate::page::effect::Effect;
use crate::page::keystroke::StageKey;
use crate::page::panels::Panel;
use crate::run::selection::{Selected, Target};
use crate::shell::Lab;
use crate::texts;
use crate::units;

/// A pointer that moved less than this has not moved.
const SLACK: f64 = 5.0;
/// A finger that rests this long opens the menu.
const LONG_PRESS_MS: f64 = 500.0;
/// How often a drag takes effect while the run plays.
const COMMIT_EVERY_MS: f64 = 250.0;
const KEY_STEP: f64 = 10.0;

impl Lab {
    /// A pointer went down. Only a finger or a pen can press long.
    pub fn press(&mut self, on: Option<Target>, at: Point, touch: bool) {
        self.drop_endpoint();
        self.shown.word = None;
        let on = self.meant(on, at, touch);
        match on {
            None => self.drop_menu(),
            // Messages move, so the run pauses until it is clear what to do with this one.
            Some(Target::Message(_)) => {
                self.run.ground.resumes |= self.clock.playing;
                self.clock.playing = false;
            }
            Some(Target::Endpoint(_) | Target::Site(_) | Target::Link(..)) => {}
        }
        self.run.ground.hold = Hold::Press { on, at, since_ms: self.clock.clock_ms, touch };
    }

    /// What a pointer means: a node or client under it, otherwise the nearest message, otherwise what the page found.
    fn meant(&self, on: Option<Target>, at: Point, touch: bool) -> Option<Target> {
        let reach = if touch { FINGER_REACH } else { MOUSE_REACH };
        match on {
            Some(Target::Endpoint(_) | Target::Site(_)) => on,
            // A busy cable could never be cut.
            Some(Target::Link(..))
                if self.clock.playing && (self.run.is_on_the_map() || self.run.has_shops()) =>
            {
                on
            }
            _ => self.message_at(at, reach).map(Target::Message).or(on),
        }
    }

    /// Opens the menu of the message at a point, or of `on` if none is near.
    pub fn open_menu_at(&mut self, on: Option<Target>, at: Point) {
        self.cancel();
        if let Some(target) = self.meant(on, at, false) {
            self.open_menu(target);
        }
    }

    pub fn moved(&mut self, at: Point) {
        match self.run.ground.hold {
            Hold::Nothing => {
                self.run.ground.attention.hovered = self.message_at(at, MOUSE_REACH);
                self.run.ground.attention.pointed.node = self.split_node_at(at);
            }
            Hold::Press { on, at: began, .. } => {
                if began.distance(at) < SLACK {
                    return;
                }
                // The run goes on if a message under the finger had paused it.
                self.drop_menu();
                let run = &self.run;
                let held = match on {
                    // In a task the people stay where they are.
                    Some(Target::Endpoint(endpoint)) => {
                        Some((endpoint, run.is_its_site(endpoint) && self.task().is_none()))
                    }
                    Some(Target::Site(site)) if run.is_on_the_map() => {
                        run.session.scenario().members(site).first().map(|first| (*first, true))
                    }
                    _ => None,
                };
                if let Some((endpoint, with_site)) = held {
                    // A site is carried by its place on the map, wherever its plate has stepped to.
                    let centre = if with_site {
                        run.ground.view.point(run.place_of(endpoint))
                    } else {
                        run.point_of(endpoint)
                    };
                    self.take(endpoint, Point::new(centre.x - began.x, centre.y - began.y), with_site);
                } else {
                    self.run.ground.hold = Hold::Swipe(began);
                }
                self.moved(at);
            }
            Hold::Endpoint(held) => {
                let place = self.run.ground.view.place(Point::new(at.x + held.grip.x, at.y + held.grip.y));
                self.run.ground.attention.moving = Some((held.endpoint, place));
            }
            Hold::Swipe(began) => self.run.ground.attention.swipe = Some((began, at)),
        }
    }

    /// With sharding, what the node under the pointer holds is highlighted.
    fn split_node_at(&self, at: Point) -> Option<NodeId> {
        let mut nodes = self.run.frame.nodes.iter().map(|node| node.id).filter(|_| self.is_split());
        nodes.find(|node| {
            let node = Endpoint::from(*node);
            self.run.point_of(node).distance(at) <= self.run.radius_of(node)
        })
    }

    pub fn release(&mut self, at: Point) {
        self.moved(at);
        match self.run.ground.hold {
            Hold::Nothing => {}
            Hold::Press { on, .. } => {
                self.run.ground.hold = Hold::Nothing;
                match on {
                    Some(Target::Endpoint(endpoint)) => self.click_endpoint(endpoint),
                    Some(Target::Link(a, b)) => self.toggle_link(a, b),
                    Some(target @ (Target::Site(_) | Target::Message(_))) => self.open_menu(target),
                    None => self.select(None),
                }
            }
            Hold::Endpoint(held) if held.site.is_none() && self.run.is_on_the_map() => {
                self.restore();
                self.drop_on_the_map(held.endpoint, at);
            }
            Hold::Endpoint(_) => self.drop_endpoint(),
            Hold::Swipe(began) => {
                let links = crossed(&self.stage(), began, at);
                self.run.ground.hold = Hold::Nothing;
                self.run.ground.attention.swipe = None;
                if links.is_empty() {
                    self.say(texts::NO_LINK_CROSSED);
                }
                self.group += 1;
                for (a, b) in links {
                    self.act_all(self.run.to_cut(a, b, true));
                }
            }
        }
    }

    pub fn cancel(&mut self) {
        match self.run.ground.hold {
            Hold::Endpoint(_) => self.restore(),
            _ => {
                self.run.ground.hold = Hold::Nothing;
                self.run.ground.attention.swipe = None;
                if self.run.ground.menu.is_none() {
                    self.drop_menu();
                }
            }
        }
    }

    fn click_endpoint(&mut self, endpoint: Endpoint) {
        self.run.ground.attention.endpoint_stop = Some(endpoint);
        // On the map and among shops a selection shows nothing new.
        let opens = self.is_calm()
            && self.shown.panel == Panel::OVERVIEW
            && (self.run.has_sites() || self.run.has_shops());
        if opens || self.run.selected_endpoint() == Some(endpoint) {
            self.open_menu(Target::Endpoint(endpoint));
        } else {
            self.select(Some(Selected::Target(Target::Endpoint(endpoint))));
            self.drop_menu();
        }
        if let (true, Some(node)) = (self.shown.panel == Panel::INSIDE, endpoint.node()) {
            self.run.inspected = Some(node);
        }
    }

    pub(crate) fn toggle_link(&mut self, a: Endpoint, b: Endpoint) {
        let Some(link) = self.run.cable(a, b) else { return };
        let whole = !link.cut_forward && !link.cut_back;
        self.run.ground.attention.link_stop = Some((a, b));
        self.drop_menu();
        self.group += 1;
        self.act_all(self.run.to_cut(a, b, whole));
    }

    fn take(&mut self, endpoint: Endpoint, grip: Point, with_site: bool) {
        if !self.allows(Lock::Move) {
            self.run.ground.hold = Hold::Nothing;
            return;
        }
        self.group += 1;
        let origin = self.run.place_of(endpoint);
        let site = self.run.site_of(endpoint).filter(|_| with_site);
        self.run.ground.attention.carries_site = site.is_some();
        self.run.ground.attention.moving = Some((endpoint, origin));
        self.run.ground.attention.endpoint_stop = Some(endpoint);
        self.run.ground.hold = Hold::Endpoint(Drag {
            endpoint,
            grip,
            origin,
            site: site.map(|site| (site, self.run.frame.sites[site.index()])),
            committed: origin,
            committed_ms: self.clock.clock_ms,
        });
    }

    /// Moves the dragged endpoint to where it is now, if it has moved.
    fn commit(&mut self) {
        let (Hold::Endpoint(mut held), Some((endpoint, place))) =
            (self.run.ground.hold, self.run.ground.attention.moving)
        else {
            return;
        };
        if place == held.committed {
            return;
        }
        let action = match held.site {
            Some((site, before)) if place == held.origin => Some(Action::Site(site, Together::Move(before))),
            _ => self.run.to_move(endpoint, place),
        };
        if !action.is_some_and(|action| self.act_in_group(action)) {
            return;
        }
        held.committed = place;
        held.committed_ms = self.clock.clock_ms;
        self.run.ground.hold = Hold::Endpoint(held);
    }

    fn drop_endpoint(&mut self) {
        self.commit();
        if let Hold::Endpoint(_) = self.run.ground.hold {
            self.run.remember_drop();
            self.run.ground.hold = Hold::Nothing;
            // The person chose this view by dropping it there.
            self.run.ground.fitted = false;
        }
        self.run.ground.attention.moving = None;
        self.run.ground.attention.grabbed = false;
    }

    fn restore(&mut self) {
        if let Hold::Endpoint(held) = self.run.ground.hold {
            self.run.ground.attention.moving = Some((held.endpoint, held.origin));
            self.commit();
            self.run.ground.hold = Hold::Nothing;
        }
        self.run.ground.attention.moving = None;
        self.run.ground.attention.grabbed = false;
    }

    /// Does in every frame what a resting hand needs: long presses, and drags that take effect while playing.
    pub(crate) fn hold_on(&mut self) {
        match self.run.ground.hold {
            Hold::Press { on: Some(target), since_ms, touch: true, .. }
                if self.clock.clock_ms - since_ms > LONG_PRESS_MS =>
            {
                self.run.ground.hold = Hold::Nothing;
                self.open_menu(target);
            }
            Hold::Endpoint(held)
                if self.clock.playing && self.clock.clock_ms - held.committed_ms > COMMIT_EVERY_MS =>
            {
                self.commit();
            }
            _ => {}
        }
    }

    pub fn focus(&mut self, target: Target) {
        match target {
            Target::Endpoint(endpoint) => {
                if self.run.ground.attention.moving.is_some_and(|(moving, _)| moving != endpoint) {
                    self.drop_endpoint();
                }
                self.run.ground.attention.endpoint_stop = Some(endpoint);
                self.run.ground.attention.pointed.node = endpoint.node().filter(|_| self.is_split());
            }
            Target::Link(a, b) => self.run.ground.attention.link_stop = Some((a, b)),
            Target::Site(_) | Target::Message(_) => {}
        }
    }

    /// A key on whatever has the focus. `fine`: Shift asks for smaller steps.
    pub fn push(&mut self, on: Target, key: StageKey, fine: bool) {
        match (key, on) {
            (StageKey::Menu, _) => self.open_menu(on),
            (StageKey::Escape, _) => self.escape(),
            (StageKey::Enter, Target::Link(a, b)) => self.toggle_link(a, b),
            (StageKey::Enter, Target::Endpoint(endpoint)) => self.grab_or_drop(endpoint),
            (StageKey::Enter, Target::Site(_) | Target::Message(_)) => self.open_menu(on),
            (_, Target::Endpoint(endpoint)) if self.run.ground.attention.grabbed => {
                self.move_by_key(endpoint, key, fine);
            }
            _ => self.move_focus(on, key),
        }
    }

    fn escape(&mut self) {
        if self.run.ground.menu.is_some() {
            self.close_menu();
        } else if self.run.ground.attention.grabbed {
            let name = self
                .run
                .ground
                .attention
                .moving
                .map(|(endpoint, _)| self.run.names.endpoint(endpoint).to_owned());
            self.restore();
            self.say(texts::put_back(name.unwrap_or_default()));
        } else {
            self.select(None);
        }
    }

    fn grab_or_drop(&mut self, endpoint: Endpoint) {
        let name = self.run.names.endpoint(endpoint).to_owned();
        if self.run.ground.attention.grabbed {
            self.drop_endpoint();
            self.say(texts::dropped(&name, self.distances(endpoint)));
        } else {
            self.take(endpoint, Point::default(), self.run.is_on_the_map());
            if self.run.ground.hold == Hold::Nothing {
                return;
            }
            self.run.ground.attention.grabbed = true;
            self.select(Some(Selected::Target(Target::Endpoint(endpoint))));
            self.say(texts::grabbed(&name));
        }
    }

    fn move_by_key(&mut self, endpoint: Endpoint, key: StageKey, fine: bool) {
        let step = if fine { 1.0 } else { KEY_STEP } / self.run.ground.view.scale;
        let km = (libm::round(step) as i32).max(1);
        let (dx, dy) = match key {
            StageKey::Left => (-km, 0),
            StageKey::Right => (km, 0),
            StageKey::Up => (0, -km),
            StageKey::Down => (0, km),
            _ => return,
        };
        let old = self.run.shown_at(endpoint);
        let within = |km: i32| km.clamp(-WORLD_KM, WORLD_KM);
        let place = Position { x_km: within(old.x_km + dx), y_km: within(old.y_km + dy) };
        self.run.ground.attention.moving = Some((endpoint, place));
        self.say(self.distances(endpoint));
    }

    fn distances(&self, endpoint: Endpoint) -> String {
        let to_nodes =
            shown_links(&self.run).into_iter().filter(|link| self.run.is_end(endpoint, link)).take(4);
        let words = to_nodes.map(|link| {
            let other = self.run.end_names(link.a, link.b)[usize::from(self.run.is_with(link.a, endpoint))];
            let km = self.run.km(&link);
            let delay = units::span(link.quality.floor(km));
            texts::away_from(units::km(km), &delay, other)
        });
        words.collect::<Vec<_>>().join("; ")
    }

    fn move_focus(&mut self, on: Target, key: StageKey) {
        let targets: Vec<Target> = match on {
            Target::Endpoint(_) | Target::Site(_) => {
                let (layout, all) = (self.run.layout(), self.run.names.endpoints());
                let drawn = all.into_iter().filter(|one| self.run.is_drawn(*one)).map(Target::Endpoint);
                drawn.chain(layout.plates.iter().map(|plate| Target::Site(plate.site))).collect()
            }
            Target::Link(..) => {
                shown_links(&self.run).iter().map(|link| Target::Link(link.a, link.b)).collect()
            }
            Target::Message(_) => {
                let listed = self.messages_of(self.run.inspected).into_iter().take(LISTED);
                listed.map(|flight| Target::Message(flight.message)).collect()
            }
        };
        let here = targets.iter().position(|target| *target == on).unwrap_or(0);
        let last = targets.len().saturating_sub(1);
        let next = match key {
            StageKey::Left | StageKey::Up => here.checked_sub(1).unwrap_or(last),
            StageKey::Right | StageKey::Down if here == last => 0,
            StageKey::Right | StageKey::Down => here + 1,
            StageKey::First => 0,
            StageKey::Last => last,
            StageKey::Enter | StageKey::Escape | StageKey::Menu => return,
        };
        if let Some(target) = targets.get(next) {
            self.focus(*target);
            self.effects.push(Effect::Focus(*target));
        }
    }
}
