//! Listens for pointer, wheel and focus events on a map, and passes them to the lab.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::utils::document;
use netsplit_lab::state::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};

use crate::state::browser::diagram_input::{self, listen};
use crate::state::browser::pinch::{Moved, Pinch, ZOOM};
use crate::state::browser::platform;
use crate::state::widgets::prelude::*;

struct MapEvents {
    element: Element,
    handle: Handle,
    pinch: RefCell<Pinch>,
}

impl MapEvents {
    /// The event's position in map pixels, which are enlarged on a projector.
    fn place(&self, event: &MouseEvent) -> Point {
        let at = diagram_input::place(&self.element, event);
        let scale = platform::map_scale(&self.element);
        Point::new(at.x / scale, at.y / scale)
    }

    fn left(&self, event: &PointerEvent, left: fn(&mut Lab, Side, Point)) {
        if self.pinch.borrow_mut().up(event.pointer_id()) {
            let at = self.place(event);
            self.handle.act(move |lab, side| left(lab, side, at));
        }
    }
}

pub(crate) fn listeners(element: &Element, handle: &Handle) -> Vec<EventListener> {
    let map =
        Rc::new(MapEvents { element: element.clone(), handle: handle.clone(), pinch: RefCell::default() });
    vec![
        listen(element, "pointerdown", &map, down),
        listen(element, "pointermove", &map, |map, event: &PointerEvent| {
            let at = map.place(event);
            match map.pinch.borrow_mut().moved(event.pointer_id(), at) {
                Some(Moved::Pointer(at)) => {
                    map.handle.follow(move |lab, side| lab.maps[side].move_pointer(&mut lab.workspace, at));
                }
                Some(Moved::Fingers { push, around, closer }) => map.handle.act(move |lab, side| {
                    lab.maps[side].pan(push);
                    lab.maps[side].zoom(around, closer);
                }),
                None => {}
            }
        }),
        listen(element, "pointerleave", &map, |map, _: &Event| {
            map.handle.follow(|lab, side| lab.run_mut(side).pointed = lab.run(side).pointed.selection());
        }),
        listen(element, "pointerup", &map, |map, event: &PointerEvent| {
            let copies = event.alt_key() || event.shift_key();
            map.handle.follow(move |lab, _| lab.design.sharding.set_copying(copies));
            map.left(event, |lab, side, at| lab.maps[side].release(&mut lab.workspace, at));
        }),
        listen(element, "pointercancel", &map, |map, event| {
            map.left(event, |lab, side, _| lab.maps[side].cancel(&mut lab.workspace));
        }),
        listen(element, "contextmenu", &map, |map, event: &MouseEvent| {
            // Inside a menu, keep the browser's context menu, so that numbers can be copied.
            let touched = event.target_dyn_into::<Element>();
            if let Some(touched) = touched.filter(|on| matches!(on.closest(".menu"), Ok(None))) {
                event.prevent_default();
                let (on, at) = (target_under(&touched), map.place(event));
                map.handle.act(move |lab, side| lab.maps[side].open_menu_at(&mut lab.workspace, on, at));
            }
        }),
        listen(element, "focusin", &map, |map, event: &FocusEvent| {
            if let Some(target) = event.target_dyn_into().as_ref().and_then(target_under) {
                map.handle.act(move |lab, side| lab.maps[side].focus(&mut lab.workspace, target));
            }
        }),
        // A trackpad reports two fingers as a wheel with Ctrl.
        listen(element, "wheel", &map, |map, event: &WheelEvent| {
            if event.ctrl_key() || event.meta_key() {
                event.prevent_default();
                // A notch of a wheel is about a hundred; a trackpad sends many small steps.
                let notches = (-diagram_input::scrolled(event).y / 100.0).clamp(-3.0, 3.0);
                let closer = 1.0 + notches.abs() * (ZOOM - 1.0);
                let (at, closer) = (map.place(event), if notches >= 0.0 { closer } else { 1.0 / closer });
                map.handle.act(move |lab, side| lab.maps[side].zoom(at, closer));
            }
        }),
        // A finger on a node or a client drags it. Anywhere else it may scroll the page, in which case the browser cancels the
        // pointer. In an embed it may scroll from anywhere.
        listen(element, "touchstart", &map, |_, event: &Event| {
            let is_on_endpoint = |on: &Element| {
                matches!(on.closest("[data-node], [data-client], [data-site]"), Ok(Some(_)))
                    && matches!(on.closest("[data-embed]"), Ok(None))
            };
            if event.target_dyn_into().is_some_and(|on| !presses_itself(&on) && is_on_endpoint(&on)) {
                event.prevent_default();
            }
        }),
        // Otherwise the tap would also click whatever has just opened under the finger.
        listen(element, "touchend", &map, |_, event: &Event| {
            if event.cancelable() && event.target_dyn_into().is_some_and(|on| !presses_itself(&on)) {
                event.prevent_default();
                // That also stops the browser from blurring the field being edited, so blur it here.
                let typed = document().active_element().and_then(|on| on.dyn_into::<HtmlInputElement>().ok());
                let _ = typed.map(|field| field.blur());
            }
        }),
    ]
}

fn down(map: &MapEvents, event: &PointerEvent) {
    // Buttons on the map handle presses themselves; other mouse buttons open menus.
    let Some(touched) = event.target_dyn_into().filter(|on| !presses_itself(on) && event.button() == 0)
    else {
        return;
    };
    let at = map.place(event);
    let is_finger = event.pointer_type() == "touch";
    if is_finger && map.pinch.borrow_mut().down(event.pointer_id(), at) > 1 {
        return map.handle.act(|lab, side| lab.maps[side].cancel(&mut lab.workspace));
    }
    // Fails if the pointer is already gone.
    let _ = map.element.set_pointer_capture(event.pointer_id());
    let (on, touch) = (target_under(&touched), event.pointer_type() != "mouse");
    map.handle.act(move |lab, side| lab.press_map(side, on, at, touch));
}

fn presses_itself(element: &Element) -> bool {
    matches!(element.closest("button, [data-menu], [data-why], [data-send], .menu"), Ok(Some(_)))
}

pub(crate) fn target_under(element: &Element) -> Option<Target> {
    let owner = element.closest("[data-node], [data-client], [data-site], [data-link]").ok().flatten()?;
    platform::target_of(&owner.id())
}
