//! Plays a drawn scene, a diagram scene or a slider scene in the browser.
//!
//! [`netsplit_scenes`] decides what is shown, and these components draw it and pass on presses. The page around them is
//! written by the `site` crate, which also renders [`FirstPicture`], so that it is visible before the program has loaded.

mod app;
mod browser;
mod diagram;
mod slider;
mod stage;
mod steps;
mod strip;
mod texts;

#[cfg(test)]
mod tests;

use std::rc::Rc;

use netsplit_scenes::scene::pack::unpack_for_page;
use netsplit_scenes::theatre::picture::picture;
use netsplit_scenes::{Bundle, Player, Scene};
use yew::prelude::*;

pub use app::{Reaction, Staged};
pub use diagram::FirstDiagram;
pub use slider::FirstSlider;
pub use stage::{Stage, shapes};

/// Fetches the scene that the page names, and plays it.
pub fn start<P: Staged>(bundle: &'static Bundle) {
    yew::platform::spawn_local(async move {
        let Some(root) = browser::element(browser::ROOT) else { return };
        match scene(&root.get_attribute("data-scene").unwrap_or_default(), bundle).await {
            Ok(scene) => {
                _ = yew::Renderer::<app::App<P>>::with_root_and_props(root, app::Props { scene, bundle })
                    .render();
            }
            Err(problem) => browser::say(&problem),
        }
    });
}

async fn scene(file: &str, bundle: &Bundle) -> Result<Rc<Scene>, String> {
    let text = browser::fetch(file).await.ok_or(texts::NOT_LOADED)?;
    let scenes = unpack_for_page(&text, bundle.drawings).map_err(|_| texts::NOT_LOADED)?;
    Ok(Rc::new(scenes.into_iter().next().ok_or(texts::NOT_LOADED)?))
}

pub use app::Props;

/// A scene before anything moves, in both of its layouts. The style sheet shows one of them.
#[component]
pub fn FirstPicture(Props { scene, bundle }: &Props) -> Html {
    let player = Player::new(Rc::clone(scene), bundle);
    html! {
        <>
            <Stage class="wide" picture={picture(&player, false)} />
            <Stage class="tall" picture={picture(&player, true)} />
            <strip::Strip sentence={player.sentence()} people={strip::people(scene)} />
        </>
    }
}
