//! Every stage can play every protocol.

use std::rc::Rc;

use netsplit_diagram::Canvas;
use netsplit_scenario::format::toml_tree;

use crate::diagram::DiagramPlayer;
use crate::player::bundle::COURSE;
use crate::scene::cache::NoCache;
use crate::scene::{Stage, read, validate};
use crate::slider::{SliderPlayer, readings};
use crate::theatre::picture::picture;
use crate::{Performer, Player, Scene};

const SLIDER: &str = "stage = 'slider'\nslider = { label = 'A', lasts_ms = 2000, shows = ['names'], say = 'A.', \
    plots = [{ title = 'Writes', y = 'write.mean_ms' }], stops = [{ name = 'a', label = '1' }, { name = 'b', label = '2' }] }";
const DIAGRAM: &str = "stage = 'diagram'\ndiagram = { to_ms = 1200 }";

fn scene(stage: &str, settings: &str) -> Rc<Scene> {
    let text = format!(
        "title = 'A'\n{stage}\n[[beats]]\nsay = 'A.'\n[run]\n{settings}\nnetwork = {{ base_ms = 10 }}\n\
         nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}]\n\
         clients = [{{ name = 'ada', mix = {{ write = 1 }}, pace = {{ kind = 'closed', think_ms = 300 }} }}]"
    );
    let tree = toml_tree::read(&text).expect(&text);
    let scene = read::scene("a.toml", &tree, &[]).expect(&text);
    validate::scene(&scene, &tree, &NoCache).expect(&text);
    if scene.stage != Stage::Slider {
        return Rc::new(scene);
    }
    Rc::new(read::scene("a.toml", &readings::pack(&scene, tree, &NoCache), &[]).expect(&text))
}

#[test]
#[ignore = "slow"]
fn every_stage_draws_every_protocol_with_and_without_shards() {
    for entry in netsplit_protocols::ALL {
        for shards in [""].into_iter().chain(entry.sharded.map(|_| "partitioning = { scheme = 'ring' }")) {
            let settings = format!("protocol = {{ name = '{}' }}\n{shards}", (entry.about)().id);
            let drawn = Player::new(scene("", &settings), &COURSE);
            assert!(!picture(&drawn, false).shapes.is_empty(), "{settings}");
            let mut diagram = DiagramPlayer::new(scene(DIAGRAM, &settings), &COURSE);
            diagram.settle();
            assert!(diagram.sheet().draw(Canvas::SLIDE).arrows > 0, "{settings}");
            let mut slider = SliderPlayer::new(scene(SLIDER, &settings), &COURSE);
            slider.skip();
            assert!(crate::slider::tests::words(&slider).len() >= 3, "{settings}");
        }
    }
}
