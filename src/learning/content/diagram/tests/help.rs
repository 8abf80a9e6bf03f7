//! Tests what helps a reader in every scene: moving “now”, hints, the reason for a miss, and a last step to attack.

use netsplit_diagram::edit::Handle;

use super::*;
use crate::diagram::validate::edits;
use crate::scene::Cue;

/// A player at each step of each scene, as a clicker reaches it.
fn every_step() -> Vec<DiagramPlayer> {
    let mut steps = Vec::new();
    for scene in scenes() {
        let mut player = at_beat(scene, 1);
        loop {
            steps.push(player.clone());
            let (dialogue, buttons) = (player.dialogue(), player.buttons());
            let Some(press) = dialogue.next_press(&buttons).filter(|_| !dialogue.is_finished(&buttons))
            else {
                break;
            };
            drop(dialogue);
            player.press(press);
            player.settle();
        }
    }
    steps
}

fn place(player: &DiagramPlayer) -> String {
    format!("{}, beat {}", player.dialogue().scene.slug, player.dialogue().beat + 1)
}

/// Whether the step waits for the reader to drag a handle or tap an arrow.
fn asks_for_an_edit(player: &DiagramPlayer) -> bool {
    let is_edit = |press: &Press| matches!(press, Press::Move(..) | Press::Edit(..));
    player.dialogue().waits && player.setup().solution.first().is_some_and(is_edit)
}

#[test]
#[ignore = "slow"]
fn now_can_be_moved_in_every_diagram_without_changing_the_step_or_revealing_an_answer() {
    for mut player in every_step() {
        let setup = player.setup().clone();
        if setup.is_map || setup.chart.is_some() || setup.tree.is_some() {
            continue;
        }
        let grips = player.sheet().draw(Canvas::SLIDE).grips;
        let (grip, _) = grips
            .iter()
            .find(|(grip, _)| grip.handle == Handle::Now)
            .unwrap_or_else(|| panic!("{}", place(&player)));
        if setup.handles.iter().any(|handle| handle.drags == crate::diagram::setup::Drags::Now) {
            continue;
        }
        let (sentence, opened) = (player.sentence(), player.sheet().view.now);
        let is_asking =
            player.dialogue().waits && matches!(player.dialogue().current_beat().cue, Cue::Bet(_));
        for (to, shown) in [
            (setup.scope.from, setup.scope.from),
            (Time::MAX, if is_asking { opened } else { setup.view.to }),
        ] {
            player.grab(grip);
            player.drag(to);
            assert_eq!(player.release(), None);
            assert_eq!(
                (player.sheet().view.now, player.sentence()),
                (shown, sentence.clone()),
                "{}",
                place(&player)
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_hint_comes_before_show_me_and_goes_with_the_next_edit() {
    let steps: Vec<_> = every_step().into_iter().filter(asks_for_an_edit).collect();
    assert!(steps.len() > 40);
    for mut player in steps {
        let labels =
            |player: &DiagramPlayer| Vec::from_iter(player.buttons().into_iter().map(|button| button.label));
        assert_eq!(labels(&player), ["Hint"], "{}", place(&player));
        assert!(player.press(Press::Hint) && player.dialogue().waits, "{}", place(&player));
        assert_eq!(labels(&player), ["Show me"]);
        assert_eq!(player.status().map(|status| status.label).as_deref(), Some("Hint"));
        player.press(player.setup().solution[0]);
        assert!(player.status().is_none_or(|status| status.label != "Hint"));
    }
}

#[test]
#[ignore = "slow"]
fn a_missed_goal_gets_a_reason_that_differs_from_the_solved_one() {
    let mut unexplained = Vec::new();
    for start in every_step().into_iter().filter(asks_for_an_edit) {
        let mut solved = start.clone();
        solved.press(Press::Go);
        let success = solved.result().map(|result| result.text);
        for press in edits(&start, 8) {
            let mut player = start.clone();
            if !player.press(press) || !player.dialogue().waits {
                continue;
            }
            let status = player.status().expect("a miss has a status");
            assert_eq!(status.label, "Not yet");
            let reason = player.result().map(|result| result.text);
            if success.is_some() && reason == success {
                unexplained.push(format!("{}: {press:?} gives {reason:?}", place(&start)));
                break;
            }
        }
    }
    assert!(unexplained.is_empty(), "{}", unexplained.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_scene_that_shows_a_flaw_ends_without_it_and_with_something_to_drag() {
    let steps = every_step();
    for scene in steps.chunk_by(|one, next| one.dialogue().scene.slug == next.dialogue().scene.slug) {
        let last = scene.last().expect("a step");
        if scene.iter().any(|step| step.sheet().overlay.flaw.is_some()) {
            assert!(
                last.sheet().overlay.flaw.is_none() && last.grips().iter().any(Option::is_some),
                "{}",
                place(last)
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_verdict_appears_only_over_a_picture_that_proves_it() {
    let mut delayed = 0;
    for mut player in every_step() {
        if !player.press(Press::Answer(0)) {
            continue;
        }
        player.settle();
        if player.dialogue().waits {
            let (task, place) = (player.sentence(), place(&player));
            assert!(
                task.starts_with("Let’s test that. ") && player.dialogue().bet_won().is_none(),
                "{place}: {task}"
            );
            assert!(player.status().is_none_or(|status| status.label == "Before your edit"), "{place}");
            assert!(player.press(Press::Go));
            let mut undone = player.clone();
            assert!(undone.press(Press::Undo) && undone.sentence() == task, "{place}");
            delayed += 1;
        }
        let (dialogue, sentence) = (player.dialogue(), player.sentence());
        assert!(["Right!", "Not quite"].iter().any(|verdict| sentence.starts_with(verdict)), "{sentence}");
        // The picture may stop before the run does.
        let right = &dialogue.right_answer().expect("a right answer").right;
        assert!(player.cut_off_at_now().dialogue().holds(right), "{}", place(&player));
    }
    assert!(delayed > 15, "{delayed}");
}

#[test]
fn a_drag_in_progress_leaves_the_verdict_alone() {
    let mut player =
        at_beat(scenes().into_iter().find(|scene| scene.slug == "monotonic-reads").expect("it exists"), 2);
    player.press(Press::Answer(1));
    player.settle();
    player.press(Press::Go);
    let (verdict, grip) = (player.sentence(), player.grips()[0].clone().expect("a handle"));
    player.grab(&grip);
    player.drag(grip.range.0);
    assert!(verdict.starts_with("Right!") && player.sentence() == verdict, "{}", player.sentence());
}

#[test]
#[ignore = "slow"]
fn scenes_that_show_both_outcomes_end_on_the_one_in_their_takeaway() {
    let steps = every_step();
    for (slug, label) in [
        ("consensus", "Chie wins"),
        ("flp", "No leader"),
        ("clock-skew", "Sunday lost"),
        ("total-order", "B waits for A"),
        ("synchronous-replication", "Stalled"),
        ("asynchronous-replication", "Lost"),
        ("two-phase-commit", "Blocked"),
        ("raft-log", "Committed"),
        ("figure-8", "Committed"),
        ("paxos-phases", "Sunday"),
        ("quorum-reads", "Linearizable"),
        ("causal-broadcast", "Held back"),
        ("commit-wait", "Sunday kept"),
    ] {
        let last = steps.iter().rfind(|step| step.dialogue().scene.slug == slug).expect(slug);
        assert_eq!(last.result().expect(slug).label, label, "{slug}");
    }
}

#[test]
fn a_hint_points_from_where_the_handle_is_now() {
    let start =
        at_beat(scenes().into_iter().find(|scene| scene.slug == "raft-election").expect("it exists"), 5);
    for (ms, direction) in [(1470, "an earlier time."), (0, "a later time.")] {
        let mut player = start.clone();
        assert!(player.press(Press::Move(0, Time::ZERO + Span::from_ms(ms))) && player.press(Press::Hint));
        assert!(player.status().expect("a hint").text.ends_with(direction));
    }
}
