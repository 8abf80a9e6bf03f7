//! Maps a run's time to screen time.
//!
//! A message around the world takes a hundred times as long as an order at the counter, so no single speed shows both.
//! Instead, each interval between two snapshots lasts as long as a viewer needs to follow it. Time never runs backward,
//! and messages that are in flight together keep their relative speeds.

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
/// How long the last snapshot is shown.
const REST_S: f64 = 0.7;

/// The time at which each snapshot is shown, and the total duration, in seconds.
pub(crate) fn times(snapshots: &[Snapshot], pace: Pace) -> (Vec<f64>, f64) {
    let flight_s = match pace {
        Pace::Flight(seconds) => seconds,
        Pace::Whole(seconds) => return evenly(snapshots, seconds),
    };
    let flies = |flight: &crate::theatre::recording::Flight| flight.arrives.since(flight.sent).0 as f64;
    let flights = snapshots.iter().flat_map(|snapshot| &snapshot.flights);
    let longest = flights.map(flies).fold(1.0, f64::max);
    let mut now = 0.0;
    let mut starts = Vec::with_capacity(snapshots.len());
    for (index, snapshot) in snapshots.iter().enumerate() {
        starts.push(now);
        let Some(next) = snapshots.get(index + 1) else { break };
        let passes = next.at.since(snapshot.at).0 as f64;
        let at_counter = snapshot.flights.iter().map(flies).find(|flies| *flies < INSTANT_NS);
        now += match at_counter {
            Some(flies) => ORDER_S * passes / flies.max(1.0),
            None if !snapshot.flights.is_empty() => flight_s * passes / longest,
            None if passes > INSTANT_NS => {
                if snapshot.lost.is_empty() {
                    WAIT_S
                } else {
                    FALL_S
                }
            }
            None => 0.0,
        };
    }
    let fallen = snapshots
        .iter()
        .zip(&starts)
        .filter(|(snapshot, _)| !snapshot.lost.is_empty())
        .map(|(_, start)| start + FALL_S);
    let ends = fallen.fold(now + REST_S, f64::max);
    (starts, ends)
}

/// Each moment at its own share of the seconds.
fn evenly(snapshots: &[Snapshot], seconds: f64) -> (Vec<f64>, f64) {
    let (Some(first), Some(last)) = (snapshots.first(), snapshots.last()) else { return (Vec::new(), 0.0) };
    let whole = last.at.since(first.at).0.max(1) as f64;
    let starts = snapshots.iter().map(|snapshot| seconds * snapshot.at.since(first.at).0 as f64 / whole);
    (starts.collect(), seconds + REST_S)
}
