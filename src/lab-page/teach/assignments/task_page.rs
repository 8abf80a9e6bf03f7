//! The page of an assignment that has no cluster: the lecturer's panels, and below them the puzzle or the exercise.

use super::exercise::Overview;
use super::{grading, puzzle, setting, texts};
use crate::state::widgets::buttons::toggle;
use crate::state::widgets::prelude::*;

#[component]
pub(crate) fn TaskPage(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let panels = [&setting::PANEL, &grading::PANEL];
    let tab = |view: &PanelView| {
        let panel = view.panel;
        let choose = handle.press(move |lab, _| lab.workspace.page.panel = Some(panel));
        toggle(format!("panel-{}", panel.0), view.title, lab.page().is_open(panel), choose)
    };
    html! {
        <main class="puzzle-page">
            if let Some(open) = panels.iter().find(|view| lab.page().is_open(view.panel)) {
                <section class="puzzle-panel" aria-label={texts::EDIT_OR_GRADE}>
                    <div class="panel-choice">{ for panels.map(tab) }</div>
                    { (open.view)(handle) }
                </section>
            }
            if let Some(name) = assignment.puzzle() { { puzzle::view(lab, name, handle) } } else { <Overview handle={handle.clone()} /> }
        </main>
    }
}
