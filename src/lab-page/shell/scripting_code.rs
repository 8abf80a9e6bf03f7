//! Everything that runs or shows a script on the page.
//!
//! The deployed site has this in the scripting [module](super::modules), so the first screen's code must not name any of it.

use gloo::utils::{document, window};
use js_sys::{Function, Promise, Reflect};
use netsplit_browser::download;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};

use crate::inspect::script::{error, source};
use crate::state::browser::platform::file_address;
use crate::state::widgets::lazy::{SCRIPTING, ScriptingCode};
use crate::state::widgets::panel::view;

pub(crate) static CODE: ScriptingCode =
    ScriptingCode { error_cards: error::cards, source: view::<source::ScriptSource> };

const ENGINE: &str = "netsplitEngine";

/// Downloads the JavaScript engine, and then lets scripts run. The promise is rejected if a file is missing.
pub(super) fn load() -> Promise {
    js_sys::futures::future_to_promise(async {
        if !Reflect::has(&window(), &ENGINE.into())? {
            add_script("static/engine.js")?.await?;
        }
        let engine = Reflect::get(&window(), &ENGINE.into())?;
        let load: Function = Reflect::get(&engine, &"load".into())?.dyn_into()?;
        let fetch = Closure::<dyn Fn(String) -> Promise>::new(|path: String| download(&file_address(&path)));
        load.call1(&engine, fetch.as_ref())?.unchecked_into::<Promise>().await?;
        SCRIPTING.provide(&CODE);
        netsplit_scripting::provide();
        Ok(JsValue::NULL)
    })
}

fn add_script(path: &str) -> Result<Promise, JsValue> {
    let script = document().create_element("script")?;
    // The single file intercepts the attribute, but not the property.
    script.set_attribute("src", &file_address(path))?;
    let loaded = Promise::new(&mut |loaded, failed| {
        for (event, callback) in [("load", loaded), ("error", failed)] {
            // Adding a listener can't fail.
            let _ = script.add_event_listener_with_callback(event, &callback);
        }
    });
    gloo::utils::body().append_child(&script)?;
    Ok(loaded)
}
