//! Draws the ground, which tears apart when every cable is cut.

use crate::theatre::context::DrawContext;
use crate::theatre::shape::{Shape, path, rect};

/// Steps of a tear's ragged edge.
const STEPS: u32 = 34;

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let middle = ((left + right) / 2.0, (top + bottom) / 2.0);
    let size = (right - left, bottom - top);
    let mut shapes = vec![rect("ground", middle, size, 8.0)];
    if stage.gap > 0.0 {
        let tear = stage.layout.tear;
        let half = |class, from: f64, to: f64| {
            if stage.layout.beside {
                rect(class, ((from + to) / 2.0, middle.1), (to - from, size.1), 8.0)
            } else {
                rect(class, (middle.0, (from + to) / 2.0), (size.0, to - from), 8.0)
            }
        };
        let (first, last) = if stage.layout.beside { (left, right) } else { (top, bottom) };
        shapes.push(half("ground west", first, tear));
        shapes.push(half("ground east", tear, last));
    }
    shapes.push(path("lines", lines(stage.layout.ground)));
    if stage.gap > 0.0 {
        shapes.push(path("core", tear(stage, 7.0)));
        shapes.push(path("gap", tear(stage, 0.0)));
    }
    shapes
}

/// As on a globe.
fn lines([left, top, right, bottom]: [f64; 4]) -> String {
    let (middle, width) = ((left + right) / 2.0, right - left);
    let mut d = String::new();
    for step in -5..=5 {
        let step = f64::from(step);
        let (end, bulge) = (middle + step * width / 16.0, middle + step * width * 0.108);
        d += &format!("M{end:.0} {top:.0}Q{bulge:.0} {:.0} {end:.0} {bottom:.0}", (top + bottom) / 2.0);
    }
    for step in 1..5 {
        let y = top + (bottom - top) * f64::from(step) / 5.0;
        d += &format!(
            "M{left:.0} {y:.0}Q{middle:.0} {:.0} {right:.0} {y:.0}",
            y + (f64::from(step) - 2.5) * 26.0
        );
    }
    d
}

/// One ragged edge down, and the same back on the other side of the gap.
fn tear(stage: &DrawContext<'_>, wider: f64) -> String {
    let [left, top, right, bottom] = stage.layout.ground;
    let (from, to) = if stage.layout.beside { (top, bottom) } else { (left, right) };
    let (mut seed, mut drift) = (7_u32, 0.0);
    let mut random = || {
        seed = seed.wrapping_mul(16_807) % 2_147_483_647;
        f64::from(seed) / 2_147_483_647.0 - 0.5
    };
    let edge: Vec<(f64, f64, f64)> = (0..=STEPS)
        .map(|step| {
            drift = drift * 0.78 + random() * 17.0;
            let along = from - 1.0 + (to - from + 2.0) * f64::from(step) / f64::from(STEPS);
            (along, stage.layout.tear + drift + random() * 5.0, wider * (0.6 + random().abs()))
        })
        .collect();
    let point = |along: f64, across: f64| {
        let (x, y) = if stage.layout.beside { (across, along) } else { (along, across) };
        format!("{x:.1} {y:.1}L")
    };
    let half = stage.gap / 2.0;
    let mut d = "M".to_owned();
    d.extend(edge.iter().map(|(along, across, wider)| point(*along, across - half - wider)));
    d.extend(edge.iter().rev().map(|(along, across, wider)| point(*along, across + half + wider)));
    d.pop();
    d + "Z"
}
