//! Draws the table as a picture to save, in the colours of the light theme.

use netsplit_experiments::all_modes::{Column, Table, Tile};

use crate::geometry::Size;
use crate::markup::escaped;
use crate::run::Run;
use crate::share::captioned::captioned;
use crate::share::files::file_name;
use crate::share::pictures::Picture;

/// In pixels: the widths of the names, a cell and a half, and the heights of the headings and a row.
const NAMES: usize = 280;
const CELL: usize = 68;
const HALF: usize = 6 * CELL + 24;
const HEAD: usize = 76;
const ROW: usize = 42;
const INK: &str = "#1d1c1a";

fn text([x, y]: [usize; 2], size: u8, anchor: &str, fill: &str, words: &str) -> String {
    format!(
        r#"<text x="{x}" y="{y}" font-family="Georgia,serif" font-size="{size}" text-anchor="{anchor}" fill="{fill}">{}</text>"#,
        escaped(words)
    )
}

fn tile([x, y]: [usize; 2], tile: &Tile) -> String {
    let (fill, on_full) = match tile.cost {
        "latency" => ("#0b64a0", "#fff"),
        "stale" => ("#f2ac1d", INK),
        "lost" => ("#7b2f9e", "#fff"),
        _ => ("#c22f17", "#fff"),
    };
    let (opacity, ink) = [(0.0, "#55524b"), (0.2, INK), (0.42, INK), (1.0, on_full)][tile.shade];
    format!(
        r#"<rect x="{x}" y="{y}" width="{}" height="{}" rx="3" fill="{fill}" fill-opacity="{opacity}"/>"#,
        CELL - 3,
        ROW - 4
    ) + &text([x + CELL / 2 - 1, y + 25], 17, "middle", ink, &tile.text)
}

pub(super) fn draw(table: &Table, run: &Run) -> Picture {
    let columns = |half: usize| (NAMES + half * HALF..).step_by(CELL).zip(Column::ALL);
    let mut svg = String::new();
    for (half, title) in table.halves.iter().enumerate() {
        svg += &text([NAMES + half * HALF, 28], 19, "start", INK, title);
        for (x, column) in columns(half) {
            svg.extend(
                [52, 68]
                    .into_iter()
                    .zip(column.heading())
                    .map(|(y, words)| text([x + CELL / 2, y], 13, "middle", INK, words)),
            );
        }
    }
    for (y, row) in (HEAD..).step_by(ROW).zip(&table.rows) {
        svg.extend([
            text([12, y + 16], 16, "start", INK, &row.label()),
            text([12, y + 32], 12, "start", INK, row.guarantee()),
        ]);
        svg.extend(row.runs.as_ref().err().map(|why| text([NAMES, y + 24], 14, "start", INK, why)));
        for (half, measured) in row.runs.iter().flatten().enumerate() {
            svg.extend(columns(half).map(|(x, column)| tile([x, y], &table.tile(measured, column))));
        }
    }
    let [headline, evidence] = table.summary().unwrap_or_default();
    let (title, caption) = (
        format!("{}. {headline}", run.title()),
        [&evidence, Table::LEGEND, &table.footnotes(), Table::METHOD].join(" "),
    );
    let size = Size { width: (NAMES + 2 * HALF) as f64, height: (HEAD + table.rows.len() * ROW) as f64 };
    let (svg, size) = captioned(&svg, size, &title, &caption);
    Picture { svg: netsplit_svg::flatten(&svg), size, title, name: file_name(run) }
}
