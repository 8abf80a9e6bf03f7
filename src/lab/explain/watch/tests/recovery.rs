//! The watched key across a fault and its repair.

use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::*;
use crate::shell::tests::play_on;

fn steps(lab: &Lab) -> Vec<String> {
    lab.explain.story.steps().iter().map(|step| plain(&step.text)).collect()
}

fn cells(lab: &Lab, node: usize) -> String {
    describe(lab.picture(Side::A).nodes[node].shown.as_ref().unwrap().cells.iter().map(|(tile, _)| tile))
}

/// Plays until a repair has ended, and returns the name that its arrow had in slow motion.
fn watch_repair(lab: &mut Lab) -> String {
    let mut name = None;
    lab.workspace.clock.playing = true;
    for _ in 0..600 {
        lab.tick(50.0, &mut || true);
        if lab.slowdown().is_some() {
            name = lab
                .picture(Side::A)
                .value_arrows
                .into_iter()
                .filter(|arrow| arrow.is_repair)
                .find_map(|arrow| arrow.note);
        } else if let Some((_, name)) = name {
            play_on(lab, 1_000);
            return name;
        }
    }
    panic!("no repair: {:?}", steps(lab));
}

fn watching(mode: &str) -> Lab {
    let mut lab = example("three-cities");
    lab.switch_mode(Side::A, mode);
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
    lab
}

fn remove(lab: &mut Lab, client: ClientId) {
    let (_, call) = lab.map(Side::A).client_values(client).unwrap().buttons[2];
    lab.apply(|lab| lab.send_watched(client, call));
    play_on(lab, 1_000);
}

#[test]
fn an_uncommitted_entry_is_replaced_by_the_leaders_log() {
    let mut lab = example("replaced-entry");
    write(&mut lab, ADA);
    play_on(&mut lab, 500);
    assert_eq!(cells(&lab, 1), "old 1, uncommitted 2");
    lab.act(Action::HealAll);
    assert_eq!(watch_repair(&mut lab), "the leader’s log");
    assert_eq!(cells(&lab, 1), "plain 1, newest 3, overwritten 2");
    assert!(steps(&lab).contains(&"Bo’s write of 2 was replaced on London".to_owned()), "{:?}", steps(&lab));
    assert!(caption(&mut lab).starts_with("Bo’s write of 2 was never committed"));
}

#[test]
fn a_committed_value_never_vanishes_from_the_strip() {
    let mut lab = watching("raft");
    write(&mut lab, ADA);
    assert!(caption(&mut lab).ends_with("stored on 3 of 3 nodes, and applied on 1."));
    lab.act(Action::Crash(NodeId(0)));
    play_on(&mut lab, 3_000);
    for row in &lab.strip().unwrap().rows[1..] {
        let mut values: Vec<&str> = row.spans.iter().map(|(.., tile)| tile.text.as_str()).collect();
        values.dedup();
        assert_eq!(values, ["–", "1"]);
    }
    assert!(caption(&mut lab).contains("took over, and Ada’s write of 1 survived"));
}

#[test]
fn a_crash_does_not_erase_a_stored_write() {
    for crashed in [0, 1] {
        let mut lab = watching("raft");
        write(&mut lab, ADA);
        lab.act(Action::Crash(NodeId(crashed)));
        assert!(
            caption(&mut lab).ends_with("stored on 3 of 3 nodes, one of them down."),
            "{}",
            caption(&mut lab)
        );
    }
}

#[test]
fn a_write_that_survived_in_flight_can_be_lost() {
    let mut lab = watching("failover");
    write(&mut lab, ADA);
    lab.act(Action::Crash(NodeId(0)));
    play_on(&mut lab, 3_000);
    assert!(caption(&mut lab).contains("only because it was in flight"), "{}", caption(&mut lab));
    lab.apply(|lab| lab.with_work(crate::explain::watch::Watch::accept_offer));
    settle(&mut lab);
    assert!(
        caption(&mut lab).starts_with("London took over without Ada’s write of 1"),
        "{}",
        caption(&mut lab)
    );
}

#[test]
fn a_hint_and_a_read_repair_are_named_on_their_arrows() {
    for (id, mechanism) in [("hint-for-tokyo", "hinted handoff"), ("repaired-by-a-read", "read repair")] {
        let (mut lab, has_hint) = (example(id), id == "hint-for-tokyo");
        write(&mut lab, ADA);
        play_on(&mut lab, 1_000);
        assert_eq!(replicas(&lab)[0] == "hint 2", has_hint);
        lab.act(Action::Restart(NodeId(2)));
        if !has_hint {
            play_on(&mut lab, 2_000);
            assert_eq!(steps(&lab).pop().unwrap(), "Tokyo stays stale until it is repaired");
            (lab.workspace.page.reduced_motion, lab.workspace.clock.stays_paused) = (false, false);
            click(&mut lab, BO, true);
        }
        assert_eq!(watch_repair(&mut lab), mechanism);
        assert_eq!(steps(&lab).pop().unwrap(), format!("Tokyo caught up via {mechanism}"));
        assert_eq!(replicas(&lab), ["newest 2"; 3]);
    }
}

#[test]
fn a_counter_shows_its_parts_and_its_merge() {
    let mut lab = example("counter-merges");
    for client in [ADA, ADA, CHIE] {
        write(&mut lab, client);
        play_on(&mut lab, 500);
    }
    assert_eq!(cells(&lab, 2), "old 0, plain 1, plain 1");
    lab.act(Action::HealAll);
    assert_eq!(watch_repair(&mut lab), "a merge");
    let (_, cells, sum) = lab.watch().merge_table(lab.run(Side::A)).unwrap().rows.remove(2);
    assert_eq!((describe(&cells).as_str(), sum.as_str()), ("newest 2, plain 1, newest 1", "4"));
    assert_eq!(steps(&lab)[1..4], ["Ada added 2", "Chie added 1", "The network healed"]);
}

#[test]
fn a_set_merges_a_removal_with_an_addition_and_a_deleted_register_has_a_tombstone() {
    let mut lab = watching("set");
    write(&mut lab, ADA);
    play_on(&mut lab, 2_000);
    lab.act(Action::Site(netsplit_sim::ids::SiteId(2), netsplit_sim::sites::SiteAction::CutOff));
    remove(&mut lab, ADA);
    write(&mut lab, CHIE);
    lab.act(Action::HealAll);
    watch_repair(&mut lab);
    let (_, cells, set) = lab.watch().merge_table(lab.run(Side::A)).unwrap().rows.remove(2);
    assert_eq!((describe(&cells).as_str(), set.as_str()), ("newest removed, newest 2", "{2}"));

    let mut lab = watching("quorum");
    write(&mut lab, ADA);
    remove(&mut lab, BO);
    assert!(lab.picture(Side::A).nodes.iter().all(|node| node.shown.as_ref().unwrap().tiles[0].is_tombstone));
}

#[test]
fn a_read_that_returns_a_failed_write_says_so() {
    let mut lab = example("overlapping-quorums");
    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    write(&mut lab, ADA);
    lab.act(Action::HealAll);
    read(&mut lab, BO);
    assert!(caption(&mut lab).contains("which is Ada’s failed write"), "{}", caption(&mut lab));
}
