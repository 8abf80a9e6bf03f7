//! Draws the front of a shop at any width: a board with its name, and an awning.

use crate::theatre::shape::{Shape, at, group, path, rect, text};

/// How many stripes an awning has.
const STRIPES: u32 = 8;
/// The share of the front that is the board.
const BOARD: f64 = 0.62;

/// From its left end and its top.
pub(crate) fn front(name: String, (x, y): (f64, f64), (width, height): (f64, f64)) -> Vec<Shape> {
    let (middle, board, step) = (x + width / 2.0, height * BOARD, width / f64::from(STRIPES));
    let edge = |odd| {
        let stripe = |number| {
            let (from, down) = (x + step * f64::from(number), (height - board) / 2.0);
            format!(
                "M{from:.1} {:.1}h{step:.1}v{down:.1}a{:.1} {down:.1} 0 0 1 -{step:.1} 0Z",
                y + board,
                step / 2.0
            )
        };
        (0..STRIPES).filter(|number| number % 2 == odd).map(stripe).collect::<String>()
    };
    vec![
        path("awning", edge(0)),
        path("awning stripes", edge(1)),
        rect("board", (middle, y + board / 2.0), (width, board), 5.0),
        group("", at(middle, y + board / 2.0, board / 22.0), vec![text("house-name", (0.0, 6.0), name)]),
    ]
}
