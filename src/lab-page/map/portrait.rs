//! A client's face in a disc. The disc has the colour of the client's state, which the client's label says in words.

use netsplit_content::faces::{self, CAST, MIDDLE, Mood, Part};
use netsplit_lab::map::picture::Portrait;
use netsplit_lab::state::geometry::Point;

use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{circle, path, translate};

/// The radius of a disc around a head at its own size.
const RADIUS: f64 = 27.0;

pub(crate) fn portrait(Portrait { character, mood }: Portrait, at: Point, radius: f64) -> Html {
    let part = |part| match part {
        Part::Circle(class, (x, y), radius) => circle(class, Point::new(x, y), radius),
        Part::Path(class, d) => path(class, d.to_owned()),
    };
    // Hair makes a head higher than it is wide.
    let (middle, scale) = (Point::new(MIDDLE.0, MIDDLE.1 - 3.0), radius / RADIUS);
    html! {
        <g class={classes!("portrait", CAST[character], (mood == Mood::Glad).then_some("glad"))}
            transform={format!("{} scale({scale:.2})", translate(Point::new(at.x - scale * middle.x, at.y - scale * middle.y)))}>
            { circle("disc", middle, RADIUS) }
            { for faces::back(character).into_iter().chain(faces::front(character, mood)).map(part) }
        </g>
    }
}
