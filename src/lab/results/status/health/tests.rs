//! Tests the headline and the meters while shards fail.

use netsplit_shards::health::Condition;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId, SiteId};
use netsplit_sim::sites::SiteAction;

use crate::explain::finding::bars::Look;
use crate::map::health::Trouble;
use crate::map::health::tests::running;
use crate::results::meters::with_meters;
use crate::results::status::repairs::{self, Repair};
use crate::results::status::tests::said;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on};
use crate::state::page::emphasis::plain;
use crate::state::run::side::Side;
use crate::{Lab, state::examples};

fn six_shards() -> Lab {
    let mut lab = lab();
    lab.open_example(examples::place_of("six-shards"));
    play_on(&mut lab, 3_000);
    lab
}

/// Shard B has only n9 left.
fn after_two_crashes() -> Lab {
    let mut lab = six_shards();
    for node in [0, 1] {
        lab.act(Action::Crash(NodeId(node)));
        play_on(&mut lab, 4_000);
    }
    lab
}

fn detail(lab: &mut Lab) -> String {
    plain(&lab.status(Side::A).expect("the headline is shown").detail)
}

fn red_clients(lab: &Lab) -> Vec<u16> {
    let is_red =
        |client: &u16| lab.map(Side::A).client_trouble(ClientId(*client)).is_some_and(Trouble::is_unserved);
    (0..3).filter(is_red).collect()
}

#[test]
fn two_crashes_take_down_one_shard_and_restarting_both_brings_it_back() {
    let mut lab = after_two_crashes();
    assert_eq!(
        said(&mut lab),
        "Shard B has lost its majority: only n9 is left. It has a replica, but serving needs 2 of 3."
    );
    assert_eq!(
        detail(&mut lab),
        "Some requests from 3 clients failed or were late. 12 of 60 keys are unavailable. Ada and Bo moved to other nodes."
    );
    play_on(&mut lab, 2_000);
    let cards = lab.picture(Side::A).clients;
    assert!(!red_clients(&lab).is_empty(), "a client that is served only in part is red too");
    assert!(
        red_clients(&lab).iter().all(|client| cards[*client as usize].label.ends_with("% served")),
        "{cards:?}"
    );
    assert_eq!(
        repairs::offer(&lab.workspace, Side::A, Repair::Restart).map(|(label, _)| label).as_deref(),
        Some("Restart both")
    );
    lab.apply(|lab| repairs::accept(&mut lab.workspace, Side::A, Repair::Restart));
    play_on(&mut lab, 6_000);
    assert!(lab.run(Side::A).shard_health.shards.iter().all(|shard| shard.condition == Condition::Working));
    assert_eq!(said(&mut lab), "Writes to shard B paused for 6.4\u{a0}s. No acknowledged write was lost.");
    assert_eq!(repairs::offer(&lab.workspace, Side::A, Repair::Restart).map(|(label, _)| label), None);
}

#[test]
fn why_says_which_faults_took_the_shard_down_and_why_one_replica_is_not_enough() {
    let mut lab = after_two_crashes();
    let subject = lab.status(Side::A).and_then(|status| status.why).expect("it offers Why?");
    let why = lab
        .apply(|lab| lab.explain.why.explain(&mut lab.workspace.runs[Side::A], Side::A, subject))
        .expect("it explains");
    assert_eq!(why.title, "Shard B is unavailable, with its 12 keys");
    let bars: Vec<(Look, &str)> = why.bars.iter().map(|bar| (bar.look, bar.step.text.as_str())).collect();
    assert_eq!(
        bars,
        [
            (Look::Fault, "n1 «crashed»"),
            (Look::Fault, "n2 «crashed»"),
            (Look::Failed, "Shard B serves no requests")
        ]
    );
    assert!(why.says.contains("2 of its 3 replicas") && why.says.contains("n9 can’t tell"), "{}", why.says);
}

#[test]
fn one_crash_puts_its_shards_at_risk() {
    let mut lab = six_shards();
    lab.act(Action::Crash(NodeId(0)));
    play_on(&mut lab, 7_000);
    assert!(said(&mut lab).starts_with("Writes to shard B paused for "), "{}", said(&mut lab));
    assert!(detail(&mut lab).starts_with("Shards A and B have lost a replica: n1 is down."));
    assert!(detail(&mut lab).ends_with("Ada moved to n4."), "{}", detail(&mut lab));
}

#[test]
fn only_the_client_of_an_isolated_site_turns_red() {
    let mut lab = six_shards();
    lab.act(Action::Site(SiteId(2), SiteAction::CutOff));
    play_on(&mut lab, 6_000);
    assert_eq!(said(&mut lab), "Chie is cut off from every shard: Tokyo is isolated.");
    assert_eq!(red_clients(&lab), [2]);
}

#[test]
fn a_client_is_not_said_to_be_cut_off_from_a_shard_that_only_another_client_has_lost() {
    let scenario = netsplit_scenario::format::text::parse(
        r#"keys = 12
        protocol = { name = "single" }
        partitioning = { scheme = "range", replicas = 1 }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]
        clients = [{ name = "Ada", home = "n3" }, { name = "Bo", home = "n3" }]"#,
    );
    let mut lab = running(scenario.expect("it can be read"));
    for index in [0, 1] {
        lab.act(Action::Cut(ClientId(index).into(), NodeId(index).into()));
    }
    play_on(&mut lab, 2_000);
    assert!(said(&mut lab).starts_with("Ada is cut off from shard A: "), "{}", said(&mut lab));
}

#[test]
fn the_meters_have_a_row_for_each_shard_and_compare_the_latency_of_the_same_shards() {
    let mut lab = after_two_crashes();
    let view = lab.meters_view();
    let [latency, ..] = &view.meters;
    assert_eq!(latency.subtitle, "mean, excluding B");
    assert_eq!(
        (latency.headline.number.tone.class(), latency.headline.number.metric.as_str()),
        ("latency", "")
    );
    assert_eq!(latency.strip.labels.len(), 2);
    assert!(
        view.flags.iter().all(|flag| flag.title.starts_with("Crash")) && !view.flags.is_empty(),
        "{:?}",
        view.flags
    );
    let rows = &view.by_shard.as_ref().expect("it is sharded")[0].1;
    let readings: Vec<&str> = rows.iter().take(3).map(|row| row.reading.as_str()).collect();
    assert_eq!((rows.len(), readings), (6, vec!["2 of 3 up", "1 of 3 up", "2 of 3 up"]));
    let (picture, _) = with_meters("", crate::state::geometry::Size { width: 800.0, height: 500.0 }, &view);
    assert!(picture.contains("B 1 of 3 up") && picture.contains("no majority"));
    lab.results.meters.show_by_client(true);
    assert_eq!(lab.meters_view().by_shard, Some(Vec::new()));
}

#[test]
fn the_crash_of_a_leader_is_an_election_and_then_a_new_leader() {
    let mut lab = six_shards();
    let leader = lab.run(Side::A).shard_health.shards[0].state.leader.expect("A has a leader");
    lab.act(Action::Crash(leader));
    play_on(&mut lab, 50);
    assert!(said(&mut lab).contains(" electing "), "{}", said(&mut lab));
    play_on(&mut lab, 4_000);
    assert!(detail(&mut lab).contains(" elected "), "{}", detail(&mut lab));
}
