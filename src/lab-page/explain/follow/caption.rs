//! The sentences under the map about the followed request, and the button for the next one.

use netsplit_lab::explain::follow::Choice;
use netsplit_lab::explain::follow::caption::Caption;

use super::texts;
use crate::state::widgets::prelude::*;

#[component]
pub(crate) fn FollowCaption(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    let Caption { main, detail } = lab.explain.follow.caption(lab.run(Side::A));
    html! {
        <>
            <p><b>{ main }</b>{ " " }<span>{ detail }</span></p>
            <button type="button" class="pill" data-control="follow-next"
                onclick={handle.press(|lab, _| lab.follow_request(Choice::Next))}>{ texts::NEXT }</button>
        </>
    }
}
