//! Chooses the values of the pinned slider. They are few enough to hit with a finger, and round enough to remember.

/// A range with more steps than this gets only round values.
const MOST_STEPS: f64 = 20.0;
/// In tenths. Equal ratios matter more than equal differences, so these repeat in every power of ten.
const ROUND: [f64; 8] = [10.0, 15.0, 20.0, 30.0, 40.0, 50.0, 60.0, 80.0];
/// The round values start at this fraction of the range's end.
const SMALLEST: f64 = 0.01;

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
