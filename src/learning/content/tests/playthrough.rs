//! Tests stepping back, resuming, and that captions wait for the reader, in every scene.

use super::*;
type Playthrough = crate::player::playthrough::Playthrough<Player>;

/// Longer than any beat, in seconds.
const PATIENCE_S: f64 = 600.0;

/// What the reader sees once nothing moves.
fn seen(reader: &mut Playthrough) -> (String, Vec<crate::Button>, (usize, usize), bool) {
    for _ in 0..4 {
        reader.tick(PATIENCE_S, false);
    }
    (reader.player().sentence(), reader.player().buttons(), reader.step(), reader.is_at_end_card())
}

/// Plays a scene to its end card, and calls `visit` at every stop.
fn walk(scene: &Rc<Scene>, mut visit: impl FnMut(&mut Playthrough)) {
    let mut reader = Playthrough::new(Rc::clone(scene), &COURSE);
    for _ in 0..100 {
        seen(&mut reader);
        visit(&mut reader);
        if reader.is_at_end_card() {
            return;
        }
        let answer = reader.player().can_bet().then_some(Press::Answer(1));
        reader.press(answer.or(reader.player().next_press()).expect("a way on"));
    }
    panic!("{} has no end card", scene.slug);
}

fn main_scenes() -> impl Iterator<Item = Rc<Scene>> {
    scenes().into_iter().filter(|scene| !scene.is_play)
}

#[test]
#[ignore = "slow"]
fn every_caption_waits_for_the_reader() {
    for scene in main_scenes() {
        let mut stops = Vec::new();
        walk(&scene, |reader| stops.extend(reader.player().has_ended().then(|| reader.step().0)));
        for (beat, step) in scene.beats.iter().zip(1..) {
            assert!(beat.say.is_empty() || stops.contains(&step), "{}: step {step} went by", scene.slug);
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_saved_scene_resumes_where_it_was_and_previous_step_shows_an_earlier_stop() {
    for scene in main_scenes() {
        let mut earlier = Vec::new();
        walk(&scene, |reader| {
            let mut other = Playthrough::resume(Rc::clone(&scene), &COURSE, &reader.save());
            let now = seen(reader);
            assert_eq!(seen(&mut other), now, "{} after {}", scene.slug, reader.save());
            assert!(!earlier.is_empty() || !other.can_go_back(), "{}", scene.slug);
            if other.can_go_back() {
                other.back();
                let before = seen(&mut other);
                assert!(earlier.contains(&before) && before != now, "{}: {before:?}", scene.slug);
                assert!(now.2.0 - before.2.0 <= 2, "{}: from {now:?} to {before:?}", scene.slug);
            } else {
                assert_eq!(now.2.0, earlier.first().map_or(now.2.0, |first| first.2.0), "{}", scene.slug);
            }
            earlier.push(now);
        });
    }
}

#[test]
#[ignore = "slow"]
fn damaged_saved_presses_are_ignored() {
    for scene in main_scenes() {
        let mut reader =
            Playthrough::resume(Rc::clone(&scene), &COURSE, "n é  a99 t99 k99 x g a99 t99 k99 g t99 a-1 p");
        assert!(!seen(&mut reader).0.is_empty(), "{}", scene.slug);
    }
}
