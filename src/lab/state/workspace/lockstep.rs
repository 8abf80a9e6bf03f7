//! Starts and ends a comparison, and keeps its two runs at the same instant. The slower run holds both back.

use netsplit_sim::cluster::Progress;
use netsplit_sim::time::{Span, Time};

use super::clock::SEEK;
use super::{Event, Workspace, texts};
use crate::state::page::outbox::Tone;
use crate::state::page::panels::Panel;
use crate::state::run::Run;
use crate::state::run::side::Side;

/// The most events that a run handles before it waits for the other.
const BATCH: u64 = 20_000;
/// The bounds of the virtual time that a run plays before it waits for the other.
const LONGEST: Span = Span::from_s(1);
const SHORTEST: Span = Span(1_000);

impl Workspace {
    /// Opens a second run beside run A, at the same instant.
    pub(crate) fn compare_with(&mut self, b: Run) {
        self.count_changes();
        self.runs.start_comparison(b);
        self.restart_count();
        self.drop_explanation();
        self.events.push(Event::ComparisonStarted);
        self.page.panel = Some(Panel::COMPARE);
        self.synchronize(Side::A);
    }

    /// Like [`Self::compare_with`], for a run that has already been played.
    pub(super) fn reopen_b(&mut self, b: Run) {
        self.compare_with(b);
        self.invalidate(Side::B);
        self.refit(Side::B);
    }

    /// Ends the comparison. Undo and the Back button lead to it.
    pub fn end_comparison(&mut self, keep: Side) {
        if !self.runs.is_comparing() {
            return;
        }
        self.archive_run();
        self.keep_runs_for_undo();
        self.drop_comparison(keep);
        if keep == Side::B {
            self.events.push(Event::KeptB);
            self.invalidate(Side::A);
            self.refit(Side::A);
        }
        self.push_address();
        self.report_removal(&texts::comparison_ended(keep.letter()));
    }

    pub(super) fn drop_comparison(&mut self, keep: Side) {
        self.runs.end_comparison(keep);
        self.restart_count();
        self.clock.paused_by = self.clock.paused_by.filter(|side| *side == keep).map(|_| Side::A);
        self.page.panel.take_if(|panel| *panel == Panel::COMPARE);
    }

    /// Plays the open runs towards an instant.
    pub(crate) fn advance(&mut self, until: Time, budget: u64) -> Progress {
        let Some(chunk) = self.runs.comparison.as_ref().map(|comparison| comparison.chunk) else {
            return self.runs[Side::A].advance(until, budget);
        };
        let next = until.min(self.runs[Side::A].session.now() + chunk);
        let (mut most, mut full, mut unfinished) = (0, None, false);
        for side in Side::BOTH {
            let run = &mut self.runs[side];
            let before = run.session.cluster().totals().events;
            match run.advance(next, BATCH) {
                Progress::Reached => {}
                Progress::OutOfBudget => unfinished = true,
                Progress::TraceFull => full = full.or(Some(side)),
            }
            let events = run.session.cluster().totals().events - before;
            most = most.max(events.saturating_mul(budget / run.budget(budget).max(1)));
        }
        if let Some(comparison) = &mut self.runs.comparison {
            if most > 2 * budget {
                comparison.chunk = Span((chunk.0 / 2).max(SHORTEST.0));
            } else if most < budget / 2 {
                comparison.chunk = Span((chunk.0 * 2).min(LONGEST.0));
            }
        }
        if let Some(side) = full {
            self.clock.playing = false;
            if self.runs[side].script_error().is_some() {
                self.out.announce(texts::script_of_failed(side.letter()));
            } else {
                self.out.notify(Tone::Bad, texts::record_is_full_of(side.letter()));
            }
            return Progress::Reached;
        }
        // The following frames continue from here.
        self.clock.rebuilding |= unfinished;
        if next >= until && !unfinished { Progress::Reached } else { Progress::OutOfBudget }
    }

    /// Continues an unfinished replay of the open runs.
    pub(crate) fn resume(&mut self, budget: u64) -> Progress {
        let Some(runs) = self.runs.both_mut() else { return self.runs[Side::A].resume(budget) };
        let [a, b] = runs.map(|run| run.resume(budget));
        if b == Progress::OutOfBudget { b } else { a }
    }

    /// Brings the other run to the playhead of the leading one, and both to the end of that instant.
    pub(crate) fn synchronize(&mut self, leading: Side) {
        let Some([a, b]) = self.runs.both_mut() else { return };
        let (this, other) = if leading == Side::A { (a, b) } else { (b, a) };
        let mut moved = false;
        for session in [&mut this.session, &mut other.session] {
            if !session.is_replaying() && session.is_mid_instant() && !session.is_full() {
                session.advance(session.now(), u64::MAX);
                moved = true;
            }
        }
        if other.session.seek_target() != this.session.seek_target() {
            moved = true;
            other.seek(this.session.seek_target(), SEEK);
            let both_arrived = !other.session.is_replaying() && !this.session.is_replaying();
            // The other run's trace is full, so neither gets any further.
            if both_arrived && other.session.now() < this.session.now() {
                this.seek(other.session.now(), SEEK);
            }
        }
        self.clock.rebuilding |= self.runs.is_replaying();
        if moved {
            self.refresh(leading);
            self.refresh(leading.other());
        }
    }
}
