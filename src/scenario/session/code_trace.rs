//! Finds the protocol code that handled an event, by replaying a copy of the run with line tracing on. The session's own
//! run is not changed.

use std::collections::BTreeSet;

use netsplit_protocols::SOURCES;
use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::ids::{EndpointKind, EventId, NodeId};
use netsplit_sim::observe::watch::{self, Mark, Source};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, Trace};

use super::PlayedRun;

/// How many events the replay continues past an action, because a busy node handles it later.
const LATER: usize = 400;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeTrace {
    /// The event that was asked about, or the one that caused it.
    pub handled: EventId,
    /// In the order of their first calls; the first is the handler.
    pub functions: Vec<TracedFunction>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracedFunction {
    /// Within `src/protocols`.
    pub path: &'static str,
    /// Including the name of its type.
    pub name: &'static str,
    pub from: u32,
    pub to: u32,
    /// By line.
    pub executed: Vec<bool>,
}

/// The metadata of a source file as it was compiled.
pub fn source(path: &str) -> Option<&'static Source> {
    SOURCES.iter().find(|source| source.path == path)
}

pub(crate) fn is_handled(kind: EventKind) -> bool {
    handler(kind).is_some()
}

pub fn handler(kind: EventKind) -> Option<NodeId> {
    match kind {
        EventKind::Delivered { to, .. } => match to.kind() {
            EndpointKind::Node(node) => Some(node),
            EndpointKind::Client(_) => None,
        },
        EventKind::TimerFired { node, .. } | EventKind::Started { node } => Some(node),
        _ => None,
    }
}

/// The event whose handler caused this one, or the event itself. `None` if no protocol code was involved.
pub fn handled_event(trace: &Trace, id: EventId) -> Option<EventId> {
    let event = trace.get(id.index())?;
    if is_handled(event.kind) || matches!(event.kind, EventKind::Acted { .. }) {
        return Some(id);
    }
    let by_handler = match event.kind {
        EventKind::Sent { from, .. } => matches!(from.kind(), EndpointKind::Node(_)),
        EventKind::Visible { .. } | EventKind::Noted { .. } => true,
        _ => false,
    };
    let cause = trace.get(event.cause.index()).filter(|_| by_handler)?;
    let comes_of_code = is_handled(cause.kind) || matches!(cause.kind, EventKind::Acted { .. });
    comes_of_code.then_some(event.cause)
}

impl PlayedRun {
    /// The code that handled an event, or that caused it. `None` if no protocol code ran.
    pub fn code_trace(&self, id: EventId) -> Option<CodeTrace> {
        let trace = self.runner.cluster.trace();
        let handled = handled_event(trace, id)?;
        let event = *trace.get(handled.index())?;
        // Nodes start before the first checkpoint.
        let mut replay = self.replay_before(event.at, handled.index());
        let marks = if replay.cluster.trace().len() > handled.index() {
            watch::watch(handled);
            let _anew = self.runner.built.new_cluster();
            watch::seen()
        } else {
            watch::watch(handled);
            let later = if matches!(event.kind, EventKind::Acted { .. }) { LATER } else { 0 };
            let end = trace.len().max(id.index() + 1);
            let mut past = 0;
            while watch::seen().is_empty() && replay.cluster.trace().len() < end {
                past += usize::from(replay.cluster.trace().len() > handled.index());
                if past > later + 1 || !self.step_replay(&mut replay, Time::MAX) {
                    break;
                }
            }
            watch::seen()
        };
        watch::stop();
        let functions = functions(&marks);
        (!functions.is_empty()).then_some(CodeTrace { handled, functions })
    }
}

/// The functions that the marks belong to.
fn functions(marks: &[Mark]) -> Vec<TracedFunction> {
    let seen: BTreeSet<(u16, u32)> = gathered(marks.iter().map(|mark| (mark.file(), mark.line())));
    let begins = |mark: &Mark| {
        let source = SOURCES.iter().find(|source| source.number == mark.file())?;
        let stretch = source.stretches().find(|one| one.from == mark.line())?;
        let name = stretch.function?;
        let inside = source.stretches().filter(|one| one.from >= stretch.from && one.to <= stretch.to);
        let mut ran = vec![false; (stretch.to + 1).saturating_sub(stretch.from) as usize];
        // Inner stretches come after outer ones.
        for one in inside {
            let did = seen.contains(&(source.number, one.from));
            for line in one.from..=one.to {
                ran[(line - stretch.from) as usize] = did;
            }
        }
        Some(TracedFunction { path: source.path, name, from: stretch.from, to: stretch.to, executed: ran })
    };
    marks.iter().filter_map(begins).collect()
}
