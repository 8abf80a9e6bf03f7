//! The result column's button that restarts nodes.

use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;

use crate::Lab;
use crate::explain::why::tests::{ASYNCHRONOUS, ONE, RAFT, SYNCHRONOUS, three_cities};
use crate::map::health::tests::running;
use crate::results::status::repairs::{self, Repair};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::side::Side;

pub(crate) fn crashed(mut lab: Lab, nodes: &[u16]) -> Lab {
    for node in nodes {
        assert!(lab.act(Action::Crash(NodeId(*node))));
    }
    play_on(&mut lab, 3_000);
    lab
}

fn label(lab: &Lab) -> String {
    repairs::offer(&lab.workspace, Side::A, Repair::Restart).map(|(label, _)| label).unwrap_or_default()
}

pub(crate) fn recovers(lab: &mut Lab) -> bool {
    play_on(lab, 8_000);
    let session = &lab.run(Side::A).session;
    let requests = session.cluster().history().operations.iter();
    let recent: Vec<_> = requests.filter(|one| session.now().since(one.invoked) < Span::from_s(4)).collect();
    !recent.is_empty() && !recent.iter().any(|one| is_unserved(one, session.now()))
}

#[test]
fn a_restart_keeps_the_past_restores_service_and_is_one_step_of_undo() {
    for protocol in [SYNCHRONOUS, ASYNCHRONOUS, RAFT, ONE] {
        for (nodes, expected) in
            [(&[0][..], "Restart Ashburn"), (&[0, 1], "Restart both"), (&[0, 1, 2], "Restart all")]
        {
            let mut lab = crashed(three_cities(protocol), nodes);
            assert_eq!(label(&lab), expected);
            let past = lab.run(Side::A).session.cluster().history().clone();
            lab.apply(|lab| repairs::accept(&mut lab.workspace, Side::A, Repair::Restart));
            assert_eq!(label(&lab), "");
            assert_eq!(*lab.run(Side::A).session.cluster().history(), past);
            assert!(recovers(&mut lab), "{protocol}: {expected}");
            lab.undo();
            settle(&mut lab);
            assert_eq!(label(&lab), expected);
        }
    }
}

#[test]
fn a_lock_and_an_assignment_withhold_it() {
    let mut lab = crashed(three_cities(RAFT), &[0]);
    for (lock, expected) in [(Lock::Faults, ""), (Lock::Workload, "Restart Ashburn")] {
        let mut scenario = lab.run(Side::A).session.scenario().clone();
        scenario.locked = [lock].into_iter().collect();
        assert_eq!(label(&running(scenario)), expected);
    }
    lab.workspace.page.hosting.assignment.code = Some(String::new());
    assert_eq!(label(&lab), "");
}
