//! Measures elements, and observes their size.

use gloo::utils::{document_element, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};

pub const DEFAULT_FONT_SIZE: f64 = 16.0;

/// Stops observing when it is dropped.
pub struct Watch {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut()>,
}

impl Watch {
    /// Calls `act` after the next layout, and whenever the element is resized.
    pub fn new(element: &Element, act: impl Fn(&Element) + 'static) -> Option<Self> {
        let own = element.clone();
        let callback = Closure::<dyn FnMut()>::new(move || act(&own));
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _callback: callback })
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Calls `act` immediately, and whenever the element is resized.
pub fn watch(element: &Element, act: impl Fn(&Element) + 'static) -> Option<Watch> {
    act(element);
    Watch::new(element, act)
}

/// In CSS pixels.
pub fn font_size(element: &Element) -> f64 {
    let style = window().get_computed_style(element).ok().flatten();
    let size = style.and_then(|style| style.get_property_value("font-size").ok()).unwrap_or_default();
    size.trim_end_matches("px").parse().unwrap_or(DEFAULT_FONT_SIZE)
}

/// Greater than 1 on a projector, or if the user has set a larger font size in the browser.
pub fn type_scale() -> f64 {
    (font_size(&document_element()) / DEFAULT_FONT_SIZE).clamp(1.0, 4.0)
}
