//! The header's way out of an assignment, grading, a scene or another page.

use netsplit_lab::state::page::site_address;
use netsplit_lab::teach::Exit;

use super::texts;
use crate::state::widgets::prelude::*;

pub(super) fn button(handle: &Handle) -> Html {
    let Some(exit) = handle.read().exit() else { return Html::default() };
    let (control, label) = match exit {
        Exit::Assignment => ("task-leave", texts::LEAVE_ASSIGNMENT),
        Exit::Challenge => ("task-leave", texts::LEAVE_CHALLENGE),
        Exit::Puzzle => ("task-leave", texts::LEAVE_PUZZLE),
        Exit::Grading => ("task-leave", texts::LEAVE_GRADING),
        Exit::Scene => ("scene-leave", texts::LEAVE_SCENE),
        Exit::HistoryCheck => ("page-leave", texts::BACK_TO_THE_LAB),
        // Validation is a page of its own, and the tab's run is on the lab's page.
        Exit::Validation => {
            return html! { <a class="exit" data-control="page-leave" href={site_address("lab/")}>{ texts::BACK_TO_THE_LAB }</a> };
        }
    };
    html! { <button type="button" class="exit" data-control={control} onclick={handle.press(|lab, _| lab.leave())}>{ label }</button> }
}
