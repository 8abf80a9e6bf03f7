//! An explanation names the real cause: the right direction of a cut, the settings of that time, and no fault
//! that had no effect.

use netsplit_scenario::edit::templates::{THREE_CONTINENTS, fit_to_distances, round_robin};
use netsplit_scenario::format::text;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::protocol::Range;

use super::Finding;
use super::Necessity;
use super::Subject;
use super::{
    ONE, SYNCHRONOUS, TOKYO, all_protocols, bars, cut_the_pacific, isolate, latest_unserved, three_cities,
};
use crate::Lab;
use crate::map::health::tests::running;
use crate::results::checks::{CheckResult, check_results};
use crate::results::status::tests::said;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::play_on;
use crate::state::run::side::Side;

fn explain(lab: &mut Lab, subject: Subject) -> Finding {
    lab.explain.why.explain(&mut lab.workspace.runs[Side::A], Side::A, subject).expect("it is explained")
}

fn explain_status(lab: &mut Lab) -> Finding {
    let subject = lab.status(Side::A).and_then(|status| status.why).expect("it has a button");
    explain(lab, subject)
}

fn violations(lab: &mut Lab) -> Vec<CheckResult> {
    let all = check_results(&mut lab.run_mut(Side::A).session, None).into_iter();
    all.filter(|result| !result.expectation.is_empty() && result.name != "converges").collect()
}

fn configure(lab: &mut Lab, id: &str, value: &str) -> bool {
    let step =
        format!("script = [{{ at = '0s', action = 'configure', parameters = {{ {id} = '{value}' }} }}]");
    let session = &mut lab.run_mut(Side::A).session;
    let file =
        format!("protocol = {{ name = '{}' }}\nnodes = [{{ name = 'a' }}]\n{step}", session.about().id);
    text::parse(&file)
        .is_ok_and(|mut scenario| session.edit().do_step(scenario.script.remove(0).action).is_ok())
}

#[test]
fn the_wipe_of_a_node_that_never_had_the_write_is_not_blamed() {
    let file = r#"protocol = { name = "primary-backup", acks = 0 }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }, { name = "n3", y_km = 2000 }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "silent" } }]
        script = [
          { at = "1s", action = "partition", groups = [["n1","c1"],["n2","n3"]] },
          { at = "1200ms", action = "write", client = "c1" },
          { at = "2s", action = "command", node = "n2", command = "force" },
          { at = "2500ms", action = "wipe", node = "n3" },
          { at = "3s", action = "heal-all" },
        ]"#;
    let mut lab = running(text::parse(file).expect("it is valid"));
    play_on(&mut lab, 1_000);
    assert_eq!(
        said(&mut lab),
        "1 acknowledged write is lost: n1–n2 was cut, so n2 was missing data when it became primary."
    );
    let why = explain_status(&mut lab);
    for text in [why.says, why.terms, violations(&mut lab).remove(0).expectation] {
        assert!(!text.is_empty() && !text.contains("wipe"), "{text}");
    }
}

#[test]
fn a_primary_whose_acknowledgements_are_lost_is_the_one_that_waits() {
    let mut lab = three_cities(SYNCHRONOUS);
    assert!(lab.act(Action::CutOneWay(NodeId(2).into(), NodeId(0).into())));
    play_on(&mut lab, 3_000);
    assert!(said(&mut lab).ends_with("every backup and can’t hear from Tokyo."), "{}", said(&mut lab));
    let op = latest_unserved(&lab, "Ada");
    let why = explain(&mut lab, Subject::Unserved(op));
    assert!(why.says.contains("Tokyo’s responses can’t reach Ashburn"), "{}", why.says);
    assert_eq!(bars(&why)[0], "Cut the link from Tokyo to Ashburn, one way only");
    assert_eq!(bars(&why)[2], "Ashburn waits for Tokyo");
}

#[test]
fn a_minority_is_told_how_many_nodes_it_has_and_needs() {
    let mut five = round_robin("raft", THREE_CONTINENTS, 5);
    fit_to_distances(&mut five);
    let mut lab = running(five);
    isolate(&mut lab, SiteId(1), 6_000);
    for text in [said(&mut lab), explain_status(&mut lab).says] {
        assert!(text.contains("because London’s side has 2 of 5 nodes and needs 3."), "{text}");
    }
}

#[test]
fn the_status_line_leads_to_a_read_that_the_cut_made_stale() {
    let mut lab = three_cities(ONE);
    cut_the_pacific(&mut lab, 4_000);
    for _ in 0..5 {
        play_on(&mut lab, 1_000);
        assert_eq!(explain_status(&mut lab).necessity, Necessity::Each(vec![0]), "{}", said(&mut lab));
    }
}

#[test]
fn a_fix_leaves_the_old_reason_and_says_that_reads_are_fresh_now() {
    let mut lab = three_cities(r#"name = "primary-backup", acks = 1, reads = "any""#);
    isolate(&mut lab, TOKYO, 3_000);
    let before = violations(&mut lab).remove(0).expectation;
    assert!(configure(&mut lab, "reads", "primary"));
    play_on(&mut lab, 2_000);
    let after = violations(&mut lab).remove(0);
    let added =
        " The settings have changed since then. No read has been stale since the last change of settings.";
    assert_eq!((after.expectation, after.promised), (before + added, false));
}

#[test]
#[ignore = "slow"]
fn no_later_setting_and_no_irrelevant_fault_changes_why_a_guarantee_was_violated() {
    let mut compared = 0;
    for scenario in all_protocols() {
        let mut lab = running(scenario.clone());
        // A clock that is one nanosecond ahead is outside some protocols' models, but changes nothing.
        assert!(lab.act(Action::SetClock(NodeId(1), 1, 0)));
        isolate(&mut lab, TOKYO, 3_000);
        let before = violations(&mut lab);
        play_on(&mut lab, 10);
        for parameter in lab.run(Side::A).session.about().parameters.clone() {
            if let (Range::Choice { of, .. }, false) = (&parameter.range, parameter.is_flaw()) {
                configure(&mut lab, parameter.id, of[0].id);
            }
        }
        assert!(lab.act(Action::Wipe(NodeId(1))));
        play_on(&mut lab, 10);
        for old in before {
            let new = violations(&mut lab).into_iter().find(|new| new.name == old.name).expect("it stays");
            assert!(
                new.expectation.starts_with(&old.expectation),
                "{:?}: {old:?}, {new:?}",
                scenario.protocol
            );
            let why = explain(&mut lab, Subject::Violation(old.name));
            assert!(!why.terms.contains("clock was wrong") && !why.terms.contains("wiped"), "{why:#?}");
            compared += 1;
        }
    }
    assert!(compared > 3, "{compared}");
}
