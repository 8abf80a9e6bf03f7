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
mod sign_in;
mod student;
mod texts;
mod worker;

pub use worker::serve;

/// Does nothing on any other page.
pub fn start() {
    if let Some(root) = browser::element(browser::ROOT) {
        yew::set_custom_panic_hook(Box::new(netsplit_browser::show_panic));
        yew::Renderer::<sign_in::Page>::with_root(root).render();
    }
}
