//! Draws anonymous people. They are grey, so that the named characters stand out.

use super::person::Mood;
use crate::theatre::shape::{At, Shape, at, circle, group, path};

/// How many sorts of them there are.
const SORTS: usize = 4;

/// One of them. Which sort it is goes by their number, so the same one looks the same from moment to moment.
pub(crate) fn one(number: usize, place: At, mood: Mood) -> Shape {
    let sort = ((number as u32).wrapping_mul(2_654_435_761) >> 9) as usize % SORTS;
    let hair = if sort == 3 {
        "M-20 -8C-24 -52 24 -52 20 -8Q17 -30 0 -31T-20 -8Z"
    } else {
        "M-18 -21C-21 -45 21 -45 18 -21Q14 -30 0 -30T-18 -21Z"
    };
    let shapes = vec![
        path("body", "M-32 37C-32 8 -18 0 0 0S32 8 32 37Q32 42 27 42H-27Q-32 42 -32 37Z"),
        path("skin", "M-6 -12H6V0Q0 6 -6 0Z"),
        circle("skin", (0.0, -23.0), 17.0),
        path("hair", hair),
        circle("eye", (-6.0, -22.0), 1.9),
        circle("eye", (6.0, -22.0), 1.9),
        path("mouth", mood.mouth()),
    ];
    group(format!("folk sort-{sort}"), place, shapes)
}

/// One in the colour of one of the cast.
pub(crate) fn one_of(colour: &str, number: usize, place: At, mood: Mood) -> Shape {
    let mut one = one(number, place, mood);
    if let Shape::Group { class, .. } = &mut one {
        *class = format!("{class} {colour}").into();
    }
    one
}

/// A line of them from one point to the right, in rows one behind the other if they would go past `to`; and where it ends.
pub(crate) fn line(count: usize, from: At, to: f64, mood: Mood) -> (Vec<Shape>, f64) {
    let (width, room) = (58.0 * from.scale, (to - from.x).max(1.0));
    let rows =
        if count < 4 { 1 } else { (count as f64 * width * 0.62 / room).ceil().clamp(1.0, 3.0) as usize };
    let step = width.min(room / count.div_ceil(rows).max(1) as f64);
    let high = 34.0 * from.scale;
    let mut line = Vec::new();
    // Those behind are drawn first.
    for row in (0..rows).rev() {
        let y = from.y + high * ((rows - 1) as f64 / 2.0 - row as f64);
        for number in (row..count).step_by(rows) {
            let x = from.x + step * ((number / rows) as f64 + 0.5 * (row % 2) as f64);
            line.push(one(number, at(x, y, from.scale), mood));
        }
    }
    (line, from.x + step * (count.div_ceil(rows) as f64 + 0.3 * (rows - 1) as f64))
}
