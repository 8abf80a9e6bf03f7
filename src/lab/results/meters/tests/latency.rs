//! The latencies of reads and writes, in the meter and on the clients.

use super::*;
use crate::state::geometry::Size;

#[test]
fn raising_r_to_three_makes_reads_much_slower_and_leaves_writes_alone() {
    let with_r = |r| three_cities("quorum", &[("r", r), ("w", 2)]);
    let (mut scenario, mut parameters) = (with_r(1), netsplit_scenario::model::Parameters::new());
    let partitioning = parameters.clone();
    parameters.insert("r".to_owned(), Setting(3));
    let action = StepAction::Configure { node: None, parameters, partitioning };
    scenario.script.push(Step { at: Time(4_000_000_000), action });

    let mut lab = playing(scenario);
    assert_agree(&mut lab);
    let view = lab.meters_view();
    let reads = view.meters[0].reads.as_ref().expect("the clients read");
    let before = reads.other.as_ref().expect("reads have changed");
    assert!(reads.number.value() > before.value().map(|ms| 50.0 * ms), "{before:?}");
    assert!(view.meters[0].headline.is_unchanged && !reads.is_unchanged);
    assert!(view.spoken.contains(&format!("reads {} ms", reads.number.text)), "{}", view.spoken);
    let (picture, _) = with_meters("", Size::default(), &view);
    assert!(picture.contains(&format!("{} →", before.text)) && picture.contains("\"line reads\""));
    for client in lab.picture(Side::A).clients {
        let [reads, writes] = client.latency[..] else { panic!("{client:?}") };
        assert!(reads.before_ms.is_some_and(|ms| reads.ms > 50.0 * ms), "{reads:?}");
        assert_eq!(writes.before_ms, None);
    }
}

#[test]
fn each_line_is_at_the_height_of_its_number_and_a_click_on_it_chooses_its_kind() {
    let view = synchronous().meters_view();
    let meter @ Meter { strip, .. } = &view.meters[0];
    assert_eq!(strip.labels.len(), 2);
    for ((headline, caption), label) in meter.parts().zip(&strip.labels) {
        let y = strips::latency_y(headline.number.value().expect("it is measured"), strip.ceiling_ms);
        assert!(label.name == caption && (label.y - y).abs() < 2.0, "{label:?} is not at {y}");
        assert_eq!(strip.point_at(meter.kind, view.axis, 50.0, y).kind, headline.kind);
    }
}

#[test]
fn a_line_is_pale_while_it_leaves_out_a_blocked_client() {
    let mut lab = playing(switched_to("read-replicas", &three_cities("primary-backup", &[])));
    let [latency, ..] = after(&mut lab, cut(0, 2), 4_000).meters;
    assert!(!path(&latency, "line partial").is_empty() && path(&latency, "line reads partial").is_empty());
    assert_eq!(latency.parts().map(|(one, _)| one.number.is_partial).collect::<Vec<_>>(), [true, false]);
}

#[test]
fn a_workload_of_one_kind_has_one_number() {
    for (read, write, subtitle) in [(1, 0, "mean of reads"), (0, 1, "mean of writes")] {
        let mut scenario = three_cities("primary-backup", &[]);
        for client in &mut scenario.clients {
            (client.mix.read, client.mix.write) = (read, write);
        }
        let [latency, ..] = playing(scenario).meters_view().meters;
        assert_eq!((latency.parts().count(), latency.subtitle.as_str()), (1, subtitle));
    }
}
