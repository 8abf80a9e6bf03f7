//! The offer to rerun an old link with the bug fixes made since.

use crate::widgets::fields::press;
use crate::widgets::prelude::*;

pub(crate) fn offer(lab: &Lab, live: &Live) -> Html {
    html! {
        if lab.offers_fixes() {
            <p class="small old-revision">
                { texts::OLD_REVISION }{ " " }
                { press("rerun-with-fixes", texts::RERUN_WITH_FIXES, live.to(To::Each).press(Lab::rerun_with_fixes)) }
            </p>
        }
    }
}
