//! Lists the tool panels, and frames the open one. To add a panel, declare its [`PanelView`] in its feature's folder, list it
//! here, and give it a place in [`TABS`](super::tabs::TABS).

use netsplit_lab::state::page::panels::PanelHeight;
use web_sys::Element;

use super::caption::selection;
use super::{tabs, texts};
use crate::state::widgets::buttons::toggle;
use crate::state::widgets::handle::act;
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;
use crate::teach::present::views::question_card;

pub(crate) const PANELS: &[PanelView] = &[
    crate::inspect::views::node_state::PANEL,
    crate::inspect::views::spacetime::PANEL,
    crate::inspect::views::operations::PANEL,
    crate::inspect::views::events::PANEL,
    crate::inspect::views::code::PANEL,
    crate::state::playback::bookmarks::PANEL,
    crate::results::checks::PANEL,
    crate::results::models::PANEL,
    crate::results::metrics::PANEL,
    crate::check::fault_search::PANEL,
    crate::compare::all_modes::PANEL,
    crate::compare::side_by_side::PANEL,
    crate::compare::sweep::PANEL,
    crate::design::setup::controls::PANEL,
    crate::teach::assignments::setting::PANEL,
    crate::teach::assignments::grading::PANEL,
];

/// The panel to show, and all those of its tab. If the open one no longer applies to the run, the tab's first is shown.
fn shown(lab: &Lab) -> Option<(&'static PanelView, Vec<&'static PanelView>)> {
    // Choosing “Two runs” starts a comparison, so it is offered before there is one.
    let is_offered = |view: &PanelView| (view.is_there)(lab) || view.panel == Panel::COMPARE;
    let find = |panel: &Panel| PANELS.iter().find(|view| view.panel == *panel && is_offered(view));
    let views: Vec<&PanelView> = tabs::open(lab)?.panels.iter().filter_map(find).collect();
    let mut there = views.iter().copied().filter(|view| (view.is_there)(lab));
    let open = there.clone().find(|view| lab.page().is_open(view.panel)).or(there.next())?;
    Some((open, views))
}

#[component]
pub(crate) fn OpenPanel(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let Some((open, views)) = shown(lab) else { return Html::default() };
    let choice = |view: &&PanelView| {
        let panel = view.panel;
        let choose = handle.to(To::A).press(move |lab, _| lab.choose_panel(panel));
        toggle(format!("panel-{}", panel.0), view.title, panel == open.panel, choose)
    };
    let height = lab.workspace.panel_height();
    let enlarge = if height.is_full() { texts::SHOW_MAP } else { texts::ENLARGE_PANEL };
    html! {
        <>
            { resizer(height, handle) }
            <div class="panel-head">
                if views.len() > 1 {
                    <div class="panel-choice" role="group" aria-label={texts::VIEWS}>{ for views.iter().map(choice) }</div>
                }
                <p>{ open.purpose }</p>
                { selection(lab, handle) }
                { button(Icon::FIT, enlarge, "panel-enlarge", false, handle.press(move |lab, _| resize(lab, height.toggled()))) }
                { button(Icon::CLOSE, texts::CLOSE_PANEL, "panel-close", false, handle.press(|lab, _| lab.workspace.page.close_panel(&mut lab.workspace.out))) }
            </div>
            // The key gives each panel its own scroll position. It has a tab stop, so that the keyboard can scroll it.
            { for [open].map(|open| html! {
                <div key={open.panel.0} class="panel-view" data-view={open.panel.0} role="group" aria-label={open.title} tabindex="0">{ (open.view)(handle) }</div>
            }) }
        </>
    }
}

fn resize(lab: &mut Lab, height: PanelHeight) {
    lab.workspace.page.resize_panel(height, &mut lab.workspace.out);
}

/// The panel's upper edge, which can be dragged or moved with the arrow keys.
fn resizer(height: PanelHeight, handle: &Handle) -> Html {
    // Fails if the pointer is already gone.
    let onpointerdown = |event: PointerEvent| {
        _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    };
    let onpointermove = handle.listen(|handle, event: PointerEvent| {
        let edge: Element = event.target_unchecked_into();
        if let Some(panel) = edge.parent_element().filter(|_| edge.has_pointer_capture(event.pointer_id())) {
            let pixels = panel.get_bounding_client_rect().bottom() - f64::from(event.client_y());
            let percent = 100.0 * pixels / f64::from(gloo::utils::document_element().client_height());
            handle.act(move |lab, _| resize(lab, PanelHeight::new(percent)));
        }
    });
    let onkeydown = handle.keys(|key, _| {
        let is_taller = key == "ArrowUp";
        act(move |lab, _| resize(lab, lab.workspace.panel_height().step(is_taller)))
            .filter(|_| is_taller || key == "ArrowDown")
    });
    html! {
        <div class="panel-edge" data-control="panel-height" role="separator" tabindex="0" aria-label={texts::PANEL_HEIGHT}
            aria-valuemin={PanelHeight::LOWEST.to_string()} aria-valuemax="100" aria-valuenow={height.percent().to_string()}
            {onpointerdown} {onpointermove} {onkeydown}></div>
    }
}

/// In a presentation: the question for the class, or a panel that the slide or the presenter opened. The meters show the outcome.
#[component]
pub(crate) fn SideColumn(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let asks = lab.teach.present.shows_question();
    let open = shown(lab)
        .map(|(open, _)| open)
        .filter(|open| open.panel != Panel::COMPARE && !lab.teach.present.hides());
    html! {
        <aside class={classes!("panels", (open.is_none() && !asks).then_some("empty"))} aria-label={open.map_or(texts::THIS_RUN, |open| open.title)}>
            if asks { { question_card(lab, handle) } }
            if let Some(open) = open { { (open.view)(handle) } }
        </aside>
    }
}
