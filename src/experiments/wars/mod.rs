//! A Monte Carlo simulation of the WARS model of quorums, which needs no cluster (Bailis, Venkataraman,
//! Franklin, Hellerstein and Stoica, *Probabilistically Bounded Staleness for Practical Partial Quorums*,
//! VLDB 2012, section 5.1).
//!
//! A write goes to all N replicas, and completes when W of them have acknowledged it. A read starts a time t
//! later, goes to all N replicas, and uses the first R responses. The model is named after the four messages
//! for each replica: the **w**rite, its **a**cknowledgement, the **r**ead and its re**s**ponse. So one trial
//! consists of 4N delays.
//!
//! The write completes at time w, the W-th smallest of `W[i] + A[i]`. The read uses the R replicas with the
//! smallest `R[i] + S[i]`. It is *current* (not stale) if it reached any of them after the write did:
//! `w + t + R[i] >= W[i]`. The model has no failures, no read repair and no concurrent writes.
//!
//! For each R and W, a trial has a **threshold**: the smallest t at which the read is current. The
//! distribution of the thresholds gives the probability of a current read for every t. The same delays serve
//! for every R and W, so one pass produces everything that the paper tabulates.
//!
//! Trials run in batches, each with its own random stream. The counts of batches can be merged in any order,
//! so the work can be sliced, spread over workers and stopped at any time. [`crate::literature`] compares the
//! model with the paper, and with the real protocol.

mod bins;
mod delay;
mod delay_table;

use netsplit_sim::random::{Purpose, Random, stream};

pub use bins::Bins;
pub use delay::Delay;
use delay_table::{DelayTable, DelayTables};

/// The number of trials in a full batch, which takes a few milliseconds.
pub const BATCH: u32 = 1 << 16;

pub const MOST_REPLICAS: u8 = 5;

#[derive(Clone, Copy, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Model {
    /// N, the number of replicas, from 1 to [`MOST_REPLICAS`].
    pub replicas: u8,
    /// The delay of a write, from its coordinator to a replica.
    pub w: Delay,
    /// The delay of the replica's reply.
    pub a: Delay,
    /// The delay of a read, from its coordinator to a replica.
    pub r: Delay,
    /// The delay of the replica's reply.
    pub s: Delay,
    /// If the replicas are in different data centres, the extra delay of each message to or from a remote
    /// one. Each write and each read has one random local replica, and the others are remote.
    pub apart_ms: Option<f64>,
}

impl Model {
    /// Three replicas, with delays fitted to LinkedIn's store on solid-state disks (table 3 of the paper).
    pub const LNKD_SSD: Self = Self::new(3, Delay::LNKD_SSD, Delay::LNKD_SSD);
    /// Like [`Model::LNKD_SSD`], but on spinning disks, which make writes slower.
    pub const LNKD_DISK: Self = Self::new(3, Delay::LNKD_DISK_WRITE, Delay::LNKD_SSD);
    /// Three replicas, with delays fitted to Yammer's store.
    pub const YMMR: Self = Self::new(3, Delay::YMMR_WRITE, Delay::YMMR);
    /// [`Model::LNKD_DISK`] with each replica in its own data centre, 75 ms from the others.
    pub const WAN: Self = Self { apart_ms: Some(75.0), ..Self::LNKD_DISK };

    /// `write` is the delay of a write to a replica, and `other` is the delay of every other message.
    pub const fn new(replicas: u8, write: Delay, other: Delay) -> Self {
        Self { replicas, w: write, a: other, r: other, s: other, apart_ms: None }
    }

    fn replicas(&self) -> u8 {
        self.replicas.clamp(1, MOST_REPLICAS)
    }
}

/// The histograms that result from a number of trials. Counts for the same model can be merged.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Counts {
    replicas: u8,
    trials: u64,
    /// The thresholds for each R and W, as a matrix with one row for each R.
    thresholds: Vec<Bins>,
    reads: Vec<Bins>,
    writes: Vec<Bins>,
}

impl Counts {
    pub fn new(model: &Model) -> Self {
        let n = usize::from(model.replicas());
        Self {
            replicas: n as u8,
            trials: 0,
            thresholds: vec![Bins::default(); n * n],
            reads: vec![Bins::default(); n],
            writes: vec![Bins::default(); n],
        }
    }

    pub fn trials(&self) -> u64 {
        self.trials
    }

    pub fn merge(&mut self, other: &Self) {
        debug_assert_eq!(self.replicas, other.replicas, "counts of one model");
        self.trials += other.trials;
        let pairs = [
            (&mut self.thresholds, &other.thresholds),
            (&mut self.reads, &other.reads),
            (&mut self.writes, &other.writes),
        ];
        for (mine, theirs) in pairs {
            mine.iter_mut().zip(theirs).for_each(|(mine, theirs)| mine.merge(theirs));
        }
    }

    /// The distribution of the time after a write's acknowledgement at which a read becomes current. It is 0
    /// for an immediately current read.
    pub fn thresholds(&self, r: u8, w: u8) -> &Bins {
        let place = |k: u8| usize::from(k.clamp(1, self.replicas)) - 1;
        &self.thresholds[place(r) * usize::from(self.replicas) + place(w)]
    }

    /// The latencies of reads that wait for `r` replicas, in milliseconds.
    pub fn reads(&self, r: u8) -> &Bins {
        &self.reads[usize::from(r.clamp(1, self.replicas)) - 1]
    }

    /// The latencies of writes that wait for `w` replicas, in milliseconds.
    pub fn writes(&self, w: u8) -> &Bins {
        &self.writes[usize::from(w.clamp(1, self.replicas)) - 1]
    }

    /// The fraction of reads that are current if they start `t_ms` after the write is acknowledged.
    pub fn current(&self, r: u8, w: u8, t_ms: f64) -> f64 {
        self.thresholds(r, w).share_up_to(t_ms)
    }
}

#[derive(Clone, Debug)]
pub struct Sampler {
    model: Model,
    seed: u64,
    tables: DelayTables,
}

impl Sampler {
    /// The same seed gives the same trials.
    pub fn new(model: Model, seed: u64) -> Self {
        Self { model, seed, tables: DelayTables::new([model.w, model.a, model.r, model.s]) }
    }

    /// Runs the first `trials` trials of a batch, at most [`BATCH`], and adds their results to `counts`.
    pub fn batch(&self, batch: u32, trials: u32, counts: &mut Counts) {
        let random = stream(self.seed, Purpose::Trials, (batch >> 16) as u16, batch as u16);
        let trials = trials.min(BATCH);
        match (self.model.replicas(), self.model.apart_ms.is_some()) {
            (1, false) => self.trials::<1, false>(random, trials, counts),
            (2, false) => self.trials::<2, false>(random, trials, counts),
            (3, false) => self.trials::<3, false>(random, trials, counts),
            (4, false) => self.trials::<4, false>(random, trials, counts),
            (_, false) => self.trials::<5, false>(random, trials, counts),
            (1, true) => self.trials::<1, true>(random, trials, counts),
            (2, true) => self.trials::<2, true>(random, trials, counts),
            (3, true) => self.trials::<3, true>(random, trials, counts),
            (4, true) => self.trials::<4, true>(random, trials, counts),
            (_, true) => self.trials::<5, true>(random, trials, counts),
        }
    }

    /// Runs `trials` trials in one call, starting with the first batch.
    pub fn run(&self, trials: u64) -> Counts {
        let mut counts = Counts::new(&self.model);
        for batch in 0..trials.div_ceil(BATCH.into()) {
            let rest = trials - batch * u64::from(BATCH);
            self.batch(batch as u32, rest.min(BATCH.into()) as u32, &mut counts);
        }
        counts
    }

    fn trials<const N: usize, const APART: bool>(
        &self,
        mut random: Random,
        trials: u32,
        counts: &mut Counts,
    ) {
        let [w, a, r, s] = self.tables.all();
        let apart = self.model.apart_ms.unwrap_or_default();
        let Counts { thresholds, reads, writes, .. } = counts;
        for _ in 0..trials {
            let trial = Trial::<N>::draw::<APART>([w, a, r, s], apart, &mut random);
            for i in 0..N {
                writes[i].add(f64::from_bits(trial.written[i]));
                reads[i].add(f64::from_bits(trial.read[i]));
            }
            let mut ahead = f64::INFINITY;
            for (i, key) in trial.read.iter().enumerate() {
                // The read is current if w + t is at least the smallest W - R among the replicas that have
                // responded.
                ahead = ahead.min(trial.ahead[(key & INDEX) as usize]);
                for (j, written) in trial.written.iter().enumerate() {
                    thresholds[i * N + j].add(ahead - f64::from_bits(*written));
                }
            }
        }
        counts.trials += u64::from(trials);
    }
}

/// The probability that a read is at most `k - 1` versions behind, if each write reaches `w` random replicas
/// out of `n` and each read contacts `r`. It is 1 - p^k, where p is the probability that a read misses one
/// write (section 3.1, equations 1 and 2).
pub fn within_versions(n: u32, r: u32, w: u32, k: u32) -> f64 {
    if r + w > n {
        return 1.0;
    }
    // C(n - w, r) / C(n, r), factor by factor.
    let misses: f64 = (0..r).map(|i| f64::from(n - w - i) / f64::from(n - i)).product();
    1.0 - (0..k).map(|_| misses).product::<f64>()
}

/// The sorted delays of one trial. Positive floats have the same order as their bit patterns, so they are
/// stored as integers, which can be sorted without unpredictable branches.
struct Trial<const N: usize> {
    /// The arrival time of the k-th acknowledgement, as a bit pattern.
    written: [u64; N],
    /// The arrival time of the k-th response, as a bit pattern whose lowest bits hold the replica's index.
    read: [u64; N],
    /// For each replica, the write's delay minus the read's delay.
    ahead: [f64; INDEX as usize + 1],
}

/// The bits of a response's time that hold the replica's index. They change the time by a relative error
/// below 2^-49.
const INDEX: u64 = 7;

impl<const N: usize> Trial<N> {
    #[inline]
    fn draw<const APART: bool>([w, a, r, s]: [&DelayTable; 4], apart_ms: f64, random: &mut Random) -> Self {
        let mut trial = Self { written: [0; N], read: [0; N], ahead: [0.0; INDEX as usize + 1] };
        let local = if APART { [random.below(N as u64), random.below(N as u64)] } else { [0; 2] };
        for i in 0..N {
            let (mut w, mut a) = delay_table::sample_two(w, a, random);
            let (mut r, mut s) = delay_table::sample_two(r, s, random);
            if APART {
                let further = local.map(|replica| apart_ms * f64::from(u8::from(replica != i as u64)));
                (w, a) = (w + further[0], a + further[0]);
                (r, s) = (r + further[1], s + further[1]);
            }
            trial.written[i] = (w + a).to_bits();
            trial.read[i] = ((r + s).to_bits() & !INDEX) | i as u64;
            trial.ahead[i] = w - r;
        }
        sort(&mut trial.written);
        sort(&mut trial.read);
        trial
    }
}

/// A sorting network: bubble sort with a fixed sequence of comparisons.
#[inline]
fn sort<const N: usize>(keys: &mut [u64; N]) {
    for end in (1..N).rev() {
        for i in 0..end {
            let (one, other) = (keys[i], keys[i + 1]);
            (keys[i], keys[i + 1]) = (one.min(other), one.max(other));
        }
    }
}

#[cfg(test)]
mod tests;
