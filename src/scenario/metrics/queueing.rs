//! Measures the utilisation of nodes, their queue lengths, and the waiting times of messages.
//!
//! The input is the record of the nodes' work ([`netsplit_sim::observe::activity`]). A node starts messages in arrival order, as
//! many at a time as it has workers. A message first *waits*, and is then *served*; the sum is its response time. With
//! random arrivals, exponential service times and one worker (the M/M/1 queue), the response time is 1 / (1 - load) times
//! the service time. Network delay is not included. With group commit, neither is the disk. Without it, waiting for the
//! disk counts as work of the node but not of any message, except that a worker keeps its message while the disk is busy for
//! another worker.
//!
//! Cumulative sums are stored at every step, so any window of a run takes two look-ups.

use std::collections::VecDeque;

use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::activity::{Activity, ActivityKind};
use netsplit_sim::time::Time;

/// A count, and the time from which it applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Level {
    at: Time,
    count: u32,
}

/// A count over time, as a step function.
#[derive(Clone, Debug, Default)]
struct StepFunction {
    levels: Vec<Level>,
    /// By index in `levels`: the sum of count times nanoseconds up to there.
    sums: Vec<u128>,
}

/// Sums over finished messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Sums {
    messages: u64,
    operations: u64,
    waited: u64,
    served: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct NodeWork {
    workers: u16,
    /// The arrival time of each message: first those in service, then those that wait.
    queue: VecDeque<Time>,
    /// The start time of each message in service.
    began: Vec<Time>,
    is_flushing: bool,
    busy_workers: StepFunction,
    waiting: StepFunction,
    /// The longest queue in the summarised part of the run.
    longest_queue: u32,
    /// When it finished each message, and the sums up to it.
    served: Vec<(Time, Sums)>,
}

/// One node's work in a window.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Work {
    /// The fraction of time that its workers were busy, on average.
    pub(crate) utilisation: Option<f64>,
    /// Waiting messages on average.
    pub(crate) queue_mean: Option<f64>,
    pub(crate) queue_max: u32,
    /// How long finished messages had waited, on average.
    pub(crate) waited_ms: Option<f64>,
    /// How long the node worked on each.
    pub(crate) served_ms: Option<f64>,
    /// Response time divided by service time.
    pub(crate) response_over_service: Option<f64>,
    /// Finished operations for each millisecond in which all its workers are busy.
    pub(crate) operations_per_busy_ms: Option<f64>,
}

/// Batches in a window.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Batches {
    pub(crate) messages: u64,
    pub(crate) operations: u64,
    waited: u128,
}

/// The work of every node, and the batches of clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Queueing {
    nodes: Vec<NodeWork>,
    seen: usize,
    /// When each batch was sent, and the sums up to it.
    gathered: Vec<(Time, Batches)>,
}

impl Queueing {
    /// `workers` has the number of workers of each node.
    pub(crate) fn new(workers: impl Iterator<Item = u16>) -> Self {
        Self { nodes: workers.map(NodeWork::new).collect(), ..Self::default() }
    }

    /// Processes the new steps among the first `steps`.
    pub(crate) fn observe(&mut self, activity: &Activity, steps: usize) {
        for step in &activity.nodes.since(self.seen)[..steps - self.seen] {
            if let Some(node) = self.nodes.get_mut(step.node.index()) {
                node.step(step.at, step.what);
            }
        }
        self.seen = steps;
        for sent in activity.sent.get(self.gathered.len()..).unwrap_or_default() {
            let before = self.gathered.last().map(|(_, sums)| *sums).unwrap_or_default();
            let sums = Batches {
                messages: before.messages + 1,
                operations: before.operations + u64::from(sent.operations),
                waited: before.waited + u128::from(sent.waited.0),
            };
            self.gathered.push((sent.at, sums));
        }
    }

    /// Keeps only the last sums. Batches are processed again, because the trace keeps them all.
    pub(crate) fn summarise(&mut self) {
        self.gathered = Vec::new();
        for node in &mut self.nodes {
            // The last level may still change at its instant.
            let settled = node.waiting.levels.iter().rev().skip(1);
            node.longest_queue = settled.fold(node.longest_queue, |most, level| most.max(level.count));
            for course in [&mut node.busy_workers, &mut node.waiting] {
                keep_last(&mut course.levels, 2);
                keep_last(&mut course.sums, 2);
            }
            keep_last(&mut node.served, 1);
        }
    }

    /// `None` if its work takes no time, or it had none.
    pub(crate) fn node(&self, node: NodeId) -> Option<&NodeWork> {
        self.nodes.get(node.index()).filter(|node| !node.waiting.levels.is_empty())
    }

    pub(crate) fn has_batches(&self) -> bool {
        !self.gathered.is_empty()
    }

    /// Batches sent in a window.
    pub(crate) fn batches(&self, from: Time, to: Time) -> Batches {
        let before = |time: Time| {
            let place = self.gathered.partition_point(|(at, _)| *at < time);
            place.checked_sub(1).map(|last| self.gathered[last].1).unwrap_or_default()
        };
        let (start, end) = (before(from), before(to.max(from)));
        Batches {
            messages: end.messages - start.messages,
            operations: end.operations - start.operations,
            waited: end.waited - start.waited,
        }
    }
}

fn keep_last<T>(list: &mut Vec<T>, count: usize) {
    *list = list.split_off(list.len().saturating_sub(count));
}

impl Batches {
    /// How long an operation waited for its batch, on average.
    pub(crate) fn waited_ms(&self) -> Option<f64> {
        (self.operations > 0).then(|| self.waited as f64 / self.operations as f64 / 1e6)
    }

    /// Operations per batch, on average.
    pub(crate) fn size(&self) -> Option<f64> {
        (self.messages > 0).then(|| self.operations as f64 / self.messages as f64)
    }
}

impl StepFunction {
    fn set(&mut self, at: Time, count: u32) {
        match self.levels.last_mut() {
            // A level that lasts no time is replaced, so that a message that starts immediately doesn't count as waiting.
            Some(last) if last.at == at => {
                last.count = count;
                if let [.., before, last] = self.levels.as_slice()
                    && before.count == last.count
                {
                    self.levels.pop();
                    self.sums.pop();
                }
            }
            Some(last) if last.count == count => {}
            _ => {
                self.sums.push(self.sum_of(self.levels.len(), at));
                self.levels.push(Level { at, count });
            }
        }
    }

    /// The sum of count times nanoseconds up to an instant.
    fn sum(&self, time: Time) -> u128 {
        self.sum_of(self.levels.partition_point(|level| level.at <= time), time)
    }

    /// The same, if this many levels have begun by then.
    fn sum_of(&self, levels: usize, time: Time) -> u128 {
        levels.checked_sub(1).map_or(0, |last| {
            let level = self.levels[last];
            self.sums[last] + u128::from(level.count) * u128::from(time.since(level.at).0)
        })
    }

    fn between(&self, from: Time, to: Time) -> f64 {
        self.sum(to).saturating_sub(self.sum(from)) as f64
    }
}

impl NodeWork {
    fn new(workers: u16) -> Self {
        Self {
            workers,
            queue: VecDeque::new(),
            began: Vec::new(),
            is_flushing: false,
            busy_workers: StepFunction::default(),
            waiting: StepFunction::default(),
            longest_queue: 0,
            served: Vec::new(),
        }
    }

    fn step(&mut self, at: Time, what: ActivityKind) {
        match what {
            ActivityKind::Came => self.queue.push_back(at),
            ActivityKind::Began => self.began.push(at),
            ActivityKind::Served { place, operations } => {
                let place = usize::from(place);
                let (came, began) = (self.queue.remove(place), self.began.get(place).copied());
                let (Some(came), Some(began)) = (came, began) else { return };
                self.began.remove(place);
                let before = self.served.last().map(|(_, sums)| *sums).unwrap_or_default();
                let sums = Sums {
                    messages: before.messages + 1,
                    operations: before.operations + u64::from(operations),
                    waited: before.waited + began.since(came).0,
                    served: before.served + at.since(began).0,
                };
                self.served.push((at, sums));
            }
            ActivityKind::Flushing { occupies_worker } => self.is_flushing = occupies_worker,
            ActivityKind::Flushed => self.is_flushing = false,
            ActivityKind::Stopped | ActivityKind::Crashed => {
                self.began.clear();
                self.is_flushing = false;
                if what == ActivityKind::Crashed {
                    self.queue.clear();
                }
            }
        }
        let at_work = self.began.len();
        self.busy_workers.set(at, (at_work + usize::from(self.is_flushing)) as u32);
        self.waiting.set(at, self.queue.len().saturating_sub(at_work) as u32);
    }

    /// The queue length at `from`, and every change before `to`.
    fn queue_levels(&self, from: Time, to: Time) -> &[Level] {
        let levels = &self.waiting.levels;
        let start = levels.partition_point(|level| level.at <= from).saturating_sub(1);
        let end = levels.partition_point(|level| level.at < to).max(start);
        &levels[start..end]
    }

    /// A message counts when the node has finished it.
    pub(crate) fn between(&self, from: Time, before_end: Time, now: Time) -> Work {
        let to = before_end.min(now);
        let elapsed = to.since(from).0;
        let share = |part: f64| (elapsed > 0).then(|| part / elapsed as f64);
        let busy = self.busy_workers.between(from, to) / f64::from(self.workers);
        let before = |time: Time| {
            let place = self.served.partition_point(|(at, _)| *at < time);
            place.checked_sub(1).map(|last| self.served[last].1).unwrap_or_default()
        };
        let (start, end) = (before(from), before(before_end.max(from)));
        let messages = end.messages - start.messages;
        let (waited, served) = ((end.waited - start.waited) as f64, (end.served - start.served) as f64);
        let each = |sum: f64| (messages > 0).then(|| sum / messages as f64 / 1e6);
        let earlier = if from == Time::ZERO { self.longest_queue } else { 0 };
        Work {
            utilisation: share(busy),
            queue_mean: share(self.waiting.between(from, to)),
            queue_max: self
                .queue_levels(from, before_end)
                .iter()
                .fold(earlier, |most, level| most.max(level.count)),
            waited_ms: each(waited),
            served_ms: each(served),
            response_over_service: (served > 0.0).then(|| (waited + served) / served),
            operations_per_busy_ms: (busy > 0.0)
                .then(|| (end.operations - start.operations) as f64 / (busy / 1e6)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::collections::tail::Tail;
    use netsplit_sim::ids::ClientId;
    use netsplit_sim::observe::activity::{SentBatch, Step};
    use netsplit_sim::time::Span;

    const NODE: NodeId = NodeId(0);

    fn ms(ms: u64) -> Time {
        Time(ms * 1_000_000)
    }

    fn queueing(steps: &[(u64, ActivityKind)]) -> Queueing {
        with_workers(1, steps)
    }

    fn with_workers(workers: u16, steps: &[(u64, ActivityKind)]) -> Queueing {
        let mut queueing = Queueing::new([workers].into_iter());
        let nodes = steps.iter().map(|&(at, what)| Step { at: ms(at), node: NODE, what }).collect();
        queueing.observe(&Activity { nodes: Tail::new(0, nodes), ..Activity::default() }, steps.len());
        queueing
    }

    const SERVED: ActivityKind = ActivityKind::Served { place: 0, operations: 2 };

    /// Two messages come at 10 and 12; each takes 10 ms; then the disk takes 5.
    fn two() -> Queueing {
        queueing(&[
            (10, ActivityKind::Came),
            (10, ActivityKind::Began),
            (12, ActivityKind::Came),
            (20, SERVED),
            (20, ActivityKind::Began),
            (30, SERVED),
            (30, ActivityKind::Flushing { occupies_worker: true }),
            (35, ActivityKind::Flushed),
        ])
    }

    #[test]
    fn a_line_that_can_be_worked_out_by_hand() {
        let work = two().node(NODE).expect("it worked").between(ms(0), ms(50), ms(50));
        assert_eq!(work.utilisation, Some(0.5));
        assert_eq!((work.queue_mean, work.queue_max), (Some(8.0 / 50.0), 1));
        assert_eq!((work.waited_ms, work.served_ms), (Some(4.0), Some(10.0)));
        assert_eq!(work.response_over_service, Some(1.4));
        assert_eq!(work.operations_per_busy_ms, Some(4.0 / 25.0));
    }

    #[test]
    fn windows_share_the_work_out() {
        let two = two();
        let of = |from, to| two.node(NODE).expect("it worked").between(ms(from), ms(to), ms(50));
        assert_eq!(of(0, 10).utilisation, Some(0.0));
        assert_eq!(of(10, 30).utilisation, Some(1.0));
        assert_eq!(of(33, 43).utilisation, Some(0.2));
        assert_eq!(of(14, 24).queue_mean, Some(0.6));
        assert_eq!((of(0, 12).queue_max, of(12, 13).queue_max, of(13, 15).queue_max), (0, 1, 1));
        // The second message is done in the second window, and all its waiting belongs there.
        assert_eq!((of(0, 25).waited_ms, of(25, 50).waited_ms), (Some(0.0), Some(8.0)));
        assert_eq!(of(31, 50).waited_ms, None);
    }

    #[test]
    fn what_is_under_way_counts_as_work() {
        let begun = queueing(&[(10, ActivityKind::Came), (10, ActivityKind::Began)]);
        let work = begun.node(NODE).expect("it works").between(ms(0), ms(20), ms(20));
        assert_eq!((work.utilisation, work.waited_ms), (Some(0.5), None));
    }

    #[test]
    fn a_pause_puts_the_message_back_and_a_crash_loses_the_line() {
        let paused = queueing(&[
            (0, ActivityKind::Came),
            (0, ActivityKind::Began),
            (4, ActivityKind::Stopped),
            (8, ActivityKind::Began),
            (18, SERVED),
            (20, ActivityKind::Came),
            (20, ActivityKind::Began),
            (21, ActivityKind::Came),
            (24, ActivityKind::Crashed),
        ]);
        let node = paused.node(NODE).expect("it worked");
        assert_eq!(node.between(ms(0), ms(18), ms(30)).utilisation, Some(14.0 / 18.0));
        let one = node.between(ms(18), ms(19), ms(30));
        assert_eq!((one.waited_ms, one.served_ms), (Some(8.0), Some(10.0)));
        let line: Vec<_> =
            node.queue_levels(ms(0), ms(100)).iter().map(|p| (p.at.0 / 1_000_000, p.count)).collect();
        assert_eq!(line, [(0, 0), (4, 1), (8, 0), (21, 1), (24, 0)]);
        assert_eq!(node.between(ms(18), ms(28), ms(30)).utilisation, Some(0.4));
        assert!(queueing(&[]).node(NODE).is_none());
    }

    #[test]
    fn several_workers_share_one_line_and_finish_in_any_order() {
        let work = with_workers(
            2,
            &[
                (0, ActivityKind::Came),
                (0, ActivityKind::Began),
                (0, ActivityKind::Came),
                (0, ActivityKind::Began),
                (1, ActivityKind::Came),
                // The second one is done first, and its worker takes the third.
                (4, ActivityKind::Served { place: 1, operations: 1 }),
                (4, ActivityKind::Began),
                (10, ActivityKind::Served { place: 0, operations: 1 }),
                (12, ActivityKind::Served { place: 0, operations: 1 }),
            ],
        );
        let node = work.node(NODE).expect("it worked");
        let waited = [4, 10, 12].map(|at| node.between(ms(at), ms(at + 1), ms(20)).waited_ms);
        assert_eq!(waited, [0.0, 0.0, 3.0].map(Some));
        let all = node.between(ms(0), ms(20), ms(20));
        // 4, 8 and 10 ms of work by two workers in 20 ms; the third message waited for 3.
        assert_eq!((all.utilisation, all.waited_ms), (Some(22.0 / 40.0), Some(1.0)));
        assert_eq!((all.queue_mean, all.queue_max), (Some(3.0 / 20.0), 1));
        assert_eq!(all.operations_per_busy_ms, Some(3.0 / 11.0));
    }

    #[test]
    fn gathering_is_summed_by_window() {
        let sent = |at, operations, waited| SentBatch {
            at: ms(at),
            client: ClientId(0),
            operations,
            waited: Span::from_ms(waited),
        };
        let mut queueing = Queueing::new([1].into_iter());
        let mut activity = Activity { sent: vec![sent(5, 10, 20)], ..Activity::default() };
        queueing.observe(&activity, 0);
        activity.sent.push(sent(9, 5, 25));
        queueing.observe(&activity, 0);
        let all = queueing.batches(ms(0), ms(100));
        assert_eq!((all.size(), all.waited_ms()), (Some(7.5), Some(3.0)));
        assert_eq!(queueing.batches(ms(6), ms(10)).waited_ms(), Some(5.0));
        assert_eq!(queueing.batches(ms(6), ms(9)).waited_ms(), None);
    }
}
