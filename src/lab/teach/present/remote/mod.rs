//! Steps through a presentation with the remote control.

mod scenes;

use netsplit_scenario::model::{Bookmark, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::{Present, link, texts, timing};
use crate::state::page::effect::Effect;
use crate::state::page::host::{Host, SlideMode};
use crate::state::page::outbox::Outbox;
use crate::state::page::route::{Audience, Route};
use crate::state::page::suffix::Suffix;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::teach::guided::Guided;
use crate::teach::present::list::{self, Kind, Slide, View};
use crate::teach::present::{STORED_SCREEN, Showing, Step};

/// The real time in seconds that playing to the next bookmark takes, however much virtual time that is.
const WATCH_S: f64 = 4.0;
const BOUNCE_MS: f64 = 600.0;

impl Present {
    /// Ends the presentation if the address now leads elsewhere. A run that is on no list may continue at another address.
    pub(crate) fn follow_route(&mut self, workspace: &mut Workspace) {
        if self.at.is_some() || !workspace.page.allowed().panels {
            self.stop_presenting(workspace);
        }
    }

    /// Presents the open run.
    pub fn start(&mut self, workspace: &mut Workspace) {
        self.start_with(workspace, workspace.page.view.clone());
    }

    fn start_with(&mut self, workspace: &mut Workspace, view: Suffix) {
        // The browser's Back button leads to the previous run.
        workspace.push_history_entry();
        self.switch_on(workspace, Audience::Class);
        self.begin_showing(workspace, view);
    }

    fn switch_on(&mut self, workspace: &mut Workspace, audience: Audience) {
        workspace.clear_screen();
        workspace.page.hosting.slide = Some(SlideMode::default());
        workspace.pause_for_host();
        workspace.page.panel = None;
        self.set_preparing(false);
        (self.on, self.blank, self.audience) = (true, false, audience);
        (self.at, self.step) = (None, Step::Hidden);
        workspace.out.push(Effect::Projector(true));
        workspace.out.announce(texts::PRESENTING);
    }

    /// Leaves the address as it is, because the caller is opening another one.
    pub(crate) fn stop_presenting(&mut self, workspace: &mut Workspace) {
        if !std::mem::take(&mut self.on) {
            return;
        }
        (self.blank, self.shared) = (false, None);
        workspace.page.hosting.slide = None;
        workspace.clock.playing = false;
        self.store_screen(&mut workspace.out);
        workspace.out.push(Effect::Projector(false));
        workspace.out.announce(texts::BACK_IN_THE_LAB);
    }

    /// Ends the presentation at the user's request. The slide's run stays open, and the Back button returns to the slide.
    pub fn leave(&mut self, workspace: &mut Workspace) {
        self.stop_presenting(workspace);
        if self.at.is_some() {
            workspace.out.push(Effect::Address(workspace.page.route.print()));
            // A student has no use for the editor.
            self.set_preparing(!self.is_for_student());
        }
    }

    /// Presents the list from its first slide, or the current run if the list is empty.
    pub fn start_list(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        self.start(workspace);
        self.show_entry(workspace, guided, 0, Step::Hidden);
    }

    /// Presents the list from the slide at which the lecturer left it.
    pub fn resume_list(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        let index = self.left_at().unwrap_or(0);
        self.start(workspace);
        self.show_entry(workspace, guided, index, Step::Hidden);
    }

    /// The index of the slide at which the lecturer left the list, unless that is the first one.
    pub fn left_at(&self) -> Option<usize> {
        self.at.filter(|at| (1..self.list.len()).contains(at))
    }

    /// Presents a list from a link. The stored list is kept as it is.
    pub(crate) fn open_list(
        &mut self,
        workspace: &mut Workspace,
        guided: &mut Guided,
        text: &str,
        index: usize,
        audience: Audience,
    ) {
        let (list, problems) = list::read(text);
        if let Some(last) = list.len().checked_sub(1) {
            (self.is_from_link, self.expanded) = (list::write(&list) != self.stored, None);
            self.list = list;
            workspace.page.hosting.assignment.code = None;
            self.switch_on(workspace, audience);
            self.show_entry(workspace, guided, index.min(last), Step::Hidden);
        } else {
            self.stop_presenting(workspace);
        }
        list::report(&problems, &mut workspace.out);
    }

    /// With [`Step::Revealed`], the slide opens at its end.
    fn show_entry(&mut self, workspace: &mut Workspace, guided: &mut Guided, index: usize, step: Step) {
        self.update_moved_scene(guided, index);
        let Some(entry) = self.list.get(index).cloned() else { return };
        (self.at, self.shown) = (Some(index), self.shown + 1);
        let is_end = step == Step::Revealed && !self.is_scene_shown();
        self.step = if is_end { step } else { self.first_step() };
        workspace.page.panel = None;
        open_slide(workspace, guided, &entry);
        self.begin_showing(workspace, link::of(&entry));
        self.showing.skips_to_end = step == Step::Revealed && self.is_scene_shown();
        if is_end {
            self.showing.stop = self.showing.stops.len().saturating_sub(1);
            self.return_to_plan(workspace);
        }
        workspace.out.announce(texts::presented(&entry.title, index + 1, self.list.len()));
    }

    fn begin_showing(&mut self, workspace: &mut Workspace, view: Suffix) {
        self.pending_view = Some(link::before_outcome(&view));
        let (begins, scenario) = (
            workspace.runs[Side::A].session.seek_target(),
            workspace.runs[Side::A].session.scenario().clone(),
        );
        let stops = |mark: &&Bookmark| mark.at > begins && self.kind() == Kind::Runs;
        self.showing = Showing {
            change: link::change_of_design(&view, &scenario),
            link: view,
            stops: scenario.bookmarks.iter().filter(stops).cloned().collect(),
            begins,
            planned: Some(scenario),
            ..Showing::default()
        };
        self.showing.view = self.own_view();
        if self.showing.view != View::Cluster {
            self.record_start(workspace);
        }
        self.store_screen(&mut workspace.out);
    }

    /// Records the current slide for a reload. All slides of a list share one entry of the browser's history.
    pub(super) fn store_screen(&self, out: &mut Outbox) {
        let is_unlisted = self.on && self.at.is_none();
        let stored = if is_unlisted {
            format!("-{}{} {}", self.showing.begins.0, self.showing.link.after(""), self.question)
        } else {
            String::new()
        };
        out.push(Effect::Store(STORED_SCREEN, stored));
        if let Some(at) = self.at.filter(|_| self.on) {
            out.push(Effect::ReplaceAddress(
                Route::Present(list::write(&self.list), at, self.audience).print(),
            ));
        }
    }

    /// Restores the presentation of a run that is on no list, at its start and with its answer hidden.
    pub fn resume_after_reload(&mut self, workspace: &mut Workspace, stored: &str) {
        let can_present = !self.on && matches!(workspace.page.hosting.host, Host::Lab | Host::Scene(_));
        let Some((place, question)) = stored.split_once(' ').filter(|_| can_present) else { return };
        let (place, view) = place.split_once('?').unwrap_or((place, ""));
        if let Some(Ok(begins)) = place.strip_prefix('-').map(str::parse) {
            workspace.skip_verification();
            workspace.seek(Side::A, Time(begins).min(workspace.runs[Side::A].session.seek_target()));
            self.question = list::shortened(question);
            self.start_with(workspace, Suffix(link::read(view)));
        }
    }

    /// Undoes the lecturer's live changes, and seeks to the current bookmark.
    fn return_to_plan(&mut self, workspace: &mut Workspace) {
        if self.showing.stops.is_empty() {
            return;
        }
        while self.is_changed_live(workspace) && workspace.undo_in_runs() {}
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
            // The pinned slider adds no event, and its table needs the same events in both designs.
            let steps = workspace.runs[Side::A].session.scenario().script.len();
            if workspace.shows_slider()
                && self.showing.planned.as_ref().is_some_and(|plan| steps <= plan.script.len())
            {
                return;
            }
            for &side in workspace.runs.sides() {
                cancel_repairs(workspace, side);
            }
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

    /// Like [`Self::caption`], but a slide with a question shows only a caption that its author wrote.
    pub fn shown_caption(&self, workspace: &Workspace) -> Option<&str> {
        let is_written = !timing::own_caption(self.stop()?).is_empty();
        self.caption(workspace).filter(|_| is_written || self.question().is_empty())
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
        // Without a stop, the explanation is the answer, and the run would play away from it.
        let stays = self.hides()
            && self.showing.stops.is_empty()
            && !self.has_other_view()
            && link::has_explanation(&self.view_at_playhead(workspace));
        (self.step, self.showing.stop) = (Step::Revealed, stop);
        if self.view_of_steps().is_some() {
            return self.return_to_plan(workspace);
        }
        workspace.clock.playing = self.kind() == Kind::Runs && !stays;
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
            Step::Hidden if self.has_question() => {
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
        self.showing.bets_until_ms = None;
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
                self.step = if self.has_question() { Step::Asked } else { Step::Hidden };
                workspace.seek(Side::A, self.showing.begins);
            }
            Step::Asked if self.first_step() == Step::Hidden => self.step = Step::Hidden,
            Step::Asked | Step::Hidden => {
                if let Some(before) = self.at.and_then(|at| at.checked_sub(1)) {
                    self.show_entry(workspace, guided, before, Step::Revealed);
                    self.skip_guided_scene(workspace, guided);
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
        // A student has one vote, and can't change it after the reveal.
        if self.audience == Audience::Student {
            if self.step == Step::Revealed {
                return;
            }
            tally.fill(0);
        }
        match answer.and_then(|answer| tally.get_mut(answer)) {
            Some(hands) => *hands = hands.saturating_add(1),
            None => tally.fill(0),
        }
    }

    /// The projector view with which the slide opens.
    pub fn own_view(&self) -> View {
        self.entry().map_or_else(|| link::projector_view(&self.showing.link), |slide| slide.view)
    }

    /// Switches between the slide's own view and the map, where links can be cut.
    pub fn toggle_view(&mut self) {
        let own = self.own_view();
        self.showing.view = if self.showing.view == own { View::Cluster } else { own };
    }

    pub fn toggle_black(&mut self, workspace: &mut Workspace) {
        self.blank = !self.blank;
        workspace.clock.playing = false;
    }
}

/// Opens a slide's run or scene, paused at its start.
pub(super) fn open_slide(workspace: &mut Workspace, guided: &mut Guided, slide: &Slide) {
    workspace.open_route(list::route(slide), None, false);
    guided.follow_route(workspace);
    workspace.clock.playing = false;
}

/// Removes the script's later heals, which would undo the lecturer's live changes.
fn cancel_repairs(workspace: &mut Workspace, side: Side) {
    let (mut scenario, now) =
        (workspace.runs[side].session.scenario().clone(), workspace.runs[side].session.seek_target());
    scenario.script.retain(|step| {
        step.at <= now
            || !matches!(
                step.action,
                StepAction::Do(Action::Heal(..) | Action::HealAll | Action::Site(_, SiteAction::Rejoin))
            )
    });
    if scenario != *workspace.runs[side].session.scenario()
        && workspace.runs[side].session.edit().replace(scenario).is_ok()
    {
        workspace.invalidate(side);
    }
}

#[cfg(test)]
mod tests;
