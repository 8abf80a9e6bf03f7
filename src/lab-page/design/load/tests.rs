//! Tests what the row of controls and the meters show as the load grows.

use netsplit_lab::design::load;
use netsplit_lab::design::membership::{Newcomer, Place};
use netsplit_lab::state::geometry::Size;
use netsplit_lab::{Lab, To};

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{keep, page, picture, play, settle, values};

/// The controls of the row, and the names of the meters.
fn shown(mut lab: Lab, name: &str) -> (Lab, String, String) {
    let mut parts = Vec::new();
    for part in ["controls", "meters", "stage", "status"] {
        let (back, html) = picture(lab, part);
        keep(part, name, &html);
        parts.push(html);
        lab = back;
    }
    (lab, values(&parts[0], "data-control").join(" "), values(&parts[1], "data-meter").join(" "))
}

fn slide(lab: &mut Lab, position: &str) {
    lab.dispatch(To::Each, &|lab, side| lab.design.load_controls.release(&mut lab.workspace, side, position));
    play(lab, 170);
}

#[test]
fn the_first_screen_hides_the_load_until_it_is_asked_for() {
    let (mut lab, controls, meters) = shown(page("#/example/three-cities"), "closed");
    assert_eq!((&*controls, &*meters), ("load year watch-key add-node", "latency consistency availability"));
    load::toggle(&mut lab.workspace);
    play(&mut lab, 170);
    slide(&mut lab, "6");
    let (lab, controls, meters) = shown(lab, "open");
    assert_eq!(controls, "load load-rate load-keys year watch-key add-node");
    assert_eq!(meters, "throughput latency consistency availability");
    let (_, meters) = picture(lab, "meters");
    assert!(meters.contains("data-capacity=\"unlimited\""));
}

#[test]
fn a_hot_shard_has_a_red_bar_and_a_split_button() {
    let mut lab = page("#/example/hot-shard");
    lab.resize(Size { width: 819.0, height: 290.0 });
    settle(&mut lab);
    slide(&mut lab, "7");
    slide(&mut lab, "11");
    let (mut lab, controls, meters) = shown(lab, "hot");
    assert_eq!(controls, "load load-rate load-keys year watch-key split-hot add-node");
    assert_eq!(meters, "throughput latency consistency availability");
    lab.dispatch(To::Each, &|lab, side| lab.add(side, Newcomer::Node, &Place::Anywhere));
    settle(&mut lab);
    let (_, stage) = picture(lab, "stage");
    assert_eq!(values(&stage, "data-load").iter().filter(|level| **level == "overloaded").count(), 1);
    assert!(!values(&stage, "data-queue").is_empty());
}
