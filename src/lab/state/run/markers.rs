//! The events of a run that are marked on the time bar.

use netsplit_sim::ids::EventId;
use netsplit_sim::trace::{Event, EventKind, Trace};

/// The most markers to show. The latest ones are kept.
pub const NOTES: usize = 150;

/// The trace indices of protocol notes, and of messages that were held or released.
#[derive(Clone, Debug, Default)]
pub struct Markers {
    seen: usize,
    found: Vec<usize>,
}

impl Markers {
    /// Indexes new events. If the trace got shorter, drops the markers past its end.
    pub fn follow(&mut self, trace: &Trace) {
        if trace.len() < self.seen {
            self.found.retain(|index| *index < trace.len());
            self.seen = trace.len();
        }
        for (id, event) in trace.numbered(self.seen) {
            let worth_a_mark = matches!(
                event.kind,
                EventKind::Noted { .. } | EventKind::Held { .. } | EventKind::Released { .. }
            );
            if worth_a_mark {
                self.found.push(id.index());
            }
        }
        self.seen = trace.len();
    }

    /// The latest first.
    pub fn latest<'a>(&'a self, trace: &'a Trace) -> impl Iterator<Item = (EventId, &'a Event)> {
        let found = self.found.iter().rev();
        found.filter_map(|&index| Some((EventId(index as u32), trace.get(index)?)))
    }
}
