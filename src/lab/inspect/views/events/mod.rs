//! The event log: all events up to the playhead, or those that match a filter. Only the events in view are formatted.
//!
//! Events are searched in batches, within each frame's time budget, so the page stays smooth even if the trace holds a million
//! events.

use std::collections::BTreeSet;

use netsplit_scenario::Session;
use netsplit_scenario::claims::measure::is_visible_to;
use netsplit_sim::history::History;
use netsplit_sim::ids::{Endpoint, EventId, NodeId};
use netsplit_sim::trace::{Event, EventKind, Trace};

use super::texts;
use crate::describe::Names;
use crate::inspect::views::causality::endpoint_of;
use crate::state::run::Run;
use crate::state::run::events::describe_event;
use crate::state::run::selection::Selected;
use crate::units;

const BATCH: usize = 256;
/// The maximum number of rows, because browsers can't scroll a taller list. The newest are kept.
const ROWS: usize = 300_000;

/// The kinds of events that can be hidden: the name in `data-kind`, and the text on the button.
pub const KINDS: [(&str, &str); 8] = [
    ("sent", texts::SENT),
    ("handled", texts::HANDLED),
    ("lost", texts::LOST),
    ("timer", texts::TIMERS),
    ("operation", texts::OPERATIONS),
    ("visible", texts::VISIBLE),
    ("note", texts::NOTES),
    ("action", texts::ACTIONS),
];

pub fn kind(event: EventKind) -> &'static str {
    match event {
        EventKind::Sent { .. } => "sent",
        EventKind::Delivered { .. } => "handled",
        EventKind::Dropped { .. } => "lost",
        EventKind::TimerFired { .. } => "timer",
        EventKind::Invoked { .. }
        | EventKind::Retried { .. }
        | EventKind::Returned { .. }
        | EventKind::Asked { .. }
        | EventKind::Told { .. } => "operation",
        EventKind::Visible { .. } => "visible",
        EventKind::Noted { .. } | EventKind::Started { .. } | EventKind::Hiccup { .. } => "note",
        EventKind::Acted { .. } | EventKind::Held { .. } | EventKind::Released { .. } => "action",
    }
}

/// The endpoints that an event involves, starting with the one where it happened.
pub fn endpoints(event: EventKind, history: &History) -> [Option<Endpoint>; 2] {
    match event {
        EventKind::Sent { from, to, .. } => [Some(from), Some(to)],
        EventKind::Delivered { from, to, .. } | EventKind::Dropped { from, to, .. } => [Some(to), Some(from)],
        EventKind::Retried { node, .. } => [endpoint_of(event, history), Some(node.into())],
        _ => [endpoint_of(event, history), None],
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// The kinds of events to leave out.
    pub hidden: BTreeSet<&'static str>,
    pub endpoint: Option<Endpoint>,
    /// Only events whose description contains this text.
    pub search: String,
    /// Only events that this node can observe.
    pub viewpoint: Option<NodeId>,
}

impl Filter {
    /// `search` is in lower case.
    fn lists(&self, (id, event): (EventId, &Event), search: &str, session: &Session, names: &Names) -> bool {
        let is_there =
            |endpoint| endpoints(event.kind, session.cluster().history()).contains(&Some(endpoint));
        !self.hidden.contains(kind(event.kind))
            && self.endpoint.is_none_or(is_there)
            && self.viewpoint.is_none_or(|node| is_visible_to(event, node))
            && (search.is_empty() || describe_event(id, session, names).to_lowercase().contains(search))
    }
}

#[derive(Clone, Debug, Default)]
pub struct EventLog {
    filter: Filter,
    /// The filter that the matches belong to.
    done: Filter,
    known: usize,
    /// How far the trace was thinned when the matches were found.
    whole_from: usize,
    matches: Vec<u32>,
    /// Whether the result of a search still has to be announced.
    searching: bool,
}

impl EventLog {
    pub fn filter(&self) -> &Filter {
        &self.filter
    }

    pub fn matches(&self) -> &[u32] {
        &self.matches
    }

    pub fn search(&mut self, text: String) {
        self.filter.search = text;
    }

    /// Lists only the events of this node or client; an unknown name lists all.
    pub fn filter_by_endpoint(&mut self, run: &Run, name: &str) {
        self.filter.endpoint = run.shown_names.find(name);
    }

    pub fn toggle_kind(&mut self, kind: &'static str) {
        let hidden = &mut self.filter.hidden;
        if !hidden.remove(kind) {
            hidden.insert(kind);
        }
    }

    pub fn clear_filter(&mut self) {
        self.filter = Filter::default();
    }

    /// Moves the selection down by this many rows. Without a selection, it starts below the list.
    pub fn move_selection(&self, run: &mut Run, by: isize) {
        let listed = self.listed();
        let row = run.selected_event().and_then(|(id, _)| listed.binary_search(&id.0).ok());
        let to = row.unwrap_or(listed.len()).saturating_add_signed(by).min(listed.len().saturating_sub(1));
        if let Some(id) = listed.get(to).copied() {
            run.select(Some(Selected::Event(EventId(id))));
        }
    }

    /// Whether some events still have to be searched.
    pub(crate) fn is_behind(&self, run: &Run) -> bool {
        self.known < run.session.cluster().trace().len()
    }

    pub(crate) fn invalidate(&mut self) {
        self.known = 0;
        self.matches.clear();
    }

    /// Drops matches beyond the end of the trace, because different events may take their ids.
    pub(crate) fn truncate(&mut self, trace: &Trace) {
        if std::mem::replace(&mut self.whole_from, trace.whole_from()) != trace.whole_from() {
            self.invalidate();
        }
        let length = trace.len();
        self.known = self.known.min(length);
        self.matches.truncate(self.matches.partition_point(|id| (*id as usize) < length));
    }

    /// Searches new events while there is time. Returns the result of a search once it is complete.
    pub(crate) fn follow(&mut self, run: &Run, has_time: &mut dyn FnMut() -> bool) -> Option<String> {
        let (session, names) = (&run.session, &run.shown_names);
        self.filter.viewpoint = run.viewpoint;
        if self.filter != self.done {
            self.done = self.filter.clone();
            self.invalidate();
            self.searching = true;
        }
        let length = session.cluster().trace().len();
        let search = self.done.search.trim().to_lowercase();
        while self.known < length {
            let mut events = session.cluster().trace().numbered(self.known);
            let batch =
                events.by_ref().take(BATCH).filter(|event| self.done.lists(*event, &search, session, names));
            self.matches.extend(batch.map(|(id, _)| id.0));
            self.known = events.next().map_or(length, |(id, _)| id.index());
            if !has_time() {
                break;
            }
        }
        let is_found = self.searching && self.known == length;
        self.searching &= !is_found;
        is_found.then(|| self.count(length))
    }

    pub fn listed(&self) -> &[u32] {
        &self.matches[self.matches.len().saturating_sub(ROWS)..]
    }

    pub fn count(&self, length: usize) -> String {
        let mut count = units::count(self.known as u64, texts::EVENT);
        if self.done != Filter::default() {
            count = texts::matching(units::grouped(self.matches.len() as f64), count);
        }
        if self.known < length {
            let share = self.known as f64 / length as f64;
            count = texts::so_far(&count, units::percent(libm::floor(share * 100.0) / 100.0));
        } else if self.matches.len() > ROWS {
            count = texts::last_listed(&count, units::grouped(ROWS as f64));
        }
        count
    }
}

#[cfg(test)]
mod tests;
