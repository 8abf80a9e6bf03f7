//! Checks the page's predictions about a partition against what then happens.

use netsplit_experiments::replication_modes;
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_test_seeds::scaled;

use super::{c, lab, n, play_on, press_item, settle};
use crate::design::setup::headline;
use crate::explain::why::lost_writes;
use crate::shell::To;
use crate::shell::tests::driver::Driver;
use crate::state::examples::{BEGINNINGS, place_of};
use crate::state::playback::bookmarks;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::{Effect, Lab, compare::side_by_side};

fn begun(number: usize) -> Lab {
    let mut lab = lab();
    lab.open_example(place_of(BEGINNINGS[number]));
    lab
}

/// PostgreSQL's old primary doesn't step down by itself.
fn heal_and_demote(lab: &mut Lab) {
    lab.act(Action::HealAll);
    lab.open_menu(Target::Endpoint(n(1)));
    press_item(lab, "demote", 0);
}

fn isolate_the_leader(lab: &mut Lab) {
    let site = lab
        .run(Side::A)
        .site_of(lab.run(Side::A).leader().map_or(n(1), Into::into))
        .expect("it is at a site");
    lab.act(Action::Site(site, netsplit_sim::sites::SiteAction::CutOff));
}

/// In every replication mode the leader's city is cut off. Where failover is manual, another node is promoted.
#[test]
#[ignore = "slow"]
fn exactly_the_writes_that_will_be_lost_are_lost() {
    let mut foreseen = 0;
    for rule in replication_modes::MODES
        .iter()
        .filter(|rule| matches!(rule.protocol, "primary-backup" | "raft" | "quorum" | "gossip"))
    {
        for seed in 0..scaled(25) {
            let mut lab = lab();
            let cluster =
                templates::round_robin("single-copy", templates::THREE_CONTINENTS, 3 + seed as usize % 3);
            assert!(lab.load(Scenario { seed, ..rule.over(&cluster).0 }));
            play_on(&mut lab, 2_000 + 37 * seed);
            isolate_the_leader(&mut lab);
            play_on(&mut lab, 300);
            let menu = lab.map(Side::A).menu_of(Target::Endpoint(n(2))).expect("n2 exists");
            if let Some(promote) = menu.items.iter().find(|item| item.name == "fail-over") {
                lab.run_command(Side::A, &promote.command);
            }
            let mut doomed: Vec<OpId> = Vec::new();
            for step in 0..60 {
                if step == 20 {
                    lab.act(Action::HealAll);
                }
                play_on(&mut lab, 100);
                doomed
                    .extend(lab.run(Side::A).writes_to_discard().into_iter().flat_map(|(_, writes)| writes));
                if lab.run(Side::A).writes_to_discard().is_some() {
                    let results = lab.run_mut(Side::A).session.check_results();
                    let holds = results.contains(&("no-lost-writes", netsplit_checkers::Verdict::Holds));
                    assert!(!holds, "{}, seed {seed}: the check contradicts the headline", rule.system);
                }
                let says_will = lost_writes::list(&mut lab.workspace, Side::A, false)
                    .is_some_and(|lost| lost.title.contains("will be"));
                assert!(!says_will || lab.run(Side::A).is_discard_certain());
            }
            if !lab.run(Side::A).is_discard_certain() {
                continue;
            }
            let machine = lab.run(Side::A).session.cluster();
            let is_lost = |op: &OpId| machine.losses().iter().any(|loss| loss.op == *op);
            assert!(doomed.iter().all(is_lost), "{}, seed {seed}", rule.system);
            // A write that is acknowledged and lost between two checks can't have been predicted.
            for loss in machine.losses().iter().filter(|loss| !doomed.contains(&loss.op)) {
                let told = machine.history().operations[loss.op.index()].returned.expect("acknowledged");
                assert!(loss.certain.since(told).as_ms() < 100.0, "{}, seed {seed}", rule.system);
            }
            assert!(rule.protocol != "raft" || doomed.is_empty());
            foreseen += machine.losses().len();
        }
    }
    assert!(foreseen > scaled(100), "{foreseen}");
}

#[test]
fn the_list_stays_after_the_repair() {
    let mut lab = begun(1);
    assert!(
        lost_writes::list(&mut lab.workspace, Side::A, false).is_none()
            && lab.picture(Side::A).lands.pieces.is_empty()
    );
    play_on(&mut lab, 3_000);
    let stage = lab.picture(Side::A);
    assert_eq!(stage.cards.iter().map(|card| card.side).collect::<Vec<_>>(), [0, 1, 1].map(Some));
    let coming = lost_writes::list(&mut lab.workspace, Side::A, false).expect("there are two primaries");
    assert!(coming.title.ends_with("writes will be lost"), "{}", coming.title);
    let (who, values) = coming.list[0].1[0].clone();
    assert_eq!((&who[..3], values.split(", ").count()), ("Ada", coming.count));
    heal_and_demote(&mut lab);
    play_on(&mut lab, 3_000);
    let lost = lost_writes::list(&mut lab.workspace, Side::A, false).expect("they stay lost");
    assert!(lost.title.ends_with("writes lost") && lost.list[0].1[0].1.starts_with(&values));
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    assert!(lost_writes::list(&mut lab.workspace, Side::A, false).is_none(), "the class guesses first");
}

#[test]
fn one_cut_link_of_three_is_not_a_partition() {
    let mut lab = begun(2);
    lab.toggle_link(n(1), n(3));
    assert_eq!(lab.run(Side::A).sides.of_node(NodeId(2)), None);
    lab.toggle_link(n(2), n(3));
    assert_eq!(lab.run(Side::A).sides.of_node(NodeId(2)), Some(1));
}

#[test]
fn a_cut_off_leaders_entries_are_shown_being_discarded() {
    let mut lab = begun(2);
    isolate_the_leader(&mut lab);
    play_on(&mut lab, 3_000);
    let [(_, old), (_, new)] =
        lab.explain.why.log_divergence(&lab.workspace, Side::A).expect("the logs part").logs;
    assert!(old[0] == new[0] && old[1].is_doomed && old[1].term < new[1].term, "{old:?} {new:?}");
    lab.act(Action::HealAll);
    play_on(&mut lab, 1_000);
    let [(_, replaced), _] =
        lab.explain.why.log_divergence(&lab.workspace, Side::A).expect("they stay in sight").logs;
    assert_eq!(replaced, new);
    assert!(lost_writes::list(&mut lab.workspace, Side::A, false).is_none());
}

#[test]
fn the_first_buyer_loses_the_seat_unless_every_replica_must_respond() {
    let mut lab = begun(0);
    let said = |lab: &mut Lab| lab.status(Side::A).expect("it is shown").text;
    lab.toggle_link(n(1), n(2));
    for person in [c(2), c(1)] {
        lab.open_menu(Target::Endpoint(person));
        press_item(&mut lab, "write", 0);
        play_on(&mut lab, 2_000);
    }
    assert!(said(&mut lab).starts_with("Ada and Chie were each sold seat 7. Each shop"));
    lab.toggle_link(n(1), n(2));
    play_on(&mut lab, 2_000);
    assert!(
        said(&mut lab).contains("the seat is Ada’s. Chie has a ticket but no seat"),
        "{}",
        said(&mut lab)
    );
    lab.switch_mode(Side::A, "synchronous");
    settle(&mut lab);
    assert!(said(&mut lab).contains("Chie got no ticket"), "{}", said(&mut lab));
}

#[test]
fn a_comparison_names_its_sides_and_begins_with_its_main_difference() {
    let mut lab = begun(1);
    play_on(&mut lab, 3_000);
    heal_and_demote(&mut lab);
    play_on(&mut lab, 3_000);
    lab.start_comparison();
    assert_eq!(lab.side_titles().expect("two runs")[1], "B: asynchronous replication");
    lab.dispatch(To::A, &|lab, _| side_by_side::apply_preset(&mut lab.workspace, 0));
    settle(&mut lab);
    assert_eq!(
        lab.side_titles().expect("two runs"),
        ["A: asynchronous replication", "B: synchronous replication"]
    );
    let table = side_by_side::table(&mut lab.workspace.runs, lab.inspect.percentiles.quantity());
    let gist: Vec<&str> = table.gist().iter().map(|row| row.figure.metric.name.as_str()).collect();
    assert_eq!(gist, ["thrown_away_writes", "meters.availability"]);
}

#[test]
fn a_saved_picture_says_what_it_shows() {
    let mut lab = begun(2);
    let now = lab.run(Side::A).session.now();
    lab.apply(|lab| bookmarks::set_caption(&mut lab.workspace, now, "Before <the> cut"));
    let effects = lab.dispatch(To::A, &|lab, side| {
        lab.save_diagram(side, "svg");
    });
    let Some(Effect::Save { text, .. }) = effects.last() else { panic!("{effects:?}") };
    assert!(text.contains(">Raft over three continents at 7.700 s: Before &lt;the&gt; cut</text>"));
    assert!(!text.contains("<style") && !text.contains("var("), "drawing programs would show it in black");
}

#[test]
fn an_examples_description_goes_once_the_run_differs_from_it() {
    let mut lab = lab();
    lab.open_example(place_of("majority-without-a-leader"));
    play_on(&mut lab, 3_000);
    lab.act(Action::HealAll);
    assert!(headline::note(lab.run(Side::A)).starts_with("n1 crashes"), "it asks for this step");
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.script.remove(0);
    assert!(lab.apply(|lab| lab.workspace.edit(Side::A, scenario)));
    assert_eq!(headline::note(lab.run(Side::A)), "");
    lab.undo();
    assert!(headline::note(lab.run(Side::A)).starts_with("n1 crashes"));
}
