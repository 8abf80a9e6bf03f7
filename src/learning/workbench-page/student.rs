//! A student, and the work that the browser keeps under their name (`static/scripts/students/work.js`).

use wasm_bindgen::prelude::*;
use yew::AttrValue;

// If that script hasn't loaded, the page works as it does with storage turned off.
#[wasm_bindgen(js_namespace = studentWork)]
extern "C" {
    #[wasm_bindgen(catch)]
    fn get(name: &str, kind: &str, exercise: &str) -> Result<Option<String>, JsValue>;
    #[wasm_bindgen(catch)]
    fn set(name: &str, kind: &str, exercise: &str, text: Option<&str>) -> Result<bool, JsValue>;
    #[wasm_bindgen(catch)]
    fn spelling(name: &str) -> Result<Option<String>, JsValue>;
    #[wasm_bindgen(catch, js_name = hasNamedWork)]
    fn any_student_has(exercise: &str) -> Result<bool, JsValue>;
    #[wasm_bindgen(catch)]
    fn rename(from: &str, to: &str) -> Result<bool, JsValue>;
}

#[derive(Clone, Copy)]
pub(crate) enum Kind {
    Draft,
    Explanation,
}

impl Kind {
    fn field(self) -> &'static str {
        match self {
            Self::Draft => "drafts",
            Self::Explanation => "explanations",
        }
    }
}

pub(crate) enum RenameError {
    Taken,
    NotSaved,
}

/// By default a reader who hasn't given a name.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Student(AttrValue);

impl Student {
    /// A student who has work keeps their spelling, whatever the case and spacing of `name`.
    pub(crate) fn new(name: &str) -> Self {
        Self(spelling(name).ok().flatten().unwrap_or_else(|| name.trim().to_owned()).into())
    }

    pub(crate) fn name(&self) -> &str {
        &self.0
    }

    pub(crate) fn has_name(&self) -> bool {
        !self.0.is_empty()
    }

    pub(crate) fn get(&self, kind: Kind, exercise: &str) -> Option<String> {
        get(self.name(), kind.field(), exercise).ok()?
    }

    /// Without a text, it deletes.
    #[must_use = "storage may be turned off or full"]
    pub(crate) fn set(&self, kind: Kind, exercise: &str, text: Option<&str>) -> bool {
        set(self.name(), kind.field(), exercise, text).unwrap_or(false)
    }

    /// The text that was saved without a name, unless the student has their own.
    pub(crate) fn unnamed(&self, kind: Kind, exercise: &str) -> Option<String> {
        Self::default().get(kind, exercise).filter(|_| self.get(kind, exercise).is_none())
    }

    /// Moves all of the student's work to another name.
    pub(crate) fn renamed(&self, name: &str) -> Result<Self, RenameError> {
        let name = name.trim();
        if spelling(name).ok().flatten().is_some_and(|known| known != self.name()) {
            return Err(RenameError::Taken);
        }
        rename(self.name(), name).unwrap_or(false).then(|| Self::new(name)).ok_or(RenameError::NotSaved)
    }
}

pub(crate) fn has_named_work(exercise: &str) -> bool {
    any_student_has(exercise).unwrap_or(false)
}
