//! The requests per second that clients offer, and those that the cluster serves.

use netsplit_sim::time::{Span, Time};

use super::{DEADLINE, Request, Window};

/// A smaller relative change is not worth reporting, however exactly it is measured.
const NOTICEABLE: f64 = 0.04;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Throughput {
    /// Requests that were sent, per second.
    pub offered: f64,
    /// Requests that succeeded, per second, whenever they were sent.
    pub served: f64,
    /// Whether a request that was sent in this time has failed or is overdue.
    pub has_failures: bool,
    seconds: f64,
}

impl Throughput {
    /// `now` decides which requests are overdue.
    pub fn of(requests: &[Request], window: Window, now: Time) -> Self {
        Self::series(requests, window.from, window.to.since(window.from), 1, now)[0]
    }

    /// For `count` consecutive periods.
    pub fn series(requests: &[Request], from: Time, period: Span, count: usize, now: Time) -> Vec<Self> {
        let seconds = period.0.max(1) as f64 / 1e9;
        let mut series = vec![Self { seconds, ..Self::default() }; count];
        let index = |at: Time| {
            let index = at.0.checked_sub(from.0)?.checked_div(period.0)?;
            (index < count as u64).then_some(index as usize)
        };
        for request in requests {
            if let Some(sent) = index(request.called) {
                series[sent].offered += 1.0 / seconds;
                series[sent].has_failures |= request.ended.is_some() && !request.succeeded
                    || request.ended.unwrap_or(now).since(request.called) > DEADLINE;
            }
            if let Some(ended) = request.ended.filter(|_| request.succeeded).and_then(index) {
                series[ended].served += 1.0 / seconds;
            }
        }
        series
    }

    /// The requests per second that the cluster falls short by. Without failures or overload it is zero, because the
    /// difference then consists of requests that are still in flight.
    pub fn shortfall(&self, is_overloaded: bool) -> f64 {
        if self.has_failures || is_overloaded { (self.offered - self.served).max(0.0) } else { 0.0 }
    }

    /// Whether it serves noticeably less than is offered. Without failures, the requests in flight may explain a small gap.
    pub fn falls_short(&self) -> bool {
        let noise = if self.has_failures { 0.0 } else { 2.0 * libm::sqrt(self.offered / self.seconds) };
        self.offered - self.served > noise.max(NOTICEABLE * self.offered)
    }

    /// Whether it serves a different rate, by more than two standard errors of a Poisson process.
    pub fn differs_from(&self, before: &Self) -> bool {
        let noise = 2.0 * libm::sqrt(self.served / self.seconds + before.served / before.seconds);
        (self.served - before.served).abs() > noise.max(NOTICEABLE * before.served)
    }
}

/// Counts how many of the requests that were offered in a window were served in time.
#[derive(Clone, Copy, Debug, Default)]
pub struct Timeliness {
    pub offered: u32,
    /// The offered requests that have failed or are overdue.
    failed: u32,
    /// The requests that succeeded in time during the window, whenever they were sent.
    timely: u32,
}

impl Timeliness {
    /// It uses only what was known at `now`. Like [`Throughput::of`], it leaves out the window's end.
    pub fn add(&mut self, request: &Request, window: Window, now: Time) {
        let (period, ended) = (window.from..window.to, request.ended.filter(|ended| *ended <= now));
        let has_failed =
            ended.is_some() && !request.succeeded || ended.unwrap_or(now).since(request.called) > DEADLINE;
        if period.contains(&request.called) {
            self.offered += 1;
            self.failed += u32::from(has_failed);
        }
        self.timely += u32::from(!has_failed && ended.is_some_and(|ended| period.contains(&ended)));
    }

    /// Without failures or refusals, the requests in flight count as served.
    pub fn served(&self, is_refusing: bool) -> u32 {
        if self.failed > 0 || is_refusing {
            self.timely.min(self.offered - self.failed)
        } else {
            self.offered
        }
    }
}
