//! Tests the start page's scene: buy, cut, choose and drag.

use super::*;

/// Plays the scene with these presses, each after the picture has come to rest.
fn after(presses: &str) -> Player {
    let mut player = Player::new(named("start"), &crate::player::bundle::START_PAGE);
    for word in presses.split_whitespace() {
        assert!(player.press(Press::from_word(word).expect(word)), "{word} in {presses}");
        player.settle();
    }
    player
}

fn labels(player: &Player) -> Vec<String> {
    player.buttons().into_iter().map(|button| button.label).collect()
}

/// How often the picture has this text.
fn count(player: &Player, text: &str) -> usize {
    texts(&picture(player, true).shapes).iter().filter(|own| *own == text).count()
}

#[test]
fn only_the_picked_buyer_gets_the_seat() {
    assert_eq!(touches(&picture(&after(""), true).shapes), [Press::Try(0), Press::Try(1)]);
    for (press, buyer, other) in [("t0", "ada", "chie"), ("t1", "chie", "ada"), ("g", "ada", "chie")] {
        let player = after(press);
        let claim = Condition::parse(&format!("{buyer}.bought and agree and not {other}.bought"));
        assert!(player.dialogue().holds(&claim.expect("a condition")) && player.cable_to_cut().is_some());
        assert_eq!(["Is seat 7 still free?", "Yes, it is."].map(|text| count(&player, text)), [1, 1]);
    }
}

#[test]
fn each_choice_shows_its_cost_and_then_the_other_is_offered() {
    assert_eq!(labels(&after("g g")), ["Keep selling", "Stop selling"]);
    for (presses, result, button) in [
        ("t0", "Sold twice", "Stop selling"),
        ("t1", "No one served", "Keep selling"),
        ("t0 t1", "No one served", "Repair the cable"),
        ("t1 t0", "Sold twice", "Repair the cable"),
    ] {
        let player = after(&format!("g g {presses}"));
        assert_eq!(
            [result, "No reply", "Yes, it is."].map(|text| count(&player, text)),
            [1, 2, 0],
            "{presses}"
        );
        assert_eq!(labels(&player), [button]);
        assert_eq!(player.sentence().contains("forces a choice"), presses.contains(' '), "{presses}");
    }
}

#[test]
fn the_wait_is_a_round_trip_to_the_dragged_shop_and_the_lab_gets_that_run() {
    let mut player = after("g g t0 t1 g");
    assert!(labels(&player).is_empty() && !player.press(player.nudge_shop(false)));
    for (name, km) in [("Cairo", 3510), ("Delhi", 6710), ("Tokyo", 9560)] {
        assert!(player.press(player.nudge_shop(true)));
        let wait = &player.drag.waits[player.drag.place];
        // Light covers 200 km of glass fibre in a millisecond.
        assert!((0.0..5.0).contains(&(wait.ms - 2.0 * f64::from(km) / 200.0)), "{name}: {}", wait.ms);
        assert!(player.sentence().contains(&wait.duration) && player.sentence().contains(name));
        let run = link::decode(&player.link().expect("short enough")).expect("a link").scenario;
        assert_eq!((run.nodes[1].name.as_str(), run.nodes[1].position.x_km), (name, km));
    }
    assert!(player.is_finished() && !player.press(player.nudge_shop(true)));
}

#[test]
fn a_held_shop_follows_the_pointer_and_then_snaps_to_the_nearest_place() {
    let mut player = after("g g t0 t1 g");
    assert_eq!((player.hold_shop(Some(0.1)), player.drag_share()), (None, 0.1));
    assert_eq!(player.hold_shop(Some(7.0)), Some(Press::Try(3)));
    assert_eq!((player.hold_shop(None), player.drag_share()), (None, 0.0));
}

#[test]
fn a_waiting_beat_loops_its_background_in_a_run_of_its_own() {
    let text = "title = 't'\nhall = { seats = 12, free = [7] }\n\
        run = { protocol.name = 'quorum', nodes = [{ name = 'oslo' }] }\npeople = [{ name = 'ada', at = 'oslo' }]\n\
        beats = { press = 'Go', meanwhile = { buy = 'ada', until = 'ada.bought' }, lasts_ms = 5 }";
    let looping = toml_tree::read(text).and_then(|tree| scene("t.toml", &tree)).expect("a valid scene");
    let mut player = Player::new(looping.into(), &crate::player::bundle::START_PAGE);
    assert!((0..100).all(|_| player.tick(1.0).is_some()), "the loop never comes to rest");
    assert!(player.press(Press::from_word("g").expect("a press")));
    player.settle();
    assert_eq!(player.tick(1.0), None);
    assert!(!player.dialogue().holds(&Condition::parse("ada.bought").expect("a condition")));
}
