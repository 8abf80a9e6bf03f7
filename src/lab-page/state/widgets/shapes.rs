//! SVG elements with a class. Functions keep the page's code smaller than an `html!` for each use.

use netsplit_lab::map::layout::detail::text_width;
use netsplit_lab::state::geometry::{Curve, Point, Rect};

use crate::state::widgets::prelude::*;

/// It marks a lost message.
pub(crate) const CROSS: &str = "M-7-7l14 14m0-14l-14 14";

pub(crate) fn translate(at: Point) -> String {
    format!("translate({} {})", px(at.x), px(at.y))
}

pub(crate) fn text(class: &'static str, x: f64, y: f64, words: &str) -> Html {
    if words.is_empty() {
        return Html::default();
    }
    html! { <text {class} x={px(x)} y={px(y)}>{ words.to_owned() }</text> }
}

/// Centred text in the given font size, or smaller if it would be wider than `room`.
pub(crate) fn fitted(class: &'static str, y: f64, words: &str, size: f64, room: f64) -> Html {
    if words.is_empty() {
        return Html::default();
    }
    let size = size.min(room / text_width(words, 1.0));
    html! { <text {class} y={px(y)} font-size={px(size)}>{ words.to_owned() }</text> }
}

pub(crate) fn px(value: f64) -> String {
    format!("{value:.1}")
}

pub(crate) fn circle(class: &'static str, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={px(at.x)} cy={px(at.y)} r={px(radius)} /> }
}

pub(crate) fn rect(class: &'static str, Rect { x, y, width, height }: Rect, corner: f64) -> Html {
    html! { <rect {class} x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx={px(corner)} /> }
}

pub(crate) fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}

pub(crate) fn line(class: &'static str, from: Point, to: Point) -> Html {
    path(class, format!("M{} {}L{} {}", px(from.x), px(from.y), px(to.x), px(to.y)))
}

/// A fixed shape, moved and scaled.
pub(crate) fn symbol(class: &'static str, d: &'static str, at: Point, scale: f64) -> Html {
    html! { <path {class} {d} transform={format!("{} scale({scale:.2})", translate(at))} /> }
}

pub(crate) fn coordinates(point: Point) -> String {
    format!("{} {}", px(point.x), px(point.y))
}

pub(crate) fn shaft(Curve { from, control, to }: Curve) -> String {
    format!("M{}Q{} {}", coordinates(from), coordinates(control.unwrap_or(from)), coordinates(to))
}

pub(crate) fn head(Curve { from, control, to }: Curve, length: f64) -> Html {
    let behind = control.unwrap_or(from);
    let base = to.lerp(behind, length / to.distance(behind).max(1.0));
    let (x, y) = ((to.y - base.y) * 0.45, (base.x - to.x) * 0.45);
    let [left, right] = [1.0, -1.0].map(|side| coordinates(Point::new(base.x + side * x, base.y + side * y)));
    path("head", format!("M{}L{left} {right}z", coordinates(to)))
}

/// A message's arrow, with a head of this length. A lost message ends in a cross instead.
pub(crate) fn message(curve: Curve, is_lost: bool, length: f64) -> Html {
    let end = if is_lost { symbol("cross", CROSS, curve.to, 0.8) } else { head(curve, length) };
    html! { <>{ path("shaft", shaft(curve)) }{ end }</> }
}
