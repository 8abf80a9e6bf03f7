//! Decides whether two designs really differ in a metric, or whether another seed could reverse the result.
//!
//! Every view that calls one design better than another asks here.

/// A smaller relative change is noise.
const NOISE: f64 = 0.1;
/// With full queues, another seed alone changes a time by a fifth.
const NOISE_UNDER_OVERLOAD: f64 = 0.25;
/// The network's jitter can explain a smaller change.
const NOISE_MS: f64 = 0.3;

/// The kind of a metric, which decides how much it varies by chance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    Milliseconds,
    MillisecondsUnderOverload,
    /// A count of rare events under a random workload, such as stale reads.
    Events,
    /// Anything else, such as a rate.
    Amount,
}

impl Quantity {
    pub fn differs(self, [old, new]: [f64; 2]) -> bool {
        let noise = match self {
            Self::Milliseconds => (NOISE * old).max(NOISE_MS),
            Self::MillisecondsUnderOverload => (NOISE_UNDER_OVERLOAD * old).max(NOISE_MS),
            // Two standard deviations of the difference of two Poisson variables.
            Self::Events => 2.0 * libm::sqrt(old + new),
            Self::Amount => NOISE * old.abs(),
        };
        (new - old).abs() > noise
    }
}

#[cfg(test)]
mod tests {
    use super::Quantity::*;

    #[test]
    fn each_quantity_has_its_own_noise() {
        for (quantity, old, [same, other]) in [
            (Milliseconds, 100.0, [109.0, 111.0]),
            (Milliseconds, 1.0, [1.2, 1.4]),
            (MillisecondsUnderOverload, 100.0, [76.0, 74.0]),
            (Events, 0.0, [4.0, 5.0]),
            (Events, 100.0, [125.0, 135.0]),
            (Amount, 0.0, [0.0, 0.01]),
            (Amount, 1.0, [1.09, 1.2]),
        ] {
            assert!(!quantity.differs([old, same]) && quantity.differs([old, other]), "{quantity:?} {old}");
        }
    }
}
