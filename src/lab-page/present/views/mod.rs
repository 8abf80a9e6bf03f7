//! The audience's side of a presentation: the question with its tickets, and the view that shows the outcome.

mod solutions;

use netsplit_lab::compare;
use netsplit_lab::present::Step;
use netsplit_lab::present::list::{Kind, Slide, View};
use netsplit_lab::present::views::{Cell, Head, Log, Voter, voters};
use netsplit_lab::run::value_colours::HUES;
use netsplit_lab::share::qr_code::code;

use super::texts;
use crate::compare::gist;
use crate::share::squares;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::prelude::*;
use crate::widgets::shapes::px;

/// The question, beside the map. It must not give away the outcome before the run does.
pub(crate) fn question_card(lab: &Lab, handle: &Handle) -> Html {
    let present = &lab.present;
    let bet = present.entry().filter(|slide| slide.has_bet());
    html! {
        <div class="present-talk" data-hidden={present.hides().then_some("outcome")} role="status">
            if present.step() == Step::Hidden {
                if bet.is_some() { <TicketCode base={lab.page().base.clone()} /> } else if present.hides() && present.kind() == Kind::Runs { <p>{ texts::OUTCOME_HIDDEN }</p> }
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
    base: String,
}

/// Shown before every prediction, so that latecomers see it too.
#[component]
fn TicketCode(CodeProps { base }: &CodeProps) -> Html {
    let folder = base.rsplit_once('/').filter(|_| base.starts_with("http"));
    let code = folder.and_then(|(folder, _)| code(&format!("{folder}/ticket.html")).ok());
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

fn hue(number: u64) -> String {
    format!("version-{}", number % u64::from(HUES))
}

fn heading(Head { node, site, role, term, side }: Head) -> Html {
    html! {
        <th scope="row" class={side.map(|side| hue(side.into()))}><b>{ node }</b>{ " " }{ site }<br />{ role }{ term.map(|term| format!(", {term}")) }</th>
    }
}

fn votes(lab: &Lab, side: Side) -> Html {
    let voters = voters(lab.run(side));
    if voters.is_empty() {
        return texts::HAS_NO_ELECTIONS.into();
    }
    let row = |Voter { head, is_down, leads, timer, voted_for, votes }| {
        html! {
            <tr class={classes!(is_down.then_some("down"))}>{ heading(head) }
                <td class="timer">
                    if let Some((left, share, hears)) = timer {
                        <svg aria-hidden="true" class={classes!(hears.then_some("hears"))}><rect height="100%" width={format!("{}%", px(100.0 * share))} /></svg>
                        { texts::time_left(units::grouped(left.as_ms().ceil())) }
                    }
                </td>
                if let Some((node, name)) = voted_for { <td class={classes!("vote", hue(node.0.into()))}>{ name }</td> } else { <td></td> }
                <td class="votes">
                    if leads { { icon(Icon::CROWN) } }
                    if let Some((has, needs)) = votes {
                        <span role="img" aria-label={texts::place_of(has, needs)}>{ for (0..needs).map(|vote| html! { <i class={classes!((vote < has).then_some("has"))}></i> }) }</span>
                    }
                </td>
            </tr>
        }
    };
    html! {
        <>
            <table class="wall-logs wall-votes">
                <tr><td></td>{ for texts::ELECTION_COLUMNS.map(|column| html! { <th scope="col">{ column }</th> }) }</tr>
                { for voters.into_iter().map(row) }
            </table>
            <p>{ texts::HOW_TO_READ_VOTES }</p>
        </>
    }
}

fn logs(lab: &Lab, side: Side) -> Html {
    let (first, logs) = lab.present.logs(&lab.workspace.runs, side);
    let Some(count) = logs.first().map(|log| log.cells.len()) else { return texts::HAS_NO_LOGS.into() };
    let cell = |cell: Option<Cell>| match cell {
        Some(Cell { term, is_committed, is_doomed }) => html! {
            <td class={classes!(term_hue(term), is_committed.then_some("committed"), is_doomed.then_some("doomed"))}>{ term }</td>
        },
        None => html! { <td></td> },
    };
    let row = |Log { head, cells }| html! { <tr>{ heading(head) }{ for cells.into_iter().map(cell) }</tr> };
    html! {
        <>
            <table class="wall-logs">
                <tr><th scope="col">{ texts::LOG_INDEX }</th>{ for (first..first + count).map(|index| html! { <th scope="col">{ index }</th> }) }</tr>
                { for logs.into_iter().map(row) }
            </table>
            <p>{ texts::how_to_read_logs(lab.run(side).term_word()) }</p>
        </>
    }
}

fn keys(lab: &Lab, side: Side) -> Html {
    let Some(keys) = lab.present.keys(&lab.workspace.runs, side) else { return texts::HAS_NO_SHARDS.into() };
    let size = (40.0 / libm::sqrt(keys.keys.len() as f64)).min(7.0);
    html! {
        <>
            <svg class="wall-keys" viewBox="-112 -112 224 224" role="img" aria-label={keys.says.clone()}>
                if !keys.points.is_empty() { <circle class="round" r="100" /> }
                { for keys.points.iter().map(|(at, node)| html! {
                    <line class={hue(node.0.into())} x1={px(95.0 * at.x)} y1={px(95.0 * at.y)} x2={px(109.0 * at.x)} y2={px(109.0 * at.y)} />
                }) }
                { for keys.keys.iter().map(|(at, node, has_moved)| html! {
                    <circle class={classes!(hue(node.0.into()), has_moved.then_some("moved"))} cx={px(100.0 * at.x)} cy={px(100.0 * at.y)} r={px(size)} />
                }) }
            </svg>
            <p class="wall-nodes">{ for (0..).zip(&lab.run(side).names.nodes).take(HUES.into()).map(|(node, name)| html! { <span class={hue(node)}>{ name }</span> }) }</p>
            <p class="wall-moved">if !lab.present.hides() { { keys.says } }</p>
        </>
    }
}

/// The hues of the first terms avoid the colours of the tickets.
fn term_hue(term: Option<u64>) -> String {
    format!("version-{}", 2 * term.unwrap_or(0) % u64::from(HUES))
}
