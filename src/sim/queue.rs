//! The event queue, ordered by time and then by the order of scheduling.
//!
//! A binary heap is the quickest queue below about fifty pending events, which is what a small cluster has,
//! and a clone of it is one copy of a flat array. Once it has more, later events wait outside in slices of about a
//! millisecond, unsorted, and come into the heap when their slice does. So it stays small in a large cluster, too.
//!
//! Most of what is pending are timeouts and timers that will come to nothing. They are set for the same span again and
//! again, so they come in order, and wait in plain lines instead.

use std::cmp::Ordering;
use std::collections::{BinaryHeap, VecDeque};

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
    /// Half of an attempt's timeout has passed.
    Overdue {
        op: OpId,
    },
    /// The operator repeats the changes that the controller hasn't decided.
    Changes,
    /// The operator checks on the nodes that are joining or leaving a cluster without a controller.
    MemberChanges,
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
    /// Clients' timeouts and nodes' timers, each in order.
    lines: [VecDeque<Scheduled>; 2],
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
        let line = match due {
            Due::Timeout { .. } => self.lines.first_mut(),
            Due::Timer { .. } => self.lines.last_mut(),
            _ => None,
        };
        if let Some(line) = line.filter(|line| line.back().is_none_or(|last| last.at <= at)) {
            return line.push_back(scheduled);
        }
        let waits = self.heap.len() >= FEW
            && slice(at) < self.now + SLICES
            && self.heap.peek().is_some_and(|first| slice(first.at) < slice(at));
        if waits {
            self.later.push(scheduled);
        } else {
            self.heap.push(scheduled);
        }
    }

    /// When the next event is due, and in which line it waits, if not in the heap.
    #[inline(always)]
    fn next(&self) -> Option<(Time, Option<usize>)> {
        let mut next = self.heap.peek().map(|first| (first, None));
        for (place, line) in self.lines.iter().enumerate() {
            if let Some(first) = line.front().filter(|first| next.is_none_or(|(next, _)| *first > next)) {
                next = Some((first, Some(place)));
            }
        }
        next.map(|(first, line)| (first.at, line))
    }

    pub(crate) fn next_at(&self) -> Option<Time> {
        self.next().map(|(at, _)| at)
    }

    /// Takes the next event, unless it is later than `until`.
    #[inline(always)]
    pub(crate) fn pop(&mut self, until: Time) -> Option<(Time, Due)> {
        let (at, line) = self.next().filter(|(at, _)| *at <= until)?;
        self.now = slice(at);
        if let Some(line) = line {
            return self.lines[line].pop_front().map(|first| (at, first.due));
        }
        let first = self.heap.pop()?;
        while self.later.count > 0 && self.heap.peek().is_none_or(|next| slice(next.at) >= self.later.first) {
            self.later.pour(&mut self.heap);
        }
        Some((first.at, first.due))
    }

    pub(crate) fn len(&self) -> usize {
        self.heap.len() + self.later.count + self.lines.iter().map(VecDeque::len).sum::<usize>()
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
        queue.pop(Time::MAX);
        let order: Vec<_> = std::iter::from_fn(|| queue.pop(Time::MAX))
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
                    let due = match random.below(3) {
                        0 => Due::Timeout { op: OpId(op), attempt: 0 },
                        1 => Due::Timer { slot: op, generation: 0 },
                        _ => Due::Retry { op: OpId(op) },
                    };
                    queue.push(Time(at), due);
                    list.push((at, op));
                    continue;
                }
                let first = list.iter().copied().min();
                assert_eq!((queue.len(), queue.next_at()), (list.len(), first.map(|(at, _)| Time(at))));
                let popped = queue.pop(Time::MAX).map(|(at, due)| match due {
                    Due::Timeout { op, .. } | Due::Retry { op } => (at.0, op.0),
                    Due::Timer { slot, .. } => (at.0, slot),
                    _ => unreachable!("nothing else was pushed"),
                });
                assert_eq!(popped, first);
                list.retain(|event| Some(*event) != first);
                now = first.map_or(now, |(at, _)| at);
            }
        }
    }
}
