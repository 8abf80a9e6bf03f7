//! The row of tabs under the map. It is part of the first screen, so it knows the panels only by name.

use web_sys::HtmlElement;

use super::texts;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;

pub(crate) struct Tab {
    pub(crate) title: &'static str,
    /// The panel that the tab's `data-control` is named after.
    name: Panel,
    /// The tab opens on the first one.
    pub(crate) panels: &'static [Panel],
}

/// The digit keys open them in this order.
pub(crate) const TABS: &[Tab] = &[
    Tab { title: texts::STATE, name: Panel::NODE_STATE, panels: &[Panel::NODE_STATE] },
    Tab {
        title: texts::TIMELINE,
        name: Panel::SPACE_TIME,
        panels: &[Panel::SPACE_TIME, Panel::OPERATIONS, Panel::EVENTS, Panel::CODE, Panel::BOOKMARKS],
    },
    Tab {
        title: texts::GUARANTEES,
        name: Panel::RESULTS,
        panels: &[Panel::RESULTS, Panel::MODELS, Panel::METRICS, Panel::FAULT_SEARCH],
    },
    Tab {
        title: texts::COMPARE,
        name: Panel::COMPARE,
        panels: &[Panel::ALL_MODES, Panel::COMPARE, Panel::SWEEP],
    },
    Tab { title: texts::SETTINGS, name: Panel::SETUP, panels: &[Panel::SETUP] },
    Tab { title: texts::ASSIGNMENT, name: Panel::ASSIGNMENT, panels: &[Panel::ASSIGNMENT, Panel::GRADING] },
];

/// The tab of the open panel. “Why?” takes the panel's place while it is open.
pub(super) fn open(lab: &Lab) -> Option<&'static Tab> {
    let panel = lab.page().panel.filter(|_| !lab.workspace.front().traits().has_steps)?;
    TABS.iter().find(|tab| tab.panels.contains(&panel))
}

/// The tabs that are offered. The instructor's panel opens from an assignment's card, so students see no tab for it.
pub(super) fn offered(lab: &Lab) -> impl Iterator<Item = &'static Tab> {
    let (page, challenge) = (lab.page(), lab.teach.assignments.challenge(lab.page()));
    TABS.iter().filter(move |tab| {
        let is_needed =
            tab.name != Panel::ASSIGNMENT && challenge.is_none_or(|level| level.needs_tab(tab.name));
        is_needed || tab.panels.iter().any(|panel| page.is_open(*panel))
    })
}

#[component]
pub(crate) fn Tabs(HandleProps { handle }: &HandleProps) -> Html {
    let violated = handle.look(|lab, side| lab.violated_guarantees(side));
    let lab = &*handle.read();
    let open = open(lab);
    let button = |tab: &'static Tab| {
        let is_open = open.is_some_and(|open| open.panels == tab.panels);
        html! {
            <button type="button" data-control={format!("open-{}", tab.name.0)} aria-expanded={is_open.to_string()}
                onclick={handle.to(To::A).press(|lab, _| lab.toggle_tab(tab.panels))}>
                { tab.title }
                if violated > 0 && tab.name == Panel::RESULTS {
                    <i class="number" data-violated={violated.to_string()}>{ violated }<span class="unseen">{ texts::VIOLATED }</span></i>
                }
            </button>
        }
    };
    // The content security policy forbids the `style` attribute. Setting a property fails only on a read-only style.
    let toolbox = use_node_ref();
    use_drawn(&toolbox, lab.workspace.panel_height().percent(), |toolbox: &HtmlElement, percent| {
        let _ = toolbox.style().set_property("--height", &format!("{percent}vh"));
    });
    html! {
        <section class="toolbox" ref={toolbox} aria-label={texts::TOOLS}>
            <div class="tabs">{ for offered(lab).map(button) }</div>
            if let Some(tab) = open {
                <div class="panel" id="panel" tabindex="-1">
                    <h2 class="unseen">{ tab.title }</h2>
                    { lazy::show(|tools| tools.panel, handle) }
                </div>
            }
        </section>
    }
}
