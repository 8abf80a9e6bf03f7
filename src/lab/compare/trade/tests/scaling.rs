//! “Serve more”, and what the sentence's designs serve under a load of 1,400 requests a second.

use netsplit_sim::ids::ClientId;

use super::*;
use crate::design::load::{capacity, keys};
use crate::design::setup::headline::tests::begun;
use crate::design::setup::headline::{self, Phrase};
use crate::map::health::client_label;
use crate::state::run::account::clients::ClientState;

/// The first screen with a capacity, 2 s after the slider was moved to 1,400.
fn overloaded() -> Lab {
    let mut lab = first_screen(1_000);
    lab.apply(|lab| capacity::set(&mut lab.workspace, Side::A));
    settle(&mut lab);
    lab.apply(|lab| lab.design.load_controls.release(&mut lab.workspace, Side::A, "14"));
    play_on(&mut lab, 2_000);
    lab
}

fn choose(lab: &mut Lab, phrase: Phrase, id: &str) -> [f64; 2] {
    lab.choose_in_sentence(phrase, id);
    try_remedies(lab);
    row(lab, "throughput")
}

#[test]
#[ignore = "slow"]
fn the_button_shards_and_then_adds_nodes_as_the_sentence_would() {
    let mut lab = overloaded();
    assert!(headline(&mut lab).starts_with("The cluster is overloaded, because "), "{}", headline(&mut lab));
    assert_eq!(offered(&mut lab), "Serve more");
    assert!(details(&lab).starts_with("Replays this run with range sharding."), "{}", details(&lab));
    press(&mut lab);
    let [unsharded, three] = row(&lab, "throughput");
    assert!(three > 2.5 * unsharded, "{unsharded} and {three}");
    assert!(headline(&mut lab).contains("Each key has 2 replicas, not 3."), "{}", headline(&mut lab));

    assert_eq!(offered(&mut lab), "Serve more");
    assert!(details(&lab).starts_with("Replays this run with 9"), "{}", details(&lab));
    press(&mut lab);
    let [before, nine] = row(&lab, "throughput");
    assert!(before == three && nine >= 2.7 * three, "{three} and {nine}");
    let expected =
        format!("{:.1} times the throughput, for 3 times the nodes.", nine / three).replace(".0 ", " ");
    assert!(headline(&mut lab).starts_with(&expected), "{}", headline(&mut lab));
    assert_eq!(offered(&mut lab), "");

    let mut by_sentence = overloaded();
    assert_eq!(choose(&mut by_sentence, Phrase::Sharding, "range"), [unsharded, three]);
    assert_eq!(choose(&mut by_sentence, Phrase::Nodes, "9"), [three, nine]);
    assert_eq!(by_sentence.run(Side::A).session.scenario(), lab.run(Side::A).session.scenario());
}

#[test]
#[ignore = "slow"]
fn each_common_scheme_scales_but_replicas_of_every_key_do_not() {
    for (scheme, growth) in [("range", 2.4..3.2), ("ring", 2.4..3.6), ("modulo", 2.4..3.6), ("off", 0.2..0.6)]
    {
        let mut lab = overloaded();
        lab.choose_in_sentence(Phrase::Sharding, scheme);
        let [three, nine] = choose(&mut lab, Phrase::Nodes, "9");
        assert!(growth.contains(&(nine / three)), "{scheme}: {three} and {nine}");
        assert!(headline(&mut lab).contains(" times the throughput, for 3 times"), "{}", headline(&mut lab));
    }
}

#[test]
#[ignore = "slow"]
fn read_replicas_scale_a_load_of_reads() {
    let mut lab = begun("scaling-reads", 1_000);
    let [three, nine] = choose(&mut lab, Phrase::Nodes, "9");
    assert!(nine >= 2.0 * three, "{three} and {nine}");
    assert!(headline::sentence(lab.run(Side::A), lab.page()).contains("read replicas, no sharding"));
}

#[test]
#[ignore = "slow"]
fn a_hot_key_gets_its_reason_and_no_button() {
    for scheme in ["off", "range"] {
        let mut lab = overloaded();
        lab.choose_in_sentence(Phrase::Sharding, scheme);
        lab.apply(|lab| keys::choose(&mut lab.workspace, Side::A, "hot"));
        settle(&mut lab);
        play_on(&mut lab, 1_000);
        assert_eq!(offered(&mut lab), "", "{scheme}");
        let said = headline(&mut lab);
        assert!(said.contains("because one key, k1, gets") && said.contains("can’t be split"), "{said}");
    }
}

#[test]
#[ignore = "slow"]
fn a_run_that_is_too_long_to_try_gets_a_notice() {
    let mut lab = overloaded();
    while lab.run(Side::A).session.cluster().totals().events < 1_000_000 {
        play_on(&mut lab, 10_000);
    }
    lab.apply(|lab| lab.design.load_controls.release(&mut lab.workspace, Side::A, "15"));
    play_on(&mut lab, 2_000);
    assert_eq!(offered(&mut lab), "");
    let notices = lab.workspace.out.notices();
    assert_eq!(
        notices.iter().filter(|notice| notice.text == super::super::texts::CANT_TRY_SCALING).count(),
        1
    );
}

#[test]
#[ignore = "slow"]
fn the_cards_of_equal_clients_average_to_the_availability_meter() {
    let mut lab = first_screen(1_000);
    lab.apply(|lab| capacity::set(&mut lab.workspace, Side::A));
    settle(&mut lab);
    lab.apply(|lab| lab.design.load_controls.release(&mut lab.workspace, Side::A, "16"));
    play_on(&mut lab, 2_000);
    assert_eq!(offered(&mut lab), "Serve more");
    press(&mut lab);
    let meter = 100.0 * lab.meters_view().meters[2].headline.number.value().expect("it has a number");
    let run = lab.run(Side::A);
    let served = |(client, state): (u16, &ClientState)| {
        client_label(lab.map(Side::A), ClientId(client), state.trouble?)
            .strip_suffix("% served")?
            .parse::<f64>()
            .ok()
    };
    let cards: Vec<f64> = (0..).zip(&run.account.clients).filter_map(served).collect();
    assert!(
        cards.len() == 3 && (cards.iter().sum::<f64>() / 3.0 - meter).abs() < 1.0,
        "{cards:?} and {meter}"
    );
}
