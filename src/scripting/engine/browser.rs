//! Calls the engine that the page or the worker has loaded (`static/scripts/engine/browser.js`).

use wasm_bindgen::prelude::*;

use crate::texts;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = netsplitEngine)]
    fn call(request: &str) -> Result<String, JsValue>;

    #[wasm_bindgen(js_name = String)]
    fn describe_thrown(error: &JsValue) -> String;
}

pub(super) fn exchange(request: &str) -> Result<String, String> {
    call(request).map_err(|error| {
        texts::engine_failed(texts::browser_error(describe_thrown(&error).trim_end_matches('.')))
    })
}
