//! The histogram of requests above the bar, with the split that would divide a hot shard evenly.

use netsplit_scenario::describe::{self, units};
use netsplit_sim::ids::Key;

use super::{NARROW, Source, Span, texts};
use crate::demand::{Demand, Split};
use crate::names::Colour;
use crate::tile::label::text_width;

/// Neighbouring keys share a column if each would get less than this.
const NARROWEST: f64 = 4.0;
const TEXT_SIZE: f64 = 15.0;
/// The height of the row at the top in which the texts are.
const TEXT_HEIGHT: f64 = 20.0;
/// Two halves count as equal if they differ by less than this fraction of their sum.
const EVEN: f64 = 0.1;

#[derive(Clone, Debug, PartialEq)]
pub struct Histogram {
    pub height: f64,
    pub groups: Vec<Group>,
    /// The position of the suggested split.
    pub split: Option<f64>,
    /// The left edge and the text of the suggestion, and of the caption.
    pub note: Option<(f64, String)>,
    pub caption: Option<(f64, &'static str)>,
}

/// The columns of one shard.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    /// `None` draws it in grey.
    pub colour: Option<Colour>,
    pub is_dimmed: bool,
    pub columns: Vec<Column>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Column {
    pub x: f64,
    pub width: f64,
    pub height: f64,
}

impl Histogram {
    pub(super) fn of(source: &Source<'_>, demand: &Demand, spans: &[Span<'_>], order: &[Key]) -> Self {
        let height = if source.width < NARROW { 40.0 } else { 62.0 };
        let each = libm::ceil(NARROWEST / source.x(1.0).max(0.01)) as usize;
        let group = |span: &Span<'_>| {
            let column = |start: usize| {
                let keys = &order[start..span.end.min(start + each)];
                let rate: f64 = keys.iter().filter_map(|key| demand.by_key.get(key.0 as usize)).sum();
                Column {
                    x: source.x(start as f64),
                    width: source.x(keys.len() as f64),
                    height: rate / keys.len() as f64,
                }
            };
            Group {
                colour: Some(span.shard.colour)
                    .filter(|colour| !colour.is_muted || source.shards.is_lit(span.shard)),
                is_dimmed: source.spotlight.is_some_and(|lit| !lit.contains(&span.shard.place)),
                columns: (span.start..span.end).step_by(each).map(column).collect(),
            }
        };
        let mut groups: Vec<Group> = spans.iter().map(group).collect();
        let tallest =
            groups.iter().flat_map(|group| &group.columns).fold(0.0, |most, column| column.height.max(most));
        // The texts go where no column reaches their row.
        let mut taken = Vec::new();
        for column in
            groups.iter_mut().flat_map(|group| &mut group.columns).filter(|column| column.height > 0.0)
        {
            column.height = (column.height / tallest * height).max(1.0);
            if column.height > height - TEXT_HEIGHT {
                taken.push((column.x, column.x + column.width));
            }
        }
        let split = demand.hot_split(source.shards).filter(|_| source.has_ranges && source.is_editable);
        let at = split.as_ref().map(|split| source.x(split.at.0.into()));
        taken.extend(at.map(|x| (x, x)));
        let note = split.as_ref().zip(at).and_then(|(split, x)| {
            let text = suggestion(split);
            Some((place(&mut taken, &text, x, source.width)?, text))
        });
        let caption = place(
            &mut taken,
            texts::PER_KEY,
            if at.is_some_and(|x| x < source.width / 4.0) { source.width } else { 0.0 },
            source.width,
        );
        Self { height, groups, split: at, note, caption: caption.map(|x| (x, texts::PER_KEY)) }
    }
}

pub fn suggestion(Split { at, halves: [first, second], .. }: &Split) -> String {
    let rate = |rate: f64| if rate < 10.0 { format!("{rate:.1}") } else { units::grouped(rate) };
    if (first - second).abs() <= EVEN * (first + second) {
        texts::split_evenly(describe::key(*at), rate((first + second) / 2.0))
    } else {
        texts::split_unevenly(describe::key(*at), rate(*first), rate(*second))
    }
}

/// Reserves the free stretch for a text that is nearest to `near`, and returns its left edge.
fn place(taken: &mut Vec<(f64, f64)>, text: &str, near: f64, width: f64) -> Option<f64> {
    const GAP: f64 = 10.0;
    let length = text_width(text, TEXT_SIZE);
    let beside = taken.iter().flat_map(|(left, right)| [right + GAP, left - GAP - length]);
    let is_free = |x: &f64| {
        (0.0..=width - length).contains(x)
            && taken.iter().all(|(left, right)| *x >= *right || x + length <= *left)
    };
    let distance = |x: f64| (x + length / 2.0 - near).abs();
    let free = beside.chain([0.0, width - length]).filter(is_free);
    let x = free.reduce(|best, x| if distance(x) < distance(best) { x } else { best })?;
    taken.push((x, x + length));
    Some(x)
}
