//! The throughput meter's offer to give nodes a capacity.

use netsplit_lab::load::capacity;
use netsplit_lab::page::effect::Effect;

use super::texts;
use crate::widgets::prelude::*;

/// Empty if the load can saturate the nodes.
pub(crate) fn offer(handle: &Handle) -> Html {
    let Some((remark, can_set)) = capacity::offer(&handle.read().workspace) else { return Html::default() };
    let set = handle.to(To::Each).press(|lab, side| {
        capacity::set(&mut lab.workspace, side);
        // This button disappears, so the keyboard's focus needs a new place.
        lab.workspace.out.push(Effect::Show("status"));
    });
    html! {
        <p class="capacity-offer" data-capacity="unlimited">
            <span>{ remark }</span>
            if can_set {
                <button type="button" data-control="set-capacity" title={texts::capacity_help(capacity::PER_SECOND)} onclick={set}>{ texts::SET_CAPACITY }</button>
            }
        </p>
    }
}
