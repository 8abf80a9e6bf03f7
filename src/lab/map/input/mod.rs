//! Input on the map: [`pointer`](mod@pointer) and [`keyboard`] recognise gestures, and this file has the steps that they share.

mod chips;
mod keyboard;
mod pointer;
pub(crate) mod state;
mod stroke;

use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::Position;
use netsplit_sim::sites::{Coordinates, SiteAction};

use super::MapState;
use crate::state::geometry::Point;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::texts::FOLLOW_THE_BUTTONS;
use crate::state::run::selection::{Selected, Target};
use crate::state::workspace::Workspace;
use crate::state::workspace::clock::Clock;
use state::{Drag, Gesture};

impl MapState {
    pub fn open_menu(&mut self, workspace: &mut Workspace, target: Target) {
        if !workspace.page.has_menu(target) {
            // Pressing a message has paused the run.
            self.dismiss_menu(&mut workspace.clock);
            return workspace.out.notify(Tone::Plain, FOLLOW_THE_BUTTONS);
        }
        workspace.runs[self.side].selected = Some(Selected::Target(target));
        if let Target::Message(_) = target {
            self.pause_for_message(&mut workspace.clock);
        } else if self.menu != Some(target) {
            self.dismiss_menu(&mut workspace.clock);
        }
        self.menu = Some(target);
    }

    /// A message would be gone before its menu is read, so the run pauses until the menu closes.
    fn pause_for_message(&self, clock: &mut Clock) {
        if std::mem::take(&mut clock.playing) {
            clock.paused_by = Some(self.side);
        }
    }

    /// Closes the menu, and leaves the focus where it is.
    pub(crate) fn dismiss_menu(&mut self, clock: &mut Clock) {
        self.menu = None;
        if clock.paused_by.take_if(|side| *side == self.side).is_some() {
            clock.playing = true;
        }
    }

    /// Closes the menu without resuming the run.
    pub(crate) fn forget_menu(&mut self) {
        self.menu = None;
    }

    /// Closes the menu, and returns the focus to its element.
    pub fn close_menu(&mut self, workspace: &mut Workspace) {
        if let Some(target) = self.menu {
            self.dismiss_menu(&mut workspace.clock);
            workspace.out.push(Effect::Focus(self.side, target));
        }
    }

    pub(crate) fn clear_selection(&self, workspace: &mut Workspace) {
        let run = &mut workspace.runs[self.side];
        run.selected = None;
        run.pointed.select_key(None);
    }

    pub(crate) fn toggle_link(&mut self, workspace: &mut Workspace, a: Endpoint, b: Endpoint) {
        let map = self.read(workspace);
        let Some(link) = map.cable(a, b) else { return };
        let actions = map.cut_actions(a, b, !link.cut_forward && !link.cut_back);
        self.link_stop = Some((a, b));
        self.dismiss_menu(&mut workspace.clock);
        workspace.act_all(self.side, actions);
    }

    /// `grip` is the offset from the pointer to the endpoint's centre.
    fn start_drag(&mut self, workspace: &mut Workspace, endpoint: Endpoint, grip: Point, with_site: bool) {
        let site = workspace.runs[self.side].site_of(endpoint).filter(|_| with_site);
        // An assignment's rules don't depend on the destination.
        let moving = match site {
            Some(site) => Action::Site(site, SiteAction::Move(Coordinates::default())),
            None => Action::Move(endpoint, Position::default()),
        };
        if !workspace.allows(self.side, Lock::Move) || !workspace.rules_allow_action(self.side, &moving) {
            self.hold = Gesture::Nothing;
            return;
        }
        workspace.begin_undo_group();
        let run = &workspace.runs[self.side];
        let origin = run.place_of(endpoint);
        self.carries_site = site.is_some();
        let layout = self.read(workspace).layout();
        let others = layout.cards.iter().filter(|card| site.is_some_and(|site| site != card.site));
        self.resting_cards = others.map(|card| (card.site, card.ground)).collect();
        self.has_recorded_move = false;
        self.moving = Some((endpoint, origin));
        self.endpoint_stop = Some(endpoint);
        self.hold = Gesture::Endpoint(Drag {
            endpoint,
            grip,
            origin,
            site: site.map(|site| (site, run.frame.sites[site.index()])),
            left: None,
            committed: origin,
            committed_ms: workspace.clock.clock_ms,
        });
    }

    /// Applies the dragged endpoint's position to the run, if it has moved.
    fn commit_drag(&mut self, workspace: &mut Workspace) {
        let (Gesture::Endpoint(drag), Some((endpoint, place))) = (self.hold, self.moving) else { return };
        if place == drag.committed {
            return;
        }
        let action = match drag.site {
            Some((site, before)) if place == drag.origin => {
                Some(Action::Site(site, SiteAction::Move(before)))
            }
            _ => self.read(workspace).move_action(endpoint, place),
        };
        let earlier = workspace.out.pending();
        if action.is_some_and(|action| workspace.record_move(self.side, action, !self.has_recorded_move)) {
            if self.grabbed {
                // The key has announced the new position, which the step's description would replace.
                workspace.out.silence_after(earlier);
            }
            self.has_recorded_move = true;
            self.hold =
                Gesture::Endpoint(Drag { committed: place, committed_ms: workspace.clock.clock_ms, ..drag });
        }
    }

    fn finish_drag(&mut self, workspace: &mut Workspace) {
        self.commit_drag(workspace);
        if let Gesture::Endpoint(_) = self.hold {
            self.hold = Gesture::Nothing;
            // The user chose this view by dropping the endpoint there.
            self.fitted = false;
        }
        (self.moving, self.grabbed, self.drop_site) = (None, false, None);
    }

    /// Puts the dragged endpoint back where it was.
    fn revert_drag(&mut self, workspace: &mut Workspace) {
        if let Gesture::Endpoint(drag) = self.hold {
            self.moving = Some((drag.endpoint, drag.origin));
            self.commit_drag(workspace);
            self.hold = Gesture::Nothing;
        }
        (self.moving, self.grabbed, self.drop_site) = (None, false, None);
    }
}
