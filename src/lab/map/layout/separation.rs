//! Moves the sites' cards apart, so that none overlaps another and all keep their geographic order.
//!
//! Two cards that overlap get a least distance along one axis. Each axis is then solved by itself, in the order of the cards'
//! true positions.

use netsplit_sim::collections::sorting::InOrder;

use crate::state::geometry::{Point, Rect, Size};

/// The gap at the edge of the map.
const EDGE: f64 = 4.0;
/// The horizontal and vertical gaps to try. The first leaves enough cable to tap with a finger. A card's crown and its clients
/// already keep it away from the cards above and below.
pub(super) const GAPS: &[[f64; 2]] = &[[44.0, 1.0], [24.0, 1.0], [4.0, 1.0]];
/// Cards without clients leave room for arrows on all sides.
pub(super) const GAPS_FOR_ARROWS: &[[f64; 2]] = &[[70.0, 56.0], [56.0, 40.0], [40.0, 40.0], [26.0, 26.0]];
/// Sites around the world are within a circle, so they need wider gaps to fill a wide map.
pub(super) const WIDE_GAPS: &[[f64; 2]] =
    &[[100.0, 50.0], [100.0, 32.0], [64.0, 40.0], [64.0, 26.0], [32.0, 40.0], [26.0, 26.0]];
/// How many arrangements are given up before a smaller gap is tried.
const DEAD_ENDS: usize = 24;
/// A card is clearly west or north of another if their distance along that axis is this fraction of the other distance.
const CLEARLY: f64 = 0.5;

/// The constraints on the cards' centres along one axis.
#[derive(Clone)]
struct Axis {
    wanted: Vec<f64>,
    lowest: Vec<f64>,
    highest: Vec<f64>,
    /// Each card's rank by its wanted position.
    ranks: Vec<usize>,
    /// Two cards and their least distance, sorted by the rank of the first.
    distances: Vec<(usize, usize, f64)>,
}

impl Axis {
    fn new(cards: &[Rect], axis: usize, length: f64) -> Self {
        let order = order_along(cards, axis);
        let lowest: Vec<f64> =
            cards.iter().map(|card| (halves(card)[axis] + EDGE).min(length / 2.0)).collect();
        Self {
            wanted: cards.iter().map(|card| centre(card)[axis]).collect(),
            highest: lowest.iter().map(|lowest| length - lowest).collect(),
            lowest,
            ranks: (0..cards.len()).filter_map(|card| order.iter().position(|one| *one == card)).collect(),
            distances: Vec::new(),
        }
    }

    fn keep_apart(&mut self, a: usize, b: usize, distance: f64) {
        let (a, b) = if self.ranks[a] < self.ranks[b] { (a, b) } else { (b, a) };
        let index = self.distances.partition_point(|(first, ..)| self.ranks[*first] < self.ranks[a]);
        self.distances.insert(index, (a, b, distance));
    }

    fn pushed_forwards(&self, mut at: Vec<f64>) -> Vec<f64> {
        self.distances.iter().for_each(|&(a, b, distance)| at[b] = at[b].max(at[a] + distance));
        at
    }

    fn pushed_back(&self, mut at: Vec<f64>) -> Vec<f64> {
        self.distances.iter().rev().for_each(|&(a, b, distance)| at[a] = at[a].min(at[b] - distance));
        at
    }

    /// Pushing either way satisfies the constraints. So does the mean of both, in which neighbours share the move.
    fn solve(&self) -> Option<Vec<f64>> {
        let (lowest, highest) =
            (self.pushed_forwards(self.lowest.clone()), self.pushed_back(self.highest.clone()));
        let within = |card: usize| {
            (lowest[card] <= highest[card]).then(|| self.wanted[card].max(lowest[card]).min(highest[card]))
        };
        let start: Vec<f64> = (0..self.wanted.len()).map(within).collect::<Option<_>>()?;
        let (forwards, back) = (self.pushed_forwards(start.clone()), self.pushed_back(start));
        Some(forwards.iter().zip(back).map(|(forwards, back)| forwards.midpoint(back)).collect())
    }
}

fn centre(card: &Rect) -> [f64; 2] {
    [card.centre().x, card.centre().y]
}

fn halves(card: &Rect) -> [f64; 2] {
    [card.half_width(), card.half_height()]
}

fn order_along(cards: &[Rect], axis: usize) -> Vec<usize> {
    let mut order: Vec<usize> = (0..cards.len()).collect();
    order.put_in_order_by(|&a, &b| centre(&cards[a])[axis].total_cmp(&centre(&cards[b])[axis]));
    order
}

fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(|b| (0..b).map(move |a| (a, b)))
}

/// Along each axis, how far `b` is beyond `a`; zero unless that is clear.
fn clear_offsets(a: &Rect, b: &Rect) -> [f64; 2] {
    let by = b.centre() - a.centre();
    [(by.x, by.y), (by.y, by.x)]
        .map(|(along, across)| if along.abs() > CLEARLY * across.abs() { along } else { 0.0 })
}

struct Search<'a> {
    wanted: &'a [Rect],
    gap: [f64; 2],
    /// The upper left point of the corner that stays free.
    corner: [f64; 2],
    dead_ends: usize,
}

impl Search<'_> {
    fn solve(&self, [across, down]: &[Axis; 2]) -> Option<Vec<Rect>> {
        let centres = across.solve()?.into_iter().zip(down.solve()?);
        Some(self.wanted.iter().zip(centres).map(|(card, at)| card.centred_on(at.into())).collect())
    }

    /// Resolves the deepest overlap, first along the axis on which the cards move less, and then the remaining ones.
    fn resolve(&mut self, axes: &[Axis; 2], cards: Vec<Rect>) -> Option<Vec<Rect>> {
        let needed = |a: usize, b: usize, axis: usize| {
            halves(&cards[a])[axis] + halves(&cards[b])[axis] + self.gap[axis]
        };
        let (mut deepest, mut most) = (None, 0.01);
        for (a, b) in pairs(cards.len()) {
            let [wide, high] = [0, 1]
                .map(|axis| needed(a, b, axis) - (centre(&cards[a])[axis] - centre(&cards[b])[axis]).abs());
            if wide.min(high) > most {
                (deepest, most) = (Some((a, b)), wide.min(high));
            }
        }
        let in_corner =
            cards.iter().position(|card| card.right() > self.corner[0] && card.bottom() > self.corner[1]);
        let mut options = Vec::new();
        for axis in 0..2 {
            let mut axes = axes.clone();
            match (deepest, in_corner) {
                (Some((a, b)), _) => axes[axis].keep_apart(a, b, needed(a, b, axis)),
                (None, Some(card)) => {
                    axes[axis].highest[card] = self.corner[axis] - EDGE - halves(&cards[card])[axis];
                }
                (None, None) => return Some(cards),
            }
            options.extend(self.solve(&axes).map(|cards| (axes, cards)));
        }
        if matches!(&options[..], [(_, first), (_, second)] if moved(second, self.wanted) < moved(first, self.wanted))
        {
            options.swap(0, 1);
        }
        self.dead_ends += usize::from(options.is_empty());
        options.into_iter().find_map(|(axes, cards)| {
            if self.dead_ends < DEAD_ENDS { self.resolve(&axes, cards) } else { None }
        })
    }
}

/// The sum of the squared distances.
fn moved(cards: &[Rect], wanted: &[Rect]) -> f64 {
    cards.iter().zip(wanted).map(|(card, wanted)| (card.centre() - wanted.centre()).hypot2()).sum()
}

/// Places the cards with the first of the `gaps` that fits, and out of the map's lower right `corner` if possible. Cards that
/// don't fit near their places go into a grid.
pub(super) fn separate(wanted: &[Rect], size: Size, corner: Size, gaps: &[[f64; 2]]) -> Vec<Rect> {
    let mut axes = [Axis::new(wanted, 0, size.width), Axis::new(wanted, 1, size.height)];
    for (a, b) in pairs(wanted.len()) {
        for (axis, offset) in axes.iter_mut().zip(clear_offsets(&wanted[a], &wanted[b])) {
            if offset != 0.0 {
                axis.keep_apart(a, b, 0.0);
            }
        }
    }
    let free = (corner.height > 0.0).then_some([size.width - corner.width, size.height - corner.height]);
    for corner in free.into_iter().chain([[f64::MAX; 2]]) {
        for &gap in gaps {
            let mut search = Search { wanted, gap, corner, dead_ends: 0 };
            if let Some(cards) = search.solve(&axes).and_then(|cards| search.resolve(&axes, cards)) {
                return cards;
            }
        }
    }
    in_grid(wanted, size, gaps[gaps.len() - 1][0]).1
}

/// The rows or columns that come closest to this gap, and of those the ones that keep the cards' order best. Also returns their
/// smallest gap, which is negative if the cards don't fit.
pub(super) fn in_grid(wanted: &[Rect], size: Size, enough: f64) -> (f64, Vec<Rect>) {
    let (mut best, mut highest) = ((f64::MAX, Vec::new()), (f64::MIN, 0.0));
    for lines in 1..=wanted.len() {
        for axis in 0..2 {
            let (gap, cards) = in_lines(wanted, size, axis, lines);
            let reversal = |(a, b): (usize, usize)| {
                let ([x, y], now) =
                    (clear_offsets(&wanted[a], &wanted[b]), cards[b].centre() - cards[a].centre());
                (x * now.x).min(0.0) + (y * now.y).min(0.0)
            };
            let score = (
                gap.min(enough),
                pairs(cards.len()).map(reversal).sum::<f64>() - moved(&cards, wanted) / 100.0,
            );
            if score > highest {
                (best, highest) = ((gap, cards), score);
            }
        }
    }
    best
}

/// Deals the cards into lines that follow each other along `axis`, and spreads them evenly.
fn in_lines(wanted: &[Rect], size: Size, axis: usize, lines: usize) -> (f64, Vec<Rect>) {
    let (order, other, lengths) = (order_along(wanted, axis), 1 - axis, [size.width, size.height]);
    let line = |index: usize| {
        let mut line = order_along(wanted, other);
        line.retain(|card| {
            order[index * order.len() / lines..(index + 1) * order.len() / lines].contains(card)
        });
        line
    };
    let (lines, mut cards, mut smallest): (Vec<_>, _, _) =
        ((0..lines).map(line).collect(), wanted.to_vec(), f64::MAX);
    let mut spread = |halves: Vec<f64>, length: f64| {
        let free = length - 2.0 * (1.0 + halves.iter().sum::<f64>());
        let gap = free / (halves.len() - 1).max(1) as f64;
        smallest = smallest.min(gap);
        let mut start = 1.0 + if halves.len() == 1 { free / 2.0 } else { 0.0 };
        let next = |half: &f64| {
            start += 2.0 * half + gap;
            start - gap - half
        };
        halves.iter().map(next).collect::<Vec<_>>()
    };
    let thickest =
        |line: &Vec<usize>| line.iter().map(|card| halves(&wanted[*card])[axis]).fold(0.0, f64::max);
    for (line, level) in lines.iter().zip(spread(lines.iter().map(thickest).collect(), lengths[axis])) {
        let places = spread(line.iter().map(|card| halves(&wanted[*card])[other]).collect(), lengths[other]);
        for (&card, place) in line.iter().zip(places) {
            cards[card] = cards[card].centred_on(if axis == 0 {
                Point::new(level, place)
            } else {
                Point::new(place, level)
            });
        }
    }
    (smallest, cards)
}
