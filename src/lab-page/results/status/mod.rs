//! The parts of the result's headline, and the buttons below it.

pub(crate) mod texts;

use gloo::timers::callback::Timeout;
use netsplit_lab::explain::story::Story;
use netsplit_lab::explain::why::lost_writes;
use netsplit_lab::results::status::repairs::{self, Repair};
use netsplit_lab::results::status::speech::Speech;
use netsplit_lab::results::status::{self, Status, Tone};
use netsplit_lab::state::page::emphasis::{Piece, Screens, pieces, plain, split_at_names};
use netsplit_lab::state::run::causes::Subject;
use netsplit_lab::state::views::Start;
use netsplit_scenario::model::names::Names;
use netsplit_sim::action::Action;

use crate::state::widgets::prelude::*;

/// How long a button keeps its place after a click, so that a second click can't hit its neighbour.
const HOLD_MS: u32 = 1_000;

/// The buttons that end faults.
#[derive(Default)]
pub(crate) struct Repairs {
    pub(crate) others: Vec<Html>,
    pub(crate) heal: Option<Html>,
    /// For clicks on the row that has them.
    pub(crate) hold: Callback<MouseEvent>,
}

#[hook]
pub(crate) fn use_repairs(handle: &Handle) -> Repairs {
    // The buttons at the time of the last click: whether Heal was shown, and the others.
    let held = use_state(|| (false, Vec::<Html>::new()));
    let release = use_mut_ref(|| None::<Timeout>);
    let lab = handle.read();
    let (can_heal, others) = (status::can_heal(lab.shown_run()), repair_buttons(&lab, handle));
    let hold = {
        let (held, buttons) = (held.setter(), (can_heal, others.clone()));
        Callback::from(move |_: MouseEvent| {
            let held = held.clone();
            held.set(buttons.clone());
            // Replacing the timer cancels that of an earlier click.
            *release.borrow_mut() = Some(Timeout::new(HOLD_MS, move || held.set((false, Vec::new()))));
        })
    };
    let (has_heal, others) = (can_heal || held.0, if others.is_empty() { held.1.clone() } else { others });
    let onclick = handle.press(|lab, side| _ = lab.workspace.act(side, Action::HealAll));
    let heal = has_heal.then(|| html! {
        <button type="button" class="pill" data-control="mend" title={texts::HEAL_SAYS} disabled={!can_heal} {onclick}>{ texts::HEAL }</button>
    });
    Repairs { others, heal, hold }
}

/// Returns a function that draws the live region for the status in words.
#[hook]
pub(crate) fn use_speech() -> impl FnOnce(&Lab, String) -> Html {
    let speech = use_mut_ref(Speech::default);
    move |lab: &Lab, words: String| {
        let (session, clock) = (&lab.shown_run().session, lab.clock());
        let steps = session.scenario().script.iter().filter(|step| step.at <= session.now()).count();
        let words = if lab.announces_status() { words } else { String::new() };
        let spoken = speech.borrow_mut().follow(words, steps, clock.clock_ms, clock.playing).to_owned();
        html! { <span class="unseen" aria-live="polite" data-status-spoken="">{ spoken }</span> }
    }
}

fn repair_buttons(lab: &Lab, handle: &Handle) -> Vec<Html> {
    let button = |(repair, control): (Repair, &'static str)| {
        let (label, _) = repairs::offer(&lab.workspace, lab.shown_side(), repair)?;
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

/// The sentence about one run of a comparison. Also appends it to `words`, for screen readers.
pub(crate) fn sentence(lab: &mut Lab, side: Side, handle: &Handle, words: &mut String) -> Html {
    let Status { text, tone, why, .. } = lab.status(side).unwrap_or_default();
    let label = texts::of_side(side.letter());
    words.extend([" ", &label, &plain(&text)]);
    let lost = lost(lab, side);
    html! {
        <>
            <p data-status={tone_name(tone)} data-lost={lost}>{ label }{ marked(&text, lab.run(side).session.names()) }</p>
            { why_or_skip(lab, side, why, handle) }
        </>
    }
}

pub(crate) fn tone_name(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "plain",
        Tone::Latency => "latency",
        Tone::Stale => "stale",
        Tone::Lost => "lost",
        Tone::Failed => "failed",
    }
}

/// The value of `data-lost`.
pub(crate) fn lost(lab: &mut Lab, side: Side) -> Option<String> {
    Some(lost_writes::count(lab.run_mut(side))).filter(|count| *count > 0).map(|count| count.to_string())
}

pub(crate) fn why_or_skip(lab: &Lab, side: Side, why: Option<Subject>, handle: &Handle) -> Html {
    let open =
        for_side(side, handle).press(move |lab, side| lab.workspace.open_steps(side, why, Start::First));
    let has_steps = side == Side::A && lab.explain.story.is_shown(&lab.workspace);
    html! {
        if let Some(slowdown) = lab.slowdown().filter(|_| side == Side::A) {
            <button type="button" class="pill main two-lines" data-control="skip" onclick={handle.press(|lab, _| lab.explain.skip(&mut lab.workspace))}>
                { texts::SKIP }{ " " }<small>{ slowdown }</small>
            </button>
        } else if why.is_some() || has_steps && Story::has_incident(&lab.workspace) { { why_button(open) } } else if has_steps {
            <button type="button" class="pill" data-control="why" onclick={open}>{ texts::WHAT_HAPPENED }</button>
        }
    }
}

pub(crate) fn for_side(side: Side, handle: &Handle) -> Handle {
    handle.to(if side == Side::A { To::A } else { To::B })
}

pub(crate) fn why_button(onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="pill main" data-control="why" {onclick}>{ texts::WHY }</button> }
}

/// A text with the marks of [`netsplit_lab::state::page::emphasis`].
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
