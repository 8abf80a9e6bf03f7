//! Axes with round ticks.

use netsplit_scenario::describe::round::{round_down, round_up};
use netsplit_scenario::describe::units;
use netsplit_sim::time::Time;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Axis {
    pub title: String,
    pub from: f64,
    pub to: f64,
    pub is_log: bool,
    pub ticks: Vec<(f64, String)>,
}

impl Axis {
    /// From zero to a round number that is at least `most`.
    pub fn from_zero(most: f64) -> Self {
        Self::in_steps(most, 4)
    }

    /// Like [`Self::from_zero`], with at most this many steps between the ticks.
    pub fn in_steps(most: f64, steps: u32) -> Self {
        let most = if most > 0.0 { most } else { 1.0 };
        let step = nice_at_least(most / f64::from(steps));
        let count = libm::ceil(most / step - 1e-9) as u32;
        let tick = |number: u32| (step * f64::from(number), units::tick(step * f64::from(number)));
        Self { to: step * f64::from(count), ticks: (0..=count).map(tick).collect(), ..Self::default() }
    }

    /// A logarithmic axis for these values. It spans at least a factor of ten, so that small variations don't look large.
    pub fn log(values: impl Iterator<Item = f64>) -> Self {
        let (least, most) = values
            .filter(|value| *value > 0.0)
            .fold((f64::MAX, 0.0f64), |(least, most), value| (least.min(value), most.max(value)));
        let (least, most) = if least > most { (1.0, 10.0) } else { (least * 0.9, most) };
        let from = nice_at_most(least.max(0.01));
        let to = nice_at_least(most.max(from * 10.0));
        let mut values = Vec::new();
        let mut value = from;
        while value <= to * (1.0 + 1e-9) && values.len() < 40 {
            values.push(value);
            value = nice_at_least(value * 1.01);
        }
        if values.len() > 6 {
            let is_power = |log: f64| (log - libm::round(log)).abs() < 1e-6;
            values.retain(|value| is_power(libm::log10(*value)));
        }
        let ticks = values.into_iter().map(|value| (value, units::tick(value))).collect();
        Self { from, to, is_log: true, ticks, ..Self::default() }
    }

    /// A time axis in milliseconds. The last tick's label includes the unit.
    pub fn time(from: Time, to: Time) -> Self {
        let (from, to) = (from.as_ms(), to.as_ms().max(from.as_ms() + 1e-3));
        let (unit, per) = if to >= 2_000.0 { ("s", 1_000.0) } else { ("ms", 1.0) };
        let step = nice_at_least((to - from) / per / 4.0) * per;
        let first = libm::ceil(from / step - 1e-9) as u64;
        let last = libm::floor(to / step + 1e-9) as u64;
        let mut ticks: Vec<(f64, String)> = (first..=last)
            .map(|number| (number as f64 * step, units::tick(number as f64 * step / per)))
            .collect();
        if let Some((_, text)) = ticks.last_mut() {
            text.push_str(&format!(" {unit}"));
        }
        Self { from, to, ticks, ..Self::default() }
    }

    /// From zero to `top`, with a tick at each end.
    pub fn ends(top: f64, label: &dyn Fn(f64) -> String) -> Self {
        Self { to: top, ticks: vec![(0.0, label(0.0)), (top, label(top))], ..Self::default() }
    }

    /// The stops of a slider, of which there are at least two. Numbers are to scale if their labels have room, so that a curve
    /// keeps its shape. The axis runs from 0 to 1.
    pub fn stops(labels: Vec<String>) -> Self {
        let number = |label: &String| label.trim_end_matches('%').parse::<u32>().ok().map(f64::from);
        let numbers: Option<Vec<f64>> = labels.iter().map(number).collect();
        let range = |all: &[f64]| all[all.len() - 1] - all[0];
        let have_room =
            |all: &Vec<f64>| all.windows(2).all(|pair| pair[1] - pair[0] > range(all).max(0.0) / 8.0);
        let all =
            numbers.filter(have_room).unwrap_or_else(|| (0..labels.len()).map(|stop| stop as f64).collect());
        let count = all.len() as f64;
        let positions = all.iter().map(|x| (0.5 + (count - 1.0) * (x - all[0]) / range(&all)) / count);
        Self { to: 1.0, ticks: positions.zip(labels).collect(), ..Self::default() }
    }

    /// A row for each name, the first on top.
    pub fn rows(names: impl Iterator<Item = String>) -> Self {
        let ticks: Vec<(f64, String)> = names.enumerate().map(|(row, name)| (row as f64, name)).collect();
        Self { from: ticks.len() as f64 - 0.5, to: -0.5, ticks, ..Self::default() }
    }

    /// The position of a value, from 0 at the start of the axis to 1 at its end.
    pub fn share(&self, value: f64) -> f64 {
        let share = if self.is_log {
            libm::log(value.max(1e-9) / self.from) / libm::log(self.to / self.from)
        } else {
            (value - self.from) / (self.to - self.from)
        };
        share.clamp(0.0, 1.0)
    }

    /// The index of the tick that is nearest to a position, if the ticks ascend.
    pub fn nearest_tick(&self, share: f64) -> usize {
        let middle = |pair: &[(f64, String)]| self.share(pair[0].0).midpoint(self.share(pair[1].0));
        self.ticks.windows(2).filter(|pair| share > middle(pair)).count()
    }

    pub fn value(&self, share: f64) -> f64 {
        if self.is_log {
            self.from * libm::pow(self.to / self.from, share)
        } else {
            self.from + (self.to - self.from) * share
        }
    }
}

/// The top of an axis without ticks in between, such as 150 or 800. It is at least `least`.
pub fn round_top(highest: f64, least: f64) -> f64 {
    let needed = highest.max(least);
    let power = libm::pow(10.0, libm::log10(needed).floor());
    let step = if power >= 10.0 * least && needed < 3.0 * power { power / 2.0 } else { power };
    // A value may be a hair above the top, which is better than a scale that is a third empty.
    (0.99 * needed / step).ceil() * step
}

/// Keeps a rounding error from moving a round number to the next one.
const TOLERANCE: f64 = 1e-9;

/// The largest round number that is at most `value`, or 1 if `value` isn't positive.
pub fn nice_at_most(value: f64) -> f64 {
    if value > 0.0 { round_down(value * (1.0 + TOLERANCE)) } else { 1.0 }
}

/// The least round number that is at least `value`, or 1 if `value` isn't positive.
pub fn nice_at_least(value: f64) -> f64 {
    if value > 0.0 { round_up(value * (1.0 - TOLERANCE)) } else { 1.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(axis: &Axis) -> Vec<&str> {
        axis.ticks.iter().map(|(_, text)| text.as_str()).collect()
    }

    #[test]
    fn nice_numbers() {
        assert!((nice_at_most(7.0) - 5.0).abs() < 1e-9);
        assert!((nice_at_most(1000.0) - 1000.0).abs() < 1e-6);
        assert!((nice_at_least(7.0) - 10.0).abs() < 1e-9);
        assert!((nice_at_least(2.1) - 5.0).abs() < 1e-9);
        assert!((nice_at_least(0.3) - 0.5).abs() < 1e-9);
    }

    #[test]
    fn ticks_are_round_and_end_where_the_axis_does() {
        let axis = Axis::from_zero(17.0);
        assert_eq!(texts(&axis), ["0", "5", "10", "15", "20"]);
        assert!((axis.to - 20.0).abs() < 1e-9);
        assert_eq!(texts(&Axis::time(Time(600_000_000), Time(4_200_000_000))), ["1", "2", "3", "4 s"]);
        assert!(Axis::from_zero(0.0).to > 0.0);
    }

    #[test]
    fn a_position_belongs_to_the_nearest_stop() {
        let axis = Axis::stops(["1", "2", "4", "8"].map(str::to_owned).to_vec());
        assert_eq!(
            [-0.5, 0.17, 0.19, 0.65, 0.67, 2.0].map(|share| axis.nearest_tick(share)),
            [0, 0, 1, 2, 3, 3]
        );
    }

    #[test]
    fn a_logarithmic_axis_rounds_its_ends() {
        let axis = Axis::log([0.8, 42.0].into_iter());
        assert!(axis.share(0.5) < 1e-9 && axis.share(50.0) > 1.0 - 1e-9);
        assert_eq!(texts(&axis), ["1", "10"], "a wide axis has only powers of ten");
        assert_eq!(texts(&Axis::log([4.0, 5.0].into_iter())), ["2", "5", "10", "20"]);
        assert!((axis.value(axis.share(7.0)) - 7.0).abs() < 1e-9);
    }
}
