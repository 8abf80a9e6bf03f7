//! A node: a line of work in front of its replica, workers, a disk and a clock.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::action::{Lie, Reshape};
use crate::frame::Status;
use crate::ids::{EventId, NodeId};
use crate::observe::stamp::Stamp;
use crate::protocol::Configuration;
use crate::protocol::{Effects, Load, TimerId};
use crate::random::{Purpose, Random, stream};
use crate::setup::{NodeSetup, Setup};
use crate::time::{Span, Time};

#[derive(Clone, Debug)]
pub(crate) enum Work {
    /// By its slot among the flights.
    Message { slot: u32 },
    /// A timer that is due; it waits its turn but takes no time. Until then it can be cancelled.
    Timer { id: TimerId },
    /// New parameters; they too wait until the node has time for them, and take none.
    Configuration { cause: EventId },
    /// Waits like `Configuration`.
    Command { command: u8, target: Option<NodeId>, cause: EventId },
    /// Waits like `Configuration`.
    Reshape { number: u32, change: Rc<Reshape>, cause: EventId },
}

#[derive(Clone)]
pub(crate) struct Node {
    pub(crate) setup: NodeSetup,
    pub(crate) configuration: Rc<Configuration>,
    /// Whether it has not crashed. It may be paused.
    pub(crate) runs: bool,
    pub(crate) paused: bool,
    pub(crate) clock: Clock,
    /// The same clock without its steps.
    pub(crate) monotonic_clock: Clock,
    /// How many times slower it works, its disk included.
    pub(crate) slow: u32,
    /// Added to every flush. `None` until the disk is first slowed.
    pub(crate) disk_delay: Option<Span>,
    pub(crate) lie: Option<Lie>,
    /// Changes whenever work in progress becomes void: its event then no longer matches.
    pub(crate) incarnation: u32,
    /// The messages that it works on, in the order in which it took them up, and behind them what waits.
    pub(crate) line: VecDeque<Work>,
    /// How many messages it works on.
    pub(crate) at_work: usize,
    /// The slots of those that took long enough, but can't be handled before the disk is done.
    pub(crate) finished: VecDeque<u32>,
    /// With group commit, such work leaves the line and waits here, so that it doesn't occupy a worker.
    pub(crate) ready: VecDeque<Work>,
    /// The causes and effects of handlers, in order, kept until the disk is done.
    pub(crate) held: Vec<(EventId, Effects)>,
    pub(crate) is_flushing: bool,
    /// How long its workers were busy, on average.
    pub(crate) worked: Span,
    pub(crate) random: Random,
    /// Changes with its replica.
    pub(crate) stamp: Stamp,
    /// Decides which messages take longer than usual.
    hiccups: Random,
}

impl Node {
    pub(crate) fn new(setup: &Setup, id: NodeId, configuration: &Rc<Configuration>) -> Self {
        let clock = Clock {
            since: Time::ZERO,
            ahead_ns: setup.nodes[id.index()].clock_skew_ns,
            drift_ppm: setup.nodes[id.index()].clock_drift_ppm,
        };
        Self {
            setup: setup.nodes[id.index()].clone(),
            configuration: Rc::clone(configuration),
            runs: false,
            paused: false,
            clock,
            monotonic_clock: clock,
            slow: 1,
            disk_delay: None,
            lie: None,
            incarnation: 0,
            line: VecDeque::new(),
            at_work: 0,
            finished: VecDeque::new(),
            ready: VecDeque::new(),
            held: Vec::new(),
            is_flushing: false,
            worked: Span::ZERO,
            random: stream(setup.seed, Purpose::Node, id.0, 0),
            stamp: Stamp::default(),
            hiccups: stream(setup.seed, Purpose::Hiccups, id.0, 0),
        }
    }

    pub(crate) fn status(&self) -> Status {
        match (self.runs, self.paused) {
            (false, _) => Status::Down,
            (true, true) => Status::Paused,
            (true, false) => Status::Up,
        }
    }

    /// Whether every worker has a message, or waits for the disk.
    pub(crate) fn is_busy(&self) -> bool {
        self.at_work + usize::from(self.waits_for_disk()) >= usize::from(self.setup.workers)
    }

    /// Whether a worker waits for the disk.
    pub(crate) fn waits_for_disk(&self) -> bool {
        self.is_flushing && !self.setup.group_commit
    }

    /// Everything that it has received and not handled yet.
    pub(crate) fn pending(&self) -> impl Iterator<Item = &Work> {
        self.ready.iter().chain(&self.line)
    }

    /// One of its workers is busy for this long.
    pub(crate) fn works(&mut self, span: Span) {
        self.worked = self.worked + Span(span.0 / u64::from(self.setup.workers));
    }

    /// What it was working on becomes void.
    pub(crate) fn interrupt(&mut self) {
        self.incarnation += 1;
        self.at_work = 0;
        self.finished.clear();
    }

    /// Whether anything here can take time. Once true, it stays true, so that the record of its work has no gaps.
    pub(crate) fn takes_time(&self) -> bool {
        self.setup.takes_time() || self.disk_delay.is_some()
    }

    pub(crate) fn has_service_time(&self) -> bool {
        self.setup.service > Span::ZERO || self.setup.service_per_operation > Span::ZERO
    }

    /// How long a message with this load takes, and whether that is unusual.
    pub(crate) fn service(&mut self, load: Load) -> (Span, bool) {
        let work = match load {
            Load::Light => Span(self.setup.service.0 / 10),
            Load::Operations(count) => {
                self.setup.service + self.setup.service_per_operation * u64::from(count)
            }
        };
        let mut usual = work * u64::from(self.slow);
        if self.setup.service_varies && usual > Span::ZERO {
            usual = Span::from_ms_f64(self.hiccups.exponential(usual.as_ms()));
        }
        // What takes no time takes no longer either, and draws nothing.
        // A light message stays short even with a hiccup, so it would be reported as slow without being so.
        let hiccup =
            usual > Span::ZERO && load != Load::Light && self.hiccups.chance(self.setup.hiccup_share);
        (usual * u64::from(if hiccup { self.setup.hiccup_times } else { 1 }), hiccup)
    }

    /// The current duration of a sync.
    pub(crate) fn fsync(&self) -> Span {
        self.setup.fsync * u64::from(self.slow) + self.disk_delay.unwrap_or_default()
    }
}

/// A clock: how far it was ahead at an instant, and how fast it has run since.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Clock {
    pub(crate) since: Time,
    pub(crate) ahead_ns: i64,
    pub(crate) drift_ppm: i32,
}

const MILLION: i128 = 1_000_000;

impl Clock {
    /// How far it is ahead at a true time.
    pub(crate) fn ahead(self, now: Time) -> i64 {
        if self.drift_ppm == 0 {
            return self.ahead_ns;
        }
        let drifted = i128::from(now.since(self.since).0) * i128::from(self.drift_ppm) / MILLION;
        self.ahead_ns.saturating_add(i64::try_from(drifted).unwrap_or(i64::MAX))
    }

    /// The clock's reading at a true time, never below zero.
    pub(crate) fn shows(self, now: Time) -> Time {
        Time(now.0.saturating_add_signed(self.ahead(now)))
    }

    /// The true duration of a span by this clock.
    pub(crate) fn really(self, span: Span) -> Span {
        if self.drift_ppm == 0 {
            return span;
        }
        let nanoseconds = i128::from(span.0) * MILLION / (MILLION + i128::from(self.drift_ppm)).max(1);
        Span(u64::try_from(nanoseconds).unwrap_or(u64::MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fast_clock_gains_and_its_timers_go_off_early() {
        let fast = Clock { since: Time::ZERO, ahead_ns: 5_000, drift_ppm: 100_000 };
        assert_eq!(fast.shows(Time(1_000_000)), Time(1_105_000));
        assert_eq!(fast.really(Span(1_100_000)), Span(1_000_000));
        let behind = Clock { since: Time::ZERO, ahead_ns: -5_000, drift_ppm: -500_000 };
        assert_eq!(behind.shows(Time(1_000)), Time(0));
        assert_eq!(behind.shows(Time(20_000)), Time(5_000));
        assert_eq!(behind.really(Span(50)), Span(100));
    }
}
