//! Compares the highlighted round trip, and the estimates during a drag, with real runs.

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};
use netsplit_scenario::metrics::PointOutcome;
use netsplit_scenario::model::Partitioning;
use netsplit_scenario::model::cities::City;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{NodeId, SiteId};

use super::*;
use crate::Lab;
use crate::map::health::tests::{running, with, world};
use crate::map::layout::detail::text_width;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::play_on;
use crate::state::geometry::{Point, Rect, Size};
use crate::state::run::projection::project;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

/// Drags Tokyo to a city, and returns the function that drops it.
pub(crate) fn drag_tokyo(lab: &mut Lab, city: &str) -> impl Fn(&mut Lab) + use<> {
    let point = |city| lab.maps[Side::A].view().point(project(City::find(city).expect("it is known").place));
    let (from, to) = (point("Tokyo"), point(city));
    lab.apply(|lab| lab.press_map(Side::A, Some(Target::Site(SiteId(2))), from, false));
    lab.move_pointer(to);
    move |lab| lab.release(to)
}

/// The mean of the clients' mean write latencies, over the next seconds.
fn measured_write_ms(lab: &mut Lab) -> f64 {
    play_on(lab, 2_000);
    let from = lab.run(Side::A).session.now();
    play_on(lab, 20_000);
    let points = lab.run_mut(Side::A).session.metrics().points();
    let of_client = |client: usize| {
        let own = points.iter().filter(|point| point.ended > from && point.client.index() == client);
        let writes =
            own.filter(|point| point.kind == CallKind::Write && point.outcome != PointOutcome::Refused);
        mean(&mut writes.map(|point| point.latency_ms))
    };
    mean(&mut (0..3).filter_map(of_client)).expect("they write")
}

#[test]
#[ignore = "slow"]
fn the_estimate_during_a_drag_is_what_the_run_then_measures() {
    let many = |protocol, nodes, settings| with(round_robin(protocol, THREE_CONTINENTS, nodes), settings);
    let with_defaults = |entry: &netsplit_protocols::Entry| {
        let scenario = world((entry.about)().id, &[]);
        // Consensus runs only for the first write to a key.
        if entry.purpose == Purpose::Consensus { Scenario { keys: 1_000, ..scenario } } else { scenario }
    };
    let predictable = netsplit_protocols::ALL.iter().filter(|entry| entry.purpose != Purpose::Lock);
    let mut scenarios: Vec<Scenario> = predictable.map(with_defaults).collect();
    scenarios.extend([
        world("primary-backup", &[("acks", "2")]),
        world("primary-backup", &[("acks", "0")]),
        world("quorum", &[("r", "1"), ("w", "1")]),
        many("raft", 5, &[("routing", "redirect")]),
        many("masking", 5, &[]),
        many("quorum", 9, &[("n", "9"), ("writes", "local-quorum")]),
        many("quorum", 9, &[("n", "9"), ("writes", "each-quorum")]),
        Scenario {
            keys: 24,
            partitioning: Some(Partitioning::new("ring")),
            ..many("primary-backup", 5, &[])
        },
    ]);
    let mut misses = Vec::new();
    for (number, scenario) in scenarios.into_iter().enumerate() {
        let mut lab = running(scenario);
        assert_eq!(lab.map(Side::A).estimated_write_ms(), None);
        let drop = drag_tokyo(&mut lab, "Singapore");
        let estimate = lab.map(Side::A).estimated_write_ms();
        drop(&mut lab);
        assert_eq!(lab.map(Side::A).estimated_write_ms(), None);
        let measured = measured_write_ms(&mut lab);
        // Jitter and service times add a little, and with sharding the keys are drawn at random.
        let tolerance = 4.0 + if lab.run(Side::A).shows_shards() { 0.08 * measured } else { 0.0 };
        if estimate.is_none_or(|estimate| (estimate - measured).abs() >= tolerance) {
            misses.push((number, estimate, measured));
        }
    }
    assert_eq!(misses, []);
}

fn highlighted(lab: &Lab) -> Option<(String, String, &'static str)> {
    let mut links = lab.picture(Side::A).links.into_iter();
    links.find_map(|link| link.limit.map(|limit| (link.id, limit.time, limit.caption)))
}

#[test]
fn each_protocol_highlights_the_round_trip_that_its_writes_wait_for() {
    for (scenario, link) in [
        (world("primary-backup", &[("acks", "2")]), Some("n1-n3")),
        (world("primary-backup", &[("acks", "1")]), Some("n1-n2")),
        (world("primary-backup", &[("acks", "0")]), Some("n1-n3")),
        (world("quorum", &[("w", "2")]), Some("n2-n3")),
        (world("abd", &[]), Some("n2-n3")),
        (world("masking", &[]), Some("n2-n3")),
        (world("quorum", &[("w", "1")]), None),
        (world("gossip", &[]), None),
    ] {
        let protocol = scenario.protocol.clone();
        assert_eq!(highlighted(&running(scenario)).map(|(id, ..)| id).as_deref(), link, "{protocol:?}");
    }
    let mut blocked = running(world("primary-backup", &[("acks", "2")]));
    blocked.toggle_link(NodeId(0).into(), NodeId(1).into());
    assert_eq!(highlighted(&blocked), None, "no write can commit");
}

#[test]
fn the_label_of_an_old_place_stays_on_a_map_that_is_resized() {
    let mut lab = running(world("primary-backup", &[("acks", "2")]));
    drag_tokyo(&mut lab, "Sydney")(&mut lab);
    for (width, height) in [(819.0, 489.0), (360.0, 325.0), (640.0, 207.0)] {
        let size = Size { width, height };
        lab.resize(size);
        let ghost = lab.picture(Side::A).ghost.expect("Sydney is far from Tokyo");
        let Point { x, y } = ghost.label_at;
        let label = Rect::around(Point::new(x, y - 5.0), text_width(&ghost.label, 14.0) / 2.0, 8.0);
        assert!(label.inside(size), "{label:?} in {size:?}");
    }
}

#[test]
fn a_drag_shows_the_old_and_the_new_time_and_renames_the_site() {
    let mut lab = running(world("primary-backup", &[("acks", "2")]));
    assert_eq!(highlighted(&lab).expect("it is there").1, "109 ms");
    let drop = drag_tokyo(&mut lab, "Singapore");
    let (_, time, caption) = highlighted(&lab).expect("it is there");
    assert!(time.starts_with("109 → 15") && caption.contains("estimate"), "{time} {caption}");
    assert!(lab.picture(Side::A).hint.contains("clients"));
    drop(&mut lab);
    play_on(&mut lab, 1_000);
    let (stage, (_, after, caption)) = (lab.picture(Side::A), highlighted(&lab).expect("it is there"));
    assert!(after == time && !caption.contains("estimate"), "{after} {caption}");
    assert_eq!(stage.ghost.expect("it stays for a while").label, "was Tokyo");
    assert_eq!([&stage.cards[2].name, &stage.cards[2].title], ["Tokyo", "Singapore"]);
    assert_eq!(lab.run(Side::A).names.sites[2], "Singapore");
    play_on(&mut lab, 8_000);
    assert!(lab.picture(Side::A).ghost.is_none() && !highlighted(&lab).expect("it is there").1.contains('→'));
}

#[test]
fn during_a_drag_the_highlight_moves_to_the_backup_that_is_now_the_farthest() {
    let mut lab = running(world("primary-backup", &[("acks", "2")]));
    let _drop = drag_tokyo(&mut lab, "Boardman");
    let (link, time, _) = highlighted(&lab).expect("it is there");
    assert_eq!([link, time], ["n1-n2", "109 → 59 ms"]);
}
