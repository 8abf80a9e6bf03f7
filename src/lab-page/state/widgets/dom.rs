//! Direct access to rendered elements, for changes that the virtual DOM can't make.

use wasm_bindgen::JsValue;
use web_sys::{HtmlElement, Node};

use crate::state::widgets::prelude::*;

/// Calls `act` on an element once it is rendered, and again whenever `of` changes.
#[hook]
pub(crate) fn use_drawn<E: AsRef<Node> + From<JsValue> + 'static, T: PartialEq + 'static>(
    place: &NodeRef,
    of: T,
    act: impl FnOnce(&E, &T) + 'static,
) {
    let place = place.clone();
    use_effect_with(of, move |of| {
        if let Some(element) = place.cast::<E>() {
            act(&element, of);
        }
    });
}

/// Sets pixel lengths through the CSSOM, because the page's Content-Security-Policy forbids style attributes.
pub(crate) fn set_lengths(element: &HtmlElement, lengths: &[(&str, f64)]) {
    for (name, length) in lengths {
        let _ = element.style().set_property(name, &format!("{length}px"));
    }
}

/// A value for `~style`, which sets the property instead of the forbidden attribute. A native render has no properties.
pub(crate) fn style(declarations: &str) -> JsValue {
    if cfg!(target_arch = "wasm32") { declarations.into() } else { JsValue::UNDEFINED }
}
