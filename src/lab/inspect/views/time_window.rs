//! The time window of the diagrams: it can be dragged and zoomed, or it follows the playhead. The space-time diagram
//! and the timeline of the operations share it, so both show the same moments.

use netsplit_chart::axis::nice_at_least;
use netsplit_sim::time::Time;

use crate::units;

/// The shortest window, in nanoseconds: far less than a message takes.
const LEAST_SPAN: f64 = 10_000.0;
/// The longest window of a short run, in nanoseconds.
const SHORT_RUN: f64 = 1_000_000_000.0;
/// Where the playhead is while the window follows it, as a fraction of the width.
const AHEAD: f64 = 0.94;
/// How far an arrow key moves the window, as a fraction of the width.
pub const NUDGE: f64 = 0.15;
/// How much the key `+` shortens the window.
pub const CLOSER: f64 = 0.7;
const TICK_SPACING: f64 = 64.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum WindowIntent {
    Dragged(f64),
    /// Moves later by this many widths; earlier, if negative.
    Moved(f64),
    /// Changes the length. The time at pixel `at`, or by default in the middle, stays in place.
    Zoomed {
        factor: f64,
        at: Option<f64>,
    },
    ToggledFollow,
    ShowedAll,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// In nanoseconds.
    from: f64,
    span: f64,
    pub follow: bool,
    chosen: bool,
    pub left: f64,
    width: f64,
}

impl Default for Window {
    fn default() -> Self {
        Self { from: 0.0, span: 200e6, follow: true, chosen: false, left: 48.0, width: 548.0 }
    }
}

impl Window {
    pub fn lay_out(&mut self, left: f64, width: f64) {
        self.left = left;
        self.width = width.max(40.0);
    }

    /// Sets a length that suits the run, unless one was chosen before.
    pub fn set_default_span(&mut self, span_ns: f64) {
        if !self.chosen {
            self.span = span_ns.max(LEAST_SPAN);
            self.chosen = true;
        }
    }

    /// Follows the playhead again, and forgets the length, which may not suit another run.
    pub fn reset(&mut self) {
        (self.follow, self.chosen) = (true, false);
    }

    /// Moves the window for the current playhead. If the run was rewound, the window moves back to where there are events.
    pub fn place(&mut self, now: Time) {
        let now = now.0 as f64;
        self.span = self.span.clamp(LEAST_SPAN, (now * 1.2).max(SHORT_RUN));
        let last = (now - self.span * if self.follow { AHEAD } else { 0.1 }).max(0.0);
        self.from = if self.follow { last } else { self.from.clamp(0.0, last) };
    }

    pub fn update(&mut self, intent: WindowIntent, now: Time) {
        match intent {
            WindowIntent::Dragged(pixels) => self.shift(-pixels / self.width),
            WindowIntent::Moved(widths) => self.shift(widths),
            WindowIntent::Zoomed { factor, at } => self.zoom(factor, at),
            WindowIntent::ToggledFollow => self.follow = !self.follow,
            WindowIntent::ShowedAll => {
                self.follow = true;
                self.chosen = true;
                self.span = (now.0 as f64 / AHEAD).max(LEAST_SPAN);
            }
        }
        self.place(now);
    }

    fn shift(&mut self, widths: f64) {
        if widths.is_finite() && widths != 0.0 {
            self.follow = false;
            self.from += self.span * widths.clamp(-10.0, 10.0);
        }
    }

    fn zoom(&mut self, factor: f64, at: Option<f64>) {
        if !factor.is_finite() || factor <= 0.0 {
            return;
        }
        let x = at.map_or(self.left + self.width / 2.0, |x| x.clamp(self.left, self.left + self.width));
        let anchor = self.time(x);
        self.span = (self.span * factor.clamp(0.05, 20.0)).max(LEAST_SPAN);
        self.chosen = true;
        self.from = anchor - (x - self.left) / self.width * self.span;
    }

    /// Shows exactly this time span, and stops following the playhead.
    pub fn show(&mut self, from: Time, to: Time) {
        (self.from, self.span) = (from.0 as f64, (to.since(from).0 as f64).max(LEAST_SPAN));
        (self.follow, self.chosen) = (false, true);
    }

    /// Moves the window only if the instant is not well inside.
    pub fn reveal(&mut self, at: Time) {
        let share = (at.0 as f64 - self.from) / self.span;
        if !(0.03..=0.97).contains(&share) {
            self.follow = false;
            self.from = (at.0 as f64 - self.span / 2.0).max(0.0);
        }
    }

    pub fn right(&self) -> f64 {
        self.left + self.width
    }

    pub fn from(&self) -> Time {
        Time(self.from.max(0.0) as u64)
    }

    pub fn to(&self) -> Time {
        Time((self.from + self.span).max(0.0) as u64)
    }

    /// In pixels. It is outside the plot if the instant is not in view.
    pub fn x(&self, at: Time) -> f64 {
        self.left + (at.0 as f64 - self.from) / self.span * self.width
    }

    /// In pixels, but never outside the plot.
    pub fn x_inside(&self, at: Time) -> f64 {
        self.x(at).clamp(self.left, self.right())
    }

    /// In nanoseconds.
    fn time(&self, x: f64) -> f64 {
        self.from + (x - self.left) / self.width * self.span
    }

    /// Positions in pixels, and milliseconds.
    pub fn ticks(&self) -> Vec<(f64, String)> {
        let step = nice_at_least(self.span / self.width * TICK_SPACING / 1e6);
        let first = libm::ceil(self.from / 1e6 / step - 1e-9).max(0.0);
        let mut ticks = Vec::new();
        for number in 0..64 {
            let ms = (first + f64::from(number)) * step;
            let x = self.left + (ms * 1e6 - self.from) / self.span * self.width;
            if x > self.right() + 0.5 {
                break;
            }
            ticks.push((x, units::tick(ms)));
        }
        ticks
    }

    /// Such as `120 ms to 320 ms`.
    pub fn words(&self) -> String {
        format!("{} to {}", units::playhead(self.from()), units::playhead(self.to()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Time = Time(1_000_000_000);

    fn window() -> Window {
        let mut window = Window::default();
        window.lay_out(50.0, 500.0);
        window.set_default_span(100e6);
        window.place(NOW);
        window
    }

    #[test]
    fn it_follows_the_playhead_until_it_is_dragged() {
        let mut window = window();
        assert!((window.x(NOW) - (50.0 + 500.0 * AHEAD)).abs() < 1e-6);
        let later = Time(NOW.0 + 40_000_000);
        window.place(later);
        assert!((window.x(later) - (50.0 + 500.0 * AHEAD)).abs() < 1e-6);
        window.update(WindowIntent::Dragged(100.0), later);
        assert!(!window.follow);
        let before = window.from();
        window.place(Time(later.0 + 40_000_000));
        assert_eq!(window.from(), before, "it stays where it was put");
    }

    #[test]
    fn zooming_leaves_what_is_under_the_pointer_where_it_is() {
        let mut window = window();
        window.update(WindowIntent::ToggledFollow, NOW);
        let before = window.time(170.0);
        window.update(WindowIntent::Zoomed { factor: 0.5, at: Some(170.0) }, NOW);
        assert!((window.time(170.0) - before).abs() < 1.0);
        assert!((window.span - 50e6).abs() < 1.0);
    }

    #[test]
    fn no_gesture_leads_out_of_the_run() {
        let mut window = window();
        for intent in [
            WindowIntent::Moved(-1e9),
            WindowIntent::Moved(f64::NAN),
            WindowIntent::Dragged(-1e12),
            WindowIntent::Zoomed { factor: 0.0, at: Some(f64::NAN) },
            WindowIntent::Zoomed { factor: 1e30, at: None },
            WindowIntent::Zoomed { factor: 1e-30, at: Some(-1e9) },
            WindowIntent::ShowedAll,
        ] {
            window.update(intent, NOW);
            assert!(window.from() <= NOW && window.to() > window.from(), "{intent:?}: {window:?}");
            assert!(window.ticks().len() < 60);
        }
        window.place(Time::ZERO);
        assert_eq!(window.from(), Time::ZERO);
    }

    #[test]
    fn the_axis_has_round_numbers_apart_from_each_other() {
        let ticks = window().ticks();
        let texts: Vec<_> = ticks.iter().map(|(_, text)| text.as_str()).collect();
        assert_eq!(texts, ["920", "940", "960", "980", "1,000"]);
        assert!(ticks.windows(2).all(|pair| pair[1].0 - pair[0].0 >= TICK_SPACING));
    }

    #[test]
    fn what_is_out_of_sight_is_brought_into_the_middle() {
        let mut window = window();
        window.reveal(Time(950_000_000));
        assert!(window.follow, "it was in sight");
        window.reveal(Time(300_000_000));
        assert!((window.x(Time(300_000_000)) - 300.0).abs() < 1e-6);
        assert!(!window.follow);
    }
}
