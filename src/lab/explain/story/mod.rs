//! “What happened”: the steps from a fault to the recovery, and the election on the map. They become part of a [finding](super::finding).
//!
//! Everything is derived from the run up to the playhead, so playing, scrubbing and opening a link tell the same story.

pub(crate) mod election;
pub mod marks;
mod obstacle;
mod record;
pub(super) mod slow_motion;
mod steps;
mod telling;
#[cfg(test)]
mod tests;
mod texts;

use std::ops::Range;
use std::rc::Rc;

use netsplit_sim::time::{Span, Time};

use super::finding::lines::word;
use super::finding::step::{Fact, Step, in_order};
use crate::explain::finding::campaigns::{Outcome, Round};
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units::SPEEDS;
use record::Record;
use slow_motion::SlowMotion;
use telling::Told;

/// Without an incident, the list has only this many of a link's latest changes.
const MOST_CHANGES: usize = 5;
/// The time bar marks only this many of the latest steps.
const MOST_MARKS: usize = 16;
/// Up to this speed, a viewer can follow the timers and the votes.
const SLOW: Span = Span::from_ms(250);

#[derive(Default)]
pub struct Story {
    record: Record,
    steps: Vec<Step>,
    /// The account's snapshot that the steps are from.
    derived: Option<u64>,
    /// The changes of someone else's link, until the user changes the run. They are empty while it opens.
    link: Option<Vec<Told>>,
    slow_motion: SlowMotion,
}

impl Story {
    /// Call it when someone else's link has been opened.
    pub(crate) fn open_link(&mut self, workspace: &mut Workspace) {
        let until = workspace.runs[Side::A].session.seek_target();
        let has_changes =
            until > Time::ZERO && workspace.runs.all().any(|run| !run.changes_until(until).is_empty());
        (self.link, self.derived) = (has_changes.then(Vec::new), None);
        workspace.refresh(Side::A);
    }

    /// Call it when a step has been added at the playhead.
    pub(crate) fn on_gesture(&mut self) {
        (self.link, self.derived) = Default::default();
        self.slow_motion.on_gesture();
    }

    /// Call it when the run has a different past.
    pub(crate) fn invalidate(&mut self) {
        *self = Self { slow_motion: std::mem::take(&mut self.slow_motion), ..Self::default() };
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
        self.record.follow(run, Time::MAX);
        self.slow_motion.follow(run, self.record.winning_round.is_some(), repair);
        if self.derived.replace(run.account.snapshot) == Some(run.account.snapshot) {
            return;
        }
        if let Some(link) = self.link.as_mut().filter(|link| link.is_empty()) {
            *link = telling::changes(&workspace.runs, now);
        }
        self.steps = self.derive(workspace, of_key, MOST_MARKS);
    }

    /// Whether the steps are those of an incident. Otherwise they are a link's changes.
    pub fn has_incident(workspace: &Workspace) -> bool {
        workspace.runs[Side::A].incident().start().is_some() && !workspace.runs.is_comparing()
    }

    /// Every step, including those of the incidents from `since` on.
    pub(crate) fn all_steps(
        &mut self,
        workspace: &Workspace,
        of_key: &dyn Fn(&Run) -> Vec<Step>,
        since: Time,
    ) -> Vec<Step> {
        self.record.follow(&workspace.runs[Side::A], since);
        self.derive(workspace, of_key, usize::MAX)
    }

    fn derive(&self, workspace: &Workspace, of_key: &dyn Fn(&Run) -> Vec<Step>, most: usize) -> Vec<Step> {
        let run = &workspace.runs[Side::A];
        let steps = if Self::has_incident(workspace) {
            let mut steps = steps::list(run, &self.record, of_key(run));
            // A watched key may have a last line of its own.
            if steps.iter().all(|step| step.event.is_some()) {
                let present =
                    |text| Step::state(run.session.now(), Fact::Present(text, self.open_round(run)));
                steps.extend(obstacle::find(run, &self.record).map(present));
            }
            steps
        } else {
            let told = self.link.as_deref().unwrap_or_default();
            told[told.len().saturating_sub(MOST_CHANGES)..].iter().map(Told::step).collect()
        };
        let (mut steps, played) = (in_order(steps), run.session.played_scenario());
        // Describing a change takes long, so only the steps that are shown get their words.
        steps.drain(..steps.len().saturating_sub(most));
        steps.iter_mut().for_each(|step| word(run, &played, step));
        steps
    }

    /// Scenes, slides and the tests of an assignment have their own pace and their own words.
    fn applies(workspace: &Workspace) -> bool {
        workspace.page.allowed().playback
            && workspace.shows_results(Side::A)
            && workspace.page.assignment().is_none()
    }

    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// Whether the cluster has reacted to run A's incident. A watched key shows that in its own way.
    pub(crate) fn has_recovery(&self, workspace: &Workspace) -> bool {
        let is_reaction = |step: &Step| {
            step.is_takeover() || matches!(step.fact, Fact::Resumed(..) | Fact::Switched(..) | Fact::Lost(_))
        };
        !workspace.is_watching() && self.steps.iter().any(is_reaction)
    }

    pub fn is_shown(&self, workspace: &Workspace) -> bool {
        Self::applies(workspace) && !self.steps.is_empty()
    }

    /// A sentence about a link's changes from before this time.
    pub(crate) fn earlier(&self, start: Time) -> Option<String> {
        let told = self.link.as_deref()?;
        telling::earlier(&told[..told.partition_point(|change| change.from < start)])
    }

    /// The round of the leading candidate at the playhead.
    fn open_round(&self, run: &Run) -> Option<Rc<Round>> {
        let campaign = self.record.campaigns.of(election::leading_candidate(run)?.0)?;
        Some(Rc::new(Round { outcome: Outcome::Open, campaigns: vec![campaign.clone()] }))
    }

    /// The round that has just been won, while slow motion shows its tally.
    pub(crate) fn held_round(&self, workspace: &Workspace) -> Option<&Round> {
        let is_held = self.slow_motion.holds_tally() && workspace.clock.playing;
        self.record.winning_round.as_deref().filter(|_| is_held && self.slow_request(workspace).is_some())
    }

    /// The slow motion that an election or a repair asks for.
    pub(crate) fn slow_request(&self, workspace: &Workspace) -> Option<f64> {
        let is_on =
            Self::applies(workspace) && !workspace.page.reduced_motion && !workspace.runs.is_comparing();
        is_on.then(|| self.slow_motion.speed(&workspace.runs[Side::A]))?
    }

    pub(crate) fn skip(&mut self) {
        self.slow_motion.skip();
    }

    /// Where the next frame has to stop.
    pub(crate) fn next_stop(&self, run: &Run) -> Time {
        self.slow_motion.next_stop(run)
    }

    /// `real_ms` is the real time since the last call.
    pub(crate) fn tick(&mut self, workspace: &Workspace, real_ms: f64) {
        self.slow_motion.tick(if workspace.clock.playing { real_ms } else { 0.0 });
    }

    /// The caption for run A's election, while a candidate can win.
    pub(crate) fn election_caption(&self, run: &Run) -> Option<String> {
        election::caption(run, &self.record)
    }

    /// Adds an election to run A's map. `is_slow` says that another feature has slowed the run down.
    pub(crate) fn draw(&self, map: Map<'_>, is_slow: bool, picture: &mut MapPicture) {
        let (run, workspace) = (map.run, map.workspace);
        if !workspace.shows_recovery(Side::A) || workspace.runs.is_comparing() || run.session.is_replaying() {
            return;
        }
        if election::has_elections(run) && !run.is_at_start() && !picture.is_tiled {
            let is_slow = is_slow || self.slow_request(workspace).is_some();
            let is_clear = is_slow
                || !workspace.clock.playing
                || SPEEDS[workspace.clock.speed] <= SLOW && !workspace.page.reduced_motion;
            election::draw(map, &self.record, is_clear, picture);
            picture.hides_messages = is_slow && workspace.clock.playing;
        }
    }
}
