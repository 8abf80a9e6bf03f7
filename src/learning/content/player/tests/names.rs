//! A scene that names its nodes never shows the simulator's names for clients, keys, nodes or values.

use netsplit_diagram::Canvas;

use super::*;

/// Whether a word is like `c2`, `k1`, `n3` or `v1`.
fn is_internal(word: &str) -> bool {
    word.strip_prefix(['c', 'k', 'n', 'v']).is_some_and(|number| number.parse::<u32>().is_ok())
}

/// The file's captions without their placeholders, including those that a clicker never reaches.
fn written(scene: &Scene) -> Vec<String> {
    let captions =
        scene.beats.iter().flat_map(|beat| beat.say.iter().map(|say| &say.text).chain([&beat.ask]));
    let own = captions.chain([&scene.card]).map(|text| text.split(['{', '}']).step_by(2).collect());
    own.chain(scene.play.iter().flat_map(|game| written(game))).collect()
}

/// The captions and buttons at every step, with their values filled in.
fn played(scene: &Rc<Scene>) -> Vec<String> {
    let (mut player, mut texts) = (start(scene), Vec::new());
    loop {
        texts.push(player.sentence());
        texts.extend(player.buttons().into_iter().map(|button| button.label));
        if !click(&mut *player) {
            return texts;
        }
    }
}

/// A diagram's results and hints, and the names that a screen reader gives its handles.
fn help(scene: &Rc<Scene>) -> Vec<String> {
    let (mut player, mut texts) = (DiagramPlayer::new(Rc::clone(scene), &COURSE), Vec::new());
    loop {
        player.settle();
        texts.extend(player.sheet().draw(Canvas::SLIDE).grips.into_iter().map(|(grip, _)| grip.name));
        texts.extend(player.status().into_iter().flat_map(|status| [status.label, status.text]));
        if !player.press(Press::Hint) && !click(&mut player) {
            return texts;
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_hint_or_caption_has_an_internal_name_in_a_scene_with_its_own_names() {
    let (mut failures, mut hints) = (Vec::new(), 0);
    for (scene, _) in book() {
        // Such a scene labels its picture with the simulator's names, so its captions need them.
        if scene.stage != Stage::Diagram && scene.names.nodes.iter().any(|name| is_internal(name)) {
            continue;
        }
        let mut texts = [written(&scene), played(&scene)].concat();
        if scene.stage == Stage::Diagram {
            texts.extend(help(&scene));
        }
        hints += texts.iter().filter(|text| text.starts_with("Try dragging")).count();
        // The pictures of shards label their keys.
        let is_unseen =
            |word: &str| is_internal(word) && !(scene.stage == Stage::Slider && word.starts_with('k'));
        texts.retain(|text| text.split(|letter: char| !letter.is_alphanumeric()).any(is_unseen));
        failures.extend(texts.iter().map(|text| format!("{}: {text}", scene.slug)));
    }
    failures.dedup();
    assert!(failures.is_empty(), "{failures:#?}");
    assert!(hints > 40, "{hints}");
}
