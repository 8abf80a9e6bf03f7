//! Draws a ruler beside a node's lane, with the readings of the node's own clock.

use netsplit_scenario::describe::units;
use netsplit_sim::time::Time;

use super::Drawing;
use crate::texts;

const HOUR_MS: f64 = 3_600_000.0;

impl Drawing<'_> {
    pub(super) fn clock_rulers(&mut self) {
        let step = self.tick_step() as f64;
        for &lane in &self.view.clocks {
            let (Some(node), Some(across)) = (lane.node(), self.axes.across(lane)) else { continue };
            let (clocks, edge) = (&self.recording.clocks[node.index()], across - self.axes.band / 2.0 - 2.0);
            let mut is_first = true;
            for (index, clock) in clocks.iter().enumerate() {
                let from = clock.since.max(self.axes.from);
                let to = clocks
                    .get(index + 1)
                    .map_or(Time::MAX, |next| next.since)
                    .min(self.view.now)
                    .min(self.axes.to);
                let Some(span) = self.visible(from, to).filter(|_| from < to) else { continue };
                self.paper.path("sd-axis", &[self.axes.point(span.0, edge), self.axes.point(span.1, edge)]);
                let ticks = |at: Time| (clock.reading(at) - self.view.zero.0 as f64) / step;
                for tick in ticks(from).ceil() as i64..=ticks(to).floor() as i64 {
                    let along = self.axes.along(clock.time_of(self.view.zero.0 as f64 + tick as f64 * step));
                    let reading = reading(tick as f64 * step / 1e6);
                    let is_named = std::mem::take(&mut is_first) && !self.axes.is_vertical;
                    self.clock_tick(
                        (along, edge),
                        &if is_named { texts::own_clock(reading) } else { reading },
                    );
                }
            }
        }
    }

    fn clock_tick(&mut self, (along, edge): (f64, f64), text: &str) {
        let axes = &self.axes;
        self.paper.path("sd-axis", &[axes.point(along, edge), axes.point(along, edge - 5.0)]);
        let size = (self.paper.measure(text).0 * 0.88, self.paper.font);
        let centre = axes.point(along, edge - 6.0 - axes.extents(size).1 / 2.0);
        if let Some(place) = self.paper.first_free(size, [centre]) {
            self.paper.text("sd-label sd-small sd-vote", place, text);
        }
    }
}

/// Such as `200`, or `1 h + 200`.
fn reading(ms: f64) -> String {
    let hours = (ms / HOUR_MS).trunc();
    if hours < 1.0 {
        units::tick(ms)
    } else {
        texts::hours_and(hours as u64, units::tick(ms - hours * HOUR_MS))
    }
}
