//! Chooses the event that the code view shows, and explains why some events have no code.

use netsplit_scenario::session::code_trace::handler;
use netsplit_sim::ids::EventId;
use netsplit_sim::trace::{DropCause, EventKind};

use crate::inspect::views::texts;
use crate::state::run::Run;
use crate::state::run::selection::{Selected, Target};

const SEARCH_LIMIT: usize = 50_000;

/// The event whose code is shown: the selected one, or the one where the selected thing was handled, or the latest that
/// a node handled.
pub fn event(run: &Run) -> Option<EventId> {
    let trace = run.session.cluster().trace();
    let latest = |wanted: &dyn Fn(EventKind) -> bool| {
        let mut events = trace.before(trace.len()).take(SEARCH_LIMIT);
        events.find(|(_, event)| wanted(event.kind) && run.is_visible(event)).map(|(id, _)| id)
    };
    let selected = match run.selected {
        Some(Selected::Event(id)) => Some(id),
        // Where it was handled; failing that, where it was sent or lost.
        Some(Selected::Message(wanted) | Selected::Target(Target::Message(wanted))) => latest(&|kind| {
            matches!(kind, EventKind::Sent { message, .. } | EventKind::Delivered { message, .. }
                | EventKind::Dropped { message, .. } if message == wanted)
        }),
        // Where its first request was handled; failing that, where it was called.
        Some(Selected::Operation(op)) => {
            let operation = run.session.cluster().history().operations.get(op.index());
            operation.map(|operation| operation.invoked_event).and_then(|invoked| {
                let caused = |by: EventId| {
                    let after = trace.numbered(invoked.index()).take(SEARCH_LIMIT);
                    after.filter(move |(_, event)| event.cause == by)
                };
                let sent = caused(invoked).next()?.0;
                let arrived = caused(sent).find(|(_, event)| handler(event.kind).is_some());
                Some(arrived.map_or(invoked, |(id, _)| id))
            })
        }
        Some(Selected::Target(Target::Endpoint(endpoint))) => {
            endpoint.node().and_then(|node| latest(&|kind| handler(kind) == Some(node)))
        }
        Some(Selected::Target(Target::Link(..) | Target::Site(_))) | None => None,
    };
    let in_sight = |id: &EventId| trace.get(id.index()).is_some_and(|event| run.is_visible(event));
    selected.filter(in_sight).or_else(|| latest(&|kind| handler(kind).is_some()))
}

pub fn why_none(kind: EventKind) -> &'static str {
    match kind {
        EventKind::Dropped { why: DropCause::Cut, .. } => texts::NO_CODE_CUT,
        EventKind::Dropped { why: DropCause::Loss, .. } => texts::NO_CODE_LOSS,
        EventKind::Dropped { why: DropCause::NodeDown, .. } => texts::NO_CODE_DOWN,
        EventKind::Dropped { why: DropCause::Busy, .. } => texts::NO_CODE_BUSY,
        EventKind::Dropped { why: DropCause::Hand, .. } => texts::NO_CODE_HAND,
        EventKind::Acted { .. } | EventKind::Held { .. } | EventKind::Released { .. } => {
            texts::NO_CODE_OUTSIDE
        }
        EventKind::Hiccup { .. } => texts::NO_CODE_YET,
        EventKind::Started { .. } => texts::NO_CODE_AT_START,
        EventKind::Delivered { to, .. } if to.client().is_none() => texts::CODE_IS_SHORT,
        EventKind::TimerFired { .. } => texts::CODE_IS_SHORT,
        EventKind::Visible { .. } | EventKind::Noted { .. } => texts::CODE_UNKNOWN,
        _ => texts::NO_CODE_CLIENT,
    }
}
