//! The “Find a failure” panel: a guarantee and the faults to try, and then the smallest failure or a next step.

pub(crate) mod texts;

use netsplit_experiments::fault_search::{SearchOptions, SearchResult};
use netsplit_lab::check::fault_search::{Search, fault_sets};
use netsplit_sim::protocol::Promise;
use netsplit_texts::capitalised;

use crate::state::widgets::buttons::{Press, link, press};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;
use crate::state::widgets::terms::word;

pub(crate) const PANEL: PanelView =
    PanelView::new::<FaultSearchPanel>(Panel::FAULT_SEARCH, texts::FAULT_SEARCH_TAB);

/// The glossary entry of each guarantee.
const TERMS: [(Promise, &str); 13] = [
    (Promise::Linearizable, "linearizability"),
    (Promise::ReadYourWrites, "read your writes"),
    (Promise::MonotonicReads, "monotonic reads"),
    (Promise::NoLostWrites, "durability"),
    (Promise::Converges, "eventual consistency"),
    (Promise::ReadAtomic, "read atomic"),
    (Promise::Agreement, "consensus"),
    (Promise::Fencing, "fencing token"),
    (Promise::MutualExclusion, "lease"),
    (Promise::DeliveryOrder, "total order broadcast"),
    (Promise::ConsistentSnapshot, "Chandy-Lamport snapshot"),
    (Promise::NoRetraction, "CALM theorem"),
    (Promise::ClockCondition, "Lamport clock"),
];

#[component]
fn FaultSearchPanel(HandleProps { handle }: &HandleProps) -> Html {
    let attempt =
        handle.look(|lab, side| lab.check.fault_search.describe_attempt(&mut lab.workspace.runs[side]));
    let lab = handle.read();
    let (fault_search, run) = (&lab.check.fault_search, lab.shown_run());
    let (search, guarantee) = (fault_search.search(), fault_search.guarantee(run));
    let answer = search.and_then(Search::answer);
    let is_running = search.is_some() && answer.is_none();
    let has_several_keys = run.shows_shards() || run.session.about().transactions;
    let checkers = run.session.checkers();
    let guarantees =
        checkers.iter().filter(|checker| has_several_keys || checker.name != Promise::ReadAtomic.checker());
    let meaning = netsplit_checkers::find_live(guarantee).map(|checker| checker.explanation);
    let term = TERMS.iter().find(|(promise, _)| promise.checker() == guarantee);
    // It stays the same element, so that it keeps the keyboard's focus.
    let (control, label) = if is_running { ("hunt-stop", texts::STOP) } else { ("hunt-run", texts::SEARCH) };
    let start_or_stop = handle.press(move |lab, side| match is_running {
        true => lab.check.fault_search.stop(&mut lab.workspace.out),
        false => lab.check.fault_search.start(&mut lab.workspace, side, lab.state.jobs.cores()),
    });
    html! {
        <section class="hunt" data-running={is_running.to_string()}>
            <div class="hunt-form">
                <label>{ texts::GUARANTEE }
                    <select data-control="hunt-promise" onchange={handle.enter(|lab, _, name| lab.check.fault_search.choose_guarantee(&mut lab.workspace.out, name))}>
                        { options(guarantees.map(|checker| (checker.name, checker.title)), guarantee) }
                    </select></label>
                <label>{ texts::FAULTS_TO_TRY }
                    <select data-control="hunt-means" onchange={handle.enter(|lab, _, name| lab.check.fault_search.choose_faults(&mut lab.workspace.out, name))}>{ options(fault_sets(), fault_search.means()) }</select></label>
                <button type="button" class={search.is_none().then_some("primary")} data-control={control} onclick={start_or_stop}>{ label }</button>
            </div>
            <div>
                if let Some(search) = search {
                    { answer.map_or_else(|| progress(search), |answer| result(&lab, search, answer, handle)) }
                } else if fault_search.problem().is_empty() {
                    <p>{ texts::intro(units::grouped(SearchOptions::default().runs.into())) }</p>
                } else {
                    <p class="problem" role="alert">{ capitalised(fault_search.problem()) }</p>
                }
            </div>
            <div class="hunt-notes">
                if let Some(answer) = answer.filter(|answer| answer.found.is_none()) {
                    { for answer.details.iter().skip(usize::from(answer.runs > 0)).map(|detail| html! { <p>{ detail }</p> }) }
                } else {
                    <p>{ meaning }{ " " }{ for term.map(|(_, term)| word(term, texts::GLOSSARY)) }</p>
                }
                if fault_search.can_return_to_own_run(&lab.workspace) {
                    <p>{ press("hunt-back", texts::BACK_TO_OWN_RUN, handle.to(To::A).press(|lab, _| lab.check.fault_search.return_to_own_run(&mut lab.workspace))) }</p>
                } else if !fault_search.shows_failure(run) {
                    <p data-control="hunt-own">{ attempt }</p>
                }
            </div>
        </section>
    }
}

fn progress(search: &Search) -> Html {
    let done = search.tally.first_violation().is_none().then(|| search.tally.counted().to_string());
    html! {
        <>
            <progress max={search.quarry.runs.to_string()} value={done} aria-label={texts::RUNS_DONE}></progress>
            <p>{ search.progress() }</p>
        </>
    }
}

fn result(lab: &Lab, search: &Search, answer: &SearchResult, handle: &Handle) -> Html {
    let step = |(at, words): &(u64, String)| html! { <li><span class="mono">{ units::playhead(Time(*at)) }</span>{ " " }{ capitalised(words) }</li> };
    let primary = |control: &'static str, label: &'static str, onclick: Press| html! { <button type="button" class="primary" data-control={control} {onclick}>{ label }</button> };
    let harder = lab.check.fault_search.harder_faults().map(|(faults, label)| {
        let search_again = handle.press(move |lab, side| {
            lab.check.fault_search.choose_faults(&mut lab.workspace.out, faults.to_owned());
            lab.check.fault_search.start(&mut lab.workspace, side, lab.state.jobs.cores());
        });
        primary("hunt-harder", label, search_again)
    });
    html! {
        <div class="catch" id="catch" tabindex="-1" data-hunted={if answer.found.is_some() { "broken" } else { "held" }}>
            if let Some(title) = search.other_run(lab.shown_run()) { <p class="small">{ texts::earlier_run(title) }</p> }
            <h3>{ search.headline() }</h3>
            if let Some(found) = &answer.found {
                if !found.steps.is_empty() { <ol>{ for found.steps.iter().map(step) }</ol> }
            } else if answer.runs > 0 {
                <p>{ answer.details.first().cloned() }</p>
            }
            if let Some(score) = search.score() { <p>{ score }</p> }
            <p class="buttons">
                if answer.found.is_some() {
                    { primary("hunt-open", texts::REPLAY, handle.to(To::A).press(|lab, _| lab.replay_failure())) }
                    { link("hunt-link", texts::COPY_LINK, handle.hand_out(|lab, _| lab.check.fault_search.copy_failure(&lab.workspace.page, &mut lab.workspace.out))) }
                } else {
                    { harder }
                    { for search.weaker_mode_label().map(|label| press("hunt-weaker", label, handle.press(|lab, side| lab.search_weaker_mode(side)))) }
                }
            </p>
        </div>
    }
}
