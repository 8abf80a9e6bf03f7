//! At what speed a run is shown. Light goes around the world while an eye blinks, and an order at the counter takes a hundredth of
//! that; so a film has no one speed. Each stretch between two moments lasts as long as somebody needs to follow what moves in it. Time
//! only ever runs forward, and what is on a cable at the same time keeps its proportions.

use crate::scene::Pace;
use crate::theatre::recording::Snapshot;

/// An order on its way from a person to their shop.
const ORDER_S: f64 = 0.9;
/// The fall of a lost message.
pub const FALL_S: f64 = 1.3;
/// A time in which nothing moves.
const WAIT_S: f64 = 0.7;
/// Shorter times are not felt as waiting.
const INSTANT_NS: f64 = 2e6;
/// How long the last moment stands.
const REST_S: f64 = 0.7;

/// When each moment is shown, and when all has been, in seconds.
pub(crate) fn times(shots: &[Snapshot], pace: Pace) -> (Vec<f64>, f64) {
    let flight_s = match pace {
        Pace::Flight(seconds) => seconds,
        Pace::Whole(seconds) => return evenly(shots, seconds),
    };
    let flies = |flight: &crate::theatre::recording::Flight| flight.arrives.since(flight.sent).0 as f64;
    let flights = shots.iter().flat_map(|shot| &shot.flights);
    let longest = flights.map(flies).fold(1.0, f64::max);
    let mut now = 0.0;
    let mut starts = Vec::with_capacity(shots.len());
    for (index, shot) in shots.iter().enumerate() {
        starts.push(now);
        let Some(next) = shots.get(index + 1) else { break };
        let passes = next.at.since(shot.at).0 as f64;
        let at_counter = shot.flights.iter().map(flies).find(|flies| *flies < INSTANT_NS);
        now += match at_counter {
            Some(flies) => ORDER_S * passes / flies.max(1.0),
            None if !shot.flights.is_empty() => flight_s * passes / longest,
            None if passes > INSTANT_NS => {
                if shot.lost.is_empty() {
                    WAIT_S
                } else {
                    FALL_S
                }
            }
            None => 0.0,
        };
    }
    let fallen =
        shots.iter().zip(&starts).filter(|(shot, _)| !shot.lost.is_empty()).map(|(_, start)| start + FALL_S);
    let ends = fallen.fold(now + REST_S, f64::max);
    (starts, ends)
}

/// Each moment at its own share of the seconds.
fn evenly(shots: &[Snapshot], seconds: f64) -> (Vec<f64>, f64) {
    let (Some(first), Some(last)) = (shots.first(), shots.last()) else { return (Vec::new(), 0.0) };
    let whole = last.at.since(first.at).0.max(1) as f64;
    let starts = shots.iter().map(|shot| seconds * shot.at.since(first.at).0 as f64 / whole);
    (starts.collect(), seconds + REST_S)
}
