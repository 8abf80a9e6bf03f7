//! The banner that says what the sender of a link did, and offers to play it.

mod texts;

use netsplit_lab::story::Banner;

use crate::widgets::icons::{Icon, button, icon};
use crate::widgets::prelude::*;

/// Once the banner is gone, an empty element reserves its space.
pub(crate) fn banner(lab: &Lab, handle: &Handle) -> Html {
    if !lab.story.has_room() {
        return Html::default();
    }
    let Some(Banner { text, latest, can_watch }) = lab.story.banner(&lab.workspace) else {
        return html! { <div class="story gone"></div> };
    };
    let watch = handle.press(|lab, _| lab.watch_story());
    let dismiss = handle.press(|lab, _| lab.story.dismiss(&mut lab.workspace));
    html! {
        <section class="story" data-story="" aria-label={texts::WHAT_HAPPENED}>
            <p title={latest.as_ref().unwrap_or(&text).clone()}>
                { text.clone() }
                if let Some(latest) = latest.clone() { { " " }<mark>{ latest }</mark> }
            </p>
            if can_watch {
                <button type="button" class="watch" data-control="watch" onclick={watch}>
                    { icon(Icon::PLAY) }<span>{ texts::WATCH }</span>
                </button>
            }
            { button(Icon::CLOSE, texts::DISMISS, "story-close", false, dismiss) }
        </section>
    }
}
