//! The timeline in pixels: a lane for each client, with overlapping operations stacked. Only operations in view are visited,
//! and only as many are drawn as fit.

use netsplit_sim::history::Operation;
use netsplit_sim::ids::OpId;

use super::Operations;
use crate::inspect::views::time_window::Window;
use crate::state::run::Run;

pub const ROW: f64 = 22.0;
const GAP: f64 = 8.0;
const ROWS: usize = 5;
const BARS: usize = 400;

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub op: OpId,
    pub from: f64,
    pub to: f64,
    pub y: f64,
    /// The x coordinate of its linearization point.
    pub point: Option<f64>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bars {
    /// By client: top and bottom of its lane.
    pub lanes: Vec<(f64, f64)>,
    pub bars: Vec<Bar>,
    pub left_out: usize,
    pub axis: f64,
}

/// The operations in view. Witnesses of violated guarantees and the selected one are always drawn.
pub fn bars(run: &Run, state: &Operations, window: &Window, selected: Option<OpId>) -> Bars {
    let mut drawn = Bars { axis: GAP / 2.0, ..Bars::default() };
    for rows in &state.lanes {
        let top = drawn.axis;
        for (number, row) in rows.iter().enumerate() {
            let mut free_from = f64::MIN;
            for operation in in_view(run, window, row) {
                let op = operation.id;
                let from = window.x_inside(operation.invoked);
                let end = operation.returned.unwrap_or(run.session.now());
                let to = window.x_inside(end).max(from + 3.0).min(window.right());
                let from = from.min(to - 3.0).max(window.left);
                let has_room = drawn.bars.len() < BARS && to >= free_from + 1.0;
                if number < ROWS && (has_room || selected == Some(op) || state.is_witness(op)) {
                    free_from = to;
                    let point = point(run, &state.points, window, op).map(|x| x.clamp(from, to));
                    drawn.bars.push(Bar { op, from, to, y: top + number as f64 * ROW, point });
                } else {
                    drawn.left_out += 1;
                }
            }
        }
        let bottom = top + rows.len().clamp(1, ROWS) as f64 * ROW;
        drawn.lanes.push((top, bottom));
        drawn.axis = bottom + GAP;
    }
    drawn
}

fn in_view<'a>(
    run: &'a Run,
    window: &Window,
    row: &'a [OpId],
) -> impl Iterator<Item = &'a Operation> + use<'a> {
    let (from, to) = (window.from(), window.to());
    let find = |op: &OpId| &run.session.cluster().history().operations[op.index()];
    let first = row.partition_point(|op| find(op).invoked < from).saturating_sub(1);
    let called = row[first..].iter().map(find).take_while(move |operation| operation.invoked <= to);
    called.filter(move |operation| operation.returned.is_none_or(|at| at >= from))
}

/// The x coordinate of an operation's linearization point, if that is known and in view.
fn point(run: &Run, points: &[(OpId, u64)], window: &Window, op: OpId) -> Option<f64> {
    let place = points.binary_search_by_key(&op, |(op, _)| *op).ok()?;
    let x = window.x(run.session.cluster().trace().get(points[place].1 as usize)?.at) + 2.0;
    (window.left..=window.right()).contains(&x).then_some(x)
}
