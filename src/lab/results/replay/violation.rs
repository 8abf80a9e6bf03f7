//! The pace and the captions of a replay that leads up to a violated guarantee. They follow the bars of its explanation.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::Time;

use super::texts;
use crate::results::why::bars::Bar;
use crate::results::why::explanation::Explanation;

/// Seconds of real time from the start of a bar to the next stop: enough to read its caption.
const CAPTION_S: f64 = 2.2;
/// The same from any other stop.
const BETWEEN_S: f64 = 1.0;

#[derive(Clone, Debug)]
pub(super) struct Violation {
    pub(super) checker: &'static str,
    pub(super) title: String,
    /// In the order in which they begin.
    bars: Vec<Bar>,
    /// The moments at which the speed changes, from the start of the replay to its end.
    stops: Vec<Time>,
    /// The user's speed at the start. Once they choose another, it applies.
    pub(super) speed: usize,
    /// The last caption that was announced.
    pub(super) announced: String,
}

impl Violation {
    pub(super) fn new(
        checker: &'static str,
        explanation: Explanation,
        [from, until]: [Time; 2],
        speed: usize,
    ) -> Self {
        let Explanation { title, bars, .. } = explanation;
        let mut stops: Vec<Time> =
            bars.iter().flat_map(|bar| [bar.from, bar.to]).chain([from, until]).collect();
        stops.retain(|stop| *stop <= until);
        stops.put_in_order();
        stops.dedup();
        Self { checker, title, bars, stops, speed, announced: String::new() }
    }

    /// The speed in virtual nanoseconds per second, and the next stop. A read takes a thousandth of the time that a partition
    /// does, so no single speed would suit both. `None` outside the replay.
    pub(super) fn pace(&self, now: Time) -> Option<(f64, Time)> {
        let next = self.stops.partition_point(|stop| *stop <= now);
        let (from, to) = (self.stops[next.checked_sub(1)?], *self.stops.get(next)?);
        let seconds = if self.bars.iter().any(|bar| bar.from == from) { CAPTION_S } else { BETWEEN_S };
        Some((to.since(from).0 as f64 / seconds, to))
    }

    /// The bars that have begun.
    pub(super) fn bars(&self, now: Time) -> &[Bar] {
        &self.bars[..self.bars.partition_point(|bar| bar.from <= now)]
    }

    /// The bars that began last, each with its number.
    pub(super) fn caption(&self, now: Time) -> String {
        let begun = self.bars(now);
        let Some(last) = begun.last() else { return texts::REPLAYING_FAILURE.to_owned() };
        let latest = (1..).zip(begun).filter(|(_, bar)| bar.from == last.from);
        let captions: Vec<String> = latest
            .map(|(number, bar)| texts::numbered(number, format!("{} {}", bar.who, bar.text).trim_start()))
            .collect();
        captions.join(" ")
    }
}
