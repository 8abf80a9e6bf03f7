//! The browser's storage, downloads, measurements and error card. Storage may be turned off or full, so every write reports whether it worked.

pub mod element;
pub mod files;

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Fetches a file that the user waits for. The page shows the progress, and stops prefetching meanwhile (`static/scripts/downloads.js`).
    #[wasm_bindgen(js_namespace = netsplitDownloads, js_name = fetch)]
    pub fn download(address: &str) -> js_sys::Promise;

    /// Shows the error card (`static/scripts/site/crash.js`). An empty `link` means the page's own address.
    #[wasm_bindgen(js_name = netsplitCrash)]
    pub fn show_crash(message: &str, link: &str);
}

/// A panic hook. In a program with components, install it through Yew, which otherwise replaces it with its own.
pub fn show_panic(panic: &std::panic::PanicHookInfo<'_>) {
    show_crash(&panic.to_string(), "");
}

#[derive(Clone, Copy)]
pub enum Storage {
    /// Shared by all tabs, and kept after they close.
    Local,
    /// For this tab only.
    Session,
}

impl Storage {
    /// `None` if nothing is stored, or storage is turned off.
    pub fn get(self, key: &str) -> Option<String> {
        self.open()?.get_item(key).ok()?
    }

    #[must_use = "storage may be turned off or full"]
    pub fn set(self, key: &str, value: &str) -> bool {
        self.open().is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    #[must_use = "storage may be turned off"]
    pub fn remove(self, key: &str) -> bool {
        self.open().is_some_and(|storage| storage.remove_item(key).is_ok())
    }

    fn open(self) -> Option<web_sys::Storage> {
        let window = web_sys::window()?;
        match self {
            Self::Local => window.local_storage().ok()?,
            Self::Session => window.session_storage().ok()?,
        }
    }
}

/// Adds a scene, `level.ID` or `exercise.ID` to the reader's progress.
#[must_use = "storage may be turned off or full"]
pub fn add_played(id: &str) -> bool {
    const PLAYED: &str = "netsplit.played";
    let played = Storage::Local.get(PLAYED).unwrap_or_default();
    played.split(' ').any(|done| done == id)
        || Storage::Local.set(PLAYED, format!("{played} {id}").trim_start())
}

/// Takes the result of a write. If it failed, `static/scripts/site/unsaved.js` warns the reader.
pub fn warn_unless_saved(is_saved: bool) {
    if !is_saved
        && let (Some(window), Ok(event)) = (web_sys::window(), web_sys::Event::new("netsplit-unsaved"))
    {
        let _ = window.dispatch_event(&event);
    }
}
