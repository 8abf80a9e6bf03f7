//! The event queue, ordered by time and then by the order of scheduling.
//!
//! A binary heap is the quickest queue below about fifty pending events, which is what a small cluster has,
//! and a clone of it is one copy of a flat array. Once it has more, later events wait outside in slices of about a
//! millisecond, unsorted, and come into the heap when their slice does. So it stays small in a large cluster, too.

use std::cmp::Ordering;
use std::collections::BinaryHeap;

use crate::history::QueryId;
use crate::ids::{ClientId, NodeId, OpId};
use crate::time::Time;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Due {
    /// The message in this slot arrives.
    Arrival {
        slot: u32,
        generation: u32,
    },
    /// A node has worked long enough on the message in this slot.
    Served {
        node: NodeId,
        incarnation: u32,
        slot: u32,
    },
    /// A node's disk is done.
    Flushed {
        node: NodeId,
        incarnation: u32,
    },
    Timer {
        slot: u32,
        generation: u32,
    },
    /// A client starts its next operation.
    Tick {
        client: ClientId,
        generation: u32,
    },
    /// A client gives up on an operation, or retries it.
    Timeout {
        op: OpId,
        attempt: u8,
    },
    /// A client has backed off for long enough.
    Retry {
        op: OpId,
    },
    /// A client asks a second node, too.
    Hedge {
        op: OpId,
    },
    /// A client gives up on a query.
    Deadline {
        query: QueryId,
    },
    /// A client has gathered operations for long enough.
    Gathered {
        client: ClientId,
        node: NodeId,
        gathering: u32,
    },
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Queue {
    heap: BinaryHeap<Scheduled>,
    scheduled: u64,
    /// The slice of the last event that was taken. No event is before it.
    now: u64,
    later: Later,
}

/// With fewer events the heap has them all.
const FEW: usize = 64;
const SLICE_BITS: u32 = 20;
/// Events that are further away than this go into the heap at once; there are few.
const SLICES: u64 = 256;

/// Events outside of the heap. All are in later slices than the heap's first.
#[derive(Clone, Debug, Default)]
struct Later {
    /// By the slice's number, modulo [`SLICES`].
    slices: Vec<Vec<Scheduled>>,
    count: usize,
    /// The first slice that has any, if there is one.
    first: u64,
}

fn slice(at: Time) -> u64 {
    at.0 >> SLICE_BITS
}

impl Later {
    fn push(&mut self, scheduled: Scheduled) {
        if self.slices.is_empty() {
            self.slices.resize(SLICES as usize, Vec::new());
        }
        let slice = slice(scheduled.at);
        self.first = if self.count == 0 { slice } else { self.first.min(slice) };
        self.slices[(slice % SLICES) as usize].push(scheduled);
        self.count += 1;
    }

    /// Moves the events of the first slice into the heap.
    fn pour(&mut self, heap: &mut BinaryHeap<Scheduled>) {
        let first = &mut self.slices[(self.first % SLICES) as usize];
        self.count -= first.len();
        heap.extend(first.drain(..));
        while self.count > 0 && self.slices[(self.first % SLICES) as usize].is_empty() {
            self.first += 1;
        }
    }
}

/// In the heap the earliest event counts as the greatest.
#[derive(Clone, Copy, Debug)]
struct Scheduled {
    at: Time,
    /// Its number in the order of scheduling, which is unique.
    number: u64,
    due: Due,
}

impl Ord for Scheduled {
    fn cmp(&self, other: &Self) -> Ordering {
        (other.at, other.number).cmp(&(self.at, self.number))
    }
}

impl PartialOrd for Scheduled {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Scheduled {
    fn eq(&self, other: &Self) -> bool {
        self.number == other.number
    }
}

impl Eq for Scheduled {}

impl Queue {
    pub(crate) fn push(&mut self, at: Time, due: Due) {
        let scheduled = Scheduled { at, number: self.scheduled, due };
        self.scheduled += 1;
        let waits = self.heap.len() >= FEW
            && slice(at) < self.now + SLICES
            && self.heap.peek().is_some_and(|first| slice(first.at) < slice(at));
        if waits {
            self.later.push(scheduled);
        } else {
            self.heap.push(scheduled);
        }
    }

    pub(crate) fn next_at(&self) -> Option<Time> {
        self.heap.peek().map(|first| first.at)
    }

    pub(crate) fn pop(&mut self) -> Option<(Time, Due)> {
        let first = self.heap.pop()?;
        self.now = slice(first.at);
        while self.later.count > 0 && self.heap.peek().is_none_or(|next| slice(next.at) >= self.later.first) {
            self.later.pour(&mut self.heap);
        }
        Some((first.at, first.due))
    }

    pub(crate) fn len(&self) -> usize {
        self.heap.len() + self.later.count
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::{Purpose, stream};

    #[test]
    fn events_of_one_instant_keep_their_order() {
        let mut queue = Queue::default();
        for op in 0..5 {
            queue.push(Time(10), Due::Timeout { op: OpId(4 - op), attempt: 0 });
        }
        queue.push(Time(9), Due::Tick { client: ClientId(0), generation: 0 });
        assert_eq!(queue.next_at(), Some(Time(9)));
        queue.pop();
        let order: Vec<_> = std::iter::from_fn(|| queue.pop())
            .map(|(_, due)| match due {
                Due::Timeout { op, .. } => op.0,
                _ => unreachable!("only time-outs are left"),
            })
            .collect();
        assert_eq!(order, [4, 3, 2, 1, 0]);
    }

    /// Against a sorted list, with few and with many events, near and far.
    #[test]
    fn many_events_keep_their_order_too() {
        let mut random = stream(1, Purpose::Trials, 0, 0);
        for most in [10, 100, 3_000] {
            let (mut queue, mut list, mut now) = (Queue::default(), Vec::new(), 0);
            for op in 0..20_000 {
                if list.len() < most && random.below(5) > 1 {
                    let far = [100, 1_000_000, 200_000_000, 2_000_000_000][random.below(4) as usize];
                    let at = now + random.below(far);
                    queue.push(Time(at), Due::Timeout { op: OpId(op), attempt: 0 });
                    list.push((at, op));
                    continue;
                }
                let first = list.iter().copied().min();
                assert_eq!((queue.len(), queue.next_at()), (list.len(), first.map(|(at, _)| Time(at))));
                let popped = queue.pop().map(|(at, due)| match due {
                    Due::Timeout { op, .. } => (at.0, op.0),
                    _ => unreachable!("there are only time-outs"),
                });
                assert_eq!(popped, first);
                list.retain(|event| Some(*event) != first);
                now = first.map_or(now, |(at, _)| at);
            }
        }
    }
}
