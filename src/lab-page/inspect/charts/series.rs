//! Charts over time. Each can be read as a table and saved.

use std::rc::Rc;

use netsplit_chart_page::ChartView;
use netsplit_lab::inspect::charts::choice::{ChartKind, Kinds, TIME_RANGES};

use super::texts;
use crate::inspect::charts::{choice, spread_choice};
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;

/// `lit` are the operations to highlight.
pub(crate) fn view(handle: &Handle, lit: &[OpId]) -> Html {
    let lab = &mut *handle.write();
    let side = lab.shown_side();
    let figure = Rc::new(lab.inspect.views[side].charts.draw(
        &mut lab.workspace.runs[side],
        lab.inspect.percentiles.quantity(),
        lit,
    ));
    let ((chart, kinds), charts) =
        (lab.shown_views().charts.shown(lab.shown_run()), &lab.shown_views().charts);
    let has_viewpoint = lab.shown_run().viewpoint.is_some();
    let all: Vec<_> =
        ChartKind::ALL.into_iter().filter(|(chart, ..)| !has_viewpoint || chart.is_own()).collect();
    let select = handle.on(|lab, side, op| lab.run_mut(side).select(Some(Selected::Operation(op))));
    html! {
        <div class="series" data-chart={chart.name()} data-windows={figure.table.rows.len().to_string()}>
            <div class="series-controls">
                { choice("series-chart", texts::CHART, &all, chart, handle.on(|lab, side, chart| lab.inspect.views[side].charts.choose_chart(chart))) }
                if chart.takes_kinds() {
                    { choice("series-kinds", texts::OPERATION_TYPE, &Kinds::ALL, kinds, handle.on(|lab, side, kinds| lab.inspect.views[side].charts.choose_kinds(kinds))) }
                }
                if chart == ChartKind::Distribution { { spread_choice("series-spread", lab.inspect.percentiles.quantity(), handle) } }
                { choice("series-reach", texts::TIME_RANGE, &TIME_RANGES, charts.reach(), handle.on(|lab, side, reach| lab.inspect.views[side].charts.choose_reach(reach))) }
            </div>
            <ChartView {figure} {select} />
            if chart == ChartKind::Latency { { press("series-operations", texts::SAVE_OPERATIONS, handle.hand_out(|lab, side| lab.inspect.views[side].charts.save_operations(&mut lab.workspace.runs[side], &mut lab.workspace.out))) } }
        </div>
    }
}
