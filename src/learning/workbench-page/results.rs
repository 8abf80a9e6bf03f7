//! The right-hand column: a chip for each test, the chosen test's result, the hints, and the Node API.

use netsplit_workbench::{Outcome, State};
use yew::prelude::*;

use crate::app::{App, Message};
use crate::{browser, console, passed, run, texts};

pub(crate) fn view(app: &App) -> Html {
    let (bench, results) = (&app.bench, &app.bench.results);
    let has_passed = results.state() == State::Passed && bench.replay.is_none();
    let (panel, buttons) = match (&bench.replay, &results.problem) {
        (Some(replay), _) => (run::view(app, replay), run::buttons(app, replay)),
        (None, Some(problem)) => (problem_panel(problem), Html::default()),
        (None, None) if has_passed => (passed::view(app), passed::buttons(app)),
        (None, None) => (progress(app), Html::default()),
    };
    let close_api = app
        .link
        .batch_callback(|event: KeyboardEvent| (event.key() == "Escape").then_some(Message::ToggleApi));
    html! {
        <section class="results" aria-label={texts::RESULTS} tabindex="-1">
            <div class="tests" hidden={app.shows_api}>
                <ul class={classes!("test-chips", bench.replay.is_some().then_some("compact"))}>
                    { for (0..results.outcomes.len()).map(|test| chip(app, test)) }
                </ul>
                <p class="unseen" role="status">{ status(app) }</p>
                { panel }
                { console::view(app) }
                { hint(app) }
                <div class="bar">
                    { buttons }
                    if results.state() != State::Passed && !bench.exercise.hints.is_empty() {
                        <button type="button" class="action compact" data-control="hint" aria-expanded={app.hint.is_some().to_string()}
                            onclick={app.on_click(Message::Hint(app.hint.is_none().then_some(app.last_hint)))}>{ texts::HINT }</button>
                    }
                </div>
            </div>
            if app.shows_api {
                <div class="api-panel" role="region" aria-label={texts::NODE_API} tabindex="0" onkeydown={close_api}>
                    <header><h2>{ texts::NODE_API }</h2>{ app.button("close-api", texts::BACK_TO_TESTS, Message::ToggleApi) }</header>
                    { browser::template("api") }
                </div>
            }
        </section>
    }
}

pub(crate) fn test_name(app: &App, test: usize) -> String {
    app.bench.exercise.tests.get(test).map_or(texts::FAULT_SEARCH, |test| &test.name).to_owned()
}

fn chip(app: &App, test: usize) -> Html {
    let (bench, results) = (&app.bench, &app.bench.results);
    let (status, sign, word) = match results.outcomes[test] {
        Outcome::Passed => ("passed", "✓", texts::PASSED),
        Outcome::Failed(_) => ("failed", "✕", texts::FAILED),
        Outcome::Waiting if results.running() == Some(test) => ("running", "…", texts::RUNNING),
        Outcome::Waiting => ("waiting", "○", texts::NOT_RUN),
    };
    let is_search = test == bench.search();
    let is_idle = results.outcomes[test] == Outcome::Waiting && !(is_search && status == "running");
    html! {
        <li>
            <button type="button" data-test={if is_search { "search".to_owned() } else { test.to_string() }} data-status={status}
                aria-pressed={(bench.chosen == Some(test)).to_string()} disabled={is_idle} onclick={app.on_click(Message::Choose(test))}
                title={if is_search && is_idle { texts::SEARCH_COMES_LAST.to_owned() } else { test_name(app, test) }}>
                <i aria-hidden="true">{ sign }</i><span class="name">{ test_name(app, test) }</span><span class="unseen">{ ": " }{ word }</span>
            </button>
        </li>
    }
}

/// For screen readers.
fn status(app: &App) -> String {
    let (bench, results) = (&app.bench, &app.bench.results);
    match (results.state(), &bench.last_failure) {
        (State::Passed, _) => texts::ALL_PASSED.to_owned(),
        (State::Failed, Some(failure)) => texts::test_failed(test_name(app, failure.test), &failure.headline),
        (State::Problem, _) => texts::CANT_TEST.to_owned(),
        _ => texts::RUNNING_TESTS.to_owned(),
    }
}

fn problem_panel(problem: &str) -> Html {
    html! { <div class="panel"><h2 class="bad">{ texts::CANT_TEST }</h2><p>{ texts::because(problem) }</p></div> }
}

fn progress(app: &App) -> Html {
    let results = &app.bench.results;
    html! {
        <div class="panel">
            if results.running() == Some(app.bench.search()) {
                <h2>{ texts::SEARCHING }</h2>
                <p>{ texts::search_progress(passed::grouped(results.runs), passed::grouped(results.wanted_runs)) }</p>
                <progress max={results.wanted_runs.to_string()} value={results.runs.to_string()} aria-label={texts::FAULT_SEARCH}></progress>
            } else {
                <h2>{ texts::RUNNING_TESTS }</h2>
            }
        </div>
    }
}

fn hint(app: &App) -> Html {
    let Some(index) = app.hint.filter(|_| app.bench.results.state() != State::Passed) else {
        return Html::default();
    };
    let count = app.bench.exercise.hints.len();
    html! {
        <div class="hint" data-hint={(index + 1).to_string()} tabindex="-1">
            <p><b>{ texts::hint_number(index + 1, count) }</b>{ " " }{ browser::template(&format!("hint-{index}")) }</p>
            <p>
                if index > 0 { { app.button("previous-hint", texts::PREVIOUS_HINT, Message::Hint(Some(index - 1))) } }
                if index + 1 < count { { app.button("next-hint", texts::NEXT_HINT, Message::Hint(Some(index + 1))) } }
                { app.button("close-hint", texts::CLOSE, Message::Hint(None)) }
            </p>
        </div>
    }
}
