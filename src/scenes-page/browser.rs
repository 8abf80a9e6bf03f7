//! The browser: its address, its screen, its memory, and files beside the page.

use js_sys::futures::JsFuture;
use netsplit_scenes::catalogue::progress;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Response, Window};

/// The address of the list of all scenes.
pub(crate) const CHAPTER: &str = "#/chapter/1";
/// The address of the index of terms, and what those of its terms begin with.
pub(crate) const INDEX: &str = "#/term/";
/// What the addresses of scenes begin with.
pub(crate) const SCENE: &str = "#/scene/";
/// What the addresses of a scene's snippets begin with.
pub(crate) const SNIPPETS: &str = "#/snippets/";

fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

pub(crate) fn root() -> Option<Element> {
    window().document()?.get_element_by_id("front")
}

/// Shows an error in place of the first picture's sentence.
pub(crate) fn say(text: &str) {
    let place = root().and_then(|root| root.query_selector(".say").ok().flatten());
    if let Some(place) = place {
        place.set_text_content(Some(text));
        // Fails only for invalid names.
        let _ = place.set_attribute("role", "alert");
    }
}

/// The address behind the page's own.
pub(crate) fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Whether somebody cut the cable in the first picture, before the program was there (`static/scripts/boot.js`).
pub(crate) fn was_cut() -> bool {
    page_has("data-cut")
}

/// Whether the scene stands alone, in the frame of another page.
pub(crate) fn is_embed() -> bool {
    page_has("data-embed")
}

fn page_has(mark: &str) -> bool {
    let page = window().document().and_then(|document| document.document_element());
    page.is_some_and(|page| page.has_attribute(mark))
}

/// Of the start page.
pub(crate) fn address() -> String {
    let location = window().location();
    let path = location.pathname().unwrap_or_default();
    let start = path.trim_end_matches("theatre.html").trim_end_matches("index.html");
    format!("{}{start}", location.origin().unwrap_or_default())
}

/// Copies a text, and says whether the browser allowed it. `static/scripts/boot.js` adds a clipboard where pages have none.
pub(crate) fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    let taken = window().navigator().clipboard().write_text(text);
    yew::platform::spawn_local(async move { done(JsFuture::from(taken).await.is_ok()) });
}

pub(crate) fn go_to(hash: &str) {
    // Fails only in documents that have no address.
    let _ = window().location().set_hash(hash);
}

pub(crate) fn print() {
    // Fails only where pages may not print.
    let _ = window().print();
}

/// Like [`go_to`], without a step back to the present address. What has the focus keeps it, which a real move would take away.
pub(crate) fn replace(hash: &str) {
    // Browsers refuse this when it happens too often; then the address is late.
    let replaced =
        window().history().and_then(|all| all.replace_state_with_url(&JsValue::NULL, "", Some(hash)));
    if replaced.is_ok()
        && let Ok(event) = web_sys::Event::new("hashchange")
    {
        // Nobody cancels it.
        let _ = window().dispatch_event(&event);
    }
}

/// Marks this step of the browser's history, so that [`is_marked`] is true when somebody comes back to it.
pub(crate) fn mark() {
    // Browsers refuse this when it happens too often; then the scene starts over.
    let _ = window().history().and_then(|all| all.replace_state(&JsValue::TRUE, ""));
}

pub(crate) fn is_marked() -> bool {
    window().history().and_then(|all| all.state()).is_ok_and(|state| state == JsValue::TRUE)
}

fn matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Whether the stage is the tall one. `index.html` shows the first picture by the same rule, and so does the style sheet.
pub(crate) fn is_tall() -> bool {
    matches("(max-width: 640px), (max-height: 480px)")
}

/// Whether the person prefers reduced motion.
pub(crate) fn is_still() -> bool {
    matches("(prefers-reduced-motion: reduce)")
}

pub(crate) fn now_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

fn storage() -> Option<web_sys::Storage> {
    window().local_storage().ok().flatten()
}

/// Scenes that were played to their end.
pub(crate) fn played() -> Vec<String> {
    let kept = |key| storage().and_then(|storage| storage.get_item(key).ok().flatten()).unwrap_or_default();
    progress::read(&kept(progress::STORAGE_KEY), &kept(progress::LEGACY_STORAGE_KEY))
}

pub(crate) fn keep_played(names: &[String]) {
    if let Some(storage) = storage() {
        // Storage may be full or switched off; then nothing is remembered.
        let _ = storage.set_item(progress::STORAGE_KEY, &names.join(" "));
    }
}

/// Whether a hand that moved between two points of the screen crossed the cable that can be cut.
pub(crate) fn crosses_handle(from: (f64, f64), to: (f64, f64)) -> bool {
    let Some(document) = window().document() else { return false };
    (0..=12).any(|step| {
        let share = f64::from(step) / 12.0;
        let mix = |a: f64, b: f64| (a + (b - a) * share) as f32;
        let element = document.element_from_point(mix(from.0, to.0), mix(from.1, to.1));
        element.and_then(|element| element.closest(".handle").ok().flatten()).is_some()
    })
}

/// Whether nothing that takes keys has the focus. If `wanted`, it loses the focus.
pub(crate) fn let_go_of_focus(wanted: bool) -> bool {
    let focused = window().document().and_then(|document| document.active_element());
    let takes_keys =
        |element: &Element| element.matches("button, a, summary, [role=button]").unwrap_or_default();
    let Some(element) = focused.filter(takes_keys) else { return true };
    if wanted && let Ok(element) = element.dyn_into::<web_sys::HtmlElement>() {
        // Failing changes nothing.
        let _ = element.blur();
    }
    false
}

/// One of the site's files, or `None` if it can't be loaded. A deployed page names the folder of its build in `data-files`.
pub(crate) async fn fetch(path: &str) -> Option<String> {
    let folder = window().document()?.document_element()?.get_attribute("data-files").unwrap_or_default();
    let response = JsFuture::from(window().fetch_with_str(&(folder + path))).await.ok()?;
    let response: Response = response.dyn_into().ok()?;
    let text = JsFuture::from(response.text().ok()?).await.ok()?;
    response.ok().then(|| JsValue::as_string(&text)).flatten()
}
