//! Checks that the map, the headline and the meters show a level's missed goals, and that locked controls say why.

use netsplit_gradebook::assignment::link_of;
use netsplit_lab::map::picture::FaultKind;
use netsplit_lab::results::meters::numbers::Kind;
use netsplit_lab::results::status::Tone;
use netsplit_lab::teach::assignments::challenge;
use netsplit_lab::teach::assignments::missed::Miss;

use super::levels::{act, card, level, state};
use super::*;
use crate::shell::tests::picture;
use netsplit_lab::explain::follow::Follow;

/// Each level with its starting design, and with its typical mistake.
fn failing_designs() -> impl Iterator<Item = (&'static str, Lab)> {
    challenge::ids().into_iter().flat_map(|id| {
        let start = level(id);
        let mistake = level(&format!("{id}/{}", link_of(state(&start).level.mistake.clone())));
        [(id, start), (id, mistake)]
    })
}

fn tags(lab: &Lab, kind: FaultKind) -> Vec<(String, String)> {
    let all = lab.picture(Side::A).faults.into_iter();
    all.filter(|tag| tag.kind == kind).map(|tag| (tag.on, tag.text)).collect()
}

fn assert_shown(lab: &mut Lab, miss: &Miss, id: &str) {
    let status = lab.status(Side::A).expect(id);
    assert!(
        status.tone == Tone::Failed || status.tone == Tone::Lost && miss.is_about_lost_writes(),
        "{id}: {status:?}"
    );
    let view = lab.meters_view();
    let mut parts = view
        .meters
        .iter()
        .chain(&view.throughput)
        .flat_map(|meter| meter.parts().map(move |(part, _)| (meter, part)));
    let (meter, part) = parts.find(|(_, part)| Some(part.kind) == miss.meter).expect(id);
    let warns = !miss.when.is_empty() && meter.headline.warning.ends_with(&miss.when);
    assert!(
        matches!(part.number.tone.class(), "failed" | "stale") || warns && part.number.tone.class() != "good",
        "{id}: {miss:?}"
    );
}

#[test]
#[ignore = "slow"]
fn every_missed_goal_is_shown_on_the_design_and_at_the_end_of_its_replay() {
    for (id, mut lab) in failing_designs() {
        let (own, misses) =
            (state(&lab).own.clone().expect(id), lab.teach.assignments.misses(&lab.workspace).to_vec());
        assert_eq!(misses.len(), own.missed().count(), "{id}");
        assert!(
            lab.picture(Side::A).is_tiled || tags(&lab, FaultKind::Goal)[0].1.contains(&misses[0].harm),
            "{id}"
        );
        for (goal, miss) in own.missed().map(|number| number - 1).zip(&misses) {
            let measured = &own.judged.as_ref().expect(id)[goal].measured;
            let mut numbers = miss.harm.split_whitespace().filter(|word| word.starts_with(char::is_numeric));
            assert!(numbers.all(|number| measured.contains(number)), "{id}: {miss:?}, {measured}");
            assert_shown(&mut lab, miss, id);

            act(&mut lab, |lab| lab.show_test(goal));
            let test = lab.teach.assignments.shown_test().expect(id);
            let victim = test.victim.clone().expect(id);
            assert!(!test.cause.is_empty() || victim.says.contains(" took "), "{id}");
            assert!(card(&mut lab).contains(&victim.says) && !lab.clock().playing, "{id}");
            assert_eq!(
                lab.workspace.views.explanation().is_some(),
                matches!(miss.meter, Some(Kind::Latency { .. })),
                "{id}"
            );
            if lab.workspace.views.explanation().is_none() {
                assert_shown(&mut lab, miss, id);
                act(&mut lab, Lab::follow_victim);
            }
            let request = &lab.works.get::<Follow>().unwrap().trace().expect(id).operation;
            assert!(victim.says.contains(&units::playhead(request.invoked)), "{id}: {victim:?}");
            act(&mut lab, Lab::return_to_design);
            assert!(
                !lab.teach.assignments.has_ignored_faults() && lab.workspace.views.explanation().is_none(),
                "{id}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_split_brain_stops_on_both_primaries_and_counts_the_lost_writes() {
    let mut lab = level("github");
    act(&mut lab, |lab| lab.show_test(0));
    assert_eq!(lab.picture(Side::A).nodes.iter().filter(|node| node.has_crown).count(), 2);
    let (status, shown) = (lab.status(Side::A).expect("it is shown").text, lab.meters_view());
    act(&mut lab, |lab| {
        netsplit_lab::state::playback::scrub_anywhere(&mut lab.workspace, Side::A, Time(14_000_000_000));
    });
    let lost = lab.run_mut(Side::A).session.lost_writes().discarded.len().to_string();
    assert!(status.contains("both primary") && status.contains(&lost), "{status}");
    assert_eq!(shown.meters[1].headline.number.text, lost);
}

#[test]
fn the_marks_give_way_to_the_users_faults_and_go_when_the_level_is_solved() {
    let mut lab = level("login");
    let availability = |lab: &mut Lab| lab.meters_view().meters[2].headline.number.clone();
    assert_eq!(
        tags(&lab, FaultKind::Goal),
        [("n1".to_owned(), "0% of writes succeed if n1 fails".to_owned())]
    );
    assert_eq!(availability(&mut lab).text, "0");
    act(&mut lab, |lab| _ = lab.workspace.act(Side::A, Action::Crash(NodeId(0))));
    assert!(tags(&lab, FaultKind::Goal).is_empty() && !availability(&mut lab).metric.is_empty());
    act(&mut lab, Lab::return_to_design);
    act(&mut lab, |lab| challenge::set_node_count(&mut lab.workspace, 3));
    assert!(tags(&lab, FaultKind::Goal).is_empty() && availability(&mut lab).estimate.is_some());
}

#[test]
#[ignore = "slow"]
fn locked_controls_say_why() {
    for (node, is_fixed) in [(1, false), (2, true)] {
        let mut lab = level("payments");
        assert_eq!(tags(&lab, FaultKind::Fixed), [("n3".to_owned(), String::new())]);
        act(&mut lab, |lab| {
            lab.maps[Side::A].open_menu(&mut lab.workspace, Target::Endpoint(NodeId(node).into()));
        });
        let (_, html) = picture(lab, "menu");
        assert_eq!(
            [html.contains("You can’t move or remove n3"), !html.contains("data-control=\"move-to\"")],
            [is_fixed; 2]
        );
        assert_eq!(html.matches("Fixed by the assignment").count(), 2, "its settings and its hardware");
    }
}
