//! The axes that place a time and a lane in the picture.

pub use netsplit_geometry::{Point, Rect};
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Time;

use crate::view::Fold;

/// “Along” is the direction of time, and “across” leads from lane to lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Axes {
    /// Whether time runs down.
    pub is_vertical: bool,
    pub from: Time,
    pub to: Time,
    /// Where `from` and `to` lie along the axis.
    pub start: f64,
    pub end: f64,
    pub(crate) folds: Vec<Fold>,
    pub(crate) lanes: Vec<(Endpoint, f64)>,
    /// The distance between two lanes.
    pub(crate) gap: f64,
    /// The thickness of a band.
    pub(crate) band: f64,
    /// Where the time axis lies across the lanes.
    pub(crate) ruler: f64,
}

impl Axes {
    pub fn point(&self, along: f64, across: f64) -> Point {
        if self.is_vertical { Point { x: across, y: along } } else { Point { x: along, y: across } }
    }

    /// It lies beyond `start` or `end` for a time outside the window.
    pub fn along(&self, at: Time) -> f64 {
        let fraction = self.drawn_ns(at) / self.drawn_ns(self.to).max(1.0);
        self.start + (self.end - self.start) * fraction
    }

    /// The time from the start of the window, without the parts that the folds hide.
    pub(crate) fn drawn_ns(&self, at: Time) -> f64 {
        let hidden = |fold: &Fold| at.min(fold.to).since(fold.from).0 as f64 * (1.0 - fold.scale);
        at.0 as f64 - self.from.0 as f64 - self.folds.iter().map(hidden).sum::<f64>()
    }

    /// The time at a point, which may lie outside the window.
    pub fn time_at(&self, point: Point) -> Time {
        let fraction =
            (if self.is_vertical { point.y } else { point.x } - self.start) / (self.end - self.start);
        let mut ns = self.from.0 as f64 + self.drawn_ns(self.to) * fraction;
        for fold in &self.folds {
            let inside =
                (ns - fold.from.0 as f64).max(0.0).min(fold.to.since(fold.from).0 as f64 * fold.scale);
            ns += inside / fold.scale - inside;
        }
        Time(ns as u64)
    }

    /// Rounds a time to a power of ten that is finer than a pixel, so that a drag leaves short numbers in the script.
    pub fn rounded(&self, at: Time) -> Time {
        let unit = 10_u64.pow((self.drawn_ns(self.to) as u64 / 500).max(1).ilog10());
        Time(at.0.saturating_add(unit / 2) / unit * unit)
    }

    pub fn across(&self, lane: Endpoint) -> Option<f64> {
        self.lanes.iter().find(|(own, _)| *own == lane).map(|(_, across)| *across)
    }

    /// The rectangle of a stretch of time, centred on a line.
    pub(crate) fn strip(&self, (from, to): (f64, f64), across: f64, thickness: f64) -> Rect {
        Rect::between(self.point(from, across - thickness / 2.0), self.point(to, across + thickness / 2.0))
    }

    /// The extents of a width and a height along and across.
    pub(crate) fn extents(&self, (width, height): (f64, f64)) -> (f64, f64) {
        if self.is_vertical { (height, width) } else { (width, height) }
    }
}
