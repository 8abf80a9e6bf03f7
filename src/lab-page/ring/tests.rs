//! Renders the ring, its count and its button without a browser.

use netsplit_lab::playback;
use netsplit_lab::setup::headline::try_scheme;
use netsplit_lab::sharding::ring;

use crate::shell::tests::driver::Driver;
use crate::shell::tests::{open_text, picture, settle, values};
use crate::widgets::prelude::*;

fn after_a_join() -> Lab {
    let mut lab = open_text(include_str!("../../../static/runs/sharding/ring.toml"));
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
fn the_status_line_explains_the_move_and_offers_the_other_scheme() {
    let (mut lab, html) = picture(after_a_join(), "status");
    assert!(html.contains("n4 takes only the keys on its own arcs") && html.contains("Try modulo"), "{html}");
    lab.apply(|lab| try_scheme(&mut lab.workspace, "modulo"));
    settle(&mut lab);
    let (lab, html) = picture(lab, "status");
    assert!(
        html.contains("keys move between the other nodes") && html.contains("Try the hash ring"),
        "{html}"
    );
    assert_eq!(values(&picture(lab, "stage").1, "data-keys-moved"), ["19"]);
}

#[test]
fn a_saved_picture_has_the_ring_while_it_is_shown() {
    let mut lab = after_a_join();
    let saved = |lab: &mut Lab| lab.map_picture(Side::A, crate::share::picture::svg).svg;
    assert!(saved(&mut lab).contains(">hash 0</text>"));
    lab.apply(|lab| ring::show(&mut lab.workspace, Side::A, false));
    assert!(!saved(&mut lab).contains("hash 0"));
}
