//! Compares designs: the view of [two designs](two_designs), and the button that offers a better design.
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
pub mod two_designs;

use netsplit_experiments::trial::Period;

use crate::state::page::effect::Effect;
use crate::state::page::panels::Panel;
use crate::state::run::account::Consequence;
use crate::state::run::side::Side;
use crate::state::views::{Designs, Goal, Kind};
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::link_of;
pub(super) use change::follow_edit;
pub(crate) use change::{Source, can_compare};
pub(super) use designs::have_same_conditions;
use drag::Drag;
use offer::{Command, Offer};
pub(crate) use period::is_steady;
pub(super) use period::{or_steady as period_of, steady as steady_period};
pub(super) use remedy::other_modes;
use search::{Search, Situation};
pub(super) use table::{Cost, cost};
use two_designs::{Shown, TwoDesigns};

/// The page has to draw its panels again when this changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Look {
    is_button_enabled: Option<bool>,
    knows_drag: bool,
}

/// The offer is chosen again when this changes.
#[derive(Clone, Copy, PartialEq)]
struct Seen {
    /// Of the run's account.
    snapshot: u64,
    has_slider: bool,
    /// The period of the table on top.
    table: Option<Period>,
    awaits_table: bool,
}

#[derive(Default)]
pub struct Trade {
    /// The place of the last change of design, and the edit revision after it.
    source: Option<(Source, u64)>,
    /// Whether a worker has failed since the run last changed. No trial starts meanwhile.
    has_failed: bool,
    /// The edit revision that the following fields belong to.
    revision: Option<u64>,
    seen: Option<Seen>,
    /// Whether the table's trials come first.
    awaits_table: bool,
    /// Of the open run, once a trial has needed it.
    link: Option<String>,
    drag: Option<Drag>,
    search: Option<Search>,
    /// The consequences that the screen has shown last in this situation. Stale reads come and go, but the button mustn't.
    problems: Vec<Goal>,
    offer: Option<Offer>,
    /// The offer that was accepted last. It keeps the button and the keyboard's focus in place until the next one is known.
    accepted: Option<Offer>,
}

/// Slides and embeds have the table too, but only the lab has the button.
fn has_offers(workspace: &Workspace) -> bool {
    workspace.page.has_tools() && workspace.can_show(Kind::Table) && workspace.top().traits().has_offers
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

    pub(crate) fn look(&self) -> Look {
        Look {
            is_button_enabled: self.has_button().then_some(self.offer.is_some()),
            knows_drag: self.drag.as_ref().is_some_and(Drag::is_done),
        }
    }

    /// Whether the run may have an offer, which only the tools can find.
    pub fn may_offer(workspace: &Workspace) -> bool {
        let run = &workspace.runs[Side::A];
        has_offers(workspace)
            && (run.incident().start().is_some()
                || run.account.worst() < Consequence::Pause
                || run.has_overloaded_node()
                || drag::is_last_event(run))
    }

    /// Whether it needs more frames, even if the run is paused.
    pub(crate) fn is_preparing(&self) -> bool {
        !self.awaits_table
            && !self.has_failed
            && self.drag.as_ref().is_none_or(Drag::is_done)
            && self.search.as_ref().is_some_and(Search::is_preparing)
    }

    /// Drops the offer and its trials.
    fn forget_run(&mut self, revision: Option<u64>) {
        *self = Self { source: self.source, revision, ..Self::default() };
    }

    /// While `is_held`, the playhead may be anywhere, so the offer stays as it is unless the run changes. `has_menu` says
    /// whether a menu of the sentence is open.
    pub(crate) fn tick(
        &mut self,
        workspace: &mut Workspace,
        table: Option<&TwoDesigns>,
        is_held: bool,
        has_menu: bool,
    ) {
        let is_in_settings = workspace.page.is_open(Panel::SETUP);
        self.source.take_if(|(source, _)| *source == Source::Settings && !is_in_settings);
        if !has_offers(workspace) {
            return self.forget_run(None);
        }
        let revision = Some(workspace.runs[Side::A].session.changes().revision());
        if self.revision != revision {
            self.forget_run(revision);
        }
        let designs = workspace.views.designs().filter(|_| workspace.top() == Kind::Table).cloned();
        let measured = table.and_then(|table| table.measured(workspace)).filter(|_| designs.is_some());
        self.awaits_table = designs.is_some() && measured.is_none();
        let may_follow = !is_held && !workspace.clock.rebuilding;
        loop {
            let seen = Some(Seen {
                snapshot: workspace.runs[Side::A].account.snapshot,
                has_slider: workspace.shows_slider(),
                table: designs.as_ref().map(|designs| designs.period),
                awaits_table: self.awaits_table,
            });
            if may_follow && std::mem::replace(&mut self.seen, seen) != seen {
                self.follow(workspace, designs.as_deref(), measured);
            }
            if !self.advance(workspace, may_follow && (has_menu || is_in_settings)) {
                return;
            }
            self.seen = None;
        }
    }

    /// Starts new trials if the situation has changed, and chooses the offer.
    fn follow(&mut self, workspace: &Workspace, designs: Option<&Designs>, measured: Option<&Shown>) {
        let run = &workspace.runs[Side::A];
        // The replay may not have reached the last fault yet.
        if designs.is_some_and(|designs| run.session.now() < designs.changed) {
            self.offer = None;
            return;
        }
        let changed = period::changed(run);
        if designs.is_some() || workspace.page.assignment().is_some() || !drag::is_last_event(run) {
            self.drag = None;
        } else if self.drag.as_ref().is_none_or(|drag| drag.changed != changed) {
            self.drag = Drag::of(run);
        }
        if self.search.as_ref().is_none_or(|search| search.situation.changed != changed) {
            self.problems.clear();
        }
        let problems = offer::goals_of(run);
        // Full queues drain and fill again, and meanwhile requests are only unserved.
        if !problems.is_empty() && !self.problems.contains(&Goal::Throughput) {
            self.problems = problems;
        }
        let mut goals = self.goals(workspace, measured);
        // These two buttons would take over the experiment that the pinned slider is for.
        goals.retain(|goal| !(workspace.shows_slider() && matches!(goal, Goal::Speed | Goal::Throughput)));
        let situation = Situation::of(workspace, designs.map(|designs| designs.period), &goals);
        if situation.as_ref() != self.search.as_ref().map(|search| &search.situation) {
            self.search = situation.map(Search::new);
        }
        self.offer = self.search.as_ref().and_then(|search| search.offer(workspace, &goals));
        let is_replaying = measured.is_some_and(|shown| shown.outcomes[1].is_counting(run.session.now()));
        if self.offer.is_some() || !is_replaying && self.search.as_ref().is_none_or(Search::is_done) {
            self.accepted = None;
        }
    }

    /// The most urgent first.
    fn goals(&self, workspace: &Workspace, measured: Option<&Shown>) -> Vec<Goal> {
        let (mut goals, has_fault) = (self.problems.clone(), || offer::has_fault(&workspace.runs[Side::A]));
        if self.drag.as_ref().is_some_and(Drag::has_slowed_requests) && !has_fault() {
            goals.insert(goals.partition_point(|goal| *goal != Goal::Freshness), Goal::Speed);
        }
        // The playhead may never get to the table's period.
        let measured = measured.map(|shown| &shown.outcomes[1]);
        if measured.is_some_and(|outcome| !outcome.screen.has_incident && outcome.totals().stale_reads() > 0)
        {
            goals.push(Goal::Freshness);
        }
        if measured.is_some_and(|outcome| outcome.screen.is_overloaded) && !has_fault() {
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
        let expects_change = expects_change && self.link.is_none() && can_compare(workspace);
        if self.awaits_table || drag.is_none() && search.is_none() && !expects_change {
            return false;
        }
        // A run that is too long for a link gets an empty one, whose trial fails.
        let link =
            self.link.get_or_insert_with(|| link_of(run.session.scenario().clone()).unwrap_or_default());
        if self.has_failed {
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

    pub(super) fn on_failure(&mut self) {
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
                self.forget_run(Some(run.session.changes().revision()));
                self.accepted = Some(offer);
                let previous = remedy.baseline(&previous, run.session.scenario());
                workspace.open_table(Designs { goal, ..Designs::new(run, previous, period, changed) });
                Some(period)
            }
        }
    }
}
