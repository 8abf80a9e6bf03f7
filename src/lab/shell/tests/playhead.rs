//! Moving through a run, forks, bookmarks, zooming, and announcements.

use netsplit_scenario::session::Stride;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::time::Span;
use netsplit_test_seeds::scaled;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::state::page::announcer::{Announcer, Verbosity};
use crate::state::playback::{self, branches};
use crate::state::run::selection::Selected;

#[test]
#[ignore = "slow"]
fn whatever_is_done_undoing_everything_gives_the_first_run_again() {
    for seed in 0..scaled(12) {
        let mut lab = lab();
        let mut random = stream(seed, Purpose::Faults, 5, 6);
        let first = lab.run(Side::A).session.scenario().clone();
        for _ in 0..25 {
            let node = NodeId(random.below(3) as u16);
            match random.below(8) {
                0 => _ = lab.act(Action::Crash(node)),
                1 => _ = lab.act(Action::Restart(node)),
                2 => _ = lab.act(Action::Isolate(node.into())),
                3 => _ = lab.act(Action::HealAll),
                4 => lab.step(),
                5 => lab.apply(|lab| playback::step_back(&mut lab.workspace, Side::A)),
                6 => lab.apply(|lab| branches::fork(&mut lab.workspace, Side::A)),
                _ => {
                    let at = lab.run(Side::A).session.now();
                    lab.run_mut(Side::A).session.edit().bookmark(at, "look").expect("there is room");
                    continue;
                }
            }
            settle(&mut lab);
            play(&mut lab, 200);
        }
        let now = lab.run(Side::A).session.now();
        while lab.run(Side::A).session.changes().can_undo() {
            lab.undo();
            settle(&mut lab);
        }
        assert_eq!(lab.run(Side::A).session.scenario(), &first, "seed {seed}");
        let mut plain = netsplit_scenario::Session::new(first).expect("valid");
        plain.advance(now, u64::MAX);
        assert_eq!(lab.run(Side::A).session.hash(), plain.hash(), "seed {seed}");
    }
}

#[test]
fn a_branch_keeps_its_run_its_name_and_its_undo() {
    let mut lab = lab();
    play(&mut lab, 1_000);
    let at = lab.run(Side::A).session.now();
    lab.apply(|lab| branches::fork(&mut lab.workspace, Side::A));
    settle(&mut lab);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    play(&mut lab, 1_000);
    let (hash, now) = (lab.run(Side::A).session.hash(), lab.run(Side::A).session.now());
    lab.workspace.branches.rename(1, "  without n2 ");
    lab.apply(|lab| branches::switch(&mut lab.workspace, 0));
    settle(&mut lab);
    assert_eq!(lab.run(Side::A).session.now(), at);
    assert!(lab.run(Side::A).session.scenario().script.is_empty());
    lab.apply(|lab| branches::switch(&mut lab.workspace, 1));
    settle(&mut lab);
    assert_eq!((lab.run(Side::A).session.hash(), lab.run(Side::A).session.now()), (hash, now));
    let tree = lab.workspace.branches.tree();
    let names: Vec<_> = tree.iter().map(|(branch, depth)| (branch.name.as_str(), *depth)).collect();
    assert_eq!(
        (names.as_slice(), lab.workspace.branches.current),
        (&[("First run", 0), ("without n2", 1)][..], 1)
    );
    lab.undo();
    settle(&mut lab);
    assert!(lab.run(Side::A).session.scenario().script.is_empty(), "undo is the branch's own");
    assert!(lab.workspace.branches.remove(1).is_none(), "not while it is on the stage");
    assert!(lab.workspace.branches.remove(0).is_some());
    let tree = lab.workspace.branches.tree();
    assert_eq!(tree.iter().map(|(branch, depth)| (branch.number, *depth)).collect::<Vec<_>>(), [(1, 0)]);
}

#[test]
fn the_number_of_branches_is_limited_and_the_limit_is_reported() {
    let mut lab = lab();
    for _ in 0..crate::state::workspace::branches::MOST + 3 {
        lab.apply(|lab| branches::fork(&mut lab.workspace, Side::A));
        settle(&mut lab);
    }
    assert!(lab.workspace.out.notices().iter().any(|notice| notice.text.contains("There can be at most")));
}

#[test]
fn playback_slows_down_for_an_event_and_resumes_after_a_moment() {
    let mut plain = lab();
    let mut easy = lab();
    easy.workspace.clock.easing.toggle();
    for lab in [&mut plain, &mut easy] {
        play(lab, 300);
        lab.act_by_menu(Action::Crash(NodeId(2)));
        lab.toggle_play();
        frames(lab, 1_000);
    }
    assert!(
        easy.run(Side::A).session.now() < plain.run(Side::A).session.now(),
        "{:?} and {:?}",
        easy.run(Side::A).session.now(),
        plain.run(Side::A).session.now()
    );
    let slow = easy.run(Side::A).session.now();
    frames(&mut easy, 4_000);
    assert!(easy.run(Side::A).session.now().since(slow) > Span::from_ms(30), "it goes on");
}

#[test]
fn zooming_keeps_what_is_under_the_pointer() {
    let mut lab = lab();
    let at = place(&lab, n(2));
    let other = place(&lab, n(1));
    lab.maps[Side::A].zoom(at, 2.0);
    let moved = place(&lab, n(2));
    assert!(moved.distance(at) < 1e-6);
    assert!((place(&lab, n(1)).distance(moved) / other.distance(at) - 2.0).abs() < 1e-6);
    for nonsense in [0.0, -1.0, f64::NAN, f64::INFINITY] {
        lab.maps[Side::A].zoom(at, nonsense);
        assert!(place(&lab, n(2)).distance(at) < 1e-6, "{nonsense}");
    }
    lab.maps[Side::A].pan(Point::new(10.0, -5.0));
    assert!(place(&lab, n(2)).distance(Point::new(at.x + 10.0, at.y - 5.0)) < 1e-6);
    lab.maps[Side::A].fit(&lab.workspace);
    assert!(place(&lab, n(2)).distance(at) < 1e-6);
}

#[test]
fn announcements_follow_the_chosen_verbosity() {
    let mut told = [0, 0, 0];
    for (count, level) in told.iter_mut().zip([Verbosity::Own, Verbosity::Operations, Verbosity::Everything])
    {
        let mut lab = lab();
        lab.state.announcer = Announcer::new(level);
        lab.toggle_play();
        for _ in 0..400 {
            let effects = lab.tick(10.0, &mut || true);
            *count += effects.iter().filter(|effect| matches!(effect, Effect::Announce(_))).count();
        }
    }
    assert_eq!(told[0], 0);
    assert!(told[1] >= 2 && told[1] <= 4, "once a second at most: {told:?}");
    assert!(told[2] >= 3 && told[2] <= 4, "{told:?}");
}

#[test]
fn the_selection_is_cleared_when_the_past_changes() {
    let mut lab = lab();
    play(&mut lab, 1_500);
    lab.run_mut(Side::A).select(Some(Selected::Event(netsplit_sim::ids::EventId(0))));
    // After this, events have different ids.
    lab.act_by_menu(Action::HealAll);
    lab.undo();
    assert_eq!(lab.run(Side::A).selected, None);
}

#[test]
fn strides_are_chosen() {
    let mut lab = lab();
    lab.workspace.clock.stride = Stride::Operation;
    lab.step();
    let operations = lab.run(Side::A).session.cluster().history().operations.len();
    assert!(operations > 0);
    let here = lab.run(Side::A).session.hash();
    lab.step();
    lab.apply(|lab| playback::step_back(&mut lab.workspace, Side::A));
    assert_eq!(lab.run(Side::A).session.hash(), here);
}
