//! Copies the map's picture together with the run's link. A static host can't preview a link's fragment, so the picture
//! takes the place of a preview.

use std::rc::Rc;

use gloo::utils::window;
use js_sys::futures::{future_to_promise, spawn_local};
use js_sys::{Array, Function, Object, Promise, Reflect};
use netsplit_lab::state::page::saved_picture::Picture;
use netsplit_lab::teach::share::Copied;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, HtmlCanvasElement};

use super::picture::svg;
use crate::state::browser::platform::{blob, painted, png};
use crate::state::widgets::prelude::*;

pub(super) fn copy_picture(handle: &Handle) -> Callback<MouseEvent> {
    let reporter = handle.clone();
    handle.hand_out(move |lab, side| write(lab, side, reporter.clone()))
}

/// It must run during the click, because Safari refuses to copy at any later time.
fn write(lab: &mut Lab, side: Side, handle: Handle) {
    let Some(address) = lab.teach.share.card().map(|card| card.address.clone()) else { return };
    let picture = Rc::new(lab.shared_picture(side, svg));
    let clipboard = window().navigator().clipboard();
    let written = item(picture, &address).map(|item| clipboard.write(&Array::of1(&item)));
    // Without `ClipboardItem`, this is the only chance to copy the link.
    let link = written.is_none().then(|| clipboard.write_text(&address));
    spawn_local(async move {
        let has_both = match written {
            Some(written) => written.await.is_ok(),
            None => false,
        };
        let copied = if has_both {
            Copied::Both
        } else if link.unwrap_or_else(|| clipboard.write_text(&address)).await.is_ok() {
            Copied::OnlyLink
        } else {
            Copied::Nothing
        };
        handle.act(move |lab, side| {
            if copied != Copied::Both {
                let picture = lab.shared_picture(side, svg);
                lab.workspace.out.push(picture.save(".png"));
            }
            lab.teach.share.report_picture(&mut lab.workspace, copied);
        });
    });
}

/// A `ClipboardItem` with three formats, of which the receiving app picks one. Its contents are promises, because painting
/// takes longer than the click. `None` if the browser has no such class.
fn item(picture: Rc<Picture>, address: &str) -> Option<JsValue> {
    let class: Function = Reflect::get(&window(), &"ClipboardItem".into()).ok()?.dyn_into().ok()?;
    let canvas = promise({
        let picture = Rc::clone(&picture);
        async move { painted(&picture.svg, picture.size).await }
    });
    let painting = || {
        let canvas = canvas.clone();
        async move { canvas.await.ok().map(JsCast::unchecked_into::<HtmlCanvasElement>) }
    };
    let (for_png, for_html, link) = (painting(), painting(), address.to_owned());
    let html = async move {
        let source = for_html.await?.to_data_url().ok()?;
        blob(&picture.linked(&source, &link), "text/html")
    };
    let text: Option<Blob> = blob(address, "text/plain");
    let formats = Object::new();
    // In the order of preference.
    for (format, content) in [
        ("text/html", promise(html)),
        ("image/png", promise(async move { png(&for_png.await?).await })),
        ("text/plain", promise(async move { text })),
    ] {
        Reflect::set(&formats, &format.into(), &content).ok()?;
    }
    Reflect::construct(&class, &Array::of1(&formats)).ok()
}

fn promise<T: Into<JsValue>>(value: impl Future<Output = Option<T>> + 'static) -> Promise {
    future_to_promise(async move { value.await.map(Into::into).ok_or(JsValue::NULL) })
}
