//! The ring's part of the stage. It measures its own room, and passes pointers and keys on to the lab.

use std::rc::Rc;

use netsplit_lab::design::sharding::ring::{point_at, ring, select};
use netsplit_lab::design::sharding::virtual_nodes;
use netsplit_lab::state::geometry::Size;
use netsplit_shards::ring::{Hit, Point, Ring};
use web_sys::Element;

use super::texts;
use crate::state::browser::diagram_input::watch;
use crate::state::browser::platform::map_size;
use crate::state::widgets::handle::act;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

/// The size until the page has measured the pane.
const DEFAULT_SIZE: Size = Size { width: 560.0, height: 420.0 };

#[component]
pub(super) fn Pane(HandleProps { handle }: &HandleProps) -> Html {
    let (place, size) = (use_node_ref(), use_state_eq(|| DEFAULT_SIZE));
    use_effect_with((), {
        let (place, size) = (place.clone(), size.setter());
        move |()| {
            // A hidden pane has no size, and keeps its last one.
            let measure = move |pane: &Element| {
                if pane.client_height() > 0 {
                    size.set(map_size(pane));
                }
            };
            let watch = place.cast::<Element>().and_then(|pane| watch(&pane, measure));
            move || drop(watch)
        }
    });
    let ring = handle.look(|lab, side| ring(&lab.workspace, side, *size));
    html! { <div class="ring-pane" ref={place}>{ ring.map(|ring| picture(&Rc::new(ring), handle)) }{ virtual_nodes_menu(handle) }</div> }
}

fn virtual_nodes_menu(handle: &Handle) -> Option<Html> {
    let (counts, current) = handle.look(|lab, side| virtual_nodes::choices(&lab.workspace, side))?;
    let onchange = handle.enter(|lab, side, count| virtual_nodes::choose(&mut lab.workspace, side, &count));
    Some(html! {
        <label class="virtual-nodes" title={texts::VIRTUAL_NODES_HELP}>{ texts::VIRTUAL_NODES }
            <select data-control="virtual-nodes" {onchange}>
                { options(counts.iter().map(|count| (count.to_string(), count.to_string())), &current.to_string()) }
            </select>
        </label>
    })
}

/// One stop for the Tab key. As on a slider, the arrow keys then go from key to key.
fn picture(ring: &Rc<Ring>, handle: &Handle) -> Html {
    let (pointed, clicked, stepped) = (Rc::clone(ring), Rc::clone(ring), Rc::clone(ring));
    let onpointermove = handle.listen(move |handle, event: PointerEvent| {
        let hit = hit(&pointed, &event).filter(|_| event.pointer_type() != "touch");
        let known = handle.look(|lab, side| lab.run(side).pointed);
        if hit != known.shard.map(Hit::Key).or(known.node.map(Hit::Node)) {
            handle.act(move |lab, side| point_at(lab.run_mut(side), hit));
        }
    });
    let onpointerleave = handle.on(|lab, side, _: PointerEvent| point_at(lab.run_mut(side), None));
    let onclick = handle.listen(move |handle, event: MouseEvent| {
        let hit = hit(&clicked, &event);
        handle.act(move |lab, side| select(lab.run_mut(side), hit));
    });
    let onkeydown = handle.keys(move |sign, _| {
        let key = match sign {
            "ArrowRight" | "ArrowDown" => stepped.next_key(true),
            "ArrowLeft" | "ArrowUp" => stepped.next_key(false),
            "Escape" if stepped.walk.is_some() => None,
            _ => return None,
        };
        act(move |lab, side| {
            point_at(lab.run_mut(side), None);
            lab.run_mut(side).pointed.select_key(key);
        })
    });
    let (number, spoken) =
        ring.walk.map_or((0, texts::NO_KEY), |(key, ..)| (key.0 + 1, ring.spoken_key.as_str()));
    html! {
        <svg viewBox={format!("0 0 {:.0} {:.0}", ring.width, ring.height)} data-control="ring" role="slider" tabindex="0"
            aria-label={ring.spoken.clone()} aria-valuemin="0" aria-valuemax={ring.keys.len().to_string()}
            aria-valuenow={number.to_string()} aria-valuetext={spoken.to_owned()} {onpointermove} {onpointerleave} {onclick} {onkeydown}>
            { netsplit_shards_page::ring::view(ring) }
        </svg>
    }
}

/// The ring's parts ignore the pointer, so the event's target is always the whole picture.
fn hit(ring: &Ring, event: &MouseEvent) -> Option<Hit> {
    let area = event.target_unchecked_into::<Element>().get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - area.left()) / area.width() * ring.width;
    let y = (f64::from(event.client_y()) - area.top()) / area.height() * ring.height;
    ring.hit(Point { x, y })
}
