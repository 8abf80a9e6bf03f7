//! The warning that the protocol has a deliberate flaw.

use netsplit_lab::design::setup::flaw::switch_off;
use netsplit_lab::state::workspace::locks::Lock;

use super::texts;
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;

pub(crate) fn warning(lab: &Lab, handle: &Handle) -> Html {
    let run = lab.shown_run();
    let can_switch = lab.page().has_tools() && !run.is_locked(Lock::Protocol);
    html! {
        if let Some(title) = run.session.flaw() {
            <p class="flaw-warning" data-flaw="">
                <span>{ texts::WITH_A_FLAW }{ " " }<b>{ title }</b>{ "." }</span>{ " " }
                if can_switch {
                    { press("switch-off-flaw", texts::SWITCH_OFF_FLAW, handle.to(To::Chosen).press(|lab, side| switch_off(&mut lab.workspace, side))) }
                }
            </p>
        }
    }
}
