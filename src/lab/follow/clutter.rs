//! A coarse raster of the map, with the cost of drawing over each cell.

use crate::geometry::{Curve, Point, Rect, Size};

/// The side of a cell, in pixels.
const CELL: f64 = 4.0;
const OFF_THE_MAP: f64 = 60.0;
/// The distance between the points at which a curve is painted or measured.
const STEP: f64 = 5.0;

pub(super) struct Clutter {
    columns: usize,
    rows: usize,
    cells: Vec<f32>,
}

impl Clutter {
    pub(super) fn new(size: Size) -> Self {
        let (columns, rows) = ((size.width / CELL) as usize, (size.height / CELL) as usize);
        Self { columns, rows, cells: vec![0.0; columns * rows] }
    }

    fn index(&self, point: Point) -> Option<usize> {
        let (column, row) = ((point.x / CELL) as usize, (point.y / CELL) as usize);
        (point.x >= 0.0 && point.y >= 0.0 && column < self.columns && row < self.rows)
            .then(|| row * self.columns + column)
    }

    fn at(&self, point: Point) -> f64 {
        self.index(point).map_or(OFF_THE_MAP, |index| self.cells[index].into())
    }

    /// A negative weight erases.
    pub(super) fn paint(&mut self, area: Rect, weight: f32) {
        for point in cells_of(area) {
            if let Some(index) = self.index(point) {
                self.cells[index] += weight;
            }
        }
    }

    /// Paints a band that is wide enough to keep a parallel curve apart.
    pub(super) fn paint_curve(&mut self, curve: Curve, weight: f32) {
        points_of(curve).for_each(|point| self.paint(Rect::around(point, 7.0, 7.0), weight));
    }

    /// The sum of the weights of its cells.
    pub(super) fn under(&self, area: Rect) -> f64 {
        cells_of(area).map(|point| self.at(point)).sum()
    }

    /// The curve's length, with each stretch weighted by what it crosses.
    pub(super) fn along(&self, curve: Curve) -> f64 {
        points_of(curve).map(|point| self.at(point)).sum::<f64>() * STEP
    }
}

pub(super) fn length(curve: Curve) -> f64 {
    let at = |quarter: u8| curve.at(f64::from(quarter) / 4.0);
    (0..4).map(|quarter| at(quarter).distance(at(quarter + 1))).sum()
}

fn points_of(curve: Curve) -> impl Iterator<Item = Point> {
    let count = (length(curve) / STEP) as u32 + 1;
    (0..count).map(move |step| curve.at((f64::from(step) + 0.5) / f64::from(count)))
}

/// The centres of the cells whose centres are in an area.
fn cells_of(area: Rect) -> impl Iterator<Item = Point> {
    let cells = |centre: f64, half: f64| {
        libm::round((centre - half) / CELL) as i32..libm::round((centre + half) / CELL) as i32
    };
    let middle = |cell: i32| (f64::from(cell) + 0.5) * CELL;
    let columns = cells(area.centre().x, area.half_width());
    cells(area.centre().y, area.half_height())
        .flat_map(move |row| columns.clone().map(move |column| Point::new(middle(column), middle(row))))
}
