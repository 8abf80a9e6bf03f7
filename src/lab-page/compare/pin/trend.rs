//! The plots of the pinned setting's trend, and the links that switch the column.

use netsplit_chart_page::PlotView as PlotPicture;
use netsplit_geometry::css_percent;
use netsplit_lab::compare::pin::Column;
use netsplit_lab::compare::pin::trend::view::{PlotView, Stop, View};

use super::texts;
use crate::state::widgets::prelude::*;

fn length(fraction: f64) -> String {
    css_percent(100.0 * fraction)
}

#[component]
pub(crate) fn TrendColumn(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let Some(View { plots, setting, stops, is_final }) = lab.compare.pin.trend(lab.run(Side::A)) else {
        return html! { <section class="trend" aria-busy="true" aria-label={texts::TREND} /> };
    };
    let label = |stop: &Stop| {
        html! { <text class={stop.is_current.then_some("current")} x={length(stop.x)} y="1em">{ stop.label.clone() }</text> }
    };
    html! {
        <section class="trend" aria-label={texts::TREND} data-trend={if is_final { "final" } else { "counting" }}>
            <>{ for plots.into_iter().map(|one| plot(one, &stops, handle)) }</>
            <svg class="trend-stops" aria-hidden="true">{ for stops.iter().map(label) }</svg>
            <p class="trend-setting">{ setting }</p>
        </section>
    }
}

/// The keyboard uses the slider, so the points take only clicks.
fn plot(
    PlotView { id, title, note, reading, tone, plot, points }: PlotView,
    stops: &[Stop],
    handle: &Handle,
) -> Html {
    let width = 1.0 / stops.len() as f64;
    let point = |(stop, point): (&Stop, &Option<(f64, String, f64)>)| {
        let position = stop.position.to_string();
        html! {
            <g data-stop={stop.label.clone()} data-value={point.as_ref().map(|(value, ..)| value.to_string())}
                onclick={handle.press(move |lab, _| lab.move_pin(&position))}>
                <rect x={length(stop.x - width / 2.0)} width={length(width)} height="100%" />
                if let Some((_, label, height)) = point {
                    <text class={stop.is_current.then_some("current")} x={length(stop.x)} y={length(1.0 - height)} dy="-0.65em">{ label.clone() }</text>
                }
            </g>
        }
    };
    let spoken = |(stop, point): (&Stop, &Option<(f64, String, f64)>)| {
        Some(texts::value_at(&point.as_ref()?.1, &stop.label))
    };
    let spoken: Vec<String> = stops.iter().zip(&points).filter_map(spoken).collect();
    html! {
        <figure key={id} class={classes!("trend-plot", tone.class())} data-plot={id}>
            <figcaption><b>{ title }</b>{ " " }<small>{ note }</small>{ " " }<strong translate="no">{ reading }</strong></figcaption>
            <div class="trend-area">
                <PlotPicture {plot} />
                <svg class="trend-points" role="img" aria-label={spoken.join(", ")}>{ for stops.iter().zip(&points).map(point) }</svg>
            </div>
        </figure>
    }
}

pub(crate) fn switches(handle: &Handle) -> Html {
    let lab = handle.read();
    let switch = |(column, control, label): (Column, &'static str, &'static str)| {
        html! {
            <button key={control} type="button" class="text map-link" data-control={control} aria-pressed={(lab.compare.pin.column() == column).to_string()}
                onclick={handle.press(move |lab, _| lab.compare.pin.show(column))}>{ label }</button>
        }
    };
    let table = lab.compare.trade.has_table().then_some((Column::Table, "show-table", texts::TABLE));
    let all = [(Column::Trend, "show-trend", texts::TREND), (Column::Meters, "show-meters", texts::METERS)];
    html! { <div class="column-switches" role="group" aria-label={texts::COLUMN}>{ for all.into_iter().chain(table).map(switch) }</div> }
}
