//! Places the steps on the time bar, while the stepper is closed.

use netsplit_sim::time::Time;

use crate::explain::finding::step::Step;

/// The distance between two marks, in percent of the bar. A whole election may be shorter than one mark.
const APART: f64 = 5.0;

/// Each step's position in percent, on a bar that ends at `end`.
pub fn positions(steps: &[Step], end: Time) -> Vec<f64> {
    let (apart, mut positions) = (APART.min(100.0 / steps.len() as f64), Vec::<f64>::new());
    for step in steps {
        let own = 100.0 * step.at.0 as f64 / end.0.max(1) as f64;
        positions.push(positions.last().map_or(own, |last| own.max(last + apart)));
    }
    for (later, position) in positions.iter_mut().rev().enumerate() {
        *position = position.min(100.0 - apart * later as f64);
    }
    positions
}
