//! A scene's link opens at its sender's step, with the sender's edits but not the sender's prediction.

use netsplit_sim::time::{Span, Time};

use super::*;
use crate::player::bundle::Bundle;
use crate::player::playthrough::checksum;

fn seen<P: Performer>(reader: &Playthrough<P>) -> ((usize, usize), Vec<crate::Button>, Option<String>) {
    (reader.step(), reader.player().buttons(), reader.player().link())
}

/// Plays a scene to its end card with the first answer to each question, and opens its link after every press.
fn assert_links_open<P: Performer>(scene: &Rc<Scene>, bundle: &'static Bundle) {
    let mut sender = Playthrough::<P>::new(Rc::clone(scene), bundle);
    assert_eq!(sender.fragment(), "");
    while !sender.is_at_end_card() {
        sender.player_mut().settle();
        let (dialogue, buttons) = (sender.player().dialogue(), sender.player().buttons());
        let is_asking = dialogue.waits && matches!(dialogue.current_beat().cue, Cue::Bet(_));
        let press =
            if is_asking { Press::Answer(0) } else { dialogue.next_press(&buttons).expect("a way on") };
        drop(dialogue);
        sender.press(press);
        // The sender doesn't wait for the animation.
        let link = sender.fragment();
        let place = format!("{} {link}", scene.slug);
        let recipient = Playthrough::<P>::open_link(Rc::clone(scene), bundle, &link).expect(&place);
        sender.player_mut().settle();
        assert_eq!(seen(&recipient), seen(&sender), "{place}");
        assert!(!recipient.is_at_end_card(), "{place}");
        assert_eq!(recipient.player().dialogue().prediction(), "", "{place}");
    }
}

#[test]
#[ignore = "slow"]
fn every_step_of_every_scene_has_a_link() {
    for scene in scenes() {
        match scene.stage {
            Stage::Theatre => assert_links_open::<Player>(&scene, &COURSE),
            Stage::Diagram => assert_links_open::<DiagramPlayer>(&scene, &COURSE),
            Stage::Cluster | Stage::Slider => {}
        }
    }
    assert_links_open::<SliderPlayer>(&crate::slider::tests::scene("table"), &COURSE);
}

const RACE: &str = r#"
    stage = "diagram"
    title = "Is the read stale?"
    card = "A read can overtake a write."

    [run]
    protocol = { name = "primary-backup", acks = 0, reads = "any" }
    nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }]
    clients = [{ name = "c1", pace = { kind = "silent" } }, { name = "c2", x_km = 2000, pace = { kind = "silent" } }]
    script = [{ at_ms = 10, action = "write", client = "c1" }, { at_ms = 40, action = "read", client = "c2" }]

    [diagram]
    to_ms = 100

    [[beats]]
    say = "The read follows the write."

    [[beats]]
    ask = "Drag the read earlier."
    goal = "broken.linearizable"
    say = "Now it is stale."
    diagram = { handles = { step = 2 }, solution = { handle = 1, to_ms = 15 } }
"#;

fn open(file: &str, link: &str) -> Option<Playthrough<DiagramPlayer>> {
    let scene = race(file);
    Playthrough::open_link(Rc::clone(&scene), &COURSE, link)
}

fn race(file: &str) -> Rc<Scene> {
    let tree = netsplit_scenario::format::toml_tree::read(file).expect("valid TOML");
    Rc::new(crate::scene::read::scene("race.toml", &tree, &[]).expect("a valid scene"))
}

fn solved() -> String {
    let scene = race(RACE);
    let mut sender = Playthrough::<DiagramPlayer>::resume(Rc::clone(&scene), &COURSE, "g");
    sender.press(Press::Move(0, Time::ZERO + Span::from_ms(16)));
    assert_eq!(sender.player().sentence(), "Now it is stale.");
    sender.fragment()
}

#[test]
fn a_solved_goal_opens_solved_even_if_the_scene_was_reworded_or_a_chat_added_a_bracket() {
    let link = solved();
    assert!(link.starts_with("#presses=g.m0:16000000."), "{link}");
    let mut recipient =
        open(&RACE.replace("Now it is", "It is now"), &format!("{link}).")).expect("it opens");
    assert_eq!(recipient.player().sentence(), "It is now stale.");
    recipient.press(Press::Undo);
    assert_eq!(recipient.player().sentence(), "Drag the read earlier.");
}

#[test]
fn a_damaged_or_outdated_link_is_refused() {
    let link = solved();
    for end in 0..link.len() {
        assert!(open(RACE, &link[..end]).is_none(), "{}", &link[..end]);
    }
    for (old, new) in [("16000000", "16000001"), ("m0", "m1"), ("g.", "g.n."), ("g.", "é.g."), ("g.", "")] {
        assert!(open(RACE, &link.replace(old, new)).is_none(), "{new}");
    }
    assert!(open(&format!("edition = 2{RACE}"), &link).is_none());
    // The same edit no longer meets the goal, and there is a new first step.
    for (old, new) in [("acks = 0", "acks = 1"), ("to_ms = 100", "to_ms = 100\n[[beats]]\nsay = \"Hello.\"")]
    {
        assert!(open(&RACE.replace(old, new), &link).is_none(), "{new}");
    }
}

#[test]
#[ignore = "slow"]
fn a_released_link_opens_its_own_step_or_the_matching_one() {
    fn caption<P: Performer>(scene: Rc<Scene>, link: &str) -> (&'static str, String) {
        let own =
            Playthrough::<P>::open_link(Rc::clone(&scene), &COURSE, link).map(|reader| ("opens", reader));
        let opened = own.or_else(|| Some(("matched", Playthrough::open_earlier_link(scene, &COURSE, link)?)));
        opened.map_or(("notice", String::new()), |(outcome, reader)| (outcome, reader.player().sentence()))
    }
    let all: Vec<_> = scenes().chain(crate::slider::tests::scenes()).collect();
    let mut failures = Vec::new();
    for line in include_str!("released-links.tsv").lines().skip(1) {
        let [id, link, outcome, began] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let scene = Rc::clone(all.iter().find(|scene| scene.slug == id).expect(id));
        let shown = match scene.stage {
            Stage::Slider => caption::<SliderPlayer>(scene, link),
            Stage::Diagram => caption::<DiagramPlayer>(scene, link),
            Stage::Theatre | Stage::Cluster => caption::<Player>(scene, link),
        };
        if shown.0 != outcome || outcome != "notice" && !shown.1.starts_with(began) {
            failures.push(format!("{line}\t{shown:?}"));
        }
    }
    assert!(failures.is_empty(), "these links now show:\n{}", failures.join("\n"));
}

#[test]
#[ignore = "slow"]
fn every_step_of_an_earlier_edition_leads_to_its_matching_step() {
    fn check<P: Performer>(scene: &Rc<Scene>) -> usize {
        let mut count = 0;
        for edition in &scene.earlier {
            for (old, new) in edition.beats.iter().enumerate() {
                // These presses lead nowhere, as an old scene's may.
                let link = format!("#presses=k9.{})", checksum(edition.number, "k9.", (false, old, false)));
                let reader =
                    Playthrough::<P>::open_earlier_link(Rc::clone(scene), &COURSE, &link).expect(&link);
                let dialogue = reader.player().dialogue();
                let is_past_question = scene.beats[*new].is_only_a_question();
                assert_eq!(dialogue.beat, new + usize::from(is_past_question), "{} {old}", scene.slug);
                assert!(
                    Playthrough::<P>::open_earlier_link(Rc::clone(scene), &COURSE, &link.replace("k9", "k8"))
                        .is_none()
                );
                count += 1;
            }
        }
        count
    }
    let checked = scenes().chain(crate::slider::tests::scenes()).map(|scene| match scene.stage {
        Stage::Theatre => check::<Player>(&scene),
        Stage::Diagram => check::<DiagramPlayer>(&scene),
        Stage::Slider => check::<SliderPlayer>(&scene),
        Stage::Cluster => 0,
    });
    assert!(checked.sum::<usize>() >= 40);
}

/// Adding or removing beats at the end moves no step.
#[test]
fn a_scene_whose_beats_have_moved_has_a_new_edition() {
    let mut moved = Vec::new();
    for (scene, _) in book() {
        let letters = scene.beats.iter().map(|beat| match beat.cue {
            Cue::Bet(_) => 'q',
            Cue::Goal(_) => 'g',
            Cue::Try => 't',
            _ => 's',
        });
        let id = format!("{} ", scene.slug);
        let now = format!("{id}{} {}", scene.edition, letters.collect::<String>());
        let listed = include_str!("editions.txt").lines().find(|line| line.starts_with(&id));
        if listed.is_some_and(|listed| !listed.starts_with(&now) && !now.starts_with(listed)) {
            moved.push(now);
        }
    }
    assert!(moved.is_empty(), "raise each scene’s `edition`, and update editions.txt: {moved:#?}");
}
