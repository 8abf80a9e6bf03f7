//! Samples delays from a lookup table, because a trial would otherwise spend most of its time computing
//! logarithms.
//!
//! The interval from 0 to 1 is divided into equal cells, and the delay is interpolated linearly within each
//! cell. In the far tails, and at the boundary between the two parts of a mixture, the error would exceed
//! [`MAX_ERROR`]. Those cells use the exact formula with a 53-bit random number instead. So the tail is never
//! truncated, and only about one sample in a hundred needs the formula.

use netsplit_sim::random::Random;

use super::Delay;

/// This many of a sample's 32 random bits select the cell. The others select the position within it.
const CELL_BITS: u32 = 12;
const CELLS: usize = 1 << CELL_BITS;
const PLACES: u32 = 1 << (32 - CELL_BITS);

/// The maximum relative error of the interpolation.
const MAX_ERROR: f64 = 2.5e-4;

/// One linear segment of the table.
#[derive(Clone, Copy, Debug)]
struct Cell {
    low: f32,
    /// The increase of the delay from one position in the cell to the next, or NaN if the cell must use the
    /// formula.
    slope: f32,
}

#[derive(Clone, Debug)]
pub(super) struct DelayTable {
    cells: Box<[Cell; CELLS]>,
    delay: Delay,
}

impl DelayTable {
    pub(super) fn new(delay: Delay) -> Self {
        let ends: Vec<f64> = (0..=CELLS).map(|i| delay.at(i as f64 / CELLS as f64)).collect();
        // The cell in which the first part of a mixture ends.
        let border = delay.first_share() * CELLS as f64;
        let is_border = |i: usize| (i as f64) < border && border < (i + 1) as f64;
        let cells = std::array::from_fn(|i| {
            let (low, high) = (ends[i], ends[i + 1]);
            // The largest interpolation error is about an eighth of the second difference. Use the larger of
            // the differences at the cell's two ends.
            let before = if i == 0 { low } else { ends[i - 1] };
            let after = if i + 2 > CELLS { f64::INFINITY } else { ends[i + 2] };
            let bend = (high - low - (low - before)).abs().max((after - high - (high - low)).abs()) / 8.0;
            let straight = low > 0.0 && bend < MAX_ERROR * low && !is_border(i);
            let slope = if straight || high == low { (high - low) / f64::from(PLACES) } else { f64::NAN };
            Cell { low: low as f32, slope: slope as f32 }
        });
        Self { cells: Box::new(cells), delay }
    }
}

impl DelayTable {
    /// The delay for 32 random bits. A cell that uses the formula takes more bits from the stream.
    #[inline]
    fn of(&self, bits: u32, random: &mut Random) -> f64 {
        let cell = self.cells[(bits >> (32 - CELL_BITS)) as usize];
        let place = bits & (PLACES - 1);
        // Add half a step, so that the positions are centred within the cell.
        let delay = f64::from(cell.low) + f64::from(cell.slope) * (f64::from(place) + 0.5);
        if delay.is_nan() { self.by_formula(bits, random) } else { delay }
    }

    #[cold]
    fn by_formula(&self, bits: u32, random: &mut Random) -> f64 {
        let cell = f64::from(bits >> (32 - CELL_BITS));
        self.delay.at((cell + random.unit()) / CELLS as f64)
    }
}

#[derive(Clone, Debug)]
pub(super) struct DelayTables {
    /// One table for each distinct distribution.
    tables: Vec<DelayTable>,
    /// The index of the table for each of the four messages.
    which: [usize; 4],
}

impl DelayTables {
    pub(super) fn new(delays: [Delay; 4]) -> Self {
        let mut tables: Vec<DelayTable> = Vec::new();
        let which = delays.map(|delay| {
            let known = tables.iter().position(|table| table.delay == delay);
            known.unwrap_or_else(|| {
                tables.push(DelayTable::new(delay));
                tables.len() - 1
            })
        });
        Self { tables, which }
    }

    pub(super) fn all(&self) -> [&DelayTable; 4] {
        self.which.map(|table| &self.tables[table])
    }
}

#[inline]
pub(super) fn sample_two(first: &DelayTable, second: &DelayTable, random: &mut Random) -> (f64, f64) {
    let bits = random.bits();
    (first.of((bits >> 32) as u32, random), second.of(bits as u32, random))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::random::{Purpose, stream};

    const ALL: [Delay; 8] = [
        Delay::Constant { ms: 2.5 },
        Delay::Exponential { least_ms: 0.0, mean_ms: 10.0 },
        Delay::Exponential { least_ms: 3.0, mean_ms: 0.5 },
        Delay::LNKD_SSD,
        Delay::LNKD_DISK_WRITE,
        Delay::YMMR,
        Delay::YMMR_WRITE,
        Delay::YMMR_WRITE_AS_PRINTED,
    ];

    /// Each part has a relative error below 0.1% everywhere, so every quantile of the mixture does too.
    #[test]
    fn interpolation_stays_close_to_the_formula() {
        for delay in ALL {
            let draw = DelayTable::new(delay);
            let without = draw.cells.iter().filter(|cell| cell.slope.is_nan()).count();
            assert!(without < CELLS / 50, "{delay:?}: {without} cells have no line");
            for (i, cell) in draw.cells.iter().enumerate().filter(|(_, cell)| !cell.slope.is_nan()) {
                for place in [0, 1, PLACES / 8, PLACES / 2, PLACES - PLACES / 8, PLACES - 1] {
                    let by_line = f64::from(cell.low) + f64::from(cell.slope) * (f64::from(place) + 0.5);
                    let u = (i as f64 + (f64::from(place) + 0.5) / f64::from(PLACES)) / CELLS as f64;
                    let exact = delay.at(u);
                    assert!((by_line / exact - 1.0).abs() < 1e-3, "{delay:?} at {u}: {by_line}, {exact}");
                }
            }
        }
    }

    /// Compares the samples with the separately implemented distribution function, out to the far tail.
    #[test]
    #[ignore = "slow"]
    fn draws_have_their_distribution() {
        let draws = 500_000;
        for (place, delay) in (0..).zip(ALL) {
            let draw = DelayTable::new(delay);
            let mut random = stream(1, Purpose::Trials, place, 0);
            let mut drawn: Vec<f64> = (0..draws)
                .map(|_| {
                    let bits = random.bits() as u32;
                    draw.of(bits, &mut random)
                })
                .collect();
            drawn.sort_by(f64::total_cmp);
            if let Delay::Constant { ms } = delay {
                assert!(drawn[0] == ms && drawn[drawn.len() - 1] == ms);
                continue;
            }
            for share in [0.001, 0.01, 0.1, 0.3, 0.5, 0.7, 0.9, 0.95, 0.99, 0.999, 0.9999, 0.99999] {
                let quantile = drawn[(share * f64::from(draws)) as usize];
                let error = libm::sqrt(share * (1.0 - share) / f64::from(draws));
                let found = delay.up_to(quantile);
                assert!(
                    (found - share).abs() < 4.5 * error,
                    "{delay:?}: {quantile} is at {found}, not {share}"
                );
            }
            assert!(
                delay.up_to(drawn[0]) < 3e-5 && delay.up_to(drawn[drawn.len() - 1]) > 0.999_97,
                "{delay:?}"
            );
        }
    }
}
