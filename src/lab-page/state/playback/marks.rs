//! The steps of “What happened” as marks on the time bar, while the stepper is closed.

use netsplit_lab::explain::finding::step::Step;
use netsplit_lab::explain::story::marks::positions;
use netsplit_lab::state::page::emphasis::plain;
use netsplit_lab::state::views::Start;

use crate::state::widgets::dom::style;
use crate::state::widgets::prelude::*;

/// The marks are a shortcut for the pointer. Keyboards and screen readers reach the same steps through “Why?”.
pub(super) fn view(lab: &Lab, handle: &Handle) -> Html {
    if lab.workspace.front().traits().has_steps || !lab.explain.story.is_shown(&lab.workspace) {
        return Html::default();
    }
    let steps = lab.explain.story.steps();
    let mark = |(step, left): (&Step, f64)| {
        let (number, text) = (step.number, plain(&step.text));
        let start = if step.event.is_some() { Start::Near(step.at, number) } else { Start::Last };
        html! {
            <span class={classes!(step.is_fault.then_some("fault"), step.event.is_none().then_some("now"))} ~style={style(&format!("left:{left:.1}%"))}
                title={text} data-story-step={number.to_string()} data-flag={step.flag.clone()}
                onclick={handle.press(move |lab, _| lab.workspace.open_steps(Side::A, None, start))} />
        }
    };
    html! {
        <div class="step-marks" data-story="" aria-hidden="true">
            { for steps.iter().zip(positions(steps, lab.run(Side::A).session.horizon())).map(mark) }
        </div>
    }
}
