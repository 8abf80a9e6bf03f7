//! The panel with the run's metrics, as charts and as numbers.

use std::rc::Rc;

use netsplit_chart_page::ChartView;
use netsplit_lab::inspect::charts::visibility::strips;
use netsplit_lab::results::checks::{MetricRow, changed, highlighted_operations};
use netsplit_lab::teach::share::files;
use netsplit_scenario::metrics::Series;

use super::{queries, texts};
use crate::inspect::charts::series;
use crate::state::widgets::prelude::*;
use crate::state::widgets::tables::head;
use crate::state::widgets::translate_unless_number;

pub(crate) const PANEL: PanelView = PanelView::new::<MetricsPanel>(Panel::METRICS, texts::METRICS_TAB);

#[component]
fn MetricsPanel(HandleProps { handle }: &HandleProps) -> Html {
    let lit = handle.look(|lab, side| highlighted_operations(&lab.results.checks, &mut lab.workspace, side));
    let series = series::view(handle, &lit);
    let lab = &*handle.read();
    let figures = changed(lab.shown_run());
    let select = handle.on(|lab, side, op| lab.run_mut(side).select(Some(Selected::Operation(op))));
    let save = handle.hand_out(|lab, side| {
        files::save_csv(
            &mut lab.workspace.runs[side],
            "time-to-visible",
            Series::Writes,
            &mut lab.workspace.out,
        );
    });
    html! {
        <div class="columns">
            <div>
                { series }
                <ChartView figure={Rc::new(strips(lab.shown_run(), &lit))} {select} {save} />
                if lab.shown_run().shows_shards() { { queries::list(lab) } }
            </div>
            { self::figures(&figures) }
        </div>
    }
}

fn figures(figures: &[MetricRow]) -> Html {
    let table = |first: bool| {
        let rows = figures.iter().filter(|figure| figure.first == first);
        let row = |figure: &MetricRow| html! { <MetricLine key={figure.metric.name.clone()} figure={figure.clone()} /> };
        html! { <table>{ head(texts::METRIC, &[texts::SINCE_LAST_CHANGE, texts::WHOLE_RUN]) }<tbody>{ for rows.map(row) }</tbody></table> }
    };
    html! {
        <div class="figures">
            { table(true) }
            <p class="small">{ texts::METRICS_HELP }</p>
            <details>
                <summary>{ texts::MORE_METRICS }</summary>
                { table(false) }
            </details>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct MetricProps {
    figure: MetricRow,
}

#[component]
fn MetricLine(props: &MetricProps) -> Html {
    let figure = &props.figure;
    let open = use_state(|| false);
    let (is_open, set_open) = (*open, open.setter());
    let cell = |window: &'static str, value: Option<f64>, text: &str| {
        html! {
            <td translate={translate_unless_number(text)} data-metric={figure.metric.name.clone()} data-window={window} data-value={value.map(|value| value.to_string())}>
                { text.to_owned() }
            </td>
        }
    };
    html! {
        <>
            <tr>
                <th scope="row">
                    <button type="button" class="text" onclick={move |_| set_open.set(!is_open)} aria-expanded={is_open.to_string()}>
                        { figure.metric.title.clone() }
                    </button>
                    if !figure.unit.is_empty() { <span class="unit">{ " " }{ figure.unit }</span> }
                </th>
                { cell("recent", figure.recent, &figure.texts[0]) }
                { cell("run", figure.metric.value, &figure.texts[1]) }
            </tr>
            if is_open { <tr class="meaning"><td colspan="3">{ figure.metric.meaning }{ "." }</td></tr> }
        </>
    }
}
