//! Keeps the work of students who share a browser apart.
//!
//! The first student's name, drafts and explanations have the plain keys. Each further student's keys end with a number, such
//! as `.2`. A tab remembers that suffix, and an assignment in a new tab first asks for the name.

use gloo::events::{EventListener, EventListenerOptions};
use netsplit_browser::{Storage, warn_unless_saved};
use netsplit_gradebook::assignment::exercises::FRAGMENT;
use netsplit_gradebook::assignment::token::is_same_name;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};

use crate::{browser, texts};

pub(crate) const NAME_KEY: &str = "netsplit.student";
const SUFFIX_KEY: &str = "netsplit.student-suffix";

/// The key under which this tab's student stores a value.
pub(crate) fn key(plain: &str) -> String {
    plain.to_owned() + &Storage::Session.get(SUFFIX_KEY).unwrap_or_default()
}

fn suffix(index: usize) -> String {
    if index == 0 { String::new() } else { format!(".{}", index + 1) }
}

/// Calls `start` once it is known whose work to open.
pub(crate) fn identify(root: Element, start: fn(Element)) {
    if browser::fragment_part(FRAGMENT).is_none() || Storage::Session.get(SUFFIX_KEY).is_some() {
        return start(root);
    }
    if names().iter().all(|name| is_same_name(name, "")) {
        // If this is refused, a reload only asks for the name.
        _ = Storage::Session.set(SUFFIX_KEY, "");
        return start(root);
    }
    let (says, label, button) = (texts::ENTER_NAME, texts::NAME, texts::CONTINUE);
    root.set_inner_html(&format!(
        r#"<form class="notices assignment token-form sign-in"><p>{says}</p><p class="token"><label>{label}<input required pattern=".*\S.*" autocomplete="off" data-control="returning-student"></label><button class="action compact">{button}</button></p></form>"#
    ));
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&root.clone(), "submit", options, move |event| {
        let Some(field) = browser::element(".sign-in input") else { return };
        event.prevent_default();
        let is_saved = choose(&field.unchecked_into::<HtmlInputElement>().value());
        warn_unless_saved(is_saved);
        if is_saved {
            start(root.clone());
        }
    })
    .forget();
}

fn names() -> Vec<String> {
    (0..).map_while(|index| Storage::Local.get(&(NAME_KEY.to_owned() + &suffix(index)))).collect()
}

/// Makes this student the tab's. Returns false if the browser refuses to store that.
fn choose(name: &str) -> bool {
    let names = names();
    let known = names.iter().position(|known| is_same_name(known, name));
    // Work without a name is anyone's.
    let free = names.iter().position(|known| is_same_name(known, "")).unwrap_or(names.len());
    let suffix = suffix(known.unwrap_or(free));
    if known.is_none() {
        warn_unless_saved(Storage::Local.set(&(NAME_KEY.to_owned() + &suffix), name));
    }
    Storage::Session.set(SUFFIX_KEY, &suffix)
}
