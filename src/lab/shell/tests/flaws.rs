//! Deliberate flaws have their own control, are marked in comparisons, and don't survive a change of protocol.

use netsplit_experiments::replication_modes::MODES;
use netsplit_sim::time::Time;

use super::{lab, play_on, settle};
use crate::compare::side_by_side::{Titles, apply_preset};
use crate::design::setup::controls::Entry;
use crate::design::setup::settings::{Settings, controls};
use crate::design::setup::{flaw, headline, protocol};
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::state::run::side::Side;

const TITLE: Option<&str> = Some("votes for any log");

/// Raft, with a flaw that is switched on at this time.
fn flawed(after_ms: u64) -> Lab {
    let mut lab = lab();
    lab.switch_protocol("raft");
    lab.scrub(Time::ZERO);
    settle(&mut lab);
    if after_ms > 0 {
        play_on(&mut lab, after_ms);
    }
    assert_eq!(lab.run(Side::A).session.flaw(), None);
    lab.enter("flaw", &Entry::Choice("votes-for-any-log".to_owned()), true);
    settle(&mut lab);
    assert_eq!(lab.run(Side::A).session.flaw(), TITLE);
    lab
}

fn has_flaw(lab: &Lab) -> bool {
    lab.run(Side::A).session.scenario().flaws().next().is_some()
}

#[test]
fn the_flaw_has_a_control_apart_from_the_other_parameters() {
    let lab = flawed(0);
    let names = |of| controls(lab.run(Side::A), of).into_iter().map(|one| one.name).collect::<Vec<_>>();
    assert_eq!(names(Settings::Flaw), ["flaw"]);
    assert!(!names(Settings::Protocol).contains(&"flaw".to_owned()));
    assert!(flaw::explanation(lab.run(Side::A)).is_some_and(|text| text.contains("up to date")));
}

#[test]
fn switching_off_removes_the_flaw_from_the_whole_run_and_undo_restores_it() {
    for after_ms in [0, 300] {
        let mut lab = flawed(after_ms);
        lab.apply(|lab| flaw::switch_off(&mut lab.workspace, Side::A));
        settle(&mut lab);
        assert!(!has_flaw(&lab) && lab.run(Side::A).session.flaw().is_none());
        lab.undo();
        settle(&mut lab);
        assert!(has_flaw(&lab));
    }
}

#[test]
fn another_protocol_or_preset_has_no_flaw() {
    for after_ms in [0, 300] {
        let mut lab = flawed(after_ms);
        lab.switch_protocol("primary-backup");
        assert!(!has_flaw(&lab));

        let mut lab = flawed(after_ms);
        let same_protocol = MODES.iter().find(|mode| mode.protocol == "raft").expect("a preset");
        lab.apply(|lab| protocol::choose_mode(&mut lab.workspace, Side::A, same_protocol));
        assert!(!has_flaw(&lab));
        assert!(lab.workspace.out.notices().iter().any(|notice| notice.text.contains("flaw")));
    }
}

#[test]
fn captions_and_comparisons_name_the_flaw() {
    let mut lab = flawed(0);
    assert!(
        headline::sentence(lab.run(Side::A), lab.page())
            .ends_with(" With a deliberate flaw: votes for any log.")
    );
    lab.start_comparison();
    lab.apply(|lab| apply_preset(&mut lab.workspace, 0));
    settle(&mut lab);
    let titles = Titles::default().get(&lab.workspace).expect("two runs");
    assert_eq!(titles, ["A: Raft consensus, with a deliberate flaw: votes for any log", "B: Raft consensus"]);
}
