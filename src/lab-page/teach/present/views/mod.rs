//! The audience's side of a presentation: the question with its tickets, and the view that shows the outcome.

mod before_after;
mod diagram;
mod solutions;
mod texts;

use netsplit_lab::teach::present::Step;
use netsplit_lab::teach::present::list::{Kind, Slide, View};
use netsplit_lab::teach::share::qr_code::code;

use crate::results::meters::list::{self, Open};
use crate::state::widgets::prelude::*;
use crate::state::widgets::texts::place_of;
use crate::teach::share::squares;

/// The question, beside the map. It must not give away the outcome before the run does.
pub(crate) fn question_card(lab: &Lab, handle: &Handle) -> Html {
    let present = &lab.teach.present;
    let bet = present.entry().filter(|slide| slide.has_bet() && !present.showing().is_live);
    // Above tickets there is room for one text, so the question moves to the bar while there is a caption.
    let (main, caption) = match present.shown_caption(&lab.workspace) {
        Some(caption) if bet.is_some() || present.question().is_empty() => (caption, None),
        caption => (present.question(), caption),
    };
    html! {
        <div class="present-talk" role="status">
            if present.step() == Step::Hidden {
                if bet.is_some() { <TicketCode address={lab.page().public_address("ticket.html")} /> } else if present.hides() && present.kind() == Kind::Runs { <p>{ texts::OUTCOME_HIDDEN }</p> }
            } else {
                <p class="present-question">{ main }</p>
                if let Some(caption) = caption { <p class="present-caption">{ caption }</p> }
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
    let (tally, right) = (lab.teach.present.showing().tally, slide.right.filter(|_| lab.is_slide_done()));
    let hands: u32 = tally.into_iter().map(u32::from).sum();
    let ticket = |(place, answer): (usize, &String)| {
        html! {
            <button type="button" class="ticket" data-ticket={(place + 1).to_string()} data-right={right.map(|right| (right == place).to_string())}
                onclick={handle.to(To::A).press(move |lab, _| lab.teach.present.count_hands(&mut lab.workspace, &mut lab.teach.guided, Some(place)))}>
                <b>{ place + 1 }</b><span>{ answer }{ if right == Some(place) { "\u{a0}✓" } else { "" } }</span>
                if lab.teach.present.is_for_student() {
                    if tally[place] > 0 { <small>{ texts::YOUR_ANSWER }</small> }
                } else if hands > 0 {
                    <svg role="img" aria-label={place_of(tally[place], hands)}><rect height="100%" width={format!("{}%", 100 * u32::from(tally[place]) / hands)} /></svg>
                }
            </button>
        }
    };
    slide.answers.iter().enumerate().filter(|(_, answer)| !answer.is_empty()).map(ticket).collect()
}

/// The slide's setting, and its view. The view takes the place of the maps.
#[component]
pub(crate) fn PresentationView(HandleProps { handle }: &HandleProps) -> Html {
    let setting = {
        let lab = handle.read();
        let present = &lab.teach.present;
        match (present.kind(), present.entry()) {
            (Kind::Runs, _) => {}
            (Kind::Three, Some(slide)) => {
                return html! { <solutions::Solutions code={slide.code.clone()} hides={present.hides()} /> };
            }
            _ => return Html::default(),
        }
        // A live change may have made it false.
        let opening = present.opening().filter(|_| !present.showing().is_live);
        let given = opening.map(|mark| ("wall-given", mark.caption.clone()));
        given.or_else(|| Some(("wall-headline", present.headline(&lab.workspace)?)))
    };
    let change = Some(&handle.read().teach.present)
        .filter(|present| !present.showing().is_live)
        .and_then(|present| present.showing().change.clone());
    html! {
        <>
            if let Some((class, text)) = setting { <p {class}>{ text }</p> }
            if let Some([before, now]) = change {
                <p class="wall-change">{ texts::CHANGE_OF_DESIGN }{ " " }<b>{ before }</b>{ " → " }<b>{ now }</b></p>
            }
            { view(handle) }
        </>
    }
}

fn view(handle: &Handle) -> Html {
    let view = handle.read().teach.present.showing().view;
    match view {
        View::Logs | View::Keys | View::Votes => {
            html! { <before_after::BeforeAfter handle={handle.clone()} /> }
        }
        View::Diagram | View::Lamport | View::Vectors => diagram::diagrams(handle),
        View::Meters => {
            let mut view = handle.write().meters_view();
            view.mark(handle.read().teach.present.asked_at(), texts::QUESTION);
            html! { <div class="wall-meters">{ list::draw(view, Open::All, handle) }</div> }
        }
        View::Cluster => {
            let Lab { teach, workspace, .. } = &*handle.read();
            let present = &teach.present;
            let has_before = present.opening().is_some()
                && !present.waits()
                && !present.shows_outcome()
                && !present.is_detailed(workspace);
            html! { if has_before { <before_after::MapBefore handle={handle.clone()} /> } }
        }
    }
}
