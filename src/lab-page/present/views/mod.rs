//! The audience's side of a presentation: the question with its tickets, and the view that shows the outcome.

mod solutions;

use netsplit_lab::compare;
use netsplit_lab::present::Step;
use netsplit_lab::present::list::{Kind, Slide, View};
use netsplit_lab::present::views::elections;
use netsplit_lab::run::value_colours::HUES;
use netsplit_lab::share::qr_code::code;

use super::texts;
use crate::compare::gist;
use crate::share::squares;
use crate::views::node_state::table::{hue, log_legend, table};
use crate::views::spacetime::Diagram;
use crate::views::texts::TIMER_LEGEND;
use crate::widgets::prelude::*;
use crate::widgets::shapes::px;

/// The question, beside the map. It must not give away the outcome before the run does.
pub(crate) fn question_card(lab: &Lab, handle: &Handle) -> Html {
    let present = &lab.present;
    let bet = present.entry().filter(|slide| slide.has_bet());
    html! {
        <div class="present-talk" data-hidden={present.hides().then_some("outcome")} role="status">
            if present.step() == Step::Hidden {
                if bet.is_some() { <TicketCode address={lab.page().public_address("ticket.html")} /> } else if present.hides() && present.kind() == Kind::Runs { <p>{ texts::OUTCOME_HIDDEN }</p> }
            } else if !present.showing().is_live {
                <p class="present-question">{ lab.present.caption(&lab.workspace).unwrap_or(present.question()) }</p>
                { for bet.map(|slide| tickets(lab, slide, handle)) }
                if bet.is_some() && present.waits() { <p>{ texts::HOLD_IT_UP }</p> }
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CodeProps {
    address: Option<String>,
}

/// Shown before every prediction, so that latecomers see it too.
#[component]
fn TicketCode(CodeProps { address }: &CodeProps) -> Html {
    let code = address.as_ref().and_then(|address| code(address).ok());
    html! { <>{ for code.as_ref().map(squares) }<p>{ texts::GET_A_TICKET }</p></> }
}

fn tickets(lab: &Lab, slide: &Slide, handle: &Handle) -> Html {
    let (tally, right) = (
        lab.present.showing().tally,
        slide.right.filter(|_| lab.present.is_decided(&lab.workspace, &lab.guided)),
    );
    let hands: u32 = tally.into_iter().map(u32::from).sum();
    let ticket = |(place, answer): (usize, &String)| {
        html! {
            <button type="button" class="ticket" data-ticket={(place + 1).to_string()} data-right={right.map(|right| (right == place).to_string())}
                onclick={handle.to(To::A).press(move |lab, _| lab.present.count_hands(&mut lab.workspace, &mut lab.guided, Some(place)))}>
                <b>{ place + 1 }</b><span>{ answer }{ if right == Some(place) { "\u{a0}✓" } else { "" } }</span>
                if hands > 0 {
                    <svg role="img" aria-label={texts::place_of(tally[place], hands)}><rect height="100%" width={format!("{}%", 100 * u32::from(tally[place]) / hands)} /></svg>
                }
            </button>
        }
    };
    slide.answers.iter().enumerate().filter(|(_, answer)| !answer.is_empty()).map(ticket).collect()
}

/// Shown in place of the maps, or below them if there are two.
#[component]
pub(crate) fn PresentationView(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &mut *handle.write();
    match (lab.present.kind(), lab.present.entry()) {
        (Kind::Runs, _) => {}
        (Kind::Three, Some(slide)) => {
            return html! { <solutions::Solutions code={slide.code.clone()} hides={lab.present.hides()} /> };
        }
        _ => return Html::default(),
    }
    let titles = lab.side_titles();
    let draw = match lab.present.showing().view {
        View::Logs => logs,
        View::Keys => keys,
        View::Votes => votes,
        View::Diagram => {
            let targets = [To::A, To::B].into_iter().take(lab.workspace.runs.sides().len());
            return html! { <div class="wall-diagrams">{ for targets.map(|to| html! { <Diagram handle={handle.to(to)} /> }) }</div> };
        }
        View::Cluster => {
            let figures = |titles| html! { <div class="wall-gist">if !lab.present.hides() { { gist(&compare::table(&mut lab.workspace.runs, lab.percentiles.quantity()), &titles) } }</div> };
            return titles.map(figures).unwrap_or_default();
        }
    };
    let sides = lab.workspace.runs.sides().iter().copied();
    html! {
        <div class="wall-view">{ for sides.map(|side| html! {
            <section>{ for titles.iter().map(|titles| html! { <h2>{ titles[side as usize].clone() }</h2> }) }{ draw(lab, side) }</section>
        }) }</div>
    }
}

fn votes(lab: &Lab, side: Side) -> Html {
    let overview = elections(lab.run(side));
    if !overview.has_elections() {
        return texts::HAS_NO_ELECTIONS.into();
    }
    html! { <>{ table(lab.run(side), &overview, None) }<p>{ TIMER_LEGEND }</p></> }
}

fn logs(lab: &Lab, side: Side) -> Html {
    let (run, overview) = (lab.run(side), lab.present.logs(&lab.workspace.runs, side));
    if overview.log.is_none() {
        return texts::HAS_NO_LOGS.into();
    }
    html! { <>{ table(run, &overview, None) }<p>{ log_legend(run, &overview) }</p></> }
}

fn keys(lab: &Lab, side: Side) -> Html {
    let Some(keys) = lab.present.keys(&lab.workspace.runs, side) else { return texts::HAS_NO_SHARDS.into() };
    let size = (40.0 / libm::sqrt(keys.keys.len() as f64)).min(7.0);
    html! {
        <>
            <svg class="wall-keys" viewBox="-112 -112 224 224" role="img" aria-label={keys.says.clone()}>
                if !keys.points.is_empty() { <circle class="round" r="100" /> }
                { for keys.points.iter().map(|(at, node)| html! {
                    <line class={hue(node.0)} x1={px(95.0 * at.x)} y1={px(95.0 * at.y)} x2={px(109.0 * at.x)} y2={px(109.0 * at.y)} />
                }) }
                { for keys.keys.iter().map(|(at, node, has_moved)| html! {
                    <circle class={classes!(hue(node.0), has_moved.then_some("moved"))} cx={px(100.0 * at.x)} cy={px(100.0 * at.y)} r={px(size)} />
                }) }
            </svg>
            <p class="wall-nodes">{ for (0_u16..).zip(&lab.run(side).names.nodes).take(HUES.into()).map(|(node, name)| html! { <span class={hue(node)}>{ name }</span> }) }</p>
            <p class="wall-moved">if !lab.present.hides() { { keys.says } }</p>
        </>
    }
}
