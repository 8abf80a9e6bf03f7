//! The texts about the arcs that the last change moves: a label for each arc, and the legend.

use netsplit_scenario::describe;

use super::labels::{LABELLED_ARCS, stack};
use super::{Arc, Label, Plan, Point, Ring, SMALLEST_TEXT, Source, count_keys, texts};
use crate::moves::Cause;
use crate::names::Colour;

/// How many keys a line may name, from the widest layout to the narrowest.
const NAMES_PER_LINE: [usize; 2] = [4, 2];

/// A sample of an arc.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Swatch {
    /// Whether it is one of the thin outer arcs.
    pub is_previous: bool,
    pub colour: Option<Colour>,
}

impl Swatch {
    pub const LENGTH: f64 = 16.0;
    /// From its start to its text.
    pub const INDENT: f64 = Self::LENGTH + 5.0;
}

/// Neighbouring arcs that move, and the names of their keys that do.
struct Stretch {
    arc: Arc,
    keys: Vec<String>,
}

impl Ring {
    /// Either all labels name their keys or none does, so that a part of the names isn't taken for all of them.
    pub(super) fn label_moving_arcs(&mut self, plan: &Plan<'_>, size: f64) {
        let stretches = self.stretches();
        if stretches.len() > LABELLED_ARCS {
            return;
        }
        let (labels, leaders) = (self.labels.len(), self.leaders.len());
        if !stretches.iter().all(|stretch| self.label_stretch(plan, &stretch.arc, &stretch.keys, size)) {
            self.labels.truncate(labels);
            self.leaders.truncate(leaders);
            for stretch in &stretches {
                self.label_stretch(plan, &stretch.arc, &[], size);
            }
        }
    }

    fn stretches(&self) -> Vec<Stretch> {
        let mut stretches: Vec<Stretch> = Vec::new();
        for (index, arc) in self.arcs.iter().enumerate().filter(|(_, arc)| arc.previous.is_some()) {
            let dots = self.keys.iter().filter(|dot| dot.moves && dot.arc == index);
            let keys = dots.map(|dot| describe::key(dot.key));
            match stretches.last_mut().filter(|last| last.arc.to == arc.from) {
                Some(last) => {
                    (last.arc.to, last.arc.moved) = (arc.to, last.arc.moved + arc.moved);
                    last.keys.extend(keys);
                }
                None => stretches.push(Stretch { arc: arc.clone(), keys: keys.collect() }),
            }
        }
        stretches.retain(|stretch| stretch.arc.moved > 0);
        stretches
    }

    /// Returns whether the label found room.
    fn label_stretch(&mut self, plan: &Plan<'_>, arc: &Arc, keys: &[String], size: f64) -> bool {
        let Source { moves, names, .. } = plan.source;
        let is_leave = moves.change.as_ref().is_some_and(|change| matches!(change.cause, Cause::Leave(_)));
        let route = match arc.previous {
            Some((old, _)) if !is_leave => texts::from_node(names.node(old)),
            _ => texts::to_node(names.node(arc.owner)),
        };
        let count = Label { colour: arc.colour, ..Label::new(count_keys(arc.moved), size + 1.0, "strong") };
        let mut layouts = NAMES_PER_LINE.map(|per_line| {
            let mut lines = vec![count.clone(), Label::new(route.as_str(), size - 1.0, "plain")];
            lines.extend(
                list(keys, per_line).into_iter().map(|line| Label::new(line, SMALLEST_TEXT, "faint")),
            );
            lines
        });
        let (middle, outside) = (f64::midpoint(arc.from, arc.to), self.reach + 13.0);
        // Above and below the ring there is no room, so the label slides to the side.
        for shift in (1..=23).map(|step| f64::from(step / 2) * if step % 2 == 0 { 0.013 } else { -0.013 }) {
            for lines in &mut layouts {
                if !self.place(lines, middle + shift, outside) {
                    continue;
                }
                if shift.abs() > (arc.to - arc.from) / 2.0 {
                    let end = self.at(if shift > 0.0 { arc.to } else { arc.from }, self.reach + 5.0);
                    let nearer = |one: Point, other: Point| {
                        if one.distance(end) < other.distance(end) { one } else { other }
                    };
                    let start = lines.iter().map(|line| line.nearest(end)).reduce(nearer);
                    self.leaders.extend(start.map(|start| (end, start)));
                }
                return true;
            }
        }
        false
    }

    /// Explains the thick and the thin arcs in a corner, or in the middle if the ring leaves no corner free.
    pub(super) fn add_legend(&mut self) {
        let moving = self.arcs.iter().filter_map(|arc| Some((arc.moved, arc.colour, arc.previous?.1)));
        let Some((_, new, old)) = moving.max_by_key(|(moved, ..)| *moved) else { return };
        let mut lines = [(texts::NEW_OWNER, false, new), (texts::OLD_OWNER, true, old)].map(
            |(text, is_previous, colour)| Label {
                swatch: Some(Swatch { is_previous, colour }),
                ..Label::new(text, SMALLEST_TEXT, "faint")
            },
        );
        let half_width = lines.iter().map(Label::half_width).fold(0.0, f64::max);
        let (left, top) = (half_width + 10.0, lines.iter().map(Label::half_height).sum::<f64>() + 2.0);
        let (right, bottom) = (self.width - left, self.height - top);
        let corners =
            [(left, top), (right, top), (left, bottom), (right, bottom)].map(|(x, y)| Point { x, y });
        // The key in focus is described in the middle.
        for middle in corners.into_iter().chain(self.walk.is_none().then_some(self.centre)) {
            stack(&mut lines, middle);
            for line in &mut lines {
                line.at.x += line.half_width() - half_width;
            }
            let is_off_the_band = |line: &Label| {
                let distance = line.nearest(self.centre).distance(self.centre);
                middle == self.centre || distance > self.radius + self.reach + 6.0
            };
            if lines.iter().all(|line| self.is_free(line) && is_off_the_band(line)) {
                return self.labels.extend(lines);
            }
        }
    }
}

/// At most two lines. If the names don't fit, the second line counts the rest.
fn list(keys: &[String], per_line: usize) -> Vec<String> {
    if keys.len() > 2 * per_line {
        return vec![keys[..per_line].join(", "), texts::and_more(keys.len() - per_line)];
    }
    keys.chunks(per_line).map(|line| line.join(", ")).collect()
}
