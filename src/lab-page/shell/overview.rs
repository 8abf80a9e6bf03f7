//! The row under the map: the examples, and a menu of all other tools.

use netsplit_lab::compare;

use super::texts;
use crate::widgets::buttons::link;
use crate::widgets::lazy::{self, Tools};
use crate::widgets::prelude::*;
use crate::widgets::select::example_menu;

#[component]
pub(crate) fn Overview(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let compare = handle.to(To::A).press(|lab, _| compare::start(&mut lab.workspace));
    let set_up = handle.press(|lab, _| lab.workspace.page.open_panel(Panel::SETUP, &mut lab.workspace.out));
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close_menu();
        }
    };
    html! {
        <section class="overview" aria-label={texts::THIS_RUN}>
            if lab.assignment().is_none() { <label for="example">{ texts::EXAMPLES }</label>{ example_menu(lab, handle) } }
            <button type="button" class="way" data-control="open-compare" title={texts::COMPARE_SAYS} onclick={compare}>{ texts::COMPARE }</button>
            <details class="closer-look" id="closer" data-control="look-closer" {onkeydown}>
                <summary class="way">{ texts::LOOK_CLOSER }</summary>
                <div onclick={|_| close_menu()}>
                    <button type="button" class="way" data-control="panel-setup" onclick={set_up}>{ texts::CHANGE_SET_UP }</button>
                    if let Some(all) = lazy::here() { <ul>{ for tools(all, lab, handle) }</ul> } else { { lazy::placeholder() } }
                    { link("tools", texts::SHOW_TOOLS, handle.press(|lab, _| lab.workspace.page.toggle_tools(&mut lab.workspace.out))) }
                </div>
            </details>
        </section>
    }
}

/// The menu covers the map, so it closes once a tool is chosen.
fn close_menu() {
    if let Some(menu) = gloo::utils::document().get_element_by_id("closer") {
        // Fails only for an invalid name.
        let _ = menu.remove_attribute("open");
    }
}

fn tools(all: &Tools, lab: &Lab, handle: &Handle) -> Vec<Html> {
    let tool = |name: &str, title: &'static str, says: &'static str, onclick: Callback<MouseEvent>| {
        html! {
            <li><button type="button" data-control={format!("open-{name}")} {onclick}><b>{ title }</b><span>{ says }</span></button></li>
        }
    };
    let of_tab = |tab: &Tab, open: fn(&mut Lab, Side, Panel)| {
        let panel = tab.panel;
        tool(panel.0, tab.shows, tab.says, handle.press(move |lab, side| open(lab, side, panel)))
    };
    let steps = handle.press(|lab, _| lab.workspace.page.steps = true);
    let beside =
        all.beside.iter().filter(|tab| (tab.is_there)(lab)).map(|tab| {
            of_tab(tab, |lab, _, panel| lab.workspace.page.open_panel(panel, &mut lab.workspace.out))
        });
    let below = all.below.iter().map(|tab| {
        of_tab(tab, |lab, _, panel| lab.workspace.page.show_view(Some(panel), &mut lab.workspace.out))
    });
    beside.chain([tool("steps", texts::STEP_BY_STEP, texts::STEP_BY_STEP_SAYS, steps)]).chain(below).collect()
}
