//! A link carries the diagram's settings, from a scene into the lab and from there to others.

use std::rc::Rc;

use netsplit_content::diagram::DiagramPlayer;
use netsplit_content::player::bundle::COURSE;
use netsplit_content::player::playthrough::Playthrough;
use netsplit_content::scene::{Stage, pack};
use netsplit_content::{Performer, Scene};
use netsplit_diagram::edit::{Grip, Handle, Place};
use netsplit_diagram::timestamps::Timestamps;
use netsplit_diagram::{Canvas, Overlay, View, draw};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::linked_view::{example, open, share, suffix};
use super::packed_scenes;
use crate::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::play_on;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;

fn scenes() -> Vec<Scene> {
    let scenes = pack::unpack(&packed_scenes(Stage::Diagram), &[]).expect("what was packed");
    scenes.into_iter().filter(|scene| scene.stage == Stage::Diagram).collect()
}

/// The view at a scene's end, and the address of its “Open in the lab”.
fn finish(scene: &Scene) -> (View, String) {
    let mut reader = Playthrough::<DiagramPlayer>::new(Rc::new(scene.clone()), &COURSE);
    reader.skip_to_end();
    let player = reader.player();
    (
        player.setup().view.clone(),
        format!("#/lab/{}{}", player.link().expect("short enough"), player.lab_view()),
    )
}

/// The lab's diagram, drawn with its own view or with another.
fn picture(lab: &mut Lab, other: Option<&View>) -> String {
    lab.inspect.update_diagram(&lab.workspace, Side::A);
    let (recording, view) = lab.inspect.views[Side::A].spacetime.shown().expect("it is recorded");
    draw(recording, other.unwrap_or(view), &Overlay::default(), Canvas::SLIDE).svg()
}

#[test]
#[ignore = "slow"]
fn every_diagram_scene_opens_on_its_own_diagram_and_share_keeps_it() {
    let scenes = scenes();
    assert!(scenes.len() >= 55);
    for scene in scenes {
        let (view, address) = finish(&scene);
        let mut lab = open(&address);
        assert!(lab.shows_scene_diagram(), "{address}");
        assert!(lab.workspace.out.notices().is_empty(), "{}", scene.slug);
        let shown = picture(&mut lab, None);
        // The lab's axis agrees with its playhead, which is at the window's end.
        let expected = picture(&mut lab, Some(&View { zero: Time::ZERO, now: view.to, ..view }));
        assert!(shown == expected, "{}: {}", scene.slug, suffix(&address));
        assert!(picture(&mut open(&share(&mut lab)), None) == shown, "{}", scene.slug);
    }
}

#[test]
fn a_scenes_words_go_into_an_embed_but_not_into_the_next_run() {
    let paxos = scenes().into_iter().find(|scene| scene.slug == "paxos").expect("it exists");
    let mut lab = open(&finish(&paxos).1);
    let shown = picture(&mut lab, None);
    assert!(shown.contains("Friday") && !shown.contains("v1") && !shown.contains(">c1<"));
    let is_bos_start =
        |grip: &Grip| matches!(grip.handle, Handle::Step(..)) && Place::Lane(NodeId(4).into()) == grip.place;
    assert!(lab.inspect.views[Side::A].spacetime.grips(lab.run(Side::A)).iter().any(is_bos_start));
    let shared = share(&mut lab);
    assert!(picture(&mut open(&shared.replace("#/lab/", "#/embed/diagram/")), None) == shown);
    lab.apply(|lab| lab.open_address("#/example/three-cities", None));
    assert_eq!(suffix(&share(&mut lab)), "tab=spacetime&full");
    assert!(!lab.shows_scene_diagram());
}

#[test]
fn share_keeps_what_the_user_has_hidden_while_the_diagram_is_open() {
    let mut sender = example("three-cities");
    play_on(&mut sender, 1_000);
    let (filter, name) =
        (&mut sender.inspect.views[Side::A].spacetime.filter, &sender.workspace.runs[Side::A].names.nodes[2]);
    let view = format!("tab=spacetime&hide-lanes={name}&hide=request&timestamps=vector");
    filter.toggle_lane(NodeId(2).into());
    filter.toggle_kind("request");
    filter.timestamps = Some(Timestamps::Vector);
    assert_eq!(suffix(&share(&mut sender)), "");
    sender.workspace.page.panel = Some(Panel::SPACE_TIME);
    let link = share(&mut sender);
    assert_eq!(suffix(&link), view);
    assert!(picture(&mut open(&link), None) == picture(&mut sender, None));
}

#[test]
#[ignore = "slow"]
fn any_state_picture_can_be_drawn_for_any_run() {
    for id in ["three-cities", "raft-on-a-ring"] {
        let mut sender = example(id);
        play_on(&mut sender, 2_000);
        sender.workspace.page.panel = Some(Panel::SPACE_TIME);
        let plain = share(&mut sender);
        for state in ["logs", "quorums", "acceptors", "channels"] {
            let link = format!("{plain}&state={state}");
            let mut lab = open(&link);
            assert!(picture(&mut lab, None).contains("sd-axis") && share(&mut lab) == link, "{id} {state}");
        }
    }
}

#[test]
fn invalid_settings_are_ignored_and_words_stay_text() {
    let mut sender = example("three-cities");
    play_on(&mut sender, 1_000);
    sender.workspace.page.panel = Some(Panel::SPACE_TIME);
    let (plain, name) = (share(&mut sender), sender.run(Side::A).names.nodes[0].clone());
    for view in [
        "window=5,5&lanes=,Oslo&hide=Nothing&timestamps=&bands=x&words=v1,%00:a",
        "window=NaN,inf&hide-lanes&senders=%&clocks=%FF",
        "window=-1,1e99",
    ] {
        assert_eq!(share(&mut open(&format!("{plain}&{view}"))), plain, "{view}");
    }
    let mut lab = open(&format!("{plain}&lanes={name},{name}&words={name}:%3Cb%3E"));
    let shown = picture(&mut lab, None);
    assert!(shown.matches(">&lt;b&gt;<").count() == 1 && !shown.contains("<b>"), "{shown}");
}
