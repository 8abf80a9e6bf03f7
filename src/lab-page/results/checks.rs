//! The check results: the guarantees that have held so far, those that were violated, and the evidence.

use netsplit_checkers::VerdictKind;
use netsplit_lab::playback;
use netsplit_lab::results::checks::CheckResult;
use netsplit_lab::run::causes::Subject;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::lost_writes::LossGroup;

use super::texts;
use crate::results::status::why_button;
use crate::widgets::icons::result_icon;
use crate::widgets::prelude::*;
use crate::widgets::terms::word;

pub(crate) const PANEL: PanelView = PanelView::new::<ResultsPanel>(Panel::RESULTS, texts::CLIENTS_TAB);

#[component]
fn ResultsPanel(HandleProps { handle }: &HandleProps) -> Html {
    html! { <CheckList handle={handle.clone()} /> }
}

/// Always shown, because users first want to know whether data was lost.
const FIRST_CHECK: &str = "no-lost-writes";

#[derive(Properties, PartialEq)]
pub(crate) struct CheckListProps {
    pub(crate) handle: Handle,
    /// Shows only lost writes and violations, and counts the rest.
    #[prop_or_default]
    pub(crate) brief: bool,
}

#[component]
pub(crate) fn CheckList(CheckListProps { handle, brief }: &CheckListProps) -> Html {
    let lab = &mut *handle.write();
    let side = lab.shown_side();
    let (results, gone) =
        (lab.checks.results(&mut lab.workspace.runs[side]), lab.run_mut(side).session.loss_groups());
    let session = &lab.shown_run().session;
    let shown =
        |check: &&CheckResult| !brief || check.name == FIRST_CHECK || check.kind == VerdictKind::Broken;
    let others = results.iter().filter(|check| !shown(check) && check.kind == VerdictKind::Holds).count();
    html! {
        <>
            <ul class="lamps" aria-label={texts::VERDICTS}>{ for results.iter().filter(shown).map(|check| {
                let gone = (check.name == FIRST_CHECK).then_some(()).and_then(|()| self::gone(&gone, check.open, session, handle));
                self::check(check, gone, lab.workspace.shows_results(side), handle)
            }) }</ul>
            if *brief {
                <p class="small">{ texts::others_hold(others) }
                    <button type="button" class="text" onclick={handle.press(|lab, _| lab.workspace.page.panel = Some(Panel::RESULTS))}>{ texts::SEE_ALL }</button></p>
            }
        </>
    }
}

fn gone(
    [thrown_away, overwritten]: &[Vec<LossGroup>; 2],
    open: bool,
    session: &Session,
    handle: &Handle,
) -> Option<Html> {
    if thrown_away.is_empty() && overwritten.is_empty() {
        return None;
    }
    let count = overwritten.iter().map(|together| together.writes.len()).sum::<usize>() as u64;
    let row = |together: &LossGroup| {
        let at = together.at;
        html! {
            <li>
                <button type="button" class="text" onclick={handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at))}>{ units::playhead(at) }</button>
                // A single reason is in the sentence above already.
                { if thrown_away.as_slice() != std::slice::from_ref(together) { format!(" {}: ", together.explanation) } else { ": ".to_owned() } }
                { for together.writes.iter().map(|&op| {
                    let select = handle.press(move |lab, side| lab.run_mut(side).select(Some(Selected::Operation(op))));
                    let call = session.cluster().history().operations[op.index()].call;
                    let name = call.writes().map_or_else(|| describe::call_kind(call.kind()).to_owned(), describe::value);
                    html! { <><button type="button" class="text" data-gone={op.0.to_string()} onclick={select}>{ name }</button>{ " " }</> }
                }) }
            </li>
        }
    };
    Some(html! {
        <>
            if !thrown_away.is_empty() { <ul class="gone">{ for thrown_away.iter().map(row) }</ul> }
            if count > 0 {
                <p>{ describe::overwritten(count) }</p>
                if open { <ul class="gone">{ for overwritten.iter().map(row) }</ul> }
            }
        </>
    })
}

fn check(check: &CheckResult, gone: Option<Html>, offers_why: bool, handle: &Handle) -> Html {
    let (look, state) = check.look();
    let name = check.name;
    let toggle = handle.press(move |lab, _| lab.checks.toggle(name));
    let id = format!("witness-{name}");
    let go = check.at.map(|at| handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at)));
    html! {
        <li class={classes!("lamp", look)} data-verdict={name} data-state={check.kind.name()}>
            <button type="button" onclick={toggle} aria-expanded={check.open.to_string()} aria-controls={id.clone()}>
                { result_icon(check.sign()) }
                <span class="title">{ check.title }</span>
                <span class="state">{ state }</span>
            </button>
            if check.open || check.kind == VerdictKind::Broken || gone.is_some() {
                <div class="witness" {id}>
                    if check.open { <p class="explanation">{ check.explanation }{ " " }{ word(name, texts::LOOK_IT_UP) }</p> }
                    if !check.sentence.is_empty() { <p>{ check.sentence.clone() }</p> }
                    { for gone }
                    <p class="small">
                        { check.terms }
                        if let (Some(go), true) = (go, check.open) {
                            { " " }<button type="button" class="text" onclick={go}>{ texts::GO_TO_THAT_MOMENT }</button>
                        }
                    </p>
                    if offers_why && check.kind == VerdictKind::Broken { { why_button(handle.press(move |lab, side| lab.why.open(&mut lab.workspace, side, Subject::Violation(name)))) } }
                </div>
            }
        </li>
    }
}
