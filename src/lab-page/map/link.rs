//! A link on the map, and its label.

use netsplit_lab::map::picture::{Cut, LimitMark, LinkMark};
use netsplit_lab::state::geometry::{Curve, Point, Rect};

use crate::state::browser::platform::element_id;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{circle, fitted, px, rect, symbol, text, translate};

const CROSS: &str = "M-7-7l14 14m0-14l-14 14";
const DOTS: &str = "M0-5h.01M0 0h.01M0 5h.01";

pub(super) fn link(mark: &LinkMark, prefix: &str) -> Html {
    let id = prefix.to_owned() + &element_id(Target::Link(mark.a, mark.b));
    let cut = mark.cut != Cut::No;
    let class = classes!(
        "link",
        mark.b.client().map(|_| "home"),
        mark.is_in_use.then_some("in-use"),
        cut.then_some("cut"),
        mark.is_cable.then_some("cable"),
        mark.is_partition.then_some("partition"),
        mark.is_partly_cut.then_some("frayed"),
        matches!(mark.cut, Cut::Forward | Cut::Back).then_some("half"),
        mark.limit.as_ref().map(|_| "limiting"),
        mark.lit.then_some("lit"),
    );
    // A one-way cut has a red arrowhead in the direction that is cut.
    let mut arrows = [(Cut::Back, "url(#one-way-start)"), (Cut::Forward, "url(#one-way-end)")]
        .map(|(side, marker)| (mark.cut == side).then_some(marker));
    if mark.is_in_use && !cut {
        arrows[0] = Some("url(#in-use)");
    }
    html! {
        <g key={mark.id.clone()} {class} {id} data-link={mark.id.clone()} role="button"
            data-limiting={mark.limit.as_ref().map(|limit| limit.time.clone())}
            tabindex={if mark.tab_stop { "0" } else { "-1" }} aria-label={mark.spoken.clone()}
            aria-pressed={cut.to_string()}>
            { stroke("reach", mark.curve, [None; 2]) }
            { stroke("wire", mark.curve, arrows) }
        </g>
    }
}

pub(super) fn stroke(
    class: &'static str,
    Curve { from, control, to }: Curve,
    [start, end]: [Option<&'static str>; 2],
) -> Html {
    let (x1, y1, x2, y2) = (px(from.x), px(from.y), px(to.x), px(to.y));
    match control {
        Some(via) => {
            let d = format!("M{x1} {y1}Q{} {} {x2} {y2}", px(via.x), px(via.y));
            html! { <path {class} {d} marker-start={start} marker-end={end} /> }
        }
        None => html! { <line {class} {x1} {y1} {x2} {y2} marker-start={start} marker-end={end} /> },
    }
}

/// Labels on the link let clicks through, so that a click cuts or heals it. The label beside a link opens its menu.
pub(super) fn labels(mark: &LinkMark, handle: Option<&Handle>) -> Option<Html> {
    if mark.label.is_none() && mark.cross.is_none() && mark.limit.is_none() {
        return None;
    }
    let class = classes!(
        "link-label",
        mark.is_partition.then_some("partition"),
        mark.delay.map(|_| "delayed"),
        (mark.cut != Cut::No || mark.is_partly_cut).then_some("cut"),
        mark.lit.then_some("lit")
    );
    let target = Target::Link(mark.a, mark.b);
    let opener = |opens: bool, inner: Html| {
        let onclick = handle.filter(|_| opens).map(|handle| {
            handle.press(move |lab, side| lab.maps[side].open_menu(&mut lab.workspace, target))
        });
        html! { <g data-menu={onclick.is_some().then(|| mark.id.clone())} {onclick}>{ inner }</g> }
    };
    Some(html! {
        <g key={format!("label-{}", mark.id)} {class} aria-hidden="true">
            if let Some(at) = mark.cross { { circle("cross-ground", at, if mark.is_partition { 18.0 } else { 12.0 }) }{ symbol("cut-cross", CROSS, at, 1.0) } }
            if let Some((at, words)) = &mark.label { { opener(mark.is_cable && !mark.is_partition || mark.delay.is_some(), text("trip", at.x, at.y + 5.0, words)) } }
            if let Some(limit) = &mark.limit { { limit_label(limit, handle.map(|_| &opener as _)) } }
        </g>
    })
}

fn limit_label(limit: &LimitMark, opener: Option<&dyn Fn(bool, Html) -> Html>) -> Html {
    let Some(area) = limit.area else { return Html::default() };
    let (centre, half_width, half_height) = (area.centre(), area.half_width(), area.half_height());
    let baseline = limit.font_size * 0.85 + 5.0 - half_height;
    let dots = Point::new(half_width - 10.0, baseline - limit.font_size * 0.33);
    let pointer = format!("M0 0L{:.1} {:.1}", limit.anchor.x - centre.x, limit.anchor.y - centre.y);
    html! {
        <g class="limit" transform={translate(centre)}>
            <path class="pointer" d={pointer} />
            { rect("", Rect::around(Point::default(), half_width, half_height), 7.0) }
            { fitted("time", baseline, &limit.time, limit.font_size, f64::MAX) }
            { fitted("", half_height - 8.0, limit.caption, 13.5, f64::MAX) }
            if let Some(opener) = opener {
                { opener(true, html! { <>{ circle("reach", dots, 14.0) }{ symbol("dots", DOTS, dots, 1.0) }</> }) }
            }
        </g>
    }
}
