//! The headline, checked against what the clients see.

pub(crate) mod offers;
mod summaries;

use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};
use netsplit_scenario::metrics::meters::is_served;
use netsplit_scenario::model::cities::City;
use netsplit_scenario::model::{ParameterValue, Partitioning};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::NodeId;
use netsplit_sim::sites::SiteAction;

use crate::design::setup::headline;
use crate::explain::stepper::tests::explanation;
use crate::explain::why::lost_writes;
use crate::explain::why::tests::{
    ASHBURN, ONE, RAFT, SYNCHRONOUS, TOKYO, all_faults, all_protocols, failed_over, heal, isolate,
    three_cities,
};
use crate::map::health::tests::running;
use crate::results::status;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::page::emphasis::{Screens, pieces, plain};
use crate::state::run::causes::Subject;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::side::Side;
use crate::state::views::Start;
use crate::{Lab, state::examples};

/// The most characters that fit in two lines on a phone, beside two buttons.
const TWO_LINES: usize = 74;

pub(crate) fn said(lab: &mut Lab) -> String {
    plain(&lab.status(Side::A).expect("the headline is shown").text)
}

#[test]
fn it_invites_a_gesture_and_then_names_the_backup_that_stops_writes() {
    let mut lab = lab();
    lab.open_example(examples::place_of(examples::WELCOME));
    assert_eq!(said(&mut lab), "Drag a node or click a link to cut it, and watch what changes.");
    lab.act(Action::Cut(NodeId(0).into(), NodeId(1).into()));
    play_on(&mut lab, 2_000);
    assert_eq!(
        said(&mut lab),
        "No write can commit, because the primary waits for every backup and can’t reach London."
    );
    assert!(
        status::can_heal(lab.run(Side::A))
            && matches!(lab.status(Side::A).and_then(|status| status.why), Some(Subject::Unserved(_)))
    );
    heal(&mut lab, 5_000);
    assert!(
        said(&mut lab).starts_with("Writes paused for 2.1") && !status::can_heal(lab.run(Side::A)),
        "{}",
        said(&mut lab)
    );
}

#[test]
fn a_paused_leader_is_not_called_missing() {
    let mut lab = three_cities(RAFT);
    let leader = lab.run(Side::A).leader().expect("it has one");
    lab.act(Action::Pause(leader));
    play_on(&mut lab, 50);
    let expected = format!("The leader, {}, is paused.", lab.run(Side::A).node_name(leader));
    assert!(said(&mut lab).starts_with(&expected), "{}", said(&mut lab));
}

#[test]
fn a_link_that_the_primary_does_not_use_changes_nothing() {
    let mut lab = three_cities(SYNCHRONOUS);
    lab.act(Action::Cut(NodeId(1).into(), NodeId(2).into()));
    play_on(&mut lab, 3_000);
    assert_eq!(said(&mut lab), "London–Tokyo is cut, but the primary doesn’t need that link.");
}

#[test]
fn a_leaderless_partition_has_stale_reads_and_then_overwritten_writes() {
    let mut lab = three_cities(ONE);
    isolate(&mut lab, TOKYO, 3_000);
    assert_eq!(
        said(&mut lab),
        "Some reads are stale, because every replica keeps responding, but writes can’t cross the partition."
    );
    heal(&mut lab, 2_000);
    assert!(said(&mut lab).contains("overwritten because of the fault"), "{}", said(&mut lab));
}

#[test]
fn lost_writes_are_counted_by_their_cause() {
    let mut lab = failed_over();
    let doomed = lost_writes::count(lab.run_mut(Side::A));
    assert!(said(&mut lab).starts_with(&format!("{doomed} acknowledged writes will be lost")));
    heal(&mut lab, 2_000);
    let text = said(&mut lab);
    let numbers: Vec<usize> = text.split(' ').filter_map(|word| word.parse().ok()).collect();
    assert!(text.contains("to a cut") && text.contains("to the old primary"), "{text}");
    assert_eq!(
        [numbers[0], numbers[1..].iter().sum()],
        [lab.run_mut(Side::A).session.lost_writes().discarded.len(); 2]
    );
}

#[test]
fn it_says_why_there_is_no_leader() {
    let mut lab = three_cities(RAFT);
    isolate(&mut lab, ASHBURN, 0);
    isolate(&mut lab, TOKYO, 3_000);
    assert_eq!(
        said(&mut lab),
        "There’s no working leader: no node can reach a majority (2 of 3), because Ashburn and Tokyo are isolated."
    );
}

#[test]
fn it_gives_nothing_away_before_the_reveal_or_from_a_nodes_viewpoint() {
    let mut lab = failed_over();
    lab.run_mut(Side::A).viewpoint = Some(NodeId(0));
    assert_eq!(lab.status(Side::A), None);
    lab.run_mut(Side::A).viewpoint = None;
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    assert_eq!(lab.status(Side::A), None);
}

/// The sentence's claims are checked against what the clients then see.
#[test]
#[ignore = "slow"]
fn it_is_true_and_short_for_every_protocol_and_fault() {
    for scenario in all_protocols() {
        for fault in all_faults() {
            let mut lab = lab();
            assert!(lab.load(scenario.clone()));
            play_on(&mut lab, 2_500);
            for action in [None, Some(fault.clone()), Some(Action::HealAll)] {
                action.clone().map(|action| lab.act(action));
                play_on(&mut lab, 3_000);
                settle(&mut lab);
                let (status, now) =
                    (lab.status(Side::A).expect("it is shown"), lab.run(Side::A).session.now());
                let (text, about) =
                    (plain(&status.text), format!("{:?}, {fault:?}: {status:?}", scenario.protocol));
                let short = pieces(&status.text).into_iter().filter(|piece| piece.screens != Screens::Wide);
                assert!(short.map(|piece| piece.text.chars().count()).sum::<usize>() <= TWO_LINES, "{about}");
                let operations = &lab.run(Side::A).session.cluster().history().operations;
                let recent = || operations.iter().filter(|one| now.since(one.invoked).as_ms() < 2_000.0);
                let commits = recent().any(|one| one.call.writes().is_some() && one.outcome.is_success());
                let fails = recent().any(|one| one.returned.is_some() && !is_served(one.outcome));
                assert!(!(commits && text.starts_with("No write can commit")), "{about}");
                assert!(commits || !text.contains("can still commit"), "{about}");
                assert!(!fails || status.why.is_some(), "{about}");
                if let Some(subject) = status.why {
                    lab.apply(|lab| {
                        lab.workspace.open_steps(Side::A, Some(subject), Start::Here);
                    });
                    assert!(explanation(&mut lab).is_some(), "{about}");
                    lab.apply(|lab| lab.workspace.close_explanation());
                }
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_example_keeps_its_note_in_sight() {
    for number in (0..examples::ALL.len()).filter(|number| *number != examples::place_of(examples::WELCOME)) {
        let mut lab = lab();
        lab.open_example(number);
        play_on(&mut lab, 20);
        let (note, text) = (headline::note(lab.run(Side::A)).to_owned(), said(&mut lab));
        assert!(text == note || status::long_note(&lab.workspace) == Some(&note), "{note}: {text}");
    }
}

#[test]
#[ignore = "slow"]
fn every_example_has_a_sentence_and_an_explanation_under_faults() {
    for number in 0..examples::ALL.len() {
        let mut lab = lab();
        lab.open_example(number);
        settle(&mut lab);
        let node = |number| NodeId(number).into();
        for action in [None, None, None, Some(Action::Isolate(node(0))), Some(Action::HealAll)] {
            action.clone().map(|action| lab.act(action));
            play_on(&mut lab, 2_200);
            let status = lab.status(Side::A).expect("it is shown");
            assert!(!status.text.is_empty());
            if let Some(subject) = status.why {
                lab.apply(|lab| {
                    lab.workspace.open_steps(Side::A, Some(subject), Start::Here);
                });
                let why = explanation(&mut lab).unwrap_or_else(|| panic!("example {number}: {status:?}"));
                assert!(!why.terms.contains("bug"), "example {number}: {why:?}");
                lab.apply(|lab| lab.workspace.close_explanation());
            }
        }
    }
}

#[test]
fn a_retry_storm_is_blamed_on_the_queue_after_its_trigger_is_over() {
    let mut lab = lab();
    lab.open_example(examples::place_of("retry-storm"));
    play_on(&mut lab, 6_600);
    assert!(said(&mut lab).ends_with("because n1 is overloaded."), "{}", said(&mut lab));
}

#[test]
fn a_move_changes_the_round_trip_that_writes_wait_for() {
    let mut lab = three_cities(SYNCHRONOUS);
    assert_eq!(said(&mut lab), "Every write waits for the farthest backup, Tokyo: a 109 ms round trip.");
    let singapore = City::find("Singapore").expect("it is known").place;
    lab.act(Action::Site(TOKYO, SiteAction::Move(singapore)));
    play_on(&mut lab, 1_000);
    assert!(said(&mut lab).contains(": a 15"), "{}", said(&mut lab));
    let mut lab = three_cities(RAFT);
    assert!(said(&mut lab).contains(", which completes a majority"), "{}", said(&mut lab));
}

#[test]
fn when_no_client_can_write_it_says_so() {
    for protocol in [r#"name = "chain""#, r#"name = "lock""#, r#"name = "broadcast", delivery = "total""#] {
        let mut lab = three_cities(protocol);
        assert!(lab.act(Action::Crash(NodeId(0))));
        play_on(&mut lab, 4_000);
        assert_eq!(said(&mut lab), "No write succeeds, because Ashburn is down.", "{protocol}");
    }
}

#[test]
fn it_mentions_a_successful_failover() {
    let mut lab = three_cities(RAFT);
    let old = lab.run(Side::A).leader().expect("it has a leader");
    assert!(lab.act(Action::Crash(old)));
    play_on(&mut lab, 8_000);
    let (text, run) = (said(&mut lab), lab.run(Side::A));
    let new = run.place_name(run.leader().expect("it has a new leader").into());
    assert!(
        text.contains(" is down.") && text.contains(&format!("{new} has taken over as leader")),
        "{text}"
    );
}

#[test]
fn among_nine_sharded_nodes_it_names_both_crashes_and_never_denies_a_failure() {
    let mut partitioning = Partitioning::new("ring");
    partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(3));
    let nine = round_robin("raft", THREE_CONTINENTS, 9);
    let mut lab = running(Scenario { keys: 24, partitioning: Some(partitioning), ..nine });
    let mut has_failed = false;
    for node in [0, 1] {
        assert!(lab.act(Action::Crash(NodeId(node))));
        for _ in 0..16 {
            play_on(&mut lab, 500);
            let status = lab.status(Side::A).expect("it is shown");
            let (text, run) = (plain(&(status.text + &status.detail)), lab.run(Side::A));
            let mut requests = run.session.cluster().history().operations.iter();
            has_failed =
                requests.any(|one| one.invoked.as_ms() > 4_000.0 && is_unserved(one, run.session.now()));
            assert!(!(has_failed && text.contains("no request is failing")), "{text}");
            let names_both = text.contains("n1") && (node == 0 || text.contains("n2"));
            assert!(names_both || text.contains("lost its majority: only n"), "{text}");
        }
    }
    assert!(has_failed);
}

#[test]
fn a_chain_has_a_path_instead_of_a_round_trip() {
    let mut lab = three_cities(r#"name = "chain""#);
    assert!(said(&mut lab).ends_with("on the path London → Ashburn → London → Tokyo."), "{}", said(&mut lab));
}

#[test]
fn a_paxos_proposer_waits_for_an_acceptor_and_not_for_the_other_proposer() {
    let text = include_str!("../../../../../static/runs/consensus/paxos-overtaken.toml");
    let lab = running(netsplit_scenario::format::text::parse(text).expect("it is valid"));
    let steady = super::steady::steady_state(
        lab.run(Side::A),
        super::Context::Nothing,
        &lab.map(Side::A).recent_writes(),
    );
    assert_eq!(plain(&steady.text), "Writes from Bo wait for n2: a 36.6 ms round trip.");
}

#[test]
fn a_new_fault_does_not_hide_the_requests_that_have_just_timed_out() {
    let mut lab = lab();
    let has_transactions = |number: usize| {
        lab.open_example(number);
        lab.run(Side::A).session.about().transactions
    };
    assert!((0..examples::ALL.len()).any(has_transactions));
    play_on(&mut lab, 340);
    assert!(lab.act(Action::Cut(NodeId(0).into(), NodeId(2).into())));
    for _ in 0..8 {
        assert!(!said(&mut lab).contains("no request is failing"), "{}", said(&mut lab));
        play_on(&mut lab, 20);
    }
}

#[test]
fn a_refused_change_is_the_headline_until_the_next_one() {
    let mut lab = crate::shell::tests::lab();
    assert!(lab.load(round_robin("raft", THREE_CONTINENTS, 3)));
    lab.shard_by(Side::A, "range");
    settle(&mut lab);
    play_on(&mut lab, 4_000);
    lab.apply(|lab| lab.design.sharding.reshape(&mut lab.workspace, Side::A, Reshape::Leave(NodeId(1))));
    play_on(&mut lab, 1_000);
    lab.tick(16.0, &mut || true);
    let reason = "there would be fewer nodes than replicas per shard.";
    assert_eq!(
        plain(&lab.status(Side::A).unwrap().text),
        format!("The change was refused, because {reason}")
    );
    assert!(lab.workspace.out.notices().iter().any(|notice| notice.text.ends_with(reason)));
    lab.act(Action::Slow(NodeId(2), 2));
    assert!(!lab.status(Side::A).unwrap().text.contains("refused"));
}
