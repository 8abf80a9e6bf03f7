//! The offer to rerun an old link with the bug fixes made since.

use netsplit_lab::setup::revision::{offers_fixes, rerun_with_fixes};

use super::texts;
use crate::widgets::buttons::press;
use crate::widgets::prelude::*;

pub(crate) fn offer(lab: &Lab, handle: &Handle) -> Html {
    html! {
        if offers_fixes(&lab.workspace) {
            <p class="small old-revision">
                { texts::OLD_REVISION }{ " " }
                { press("rerun-with-fixes", texts::RERUN_WITH_FIXES, handle.to(To::Each).press(|lab, side| rerun_with_fixes(&mut lab.workspace, side))) }
            </p>
        }
    }
}
