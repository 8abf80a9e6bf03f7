//! Opens the link of a run or a comparison, verifies its hash, and makes the link of the open runs.

use netsplit_scenario::{Problem, Scenario, Session, describe, link};
use netsplit_sim::time::Time;

use super::clock::{FIRST_SEEK, SEEK};
use super::{Event, Workspace, texts};
use crate::state::page::outbox::Tone;
use crate::state::page::route::Route;
use crate::state::run::side::Side;
use crate::state::run::{Run, script};
use crate::units;

/// The most events that are simulated to compute the hash at a new start. A longer run gets a link without a hash.
const HASH_BUDGET: u64 = 100_000;

/// The hash for a link that opens at this instant.
pub(crate) fn hash_at(scenario: &Scenario, at: Time) -> Option<u64> {
    let mut session = Session::new(scenario.clone()).ok()?;
    session.seek(at, script::budget(scenario, HASH_BUDGET));
    (!session.is_mid_instant()).then(|| session.hash())
}

pub fn hex(hash: u64) -> String {
    format!("{hash:016x}")
}

/// A link that is being opened. The run plays to the link's instant, and then the hashes are compared.
#[derive(Clone, Copy, Debug)]
pub(super) struct Opening {
    pub(super) until: Time,
    pub(super) hash: Option<u64>,
    /// Whether a missing hash needs no notice, because the run was open in this tab before, or its link has another notice.
    pub(super) is_quiet: bool,
}

/// The same for a comparison, whose link is the links of both runs, joined.
#[derive(Clone, Copy, Debug)]
pub(super) struct PairOpening {
    pub(super) until: [Time; 2],
    pub(super) hash: [Option<u64>; 2],
}

/// The state of the notice about a link that was made with an earlier version.
#[derive(Debug, Default)]
pub(super) struct EarlierLink {
    /// Whether such a link has just been opened.
    is_unreported: bool,
    /// Whether a slide has had the notice. The other slides don't repeat it.
    was_presented: bool,
}

impl Workspace {
    /// Opens the runs that a route names, and makes it the current route. `run_id` is the id that the browser stored with
    /// the address, and `is_restored` is true if that run is open again already.
    pub(crate) fn open_route(&mut self, route: Route, run_id: Option<u64>, is_restored: bool) {
        match &route {
            Route::Run(_) if is_restored => {}
            Route::Compare(..) if is_restored && self.runs.is_comparing() => {}
            Route::Run(code) | Route::Embed(code, _) => self.open_link(code, run_id.is_some()),
            Route::Compare(a, b, _) => self.open_pair([a, b], is_restored),
            // The map is hidden, or a guided scene takes it over.
            Route::Evidence | Route::History | Route::Chapter { .. } => self.pause_for_host(),
            Route::Assignment(..) if route.is_task_page() => self.pause_for_host(),
            Route::Lab
            | Route::Assignment(..)
            | Route::Present(..)
            | Route::Example(_)
            | Route::Experiment(_)
            | Route::Open(_)
            | Route::Homework(_) => {}
        }
        // The lab's own run has nothing to do with a puzzle or an exercise.
        let leaves_task_page = self.page.hosting.assignment.rules.is_none() && !route.is_task_page();
        if leaves_task_page
            || matches!(route, Route::Run(_) | Route::Compare(_, _, None) | Route::Present(..))
        {
            self.page.hosting.assignment.code = None;
        }
        self.page.set_route(route);
        self.drop_explanation();
        self.events.push(Event::Navigated);
    }

    pub(crate) fn open_link(&mut self, code: &str, is_back: bool) {
        match Session::open(code) {
            Ok((session, until, hash)) => {
                self.open_run(Run::of(session), is_back);
                self.play_link(code, until, hash, is_back);
            }
            Err(problems) => {
                let first = problems.first().map(ToString::to_string).unwrap_or_default();
                self.out.notify(Tone::Bad, texts::link_unreadable(first));
            }
        }
    }

    /// Plays a run that was just opened to its link's instant.
    pub(super) fn play_link(&mut self, code: &str, until: Time, hash: Option<u64>, is_back: bool) {
        let is_earlier = hash.is_none() && link::is_earlier(code);
        self.earlier_link.is_unreported = is_earlier && !is_back;
        self.opening = Some(Opening { until, hash, is_quiet: is_back || is_earlier });
        self.play_new_run_to(until);
        self.verify_link();
        self.refit(Side::A);
    }

    /// Says so if the link that has just been opened is from an earlier version. `names_request`: its view has a request's number.
    pub(crate) fn report_earlier_link(&mut self, names_request: bool) {
        let (state, is_slide) = (&mut self.earlier_link, !self.page.allowed().remarks);
        if !std::mem::take(&mut state.is_unreported) {
            return;
        }
        let is_numbered =
            names_request || self.runs.all().any(|run| run.session.scenario().has_numbered_messages());
        let is_repeated = is_slide && std::mem::replace(&mut state.was_presented, true);
        if is_numbered || !is_repeated {
            self.out.notify(Tone::Plain, describe::earlier_version(is_numbered));
        }
    }

    /// Pauses a run that was just opened at an instant. The following frames finish a long seek.
    pub(crate) fn play_new_run_to(&mut self, until: Time) {
        self.example = None;
        (self.clock.playing, self.clock.rebuilding) = (false, true);
        self.runs[Side::A].seek(until, FIRST_SEEK);
        self.refresh(Side::A);
    }

    /// Compares the hashes once the run has reached the link's instant.
    pub(crate) fn verify_link(&mut self) {
        if self.clock.rebuilding {
            return;
        }
        let Some(Opening { until, hash: expected, is_quiet }) = self.opening.take() else { return };
        self.refit(Side::A);
        let session = &self.runs[Side::A].session;
        let (hash, now) = (session.hash(), session.now());
        let (there, here) = (units::playhead(until), units::playhead(now));
        let (tone, text) = match expected {
            Some(expected) if now == until && expected == hash => return,
            Some(expected) if now == until => (Tone::Bad, texts::other_run(&there, hex(expected), hex(hash))),
            Some(_) => (Tone::Bad, texts::cant_compare(&there, &here)),
            None if session.cluster().error().is_some() => return,
            // During a presentation, only problems get a notice.
            None if is_quiet || !self.page.allowed().remarks => return,
            None => (Tone::Plain, texts::no_hash(&here)),
        };
        self.out.notify(tone, text);
    }

    /// Call it before moving the playhead away from the instant of a link that is still being opened.
    pub(crate) fn skip_verification(&mut self) {
        self.opening = None;
    }

    /// Changes nothing if either link is invalid. `has_a`: run A is open already, and keeps its undo steps and branches.
    fn open_pair(&mut self, codes: [&str; 2], has_a: bool) {
        let ((a, a_until, a_hash), (b, b_until, b_hash)) = match codes.map(Session::open) {
            [Ok(a), Ok(b)] => (a, b),
            [Err(problems), _] => return self.refuse_pair(Side::A, &problems),
            [_, Err(problems)] => return self.refuse_pair(Side::B, &problems),
        };
        if has_a && self.runs[Side::A].session.edit().replace(a.scenario().clone()).is_ok() {
            self.invalidate(Side::A);
            self.keep_runs_for_undo();
        } else {
            self.open_run(Run::of(a), has_a);
        }
        self.example = None;
        (self.clock.playing, self.clock.rebuilding) = (false, true);
        self.runs[Side::A].seek(a_until, SEEK);
        self.compare_with(Run::of(b));
        let is_earlier = a_hash.and(b_hash).is_none() && codes.into_iter().any(link::is_earlier);
        self.earlier_link.is_unreported = is_earlier && !has_a;
        let opening = PairOpening { until: [a_until, b_until], hash: [a_hash, b_hash] };
        self.expect_pair((!is_earlier).then_some(opening));
        self.verify_pair();
        self.refit(Side::A);
        self.refit(Side::B);
    }

    pub(super) fn expect_pair(&mut self, opening: Option<PairOpening>) {
        if let Some(comparison) = &mut self.runs.comparison {
            comparison.opening = opening;
        }
    }

    fn refuse_pair(&mut self, side: Side, problems: &[Problem]) {
        let why = problems.first().map(ToString::to_string).unwrap_or_default();
        self.out.notify(Tone::Bad, texts::comparison_unreadable(side.letter(), why));
    }

    /// Compares the hashes once both runs have reached the link's instant.
    pub(crate) fn verify_pair(&mut self) {
        if self.runs.is_replaying() {
            return;
        }
        let Some(opening) = self.runs.comparison.as_mut().and_then(|both| both.opening.take()) else {
            return;
        };
        let (mut differs, mut verified) = (Vec::new(), Vec::new());
        for side in Side::BOTH {
            let (until, expected) = (opening.until[side as usize], opening.hash[side as usize]);
            let (session, letter) = (&self.runs[side].session, side.letter());
            let (now, hash) = (session.now(), session.hash());
            match expected {
                Some(expected) if now == until && expected == hash => {
                    verified.push(format!("{letter} {}", hex(hash)));
                }
                Some(_) if now != until => {
                    differs.push(texts::shared_at(letter, units::playhead(until), units::playhead(now)));
                }
                Some(expected) => differs.push(texts::has_other_hash(letter, hex(hash), hex(expected))),
                None if !self.page.allowed().remarks => {}
                None => differs.push(texts::has_no_hash(letter)),
            }
        }
        if !differs.is_empty() {
            let same = if verified.is_empty() { String::new() } else { texts::verified(verified.join(", ")) };
            self.out.notify(Tone::Bad, texts::cant_verify(differs.join("; "), &same));
        }
    }

    /// The route that opens the open runs as they are now, or the reason why there is none.
    pub fn own_route(&self) -> Result<Route, String> {
        if let Some(code) = self.page.assignment().filter(|_| self.page.route.is_task_page()) {
            return Ok(Route::Assignment(code.to_owned(), self.page.hosting.assignment.puzzle_run.clone()));
        }
        let link = |side: Side| self.runs[side].session.link();
        if self.runs.is_comparing() {
            let code = |side: Side| link(side).map_err(|problem| format!("{}: {problem}", side.letter()));
            return Ok(Route::Compare(
                code(Side::A)?,
                code(Side::B)?,
                self.page.assignment().map(str::to_owned),
            ));
        }
        let run = link(Side::A).map_err(|problem| problem.to_string())?;
        Ok(match self.page.assignment() {
            Some(code) => Route::Assignment(code.to_owned(), Some(run)),
            None => Route::Run(run),
        })
    }

    /// `None` if the run is too long for a link.
    pub fn address(&self) -> Option<String> {
        let route = self.own_route().ok()?;
        let suffix = if route.is_link() { self.page.view.after("") } else { String::new() };
        Some(self.page.address(&route) + &suffix)
    }
}
