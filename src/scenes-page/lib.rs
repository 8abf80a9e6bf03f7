//! The two pages of the drawn theatre: the front door, which people see first, and the theatre, which has every scene and the list of
//! them. They are one app; the front door's module carries only what its first scenes need.
//!
//! [`netsplit_scenes`] decides what is shown; these are ordinary components, one file each, that draw it and pass on
//! presses. `browser` is all that they know of the browser.

mod app;
mod browser;
mod cards;
mod linked;
mod snippets;
mod stage;
mod strip;
mod terms;
mod texts;
mod top;
mod why;

use std::rc::Rc;

use netsplit_scenes::scene::read::unpack;
use netsplit_scenes::theatre::bundle;
use netsplit_scenes::{Bundle, Scene};
use yew::Html;

#[cfg(test)]
mod tests;

/// What one of the pages has and the other does not.
pub struct Door {
    /// The file beside the page with its scenes.
    scenes: &'static str,
    bundle: &'static Bundle,
    /// What stands at addresses that name no scene.
    view: fn(&str, &app::Props, &[String]) -> Option<Html>,
}

pub static FRONT: Door = Door { scenes: "scenes.txt", bundle: &bundle::START_PAGE, view: |_, _, _| None };
pub static THEATRE: Door = Door { scenes: "theatre.txt", bundle: &bundle::ALL, view: list_or_index };

fn list_or_index(hash: &str, app: &app::Props, played: &[String]) -> Option<Html> {
    cards::view(hash, app, played).or_else(|| terms::view(hash)).or_else(|| snippets::view(hash, app))
}

/// Starts the app.
pub fn open(door: &'static Door) {
    yew::platform::spawn_local(async move {
        match scenes(door).await {
            // The page itself holds the first picture, which the running scene replaces.
            Ok(scenes) => {
                if let Some(root) = browser::root() {
                    yew::Renderer::<app::App>::with_root_and_props(root, app::Props::new(door, scenes))
                        .render();
                }
            }
            Err(problem) => browser::say(&problem),
        }
    });
}

async fn scenes(door: &Door) -> Result<Vec<Rc<Scene>>, String> {
    let text = browser::fetch(door.scenes).await.ok_or(texts::NOT_LOADED)?;
    let scenes =
        unpack(&text).map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
    if scenes.is_empty() {
        Err(texts::NO_SCENES.to_owned())
    } else {
        Ok(scenes.into_iter().map(Rc::new).collect())
    }
}
