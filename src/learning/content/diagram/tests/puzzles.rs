//! Checks each puzzle's par, and that the correct protocol survives whatever the reader does.

use netsplit_sim::random::{Purpose, stream};

use super::{at_beat, scenes, search};
use crate::diagram::puzzle::Puzzle;
use crate::diagram::setup;
use crate::diagram::validate::edits;
use crate::scene::Cue;
use crate::{Performer, Press};

#[test]
#[ignore = "slow"]
fn par_is_the_fewest_edits_that_the_search_needs() {
    for scene in scenes() {
        let setups = setup::read(&scene).expect("it was packed");
        for (_, number) in
            setups.iter().zip(1..).filter(|(setup, _)| setup.is_puzzle && !setup.solution.is_empty())
        {
            let player = at_beat(scene.clone(), number);
            let found = search::shortest(&player).expect(&scene.slug);
            let par = player.setup().solution.len();
            assert_eq!(par, found.len(), "{}: the search found {}", scene.slug, search::as_toml(&found));
        }
    }
}

#[test]
#[ignore = "slow"]
fn each_puzzle_names_its_flaw_counts_the_edits_and_is_survived_by_the_correct_protocol() {
    let puzzles: Vec<_> = scenes().into_iter().filter(|scene| scene.slug.starts_with("break-")).collect();
    assert!(puzzles.len() >= 9);
    for scene in puzzles {
        let (id, start) = (scene.slug.clone(), at_beat(scene, 2));
        let Cue::Goal(goal) = start.dialogue().current_beat().cue.clone() else { panic!("{id} has no goal") };
        let (dialogue, buttons) = (start.dialogue(), start.buttons());
        assert_eq!(dialogue.next_press(&buttons), Some(Press::Go), "a clicker solves {id}");
        assert_eq!(dialogue.default_press(&buttons), None, "Enter doesn't solve {id}");
        drop(dialogue);
        assert!(start.setup().is_puzzle && start.sheet().overlay.flaw.is_some(), "{id}");
        let (mut solved, par) = (start.clone(), start.setup().solution.len());
        solved.press(Press::Go);
        assert!(solved.sentence().contains(&format!("Edits: {par}, par: {par}.")), "{}", solved.sentence());
        let mut random = stream(1, Purpose::Trials, 0, 0);
        for _ in 0..40 {
            let mut player = solved.clone();
            for _ in 0..3 {
                let edits = edits(&player, 20);
                player.edit(edits[random.below(edits.len() as u64) as usize]);
            }
            player.check_goal();
            if !player.dialogue().waits {
                assert!(player.press(Press::Go) && player.sheet().overlay.flaw.is_none(), "{id}");
                player.settle();
                assert!(!player.dialogue().holds(&goal), "{id}: {}", player.link().unwrap_or_default());
            }
            let mut attacker = at_beat(start.dialogue().scene.clone(), 4);
            for _ in 0..4 {
                let edits = edits(&attacker, 20);
                attacker.edit(edits[random.below(edits.len() as u64) as usize]);
            }
            let dialogue = attacker.dialogue();
            let holds = dialogue.current_beat().claims.iter().all(|claim| dialogue.holds(claim));
            assert!(holds, "{id}: {}", attacker.link().unwrap_or_default());
        }
    }
}

#[test]
#[ignore = "slow"]
fn an_assignment_accepts_every_run_that_the_diagram_can_produce() {
    for scene in scenes().into_iter().filter(|scene| scene.slug.starts_with("break-")) {
        let id = scene.slug.clone();
        let puzzle = Puzzle::new(scene).expect(&id);
        let (mut player, mut random) = (puzzle.start().clone(), stream(2, Purpose::Trials, 0, 0));
        for _ in 0..12 {
            let edits = edits(&player, 4);
            player.press(edits[random.below(edits.len() as u64) as usize]);
            let link = netsplit_scenario::link::decode(&player.link().expect("short")).expect("valid");
            let replayed = puzzle.play(&link.scenario).expect(&id);
            assert_eq!((replayed.hash(), replayed.sentence()), (player.hash(), player.sentence()), "{id}");
        }
    }
}
