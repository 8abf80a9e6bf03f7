//! The meters in real runs.

pub(crate) mod agreement;
mod latency;
mod one_screen;
mod sharded;
pub(crate) mod weights;

use netsplit_scenario::edit::templates;
use netsplit_scenario::metrics::meters::Estimate;
use netsplit_scenario::model::ParameterValue::Count as Setting;
use netsplit_scenario::model::{Role, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use self::agreement::assert_agree;
use super::numbers::Number;
use super::*;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::examples;

const ASHBURN: SiteId = SiteId(0);
const TOKYO: SiteId = SiteId(2);

fn three_cities(protocol: &str, settings: &[(&str, u64)]) -> Scenario {
    let mut scenario = templates::round_robin(protocol, templates::THREE_CONTINENTS, 3);
    scenario
        .protocol
        .parameters
        .extend(settings.iter().map(|(id, value)| ((*id).to_owned(), Setting(*value))));
    scenario
}

fn playing(scenario: Scenario) -> Lab {
    let mut lab = lab();
    assert!(lab.load(scenario));
    settle(&mut lab);
    play_on(&mut lab, 8_000);
    lab
}

fn synchronous() -> Lab {
    playing(three_cities("primary-backup", &[("acks", 2)]))
}

fn after(lab: &mut Lab, action: Action, ms: u64) -> MetersView {
    assert!(lab.act(action));
    play_on(lab, ms);
    lab.meters_view()
}

fn path<'v>(meter: &'v Meter, class: &str) -> &'v str {
    meter.strip.paths.iter().find(|(known, _)| *known == class).map_or("", |(_, data)| data)
}

fn all_numbers(view: &MetersView) -> Vec<&Number> {
    let headlines = view.meters.iter().flat_map(Meter::parts);
    headlines.flat_map(|(one, _)| one.other.iter().chain([&one.number])).collect()
}

#[test]
#[ignore = "slow"]
fn every_number_is_a_metric_of_its_window_under_every_protocol() {
    for entry in netsplit_protocols::ALL {
        for cities in [templates::THREE_CONTINENTS, &templates::THE_WORLD[..5]] {
            let id = (entry.about)().id;
            let mut lab = playing(templates::round_robin(id, cities, 5));
            for action in [Action::Site(ASHBURN, SiteAction::CutOff), Action::HealAll] {
                let view = after(&mut lab, action, 4_000);
                // A separate session, as on the command line.
                let mut replay =
                    Session::new(lab.run(Side::A).session.scenario().clone()).expect("it is valid");
                replay.advance(lab.run(Side::A).session.now(), u64::MAX);
                // `assert_agree` recomputes the numbers that leave out some clients.
                assert_agree(&mut lab);
                for number in all_numbers(&view).into_iter().filter(|number| !number.metric.is_empty()) {
                    if let Some(checker) = number.metric.strip_prefix("broken.") {
                        let result = replay.check_results().iter().find(|(name, _)| *name == checker);
                        assert_eq!(
                            result.map(|(_, result)| f64::from(result.name() == "broken")),
                            number.value()
                        );
                        continue;
                    }
                    let metrics = replay.window_metrics(number.window);
                    let metric =
                        metrics.iter().find(|metric| metric.name == number.metric).expect(&number.metric);
                    assert_eq!(metric.value, number.value(), "{id}: {}", number.metric);
                }
                for count in &view.counts {
                    assert_eq!(replay.metrics().value(count.metric), Some(count.count as f64), "{id}");
                }
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_example_fills_its_strips_with_valid_paths() {
    for (index, example) in examples::ALL.iter().enumerate() {
        let mut lab = lab();
        lab.open_example(index);
        settle(&mut lab);
        assert!(!lab.meters_view().ticks.is_empty(), "{}", example.title);
        play_on(&mut lab, 3 * example.ms_per_second);
        for meter in lab.meters_view().meters {
            let paths: String = meter.strip.paths.iter().map(|(_, data)| data.as_str()).collect();
            assert!(!paths.contains("NaN") && !paths.contains("inf"), "{}", example.title);
        }
    }
}

#[test]
fn moving_a_replica_away_changes_only_the_latency() {
    let mut lab = synchronous();
    let singapore = netsplit_scenario::model::cities::City::find("singapore").expect("a city").site().place;
    let MetersView { meters: [latency, consistency, availability], flags, .. } =
        after(&mut lab, Action::Site(TOKYO, SiteAction::Move(singapore)), 5_000);
    let before = latency.headline.other.expect("it changed").value();
    assert!(latency.headline.number.value() > before.map(|ms| ms + 40.0));
    assert!(
        consistency.headline.is_unchanged
            && availability.headline.is_unchanged
            && !latency.headline.is_unchanged
    );
    assert_eq!(flags.iter().map(|flag| flag.title.as_str()).collect::<Vec<_>>(), ["Move to Singapore"]);
    assert_agree(&mut lab);
}

#[test]
fn a_change_within_the_noise_is_shown_without_emphasis() {
    let mut lab = playing(three_cities("quorum", &[("r", 1), ("w", 1)]));
    let view = after(&mut lab, Action::HealAll, 5_000);
    assert!(view.meters.iter().all(|meter| meter.headline.other.is_some() && meter.headline.is_unchanged));
}

#[test]
fn a_run_that_has_not_started_is_not_being_measured() {
    let mut lab = lab();
    assert!(lab.load(three_cities("raft", &[])));
    let statuses = |lab: &mut Lab| lab.meters_view().meters.map(|meter| meter.headline.status);
    assert_eq!(statuses(&mut lab), ["no writes yet", "no reads to check", "no requests yet"]);
    play_on(&mut lab, 100);
    lab.toggle_play();
    assert_eq!(statuses(&mut lab), ["measuring…"; 3]);
}

#[test]
fn an_outage_of_writes_is_stalled_and_not_fast() {
    let mut lab = synchronous();
    let cut = Action::Cut(NodeId(0).into(), NodeId(1).into());
    assert!(after(&mut lab, cut, 100).meters.iter().all(|meter| meter.headline.is_measuring));
    play_on(&mut lab, 3_000);
    let view = lab.meters_view();
    let [latency, _, availability] = &view.meters;
    assert_eq!(
        (latency.headline.number.text.as_str(), latency.headline.warning.as_str()),
        ("stalled", "3 clients unserved")
    );
    assert!(
        availability.headline.warning.starts_with("writes 0%")
            && availability.headline.number.tone == Tone::Failed
    );
    assert!(!path(latency, "outage").is_empty() && !path(availability, "unserved").is_empty());
    assert_eq!(availability.headline.other.as_ref().and_then(Number::value), Some(1.0));
    assert_eq!(
        availability.headline.number.text, "33",
        "half of the requests are reads, and two of three clients can read"
    );
    assert!(matches!(availability.headline.why, Some((Side::A, Subject::Unserved(_)))));
    assert!(view.spoken.starts_with("Latency: writes stalled, reads "), "{}", view.spoken);
}

fn cut(a: u16, b: u16) -> Action {
    Action::Cut(NodeId(a).into(), NodeId(b).into())
}

fn labels(lab: &Lab) -> Vec<String> {
    lab.picture(Side::A).clients.into_iter().map(|client| client.label).collect()
}

#[test]
fn blocking_the_slowest_client_does_not_lower_the_latency_and_healing_does_not_raise_it() {
    let mut lab = playing(three_cities("primary-backup", &[("acks", 0)]));
    let [latency, ..] = after(&mut lab, cut(0, 2), 4_000).meters;
    let Headline { number, other: before, is_unchanged, warning, .. } = latency.headline;
    assert!(is_unchanged && number.shown().starts_with('('), "{number:?}");
    assert_eq!(warning, "1 client unserved");
    let [latency, ..] = after(&mut lab, Action::HealAll, 4_000).meters;
    assert!(latency.headline.is_unchanged && !latency.headline.number.is_partial);
    let [of_two, of_all] = [before, latency.headline.other].map(|number| number.expect("it was measured"));
    assert!(
        of_two.is_partial && (of_two.value().unwrap() - number.value().unwrap()).abs() < 2.0,
        "{of_two:?}"
    );
    assert!(!of_all.is_partial && of_all.window == of_two.window, "it is still from before the cut");
}

#[test]
fn the_first_stale_reads_always_count_as_a_change() {
    let number = |value| {
        Number::fraction(
            "",
            Some(Estimate { value, variance: 0.0, samples: 20 }),
            Window::default(),
            Tone::Stale,
        )
    };
    for (before, is_unchanged) in [(1.0, false), (0.9, true)] {
        let mut headline = Headline::new(Kind::Consistency, number(0.95));
        headline.compare_with_fraction(number(before));
        assert_eq!(headline.is_unchanged, is_unchanged);
    }
}

#[test]
fn a_forged_read_is_not_fresh() {
    let mut lab = playing(three_cities("masking", &[]));
    let [_, consistency, _] = after(&mut lab, Action::Lie(NodeId(1), Some(Lie::WrongValues)), 4_000).meters;
    let Headline { number, warning, why, .. } = &consistency.headline;
    assert!(number.value() < Some(1.0) && warning.ends_with("forged reads"), "{number:?} {warning}");
    assert!(!path(&consistency, "lost").is_empty() && labels(&lab).contains(&"forged read".to_owned()));
    let Some((_, Subject::StaleRead(op))) = why else { panic!("{why:?}") };
    let outcome = lab.run(Side::A).session.cluster().history().operations[op.index()].outcome;
    assert!(matches!(outcome, Outcome::Read(Some(value)) if value.is_forged()), "{outcome:?}");
    assert_agree(&mut lab);
}

#[test]
fn the_meters_count_the_red_clients_while_transactions_conflict_and_time_out() {
    let mut scenario = templates::round_robin("two-phase-commit", templates::ONE_REGION, 3);
    for client in &mut scenario.clients {
        (client.pace, client.mix.pair) = (Pace::Closed { think: Span::from_ms(2) }, 2);
        client.timeout = Span::from_ms(400);
    }
    let mut lab = lab();
    assert!(lab.load(scenario));
    settle(&mut lab);
    let mut red = 0;
    for step in 0..100 {
        assert!(step != 20 || lab.act(cut(0, 2)));
        play_on(&mut lab, 20);
        assert_agree(&mut lab);
        red += usize::from(lab.meters_view().meters[0].headline.warning.ends_with("unserved"));
    }
    assert!(red > 50, "{red}");
}

#[test]
fn a_client_stays_red_between_its_timeouts() {
    let mut scenario = templates::round_robin("primary-backup", templates::ONE_REGION, 3);
    for client in &mut scenario.clients {
        (client.pace, client.timeout) = (Pace::Closed { think: Span::from_ms(1) }, Span::from_ms(800));
    }
    let mut lab = lab();
    assert!(lab.load(scenario));
    settle(&mut lab);
    after(&mut lab, Action::Crash(NodeId(0)), 900);
    for _ in 0..20 {
        play_on(&mut lab, 50);
        assert_eq!(lab.meters_view().meters[0].headline.warning, "3 clients unserved");
    }
}

#[test]
fn a_second_fault_does_not_revive_writes_while_the_meters_measure() {
    let mut lab = synchronous();
    after(&mut lab, cut(0, 2), 2_500);
    let [latency, _, availability] = after(&mut lab, Action::Crash(NodeId(0)), 100).meters;
    assert!(availability.headline.warning.starts_with("writes 0%"), "{}", availability.headline.warning);
    assert_eq!(latency.headline.number.text, texts::STALLED);
}

#[test]
fn no_client_of_paxos_decides_faster_than_a_round_trip_to_its_nearest_peer() {
    let mut lab = playing(switched_to("paxos", &three_cities("raft", &[])));
    let view = lab.meters_view();
    assert_eq!(view.meters[0].headline.number.metric, "meters.decision_ms");
    let writes = lab.results.meters.latencies(Side::A).iter().flatten().filter(|one| one.of_writes);
    let all: Vec<f64> = writes.map(|one| one.ms).collect();
    assert!(!all.is_empty() && all.iter().all(|ms| *ms > 59.0), "{all:?}");
}

#[test]
fn a_comparison_is_about_the_same_clients_and_uses_the_availability_of_the_meters() {
    let mut lab = playing(switched_to("read-replicas", &three_cities("primary-backup", &[])));
    after(&mut lab, cut(0, 2), 5_000);
    lab.start_comparison();
    let raft = switched_to("raft", lab.run(Side::A).session.scenario());
    assert!(lab.apply(|lab| lab.workspace.edit(Side::B, raft)));
    settle(&mut lab);
    let [latency, _, availability] = lab.meters_view().meters;
    assert_eq!(latency.headline.warning, "A: 1 client unserved");
    assert!(latency.headline.other.expect("run A’s").is_partial && !latency.headline.number.is_partial);
    let table =
        crate::compare::side_by_side::table(&mut lab.workspace.runs, lab.inspect.percentiles.quantity());
    let first = table.gist()[0];
    assert_eq!((first.values[1], availability.headline.number.value()), (Some(1.0), Some(1.0)));
    assert!(first.figure.metric.title.starts_with("Availability since 8"), "{first:?}");
    let median = table.metrics.iter().find(|row| row.figure.metric.name == "write.p50_ms").expect("writes");
    assert_eq!(median.word, "can’t tell");
}

#[test]
fn a_click_on_a_stale_read_asks_about_that_read() {
    let mut lab = playing(three_cities("quorum", &[("r", 1), ("w", 1)]));
    let view = after(&mut lab, Action::Site(TOKYO, SiteAction::CutOff), 5_000);
    let Some((_, Subject::StaleRead(op))) = view.meters[1].strip.mark_at(90.0, 50.0) else {
        panic!("no stale read")
    };
    let point = *lab
        .run_mut(Side::A)
        .session
        .metrics()
        .points()
        .iter()
        .find(|point| point.op == op)
        .expect("it ended");
    assert!(
        point.versions_behind > Some(0) && (timeline::position(view.axis, point.ended) - 90.0).abs() < 12.0
    );
}

#[test]
fn the_past_of_a_strip_is_not_redrawn() {
    let mut lab = lab();
    assert!(lab.load(three_cities("primary-backup", &[("acks", 2)])));
    settle(&mut lab);
    play_on(&mut lab, 2_000);
    let early = after(&mut lab, Action::Site(TOKYO, SiteAction::CutOff), 4_000);
    let late = after(&mut lab, Action::HealAll, 3_000);
    assert_eq!(early.axis, late.axis);
    let starts = |view: &MetersView| {
        let rectangles = path(&view.meters[2], "unserved").split('M');
        rectangles.filter_map(|one| Some(one.split_once('H')?.0.to_owned())).collect::<Vec<_>>()
    };
    assert!(!starts(&early).is_empty() && starts(&early).iter().all(|start| starts(&late).contains(start)));
}

#[test]
fn after_a_switch_the_earlier_number_is_from_the_new_run() {
    let mut lab = synchronous();
    after(&mut lab, Action::Site(TOKYO, SiteAction::CutOff), 4_000);
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.protocol = three_cities("quorum", &[("r", 1), ("w", 1)]).protocol;
    assert!(lab.apply(|lab| lab.workspace.edit(Side::A, scenario)));
    settle(&mut lab);
    let new = lab.meters_view();
    let before = new.meters[0].headline.other.as_ref().expect("there was a time before the fault");
    assert!(before.value() < Some(5.0) && path(&new.meters[0], "other").is_empty(), "{before:?}");
}

#[test]
fn a_comparison_has_both_runs_on_the_same_axes() {
    let mut lab = synchronous();
    lab.start_comparison();
    assert!(lab.apply(|lab| lab.workspace.edit(Side::B, three_cities("primary-backup", &[("acks", 0)]))));
    settle(&mut lab);
    let [latency, consistency, _] = lab.meters_view().meters;
    let a = latency.headline.other.clone().expect("A");
    assert!(a.value() > latency.headline.number.value().map(|b| b + 50.0));
    assert!(!path(&latency, "other").is_empty() && !path(&latency, "line").is_empty());
    assert_eq!(
        consistency.strip.labels.iter().map(|label| label.name.as_str()).collect::<Vec<_>>(),
        ["A", "B"]
    );
}

#[test]
fn many_clients_are_grouped_by_site_and_elections_are_flagged() {
    let mut scenario = three_cities("raft", &[]);
    for copy in 0..3 {
        let client = scenario.clients[copy].clone();
        scenario.clients.push(netsplit_scenario::model::Client { name: format!("guest{copy}"), ..client });
    }
    let view = playing(scenario).meters_view();
    let names: Vec<&str> = view.meters[2].strip.labels.iter().map(|label| label.name.as_str()).collect();
    assert_eq!(names, ["Ashburn", "London", "Tokyo"]);
    assert!(view.flags.iter().any(|flag| flag.is_election && flag.title.starts_with("Election: ")));
}

#[test]
fn a_step_that_names_the_leader_is_shown_with_its_node() {
    let mut scenario = three_cities("primary-backup", &[]);
    let action = StepAction::Do(Action::Crash(Role::Leader.id()));
    scenario.script =
        [6_000, 7_500].map(|ms| Step { at: Time(ms * 1_000_000), action: action.clone() }).into();
    let mut lab = playing(scenario);
    let titles: Vec<String> = lab.meters_view().flags.into_iter().map(|flag| flag.title).collect();
    assert_eq!(titles, ["Skipped step", "Crash Ashburn"]);
    lab.act_by_menu(Action::Pause(NodeId(1)));
    lab.undo();
    settle(&mut lab);
    let run = lab.run(Side::A);
    assert_eq!(run.bands().into_iter().map(|band| band.text).collect::<Vec<_>>(), ["n1 down"]);
    let events = run.session.cluster().trace().numbered(0);
    let mut steps = events.filter(|(_, event)| matches!(event.kind, EventKind::Acted { .. }));
    let first = run.describe_event(steps.next().expect("it was applied").0);
    assert!(first.contains("crashed leader n1"), "{first}");
}

#[test]
fn screen_readers_hear_nothing_new_while_the_numbers_only_jitter() {
    let mut lab = synchronous();
    let first = lab.meters_view().spoken;
    assert!(first.contains("Consistency: 100%") && first.contains("Availability: 100%"), "{first}");
    play_on(&mut lab, 3_000);
    assert_eq!(lab.meters_view().spoken, first);
}

#[test]
fn screen_readers_hear_the_shown_numbers_of_a_paused_run() {
    let mut lab = synchronous();
    after(&mut lab, Action::Crash(NodeId(1)), 3_000);
    for _ in 0..5 {
        play_on(&mut lab, 300);
        lab.workspace.clock.playing = false;
        let view = lab.meters_view();
        let shown = format!("Availability: {}%", view.meters[2].headline.number.text);
        assert!(view.spoken.contains(&shown), "{shown}: {}", view.spoken);
    }
}

fn switched_to(mode: &str, scenario: &Scenario) -> Scenario {
    netsplit_experiments::replication_modes::MODES
        .iter()
        .find(|one| one.id == mode)
        .expect("a mode")
        .over(scenario)
        .0
}

fn words(meter: &Meter) -> (&str, &str) {
    (&meter.subtitle, &meter.headline.number.text)
}

#[test]
fn paxos_gets_unused_keys_and_shows_agreement() {
    let paxos = switched_to("paxos", &three_cities("raft", &[]));
    let mut lab = playing(paxos.clone());
    let [latency, consistency, availability] = lab.meters_view().meters;
    assert_eq!(latency.caption, "to decide");
    assert!(latency.headline.number.value().is_some_and(|ms| ms > 50.0), "{:?}", latency.headline.number);
    assert_eq!(words(&consistency), ("agreement", "holds"));
    assert!(availability.headline.number.value() > Some(0.9), "{:?}", availability.headline.number);
    assert_eq!(lab.check.fault_search.guarantee(lab.shown_run()), "agreement");
    assert_eq!((paxos.keys, switched_to("raft", &paxos).keys), (1_000, 1));
}

#[test]
fn a_lock_shows_a_lost_update_even_though_its_tokens_are_in_order() {
    let mut scenario = examples::ALL[examples::place_of("deposits-under-a-lock")].scenario();
    let flaw = netsplit_scenario::model::ParameterValue::Choice("fences-only-writes".to_owned());
    scenario.protocol.parameters.insert("flaw".to_owned(), flaw);
    let mut lab = playing(scenario);
    // The balance can only be checked once the deposits have stopped.
    for client in 0..3 {
        assert!(lab.act(Action::SetPace(netsplit_sim::ids::ClientId(client), Pace::Silent)));
    }
    play_on(&mut lab, 6_000);
    let [_, consistency, _] = lab.meters_view().meters;
    assert_eq!(words(&consistency), ("no lost updates", "violated"));
    let (side, subject) = consistency.headline.why.expect("it can be explained");
    let explanation =
        lab.explain.why.explain(&mut lab.workspace.runs[side], side, subject).expect("an explanation");
    assert!(explanation.says.contains("missing"), "{}", explanation.says);
}

#[test]
fn broadcast_retransmits_when_it_is_chosen_in_the_lab() {
    let scenario = switched_to("causal-broadcast", &three_cities("raft", &[]));
    let session = netsplit_scenario::Session::new(scenario).expect("valid");
    assert_eq!(netsplit_experiments::replication_modes::setting(&session, "retransmit"), Some(1));
}

#[test]
fn broadcast_shows_and_explains_its_delivery_order() {
    let mut scenario = switched_to("total-order-broadcast", &three_cities("raft", &[]));
    let [latency, consistency, _] = playing(scenario.clone()).meters_view().meters;
    assert_eq!((latency.caption, words(&consistency)), ("to deliver", ("of all broadcasts", "holds")));
    assert_eq!(consistency.title, "Delivery order");

    let immediate = netsplit_scenario::model::ParameterValue::Choice("immediate".to_owned());
    scenario.protocol.parameters.insert("delivery".to_owned(), immediate);
    let mut lab = playing(scenario);
    let [_, consistency, _] = lab.meters_view().meters;
    assert_eq!(words(&consistency), ("of all broadcasts", "violated"));
    assert!(crate::results::status::tests::said(&mut lab).starts_with("Delivery order is violated"));
    let (side, subject) = consistency.headline.why.expect("it can be explained");
    let explanation =
        lab.explain.why.explain(&mut lab.workspace.runs[side], side, subject).expect("an explanation");
    assert!(explanation.title.starts_with("Delivery order is violated"), "{}", explanation.title);
    assert!(explanation.says.contains("different sequences"), "{}", explanation.says);
}
