//! The verdicts: what the run kept so far, what it broke, and the evidence.

use netsplit_checkers::VerdictKind;
use netsplit_lab::playback;
use netsplit_lab::results::checks::Lamp;
use netsplit_lab::run::causes::Subject;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::lost_writes::LossGroup;

use crate::results::status::why_button;
use crate::widgets::fields::word;
use crate::widgets::icons::bulb;
use crate::widgets::prelude::*;

/// Always shown, because people ask first whether data is lost.
const FIRST_LAMP: &str = "no-lost-writes";

#[derive(Properties, PartialEq)]
pub(crate) struct LampsProps {
    pub(crate) live: Live,
    /// Shows only lost writes and what is broken, and counts the rest.
    #[prop_or_default]
    pub(crate) brief: bool,
}

#[component]
pub(crate) fn Lamps(LampsProps { live, brief }: &LampsProps) -> Html {
    let lab = &mut *live.write();
    let side = lab.shown_side();
    let (lamps, gone) =
        (lab.checks.results(&mut lab.workspace.runs[side]), lab.run_mut(side).session.loss_groups());
    let session = &lab.shown_run().session;
    let shown = |lamp: &&Lamp| !brief || lamp.name == FIRST_LAMP || lamp.kind == VerdictKind::Broken;
    let others = lamps.iter().filter(|lamp| !shown(lamp) && lamp.kind == VerdictKind::Holds).count();
    html! {
        <>
            <ul class="lamps" aria-label={texts::VERDICTS}>{ for lamps.iter().filter(shown).map(|lamp| {
                let gone = (lamp.name == FIRST_LAMP).then_some(()).and_then(|()| self::gone(&gone, lamp.open, session, live));
                self::lamp(lamp, gone, lab.workspace.shows_results(side), live)
            }) }</ul>
            if *brief {
                <p class="small">{ texts::others_hold(others) }
                    <button type="button" class="text" onclick={live.press(|lab, _| lab.workspace.page.panel = Panel::CLIENTS)}>{ texts::SEE_ALL }</button></p>
            }
        </>
    }
}

fn gone(
    [thrown_away, overwritten]: &[Vec<LossGroup>; 2],
    open: bool,
    session: &Session,
    live: &Live,
) -> Option<Html> {
    if thrown_away.is_empty() && overwritten.is_empty() {
        return None;
    }
    let count = overwritten.iter().map(|together| together.writes.len()).sum::<usize>() as u64;
    let row = |together: &LossGroup| {
        let at = together.at;
        html! {
            <li>
                <button type="button" class="text" onclick={live.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at))}>{ units::playhead(at) }</button>
                // A single reason is in the sentence above already.
                { if thrown_away.as_slice() != std::slice::from_ref(together) { format!(" {}: ", together.explanation) } else { ": ".to_owned() } }
                { for together.writes.iter().map(|&op| {
                    let select = live.press(move |lab, side| lab.run_mut(side).select(Some(Selected::Operation(op))));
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

fn lamp(lamp: &Lamp, gone: Option<Html>, offers_why: bool, live: &Live) -> Html {
    let (look, state) = lamp.look();
    let name = lamp.name;
    let toggle = live.press(move |lab, _| lab.checks.toggle(name));
    let id = format!("witness-{name}");
    let go = lamp.at.map(|at| live.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at)));
    html! {
        <li class={classes!("lamp", look)} data-verdict={name} data-state={lamp.kind.name()}>
            <button type="button" onclick={toggle} aria-expanded={lamp.open.to_string()} aria-controls={id.clone()}>
                { bulb(lamp.sign()) }
                <span class="title">{ lamp.title }</span>
                <span class="state">{ state }</span>
            </button>
            if lamp.open || lamp.kind == VerdictKind::Broken || gone.is_some() {
                <div class="witness" {id}>
                    if lamp.open { <p class="explanation">{ lamp.explanation }{ " " }{ word(name, texts::LOOK_IT_UP) }</p> }
                    if !lamp.sentence.is_empty() { <p>{ lamp.sentence.clone() }</p> }
                    { for gone }
                    <p class="small">
                        { lamp.terms }
                        if let (Some(go), true) = (go, lamp.open) {
                            { " " }<button type="button" class="text" onclick={go}>{ texts::GO_TO_THAT_MOMENT }</button>
                        }
                    </p>
                    if offers_why && lamp.kind == VerdictKind::Broken { { why_button(live.press(move |lab, side| lab.why.open(&mut lab.workspace, side, Subject::Violation(name)))) } }
                </div>
            }
        </li>
    }
}
