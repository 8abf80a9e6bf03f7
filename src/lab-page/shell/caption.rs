//! The line under the map: the latest event, and the button that inspects the selection.

use super::texts;
use crate::state::widgets::prelude::*;

#[component]
pub(crate) fn Caption(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let (side, run, page) = (lab.shown_side(), lab.shown_run(), lab.page());
    // An open panel has the button in its own header, and runs with sites or shards, or from scenes, keep their first screen plain.
    let is_plain =
        !page.shows_all_controls() && (run.has_sites() || run.shows_shards() || run.is_from_scene());
    html! {
        <>
            if lab.has_caption(side) { <p class="caption" aria-hidden="true">{ lab.caption(side) }</p> }
            if page.has_tools() && page.panel.is_none() && !is_plain { { selection(lab, handle) } }
        </>
    }
}

pub(super) fn selection(lab: &Lab, handle: &Handle) -> Html {
    let selected = lab.map(lab.shown_side()).describe_selection();
    let Some(words) = selected.filter(|_| !lab.page().is_open(Panel::NODE_STATE)) else {
        return Html::default();
    };
    let onclick =
        handle.press(|lab, _| lab.workspace.page.open_panel(Panel::NODE_STATE, &mut lab.workspace.out));
    html! {
        <button type="button" class="selected-chip" data-control="inspect" {onclick} title={words.clone()}>
            <span class="unseen">{ texts::SELECTED_BEFORE }</span><b>{ words }</b><span>{ texts::INSPECT }</span></button>
    }
}
