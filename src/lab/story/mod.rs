//! “What happened”: the steps from a fault to the recovery, and the election on the map.
//!
//! Everything is derived from the run up to the playhead, so playing, scrubbing and opening a link tell the same story.

mod campaigns;
mod election;
mod obstacle;
mod pace;
mod record;
mod replay;
mod slow_motion;
pub mod step;
mod steps;
mod telling;
#[cfg(test)]
mod tests;
mod texts;

use std::ops::Range;

use netsplit_sim::time::{Span, Time};

use crate::geometry::Point;
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::map::picture::election::StepNumber;
use crate::page::effect::Effect;
use crate::results::status::pause::duration;
use crate::run::Run;
use crate::run::side::Side;
use crate::units::SPEEDS;
use crate::workspace::Workspace;
use record::Record;
use replay::Replay;
use slow_motion::SlowMotion;
use step::Step;
use telling::Told;

/// Without an incident, the list has only this many of a link's latest changes.
const MOST_CHANGES: usize = 5;
/// More numbers than this would crowd the map and the meters.
const MOST_MARKS: usize = 7;
/// Up to this speed, a viewer can follow the timers and the votes.
const SLOW: Span = Span::from_ms(250);

#[derive(Default)]
pub struct Story {
    record: Record,
    steps: Vec<Step>,
    /// The account's snapshot that the steps are from.
    derived: Option<u64>,
    /// The playhead and the steps from before the user went back.
    kept: Option<(Time, Vec<Step>)>,
    /// The changes of someone else's link, until the user changes the run. They are empty while it opens.
    link: Option<Vec<Told>>,
    came_from_link: bool,
    is_dismissed: bool,
    /// Whether a long list shows its middle too.
    is_unfolded: bool,
    /// Whether “Why?” or a replay has numbers of its own on the screen.
    pub(crate) yields_numbers: bool,
    replay: Option<Replay>,
    slow_motion: SlowMotion,
}

/// The list as the page draws it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct List<'a> {
    /// A link's changes from before the first step.
    pub earlier: Option<String>,
    /// Each with its time, such as `+0.5 s`.
    pub steps: Vec<(&'a Step, String)>,
    /// The number of steps up to the playhead.
    pub played: usize,
    pub has_numbers: bool,
    /// False if a link locks the time.
    pub can_go_back: bool,
}

impl Story {
    /// Call it when someone else's link has been opened.
    pub(crate) fn open_link(&mut self, workspace: &mut Workspace) {
        let until = workspace.runs[Side::A].session.seek_target();
        self.came_from_link =
            until > Time::ZERO && workspace.runs.all().any(|run| !run.changes_until(until).is_empty());
        (self.link, self.derived) = (self.came_from_link.then(Vec::new), None);
        workspace.refresh(Side::A);
    }

    /// Call it when a step has been added at the playhead.
    pub(crate) fn on_gesture(&mut self) {
        (self.kept, self.link, self.replay, self.derived, self.is_dismissed, self.is_unfolded) =
            Default::default();
        self.slow_motion.on_gesture();
    }

    /// Call it when the run has a different past.
    pub(crate) fn invalidate(&mut self) {
        *self = Self {
            slow_motion: std::mem::take(&mut self.slow_motion),
            came_from_link: self.came_from_link,
            ..Self::default()
        };
    }

    /// Hides the list until the next gesture.
    pub fn dismiss(&mut self, workspace: &mut Workspace) {
        self.is_dismissed = true;
        workspace.out.push(Effect::Show("stage"));
    }

    /// Unfolds or folds the middle of a long list.
    pub fn show_middle(&mut self, workspace: &mut Workspace, is_shown: bool) {
        (self.is_unfolded, self.kept) = (is_shown, None);
        workspace.take_snapshot();
    }

    /// Whether the run came with a list, even if the list is gone. An embed reserves its space, so that nothing moves.
    pub fn has_room(&self) -> bool {
        self.came_from_link
    }

    /// Catches up with run A's new frame. The watched key adds steps of its own, and the period of its next repair.
    pub(crate) fn update(
        &mut self,
        workspace: &Workspace,
        of_key: &dyn Fn(&Run) -> Vec<Step>,
        repair: Option<Range<Time>>,
    ) {
        let (run, clock) = (&workspace.runs[Side::A], &workspace.clock);
        if clock.rebuilding || run.session.is_replaying() {
            return;
        }
        let now = run.session.now();
        self.record.follow(run);
        self.slow_motion.follow(run, self.replay.is_some(), repair);
        if self.derived.replace(run.account.snapshot) == Some(run.account.snapshot) {
            return;
        }
        if let Some(link) = self.link.as_mut().filter(|link| link.is_empty()) {
            *link = telling::changes(&workspace.runs, now);
        }
        self.kept.take_if(|(until, _)| now >= *until);
        if run.incident().start().is_none() || workspace.runs.is_comparing() {
            let told = self.link.as_deref().unwrap_or_default();
            let latest = (1..).zip(&told[told.len().saturating_sub(MOST_CHANGES)..]);
            self.steps = latest.map(|(number, change)| change.step(number)).collect();
            return;
        }
        let obstacle = obstacle::find(run, &self.record);
        let (of_key, mut present): (Vec<Step>, Vec<Step>) =
            of_key(run).into_iter().partition(|step| step.event.is_some());
        self.steps = steps::list(run, &self.record, of_key, self.is_unfolded);
        let number = self.steps.last().map_or(1, |last| last.number + 1);
        self.steps.extend(
            present.pop().or(obstacle.map(|text| Step::now(run, text))).map(|step| Step { number, ..step }),
        );
    }

    /// Scenes, slides and the tests of an assignment have their own pace and their own words.
    fn applies(workspace: &Workspace) -> bool {
        workspace.page.has_free_playback()
            && workspace.shows_results(Side::A)
            && workspace.page.assignment().is_none()
    }

    pub fn steps(&self) -> &[Step] {
        self.kept.as_ref().map_or(&self.steps, |(_, steps)| steps)
    }

    /// The latest steps that have happened by the playhead.
    pub(crate) fn numbered(&self, workspace: &Workspace) -> impl Iterator<Item = &Step> {
        let run = &workspace.runs[Side::A];
        let (now, is_shown) = (
            run.session.now(),
            !self.is_dismissed
                && !self.yields_numbers
                && !run.is_guided
                && workspace.page.assignment().is_none(),
        );
        let past =
            &self.steps()[..self.steps().partition_point(|step| step.event.is_some() && step.at <= now)];
        past[past.len().saturating_sub(MOST_MARKS)..].iter().filter(move |_| is_shown)
    }

    pub fn is_shown(&self, workspace: &Workspace) -> bool {
        let has_room = !workspace.page.is_embedded() || self.link.is_some();
        Self::applies(workspace) && has_room && !self.is_dismissed && !self.steps().is_empty()
    }

    pub fn list(&self, workspace: &Workspace) -> Option<List<'_>> {
        let (run, steps) = (&workspace.runs[Side::A], self.steps());
        let start = steps.first().filter(|_| self.is_shown(workspace))?.at;
        let time = |(index, step): (usize, &Step)| match step.event {
            None => texts::NOW.to_owned(),
            Some(_) if index == 0 => texts::at(duration(start.since(Time::ZERO))),
            Some(_) => format!("+{}", duration(step.at.since(start))),
        };
        let told = self.link.as_deref().unwrap_or_default();
        Some(List {
            earlier: telling::earlier(&told[..told.partition_point(|change| change.from < start)]),
            steps: steps.iter().zip(steps.iter().enumerate().map(time)).collect(),
            played: steps.partition_point(|step| step.at <= run.session.now()),
            has_numbers: !self.yields_numbers,
            can_go_back: replay::can_go_back(workspace),
        })
    }

    /// The caption for run A's election, while a candidate can win.
    pub(crate) fn election_caption(&self, run: &Run) -> Option<String> {
        election::caption(run, &self.record)
    }

    /// Adds an election and the steps' numbers to run A's map.
    pub(crate) fn draw(&self, map: Map<'_>, picture: &mut MapPicture) {
        let (run, workspace) = (map.run, map.workspace);
        if !workspace.shows_recovery(Side::A) || workspace.runs.is_comparing() || run.session.is_replaying() {
            return;
        }
        if election::has_elections(run) && !run.is_at_start() && !picture.is_tiled {
            let is_slow = self.slow_request(workspace).is_some();
            let is_clear = is_slow
                || !workspace.clock.playing
                || SPEEDS[workspace.clock.speed] <= SLOW && !workspace.page.reduced_motion;
            election::draw(map, &self.record, is_clear, picture);
            picture.hides_messages = is_slow && workspace.clock.playing;
        }
        // Beside values, the numbers would look like values too.
        for step in self.numbered(workspace).filter(|_| run.values.is_none()) {
            let Some(place) = step.place.filter(|place| map.is_drawn(*place)) else { continue };
            let card = map.card_of(place).and_then(|site| map.card(site));
            let area = card
                .filter(|_| place.node().is_some() && map.is_its_site(place))
                .unwrap_or_else(|| map.footprint(place));
            picture.steps.push(StepNumber {
                place,
                at: Point::new(area.x - 8.0, area.y + 8.0),
                number: step.number,
                is_fault: step.is_fault,
            });
        }
    }
}
