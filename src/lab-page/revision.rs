//! The offer to rerun an old link with the bug fixes made since.

use crate::fields::link;
use crate::prelude::*;

pub(crate) fn offer(lab: &Lab, live: &Live) -> Html {
    html! {
        if lab.offers_fixes() {
            <p class="small">
                { texts::OLD_REVISION }{ " " }
                { link("rerun-with-fixes", texts::RERUN_WITH_FIXES, live.to(To::Each).press(Lab::rerun_with_fixes)) }
            </p>
        }
    }
}
