//! Draws the summary that a protocol gives of each node's state: a line of text for each column, and an arrow from each node of
//! a chain to the next.

use netsplit_sim::frame::{Column, NodeFrame, Shape};
use netsplit_sim::ids::Endpoint;

use super::{LinkMark, texts};
use crate::describe::{self, facts};
use crate::map::Map;
use crate::map::layout::detail::Detail;
use crate::map::menu::model::Menu;
use crate::state::geometry::{Curve, Point, step};
use crate::units;

/// The most facts that a line names. It counts the others.
const NAMED: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct SummaryLine {
    /// The title of the column.
    pub title: &'static str,
    /// Empty if the column is.
    pub text: String,
    pub emphasis: Emphasis,
}

/// A line stands out while its state makes requests wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    None,
    Locked,
    HeldBack,
}

/// An arrow from a node of a chain to the next.
#[derive(Clone, Debug, PartialEq)]
pub struct ChainArrow {
    /// Such as `n1>n2`.
    pub id: String,
    pub curve: Curve,
    /// Whether it needs a line of its own, because no link is drawn there.
    pub has_line: bool,
}

impl ChainArrow {
    /// The corners of the arrowhead.
    pub fn head(&self) -> [Point; 3] {
        let (end, back) = (self.curve.to, self.curve.control.unwrap_or(self.curve.from));
        // On a link it has to be wider than the thick line of the limiting round trip.
        let length = if self.has_line { 9.0_f64.min(end.distance(back)) } else { 17.0 };
        let base = step(end, back, length);
        let (x, y) = ((end.y - base.y) / 2.0, (base.x - end.x) / 2.0);
        [end, Point::new(base.x + x, base.y + y), Point::new(base.x - x, base.y - y)]
    }
}

impl Map<'_> {
    /// How many columns of the summary are shown. A scene shows none, just as it leaves out the roles.
    pub(crate) fn summary_columns(&self) -> usize {
        let first = self.run.frame.nodes.first().filter(|_| self.has_details() && !self.run.has_shops());
        first.map_or(0, |node| node.replica.summary.len())
    }

    /// A node that was taken out of a chain while it was down or cut off still reports its old position.
    fn has_left_chain(&self, node: &NodeFrame) -> bool {
        let frame = &self.run.frame;
        let first = node.replica.summary.first().and_then(|column| column.facts.first());
        first.is_some_and(|fact| matches!(fact.shape, Shape::Position { .. }))
            && self.run.viewpoint.is_none()
            && frame
                .leader()
                .is_some_and(|head| frame.nodes[head.index()].replica.non_members.contains(&node.id))
    }

    /// The columns that the viewer may see.
    fn visible_summary<'a>(&self, node: &'a NodeFrame) -> impl DoubleEndedIterator<Item = &'a Column> {
        let is_hidden = self.hides_results() || self.run.hides(node.id.into()) || self.has_left_chain(node);
        node.replica.summary.iter().take(if is_hidden { 0 } else { self.summary_columns() })
    }

    /// A card has a line for each column, a small disc has one abbreviated line, and a dot has none.
    pub(super) fn summary_lines(&self, node: &NodeFrame) -> Vec<SummaryLine> {
        let line = |column: &Column, text| {
            let emphasis = match column.facts.first().map(|fact| &fact.shape) {
                Some(Shape::Lock(_) | Shape::Token(_)) => Emphasis::Locked,
                Some(Shape::HeldBack(_)) => Emphasis::HeldBack,
                _ => Emphasis::None,
            };
            SummaryLine { title: column.title, text, emphasis }
        };
        let columns = self.visible_summary(node);
        match self.detail() {
            Detail::Cards => columns.map(|column| line(column, self.column_text(node, column))).collect(),
            Detail::Discs => {
                let last = columns.rev().find_map(|column| Some(line(column, self.abbreviation(column)?)));
                last.into_iter().collect()
            }
            Detail::Dots => Vec::new(),
        }
    }

    fn column_text(&self, node: &NodeFrame, column: &Column) -> String {
        let named = column.facts.iter().take(NAMED).map(|fact| match fact.shape {
            Shape::Lock(key) => describe::key(key),
            Shape::Node(node) => format!("{} {}", fact.text, self.run.node_name(node)),
            _ => facts::fact(fact, &self.run.names),
        });
        let mut text = named.collect::<Vec<_>>().join(", ");
        if column.facts.len() > NAMED {
            text = texts::and_more(text, column.facts.len() - NAMED);
        }
        // The lines below the first are about the same key.
        let is_first = node.replica.summary.first().is_some_and(|first| first.title == column.title);
        match column.facts.first().and_then(|fact| fact.key) {
            Some(key) if is_first && self.run.session.scenario().keys > 1 => {
                texts::about_key(describe::key(key), text)
            }
            _ => text,
        }
    }

    /// The first shape without its words, if it makes sense alone.
    fn abbreviation(&self, column: &Column) -> Option<String> {
        let shape = &column.facts.first()?.shape;
        let words = facts::shape(shape, &self.run.names);
        match shape {
            Shape::None | Shape::Node(_) | Shape::Counters(_) => None,
            Shape::Lock(_) if column.facts.len() > 1 => Some(texts::times(column.facts.len())),
            Shape::Minimum(_) => Some(texts::at_least(words)),
            Shape::HeldBack(_) => Some(texts::held(words)),
            Shape::Proposal { value, .. } => Some(describe::value(*value)),
            _ => Some(words),
        }
    }

    /// The whole summary for screen readers, at any level of detail.
    pub(super) fn spoken_summary(&self, node: &NodeFrame) -> String {
        let columns = self.visible_summary(node).filter(|column| !column.facts.is_empty());
        let columns =
            columns.map(|column| texts::spoken_column(column.title, self.column_text(node, column)));
        columns.collect::<Vec<_>>().join(", ")
    }

    /// Empty columns are listed too, or the menu's buttons would move while the run plays.
    pub(crate) fn add_summary_facts(&self, node: &NodeFrame, menu: &mut Menu) {
        for column in self.visible_summary(node) {
            let text = self.column_text(node, column);
            menu.fact(column.title, if text.is_empty() { units::NO_SAMPLE } else { text.as_str() });
        }
    }

    pub(super) fn chain_arrows(&self, links: &[LinkMark]) -> Vec<ChainArrow> {
        let mut arrows: Vec<ChainArrow> = Vec::new();
        if self.summary_columns() == 0 || self.is_crowded() {
            return arrows;
        }
        let nodes = &self.run.frame.nodes;
        for node in nodes.iter().filter(|node| !self.has_left_chain(node)) {
            let Some(from) = node.replica.predecessor().filter(|from| from.index() < nodes.len()) else {
                continue;
            };
            let (from, to) = (Endpoint::from(from), Endpoint::from(node.id));
            let curve = self.curve(from, to);
            let joins = |a, b| self.is_with(a, from) && self.is_with(b, to);
            let has_link = !self.is_with(from, to)
                && links.iter().any(|link| joins(link.a, link.b) || joins(link.b, link.a));
            // On a shared card, an arrow to any node but the next in the row would cross the labels.
            let (start, end) = (self.point_of(from), self.point_of(to));
            let is_beside = (start.y - end.y).abs() < 1.0 && start.distance(end) < 3.0 * self.cell(to).side;
            let is_visible =
                (self.is_drawn(from) || self.is_drawn(to)) && (!self.is_with(from, to) || is_beside);
            if is_visible && arrows.iter().all(|known| known.curve != curve) {
                let id = format!("{}>{}", self.run.names.endpoint(from), self.run.names.endpoint(to));
                arrows.push(ChainArrow { id, curve, has_line: !has_link });
            }
        }
        arrows
    }
}
