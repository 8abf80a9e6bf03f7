//! The row of controls below the map: the load and the choice of keys, or else the top view's own; “Watch one key” and Add.

use netsplit_lab::compare::year;
use netsplit_lab::design::load;
use netsplit_lab::design::sharding::actions::can_change_membership;
use netsplit_lab::state::downloads::Needs;

use super::views;
use crate::design::load::texts;
use crate::design::membership;
use crate::explain::watch;
use crate::state::widgets::buttons::phone_item;
use crate::state::widgets::lazy::{self, SHARDING};
use crate::state::widgets::prelude::*;

/// In a comparison the controls change both runs.
#[component]
pub(crate) fn ControlRow(HandleProps { handle }: &HandleProps) -> Html {
    let of_view = views::top(&handle.read()).controls;
    let of_view = of_view(handle);
    let (is_pinned, can_open_year) = (of_view.is_some(), year::can_open(&handle.read().workspace));
    let (is_open, can_toggle, has_shards, can_add) = handle.look(|lab, _| {
        let workspace = &lab.workspace;
        let has_shards = workspace.runs.sides().iter().any(|side| can_change_membership(workspace, *side));
        // The watched key's bar has the button then.
        let can_add = membership::can_add(lab) && !workspace.is_watching();
        (workspace.shows_load() && !is_pinned, load::can_toggle(workspace), has_shards, can_add)
    });
    let can_watch = netsplit_lab::explain::watch::can_open(&handle.read().workspace);
    let class = classes!(
        "control-row",
        is_open.then_some("open"),
        is_pinned.then_some("pinned"),
        (!is_open && !is_pinned && !has_shards).then_some("alone")
    );
    html! {
        <>
        <div {class} role="group" aria-label={texts::CONTROLS} hidden={!(is_open || is_pinned || can_toggle || can_open_year || can_add || can_watch)}>
            if can_toggle {
                <button type="button" class="text map-link load-name" data-control="load" aria-expanded={is_open.to_string()}
                    title={if is_open { texts::HIDE } else { texts::SHOW }} onclick={handle.press(|lab, _| load::toggle(&mut lab.workspace))}>
                    { if is_open { texts::LOAD } else { texts::CHANGE_THE_LOAD } }
                </button>
            } else if is_open { <span class="load-name">{ texts::LOAD }</span> }
            { for is_open.then(lazy::wanted).flatten().map(|tools| (tools.load_controls)(handle)) }
            { for of_view }
            if can_open_year {
                <button type="button" id="year" class={classes!("text", "map-link", handle.read().run(Side::A).has_sites().then_some("on-world"))} data-control="year" title={texts::YEAR_HELP} onclick={open_year(handle)}>{ texts::RUN_A_YEAR }</button>
            }
            <div class="row-buttons">{ for can_watch.then(|| watch::start_button(handle)) }{ for SHARDING.get().map(|code| (code.row_buttons)(handle)) }{ for can_add.then(|| membership::button(handle)) }</div>
        </div>
        { for membership::bar(handle) }
        </>
    }
}

fn open_year(handle: &Handle) -> Callback<MouseEvent> {
    handle.needing(Needs::EVERYTHING).press(|lab, _| year::open(&mut lab.workspace))
}

/// A phone has no room for these links on the map, so its More menu has them.
pub(crate) fn menu_items(lab: &Lab, handle: &Handle) -> Html {
    let add = handle.press(|lab, _| lab.design.add_bar.toggle());
    html! {
        <>
            if membership::can_add(lab) { { phone_item("more-add", texts::ADD, add) } }
            if year::can_open(&lab.workspace) { { phone_item("more-year", texts::RUN_A_YEAR, open_year(handle)) } }
            if load::can_toggle(&lab.workspace) && !lab.workspace.shows_load() {
                { phone_item("more-load", texts::CHANGE_THE_LOAD, handle.press(|lab, _| load::toggle(&mut lab.workspace))) }
            }
        </>
    }
}
