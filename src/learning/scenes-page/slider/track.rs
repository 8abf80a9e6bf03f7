//! The slider, and the pointer's gestures on it and on the plots.

use netsplit_content::slider::SliderPlayer;
use web_sys::Element;
use yew::prelude::*;

use super::{Input, percent, texts};

/// An area as wide as the x axis, in which a click or a drag moves the slider.
pub(super) fn drag_area(player: &SliderPlayer, input: &Callback<Input>, content: Html) -> Html {
    let axis = player.round().axis();
    // The content ignores the pointer, so the target is the area itself.
    let onclick = input.reform(move |event: MouseEvent| {
        let share =
            f64::from(event.offset_x()) / f64::from(event.target_unchecked_into::<Element>().client_width());
        Input::Point(axis.nearest_tick(share))
    });
    let onpointerdown = |event: PointerEvent| {
        // This fails only if the pointer is already gone.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    };
    let point = onclick.clone();
    let onpointermove = move |event: PointerEvent| {
        let is_dragging = event.target_unchecked_into::<Element>().has_pointer_capture(event.pointer_id());
        // A finger that moves up or down is about to scroll.
        if is_dragging && event.movement_x().abs() >= event.movement_y().abs() {
            point.emit(event.into());
        }
    };
    html! { <div class="sl-area" {onpointerdown} {onpointermove} {onclick}>{ content }</div> }
}

pub(super) fn view(player: &SliderPlayer, input: &Callback<Input>) -> Html {
    let (round, current) = (player.round(), player.stop());
    let axis = round.axis();
    let x = |stop: usize| percent(axis.ticks[stop].0);
    let mark = |stop: usize| {
        html! {
            <>
                <circle class={classes!("sl-stop", player.is_plotted(stop).then_some("seen"))} cx={x(stop)} cy="32%" r="4" />
                <text class={(stop == current).then_some("current")} x={x(stop)} y="94%">{ round.stops[stop].label.clone() }</text>
            </>
        }
    };
    let content = html! {
        <svg aria-hidden="true">
            <line class="sl-rail" x1={x(0)} x2={x(round.stops.len() - 1)} y1="32%" y2="32%" />
            { for (0..round.stops.len()).map(mark) }
            <svg class="sl-handle" x={x(current)} y="32%"><circle r="14" /><path d="M-8 0H8M-4 -4L-8 0L-4 4M4 -4L8 0L4 4" /></svg>
        </svg>
    };
    html! {
        <div class="sl-track" role="slider" tabindex="0" aria-label={round.label.clone()} aria-disabled={player.is_locked().to_string()}
            aria-valuemin="1" aria-valuemax={round.stops.len().to_string()} aria-valuenow={(current + 1).to_string()}
            aria-valuetext={round.stops[current].label.clone()}>
            { drag_area(player, input, content) }
            <p><b>{ round.label.clone() }</b>{ player.is_locked().then_some(texts::PREDICT_FIRST) }</p>
        </div>
    }
}
