//! Tests that a stored session keeps its undo history, and that no stored text causes a panic.

use netsplit_scenario::session::SavedSession;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;
use netsplit_test_seeds::scaled;
use proptest::prelude::*;

use crate::generate::playable;

/// More than is ever stored.
const ALL: usize = 1_000;

/// A run of some changes of every kind, two of them taken back.
fn changed() -> Session {
    let mut session = Session::new(playable(7, "quorum")).expect("valid");
    let mut go = |to: u64, what: &mut dyn FnMut(&mut Session)| {
        session.advance(Time(to * 1_000_000), u64::MAX);
        what(&mut session);
    };
    go(10, &mut |session| session.edit().act(Action::Crash(NodeId(1))).expect("possible"));
    go(20, &mut |session| session.edit().act(Action::Restart(NodeId(1))).expect("possible"));
    go(20, &mut |session| session.edit().bookmark(Time(15_000_000), "down").expect("possible"));
    go(30, &mut |session| {
        let scenario = Scenario { seed: 8, ..session.scenario().clone() };
        session.edit().replace(scenario).expect("valid");
    });
    go(30, &mut |session| session.edit().act(Action::Isolate(NodeId(2).into())).expect("possible"));
    go(40, &mut |session| {
        session.seek(Time(12_000_000), u64::MAX);
        session.edit().fork();
        assert!(session.edit().undo() && session.edit().undo());
    });
    session
}

/// Every scenario that undo leads to, and then every one that redo does.
fn ways(mut session: Session) -> Vec<Scenario> {
    let mut ways = Vec::new();
    while session.edit().undo() {
        ways.push(session.scenario().clone());
    }
    while session.edit().redo() {
        ways.push(session.scenario().clone());
    }
    ways
}

#[test]
fn what_is_stored_comes_back_with_its_undo() {
    let session = changed();
    let text = session.save().write(ALL).expect("short enough");
    assert!(text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte)), "one word");
    let kept = SavedSession::read(&text).expect("whole");
    assert_eq!(kept.write(ALL).as_ref(), Some(&text));
    assert_eq!((kept.at(), kept.horizon()), (session.seek_target(), session.horizon()));
    let mut back = Session::restore(&kept).expect("valid");
    back.resume(u64::MAX);
    assert_eq!((back.scenario(), back.hash()), (session.scenario(), session.hash()));
    assert!(ways(back) == ways(session));
}

#[test]
fn only_the_nearest_steps_are_stored() {
    let mut session = Session::new(playable(7, "quorum")).expect("valid");
    for seed in 100..130 {
        let scenario = Scenario { seed, ..session.scenario().clone() };
        session.edit().replace(scenario).expect("valid");
    }
    for _ in 0..2 {
        session.edit().undo();
    }
    for (steps, seeds) in [(ALL, 115..=129), (3, 124..=129), (0, 127..=127)] {
        let kept = SavedSession::read(&session.save().write(steps).expect("short enough")).expect("whole");
        let known =
            (0..200).filter(|seed| kept.can_reach(&Scenario { seed: *seed, ..session.scenario().clone() }));
        assert_eq!(known.collect::<Vec<_>>(), seeds.collect::<Vec<_>>(), "{steps} steps");
    }
}

#[test]
#[ignore = "slow"]
fn what_was_cut_or_changed_is_not_read() {
    let text = changed().save().write(2).expect("short enough");
    assert!((0..text.len()).all(|end| SavedSession::read(&text[..end]).is_none()));
    let links = text.splitn(4, '~').nth(3).expect("links");
    for (steps, is_read) in
        [("0~4", true), ("4~0", true), ("2~1", false), ("5~0", false), ("13~0", false), ("-1~5", false)]
    {
        assert_eq!(SavedSession::read(&format!("0~{steps}~{links}")).is_some(), is_read, "{steps}");
    }
    for place in (text.len() - links.len()..text.len()).step_by(7) {
        let mut changed = text.clone().into_bytes();
        changed[place] = if changed[place] == b'A' { b'B' } else { b'A' };
        assert!(SavedSession::read(&String::from_utf8(changed).expect("ASCII")).is_none(), "at {place}");
    }
    let many = vec![links; 20].join("~");
    assert!(SavedSession::read(&format!("0~12~12~{many}")).is_none());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(256)))]

    #[test]
    fn nothing_that_was_stored_by_others_panics(text in ".{0,200}", noise in "[0-9]{1,3}~[0-9]~0~1\\.[A-Za-z0-9_~-]{0,200}") {
        prop_assert!(SavedSession::read(&text).is_none() && SavedSession::read(&noise).is_none());
    }
}
