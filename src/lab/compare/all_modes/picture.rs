//! Draws the table as a picture to save, in the colours of the light theme.

use netsplit_experiments::all_modes::{Column, Table};
use netsplit_experiments::trial::Outcome;

use super::AllModes;
use crate::markup::escaped;
use crate::state::geometry::Size;
use crate::state::page::saved_picture::Picture;
use crate::state::run::Run;

/// In pixels: the widths of the names and of the gap after a half, and the heights of the headings and a row.
const NAMES: usize = 330;
const GAP: usize = 24;
const HEAD: usize = 80;
const ROW: usize = 46;
/// The opacity of the strongest colour, on which the ink is still legible. all-modes.css has the same value.
const STRONGEST: f64 = 0.62;
const INK: &str = "#1d1c1a";

fn text([x, y]: [usize; 2], size: u8, anchor: &str, words: &str) -> String {
    format!(
        r#"<text x="{x}" y="{y}" font-family="Georgia,serif" font-size="{size}" text-anchor="{anchor}" fill="{INK}">{}</text>"#,
        escaped(words)
    )
}

impl AllModes {
    /// The width of a cell, and the font sizes of its number and of its heading.
    fn cell_sizes(&self) -> (usize, u8, u8) {
        if self.shows_all_columns { (68, 17, 13) } else { (116, 24, 18) }
    }

    fn draw_cell(&self, [x, y]: [usize; 2], run: &Outcome, column: Column) -> String {
        let (tile, (width, size, _)) = (self.table.tile(run, column), self.cell_sizes());
        let fill = match tile.cost {
            "latency" => "#0b64a0",
            "stale" => "#f2ac1d",
            "lost" => "#7b2f9e",
            _ => "#c22f17",
        };
        let mut svg = format!(
            r#"<rect x="{x}" y="{y}" width="{}" height="{}" rx="3" fill="{fill}" fill-opacity="{:.3}"/>"#,
            width - 3,
            ROW - 4,
            STRONGEST * self.strength(run, column)
        );
        let (middle, remark) = (x + width / 2 - 1, self.remark(run, column));
        svg += &text([middle, y + if remark.is_some() { 21 } else { 28 }], size, "middle", &tile.text);
        svg.extend(remark.map(|remark| text([middle, y + 37], 13, "middle", &remark)));
        svg
    }

    /// The table with its visible columns.
    pub(crate) fn picture(&self, run: &Run) -> Picture {
        let (table, (cell, _, heading)) = (&self.table, self.cell_sizes());
        let left = |half: usize| {
            NAMES + (0..half).map(|before| self.columns(before).len() * cell + GAP).sum::<usize>()
        };
        let columns = |half: usize| (left(half)..).step_by(cell).zip(self.columns(half));
        let mut svg = String::new();
        for (half, title) in table.halves.iter().enumerate() {
            svg += &text([left(half), 28], 19, "start", title);
            for (x, column) in columns(half) {
                let [title, unit] = column.heading();
                svg += &text([x + cell / 2, 55], heading, "middle", title);
                svg += &text([x + cell / 2, 72], 13, "middle", unit);
            }
        }
        for (y, row) in (HEAD..).step_by(ROW).zip(&table.rows) {
            svg += &text([12, y + 19], 18, "start", &row.label());
            svg += &text([12, y + 36], 13, "start", &row.guarantee());
            svg.extend(row.runs.as_ref().err().map(|why| text([NAMES, y + 26], 14, "start", why)));
            for (half, measured) in row.runs.iter().flatten().enumerate() {
                svg.extend(columns(half).map(|(x, column)| self.draw_cell([x, y], measured, *column)));
            }
        }
        let [headline, evidence] = table.summary().unwrap_or_default();
        let (title, caption) = (
            format!("{}. {headline}", run.title()),
            [&evidence, &self.notes(), Table::LEGEND, Table::METHOD].join(" "),
        );
        let size = Size { width: left(2) as f64, height: (HEAD + table.rows.len() * ROW) as f64 };
        Picture::new(run.session.scenario(), &svg, size, title, &caption)
    }
}
