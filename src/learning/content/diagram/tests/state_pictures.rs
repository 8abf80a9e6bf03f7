//! Checks that the pictures of the nodes' state say what the scenes' runs did.

use super::*;

/// The sentences of a beat's picture. With `is_solved`, the reader has first asked for the solution.
fn picture(slug: &str, beat: usize, is_solved: bool) -> String {
    let mut player = at_beat(scenes().into_iter().find(|scene| scene.slug == slug).expect(slug), beat);
    if is_solved {
        player.press(Press::Go);
        player.settle();
    }
    let events = player.sheet().events();
    events
        .into_iter()
        .filter(|event| !event.starts_with(|first: char| first.is_ascii_digit()) || event.contains(" = "))
        .collect::<Vec<_>>()
        .join("\n")
}

#[test]
#[ignore = "slow"]
fn the_pictures_show_the_state_that_the_captions_describe() {
    for (slug, beat, is_solved, expected) in [
        ("figure-8", 5, false, "index 2: S1 B, term 2; S2 B, term 2; S3 B, term 2; S5 C, term 3."),
        ("figure-8", 8, true, "index 3: S1 D, term 4, at its commit point; S2 D, term 4; S3 D, term 4."),
        ("figure-8", 6, true, "S2 C, term 3; S3 C, term 3; S4 C, term 3; S5 C, term 3"),
        ("raft-election", 7, true, "index 2: London sale, term 1, at its commit point; Cairo sale, term 1."),
        (
            "partial-quorums",
            4,
            true,
            "write: London sold; Cairo sold.\nChie’s read: Tokyo free.\nThe sets don’t overlap.",
        ),
        ("partial-quorums", 5, true, "The sets overlap in London."),
        (
            "break-quorum",
            2,
            true,
            "Ada’s write: London sold.\nBo’s read: Cairo free.\nThe sets don’t overlap.",
        ),
        (
            "sloppy-quorums",
            3,
            true,
            "London sold; Cairo sold.\nChie’s read: Tokyo free; Seoul free.\nThe sets don’t overlap.",
        ),
        (
            "quorum-reads",
            4,
            true,
            "Chie’s read: Tokyo free; Cairo free.\nNo write had finished when Chie asked.",
        ),
        ("quorum-reads", 6, true, "The last read and write-back overlap in Cairo."),
        ("paxos-phases", 3, false, "promised: London promised 1; Cairo promised 2; Tokyo promised 2."),
        ("paxos-phases", 4, false, "accepted: London Friday (1)."),
        ("paxos-phases", 5, true, "accepted: London Friday (1); Tokyo Sunday (2)."),
        ("paxos", 2, false, "promised: London promised 1; Cairo promised 2; Tokyo promised 2."),
        ("paxos", 5, false, "accepted: London Friday (1); Cairo Sunday (2);"),
        ("raft-log", 3, false, "index 2: London sold, term 1, at its commit point; Cairo sold, term 1."),
        ("raft-election", 6, false, "index 2: London sale, term 1, at its commit point; Cairo sale, term 1."),
        ("paxos", 1, false, "accepted: London Friday (1); Cairo Friday (1).\nFriday is chosen."),
        ("paxos", 6, true, "Friday and Sunday are chosen."),
        ("break-memory", 2, true, "Friday and Sunday are chosen."),
        (
            "snapshots",
            3,
            true,
            "sent by Tokyo: London Tokyo: 3; Cairo Tokyo: empty.\n17 in balances + 3 in flight = 20.",
        ),
        ("crdt-counter", 2, false, "total: London total 9; Tokyo total 9."),
        ("break-snapshot", 2, true, "17 in balances + 0 in flight = 17."),
    ] {
        let picture = picture(slug, beat, is_solved);
        assert!(picture.contains(expected), "{slug}, beat {beat}:\n{picture}");
    }
}

fn named(slug: &str) -> Scene {
    scenes().into_iter().find(|scene| scene.slug == slug).expect(slug)
}

fn count(player: &DiagramPlayer, class: &str) -> usize {
    player
        .sheet()
        .draw(Canvas { width: 1200.0, height: 420.0 })
        .svg()
        .matches(&format!("<rect class=\"{class}\""))
        .count()
}

#[test]
#[ignore = "slow"]
fn a_counter_has_a_ticket_for_each_counted_sale_in_its_shops_colour() {
    let tickets = [1, 2, 5, 6].map(|beat| {
        let player = at_beat(named("crdt-counter"), beat);
        ["sd-ticket sd-c0", "sd-ticket sd-c2"].map(|class| count(&player, class))
    });
    assert_eq!(tickets, [[5, 4], [10, 8], [15, 8], [10, 0]]);
}

#[test]
#[ignore = "slow"]
fn siblings_keep_their_writers_colours() {
    let player = at_beat(named("version-vectors"), 3);
    // At each of two nodes, Sunday has a stripe and a place on the card.
    assert_eq!(count(&player, "sd-band sd-c1"), 4);
}

#[test]
#[ignore = "slow"]
fn only_the_highlighted_arrows_have_labels() {
    let picture = at_beat(named("paxos"), 5).sheet().draw(Canvas { width: 1200.0, height: 420.0 });
    let has = |words: &str| picture.labels.iter().any(|(text, _)| text.starts_with(words));
    assert_eq!(["promise 3", "accept 3"].map(has), [true, false]);
}
