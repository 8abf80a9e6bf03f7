//! Keeps both runs at the same instant. The slower one holds both back.

use netsplit_scenario::Session;
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::{Span, Time};

use crate::compare::{LONGEST, SHORTEST, Side, TOGETHER};
use crate::run::Run;
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::workspace::clock::SEEK;

impl Lab {
    /// Plays on towards an instant, in both runs if two are compared.
    pub(crate) fn advance(&mut self, until: Time, budget: u64) -> Progress {
        let next = until.min(self.run.session.now() + self.compare.chunk);
        let Some(runs) = self.run.both_mut() else { return self.run.session.advance(until, budget) };
        let mut most = 0;
        let (mut full, mut unfinished) = (None, false);
        for (side, Run { session, .. }) in Side::BOTH.into_iter().zip(runs) {
            let before = session.cluster().totals().events;
            match session.advance(next, TOGETHER) {
                Progress::Reached => {}
                Progress::OutOfBudget => unfinished = true,
                Progress::TraceFull => full = full.or(Some(side)),
            }
            most = most.max(session.cluster().totals().events - before);
        }
        let chunk = &mut self.compare.chunk;
        if most > 2 * budget {
            *chunk = Span((chunk.0 / 2).max(SHORTEST.0));
        } else if most < budget / 2 {
            *chunk = Span((chunk.0 * 2).min(LONGEST.0));
        }
        if let Some(side) = full {
            self.clock.playing = false;
            self.notice(Tone::Bad, texts::record_is_full_of(side.letter()));
            return Progress::Reached;
        }
        // The next frames go on from here.
        self.clock.rebuilding |= unfinished;
        if next >= until && !unfinished { Progress::Reached } else { Progress::OutOfBudget }
    }

    pub(crate) fn resume(&mut self, budget: u64) -> Progress {
        let Some(runs) = self.run.both_mut() else { return self.run.session.resume(budget) };
        let [a, b] = runs.map(|run| run.session.resume(budget));
        if b == Progress::OutOfBudget { b } else { a }
    }

    pub(crate) fn replayed(&self) -> f64 {
        let share = |session: &Session| session.now().0 as f64 / session.seek_target().0.max(1) as f64;
        let there = self.run.other().map_or(1.0, |other| share(&other.session));
        share(&self.run.session).min(there)
    }

    /// Does in every frame what run B needs, and keeps both at the same time.
    pub(crate) fn follow_other(&mut self) {
        if !self.is_comparing() {
            return;
        }
        self.on_side(Side::B, |lab| {
            lab.hold_on();
            lab.follow_split();
        });
        self.level();
        self.on_side(Side::B, Self::refresh);
        self.note_changes();
        self.check_pair();
    }

    /// Brings the other run to the time of this one, and both to the end of that instant.
    pub(crate) fn level(&mut self) {
        let here = self.run.meant;
        let Some([a, b]) = self.run.both_mut() else { return };
        let (this, other) = if here == Side::A { (a, b) } else { (b, a) };
        let mut moved = false;
        for session in [&mut this.session, &mut other.session] {
            if !session.is_replaying() && session.is_mid_instant() && !session.is_full() {
                session.advance(session.now(), u64::MAX);
                moved = true;
            }
        }
        if other.session.seek_target() != this.session.seek_target() {
            moved = true;
            other.session.seek(this.session.seek_target(), SEEK);
            let both_stand = !other.session.is_replaying() && !this.session.is_replaying();
            // Its record is full, so neither gets any further.
            if both_stand && other.session.now() < this.session.now() {
                this.session.seek(other.session.now(), SEEK);
            }
        }
        self.clock.rebuilding |= self.run.is_replaying();
        if moved {
            for side in [here, here.other()] {
                self.on_side(side, Self::refresh);
            }
        }
    }
}
