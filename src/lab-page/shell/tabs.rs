//! The row of tabs under the map. It is part of the first screen, so it knows the panels only by name.

use web_sys::HtmlElement;

use super::texts;
use crate::widgets::dom::use_drawn;
use crate::widgets::lazy;
use crate::widgets::prelude::*;

pub(crate) struct Tab {
    pub(crate) title: &'static str,
    /// The tab opens on the first one.
    pub(crate) panels: &'static [Panel],
}

/// The digit keys open them in this order.
pub(crate) const TABS: &[Tab] = &[
    Tab {
        title: texts::NODE_STATE,
        panels: &[Panel::NODE_STATE, Panel::REPLICAS, Panel::SHARDING, Panel::TERMS],
    },
    Tab { title: texts::SPACE_TIME_DIAGRAM, panels: &[Panel::SPACE_TIME, Panel::OPERATIONS] },
    Tab { title: texts::EVENT_LOG, panels: &[Panel::EVENTS, Panel::CODE, Panel::BOOKMARKS] },
    Tab { title: texts::GUARANTEES, panels: &[Panel::RESULTS, Panel::MODELS, Panel::METRICS, Panel::CHARTS] },
    Tab { title: texts::FIND_A_FAILURE, panels: &[Panel::FAULT_SEARCH] },
    Tab { title: texts::PARAMETER_SWEEP, panels: &[Panel::SWEEP] },
    Tab { title: texts::COMPARE, panels: &[Panel::COMPARE] },
    Tab { title: texts::SETTINGS, panels: &[Panel::SETUP] },
    Tab { title: texts::ASSIGNMENT, panels: &[Panel::ASSIGNMENT, Panel::GRADING] },
];

/// The tab of the open panel. “Why?” takes the panel's place while it is open.
pub(super) fn open(lab: &Lab) -> Option<&'static Tab> {
    let panel = lab.page().panel.filter(|_| lab.why.subject().is_none())?;
    TABS.iter().find(|tab| tab.panels.contains(&panel))
}

/// The tabs that are offered. The instructor's panel opens from an assignment's card, so students see no tab for it.
pub(super) fn offered(lab: &Lab) -> impl Iterator<Item = &'static Tab> {
    let is_editing = lab.page().is_teaching();
    TABS.iter().filter(move |tab| is_editing || !tab.panels.contains(&Panel::ASSIGNMENT))
}

#[component]
pub(crate) fn Tabs(HandleProps { handle }: &HandleProps) -> Html {
    let violated = handle.look(|lab, side| lab.violated_guarantees(side));
    let lab = &*handle.read();
    let open = open(lab);
    let button = |tab: &'static Tab| {
        let is_open = open.is_some_and(|open| open.panels == tab.panels);
        html! {
            <button type="button" data-control={format!("open-{}", tab.panels[0].0)} aria-expanded={is_open.to_string()}
                onclick={handle.to(To::A).press(|lab, _| lab.toggle_tab(tab.panels))}>
                { tab.title }
                if violated > 0 && tab.panels[0] == Panel::RESULTS {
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
