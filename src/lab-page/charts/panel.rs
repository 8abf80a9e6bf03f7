//! Charts over time. Each can be read as a table and saved.

use std::rc::Rc;

use netsplit_lab::charts::choice::{Chart as Kind, Kinds, REACHES};
use netsplit_lab::charts::shown;

use crate::charts::{Chart, choice, spread_choice};
use crate::widgets::fields::press;
use crate::widgets::prelude::*;

pub(crate) const PANEL: Tab = Tab::new::<Charts>(Panel::CHARTS, texts::CHARTS_TAB);

#[component]
fn Charts(LiveProps { live }: &LiveProps) -> Html {
    let lab = &mut *live.write();
    let figure = Rc::new(lab.chart());
    let ((chart, kinds), charts) = (shown(lab.run()), &lab.run().views.charts);
    let has_eyes = lab.run().ground.attention.eyes.is_some();
    let all: Vec<_> = Kind::ALL.into_iter().filter(|(chart, ..)| !has_eyes || chart.is_own()).collect();
    let select = live.on(|lab, op| lab.select(Some(Selected::Operation(op))));
    html! {
        <div class="series" data-chart={chart.name()} data-windows={figure.table.rows.len().to_string()}>
            <div class="series-controls">
                { choice("series-chart", texts::CHART, &all, chart, live.on(Lab::choose_chart)) }
                if chart.takes_kinds() {
                    { choice("series-kinds", texts::WHICH_OPERATIONS, &Kinds::ALL, kinds, live.on(Lab::choose_kinds)) }
                }
                if chart == Kind::Distribution { { spread_choice("series-spread", lab.shown().spread, live) } }
                { choice("series-reach", texts::WHICH_TIME, &REACHES, charts.reach, live.on(Lab::choose_reach)) }
                if chart == Kind::Latency { { press("series-operations", texts::SAVE_OPERATIONS, live.press(Lab::save_operations)) } }
            </div>
            <Chart {figure} {select} />
        </div>
    }
}
