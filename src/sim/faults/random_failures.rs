//! Nodes that fail and are repaired at random, either independently or a whole region at a time. This is the
//! textbook model of availability.
//!
//! A node alternates between being up and being down. Both periods are exponentially distributed, with the
//! means MTBF and MTTR. Its steady-state availability is MTBF / (MTBF + MTTR), so MTBF here is the mean time
//! from the end of a repair to the next failure. If n nodes fail independently, the probability that at least
//! k are up is the upper tail of a binomial distribution.
//!
//! The nodes of a region share their power supply and their building. A region fails and is repaired in the
//! same way as a node. When it fails, all its nodes crash. When it is repaired, they restart, except for
//! those that are still down on their own. So a node's availability is its own multiplied by its region's.
//!
//! A plan starts with every node up, so a short plan has a higher availability than the steady state.
//! [`Reliability::expected_up`] takes that into account.

use crate::action::Action;
use crate::collections::sorting::InOrder;
use crate::ids::NodeId;
use crate::random::{Purpose, stream};
use crate::setup::NodeSetup;
use crate::time::{Span, Time};

/// A plan of random crashes and restarts. Everything is repaired at `until`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RandomFailures {
    /// The independent failures of each node.
    pub machines: Reliability,
    /// The failures of each region as a whole.
    pub regions: Reliability,
    /// The plan applies to this many nodes, starting with the first, or to all nodes if it is `None`.
    pub nodes: Option<u16>,
    /// The seed of the failures, which is separate from the run's seed.
    pub seed: u64,
    /// All nodes are up before this time, and after `until`.
    pub from: Time,
    pub until: Time,
}

/// How often something fails, and how long its repair takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reliability {
    /// The mean time between failures, or zero if it never fails.
    pub mtbf: Span,
    /// The mean time to repair.
    pub mttr: Span,
}

/// The maximum number of failures of one node or region. Callers must refuse longer plans, which would
/// overstate the availability.
const MOST_FAILURES: usize = 10_000;

impl RandomFailures {
    /// The plan's actions, sorted by time.
    pub fn actions(&self, nodes: &[NodeSetup]) -> Vec<(Time, Action)> {
        let mut actions = Vec::new();
        for (id, node) in (0..self.nodes.unwrap_or(u16::MAX)).map(NodeId).zip(nodes) {
            let mut outages = self.outages(self.machines, id.0, 2);
            outages.extend(self.outages(self.regions, node.region, 3));
            outages.put_in_order();
            let mut outages = outages.into_iter().peekable();
            while let Some((from, mut until)) = outages.next() {
                while let Some((_, later)) = outages.next_if(|(next, _)| *next < until) {
                    until = until.max(later);
                }
                actions.extend([(from, Action::Crash(id)), (until, Action::Restart(id))]);
            }
        }
        actions.put_in_order_by_key(|(at, _)| *at);
        actions
    }

    /// The periods in which a node or a region is down. Each has its own random stream, so adding one doesn't
    /// change the others.
    fn outages(&self, of: Reliability, number: u16, kind: u16) -> Vec<(Time, Time)> {
        let mut outages = Vec::new();
        let mut random = stream(self.seed, Purpose::Faults, number, kind);
        let mut at = self.from;
        while of.mtbf > Span::ZERO && outages.len() < MOST_FAILURES {
            at += Span::from_ms_f64(random.exponential(of.mtbf.as_ms()));
            if at >= self.until {
                break;
            }
            let fails = at;
            at += Span::from_ms_f64(random.exponential(of.mttr.as_ms()));
            outages.push((fails, at.min(self.until)));
        }
        outages
    }

    /// A node's steady-state availability, including the failures of its region.
    pub fn availability(&self) -> f64 {
        self.machines.availability() * self.regions.availability()
    }
}

impl Reliability {
    /// The steady-state availability: MTBF / (MTBF + MTTR).
    pub fn availability(&self) -> f64 {
        if self.mtbf == Span::ZERO {
            return 1.0;
        }
        self.mtbf.as_ms() / (self.mtbf.as_ms() + self.mttr.as_ms())
    }

    /// The expected availability over a period that starts in the working state. The probability of being up
    /// approaches the steady state exponentially, at the rate 1 / MTBF + 1 / MTTR.
    pub fn expected_up(&self, length: Span) -> f64 {
        let steady = self.availability();
        let length = length.as_ms();
        let rate = 1.0 / self.mtbf.as_ms() + 1.0 / self.mttr.as_ms();
        if length <= 0.0 || !rate.is_finite() {
            return 1.0;
        }
        steady - (1.0 - steady) * libm::expm1(-rate * length) / (rate * length)
    }
}

/// The probability that at least `k` of `n` independent parts work: the sum over i = k..n of C(n, i) p^i (1 -
/// p)^(n - i).
pub fn at_least(k: u32, n: u32, p: f64) -> f64 {
    let term = |i: u32| {
        let ways = (1..=i).fold(1.0, |ways, j| ways * f64::from(n - i + j) / f64::from(j));
        ways * libm::pow(p, f64::from(i)) * libm::pow(1.0 - p, f64::from(n - i))
    };
    (k..=n).map(term).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A node in each of these regions.
    fn nodes(regions: &[u16]) -> Vec<NodeSetup> {
        regions.iter().map(|&region| NodeSetup { region, ..NodeSetup::default() }).collect()
    }

    /// The fraction of the time in which at least `k` of the nodes in these regions were up.
    fn up_share(plan: &RandomFailures, regions: &[u16], k: usize) -> f64 {
        let mut down = vec![false; regions.len()];
        let (mut since, mut up) = (plan.from, 0);
        let mut count = |down: &[bool], from: Time, to: Time| {
            if down.iter().filter(|down| !**down).count() >= k {
                up += to.since(from).0;
            }
        };
        for (at, action) in plan.actions(&nodes(regions)) {
            count(&down, since, at);
            since = at;
            match action {
                Action::Crash(node) => {
                    assert!(!down[node.index()], "it was down already");
                    down[node.index()] = true;
                }
                Action::Restart(node) => {
                    assert!(down[node.index()], "it was up already");
                    down[node.index()] = false;
                }
                other => panic!("{other:?}"),
            }
        }
        assert!(down.iter().all(|down| !down), "what is down at the end is repaired");
        count(&down, since, plan.until);
        up as f64 / plan.until.since(plan.from).0 as f64
    }

    /// The mean over many seeds, and three standard errors of it.
    fn mean(plan: RandomFailures, regions: &[u16], k: usize) -> (f64, f64) {
        let shares: Vec<f64> =
            (0..400).map(|seed| up_share(&RandomFailures { seed, ..plan }, regions, k)).collect();
        let mean = shares.iter().sum::<f64>() / shares.len() as f64;
        let variance = shares.iter().map(|share| (share - mean) * (share - mean)).sum::<f64>() / 399.0;
        (mean, 3.0 * libm::sqrt(variance / 400.0))
    }

    const PLAN: RandomFailures = RandomFailures {
        machines: Reliability { mtbf: Span::from_ms(9_000), mttr: Span::from_ms(1_000) },
        regions: Reliability { mtbf: Span::ZERO, mttr: Span::ZERO },
        nodes: None,
        seed: 0,
        from: Time(5_000_000_000),
        until: Time(1_005_000_000_000),
    };

    #[test]
    fn measured_availability_matches_the_formula() {
        assert!((PLAN.availability() - 0.9).abs() < 1e-12);
        let (measured, error) = mean(PLAN, &[0], 1);
        assert!(error < 0.003, "{error}");
        let expected = |plan: RandomFailures| plan.machines.expected_up(plan.until.since(plan.from));
        assert!((measured - expected(PLAN)).abs() < error, "{measured} +- {error}");
        // A short plan has a higher availability, because every node is up at the start.
        let short = RandomFailures { until: Time(7_000_000_000), ..PLAN };
        let (measured, error) = mean(short, &[0], 1);
        assert!((measured - expected(short)).abs() < error, "{measured} +- {error}");
        assert!(expected(short) > 0.92, "{}", expected(short));
    }

    #[test]
    fn k_of_n_are_up_as_the_binomial_says() {
        for (k, n) in [(2, 2), (2, 3), (3, 5), (1, 3), (3, 3)] {
            let (measured, error) = mean(PLAN, &vec![0; n], k);
            let formula = at_least(k as u32, n as u32, 0.9);
            // Starting with every node up raises the result by less than 0.1% over 1,000 seconds.
            assert!(
                (measured - formula).abs() < error + 0.000_5,
                "{k} of {n}: {measured} +- {error}, {formula}"
            );
            assert!(error < 0.005, "{k} of {n}: {error}");
        }
    }

    #[test]
    fn the_formula_gives_the_published_figures() {
        let published = [
            (2, 3, 0.9, 0.972),
            (3, 5, 0.9, 0.991_44),
            (4, 7, 0.9, 0.997_272),
            (1, 3, 0.9, 0.999),
            (3, 3, 0.9, 0.729),
            (2, 3, 0.99, 0.999_702),
            (2, 2, 0.99, 0.980_1),
        ];
        for (k, n, p, expected) in published {
            assert!((at_least(k, n, p) - expected).abs() < 1e-9, "{k} of {n} at {p}");
        }
        assert!((at_least(3, 5, 0.99) - 0.999_990_149).abs() < 5e-10);
        assert!(at_least(2, 3, 0.4) < 0.4, "below one half a majority makes things worse");
    }

    /// One of three replicas is enough. In one region, they are only as available as that region. In three
    /// regions, they hardly ever fail together.
    #[test]
    fn replicas_in_one_region_fail_together() {
        let plan =
            RandomFailures { regions: Reliability { mtbf: Span::from_s(19), mttr: Span::from_s(1) }, ..PLAN };
        assert!((plan.availability() - 0.9 * 0.95).abs() < 1e-12);
        let together = 0.95 * at_least(1, 3, 0.9);
        let apart = at_least(1, 3, 0.9 * 0.95);
        let mut unavailable = Vec::new();
        for (regions, formula) in [([0, 0, 0], together), ([0, 1, 2], apart)] {
            let (measured, error) = mean(plan, &regions, 1);
            assert!(
                (measured - formula).abs() < error + 0.000_5,
                "{regions:?}: {measured} +- {error}, {formula}"
            );
            unavailable.push(1.0 - measured);
        }
        assert!(unavailable[0] > 10.0 * unavailable[1], "{unavailable:?}");
    }

    #[test]
    fn all_nodes_of_a_region_fail_at_the_same_time() {
        let regions = Reliability { mtbf: Span::from_s(10), mttr: Span::from_s(1) };
        let only_regions = RandomFailures { machines: Reliability::default(), regions, ..PLAN };
        let actions = only_regions.actions(&nodes(&[7, 7, 8, 7]));
        let of = |node: u16| -> Vec<Time> {
            let is_its = |action: &Action| matches!(action, Action::Crash(NodeId(n)) | Action::Restart(NodeId(n)) if *n == node);
            actions.iter().filter(|(_, action)| is_its(action)).map(|(at, _)| *at).collect()
        };
        assert!(of(0).len() > 50);
        assert!(of(0) == of(1) && of(0) == of(3) && of(0) != of(2));
    }

    #[test]
    fn adding_a_node_does_not_change_the_failures_of_others() {
        let of = |count: usize, node: u16| {
            let mut actions = PLAN.actions(&nodes(&vec![0; count]));
            actions
                .retain(|(_, action)| matches!(action, Action::Crash(n) | Action::Restart(n) if n.0 == node));
            actions
        };
        assert_eq!(of(2, 1), of(5, 1));
        assert_ne!(of(2, 1).len(), 0);
        let first = RandomFailures { nodes: Some(2), ..PLAN };
        assert_eq!(first.actions(&nodes(&[0; 5])), PLAN.actions(&nodes(&[0; 2])));
    }
}
