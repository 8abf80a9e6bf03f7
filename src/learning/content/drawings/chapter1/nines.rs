//! Draws the summary of a year: the availability formula with that year's numbers, and the downtime that each nine allows.

use netsplit_scenario::describe::units::rounded_percent;

use super::uptime::{is_open, shown_ns};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::share;
use crate::theatre::shape::{Shape, at, group, path, rect, text};

const DAYS: f64 = 365.0;
const MOST_NINES: usize = 6;
/// The width of the formula and of the table, in their own units.
const WIDTH: f64 = 346.0;

pub(super) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (first, second) = if stage.layout.wide {
        (at(70.0, 130.0, 1.5), at(680.0, 30.0, 1.5))
    } else {
        (at(22.0, 14.0, 1.0), at(22.0, 178.0, 1.0))
    };
    let year = stage.player.attempts().last().map(|attempt| &attempt.recording);
    let up = year.map(|year| share(&year.snapshots, shown_ns(year, f64::INFINITY), is_open));
    vec![group("", first, formula(up)), group("", second, table())]
}

fn formula(up: Option<f64>) -> Vec<Shape> {
    let equation = |y: f64, result: &str, above: &str, below: &str| {
        vec![
            text("sum end", (132.0, y + 6.0), format!("{result} =")),
            text("row-name", (240.0, y - 9.0), above),
            path("axis", format!("M144 {y}H336")),
            text("row-name", (240.0, y + 21.0), below),
        ]
    };
    let mut shapes = equation(36.0, texts::AVAILABILITY, texts::FORMULA_ABOVE, texts::FORMULA_BELOW);
    if let Some(up) = up {
        let (uptime, downtime) = (duration(up * DAYS), duration((1.0 - up) * DAYS));
        shapes.extend(equation(110.0, &rounded_percent(up, 2), &uptime, &format!("{uptime} + {downtime}")));
    }
    shapes
}

/// The bars are to scale, so that they vanish after three nines.
fn table() -> Vec<Shape> {
    let row = |class: &str, y: f64, [nines, percent, downtime]: [&str; 3]| {
        [
            text(format!("{class} start"), (0.0, y), nines),
            text(format!("{class} start"), (66.0, y), percent),
            text(format!("{class} end"), (WIDTH, y), downtime),
        ]
    };
    let mut shapes =
        Vec::from(row("quiet", 16.0, [texts::NINES, texts::AVAILABILITY, texts::DOWNTIME_A_YEAR]));
    let mut down = 1.0;
    for nines in 1..=MOST_NINES {
        let (y, bar) = (4.0 + 43.0 * nines as f64, WIDTH * down);
        down /= 10.0;
        let percent = rounded_percent(1.0 - down, nines.saturating_sub(2));
        shapes.extend(row("ms", y, [&nines.to_string(), &percent, &duration(down * DAYS)]));
        shapes.push(path("lines", format!("M0 {}H{WIDTH}", y + 16.0)));
        shapes.push(rect("downtime", (WIDTH - bar / 2.0, y + 12.0), (bar, 8.0), 0.0));
    }
    shapes
}

/// In the largest unit that it fills.
pub(crate) fn duration(days: f64) -> String {
    let units = [(1.0, texts::DAYS), (24.0, texts::HOURS), (1_440.0, texts::MINUTES)];
    let (per_day, unit) =
        units.into_iter().find(|(per_day, _)| days * per_day >= 1.0).unwrap_or((86_400.0, texts::SECONDS));
    let count = days * per_day;
    format!("{count:.0$} {unit}", if count < 10.0 { 2 } else { 1 })
}
