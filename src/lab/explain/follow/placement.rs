//! Lays out a request's arrows and their numbers. An arrow avoids the nodes that took part, and may cross the dimmed ones.

use netsplit_sim::ids::Endpoint;

use super::arrows::{Arrow, Arrows, Look, Plan, Route, StopMark};
use super::texts;
use crate::map::layout::detail::text_width;
use crate::map::layout::routes;
use crate::map::picture::space::{Space, along, around, nearest_first};
use crate::state::geometry::{Curve, Point, Rect};

/// The most numbers on one arrow.
const MOST_NUMBERS: usize = 3;
const BADGE_RADIUS: f64 = 12.0;
/// A badge is on its arrow if there is room, and otherwise this many pixels beside it.
const BADGE_OFFSETS: [f64; 2] = [14.0, 26.0];
/// Half the size of the area that is kept free around an arrow's head.
const HEAD: f64 = 5.0;

impl Plan {
    pub fn lay_out(&self) -> Arrows {
        let involved: Vec<Rect> =
            self.bodies.iter().filter(|(_, is_dimmed)| !is_dimmed).map(|one| one.0).collect();
        let mut space = Space { size: self.size, taken: involved.clone() };
        let stop = self.stop.map(|(endpoint, body)| mark_stop(&mut space, endpoint, body));
        let mut arrows: Vec<Arrow> = self
            .routes
            .iter()
            .filter_map(|(route, ends)| place(&mut space, &involved, route, *ends))
            .collect();
        arrows.reverse();
        Arrows { arrows, stop }
    }
}

/// A label is never left out, so it covers something if no place is free.
fn put(space: &mut Space, label: Rect, places: &[Point]) -> Rect {
    space.claim(label, places, &[]).unwrap_or_else(|| {
        let on_map = places.iter().copied().filter(|at| label.centred_on(*at).inside(space.size));
        let area = label.centred_on(space.least_covering(label, &on_map.collect::<Vec<_>>()));
        space.taken.push(area);
        area
    })
}

fn mark_stop(space: &mut Space, endpoint: Endpoint, body: Rect) -> StopMark {
    let (outline, half_width) = (body.grown(3.0), text_width(texts::STOPPED_HERE, 14.0) / 2.0 + 7.0);
    let label = Rect::around(body.centre(), half_width, 11.0);
    let places = nearest_first(around(outline, label, 0.0), body.centre() - (0.0, 1.0));
    StopMark { endpoint, outline, label: (texts::STOPPED_HERE, put(space, label, &places)) }
}

/// `None` if the ends are drawn at the same point.
fn place(space: &mut Space, involved: &[Rect], route: &Route, [from, to]: [Rect; 2]) -> Option<Arrow> {
    if from == to {
        return None;
    }
    let link = Curve { from: from.edge(to.centre()), control: None, to: to.edge(from.centre()) };
    let text = badge_text(&route.numbers);
    let half_width = BADGE_RADIUS.max(text_width(&text, 15.0) / 2.0 + 4.0);
    let label = Rect::around(link.from, half_width, BADGE_RADIUS);
    let places = |curve: Curve| along(curve, curve.at(0.5), &BADGE_OFFSETS);
    let has_room = |curve: &Curve| {
        text.is_empty() || places(*curve).iter().any(|at| space.is_free(label.centred_on(*at)))
    };
    // A message and its reply get different lanes.
    let lane = if from.centre().x < to.centre().x { -1.0 } else { 1.0 };
    let direct = routes::in_lane(link, lane);
    // Every number of the waterfall needs its arrow, so on a full map it avoids less and less.
    let attempts = [&space.taken[..], involved, &[]];
    let find = |is_good: &dyn Fn(&Curve) -> bool| {
        attempts
            .iter()
            .find_map(|others| routes::around(space.size, [from, to], others, direct, lane, is_good))
    };
    let whole = find(&has_room).or_else(|| find(&|_| true)).unwrap_or(direct);
    let curve = whole.part(0.0, if route.look == Look::Lost { 0.6 } else { 1.0 });
    space.taken.push(Rect::around(curve.to, HEAD, HEAD));
    let badge =
        (!text.is_empty()).then(|| (text, put(space, label.centred_on(curve.at(0.5)), &places(curve))));
    Some(Arrow { route: route.clone(), curve, badge })
}

fn badge_text(numbers: &[usize]) -> String {
    let shown: Vec<String> = numbers.iter().take(MOST_NUMBERS).map(ToString::to_string).collect();
    shown.join(", ") + if numbers.len() > MOST_NUMBERS { "…" } else { "" }
}
