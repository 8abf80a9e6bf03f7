//! The comparison panel: how the settings of two runs differ, and their guarantees, metrics and charts.

use std::rc::Rc;

use netsplit_chart_page::ChartView;
use netsplit_lab::compare::side_by_side::{
    self, CompareTable, Difference, MetricComparison, Preset, ResultComparison,
};
use netsplit_lab::results::checks::{CheckResult, Trend};
use netsplit_lab::state::workspace::runs::Sides;

use super::texts;
use crate::inspect::charts::spread_choice;
use crate::state::widgets::buttons::link;
use crate::state::widgets::icons::result_icon;
use crate::state::widgets::prelude::*;
use crate::state::widgets::tables::head;

#[component]
pub(crate) fn ComparePanel(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &mut *handle.write();
    let Some(titles) = lab.side_titles() else {
        return html! { <p class="nothing">{ texts::NO_SECOND_RUN }</p> };
    };
    let table = side_by_side::table(&mut lab.workspace.runs, lab.inspect.percentiles.quantity());

    let [latency, spread] = &table.charts;
    // Two protocols differ in every setting.
    let is_long = table.differs.len() > 3;
    let changes = Sides::ALL
        .into_iter()
        .find(|(sides, ..)| *sides == lab.workspace.runs.chosen())
        .map_or("", |(.., words)| words);
    html! {
        <div class="compare-panel columns">
            if !table.gist().is_empty() {
                <div><p class="small">{ texts::SO_FAR }</p>{ gist(&table, &titles) }</div>
            }
            <div class="compare-changes">
                { offered(&table.presets, table.differs.is_empty(), changes, handle) }
                if !is_long { { differs(&table.differs) } }
            </div>
            <details data-control="compare-all">
                <summary>{ texts::GUARANTEES_AND_METRICS }</summary>
                if is_long { { differs(&table.differs) } }
                { check_rows(&table.results) }
                { metric_rows(&table) }
                <ChartView figure={Rc::new(latency.clone())} />
                <label class="chart-choice">{ texts::SHOWN }{ spread_choice("compare-spread", lab.inspect.percentiles.quantity(), handle) }</label>
                <ChartView figure={Rc::new(spread.clone())} />
            </details>
        </div>
    }
}

fn gist(table: &CompareTable, titles: &[String; 2]) -> Html {
    let figure = |row: &MetricComparison| {
        let side = |place: usize, worse: Trend| {
            html! {
                <p class={(row.trend == worse).then_some("compare-worse")}><b>{ row.texts[place].clone() }</b>{ " " }{ row.figure.unit.to_owned() }<small>{ titles[place].clone() }</small></p>
            }
        };
        html! {
            <div class="gist">
                <h3>{ row.figure.metric.title.clone() }</h3>{ side(0, Trend::Better) }{ side(1, Trend::Worse) }
            </div>
        }
    };
    table.gist().into_iter().map(figure).collect()
}

/// The suggested changes. Expanded while run B is still identical to run A.
fn offered(presets: &[Preset], open: bool, changes: &str, handle: &Handle) -> Html {
    html! {
        <details class="compare-offered" data-control="compare-with" {open}>
            <summary>{ texts::CHANGE_ONE_THING }</summary>
            <div class="compare-presets">
                { for presets.iter().enumerate().map(|(number, preset)| {
                    let make = handle.to(To::A).press(move |lab, _| side_by_side::apply_preset(&mut lab.workspace, number));
                    html! {
                        <button type="button" data-control={format!("compare-with-{number}")} onclick={make}>
                            { preset.text }<span>{ preset.hint.clone() }</span>
                        </button>
                    }
                }) }
            </div>
            <p class="small">{ texts::ONE_DIFFERENCE }
                { link("compare-set-up", texts::CHANGE_SET_UP_LINK, handle.press(|lab, _| lab.workspace.page.open_panel(Panel::SETUP, &mut lab.workspace.out))) }
                { texts::set_up_changes(changes) }</p>
        </details>
    }
}

fn differs(rows: &[Difference]) -> Html {
    html! {
        <>
            <h3>{ texts::WHAT_DIFFERS }</h3>
            if rows.is_empty() {
                <p class="small" data-differs="0">{ texts::NOTHING_DIFFERS }</p>
            } else {
                <table class="compare-table" data-differs={rows.len().to_string()}>
                    { head(texts::SETTING, &["A", "B"]) }
                    <tbody>{ for rows.iter().map(|row| html! {
                        <tr><th scope="row">{ row.what.clone() }</th><td class="words">{ row.a.clone() }</td><td class="words">{ row.b.clone() }</td></tr>
                    }) }</tbody>
                </table>
            }
        </>
    }
}

fn way(trend: Trend) -> &'static str {
    match trend {
        Trend::Better => "compare-better",
        Trend::Worse => "compare-worse",
        Trend::Same => "compare-same",
    }
}

fn check_rows(rows: &[ResultComparison]) -> Html {
    let state = |check: &CheckResult| {
        let (look, state) = check.look();
        html! { <td class={classes!("compare-state", look)}>{ result_icon(check.sign()) }<span>{ state }</span></td> }
    };
    let row = |row: &ResultComparison| {
        let (class, [a, b]) = (way(row.trend), &row.results);
        html! {
            <tr>
                <th scope="row" title={a.explanation}>{ a.title }</th>
                { state(a) }
                { state(b) }
                <td {class}>{ row.word }</td>
            </tr>
        }
    };
    html! {
        <>
            <h3>{ texts::PROMISES }</h3>
            <table class="compare-table">
                { head(texts::GUARANTEE, &["A", "B", texts::B_IS]) }
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        </>
    }
}

fn metric_rows(table: &CompareTable) -> Html {
    let row = |row: &MetricComparison| {
        let (class, metric) = (way(row.trend), &row.figure.metric);
        let raw = |value: Option<f64>| value.map(|value| value.to_string());
        html! {
            <tr data-compare={metric.name.clone()} data-a={raw(row.values[0])} data-b={raw(row.values[1])}
                data-difference={raw(row.difference)} data-trend={row.word}>
                <th scope="row" title={metric.meaning}>{ metric.title.clone() }
                    if !row.figure.unit.is_empty() { <span class="unit">{ format!(", {}", row.figure.unit) }</span> }</th>
                <td>{ row.texts[0].clone() }</td>
                <td>{ row.texts[1].clone() }</td>
                <td {class}>{ row.text.clone() }<span class="word">{ row.word }</span></td>
            </tr>
        }
    };
    let part = |first: bool| {
        html! {
            <table class="compare-table">
                { head(texts::METRIC, &["A", "B", "B − A"]) }
                <tbody>{ for table.metrics.iter().filter(|row| row.first == first).map(row) }</tbody>
            </table>
        }
    };
    html! {
        <>
            <h3>{ texts::METRICS }</h3>
            <p class="small">{ texts::WHOLE_RUN_HINT }</p>
            { part(true) }
            <details data-control="compare-more">
                <summary>{ texts::ALL_METRICS }</summary>
                { part(false) }
            </details>
        </>
    }
}
