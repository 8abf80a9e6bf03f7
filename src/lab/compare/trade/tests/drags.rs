//! The headline and the button after a drag.

use netsplit_sim::sites::{Coordinates, SiteAction};

use super::*;
use crate::design::setup::headline::{self as sentence, Phrase};

const CHENNAI: Coordinates = Coordinates { latitude: 3.1, longitude: 87.7 };
const PERTH: Coordinates = Coordinates { latitude: -32.0, longitude: 115.9 };
const PARIS: Coordinates = Coordinates { latitude: 48.9, longitude: 2.4 };

fn move_tokyo(lab: &mut Lab, to: Coordinates) {
    assert!(lab.act(Action::Site(TOKYO, SiteAction::Move(to))));
}

#[test]
fn a_slower_cluster_is_offered_speed_and_then_fresh_reads_even_while_it_is_paused() {
    let mut lab = first_screen(5_000);
    assert_eq!(offered(&mut lab), "", "nothing is wrong yet");
    move_tokyo(&mut lab, CHENNAI);
    assert_eq!(offered(&mut lab), "Respond faster");
    assert!(
        headline(&mut lab)
            .starts_with("Writes are slower, because every write waits for the farthest backup")
    );
    let promised = details(&lab).replace('\u{a0}', " ");
    press(&mut lab);
    let ([slow, fast], [_, stale], [_, lost]) =
        (row(&lab, "write-ms"), row(&lab, "stale"), row(&lab, "lost"));
    assert!(slow > 200.0 && fast < 2.0 && stale > 5.0 && lost > 0.0);
    let gain = format!("rites take {fast:.1} ms, not {slow:.0}");
    assert!(
        promised.contains(&gain.replace(", not", " instead of"))
            && promised.contains(&format!("{lost} writes are overwritten")),
        "{promised}"
    );
    assert!(headline(&mut lab).starts_with(&format!("W{gain}. {lost} writes are overwritten and ")));
    assert!(lab.picture(Side::A).links.iter().all(|link| link.limit.is_none()));

    assert_eq!(offered(&mut lab), "Keep reads fresh");
    assert!(details(&lab).starts_with("Replays this run with semisynchronous"), "{}", details(&lab));
    press(&mut lab);
    assert!(headline(&mut lab).starts_with(&format!("Stale reads fall from {stale} to 0. Writes take 13")));
    assert_eq!(offered(&mut lab), "");
}

#[test]
fn a_drag_that_makes_requests_faster_gets_no_offer() {
    let mut lab = first_screen(5_000);
    move_tokyo(&mut lab, PARIS);
    assert_eq!(offered(&mut lab), "");
    assert!(headline(&mut lab).starts_with("Writes are faster. "), "{}", headline(&mut lab));
}

#[test]
fn under_the_faster_design_a_drag_changes_only_when_writes_are_visible() {
    let mut lab = first_screen(5_000);
    lab.switch_mode(Side::A, "multi-leader");
    try_remedies(&mut lab);
    move_tokyo(&mut lab, PERTH);
    assert_ne!(offered(&mut lab), "Respond faster");
    let headline = headline(&mut lab);
    assert!(
        lab.table().is_none() && headline.starts_with("A write is visible everywhere after "),
        "{headline}"
    );
    let pair = lab.compare.trade.drag.as_ref().and_then(|drag| drag.pair()).expect("it has been tried");
    let [old, new] = pair.both(|outcome| outcome.totals().stale_reads());
    assert!(
        old != new && old.abs_diff(new).pow(2) <= 4 * (old + new),
        "the case needs noise: {old} and {new}"
    );
    assert!(
        headline.contains("Requests take as long as before.") && !headline.contains("tale"),
        "{headline}"
    );
}

#[test]
#[ignore = "slow"]
fn without_a_fault_the_button_never_returns_to_a_design() {
    let modes = sentence::choices(first_screen(0).run(Side::A), Phrase::Replication);
    for (mode, timeout_ms) in modes.iter().flat_map(|mode| [(mode.id, 1_650.0), (mode.id, 250.0)]) {
        let mut lab = first_screen(0);
        lab.switch_mode(Side::A, mode);
        lab.enter("timeout_ms", &setup::controls::Entry::Number(timeout_ms), true);
        play_on(&mut lab, 3_000);
        move_tokyo(&mut lab, PERTH);
        let mut seen = vec![mode.to_owned()];
        while !(play_on(&mut lab, 3_000), offered(&mut lab)).1.is_empty() {
            press(&mut lab);
            let design = sentence::replication::current(lab.run(Side::A)).id.to_owned();
            assert!(!seen[1..].contains(&design), "{seen:?}, and {design} again");
            seen.push(design);
        }
    }
}
