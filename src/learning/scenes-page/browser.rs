//! The browser's APIs, and the parts of the page that lie outside the app. `src/site/pages/scene.rs` writes those parts.

use js_sys::futures::JsFuture;
use netsplit_browser::Storage;
use netsplit_content::player::playthrough::LINK_PREFIX;
use netsplit_content::theatre::shape::ROUTE;
use netsplit_content::{Press, Scene};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, KeyboardEvent, PointerEvent, Response, Window};

pub(crate) const ROOT: &str = "#front";
pub(crate) const STEPS: &str = "#steps";
pub(crate) const CHECKLIST: &str = "#checklist";
/// The shop that can be dragged, with its handle.
pub(crate) const MOVER: &str = ".mover";
pub(crate) const END_CARD: &str = "#end-card";
/// The link to the scene that follows.
const ONWARD: &str = "[data-onward]:not([hidden])";
const LAB_LINK: &str = "#open-in-lab";
pub(crate) const BAD_LINK: &str = "#bad-link";
pub(crate) const OLD_LINK: &str = "#old-link";
const TAKEAWAY: &str = ".lesson-learned";
/// On a phone, the link to the next scene covers this much of the screen. `static/scripts/site/part.js` has it too.
const ONWARD_PX: f64 = 64.0;
/// Below this, the scene has scrolled out of view.
const SCROLLED_PX: f64 = 200.0;

fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

pub(crate) fn element(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok()?
}

/// Shows an error in place of the first picture's caption.
pub(crate) fn say(text: &str) {
    if let Some(place) = element(".say") {
        place.set_text_content(Some(text));
        // Fails only for invalid names.
        let _ = place.set_attribute("role", "alert");
    }
}

/// The reader's press on the first picture, before the program had loaded (`static/scripts/boot.js`).
pub(crate) fn early_press() -> Option<Press> {
    Press::from_word(&element(":root")?.get_attribute("data-early-press")?)
}

/// Whether the scene is in a frame of someone else's page.
pub(crate) fn is_embed() -> bool {
    element(":root[data-embed]").is_some()
}

/// Whether the scene is a slide of a presentation.
pub(crate) fn is_slide() -> bool {
    element(":root[data-wall]").is_some()
}

/// The address of a run in the lab, unless the page names an experiment because the run would lose its lesson there.
pub(crate) fn lab_address(link: &str) -> String {
    if let Some(address) =
        element("#open-in-lab[data-experiment]").and_then(|link| link.get_attribute("href"))
    {
        return address;
    }
    let root = element(":root").and_then(|page| page.get_attribute("data-root")).unwrap_or_default();
    format!("{root}lab/#/lab/{link}")
}

/// Shows or hides the end card. `static/scripts/site/progress.js` watches the attribute, and records the scene as done.
pub(crate) fn show_end_card(is_shown: bool, lab: Option<&str>) {
    // While “Go deeper” is open, the end card is that part's (`static/scripts/site/part.js`).
    if element(":root[data-part]").is_some() {
        return;
    }
    let opens = is_shown && element(":root[data-end]").is_none();
    // These fail only for invalid names, or in documents that can't have the focus.
    if let Some(page) = element(":root") {
        let _ = page.toggle_attribute_with_force("data-end", is_shown);
    }
    if let Some((link, lab)) = element(LAB_LINK).zip(lab) {
        let _ = link.set_attribute("href", lab);
    }
    if let Some(card) =
        element(END_CARD).and_then(|card| card.dyn_into::<HtmlElement>().ok()).filter(|_| opens)
    {
        let _ = card.focus();
        // The focus scrolls a long card into view, but its first lines are what matters.
        let takeaway = element(TAKEAWAY).map_or(0.0, |one| one.get_bounding_client_rect().bottom());
        let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or_default();
        let top = window().scroll_y().unwrap_or_default() + takeaway + ONWARD_PX - height;
        window().scroll_to_with_x_and_y(0.0, if is_tall() { top } else { 0.0 });
    }
}

/// `static/scripts/site/predictions.js` watches the attribute.
pub(crate) fn report_prediction(prediction: &str) {
    const NAME: &str = "data-prediction";
    if let Some(page) =
        element(":root").filter(|page| page.get_attribute(NAME).as_deref() != Some(prediction))
    {
        // Fails only for invalid names.
        let _ = page.set_attribute(NAME, prediction);
    }
}

/// Tells `static/scripts/site/sharing.js` what to append to the page's address.
pub(crate) fn report_fragment(fragment: &str) {
    if let Some(page) = element(":root") {
        // Fails only for invalid names.
        let _ = page.set_attribute("data-fragment", fragment);
    }
}

/// The address's fragment, if it has a scene's presses. It is removed, so that a reload keeps the reader's later presses.
pub(crate) fn take_link() -> Option<String> {
    let address = window().document()?.url().ok()?;
    let (page, fragment) = address.split_at_checked(address.find('#')?)?;
    if !fragment.starts_with(LINK_PREFIX) {
        return None;
    }
    if storage().is_some() {
        // If the browser refuses, a reload opens the link again.
        let _ = window().history().and_then(|all| all.replace_state_with_url(&JsValue::TRUE, "", Some(page)));
    }
    Some(fragment.to_owned())
}

/// Shows at most one of the two notices about a link: that it didn't open, or that it is from an earlier edition.
pub(crate) fn show_link_notice(shown: Option<&str>) {
    for notice in [BAD_LINK, OLD_LINK] {
        // Fails only for invalid names.
        let _ = element(notice).map(|note| note.toggle_attribute_with_force("hidden", shown != Some(notice)));
    }
}

pub(crate) fn open_next_scene() {
    if let Some(link) = element(ONWARD).and_then(|link| link.dyn_into::<HtmlElement>().ok()) {
        link.click();
    }
}

/// Marks this entry of the browser's history, so that [`is_revisit`] is true after a reload or the Back button.
pub(crate) fn mark_visit() {
    // Browsers refuse this when it happens too often. The scene then starts over.
    let _ = window().history().and_then(|all| all.replace_state(&JsValue::TRUE, ""));
}

pub(crate) fn is_revisit() -> bool {
    window().history().and_then(|all| all.state()).is_ok_and(|state| state == JsValue::TRUE)
}

/// A scene in a frame always starts at its beginning.
fn storage() -> Option<Storage> {
    (!is_embed() && !is_slide()).then_some(Storage::Session)
}

/// Another edition's presses would lead to another step, and could answer a question that the reader never saw.
fn presses_key(scene: &Scene) -> String {
    let key = format!("netsplit.scene.{}", scene.slug);
    if scene.edition == 1 { key } else { format!("{key}.{}", scene.edition) }
}

/// The reader's presses in a scene, as this tab remembers them.
pub(crate) fn saved_presses(scene: &Scene) -> String {
    storage().and_then(|storage| storage.get(&presses_key(scene))).unwrap_or_default()
}

pub(crate) fn save_presses(scene: &Scene, presses: &str) {
    if let Some(storage) = storage() {
        // Storage may be full. The scene then starts over.
        let _ = storage.set(&presses_key(scene), presses);
    }
}

/// Whether a key is meant for the browser, the search field, or another part of the page.
pub(crate) fn is_for_the_page(key: &KeyboardEvent) -> bool {
    // In a low window, the page has to scroll to show the slider.
    let slides = matches!(key.key().as_str(), "ArrowLeft" | "ArrowRight" | "Home" | "End")
        && element(".sl-track:focus").is_some();
    let is_turned_off =
        key.key().trim().len() == 1 && Storage::Local.get("netsplit.shortcuts").as_deref() == Some("off");
    is_turned_off
        || key.alt_key()
        || key.ctrl_key()
        || key.meta_key()
        || element("input:focus, :root[data-part]").is_some()
        || !slides && window().scroll_y().is_ok_and(|top| top > SCROLLED_PX)
}

fn matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Whether the stage is the tall one. The style sheet shows the first picture by the same rule.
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

/// The press of the last swipe target that a pointer crossed between two points of the screen.
pub(crate) fn swiped(from: (f64, f64), to: (f64, f64)) -> Option<Press> {
    let document = window().document()?;
    (0..=12).rev().find_map(|step| {
        let share = f64::from(step) / 12.0;
        let mix = |a: f64, b: f64| (a + (b - a) * share) as f32;
        let element = document.element_from_point(mix(from.0, to.0), mix(from.1, to.1))?;
        Press::from_word(&element.closest("[data-swipe]").ok()??.get_attribute("data-swipe")?)
    })
}

/// Whether the shop that can be dragged is at this point of the screen.
pub(crate) fn is_on_mover((x, y): (f64, f64)) -> bool {
    let element = window().document().and_then(|document| document.element_from_point(x as f32, y as f32));
    element.is_some_and(|element| matches!(element.closest(MOVER), Ok(Some(_))))
}

/// Keeps a drag of the shop going, and reports its end, even if the pointer leaves the stage.
pub(crate) fn capture_mover(event: &PointerEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if let Some(mover) = target.and_then(|target| target.closest(MOVER).ok()?) {
        // Fails only if the pointer is already gone.
        let _ = mover.set_pointer_capture(event.pointer_id());
    }
}

/// The share of a dragged shop's route that lies to the left of this point of the screen.
pub(crate) fn route_share((x, _): (f64, f64)) -> Option<f64> {
    let route = element(&[".stage .", ROUTE].concat())?.get_bounding_client_rect();
    Some((x - route.left()) / route.width())
}

/// Whether a key was pressed on an element that handles Enter and Space itself. The press may have removed it already.
pub(crate) fn is_on_control(key: &KeyboardEvent) -> bool {
    let target = key.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.matches("button, a, summary, [role=button]").unwrap_or_default())
}

/// One of the site's files, or `None` if it can't be loaded. A deployed page names the folder of its build in `data-files`.
pub(crate) async fn fetch(path: &str) -> Option<String> {
    let folder = window().document()?.document_element()?.get_attribute("data-files").unwrap_or_default();
    let response = JsFuture::from(window().fetch_with_str(&(folder + path))).await.ok()?;
    let response: Response = response.dyn_into().ok()?;
    let text = JsFuture::from(response.text().ok()?).await.ok()?;
    response.ok().then(|| JsValue::as_string(&text)).flatten()
}
