//! The offer to give nodes a capacity: a remark in the throughput meter, and a button below the meters.

use netsplit_lab::design::load::capacity;
use netsplit_lab::state::page::effect::Effect;

use super::texts;
use crate::state::widgets::prelude::*;

/// Empty if the load can saturate the nodes.
pub(crate) fn remark(handle: &Handle) -> Html {
    let Some((remark, _)) = capacity::offer(&handle.read().workspace) else { return Html::default() };
    html! { <p class="capacity-offer" data-capacity="unlimited">{ remark }</p> }
}

/// A fault's buttons are more urgent, so beside them this one isn't black. Returns whether it is, too.
pub(crate) fn button(lab: &Lab, handle: &Handle) -> Option<(Html, bool)> {
    capacity::offer(&lab.workspace).filter(|(_, can_set)| *can_set && lab.workspace.shows_load())?;
    let is_main = !lab.compare.trade.has_button() && !lab.shown_run().has_incident();
    let set = handle.to(To::Each).press(|lab, side| {
        capacity::set(&mut lab.workspace, side);
        // This button disappears, so the keyboard's focus needs a new place.
        lab.workspace.out.push(Effect::Show("status"));
    });
    let help = texts::capacity_help(capacity::PER_SECOND);
    let button = html! {
        <>
            <button type="button" class={classes!("pill", is_main.then_some(["main", "offer"]))} data-control="set-capacity" title={help.clone()}
                onclick={set}>{ texts::SET_CAPACITY }</button>
            if is_main { <p>{ help }</p> }
        </>
    };
    Some((button, is_main))
}
