//! Draws the one number below the shops, which the beat's `meter` selects.

use netsplit_geometry::text_width;
use netsplit_sim::frame::Status;

use super::places::Places;
use super::{ROWS, keepers, sales};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::Recording;
use crate::theatre::shape::{Shape, rect, text};

pub(super) const WAIT: &str = "wait";
pub(super) const ON_SALE: &str = "on-sale";
pub(super) const COPIED: &str = "copied";
pub(super) const SALE: &str = "sale";
pub(super) const DISAGREEMENTS: &str = "disagreements";

struct Reading {
    title: &'static str,
    /// The value before the reader's change; may be empty.
    before: String,
    value: String,
    /// A class of the style sheet; may be empty.
    tone: &'static str,
}

pub(super) fn draw(stage: &DrawContext<'_>, places: Places) -> Vec<Shape> {
    let Some(Reading { title, before, value, tone }) = read(stage) else { return Vec::new() };
    let (class, small, large, height) =
        if places.is_wide { ("", 21.0, 32.0, 50.0) } else { ("tall", 17.0, 24.0, 40.0) };
    let parts = [("", title.to_owned(), small), ("quiet", before, small), ("value", value, large)];
    let widths = parts.each_ref().map(|(_, text, size)| {
        if text.is_empty() { 0.0 } else { 1.04 * text_width(text, *size) + 0.6 * small }
    });
    let ((middle, y), width) = (places.meter(), widths.iter().sum::<f64>());
    let mut shapes = vec![rect("plan-meter", (middle, y), (width + 2.0 * small, height), 8.0)];
    let mut x = middle - width / 2.0;
    for ((part, words, _), width) in parts.into_iter().zip(widths).filter(|(_, width)| *width > 0.0) {
        let tone = if part == "value" { tone } else { "" };
        shapes.push(text(
            format!("reading {class} {part} {tone}"),
            (x + width / 2.0, y + 0.3 * large),
            words,
        ));
        x += width;
    }
    shapes
}

fn read(stage: &DrawContext<'_>) -> Option<Reading> {
    let (shops, disputed) = (&stage.snapshot.shops, stage.snapshot.disputed_seats().len());
    let reading = |title, value, tone| Reading { title, before: String::new(), value, tone };
    let part = |title, count: usize, all: usize, short| {
        reading(title, texts::out_of(count, all), if count == all { "good" } else { short })
    };
    let rows = |counts: &dyn Fn(usize) -> bool| (0..ROWS).filter(|row| counts(*row)).count();
    let all_rows = rows(&|row| keepers(stage, row).next().is_some());
    Some(match stage.player.beat().meter {
        // It would give the answer away.
        _ if stage.player.can_bet() => return None,
        WAIT => {
            let wait = mean_wait_ms(stage.recording, stage.recording.time_ns(stage.seconds))?;
            let before = stage.player.rows.earlier.first().and_then(|first| mean_wait_ms(first, f64::MAX));
            let tone = if before.is_some_and(|before| wait < before) { "good" } else { "over" };
            Reading {
                before: before.map(texts::was).unwrap_or_default(),
                ..reading(texts::AVERAGE_WAIT, texts::ms(wait), tone)
            }
        }
        ON_SALE => {
            let on_sale = rows(&|row| keepers(stage, row).any(|shop| shops[shop].status == Status::Up));
            part(texts::ROWS_ON_SALE, on_sale, all_rows, "over")
        }
        COPIED => part(texts::ROWS_WITH_COPY, rows(&|row| keepers(stage, row).count() > 1), all_rows, ""),
        SALE => {
            let seat = sales::sent(stage).first()?.seat as usize;
            let copies = || stage.snapshot.keepers(seat);
            part(
                texts::COPIES_WITH_SALE,
                copies().filter(|shop| shop.seats[seat].is_some()).count(),
                copies().count(),
                "",
            )
        }
        DISAGREEMENTS => reading(
            texts::DISPUTED_SEATS,
            disputed.to_string(),
            if disputed == 0 { "good" } else { "warning" },
        ),
        _ => return None,
    })
}

/// Of the requests that have been answered by `now`, in whole milliseconds.
fn mean_wait_ms(recording: &Recording, now: f64) -> Option<u64> {
    let answered = recording
        .calls
        .iter()
        .filter_map(|call| Some(call.answered.filter(|at| at.0 as f64 <= now)?.since(call.asked).as_ms()));
    let waits: Vec<f64> = answered.collect();
    (!waits.is_empty()).then(|| (waits.iter().sum::<f64>() / waits.len() as f64).round() as u64)
}
