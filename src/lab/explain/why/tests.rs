//! The explanations of stale reads, lost writes and unserved requests.

mod causes;

use netsplit_checkers::VerdictKind;
use netsplit_experiments::replication_modes;
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::ids::{NodeId, OpId, SiteId};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::{Subject, witness};
use crate::Lab;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::Look;
use crate::explain::finding::evidence::Necessity;
use crate::explain::stepper::tests::{explanation, go_to_answer};
use crate::results::status::tests::said;
use crate::shell::To;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::page::emphasis::plain;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::side::Side;
use crate::state::views::Start;

pub(crate) const SYNCHRONOUS: &str = r#"name = "primary-backup", acks = 2"#;
pub(crate) const ASYNCHRONOUS: &str = r#"name = "primary-backup", acks = 0"#;
pub(crate) const RAFT: &str = r#"name = "raft""#;
pub(crate) const ONE: &str = r#"name = "quorum", r = 1, w = 1"#;
pub(crate) const ASHBURN: SiteId = SiteId(0);
pub(crate) const TOKYO: SiteId = SiteId(2);

/// Ada in Ashburn, Bo in London and Chie in Tokyo, each beside one node, after three seconds.
pub(crate) fn three_cities(protocol: &str) -> Lab {
    let text = format!(
        "protocol = {{ {protocol} }}\nnodes = [{{ name = \"a\" }}, {{ name = \"b\" }}, {{ name = \"c\" }}]"
    );
    let protocol = netsplit_scenario::format::text::parse(&text).expect("a scenario").protocol;
    let mut scenario =
        Scenario { protocol, ..templates::round_robin("raft", templates::THREE_CONTINENTS, 3) };
    templates::fit_to_distances(&mut scenario);
    let mut lab = lab();
    assert!(lab.load(scenario));
    play_on(&mut lab, 3_000);
    settle(&mut lab);
    lab
}

pub(crate) fn isolate(lab: &mut Lab, site: SiteId, ms: u64) {
    assert!(lab.act(Action::Site(site, SiteAction::CutOff)));
    play_on(lab, ms);
}

pub(crate) fn heal(lab: &mut Lab, ms: u64) {
    assert!(lab.act(Action::HealAll));
    play_on(lab, ms);
}

/// Ashburn accepts writes for two seconds before London is promoted, and for two seconds afterwards.
pub(crate) fn failed_over() -> Lab {
    let mut lab = three_cities(ASYNCHRONOUS);
    isolate(&mut lab, ASHBURN, 2_000);
    let force = lab.run(Side::A).session.about().commands.iter().position(|command| command.id == "force");
    assert!(lab.act(Action::Command(NodeId(1), force.expect("it has the command") as u8, None)));
    play_on(&mut lab, 2_000);
    lab
}

/// The default settings of every protocol, and every entry of the menu.
pub(crate) fn all_protocols() -> Vec<Scenario> {
    let cluster = |id| templates::round_robin(id, templates::THREE_CONTINENTS, 3);
    let defaults = netsplit_protocols::ALL.iter().map(|entry| cluster((entry.about)().id));
    defaults.chain(replication_modes::MODES.iter().map(|rule| rule.over(&cluster("single")).0)).collect()
}

pub(crate) fn all_faults() -> Vec<Action> {
    let node = NodeId;
    vec![
        Action::Site(ASHBURN, SiteAction::CutOff),
        Action::Site(TOKYO, SiteAction::CutOff),
        Action::Cut(node(0).into(), node(1).into()),
        Action::Cut(node(1).into(), node(2).into()),
        Action::Crash(node(0)),
        Action::Pause(node(2)),
        Action::Wipe(node(0)),
    ]
}

/// Long enough for a read to miss a write without any fault.
fn with_stale_reads() -> Lab {
    let mut lab = three_cities(ONE);
    play_on(&mut lab, 20_000);
    lab
}

fn explained(lab: &mut Lab, subject: Subject) -> Finding {
    lab.apply(|lab| crate::explain::stepper::open(&mut lab.workspace, Side::A, subject));
    settle(lab);
    explanation(lab).unwrap_or_else(|| panic!("{subject:?} has no explanation"))
}

fn bars(explanation: &Finding) -> Vec<String> {
    explanation.bars.iter().map(|bar| plain(&bar.step.text).replace('\u{a0}', " ")).collect()
}

fn stale_reads(lab: &mut Lab) -> Vec<(OpId, u32)> {
    let points = lab.run_mut(Side::A).session.metrics().points().iter();
    points.filter_map(|point| Some((point.op, point.versions_behind.filter(|behind| *behind > 0)?))).collect()
}

fn latest_unserved(lab: &Lab, client: &str) -> OpId {
    let mut operations = lab.run(Side::A).session.cluster().history().operations.iter();
    let is_it = |one: &&netsplit_sim::history::Operation| {
        lab.run(Side::A).names.client(one.client) == client
            && one.call.writes().is_some()
            && is_unserved(one, lab.run(Side::A).session.now())
    };
    operations.rfind(is_it).expect("a write is unserved").id
}

fn subjects(lab: &mut Lab) -> Vec<Subject> {
    let mut all: Vec<Subject> =
        stale_reads(lab).last().map(|(op, _)| Subject::StaleRead(*op)).into_iter().collect();
    let fates = lab.run_mut(Side::A).session.lost_writes();
    all.extend(fates.discarded.last().map(|lost| Subject::LostWrite(lost.op)));
    all.extend(fates.overwritten.last().map(|one| Subject::OverwrittenWrite(one.op)));
    let mut operations = lab.run(Side::A).session.cluster().history().operations.iter();
    all.extend(
        operations
            .rfind(|one| is_unserved(one, lab.run(Side::A).session.now()))
            .map(|one| Subject::Unserved(one.id)),
    );
    all.extend(
        lab.results
            .checks
            .results(&mut lab.workspace.runs[Side::A])
            .iter()
            .filter(|check| check.kind == VerdictKind::Broken)
            .map(|check| Subject::Violation(check.name)),
    );
    all
}

#[test]
fn a_stale_read_in_a_partition_shows_the_cut_the_write_and_the_read() {
    let mut lab = three_cities(ONE);
    isolate(&mut lab, TOKYO, 4_000);
    let all = stale_reads(&mut lab);
    let of_chie =
        |(op, _): &(OpId, u32)| lab.run(Side::A).operation(*op).is_some_and(|read| read.client.0 == 2);
    let (op, _) = all.into_iter().rfind(of_chie).expect("Chie reads a stale value");
    let why = explained(&mut lab, Subject::StaleRead(op));
    assert_eq!(why.title, "Linearizability is violated: Chie read a stale value");
    let bars = bars(&why);
    assert_eq!(bars[0], "Tokyo was cut off");
    assert!(bars[1].ends_with("acknowledged") && bars[2].ends_with("which was stale"), "{bars:?}");
    assert!(why.says.contains("Tokyo missed the write while it was cut off from "), "{}", why.says);
    assert!(why.bars[1].edges[1] < why.bars[2].edges[0], "the write ends before the read begins");
    assert_eq!(
        why.terms,
        "This is expected: R + W is not greater than N, so a read can miss the latest write."
    );
    go_to_answer(&mut lab);
    assert_eq!(lab.picture(Side::A).steps.len(), 3);
}

#[test]
fn without_a_fault_the_cause_is_replication_lag() {
    let mut lab = with_stale_reads();
    let (op, _) = stale_reads(&mut lab)[0];
    let why = explained(&mut lab, Subject::StaleRead(op));
    assert_eq!(why.bars[0].look, Look::Lag, "{:?}", bars(&why));
}

#[test]
#[ignore = "slow"]
fn a_title_claims_a_violation_only_if_the_checker_finds_one() {
    let mut claims = [0, 0];
    for seed in 0..12 {
        let mut lab = three_cities(ONE);
        let mut busy = Scenario { seed, ..lab.run(Side::A).session.scenario().clone() };
        busy.clients.iter_mut().for_each(|client| client.pace = Pace::Open { per_second: 30.0 });
        busy.network.jitter = Jitter::Exponential { mean_ms: 10.0 };
        assert!(lab.load(busy));
        play_on(&mut lab, 3_000);
        for (op, _) in stale_reads(&mut lab).into_iter().take(3) {
            let claims_it = explained(&mut lab, Subject::StaleRead(op)).title.contains("violated");
            go_to_answer(&mut lab);
            assert!(
                !claims_it || witness(lab.run_mut(Side::A), "linearizable").is_some(),
                "seed {seed}, {op:?}"
            );
            claims[usize::from(claims_it)] += 1;
            lab.apply(|lab| lab.workspace.close_explanation());
            settle(&mut lab);
        }
    }
    assert!(claims[0] > 0 && claims[1] > 0, "{claims:?}");
}

#[test]
fn a_loss_is_blamed_on_the_cut_before_the_failover_and_on_the_old_primary_after_it() {
    let mut lab = failed_over();
    let (_, doomed) = lab.run(Side::A).writes_to_discard().expect("London lacks writes");
    assert_eq!(
        explained(&mut lab, Subject::LostWrite(doomed[0])).title,
        "Ada’s acknowledged write will be lost"
    );
    lab.apply(|lab| lab.workspace.close_explanation());
    heal(&mut lab, 2_000);
    let lost = lab.run_mut(Side::A).session.lost_writes().discarded.clone();
    let first = explained(&mut lab, Subject::LostWrite(lost[0].op));
    assert!(
        first.says.starts_with("Ashburn was isolated, so London didn’t have the write"),
        "{}",
        first.says
    );
    lab.apply(|lab| lab.workspace.close_explanation());
    let last = explained(&mut lab, Subject::LostWrite(lost[lost.len() - 1].op));
    assert!(last.says.starts_with("The old primary, Ashburn, committed"), "{}", last.says);
    let bars = bars(&last);
    assert_eq!(bars[..2], ["Ashburn, the primary, was cut off", "Made London primary by force"]);
    assert!(
        bars[3].starts_with("Ashburn kept acknowledging") && bars[4].ends_with("but was lost"),
        "{bars:?}"
    );
}

#[test]
fn an_unserved_write_names_what_it_waits_for() {
    let mut lab = three_cities(SYNCHRONOUS);
    isolate(&mut lab, TOKYO, 3_000);
    let (of_ada, of_chie) = (latest_unserved(&lab, "Ada"), latest_unserved(&lab, "Chie"));
    lab.apply(|lab| {
        lab.workspace.open_steps(Side::A, Some(Subject::Unserved(of_ada)), Start::Here);
    });
    let why = explanation(&mut lab).expect("it is explained");
    assert_eq!(bars(&why)[2], "Ashburn waits for Tokyo");
    lab.apply(|lab| {
        lab.workspace.open_steps(Side::A, Some(Subject::Unserved(of_chie)), Start::Here);
    });
    assert!(
        explanation(&mut lab)
            .expect("it is explained")
            .says
            .contains("because Tokyo can’t reach the primary.")
    );
}

#[test]
fn a_loss_is_blamed_on_a_wiped_disk() {
    let mut lab = three_cities(ASYNCHRONOUS);
    isolate(&mut lab, ASHBURN, 1_000);
    lab.act(Action::Wipe(NodeId(0)));
    play_on(&mut lab, 1_000);
    let why = explained(&mut lab, Subject::Violation("no-lost-writes"));
    assert!(why.says.starts_with("Ashburn’s disk was wiped"), "{}", why.says);
}

#[test]
#[ignore = "slow"]
fn everything_is_explained_under_every_protocol() {
    let mut explanations = 0;
    for scenario in all_protocols() {
        for fault in all_faults() {
            let played = || {
                let mut lab = lab();
                assert!(lab.load(scenario.clone()));
                play_on(&mut lab, 2_500);
                lab.act(fault.clone());
                play_on(&mut lab, 2_500);
                heal(&mut lab, 1_000);
                lab
            };
            for subject in subjects(&mut played()) {
                let mut lab = played();
                let (why, about) = (
                    explained(&mut lab, subject),
                    format!("{:?}, {fault:?}, {subject:?}", scenario.protocol),
                );
                assert!((1..=5).contains(&why.bars.len()) && !why.says.is_empty(), "{about}: {why:?}");
                assert!(why.bars.iter().all(|bar| bar.edges[1] - bar.edges[0] > 0.19), "{about}: {why:?}");
                assert!(!why.terms.contains("bug"), "{about}: {why:?}");
                explanations += 1;
            }
        }
    }
    assert!(explanations > 20, "{explanations}");
}

#[test]
fn the_panel_goes_to_the_moment_and_closing_it_returns() {
    let mut lab = with_stale_reads();
    let (now, (op, _)) = (lab.run(Side::A).session.now(), stale_reads(&mut lab)[0]);
    lab.toggle_play();
    explained(&mut lab, Subject::StaleRead(op));
    go_to_answer(&mut lab);
    assert_eq!(
        (Some(lab.run(Side::A).session.now()), lab.clock().playing),
        (lab.run(Side::A).operation(op).and_then(|read| read.returned), false)
    );
    lab.apply(|lab| lab.workspace.close_explanation());
    assert_eq!(
        (lab.run(Side::A).session.seek_target(), lab.clock().playing, lab.subject()),
        (now, true, None)
    );
}

#[test]
fn playing_scrubbing_or_a_change_closes_the_panel() {
    let ways: [fn(&mut Lab); 4] = [
        |lab| lab.toggle_play(),
        |lab| lab.scrub(Time::ZERO),
        |lab| _ = lab.act(Action::Crash(NodeId(0))),
        |lab| lab.apply(|lab| lab.teach.present.start(&mut lab.workspace)),
    ];
    for leave in ways {
        let mut lab = with_stale_reads();
        explained(&mut lab, Subject::Violation("linearizable"));
        lab.tick(16.0, &mut || true);
        assert!(lab.subject().is_some());
        leave(&mut lab);
        lab.tick(16.0, &mut || true);
        assert_eq!(lab.subject(), None);
    }
}

#[test]
fn in_a_comparison_the_panel_is_about_the_run_that_was_asked() {
    let mut lab = with_stale_reads();
    lab.start_comparison();
    settle(&mut lab);
    lab.dispatch(To::B, &|lab, side| {
        crate::explain::stepper::open(&mut lab.workspace, side, Subject::Violation("linearizable"));
    });
    settle(&mut lab);
    assert_eq!(
        (lab.workspace.views.steps().map(|steps| steps.side), explanation(&mut lab).is_some()),
        (Some(Side::B), true)
    );
}

#[test]
fn a_fault_that_the_violation_does_not_depend_on_is_not_blamed() {
    let faults = |why: &Finding| why.bars.iter().filter(|bar| bar.look == Look::Fault).count();
    // Backups don't serve reads here, so only the wiped primary matters, and its clock doesn't.
    let mut lab = three_cities(SYNCHRONOUS);
    for action in
        [Action::Wipe(NodeId(0)), Action::SetClock(NodeId(1), 5_000_000, 0), Action::Restart(NodeId(0))]
    {
        assert!(lab.act(action));
        play_on(&mut lab, 1_000);
    }
    play_on(&mut lab, 3_000);
    let why = explained(&mut lab, Subject::Violation("linearizable"));
    assert!(
        faults(&why) == 1 && bars(&why).contains(&"Ashburn, the primary, lost its disk".to_owned()),
        "{why:#?}"
    );

    let mut lab = three_cities(r#"name = "primary-backup", acks = 0, reads = "any""#);
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    let action = StepAction::Do(Action::SetClock(NodeId(2), -300_000_000, 0));
    scenario.script.push(Step { at: Time(1), action });
    assert!(lab.load(scenario));
    play_on(&mut lab, 20_000);
    let why = explained(&mut lab, Subject::Violation("linearizable"));
    assert!(faults(&why) == 0 && why.says.contains("No fault is needed"), "{why:#?}");
}

/// Clicks the link between Ashburn and Tokyo, which also separates their clients from the other city's node.
pub(crate) fn cut_the_pacific(lab: &mut Lab, ms: u64) {
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    play_on(lab, ms);
}

#[test]
fn a_chain_that_is_intact_is_explained_by_the_tails_lost_response() {
    let mut lab = three_cities(r#"name = "chain""#);
    cut_the_pacific(&mut lab, 4_000);
    let op = latest_unserved(&lab, "Ada");
    let why = explained(&mut lab, Subject::Unserved(op));
    assert!(why.says.contains("because Tokyo’s responses can’t reach Ada."), "{}", why.says);
    assert_eq!(bars(&why)[2], "Tokyo responds, but the response is lost");
    assert_eq!(why.necessity, Necessity::Each(vec![0]));
}

#[test]
fn a_cut_is_not_blamed_for_a_read_that_is_stale_without_it() {
    let mut lab = three_cities(r#"name = "gossip""#);
    cut_the_pacific(&mut lab, 30_000);
    let mut anyway = 0;
    for (op, _) in stale_reads(&mut lab).into_iter().rev().take(6) {
        let why = lab.explain.why.explain(&mut lab.workspace.runs[Side::A], Side::A, Subject::StaleRead(op));
        let why = why.expect("it is explained");
        if why.necessity == Necessity::Anyway {
            assert!(why.says.contains("No fault is to blame"), "{why:#?}");
            assert!(why.bars.iter().all(|bar| bar.look != Look::Fault), "{why:#?}");
            anyway += 1;
        }
    }
    assert!(anyway > 0);
}

#[test]
fn of_two_faults_that_are_each_enough_both_are_blamed_and_a_third_is_not() {
    let mut lab = three_cities(SYNCHRONOUS);
    for action in
        [Action::Crash(NodeId(1)), Action::SetClock(NodeId(0), 5_000_000, 0), Action::Crash(NodeId(2))]
    {
        assert!(lab.act(action));
        play_on(&mut lab, 100);
    }
    play_on(&mut lab, 3_000);
    let op = latest_unserved(&lab, "Ada");
    let why = explained(&mut lab, Subject::Unserved(op));
    assert_eq!(why.necessity, Necessity::Together(vec![0, 2]));
    assert_eq!(bars(&why)[..2], ["London crashed", "Tokyo crashed"]);
}

#[test]
fn a_forged_read_is_in_the_status_line_and_is_blamed_on_the_byzantine_node() {
    let mut lab = three_cities(r#"name = "masking""#);
    assert!(lab.act(Action::Lie(NodeId(1), Some(Lie::WrongValues))));
    play_on(&mut lab, 4_000);
    assert!(said(&mut lab).contains("read a forged value"), "{}", said(&mut lab));
    let subject = lab.status(Side::A).and_then(|status| status.why).expect("it has a button");
    let why = explained(&mut lab, subject);
    assert!(why.title.ends_with("read a value that no client wrote"), "{why:#?}");
    assert!(bars(&why)[0].contains("London") && why.bars[0].look == Look::Fault, "{why:#?}");
}

#[test]
fn a_broadcast_that_is_never_resent_is_blamed_on_the_cut_after_it_has_healed() {
    let mut lab = three_cities(r#"name = "broadcast", delivery = "total", retransmit = "off""#);
    cut_the_pacific(&mut lab, 2_000);
    heal(&mut lab, 10_000);
    assert_eq!(said(&mut lab), "Chie can’t write, because requests stall at Tokyo.");
    let op = latest_unserved(&lab, "Chie");
    let why = explained(&mut lab, Subject::Unserved(op));
    assert_eq!((bars(&why)[0].as_str(), why.bars[0].to), ("Cut Ashburn–Tokyo", Time(5_000_000_000)));
    assert!(why.says.contains(" at Tokyo."), "{}", why.says);
}
