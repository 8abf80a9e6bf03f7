//! A sharded cluster: dragging shards, nodes that join and leave, refusals, queries, and the controls.

use netsplit_checkers::VerdictKind;
use netsplit_scenario::Sharding;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::Status;
use netsplit_sim::history::Many;
use netsplit_sim::ids::{ClientId, Key, NodeId};

use super::{another, c, frames, lab, n, press_item, script};
use crate::design::setup::controls::{AppliesFrom, Entry};
use crate::design::setup::settings::{self, Settings};
use crate::queries;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::state::page::outbox::Tone;
use crate::state::page::panels::PanelHeight;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::workspace::locks::Lock;
use netsplit_shards::Shards;

fn open(title: &str) -> Lab {
    let mut lab = lab();
    let number = crate::state::examples::ALL.iter().position(|example| example.title == title);
    lab.open_example(number.expect("there is such an example"));
    lab
}

fn play(lab: &mut Lab, virtual_ms: u32) {
    lab.choose_speed(15);
    super::play(lab, virtual_ms);
}

fn split(lab: &Lab) -> Shards<'_> {
    lab.run(Side::A).shards().expect("the data is split")
}

/// The shards with their owners: `A n1, B n2`.
fn shown(lab: &Lab) -> String {
    let names = |nodes: &[NodeId]| {
        nodes.iter().map(|node| lab.run(Side::A).names.node(*node)).collect::<Vec<_>>().join("+")
    };
    let shards = split(lab).shards;
    let shards = shards.iter().map(|one| format!("{} {}", one.label, names(&one.shard.members)));
    shards.collect::<Vec<_>>().join(", ")
}

fn measured(lab: &Lab) -> Sharding {
    lab.run(Side::A).session.sharding().expect("the data is split")
}

const FIGURE: &str = "Shard and replicate: A, B and C";
const RING: &str = "A fifth node joins: hash ring";

#[test]
fn only_a_sharded_run_has_shards_to_show() {
    let mut lab = lab();
    assert!(!lab.run(Side::A).shows_shards());
    lab.open_example(
        crate::state::examples::ALL.iter().position(|example| example.title == FIGURE).expect("it is there"),
    );
    assert_eq!(shown(&lab), "A n1, B n2, C n1+n2");
    lab.open_example(0);
    assert!(lab.run(Side::A).shards().is_none());
}

#[test]
fn the_chapters_figure_is_rebuilt_by_dragging_and_undone() {
    let mut lab = open(FIGURE);
    play(&mut lab, 500);
    // Another replica of A, on n2.
    lab.apply(|lab| {
        lab.design.sharding.assign_shard(
            &mut lab.workspace,
            Side::A,
            Key(1),
            Some(NodeId(0)),
            NodeId(1),
            true,
        );
    });
    assert!(
        matches!(script(&lab)[..], [StepAction::Do(Action::Reshape(Reshape::Assign(Key(1), owners)))] if owners.len() == 2)
    );
    play(&mut lab, 4_000);
    assert_eq!(shown(&lab), "A n1+n2, B n2, C n1+n2");
    assert_eq!(split(&lab).map.moves, []);
    assert!(measured(&lab).moved.keys > 0);
    // B is moved, not copied.
    lab.apply(|lab| {
        lab.design.sharding.assign_shard(
            &mut lab.workspace,
            Side::A,
            Key(4),
            Some(NodeId(1)),
            NodeId(0),
            false,
        );
    });
    play(&mut lab, 4_000);
    assert_eq!(shown(&lab), "A n1+n2, B n1, C n1+n2");
    // And C only on n1.
    lab.apply(|lab| lab.design.sharding.remove_replica(&mut lab.workspace, Side::A, Key(8), NodeId(1)));
    play(&mut lab, 4_000);
    assert_eq!(shown(&lab), "A n1+n2, B n1, C n1");
    for _ in 0..3 {
        lab.undo();
        frames(&mut lab, 2_000);
    }
    assert!(script(&lab).is_empty());
    assert_eq!(shown(&lab), "A n1, B n2, C n1+n2");
}

#[test]
fn after_a_node_died_what_was_copied_can_still_be_read() {
    let mut lab = open(FIGURE);
    play(&mut lab, 500);
    assert!((measured(&lab).available - 1.0).abs() < 1e-9);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    let available = measured(&lab).available;
    assert!((available - 2.0 / 3.0).abs() < 1e-9, "A and C of three: {available}");
    assert_eq!(lab.picture(Side::A).nodes[1].status, Status::Down);
}

#[test]
fn a_node_that_stands_by_joins_by_its_button_and_leaves_again() {
    let mut lab = open(RING);
    assert!(lab.picture(Side::A).nodes[4].standing_by, "n5 is on standby");
    assert!(lab.picture(Side::A).nodes[4].tile.as_ref().is_some_and(|tile| tile.is_outside));
    play(&mut lab, 2_000);
    lab.set_membership(NodeId(4), true);
    assert!(
        matches!(script(&lab)[..], [StepAction::Do(Action::Reshape(Reshape::Join(node)))] if *node == NodeId(4))
    );
    let mut moving = 0;
    lab.toggle_play();
    lab.choose_speed(10);
    for _ in 0..100 {
        frames(&mut lab, 100);
        moving += split(&lab).map.moves.len();
    }
    lab.toggle_play();
    assert!(moving > 0, "data was seen to move to n5");
    play(&mut lab, 4_000);
    assert!(split(&lab).map.nodes.contains(&NodeId(4)) && !split(&lab).copies(NodeId(4)).is_empty());
    let moved = measured(&lab).moved;
    // n5's arcs have a fifth of the 40 keys.
    assert_eq!((moved.keys, moved.least_keys), (8, 8), "{moved:?}");
    lab.open_menu(Target::Endpoint(n(5)));
    press_item(&mut lab, "leave", 0);
    play(&mut lab, 8_000);
    assert!(!split(&lab).map.nodes.contains(&NodeId(4)));
    let results = crate::results::checks::check_results(&mut lab.run_mut(Side::A).session, None);
    let lost = results.iter().find(|check| check.name == "no-lost-writes").expect("there is one");
    assert_ne!(lost.kind, VerdictKind::Broken, "{}", lost.sentence);
}

#[test]
fn what_the_cluster_refuses_is_explained() {
    let mut lab = open(FIGURE);
    play(&mut lab, 300);
    // No range starts at k2.
    lab.act_by_menu(Action::Reshape(Reshape::Merge(Key(1))));
    play(&mut lab, 300);
    let notice = lab.workspace.out.notices().last().expect("it is told").clone();
    assert_eq!(notice.tone, Tone::Bad);
    assert!(notice.text.starts_with("The controller refused this change: "), "{}", notice.text);
    assert!(!notice.text.contains("look inside"), "the page knows why: {}", notice.text);
}

#[test]
fn a_change_waits_while_the_controller_has_no_leader() {
    let mut lab = open(RING);
    lab.act_by_menu(Action::Crash(NodeId(0)));
    lab.set_membership(NodeId(4), true);
    assert!(matches!(script(&lab)[..], [_, StepAction::Do(Action::Reshape(..))]));
    assert!(
        lab.workspace
            .out
            .notices()
            .last()
            .is_some_and(|notice| notice.text.contains("waits until the controller"))
    );
}

#[test]
fn a_split_point_is_dragged_nudged_and_put_into_force() {
    let mut lab = open("Range or hash sharding");
    play(&mut lab, 300);
    let from = split(&lab).shards[1].first;
    let to = Key(from.0 - 5);
    lab.apply(|lab| lab.design.sharding.drag_split_point(&mut lab.workspace, Side::A, from, Key(90), false));
    let held = lab.design.sharding.drag(Side::A).expect("it is held").to;
    assert!(held.0 < 50, "not past the next split point: {held:?}");
    lab.apply(|lab| lab.design.sharding.drop_split_point(&mut lab.workspace, Side::A));
    assert!(
        matches!(script(&lab)[..], [StepAction::Do(Action::Reshape(Reshape::Shift(_, to)))] if to.0 == held.0)
    );
    lab.undo();
    frames(&mut lab, 400);
    lab.apply(|lab| lab.design.sharding.drag_split_point(&mut lab.workspace, Side::A, from, to, false));
    assert!(lab.is_holding() && script(&lab).is_empty(), "not before the hand lets go");
    lab.apply(|lab| lab.design.sharding.drop_split_point(&mut lab.workspace, Side::A));
    assert!(
        matches!(script(&lab)[..], [StepAction::Do(Action::Reshape(Reshape::Shift(Key(old), Key(new))))] if (*old, *new) == (from.0, to.0))
    );
    play(&mut lab, 4_000);
    assert_eq!(split(&lab).shards[1].first, to);
    for _ in 0..3 {
        lab.apply(|lab| lab.design.sharding.nudge_split_point(&mut lab.workspace, Side::A, to, 1));
    }
    assert_eq!(script(&lab).len(), 1, "it waits until the keys rest");
    frames(&mut lab, 1_000);
    assert!(
        matches!(script(&lab)[..], [_, StepAction::Do(Action::Reshape(Reshape::Shift(_, there)))] if there.0 == to.0 + 3)
    );
    lab.apply(|lab| lab.design.sharding.nudge_split_point(&mut lab.workspace, Side::A, to, 1));
    lab.apply(|lab| lab.design.sharding.nudge_split_point(&mut lab.workspace, Side::A, to, -1));
    lab.apply(|lab| lab.design.sharding.drop_split_point(&mut lab.workspace, Side::A));
    assert_eq!(script(&lab).len(), 2, "back where it was is no change");
}

#[test]
fn a_locked_split_is_refused_whatever_is_tried() {
    let mut scenario = open(FIGURE).run(Side::A).session.scenario().clone();
    scenario.locked.insert(Lock::Protocol);
    let tries: [fn(&mut Lab); 7] = [
        |lab| lab.enter("partitioning.chunk", &Entry::Number(3.0), true),
        |lab| {
            lab.apply(|lab| {
                lab.design.sharding.assign_shard(&mut lab.workspace, Side::A, Key(0), None, NodeId(1), true);
            });
        },
        |lab| {
            lab.apply(|lab| {
                lab.design.sharding.remove_replica(&mut lab.workspace, Side::A, Key(8), NodeId(1));
            });
        },
        |lab| lab.set_membership(NodeId(1), false),
        |lab| lab.apply(|lab| lab.design.sharding.nudge_split_point(&mut lab.workspace, Side::A, Key(4), 1)),
        |lab| {
            lab.apply(|lab| {
                lab.design.sharding.drag_split_point(&mut lab.workspace, Side::A, Key(4), Key(5), false);
            });
        },
        |lab| {
            lab.apply(|lab| lab.design.sharding.reshape(&mut lab.workspace, Side::A, Reshape::Merge(Key(4))));
        },
    ];
    for (number, tries) in tries.iter().enumerate() {
        let mut lab = lab();
        assert!(lab.load(scenario.clone()));
        play(&mut lab, 100);
        tries(&mut lab);
        lab.apply(|lab| lab.design.sharding.drop_split_point(&mut lab.workspace, Side::A));
        assert!(script(&lab).is_empty(), "{number}");
        assert!(
            lab.workspace.out.notices().iter().any(|notice| notice.text.contains("has locked")),
            "{number}"
        );
    }
}

#[test]
fn pointing_lights_the_stage_and_the_panel() {
    let mut lab = open(FIGURE);
    lab.run_mut(Side::A).pointed.shard = Some(Key(8));
    let lit: Vec<bool> = lab.picture(Side::A).nodes.iter().map(|node| node.lit).collect();
    assert_eq!(lit, [true, true], "C is on both");
    lab.run_mut(Side::A).pointed.shard = Some(Key(0));
    assert!(lab.picture(Side::A).nodes[0].lit && !lab.picture(Side::A).nodes[1].lit);
    lab.run_mut(Side::A).pointed.shard = None;
    // Its upper edge, because a chip would highlight only its own shard.
    let node = lab.map(Side::A).footprint(n(2));
    lab.move_pointer(super::beside(node.centre(), 0.0, 2.0 - node.half_height()));
    let split = split(&lab);
    let lit: Vec<bool> = split.shards.iter().map(|shard| split.is_lit(shard)).collect();
    assert_eq!(lit, [false, true, true], "the shards of n2");
}

#[test]
fn a_query_is_asked_and_told_in_words() {
    let mut lab = open("Range or hash sharding");
    play(&mut lab, 300);
    lab.act_by_menu(Action::Ask(ClientId(0), Many::All));
    assert!(matches!(script(&lab)[..], [StepAction::Do(Action::Ask(_, Many::All))]));
    play(&mut lab, 900);
    let last = |lab: &Lab, kind: &str| {
        let history = lab.run(Side::A).session.cluster().history();
        let latest = queries::latest(history);
        let query = latest.into_iter().find(|query| query.many.name() == kind).expect("it is listed");
        (
            queries::state(query),
            query.parts,
            query.done,
            queries::outcome(query, history, lab.run(Side::A).session.about()),
        )
    };
    let (state, parts, done, came) = last(&lab, "query-all");
    assert_eq!((state, parts, done), ("exact", 100, 100));
    assert!(came.starts_with("complete: all 100 keys from 4 shards"), "{came}");
    lab.open_menu(Target::Endpoint(c(1)));
    press_item(&mut lab, "pair", 0);
    play(&mut lab, 900);
    let (_, _, _, came) = last(&lab, "pair");
    assert!(came.contains("not atomic"), "{came}");
}

#[test]
#[ignore = "slow"]
fn any_run_can_be_split_by_every_scheme_and_put_together_again() {
    let mut lab = lab();
    play(&mut lab, 200);
    for entry in netsplit_protocols::partitioning::ALL {
        let about = (entry.about)();
        lab.apply(|lab| crate::design::setup::headline::try_scheme(&mut lab.workspace, about.id));
        frames(&mut lab, 400);
        assert!(lab.run(Side::A).shows_shards(), "{}", about.id);
        assert_eq!(lab.run(Side::A).scheme().map(|about| about.id), Some(about.id));
        for control in settings::controls(lab.run(Side::A), Settings::Sharding) {
            let entry = another(&control);
            let live = control.takes == AppliesFrom::Now;
            let before = script(&lab).len();
            lab.enter(&control.name, &entry, true);
            frames(&mut lab, 200);
            let now =
                lab.design.setup.control(Side::A, lab.run(Side::A), &control.name).expect("it is there");
            assert_eq!(now.value(), entry, "{} of {}", control.name, about.id);
            assert!(script(&lab).len() == before || live, "{} is an action", control.name);
        }
        assert!(
            lab.workspace.out.notices().iter().all(|notice| notice.tone != Tone::Bad),
            "{:?}",
            &lab.workspace.out.notices()
        );
    }
    lab.shard_by(Side::A, "off");
    frames(&mut lab, 400);
    assert!(!lab.run(Side::A).shows_shards() && lab.run(Side::A).session.scenario().partitioning.is_none());
}

#[test]
fn a_node_stands_by_and_has_a_region_by_its_menu() {
    let mut lab = open(RING);
    let on = Target::Endpoint(n(4));
    lab.apply(|lab| lab.enter_in_menu(Side::A, on, "spare", &Entry::Choice("true".to_owned())));
    frames(&mut lab, 200);
    assert!(lab.picture(Side::A).nodes[3].standing_by);
    lab.apply(|lab| lab.enter_in_menu(Side::A, on, "region", &Entry::Number(2.0)));
    assert_eq!(lab.run(Side::A).session.scenario().nodes[3].region, 2);
}

#[test]
fn modulo_moves_four_fifths_where_the_ring_moves_one() {
    let mut lab = open("A fifth node joins: modulo");
    play(&mut lab, 2_000);
    lab.set_membership(NodeId(4), true);
    play(&mut lab, 4_000);
    let moved = measured(&lab).moved.keys;
    assert_eq!(moved, 34);
    assert_eq!(split(&lab).map.moves, []);
}

#[test]
fn a_split_cluster_is_offered_what_can_be_split() {
    let mut lab = open(RING);
    for mode in ["abd", "masking", "two-phase-commit"] {
        lab.switch_mode(Side::A, mode);
        assert_eq!(lab.run(Side::A).session.about().id, "abd");
    }
}

#[test]
#[ignore = "slow"]
fn a_label_stays_with_its_data_when_a_node_joins_or_leaves() {
    for example in [RING, "A fifth node joins: modulo"] {
        let mut lab = open(example);
        // With few keys, modulo can leave more of a shard's keys on the new node than on the old one.
        let mut scenario = lab.run(Side::A).session.scenario().clone();
        scenario.keys = 60;
        scenario.partitioning.as_mut().expect("it is sharded").parameters.remove("chunk");
        assert!(lab.load(scenario));
        let labels = |lab: &Lab| {
            let mut labels: Vec<String> = shown(lab).split(", ").map(str::to_owned).collect();
            labels.sort();
            labels
        };
        play(&mut lab, 2_000);
        let mut expected = labels(&lab);
        lab.set_membership(NodeId(4), true);
        play(&mut lab, 6_000);
        expected.push("E n5".to_owned());
        assert_eq!(labels(&lab), expected, "{example}");
        if example != RING {
            // Under modulo, a node that leaves moves most keys, so no shard keeps its data.
            continue;
        }
        lab.set_membership(NodeId(1), false);
        play(&mut lab, 6_000);
        expected.retain(|label| !label.ends_with("n2"));
        assert_eq!(labels(&lab), expected, "{example}");
    }
}

#[test]
fn a_panel_leaves_a_sharded_map_more_room_until_the_user_resizes_it() {
    let mut lab = open(FIGURE);
    let usual = PanelHeight::default().percent();
    assert!(lab.workspace.panel_height().percent() < usual);
    lab.workspace.page.resize_panel(PanelHeight::new(usual.into()), &mut lab.workspace.out);
    assert_eq!(lab.workspace.panel_height().percent(), usual);
    assert_eq!(super::lab().workspace.panel_height().percent(), usual);
}

#[test]
fn switching_the_controller_on_replays_the_run_as_an_unsharded_cluster() {
    let mut lab = open("Chain replication");
    frames(&mut lab, 200);
    for (choice, has_controller) in [("on", true), ("off", false)] {
        lab.enter("repair", &Entry::Choice(choice.to_owned()), true);
        frames(&mut lab, 400);
        let run = lab.run(Side::A);
        assert_eq!(run.session.scenario().has_controller(), has_controller);
        assert!(script(&lab).is_empty() && !run.shows_shards());
        assert_eq!(run.frame.leader(), Some(NodeId(0)));
        assert_eq!(run.frame.nodes[0].replica.term.is_some(), has_controller);
    }
}
