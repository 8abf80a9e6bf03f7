//! Arms the edits of [`crate::faults::edit`], and applies them to messages and timers.
//!
//! An action comes after every event of its instant, but an edit also counts what was sent or set at that instant. Otherwise
//! nothing could edit the timers that the nodes set when the run starts.

use super::Cluster;
use super::messages::{Flight, Stage};
use crate::collections::sorting::InOrder;
use crate::faults::edit::{ArmedEdit, MessageEdit, Messages, Timers, labels_with_same_name};
use crate::ids::MessageId;
use crate::queue::Due;
use crate::time::Span;
use crate::trace::{DropCause, EventKind};

impl Cluster {
    pub(super) fn arm_message_edit(&mut self, address: Messages, nth: Option<u32>, edit: MessageEdit) {
        let labels = labels_with_same_name(&self.about().messages, address.label).into_iter();
        let mut armed =
            ArmedEdit { addresses: labels.map(|label| Messages { label, ..address }).collect(), nth, edit };
        let edits = &mut self.state.edits.messages;
        let replaced = edits.iter().position(|earlier| armed.replaces(earlier)).map(|at| edits.remove(at));
        // The messages of this instant already have the delay that is being replaced.
        let undone = match replaced.map(|replaced| replaced.edit) {
            Some(MessageEdit::Delay(delay)) => delay,
            _ => Span::ZERO,
        };
        for (message, address) in self.sent_now() {
            if armed.hits(&address) {
                self.edit_in_flight(message, armed.edit, undone);
            }
        }
        let does_nothing = armed.is_spent() || armed.edit == MessageEdit::Delay(Span::ZERO);
        self.state.edits.messages.extend((!does_nothing).then_some(armed));
    }

    /// The messages that were sent at this instant, in order.
    fn sent_now(&self) -> Vec<(MessageId, Messages)> {
        let events = self.trace.kept();
        let first = events.partition_point(|event| event.at < self.state.now);
        let sent = events[first..].iter().filter_map(|event| match event.kind {
            EventKind::Sent { message, from, to, label } => Some((message, Messages { from, to, label })),
            _ => None,
        });
        sent.collect()
    }

    fn edit_in_flight(&mut self, message: MessageId, edit: MessageEdit, undone: Span) {
        let slots = self.slots_in_flight(message);
        let delay = if let MessageEdit::Delay(delay) = edit { delay } else { Span::ZERO };
        for &slot in slots.iter().filter(|_| delay != undone) {
            let flight = &mut self.state.flights[slot as usize];
            flight.arrives = (flight.arrives + delay - undone).max(self.state.now + Span(1));
            flight.generation = flight.generation.wrapping_add(1);
            self.state.queue.push(flight.arrives, Due::Arrival { slot, generation: flight.generation });
        }
        match (edit, slots.first()) {
            (MessageEdit::Drop, _) => slots.iter().for_each(|slot| self.drop_flight(*slot, DropCause::Hand)),
            (MessageEdit::Duplicate, Some(&slot)) => {
                let original = self.state.flights[slot as usize].clone();
                self.launch_nth_copy(&original, slots.len() as u32);
            }
            _ => {}
        }
    }

    /// Sends the `nth` copy of a message, late enough for a viewer to tell it from the one before.
    pub(super) fn launch_nth_copy(&mut self, original: &Flight, nth: u32) {
        let gap = Span((original.arrives.since(original.sent).0 / 4).max(1));
        let arrives = original.arrives + gap * u64::from(nth);
        self.launch_duplicate(Flight { arrives, stage: Stage::InFlight, held: None, ..original.clone() });
    }

    pub(super) fn arm_timeout(&mut self, address: Timers, nth: Option<u32>, edit: Span) {
        let labels = labels_with_same_name(&self.about().timers, address.label).into_iter();
        let mut armed =
            ArmedEdit { addresses: labels.map(|label| Timers { label, ..address }).collect(), nth, edit };
        self.state.edits.timers.retain(|earlier| !armed.replaces(earlier));
        let pending = (0..).zip(&self.state.timers).filter_map(|(slot, timer)| Some((slot, (*timer)?)));
        let mut set_now: Vec<(u32, u32)> = pending
            .filter(|(_, timer)| timer.set_at == self.state.now)
            .map(|(slot, timer)| (timer.number, slot))
            .collect();
        set_now.put_in_order();
        for (_, slot) in set_now {
            let Some(timer) = &mut self.state.timers[slot as usize] else { continue };
            if armed.hits(&Timers { node: timer.node, label: timer.label }) {
                timer.due = self.state.now + self.state.nodes[timer.node.index()].clock.really(armed.edit);
                self.state.queue.push(timer.due, Due::Timer { slot, generation: timer.generation });
            }
        }
        self.state.edits.timers.extend((!armed.is_spent()).then_some(armed));
    }
}
