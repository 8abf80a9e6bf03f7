//! Tests the results, handles and buttons of a scene after edits other than its stored solution.

use super::*;

fn open(slug: &str, beat: usize) -> DiagramPlayer {
    at_beat(scenes().into_iter().find(|scene| scene.slug == slug).expect(slug), beat)
}

fn drag(player: &mut DiagramPlayer, handle: usize, ms: u64) {
    assert!(player.press(Press::Move(handle, Time::ZERO + Span::from_ms(ms))));
}

#[test]
fn the_causal_puzzle_says_why_an_answer_without_a_question_does_not_count() {
    let mut player = open("break-causal", 2);
    assert!(player.result().expect("a result").text.starts_with("No one"));
    drag(&mut player, 0, 115);
    drag(&mut player, 1, 155);
    assert!(player.result().expect("a result").text.contains("without seeing the question"));
}

#[test]
fn a_crash_that_is_dragged_up_to_its_restart_keeps_its_own_handle() {
    let mut player = open("break-memory", 2);
    drag(&mut player, 0, 100);
    let grips = player.sheet().draw(Canvas::SLIDE).grips;
    assert!(grips[0].1.distance(grips[1].1) > 20.0);
}

#[test]
fn a_beat_offers_only_the_options_that_its_caption_is_about() {
    let mut player = open("calm", 4);
    let options = |player: &DiagramPlayer| -> Vec<Press> {
        player
            .buttons()
            .iter()
            .map(|button| button.press)
            .filter(|press| matches!(press, Press::Try(_)))
            .collect()
    };
    assert_eq!(options(&player), [Press::Try(2)]);
    player.press(Press::Try(2));
    assert_eq!(options(&player), [Press::Try(0)]);
}

#[test]
fn the_very_end_of_a_message_from_before_the_window_is_not_drawn() {
    // These two are the write's messages. The reply that triggered them arrives as the window begins.
    assert_eq!(open("quorum-reads", 1).sheet().draw(Canvas::SLIDE).arrows, 2);
}

#[test]
fn the_way_back_has_no_button_if_the_next_step_takes_it() {
    let mut player = open("total-order", 4);
    assert!(player.press(Press::Try(1)));
    let labels: Vec<_> = player.buttons().into_iter().map(|button| button.label).collect();
    assert_eq!(labels, ["Restore the sequencer"]);
    assert!(player.press(Press::Try(0)), "a released link may contain this press");
}

#[test]
fn a_hint_names_its_handle_as_the_picture_does() {
    for (slug, beat, hint) in [
        ("consensus", 4, "Try dragging Ada’s request to an earlier time."),
        ("cap", 3, "Try dragging the end of the partition to a later time."),
        ("failure-detectors", 2, "Try dragging the “timeout” handle to a higher value."),
        ("partial-failure", 2, "Try tapping “buy” from Chie to London, and choose “Drop”."),
    ] {
        let mut player = open(slug, beat);
        assert!(player.press(Press::Hint));
        assert_eq!(player.status().expect("a hint").text, hint);
    }
}
