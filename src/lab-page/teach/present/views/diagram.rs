//! The space-time diagram on the projector. A prepared slide has a fixed picture with the question marked in it. Any other run
//! gets the lab's diagram, which follows the playhead and can be edited.

use netsplit_diagram::{Canvas, Overlay, Picture, draw, narration};
use netsplit_diagram_page::DiagramView;
use netsplit_lab::teach::present::views::diagram::SlideDiagram;

use super::texts;
use crate::inspect::views::spacetime::Diagram;
use crate::state::widgets::prelude::*;

/// The most units of width. Fewer units make the text larger, and with these the back row can read it.
const WIDTH: f64 = 660.0;

pub(super) fn diagrams(handle: &Handle) -> Html {
    let lab = &mut *handle.write();
    let (sides, titles) = (lab.workspace.runs.sides(), lab.side_titles());
    let targets = [To::A, To::B].into_iter().zip(sides.iter().copied());
    if lab.teach.present.diagram_window().is_none() {
        if let Some(timestamps) = lab.teach.present.timestamps() {
            sides
                .iter()
                .for_each(|side| lab.inspect.views[*side].spacetime.filter.timestamps = Some(timestamps));
        }
        return html! { <div class="wall-diagrams">{ for targets.map(|(to, _)| html! { <Diagram handle={handle.to(to)} /> }) }</div> };
    }
    html! {
        <div class="wall-slide-diagrams">{ for targets.map(|(to, side)| html! {
            <section key={format!("{}{}", side.letter(), lab.teach.present.entries_shown())}>
                { for titles.iter().map(|titles| html! { <h2>{ titles[side as usize].clone() }</h2> }) }
                <Fixed handle={handle.to(to)} />
            </section>
        }) }</div>
    }
}

#[component]
fn Fixed(HandleProps { handle }: &HandleProps) -> Html {
    let diagram = use_mut_ref(SlideDiagram::default);
    // A screen reader user couldn't follow a list that keeps changing.
    let events = handle.look(|lab, side| {
        let mut diagram = diagram.borrow_mut();
        let shown = diagram.update(&lab.teach.present, lab.run(side)).filter(|_| !lab.clock().playing);
        shown.map(|(recording, view)| narration::events(recording, &view)).unwrap_or_default()
    });
    let handle = handle.clone();
    let draw = Callback::from(move |room: Canvas| {
        let scale = (WIDTH / room.width).min(1.0);
        let canvas = Canvas { width: room.width * scale, height: room.height * scale };
        handle.look(|lab, side| {
            let overlay = Overlay {
                moment: Some((lab.teach.present.asked_at(), texts::QUESTION.to_owned())),
                ..Overlay::default()
            };
            let mut diagram = diagram.borrow_mut();
            let shown = diagram.update(&lab.teach.present, lab.run(side));
            shown.map_or_else(Picture::default, |(recording, view)| draw(recording, &view, &overlay, canvas))
        })
    });
    html! { <DiagramView {draw} {events} /> }
}
