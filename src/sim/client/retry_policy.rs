//! The mechanisms that keep a client's retries from making an overload worse: backoff with jitter (Brooker,
//! Exponential Backoff And Jitter, 2015), a retry budget (Beyer et al., Site Reliability Engineering,
//! chapter 21) and a circuit breaker (Nygard, Release It!, 2007).

use crate::ids::ClientId;
use crate::random::{Purpose, Random, stream};
use crate::setup::ClientSetup;
use crate::time::{Span, Time};

/// The initial retry budget, which is also the maximum.
const MAX_BUDGET: f64 = 10.0;
/// The backoff doubles at most this many times.
const DOUBLINGS: u8 = 6;

#[derive(Clone, Debug)]
pub(crate) struct RetryPolicy {
    budget: f64,
    /// The number of consecutive timeouts.
    timeouts: u16,
    /// While the circuit breaker is open, this is the time at which it lets the next operation through.
    open_until: Option<Time>,
    random: Random,
}

impl RetryPolicy {
    pub(crate) fn new(seed: u64, id: ClientId) -> Self {
        Self {
            budget: MAX_BUDGET,
            timeouts: 0,
            open_until: None,
            random: stream(seed, Purpose::Backoff, id.0, 0),
        }
    }

    pub(crate) fn is_open(&self) -> bool {
        self.open_until.is_some()
    }

    /// Whether a new operation may be sent. An open breaker lets one through after each cooldown. Every
    /// admitted operation adds to the retry budget.
    pub(crate) fn admits(&mut self, setup: &ClientSetup, now: Time) -> bool {
        match &mut self.open_until {
            Some(until) if now < *until => return false,
            Some(until) => *until = now + setup.breaker_rest,
            None => {}
        }
        self.budget = MAX_BUDGET.min(self.budget + setup.retry_budget);
        true
    }

    pub(crate) fn succeeded(&mut self) {
        (self.timeouts, self.open_until) = (0, None);
    }

    pub(crate) fn timed_out(&mut self, setup: &ClientSetup, now: Time) {
        self.timeouts = self.timeouts.saturating_add(1);
        if setup.breaker > 0 && self.timeouts >= setup.breaker {
            self.open_until.get_or_insert(now + setup.breaker_rest);
        }
    }

    /// Whether the breaker and the budget allow a retry or a hedged request. If they do, it is deducted from
    /// the budget.
    pub(crate) fn try_spend_retry(&mut self, setup: &ClientSetup) -> bool {
        if self.is_open() || (setup.retry_budget > 0.0 && self.budget < 1.0) {
            return false;
        }
        self.budget -= f64::from(setup.retry_budget > 0.0);
        true
    }

    /// The delay before the next attempt, after this many retries.
    pub(crate) fn backoff(&mut self, setup: &ClientSetup, retries: u8) -> Span {
        let longest = setup.backoff * (1 << retries.min(DOUBLINGS));
        Span::from_ms_f64(longest.as_ms() * (1.0 - setup.backoff_jitter * self.random.unit()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(ms: u64) -> Time {
        Time::ZERO + Span::from_ms(ms)
    }

    #[test]
    fn the_backoff_doubles_up_to_a_bound_and_jitter_only_shortens_it() {
        let mut policy = RetryPolicy::new(1, ClientId(0));
        let mut setup = ClientSetup { backoff: Span::from_ms(10), ..ClientSetup::default() };
        assert_eq!(
            [0, 1, 2, 6, 99].map(|retries| policy.backoff(&setup, retries).as_ms()),
            [10.0, 20.0, 40.0, 640.0, 640.0]
        );
        setup.backoff_jitter = 0.5;
        let waits: Vec<f64> = (0..200).map(|_| policy.backoff(&setup, 0).as_ms()).collect();
        assert!(
            waits.iter().all(|ms| (5.0..=10.0).contains(ms)) && waits.iter().any(|ms| *ms < 5.5),
            "{waits:?}"
        );
    }

    #[test]
    fn a_budget_allows_its_initial_retries_and_then_a_fraction_of_operations() {
        let mut policy = RetryPolicy::new(1, ClientId(0));
        let setup = ClientSetup { retry_budget: 0.25, ..ClientSetup::default() };
        let retried = (0..=400).filter(|_| policy.admits(&setup, at(0)) && policy.try_spend_retry(&setup));
        assert_eq!(retried.count(), 10 + 100);
    }

    #[test]
    fn a_breaker_opens_probes_after_each_cooldown_and_closes_on_success() {
        let mut policy = RetryPolicy::new(1, ClientId(0));
        let setup = ClientSetup { breaker: 2, breaker_rest: Span::from_ms(100), ..ClientSetup::default() };
        policy.timed_out(&setup, at(0));
        assert!(policy.admits(&setup, at(1)));
        policy.timed_out(&setup, at(10));
        assert!(!policy.try_spend_retry(&setup));
        assert_eq!([109, 110, 111, 210].map(|ms| policy.admits(&setup, at(ms))), [false, true, false, true]);
        policy.succeeded();
        assert!(policy.admits(&setup, at(211)) && policy.try_spend_retry(&setup));
    }
}
