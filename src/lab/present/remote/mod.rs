//! Steps through a presentation with the remote control.

mod scenes;

use netsplit_scenario::model::{Bookmark, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::sites::Together;
use netsplit_sim::time::Time;

use super::{Present, texts};
use crate::guided::Guided;
use crate::page::effect::Effect;
use crate::page::outbox::Outbox;
use crate::present::list::{self, Kind, View};
use crate::present::{STORED_SCREEN, Showing, Step};
use crate::run::side::Side;
use crate::workspace::Workspace;

/// The real time in seconds that playing to the next bookmark takes, however much virtual time that is.
const WATCH_S: f64 = 4.0;
const BOUNCE_MS: f64 = 600.0;

impl Present {
    /// Ends the presentation if the address now leads to another page.
    pub(crate) fn follow_route(&mut self, workspace: &mut Workspace) {
        let route = &workspace.page.route;
        if !route.is_lab() && self.entry().is_none_or(|slide| list::route(slide) != *route) {
            self.stop_presenting(workspace);
        }
    }

    pub fn start(&mut self, workspace: &mut Workspace) {
        // The browser's Back button leads to the previous run.
        workspace.push_history_entry();
        workspace.clear_screen();
        workspace.page.mode.is_presenting = true;
        workspace.clock.playing = false;
        workspace.page.panel = None;
        (self.preparing, self.on, self.blank) = (false, true, false);
        (self.at, self.step) = (None, Step::Hidden);
        self.begin_showing(workspace);
        workspace.out.push(Effect::Projector(true));
        workspace.out.announce(texts::PRESENTING);
    }

    pub fn stop_presenting(&mut self, workspace: &mut Workspace) {
        if !std::mem::take(&mut self.on) {
            return;
        }
        self.blank = false;
        workspace.page.mode.is_presenting = false;
        workspace.clock.playing = false;
        self.store_screen(&mut workspace.out);
        workspace.out.push(Effect::Projector(false));
        workspace.out.announce(texts::BACK_IN_THE_LAB);
    }

    /// Presents the list from its first run, or the current run if the list is empty.
    pub fn start_list(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        self.start(workspace);
        self.show_entry(workspace, guided, 0, Step::Hidden);
    }

    fn show_entry(&mut self, workspace: &mut Workspace, guided: &mut Guided, index: usize, step: Step) {
        let Some(entry) = self.list.get(index).cloned() else { return };
        (self.at, self.shown) = (Some(index), self.shown + 1);
        // A scene has no end to go back to.
        let is_end = step == Step::Revealed && !self.is_scene_shown();
        self.step = if is_end { step } else { self.first_step() };
        workspace.open_route(list::route(&entry), None, false);
        guided.follow_route(workspace);
        workspace.out.push(Effect::Address(workspace.page.route.print()));
        workspace.clock.playing = false;
        self.begin_showing(workspace);
        if is_end {
            self.showing.stop = self.showing.stops.len().saturating_sub(1);
            self.return_to_plan(workspace);
        }
        workspace.out.announce(texts::presented(&entry.title, index + 1, self.list.len()));
    }

    fn begin_showing(&mut self, workspace: &mut Workspace) {
        let (begins, scenario) = (
            workspace.runs[Side::A].session.seek_target(),
            workspace.runs[Side::A].session.scenario().clone(),
        );
        let stops = |mark: &&Bookmark| mark.at > begins && self.kind() == Kind::Runs;
        self.showing = Showing {
            view: self.entry().map(|slide| slide.view).unwrap_or_default(),
            stops: scenario.bookmarks.iter().filter(stops).cloned().collect(),
            begins,
            planned: Some(scenario),
            ..Showing::default()
        };
        if self.showing.view != View::Cluster {
            self.record_start(workspace);
        }
        self.store_screen(&mut workspace.out);
    }

    pub(super) fn store_screen(&self, out: &mut Outbox) {
        let stored = match self.at {
            _ if !self.on => String::new(),
            Some(at) => format!("{at} {}", list::write(&self.list)),
            None => format!("-{} {}", self.showing.begins.0, self.question),
        };
        out.push(Effect::Store(STORED_SCREEN, stored));
    }

    /// Restores the presentation after a reload: the same run, at its start and with its answer hidden.
    pub fn resume_after_reload(&mut self, workspace: &mut Workspace, guided: &mut Guided, stored: &str) {
        let can_present = workspace.page.route.is_lab() || workspace.page.route.is_chapter();
        let Some((place, rest)) = stored.split_once(' ').filter(|_| can_present) else { return };
        if let Some(Ok(begins)) = place.strip_prefix('-').map(str::parse) {
            workspace.skip_verification();
            workspace.seek(Side::A, Time(begins).min(workspace.runs[Side::A].session.seek_target()));
            self.question = list::shortened(rest);
            self.start(workspace);
        } else if let Ok(at) = place.parse() {
            let list = list::read(rest).0;
            self.is_from_link = list != self.list;
            self.list = list;
            self.start(workspace);
            self.show_entry(workspace, guided, at, Step::Hidden);
        }
    }

    /// Undoes the lecturer's live changes, and seeks to the current bookmark.
    fn return_to_plan(&mut self, workspace: &mut Workspace) {
        if self.showing.stops.is_empty() {
            return;
        }
        while self.is_changed_live(workspace) && workspace.step_history(true) {}
        self.showing.is_live = false;
        workspace.seek(Side::A, self.stop().map_or(self.showing.begins, |stop| stop.at));
        workspace.synchronize(Side::A);
    }

    fn is_changed_live(&self, workspace: &Workspace) -> bool {
        self.showing.planned.as_ref() != Some(workspace.runs[Side::A].session.scenario())
    }

    /// Called once per frame. A revealed run that is changed live plays on freely, since its bookmarks don't apply to it.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace) {
        let now_ms = workspace.clock.clock_ms;
        if self.showing.bets_until_ms.take_if(|until| *until <= now_ms).is_some() {
            workspace.out.announce(texts::ASK_FOR_PREDICTIONS);
        }
        if !self.on || self.showing.stops.is_empty() {
            return;
        }
        let is_live = self.is_changed_live(workspace);
        if is_live && !self.showing.is_live {
            self.showing.is_live = true;
            for &side in workspace.runs.sides() {
                cancel_repairs(workspace, side);
            }
            workspace.runs.record_undo_step();
            workspace.use_default_speed();
            self.play_as_listed(workspace);
            workspace.clock.playing = !self.waits();
        } else if !is_live && self.showing.is_live {
            self.return_to_plan(workspace);
        } else if let Some(caption) =
            self.caption(workspace).filter(|_| workspace.clock.playing).map(str::to_owned)
        {
            workspace.clock.playing = false;
            workspace.out.announce(caption);
        }
    }

    /// Restarts the current slide, as after a reload.
    pub fn restart_entry(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        if let Some(at) = self.at.filter(|_| self.is_scene_shown()) {
            return self.show_entry(workspace, guided, at, Step::Hidden);
        }
        (self.step, self.showing.stop) = (self.first_step(), 0);
        self.return_to_plan(workspace);
        workspace.seek(Side::A, self.showing.begins);
    }

    /// The caption of the bookmark that the run has reached.
    pub fn caption(&self, workspace: &Workspace) -> Option<&str> {
        self.stop()
            .filter(|stop| stop.at <= workspace.runs[Side::A].session.seek_target())
            .map(|stop| stop.caption.as_str())
    }

    /// Whether the run has answered the question.
    pub fn is_decided(&self, workspace: &Workspace, guided: &Guided) -> bool {
        if self.is_scene_shown() {
            return self.is_scene_finished(workspace, guided);
        }
        let Showing { stops, stop, .. } = &self.showing;
        !self.waits() && (stops.is_empty() || stop + 1 == stops.len() && self.caption(workspace).is_some())
    }

    fn play_to_stop(&mut self, workspace: &mut Workspace, stop: usize) {
        (self.step, self.showing.stop) = (Step::Revealed, stop);
        workspace.clock.playing = self.kind() == Kind::Runs;
        if let Some(stop) = self.stop() {
            workspace.clock.play_at(
                stop.at.since(workspace.runs[Side::A].session.seek_target().min(stop.at)).as_ms()
                    / 1_000.0
                    / WATCH_S,
            );
        }
        self.play_as_listed(workspace);
    }

    fn play_as_listed(&self, workspace: &mut Workspace) {
        if let Some(speed) = self.entry().and_then(|slide| slide.speed) {
            workspace.clock.play_at(speed.as_ms() / 1_000.0);
        }
    }

    pub fn advance(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        if std::mem::take(&mut self.blank) || self.is_guarded() {
            return;
        }
        let has_bet = self.has_bet();
        match self.step {
            _ if self.showing.is_live => self.return_to_plan(workspace),
            _ if self.is_decided(workspace, guided) => match self.next_run() {
                Some(next) => self.show_entry(workspace, guided, next, Step::Hidden),
                None => workspace.out.announce(texts::LAST_RUN),
            },
            _ if self.is_scene_shown() => self.click_in_scene(workspace, guided, None),
            Step::Hidden if has_bet || !self.question().is_empty() => {
                self.step = Step::Asked;
                self.showing.bets_until_ms = has_bet.then_some(workspace.clock.clock_ms + BOUNCE_MS);
                workspace.out.announce(self.question().to_owned());
            }
            Step::Hidden | Step::Asked => {
                self.return_to_plan(workspace);
                self.play_to_stop(workspace, 0);
                workspace.out.announce(texts::OUTCOME_IS_SHOWN);
            }
            Step::Revealed if self.caption(workspace).is_some() => {
                self.play_to_stop(workspace, self.showing.stop + 1);
            }
            // A press during playback skips to the bookmark.
            Step::Revealed => self.return_to_plan(workspace),
        }
    }

    pub fn go_back(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        if self.go_back_in_scene(workspace, guided) {
            return;
        }
        if self.is_scene_shown() && !self.waits() {
            return self.restart_entry(workspace, guided);
        }
        match self.step {
            _ if self.showing.is_live => {}
            Step::Revealed if self.showing.stop > 0 => self.showing.stop -= 1,
            Step::Revealed => {
                self.step = if self.question().is_empty() { Step::Hidden } else { Step::Asked };
                workspace.seek(Side::A, self.showing.begins);
            }
            Step::Asked if self.first_step() == Step::Hidden => self.step = Step::Hidden,
            Step::Asked | Step::Hidden => {
                if let Some(before) = self.at.and_then(|at| at.checked_sub(1)) {
                    self.show_entry(workspace, guided, before, Step::Revealed);
                }
            }
        }
        self.return_to_plan(workspace);
    }

    /// Adds to the tally for an answer; `None` clears all tallies. A scene takes it as the class's answer.
    pub fn count_hands(&mut self, workspace: &mut Workspace, guided: &mut Guided, answer: Option<usize>) {
        if self.is_scene_shown() && answer.is_some() {
            return self.click_in_scene(workspace, guided, answer);
        }
        let tally = &mut self.showing.tally;
        match answer.and_then(|answer| tally.get_mut(answer)) {
            Some(hands) => *hands = hands.saturating_add(1),
            None => tally.fill(0),
        }
    }

    /// Switches between the slide's own view and the map, where links can be cut.
    pub fn toggle_view(&mut self) {
        let own = self.entry().map(|slide| slide.view).unwrap_or_default();
        self.showing.view = if self.showing.view == own { View::Cluster } else { own };
    }

    pub fn toggle_black(&mut self, workspace: &mut Workspace) {
        self.blank = !self.blank;
        workspace.clock.playing = false;
    }
}

/// Removes the script's later heals, which would undo the lecturer's live changes.
fn cancel_repairs(workspace: &mut Workspace, side: Side) {
    let (mut scenario, now) =
        (workspace.runs[side].session.scenario().clone(), workspace.runs[side].session.seek_target());
    scenario.script.retain(|step| {
        step.at <= now
            || !matches!(
                step.action,
                StepAction::Do(Action::Heal(..) | Action::HealAll | Action::Site(_, Together::Rejoin))
            )
    });
    if scenario != *workspace.runs[side].session.scenario()
        && workspace.runs[side].session.edit(scenario).is_ok()
    {
        workspace.invalidate(side);
    }
}

#[cfg(test)]
mod tests;
