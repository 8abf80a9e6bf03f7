//! The sentences about the followed request, in the headline's place, and its two buttons.

use netsplit_lab::explain::follow::caption::Caption;

use super::texts;
use crate::state::widgets::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) caption: Caption,
    pub(super) onnext: Callback<MouseEvent>,
    pub(super) ondone: Callback<MouseEvent>,
}

#[component]
pub(super) fn FollowCaption(Props { caption: Caption { main, detail }, onnext, ondone }: &Props) -> Html {
    html! {
        <section class="follow-caption" id="follow" tabindex="-1" aria-label={texts::FOLLOW}>
            <div>
                <p><b>{ main }</b>{ " " }<span>{ detail }</span></p>
                <button type="button" class="pill" data-control="follow-next" onclick={onnext}>{ texts::NEXT }</button>
                <button type="button" class="pill main" data-control="follow-done" title={texts::DONE_HINT} onclick={ondone}>{ texts::DONE }</button>
            </div>
        </section>
    }
}
