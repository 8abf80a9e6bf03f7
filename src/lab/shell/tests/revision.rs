//! An old link replays as it did, and can be rerun with the fixes.

use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::Revision;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::time::{Span, Time};

use super::{page, settle};
use crate::examples::{ALL, place_of};
use crate::run::side::Side;
use crate::setup::revision::{offers_fixes, rerun_with_fixes};
use crate::shell::To;
use crate::shell::tests::driver::Driver;

const UNTIL: Time = Time(Span::from_s(4).0);

/// A link to Raft with redirects, and the run's hash.
fn shared(revision: Revision) -> (String, u64) {
    let scenario = Scenario { revision, ..ALL[place_of("leader-and-followers")].scenario() };
    let mut session = Session::new(scenario.clone()).expect("valid");
    session.advance(UNTIL, u64::MAX);
    let hash = session.hash();
    (link::encode(&SharedRun { scenario, until: UNTIL, hash: Some(hash) }).expect("short"), hash)
}

#[test]
fn an_old_link_is_rerun_with_the_fixes_and_undo_brings_it_back() {
    let [(old, old_hash), (new, new_hash)] = [Revision::FIRST, Revision::CURRENT].map(shared);
    assert_ne!(old_hash, new_hash);
    assert!(!offers_fixes(&page(&format!("#/lab/{new}")).workspace));

    let mut lab = page(&format!("#/lab/{old}"));
    settle(&mut lab);
    assert!(offers_fixes(&lab.workspace) && lab.workspace.out.notices().is_empty());
    assert_eq!(lab.run(Side::A).session.hash(), old_hash);
    lab.apply(|lab| rerun_with_fixes(&mut lab.workspace, Side::A));
    settle(&mut lab);
    assert_eq!((offers_fixes(&lab.workspace), lab.run(Side::A).session.hash()), (false, new_hash));
    assert!(lab.workspace.out.notices().iter().any(|notice| notice.text.contains("bugs fixed")));
    lab.undo();
    settle(&mut lab);
    assert_eq!((offers_fixes(&lab.workspace), lab.run(Side::A).session.hash()), (true, old_hash));
}

#[test]
fn both_runs_of_an_old_comparison_are_rerun() {
    let [(old, _), (_, new_hash)] = [Revision::FIRST, Revision::CURRENT].map(shared);
    let mut lab = page(&format!("#/compare/{old}/{old}"));
    settle(&mut lab);
    lab.dispatch(To::Each, &|lab, side| rerun_with_fixes(&mut lab.workspace, side));
    settle(&mut lab);
    assert_eq!(lab.workspace.runs.both().expect("two runs").map(|run| run.session.hash()), [new_hash; 2]);
    assert!(!offers_fixes(&lab.workspace));
}
