//! The offers of the trade button. The test that the screen never contradicts itself recounts their totals.

mod changes;
mod drags;
mod scaling;
mod settings;
mod table;
mod trials;
mod views;

use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::model::{Lock, Step, StepAction};
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use super::difference::Pair;
use super::offer::{self, PREFERRED};
use crate::explain::why::tests::{ASHBURN, ASYNCHRONOUS, TOKYO, failed_over, heal, isolate, three_cities};
use crate::map::health::tests::running;
use crate::results::status::result::Headline;
use crate::shell::To;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, play_to, settle};
use crate::state::page::effect::Effect;
use crate::state::page::emphasis::plain;
use crate::state::page::job_queue::JobQueue;
use crate::state::run::side::Side;
use crate::state::worker::{Task, Worker, report_bytes, report_of, task_bytes, task_of};
use crate::{Lab, design::setup, state::examples};

/// Pauses, and lets workers run the trials until none is left. Returns the links that each of their tasks had.
pub(crate) fn try_remedies(lab: &mut Lab) -> Vec<Vec<String>> {
    lab.pause();
    settle(lab);
    run_trials(lab)
}

/// Other helpers drop the page's effects, so this first asks for any unfinished trials again.
pub(crate) fn run_trials(lab: &mut Lab) -> Vec<Vec<String>> {
    let mut tasks = Vec::new();
    lab.workspace.trials.forget_running();
    loop {
        let (effects, before) = (lab.tick(0.0, &mut || true), tasks.len());
        for effect in effects {
            let Effect::Work(queue, task) = effect else { continue };
            let Task::Try { jobs, .. } = &task else { continue };
            tasks.push(jobs.iter().map(|job| job.link.clone()).collect());
            work(&task, |report| {
                lab.apply(|lab| lab.on_report(queue, report_of(report).expect("it is a report")));
            });
        }
        if tasks.len() == before && !lab.compare.trade.is_preparing() && !lab.clock().rebuilding {
            return tasks;
        }
    }
}

/// Does a task as a worker would, and passes on each encoded report.
fn work(task: &Task, mut send: impl FnMut(&[u8])) {
    let mut worker = Worker::default();
    worker.begin(task_of(&task_bytes(task)).expect("it is a task"));
    while worker.is_busy() {
        worker.work().iter().for_each(|report| send(&report_bytes(report)));
    }
}

/// Performs an action, and then runs the trials, and only the frames that the page would run without further input.
pub(crate) fn until_idle(lab: &mut Lab, action: impl Fn(&mut Lab)) {
    let mut effects = lab.dispatch(To::A, &|lab, _| action(lab));
    for _ in 0..80 {
        for effect in std::mem::take(&mut effects) {
            let Effect::Work(queue @ JobQueue::Trials(_), task) = effect else { continue };
            work(&task, |report| {
                let receive =
                    |lab: &mut Lab, _| lab.on_report(queue, report_of(report).expect("it is a report"));
                effects.extend(lab.dispatch(To::A, &receive));
            });
        }
        if !lab.needs_frame() {
            return;
        }
        effects.extend(lab.tick(100.0, &mut || true));
    }
    panic!("the frames don't stop within eight seconds");
}

/// The button's label, or nothing.
pub(crate) fn offered(lab: &mut Lab) -> String {
    try_remedies(lab);
    lab.compare.trade.offer().map(|offer| offer.label.clone()).unwrap_or_default()
}

/// Presses the button. The tests ask for reduced motion, so the run is at the end of the replay afterwards.
pub(crate) fn press(lab: &mut Lab) {
    assert!(lab.compare.trade.offer().is_some(), "nothing is offered");
    lab.apply(Lab::accept_trade);
    settle(lab);
}

pub(crate) fn first_screen(at_ms: u64) -> Lab {
    let mut lab = lab();
    assert!(lab.load(examples::ALL[examples::place_of("three-cities")].scenario()));
    play_to(&mut lab, Time::ZERO + Span::from_ms(at_ms));
    lab
}

fn cut_off_tokyo() -> Lab {
    let mut lab = first_screen(5_000);
    isolate(&mut lab, TOKYO, 2_000);
    lab
}

fn details(lab: &Lab) -> &str {
    lab.compare.trade.offer().map_or("", |offer| &offer.details)
}

/// The previous design's value and the current one's.
pub(crate) fn row(lab: &Lab, id: &str) -> [f64; 2] {
    let table = lab.table().expect("the table is open");
    let row = table.rows.into_iter().find(|row| row.id == id).expect("it has this row");
    row.cells.map(|cell| cell.value.unwrap_or(f64::NAN))
}

/// Both lines of the headline, as a wide screen shows them.
fn headline(lab: &mut Lab) -> String {
    let Headline { gain, status, .. } = lab.result_headline().expect("results are shown");
    format!("{gain} {} {}", plain(&status.text), plain(&status.detail)).trim().replace('\u{a0}', " ")
}

#[test]
fn the_preferred_modes_exist() {
    assert!(PREFERRED.iter().all(|id| MODES.iter().any(|mode| mode.id == *id)));
}

#[test]
fn an_outage_gets_its_offer_before_any_request_is_overdue() {
    let mut lab = first_screen(5_000);
    isolate(&mut lab, TOKYO, 100);
    assert_eq!(lab.run(Side::A).account.unserved_clients(), 0);
    assert_eq!(offered(&mut lab), "Keep serving");
}

#[test]
fn the_button_alternates_between_the_two_sides_of_the_trade() {
    let mut lab = cut_off_tokyo();
    assert_eq!(offered(&mut lab), "Keep serving");
    let promised = details(&lab).replace('\u{a0}', " ");
    press(&mut lab);
    let ([failed, now_failed], [_, stale], [_, lost]) =
        (row(&lab, "failed"), row(&lab, "stale"), row(&lab, "lost"));
    assert!(failed > 50.0 && now_failed == 0.0 && stale > 10.0 && lost > 0.0, "{promised}");
    assert_eq!(
        promised,
        format!(
            "Replays this run with multi-leader (last write wins). From 5.0 s to 10.0 s, failed requests fall from {failed} to 0, \
             but overwritten writes rise from 0 to {lost} after a heal and stale reads rise from 0 to {stale}."
        )
    );
    assert_eq!(offered(&mut lab), "Keep reads fresh");
    press(&mut lab);
    let unserved: Vec<bool> =
        lab.run(Side::A).account.clients.iter().map(|one| one.unserved().is_some()).collect();
    assert_eq!((row(&lab, "stale"), unserved), ([stale, 0.0], vec![false, false, true]));
    assert_eq!(offered(&mut lab), "Keep serving");
}

/// Cuts a link of the first screen, and presses the button until the table has failed requests beside stale reads.
fn clicks_to_the_trade(link: [u16; 2], at_ms: u64) -> usize {
    let (mut lab, mut labels) = (first_screen(at_ms), Vec::new());
    lab.toggle_link(NodeId(link[0]).into(), NodeId(link[1]).into());
    for clicks in 2..8 {
        // The user waits until there is a button.
        let label =
            (0..10).map(|_| (play_on(&mut lab, 1_500), offered(&mut lab)).1).find(|label| !label.is_empty());
        labels.push(format!("{label:?}: {}", details(&lab)));
        assert!(label.is_some(), "{link:?} at {at_ms} ms: {labels:?}");
        press(&mut lab);
        if lab.table().is_some() && row(&lab, "failed")[0] > 0.0 && row(&lab, "stale")[1] > 0.0 {
            return clicks;
        }
        try_remedies(&mut lab);
    }
    panic!("{link:?} at {at_ms} ms: {labels:?}")
}

#[test]
#[ignore = "slow"]
fn whichever_link_is_cut_first_the_trade_is_at_most_four_clicks_away() {
    for link in [[0, 1], [0, 2], [1, 2]] {
        for at_ms in (0..netsplit_test_seeds::scaled(20)).map(|time| 1_000 + time * 1_337) {
            assert!(clicks_to_the_trade(link, at_ms) <= 4, "{link:?} at {at_ms} ms");
        }
    }
}

#[test]
fn a_masked_cut_offers_to_cut_a_site_off() {
    let mut lab = first_screen(5_000);
    lab.toggle_link(NodeId(1).into(), NodeId(2).into());
    assert_eq!(offered(&mut lab), "Cut Tokyo off");
    press(&mut lab);
    let picture = lab.picture(Side::A);
    let stroke = picture.stroke.shown.expect("the button shows its stroke");
    let sides: Vec<bool> =
        picture.cards.iter().map(|card| stroke.has_on_right(card.ground.centre())).collect();
    assert_eq!(sides, [false, false, true]);
    play_on(&mut lab, 2_000);
    assert_eq!(offered(&mut lab), "Keep serving");
}

#[test]
#[ignore = "slow"]
fn a_cut_after_ten_minutes_gets_its_offer() {
    let mut lab = first_screen(600_000);
    isolate(&mut lab, TOKYO, 2_000);
    assert_eq!(offered(&mut lab), "Keep serving");
}

#[test]
fn writes_are_kept_whether_they_will_be_lost_or_are_lost() {
    let mut lab = failed_over();
    for is_healed in [false, true] {
        assert_eq!(offered(&mut lab), "Keep every write");
        assert_eq!(details(&lab).contains("to 0 after a heal"), !is_healed, "{}", details(&lab));
        heal(&mut lab, 2_000);
    }
    let lost = lab.run_mut(Side::A).session.lost_writes().discarded.len();
    try_remedies(&mut lab);
    press(&mut lab);
    assert_eq!(row(&lab, "lost"), [lost as f64, 0.0]);
}

#[test]
fn no_mode_is_offered_against_a_wiped_disk_because_none_guarantees_anything_then() {
    let mut lab = three_cities(ASYNCHRONOUS);
    isolate(&mut lab, ASHBURN, 1_000);
    lab.act(Action::Wipe(NodeId(0)));
    play_on(&mut lab, 1_000);
    assert!(!lab.run(Side::A).account.damage.lost.is_empty());
    assert_ne!(offered(&mut lab), "Keep every write");
}

#[test]
fn forged_reads_are_not_fresh() {
    let mut lab = first_screen(0);
    lab.apply(|lab| lab.choose_entry(Side::A, setup::headline::Phrase::Nodes, "5"));
    lab.switch_mode(Side::A, "quorum");
    play_on(&mut lab, 2_000);
    assert!(lab.act(Action::Lie(NodeId(0), Some(Lie::Colluding))));
    play_on(&mut lab, 3_000);
    assert_eq!(offered(&mut lab), "Keep reads fresh");
    assert!(details(&lab).starts_with("Replays this run with Byzantine quorums."), "{}", details(&lab));
}

#[test]
fn nothing_is_offered_if_the_design_recovers_by_itself_or_a_later_step_repairs_it() {
    let mut lab = first_screen(0);
    lab.switch_mode(Side::A, "raft");
    play_on(&mut lab, 5_000);
    lab.act(Action::Crash(NodeId(0)));
    play_on(&mut lab, 1_300);
    assert!(lab.run(Side::A).account.unserved_clients() > 0);
    assert_eq!(offered(&mut lab), "");

    let mut scenario = first_screen(0).run(Side::A).session.scenario().clone();
    let at = |ms, action| Step { at: Time::ZERO + Span::from_ms(ms), action: StepAction::Do(action) };
    scenario.script = vec![at(2_500, Action::Crash(NodeId(2))), at(4_100, Action::Restart(NodeId(2)))];
    let mut lab = running(scenario);
    assert!(lab.run(Side::A).account.unserved_clients() > 0);
    assert_eq!(offered(&mut lab), "");
}

#[test]
fn there_is_no_trade_in_a_comparison_under_a_lock_or_for_another_purpose() {
    let mut compared = cut_off_tokyo();
    compared.start_comparison();
    let mut scenario = cut_off_tokyo().run(Side::A).session.scenario().clone();
    scenario.locked = [Lock::Protocol].into_iter().collect();
    let mut locked = running(scenario);
    play_on(&mut locked, 3_000);
    let mut lock = cut_off_tokyo();
    lock.switch_mode(Side::A, "paxos");
    for lab in [&mut compared, &mut locked, &mut lock] {
        assert_eq!(offered(lab), "");
        assert!(lab.run(Side::A).account.unserved_clients() > 0);
    }
}

#[test]
fn a_worker_that_does_not_load_causes_no_notice() {
    let mut lab = cut_off_tokyo();
    let effects: Vec<Effect> = (0..30).flat_map(|_| lab.tick(0.0, &mut || true)).collect();
    let tasks = effects
        .into_iter()
        .filter_map(|effect| if let Effect::Work(_, task) = effect { Some(task) } else { None });
    let tasks: Vec<_> = tasks.collect();
    assert_eq!(tasks.len(), 1);
    lab.apply(|lab| lab.on_worker_lost(JobQueue::Trials(0), tasks));
    assert!(lab.workspace.out.notices().is_empty() && lab.compare.trade.offer().is_none());
}

#[test]
fn a_design_without_a_measured_price_names_the_guarantee_that_it_gives_up() {
    let mut lab = cut_off_tokyo();
    try_remedies(&mut lab);
    press(&mut lab);
    let before = &lab
        .works
        .get::<super::two_designs::TwoDesigns>()
        .and_then(|one| one.shown.as_ref())
        .expect("the table is open")
        .outcomes[0];
    let mut weaker = before.clone();
    weaker.outcome.keeps_reads_fresh = false;
    assert_eq!(offer::gain_and_price(None, Pair { before, after: before }), "");
    assert!(
        offer::gain_and_price(None, Pair { before, after: &weaker }).ends_with("guarantees linearizability.")
    );
}

#[test]
fn the_table_counts_writes_that_were_overwritten_without_a_fault_but_they_start_no_trade() {
    let mut lab = first_screen(0);
    lab.switch_mode(Side::A, "one");
    play_on(&mut lab, 4_000);
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    play_on(&mut lab, 6_000);
    assert_eq!(offered(&mut lab), "Keep reads fresh");
    press(&mut lab);
    let table = lab.table().expect("it is open");
    let lost = &table.rows.iter().find(|row| row.id == "lost").expect("it is shown").cells[0];
    assert!(lost.value > Some(5.0) && lost.note.starts_with("overwritten"), "{lost:?}");
    assert_ne!(offered(&mut lab), "Keep every write");
}
