//! Short descriptions of clock errors, unreliable links and single messages. The map, the meters and “Why?” share them.

use netsplit_scenario::describe::fault_spans::Fault as Kind;
use netsplit_scenario::model::{Overrides, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use super::texts;
use crate::state::run::Run;
use crate::{describe, units};

/// How many events before a step are searched for the message that it names.
const LOOK_BACK: usize = 5_000;
/// From this drift on, a percentage is easier to read than parts per million.
const LARGE_DRIFT_PPM: u32 = 1_000;

/// Such as `300 ms behind`.
pub(crate) fn clock_offset(ahead_ns: i64) -> String {
    let size = units::span(Span(ahead_ns.unsigned_abs()));
    if ahead_ns < 0 { texts::behind(size) } else { texts::ahead(size) }
}

/// Such as `12.0% fast`.
pub(crate) fn clock_rate(drift_ppm: i32) -> String {
    let ppm = drift_ppm.unsigned_abs();
    let size = if ppm < LARGE_DRIFT_PPM { texts::ppm(ppm) } else { units::percent(f64::from(ppm) / 1e6) };
    if drift_ppm < 0 { texts::slow(size) } else { texts::fast(size) }
}

/// Such as `is 300 ms behind`. `None` for an accurate clock.
pub(super) fn clock_error(ahead_ns: i64, drift_ppm: i32) -> Option<String> {
    let (offset, rate) = (texts::is(clock_offset(ahead_ns)), texts::runs(clock_rate(drift_ppm)));
    match (ahead_ns, drift_ppm) {
        (0, 0) => None,
        (_, 0) => Some(offset),
        (0, _) => Some(rate),
        _ => Some(texts::both(offset, rate)),
    }
}

/// The way in which a change makes links unreliable, and the fraction of messages that it affects.
pub(crate) fn unreliability(quality: &Overrides) -> Option<(Kind, f64)> {
    let parts =
        [(Kind::Loss, quality.loss), (Kind::Duplicate, quality.duplicate), (Kind::Reorder, quality.reorder)];
    parts.into_iter().find_map(|(kind, fraction)| Some((kind, fraction.filter(|fraction| *fraction > 0.0)?)))
}

impl Run {
    /// A node's clock at a moment: when it was last set, its offset then, and its drift.
    pub(crate) fn clock_setting(&self, node: NodeId, at: Time) -> (Time, i64, i32) {
        let played = self.session.played_scenario();
        let mut steps = played.script.iter().rev().filter(|step| step.at <= at);
        let set = steps.find_map(|step| match step.action {
            StepAction::Do(Action::SetClock(of, ahead_ns, drift_ppm)) if of == node => {
                Some((step.at, ahead_ns, drift_ppm))
            }
            _ => None,
        });
        let first = &self.session.setup().nodes[node.index()];
        set.unwrap_or((Time::ZERO, first.clock_skew_ns, first.clock_drift_ppm))
    }

    /// Such as `Tokyo’s clock is 300 ms behind`. `None` if the clock is accurate at that moment.
    pub(crate) fn describe_clock(&self, node: NodeId, at: Time) -> Option<String> {
        let (_, ahead_ns, drift_ppm) = self.clock_setting(node, at);
        Some(texts::clock_of(self.place_name(node.into()), clock_error(ahead_ns, drift_ppm)?))
    }

    /// The kind, the sender and the receiver of the message that a step drops, duplicates or holds.
    pub(crate) fn message_of(&self, step: &Step) -> Option<(&'static str, [Endpoint; 2])> {
        let StepAction::Do(
            Action::DropMessage(wanted) | Action::DuplicateMessage(wanted) | Action::HoldMessage(wanted),
        ) = step.action
        else {
            return None;
        };
        let trace = self.session.cluster().trace();
        let mut earlier = trace.before(trace.partition_point(|event| event.at <= step.at)).take(LOOK_BACK);
        earlier.find_map(|(_, event)| match event.kind {
            EventKind::Sent { message, from, to, label } if message == wanted => {
                Some((describe::message_kind(label, self.session.about()), [from, to]))
            }
            _ => None,
        })
    }
}
