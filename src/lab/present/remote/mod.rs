//! Presenting to a class: how the list is prepared, and what the remote control does.

mod scenes;

use netsplit_scenario::model::{Bookmark, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::sites::Together;
use netsplit_sim::time::Time;

use crate::page::effect::Effect;
use crate::page::panels::Panel;
use crate::page::route::Route;
use crate::present::list::{self, Kind, RUNS, Slide, View};
use crate::present::{ON_THE_WALL, STORED, Showing, Step};
use crate::shell::{Lab, Tone};
use crate::texts;

/// How long the way to the next bookmark takes to watch, whatever its virtual time.
const WATCH_S: f64 = 4.0;
const BOUNCE_MS: f64 = 600.0;

impl Lab {
    pub fn toggle_preparing(&mut self) {
        self.present.preparing = !self.present.preparing;
    }

    fn change_list(&mut self, change: impl FnOnce(&mut Vec<Slide>)) {
        // A list from a link becomes one's own with its first change, and what was stored follows it.
        let mut own = if self.present.lent { list::read(&self.present.stored).0 } else { Vec::new() };
        own.retain(|slide| !self.present.list.contains(slide));
        if own.len() + self.present.list.len() > RUNS {
            return self.notice(Tone::Bad, texts::list_is_full(RUNS));
        }
        change(&mut self.present.list);
        self.present.list.extend(own);
        self.present.lent = false;
        self.present.stored = list::write(&self.present.list);
        self.effects.push(Effect::Store(STORED, self.present.stored.clone()));
    }

    /// Puts a list that came with a link behind the stored one.
    pub fn keep_lent_list(&mut self) {
        let lent = self.present.list.len();
        self.change_list(|_| {});
        if !self.present.lent {
            self.change_list(|list| list.rotate_left(lent));
        }
    }

    /// Changes an entry. Another tab may have removed it meanwhile.
    pub fn change_entry(&mut self, index: usize, change: impl FnOnce(&mut Slide)) {
        self.change_list(|list| list.get_mut(index).map_or((), change));
    }

    pub fn list_run(&mut self, address: Result<String, String>) {
        self.list_slide(address.and_then(|address| list::entry(&address, String::new(), String::new())));
    }

    pub fn list_slide(&mut self, slide: Result<Slide, String>) {
        let runs = self.present.list.len();
        if runs >= RUNS {
            return self.notice(Tone::Bad, texts::list_is_full(RUNS));
        }
        match slide {
            Ok(mut entry) => {
                let title = if entry.title.is_empty() { texts::untitled_run(runs + 1) } else { entry.title };
                entry.title = list::shortened(&title);
                self.say(texts::is_listed(&entry.title));
                self.change_list(|list| list.push(entry));
            }
            Err(problem) => self.notice(Tone::Bad, texts::cant_be_listed(&problem)),
        }
    }

    /// Adds the run, or both runs of a comparison, as they are now; or the open guided run.
    pub fn list_this_run(&mut self) {
        if let Some((scene, _)) = self.chapter.open().filter(|_| self.page.route.is_chapter()) {
            let address = Route::Chapter { number: 1, slug: Some(scene.slug.clone()) }.print();
            return self.list_slide(list::entry(&address, scene.title.clone(), String::new()));
        }
        let address = self
            .own_route()
            .map(|route| if let Route::Task(_, Some(run)) = route { run } else { route.print() });
        // What was asked about it on the wall goes with it.
        let question = std::mem::take(&mut self.present.question);
        self.list_slide(address.and_then(|address| list::entry(&address, String::new(), question)));
    }

    pub fn swap_listed(&mut self, index: usize) {
        self.change_list(|list| {
            if index + 1 < list.len() {
                list.swap(index, index + 1);
            }
        });
    }

    pub fn unlist(&mut self, index: usize) {
        if let Some(entry) = self.present.list.get(index) {
            self.say(texts::is_unlisted(entry.title.clone()));
            self.change_list(|list| drop(list.remove(index)));
        }
    }

    pub fn title_listed(&mut self, index: usize, title: &str) {
        self.change_entry(index, |entry| entry.title = list::shortened(title));
    }

    /// Sets the question about a run of the list, or about one that is on no list.
    pub fn ask_class(&mut self, at: Option<usize>, question: &str) {
        let question = list::shortened(question);
        match at {
            Some(at) => self.change_entry(at, |entry| entry.question = question),
            None => self.present.question = question,
        }
        self.store_wall();
    }

    pub fn present_run(&mut self) {
        // The browser's Back button leads to the run before.
        self.move_on();
        self.drop_menu();
        self.page.notices.clear();
        self.share = None;
        self.clock.playing = false;
        self.shown.panel = Panel::OVERVIEW;
        let present = &mut self.present;
        (present.preparing, present.on, present.blank) = (false, true, false);
        (present.at, present.step) = (None, Step::Hidden);
        self.begin_showing();
        self.effects.push(Effect::Projector(true));
        self.say(texts::PRESENTING);
    }

    pub fn leave_wall(&mut self) {
        if !std::mem::take(&mut self.present.on) {
            return;
        }
        self.present.blank = false;
        self.clock.playing = false;
        self.store_wall();
        self.effects.push(Effect::Projector(false));
        self.say(texts::BACK_IN_THE_LAB);
    }

    /// Presents the list from its first run, or the current run if the list is empty.
    pub fn present_list(&mut self) {
        self.present_run();
        self.put_on_wall(0, Step::Hidden);
    }

    fn put_on_wall(&mut self, index: usize, step: Step) {
        let Some(entry) = self.present.list.get(index).cloned() else { return };
        (self.present.at, self.present.shown) = (Some(index), self.present.shown + 1);
        // A scene has no end to go back to.
        let is_end = step == Step::Revealed && !self.is_scene_shown();
        self.present.step = if is_end { step } else { self.present.first_step() };
        self.navigate(&list::route(&entry).print());
        self.effects.push(Effect::Address(self.page.route.print()));
        self.clock.playing = false;
        self.begin_showing();
        if is_end {
            self.present.showing.stop = self.present.showing.stops.len().saturating_sub(1);
            self.stand_as_planned();
        }
        self.say(texts::presented(&entry.title, index + 1, self.present.list.len()));
    }

    fn begin_showing(&mut self) {
        let (begins, scenario) = (self.run.session.seek_target(), self.run.session.scenario().clone());
        let stops = |mark: &&Bookmark| mark.at > begins && self.present.kind() == Kind::Runs;
        self.present.showing = Showing {
            view: self.present.entry().map(|slide| slide.view).unwrap_or_default(),
            stops: scenario.bookmarks.iter().filter(stops).cloned().collect(),
            begins,
            planned: Some(scenario),
            ..Showing::default()
        };
        if self.present.showing.view != View::Cluster {
            self.note_the_beginning();
        }
        self.store_wall();
    }

    fn store_wall(&mut self) {
        let stored = match self.present.at {
            _ if !self.present.on => String::new(),
            Some(at) => format!("{at} {}", list::write(&self.present.list)),
            None => format!("-{} {}", self.present.showing.begins.0, self.present.question),
        };
        self.effects.push(Effect::Store(ON_THE_WALL, stored));
    }

    /// After a reload the same run is on the wall, at its beginning and with its answer hidden.
    pub fn return_to_wall(&mut self, stored: &str) {
        let is_wall = self.page.route.is_lab() || self.page.route.is_chapter();
        let Some((place, rest)) = stored.split_once(' ').filter(|_| is_wall) else { return };
        if let Some(Ok(begins)) = place.strip_prefix('-').map(str::parse) {
            self.page.opening = None;
            self.stand_at(Time(begins).min(self.run.session.seek_target()));
            self.present.question = list::shortened(rest);
            self.present_run();
        } else if let Ok(at) = place.parse() {
            let list = list::read(rest).0;
            self.present.lent = list != self.present.list;
            self.present.list = list;
            self.present_run();
            self.put_on_wall(at, Step::Hidden);
        }
    }

    /// Takes back what was done at the wall, and goes to the moment that the lesson is at.
    fn stand_as_planned(&mut self) {
        if self.present.showing.stops.is_empty() {
            return;
        }
        while self.is_changed_live() && self.retrace(true) {}
        self.present.showing.is_live = false;
        self.stand_at(self.present.stop().map_or(self.present.showing.begins, |stop| stop.at));
        self.level();
    }

    fn is_changed_live(&self) -> bool {
        self.present.showing.planned.as_ref() != Some(self.run.session.scenario())
    }

    /// In every frame. What somebody does to a revealed run plays on freely, since the bookmarks no longer tell of it.
    pub(crate) fn follow_wall(&mut self) {
        let now_ms = self.clock.clock_ms;
        if self.present.showing.bets_until_ms.take_if(|until| *until <= now_ms).is_some() {
            self.say(texts::PLACE_YOUR_BETS);
        }
        if !self.present.on || self.present.showing.stops.is_empty() {
            return;
        }
        let is_live = self.is_changed_live();
        if is_live && !self.present.showing.is_live {
            self.present.showing.is_live = true;
            self.on_each_side(Self::call_off_repairs);
            self.note_changes();
            self.play_at_its_speed();
            self.play_as_listed();
            self.clock.playing = !self.present.waits();
        } else if !is_live && self.present.showing.is_live {
            self.stand_as_planned();
        } else if let Some(caption) = self.wall_caption().filter(|_| self.clock.playing).map(str::to_owned) {
            self.clock.playing = false;
            self.say(caption);
        }
    }

    /// What the lesson heals later would undo what is tried live.
    fn call_off_repairs(&mut self) {
        let (mut scenario, now) = (self.run.session.scenario().clone(), self.run.session.seek_target());
        scenario.script.retain(|step| {
            step.at <= now
                || !matches!(
                    step.action,
                    StepAction::Do(Action::Heal(..) | Action::HealAll | Action::Site(_, Together::Rejoin))
                )
        });
        if scenario != *self.run.session.scenario() && self.run.session.edit(scenario).is_ok() {
            self.rewritten();
        }
    }

    /// As after a reload.
    pub fn ask_again(&mut self) {
        if let Some(at) = self.present.at.filter(|_| self.is_scene_shown()) {
            return self.put_on_wall(at, Step::Hidden);
        }
        (self.present.step, self.present.showing.stop) = (self.present.first_step(), 0);
        self.stand_as_planned();
        self.stand_at(self.present.showing.begins);
    }

    /// Of the bookmark that the run has reached.
    pub fn wall_caption(&self) -> Option<&str> {
        self.present
            .stop()
            .filter(|stop| stop.at <= self.run.session.seek_target())
            .map(|stop| stop.caption.as_str())
    }

    /// Whether the run has answered the question.
    pub fn is_decided(&self) -> bool {
        if self.is_scene_shown() {
            return self.is_scene_through();
        }
        let Showing { stops, stop, .. } = &self.present.showing;
        !self.present.waits()
            && (stops.is_empty() || stop + 1 == stops.len() && self.wall_caption().is_some())
    }

    fn play_to_stop(&mut self, stop: usize) {
        (self.present.step, self.present.showing.stop) = (Step::Revealed, stop);
        self.clock.playing = self.present.kind() == Kind::Runs;
        if let Some(stop) = self.present.stop() {
            self.play_at(
                stop.at.since(self.run.session.seek_target().min(stop.at)).as_ms() / 1_000.0 / WATCH_S,
            );
        }
        self.play_as_listed();
    }

    fn play_as_listed(&mut self) {
        if let Some(speed) = self.present.entry().and_then(|slide| slide.speed) {
            self.play_at(speed.as_ms() / 1_000.0);
        }
    }

    pub fn tell_on(&mut self) {
        if std::mem::take(&mut self.present.blank) || self.present.is_guarded() {
            return;
        }
        let has_bet = self.present.has_bet();
        match self.present.step {
            _ if self.present.showing.is_live => self.stand_as_planned(),
            _ if self.is_decided() => match self.present.next_run() {
                Some(next) => self.put_on_wall(next, Step::Hidden),
                None => self.say(texts::LAST_RUN),
            },
            _ if self.is_scene_shown() => self.click_in_scene(None),
            Step::Hidden if has_bet || !self.present.question().is_empty() => {
                self.present.step = Step::Asked;
                self.present.showing.bets_until_ms = has_bet.then_some(self.clock.clock_ms + BOUNCE_MS);
                self.say(self.present.question().to_owned());
            }
            Step::Hidden | Step::Asked => {
                self.stand_as_planned();
                self.play_to_stop(0);
                self.say(texts::OUTCOME_IS_SHOWN);
            }
            Step::Revealed if self.wall_caption().is_some() => {
                self.play_to_stop(self.present.showing.stop + 1);
            }
            // A press on the way ends it at once.
            Step::Revealed => self.stand_as_planned(),
        }
    }

    pub fn tell_back(&mut self) {
        if self.is_scene_shown() && !self.present.waits() {
            return self.ask_again();
        }
        let present = &mut self.present;
        match present.step {
            _ if present.showing.is_live => {}
            Step::Revealed if present.showing.stop > 0 => present.showing.stop -= 1,
            Step::Revealed => {
                present.step = if present.question().is_empty() { Step::Hidden } else { Step::Asked };
                self.stand_at(self.present.showing.begins);
            }
            Step::Asked if present.first_step() == Step::Hidden => present.step = Step::Hidden,
            Step::Asked | Step::Hidden => {
                if let Some(before) = present.at.and_then(|at| at.checked_sub(1)) {
                    self.put_on_wall(before, Step::Revealed);
                }
            }
        }
        self.stand_as_planned();
    }

    /// One more share of the hands for an answer; `None` clears them all. A scene takes it as the class's answer.
    pub fn count_hands(&mut self, answer: Option<usize>) {
        if self.is_scene_shown() && answer.is_some() {
            return self.click_in_scene(answer);
        }
        let tally = &mut self.present.showing.tally;
        match answer.and_then(|answer| tally.get_mut(answer)) {
            Some(hands) => *hands = hands.saturating_add(1),
            None => tally.fill(0),
        }
    }

    /// Between the view of the run on the wall and its cluster, where cables can be cut.
    pub fn toggle_wall_view(&mut self) {
        let own = self.present.entry().map(|slide| slide.view).unwrap_or_default();
        self.present.showing.view = if self.present.showing.view == own { View::Cluster } else { own };
    }

    pub fn toggle_black(&mut self) {
        self.present.blank = !self.present.blank;
        self.clock.playing = false;
    }
}

#[cfg(test)]
mod tests;
