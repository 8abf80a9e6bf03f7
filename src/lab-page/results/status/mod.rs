//! The status line under the map, and the frame of the “Why?” panel that opens in its place.

pub(crate) mod texts;

use gloo::timers::callback::Timeout;
use netsplit_lab::page::emphasis::{Piece, Screens, pieces, plain, split_at_names};
use netsplit_lab::results::reset;
use netsplit_lab::results::status::repairs::{self, Repair};
use netsplit_lab::results::status::speech::Speech;
use netsplit_lab::results::status::{self, Status, Tone};
use netsplit_lab::results::why::lost_writes;
use netsplit_scenario::model::names::Names;
use netsplit_sim::action::Action;

use crate::widgets::icons::{Icon, button};
use crate::widgets::lazy::{self, SHARDING};
use crate::widgets::prelude::*;

/// How long a button keeps its place after a click, so that a second click can't hit its neighbour.
const HOLD_MS: u32 = 1_000;
/// In characters. A longer sentence may wrap.
const ONE_LINE: usize = 50;

/// In a comparison there is one sentence for each run. The buttons that stay longest come last, so that they don't move
/// when another button appears or disappears.
#[component]
pub(crate) fn StatusLine(HandleProps { handle }: &HandleProps) -> Html {
    // The buttons at the time of the last click: whether Heal was shown, and the offers of a repair.
    let held = use_state(|| (false, None::<Html>));
    let release = use_mut_ref(|| None::<Timeout>);
    let speech = use_mut_ref(Speech::default);
    let lab = &mut *handle.write();
    let side = lab.shown_side();
    if lab.why.subject().is_some() || !lab.workspace.shows_results(side) {
        return Html::default();
    }

    let mut words = String::new();
    let each: Html =
        lab.workspace.runs.sides().iter().map(|side| sentence(lab, *side, handle, &mut words)).collect();
    if !lab.announces_status() {
        words.clear();
    }
    let (session, clock) = (&lab.run(side).session, lab.clock());
    let steps = session.scenario().script.iter().filter(|step| step.at <= session.now()).count();
    let spoken = speech.borrow_mut().follow(words, steps, clock.clock_ms, clock.playing).to_owned();
    let heal = handle.press(|lab, side| _ = lab.workspace.act(side, Action::HealAll));
    let code = SHARDING.get().filter(|_| lab.run(side).shows_shards());
    let buttons = repair_buttons(lab, handle);
    let has_two_repairs = buttons.len() > 1;
    let restart = (!buttons.is_empty()).then(|| buttons.into_iter().collect::<Html>());
    let can_heal = status::can_heal(lab.run(side));
    let hold = {
        let (held, buttons) = (held.setter(), (can_heal, restart.clone()));
        move |_: MouseEvent| {
            let held = held.clone();
            held.set(buttons.clone());
            // Replacing the timer cancels that of an earlier click.
            *release.borrow_mut() = Some(Timeout::new(HOLD_MS, move || held.set((false, None))));
        }
    };
    let (shows_heal, restart) = (can_heal || held.0, restart.or_else(|| held.1.clone()));
    let is_crowded = has_two_repairs || shows_heal && restart.is_some();
    html! {
        <section class={classes!("status", is_crowded.then_some("many-offers"), restart.is_some().then_some("can-restart"), status::is_tall(lab.run(side)).then_some("tall"), shows_heal.then_some("can-heal"))} id="status" tabindex="-1" aria-label={texts::STATUS}>
            if let Some(note) = status::long_note(&lab.workspace) { <p class="note">{ note }</p> }
            <div class="status-row" onclick={hold}>
                { each }
                if let Some(price) = lab.watch.price(&lab.workspace) { <p class="watch-price">{ marked(&price, lab.run(side).session.names()) }</p> }
                if let Some(label) = lab.watch.offer() {
                    <button type="button" class="pill main" data-control="watch-offer" onclick={handle.press(|lab, _| lab.watch.accept_offer(&mut lab.workspace))}>{ label }</button>
                }
                { for code.filter(|_| !lab.workspace.is_watching()).map(|code| (code.status_button)(lab, handle)) }
                { for restart.clone() }
                if shows_heal {
                    <button type="button" class="pill" data-control="mend" title={texts::HEAL_SAYS} disabled={!can_heal} onclick={heal}>{ texts::HEAL }</button>
                }
                if reset::can_reset(&lab.workspace) {
                    <button type="button" class="pill" data-control="reset" title={texts::RESET_SAYS} onclick={handle.press(|lab, _| reset::reset(&mut lab.workspace))}>{ texts::RESET }</button>
                } else if lab.page().has_tools() && lab.workspace.is_watching() && (shows_heal || restart.is_some()) {
                    // An example can open with a fault, and Reset mustn't appear where Heal was.
                    <button type="button" class="pill reserved" disabled=true>{ texts::RESET }</button>
                }
            </div>
            <span class="unseen" aria-live="polite" data-status-spoken="">{ spoken }</span>
        </section>
    }
}

/// The fix for a watched key takes their place, because the row has no room for all.
fn repair_buttons(lab: &Lab, handle: &Handle) -> Vec<Html> {
    let button = |(repair, control): (Repair, &'static str)| {
        let (label, _) = repairs::offer(&lab.workspace, lab.shown_side(), repair)
            .filter(|_| lab.watch.offer().is_none())?;
        let onclick =
            handle.to(To::Shown).press(move |lab, side| repairs::accept(&mut lab.workspace, side, repair));
        Some(
            html! { <button key={control} type="button" class="pill" data-control={control} {onclick}>{ label }</button> },
        )
    };
    [(Repair::Others, "end-faults"), (Repair::Restart, "restart-replicas")]
        .into_iter()
        .filter_map(button)
        .collect()
}

/// Also appends the sentence to `words`, for screen readers.
fn sentence(lab: &mut Lab, side: Side, handle: &Handle, words: &mut String) -> Html {
    let Status { text, detail, tone, why, .. } = lab.status(side).unwrap_or_default();
    if lab.is_comparing() {
        words.push(' ');
        words.push_str(&texts::of_side(side.letter()));
    }
    words.push_str(&plain(&text));
    let tone = match tone {
        Tone::Plain => "plain",
        Tone::Latency => "latency",
        Tone::Stale => "stale",
        Tone::Lost => "lost",
        Tone::Failed => "failed",
    };
    let lost =
        Some(lost_writes::count(lab.run_mut(side))).filter(|count| *count > 0).map(|count| count.to_string());
    let open = why.map(|subject| {
        for_side(side, handle).press(move |lab, side| lab.why.open_here(&mut lab.workspace, side, subject))
    });
    let has_three_lines = !detail.is_empty() && plain(&text).chars().count() > ONE_LINE;
    let names = lab.run(side).session.names();
    html! {
        <>
            <p class={has_three_lines.then_some("three-lines")} data-status={tone} data-lost={lost}>
                if lab.is_comparing() { { texts::of_side(side.letter()) } }
                { marked(&text, names) }
                if !detail.is_empty() { <small class="if-wide">{ " " }{ marked(&detail, names) }</small> }
            </p>
            if let Some(slowdown) = lab.slowdown().filter(|_| side == Side::A) {
                <button type="button" class="pill main two-lines" data-control="skip" onclick={handle.press(|lab, _| lab.skip())}>
                    { texts::SKIP }{ " " }<small>{ slowdown }</small>
                </button>
            } else if let Some(onclick) = open { { why_button(onclick) } }
        </>
    }
}

pub(crate) fn for_side(side: Side, handle: &Handle) -> Handle {
    handle.to(if side == Side::A { To::A } else { To::B })
}

pub(crate) fn why_button(onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="pill main" data-control="why" {onclick}>{ texts::WHY }</button> }
}

/// A text with the marks of [`netsplit_lab::page::emphasis`].
pub(crate) fn marked(text: &str, names: &Names) -> Html {
    let part = |(part, is_name): (&str, bool)| {
        if is_name {
            html! { <span translate="no">{ part }</span> }
        } else {
            Html::from(part)
        }
    };
    let piece = |Piece { text, is_strong, screens }| {
        let class = match screens {
            Screens::All => None,
            Screens::Wide => Some("if-wide"),
            Screens::Narrow => Some("if-narrow"),
        };
        html! { <@{if is_strong { "b" } else { "span" }} {class}>{ for split_at_names(text, names).into_iter().map(part) }</@> }
    };
    // The key replaces the whole sentence when it changes, because Firefox would translate each changed piece by itself.
    html! { <><span key={text}>{ for pieces(text).into_iter().map(piece) }</span></> }
}

/// Its content is loaded with the tools, so that the first screen doesn't wait for it.
#[component]
pub(crate) fn WhyPanel(HandleProps { handle }: &HandleProps) -> Html {
    let Some(side) = handle.read().why.side() else { return Html::default() };
    html! {
        <section class="why-panel" id="why" tabindex="-1" aria-label={texts::WHY}>
            { button(Icon::CLOSE, texts::CLOSE, "why-close", false, handle.press(|lab, side| lab.why.close(&mut lab.workspace, side))) }
            { lazy::show(|tools| tools.why, &for_side(side, handle)) }
        </section>
    }
}

/// The numbers of the panel's bars, on the map.
pub(crate) fn why_badges(handle: &Handle) -> Html {
    let has_bars = handle.read().why.side().is_some() || handle.read().replay.bars(Time::ZERO).is_some();
    lazy::here().filter(|_| has_bars).map(|tools| (tools.why_badges)(handle)).unwrap_or_default()
}
