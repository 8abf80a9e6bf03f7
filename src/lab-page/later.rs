//! How the first screen gets at the [`Tools`], which may not have arrived yet.

use std::cell::Cell;

use crate::prelude::*;
use crate::tab::View;
use crate::tools::Tools;

#[derive(Clone, Copy)]
enum State {
    Missing,
    /// Something on the screen waits for them.
    Wanted,
    Coming,
    Failed,
    Here(&'static Tools),
}

thread_local! {
    #[cfg(feature = "in-two")]
    static STATE: Cell<State> = const { Cell::new(State::Missing) };
    #[cfg(not(feature = "in-two"))]
    static STATE: Cell<State> = const { Cell::new(State::Here(&crate::tools::TOOLS)) };
}

#[cfg(feature = "in-two")]
#[wasm_split_helpers::wasm_split(tools, fallible)]
fn second_module() -> Result<&'static Tools, wasm_split_helpers::SplitLoaderError> {
    Ok(&crate::tools::TOOLS)
}

#[cfg(not(feature = "in-two"))]
async fn second_module() -> Result<&'static Tools, ()> {
    Ok(&crate::tools::TOOLS)
}

pub(crate) fn here() -> Option<&'static Tools> {
    if let State::Here(tools) = STATE.get() { Some(tools) } else { None }
}

/// Like [`here`], and they are fetched if they are missing.
pub(crate) fn wanted() -> Option<&'static Tools> {
    if matches!(STATE.get(), State::Missing) {
        STATE.set(State::Wanted);
    }
    here()
}

/// One of the tools, or a line in its place.
pub(crate) fn show(tool: fn(&Tools) -> View, live: &Live) -> Html {
    wanted().map_or_else(stand_in, |tools| tool(tools)(live))
}

pub(crate) fn stand_in() -> Html {
    let has_failed = matches!(STATE.get(), State::Failed);
    let (state, words) =
        if has_failed { ("failed", texts::TOOLS_NOT_LOADED) } else { ("coming", texts::LOADING) };
    html! { <p class="small stand-in" role="status" data-tools={state}>{ words }</p> }
}

/// Fetches them if something wants them. After a press, also if nothing does yet, or if the last try failed.
pub(crate) fn fetch(is_pressed: bool, ended: impl FnOnce() + 'static) {
    if !matches!((STATE.get(), is_pressed), (State::Wanted, _) | (State::Missing | State::Failed, true)) {
        return;
    }
    STATE.set(State::Coming);
    js_sys::futures::spawn_local(async {
        STATE.set(second_module().await.map_or(State::Failed, State::Here));
        ended();
    });
}
