//! Comparing two runs in lockstep: the bar above the maps, and the comparison panel.

mod table;
pub(crate) mod texts;

use netsplit_lab::compare::side_by_side;
use netsplit_lab::state::workspace::runs::Sides;

use crate::state::widgets::buttons::toggle;
use crate::state::widgets::prelude::*;

pub(crate) use table::ComparePanel;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| lab.is_comparing(),
    ..PanelView::new::<ComparePanel>(Panel::COMPARE, texts::COMPARE_TAB)
};

#[component]
pub(crate) fn CompareBar(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    if !lab.is_comparing() {
        return html! {};
    }
    let handle = handle.to(To::A);
    let (chosen, same) = (lab.workspace.runs.chosen(), side_by_side::is_same_run(&lab.workspace.runs));
    let side = |(sides, name, title): (Sides, &str, &'static str)| {
        let choose = handle.press(move |lab, _| lab.choose_sides(sides));
        toggle(format!("side-{name}"), title, chosen == sides, choose)
    };
    let keep = |side: Side| handle.press(move |lab, _| lab.workspace.end_comparison(side));
    html! {
        <section class="compare-bar" aria-label={texts::COMPARISON} data-same={same.to_string()}>
            <div class="compare-sides" role="group" aria-label={texts::CONTROLS_CHANGE}>
                <span aria-hidden="true">{ texts::CONTROLS_CHANGE }</span>
                { for Sides::ALL.into_iter().map(side) }
            </div>
            <p>{ texts::HAPPENS_ON_BOTH }{ texts::panels_show(lab.shown_side().letter()) }
                if same { <b>{ texts::SAME_SO_FAR }</b> }
            </p>
            <div class="compare-keep" role="group" aria-label={texts::END_COMPARISON}>
                <button type="button" data-control="keep-a" onclick={keep(Side::A)}>{ texts::KEEP_A }</button>
                <button type="button" data-control="keep-b" onclick={keep(Side::B)}>{ texts::KEEP_B }</button>
            </div>
        </section>
    }
}
