//! The readings of the current stop, and the plots of all stops that the reader has seen.

use netsplit_chart::trend::ink;
use netsplit_chart_page::PlotView;
use netsplit_content::slider::SliderPlayer;
use netsplit_content::slider::plot::{Plot, Series};
use yew::prelude::*;

use super::track::{self, drag_area};
use super::{Input, texts};

pub(super) fn view(player: &SliderPlayer, input: &Callback<Input>) -> Html {
    let plots = if player.shows_plots() { &player.round().plots[..] } else { &[] };
    if !player.has_charts() || plots.is_empty() {
        return html! {
            <div class="sl-numbers">{ for plots.iter().map(|plot| number(player, plot)) }{ track::view(player, input) }</div>
        };
    }
    let plot = |(index, plot): (usize, &Plot)| {
        let is_selected = index == player.plot;
        html! {
            <>
                <button class="sl-reading" aria-pressed={is_selected.to_string()} onclick={input.reform(move |_| Input::SelectPlot(index))}>
                    <span class="sl-title"><b>{ plot.title.clone() }</b>{ " " }<small>{ plot.note() }</small></span>
                    { for plot.curves.iter().enumerate().map(|(curve, series)| reading(player, plot, curve, series)) }
                </button>
                <div class={classes!("sl-plot", is_selected.then_some("selected"))}>{ drag_area(player, input, chart(player, index)) }</div>
            </>
        }
    };
    html! {
        <div class="sl-plots" data-plots={if plots.len() > 2 { "many".to_owned() } else { plots.len().to_string() }}>
            { for plots.iter().enumerate().map(plot) }
            { track::view(player, input) }
        </div>
    }
}

/// A plot of one or two stops. The first stop's value stays beside the second's, once the reader has seen it.
fn number(player: &SliderPlayer, plot: &Plot) -> Html {
    let values = |(curve, series): (usize, &Series)| {
        let before = player.value(series, 0).filter(|_| player.stop() > 0 && player.is_plotted(0));
        html! {
            <>
                if let Some(before) = before { <span class="sl-before" translate="no">{ plot.unit.format(before) }{ " →" }</span> }
                { reading(player, plot, curve, series) }
            </>
        }
    };
    html! {
        <p class="sl-reading">
            <span class="sl-title"><b>{ plot.title.clone() }</b>{ " " }<small>{ plot.note() }</small></span>
            { for plot.curves.iter().enumerate().map(values) }
        </p>
    }
}

fn reading(player: &SliderPlayer, plot: &Plot, curve: usize, series: &Series) -> Html {
    let value = player.value(series, player.stop());
    let mark = plot.target.zip(value).map(|(target, value)| {
        let (sign, words) =
            if target.is_met_by(value) { ("✓ ", texts::MET) } else { ("✗ ", texts::MISSED) };
        html! { <span role="img" aria-label={words}>{ sign }</span> }
    });
    html! {
        <span class={classes!("sl-value", format!("sl-{}", ink(curve, plot.target, value)))}>
            <b translate="no">{ mark }{ value.map_or("–".to_owned(), |value| plot.unit.format(value)) }</b>{ " " }<small>{ series.name.clone() }</small>
        </span>
    }
}

fn chart(player: &SliderPlayer, index: usize) -> Html {
    let Some(trend) = player.trend(index) else { return Html::default() };
    let mut plot = trend.plot();
    // The slider below the plots labels the stops.
    plot.across.ticks.clear();
    html! { <PlotView {plot} /> }
}
