//! Overlapping faults whose exact words and steps matter.

use super::*;
use crate::results::status::tests::said;
use crate::state::page::emphasis::plain;
use crate::state::views::Kind;
use crate::state::views::Start;

const ISOLATE_ASHBURN: Action = Action::Site(SiteId(0), SiteAction::CutOff);

fn three_cities(choices: &[(Phrase, &str)]) -> Lab {
    let mut lab = page("#/example/three-cities");
    for (phrase, id) in choices {
        lab.apply(|lab| lab.choose_entry(Side::A, *phrase, id));
        settle(&mut lab);
    }
    play_on(&mut lab, 3_000);
    lab
}

fn after(lab: &mut Lab, steps: &[(Action, u64)]) {
    for (action, ms) in steps {
        assert!(lab.act(action.clone()));
        play_on(lab, *ms);
    }
}

fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    for _ in 0..2 {
        stepper::wait_for_steps(&mut lab);
    }
    lab
}

/// The headline of each step from the current one on, as Next reaches them.
fn walk(lab: &mut Lab) -> Vec<String> {
    stepper::walk(lab, &mut |_, _, _| {})
        .iter()
        .map(|step| format!("{} {}", step.lead, step.reason))
        .collect()
}

fn why(lab: &mut Lab) -> Vec<String> {
    stepper::open(lab);
    walk(lab)
}

#[track_caller]
fn assert_in_order(headlines: &[String], words: &[&str]) {
    let mut rest = headlines.iter();
    assert!(words.iter().all(|word| rest.any(|text| text.contains(word))), "{headlines:#?}");
}

#[test]
fn the_story_of_a_loss_starts_at_the_isolation_that_caused_it() {
    let mut lab = three_cities(&[(Phrase::Replication, "failover")]);
    let crash = (Action::Crash(NodeId(0)), 1_000);
    after(
        &mut lab,
        &[(ISOLATE_ASHBURN, 9_000), crash, (Action::HealAll, 500), (Action::Restart(NodeId(0)), 3_000)],
    );
    let steps = [
        "was cut off",
        "was elected",
        "Ashburn kept acknowledging writes",
        "crashed",
        "healed",
        "restarted",
        "were lost",
    ];
    assert_in_order(&why(&mut lab), &steps);
}

#[test]
fn a_story_reaches_back_to_a_fault_that_was_repaired_long_ago() {
    let file = r#"protocol = { name = "quorum", r = 1, w = 1 }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 500, service_ms = 0.1 }, { name = "n3", y_km = 500 }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "silent" } }, { name = "c3", home = "n3", y_km = 500, pace = { kind = "silent" } }]
        script = [
          { at = "1s", action = "isolate", site = "n3" },
          { at = "2s", action = "write", client = "c1" },
          { at = "3s", action = "heal-all" },
          { at = "30s", action = "slow", node = "n2", times = 2 },
          { at = "31s", action = "read", client = "c3" },
        ]"#;
    let mut lab = lab();
    assert!(lab.load(netsplit_scenario::format::text::parse(file).unwrap()));
    play_on(&mut lab, 32_000);
    assert_in_order(&why(&mut lab), &["n3 was cut off", "c1’s write", "healed", "n2", "stale value"]);
}

#[test]
fn next_goes_through_the_folded_part_of_a_long_list() {
    let mut lab = three_cities(&[(Phrase::Replication, "raft")]);
    for _ in 0..4 {
        let leader = lab.run(Side::A).leader().unwrap();
        after(&mut lab, &[(Action::Crash(leader), 2_500), (Action::Restart(leader), 500)]);
    }
    lab.apply(|lab| lab.workspace.open_steps(Side::A, None, Start::First));
    stepper::wait_for_steps(&mut lab);
    assert!(stepper::is_folded(&lab));
    assert_in_order(&walk(&mut lab), &["crashed", "was elected", "restarted"].repeat(4));
}

#[test]
fn an_older_link_opens_at_its_moment_on_the_nearest_step() {
    let code = "3._pokmv2UtPNeQWi4HfCrabz8JURpMUM0cMk39r75Gx6QjaKjX9muRMQLU_Nfhk7eakCuHELlsTiM08Ioo0A3wpU2ZZ6fSNJTioXPuU7yHt0";
    let moment = open(&format!("#/lab/{code}")).run(Side::A).session.now();
    for number in [9, 1] {
        let mut lab = open(&format!("#/lab/{code}?why=unserved-588&step={number},28575294868"));
        assert_eq!((lab.run(Side::A).session.now(), stepper::position(&lab)), (moment, Some(0)));
        let headlines = walk(&mut lab);
        assert_in_order(
            &headlines,
            &["crashed", "was elected", "restarted", "Isolated Ashburn", "was elected", "healed"],
        );
        assert!(headlines.iter().all(|text| !text.contains("1,776")), "{headlines:#?}");
    }
}

#[test]
fn a_link_to_a_write_that_was_never_overwritten_opens_at_its_moment_without_the_stepper() {
    let code = "3.PX2bBom9hMe8AT7QDr3ASuaj_CVD6oTNVYu9b1XID6aetDRU5xX1t7nIlvwfx7vT-FNfGIZBgc85kuxqcmlj";
    let moment = open(&format!("#/lab/{code}")).run(Side::A).session.now();
    let mut lab = open(&format!("#/lab/{code}?why=overwritten-588&step=3,33499450000"));
    assert_eq!((lab.run(Side::A).session.now(), lab.shows(Kind::Steps)), (moment, false));
    play_to(&mut lab, Time(33_499_450_000));
    assert!(lab.run_mut(Side::A).session.lost_writes().overwritten.is_empty());
    assert!(matches!(lab.status(Side::A).unwrap().why, Some(Subject::Unserved(_))));
}

#[test]
fn a_pause_names_every_client_that_it_hit() {
    let mut lab = three_cities(&[(Phrase::Replication, "multi-leader")]);
    after(&mut lab, &[(Action::Crash(NodeId(0)), 2_500), (Action::Crash(NodeId(1)), 7_000)]);
    assert!(said(&mut lab).starts_with("Writes from Ada and Bo paused for up to"), "{}", said(&mut lab));
}

#[test]
fn five_cut_links_are_one_reason() {
    let mut lab = three_cities(&[
        (Phrase::Nodes, "9"),
        (Phrase::Placement, "world"),
        (Phrase::Replication, "read-replicas"),
    ]);
    (2..7).for_each(|other| lab.toggle_link(n(1), n(other)));
    play_on(&mut lab, 4_000);
    assert_eq!(said(&mut lab), "5 clients can’t write, because 5 nodes can’t reach the primary.");
}

#[test]
fn a_crash_and_a_cut_are_both_named_with_the_quorum_that_they_break() {
    let mut lab = three_cities(&[(Phrase::Replication, "quorum")]);
    after(&mut lab, &[(Action::Crash(NodeId(1)), 200), (Action::Cut(n(1), n(3)), 4_000)]);
    let reason = "because Ashburn and Tokyo each reach fewer than the 2 of 3 nodes that they need: London is down and Ashburn–Tokyo is cut.";
    assert!(said(&mut lab).ends_with(reason), "{}", said(&mut lab));
}

#[test]
fn a_stroke_is_one_step_even_if_it_repeats_earlier_cuts() {
    let mut lab = three_cities(&[(Phrase::Nodes, "5"), (Phrase::Placement, "world")]);
    let stroke = Action::Partition(vec![vec![n(1), n(2), n(3)], vec![n(4), n(5)]]);
    after(
        &mut lab,
        &[
            (Action::Cut(n(1), n(2)), 100),
            (stroke, 0),
            (Action::Cut(n(1), n(2)), 0),
            (Action::Cut(n(4), n(5)), 100),
        ],
    );
    let steps: Vec<String> =
        lab.explain.story.steps().iter().filter(|step| step.is_fault).map(|step| plain(&step.text)).collect();
    assert!(steps.len() == 3 && steps[1].starts_with("A partition separated 3 nodes from "), "{steps:?}");
}
