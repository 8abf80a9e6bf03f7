//! The program of an exercise's page. `netsplit_workbench` decides what happens; these components only show it.
//!
//! The worker that runs the tests loads this program too, so that the page needs only one download.

mod app;
mod assignment;
mod browser;
mod code;
mod editor;
mod passed;
mod results;
mod run;
mod saving;
mod texts;
mod worker;

fn main() {
    if web_sys::window().is_none() {
        return worker::serve();
    }
    std::panic::set_hook(Box::new(|panic| browser::replace_app(&texts::crashed(panic))));
    if let Some(root) = browser::element(browser::ROOT) {
        yew::Renderer::<app::App>::with_root(root).render();
    }
}
