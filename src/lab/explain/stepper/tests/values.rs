//! The picture of a step about a stale, lost or overwritten value.

use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::request_trace::spread;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, Key, NodeId, OpId, SiteId, Value};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::trace::EventKind;

use super::*;
use crate::explain::finding::focus::Focus;
use crate::map::picture::MapPicture;
use crate::map::picture::values::ArrowKind;
use crate::state::geometry::Point;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::values::{Look, Loss};
use crate::{describe, units};

/// Three cities, of which Ashburn is cut off for three seconds if `has_fault`.
fn played(mode: &str, has_fault: bool) -> Lab {
    let mut lab = three_cities(mode);
    for action in [Action::Site(SiteId(0), SiteAction::CutOff), Action::HealAll] {
        play_on(&mut lab, 3_000);
        assert!(!has_fault || lab.act(action));
    }
    play_on(&mut lab, 1_500);
    lab
}

/// The latest stale read, lost write and overwritten write.
fn anomalies(lab: &mut Lab) -> Vec<Subject> {
    let session = &mut lab.run_mut(Side::A).session;
    let stale = session.metrics().points().iter().rfind(|read| read.versions_behind > Some(0));
    let (stale, lost) = (stale.map(|read| Subject::StaleRead(read.op)), session.lost_writes());
    let overwritten = lost.overwritten.last().map(|one| Subject::OverwrittenWrite(one.op));
    [stale, lost.discarded.last().map(|one| Subject::LostWrite(one.op)), overwritten]
        .into_iter()
        .flatten()
        .collect()
}

fn explain(lab: &mut Lab, subject: Subject) {
    does(lab, |lab| crate::explain::stepper::open(&mut lab.workspace, Side::A, subject));
}

/// Each node's values, and the words below them.
fn replicas(picture: &MapPicture) -> Vec<(Vec<(&str, Look)>, &str)> {
    let shown = picture.nodes.iter().filter_map(|mark| mark.shown.as_ref());
    shown
        .map(|shown| {
            let tiles = shown.tiles.iter().map(|tile| (tile.text.as_str(), tile.look));
            (tiles.collect(), shown.label.as_ref().map_or("", |(label, _)| label))
        })
        .collect()
}

fn written(run: &Run, op: OpId) -> String {
    describe::value(run.operation(op).unwrap().call.writes().unwrap())
}

/// The write that a node applied last, of those that aren't lost.
fn last_applied(run: &Run, at: NodeId, of: Key) -> Option<Value> {
    let cluster = run.session.cluster();
    cluster.trace().kept().iter().rev().find_map(|event| match event.kind {
        EventKind::Visible { node, key, op, .. }
            if (node, key) == (at, of) && !cluster.losses().iter().any(|loss| loss.op == op) =>
        {
            run.operation(op)?.call.writes()
        }
        _ => None,
    })
}

fn check_values(run: &Run, key: Key, picture: &MapPicture, case: &str) {
    for mark in &picture.nodes {
        assert_eq!((mark.key.as_ref(), mark.label.as_str()), (Some(&run.shown_key(key)), ""), "{case}");
        let tiles = &mark.shown.as_ref().expect("every node is a replica").tiles;
        let stored = run.frame.nodes[mark.node.index()].replica.keys.iter().filter(|held| held.key == key);
        // The trace doesn't say which siblings a write replaces.
        if stored.count() > 1 {
            continue;
        }
        // A lost value comes before the node's own, and one that is only in its log comes after it.
        let own = &tiles[usize::from(tiles[0].look == Look::Overwritten)];
        let expected = last_applied(run, mark.node, key).map_or(units::NO_SAMPLE.to_owned(), describe::value);
        assert_eq!(own.text, expected, "{case}, at {}", mark.endpoint.name);
    }
}

/// An arrow begins at a sender of the step's requests, and carries one of their values or the one that replaced a lost write.
fn check_arrows(lab: &Lab, focus: &Focus, picture: &MapPicture, case: &str) {
    let (run, map) = (lab.run(Side::A), lab.map(Side::A));
    let nearest = |at: Point| {
        let distance = |one: &Endpoint| map.outline(*one).distance(at);
        run.names.endpoints().into_iter().min_by(|a, b| distance(a).total_cmp(&distance(b))).unwrap()
    };
    let mut senders = Vec::new();
    for &op in &focus.drawn {
        let hops = spread(run.session.cluster(), op, run.session.now()).unwrap();
        senders.extend(hops.iter().chain(&run.request_trace(op).unwrap().hops).map(|hop| hop.from));
    }
    for arrow in picture.value_arrows.iter().filter(|arrow| arrow.kind != ArrowKind::Replication) {
        assert!(senders.contains(&nearest(arrow.curve.from)), "{case}: {arrow:?}");
    }
    let mut own: Vec<String> =
        picture.clients.iter().flat_map(|mark| &mark.tiles).map(|tile| tile.text.clone()).collect();
    own.extend(focus.requests.iter().filter_map(|op| run.operation(*op)?.call.writes()).map(describe::value));
    if let Some(Loss::Discarded(lost)) = focus.loss {
        own.extend(last_applied(run, lost.node, focus.key).map(describe::value));
    }
    for (_, tile) in picture.value_arrows.iter().flat_map(|arrow| &arrow.tile) {
        assert!(own.contains(&tile.text), "{case}: {tile:?}");
    }
}

#[test]
fn in_every_mode_a_step_shows_the_replicas_values_and_only_its_own_requests() {
    let mut checked = [0; 3];
    for (mode, has_fault) in MODES.iter().flat_map(|mode| [(mode.id, false), (mode.id, true)]) {
        let mut lab = played(mode, has_fault);
        if !lab.run(Side::A).session.has_registers() {
            continue;
        }
        let before = (
            lab.run(Side::A).session.hash(),
            lab.workspace.chosen_key(),
            replicas(&lab.picture(Side::A)).len(),
        );
        for subject in anomalies(&mut lab) {
            let (kind, op) = match subject {
                Subject::StaleRead(op) => (0, op),
                Subject::LostWrite(op) => (1, op),
                Subject::OverwrittenWrite(op) => (2, op),
                _ => unreachable!(),
            };
            let key = lab.run(Side::A).operation(op).unwrap().call.key();
            explain(&mut lab, subject);
            for (index, stop) in lab.steps().unwrap().0.steps.clone().iter().enumerate() {
                let Some(focus) = &stop.detail.focus else { continue };
                does(&mut lab, |lab| lab.go_to_step(index));
                let (picture, case) =
                    (lab.picture(Side::A), format!("{mode}, {subject:?}: {}", stop.detail.lead));
                assert!(
                    picture.hides_messages && picture.clients.iter().all(|one| one.latency.is_empty()),
                    "{case}"
                );
                check_values(lab.run(Side::A), focus.key, &picture, &case);
                check_arrows(&lab, focus, &picture, &case);
                checked[kind] += usize::from(focus.key == key && focus.requests.contains(&op));
            }
            does(&mut lab, |lab| lab.workspace.close_explanation());
            let after = (
                lab.run(Side::A).session.hash(),
                lab.workspace.chosen_key(),
                replicas(&lab.picture(Side::A)).len(),
            );
            assert_eq!(after, before, "{mode}");
        }
    }
    assert!(checked.iter().all(|count| *count > 0), "{checked:?}");
}

#[test]
fn a_stale_read_shows_the_write_then_who_lacks_it_and_then_the_read() {
    let mut lab = five_cities("name = 'quorum', n = 5, r = 1, w = 1", "");
    let subject @ Subject::StaleRead(op) = anomalies(&mut lab)[0] else { panic!("no read is stale") };
    let read = *lab.run(Side::A).operation(op).unwrap();
    explain(&mut lab, subject);
    let write = lab.steps().unwrap().0.steps[0].detail.focus.as_ref().unwrap().drawn[0];
    let (value, writer) =
        (written(lab.run(Side::A), write), lab.run(Side::A).operation(write).unwrap().client);

    go_to(&mut lab, "acknowledged");
    let picture = lab.picture(Side::A);
    let mark = &picture.clients[writer.index()];
    assert_eq!((mark.label.as_str(), &mark.tiles[0].text), ("wrote", &value));
    assert!(picture.dimmed.contains(&read.client.into()));
    let mut carried = picture.value_arrows.iter().flat_map(|arrow| &arrow.tile).peekable();
    assert!(carried.peek().is_some() && carried.all(|(_, tile)| tile.text == value));

    go_to(&mut lab, "lag");
    assert_eq!(replicas(&lab.picture(Side::A))[read.node.unwrap().index()].1, format!("lacks {value}"));

    go_to(&mut lab, "stale");
    let picture = lab.picture(Side::A);
    let mark = &picture.clients[read.client.index()];
    assert_eq!((mark.label.as_str(), mark.tiles[0].look), ("read", Look::Old));
    assert_eq!(replicas(&picture)[read.node.unwrap().index()].0, [(mark.tiles[0].text.as_str(), Look::Old)]);
    assert!(picture.value_arrows.iter().any(|arrow| arrow.kind == ArrowKind::Reply));
}

#[test]
fn a_lost_write_is_struck_out_at_the_only_node_that_had_it_even_while_another_key_is_watched() {
    for is_watching in [false, true] {
        let mut lab = played("failover", true);
        let op = lab.run_mut(Side::A).session.lost_writes().discarded.last().unwrap().op;
        let value = written(lab.run(Side::A), op);
        does(&mut lab, |lab| lab.choose_key(is_watching.then_some(Key::QUIET)));
        explain(&mut lab, Subject::LostWrite(op));
        go_to(&mut lab, "acknowledging");
        let picture = lab.picture(Side::A);
        let labels: Vec<&str> = replicas(&picture).iter().map(|(_, label)| *label).collect();
        assert_eq!(labels, ["has", "lacks", "lacks"].map(|words| format!("{words} {value}")));
        go_to(&mut lab, " lost");
        let picture = lab.picture(Side::A);
        let labels: Vec<&str> = replicas(&picture).iter().map(|(_, label)| *label).collect();
        assert_eq!(labels, ["lost", "never had", "never had"].map(|words| format!("{words} {value}")));
        assert_eq!(replicas(&picture)[0].0[0], (value.as_str(), Look::Overwritten));
        assert!(picture.clients.iter().flat_map(|mark| &mark.card).all(|card| card.buttons.is_empty()));
        assert_eq!(lab.workspace.chosen_key(), is_watching.then_some(Key::QUIET));
    }
}

#[test]
fn an_overwritten_write_is_shown_with_the_write_that_replaced_it() {
    let mut lab = five_cities("name = 'quorum', n = 5, r = 1, w = 1", "");
    let overwrite = *lab.run_mut(Side::A).session.lost_writes().overwritten.last().expect("a conflict");
    explain(&mut lab, Subject::OverwrittenWrite(overwrite.op));
    go_to(&mut lab, "overwritten");
    let (picture, run) = (lab.picture(Side::A), lab.run(Side::A));
    for op in [overwrite.op, overwrite.by] {
        let tile = &picture.clients[run.operation(op).unwrap().client.index()].tiles[0];
        assert_eq!((&tile.text, tile.look == Look::Overwritten), (&written(run, op), op == overwrite.op));
    }
    let (tiles, label) = &replicas(&picture)[overwrite.node.index()];
    assert_eq!((tiles[0], *label), ((written(run, overwrite.op).as_str(), Look::Overwritten), "overwritten"));
}
