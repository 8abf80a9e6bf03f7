//! The Settings panel: all of the run's settings, and its scripted changes. Nothing here is specific to a protocol.

mod faults;
mod pin;
mod row;

use netsplit_gradebook::assignment::Permission;
use netsplit_gradebook::assignment::rules::RETRY_SETTINGS;
use netsplit_lab::design::setup::controls::{Control, Entry, Field};
use netsplit_lab::design::setup::flaw;
use netsplit_lab::design::setup::headline::{self, Phrase};
use netsplit_lab::design::setup::settings::{self, Settings};
use netsplit_lab::state::workspace::locks::{Lock, REASON};

use super::texts;
use crate::state::widgets::buttons::moment;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::{all_or_one, options_with_more};
use crate::state::widgets::terms::word;

pub(crate) use row::menu_row;

pub(crate) const PANEL: PanelView = PanelView::new::<SettingsPanel>(Panel::SETUP, texts::SETTINGS_TAB);

#[component]
fn SettingsPanel(HandleProps { handle }: &HandleProps) -> Html {
    let explained = use_state(|| false);
    let (is_explained, explain) = (*explained, explained.setter());
    let lab = &*handle.read();
    let at_start = lab.shown_run().session.now() == Time::ZERO;
    let is_scripted = lab.shown_run().is_scripted();
    let rows = |of| group(lab, settings::controls(lab.shown_run(), of), None, handle);
    let locked = |lock| lab.shown_run().is_locked(lock);
    let forbidden = |part| lab.page().forbids(part);
    let rule = |part| html! { if forbidden(part) { <p class="small locked-why">{ texts::NOT_IN_THIS_ASSIGNMENT }</p> } };
    if lab.teach.assignments.challenge(lab.page()).is_some() {
        return permitted_only(lab, handle);
    }
    html! {
        <div class={classes!("controls", "columns", is_explained.then_some("explained"))} onfocusin={pin::touch(handle)} onchange={pin::touch(handle)}>
            <fieldset class="lockable" disabled={locked(Lock::Protocol) || forbidden(Permission::Settings)}>
                { why(lab, Lock::Protocol) }{ rule(Permission::Settings) }
                if forbidden(Permission::Settings) || !forbidden(Permission::Replication) {
                    { phrase_row(lab, Phrase::Replication, ["protocol", texts::REPLICATION], handle) }
                }
                { protocol_parameters(lab, handle) }
                if !is_scripted {
                    <div class="flaw-setting">
                        { rows(Settings::Flaw) }
                        <p class="small">{ flaw::explanation(lab.shown_run()).unwrap_or(texts::ABOUT_FLAWS) }</p>
                    </div>
                }
                { description(lab) }
            </fieldset>
            <div>
                <fieldset class="lockable" disabled={locked(Lock::Protocol) || forbidden(Permission::Network)}>
                    <details class="group">
                        <summary>{ texts::NETWORK }</summary>
                        { rule(Permission::Network) }
                        { rows(Settings::Network) }
                        <p class="small">{ texts::least_delay(units::span(lab.shown_run().scenario_now().network.floor(1_000.0))) }</p>
                    </details>
                </fieldset>
                <details class="group">
                    <summary>{ texts::CLIENTS }</summary>
                    { client_picker(lab, handle) }
                    { why(lab, Lock::Workload) }{ rule(Permission::Retries) }
                    <fieldset class="lockable" disabled={locked(Lock::Workload) || forbidden(Permission::Retries)}>{ workload(lab, handle) }</fieldset>
                </details>
                <fieldset class="lockable" disabled={locked(Lock::Faults)}>{ faults::faults(lab, handle) }</fieldset>
                <fieldset class="lockable" disabled={locked(Lock::Protocol)}>
                    <details class="group">
                        <summary>{ texts::CLUSTER }</summary>
                        { rows(Settings::Cluster) }
                    </details>
                </fieldset>
                if !is_scripted {
                    <fieldset class="lockable" disabled={locked(Lock::Protocol) || forbidden(Permission::Sharding)}>
                        <details class="group splitting">
                            <summary>{ texts::SHARDING }</summary>
                            { rule(Permission::Sharding) }
                            { phrase_row(lab, Phrase::Sharding, ["scheme", texts::SCHEME], handle) }
                            <p class="small">
                                if let Some(scheme) = lab.shown_run().scheme() {
                                    { scheme.summary }
                                    if !scheme.paper.is_empty() { <>{ " " }<i>{ scheme.paper }</i></> }
                                } else {
                                    { for headline::choices(lab.shown_run(), Phrase::Sharding).iter().find(|one| one.is_chosen).map(|one| one.explains) }
                                }
                            </p>
                            { rows(Settings::Sharding) }
                        </details>
                    </fieldset>
                }
                <fieldset class="lockable" disabled={locked(Lock::Time)}>{ script(lab, handle) }</fieldset>
                <div class="explain">
                    <p>{ if at_start { texts::CHANGES_AT_START } else { texts::CHANGES_NOW } }</p>
                    <button type="button" class="text" aria-pressed={is_explained.to_string()}
                        onclick={move |_| explain.set(!is_explained)}>{ if is_explained { texts::HIDE_EXPLANATIONS } else { texts::EXPLAIN_SETTINGS } }</button>
                </div>
                <p class="summary">{ headline::note(lab.shown_run()) }</p>
            </div>
        </div>
    }
}

/// A menu of the sentence as a setting. A comparison has no sentence, so there this is the way to change one side.
fn phrase_row(lab: &Lab, phrase: Phrase, [name, label]: [&'static str; 2], handle: &Handle) -> Html {
    let choices = headline::choices(lab.shown_run(), phrase);
    let chosen = choices.iter().find(|one| one.is_chosen).map_or("", |one| one.id);
    let entries: Vec<_> =
        choices.into_iter().map(|one| (one.id.to_owned(), one.says, !one.is_under_more)).collect();
    let onchange = handle.to(To::Chosen).enter(move |lab, side, id| lab.choose_entry(side, phrase, &id));
    html! {
        <div class="control choice wide-choice">
            <label for={name}>{ label }
                if lab.shown_run().session.now() != Time::ZERO { <span class="replays" title={texts::REPLAYS}>{ " ↺" }</span> }
            </label>
            <select id={name} data-control={name} {onchange}>{ options_with_more(&entries, chosen) }</select>
        </div>
    }
}

fn description(lab: &Lab) -> Html {
    let run = lab.shown_run();
    let about = run.session.about();
    let title = run.session.profile().term.map_or_else(|| about.title.into(), |term| word(term, about.title));
    html! {
        <>
            <p class="summary" data-protocol-chosen={about.id}><b>{ title }</b>{ ". " }{ about.summary }</p>
            if !run.is_scripted() { <p class="small"><i>{ texts::BASED_ON }{ about.paper }</i></p> }
        </>
    }
}

fn protocol_parameters(lab: &Lab, handle: &Handle) -> Html {
    let run = lab.shown_run();
    let rows =
        group(lab, settings::controls(run, Settings::Protocol), Some(settings::advanced_in_use(run)), handle);
    html! { <div class="parameters">{ rows }</div> }
}

/// The controls that affect the present design, and then the others under “More”. The protocol's group counts those `in_use`.
fn group(lab: &Lab, all: Vec<Control>, in_use: Option<usize>, handle: &Handle) -> Html {
    let (run, mut shown, mut folded) = (lab.shown_run(), Vec::new(), Vec::new());
    for control in &all {
        let rows = if settings::is_folded(run, control) { &mut folded } else { &mut shown };
        rows.push(row(lab, control.clone(), settings::need(run, control, &all), handle));
    }
    html! {
        <>
            <>{ for shown }</>
            if !folded.is_empty() {
                <details class="group">
                    <summary data-control={in_use.map(|_| "more-parameters")}>{ texts::more_parameters(in_use.unwrap_or(0)) }</summary>
                    { for folded }
                </details>
            }
        </>
    }
}

/// A level shows only the settings that it permits, each with its explanation.
fn permitted_only(lab: &Lab, handle: &Handle) -> Html {
    let (run, permits) = (lab.shown_run(), |permission| !lab.page().forbids(permission));
    let groups = [
        (Permission::Sharding, Settings::Sharding),
        (Permission::Settings, Settings::Protocol),
        (Permission::Network, Settings::Network),
        (Permission::Hardware, Settings::Cluster),
    ];
    let controls = groups
        .into_iter()
        .filter(|(permission, _)| permits(*permission))
        .flat_map(|(_, of)| settings::controls(run, of))
        .filter(|control| !settings::is_advanced(run, control));
    let rows: Vec<Html> = controls.map(|control| row(lab, control, None, handle)).collect();
    html! {
        <div class="controls explained level-settings">
            if permits(Permission::Retries) { { workload(lab, handle) } } else if rows.is_empty() { <p>{ texts::NO_SETTINGS_IN_LEVEL }</p> }
            { for rows }
        </div>
    }
}

/// While its slider is dragged, it shows the slider's value.
fn row(lab: &Lab, mut control: Control, need: Option<String>, handle: &Handle) -> Html {
    if let (Some(Entry::Number(draft)), Field::Number { value, .. }) =
        (lab.design.setup.draft(lab.shown_side(), &control.name), &mut control.field)
    {
        *value = *draft;
    }
    let button = pin::button(lab, &control.name, handle);
    row::settings_row(control, lab.shown_run().session.now() != Time::ZERO, button, need, handle)
}

fn why(lab: &Lab, lock: Lock) -> Html {
    let words = html! { <p class="small locked-why">{ REASON }{ "." }</p> };
    if lab.shown_run().is_locked(lock) { words } else { Html::default() }
}

fn client_picker(lab: &Lab, handle: &Handle) -> Html {
    let choose = handle
        .to(To::Each)
        .enter(|lab, side, client| lab.design.setup.choose_client(side, client.parse().ok().map(ClientId)));
    let chosen = lab.design.setup.client(lab.shown_side()).map(|client| client.0);
    let words = ["workload-of", "client", texts::FOR, texts::ALL_CLIENTS];
    all_or_one(words, &lab.shown_run().names.clients, chosen, choose)
}

/// Operations that the protocol doesn't support are collapsed, with the reason.
fn workload(lab: &Lab, handle: &Handle) -> Html {
    let Some(client) = lab.design.setup.clients(lab.shown_side(), lab.shown_run()).first().copied() else {
        return Html::default();
    };
    let is_retries_only = lab.page().forbids(Permission::Clients) && !lab.page().forbids(Permission::Retries);
    let (refused, kept): (Vec<Control>, Vec<Control>) =
        settings::controls(lab.shown_run(), Settings::Client(client))
            .into_iter()
            .filter(|control| !is_retries_only || RETRY_SETTINGS.contains(&control.name.as_str()))
            .partition(|control| settings::refuses(lab.shown_run(), control));
    let names = |all: &mut dyn Iterator<Item = &Control>| {
        all.map(|control| control.title.to_lowercase()).collect::<Vec<_>>().join(", ")
    };
    let asked = names(&mut refused.iter().filter(|control| control.value() != Entry::Number(0.0)));
    let row = |control| row(lab, control, None, handle);
    html! {
        <>
            if is_retries_only { { for kept.into_iter().map(row) } } else { { group(lab, kept, None, handle) } }
            if !refused.is_empty() {
                <details class="refused">
                    <summary>{ texts::refused(names(&mut refused.iter())) }</summary>
                    <p class={classes!("small", (!asked.is_empty()).then_some("warns"))}>
                        { texts::refuses(lab.shown_run().session.about().title) }
                        if !asked.is_empty() { { texts::still_asked(asked) } }
                    </p>
                    { for refused.into_iter().map(row) }
                </details>
            }
        </>
    }
}

/// The time bar's marks as a list, for users who can't see or click them.
fn script(lab: &Lab, handle: &Handle) -> Html {
    let marks = lab.shown_run().marks();
    if marks.is_empty() {
        return Html::default();
    }
    html! {
        <details class="group script">
            <summary>{ texts::changes_made(marks.len()) }</summary>
            <ol>
                { for marks.into_iter().map(|mark| html! {
                    <li>{ moment(mark.to, lab.shown_run().describe_mark(mark), &handle.to(To::A)) }</li>
                }) }
            </ol>
        </details>
    }
}
