//! Works around how browsers handle touch and wheel input on sliders, number fields and buttons. The listeners are on the
//! window, and run before those of the elements.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::{document, window};
use netsplit_lab::state::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, HtmlInputElement, PointerEvent};

/// A finger that moves less than this many pixels counts as a tap.
const DRAG_THRESHOLD: f64 = 8.0;

/// A touch that may become a tap, a drag or a scroll.
struct Finger {
    pointer: i32,
    began: Point,
    on: On,
}

enum On {
    /// Browsers move a slider immediately, but the finger may be about to scroll. Until that is known, the slider stays at
    /// `before`; `asked` is the value that the browser wanted.
    Slider { slider: HtmlInputElement, before: String, asked: Option<String> },
    /// Touched while another finger is down. Browsers don't treat that as a click.
    Button(HtmlElement),
}

#[derive(Default)]
struct Fingers {
    down: Vec<Finger>,
    /// Sliders with a new value that is not confirmed yet.
    unconfirmed: Vec<HtmlInputElement>,
    /// A button has already been clicked here, so the browser's own click must be suppressed.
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
        on("pointerdown", |fingers, event| on_down(&mut fingers.borrow_mut(), event)),
        on("pointermove", |fingers, event| on_move(&mut fingers.borrow_mut(), event)),
        on("pointerup", on_up),
        on("pointercancel", |fingers, event| {
            take(&mut fingers.borrow_mut(), event);
        }),
        on("touchend", |fingers, event| {
            if std::mem::take(&mut fingers.borrow_mut().pressed) {
                event.prevent_default();
            }
        }),
        on("input", |fingers, event| on_input(&mut fingers.borrow_mut(), event)),
        on("change", |fingers, event| on_change(&mut fingers.borrow_mut(), event)),
        on("wheel", |_, event| on_wheel(event)),
    ]
}

fn place(event: &PointerEvent) -> Point {
    Point::new(f64::from(event.client_x()), f64::from(event.client_y()))
}

fn input(event: &Event, kind: &str) -> Option<HtmlInputElement> {
    event.target()?.dyn_into::<HtmlInputElement>().ok().filter(|input| input.type_() == kind)
}

fn on_down(fingers: &mut Fingers, event: &Event) {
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

fn on_move(fingers: &mut Fingers, event: &Event) {
    let Some(event) = event.dyn_ref::<PointerEvent>() else { return };
    // Moving along the slider drags it; moving across it scrolls.
    fingers.down.retain(|finger| {
        let at = place(event);
        let (along, across) = ((at.x - finger.began.x).abs(), (at.y - finger.began.y).abs());
        finger.pointer != event.pointer_id() || along < DRAG_THRESHOLD || along < across
    });
}

fn take(fingers: &mut Fingers, event: &Event) -> Option<Finger> {
    let pointer = event.dyn_ref::<PointerEvent>()?.pointer_id();
    let place = fingers.down.iter().position(|finger| finger.pointer == pointer)?;
    Some(fingers.down.swap_remove(place))
}

fn on_up(fingers: &RefCell<Fingers>, event: &Event) {
    let finger = take(&mut fingers.borrow_mut(), event);
    let (Some(finger), Some(pointer)) = (finger, event.dyn_ref::<PointerEvent>()) else { return };
    if finger.began.distance(place(pointer)) >= DRAG_THRESHOLD {
        return;
    }
    // Both cases fire events that re-enter this module, so nothing may be borrowed.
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

fn on_input(fingers: &mut Fingers, event: &Event) {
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
        None if fingers.unconfirmed.contains(&slider) => {}
        None => fingers.unconfirmed.push(slider),
    }
}

/// A finger that scrolled has nothing to confirm, and the slider's value may have been rounded.
fn on_change(fingers: &mut Fingers, event: &Event) {
    let Some(slider) = input(event, "range") else { return };
    let count = fingers.unconfirmed.len();
    fingers.unconfirmed.retain(|known| *known != slider);
    if fingers.unconfirmed.len() == count {
        event.stop_immediate_propagation();
    }
}

/// Stops the wheel from changing the focused number field when the user only wants to scroll.
fn on_wheel(event: &Event) {
    let number = input(event, "number").or_else(|| input(event, "range"));
    if let Some(number) = number.filter(|number| document().active_element().as_ref() == Some(number)) {
        let _ = number.blur();
    }
}
