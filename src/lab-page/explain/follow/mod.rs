//! The view that follows a request: its caption, its waterfall, and its arrows on the map.

mod arrows;
mod caption;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
mod waterfall;

use netsplit_lab::Effect;
use netsplit_lab::explain::follow::waterfall::Waterfall;
use netsplit_lab::explain::follow::{Follow, shards};
use netsplit_lab::state::views::{Choice, Kind};

use self::arrows::FollowArrows;
use self::caption::FollowCaption;
use self::waterfall::{FollowWaterfall, Request};
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::prelude::*;

pub(crate) static REQUEST: ViewCode =
    ViewCode { class: |_| Some("following"), on_map, ..ViewCode::new(Kind::Request, Column::Whole(column)) };

fn column(handle: &Handle) -> Html {
    let lab = handle.read();
    let (Some(follow), run) = (lab.works.get::<Follow>(), lab.run(Side::A)) else { return Html::default() };
    let request = follow.trace().map(|trace| Request {
        op: trace.operation.id,
        latency: trace.latency(),
        has_failed: trace.stop.is_some() && !trace.is_pending(),
        waterfall: Waterfall::of(run, trace, follow.route()),
    });
    let onend = handle.press(|lab, _| {
        lab.with_work(Follow::go_to_end);
        // This button disappears, so the keyboard's focus needs a new place.
        lab.workspace.out.push(Effect::Show("follow"));
    });
    html! {
        <>
            <FollowCaption caption={follow.caption(run)} onnext={handle.press(|lab, _| lab.follow_request(Choice::Next))}
                ondone={handle.press(|lab, _| lab.workspace.close_explanation())} />
            <FollowWaterfall {request} reason_to_go={follow.reason_to_go_to_end(run)} {onend} />
        </>
    }
}

fn on_map(handle: &Handle) -> Html {
    let lab = handle.read();
    let size = lab.maps[Side::A].size();
    let plan = lab.works.get::<Follow>().and_then(|follow| follow.arrow_plan(lab.map(Side::A), size));
    html! { <FollowArrows {plan} {size} names={lab.run(Side::A).names.clone()} /> }
}

/// The button below the meters of a sharded cluster.
pub(crate) fn shards_button(lab: &Lab, handle: &Handle) -> Html {
    html! {
        // The sentences about the load need the whole line.
        if lab.workspace.can_show(Kind::Request) && !lab.workspace.shows_load() && shards::is_offered(lab.run(Side::A)) {
            <button type="button" class="pill main" data-control="follow" title={texts::FOLLOW_SAYS}
                onclick={handle.press(|lab, _| lab.follow_through_shards())}>{ texts::FOLLOW }</button>
        }
    }
}
