//! Thin wrappers around browser APIs: storage, clipboard, media queries, addresses, focus and panics.

use std::cell::RefCell;

use gloo::utils::{document, window};
use js_sys::futures::spawn_local;
use js_sys::{Function, Promise, Reflect};
use netsplit_browser::Storage;
pub(crate) use netsplit_browser::element::type_scale;
use netsplit_browser::files::save_blob;
pub(crate) use netsplit_browser::files::{blob, save};
use netsplit_lab::state::geometry::Size;
use netsplit_lab::state::page::announcer::Verbosity;
use netsplit_lab::state::page::lab_base;
use netsplit_lab::state::page::panels::PanelHeight;
use netsplit_lab::state::run::selection::Target;
use netsplit_lab::state::workspace::saved_runs::{self, StoredRuns};
use netsplit_lab::teach::guided::player::ADD_PLAYED;
use netsplit_lab::{Preferences, Route, Theme, teach::present};
use netsplit_scenario::model::limits;
use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, MessageId, NodeId, SiteId};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, CanvasRenderingContext2d, Element, Event, HtmlCanvasElement, HtmlElement, HtmlInputElement,
    ScrollLogicalPosition, Url,
};
use yew::Callback;

use super::texts;

thread_local! {
    static ADDRESS: RefCell<AddressState> = RefCell::default();
}

/// The state that keeps the browser's address in sync with the open run.
#[derive(Default)]
struct AddressState {
    /// The run's address, as last passed to [`remember_run`].
    run: String,
    number: u64,
    /// The number of the run that is open now.
    open: u64,
    /// The fragment that was last opened or written. If the browser has since navigated to another one, that history entry must
    /// not be overwritten with this run.
    hash: Option<String>,
    /// Whether `run` belongs to the run that is open.
    is_current: bool,
    /// The number and fragment of the lab's latest run. Scenes and embeds don't count.
    last: Option<String>,
}

pub(crate) fn value(event: &Event) -> String {
    // A `<select>` isn't an `<input>`, but its value is read the same way.
    event.target().map_or_else(String::new, |on| on.unchecked_into::<HtmlInputElement>().value())
}

pub(crate) fn clock_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// The lab's address in links. The single file names another one than its own path on the disk (`static/scripts/single.js`).
pub(crate) fn base() -> String {
    match gloo::utils::document_element().get_attribute("data-link-root") {
        Some(root) => root + "lab/",
        None => lab_base(&window().location().href().unwrap_or_default()),
    }
}

/// The address's fragment, or else the route that this page opens with.
pub(crate) fn hash() -> String {
    let own = window().location().hash().ok().filter(|hash| !hash.is_empty());
    own.or_else(|| document().get_element_by_id("app")?.get_attribute("data-route")).unwrap_or_default()
}

fn matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Runs and students' answers are kept for this tab only, preferences for all tabs.
fn storage(key: &str) -> Storage {
    if matches!(
        key,
        saved_runs::STORED
            | saved_runs::LAST
            | present::STORED_SCREEN
            | netsplit_lab::teach::assignments::grading::ANSWERS
            | netsplit_lab::teach::assignments::grading::OPTIONS
            | netsplit_lab::teach::assignments::solving::DRAFT
    ) {
        Storage::Session
    } else {
        Storage::Local
    }
}

pub(crate) fn stored(key: &str) -> Option<String> {
    storage(key).get(key)
}

/// Returns false if the storage is full or blocked.
pub(crate) fn store(key: &str, value: &str) -> bool {
    if key == saved_runs::OPEN {
        ADDRESS.with_borrow_mut(|shown| shown.open = value.parse().unwrap_or_default());
        return true;
    }
    if key == ADD_PLAYED { netsplit_browser::add_played(value) } else { storage(key).set(key, value) }
}

pub(crate) fn preferences() -> Preferences {
    Preferences {
        theme: stored("netsplit.theme").map_or(Theme::Auto, |name| Theme::find(&name)),
        panel_height: stored(PanelHeight::STORED)
            .and_then(|percent| percent.parse().ok())
            .map(PanelHeight::new)
            .unwrap_or_default(),
        all_controls: stored("netsplit.tools").is_some_and(|stored| stored == "all"),
        no_shortcuts: stored("netsplit.shortcuts").is_some_and(|stored| stored == "off"),
        verbosity: stored("netsplit.telling").map_or_else(Verbosity::default, |name| Verbosity::find(&name)),
        reduced_motion: matches("(prefers-reduced-motion: reduce)"),
        cores: cores(),
        // `static/scripts/site/part.js` gives the frame this name.
        is_part: window().name().is_ok_and(|name| name == "netsplit-part"),
        stored_runs: StoredRuns {
            runs: stored(saved_runs::STORED).unwrap_or_default(),
            number: run_number(),
            unused: js_sys::Date::now() as u64,
        },
    }
}

pub(crate) fn apply(theme: Theme) {
    // Without the attribute the page follows the system.
    set_root_attribute("data-theme", (theme != Theme::Auto).then(|| theme.name()));
}

/// Large type and high contrast for a projector.
pub(crate) fn project(on: bool) {
    set_root_attribute("data-present", on.then_some(""));
}

/// Sets or removes an attribute of the root element. Errors are ignored, because only an invalid name causes one.
pub(crate) fn set_root_attribute(name: &str, value: Option<&str>) {
    let Some(root) = document().document_element() else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// Page pixels per map pixel. The map is drawn larger on a projector, and smaller in a small embedded frame.
pub(crate) fn map_scale(map: &Element) -> f64 {
    let (width, height) = (f64::from(map.client_width()), f64::from(map.client_height()));
    if matches!(map.closest(".in-embed"), Ok(Some(_))) {
        // Tiles drop detail on a low map, so they can keep their text larger.
        let least_height = if matches!(map.closest(".with-shards"), Ok(Some(_))) { 185.0 } else { 300.0 };
        (width / 420.0).min(height / least_height).clamp(0.45, 1.0)
    } else if matches!(map.closest(".present-bar.detailed ~ main"), Ok(Some(_))) {
        // This is the lab's scale (shell.css). With a larger one, the map would leave out details that the slide's author saw.
        let scale = |root: Element| {
            (f64::from(root.client_width()) / 1280.0).min(f64::from(root.client_height()) / 720.0)
        };
        document().document_element().map_or(1.0, scale).max(1.0)
    } else if matches!(map.closest("[data-present]"), Ok(Some(_))) {
        // Scale by the screen's width, not the map's: the back row is just as far away when two runs share the screen.
        document().document_element().map_or(1.0, |root| f64::from(root.client_width()) / 960.0).max(1.0)
    } else if matches!(map.closest(".guided"), Ok(Some(_))) {
        // A small map shows less detail instead of smaller text.
        type_scale().max((width / 900.0).min(height / 600.0).min(2.5))
    } else if matches!(map.closest(".calm"), Ok(Some(_))) {
        // The scale grows with the root font size, and shrinks until three cards fit, as long as their text stays legible.
        let wanted = type_scale().max((width / 900.0).min(height / 600.0).min(2.5));
        wanted.min(width / 500.0).min(height / 420.0).max(0.7 * type_scale())
    } else {
        type_scale()
    }
}

pub(crate) fn map_size(map: &Element) -> Size {
    let scale = map_scale(map);
    Size { width: f64::from(map.client_width()) / scale, height: f64::from(map.client_height()) / scale }
}

/// Enters or leaves full screen. Safari before 16.4 has only the names that start with `webkit`.
pub(crate) fn full_screen() {
    let member = |object: &JsValue, names: [&str; 2]| {
        names.into_iter().find_map(|name| Reflect::get(object, &name.into()).ok().filter(JsValue::is_truthy))
    };
    let document = document();
    let Some(root) = document.document_element() else { return };
    let is_full = member(&document, ["fullscreenElement", "webkitFullscreenElement"]).is_some();
    let (object, names): (&JsValue, _) = if is_full {
        (&document, ["exitFullscreen", "webkitExitFullscreen"])
    } else {
        (&root, ["requestFullscreen", "webkitRequestFullscreen"])
    };
    if let Some(method) = member(object, names) {
        // If the browser refuses, nothing changes.
        let _ = method.unchecked_into::<Function>().call0(object);
    }
}

/// Changes the address without navigating, because the page already shows that content.
pub(crate) fn push_address(hash: &str) {
    keep_run();
    let open = ADDRESS.with_borrow(|shown| shown.open);
    if let Ok(history) = window().history() {
        // An embedding page may forbid it; then the old address stays.
        let _ = history.push_state_with_url(&(open as f64).into(), "", Some(hash));
    }
    arrived(&self::hash());
}

/// Like [`push_address`], but the Back button skips the address that is replaced.
pub(crate) fn replace_address(hash: &str) {
    let open = ADDRESS.with_borrow(|shown| shown.open);
    if let Ok(history) = window().history() {
        let _ = history.replace_state_with_url(&(open as f64).into(), "", Some(hash));
    }
    arrived(&self::hash());
}

/// `static/scripts/site/forward.js` finds the page, also in an embed and in the single file.
pub(crate) fn open_scene_page(id: &str) {
    replace_address(&format!("#/scene/{id}"));
    // Fails only for an invalid event.
    let _ = web_sys::Event::new("netsplit-forward").and_then(|event| window().dispatch_event(&event));
}

/// Leaves the lab for another page of the site. It goes through a link, because the single file translates their addresses.
pub(crate) fn open_page(path: &str) {
    keep_run();
    if let Ok(link) = document().create_element("a")
        && link.set_attribute("href", &netsplit_lab::state::page::site_address(path)).is_ok()
    {
        link.unchecked_into::<web_sys::HtmlElement>().click();
    }
}

/// The number of the run that was open at this address before.
pub(crate) fn run_number() -> Option<u64> {
    let state = window().history().ok()?.state().ok()?.as_f64()?;
    (0.0..=limits::WHOLE as f64).contains(&state).then_some(state as u64)
}

pub(crate) fn arrived(hash: &str) {
    ADDRESS.with_borrow_mut(|shown| (shown.hash, shown.is_current) = (Some(hash.to_owned()), false));
}

pub(crate) fn copy(text: &str, done: Callback<bool>) {
    // If the browser has no clipboard API, `static/scripts/boot.js` has installed a polyfill.
    let taken = window().navigator().clipboard().write_text(text);
    spawn_local(async move { done.emit(taken.await.is_ok()) });
}

pub(crate) fn element_id(target: Target) -> String {
    match target {
        Target::Endpoint(endpoint) => format!("site-{}", endpoint_id(endpoint)),
        Target::Site(site) => format!("plate-{}", site.0),
        Target::Link(a, b) => format!("link-{}-{}", endpoint_id(a), endpoint_id(b)),
        Target::Message(message) => format!("message-{}", message.0),
    }
}

fn endpoint_id(endpoint: Endpoint) -> String {
    match endpoint.kind() {
        EndpointKind::Node(node) => format!("n{}", node.0),
        EndpointKind::Client(client) => format!("c{}", client.0),
    }
}

/// The prefix of every id on the second map of a comparison.
pub(crate) const OF_B: &str = "b-";

pub(crate) fn target_of(id: &str) -> Option<Target> {
    let endpoint = |text: &str| -> Option<Endpoint> {
        let (letter, number) = text.split_at_checked(1)?;
        let number = number.parse().ok()?;
        match letter {
            "n" => Some(NodeId(number).into()),
            "c" => Some(ClientId(number).into()),
            _ => None,
        }
    };
    let id = id.strip_prefix(OF_B).unwrap_or(id);
    if let Some(rest) = id.strip_prefix("site-") {
        return endpoint(rest).map(Target::Endpoint);
    }
    if let Some(number) = id.strip_prefix("plate-") {
        return number.parse().ok().map(|number| Target::Site(SiteId(number)));
    }
    if let Some(number) = id.strip_prefix("message-") {
        return number.parse().ok().map(|number| Target::Message(MessageId(number)));
    }
    let (a, b) = id.strip_prefix("link-")?.split_once('-')?;
    Some(Target::Link(endpoint(a)?, endpoint(b)?))
}

pub(crate) fn has_element(id: &str) -> bool {
    document().get_element_by_id(id).is_some()
}

pub(crate) fn show(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        // Scrolls as little as possible: a page that fills the window must not move at all.
        let options = web_sys::ScrollIntoViewOptions::new();
        let is_above = element.get_bounding_client_rect().top() < 0.0;
        options.set_block(if is_above {
            ScrollLogicalPosition::Start
        } else {
            ScrollLogicalPosition::Nearest
        });
        element.set_scroll_top(0);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
    focus(id);
}

/// Focuses the map instead if the element is gone, for example a message that has been delivered.
pub(crate) fn focus(id: &str) {
    let element = document().get_element_by_id(id).or_else(|| document().get_element_by_id("stage"));
    let Some(element) = element else { return };
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<web_sys::SvgElement>() {
        let _ = element.focus();
    }
}

/// Stores which run the lab had open, for [`resume_run`]. Call it when the page is left.
pub(crate) fn store_last_run() {
    if let Some(last) = ADDRESS.with_borrow(|shown| shown.last.clone()) {
        store(saved_runs::LAST, &last);
    }
}

/// Gives the page the address and number of this tab's last run, which then opens as after a reload. Returns false if there
/// is none.
pub(crate) fn resume_run() -> bool {
    let resume = |last: String| {
        let (number, hash) = last.split_at(last.find('#')?);
        let number = number.parse::<u64>().ok()? as f64;
        window().history().ok()?.replace_state_with_url(&number.into(), "", Some(hash)).ok()
    };
    stored(saved_runs::LAST).and_then(resume).is_some()
}

pub(crate) fn remember_run(address: String, is_resumable: bool) {
    ADDRESS.with_borrow_mut(|shown| {
        if let Some((_, fragment)) = address.split_once('#').filter(|_| is_resumable) {
            shown.last = Some(format!("{}#{fragment}", shown.open));
        }
        (shown.run, shown.number, shown.is_current) = (address, shown.open, true);
        shown.hash.get_or_insert_with(hash);
    });
}

/// Writes the open run to the page's address, so that it survives a reload or back navigation. The run's number goes into the
/// history state, because the page stores more about the run than the address holds.
pub(crate) fn keep_run() {
    ADDRESS.with_borrow_mut(|shown| {
        let (here, href) = (hash(), window().location().href().unwrap_or_default());
        let address = match Route::parse(&here) {
            Route::Lab
            | Route::Run(_)
            | Route::Compare(..)
            | Route::Assignment(..)
            | Route::Example(_)
            | Route::Experiment(_)
            | Route::Homework(_)
            | Route::Open(_) => shown.run.find('#').map(|start| lab_base(&href) + &shown.run[start..]),
            Route::Chapter { .. } | Route::Present(..) => None,
            _ => return,
        };
        let is_there = address.as_ref().is_none_or(|address| *address == href);
        let is_kept = is_there && run_number() == Some(shown.number);
        if is_kept || !shown.is_current || shown.hash != Some(here) {
            return;
        }
        if let Ok(history) = window().history() {
            // An embedding page may forbid this, in which case the run restarts.
            let _ = history.replace_state_with_url(&(shown.number as f64).into(), "", address.as_deref());
        }
        shown.hash = Some(hash());
    });
}

/// A panic shows a card with the link that reproduces it.
pub(crate) fn show_panics() {
    yew::set_custom_panic_hook(Box::new(|info| {
        let address =
            ADDRESS.with(|shown| shown.try_borrow().map(|shown| shown.run.clone()).unwrap_or_default());
        netsplit_browser::show_crash(&info.to_string(), &address);
    }));
}

/// Saves the SVG as a bitmap.
pub(crate) fn save_pixels(name: String, svg: String, size: Size, refused: Callback<String>) {
    spawn_local(async move {
        match async { png(&painted(&svg, size).await?).await }.await {
            Some(pixels) => save_blob(&name, &pixels),
            None => refused.emit(texts::NO_PNG.to_owned()),
        }
    });
}

/// Paints the SVG at twice its resolution on the page.
pub(crate) async fn painted(svg: &str, size: Size) -> Option<HtmlCanvasElement> {
    let (width, height) = (size.width * 2.0, size.height * 2.0);
    let address = Url::create_object_url_with_blob(&blob(svg, "image/svg+xml")?).ok()?;
    let image = web_sys::HtmlImageElement::new().ok()?;
    let loaded = Promise::new(&mut |loaded, failed| {
        image.set_onload(Some(&loaded));
        image.set_onerror(Some(&failed));
    });
    image.set_src(&address);
    let loaded = loaded.await;
    let _ = Url::revoke_object_url(&address);
    loaded.ok()?;
    let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
    Some(canvas)
}

pub(crate) async fn png(canvas: &HtmlCanvasElement) -> Option<Blob> {
    let pixels = Promise::new(&mut |given, failed| {
        if canvas.to_blob(&given).is_err() {
            let _ = failed.call0(&JsValue::NULL);
        }
    });
    pixels.await.ok()?.dyn_into().ok()
}

/// Defaults to two if the browser doesn't report a number.
fn cores() -> u8 {
    let cores = window().navigator().hardware_concurrency();
    if cores >= 1.0 { cores.min(64.0) as u8 } else { 2 }
}

/// The address of one of the site's files. A deployed page names the folder of its build in `data-files`.
pub(crate) fn file_address(path: &str) -> String {
    // The native tests draw components without a document.
    let folder = if cfg!(test) { None } else { gloo::utils::document_element().get_attribute("data-files") };
    folder.unwrap_or_default() + path
}

/// Calls `done` with the file's text, or `None` if it can't be loaded.
pub(crate) fn fetch(path: &str, done: Callback<Option<String>>) {
    let answer = netsplit_browser::download(&file_address(path));
    spawn_local(async move {
        // Some hosts respond to a missing file with a page of their own; the digest check detects that.
        let answer = answer.await.ok().and_then(|answer| answer.dyn_into::<web_sys::Response>().ok());
        match answer.filter(web_sys::Response::ok).and_then(|answer| answer.text().ok()) {
            Some(text) => done.emit(text.await.ok().and_then(|text| text.as_string())),
            None => done.emit(None),
        }
    });
}
