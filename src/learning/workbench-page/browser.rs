//! The browser's APIs, and the parts of the page that lie outside the app. `src/site/pages/exercise.rs` writes those parts.

use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, Window};
use yew::{Callback, Html};

pub(crate) const ROOT: &str = "#workbench";
/// The width below which `exercise/layout.css` puts the results under the code.
const STACKED: &str = "(max-width: 56rem)";

#[wasm_bindgen]
extern "C" {
    type Promise;
    #[wasm_bindgen(method)]
    fn then(promise: &Promise, fulfilled: &JsValue, rejected: &JsValue);

    #[wasm_bindgen(catch, js_namespace = netsplitEngine)]
    fn load(fetch_file: &JsValue) -> Result<Promise, JsValue>;
    #[wasm_bindgen(catch, js_namespace = ["navigator", "clipboard"], js_name = writeText)]
    fn write_text(text: &str) -> Result<Promise, JsValue>;
}

/// Tells `done` whether the promise was fulfilled.
fn await_promise(promise: Result<Promise, JsValue>, done: Callback<bool>) {
    let Ok(promise) = promise else { return done.emit(false) };
    let [fulfilled, rejected] = [true, false].map(|has_worked| {
        let done = done.clone();
        Closure::once_into_js(move |_: JsValue| done.emit(has_worked))
    });
    promise.then(&fulfilled, &rejected);
}

pub(crate) fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

pub(crate) fn element(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok()?
}

pub(crate) fn attribute(selector: &str, name: &str) -> String {
    element(selector).and_then(|element| element.get_attribute(name)).unwrap_or_default()
}

/// The address of a file that isn't a page.
pub(crate) fn file(path: &str) -> String {
    attribute("html", "data-files") + path
}

/// A text that the generator has written with its links to the glossary.
pub(crate) fn template(name: &str) -> Html {
    let template = element(&format!("template[data-text=\"{name}\"]"));
    template.map_or_else(Html::default, |template| Html::from_html_unchecked(template.inner_html().into()))
}

pub(crate) fn load_engine(done: Callback<bool>) {
    let fetch = Closure::<dyn Fn(String) -> JsValue>::new(|path: String| {
        netsplit_browser::download(&file(&path)).into()
    });
    await_promise(load(&fetch.into_js_value()), done);
}

pub(crate) fn copy(text: &str, done: Callback<bool>) {
    await_promise(write_text(text), done);
}

/// The page's address without its fragment.
pub(crate) fn address() -> String {
    window().location().href().unwrap_or_default().split('#').next().unwrap_or_default().to_owned()
}

/// The value of a part of the fragment, which has the form `#name=value&name=value`.
pub(crate) fn fragment_part(name: &str) -> Option<String> {
    fragment_parts().iter().find_map(|part| Some(part.strip_prefix(name)?.strip_prefix('=')?.to_owned()))
}

pub(crate) fn fragment_parts() -> Vec<String> {
    window()
        .location()
        .hash()
        .unwrap_or_default()
        .trim_start_matches('#')
        .split('&')
        .map(str::to_owned)
        .collect()
}

/// Opens a page of the site. It goes through a link, because the single file translates the addresses of links.
pub(crate) fn open(path: &str) {
    let link = window().document().and_then(|document| document.create_element("a").ok());
    if let Some(link) =
        link.filter(|link| link.set_attribute("href", &(attribute("html", "data-root") + path)).is_ok())
    {
        link.unchecked_into::<HtmlElement>().click();
    }
}

pub(crate) const RESULTS: &str = ".results";

pub(crate) fn focus(selector: &str) {
    if let Some(element) = element(selector) {
        // Focusing alone centres the tall results, which hides their console and headline on a phone.
        if selector == RESULTS && is_stacked() {
            element.scroll_into_view();
        }
        // Focusing fails only in a document that can't have the focus.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

pub(crate) fn is_stacked() -> bool {
    window().match_media(STACKED).ok().flatten().is_some_and(|list| list.matches())
}

pub(crate) fn close_task_details() {
    if let Some(details) = element(".task details") {
        // Removing an attribute can't fail.
        let _ = details.remove_attribute("open");
    }
}
