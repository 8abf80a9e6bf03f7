//! Drag and drop in the sharding panel. The dragged item and the drop target are read from the elements under the pointer.

use gloo::utils::document;
use netsplit_lab::geometry::Point;
use netsplit_lab::sharding::actions::{DragItem, Place};
use netsplit_shards::space::border_at;
use netsplit_sim::action::Reshape;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, MouseEvent, PointerEvent};
use yew::TargetCast;

use crate::browser::platform::target_of;
use crate::widgets::dom::set_lengths;
use crate::widgets::prelude::*;

/// A pointer that moves less than this counts as a click, not a drag.
const DRAG_THRESHOLD: f64 = 6.0;

/// Reads `data-drag`: `split:12`, `shard:12`, `shard:12:0` or `node:3`.
fn thing(text: &str) -> Option<DragItem> {
    let mut parts = text.split(':');
    let kind = parts.next()?;
    let mut number = || parts.next()?.parse::<u16>().ok();
    let first = number()?;
    Some(match kind {
        "split" => DragItem::Split(Key(first.into())),
        "node" => DragItem::Node(NodeId(first)),
        _ => DragItem::Shard(Key(first.into()), number().map(NodeId)),
    })
}

pub(super) struct Drag {
    thing: DragItem,
    pointer: i32,
    began: Point,
    moves: bool,
}

pub(super) fn down(held: &mut Option<Drag>, event: &PointerEvent, _: &Handle) {
    if event.button() != 0 || held.as_ref().is_some_and(|drag| drag.moves) {
        return;
    }
    let Some(taken) = touched(event, "[data-drag]") else { return };
    let thing = taken.get_attribute("data-drag").and_then(|text| thing(&text));
    if let Some(label) = label() {
        label.set_text_content(taken.get_attribute("data-shard").or_else(|| taken.text_content()).as_deref());
    }
    let (pointer, began) = (event.pointer_id(), place_of(event));
    // A fast mouse can leave the panel before its first move. Capturing on the target keeps clicks where they were.
    if let Some(target) = event.target_dyn_into::<Element>() {
        let _ = target.set_pointer_capture(pointer);
    }
    *held = thing.map(|thing| Drag { thing, pointer, began, moves: false });
}

pub(super) fn moved(held: &mut Option<Drag>, event: &PointerEvent, handle: &Handle) {
    let Some(drag) = held.as_mut().filter(|drag| drag.pointer == event.pointer_id()) else { return };
    let at = place_of(event);
    if !drag.moves {
        if at.distance(drag.began) < DRAG_THRESHOLD {
            return;
        }
        drag.moves = true;
        // Yew delegates events to the page's root, so the panel has to be looked up.
        if let Some(panel) = touched(event, ".split") {
            // Fails if the pointer is already gone.
            let _ = panel.set_pointer_capture(drag.pointer);
        }
    }
    if let DragItem::Split(from) = drag.thing {
        hold(handle, from, at.x);
    } else {
        show(Some(at));
        mark(under(at).map(|(element, _)| element).as_ref());
    }
}

pub(super) fn up(held: &mut Option<Drag>, event: &PointerEvent, handle: &Handle) {
    let Some(Drag { thing, moves: true, .. }) = release(held, event) else { return };
    let at = place_of(event);
    if let DragItem::Split(from) = thing {
        hold(handle, from, at.x);
        return handle.act(|lab, side| lab.sharding.drop_split_point(&mut lab.workspace, side));
    }
    let copies = event.shift_key() || event.alt_key();
    if let Some((_, place)) = under(at) {
        handle.act(move |lab, side| lab.sharding.drop_on(&mut lab.workspace, side, thing, place, copies));
    }
}

pub(super) fn cancel(held: &mut Option<Drag>, event: &PointerEvent, handle: &Handle) {
    if let Some(Drag { thing: DragItem::Split(_), .. }) = release(held, event) {
        handle.act(|lab, side| lab.sharding.cancel_drag(side));
    }
}

pub(super) fn cut(handle: &Handle, event: MouseEvent) {
    if touched(&event, ".space[data-splits]").is_some()
        && let Some(key) = border_under(handle, event.client_x().into())
    {
        handle.act(move |lab, side| lab.sharding.reshape(&mut lab.workspace, side, Reshape::Split(key)));
    }
}

fn hold(handle: &Handle, from: Key, x: f64) {
    if let Some(to) = border_under(handle, x) {
        handle.act(move |lab, side| lab.sharding.drag_split_point(&mut lab.workspace, side, from, to, false));
    }
}

/// Ends the drag, but only for its own pointer: another one may be on a button at the same time.
fn release(held: &mut Option<Drag>, event: &PointerEvent) -> Option<Drag> {
    let drag = held.take_if(|drag| drag.pointer == event.pointer_id())?;
    show(None);
    mark(None);
    Some(drag)
}

fn place_of(event: &PointerEvent) -> Point {
    Point::new(event.client_x().into(), event.client_y().into())
}

fn touched(event: &MouseEvent, which: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(which).ok()?
}

fn border_under(handle: &Handle, x: f64) -> Option<Key> {
    let bar = document().query_selector("[data-bar]").ok()??.get_bounding_client_rect();
    let keys = handle.read().shown_run().session.scenario().keys;
    (bar.width() > 0.0).then(|| border_at((x - bar.left()) / bar.width(), keys))
}

/// The drop target at a point: a node's card, a zone of the panel, or a node on the map.
fn under(at: Point) -> Option<(Element, Place)> {
    let found = document().element_from_point(at.x as f32, at.y as f32)?;
    let found = found.closest("[data-drop], [data-node]").ok()??;
    let place = match found.get_attribute("data-drop").as_deref() {
        Some("inside") => Place::Zone(true),
        Some("outside") => Place::Zone(false),
        Some(node) => Place::Node(NodeId(node.strip_prefix("node:")?.parse().ok()?)),
        None => match target_of(&found.id())? {
            Target::Endpoint(endpoint) => Place::Node(endpoint.node()?),
            Target::Site(_) | Target::Link(..) | Target::Message(_) => return None,
        },
    };
    Some((found, place))
}

fn label() -> Option<HtmlElement> {
    document().query_selector(".split > .ghost").ok()??.dyn_into().ok()
}

fn show(at: Option<Point>) {
    let Some(label) = label() else { return };
    label.set_hidden(at.is_none());
    if let Some(at) = at {
        set_lengths(&label, &[("left", at.x), ("top", at.y)]);
    }
}

fn mark(place: Option<&Element>) {
    if let Ok(Some(old)) = document().query_selector("[data-drop-here]")
        && place != Some(&old)
    {
        let _ = old.remove_attribute("data-drop-here");
    }
    if let Some(place) = place {
        let _ = place.set_attribute("data-drop-here", "true");
    }
}
