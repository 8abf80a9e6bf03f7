//! Shows one run: its result, its diagram, the selected event, and the nodes' state.

use netsplit_diagram_page::DiagramView;
use netsplit_scripting::journal::Row;
use netsplit_workbench::State;
use netsplit_workbench::replay::{NodeState, Replay};
use yew::prelude::*;

use crate::app::{App, Message};
use crate::results::test_name;
use crate::{browser, texts};

pub(crate) fn view(app: &App, replay: &Replay) -> Html {
    let (bench, sheet) = (&app.bench, replay.sheet());
    // A screen reader couldn't follow a list that changes with every move.
    let events = if replay.is_dragging() { Vec::new() } else { sheet.narration() };
    let flag = match bench.results.state() {
        _ if bench.chosen.is_none() => Some(texts::RUNNING_TESTS),
        _ if bench.is_outdated() => Some(texts::OUTDATED),
        State::Shrinking if replay.test == bench.search() => Some(texts::SHRINKING),
        _ => None,
    };
    let is_stale = bench.chosen.is_none() || bench.is_outdated();
    html! {
        <div class={classes!("panel", "run", is_stale.then_some("stale"), app.shows_state.then_some("with-state"))}
            data-finding={replay.finding().map(|finding| finding.cause.id().to_owned())} data-edited={replay.is_edited().to_string()}>
            <header>
                { match replay.finding() {
                    Some(finding) => headline(&finding.headline),
                    None => html! { <h2 class="good">{ if replay.is_edited() { texts::EDITED_RUN_PASSES } else { texts::TEST_PASSES } }</h2> },
                } }
                if let Some(flag) = flag {
                    <span class="flag">{ flag }</span>
                } else if replay.is_edited() {
                    <span class="flag">{ texts::EDITED }{ " " }{ app.button("undo-edits", texts::UNDO_EDITS, Message::UndoEdits) }</span>
                } else if bench.results.state() == State::Passed {
                    { app.button("summary", texts::BACK_TO_SUMMARY, Message::Choose(bench.search())) }
                }
            </header>
            <p class="sentence" data-sentence="">
                { match replay.finding() {
                    Some(finding) => finding.sentence.as_str(),
                    None if replay.is_edited() => texts::ONLY_THIS_RUN,
                    None => texts::TRY_TO_BREAK,
                }.to_owned() }
            </p>
            <DiagramView draw={Callback::from(move |canvas| sheet.draw(canvas))} {events} input={app.link.callback(|input| Message::Diagram(Box::new(input)))} />
            { legend(replay) }
            { account(app, replay) }
            if app.shows_state { { states(replay) } }
        </div>
    }
}

/// The technical name, in brackets, is less prominent than the plain words.
fn headline(text: &str) -> Html {
    let (words, name) = text.split_at(text.find('(').unwrap_or(text.len()));
    html! { <h2 class="bad">{ words.to_owned() }<small>{ name.to_owned() }</small></h2> }
}

fn legend(replay: &Replay) -> Html {
    let legend = replay.legend();
    html! {
        <p class="legend">
            if legend.has_used_replies {
                <span class={classes!(replay.selection().map(|_| "inactive"))}><i class="used"></i>{ texts::USED_REPLIES }</span>
            }
            if legend.has_losses { <span><i aria-hidden="true">{ "✕" }</i>{ texts::LOSSES }</span> }
            if legend.has_wrong_response { <span>{ texts::SYMPTOM }</span> }
            if legend.has_values { <span>{ texts::VALUES }</span> }
            if let Some(key) = legend.key { <span>{ texts::lanes_show(key) }</span> }
            if legend.is_cut_short { <span>{ texts::CUT_SHORT }</span> }
        </p>
    }
}

fn account(app: &App, replay: &Replay) -> Html {
    let bench = &app.bench;
    let text = match replay.account() {
        Some(account) => {
            // On a phone, the editor is out of sight.
            let line = bench.marks().into_iter().find(|mark| mark.is_selected).map(|mark| mark.line);
            let quoted = line.and_then(|line| {
                Some(format!("{line}: {}", bench.draft.text().lines().nth(line as usize - 1)?.trim()))
            });
            html! {
                <>
                    <p><b>{ account.heading }</b>{ " " }{ account.sentence }</p>
                    if let Some(quoted) = quoted { <code translate="no" class="quoted">{ quoted }</code> }
                    { for account.data.into_iter().map(|text| html! { <code translate="no">{ text }</code> }) }
                </>
            }
        }
        None => html! {
            <p>
                <b>{ test_name(app, replay.test) }{ "." }</b>{ " " }
                if replay.test == bench.search() { { texts::found_in_run(bench.results.runs + 1) } } else { { browser::template(&format!("test-{}", replay.test)) } }
            </p>
        },
    };
    html! { <div class="account" data-account="" role="status" tabindex="0">{ text }</div> }
}

pub(crate) fn buttons(app: &App, replay: &Replay) -> Html {
    let choices = replay.menu(&app.bench.exercise).map(|menu| menu.choices).unwrap_or_default();
    let edit = |choice: &netsplit_diagram::edit::Choice| {
        html! {
            <button type="button" class="action compact" data-control={format!("message-{}", choice.id())} onclick={app.on_click(Message::EditArrow(*choice))}>{ choice.label() }</button>
        }
    };
    // They stay focusable at the ends of the run.
    let step = |control, label: &'static str, name: &'static str, is_later| {
        html! {
            <button type="button" class="action compact" data-control={control} aria-label={name} aria-disabled={replay.neighbour(is_later).is_none().to_string()}
                onclick={app.on_click(Message::Step { is_later })}>{ label }</button>
        }
    };
    html! {
        <>
            <span class="edits">
                if replay.selection().is_none() { { texts::SELECT_AN_ARROW } }
                { for choices.iter().map(edit) }
            </span>
            { step("previous-event", texts::EARLIER, texts::PREVIOUS_EVENT, false) }
            { step("next-event", texts::LATER, texts::NEXT_EVENT, true) }
            <button type="button" class="action compact" data-control="node-state" aria-expanded={app.shows_state.to_string()} onclick={app.on_click(Message::ToggleState)}>
                { texts::NODE_STATE }
            </button>
        </>
    }
}

fn states(replay: &Replay) -> Html {
    let (time, nodes) = replay.states();
    let table = |name: &'static str, rows: &[Row], is_durable: bool| {
        let row = |row: &Row| {
            html! {
                <dd>
                    <code translate="no">{ format!("{}: {}", row.name, row.value) }</code>
                    if is_durable && !row.is_synced { { " " }<em>{ texts::NOT_SYNCED }</em> }
                </dd>
            }
        };
        html! { if !rows.is_empty() { <dt>{ name }</dt>{ for rows.iter().map(row) } } }
    };
    let node = |NodeState { name, is_down, is_active, state }: NodeState| {
        html! {
            <div class={classes!(is_active.then_some("active"))} data-node={name.clone()}>
                <h3>{ texts::node_at(name, &time) }{ " " }<small>{ if is_down { texts::DOWN.to_owned() } else { state.label } }</small></h3>
                if state.store.is_empty() && state.disk.is_empty() { <p>{ texts::NOTHING_STORED }</p> }
                <dl>
                    { table(texts::STORE, &state.store, true) }
                    { table(texts::DISK, &state.disk, true) }
                    { table(texts::VARIABLES, &state.variables, false) }
                </dl>
            </div>
        }
    };
    html! { <div class="states" role="region" aria-label={texts::NODE_STATE} tabindex="0">{ for nodes.into_iter().map(node) }</div> }
}
