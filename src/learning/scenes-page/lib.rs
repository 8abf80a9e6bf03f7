//! Plays a drawn scene, a diagram scene or a slider scene in the browser.
//!
//! [`netsplit_content`] decides what is shown, and these components draw it and pass on presses. The page around them is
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

use netsplit_content::diagram::DiagramPlayer;
use netsplit_content::player::bundle::{COURSE, all_drawings};
use netsplit_content::scene::pack::unpack_for_page;
use netsplit_content::slider::SliderPlayer;
use netsplit_content::theatre::drawing::Drawing;
use netsplit_content::theatre::picture::picture;
use netsplit_content::{Bundle, Player, Scene, scene};
use web_sys::Element;
use yew::prelude::*;

pub use app::{Reaction, Staged};
pub use diagram::FirstDiagram;
pub use slider::FirstSlider;
pub use stage::{Stage, shapes};

/// Plays the scene that the page names, with one kind of player.
pub fn start<P: Staged>(bundle: &'static Bundle) {
    with_scene(bundle.drawings.to_vec(), move |root, scene| play::<P>(root, Props { scene, bundle }));
}

/// Plays the page's scene on whichever stage it needs. It does nothing on a page without a scene.
pub fn start_any() {
    with_scene(all_drawings(), |root, scene| {
        let play = match scene.stage {
            scene::Stage::Diagram => play::<DiagramPlayer>,
            scene::Stage::Slider => play::<SliderPlayer>,
            scene::Stage::Theatre | scene::Stage::Cluster => play::<Player>,
        };
        play(root, Props { scene, bundle: &COURSE });
    });
}

fn play<P: Staged>(root: Element, props: Props) {
    yew::Renderer::<app::App<P>>::with_root_and_props(root, props).render();
}

fn with_scene(drawings: Vec<&'static Drawing>, play: impl FnOnce(Element, Rc<Scene>) + 'static) {
    let Some(root) = browser::element(browser::ROOT) else { return };
    yew::set_custom_panic_hook(Box::new(netsplit_browser::show_panic));
    yew::platform::spawn_local(async move {
        let text = browser::fetch(&root.get_attribute("data-scene").unwrap_or_default()).await;
        match text.and_then(|text| unpack_for_page(&text, &drawings).ok()?.into_iter().next()) {
            Some(scene) => play(root, Rc::new(scene)),
            None => browser::say(texts::NOT_LOADED),
        }
    });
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
