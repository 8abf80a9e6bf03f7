//! The live region for screen readers. It announces the latest sentence, no faster than the user can listen.

use web_sys::Element;
use yew::prelude::*;

const SAY_EVERY_MS: f64 = 900.0;

#[derive(Default)]
pub(crate) struct LiveRegion {
    region: NodeRef,
    last_ms: f64,
    pub(crate) unsaid: Option<String>,
}

impl LiveRegion {
    pub(crate) fn view(&self) -> Html {
        html! { <p class="unseen" role="status" aria-live="polite" ref={self.region.clone()}></p> }
    }

    pub(crate) fn speak(&mut self, at_ms: f64) {
        if at_ms - self.last_ms >= SAY_EVERY_MS
            && let Some(text) = self.unsaid.take()
        {
            self.last_ms = at_ms;
            if let Some(region) = self.region.cast::<Element>() {
                region.set_text_content(Some(&text));
            }
        }
    }
}
