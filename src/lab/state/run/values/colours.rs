//! Maps each value to its write, and each write to a hue. The writes of a key are numbered in call order, and consecutive ones
//! have different hues, so a replica that lags stands out in the State panel. If two replicas would still show
//! different writes in the same hue, the later write gets another.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{Call, CallKind, History, Outcome, ValuesId};
use netsplit_sim::ids::{ClientId, Key, OpId, Value};

/// How many hues there are. The style sheet names them `--version-0` and so on.
pub const HUES: u8 = 7;

/// How many operations are searched for a client's last result.
const LOOK_BACK: usize = 400;

#[derive(Clone, Debug, Default)]
pub struct ValueColours {
    seen: usize,
    ordinals: Vec<u16>,
    writes: BTreeMap<Key, u16>,
    by_value: BTreeMap<(Key, Value), OpId>,
    /// The hues that differ from the usual ones.
    moved: BTreeMap<OpId, u8>,
}

impl ValueColours {
    /// Indexes new operations, starting over if the history got shorter. `cast` has a fixed hue for each character's writes.
    pub fn follow(&mut self, history: &History, cast: &[u8]) {
        if history.operations.len() < self.seen {
            *self = Self::default();
        }
        for operation in &history.operations[self.seen..] {
            let key = operation.call.key();
            if let Some(value) = operation.call.writes() {
                self.by_value.insert((key, value), operation.id);
            }
            let ordinal = if let Some(hue) = cast.get(operation.client.index()) {
                u16::from(*hue)
            } else if let Call::Read { .. } = operation.call {
                0
            } else {
                let writes = self.writes.entry(key).or_default();
                *writes = writes.wrapping_add(1);
                writes.wrapping_sub(1)
            };
            self.ordinals.push(ordinal);
        }
        self.seen = history.operations.len();
    }

    pub fn hue(&self, op: OpId) -> u8 {
        let usual = || self.ordinals.get(op.index()).map_or(0, |ordinal| (ordinal % u16::from(HUES)) as u8);
        self.moved.get(&op).copied().unwrap_or_else(usual)
    }

    /// Gives these writes different hues, if there are enough. Earlier entries have priority. All other writes get their usual hue.
    pub fn make_distinct(&mut self, shown: &[OpId]) {
        self.moved.clear();
        let usual: BTreeSet<u8> = shown.iter().map(|op| self.hue(*op)).collect();
        let mut taken = BTreeMap::new();
        for &op in shown {
            let hue = self.hue(op);
            if *taken.entry(hue).or_insert(op) == op {
                continue;
            }
            let free = || (1..HUES).map(|turn| (hue + turn) % HUES).filter(|hue| !taken.contains_key(hue));
            // A hue that is free, or else one that a later write has to give up.
            if let Some(other) = free().find(|hue| !usual.contains(hue)).or_else(|| free().next()) {
                self.moved.insert(op, other);
                taken.insert(other, op);
            }
        }
    }

    pub fn writer(&self, key: Key, value: Value) -> Option<OpId> {
        self.by_value.get(&(key, value)).copied()
    }
}

/// The writes of a key that nodes hold, oldest first. A large set contributes only as many as there are hues.
pub(crate) fn held_writes(frame: &Frame, key: Key) -> Vec<OpId> {
    let nodes = frame.nodes.iter().map(|node| &node.replica.keys);
    let held = nodes.flat_map(|keys| keys.iter().filter(|held| held.key == key).take(HUES.into()));
    let mut writes: Vec<OpId> = held.map(|held| held.op).collect();
    writes.put_in_order();
    writes
}

/// The outcome of a client's last operation on a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen {
    Nothing,
    Empty,
    Read(Value),
    /// It read several values, which are in the history.
    Several(ValuesId),
    /// Its write of this value was acknowledged.
    Wrote(Value),
    /// Its other change was acknowledged.
    Changed(CallKind),
    /// It was refused, or a compare-and-set found another value.
    Refused,
    /// It got no response, so its change may have taken effect.
    Unanswered,
}

impl Seen {
    /// Whether the client learned the key's value.
    pub(crate) fn is_certain(self) -> bool {
        matches!(self, Self::Empty | Self::Read(_) | Self::Wrote(_))
    }
}

pub fn last_seen(history: &History, client: ClientId, key: Key) -> Seen {
    let recent = history.operations.iter().rev().take(LOOK_BACK);
    // Operations may finish out of order, and the last to finish counts.
    let last = recent
        .filter(|op| op.client == client && op.call.key() == key && op.returned.is_some())
        .max_by_key(|op| op.returned_event);
    match last.map(|op| (op.outcome, op.call)) {
        None => Seen::Nothing,
        Some((Outcome::Read(None), _)) => Seen::Empty,
        Some((Outcome::Read(Some(value)), _)) => Seen::Read(value),
        Some((Outcome::Values(found), _)) => Seen::Several(found),
        Some((Outcome::Written, Call::Write { value, .. })) if value != Value::TOMBSTONE => {
            Seen::Wrote(value)
        }
        Some((Outcome::Swapped, Call::Cas { to, .. })) => Seen::Wrote(to),
        Some((Outcome::Written, call)) => Seen::Changed(call.kind()),
        Some((Outcome::Unknown(_), _)) => Seen::Unanswered,
        Some(_) => Seen::Refused,
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::history::{Call, Operation};
    use netsplit_sim::ids::{EventId, NodeId};
    use netsplit_sim::time::Time;

    use super::*;

    fn op(index: u32, call: Call, outcome: Outcome) -> Operation {
        Operation {
            id: OpId(index),
            client: ClientId(0),
            call,
            query: None,
            node: Some(NodeId(0)),
            invoked: Time(u64::from(index)),
            invoked_event: EventId(2 * index),
            returned: Some(Time(u64::from(index) + 1)),
            returned_event: EventId(2 * index + 1),
            outcome,
            version: None,
        }
    }

    fn write(index: u32, key: u32, value: u64) -> Operation {
        op(index, Call::Write { key: Key(key), value: Value(value) }, Outcome::Written)
    }

    #[test]
    fn a_hue_does_not_depend_on_what_was_shown_before() {
        let (mut history, last) = (History::default(), u32::from(HUES));
        for index in 0..=last {
            history.operations.push(write(index, 0, index.into()));
        }
        let mut versions = ValueColours::default();
        versions.follow(&history, &[]);
        versions.make_distinct(&[OpId(0), OpId(last)]);
        assert_ne!(versions.hue(OpId(last)), 0);
        versions.make_distinct(&[OpId(last)]);
        assert_eq!(versions.hue(OpId(last)), 0);
    }

    #[test]
    fn neighbouring_writes_of_a_key_differ_in_hue() {
        let mut history = History::default();
        history.operations.push(write(0, 0, 1));
        history.operations.push(write(1, 1, 2));
        history.operations.push(op(2, Call::Read { key: Key(0) }, Outcome::Read(Some(Value(1)))));
        history.operations.push(write(3, 0, 4));
        let mut versions = ValueColours::default();
        versions.follow(&history, &[]);
        assert_eq!([0, 1, 3].map(|op| versions.hue(OpId(op))), [0, 0, 1]);
        assert_eq!(versions.writer(Key(0), Value(4)), Some(OpId(3)));
        history.operations.truncate(1);
        versions.follow(&history, &[]);
        assert_eq!(versions.writer(Key(0), Value(4)), None);
        assert_eq!(last_seen(&history, ClientId(0), Key(0)), Seen::Wrote(Value(1)));
        assert_eq!(last_seen(&history, ClientId(0), Key(1)), Seen::Nothing);
        // The write may have taken effect.
        history.operations.push(Operation {
            outcome: Outcome::Unknown(netsplit_sim::reasons::Reason::ClientTimeout),
            ..write(1, 1, 2)
        });
        assert_eq!(last_seen(&history, ClientId(0), Key(1)), Seen::Unanswered);
    }
}
