//! Compares the results of the PBS paper (Bailis et al., VLDB 2012, sections 5.6 to 5.8 and table 4) with the
//! model and with the protocol.

use netsplit_sim::random::{Purpose, Random, stream};

use super::{Effort, Figure, pbs_protocol};
use crate::texts;
use crate::wars::{Bins, Counts, Delay, Model, Sampler};

const SEED: u64 = 2012;
/// The paper's tables show this quantile.
const HIGH: f64 = 0.999;

/// A number from the paper, and its rounding error, which is half a unit of its last digit.
type Printed = (f64, f64);

struct Row {
    store: &'static str,
    model: Model,
    r: u8,
    w: u8,
    /// Pairs of a time after the acknowledgement, in milliseconds, and the fraction of current reads at that
    /// time.
    current: &'static [(f64, Printed)],
    /// The 99.9th percentile of the latency.
    read_ms: Printed,
    write_ms: Printed,
}

#[rustfmt::skip]
const ROWS: &[Row] = &[
    Row { store: "LNKD-SSD", model: Model::LNKD_SSD, r: 1, w: 1, current: &[(0.0, (0.974, 0.0005))], read_ms: (0.66, 0.005), write_ms: (0.66, 0.005) },
    Row { store: "LNKD-DISK", model: Model::LNKD_DISK, r: 1, w: 1, current: &[(0.0, (0.439, 0.0005)), (10.0, (0.925, 0.0005))], read_ms: (0.66, 0.005), write_ms: (10.99, 0.005) },
    Row { store: "LNKD-DISK", model: Model::LNKD_DISK, r: 1, w: 2, current: &[], read_ms: (0.65, 0.005), write_ms: (20.97, 0.005) },
    Row { store: "LNKD-DISK", model: Model::LNKD_DISK, r: 2, w: 1, current: &[], read_ms: (1.63, 0.005), write_ms: (10.9, 0.05) },
    Row { store: "YMMR", model: Model::YMMR, r: 1, w: 1, current: &[(0.0, (0.893, 0.0005))], read_ms: (5.58, 0.005), write_ms: (10.83, 0.005) },
    Row { store: "YMMR", model: Model::YMMR, r: 2, w: 1, current: &[], read_ms: (32.6, 0.05), write_ms: (10.73, 0.005) },
    Row { store: "WAN", model: Model::WAN, r: 1, w: 1, current: &[(0.0, (0.33, 0.005))], read_ms: (3.4, 0.05), write_ms: (55.12, 0.005) },
];

const MODELS: [Model; 4] = [Model::LNKD_SSD, Model::LNKD_DISK, Model::YMMR, Model::WAN];

/// The tolerance for a fraction, in addition to the sampling error: 0.3 percentage points.
const POINTS: f64 = 0.003;
/// The relative tolerance for a latency: 1%.
const PART: f64 = 0.01;

/// Three standard errors of a fraction that was estimated from this many trials.
pub(super) fn sampling_error(share: f64, trials: u64) -> f64 {
    3.0 * libm::sqrt(share * (1.0 - share) / trials as f64)
}

/// Three standard errors of a quantile: the distance that it moves if its rank is off by three standard
/// errors.
fn sampling_error_of_quantile(bins: &Bins, share: f64) -> f64 {
    let error = sampling_error(share, bins.count());
    (bins.quantile(share + error) - bins.quantile(share - error)) / 2.0
}

impl Row {
    fn name(&self) -> String {
        texts::setting(self.store, self.r, self.w)
    }

    fn current(&self, t_ms: f64, (published, rounding): Printed, measured: f64, trials: u64) -> Figure {
        Figure::new(
            texts::reads_current(self.name(), t_ms),
            measured,
            published,
            POINTS + rounding + sampling_error(measured, trials),
        )
        .with_note(if self.store == "YMMR" { texts::YMMR_SHAPE } else { "" })
    }

    fn latency(&self, kind: &str, (published, rounding): Printed, measured: &Bins) -> Figure {
        Figure::new(
            texts::latency(self.name(), kind),
            measured.quantile(HIGH),
            published,
            PART * published + rounding + sampling_error_of_quantile(measured, HIGH),
        )
        .with_note(if published == 32.6 { texts::ONE_PERCENT_LOW } else { "" })
    }
}

/// Compares the model with the paper.
pub(super) fn wars(effort: Effort) -> Vec<Figure> {
    let trials = effort.choose(1_000_000, 32_000_000);
    let all = MODELS.map(|model| (model, Sampler::new(model, SEED).run(trials)));
    let of = |model: &Model| &all.iter().find(|(known, _)| known == model).unwrap_or(&all[0]).1;
    let mut figures = Vec::new();
    for row in ROWS {
        let counts = of(&row.model);
        for &(t_ms, printed) in row.current {
            figures.push(row.current(t_ms, printed, counts.current(row.r, row.w, t_ms), trials));
        }
        figures.push(row.latency("read", row.read_ms, counts.reads(row.r)));
        figures.push(row.latency("write", row.write_ms, counts.writes(row.w)));
    }
    let printed = Sampler::new(Model::new(3, Delay::YMMR_WRITE_AS_PRINTED, Delay::YMMR), SEED).run(trials);
    figures.push(
        Figure::new(texts::YMMR_AS_PRINTED, printed.current(1, 1, 0.0), 0.893, 0.01)
            .with_note(texts::MISPRINT),
    );
    figures.extend(first_crossings(of(&Model::LNKD_DISK), "LNKD-DISK", 45.5, 0.1, 30.0));
    figures.extend(first_crossings(of(&Model::YMMR), "YMMR", 1_364.0, 1.0, 1_000.0));
    figures.push(Figure::new(
        texts::STALE_WHERE_QUORUMS_MEET,
        all.iter().map(|(_, counts)| stale_where_quorums_meet(counts)).sum::<u64>() as f64,
        0.0,
        0.0,
    ));
    figures
}

/// The number of stale reads with R + W > N, which must be zero.
fn stale_where_quorums_meet(counts: &Counts) -> u64 {
    let pairs = (1..=3).flat_map(|r| (1..=3).map(move |w| (r, w))).filter(|(r, w)| r + w > 3);
    pairs.map(|(r, w)| counts.trials() - counts.thresholds(r, w).at_once()).sum()
}

/// The paper's t-visibility for 99.9% isn't the true quantile. It is the first t in a sweep at which 50,000
/// new trials gave at least 99.9%. The fraction rises slowly in that range, so one of the many steps before
/// the quantile passes by chance. This returns both the true quantile and the mean result of such sweeps.
fn first_crossings(counts: &Counts, store: &str, published: f64, step_ms: f64, from_ms: f64) -> [Figure; 2] {
    let thresholds = counts.thresholds(1, 1);
    let quantile = thresholds.quantile(HIGH);
    let mut random = stream(SEED, Purpose::Trials, u16::MAX, 0);
    let sweeps: Vec<f64> = (0..200).map(|_| sweep(thresholds, step_ms, from_ms, &mut random)).collect();
    let mean = sweeps.iter().sum::<f64>() / sweeps.len() as f64;
    let variance = sweeps.iter().map(|t| (t - mean) * (t - mean)).sum::<f64>() / sweeps.len() as f64;
    [
        Figure::new(
            texts::quantile(store),
            quantile,
            published,
            0.15 * published + sampling_error_of_quantile(thresholds, HIGH),
        )
        .with_note(texts::FIRST_CROSSING),
        Figure::new(texts::first_found(store), mean, published, 3.0 * libm::sqrt(variance))
            .with_note(texts::sweeps(step_ms)),
    ]
}

/// Simulates one sweep, and returns the first t at which at most 0.1% of the reads are stale.
fn sweep(thresholds: &Bins, step_ms: f64, from_ms: f64, random: &mut Random) -> f64 {
    const TRIALS: f64 = 50_000.0;
    for step in 0_u32.. {
        let t = from_ms + step_ms * f64::from(step);
        // Stale reads are rare enough for their count to be Poisson-distributed.
        let stale = poisson(TRIALS * (1.0 - thresholds.share_up_to(t)), random);
        if f64::from(stale) <= TRIALS * (1.0 - HIGH) {
            return t;
        }
    }
    f64::NAN
}

/// Samples a Poisson distribution, by counting how many exponential intervals fit into `mean`.
fn poisson(mean: f64, random: &mut Random) -> u32 {
    let mut gone = random.exponential(1.0);
    let mut count = 0;
    while gone < mean {
        gone += random.exponential(1.0);
        count += 1;
    }
    count
}

/// Compares the protocol with the paper, or with the model where the paper gives no number.
pub(super) fn protocol(effort: Effort) -> Vec<Figure> {
    let (trials, of_model) = effort.choose((30_000, 1_000_000), (1_000_000, 16_000_000));
    let mut figures = Vec::new();
    for (place, row) in (0..).zip(ROWS) {
        let run = |t_ms: f64| pbs_protocol::run(&row.model, row.r, row.w, t_ms, trials, SEED + place);
        let at_once = run(0.0);
        for &(t_ms, printed) in row.current {
            let share = if t_ms > 0.0 { run(t_ms).share() } else { at_once.share() };
            figures.push(row.current(t_ms, printed, share, trials));
        }
        if row.current.is_empty() {
            let model = Sampler::new(row.model, SEED).run(of_model).current(row.r, row.w, 0.0);
            let share = at_once.share();
            figures.push(
                Figure::new(
                    texts::reads_current(row.name(), 0),
                    share,
                    model,
                    sampling_error(share, trials) + sampling_error(model, of_model),
                )
                .with_note(texts::BY_THE_MODEL),
            );
        }
        figures.push(row.latency("read", row.read_ms, &at_once.reads));
        figures.push(row.latency("write", row.write_ms, &at_once.writes));
    }
    let meeting = pbs_protocol::run(&Model::LNKD_DISK, 2, 2, 0.0, trials, SEED);
    figures.push(Figure::new(
        texts::STALE_WITH_MAJORITIES,
        (meeting.trials - meeting.current) as f64,
        0.0,
        0.0,
    ));
    figures
}
