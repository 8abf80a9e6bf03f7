//! The Add button. Its bar and the menus' items are in [`controls`], which isn't part of the first download.

pub(crate) mod controls;
mod texts;

use netsplit_gradebook::assignment::Permission;
use netsplit_lab::design::membership::{BUTTON, is_offered};
use netsplit_lab::design::sharding::actions::can_change_membership;

use crate::state::widgets::lazy::{self, SHARDING, ShardingCode};
use crate::state::widgets::prelude::*;

pub(crate) fn can_add(Lab { workspace, .. }: &Lab) -> bool {
    let is_fixed =
        workspace.page.forbids(Permission::NodeCount) && workspace.page.forbids(Permission::Clients);
    let has_shards = workspace.runs.sides().iter().any(|side| can_change_membership(workspace, *side));
    !is_fixed && is_offered(workspace) && (has_shards || workspace.page.has_tools())
}

pub(crate) fn button(handle: &Handle) -> Html {
    html! {
        <button type="button" id={BUTTON} class="text map-link add" data-control="add-node" title={texts::ADD_HINT}
            aria-expanded={handle.read().design.add_bar.chosen().is_some().to_string()} onclick={handle.press(|lab, _| lab.design.add_bar.toggle())}>
            { texts::ADD }
        </button>
    }
}

pub(crate) fn bar(handle: &Handle) -> Option<Html> {
    handle.read().design.add_bar.chosen()?;
    Some(code().map_or_else(lazy::placeholder, |code| (code.add_bar)(handle)))
}

pub(crate) fn menu_item(lab: &Lab, target: Target, handle: &Handle) -> Option<Html> {
    let has_item = is_offered(&lab.workspace) && matches!(target, Target::Endpoint(_) | Target::Site(_));
    (has_item.then(code)??.membership_item)(lab, target, handle)
}

/// Requests the tools if the code is missing, because it comes with them.
fn code() -> Option<&'static ShardingCode> {
    SHARDING.get().or_else(|| lazy::wanted().and(SHARDING.get()))
}
