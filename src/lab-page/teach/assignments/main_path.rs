//! The link from a level to the next activity on a chapter's main path.

use netsplit_browser::Storage;
use netsplit_gradebook::level::Level;
use netsplit_lab::state::page::site_address;

/// The next activity's address and name. The level's page stores them as the reader passes through it (`static/scripts/site/resume.js`).
pub(super) fn after(level: &Level) -> Option<(String, String)> {
    let key = format!("netsplit.after.{}", level.code());
    // Native tests render this view without a browser.
    let stored = cfg!(target_arch = "wasm32").then(|| Storage::Session.get(&key))??;
    stored.split_once(' ').map(|(path, name)| (site_address(path), name.to_owned()))
}
