//! The lab's page. It draws the lab's state, passes the user's actions to the lab, and performs the resulting effects.
//!
//! Start with [`state::widgets::handle`], through which a component reads the lab and acts on it, and with [`shell`], which owns
//! the lab and runs the frame loop. Each folder draws the folder of the same name in `netsplit-lab`. The deployed site loads
//! most protocols and tools on demand: see [`shell::modules`].

mod check;
mod compare;
mod design;
mod explain;
mod inspect;
mod map;
mod results;
mod shell;
mod state;
mod teach;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    shell::stills::main()
}

#[cfg(target_arch = "wasm32")]
fn main() {
    start_in_browser();
}

#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, reason = "a native build only draws still pictures")
)]
fn start_in_browser() {
    if web_sys::window().is_none() {
        return js_sys::futures::spawn_local(shell::modules::start_worker());
    }
    state::browser::platform::show_panics();
    js_sys::futures::spawn_local(async {
        let arrival = shell::arrival::Arrival::prepare().await;
        let root = gloo::utils::document().get_element_by_id("app").expect("the lab’s page has #app");
        // Remove the loading message.
        root.set_inner_html("");
        yew::Renderer::<shell::root::Root>::with_root_and_props(root, arrival).render();
    });
}
