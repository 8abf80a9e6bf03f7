//! The panel with the checkers' results, charts and metrics.

use std::rc::Rc;

use netsplit_lab::charts::latency::latency;
use netsplit_lab::charts::visibility::strips;
use netsplit_lab::results::checks::{Figure, changed, highlighted_operations};
use netsplit_lab::share::files;
use netsplit_scenario::metrics::Series;

use crate::charts::Chart;
use crate::results::checks::Lamps;
use crate::widgets::fields::{head, link};
use crate::widgets::prelude::*;

pub(crate) const PANEL: Tab = Tab::new::<Clients>(Panel::CLIENTS, texts::CLIENTS_TAB);

#[component]
fn Clients(LiveProps { live }: &LiveProps) -> Html {
    let lit = live.look(|lab, side| highlighted_operations(&lab.checks, &mut lab.workspace, side));
    let lab = &*live.read();
    let figures = changed(lab.shown_run());
    let has_charts_below = lab.page().is_docked(Panel::CHARTS);
    let select = live.on(|lab, side, op| lab.run_mut(side).select(Some(Selected::Operation(op))));
    let save = |name: &'static str, data: Series| {
        live.press(move |lab, side| {
            files::save_csv(&mut lab.workspace.runs[side], name, data, &mut lab.workspace.out)
        })
    };
    html! {
        <>
            <Lamps live={live.clone()} />
            if !has_charts_below {
                <Chart figure={Rc::new(latency(lab.shown_run(), &lit))} select={select.clone()} save={save("latency", Series::Operations)} />
                <Chart figure={Rc::new(strips(lab.shown_run(), &lit))} {select} save={save("time-to-visible", Series::Writes)} />
                <p>{ link("more-charts", texts::MORE_CHARTS, live.press(|lab, _| lab.workspace.page.toggle_view(Panel::CHARTS))) }</p>
            }
            { self::figures(&figures) }
        </>
    }
}

fn figures(figures: &[Figure]) -> Html {
    let table = |first: bool| {
        let rows = figures.iter().filter(|figure| figure.first == first);
        let row = |figure: &Figure| html! { <FigureRow key={figure.metric.name.clone()} figure={figure.clone()} /> };
        html! { <table>{ head(texts::FIGURE, &[texts::SINCE_LAST_CHANGE, texts::WHOLE_RUN]) }<tbody>{ for rows.map(row) }</tbody></table> }
    };
    html! {
        <div class="figures">
            <h3>{ texts::FIGURES }</h3>
            { table(true) }
            <p class="small">{ texts::FIGURES_SAY }</p>
            <details>
                <summary>{ texts::MORE_FIGURES }</summary>
                { table(false) }
            </details>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FigureProps {
    figure: Figure,
}

#[component]
fn FigureRow(props: &FigureProps) -> Html {
    let figure = &props.figure;
    let open = use_state(|| false);
    let (is_open, set_open) = (*open, open.setter());
    let cell = |window: &'static str, value: Option<f64>, text: &str| {
        html! {
            <td data-metric={figure.metric.name.clone()} data-window={window} data-value={value.map(|value| value.to_string())}>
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
