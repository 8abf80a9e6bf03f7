//! The state that all features share: the open runs, the clock that plays them, and the page around them.
//!
//! Features change a run only through the [`Workspace`]: `editing` for changes, `undo` to revert them, `views` to show them, `links` to open an
//! address, and `back_button` for the runs that were open before. The workspace knows no feature. It queues an [`Event`] when
//! something happens that features have to react to, and [`Lab`](crate::Lab) delivers it.

mod back_button;
pub mod branches;
pub mod clock;
pub(crate) mod earlier_step;
pub mod editing;
mod explaining;
mod linked_panel;
mod linked_views;
pub mod links;
pub mod locks;
mod lockstep;
mod new_site;
mod rules;
pub mod runs;
pub mod saved_runs;
pub(crate) mod texts;
pub(crate) mod trials;
mod undo;
mod views;
mod watching;

use netsplit_scenario::edit::templates;
use netsplit_scenario::{Scenario, Session};
use netsplit_shards::load::capacity;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::time::Time;

use crate::state::examples;
use crate::state::page::Page;
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::page::panels::PanelHeight;
use crate::state::page::work::Edit;
use crate::state::run::large_cluster::longest_delay;
use crate::state::run::side::Side;
use crate::state::run::{Accuracy, Run};
use crate::state::views::{Kind, Views};
use crate::state::worker::tried::Requester;
use branches::Branches;
use clock::{Clock, SEEK};
use earlier_step::EarlierStep;
use runs::Runs;
use saved_runs::{SavedRuns, SceneProgress, StoredRuns};
use trials::Trials;
use undo::history::History;

/// Virtual milliseconds per second. At a lower speed, timers take too long to fire.
const SLOWEST_MS: f64 = 20.0;
/// In one-way delays between the farthest sites: time for an election, and then to fill the meters' window.
const WARM_UP: u64 = 140;

/// Something that features have to react to.
#[derive(Debug, PartialEq)]
pub(crate) enum Event {
    /// Run A is a different run now.
    Replaced,
    /// Run B is a different run now.
    ComparisonStarted,
    /// The comparison ended, and run B became run A.
    KeptB,
    /// The run has a different past, so everything derived from it is invalid.
    Rewritten(Side),
    /// The run's frame was updated.
    Updated(Side),
    /// A gesture has added a step to the run's script, at the playhead.
    Acted(Side),
    /// The run has played for a frame.
    Played,
    /// The user has ended the slow motion.
    Skipped,
    /// An explanation is about something else now, so its work starts again.
    Reopened(Kind),
    /// An undo, a redo or a link has replaced the choices of all views.
    StackRestored,
    /// A worker has failed with this requester's trials, which are dropped.
    TrialsFailed(Requester),
    /// The user wants those trials to be tried again.
    TrialsRetried(Requester),
    /// The map should show the whole cluster again.
    Refit(Side),
    /// The playhead moved by a single step, which should be announced.
    Stepped(Side),
    /// A presentation starts, so menus and cards should close.
    ScreenCleared,
    /// The address changed.
    Navigated,
    /// An undo or a redo asks a feature to make this edit.
    Reverted(Box<Edit>),
    /// An undo or a redo has brought back a run of the assignment with this code.
    AssignmentReopened(String),
    /// A guided scene blocked a gesture. It may be the one that the scene is waiting for.
    Blocked(Action),
    /// The user clicked a client on the map, to follow its latest request.
    ClientClicked(ClientId),
    /// The user dragged the chip of a key’s shard from one node to another.
    ReplicaDropped { side: Side, key: Key, from: NodeId, to: NodeId },
}

impl Event {
    /// The side that has a different run now.
    pub(crate) fn replaced(&self) -> Option<Side> {
        match self {
            Self::Replaced => Some(Side::A),
            Self::ComparisonStarted => Some(Side::B),
            _ => None,
        }
    }

    /// The side whose run has a different past, if that run is still open.
    pub(crate) fn rewritten(&self, runs: &Runs) -> Option<Side> {
        let side = match self {
            Self::Rewritten(side) => *side,
            Self::ComparisonStarted => Side::B,
            _ => return None,
        };
        runs.sides().contains(&side).then_some(side)
    }

    /// Whether the user is now looking at something else: another run, a second one, or another page.
    pub(crate) fn changes_subject(&self) -> bool {
        matches!(self, Self::Replaced | Self::ComparisonStarted | Self::Navigated)
    }
}

pub struct Workspace {
    pub runs: Runs,
    pub clock: Clock,
    pub page: Page,
    pub views: Views,
    pub out: Outbox,
    pub(crate) trials: Trials,
    /// The example that the run started from, until the run is changed into something else.
    pub(crate) example: Option<usize>,
    pub(crate) branches: Branches,
    /// The guided scene that the run belongs to. It is saved and restored with the run.
    pub(crate) scene: SceneProgress,
    /// The steps of that scene that the user can go back to. They aren't saved with the run.
    pub(crate) earlier_steps: Vec<EarlierStep>,
    saved: SavedRuns,
    history: History,
    /// A scene's run that continues in the lab, with its edit revision. It becomes the lab's own run once it is changed.
    borrowed: Option<(u64, u64)>,
    opening: Option<links::Opening>,
    earlier_link: links::EarlierLink,
    /// Counts gestures. All changes of one gesture are undone together.
    undo_group: u64,
    events: Vec<Event>,
}

impl Workspace {
    /// Opens the link, if one is given and valid, and otherwise the first example. Also returns whether it was the link.
    pub(crate) fn new(page: Page, link: Option<&str>, stored: &StoredRuns) -> (Self, bool) {
        let (run, opening) = match link.and_then(|code| Some((code, Session::open(code).ok()?))) {
            Some((code, (session, until, hash))) => (Run::of(session), Some((code, until, hash))),
            None => (Run::new(examples::ALL[0].scenario()).expect("the first example is valid"), None),
        };
        let mut workspace = Self {
            views: Views::of_new_run(&run),
            runs: Runs::new(run),
            clock: Clock::new(!page.reduced_motion),
            page,
            out: Outbox::default(),
            trials: Trials::default(),
            example: Some(0),
            branches: Branches::default(),
            scene: SceneProgress::default(),
            earlier_steps: Vec::new(),
            saved: SavedRuns::new(stored),
            history: History::default(),
            borrowed: None,
            opening: None,
            earlier_link: links::EarlierLink::default(),
            undo_group: 0,
            events: Vec::new(),
        };
        workspace.refresh(Side::A);
        workspace.refit(Side::A);
        workspace.use_default_speed();
        workspace.store_run_id();
        if let Some((code, until, hash)) = opening {
            workspace.play_link(code, until, hash, false);
        }
        (workspace, opening.is_some())
    }

    pub fn example(&self) -> Option<usize> {
        self.example
    }

    pub fn branches(&self) -> &Branches {
        &self.branches
    }

    /// Whether the page may show what a fault has done. It may not before a class has predicted it, in a guided scene,
    /// or from the viewpoint of one node.
    pub fn shows_results(&self, side: Side) -> bool {
        self.page.allowed().results && self.runs[side].viewpoint.is_none()
    }

    /// Whether the map may draw elections, logs and repairs.
    pub(crate) fn shows_recovery(&self, side: Side) -> bool {
        self.shows_results(side) || self.page.hosting.scene().is_some() && self.is_watching()
    }

    /// Whether availability is measured by rates, and the headline may be about the load. No control changes that.
    pub(crate) fn is_about_load(&self) -> bool {
        self.page.allowed().results && self.runs.all().any(Run::is_about_load)
    }

    /// Whether the page has the load's controls and the throughput meter.
    pub fn shows_load(&self) -> bool {
        // Their appearance would give away a result that a class is predicting.
        self.page.allowed().results
            && !self.top().traits().is_timeless
            && self.runs[Side::A].load_view.asked.unwrap_or_else(|| self.is_about_load())
    }

    /// Whether any open run shows its shards.
    pub fn shows_shards(&self) -> bool {
        self.runs.sides().iter().any(|side| self.runs[*side].shows_shards())
    }

    pub fn panel_height(&self) -> PanelHeight {
        let height = self.page.panel_height;
        if self.shows_shards() { height.below_shards(self.runs.is_comparing()) } else { height }
    }

    pub(crate) fn report_click(&mut self, client: ClientId) {
        self.events.push(Event::ClientClicked(client));
    }

    pub(crate) fn report(&mut self, event: Event) {
        self.events.push(event);
    }

    pub(crate) fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    /// Asks the map to show the whole cluster.
    pub(crate) fn refit(&mut self, side: Side) {
        self.events.push(Event::Refit(side));
    }

    /// The announcement depends on the message that the user points at, which only the map knows.
    pub(crate) fn announce_step(&mut self, side: Side) {
        self.events.push(Event::Stepped(side));
    }

    /// Removes notices, menus and cards.
    pub(crate) fn clear_screen(&mut self) {
        self.out.dismiss_all();
        self.clock.paused_by = None;
        self.events.push(Event::ScreenCleared);
    }

    /// Call it after the session has advanced or received an action.
    pub(crate) fn refresh(&mut self, side: Side) {
        self.clock.rebuilding &= self.runs.is_replaying();
        let wanted = self.wanted();
        self.runs[side].is_watched = self.is_watching();
        let accuracy = match &self.clock {
            clock if clock.is_at_rest() => Accuracy::Exact,
            clock if clock.paces_snapshots && !clock.rebuilding => Accuracy::BetweenSnapshots,
            _ => Accuracy::Fast,
        };
        self.runs[side].update(wanted, accuracy);
        self.events.push(Event::Updated(side));
    }

    /// Brings the runs' accounts up to the playhead.
    pub(crate) fn take_snapshot(&mut self) {
        for &side in self.runs.sides() {
            self.runs[side].take_snapshot();
            self.events.push(Event::Updated(side));
        }
    }

    /// Refreshes each run whose session has moved, or that has just come to rest. So no feature ever combines the frame of one
    /// instant with the history of another.
    pub(crate) fn refresh_outdated(&mut self) {
        // A pause can interrupt a frame that ran out of time. The run's link leads to the end of that frame.
        self.clock.rebuilding |= !self.clock.playing && self.runs.is_replaying();
        for &side in self.runs.sides() {
            let run = &self.runs[side];
            if run.is_outdated()
                || (run.is_watched, run.wanted) != (self.is_watching(), self.wanted())
                || self.clock.is_at_rest() && !run.is_exact
            {
                self.refresh(side);
            }
        }
    }

    /// Call it after the session's past has changed. The following frames replay the run to the playhead.
    pub(crate) fn invalidate(&mut self, side: Side) {
        self.runs[side].invalidate();
        self.close_views_after_edit();
        self.events.push(Event::Rewritten(side));
        self.clock.remainder = 0.0;
        self.clock.rebuilding = true;
        self.refresh(side);
    }

    /// Pauses, and moves the playhead. The following frames finish a long seek.
    pub(crate) fn seek(&mut self, side: Side, to: Time) {
        (self.clock.playing, self.clock.rebuilding) = (false, true);
        self.clock.remainder = 0.0;
        self.runs[side].seek(to, SEEK);
        self.refresh(side);
    }

    /// Call it before an action that has to finish the replay first. If that would block the page, it returns false and says so.
    pub(crate) fn can_finish_replay(&mut self, side: Side) -> bool {
        let run = &mut self.runs[side];
        let is_far = run.is_scripted() && run.resume(u64::MAX) == Progress::OutOfBudget;
        if is_far {
            self.out.notify(Tone::Plain, texts::STILL_REPLAYING);
        }
        !is_far
    }

    /// Starts a new run, and keeps the old one for Undo and the Back button. Returns false if the scenario is invalid.
    pub(crate) fn load(&mut self, scenario: Scenario) -> bool {
        let Some(run) = self.build(scenario) else { return false };
        self.open_run(run, false);
        true
    }

    /// Replaces the open run. If the user is returning to this run (`is_back`), no notice reports the replacement.
    fn open_run(&mut self, run: Run, is_back: bool) {
        let is_removal = !is_back && self.page.has_tools() && self.has_work();
        self.archive_run();
        self.keep_runs_for_undo();
        self.install(run, Branches::default());
        if is_removal {
            self.report_removal(texts::RUN_REPLACED);
        }
    }

    /// Like [`Self::load`], but discards the old run and its undo history.
    pub(crate) fn replace(&mut self, scenario: Scenario) -> bool {
        let Some(run) = self.build(scenario) else { return false };
        self.install(run, Branches::default());
        self.forget_earlier_runs();
        true
    }

    /// Reports the problems of an invalid scenario.
    pub(crate) fn build(&mut self, scenario: Scenario) -> Option<Run> {
        Run::new(scenario).map_err(|problems| self.out.report(&problems)).ok()
    }

    fn install(&mut self, run: Run, branches: Branches) {
        self.drop_comparison(Side::A);
        self.views = Views::of_new_run(&run);
        self.runs[Side::A] = run;
        self.restart_count();
        (self.branches, self.opening, self.clock.paused_by) = (branches, None, None);
        // A request for reduced motion counts as Pause, until the user plays this run.
        self.clock.stays_paused = self.page.reduced_motion;
        self.events.push(Event::Replaced);
        self.invalidate(Side::A);
        self.refit(Side::A);
        self.use_default_speed();
    }

    pub(crate) fn use_default_speed(&mut self) {
        self.clock.speed = self.default_speed();
    }

    /// An example has its own speed. Any other run plays so that its longest link takes a quarter of a second or less.
    pub(crate) fn default_speed(&self) -> usize {
        let run = &self.runs[Side::A];
        let example = examples::origin(run.session.scenario());
        // The world map plays twice as fast, because there the meters matter more than single messages.
        let delays_per_second = if run.has_sites() { 8.0 } else { 4.0 };
        let slowest_ms = if capacity::is_bounded(run.session.scenario()) { 1_000.0 } else { SLOWEST_MS };
        let by_distance =
            (delays_per_second * longest_delay(&run.session, &run.frame).as_ms()).max(slowest_ms);
        clock::nearest_speed(example.map_or(by_distance, |example| example.ms_per_second as f64) / 1_000.0)
    }

    /// Skips ahead until a new cluster on the world map has a leader and has served its first requests.
    pub(crate) fn warm_up(&mut self) {
        let run = &mut self.runs[Side::A];
        if run.has_sites() {
            let until = Time::ZERO + templates::longest_delay(run.session.scenario()) * WARM_UP;
            run.seek(until, SEEK);
            self.invalidate(Side::A);
        }
    }
}
