//! The view that follows a request. This file has its frames, which the first screen contains. Their content loads with the tools.

pub(crate) mod arrows;
pub(crate) mod caption;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
pub(crate) mod waterfall;

use netsplit_lab::explain::follow::shards;

use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;

/// Takes the place of the headline. “Done” works even if the tools fail to load.
pub(crate) fn caption_frame(handle: &Handle) -> Html {
    html! {
        <section class="follow-caption" id="follow" tabindex="-1" aria-label={texts::FOLLOW}>
            <div>
                { lazy::show(|tools| tools.follow_caption, handle) }
                <button type="button" class="pill main" data-control="follow-done" title={texts::DONE_HINT}
                    onclick={handle.press(|lab, _| lab.explain.follow.close(&mut lab.workspace))}>{ texts::DONE }</button>
            </div>
        </section>
    }
}

/// The button below the meters of a sharded cluster.
pub(crate) fn shards_button(lab: &Lab, handle: &Handle) -> Html {
    html! {
        // The sentences about the load need the whole line.
        if lab.workspace.can_follow_requests() && !lab.workspace.shows_load() && shards::is_offered(lab.run(Side::A)) {
            <button type="button" class="pill main" data-control="follow" title={texts::FOLLOW_SAYS}
                onclick={handle.press(|lab, _| lab.follow_through_shards())}>{ texts::FOLLOW }</button>
        }
    }
}

/// Takes the place of the meters.
pub(crate) fn waterfall_frame(handle: &Handle) -> Html {
    html! {
        <section class="waterfall" aria-label={texts::WATERFALL}>
            { for lazy::here().map(|tools| (tools.follow_waterfall)(handle)) }
        </section>
    }
}
