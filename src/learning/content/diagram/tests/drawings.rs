//! Checks that the diagrams of chapters 4 and 5 draw what their captions describe, and stay readable.

use netsplit_diagram::Picture;
use netsplit_diagram::draw::Target;

use super::*;

const LAPTOP: Canvas = Canvas { width: 1150.0, height: 380.0 };
const PHONE: Canvas = Canvas { width: 382.0, height: 471.0 };

fn scene(slug: &str) -> Scene {
    scenes().into_iter().find(|scene| scene.slug == slug).expect(slug)
}

/// The player after a beat's question is answered, or its goal is met.
fn after(slug: &str, beat: usize) -> DiagramPlayer {
    let mut player = at_beat(scene(slug), beat);
    let press = player.dialogue().next_press(&player.buttons()).expect("a way on");
    player.press(press);
    player.settle();
    assert_eq!(player.dialogue().beat + 1, beat);
    player
}

fn solved(slug: &str, beat: usize) -> Picture {
    after(slug, beat).sheet().draw(LAPTOP)
}

fn has(picture: &Picture, text: &str) -> bool {
    picture.labels.iter().any(|(own, _)| own == text)
}

#[test]
fn a_conflict_and_a_replacement_show_different_vectors() {
    for (beat, expected) in [
        (2, "Friday [London:1] and Sunday [Cairo:1]"),
        // The label of Bo’s request.
        (3, "[London:1]"),
        (3, "Sunday [London:1 Cairo:1]"),
    ] {
        let labels: Vec<_> =
            solved("version-vectors", beat).labels.into_iter().map(|(text, _)| text).collect();
        assert!(labels.iter().any(|text| text == expected), "{expected}: {labels:?}");
    }
}

#[test]
fn each_heartbeat_starts_a_new_wedge() {
    let wedges =
        |beat| at_beat(scene("raft-election"), beat).sheet().draw(LAPTOP).svg().matches("sd-timer").count();
    assert!(wedges(1) >= 3, "every node has a timer");
    assert!(wedges(2) >= wedges(1) + 4, "two heartbeats reach two followers");
}

#[test]
fn two_proposers_clash_before_any_promise_is_drawn() {
    let labels: Vec<_> = solved("paxos-phases", 2).labels.into_iter().map(|(text, _)| text).collect();
    let with = |word| labels.iter().filter(|text| text.contains(word)).collect::<Vec<_>>();
    assert_eq!(with("learned"), ["learned Friday", "learned Sunday"]);
    assert_eq!(with("promise"), ["Deliberate flaw: makes no promises"]);
}

#[test]
fn paxos_keeps_its_lanes() {
    let lanes = |slug| {
        crate::diagram::setup::read(&scene(slug)).expect(slug).into_iter().map(|setup| setup.view.lanes)
    };
    let mut orders: Vec<_> = lanes("paxos-phases").chain(lanes("paxos")).collect();
    orders.dedup();
    assert_eq!(orders.len(), 1);
}

#[test]
fn the_busiest_steps_have_few_arrows_and_no_label_on_two_of_them() {
    for (slug, beat) in [("paxos", 4), ("paxos", 6), ("quorum-reads", 6)] {
        let picture = solved(slug, beat);
        assert!(picture.arrows <= 9, "{slug}, beat {beat}: {} arrows", picture.arrows);
        for (text, place) in &picture.labels {
            let mut crossing = picture.targets.clone();
            crossing
                .retain(|(target, line)| matches!(target, Target::Message(_)) && place.is_crossed_by(*line));
            crossing.dedup_by_key(|(target, _)| *target);
            assert!(crossing.len() <= 1, "{slug}, beat {beat}: {text}");
        }
    }
}

#[test]
fn on_a_phone_the_labels_lie_beside_the_arrows() {
    let mut problems = Vec::new();
    for (player, expected) in [
        (after("raft-election", 5), &["vote?", "no", "Cairo wins"][..]),
        (after("raft-election", 7), &["vote?", "no", "Split vote"]),
        (at_beat(scene("version-vectors"), 3), &["stored"]),
        (after("version-vectors", 3), &["[London:1]", "Replaced"]),
    ] {
        let (sheet, step) = (player.sheet(), player.sentence());
        let picture = sheet.draw(PHONE);
        let is_clear = |target| matches!(target, Target::Message(id) if !sheet.overlay.faded.contains(&id));
        let lines = picture.targets.iter().filter(|(target, _)| is_clear(*target));
        // Cairo's band has no halo around its letters, so the arrow that passes over it stays whole.
        let labels = picture.labels.iter().filter(|(text, _)| text != "candidate, term 2");
        // A label's box is a little larger than its letters.
        let covering =
            labels.filter(|(_, place)| lines.clone().any(|(_, line)| place.grown(-2.0).is_crossed_by(*line)));
        problems.extend(covering.map(|(text, _)| format!("“{text}” covers an arrow: {step}")));
        let missing = expected.iter().filter(|text| !has(&picture, text));
        problems.extend(missing.map(|text| format!("“{text}” is missing: {step}")));
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn on_a_phone_a_state_picture_names_its_rows_in_words() {
    for (slug, beat, heads) in [
        ("crdt-counter", 2, &["London’s entry", "Tokyo’s entry"][..]),
        ("quorum-reads", 5, &["Ada’s write", "Bo’s read", "Chie’s read"]),
        ("raft-election", 4, &["index 1", "index 3", "sale, term 1"]),
        ("figure-8", 5, &["index 2", "B, term 2"]),
    ] {
        let picture = at_beat(scene(slug), beat).sheet().draw(PHONE);
        assert!(heads.iter().all(|head| has(&picture, head)), "{slug}: {:?}", picture.labels);
    }
}

#[test]
fn a_write_that_began_before_the_window_keeps_its_column_however_late_it_ends() {
    for ms in (100..=320).step_by(20) {
        let mut player = at_beat(scene("quorum-reads"), 4);
        assert!(player.press(Press::Move(0, Time::ZERO + Span::from_ms(ms))));
        player.settle();
        let events = player.sheet().events();
        assert!(events.iter().any(|event| event.starts_with("Ada’s write: London sold")), "{ms}: {events:?}");
    }
}

#[test]
fn a_person_has_a_face_and_no_dark_tag_even_as_a_node() {
    let svg = at_beat(scene("paxos"), 1).sheet().draw(LAPTOP).svg();
    assert_eq!(svg.matches(r#"<rect class="sd-node""#).count(), 3, "the three shops");
    assert!(
        ["sd-face-ada", "sd-face-bo", "sd-client sd-c0", "sd-client sd-c1"]
            .iter()
            .all(|class| svg.contains(class))
    );
}

#[test]
fn a_phone_call_and_a_detectors_silences_are_drawn() {
    assert!(solved("linearizability", 3).labels.iter().any(|(text, _)| text == "phone call"));
    let first_silence = |beat| -> f64 {
        let labels = at_beat(scene("failure-detectors"), beat).sheet().draw(LAPTOP).labels;
        let mut silences = labels.iter().filter_map(|(text, _)| text.strip_suffix(" of silence"));
        silences.next().and_then(|time| time.split_whitespace().next()?.parse().ok()).expect("a silence")
    };
    assert!(first_silence(1) < first_silence(5), "the adaptive detector has learned to wait");
}
