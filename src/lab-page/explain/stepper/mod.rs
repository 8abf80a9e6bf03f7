//! The stepper: the current step's headline, the list of steps, a chart, and the buttons.

mod answer;
mod pause;
mod texts;

use netsplit_lab::explain::finding::Finding;
use netsplit_lab::explain::finding::step::Detail;
use netsplit_lab::explain::stepper::can_go_back;
use netsplit_lab::state::page::emphasis::plain;
use netsplit_lab::units::count;
use web_sys::HtmlElement;

use crate::results::status::{for_side, marked, texts as status_texts};
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;

/// In characters. Longer texts get a smaller font.
const SHORT_LEAD: usize = 24;
const SHORT_REASON: usize = 110;
/// A list with this many steps keeps its room, however tall the chart is.
const LONG_LIST: usize = 3;

/// Its content is loaded with the tools, so that the first screen doesn't wait for it.
pub(crate) fn frame(lab: &Lab, handle: &Handle) -> Html {
    let Some(side) = lab.explain.stepper.side() else { return Html::default() };
    html! {
        <section class="stepper" id="why" tabindex="-1" data-story="" aria-label={texts::WHAT_HAPPENED}>
            { lazy::show(|tools| tools.stepper, &for_side(side, handle)) }
        </section>
    }
}

#[component]
pub(crate) fn StepperContent(HandleProps { handle }: &HandleProps) -> Html {
    let list = use_node_ref();
    let lab = &*handle.read();
    let current = lab.explain.stepper.current();
    use_effect_with((list.clone(), current.map(|(_, index)| index)), |(list, _)| _ = show_current(list));
    let Some((finding, index)) = current else {
        return html! { <>{ lazy::placeholder() }{ buttons(lab, handle) }</> };
    };
    let side = lab.explain.stepper.side().unwrap_or(Side::A);
    let (Detail { lead, reason, .. }, names) = (&finding.steps[index].detail, lab.run(side).session.names());
    let reason = reason.replace(" ms", "\u{a0}ms");
    let is_long = |text: &str, most| plain(text).chars().count() > most;
    let class = classes!(
        "step-headline",
        is_long(lead, SHORT_LEAD).then_some("long-lead"),
        is_long(&reason, SHORT_REASON).then_some("long-reason")
    );
    let answers_here = finding.answer == Some(index);
    // A class sees each step only when the lecturer gets there, and a chart would give the later ones away.
    let listed = if lab.teach.present.is_on() { index + 1 } else { finding.steps.len() };
    let chart = match (finding.pause_at(index), finding.subject) {
        _ if listed < finding.steps.len() && !answers_here => Html::default(),
        (Some(pause), _) if !answers_here => pause::view(pause, index + 1),
        (_, Some(_)) => answer::view(finding, index, lab.run(side)),
        _ => Html::default(),
    };
    html! {
        <>
            <header>
                <h2>{ for lab.is_comparing().then(|| status_texts::of_side(side.letter())) }{ texts::WHAT_HAPPENED }</h2>
                if finding.steps.len() > 1 && can_go_back(&lab.workspace) {
                    <button type="button" class="watch" data-control="watch" onclick={handle.press(|lab, _| lab.explain.stepper.replay(&mut lab.workspace))}>{ texts::REPLAY_SLOWLY }</button>
                }
                <span>{ texts::step_of(index + 1, lab.explain.stepper.last() + 1) }</span>
            </header>
            <p {class}><strong>{ marked(lead, names) }{ " " }</strong>{ marked(&reason, names) }</p>
            <div class="step-body">
                if let Some(earlier) = &finding.earlier { <p class="earlier">{ earlier }</p> }
                <ol class={classes!("step-list", (finding.steps.len() >= LONG_LIST).then_some("long"))} ref={list}>{ for (0..listed).map(|row| step(lab, finding, row, index, handle)) }</ol>
                { chart }
            </div>
            { buttons(lab, handle) }
        </>
    }
}

/// Scrolls only the list, because the page mustn't move under the pointer.
fn show_current(list: &NodeRef) -> Option<()> {
    let list = list.cast::<HtmlElement>()?;
    let (frame, row) = (
        list.get_bounding_client_rect(),
        list.query_selector("[aria-current]").ok()??.get_bounding_client_rect(),
    );
    list.scroll_by_with_x_and_y(
        row.x() - frame.x() - (frame.width() - row.width()) / 2.0,
        row.y() - frame.y() - (frame.height() - row.height()) / 2.0,
    );
    Some(())
}

/// The first of the folded steps is a button that unfolds them.
fn step(lab: &Lab, finding: &Finding, index: usize, current: usize, handle: &Handle) -> Html {
    let step = &finding.steps[index];
    if step.detail.is_folded {
        let folded = finding.steps[index..].iter().take_while(|one| one.detail.is_folded).count();
        let onclick = handle.press(|lab, _| {
            lab.explain.stepper.unfold();
            lab.workspace.out.push(netsplit_lab::Effect::Show("why"));
        });
        return html! {
            if index == 0 || !finding.steps[index - 1].detail.is_folded {
                <li><button type="button" class="folded" data-control="story-unfold" {onclick}>{ texts::show_more(count(folded as u64, texts::MORE_STEP)) }</button></li>
            }
        };
    }
    html! {
        <li class={(index > current).then_some("later")} data-flag={step.flag.clone()}>
            <button type="button" data-story-step={step.number.to_string()} aria-current={(index == current).then_some("step")}
                disabled={!can_go_back(&lab.workspace)} onclick={handle.press(move |lab, _| lab.explain.stepper.go_to(&mut lab.workspace, index))}>
                <i class={classes!("number", step.is_fault.then_some("fault"))}>{ step.number }</i>{ " " }
                { marked(&step.text, lab.run(Side::A).session.names()) }{ " " }<small>{ step.detail.time.clone() }</small>
            </button>
        </li>
    }
}

/// At either end a button only looks disabled, so that it keeps the keyboard's focus.
fn buttons(lab: &Lab, handle: &Handle) -> Html {
    let button = |is_forward: bool, control: &'static str, label: &'static str| {
        let is_disabled = !lab.explain.stepper.can_move(&lab.workspace, is_forward);
        html! {
            <button type="button" class={classes!("pill", is_forward.then_some("main"))} data-control={control} title={texts::ARROW_KEYS}
                aria-disabled={is_disabled.then_some("true")} onclick={handle.press(move |lab, _| _ = lab.explain.stepper.go(&mut lab.workspace, is_forward))}>{ label }</button>
        }
    };
    html! {
        <footer>
            { button(false, "story-previous", texts::PREVIOUS) }{ button(true, "story-next", texts::NEXT) }
            <button type="button" class="pill" data-control="story-close" onclick={handle.press(|lab, _| lab.explain.stepper.close(&mut lab.workspace))}>{ texts::DONE }</button>
        </footer>
    }
}
