//! Cases that the random user meets too rarely, or whose exact words matter.

use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, SiteId, Value};
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::trace::EventKind;

use super::*;
use crate::compare::trade::tests::try_remedies;
use crate::results::status::repairs::{self, Repair};
use crate::{design::setup, state::examples};

fn three_cities(mode: &str) -> Lab {
    let mut lab = lab();
    lab.apply(|lab| setup::examples::open(&mut lab.workspace, examples::place_of("three-cities")));
    lab.switch_mode(Side::A, mode);
    settle(&mut lab);
    lab
}

fn after(lab: &mut Lab, action: Action, ms: u64) -> Screen {
    assert!(lab.act(action));
    play_on(lab, ms);
    Screen::of(lab, Side::A)
}

fn steps(screen: &Screen) -> Vec<&str> {
    screen.story.iter().flat_map(|(shown, _)| shown).map(|row| row.text.as_str()).collect()
}

const ISOLATE_ASHBURN: Action = Action::Site(SiteId(0), SiteAction::CutOff);

#[test]
fn a_loss_stays_first_through_repairs_and_is_mentioned_after_the_next_fault() {
    let mut lab = three_cities("failover");
    after(&mut lab, ISOLATE_ASHBURN, 2_000);
    after(&mut lab, Action::Crash(NodeId(0)), 500);
    after(&mut lab, Action::HealAll, 500);
    let screen = after(&mut lab, Action::Restart(NodeId(0)), 9_000);
    let lost = screen.lost.0;
    assert!(
        lost > 1 && screen.caption.starts_with(&format!("{lost} acknowledged writes are lost")),
        "{screen}"
    );
    assert!(
        ["The network healed", "Ashburn restarted"].iter().all(|step| steps(&screen).contains(step)),
        "{screen}"
    );
    let screen = after(&mut lab, Action::Crash(NodeId(2)), 5_000);
    assert!(screen.caption.contains(&format!("{lost} acknowledged writes were lost earlier.")), "{screen}");
}

#[test]
fn a_crash_of_the_primary_does_not_raise_consistency() {
    let mut lab = three_cities("read-replicas");
    let has_stale_reads = |_: &u32| {
        play_on(&mut lab, 500);
        Screen::of(&mut lab, Side::A).consistency.now.value() < Some(1.0)
    };
    assert!((0..40).find(has_stale_reads).is_some());
    let screen = after(&mut lab, Action::Crash(NodeId(0)), 4_000);
    let Screen { consistency, .. } = &screen;
    assert!(consistency.now.value() == Some(1.0) && consistency.now.unit.is_empty(), "{screen}");
    assert_eq!(consistency.warning, "not comparable");
}

#[test]
fn ending_the_loss_of_messages_is_a_repair_and_ends_the_caption_about_it() {
    let mut lab = three_cities("synchronous");
    let quality = LinkQuality { loss: 0.6, ..lab.run(Side::A).scenario_now().network };
    let screen = after(&mut lab, Action::SetLink(n(1), n(3), quality), 9_000);
    assert_eq!(
        screen.repairs.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>(),
        ["End message loss"]
    );
    lab.apply(|lab| repairs::accept(&mut lab.workspace, Side::A, Repair::Others));
    play_on(&mut lab, 3_000);
    let screen = Screen::of(&mut lab, Side::A);
    assert!(
        steps(&screen)[0] == "Set 60% loss on Ashburn–Tokyo"
            && steps(&screen).contains(&"Ended the loss on Ashburn–Tokyo"),
        "{screen}"
    );
    assert!(screen.repairs.is_empty() && !screen.caption.contains("drop"), "{screen}");
}

#[test]
fn less_loss_on_all_links_than_on_one_is_still_a_fault() {
    let mut lab = three_cities("synchronous");
    let network = lab.run(Side::A).scenario_now().network;
    after(&mut lab, Action::SetLink(n(1), n(3), LinkQuality { loss: 0.3, ..network }), 500);
    after(&mut lab, Action::SetNetwork(LinkQuality { loss: 0.2, ..network }), 500);
    assert_eq!(lab.explain.story.steps().iter().filter(|step| step.is_fault).count(), 2);
}

#[test]
fn the_time_bar_marks_only_the_latest_steps_of_a_long_list() {
    let mut lab = three_cities("raft");
    let slow_down = |lab: &mut Lab, times: u32| {
        (2..2 + times).for_each(|slow| _ = after(lab, Action::Slow(NodeId(1), slow), 10));
    };
    slow_down(&mut lab, 8);
    after(&mut lab, Action::Crash(NodeId(0)), 10);
    slow_down(&mut lab, 8);
    play_on(&mut lab, 3_000);
    let screen = Screen::of(&mut lab, Side::A);
    let (shown, all) = screen.story.as_ref().unwrap();
    assert!(shown.len() == 16 && all.len() > 19 && shown[15].number == all.len(), "{screen}");
}

#[test]
fn the_cards_and_the_meters_stay_live_after_a_switch_of_protocol() {
    let mut lab = three_cities("synchronous");
    after(&mut lab, Action::Cut(n(1), n(3)), 2_000);
    after(&mut lab, Action::Crash(NodeId(1)), 2_000);
    lab.switch_mode(Side::A, "raft");
    try_remedies(&mut lab);
    play_on(&mut lab, 2_000);
    let screen = Screen::of(&mut lab, Side::A);
    assert!(lab.table().is_some() && screen.window().to == screen.now, "{screen}");
    assert_eq!(screen.availability.now.value(), Some(0.0), "{screen}");
}

#[test]
fn the_headline_mentions_clients_that_have_lost_less_than_the_worst_one() {
    let mut lab = three_cities("read-replicas");
    let lossy = LinkQuality { loss: 0.5, ..lab.run(Side::A).scenario_now().network };
    after(&mut lab, Action::SetLink(n(1), n(2), lossy), 100);
    let screen = after(&mut lab, Action::Site(SiteId(2), SiteAction::CutOff), 4_000);
    assert!(
        screen.caption.starts_with("Chie can’t write")
            && screen.caption.contains("Bo failed or were late too."),
        "{screen}"
    );
}

#[test]
fn the_cards_wait_for_the_panels_unless_a_fault_changes_the_map() {
    let mut lab = three_cities("synchronous");
    lab.workspace.clock.play_at(10.0);
    (lab.workspace.clock.playing, lab.workspace.clock.paces_snapshots) = (true, true);
    let news = lab.news();
    assert!(lab.act(ISOLATE_ASHBURN) && lab.news() > news);
    frames(&mut lab, 300);
    assert!(!Screen::of(&mut lab, Side::A).has_red_card());
    lab.take_snapshot();
    let screen = Screen::of(&mut lab, Side::A);
    assert!(screen.has_red_card() && screen.window().to == screen.now, "{screen}");
}

#[test]
fn an_election_keeps_its_pace_during_a_request_and_one_skip_ends_both() {
    let mut lab = three_cities("raft");
    (lab.workspace.page.reduced_motion, lab.workspace.clock.stays_paused) = (false, false);
    lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
    lab.act(Action::Crash(NodeId(0)));
    let of_election = lab.slowdown();
    lab.apply(|lab| lab.send_watched(ClientId(1), Call::Write { key: Key::QUIET, value: Value::FRESH }));
    assert!(of_election.is_some() && lab.slowdown() == of_election, "{of_election:?}");
    lab.apply(|lab| lab.explain.skip(&mut lab.workspace));
    assert_eq!(lab.slowdown(), None);
    lab.apply(|lab| lab.send_watched(ClientId(2), Call::Read { key: Key::QUIET }));
    assert_eq!(lab.slowdown().as_deref(), Some("20× slower"), "a later request is slowed down again");
}

#[test]
#[ignore = "slow"]
fn a_shard_keeps_its_pause_when_its_keys_move_later() {
    let mut lab = open_case("lab-pause-before-a-move");
    let mut look_after = |ms| {
        play_on(&mut lab, ms);
        let session = &lab.run(Side::A).session;
        let is_move = |note: u8| session.about().notes[usize::from(note)].name == "took over";
        let mut events = session.cluster().trace().kept().iter();
        let has_moved =
            events.any(|event| matches!(event.kind, EventKind::Noted { note, .. } if is_move(note)));
        let rows = Screen::of(&mut lab, Side::A).story.expect("the crash has a story").1;
        let pauses = rows.into_iter().filter(|row| row.text.starts_with("Writes resumed on"));
        // A shard gets another letter when it moves.
        (
            has_moved,
            pauses.map(|row| (row.number, row.at, row.text.matches("shard").count())).collect::<Vec<_>>(),
        )
    };
    let (has_moved, pauses) = look_after(4_000);
    assert!(!has_moved && !pauses.is_empty(), "a pause must end before any keys move: {pauses:?}");
    assert_eq!(look_after(5_000), (true, pauses));
}
