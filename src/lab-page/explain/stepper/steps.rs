//! The current step's headline, the list of steps, a chart, and the buttons.

use std::rc::Rc;

use netsplit_lab::explain::finding::Finding;
use netsplit_lab::explain::finding::step::Detail;
use netsplit_lab::state::page::emphasis::plain;
use netsplit_lab::units::count;
use netsplit_scenario::model::names::Names;
use web_sys::HtmlElement;

use super::{answer, pause, texts};
use crate::results::status::{marked, texts as status_texts};
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;

/// In characters. Longer texts get a smaller font.
const SHORT_LEAD: usize = 24;
const SHORT_REASON: usize = 110;
/// A list with this many steps keeps its room, however tall the chart is.
const LONG_LIST: usize = 3;

#[derive(Clone, Copy)]
pub(super) enum Action {
    /// To the step with this index.
    GoTo(usize),
    Turn {
        is_forward: bool,
    },
    Replay,
    Unfold,
    Close,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) onaction: Callback<Action>,
    /// The steps, and the index of the current one. `None` until they have been built.
    pub(super) current: Option<(Rc<Finding>, usize)>,
    /// The index of the last step that Next reaches.
    pub(super) last: usize,
    /// The run that it is about. `None` outside a comparison.
    pub(super) side: Option<Side>,
    pub(super) names: Names,
    pub(super) term_word: &'static str,
    pub(super) can_go_back: bool,
    /// Whether there is a previous step, and a next one.
    pub(super) can_turn: [bool; 2],
    /// A class sees each step only when the lecturer gets there, and a chart would give the later ones away.
    pub(super) hides_later: bool,
}

#[component]
pub(super) fn Steps(props: &Props) -> Html {
    let list = use_node_ref();
    use_effect_with((list.clone(), props.current.as_ref().map(|(_, index)| *index)), |(list, _)| {
        _ = show_current(list);
    });
    let content = props
        .current
        .as_ref()
        .map_or_else(lazy::placeholder, |(finding, index)| content(props, finding, *index, list));
    html! {
        <section class="stepper" id="why" tabindex="-1" data-story="" aria-label={texts::WHAT_HAPPENED}>{ content }{ buttons(props) }</section>
    }
}

fn content(props: &Props, finding: &Finding, index: usize, list: NodeRef) -> Html {
    let (Detail { lead, reason, .. }, names) = (&finding.steps[index].detail, &props.names);
    let reason = reason.replace(" ms", "\u{a0}ms");
    let is_long = |text: &str, most| plain(text).chars().count() > most;
    let class = classes!(
        "step-headline",
        is_long(lead, SHORT_LEAD).then_some("long-lead"),
        is_long(&reason, SHORT_REASON).then_some("long-reason")
    );
    let answers_here = finding.answer == Some(index);
    let listed = if props.hides_later { index + 1 } else { finding.steps.len() };
    let chart = match (finding.pause_at(index), finding.subject) {
        _ if listed < finding.steps.len() && !answers_here => Html::default(),
        (Some(pause), _) if !answers_here => pause::view(pause, index + 1),
        (_, Some(_)) => answer::view(finding, index, names, props.term_word),
        _ => Html::default(),
    };
    html! {
        <>
            <header>
                <h2>{ for props.side.map(|side| status_texts::of_side(side.letter())) }{ texts::WHAT_HAPPENED }</h2>
                if finding.steps.len() > 1 && props.can_go_back {
                    <button type="button" class="watch" data-control="watch" onclick={props.onaction.reform(|_| Action::Replay)}>{ texts::REPLAY_SLOWLY }</button>
                }
                <span>{ texts::step_of(index + 1, props.last + 1) }</span>
            </header>
            <p {class}><strong>{ marked(lead, names) }{ " " }</strong>{ marked(&reason, names) }</p>
            <div class="step-body">
                if let Some(earlier) = &finding.earlier { <p class="earlier">{ earlier }</p> }
                <ol class={classes!("step-list", (finding.steps.len() >= LONG_LIST).then_some("long"))} ref={list}>{ for (0..listed).map(|row| step(props, finding, row, index)) }</ol>
                { chart }
            </div>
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
fn step(props: &Props, finding: &Finding, index: usize, current: usize) -> Html {
    let step = &finding.steps[index];
    if step.detail.is_folded {
        let folded = finding.steps[index..].iter().take_while(|one| one.detail.is_folded).count();
        let onclick = props.onaction.reform(|_| Action::Unfold);
        return html! {
            if index == 0 || !finding.steps[index - 1].detail.is_folded {
                <li><button type="button" class="folded" data-control="story-unfold" {onclick}>{ texts::show_more(count(folded as u64, texts::MORE_STEP)) }</button></li>
            }
        };
    }
    html! {
        <li class={(index > current).then_some("later")} data-flag={step.flag.clone()}>
            <button type="button" data-story-step={step.number.to_string()} aria-current={(index == current).then_some("step")}
                disabled={!props.can_go_back} onclick={props.onaction.reform(move |_| Action::GoTo(index))}>
                <i class={classes!("number", step.is_fault.then_some("fault"))}>{ step.number }</i>{ " " }
                { marked(&step.text, &props.names) }{ " " }<small>{ step.detail.time.clone() }</small>
            </button>
        </li>
    }
}

/// At either end a button only looks disabled, so that it keeps the keyboard's focus.
fn buttons(props: &Props) -> Html {
    let button = |is_forward: bool, control: &'static str, label: &'static str| {
        let is_disabled = !props.can_turn[usize::from(is_forward)];
        html! {
            <button type="button" class={classes!("pill", is_forward.then_some("main"))} data-control={control} title={texts::ARROW_KEYS}
                aria-disabled={is_disabled.then_some("true")} onclick={props.onaction.reform(move |_| Action::Turn { is_forward })}>{ label }</button>
        }
    };
    html! {
        <footer>
            { button(false, "story-previous", texts::PREVIOUS) }{ button(true, "story-next", texts::NEXT) }
            <button type="button" class="pill" data-control="story-close" onclick={props.onaction.reform(|_| Action::Close)}>{ texts::DONE }</button>
        </footer>
    }
}
