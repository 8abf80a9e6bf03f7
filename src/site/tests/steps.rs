//! The number of steps on a scene's card.

use std::rc::Rc;

use netsplit_content::diagram::DiagramPlayer;
use netsplit_content::player::bundle::COURSE;
use netsplit_content::player::playthrough::Playthrough;
use netsplit_content::scene::Stage;
use netsplit_content::slider::SliderPlayer;
use netsplit_content::{Performer, Player, Scene};

use super::{SITE, between, content};
use crate::widgets::ids;

fn steps<P: Performer>(scene: &Scene) -> usize {
    Playthrough::<P>::new(Rc::new(scene.clone()), &COURSE).step().1
}

#[test]
#[ignore = "slow"]
fn a_card_lists_as_many_steps_as_its_scene_counts() {
    for one in content().book.cards() {
        let scene = &one.card.main.scene;
        let expected = match scene.stage {
            Stage::Theatre => steps::<Player>(scene),
            Stage::Slider => steps::<SliderPlayer>(scene),
            Stage::Diagram => steps::<DiagramPlayer>(scene),
            // The lab reports this number to the page, in `src/lab-page/teach/guided/part.rs`.
            Stage::Cluster => scene.beats.len(),
        };
        let page = &SITE[&(one.chapter.path() + "index.html")];
        let card = between(page, &format!("data-card=\"{}\"", ids(&one)), "</li>")[0];
        assert_eq!(between(card, "<p class=\"note\">", " step"), [expected.to_string()], "{}", scene.slug);
    }
}
