//! Renders the ring, its count and its button without a browser.

use netsplit_lab::design::setup::headline::try_scheme;
use netsplit_lab::design::sharding::ring;
use netsplit_lab::state::playback;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{open_text, picture, settle, values};
use crate::state::widgets::prelude::*;

const RING: &str = include_str!("../../../../static/runs/sharding/fifth-node-ring.toml");
const MODULO: &str = include_str!("../../../../static/runs/sharding/fifth-node-modulo.toml");

fn after_a_join() -> Lab {
    let mut lab = open_text(include_str!("../../../../static/runs/sharding/ring.toml"));
    lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(900_000_000)));
    settle(&mut lab);
    lab
}

#[test]
fn the_count_of_moved_keys_is_there_with_and_without_the_ring() {
    let (mut lab, html) = picture(after_a_join(), "stage");
    assert_eq!([values(&html, "data-ring"), values(&html, "data-keys-moved")], [[""], ["6"]]);
    assert_eq!(values(&html, "data-done"), ["true"]);
    assert!(html.contains(">6 of 24 keys moved to n4. Modulo would move 19.<"));
    lab.apply(|lab| ring::show(&mut lab.workspace, Side::A, false));
    let (_, html) = picture(lab, "stage");
    assert!(values(&html, "data-ring").is_empty() && values(&html, "data-keys-moved") == ["6"]);
}

#[test]
fn the_headline_explains_the_move_and_offers_the_other_scheme() {
    let (mut lab, html) = picture(after_a_join(), "status");
    assert!(
        html.contains(">n4</span> takes only the keys on its own arcs") && html.contains("Try modulo"),
        "{html}"
    );
    lab.apply(|lab| try_scheme(&mut lab.workspace, "modulo"));
    settle(&mut lab);
    let (lab, html) = picture(lab, "status");
    assert!(
        html.contains("keys move between the other nodes") && html.contains("Try the hash ring"),
        "{html}"
    );
    assert_eq!(values(&picture(lab, "stage").1, "data-keys-moved"), ["19"]);
}

/// Lets n5 join one of the two examples.
fn fifth_node(example: &str) -> Lab {
    let mut lab =
        open_text(&format!("script = [{{ at_ms = 1000, action = \"join\", node = \"n5\" }}]\n{example}"));
    lab.apply(|lab| playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(1_500_000_000)));
    settle(&mut lab);
    lab
}

#[test]
fn the_two_examples_predict_each_other_and_the_ring_moves_a_fifth() {
    let (lab, ring) = picture(fifth_node(RING), "stage");
    let alternative = |lab: &Lab| lab.run(Side::A).moves.change.as_ref()?.alternative.map(|(_, moved)| moved);
    assert_eq!([&lab, &fifth_node(MODULO)].map(alternative), [Some(34), Some(8)]);
    assert_eq!(ring.matches(r#"class="ring-legend""#).count(), 2);
    let status = picture(lab, "status").1;
    assert!(status.contains("8 of 40 keys move to "), "{status}");
    let sources = r#"from <span translate="no">n3</span> and <span translate="no">n4</span>"#;
    assert!(status.contains(sources) && !status.contains("even share"), "{status}");
    let modulo = picture(fifth_node(MODULO), "status").1;
    assert!(modulo.contains("34 of 40 keys move."), "{modulo}");
}

#[test]
fn the_headline_says_why_a_ring_moves_far_from_an_even_share() {
    let status = picture(fifth_node(&RING.replace("virtual_nodes = 4", "virtual_nodes = 2")), "status").1;
    assert!(status.contains("An even share is about 8 keys, but"), "{status}");
}

#[test]
fn a_saved_picture_has_the_ring_while_it_is_shown() {
    let mut lab = after_a_join();
    let saved = |lab: &mut Lab| lab.map_picture(Side::A, crate::teach::share::picture::svg).svg;
    assert!(saved(&mut lab).contains(">hash 0</text>"));
    lab.apply(|lab| ring::show(&mut lab.workspace, Side::A, false));
    assert!(!saved(&mut lab).contains("hash 0"));
}
