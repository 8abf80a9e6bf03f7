//! Draws the followed request's messages on the map. The waterfall has the same content as text.

use netsplit_lab::explain::follow::arrows::{Arrow, Arrows, Look, Plan, StopMark};
use netsplit_lab::state::geometry::{Curve, Rect, Size};
use netsplit_scenario::model::names::Names;

use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{head, message, path, rect, shaft, text};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) plan: Option<Plan>,
    pub(super) size: Size,
    pub(super) names: Names,
}

#[component]
pub(super) fn FollowArrows(Props { plan, size, names }: &Props) -> Html {
    let laid_out = use_memo(plan.clone(), |plan| plan.as_ref().map(Plan::lay_out));
    let Some(Arrows { arrows, stop }) = &*laid_out else { return Html::default() };
    let line = |Arrow { route, curve, .. }: &Arrow| {
        let back = Curve { from: curve.to, to: curve.from, ..*curve };
        let length = if route.look == Look::Critical { 12.0 } else { 8.0 };
        html! {
            <g data-hop={route.look.name()}>
                { path("casing", shaft(*curve)) }
                { message(*curve, route.look == Look::Lost, length) }
                if route.is_both_ways { { head(back, length) } }
            </g>
        }
    };
    let stop = stop.clone().map(|StopMark { endpoint, outline, label: (words, area) }| {
        html! { <g data-stop={names.endpoint(endpoint).to_owned()}>{ rect("outline", outline, 8.0) }{ badge(words, area) }</g> }
    });
    html! {
        <svg class="layer follow-arrows" viewBox={format!("0 0 {:.0} {:.0}", size.width, size.height)} aria-hidden="true">
            { for arrows.iter().map(line) }
            { for stop }
            <g class="numbers">{ for arrows.iter().filter_map(|arrow| arrow.badge.as_ref()).map(|(words, area)| badge(words, *area)) }</g>
        </svg>
    }
}

fn badge(words: &str, area: Rect) -> Html {
    html! { <>{ rect("badge", area, area.half_height()) }{ text("label", area.centre().x, area.centre().y + 5.0, words) }</> }
}
