//! A comparison as a link: the links of both runs, joined. Each of them also opens its run alone.

use netsplit_scenario::session::SavedSession;
use netsplit_scenario::{Problem, Session};
use netsplit_sim::time::Time;

use crate::compare::Side;
use crate::page::route::Route;
use crate::run::Run;
use crate::share::hex;
use crate::shell::{Lab, Tone};
use crate::workspace::branches::Branches;
use crate::workspace::clock::SEEK;
use crate::{texts, units};

/// A link to a comparison that is being opened: both runs play to its instant, then their hashes are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PairOpening {
    until: [Time; 2],
    hash: [Option<u64>; 2],
}

impl Lab {
    /// Opens two runs side by side, or leaves everything as it is if either can't be read. `has_a`: A is already on the
    /// stage and keeps its undo and branches.
    pub(crate) fn open_pair(&mut self, codes: [&str; 2], has_a: bool) {
        let ((a, a_until, a_hash), (b, b_until, b_hash)) = match codes.map(Session::open) {
            [Ok(a), Ok(b)] => (a, b),
            [Err(problems), _] => return self.refuse_pair(Side::A, &problems),
            [_, Err(problems)] => return self.refuse_pair(Side::B, &problems),
        };
        let other = self.run.take_up(b);
        if has_a && self.run.session.edit(a.scenario().clone()).is_ok() {
            self.rewritten();
        } else {
            self.leave_behind();
            self.put_on_stage(self.run.take_up(a), Branches::default());
        }
        self.example = None;
        self.clock.playing = false;
        self.clock.rebuilding = true;
        self.run.session.seek(a_until, SEEK);
        self.put_beside(other);
        self.compare.opening = Some(PairOpening { until: [a_until, b_until], hash: [a_hash, b_hash] });
        self.check_pair();
        self.fit();
        self.on_side(Side::B, Self::fit);
    }

    /// Brings both runs to where the address has them, if that is newer than what was stored.
    pub(crate) fn catch_up_pair(&mut self, [a, b]: [&str; 2], stored: [&SavedSession; 2]) {
        let a = self.on_side(Side::A, |lab| lab.catch_up(a, stored[0]));
        let b = self.on_side(Side::B, |lab| lab.catch_up(b, stored[1]));
        self.level();
        self.note_changes();
        self.compare.opening = a.zip(b).map(|(a, b)| PairOpening { until: [a.0, b.0], hash: [a.1, b.1] });
    }

    fn refuse_pair(&mut self, side: Side, problems: &[Problem]) {
        let (side, why) = (side.letter(), problems.first().map(ToString::to_string).unwrap_or_default());
        self.notice(Tone::Bad, texts::comparison_unreadable(side, why));
    }

    /// Compares the hashes once both runs have reached the link's instant.
    pub(crate) fn check_pair(&mut self) {
        let Some(opening) = self.compare.opening else { return };
        let Some(runs) = self.run.both().filter(|_| !self.run.is_replaying()) else { return };
        let shown = runs.map(|run| (run.session.now(), run.session.hash()));
        self.compare.opening = None;
        let mut differs = Vec::new();
        let mut verified = Vec::new();
        for (place, side) in Side::BOTH.into_iter().enumerate() {
            let (until, expected) = (opening.until[place], opening.hash[place]);
            let ((now, hash), letter) = (shown[place], side.letter());
            match expected {
                Some(expected) if now == until && expected == hash => {
                    verified.push(format!("{letter} {}", hex(hash)));
                }
                Some(_) if now != until => {
                    differs.push(texts::shared_at(letter, units::playhead(until), units::playhead(now)));
                }
                Some(expected) => differs.push(texts::has_other_hash(letter, hex(hash), hex(expected))),
                None => differs.push(texts::has_no_hash(letter)),
            }
        }
        if !differs.is_empty() {
            let same = if verified.is_empty() { String::new() } else { texts::verified(verified.join(", ")) };
            self.notice(Tone::Bad, texts::cant_verify(differs.join("; "), &same));
        }
    }

    /// The address of the run or the comparison on the stage, or why it has none.
    pub fn own_route(&self) -> Result<Route, String> {
        let Some([a, b]) = self.run.both() else {
            let route = |run| match self.task() {
                Some(task) => Route::Task(task.code(), Some(run)),
                None => Route::Run(run),
            };
            return self.run.session.link().map(route).map_err(|problem| problem.to_string());
        };
        let code = |side: Side, run: &Run| {
            run.session.link().map_err(|problem| format!("{}: {problem}", side.letter()))
        };
        Ok(Route::Compare(code(Side::A, a)?, code(Side::B, b)?))
    }
}
