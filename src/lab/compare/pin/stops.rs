//! Chooses the values of the pinned slider. They are few enough to hit with a finger, and round enough to remember.

use netsplit_sim::collections::sorting::InOrder;

use super::setting;
use crate::design::setup::controls::{Control, Field};
use crate::state::page::suffix;
use crate::state::run::Run;
use crate::state::views::Pinned;

/// The most values of a link's own stops.
const MOST_STOPS: usize = 9;
/// A range with more steps than this gets only round values.
const MOST_STEPS: f64 = 20.0;
/// In tenths. Equal ratios matter more than equal differences, so these repeat in every power of ten.
const ROUND: [f64; 8] = [10.0, 15.0, 20.0, 30.0, 40.0, 50.0, 60.0, 80.0];
/// The round values start at this fraction of the range's end.
const SMALLEST: f64 = 0.01;

/// The numbers in one of the link's options.
pub(super) fn numbers(pin: &Pinned, name: &str) -> Vec<f64> {
    let all = pin.options.get(name).unwrap_or_default().split(',').filter_map(|part| part.parse().ok());
    all.filter(|number: &f64| number.is_finite() && *number >= 0.0).take(MOST_STOPS).collect()
}

/// The pinned control, its slider's values, and the position of its own value.
pub(super) fn of(pin: &Pinned, run: &Run) -> Option<(Control, Vec<f64>, usize)> {
    let Field::Number { value, .. } = setting::find(run, &pin.name)?.field else { return None };
    let (control, stops) = with(pin, run, value)?;
    let position = stops.partition_point(|stop| *stop < value);
    Some((control, stops, position))
}

/// The pinned control, and its slider's values with one more.
pub(super) fn with(pin: &Pinned, run: &Run, value: f64) -> Option<(Control, Vec<f64>)> {
    let control = setting::find(run, &pin.name)?;
    let Field::Number { least, most, step, reach, .. } = control.field else { return None };
    let [first, value] = [pin.first?, value].map(|one| one.max(least).min(most));
    let mut stops = numbers(pin, suffix::STOPS);
    stops.retain(|stop| (least..=most).contains(stop));
    if stops.len() < 2 {
        return Some((control, between(least, reach.max(first), step, [first, value])));
    }
    stops.push(value);
    stops.put_in_order_by(f64::total_cmp);
    stops.dedup();
    Some((control, stops))
}

/// In ascending order, with both ends and the values in `also`.
pub(super) fn between(least: f64, end: f64, step: f64, also: [f64; 2]) -> Vec<f64> {
    let mut stops = Vec::new();
    let mut add = |value: f64| {
        let place = stops.partition_point(|stop| *stop < value);
        if stops.get(place) != Some(&value) {
            stops.insert(place, value);
        }
    };
    [least, end, also[0], also[1]].into_iter().for_each(&mut add);
    // Dividing last gives 0.3 rather than 0.30000000000000004.
    let mut add_steps = |steps: f64| {
        let value = libm::round(steps * step * 1e6) / 1e6;
        if steps == libm::round(steps) && least < value && value < end && value >= end * SMALLEST {
            add(value);
        }
    };
    if (end - least) / step <= MOST_STEPS {
        (0..=MOST_STEPS as u8).for_each(|count| add_steps(libm::round(least / step) + f64::from(count)));
    } else {
        let mut power = 1.0;
        while power * step < end {
            ROUND.into_iter().for_each(|tenths| add_steps(tenths * power / 10.0));
            power *= 10.0;
        }
    }
    stops
}
