//! The check results: the guarantees that have held so far, those that were violated, and the evidence.

use netsplit_checkers::VerdictKind;
use netsplit_lab::results::checks::CheckResult;
use netsplit_lab::state::playback;
use netsplit_lab::state::run::causes::Subject;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::lost_writes::LossGroup;

use super::texts;
use crate::results::status::why_button;
use crate::state::widgets::icons::result_icon;
use crate::state::widgets::prelude::*;
use crate::state::widgets::terms::word;
use netsplit_lab::explain::stepper;

pub(crate) const PANEL: PanelView = PanelView::new::<ResultsPanel>(Panel::RESULTS, texts::RESULTS_TAB);

/// The check whose row lists the lost writes.
const LOST_WRITES: &str = "no-lost-writes";

#[component]
fn ResultsPanel(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &mut *handle.write();
    let side = lab.shown_side();
    let (results, losses) =
        (lab.results.checks.results(&mut lab.workspace.runs[side]), lab.run_mut(side).session.loss_groups());
    let session = &lab.shown_run().session;
    html! {
        <>
            <ul class="guarantees" aria-label={texts::GUARANTEES}>{ for results.iter().map(|check| {
                let lost = (check.name == LOST_WRITES).then(|| lost_writes(&losses, check.open, session, handle));
                row(check, lost, lab.workspace.shows_results(side), handle)
            }) }</ul>
            { super::contract::contract(lab) }
        </>
    }
}

/// Discarded and overwritten writes, grouped by the moment of the loss.
fn lost_writes(
    [discarded, overwritten]: &[Vec<LossGroup>; 2],
    open: bool,
    session: &Session,
    handle: &Handle,
) -> Html {
    let count = overwritten.iter().map(|group| group.writes.len()).sum::<usize>() as u64;
    let row = |group: &LossGroup| {
        let at = group.at;
        html! {
            <li>
                <button type="button" class="text" onclick={handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at))}>{ units::playhead(at) }</button>
                // A single reason is in the sentence above already.
                { if discarded.as_slice() != std::slice::from_ref(group) { format!(" {}: ", group.explanation) } else { ": ".to_owned() } }
                { for group.writes.iter().map(|&op| {
                    let select = handle.press(move |lab, side| lab.run_mut(side).select(Some(Selected::Operation(op))));
                    let call = session.cluster().history().operations[op.index()].call;
                    let name = call.writes().map_or_else(|| describe::call_kind(call.kind()).to_owned(), describe::value);
                    html! { <><button type="button" class="text" onclick={select}>{ name }</button>{ " " }</> }
                }) }
            </li>
        }
    };
    html! {
        <>
            if !discarded.is_empty() { <ul class="lost-writes">{ for discarded.iter().map(row) }</ul> }
            if count > 0 {
                <p>{ describe::overwritten(count) }</p>
                if open { <ul class="lost-writes">{ for overwritten.iter().map(row) }</ul> }
            }
        </>
    }
}

/// One guarantee: its name, its result, what the result means, and its buttons.
fn row(check: &CheckResult, lost: Option<Html>, offers_why: bool, handle: &Handle) -> Html {
    let (look, state) = check.look();
    let (name, is_violated) = (check.name, check.kind == VerdictKind::Broken);
    let id = format!("witness-{name}");
    let go = check.at.map(|at| handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at)));
    let standing = match check.kind {
        VerdictKind::Broken => "",
        _ if check.is_qualified => "",
        _ if check.promised => check.terms,
        VerdictKind::Holds => texts::NOT_VIOLATED_YET,
        VerdictKind::Unknown => texts::NOT_GUARANTEED,
    };
    html! {
        <li class={look} data-verdict={name} data-state={check.kind.name()}>
            <span class="name">{ result_icon(check.sign()) }{ word(name, check.title) }</span>
            <span class="state">{ state }</span>
            <span class="actions">
                <button type="button" class="text" onclick={handle.press(move |lab, _| lab.results.checks.toggle(name))}
                    aria-label={texts::details_of(check.title)} aria-expanded={check.open.to_string()} aria-controls={id.clone()}>{ texts::DETAILS }</button>
                if offers_why && is_violated { { why_button(handle.press(move |lab, side| stepper::open(&mut lab.workspace, side, Subject::Violation(name)))) } }
            </span>
            <div class="finding" {id}>
                if !check.sentence.is_empty() { <p>{ check.sentence.trim_end_matches('.').to_owned() }{ "." }</p> }
                { for lost }
                if is_violated { <p class="expectation">{ check.expectation.clone() }</p> }
                if !standing.is_empty() {
                    <p class="standing">{ standing }if check.open && !check.promised { { " " }{ check.terms } }</p>
                }
                if check.open {
                    <p class="definition">{ check.explanation }
                        if let Some(go) = go { { " " }<button type="button" class="text" onclick={go}>{ texts::GO_TO_THAT_MOMENT }</button> }
                    </p>
                }
            </div>
        </li>
    }
}
