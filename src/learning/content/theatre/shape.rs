//! The shapes that drawings are made of, and helpers for positioning them. The page renders shapes without knowing what
//! they depict.

use std::borrow::Cow;

use crate::dialogue::Press;

/// A CSS class.
pub type Class = Cow<'static, str>;

/// The class of a touch target that also reacts when a pointer is dragged across it.
pub const SWIPE: &str = "swipe";
/// The class of the line along which a shop is dragged. The page measures it to find the pointer's place on it.
pub const ROUTE: &str = "route";
/// The class of a person's or a node's name, which a browser must not translate.
pub const PROPER_NAME: &str = "proper-name";

/// Lengths are in the picture's own units.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    Group {
        class: Class,
        /// The place of its own origin.
        at: At,
        /// The lowest first.
        shapes: Vec<Self>,
        touch: Option<Touch>,
    },
    /// A line or an outline.
    Path {
        class: Class,
        /// As in SVG.
        d: Cow<'static, str>,
    },
    Circle {
        class: Class,
        centre: (f64, f64),
        radius: f64,
    },
    Rect {
        class: Class,
        /// Top left.
        corner: (f64, f64),
        /// Width and height.
        size: (f64, f64),
        /// The radius of its corners.
        round: f64,
    },
    /// Centred.
    Text {
        class: Class,
        /// Of its base line.
        middle: (f64, f64),
        text: String,
        /// It is left out if the groups around it scale it by less than this. The page enlarges any other small text.
        least_scale: f64,
    },
}

impl Shape {
    /// Whether dragging a pointer across this shape, or one inside it, makes this press.
    pub fn offers_swipe(&self, press: Press) -> bool {
        let Self::Group { class, shapes, touch, .. } = self else { return false };
        (class.contains(SWIPE) && touch.as_ref().is_some_and(|touch| touch.press == press))
            || shapes.iter().any(|shape| shape.offers_swipe(press))
    }
}

/// A target for touch, keyboard and screen readers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Touch {
    pub press: Press,
    /// For screen readers; empty if its own words say it. `None`: another button does the same.
    pub name: Option<String>,
}

/// Where something is drawn, how large, and how far it is turned.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct At {
    pub x: f64,
    pub y: f64,
    pub scale: f64,
    /// Clockwise, in degrees.
    pub turn: f64,
}

impl Default for At {
    fn default() -> Self {
        at(0.0, 0.0, 1.0)
    }
}

pub const fn at(x: f64, y: f64, scale: f64) -> At {
    At { x, y, scale, turn: 0.0 }
}

impl At {
    /// Converts a point from local units to the picture's.
    pub fn point(self, x: f64, y: f64) -> (f64, f64) {
        (self.x + x * self.scale, self.y + y * self.scale)
    }

    /// Interpolates towards another place.
    pub fn towards(self, other: Self, share: f64) -> Self {
        let mix = |a: f64, b: f64| a + (b - a) * share;
        Self {
            x: mix(self.x, other.x),
            y: mix(self.y, other.y),
            scale: mix(self.scale, other.scale),
            turn: 0.0,
        }
    }
}

pub(crate) fn group(class: impl Into<Class>, at: At, shapes: Vec<Shape>) -> Shape {
    Shape::Group { class: class.into(), at, shapes, touch: None }
}

pub(crate) fn path(class: impl Into<Class>, d: impl Into<Cow<'static, str>>) -> Shape {
    Shape::Path { class: class.into(), d: d.into() }
}

pub(crate) fn circle(class: impl Into<Class>, centre: (f64, f64), radius: f64) -> Shape {
    Shape::Circle { class: class.into(), centre, radius }
}

/// Around its middle.
pub(crate) fn rect(class: impl Into<Class>, middle: (f64, f64), size: (f64, f64), round: f64) -> Shape {
    let corner = (middle.0 - size.0 / 2.0, middle.1 - size.1 / 2.0);
    Shape::Rect { class: class.into(), corner, size, round }
}

pub(crate) fn text(class: impl Into<Class>, middle: (f64, f64), text: impl Into<String>) -> Shape {
    Shape::Text { class: class.into(), middle, text: text.into(), least_scale: 0.0 }
}

/// Letters on an object, which has no room for them below `least_scale`.
pub(crate) fn inscription(class: &'static str, middle: (f64, f64), text: String, least_scale: f64) -> Shape {
    Shape::Text { class: class.into(), middle, text, least_scale }
}

/// An area that reacts to a tap, and to a pointer that is dragged across it. A button must do the same.
pub(crate) fn swipe_area(press: Press, shapes: Vec<Shape>) -> Shape {
    Shape::Group { class: SWIPE.into(), at: At::default(), shapes, touch: Some(Touch { press, name: None }) }
}

/// Places for things of one size, as large as they fit beside and below each other.
pub(crate) fn grid(
    count: usize,
    (width, height): (f64, f64),
    [left, top, right, bottom]: [f64; 4],
) -> Vec<At> {
    let size = |across: usize| {
        let down = count.div_ceil(across) as f64;
        ((right - left) / (width * across as f64)).min((bottom - top) / (height * down))
    };
    let across = (1..=count).rev().max_by(|one, other| size(*one).total_cmp(&size(*other))).unwrap_or(1);
    let (size, down) = (size(across), count.div_ceil(across));
    let place = |number: usize| {
        let step = |place: usize, of: usize| size * (place as f64 - (of as f64 - 1.0) / 2.0);
        let x = (left + right) / 2.0 + width * step(number % across, across);
        at(x, (top + bottom) / 2.0 + height * step(number / across, down), size)
    };
    (0..count).map(place).collect()
}

/// A quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Curve {
    pub(crate) from: (f64, f64),
    pub(crate) pull: (f64, f64),
    pub(crate) to: (f64, f64),
}

impl Curve {
    /// The point a share of the way along it.
    pub(crate) fn at(&self, share: f64) -> (f64, f64) {
        let rest = 1.0 - share;
        let mix = |a: f64, c: f64, b: f64| rest * rest * a + 2.0 * share * rest * c + share * share * b;
        (mix(self.from.0, self.pull.0, self.to.0), mix(self.from.1, self.pull.1, self.to.1))
    }

    /// From the other end.
    pub(crate) fn back(self) -> Self {
        Self { from: self.to, pull: self.pull, to: self.from }
    }

    /// Its first part.
    pub(crate) fn until(self, share: f64) -> Self {
        let mix = |a: f64, b: f64| a + (b - a) * share;
        let pull = (mix(self.from.0, self.pull.0), mix(self.from.1, self.pull.1));
        Self { pull, to: self.at(share), ..self }
    }

    /// As in SVG.
    pub(crate) fn d(&self) -> String {
        let Self { from, pull, to } = self;
        format!("M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}", from.0, from.1, pull.0, pull.1, to.0, to.1)
    }

    /// As in SVG, from one share to another.
    pub(crate) fn stretch(&self, from: f64, to: f64) -> String {
        let point = |step: u32| {
            let (x, y) = self.at(from + (to - from) * f64::from(step) / 5.0);
            format!("{}{x:.1} {y:.1}", if step == 0 { 'M' } else { 'L' })
        };
        (0..=5).map(point).collect()
    }
}

/// Starts and ends slowly.
pub(crate) fn ease(share: f64) -> f64 {
    let share = share.clamp(0.0, 1.0);
    if share < 0.5 { 2.0 * share * share } else { 1.0 - 2.0 * (1.0 - share) * (1.0 - share) }
}
