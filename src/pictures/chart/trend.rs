//! Shows how a metric changes over the stops of a slider. The stops can be measured, or revealed, in any order.

use crate::{Axis, Form, Plot, Series};

/// For each curve, its point and its larger point at the current stop. The second curve's are smaller, so that equal values stay visible.
const POINTS: [[Form; 2]; 2] = [
    [
        Form::Each("points", "m0-3.75a3.75 3.75 0 1 0 .01 0z"),
        Form::Each("points", "m0-5.5a5.5 5.5 0 1 0 .01 0z"),
    ],
    [
        Form::Each("points", "m0-2.75a2.75 2.75 0 1 0 .01 0z"),
        Form::Each("points", "m0-4.5a4.5 4.5 0 1 0 .01 0z"),
    ],
];
const RING: Form = Form::Each("rings", "m0-9a9 9 0 1 0 .01 0");
/// The least height of a target's band, as a fraction of the scale.
const THINNEST_BAND: f64 = 0.02;

#[derive(Clone, Debug, Default)]
pub struct Trend {
    /// From [`Axis::stops`].
    pub stops: Axis,
    pub scale: Axis,
    /// One or two, each with a value for every stop.
    pub curves: Vec<Vec<Option<f64>>>,
    pub current: usize,
    /// The stops that show a question mark instead of their values.
    pub unknown: Vec<usize>,
    pub target: Option<Target>,
    pub prediction: Option<Prediction>,
}

#[derive(Clone, Copy, Debug)]
pub enum Target {
    AtMost(f64),
    AtLeast(f64),
}

#[derive(Clone, Copy, Debug)]
pub struct Prediction {
    pub stop: usize,
    pub value: f64,
    pub label: &'static str,
}

impl Trend {
    pub fn plot(self) -> Plot {
        let (x, top) = (|stop: usize| self.stops.ticks[stop].0, self.scale.to);
        let mut series = Vec::new();
        let mut add = |form, ink, points| series.push(Series::new("", form, ink, points));
        if let Some(target) = self.target {
            add(Form::Area, "target", target.band(&self.stops, top));
        }
        add(Form::Line, "now", vec![(x(self.current), Some(top)), (x(self.current), Some(0.0))]);
        // The question marks keep clear of the prediction's label.
        let height = self.prediction.map_or(top / 2.0, |own| if own.value > top / 2.0 { 0.0 } else { top });
        add(Form::Sign("?"), "unknown", self.unknown.iter().map(|stop| (x(*stop), Some(height))).collect());
        if let Some(Prediction { stop, value, label }) = self.prediction {
            add(RING, "prediction", vec![(x(stop), Some(value))]);
            add(Form::Label(label), "prediction", vec![(x(stop), Some(value))]);
        }
        for (curve, values) in self.curves.iter().enumerate() {
            let point = |stop: usize| (x(stop), values[stop].filter(|_| !self.unknown.contains(&stop)));
            add(Form::Line, ink(curve, None, None), (0..values.len()).map(point).collect());
            for (stop, value) in values.iter().enumerate() {
                let form = POINTS[curve][usize::from(stop == self.current)].clone();
                add(form, ink(curve, self.target, *value), vec![point(stop)]);
            }
        }
        Plot { across: self.stops, up: self.scale, series, ..Plot::default() }
    }
}

/// The colour of a curve's value. If there is a target, it shows whether the value meets it.
pub fn ink(curve: usize, target: Option<Target>, value: Option<f64>) -> &'static str {
    match target.zip(value) {
        Some((target, value)) if target.is_met_by(value) => "good",
        Some(_) => "bad",
        None => ["first", "second"][curve],
    }
}

impl Target {
    pub fn is_met_by(self, value: f64) -> bool {
        match self {
            Self::AtMost(limit) => value <= limit,
            Self::AtLeast(limit) => value >= limit,
        }
    }

    /// The closed outline of the values that meet it.
    fn band(self, across: &Axis, top: f64) -> Vec<(f64, Option<f64>)> {
        let (low, high) = match self {
            Self::AtMost(limit) => (0.0, limit.max(THINNEST_BAND * top)),
            Self::AtLeast(limit) => (limit.min(top - THINNEST_BAND * top), top),
        };
        let (left, right, low, high) = (across.from, across.to, Some(low), Some(high));
        vec![(left, low), (right, low), (right, high), (left, high), (left, low)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::{Drawing, Shape};

    /// Four stops at 50, 150, 250 and 350 pixels, and one pixel for each unit of the scale.
    fn drawn(trend: Trend) -> Vec<Shape> {
        let stops = Axis::stops(["a", "b", "c", "d"].map(str::to_owned).to_vec());
        let curves = vec![[10.0, 20.0, 30.0, 80.0].map(Some).to_vec()];
        let plot =
            Trend { stops, scale: Axis::ends(100.0, &|value| value.to_string()), curves, ..trend }.plot();
        Drawing::without_margins(&plot, (400.0, 100.0), 11.0).shapes
    }

    fn paths<'a>(shapes: &'a [Shape], wanted: &str) -> Vec<&'a str> {
        let path = |shape: &'a Shape| match shape {
            Shape::Path(class, path, _) if class == wanted => Some(path.as_str()),
            _ => None,
        };
        shapes.iter().filter_map(path).collect()
    }

    fn text(class: &str, at: (f64, f64), words: &str) -> Shape {
        Shape::Text(class.to_owned(), at, words.to_owned())
    }

    #[test]
    fn an_unknown_stop_has_a_question_mark_and_does_not_reveal_its_value() {
        let shapes = drawn(Trend { unknown: vec![3], current: 1, ..Trend::default() });
        assert_eq!(paths(&shapes, "line first"), ["M50.0 90.0L150.0 80.0L250.0 70.0"]);
        assert_eq!(paths(&shapes, "points first").len(), 3);
        assert_eq!(paths(&shapes, "line now"), ["M150.0 0.0L150.0 100.0"]);
        assert!(shapes.contains(&text("sign unknown", (350.0, 53.5), "?")), "{shapes:?}");
    }

    #[test]
    fn points_show_whether_they_meet_the_target() {
        let shapes = drawn(Trend { target: Some(Target::AtMost(30.0)), ..Trend::default() });
        assert_eq!([paths(&shapes, "points good").len(), paths(&shapes, "points bad").len()], [3, 1]);
        assert_eq!(paths(&shapes, "tint target"), ["M0.0 100.0L400.0 100.0L400.0 70.0L0.0 70.0L0.0 100.0"]);
    }

    #[test]
    fn a_predictions_label_points_inwards_and_the_question_marks_avoid_it() {
        let prediction = Some(Prediction { stop: 3, value: 100.0, label: "mine" });
        let shapes = drawn(Trend { prediction, unknown: vec![2], ..Trend::default() });
        assert!(shapes.contains(&text("sign unknown", (250.0, 103.5), "?")), "{shapes:?}");
        let is_label = |shape: &Shape| matches!(shape, Shape::Text(class, (337.0, 10.0..12.0), _) if class == "before label prediction");
        assert!(shapes.iter().any(is_label), "{shapes:?}");
    }
}
