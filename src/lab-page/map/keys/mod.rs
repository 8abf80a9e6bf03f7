//! The keys of a sharded cluster, drawn over the map, and the buttons that add and remove a node.

mod texts;

use netsplit_lab::geometry::Point;
use netsplit_lab::map::keys::KeysOverlay;
use netsplit_lab::map::keys::dots::Dot;
use netsplit_lab::map::keys::ring::{Arc, Ring};
use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::sharding::membership::can_change_membership;

use crate::widgets::buttons::press;
use crate::widgets::prelude::*;
use crate::widgets::shapes::px;

/// For saved pictures, which can't load `map-keys.css`.
pub(crate) const PICTURE_STYLE: &str = ".key-dot{fill:var(--ink-3);opacity:.7}.key-dot.moved{fill:var(--ink);opacity:1}\
.key-route,.key-origin,.ring-line,.ring-arc{fill:none;stroke:var(--ink-3)}.key-origin{stroke-dasharray:2 2}.ring-ground{fill:var(--paper)}\
.ring-arc{stroke-width:5}.ring-arc.marked{stroke:var(--ink);stroke-width:9}.keys text{fill:var(--ink)}.ring text{font-size:13px;text-anchor:middle}.keys-title{font-weight:600}";

pub(crate) fn overlay(picture: &MapPicture) -> Html {
    let Some(keys) = &picture.keys else { return Html::default() };
    let radius = px(keys.dot_radius);
    html! {
        <g class="keys" aria-hidden="true">
            { keys.ring.as_ref().map(ring) }
            <g>{ for keys.dots.iter().filter_map(|dot| route(dot, &radius)) }</g>
            <g>{ for keys.dots.iter().map(|dot| circle(dot.at, &radius, dot.from.is_some())) }</g>
            { summary(keys, picture) }
        </g>
    }
}

fn pair(point: Point) -> String {
    format!("{} {}", px(point.x), px(point.y))
}

fn circle(at: Point, radius: &str, is_moved: bool) -> Html {
    html! { <circle class={if is_moved { "key-dot moved" } else { "key-dot" }} cx={px(at.x)} cy={px(at.y)} r={radius.to_owned()} /> }
}

/// A moved key leaves an outline on its old node, and has a line to its new node until it has arrived.
fn route(dot: &Dot, radius: &str) -> Option<Html> {
    let from = dot.from?;
    Some(html! {
        <>
            <circle class="key-origin" cx={px(from.x)} cy={px(from.y)} r={radius.to_owned()} />
            if dot.at != dot.to { <path class="key-route" d={format!("M{}Q{} {}", pair(from), pair(dot.bend), pair(dot.to))} /> }
        </>
    })
}

/// The key count, its comparison and the legend, as far as they fit.
fn summary(keys: &KeysOverlay, picture: &MapPicture) -> Html {
    let large = (picture.size.width / 22.0).min(picture.size.height / 12.0).clamp(18.0, 38.0);
    let (title, comparison) =
        keys.summary.as_ref().map_or((&keys.total, ""), |summary| (&summary.title, &summary.comparison));
    let legend = if comparison.is_empty() || large > 30.0 { keys.legend.as_str() } else { "" };
    // Inside a site, the corner has the button that leads back to the map.
    let mut y = if picture.inside.is_some() { 44.0 } else { 0.0 };
    let lines = [
        ("keys-title", title.as_str(), large),
        ("keys-comparison", comparison, (large * 0.55).max(15.0)),
        ("keys-legend", legend, 13.5),
    ];
    let line = |(class, text, font): (&'static str, &str, f64)| {
        // On a narrow map, the second line has to clear the buttons beside the first.
        y = if y == 0.0 { font * 1.1 } else { (y + font * 1.6).max(54.0) };
        html! { <text {class} x={px(large * 0.45)} y={px(y)} font-size={px(font)}>{ text }</text> }
    };
    let summary = keys.summary.as_ref();
    html! {
        <g class="keys-summary" data-keys-moved={summary.map(|summary| summary.moved.to_string())} data-done={summary.map(|summary| summary.is_done.to_string())}>
            { lines.into_iter().filter(|(_, text, _)| !text.is_empty()).map(line).collect::<Html>() }
        </g>
    }
}

fn ring(ring: &Ring) -> Html {
    let Point { x, y } = ring.centre;
    let dot_radius = px(ring.radius / 20.0);
    html! {
        <g class="ring" data-ring="">
            <circle class="ring-ground" cx={px(x)} cy={px(y)} r={px(ring.radius + 20.0)} />
            <circle class="ring-line" cx={px(x)} cy={px(y)} r={px(ring.radius)} />
            { for ring.arcs.iter().map(|one| arc(ring, one)) }
            { for ring.keys.iter().map(|(position, is_moved)| circle(ring.point(*position, -4.0 - ring.radius / 8.0), &dot_radius, *is_moved)) }
            if ring.radius > 45.0 { <text x={px(x)} y={px(y + 4.0)}>{ texts::HASH_RING }</text> }
        </g>
    }
}

fn arc(ring: &Ring, arc: &Arc) -> Html {
    // A gap separates it from the next arc. It is drawn in two halves, because one SVG arc can't be a full circle.
    let (gap, middle) = ((0.2 / ring.radius).min((arc.to - arc.from) / 4.0), f64::midpoint(arc.from, arc.to));
    let [start, half, end] =
        [arc.from + gap, middle, arc.to - gap].map(|position| pair(ring.point(position, 0.0)));
    let (bow, label) = (format!("A{0} {0} 0 0 1 ", px(ring.radius)), ring.point(middle, 13.0));
    let marked = arc.is_marked.then_some("marked");
    html! {
        <>
            <path class={classes!("ring-arc", marked)} d={format!("M{start}{bow}{half}{bow}{end}")} />
            if !arc.label.is_empty() { <text class={marked} x={px(label.x)} y={px(label.y + 4.0)}>{ arc.label.clone() }</text> }
        </>
    }
}

/// In a comparison the buttons change both runs.
#[component]
pub(crate) fn MembershipButtons(HandleProps { handle }: &HandleProps) -> Html {
    let (can_change, summary) =
        handle.look(|lab, side| (can_change_membership(&lab.workspace, side), lab.map(side).keys_summary()));
    let spoken = summary
        .filter(|summary| summary.is_done)
        .map(|summary| format!("{}. {}", summary.title, summary.comparison));
    let both = handle.to(To::Each);
    html! {
        if can_change {
            <div class="membership">
                { press("add-node", texts::ADD_NODE, both.press(|lab, side| lab.sharding.add_node(&mut lab.workspace, side))) }
                { press("remove-node", texts::REMOVE_NODE, both.press(|lab, side| lab.sharding.remove_node(&mut lab.workspace, side))) }
                <p class="unseen" role="status">{ spoken }</p>
            </div>
        }
    }
}
