//! The page that checks a history from a file. It shows the operations, the result for each model, and the witness.

mod options;
mod picture;
pub(crate) mod texts;

use netsplit_checkers::VerdictKind;
use netsplit_checkers::formats::Format;
use netsplit_experiments::history_check::CheckerResult;
use netsplit_experiments::history_check::{AmbiguousTable, CheckedHistory, ColumnChoice};
use netsplit_lab::check::history_check::History;
use netsplit_sim::collections::sorting::InOrder;
use web_sys::{DragEvent, File};

use crate::state::widgets::buttons::link;
use crate::state::widgets::files::{all_of, read_all, several_files};
use crate::state::widgets::icons::result_icon;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;
use crate::state::widgets::terms::linked;

#[component]
pub(crate) fn HistoryView(HandleProps { handle }: &HandleProps) -> Html {
    let over = use_state_eq(|| false);
    let lab = handle.read();
    let history = &lab.check.history;
    let set_over = over.setter();
    let dropped = handle.listen(move |handle, event: DragEvent| {
        event.prevent_default();
        set_over.set(false);
        read_files(handle, all_of(event.data_transfer().and_then(|data| data.files())));
    });
    let dragged = |is_over: bool| {
        let over = over.clone();
        Callback::from(move |event: DragEvent| {
            event.prevent_default();
            over.set(is_over);
        })
    };
    let chosen = handle.listen(read_files);
    html! {
        <main class={if *over { "page judging over" } else { "page judging" }} ondrop={dropped}
            ondragover={dragged(true)} ondragleave={dragged(false)}>
            <h1>{ texts::CHECK_A_HISTORY }</h1>
            <p>{ linked(texts::HISTORY_IS) }</p>
            <p class="buttons">
                { several_files("history-file", texts::CHOOSE_A_FILE, chosen) }
                <span>{ texts::OR_DROP_ONE }</span>
                { link("history-example", texts::SHOW_AN_EXAMPLE, handle.press(|lab, _| lab.check.history.show_example(&mut lab.workspace.out))) }
            </p>
            <details class="small" data-control="history-forms">
                <summary>{ texts::WHICH_FILES }</summary>
                <dl>{ for Format::ALL.map(|form| html! { <><dt>{ form.title() }</dt><dd class="scroll" tabindex="0"><pre translate="no">{ form.example() }</pre></dd></> }) }</dl>
            </details>
            <p class="small">{ texts::STAYS_HERE }</p>
            { options::form(history, handle) }
            if !history.problem().is_empty() { <p class="problem" role="alert">{ history.problem().to_owned() }</p> }
            if !history.reading().is_empty() { <p role="status">{ texts::checking(history.reading()) }</p> }
            if let Some(unclear) = history.unclear() { { columns(unclear, handle) } }
            if let Some(opened) = history.opened() { { report(opened, history, handle) } }
        </main>
    }
}

/// Files that are chosen or dropped together are one history.
fn read_files(handle: &Handle, files: Vec<File>) {
    let names = files.iter().map(File::name).collect::<Vec<_>>().join(" ");
    let bytes = files.iter().map(|file| file.size()).sum();
    if !files.is_empty() && handle.look(|lab, _| lab.check.history.accepts_file(&names, bytes)) {
        read_all(
            files,
            handle.on(|lab, _, files| lab.check.history.open_files(&mut lab.workspace.out, files)),
        );
    }
}

/// Asks what each column of a table means. Recognised columns are preselected.
fn columns(unclear: &AmbiguousTable, handle: &Handle) -> Html {
    let field = |(at, sought): (usize, &ColumnChoice)| {
        let choose =
            handle.enter(move |lab, _, place| lab.check.history.choose_column(at, place.parse().ok()));
        let nothing = if sought.is_needed { texts::CHOOSE_A_COLUMN } else { texts::NO_COLUMN };
        let names = unclear.offered.iter().enumerate().map(|(place, name)| (place.to_string(), name.clone()));
        let chosen = sought.place.map(|place| place.to_string()).unwrap_or_default();
        html! {
            <p><label>{ format!("{} ", sought.words) }<select data-control={format!("column-{}", sought.name)} onchange={choose}>
                { options([(String::new(), nothing.to_owned())].into_iter().chain(names), &chosen) }
            </select></label></p>
        }
    };
    html! {
        <section data-control="history-columns">
            <h2>{ texts::which_columns(&unclear.name) }</h2>
            { for unclear.sought.iter().enumerate().map(field) }
            <p><button type="button" data-control="history-judge" disabled={unclear.chosen().is_none()} onclick={handle.press(|lab, _| lab.check.history.check_table(&mut lab.workspace.out))}>{ texts::CHECK }</button></p>
        </section>
    }
}

fn report(opened: &CheckedHistory, history: &History, handle: &Handle) -> Html {
    let choose = handle.enter(|lab, _, key| lab.check.history.choose_key(key));
    let mut keys: Vec<&String> = opened.drawn.iter().map(|drawn| &drawn.key).collect();
    keys.put_in_order();
    keys.dedup();
    let operations = units::count(u64::from(opened.operations), "operation");
    let sessions = units::count(opened.sessions.len() as u64, "session");
    let key_count = units::count(u64::from(opened.keys), "key");
    html! {
        <>
            <h2 data-control="history-name">{ opened.name.clone() }</h2>
            <p>{ texts::history_has(&opened.format, operations, sessions, key_count) }</p>
            { for opened.notes.iter().map(|note| html! { <p>{ format!("{note}.") }</p> }) }
            { results(texts::VIOLATED, opened, history, handle, VerdictKind::Broken) }
            { results(texts::UNDECIDED, opened, history, handle, VerdictKind::Unknown) }
            <div class="timeline-head">
                <h2>{ texts::OPERATIONS }</h2>
                if keys.len() > 1 {
                    <label>{ texts::KEY }<select data-control="history-key" onchange={choose}>
                        { options([(String::new(), texts::ALL_KEYS.to_owned())].into_iter().chain(keys.into_iter().map(|key| (key.clone(), key.clone()))), history.key()) }
                    </select></label>
                }
            </div>
            <p class="small">{ if opened.untimed { texts::UNTIMED_BARS } else { texts::BARS } }</p>
            { picture::operations(opened, history) }
            { results(texts::SATISFIED, opened, history, handle, VerdictKind::Holds) }
        </>
    }
}

fn results(
    heading: &'static str,
    opened: &CheckedHistory,
    history: &History,
    handle: &Handle,
    kind: VerdictKind,
) -> Html {
    let mut of = opened.verdicts.iter().filter(|verdict| verdict.kind == kind).peekable();
    if of.peek().is_none() {
        return Html::default();
    }
    html! {
        <>
            <h2>{ heading }</h2>
            <ul class="lamps" aria-label={heading}>{ for of.map(|verdict| self::verdict(verdict, opened, history, handle)) }</ul>
        </>
    }
}

fn verdict(verdict: &CheckerResult, opened: &CheckedHistory, history: &History, handle: &Handle) -> Html {
    let (name, state) = (verdict.name.clone(), verdict.kind.name());
    let chosen = name == history.model();
    // A caveat on a model that holds must not wait for a click.
    let is_open = chosen || verdict.kind == VerdictKind::Holds && !verdict.sentence.is_empty();
    let toggle = handle.press(move |lab, _| {
        lab.check.history.choose_model(if chosen { String::new() } else { name.clone() });
    });
    html! {
        <li class={classes!("lamp", state)} data-verdict={verdict.name.clone()} data-state={state}>
            <button type="button" onclick={toggle} aria-expanded={is_open.to_string()}>
                { result_icon(verdict.kind) }
                <span class="title">{ verdict.title.clone() }</span><span class="state">{ state }</span>
            </button>
            if is_open && !verdict.sentence.is_empty() {
                <div class="witness">{ picture::proof(opened, verdict) }<p>{ verdict.sentence.clone() }</p></div>
            }
        </li>
    }
}

#[cfg(test)]
mod tests;
