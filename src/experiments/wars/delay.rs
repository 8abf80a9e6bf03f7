//! Distributions of message delays, including those that the paper fitted to real stores.

use netsplit_sim::random::Jitter;

#[derive(Clone, Copy, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub enum Delay {
    Constant {
        ms: f64,
    },
    /// A minimum delay plus an exponentially distributed time.
    Exponential {
        least_ms: f64,
        /// The mean of the exponential part.
        mean_ms: f64,
    },
    /// A mixture of a Pareto body and an exponential tail, which the paper fitted to measurements (table 3).
    ParetoExponential {
        /// The weight of the Pareto part, from 0 to 1.
        share: f64,
        minimum_ms: f64,
        /// The tail index of the Pareto part, alpha.
        shape: f64,
        /// The mean of the exponential part; the paper prints its inverse, lambda.
        mean_ms: f64,
    },
}

impl Delay {
    /// The delay of every message in LinkedIn's store on solid-state disks.
    pub const LNKD_SSD: Self =
        Self::ParetoExponential { share: 0.9122, minimum_ms: 0.235, shape: 10.0, mean_ms: 1.0 / 1.66 };
    /// The delay of a write in LinkedIn's store on spinning disks.
    pub const LNKD_DISK_WRITE: Self =
        Self::ParetoExponential { share: 0.38, minimum_ms: 1.05, shape: 1.51, mean_ms: 1.0 / 0.183 };
    /// The delay of a write in Yammer's store. The paper gives the shape as 3.35, but the simulator that
    /// produced its tables used 3.5. Only 3.5 reproduces the paper's result that 89.3% of immediate reads are
    /// current.
    pub const YMMR_WRITE: Self =
        Self::ParetoExponential { share: 0.939, minimum_ms: 3.0, shape: 3.5, mean_ms: 1.0 / 0.0028 };
    pub const YMMR_WRITE_AS_PRINTED: Self =
        Self::ParetoExponential { share: 0.939, minimum_ms: 3.0, shape: 3.35, mean_ms: 1.0 / 0.0028 };
    /// The delay of every other message in Yammer's store.
    pub const YMMR: Self =
        Self::ParetoExponential { share: 0.982, minimum_ms: 1.5, shape: 3.8, mean_ms: 1.0 / 0.0217 };

    /// An exponential delay with the rate lambda, per millisecond.
    pub fn rate(per_ms: f64) -> Self {
        Self::Exponential { least_ms: 0.0, mean_ms: 1.0 / per_ms }
    }

    pub fn jitter(&self) -> Jitter {
        match *self {
            Self::Constant { ms } => Jitter::Constant { ms },
            // The link adds the minimum as its base delay: see `least_ms`.
            Self::Exponential { mean_ms, .. } => Jitter::Exponential { mean_ms },
            Self::ParetoExponential { share, minimum_ms, shape, mean_ms } => {
                Jitter::ParetoExponential { share, minimum_ms, shape, mean_ms }
            }
        }
    }

    /// The constant part of the delay that [`Self::jitter`] leaves out. A link adds it as its base delay.
    pub fn least_ms(&self) -> f64 {
        match *self {
            Self::Exponential { least_ms, .. } => least_ms,
            Self::Constant { .. } | Self::ParetoExponential { .. } => 0.0,
        }
    }

    /// The weight of the first part of a mixture, or 1 if this isn't a mixture.
    pub(super) fn first_share(&self) -> f64 {
        match *self {
            Self::Constant { .. } | Self::Exponential { .. } => 1.0,
            Self::ParetoExponential { share, .. } => share.clamp(0.0, 1.0),
        }
    }

    /// Maps a uniform number from 0 to 1 to a delay. The number selects a part of the mixture by weight, and
    /// then a quantile within that part. This samples the mixture correctly, although it isn't the mixture's
    /// quantile function.
    pub(super) fn at(&self, u: f64) -> f64 {
        let share = self.first_share();
        let (body, from, to) =
            if u < share || share == 1.0 { (true, 0.0, share) } else { (false, share, 1.0) };
        self.part(body, (to - u) / (to - from))
    }

    /// The delay that one part of the mixture exceeds with probability `beyond`.
    fn part(&self, body: bool, beyond: f64) -> f64 {
        match *self {
            Self::Constant { ms } => ms,
            Self::Exponential { least_ms, mean_ms } => least_ms - mean_ms * libm::log(beyond),
            Self::ParetoExponential { minimum_ms, shape, .. } if body => {
                minimum_ms * libm::exp(-libm::log(beyond) / shape)
            }
            Self::ParetoExponential { mean_ms, .. } => -mean_ms * libm::log(beyond),
        }
    }

    /// The cumulative distribution function: the fraction of delays that are at most `ms`.
    pub fn up_to(&self, ms: f64) -> f64 {
        let exponential = |mean_ms: f64, ms: f64| -libm::expm1(-ms.max(0.0) / mean_ms);
        match *self {
            Self::Constant { ms: constant } => f64::from(u8::from(ms >= constant)),
            Self::Exponential { least_ms, mean_ms } => exponential(mean_ms, ms - least_ms),
            Self::ParetoExponential { share, minimum_ms, shape, mean_ms } => {
                let body = if ms <= minimum_ms { 0.0 } else { 1.0 - libm::pow(minimum_ms / ms, shape) };
                share * body + (1.0 - share) * exponential(mean_ms, ms)
            }
        }
    }
}
