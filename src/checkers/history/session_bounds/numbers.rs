//! Session bounds for counters.
//!
//! A counter's value doesn't show which additions it includes. But if no client ever subtracts, it never
//! decreases, so a session must read at least the sum of its own acknowledged additions, and at least what it
//! has read before. The reverse applies if no client ever adds. A session's missing addition goes undetected
//! if other sessions' additions make up for it. If a counter moves in both directions, a single read proves
//! nothing, and the result is unknown.

use netsplit_sim::ids::OpId;

use super::{BoundViolation, ViolationKind};
use crate::history::events::Event;
use crate::history::observation::Observation;
use crate::history::writes::Sums;

/// From the event `returned` on, the session can expect the counter to have reached `number`.
#[derive(Clone, Copy, Debug)]
pub(super) struct LowerBound {
    returned: u64,
    number: i128,
    operation: OpId,
}

/// Counters wrap at 64 bits, so sums that might have wrapped aren't checked.
const WIDEST: i128 = 1 << 62;

pub(super) struct BothWays;

pub(super) fn raise_by_own(bounds: &mut Vec<LowerBound>, operation: OpId, amount: i64, event: Event) {
    let number = bounds.last().map_or(0, |bound| bound.number) + i128::from(amount);
    bounds.push(LowerBound { returned: event.number, number, operation });
}

pub(super) fn raise_by_read(
    bounds: &mut Vec<LowerBound>,
    sums: &Sums,
    read: OpId,
    number: i64,
    event: Event,
) {
    let number = i128::from(number);
    // A number outside the range of the additions was forged or counts one twice, so it sets no bound.
    let is_possible = (sums.down..=sums.up).contains(&number);
    let last = bounds.last().map_or(0, |bound| bound.number);
    let is_further = if sums.up == 0 { number < last } else { number > last || sums.down != 0 };
    if is_possible && is_further {
        bounds.push(LowerBound { returned: event.number, number, operation: read });
    }
}

pub(super) fn check_read(
    bounds: &[LowerBound],
    sums: &Sums,
    read: &Observation,
    number: i64,
) -> Result<Option<BoundViolation>, BothWays> {
    let known = bounds.partition_point(|bound| bound.returned < read.invoked);
    let Some(bound) = known.checked_sub(1).map(|last| bounds[last]) else { return Ok(None) };
    if sums.up - sums.down > WIDEST {
        return Ok(None);
    }
    let number = i128::from(number);
    let is_short = match (sums.up, sums.down) {
        (_, 0) => number < bound.number,
        (0, _) => number > bound.number,
        _ => return Err(BothWays),
    };
    Ok(is_short.then(|| (bound.operation, ViolationKind::Short(bound.number), Vec::new())))
}
