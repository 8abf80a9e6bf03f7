//! The consistency models panel: a graph of which model implies which, with the run's result for each, and a small history that
//! violates each.

use netsplit_checkers::VerdictKind;
use netsplit_checkers::models::{Availability, MODELS, Model};
use netsplit_experiments::history_check;
use netsplit_experiments::history_check::CheckerResult;
use netsplit_lab::results::models::Models;
use netsplit_lab::state::playback;

use super::texts;
use crate::state::widgets::buttons::link;
use crate::state::widgets::icons::result_icon;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::px;
use crate::state::widgets::terms::word;
use crate::state::widgets::timeline::{Scale, Timeline};

pub(crate) const PANEL: PanelView = PanelView::new::<ModelsPanel>(Panel::MODELS, texts::MODELS_TAB);

const BOX: (f64, f64) = (85.0, 33.0);

/// Each model's box: its centre, and its title on one or two lines.
const PLACES: [(&str, f64, f64, &str); 13] = [
    ("linearizable", 182.0, 23.0, texts::LINEARIZABLE_BOX),
    ("sequential", 90.0, 69.0, texts::SEQUENTIAL_BOX),
    ("causal-memory", 44.0, 115.0, texts::CAUSAL_MEMORY_BOX),
    ("causal-convergence", 136.0, 115.0, texts::CAUSAL_CONVERGENCE_BOX),
    ("pram", 44.0, 166.0, texts::PRAM_BOX),
    ("causal", 136.0, 166.0, texts::CAUSAL_BOX),
    ("bounded-staleness", 320.0, 69.0, texts::BOUNDED_STALENESS_BOX),
    ("read-your-writes-by-clock", 228.0, 166.0, texts::READ_YOUR_WRITES_BY_CLOCK_BOX),
    ("monotonic-reads-by-clock", 320.0, 166.0, texts::MONOTONIC_READS_BY_CLOCK_BOX),
    ("monotonic-writes", 44.0, 229.0, texts::MONOTONIC_WRITES_BOX),
    ("writes-follow-reads", 136.0, 229.0, texts::WRITES_FOLLOW_READS_BOX),
    ("read-your-writes", 228.0, 229.0, texts::READ_YOUR_WRITES_BOX),
    ("monotonic-reads", 320.0, 229.0, texts::MONOTONIC_READS_BOX),
];

const TINY: Scale = Scale { names: 24.0, begin: 22.0, lane: 26.0, column: 23.0, at: 0.2, rest: 0.0 };

#[component]
fn ModelsPanel(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    let models = &lab.results.models;
    // Default to the strongest model that is violated.
    let first_violated = || {
        PLACES.iter().map(|(name, ..)| *name).find(|name| state(models, name) == Some(VerdictKind::Broken))
    };
    let chosen = models.chosen().or_else(first_violated).unwrap_or(PLACES[0].0);
    let status = match models.checked() {
        _ if !models.problem().is_empty() => models.problem().to_owned(),
        None => texts::CHECKING.to_owned(),
        Some((_, at)) => texts::checked_up_to(units::playhead(at)),
    };
    html! {
        <section class="models" data-busy={models.asked().is_some().to_string()}>
            <div class="model-graph">
                <svg class="lattice" viewBox="0 0 364 248" role="group" aria-label={texts::MODELS_STRONGEST_FIRST}>
                    { for MODELS.iter().map(implied) }
                    { for PLACES.iter().map(|place| model(place, state(models, place.0), place.0 == chosen, handle)) }
                </svg>
                <p class="keys">
                    <span>{ texts::MODELS_HINT }</span>
                    <span>{ result_icon(VerdictKind::Holds) }{ texts::LEGEND_HOLDS }</span><span>{ result_icon(VerdictKind::Broken) }{ texts::LEGEND_VIOLATED }</span><span>{ result_icon(VerdictKind::Unknown) }{ texts::LEGEND_UNKNOWN }</span>
                    { for [("none", texts::LEGEND_UNAVAILABLE), ("sticky", texts::LEGEND_STICKY), ("total", texts::LEGEND_AVAILABLE)].map(|(class, words)| html! {
                        <span><svg viewBox="0 0 20 12" aria-hidden="true"><rect {class} x="1" y="1" width="18" height="10" rx="2" /></svg>{ words }</span>
                    }) }
                </p>
                <p class="small" data-control="models-status">{ status }
                    if models.waits_for_retry() { { " " }{ link("models-again", texts::TRY_AGAIN, handle.press(|lab, side| lab.retry_jobs(side))) } }
                </p>
            </div>
            { for find(chosen).map(|model| card(models, model, handle)) }
        </section>
    }
}

fn find(name: &str) -> Option<&'static Model> {
    MODELS.iter().find(|model| model.checker == name)
}

fn check_result<'a>(of: &'a [CheckerResult], name: &str) -> Option<&'a CheckerResult> {
    of.iter().find(|check_result| check_result.name == name)
}

/// `None` until the worker has checked the run.
fn state(models: &Models, name: &str) -> Option<VerdictKind> {
    check_result(models.found(), name).map(|found| found.kind)
}

fn state_name(state: Option<VerdictKind>) -> &'static str {
    state.map_or("new", VerdictKind::name)
}

/// The class of its box, and a sentence.
fn availability(model: &Model) -> (&'static str, &'static str) {
    match model.availability {
        Availability::None => ("none", texts::UNAVAILABLE),
        Availability::Sticky => ("sticky", texts::STICKY),
        Availability::Total => ("total", texts::AVAILABLE),
    }
}

fn implied(model: &Model) -> Html {
    let place = |name: &str| PLACES.iter().find(|(other, ..)| *other == name);
    let line = |below: &&str| {
        let ((_, x, y, _), (_, to_x, to_y, _)) = (place(model.checker)?, place(below)?);
        let d = format!("M{x:.1} {:.1}L{to_x:.1} {:.1}", y + BOX.1 / 2.0, to_y - BOX.1 / 2.0);
        Some(html! { <path class="implies" {d} /> })
    };
    model.implies.iter().filter_map(line).collect()
}

fn model(
    place: &(&'static str, f64, f64, &'static str),
    state: Option<VerdictKind>,
    chosen: bool,
    handle: &Handle,
) -> Html {
    let &(name, middle, y, title) = place;
    let Some(model) = find(name) else { return Html::default() };
    let (onclick, onkeydown) = handle.press_or_key(move |lab, _| lab.results.models.choose(name));
    let words = match state {
        Some(VerdictKind::Holds) => texts::HOLDS_IN_THIS_RUN,
        Some(VerdictKind::Broken) => texts::VIOLATED_IN_THIS_RUN,
        Some(VerdictKind::Unknown) => texts::UNKNOWN_FOR_THIS_RUN,
        None => texts::NOT_CHECKED,
    };
    let seen = title.replace('/', " ");
    let named = if seen == model.title { seen } else { format!("{seen}: {}", model.title) };
    let first = y + if title.contains('/') { -2.5 } else { 4.5 };
    let (left, top) = (middle - BOX.0 / 2.0, y - BOX.1 / 2.0);
    html! {
        <g class={classes!("model", state_name(state), availability(model).0, chosen.then_some("chosen"))} role="button" tabindex="0"
            aria-label={format!("{named}, {words}")} aria-pressed={chosen.to_string()}
            data-model={name} data-state={state_name(state)} {onclick} {onkeydown}>
            <rect x={px(left)} y={px(top)} width={px(BOX.0)} height={px(BOX.1)} rx="4" />
            // One text with a space between its lines, so that screen readers read it as one.
            <text>
                { for title.split('/').enumerate().map(|(line, text)| html! {
                    <><tspan x={px(middle)} y={px(first + 13.0 * line as f64)}>{ text }</tspan>{ " " }</>
                }) }
            </text>
            <g class="sign" transform={format!("translate({:.1} {:.1})", left + BOX.0 - 7.0, top - 5.0)}>
                { match state {
                    Some(VerdictKind::Holds) => html! { <circle class="on" cx="5" cy="5" r="5" /> },
                    Some(VerdictKind::Broken) => html! { <><circle class="behind" cx="5" cy="5" r="6" /><path d="M1 1l8 8M9 1 1 9" /></> },
                    Some(VerdictKind::Unknown) => html! { <circle class="hollow" cx="5" cy="5" r="4.5" /> },
                    None => Html::default(),
                } }
            </g>
        </g>
    }
}

fn card(models: &Models, model: &Model, handle: &Handle) -> Html {
    let found = check_result(models.found(), model.checker);
    let state = state(models, model.checker);
    let implies: Vec<&str> =
        model.implies.iter().filter_map(|name| find(name)).map(|model| model.title).collect();
    html! {
        <div class="model-card" data-card={model.checker}>
            <h3>{ word(model.checker, model.title) }</h3>
            <p>{ model.words }</p>
            <p class={classes!("found", state_name(state))}>
                { result_icon(state.unwrap_or(VerdictKind::Unknown)) }
                { match state {
                    Some(VerdictKind::Holds) => texts::RUN_SATISFIES_IT,
                    Some(VerdictKind::Broken) => texts::RUN_VIOLATES_IT,
                    Some(VerdictKind::Unknown) => texts::RUN_UNKNOWN,
                    None => texts::RUN_NOT_CHECKED,
                } }
                { for found.filter(|found| !found.sentence.is_empty()).map(|found| format!("{}.", found.sentence)) }
                if let Some(at) = found.and_then(|found| found.at_ns) {
                    { " " }{ link("models-go", texts::GO_TO_THAT_MOMENT, handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, Time(at)))) }
                }
            </p>
            <h4>{ texts::MINIMAL_VIOLATION }</h4>
            { tiny(model, check_result(models.small(), model.checker)) }
            <p class="small">{ availability(model).1 }{ " " }{ model.availability_note }</p>
            if !implies.is_empty() { <p class="small">{ texts::IMPLIES }{ implies.join(", ") }{ "." }</p> }
        </div>
    }
}

fn tiny(model: &Model, found: Option<&CheckerResult>) -> Html {
    let (sessions, drawn) = history_check::drawn(&model.observations());
    let timeline = Timeline::of(&TINY, &sessions, &drawn.iter().collect::<Vec<_>>(), |_| 0.0);
    let sentence = found.map_or("", |found| &found.sentence).to_owned();
    let bars = drawn.iter().enumerate().map(|(number, drawn)| {
        let [from, to, y] = timeline.bar(drawn);
        let lit = found.is_some_and(|found| found.operations.contains(&(number as u32)));
        html! {
            <g class={classes!("op", drawn.is_read.then_some("read"), lit.then_some("lit"))}>
                <rect x={px(from)} y={px(y - 9.0)} width={px(to - from)} height="18" rx="3" />
                <text x={px(from + (to - from) / 2.0)} y={px(y + 4.0)}>{ drawn.short.clone() }</text>
            </g>
        }
    });
    html! {
        <>
            { timeline.draw(texts::VIOLATING_HISTORY, Some(sentence.clone()), bars.collect()) }
            <p class="small">{ sentence }</p>
        </>
    }
}

#[cfg(test)]
mod tests;
