//! The picture of a question, as plain data. Parts of it can be the question's choices.

use netsplit_diagram::draw::geometry::Point;
use netsplit_diagram::{Canvas, Overlay, Picture, Recording, View, draw, narration};

use crate::question::joined;
use crate::texts;

pub enum Figure {
    Table(Table),
    Map(Map),
    /// The run that explains the answer takes its place afterwards.
    Diagram(Box<Diagram>),
}

/// The state of some nodes, one in each row, with the cells aligned in columns.
#[derive(Default)]
pub struct Table {
    /// The heading of the rows' names, followed by those of the columns. It may be empty.
    pub headings: Vec<String>,
    pub rows: Vec<Row>,
}

impl Table {
    /// A row for screen readers, such as `B2, from Bo: Ada 0, Bo 2, Chie 1`.
    pub fn spoken(&self, row: &Row) -> String {
        let cell = |(index, cell): (usize, &Cell)| match self.headings.get(index + 1) {
            Some(number) if number.parse::<usize>().is_ok() => {
                texts::numbered_cell(&cell.text, &self.headings[0], number)
            }
            Some(heading) => format!("{heading} {}", cell.text),
            None => cell.text.clone(),
        };
        let name = joined([&row.name, &row.note].into_iter().filter(|part| !part.is_empty()), ", ");
        let cells = joined(row.cells.iter().enumerate().map(cell), ", ");
        texts::named(name, if cells.is_empty() { texts::NONE } else { &cells })
    }
}

#[derive(Default)]
pub struct Row {
    pub name: String,
    pub cells: Vec<Cell>,
    pub note: String,
    /// Whether the node takes no part. The note says why.
    pub is_absent: bool,
    /// The index of the choice that selecting this row makes.
    pub choice: Option<usize>,
}

pub struct Cell {
    pub text: String,
    /// An index into the diagram's palette.
    pub colour: Option<usize>,
}

impl Cell {
    pub(crate) fn plain(text: impl ToString) -> Self {
        Self { text: text.to_string(), colour: None }
    }

    pub(crate) fn coloured(text: impl ToString, colour: usize) -> Self {
        Self { text: text.to_string(), colour: Some(colour) }
    }
}

/// Nodes and keys at positions in a picture whose width is [`Map::SIZE`].
#[derive(Default)]
pub struct Map {
    /// The same facts in words, for screen readers.
    pub description: String,
    /// SVG path data for the links or the ring.
    pub lines: String,
    /// SVG path data for the parts of the lines that decide the answer. They are highlighted afterwards.
    pub decisive_lines: String,
    /// SVG path data for the links that are cut.
    pub cut_lines: String,
    pub marks: Vec<Mark>,
    /// `None` for a square.
    pub height: Option<f64>,
    /// The rows of a table that goes with the map. Most maps have none.
    pub events: Vec<Event>,
}

pub struct Event {
    pub time: String,
    pub text: String,
}

impl Map {
    pub const SIZE: f64 = 340.0;

    pub(crate) fn with_height(height: f64) -> Self {
        Self { height: Some(height), ..Self::default() }
    }

    /// Adds a mark, and returns its position.
    pub(crate) fn add(&mut self, x: f64, y: f64, text: impl Into<String>, shape: Shape) -> Point {
        let at = Point { x, y };
        self.marks.push(Mark { at, text: text.into(), shape });
        at
    }

    /// SVG path data for a straight line.
    pub(crate) fn line(from: Point, to: Point) -> String {
        format!("M{:.0} {:.0}L{:.0} {:.0}", from.x, from.y, to.x, to.y)
    }

    /// The point at a distance from the centre, a fraction of a turn clockwise from the top.
    pub(crate) fn point(turn: f64, distance: f64) -> Point {
        let (angle, centre) = (turn * std::f64::consts::TAU, Self::SIZE / 2.0);
        Point { x: centre + distance * libm::sin(angle), y: centre - distance * libm::cos(angle) }
    }
}

pub struct Mark {
    pub at: Point,
    pub text: String,
    pub shape: Shape,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Node,
    /// The node that the question is about.
    MainNode,
    CrashedNode,
    Shop,
    /// A shop whose window shows this number of free seats.
    ShopWithSeats(u32),
    /// The shop whose seats the question asks about.
    UnknownShop,
    /// A word in the window of a [`Shape::Shop`].
    Sign,
    /// The label on a link that is cut.
    Cut,
    Client,
    /// A key, with the index of the choice that selecting it makes.
    Key(usize),
    Label,
}

/// A window of a run on a space-time diagram.
#[derive(Clone)]
pub struct Diagram {
    pub recording: Recording,
    pub view: View,
    pub overlay: Overlay,
}

impl Diagram {
    /// Draws the run up to a fraction of the window.
    pub fn draw(&self, fraction: f64, canvas: Canvas) -> Picture {
        let from = self.recording.scope.from;
        let now = netsplit_sim::time::Time(from.0 + (self.view.to.since(from).0 as f64 * fraction) as u64);
        draw(&self.recording, &View { now, ..self.view.clone() }, &self.overlay, canvas)
    }

    /// The events as sentences, for screen readers.
    pub fn events(&self) -> Vec<String> {
        narration::events(&self.recording, &self.view)
    }
}
