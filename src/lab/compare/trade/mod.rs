//! Compares designs: the table of two designs with its headline, and the button that offers a better design.
//!
//! Every number comes from `trials` in workers. A `change` of design opens the [`table`], and `difference` decides which of
//! its rows are a gain or a price. For the button, a `search` tries every `remedy`, and the [`offer`] is the best one that
//! removes the run's worst consequence, or that makes up for a `drag`. Nearly all of this code loads with the tools.

mod change;
mod choice;
mod designs;
mod difference;
mod drag;
pub(crate) mod headings;
mod headline;
pub mod offer;
mod period;
mod remedy;
mod search;
pub mod table;
#[cfg(test)]
pub(crate) mod tests;
mod texts;
mod trials;

use netsplit_experiments::trial::Period;

use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::panels::Panel;
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::link_of;
pub(crate) use change::{Source, can_compare};
use designs::Designs;
pub(super) use designs::have_same_conditions;
use drag::Drag;
use offer::{Command, Goal, Offer};
pub(crate) use period::is_steady;
pub(super) use period::{or_steady as period_of, steady as steady_period};
pub(super) use remedy::other_modes;
use search::{Search, Situation};
use table::Shown;
pub(super) use table::{Cost, cost};

/// The table's parts of a link that has been opened, until the run has reached the link's moment.
struct Linked {
    code: String,
    period: String,
    revision: u64,
}

/// The page has to draw its panels again when this changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Look {
    is_button_enabled: Option<bool>,
    is_table_measured: Option<bool>,
    knows_drag: bool,
}

#[derive(Default)]
pub struct Trade {
    /// Whether a worker has failed since the run last changed. No trial starts meanwhile.
    has_failed: bool,
    /// The edit revision that the following fields belong to.
    revision: Option<u64>,
    /// The account's snapshot that was looked at last, and whether a setting was pinned then.
    snapshot: Option<(u64, bool)>,
    /// Of the open run, once a trial has needed it.
    link: Option<String>,
    drag: Option<Drag>,
    search: Option<Search>,
    /// The consequences that the screen has shown last in this situation. Stale reads come and go, but the button mustn't.
    problems: Vec<Goal>,
    offer: Option<Offer>,
    /// The offer that was accepted last. It keeps the button and the keyboard's focus in place until the next one is known.
    accepted: Option<Offer>,
    designs: Option<Designs>,
    /// Those of the table that an edit has closed last. It opens again if the run returns to them, as after Undo and Redo.
    closed: Option<Designs>,
    shown: Option<Shown>,
    linked: Option<Linked>,
}

/// Slides and embeds have the table too, but only the lab has the button.
fn applies(workspace: &Workspace) -> bool {
    (workspace.page.route.is_lab() || workspace.page.route.is_embed())
        && workspace.shows_results(Side::A)
        && !workspace.runs.is_comparing()
        && !workspace.is_watching()
        && !workspace.shows_year()
        && !workspace.runs[Side::A].is_scripted()
}

impl Trade {
    pub fn offer(&self) -> Option<&Offer> {
        self.offer.as_ref()
    }

    /// The offer to show as a disabled button, while its replay plays or the next offer is being tried.
    pub fn accepted(&self) -> Option<&Offer> {
        self.accepted.as_ref().filter(|_| self.offer.is_none())
    }

    pub fn has_button(&self) -> bool {
        self.offer.is_some() || self.accepted.is_some()
    }

    pub fn has_table(&self) -> bool {
        self.designs.is_some() && self.shown.is_some()
    }

    pub(crate) fn look(&self) -> Look {
        Look {
            is_button_enabled: self.has_button().then_some(self.offer.is_some()),
            is_table_measured: self.designs.as_ref().map(|designs| designs.is_measured),
            knows_drag: self.drag.as_ref().is_some_and(Drag::is_done),
        }
    }

    /// Whether the user has changed the design, so that its table needs the tools.
    pub fn awaits_table(&self) -> bool {
        self.designs.as_ref().is_some_and(|designs| !designs.is_measured)
    }

    /// Whether the run may have an offer, which only the tools can find.
    pub fn may_offer(workspace: &Workspace) -> bool {
        let run = &workspace.runs[Side::A];
        applies(workspace)
            && workspace.page.has_tools()
            && (run.incident().start().is_some()
                || run.account.worst() < Consequence::Pause
                || run.has_overloaded_node()
                || drag::is_last_event(run))
    }

    /// `None` if the run has been edited since the last frame.
    fn designs_at(&self, revision: u64) -> Option<&Designs> {
        self.designs.as_ref().filter(|_| self.revision == Some(revision))
    }

    /// Whether the table describes the run at its playhead.
    pub(crate) fn is_comparing(&self, run: &Run) -> bool {
        self.designs_at(run.session.changes().revision())
            .is_some_and(|designs| designs.changed <= run.session.now())
    }

    /// Whether it needs more frames, even if the run is paused.
    pub(crate) fn is_preparing(&self) -> bool {
        !self.awaits_table()
            && !self.has_failed
            && self.drag.as_ref().is_none_or(Drag::is_done)
            && self.search.as_ref().is_some_and(Search::is_preparing)
    }

    /// Call it when the run has been replaced.
    pub(crate) fn reset(&mut self) {
        *self = Self::default();
    }

    /// Drops everything that was about the run before an edit, apart from the table.
    fn forget_run(&mut self, revision: u64) {
        let (designs, closed, shown) = (self.designs.take(), self.closed.take(), self.shown.take());
        self.reset();
        self.revision = Some(revision);
        self.shown = shown.filter(|_| designs.is_some());
        (self.designs, self.closed) = (designs, closed);
    }

    /// Extends the table over a repair, or closes it, or opens the closed one again.
    fn follow_edit(&mut self, run: &Run) {
        self.forget_run(run.session.changes().revision());
        let open = self.designs.take();
        let returned = self.closed.take_if(|closed| closed.are_for(run));
        self.designs = returned.or_else(|| open.as_ref()?.after_edit(run));
        self.closed = open.or(self.closed.take());
        // Undo and Redo may both have happened since the last frame.
        if self.designs.is_none() {
            self.designs = self.closed.take_if(|closed| closed.are_for(run));
        }
        self.designs.iter_mut().for_each(|designs| designs.is_measured = false);
    }

    pub fn close_table(&mut self, workspace: &mut Workspace) {
        self.reset();
        workspace.out.push(Effect::Show("status"));
    }

    pub(crate) fn add_to_link(&self, run: &Run, view: &mut Suffix) {
        let revision = run.session.changes().revision();
        if let Some(Linked { code, period, .. }) =
            self.linked.as_ref().filter(|link| link.revision == revision)
        {
            view.add(suffix::BEFORE, code);
            view.add(suffix::PERIOD, period);
        } else if let Some(Designs { prepared: Some((code, _)), period, changed, .. }) =
            self.designs_at(revision)
            && *changed <= run.session.seek_target()
        {
            view.add(suffix::BEFORE, code);
            view.add(suffix::PERIOD, &format!("{},{}", period.from_ns, period.until_ns));
        }
    }

    pub(crate) fn open_link(&mut self, run: &Run, view: &Suffix) {
        self.reset();
        self.revision = Some(run.session.changes().revision());
        self.linked = view.get(suffix::BEFORE).map(|code| Linked {
            code: code.to_owned(),
            period: view.get(suffix::PERIOD).unwrap_or_default().to_owned(),
            revision: run.session.changes().revision(),
        });
    }

    /// While `is_held`, the playhead may be anywhere, so the offer stays as it is unless the run changes. `has_menu` says
    /// whether a menu of the sentence is open.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, is_held: bool, has_menu: bool, has_pin: bool) {
        if !applies(workspace) {
            return self.reset();
        }
        let run = &workspace.runs[Side::A];
        if self.revision != Some(run.session.changes().revision()) {
            self.follow_edit(run);
        }
        let is_in_settings = workspace.page.is_open(Panel::SETUP);
        if let Some(designs) =
            self.designs.as_mut().filter(|one| one.source == Source::Settings && !is_in_settings)
        {
            designs.source = Source::Other;
        }
        let may_follow = !is_held && !workspace.clock.rebuilding;
        loop {
            let snapshot = Some((workspace.runs[Side::A].account.snapshot, has_pin));
            if may_follow && std::mem::replace(&mut self.snapshot, snapshot) != snapshot {
                self.follow(workspace, has_pin);
            }
            if !self.advance(workspace, may_follow && (has_menu || is_in_settings)) {
                return;
            }
            self.snapshot = None;
        }
    }

    /// Starts new trials if the situation has changed, and chooses the offer.
    fn follow(&mut self, workspace: &mut Workspace, has_pin: bool) {
        let run = &workspace.runs[Side::A];
        if let Some(linked) = self.linked.take() {
            self.designs = Designs::of_link(run, &linked.code, &linked.period);
            if self.designs.is_none() {
                workspace.out.notify(Tone::Plain, texts::BAD_LINK);
            }
        }
        self.designs = self.designs.take().and_then(|designs| designs.follow(run));
        self.shown.take_if(|_| self.designs.is_none());
        // The replay may not have reached the last fault yet.
        if !workspace.page.has_tools()
            || self.designs.as_ref().is_some_and(|designs| run.session.now() < designs.changed)
        {
            self.offer = None;
            return;
        }
        let changed = period::changed(run);
        if self.designs.is_some() || workspace.page.assignment().is_some() || !drag::is_last_event(run) {
            self.drag = None;
        } else if self.drag.as_ref().is_none_or(|drag| drag.changed != changed) {
            self.drag = Drag::of(run);
        }
        if self.search.as_ref().is_none_or(|search| search.situation.changed != changed) {
            self.problems.clear();
        }
        let problems = Goal::of(run);
        // Full queues drain and fill again, and meanwhile requests are only unserved.
        if !problems.is_empty() && !self.problems.contains(&Goal::Throughput) {
            self.problems = problems;
        }
        let mut goals = self.goals(run);
        // These two buttons would take over the experiment that the pinned slider is for.
        goals.retain(|goal| !(has_pin && matches!(goal, Goal::Speed | Goal::Throughput)));
        let situation = Situation::of(workspace, self.designs.as_ref().map(|designs| designs.period), &goals);
        if situation.as_ref() != self.search.as_ref().map(|search| &search.situation) {
            self.search = situation.map(Search::new);
        }
        self.offer = self.search.as_ref().and_then(|search| search.offer(workspace, &goals));
        let is_replaying =
            self.shown.as_ref().is_some_and(|shown| shown.outcomes[1].is_counting(run.session.now()));
        if self.offer.is_some() || !is_replaying && self.search.as_ref().is_none_or(Search::is_done) {
            self.accepted = None;
        }
    }

    /// The most urgent first.
    fn goals(&self, run: &Run) -> Vec<Goal> {
        let mut goals = self.problems.clone();
        if self.drag.as_ref().is_some_and(Drag::has_slowed_requests) && !offer::has_fault(run) {
            goals.insert(goals.partition_point(|goal| *goal != Goal::Freshness), Goal::Speed);
        }
        // The playhead may never get to the table's period.
        let measured = self.shown.as_ref().filter(|_| !self.awaits_table()).map(|shown| &shown.outcomes[1]);
        if measured.is_some_and(|outcome| !outcome.screen.has_incident && outcome.totals().stale_reads() > 0)
        {
            goals.push(Goal::Freshness);
        }
        if measured.is_some_and(|outcome| outcome.screen.is_overloaded) && !offer::has_fault(run) {
            goals.insert(0, Goal::Throughput);
        }
        goals
    }

    /// Works on the most urgent trials, and returns whether they have just ended. If the user seems about to change the design
    /// (`expects_change`), it tries the present one in advance.
    fn advance(&mut self, workspace: &mut Workspace, expects_change: bool) -> bool {
        let run = &workspace.runs[Side::A];
        let drag = self.drag.as_mut().filter(|drag| !drag.is_done());
        let search = self.search.as_mut().filter(|search| !search.is_done());
        let awaits_table = self.designs.as_ref().is_some_and(|designs| !designs.is_measured);
        let expects_change = expects_change && self.link.is_none() && can_compare(workspace);
        if !awaits_table && drag.is_none() && search.is_none() && !expects_change {
            return false;
        }
        // A run that is too long for a link gets an empty one, whose trial fails.
        let link =
            self.link.get_or_insert_with(|| link_of(run.session.scenario().clone()).unwrap_or_default());
        if awaits_table {
            self.measure_designs(workspace)
        } else if self.has_failed {
            // The user hasn't asked for these trials, so there is no notice.
            self.accepted = None;
            false
        } else if let Some(drag) = drag {
            drag.advance(workspace, link);
            drag.is_done()
        } else if let Some(search) = search {
            search.advance(workspace, link);
            search.is_done()
        } else {
            period::of(run).and_then(|period| trials::outcomes(workspace, &[link], period));
            false
        }
    }

    /// Returns whether the table has been filled or given up.
    fn measure_designs(&mut self, workspace: &mut Workspace) -> bool {
        let Some((designs, link)) = self.designs.as_mut().zip(self.link.as_ref()) else { return false };
        let period = designs.period;
        let (code, headings) = designs.prepare().cloned().unwrap_or_default();
        let outcomes =
            if self.has_failed { None } else { trials::outcomes(workspace, &[&code, link], period) };
        let problem = match outcomes.as_deref() {
            None if !self.has_failed => return false,
            None => Some(texts::NO_WORKER),
            Some([Some(before), Some(after)]) if before.totals().requests + after.totals().requests == 0 => {
                None
            }
            Some([Some(before), Some(after)]) => {
                designs.is_measured = true;
                self.shown = Some(Shown { outcomes: [before.clone(), after.clone()], headings });
                return true;
            }
            Some(_) => Some(texts::CANT_COMPARE),
        };
        problem.inspect(|problem| workspace.out.notify(Tone::Plain, *problem));
        (self.designs, self.shown) = (None, None);
        true
    }

    pub(crate) fn on_failure(&mut self) {
        self.has_failed = true;
    }

    /// Performs the offer, as one step of undo. Returns the table's period, if the run has another design now.
    pub(crate) fn accept(&mut self, workspace: &mut Workspace) -> Option<Period> {
        let previous = &workspace.runs[Side::A].session;
        let search = self
            .search
            .as_ref()
            .filter(|search| search.situation.revision == previous.changes().revision())?;
        let (offer, previous, Situation { period, changed, .. }) =
            (self.offer.take()?, previous.scenario().clone(), search.situation.clone());
        match offer.command.clone() {
            Command::Cut(_, actions) => {
                workspace.act_all(Side::A, actions);
                // The button is about to disappear, so the focus needs another place.
                workspace.out.push(Effect::Show("status"));
                None
            }
            Command::Replay(remedy, goal) => {
                if !remedy.apply(workspace) {
                    return None;
                }
                let run = &workspace.runs[Side::A];
                self.forget_run(run.session.changes().revision());
                let previous = remedy.baseline(&previous, run.session.scenario());
                self.designs = Some(Designs::new(run, previous, period, changed).with_goal(goal));
                self.accepted = Some(offer);
                // Both designs have been tried, so the table opens in this frame.
                self.advance(workspace, false);
                Some(period)
            }
        }
    }
}
