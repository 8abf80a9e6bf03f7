//! The ring's texts. They are placed in order of importance, and one that finds no free room is left out.

use std::f64::consts::TAU;

use netsplit_scenario::describe::{self, units};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::Key;

use super::positions::turn;
use super::{KeyDot, Plan, Point, Ring, Source, Swatch, count_keys, texts};
use crate::health::Condition;
use crate::moves::DOTTED_KEYS;
use crate::names::Colour;
use crate::tile::label::text_width;

/// With more keys than this to name, only the key in focus has a name.
const NAMED_KEYS: usize = 24;
/// With more moving arcs than this, their labels would hide which label belongs to which arc.
pub(super) const LABELLED_ARCS: usize = 8;
/// A presentation scales the ring up, and the back row can just read this size then.
pub const SMALLEST_TEXT: f64 = 14.0;
/// The height of a line, in units of the font size.
const LINE: f64 = 1.22;
/// The space to each side of a line, in pixels.
const PADDING: f64 = 3.0;

/// One line of text, centred on its point.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub text: String,
    pub at: Point,
    pub size: f64,
    /// `faint`, `plain`, `strong` or `bad`.
    pub class: &'static str,
    pub colour: Option<Colour>,
    /// In the legend, the sample of an arc before the text.
    pub swatch: Option<Swatch>,
}

impl Label {
    /// Where its swatch or its text begins.
    pub fn left(&self) -> f64 {
        self.at.x - self.half_width() + PADDING
    }

    pub(super) fn new(text: impl Into<String>, size: f64, class: &'static str) -> Self {
        Self {
            text: text.into(),
            at: Point::default(),
            size: size.max(SMALLEST_TEXT),
            class,
            colour: None,
            swatch: None,
        }
    }

    pub(super) fn half_width(&self) -> f64 {
        let indent = if self.swatch.is_some() { Swatch::INDENT } else { 0.0 };
        f64::midpoint(indent, text_width(&self.text, self.size)) + PADDING
    }

    pub(super) fn half_height(&self) -> f64 {
        LINE * self.size / 2.0
    }

    /// The point of its box that is nearest to another.
    pub(super) fn nearest(&self, to: Point) -> Point {
        let within = |value: f64, middle: f64, half: f64| value.max(middle - half).min(middle + half);
        Point {
            x: within(to.x, self.at.x, self.half_width()),
            y: within(to.y, self.at.y, self.half_height()),
        }
    }

    pub(super) fn overlaps(&self, other: &Self) -> bool {
        (self.at.x - other.at.x).abs() < self.half_width() + other.half_width() - 0.1
            && (self.at.y - other.at.y).abs() < self.half_height() + other.half_height() - 0.1
    }
}

/// Puts lines below each other, around a point.
pub(super) fn stack(lines: &mut [Label], middle: Point) {
    let mut y = middle.y - lines.iter().map(Label::half_height).sum::<f64>();
    for line in lines {
        line.at = Point { x: middle.x, y: y + line.half_height() };
        y += 2.0 * line.half_height();
    }
}

impl Ring {
    pub(super) fn add_labels(&mut self, plan: &Plan<'_>) {
        let size = (self.radius / 9.5).clamp(14.0, 18.0);
        let mut zero = Label::new(texts::HASH_ZERO, 14.0, "faint");
        zero.at = Point { x: self.centre.x + zero.half_width() + 2.0, y: self.at(0.0, self.reach + 13.0).y };
        self.labels.push(zero);
        let rule = if plan.source.moves.follows_ring { texts::EACH_KEY } else { texts::MOST_KEYS };
        let each = plan.source.shards.map.picture.points.len() / plan.source.moves.members.len().max(1);
        let points = texts::points_of_a_node(units::count(each as u64, texts::POINT));
        self.spoken = texts::spoken(count_keys(self.keys.len()), rule.replace('\n', " "), &points);
        self.label_failures(plan, size);
        self.label_moving_arcs(plan, size);
        self.add_legend();
        match self.walk {
            Some((key, ..)) => self.describe_key(plan, key, size),
            None => self.explain(rule, if each > 1 { &points } else { "" }, size),
        }
        for transfer in self.transfers.clone() {
            let copy = Label { colour: transfer.colour, ..Label::new(texts::COPY, size - 2.0, "plain") };
            self.place(&mut [copy], f64::midpoint(transfer.from, transfer.to), self.reach + 11.0);
        }
        self.label_keys(size.min(16.0) - 1.0);
    }

    /// Writes as much of the rule into the middle as there is room for.
    fn explain(&mut self, rule: &str, points: &str, size: f64) {
        for (rule, points, size) in
            [(rule, points, size), (rule, points, 14.0), (rule, "", 14.0), (texts::SHORT_RULE, "", 14.0)]
        {
            let mut lines: Vec<Label> = rule.lines().map(|line| Label::new(line, size, "faint")).collect();
            lines.extend(points.lines().map(|line| Label::new(line, 14.0, "faint")));
            stack(&mut lines, self.centre);
            if lines.iter().all(|line| self.is_free(line)) {
                return self.labels.append(&mut lines);
            }
        }
    }

    fn describe_key(&mut self, plan: &Plan<'_>, key: Key, size: f64) {
        let Source { shards, moves, names, .. } = plan.source;
        let (dot, state) = (&self.keys[key.0 as usize], moves.keys[key.0 as usize]);
        let members = shards.map.owner(key).map_or(&[][..], |shard| &shard.members);
        let mut holders: Vec<&str> = members.iter().take(3).map(|node| names.node(*node)).collect();
        holders.extend((members.len() > 3).then_some("…"));
        let hash = shards.map.picture.places[key.0 as usize];
        let mut lines = vec![
            Label { colour: dot.colour, ..Label::new(describe::key(key), 1.6 * size, "strong") },
            Label::new(texts::hash_at(100.0 * turn(hash)), 14.0, "faint"),
            Label::new(texts::stored_on(holders.join(", ")), size, "plain"),
        ];
        if state.now != state.to {
            lines.push(Label::new(texts::moving_to(names.node(state.to)), 14.0, "plain"));
        } else if state.moves() {
            lines.push(Label::new(texts::moved_from(names.node(state.from)), 14.0, "plain"));
        }
        match dot.condition {
            Condition::Unavailable => lines.push(Label::new(texts::UNAVAILABLE, size, "bad")),
            Condition::Partial => lines.push(Label::new(texts::PARTLY_AVAILABLE, 14.0, "bad")),
            Condition::Working | Condition::AtRisk => {}
        }
        self.spoken_key = lines.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join(", ");
        stack(&mut lines, self.centre);
        self.labels.append(&mut lines);
    }

    /// Names each node that is down once, beside one of its virtual nodes.
    fn label_failures(&mut self, plan: &Plan<'_>, size: f64) {
        let Source { shards, names, .. } = plan.source;
        for node in shards.frame.nodes.iter().filter(|node| node.status != Status::Up) {
            let state = if node.status == Status::Paused { texts::PAUSED } else { texts::CRASHED };
            let mut lines = [names.node(node.id), state].map(|text| Label::new(text, size - 2.0, "bad"));
            let mut own =
                plan.positions.points.iter().filter(|point| point.node == node.id).take(LABELLED_ARCS);
            _ = own.any(|point| self.place(&mut lines, point.position, self.reach + 5.0));
        }
    }

    /// Names the keys beside their dots, unless some move: those are listed beside their arcs. Many keys have no dots, so each arc gets their count.
    fn label_keys(&mut self, size: f64) {
        if self.keys.len() > DOTTED_KEYS {
            for arc in self.arcs.clone().iter().filter(|arc| arc.keys > 0) {
                let count = Label { colour: arc.colour, ..Label::new(arc.keys.to_string(), size, "plain") };
                if self.disc.is_some() || (arc.to - arc.from) * TAU * self.radius > 1.5 * size {
                    self.place(&mut [count], f64::midpoint(arc.from, arc.to), -self.reach - 4.0);
                }
            }
            return;
        }
        if self.keys.iter().any(|dot| dot.moves) {
            return;
        }
        let mut named = self.keys.clone();
        named.retain(|dot| !dot.is_dimmed);
        for dot in named.iter().filter(|_| named.len() <= NAMED_KEYS) {
            let name =
                Label { colour: dot.colour, ..Label::new(describe::key(dot.key), SMALLEST_TEXT, "plain") };
            let inside = dot.at.distance(self.centre) - self.radius - dot.radius - 1.0;
            if self.place(&mut [name], dot.position, inside) {
                // A name that is as close to another dot would be taken for that dot's.
                self.labels.pop_if(|name| {
                    let gap = |to: &KeyDot| name.nearest(to.at).distance(to.at) - to.radius;
                    self.keys.iter().any(|other| other.key != dot.key && gap(other) < gap(dot) + 2.0)
                });
            }
        }
    }

    /// Puts lines at a position, beyond `outside`, if they fit there. A negative distance puts them inside the ring.
    pub(super) fn place(&mut self, lines: &mut [Label], position: f64, outside: f64) -> bool {
        let half_width = lines.iter().map(Label::half_width).fold(0.0, f64::max);
        let half_height: f64 = lines.iter().map(Label::half_height).sum();
        let (across, down) = (libm::sin(TAU * position).abs(), libm::cos(TAU * position).abs());
        let extent = half_width * across + half_height * down;
        stack(lines, self.at(position, outside + extent.copysign(outside)));
        let fits = lines.iter().all(|line| self.is_free(line));
        if fits {
            self.labels.extend_from_slice(lines);
        }
        fits
    }

    pub(super) fn is_free(&self, label: &Label) -> bool {
        let is_within = |middle: f64, half: f64, length: f64| middle >= half && middle + half <= length;
        let mut dots = self.keys.iter().filter(|dot| dot.is_drawn);
        is_within(label.at.x, label.half_width(), self.width)
            && is_within(label.at.y, label.half_height(), self.height)
            && !self.labels.iter().any(|other| other.overlaps(label))
            && !dots.any(|dot| label.nearest(dot.at).distance(dot.at) < dot.radius)
    }
}
