//! An exercise's page. `netsplit_workbench` decides what happens; these components only show it.

mod app;
mod assignment;
mod browser;
mod code;
mod console;
mod editor;
mod passed;
mod results;
mod run;
mod saving;
mod texts;
mod worker;

pub use worker::serve;

/// Does nothing on any other page.
pub fn start() {
    if let Some(root) = browser::element(browser::ROOT) {
        std::panic::set_hook(Box::new(|panic| browser::replace_app(&texts::crashed(panic))));
        yew::Renderer::<app::App>::with_root(root).render();
    }
}
