//! The lab's page. It draws what the lab knows, passes on what people do, and performs effects. It decides nothing.
//!
//! Read first: [`handle`] (how a component reads the lab and acts on it), [`shell`] (the one component with state) with
//! [`events`], and [`platform`] (the browser behind functions). Then what is seen: [`page`], [`stage`], [`panels`].
//! [`tools`] is what the deployed site loads later.

mod assignments;
mod browser;
mod charts;
mod compare;
pub(crate) mod fault_search;
mod guided;
mod history;
mod jobs;
mod map;
mod playback;
mod present;
mod results;
mod setup;
pub(crate) mod sharding;
mod share;
mod shell;
mod views;
mod widgets;

fn main() {
    browser::platform::show_panics();
    let root = gloo::utils::document().get_element_by_id("app").expect("lab.html has #app");
    // Until now this showed that the app was loading.
    root.set_inner_html("");
    yew::Renderer::<shell::Shell>::with_root(root).render();
}
