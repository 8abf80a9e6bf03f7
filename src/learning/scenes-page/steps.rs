//! Shows the reader's step in a scene, with a button that goes back.

use netsplit_content::Scene;
use yew::prelude::*;

use crate::texts;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// From 1.
    pub(crate) step: usize,
    pub(crate) steps: usize,
    pub(crate) is_done: bool,
    pub(crate) can_go_back: bool,
    pub(crate) back: Callback<()>,
    pub(crate) restart: Callback<()>,
}

#[component]
pub(crate) fn Steps(props: &Props) -> Html {
    let mark = |step| html! { <i class={classes!((step <= props.step).then_some("reached"))}></i> };
    html! {
        <>
            <button data-control="previous-step" disabled={!props.can_go_back} onclick={props.back.reform(|_| ())}>{ texts::PREVIOUS_STEP }</button>
            <span data-step={props.step.to_string()}>{ if props.is_done { texts::DONE.to_owned() } else { texts::step(props.step, props.steps) } }</span>
            if props.is_done {
                <button data-control="start-over" onclick={props.restart.reform(|_| ())}>{ texts::START_OVER }</button>
            } else {
                <span class="marks" aria-hidden="true">{ for (1..=props.steps).map(mark) }</span>
            }
        </>
    }
}

/// The start page's form of the steps: the beats' labels, with a tick on those that are done.
pub(crate) fn checklist(scene: &Scene, current: usize, is_through: bool, restart: &Callback<()>) -> Html {
    let labels =
        scene.beats.iter().map(|beat| &beat.label).enumerate().filter(|(_, label)| !label.is_empty());
    let item = |(beat, label): (usize, &String)| {
        let is_done = is_through || beat < current;
        let marker = (beat == current && !is_done).then_some("step");
        html! { <li class={is_done.then_some("ticked")} aria-current={marker}>{ label.clone() }</li> }
    };
    html! {
        <>
            <ol>{ for labels.map(item) }</ol>
            if is_through { <button data-control="start-over" onclick={restart.reform(|_| ())}>{ texts::START_OVER }</button> }
        </>
    }
}
