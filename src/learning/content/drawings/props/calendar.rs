//! Draws a calendar of good and bad nights or evenings, with a row for each attempt.

use crate::theatre::context::DrawContext;
use crate::theatre::recording::Recording;
use crate::theatre::shape::{At, Shape, at, group, path, rect, text};

/// The most rows that find room.
const ROWS: usize = 3;

/// One try.
pub(crate) struct Row {
    pub(crate) name: String,
    /// A class, and the class and the outline of a sign.
    pub(crate) cells: Vec<(&'static str, Option<[&'static str; 2]>)>,
    /// How many went wrong, once there is something to count.
    pub(crate) count: Option<usize>,
    /// What it counts.
    pub(crate) unit: &'static str,
}

/// `tell` makes a row from a recording and the number of its seconds that have been shown.
pub(crate) fn draw(stage: &DrawContext<'_>, tell: impl Fn(&Recording, f64) -> Row) -> Vec<Shape> {
    let [left, top, right, _] = stage.layout.ground;
    let wide = stage.layout.wide;
    let mut films: Vec<(&Recording, f64)> =
        stage.player.attempts().iter().map(|way| (&*way.recording, f64::INFINITY)).collect();
    if stage.player.is_trying() || films.is_empty() {
        films.push((stage.recording, stage.seconds));
    }
    let (first, height) = if wide { (top + 284.0, 66.0) } else { (top + 190.0, 92.0) };
    let films = films[films.len().saturating_sub(ROWS)..].iter().enumerate();
    films
        .map(|(number, (recording, seconds))| {
            let y = first + height * number as f64;
            group("", At::default(), row(&tell(recording, *seconds), [left, y, right, y + height], wide))
        })
        .collect()
}

fn row(row: &Row, [left, top, right, bottom]: [f64; 4], wide: bool) -> Vec<Shape> {
    let (name, lines, from, to, above) = if wide {
        ((left + 84.0, (top + bottom) / 2.0 + 6.0), 1, left + 164.0, right - 74.0, top)
    } else {
        ((left + 74.0, top + 14.0), 2, left + 10.0, right - 48.0, top + 22.0)
    };
    let mut shapes = vec![text("row-name", name, &*row.name)];
    let across = row.cells.len().div_ceil(lines);
    let (width, height) = ((to - from) / across as f64, (bottom - above - 4.0) / lines as f64);
    let size = (width / 34.0).min(height / 34.0);
    for (number, (class, sign)) in row.cells.iter().enumerate() {
        let x = from + width * ((number % across) as f64 + 0.5);
        let y = above + height * ((number / across) as f64 + 0.5);
        let gap = (width * 0.1).min(3.0);
        let sky = rect("sky", (0.0, 0.0), ((width - gap) / size, (height - 4.0) / size), 4.0);
        let sign = sign.map(|[class, outline]| path(class, outline));
        shapes.push(group(*class, at(x, y, size), [Some(sky), sign].into_iter().flatten().collect()));
    }
    if let Some(count) = row.count {
        let (x, y) = ((to + right) / 2.0, (above + bottom) / 2.0);
        shapes
            .extend([text("count", (x, y - 3.0), count.to_string()), text("quiet", (x, y + 16.0), row.unit)]);
    }
    shapes
}
