//! An old link replays as it did, and can be rerun with the fixes.

use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::Revision;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::time::{Span, Time};

use super::{page, settle};
use crate::compare::To;
use crate::examples::{ALL, place_of};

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
    assert!(!page(&format!("#/lab/{new}")).offers_fixes());

    let mut lab = page(&format!("#/lab/{old}"));
    settle(&mut lab);
    assert!(lab.offers_fixes() && lab.page.notices.is_empty());
    assert_eq!(lab.run.session.hash(), old_hash);
    lab.rerun_with_fixes();
    settle(&mut lab);
    assert_eq!((lab.offers_fixes(), lab.run.session.hash()), (false, new_hash));
    assert!(lab.page.notices.iter().any(|notice| notice.text.contains("bugs fixed")));
    lab.undo();
    settle(&mut lab);
    assert_eq!((lab.offers_fixes(), lab.run.session.hash()), (true, old_hash));
}

#[test]
fn both_runs_of_an_old_comparison_are_rerun() {
    let [(old, _), (_, new_hash)] = [Revision::FIRST, Revision::CURRENT].map(shared);
    let mut lab = page(&format!("#/compare/{old}/{old}"));
    settle(&mut lab);
    lab.does(To::Each, &|lab| lab.rerun_with_fixes());
    settle(&mut lab);
    assert_eq!(lab.run.both().expect("two runs").map(|run| run.session.hash()), [new_hash; 2]);
    assert!(!lab.offers_fixes());
}
