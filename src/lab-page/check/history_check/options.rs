//! The options for reading a history. Each label shows the flag of `netsplit check`, because results and errors name that flag.

use netsplit_checkers::formats::TimeUnit;
use netsplit_experiments::history_check::Options;
use netsplit_lab::check::history_check::History;

use super::texts;
use crate::state::widgets::buttons::link;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

type Field = fn(&mut Options) -> &mut String;

pub(super) fn form(history: &History, handle: &Handle) -> Html {
    let now = &history.options;
    let label = |flag: &str, words: &'static str, control: Html| {
        html! { <label><span>{ words }{ " " }<code translate="no">{ format!("--{flag}") }</code></span>{ control }</label> }
    };
    let text = |flag: &str, words, value: &String, placeholder: &'static str, field: Field| {
        let oninput = handle.enter(move |lab, _, value| *field(&mut lab.check.history.options) = value);
        let input = html! {
            <input type="text" autocapitalize="none" spellcheck="false" value={value.clone()} {placeholder} data-control={control_of(flag)} {oninput} />
        };
        label(flag, words, input)
    };
    let list = |flag: &str, words, value: &String, choices: &[&'static str], field: Field| {
        let onchange = handle.enter(move |lab, _, value| *field(&mut lab.check.history.options) = value);
        let choices = [("", texts::NOT_SET)].into_iter().chain(choices.iter().map(|name| (*name, *name)));
        label(
            flag,
            words,
            html! { <select data-control={control_of(flag)} {onchange}>{ options(choices, value) }</select> },
        )
    };
    let units: Vec<_> = TimeUnit::ALL.iter().map(|unit| unit.name()).collect();
    let check = handle.on(|lab, _, ()| lab.check.history.check(&mut lab.workspace.out));
    let onsubmit = check.reform(|event: SubmitEvent| event.prevent_default());
    let toggle = if history.shows_options() { texts::FEWER_OPTIONS } else { texts::MORE_OPTIONS };
    html! {
        <form class="history-options small" {onsubmit}>
            { text("initial", texts::INITIAL_VALUE, &now.initial, texts::NONE, |all| &mut all.initial) }
            if history.shows_options() {
                { text("columns", texts::COLUMNS, &now.columns, texts::NOT_SET, |all| &mut all.columns) }
                { text("outcomes", texts::OUTCOMES, &now.outcomes, texts::NOT_SET, |all| &mut all.outcomes) }
                { list("time-unit", texts::TIME_UNIT, &now.time_unit, &units, |all| &mut all.time_unit) }
                { list("errors", texts::ERRORS, &now.errors, &["unknown", "failed"], |all| &mut all.errors) }
                { text("no-value", texts::NO_VALUE, &now.no_value, texts::NOT_SET, |all| &mut all.no_value) }
                { text("budget", texts::BUDGET, &now.budget, texts::NOT_SET, |all| &mut all.budget) }
            }
            <p class="buttons">
                if history.has_files() { <button type="submit" data-control="history-again">{ texts::CHECK_AGAIN }</button> }
                { link("history-options", toggle, handle.press(|lab, _| lab.check.history.toggle_options())) }
            </p>
        </form>
    }
}

/// `history-columns` is the section that asks for a table's columns.
fn control_of(flag: &str) -> String {
    format!("history-{}", if flag == "columns" { "mapping" } else { flag })
}
