//! Corrects what browsers make of fingers and wheels on sliders, numbers and buttons. The window listens, before the elements
//! do.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::{document, window};
use netsplit_lab::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, HtmlInputElement, PointerEvent};

/// Fingers that move less than this many pixels press.
const STILL: f64 = 8.0;

/// A touch that may become a tap, a drag or a scroll.
struct Finger {
    pointer: i32,
    began: Point,
    on: On,
}

enum On {
    /// Browsers move a slider at once, but the finger may be about to scroll. Until that is known it stays at `before`; the
    /// browser wanted it at `asked`.
    Slider { slider: HtmlInputElement, before: String, asked: Option<String> },
    /// Touched while another finger holds something: browsers don't make that a click.
    Button(HtmlElement),
}

#[derive(Default)]
struct Fingers {
    down: Vec<Finger>,
    /// Sliders with a new value that is not confirmed yet.
    told: Vec<HtmlInputElement>,
    /// A button was pressed already, so the browser's own click must not follow.
    pressed: bool,
}

pub(crate) fn listeners() -> Vec<EventListener> {
    let fingers = Rc::new(RefCell::new(Fingers::default()));
    let on = |name: &'static str, act: fn(&RefCell<Fingers>, &Event)| {
        let fingers = Rc::clone(&fingers);
        let options =
            EventListenerOptions { phase: EventListenerPhase::Capture, passive: name != "touchend" };
        EventListener::new_with_options(&window(), name, options, move |event| act(&fingers, event))
    };
    vec![
        on("pointerdown", |fingers, event| came(&mut fingers.borrow_mut(), event)),
        on("pointermove", |fingers, event| moved(&mut fingers.borrow_mut(), event)),
        on("pointerup", left),
        on("pointercancel", |fingers, event| {
            take(&mut fingers.borrow_mut(), event);
        }),
        on("touchend", |fingers, event| {
            if std::mem::take(&mut fingers.borrow_mut().pressed) {
                event.prevent_default();
            }
        }),
        on("input", |fingers, event| told(&mut fingers.borrow_mut(), event)),
        on("change", |fingers, event| confirmed(&mut fingers.borrow_mut(), event)),
        on("wheel", |_, event| scrolled(event)),
    ]
}

fn place(event: &PointerEvent) -> Point {
    Point::new(f64::from(event.client_x()), f64::from(event.client_y()))
}

fn input(event: &Event, kind: &str) -> Option<HtmlInputElement> {
    event.target()?.dyn_into::<HtmlInputElement>().ok().filter(|input| input.type_() == kind)
}

fn came(fingers: &mut Fingers, event: &Event) {
    let Some(pointer) = event.dyn_ref::<PointerEvent>().filter(|event| event.pointer_type() == "touch")
    else {
        return;
    };
    let on = if let Some(slider) = input(event, "range") {
        On::Slider { before: slider.value(), slider, asked: None }
    } else {
        let on = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let button = on.and_then(|on| on.closest("button, a, summary, label").ok().flatten());
        match button.and_then(|button| button.dyn_into().ok()) {
            Some(button) if !pointer.is_primary() => On::Button(button),
            _ => return,
        }
    };
    fingers.down.push(Finger { pointer: pointer.pointer_id(), began: place(pointer), on });
}

fn moved(fingers: &mut Fingers, event: &Event) {
    let Some(event) = event.dyn_ref::<PointerEvent>() else { return };
    // Along the slider, the finger drags it; across, it scrolls.
    fingers.down.retain(|finger| {
        let at = place(event);
        let (along, across) = ((at.x - finger.began.x).abs(), (at.y - finger.began.y).abs());
        finger.pointer != event.pointer_id() || along < STILL || along < across
    });
}

fn take(fingers: &mut Fingers, event: &Event) -> Option<Finger> {
    let pointer = event.dyn_ref::<PointerEvent>()?.pointer_id();
    let place = fingers.down.iter().position(|finger| finger.pointer == pointer)?;
    Some(fingers.down.swap_remove(place))
}

fn left(fingers: &RefCell<Fingers>, event: &Event) {
    let finger = take(&mut fingers.borrow_mut(), event);
    let (Some(finger), Some(pointer)) = (finger, event.dyn_ref::<PointerEvent>()) else { return };
    if finger.began.distance(place(pointer)) >= STILL {
        return;
    }
    // Both cause events that come back here, so nothing may be borrowed.
    match finger.on {
        On::Slider { slider, asked: Some(asked), .. } => {
            slider.set_value(&asked);
            if let Ok(input) = Event::new("input") {
                let _ = slider.dispatch_event(&input);
            }
        }
        On::Slider { .. } => {}
        On::Button(button) => {
            fingers.borrow_mut().pressed = true;
            button.click();
        }
    }
}

fn told(fingers: &mut Fingers, event: &Event) {
    let Some(slider) = input(event, "range") else { return };
    let held = fingers.down.iter_mut().find_map(|finger| match &mut finger.on {
        On::Slider { slider: held, before, asked } if *held == slider => Some((before, asked)),
        _ => None,
    });
    match held {
        Some((before, asked)) => {
            *asked = Some(slider.value());
            slider.set_value(before);
            event.stop_immediate_propagation();
        }
        None if fingers.told.contains(&slider) => {}
        None => fingers.told.push(slider),
    }
}

/// After a finger that scrolled there is nothing to confirm, and the value may be rounded.
fn confirmed(fingers: &mut Fingers, event: &Event) {
    let Some(slider) = input(event, "range") else { return };
    let count = fingers.told.len();
    fingers.told.retain(|known| *known != slider);
    if fingers.told.len() == count {
        event.stop_immediate_propagation();
    }
}

/// A wheel changes the number that has the focus, though the person only wants to scroll.
fn scrolled(event: &Event) {
    let number = input(event, "number").or_else(|| input(event, "range"));
    if let Some(number) = number.filter(|number| document().active_element().as_ref() == Some(number)) {
        let _ = number.blur();
    }
}
