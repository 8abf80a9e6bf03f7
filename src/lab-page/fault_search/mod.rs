//! The fault search panel. The user tries to violate a guarantee by hand, and can then search for the smallest fault that does.

pub(crate) mod texts;

use netsplit_checkers::LIVE;
use netsplit_lab::fault_search::{FAULT_SETS, Search};

use crate::widgets::buttons::{link, press};
use crate::widgets::prelude::*;
use crate::widgets::select::options;

pub(crate) const PANEL: PanelView = PanelView::new::<FaultSearchPanel>(Panel::FAULT_SEARCH, texts::HUNT_TAB);

#[component]
fn FaultSearchPanel(HandleProps { handle }: &HandleProps) -> Html {
    let own_try = handle.look(|lab, side| lab.fault_search.describe_attempt(&mut lab.workspace.runs[side]));
    let lab = handle.read();
    let fault_search = &lab.fault_search;
    let is_running = fault_search.search().is_some_and(|search| search.answer().is_none());
    let guarantees =
        LIVE.iter().filter(|checker| checker.name != "read-atomic" || lab.shown_run().shows_shards());
    let means = LIVE
        .iter()
        .find(|checker| checker.name == fault_search.guarantee())
        .map(|checker| checker.explanation);
    html! {
        <section class="hunt" data-running={is_running.to_string()}>
            <label>{ texts::THE_PROMISE }
                <select data-control="hunt-promise" onchange={handle.enter(|lab, _, name| lab.fault_search.choose_guarantee(&mut lab.workspace.out, name))}>
                    { options(guarantees.map(|checker| (checker.name, checker.title)), fault_search.guarantee()) }
                </select></label>
            <p class="small">{ means }</p>
            if !lab.fault_search.shows_failure(lab.shown_run()) { <p data-control="hunt-own">{ own_try }</p> }
            <label>{ texts::THE_HUNT_MAY_USE }
                <select data-control="hunt-means" onchange={handle.enter(|lab, _, name| lab.fault_search.choose_faults(&mut lab.workspace.out, name))}>{ options(FAULT_SETS, fault_search.means()) }</select></label>
            <p class="buttons">
                if is_running {
                    { press("hunt-stop", texts::STOP, handle.press(|lab, _| lab.fault_search.stop(&mut lab.workspace.out))) }
                } else {
                    <button type="button" class="primary" data-control="hunt-run" onclick={handle.press(|lab, side| lab.fault_search.start(&mut lab.workspace, side, lab.jobs.cores()))}>{ texts::BREAK_IT_FOR_ME }</button>
                }
            </p>
            if !fault_search.problem().is_empty() { <p class="problem" role="alert">{ fault_search.problem().to_owned() }</p> }
            { for fault_search.search().iter().map(|search| self::search(search, handle)) }
        </section>
    }
}

fn search(search: &Search, handle: &Handle) -> Html {
    let Some(answer) = search.answer() else {
        let done = search.tally.catch().is_none().then(|| search.tally.counted().to_string());
        return html! {
            <>
                <progress max={search.quarry.runs.to_string()} value={done} aria-label={texts::RUNS_DONE}></progress>
                <p class="small">{ search.progress() }</p>
            </>
        };
    };
    let state = if answer.found.is_some() { "broken" } else { "held" };
    html! {
        <div class="catch" id="catch" tabindex="-1" data-hunted={state}>
            <p class="small">{ search.title.clone() }</p>
            <p><b>{ answer.says.clone() }</b>{ for search.score().map(|score| format!(" {score}")) }</p>
            if answer.found.is_some() {
                <p class="buttons">
                    { press("hunt-open", texts::SHOW_ME, handle.to(To::A).press(|lab, _| lab.fault_search.open_failure(&mut lab.workspace))) }
                    { link("hunt-link", texts::COPY_ITS_LINK, handle.press(|lab, _| lab.fault_search.copy_failure(&lab.workspace.page, &mut lab.workspace.out))) }
                </p>
            }
            { for answer.details.iter().map(|detail| html! { <p class="small">{ detail }</p> }) }
        </div>
    }
}
