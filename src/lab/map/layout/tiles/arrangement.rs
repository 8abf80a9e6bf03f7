//! Chooses the most detailed tiles that fit on the map, and gives each node, client and city a place. The places are
//! schematic: real positions would crowd the tiles together and leave the rest of the map empty.

use netsplit_shards::tile::{Form, Shape};

use super::routes::Router;
use crate::map::layout::cards::SIGN;
use crate::state::geometry::{Point, Rect, Size};

/// The gap at the edge of the map, and between the tiles of a city.
pub(super) const EDGE: f64 = 6.0;
const PADDING: f64 = 5.0;
/// The least length of a link that a finger can tap.
pub(super) const LINK: f64 = 44.0;
/// The room above a row of cities for the links that arch over them.
const ARCHES: f64 = 36.0;
/// The room to the left of a column for its links.
const COLUMN_LINKS: f64 = 30.0;
/// A narrower map is a phone's, or a column beside the ring.
const NARROW: f64 = 500.0;
const NARROWEST_FULL: f64 = 82.0;
/// With more nodes than these, cities have a line for each node, and then a square. A narrow map then only counts them.
const MOST_IN_FULL: usize = 12;
const MOST_AS_LINES: usize = 18;
/// The link between any two cities has to be clickable, unless there are more cities than this.
const MOST_CHECKED: usize = 6;
/// With more nodes than this in one place, only the links of the selected one are drawn.
const MOST_LINKED: usize = 5;
/// The height of the line that says how many nodes are up.
pub const COUNT_LINE: f64 = 22.0;
/// The sizes of a client: one line, two lines, only the name, and only the icon.
const CLIENTS: [Size; 4] = [
    Size { width: 176.0, height: 30.0 },
    Size { width: 116.0, height: 42.0 },
    Size { width: 70.0, height: 24.0 },
    Size { width: 20.0, height: 20.0 },
];

/// Everything that an arrangement depends on. Nothing in it changes while a run plays, so the map holds still.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Request {
    pub(super) size: Size,
    /// The room at the top that is reserved for other elements.
    pub(super) top: f64,
    /// The numbers of nodes and clients of each city from west to east, or of the one place that has no card.
    pub(super) groups: Vec<(usize, usize)>,
    pub(super) has_cards: bool,
    pub(super) shows_keys: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Group {
    pub(super) card: Option<Rect>,
    pub(super) nodes: Vec<Rect>,
    pub(super) clients: Vec<Rect>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Arrangement {
    pub(super) shape: Shape,
    pub(super) groups: Vec<Group>,
    pub(super) shows_all_links: bool,
}

/// One combination of sizes to try.
#[derive(Clone, Copy)]
struct Attempt {
    shape: Shape,
    client: Size,
    /// The part of the map that the tiles and the clients may use.
    top: f64,
    bottom: f64,
    width: f64,
}

impl Request {
    /// `None` if even the smallest tiles don't fit.
    pub(super) fn arrange(&self) -> Option<Arrangement> {
        let shapes = self.shapes();
        let find = |shapes: &[Shape], clients: &[Size]| {
            shapes.iter().find_map(|shape| clients.iter().find_map(|client| self.attempt(*shape, *client)))
        };
        // Higher tiles aren't worth clients without their status.
        let is_usual = |shape: &&Shape| shape.height <= shape.form.height();
        let detailed = &shapes[..shapes.len() - 1];
        let with_clients = |shape: &Shape| find(&[*shape], &CLIENTS[..if is_usual(&shape) { 3 } else { 2 }]);
        detailed.iter().find_map(with_clients).or_else(|| find(&shapes, &CLIENTS))
    }

    /// From the most detailed to the least.
    fn shapes(&self) -> Vec<Shape> {
        let (width, is_narrow) = (self.size.width, self.size.width < NARROW);
        let (nodes, cities) =
            (self.groups.iter().map(|(nodes, _)| nodes).sum::<usize>(), self.groups.len() as f64);
        let mut shapes = Vec::new();
        let mut add = |form: Form, widths: &[f64], least: f64| {
            for &height in form.heights() {
                let usable = widths.iter().filter(|width| **width >= least);
                shapes.extend(usable.map(|&width| Shape { form, width, height }));
            }
        };
        // The width at which the cities fill the map as columns, and the width of a single column.
        let column = ((width - 2.0 * EDGE + 4.0) / cities - 4.0 - 2.0 * PADDING).floor();
        let single =
            (width - COLUMN_LINKS - EDGE - if self.has_cards { 2.0 * PADDING } else { 0.0 }).min(230.0);
        if !(self.has_cards && is_narrow && nodes > MOST_AS_LINES) {
            if self.shows_keys {
                add(Form::Keys, &[single], 150.0);
                add(Form::Line, &[single, column.min(150.0)], 100.0);
            } else {
                if !self.has_cards {
                    let each = (width - 2.0 * EDGE) / nodes.max(1) as f64;
                    let gap = if each - LINK >= 110.0 { LINK } else { 8.0 };
                    add(Form::Wide, &[(each - gap).min(178.0).floor()], 84.0);
                }
                // Many cities without clients show a watched key, whose arrows need the room.
                let has_arrows =
                    self.groups.len() > MOST_CHECKED && self.groups.iter().all(|(_, clients)| *clients == 0);
                if !(has_arrows || is_narrow && self.has_cards && nodes > self.groups.len()) {
                    add(Form::Full, &[176.0, 134.0, 112.0, 96.0, NARROWEST_FULL], 0.0);
                }
                // Without clients, a narrow map has room for two rows of wider cards.
                if is_narrow && self.groups.iter().all(|(_, clients)| *clients == 0) && self.groups.len() == 4
                {
                    add(Form::Line, &[150.0], 0.0);
                }
                if !has_arrows {
                    add(Form::Short, &[column.min(134.0), 110.0], 100.0);
                }
                add(Form::Line, &[220.0, 190.0, column.min(150.0), 110.0], 100.0);
            }
            add(Form::Square, &[44.0], 0.0);
        }
        add(Form::Dot, &[12.0], 0.0);
        let richest = match nodes {
            _ if !self.has_cards || nodes <= MOST_IN_FULL => Form::Wide,
            ..=MOST_AS_LINES => Form::Line,
            _ => Form::Square,
        };
        shapes.retain(|shape| shape.form >= richest);
        shapes
    }

    fn attempt(&self, shape: Shape, client: Size) -> Option<Arrangement> {
        let Size { width, height } = self.size;
        let attempt = Attempt { shape, client, top: self.top + EDGE, bottom: height - EDGE, width };
        if self.has_cards { attempt.cities(&self.groups) } else { self.one_place(attempt) }
    }

    /// Nodes in rows, and their clients in rows below them.
    fn one_place(&self, attempt: Attempt) -> Option<Arrangement> {
        let Attempt { shape, client, top, bottom, width } = attempt;
        let (nodes, clients) = self.groups[0];
        let tile = Size { width: shape.width, height: shape.height };
        let fitting = |one: f64| ((width - 2.0 * EDGE + PADDING) / (one + PADDING)) as usize;
        let (rows, client_rows) =
            (nodes.div_ceil(fitting(tile.width).max(1)), clients.div_ceil(fitting(client.width).max(1)));
        let (columns, client_columns) = (nodes.div_ceil(rows.max(1)), clients.div_ceil(client_rows.max(1)));
        let left = if columns == 1 && nodes > 1 { COLUMN_LINKS } else { EDGE };
        let spread = |count: usize, one: f64, most: f64| {
            ((width - left - EDGE) / count.max(1) as f64 - one).clamp(PADDING, most)
        };
        let gap = spread(columns, tile.width, 2.5 * LINK);
        let shows_all_links = nodes <= if rows == 1 { MOST_LINKED } else { 2 };
        // Below a row of nodes, the links between them hang in arcs.
        let arcs =
            if rows == 1 && shows_all_links { 16.0 * nodes.saturating_sub(2) as f64 + 10.0 } else { 0.0 };
        let least_reach = arcs.max(if columns == 1 { PADDING } else { 20.0 });
        let client_height = client_rows as f64 * (client.height + PADDING) - PADDING;
        let mut free =
            bottom - top - rows as f64 * (tile.height + PADDING) + PADDING - least_reach - client_height;
        if free < 0.0
            || fitting(tile.width).min(fitting(client.width)) == 0
            || shape.form == Form::Wide && rows > 1
        {
            return None;
        }
        if is_enlarged(shape) && (rows > 2 || gap < LINK) {
            return None;
        }
        let mut take = |most: f64, times: usize| {
            let each = (free / times.max(1) as f64).min(most).max(0.0);
            free -= each * times as f64;
            each
        };
        let row_gap = PADDING + take(if columns == 1 { 4.0 } else { LINK }, rows.saturating_sub(1));
        let reach = least_reach + take(LINK + 10.0 - least_reach, 1);
        let first = top + free / 2.0;
        let middle = f64::midpoint(left, width - EDGE);
        let tiles = grid(nodes, columns, tile, (gap, row_gap), Point::new(middle, first));
        let below = Point::new(width / 2.0, first + rows as f64 * (tile.height + row_gap) - row_gap + reach);
        let client_gap = spread(client_columns, client.width, width);
        let group = Group {
            card: None,
            nodes: tiles,
            clients: grid(clients, client_columns, client, (client_gap, PADDING), below),
        };
        Some(Arrangement { shape, groups: vec![group], shows_all_links })
    }
}

impl Attempt {
    /// Tries flat cards before tall ones, and two rows of cards before one row or more rows.
    fn cities(self, groups: &[(usize, usize)]) -> Option<Arrangement> {
        let most = groups.iter().map(|(nodes, _)| *nodes).max().unwrap_or(1).max(1);
        let is_stacked = matches!(self.shape.form, Form::Short | Form::Line | Form::Keys);
        let mut widths: Vec<usize> = (1..=most).map(|rows| most.div_ceil(rows)).collect();
        widths.dedup();
        if is_stacked {
            widths.reverse();
        }
        // Narrower tiles are better than a city with another row.
        if is_enlarged(self.shape) || self.shape.form == Form::Full && self.shape.width > NARROWEST_FULL {
            widths.truncate(1);
        }
        let count = groups.len();
        let row_counts = [2, 1].into_iter().filter(|rows| *rows == 1 || count > 2).chain((3..=count).take(6));
        let row_counts = row_counts.chain((count == 2).then_some(2));
        // Higher tiles aren't worth squeezing the cities into one row either.
        let is_high = self.shape.form == Form::Full && self.shape.height > Form::Full.height();
        let row_counts = row_counts.filter(|rows| !is_high || count <= 2 || *rows == 2);
        widths.into_iter().find_map(|columns| {
            row_counts.clone().find_map(|rows| {
                let reaches = [LINK, 16.0].into_iter();
                reaches
                    .map(|reach| self.place_cities(groups, columns, rows, reach))
                    .find(|found| self.is_clear(found))
            })
        })
    }

    /// Cities alternate between the rows, so that they stay in order from west to east.
    fn place_cities(self, groups: &[(usize, usize)], columns: usize, rows: usize, reach: f64) -> Arrangement {
        let count = groups.len();
        let (across, is_staggered) = (count.div_ceil(rows), !count.is_multiple_of(rows));
        let place = |(index, &(nodes, clients)): (usize, &(usize, usize))| {
            let (row, column) = (index % rows, index / rows);
            let shift = if is_staggered && row >= count % rows { 0.5 } else { 0.0 };
            let fraction = |at: f64, of: usize| if of > 1 { at / (of - 1) as f64 } else { 0.5 };
            let (x, y) = (fraction(column as f64 + shift, across), fraction(row as f64, rows));
            // The last row has nothing below it that would hide a short arrow.
            let reach = if rows > 1 && row + 1 == rows { reach.min(22.0) } else { reach };
            let (mut group, size) =
                self.city(nodes, clients, columns, reach, if across == 1 { 1.0 } else { x });
            let left = if across == 1 { COLUMN_LINKS } else { EDGE };
            let spare = self.width - left - EDGE - size.width;
            // Cards that leave room for their links also keep a little away from the edge.
            let inset = ((spare - (across - 1) as f64 * (size.width + LINK)) / 8.0).clamp(0.0, 40.0);
            let inset = if is_staggered { inset.min(8.0) } else { inset };
            let top = if rows == 1 {
                let tallest = groups
                    .iter()
                    .map(|(nodes, clients)| self.city(*nodes, *clients, columns, reach, x).1.height);
                let arches = if count > 2 || spare < size.width + LINK { ARCHES } else { 0.0 };
                self.top
                    + arches
                    + ((self.bottom - self.top - arches - tallest.fold(0.0, f64::max)) / 2.0).max(0.0)
            } else {
                self.top + y * (self.bottom - self.top - size.height)
            };
            for area in group.card.iter_mut().chain(&mut group.nodes).chain(&mut group.clients) {
                area.x += left + inset + x * (spare - 2.0 * inset) + size.width / 2.0;
                area.y += top;
            }
            group
        };
        let groups = groups.iter().enumerate().map(place).collect();
        Arrangement { shape: self.shape, groups, shows_all_links: true }
    }

    /// A card with its clients below it, hanging from the origin, and its size. `side` is where the city is on the map, from 0
    /// on the left to 1 on the right. Its clients keep to the outer side, away from the links.
    fn city(self, nodes: usize, clients: usize, columns: usize, reach: f64, side: f64) -> (Group, Size) {
        let Self { shape, mut client, .. } = self;
        let tile = Size { width: shape.width, height: shape.height };
        let columns = columns.min(nodes).max(1);
        let gap = if shape.form == Form::Line { 3.0 } else { PADDING };
        let first = SIGN + PADDING + if shape.form == Form::Dot { COUNT_LINE } else { 0.0 };
        let card = Size {
            width: (columns as f64 * (tile.width + gap) - gap + 2.0 * PADDING).max(100.0),
            height: first + nodes.div_ceil(columns) as f64 * (tile.height + gap) - gap + PADDING,
        };
        if client == CLIENTS[1] {
            client.width = card.width.min(128.0);
        }
        let across = (((card.width + PADDING) / (client.width + PADDING)) as usize).clamp(1, clients.max(1));
        let spare = card.width - across as f64 * (client.width + PADDING) + PADDING;
        let below = Point::new(spare.max(0.0) * if side > 0.5 { 0.5 } else { -0.5 }, card.height + reach);
        let group = Group {
            card: Some(at(-card.width / 2.0, 0.0, card)),
            nodes: grid(nodes, columns, tile, (gap, gap), Point::new(0.0, first)),
            clients: grid(clients, across, client, (PADDING, PADDING), below),
        };
        let height = group.clients.last().map_or(card.height, |last| last.bottom());
        let width = if clients > 0 { card.width.max(client.width) } else { card.width };
        (group, Size { width, height })
    }

    fn is_clear(self, found: &Arrangement) -> bool {
        let parts = found.groups.iter().flat_map(|group| group.card.iter().chain(&group.clients));
        let parts: Vec<Rect> = parts.copied().collect();
        let is_within = |area: &Rect| {
            area.inside(Size { width: self.width, height: self.bottom + 0.5 }) && area.y > self.top - 0.5
        };
        let is_free = |(index, area): (usize, &Rect)| {
            let padded = area.grown(3.0);
            parts[..index].iter().all(|other| other.overlap(&padded) == 0.0)
        };
        if !parts.iter().all(is_within) || !parts.iter().enumerate().all(is_free) {
            return false;
        }
        let cards: Vec<Rect> = found.groups.iter().filter_map(|group| group.card).collect();
        let router =
            Router { obstacles: &parts, size: Size { width: self.width, height: self.bottom + EDGE } };
        let is_linked = |(index, a): (usize, &Rect)| {
            cards[..index].iter().all(|b| router.is_clickable(router.between(*a, *b)))
        };
        // A second row that begins too high would hide the links of the first.
        let top = |card: Rect| card.y;
        let is_wedged =
            matches!(cards[..], [a, b, ..] if top(b) > top(a) + 1.0 && top(b) < a.centre().y + SIGN);
        !is_wedged && (cards.len() > MOST_CHECKED || cards.iter().enumerate().all(is_linked))
    }
}

/// Such tiles aren't worth an extra row.
fn is_enlarged(shape: Shape) -> bool {
    shape.form == Form::Full && (shape.width > 96.0 || shape.height > Form::Full.height())
}

/// A rectangle by its upper left corner.
pub(super) fn at(x: f64, y: f64, Size { width, height }: Size) -> Rect {
    Rect::new(x, y, width, height)
}

/// Rectangles in rows, below the middle of their top edge.
fn grid(count: usize, columns: usize, size: Size, (gap, row_gap): (f64, f64), top: Point) -> Vec<Rect> {
    let left = top.x - (columns as f64 * (size.width + gap) - gap) / 2.0;
    let place = |index: usize| {
        let (column, row) = ((index % columns) as f64, (index / columns) as f64);
        at(left + column * (size.width + gap), top.y + row * (size.height + row_gap), size)
    };
    (0..count).map(place).collect()
}
