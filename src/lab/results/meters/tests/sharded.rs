//! The meters of the sharded examples agree with the rest of the page, and with themselves in a comparison.

use netsplit_scenario::model::{Overrides, Step, StepAction};
use netsplit_shards::health::Condition;
use netsplit_shards::health::rows::Look;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use crate::design::setup::headline;
use crate::design::setup::headline::tests::begun;
use crate::results::meters::Meter;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::run::side::Side;

fn throughput(lab: &mut Lab) -> Meter {
    lab.meters_view().throughput.expect("the meter is shown")
}

fn crash(lab: &mut Lab, node: u16, then_ms: u64) {
    assert!(lab.act(Action::Crash(NodeId(node))));
    play_on(lab, then_ms);
}

#[test]
fn the_nodes_rates_add_up_to_the_throughput_meters() {
    for id in ["hot-shard", "scaling-out"] {
        let mut lab = begun(id, 3_300);
        for _ in 0..8 {
            play_on(&mut lab, 430);
            let headline = throughput(&mut lab).headline;
            let served: f64 = lab.run(Side::A).load.nodes.iter().map(|node| node.served).sum();
            assert!((headline.number.value().expect("it is measured") - served).abs() < 0.01, "{id}");
        }
    }
}

#[test]
fn a_shard_that_serves_few_requests_is_not_green() {
    let mut lab = begun("six-shards", 0);
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    let quality = Overrides { loss: Some(0.5), ..Overrides::default() };
    scenario.script = vec![Step { at: Time(4_000_000_000), action: StepAction::SetNetwork { quality } }];
    assert!(lab.load(scenario));
    settle(&mut lab);
    play_on(&mut lab, 10_000);
    let view = lab.meters_view();
    for row in view.by_shard.iter().flatten().flat_map(|(_, rows)| rows) {
        let width =
            |look| row.bands.iter().filter(|band| band.look == look).map(|band| band.width).sum::<f64>();
        let failing = width(Look::Partial) + width(Look::Unavailable);
        assert!(row.condition >= Condition::Partial && failing > 25.0, "{row:?}");
    }
}

#[test]
fn a_note_on_a_shards_row_never_precedes_the_crash() {
    let mut lab = begun("six-shards", 8_000);
    crash(&mut lab, 0, 0);
    let mut notes = Vec::new();
    for _ in 0..10 {
        play_on(&mut lab, 400);
        let view = lab.meters_view();
        for note in view.by_shard.iter().flatten().flat_map(|(_, rows)| rows).flat_map(|row| &row.notes) {
            assert!(note.x >= view.flags[0].x, "{note:?} is before {:?}", view.flags);
            notes.push(note.text.clone());
        }
    }
    assert!(notes.iter().any(|note| note == "election"), "{notes:?}");
}

#[test]
fn the_sentence_counts_the_crashed_nodes_that_were_replaced() {
    let sentence = |lab: &Lab| headline::sentence(lab.run(Side::A), lab.page());
    let mut lab = begun("losing-a-rack", 4_000);
    assert!(sentence(&lab).starts_with("8 nodes "), "{}", sentence(&lab));
    play_on(&mut lab, 5_000);
    assert!(sentence(&lab).starts_with("6 of 8 nodes in Rack-1, Rack-3 and Rack-4,"), "{}", sentence(&lab));
}

#[test]
fn a_comparison_leaves_a_failed_shard_out_of_latency_as_a_single_run_does() {
    let mut lab = begun("six-shards", 4_000);
    crash(&mut lab, 0, 3_000);
    // While the meter is measuring, its window still has requests that shard B served.
    crash(&mut lab, 1, 1_000);
    let [single, ..] = lab.meters_view().meters;
    assert!(single.subtitle.ends_with("excluding B"), "{}", single.subtitle);
    lab.start_comparison();
    settle(&mut lab);
    let [Meter { headline, subtitle, .. }, ..] = lab.meters_view().meters;
    let of_a = headline.other.expect("it has run A's number");
    assert!(single.headline.number.value().is_some());
    assert_eq!([of_a.value(), headline.number.value()], [single.headline.number.value(); 2]);
    assert!(subtitle.ends_with(" 12 keys") && headline.number.is_partial, "{subtitle}");
}
