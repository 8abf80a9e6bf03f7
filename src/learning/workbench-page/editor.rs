//! The code editor, which `static/scripts/editor/` builds from CodeMirror.

use netsplit_workbench::api;
use netsplit_workbench::replay::{Mark, Tone};
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::Callback;

use crate::texts;

#[wasm_bindgen]
extern "C" {
    type View;
    #[wasm_bindgen(catch, js_namespace = netsplitEditor)]
    fn create(
        host: &Element,
        text: &str,
        label: &str,
        api: &str,
        on_edit: &JsValue,
        on_line: &JsValue,
    ) -> Result<View, JsValue>;
    #[wasm_bindgen(method, js_name = setText)]
    fn set_text(view: &View, text: &str);
    #[wasm_bindgen(method, js_name = setMarks)]
    fn set_marks(view: &View, marks: &str);
    #[wasm_bindgen(method)]
    fn reveal(view: &View, line: u32);
}

pub(crate) struct Editor {
    view: View,
}

impl Editor {
    /// `None` if its script hasn't loaded. `on_line` gets the line to which the reader has moved the cursor.
    pub(crate) fn new(
        host: &Element,
        text: &str,
        on_edit: Callback<String>,
        on_line: Callback<u32>,
    ) -> Option<Self> {
        let api = serde_json::to_string(&api::read().interfaces).ok()?;
        let on_edit = Closure::<dyn Fn(String)>::new(move |text| on_edit.emit(text)).into_js_value();
        let on_line = Closure::<dyn Fn(u32)>::new(move |line| on_line.emit(line)).into_js_value();
        Some(Self { view: create(host, text, texts::YOUR_CODE, &api, &on_edit, &on_line).ok()? })
    }

    /// It isn't reported as an edit.
    pub(crate) fn set_text(&self, text: &str) {
        self.view.set_text(text);
    }

    pub(crate) fn set_marks(&self, marks: &[Mark], reveals: bool) {
        self.view.set_marks(&serde_json::to_string(marks).unwrap_or_default());
        let is_bad = |mark: &&Mark| mark.tone == Tone::Bad;
        let first = marks.iter().find(|mark| mark.is_selected).or_else(|| marks.iter().find(is_bad));
        if let Some(mark) = first.filter(|_| reveals) {
            self.view.reveal(mark.line);
        }
    }
}
