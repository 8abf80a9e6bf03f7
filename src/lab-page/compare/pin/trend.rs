//! The view that plots the pinned setting's trend.

use netsplit_chart_page::PlotView as PlotPicture;
use netsplit_geometry::css_percent;
use netsplit_lab::compare::pin::trend::Trend;
use netsplit_lab::compare::pin::trend::view::{PlotView, Stop, View};
use netsplit_lab::results::status::Tone;
use netsplit_lab::state::views::Kind;

use super::{controls, onmove, switches, texts};
use crate::results::buttons::Buttons;
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::prelude::*;

pub(crate) static TREND: ViewCode = ViewCode {
    class: |_| Some("with-trend"),
    controls,
    ..ViewCode::new(Kind::Trend, Column::BelowHeadline { body, buttons })
};

fn body(handle: &Handle, _: Tone) -> Html {
    let lab = handle.read();
    let trend = lab.works.get::<Trend>().and_then(|trend| trend.view(lab.run(Side::A)));
    html! { <TrendColumn {trend} onmove={onmove(handle)} /> }
}

fn buttons(handle: &Handle, buttons: Buttons) -> Html {
    Buttons { switches: switches(handle), capacity: None, ..buttons }.row()
}

fn length(fraction: f64) -> String {
    css_percent(100.0 * fraction)
}

#[derive(Properties, PartialEq)]
struct Props {
    /// It gets a position on the slider.
    onmove: Callback<String>,
    /// `None` until the run's own value has been tried.
    trend: Option<View>,
}

#[component]
fn TrendColumn(Props { onmove, trend }: &Props) -> Html {
    let Some(View { plots, setting, stops, is_final }) = trend.clone() else {
        return html! { <section class="trend" aria-busy="true" aria-label={texts::TREND} /> };
    };
    let label = |stop: &Stop| {
        html! { <text class={stop.is_current.then_some("current")} x={length(stop.x)} y="1em">{ stop.label.clone() }</text> }
    };
    html! {
        <section class="trend" aria-label={texts::TREND} data-trend={if is_final { "final" } else { "counting" }}>
            <>{ for plots.into_iter().map(|one| plot(one, &stops, onmove)) }</>
            <svg class="trend-stops" aria-hidden="true">{ for stops.iter().map(label) }</svg>
            <p class="trend-setting">{ setting }</p>
        </section>
    }
}

/// The keyboard uses the slider, so the points take only clicks.
fn plot(
    PlotView { id, title, note, reading, tone, plot, points }: PlotView,
    stops: &[Stop],
    onmove: &Callback<String>,
) -> Html {
    let width = 1.0 / stops.len() as f64;
    let point = |(stop, point): (&Stop, &Option<(f64, String, f64)>)| {
        let position = stop.position.to_string();
        html! {
            <g data-stop={stop.label.clone()} data-value={point.as_ref().map(|(value, ..)| value.to_string())}
                onclick={onmove.reform(move |_| position.clone())}>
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
