//! Draws the table of the nodes' state at the end of the lanes. Each node's cells are in line with its lane, so the table is
//! transposed when time runs down.

use netsplit_geometry::{shortened, text_width};
use netsplit_sim::ids::NodeId;

use super::Drawing;
use super::geometry::{Point, Rect};
use crate::state_picture::{Cell, Column, Look, StatePicture, Table};

/// The distance from the end of the time axis, which leaves room for the handle of “now”.
const DISTANCE: f64 = 28.0;
const NAMES: f64 = 70.0;
const COLUMN: f64 = 76.0;
const WIDEST_COLUMN: f64 = 136.0;
const TALLEST_CELL: f64 = 44.0;
const TALLEST_STACK: f64 = 100.0;
/// A stack has room for at least this many tickets, so that stacks can be compared by their height.
const TICKETS: u64 = 10;
const MOST_TICKETS: u64 = 30;
const LINE: f64 = 15.0;
/// The room that the heads need before the first row.
pub(super) const HEADS: f64 = 2.0 * LINE;
/// When time runs down: the distance from the time axis, and the least height of a line of cells.
const DISTANCE_BELOW: f64 = 13.0;
const LINE_BELOW: f64 = 20.0;
/// When time runs down: the room on each side of a head.
const PADDING: f64 = 3.0;
/// The size of `sd-small` text.
const SMALL: f64 = 0.88;

/// The room after the end of the time axis.
pub(super) fn room(picture: StatePicture, is_vertical: bool, width: f64) -> f64 {
    let columns = picture.most_columns() as f64;
    if is_vertical {
        DISTANCE_BELOW + LINE_BELOW * columns.max(2.4) + LINE + 3.0
    } else {
        (DISTANCE + NAMES + COLUMN * columns.max(3.0) + 14.0).min(width * 0.48)
    }
}

/// The positions of the cells, along the time axis and across it.
#[derive(Clone, Copy)]
struct Grid {
    start: f64,
    /// The distance from one column to the next.
    step: f64,
    thickness: f64,
}

impl Grid {
    fn middle(self, column: usize) -> f64 {
        self.start + self.step * (column as f64 + 0.5)
    }
}

impl Drawing<'_> {
    pub(super) fn state_picture(&mut self, picture: StatePicture) {
        let (table, axes) = (picture.table(self.recording, self.view), self.axes.clone());
        let (Some(first), Some(last)) = (table.rows.first(), table.rows.last()) else { return };
        let (limit, columns) = (axes.extents(self.paper.size).0, table.columns.len().max(1) as f64);
        let grid = if axes.is_vertical {
            let start = axes.end + DISTANCE_BELOW;
            let step = ((limit - LINE - 3.0 - start) / columns).min(1.5 * LINE_BELOW);
            Grid { start, step, thickness: (axes.gap - 5.0).min(104.0) }
        } else {
            let start = axes.end + DISTANCE + NAMES;
            let step = ((limit - 14.0 - start) / columns).min(WIDEST_COLUMN);
            let tallest = if picture == StatePicture::Counters { TALLEST_STACK } else { TALLEST_CELL };
            Grid { start, step, thickness: (axes.gap - 8.0).min(tallest) }
        };
        let edges = (self.row(*first) - grid.thickness / 2.0, self.row(*last) + grid.thickness / 2.0);
        let note = if axes.is_vertical {
            Point { x: self.paper.size.0 / 2.0, y: limit - LINE / 2.0 - 2.0 }
        } else {
            self.frame_of(&table, grid, edges)
        };
        let end = grid.start + grid.step * columns;
        for node in &table.marked {
            let start = grid.start - if axes.is_vertical { 2.0 } else { NAMES - 4.0 };
            self.paper.rect(
                "sd-band sd-good",
                axes.strip((start, end + 2.0), self.row(*node), grid.thickness + 10.0),
                6.0,
            );
        }
        let margin = if axes.is_vertical { self.heads_in_margin(&table, grid, edges.0) } else { 0.0 };
        for (index, column) in table.columns.iter().enumerate() {
            self.column(&table.rows, column, grid.middle(index), grid, margin);
        }
        let width = if axes.is_vertical { self.paper.size.0 } else { limit - axes.end - DISTANCE };
        self.small_text(table.note_class, note, width, &[&table.note]);
    }

    fn row(&self, node: NodeId) -> f64 {
        self.axes.across(node.into()).unwrap_or_default()
    }

    /// Draws the card behind the table, with the names, heads and feet. Returns the place of the note.
    fn frame_of(&mut self, table: &Table, grid: Grid, (top, bottom): (f64, f64)) -> Point {
        let (left, right) = (self.axes.end + DISTANCE, self.paper.size.0 - 6.0);
        let foot = bottom + LINE / 2.0 + 5.0;
        let note =
            Point { x: (left + right) / 2.0, y: (foot + LINE + 1.0).min(self.paper.size.1 - LINE / 2.0) };
        let corners = (
            Point { x: left, y: top - HEADS - 6.0 },
            Point { x: right, y: (note.y + LINE * 0.8).min(self.paper.size.1 - 1.0) },
        );
        self.paper.rect("sd-card", Rect::between(corners.0, corners.1), 8.0);
        self.paper.reserved.push(Rect::between(corners.0, corners.1));
        let heads = [top - 1.5 * LINE - 4.0, top - 0.5 * LINE - 4.0];
        let names = left + NAMES / 2.0;
        self.small_text("sd-stamp", Point { x: names, y: heads[1] }, NAMES, &[table.title]);
        for node in &table.rows {
            let name = self.view.name(self.recording, (*node).into());
            self.small_text("", Point { x: names, y: self.row(*node) }, NAMES, &[&name]);
        }
        for (index, column) in table.columns.iter().enumerate() {
            let x = grid.middle(index);
            for (y, text) in heads.into_iter().zip(&column.head) {
                self.small_text(&column.class, Point { x, y }, grid.step, &[text]);
            }
            self.small_text("", Point { x, y: foot }, grid.step, &[&column.foot]);
        }
        note
    }

    /// When time runs down, writes the heads to the left of the cells, which begin at `edge`. Returns the width of that margin.
    /// The first cells give up as much as half of their width to it.
    fn heads_in_margin(&mut self, table: &Table, grid: Grid, edge: f64) -> f64 {
        let font = self.paper.font * SMALL;
        let widths = table.columns.iter().map(|column| text_width(&column.short_head, font) + 2.0 * PADDING);
        let margin = widths.fold(edge, f64::max).min(edge + grid.thickness / 2.0);
        let (x, width) = (margin / 2.0, margin - PADDING);
        for (index, column) in table.columns.iter().enumerate().filter(|(_, one)| !one.short_head.is_empty())
        {
            let texts = [column.head.join(" "), shortened(&column.short_head, font, width - PADDING)];
            let centre = Point { x, y: grid.middle(index) };
            self.small_text(&column.class, centre, width, &[texts[0].trim(), &texts[1]]);
        }
        margin
    }

    fn column(&mut self, rows: &[NodeId], column: &Column, along: f64, grid: Grid, margin: f64) {
        let is_vertical = self.axes.is_vertical;
        let length = grid.step - if is_vertical { 4.0 } else { 10.0 };
        let place = |drawing: &Self, node: NodeId| {
            // The outer lanes of a phone are close to the edges.
            let (across, width) = (drawing.row(node), drawing.axes.extents(drawing.paper.size).1);
            let half = grid.thickness / 2.0;
            let (from, to) = ((across - half).max(margin), (across + half).min(width - 2.0));
            drawing.axes.strip((along - length / 2.0, along + length / 2.0), (from + to) / 2.0, to - from)
        };
        let cell = |node: &NodeId| column.cells.iter().find(|cell| cell.node == *node);
        for node in rows {
            let place = place(self, *node);
            match cell(node) {
                Some(cell) if (1..=MOST_TICKETS).contains(&cell.tickets) => self.stack(cell, place),
                Some(cell) => self.cell(cell, place),
                None if column.is_set || column.head[1].is_empty() => {}
                None => self.paper.rect("sd-slot", place, 4.0),
            }
        }
        let neighbours = rows.split(|node| cell(node).is_none()).filter(|_| column.is_set);
        for (first, last) in neighbours.filter_map(|members| members.first().zip(members.last())) {
            let (first, last, margin) =
                (place(self, *first), place(self, *last), if is_vertical { 1.5 } else { 3.5 });
            let corners = [
                (first.x - margin, first.y - margin),
                (last.x + last.width + margin, last.y + last.height + margin),
            ];
            let [from, to] = corners.map(|(x, y)| Point { x, y });
            self.paper.rect(&format!("sd-set {}", column.class), Rect::between(from, to), 7.0);
        }
    }

    fn cell(&mut self, cell: &Cell, place: Rect) {
        let (shape, ink) = match cell.look {
            Look::Final => ("sd-result", "sd-result"),
            Look::Pending => ("sd-bar sd-open sd-pending", ""),
            Look::Empty => ("sd-band", ""),
        };
        self.paper.rect(&format!("{shape} {}", cell.class), place, 4.0);
        let (class, centre, width) = (format!("sd-cell {ink} {}", cell.class), place.centre(), place.width);
        let size = self.paper.measure(&cell.text);
        if self.axes.is_vertical
            || size.0 > width + 4.0
            || !cell.detail.is_empty() && place.height < size.1 + LINE
        {
            self.small_text(&class, centre, width + 2.0, &[&cell.alone, &cell.text]);
        } else if cell.detail.is_empty() {
            self.paper.text(&class, Rect::with_centre_and_size(centre, size), &cell.text);
        } else {
            self.paper.text(
                &class,
                Rect::with_centre_and_size(centre + (0.0, -LINE / 2.0), size),
                &cell.text,
            );
            self.small_text(&class, centre + (0.0, size.1 / 2.0), width + 2.0, &[&cell.detail]);
        }
        if cell.has_bar {
            let (length, thickness) = self.axes.extents((place.width, place.height));
            let after = length / 2.0 + if self.axes.is_vertical { 2.0 } else { 5.0 };
            let ends = [-1.0, 1.0].map(|side| self.axes.point(after, side * (thickness / 2.0 + 1.0)));
            self.paper.path("sd-commit", &ends.map(|end| centre + (end.x, end.y)));
        }
    }

    /// The stack grows upwards, or to the right if time runs down. Its count is at its end.
    fn stack(&mut self, cell: &Cell, place: Rect) {
        let is_vertical = self.axes.is_vertical;
        let (length, thickness) = self.axes.extents((place.width, place.height));
        let pitch = (thickness - LINE - 3.0) / cell.tickets.max(TICKETS) as f64;
        let point = |offset: f64| {
            let offset = offset - thickness / 2.0;
            place.centre() + if is_vertical { (offset, 0.0) } else { (0.0, -offset) }
        };
        for ticket in 0..cell.tickets {
            let size = self.axes.extents((length.min(60.0), 0.75 * pitch));
            let area = Rect::with_centre_and_size(point(pitch * (ticket as f64 + 0.5)), size);
            self.paper.rect(&format!("sd-ticket {}", cell.class), area, 1.5);
        }
        let end = point(pitch * cell.tickets as f64 + LINE / 2.0 + 2.0);
        self.paper.text(&cell.class, Rect::with_centre_and_size(end, (LINE, LINE)), &cell.text);
    }

    /// Writes the first of these texts that fits.
    fn small_text(&mut self, class: &str, centre: Point, width: f64, texts: &[&str]) {
        let length = |text: &str| text_width(text, self.paper.font * SMALL);
        if let Some(text) = texts.iter().find(|text| !text.is_empty() && length(text) <= width) {
            let place = Rect::with_centre_and_size(centre, (length(text).max(LINE), LINE - 0.5));
            self.paper.text(&format!("sd-small {class}"), place, text);
        }
    }
}
