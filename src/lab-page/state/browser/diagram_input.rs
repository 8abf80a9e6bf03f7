//! Drag, scroll, pinch, click and resize events on a diagram. It uses native listeners, because Yew's listeners can't stop the
//! wheel from scrolling the page.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document_element;
use netsplit_browser::element::{DEFAULT_FONT_SIZE, font_size};
pub(crate) use netsplit_browser::element::{Watch, watch};
use netsplit_lab::inspect::views::time_window::WindowIntent;
use netsplit_lab::state::geometry::{Point, Size};
use netsplit_lab::state::page::keystroke::Keystroke;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent, WheelEvent};
use yew::prelude::*;

/// A pointer that moves less than this many pixels counts as a click.
const DRAG_THRESHOLD: f64 = 4.0;
/// Scrolling by one pixel scales the time window by e to this power.
const WHEEL: f64 = 0.002;
/// Pixels per line, for wheels that report lines.
const LINE: f64 = 16.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Gesture {
    Window(WindowIntent),
    Pressed(Point),
    Sized(Size),
}

#[derive(Default)]
struct Pointers {
    down: Vec<(i32, Point)>,
    start: Point,
    moved: bool,
}

impl Pointers {
    /// Returns whether the pointer was down.
    fn release(&mut self, id: i32) -> bool {
        let count = self.down.len();
        self.down.retain(|(pointer, _)| *pointer != id);
        self.down.len() < count
    }

    /// `scrolls`: moving this pointer up or down scrolls the page.
    fn moved(&mut self, id: i32, to: Point, scrolls: bool) -> Vec<WindowIntent> {
        let Some(place) = self.down.iter().position(|(pointer, _)| *pointer == id) else { return Vec::new() };
        let before = self.down[place].1;
        let along = !scrolls || (to.x - self.start.x).abs() >= (to.y - self.start.y).abs();
        self.moved |= (along && to.distance(self.start) > DRAG_THRESHOLD) || self.down.len() > 1;
        if !self.moved {
            return Vec::new();
        }
        self.down[place].1 = to;
        match self.down.as_slice() {
            [(_, a), (_, b), ..] => {
                let other = if place == 0 { *b } else { *a };
                let (was, is) = (before.distance(other).max(8.0), to.distance(other).max(8.0));
                // Zoom around the midpoint of the two fingers.
                let at = Some(f64::midpoint(to.x, other.x));
                vec![
                    WindowIntent::Dragged((to.x - before.x) / 2.0),
                    WindowIntent::Zoomed { factor: was / is, at },
                ]
            }
            _ => vec![WindowIntent::Dragged(to.x - before.x)],
        }
    }
}

/// How many CSS pixels make one unit of a diagram. Diagrams are laid out for the default font size, and grow with the page's.
pub(crate) fn scale() -> f64 {
    font_size(&document_element()) / DEFAULT_FONT_SIZE
}

/// In the diagram's units, with `x` along the time axis.
fn place_in_diagram(ground: &Element, event: &MouseEvent) -> Point {
    // The picture may be scrolled within its container.
    let page = ground.query_selector(".sd-page").ok().flatten();
    let (at, scale) = (place(page.as_ref().unwrap_or(ground), event), scale());
    let (x, y) = if is_vertical(ground) { (at.y, at.x) } else { (at.x, at.y) };
    Point::new(x / scale, y / scale)
}

/// Whether time runs down.
pub(crate) fn is_vertical(ground: &Element) -> bool {
    matches!(ground.query_selector(".sd-vertical"), Ok(Some(_)))
}

pub(crate) fn place(ground: &Element, event: &MouseEvent) -> Point {
    let rect = ground.get_bounding_client_rect();
    Point::new(f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top())
}

pub(crate) fn scrolled(event: &WheelEvent) -> Point {
    let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { LINE } else { 1.0 };
    Point::new(event.delta_x() * unit, event.delta_y() * unit)
}

/// Unlike a component's own listener, this one can keep a wheel from scrolling.
pub(crate) fn listen<S: 'static, E: JsCast + 'static>(
    element: &Element,
    name: &'static str,
    state: &Rc<S>,
    act: fn(&S, &E),
) -> EventListener {
    let state = Rc::clone(state);
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(element, name, options, move |event| {
        if let Some(event) = event.dyn_ref() {
            act(&state, event);
        }
    })
}

/// `ground` is drawn inside `frame`, and may be taller.
#[hook]
pub(crate) fn use_gestures(frame: &NodeRef, ground: &NodeRef, on: Callback<Gesture>) {
    let (frame, ground) = (frame.clone(), ground.clone());
    use_effect_with((), move |()| {
        let elements = frame.cast::<Element>().zip(ground.cast::<Element>());
        let kept = elements.map(|(frame, ground)| {
            let heard = listeners(&Plot { ground, pointers: RefCell::default(), on: on.clone() }.into());
            (heard, watch(&frame, move |frame| on.emit(Gesture::Sized(room(frame)))))
        });
        move || drop(kept)
    });
}

struct Plot {
    ground: Element,
    pointers: RefCell<Pointers>,
    on: Callback<Gesture>,
}

fn listeners(plot: &Rc<Plot>) -> [EventListener; 6] {
    let ground = &plot.ground;
    [
        listen(ground, "wheel", plot, |plot, event: &WheelEvent| {
            let zooms = event.ctrl_key() || event.meta_key();
            // In an embed the wheel scrolls the page around it.
            if !zooms && matches!(plot.ground.closest("[data-embed]"), Ok(Some(_))) {
                return;
            }
            let by = scrolled(event);
            // If the lanes don't fit, the wheel scrolls them.
            let is_scrollable = matches!(plot.ground.query_selector(".sd-pinned"), Ok(Some(_)));
            if !zooms && is_scrollable && by.y.abs() > by.x.abs() {
                return;
            }
            event.prevent_default();
            plot.on.emit(Gesture::Window(if zooms {
                let at = Some(place_in_diagram(&plot.ground, event).x);
                WindowIntent::Zoomed { factor: libm::exp(by.y * WHEEL), at }
            } else {
                WindowIntent::Dragged(-(by.x + by.y))
            }));
        }),
        listen(ground, "pointerdown", plot, |plot, event: &PointerEvent| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let is_on_handle =
                target.is_some_and(|target| matches!(target.closest("[data-handle]"), Ok(Some(_))));
            if event.button() == 0 && !is_on_handle {
                let (at, pointers) =
                    (place_in_diagram(&plot.ground, event), &mut *plot.pointers.borrow_mut());
                if pointers.down.is_empty() {
                    (pointers.start, pointers.moved) = (at, false);
                }
                pointers.release(event.pointer_id());
                pointers.down.push((event.pointer_id(), at));
            }
        }),
        listen(ground, "pointermove", plot, |plot, event: &PointerEvent| {
            let (at, pointers) = (place_in_diagram(&plot.ground, event), &mut *plot.pointers.borrow_mut());
            let was_moved = pointers.moved;
            let intents = pointers.moved(event.pointer_id(), at, event.pointer_type() == "touch");
            if !was_moved && pointers.moved {
                // Capturing any earlier would keep clicks from reaching their target. Fails if the pointer is already gone.
                let _ = plot.ground.set_pointer_capture(event.pointer_id());
            }
            intents.into_iter().for_each(|intent| plot.on.emit(Gesture::Window(intent)));
        }),
        listen(ground, "pointerup", plot, |plot, event: &PointerEvent| {
            let (at, pointers) = (place_in_diagram(&plot.ground, event), &mut *plot.pointers.borrow_mut());
            let was_down = pointers.release(event.pointer_id());
            if was_down
                && !pointers.moved
                && pointers.down.is_empty()
                && at.distance(pointers.start) <= DRAG_THRESHOLD
            {
                plot.on.emit(Gesture::Pressed(at));
            }
        }),
        listen(ground, "pointercancel", plot, |plot, event: &PointerEvent| {
            plot.pointers.borrow_mut().release(event.pointer_id());
        }),
        listen(ground, "pointerleave", plot, |plot, event: &PointerEvent| {
            // The pointer left before a drag began, so this isn't a click.
            let pointers = &mut *plot.pointers.borrow_mut();
            if !pointers.moved {
                pointers.release(event.pointer_id());
            }
        }),
    ]
}

fn room(element: &Element) -> Size {
    let length = |pixels: i32| (f64::from(pixels) / scale()).floor();
    Size { width: length(element.client_width()), height: length(element.client_height()) }
}

pub(crate) fn keystroke(event: &KeyboardEvent) -> Keystroke {
    let command = event.ctrl_key() || event.meta_key();
    let alt = event.alt_key() || event.get_modifier_state("AltGraph");
    Keystroke::new(&event.key(), &event.code(), event.shift_key(), command, alt)
}
