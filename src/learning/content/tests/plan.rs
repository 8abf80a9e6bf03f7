//! Tests that the seat plan shows what its runs did, in whatever order the reader places the rows.

use super::*;
use crate::player::playthrough::Playthrough;

fn words(player: &Player) -> String {
    texts(&picture(player, false).shapes).join("|")
}

/// The grey customers.
fn queue(player: &Player, tall: bool) -> usize {
    groups(&picture(player, tall).shapes, "folk")
}

/// The requests that wait at the end of the shown run, and the mean time of the others, from a replay of its link.
fn replayed(player: &Player) -> (usize, f64) {
    let shared = link::decode(&player.link().expect("short enough")).expect("a link");
    let mut session = Session::new(shared.scenario).expect("a scenario that was played");
    session.seek(shared.until, u64::MAX);
    let history = &session.cluster().history().operations;
    let waits: Vec<f64> =
        history.iter().filter_map(|op| Some(op.returned?.since(op.invoked).as_ms())).collect();
    (history.len() - waits.len(), waits.iter().sum::<f64>() / waits.len() as f64)
}

#[test]
#[ignore = "slow"]
fn each_row_that_moves_shortens_the_queue_and_the_wait() {
    for order in [[0, 1], [1, 0]] {
        let mut player = Player::new(named("lightning"), &COURSE);
        let mut seen = Vec::new();
        for row in order.map(Some).into_iter().chain([None]) {
            player.settle();
            let (waiting, wait) = replayed(&player);
            assert_eq!([false, true].map(|tall| queue(&player, tall)), [waiting; 2]);
            assert!(words(&player).contains(&format!("|{wait:.0} ms")), "{wait}: {}", words(&player));
            seen.push((waiting, wait, player.sentence()));
            assert!(row.is_none_or(|row| player.press(Press::Try(row)) && !player.press(Press::Try(row))));
        }
        assert!(seen.windows(2).all(|two| two[1].1 < two[0].1 && two[1].2 != two[0].2), "{seen:?}");
        assert!(seen[0].0 > 4 * seen[2].0, "{seen:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_row_counts_as_copied_once_its_run_has_the_copy() {
    for order in [[0, 1, 2], [2, 0, 1], [1, 2, 0]] {
        let mut reader = Playthrough::<Player>::resume(named("lightning"), &COURSE, "g g g g");
        for (row, count) in order.into_iter().zip(1..) {
            reader.press(Press::Try(row));
            let shops = &reader.player().recording().snapshots[0].shops;
            assert_eq!(shops.iter().flat_map(|shop| &shop.keeps).filter(|has| **has).count(), 12 + 4 * count);
            assert!(
                words(reader.player()).contains(&format!("second copy|{count} of 3")),
                "{}",
                words(reader.player())
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_number_never_answers_a_prediction_and_follows_the_story() {
    let mut readings = Vec::new();
    play(&named("lightning"), 0, |player| {
        let words = words(player);
        assert!(!player.can_bet() || !words.contains("on sale"), "{words}");
        let reading = words.rsplit('|').skip(1).take(2).collect::<Vec<_>>().join(" ");
        if player.has_ended() && player.beat_index() > 0 && readings.last() != Some(&reading) {
            readings.push(reading);
        }
    });
    let expected = [
        "2 of 3 Rows on sale",
        "3 of 3 Rows with a second copy",
        "2 of 2 Copies that have the sale",
        "3 of 3 Rows on sale",
        "2 Seats whose copies disagree",
        "0 Seats whose copies disagree",
    ];
    assert_eq!(readings, expected);
}
