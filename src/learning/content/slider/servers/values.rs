//! Numbers a run's writes as v1, v2 and so on, and says which of them a server has or a client got.

use netsplit_sim::frame::{ClientFrame, NodeFrame};
use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::ids::Value;

use super::Moment;
use crate::slider::texts;

pub(super) struct Writes<'a> {
    operations: &'a [Operation],
    writes: Vec<&'a Operation>,
}

impl<'a> Writes<'a> {
    pub(super) fn of(moment: &Moment<'a>) -> Self {
        let operations = &moment.session.cluster().history().operations[..];
        Self {
            operations,
            writes: operations.iter().filter(|one| matches!(one.call, Call::Write { .. })).collect(),
        }
    }

    /// The number of the latest write that a server has, or 0.
    pub(super) fn latest_at(&self, node: &NodeFrame) -> usize {
        let latest = node.replica.keys.iter().map(|key| key.op).max();
        self.number(|write| Some(write.id) == latest)
    }

    /// In a few words, and whether it went wrong.
    pub(super) fn last_response(&self, client: &ClientFrame) -> (String, bool) {
        let Some(last) = client.last.and_then(|op| self.operations.get(op.index())) else {
            return (String::new(), false);
        };
        match last.outcome {
            Outcome::Written => (texts::saved(self.number(|write| write.id == last.id)), false),
            Outcome::Read(Some(value)) if value.is_forged() => (texts::READ_FORGED.to_owned(), true),
            Outcome::Read(found) => {
                let number = self.number_of(found);
                let read = if number == 0 { texts::READ_NOTHING.to_owned() } else { texts::read(number) };
                if self.is_stale(last) { (texts::stale(read), true) } else { (read, false) }
            }
            Outcome::Refused(_) | Outcome::Unknown(_) => (texts::FAILED.to_owned(), true),
            _ => (String::new(), false),
        }
    }

    /// The number of the write that wrote a value, or 0.
    pub(super) fn number_of(&self, found: Option<Value>) -> usize {
        self.number(|write| matches!(write.call, Call::Write { value, .. } if Some(value) == found))
    }

    fn number(&self, is_it: impl Fn(&Operation) -> bool) -> usize {
        self.writes.iter().rposition(|write| is_it(write)).map_or(0, |index| index + 1)
    }

    /// Whether a newer write was acknowledged before the read began.
    fn is_stale(&self, read: &Operation) -> bool {
        self.writes.iter().any(|write| {
            let was_acknowledged =
                write.outcome == Outcome::Written && write.returned_event < read.invoked_event;
            was_acknowledged && write.call.key() == read.call.key() && write.version > read.version
        })
    }
}
