//! Moves the playhead: playing, stepping and scrubbing.
//!
//! The state is the workspace's [`Clock`](crate::state::workspace::clock::Clock), because almost every feature can pause or resume the run.

pub mod bookmarks;
pub mod branches;
pub mod caption;
pub(crate) mod later_changes;
pub(crate) mod slow_motion;
pub(crate) mod texts;

use netsplit_scenario::model::Lock;
use netsplit_scenario::session::Stride;
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::{EventId, OpId};
use netsplit_sim::time::{Span, Time};

use crate::state::page::announcer::is_remarkable;
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::selection::Selected;
use crate::state::run::side::Side;
use crate::state::workspace::Event;
use crate::state::workspace::Workspace;
use crate::state::workspace::clock::SEEK;
use crate::units::{self, SPEEDS};

const SLICE: u64 = 400;
/// How far [`rewind_before_error`] goes back.
const BEFORE_ERROR: Span = Span::from_s(1);

/// The limits of one frame of playback.
pub(crate) struct Limits {
    /// In virtual nanoseconds per second.
    pub(crate) least_speed: f64,
    pub(crate) most_speed: f64,
    /// The playhead stops here.
    pub(crate) until: Time,
    /// It also stops at the response to this request.
    pub(crate) awaited: Option<OpId>,
}

/// Plays one frame that lasted `real_ms`, as far as `has_time` allows.
pub(crate) fn play(
    workspace: &mut Workspace,
    real_ms: f64,
    limits: &Limits,
    has_time: &mut dyn FnMut() -> bool,
) {
    let (clock, session) = (&mut workspace.clock, &workspace.runs[Side::A].session);
    let speed = clock
        .easing
        .ease(SPEEDS[clock.speed].0 as f64, clock.clock_ms)
        .max(limits.least_speed)
        .min(limits.most_speed);
    let ahead = real_ms / 1_000.0 * speed + clock.remainder;
    let (known, is_seeking) = (session.cluster().trace().len(), session.seek_target() > session.now());
    let target = Time(session.now().0.saturating_add(ahead as u64)).min(limits.until);
    clock.remainder = ahead - ahead as u64 as f64;
    let has_response = |run: &Run| limits.awaited.and_then(|op| run.operation(op)?.returned).is_some();
    while !has_response(&workspace.runs[Side::A]) {
        // One instant at a time, so that the playhead stops exactly at the response.
        let next = limits
            .awaited
            .and(workspace.runs[Side::A].session.cluster().next_at())
            .map_or(target, |next| next.min(target));
        match workspace.advance(next, SLICE) {
            Progress::Reached if next == target || !workspace.clock.playing || !has_time() => break,
            Progress::Reached => {}
            Progress::OutOfBudget if has_time() => {}
            // The computer is slower than the chosen speed, so time passes as fast as it can.
            Progress::OutOfBudget => {
                let is_alone = !workspace.runs.is_comparing();
                let run = &mut workspace.runs[Side::A];
                // The next gesture or pause would have to wait for the rest of this frame, which can take a script seconds.
                if run.is_scripted() && is_alone && !is_seeking {
                    run.seek(run.session.now(), SEEK);
                }
                break;
            }
            Progress::TraceFull => {
                workspace.clock.playing = false;
                // A script's error has a card of its own.
                if workspace.runs[Side::A].script_error().is_some() {
                    workspace.out.announce(texts::SCRIPT_ENDS_HERE);
                } else {
                    workspace.out.notify(Tone::Bad, texts::RECORD_IS_FULL);
                }
                break;
            }
        }
    }
    let cluster = workspace.runs[Side::A].session.cluster();
    if cluster.trace().since(known).iter().any(|event| is_remarkable(event.kind, cluster.history())) {
        workspace.clock.easing.notice(workspace.clock.clock_ms);
    }
    workspace.refresh(Side::A);
    workspace.report(Event::Played);
}

/// Continues a replay to the playhead, as far as `has_time` allows.
pub(crate) fn rebuild(workspace: &mut Workspace, has_time: &mut dyn FnMut() -> bool) {
    while workspace.resume(SLICE) == Progress::OutOfBudget && has_time() {}
    workspace.refresh(Side::A);
    workspace.verify_link();
}

pub fn change_speed(workspace: &mut Workspace, by: i32) {
    workspace.clock.choose_speed(workspace.clock.speed.saturating_add_signed(by as isize));
    workspace.out.announce(units::speed(SPEEDS[workspace.clock.speed]));
}

/// Takes one step of the chosen stride. In a comparison, the run with the earlier next event steps, and the other follows.
pub fn step(workspace: &mut Workspace) {
    workspace.clock.pause_to_step();
    if workspace.clock.rebuilding {
        return;
    }
    let next = |run: &Run| run.session.cluster().next_at().unwrap_or(Time::MAX);
    let side = if workspace.runs.both().is_some_and(|[a, b]| next(b) < next(a)) { Side::B } else { Side::A };
    let (run, stride) = (&mut workspace.runs[side], workspace.clock.stride);
    if !run.step_by(stride) {
        let why = match stride {
            _ if run.script_error().is_some() => texts::SCRIPT_ENDS_HERE,
            _ if run.session.is_full() => texts::RUN_ENDS_HERE,
            Stride::Event => texts::NOTHING_MORE,
            Stride::Message => texts::NO_MESSAGE,
            Stride::Operation => texts::NO_OPERATION,
        };
        workspace.out.notify(Tone::Plain, why);
    }
    finish_step(workspace, side);
    workspace.synchronize(side);
}

/// Moves the playhead to an instant that was played before.
pub fn scrub(workspace: &mut Workspace, side: Side, to: Time) {
    scrub_anywhere(
        workspace,
        side,
        to.min(workspace.runs[side].session.horizon().max(workspace.runs[side].session.now())),
    );
}

pub fn scrub_anywhere(workspace: &mut Workspace, side: Side, to: Time) {
    if workspace.allows(side, Lock::Time) {
        workspace.seek(side, to);
    }
}

/// Goes back far enough from a script's error to watch it happen, or to prevent it.
pub fn rewind_before_error(workspace: &mut Workspace, side: Side) {
    let now = workspace.runs[side].session.now();
    scrub(workspace, side, Time(now.0.saturating_sub(BEFORE_ERROR.0)));
}

/// Moves the playhead by hundredths of the time bar.
pub fn nudge(workspace: &mut Workspace, side: Side, by: i32) {
    let step = (workspace.runs[side].session.horizon().0 / 100).max(1_000_000) as i64;
    let to = workspace.runs[side].session.now().0.saturating_add_signed(step * i64::from(by));
    scrub(workspace, side, Time(to));
    workspace.out.announce(units::playhead(workspace.runs[side].session.now()));
}

pub fn step_back(workspace: &mut Workspace, side: Side) {
    if !workspace.allows(side, Lock::Time) || !workspace.can_finish_replay(side) {
        return;
    }
    workspace.clock.pause_to_step();
    workspace.clock.rebuilding = false;
    if !workspace.runs[side].session.step_back(workspace.clock.stride) {
        workspace.out.announce(texts::START_OF_RUN);
    }
    finish_step(workspace, side);
}

pub fn go_to(workspace: &mut Workspace, side: Side, event: EventId) {
    if !workspace.allows(side, Lock::Time) || !workspace.can_finish_replay(side) {
        return;
    }
    workspace.clock.pause_to_step();
    workspace.clock.rebuilding = false;
    if workspace.runs[side].session.seek_event(event) {
        workspace.runs[side].selected = Some(Selected::Event(event));
    }
    finish_step(workspace, side);
}

fn finish_step(workspace: &mut Workspace, side: Side) {
    workspace.clock.remainder = 0.0;
    workspace.refresh(side);
    workspace.announce_step(side);
}
