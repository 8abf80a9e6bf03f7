//! The table follows the run through a worker.

use netsplit_sim::ids::NodeId;

use super::*;
use crate::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::page;
use crate::worker::Worker;

fn reports(lab: &mut Lab) -> Vec<Report> {
    let mut worker = Worker::default();
    for effect in lab.tick(0.0, &mut || true) {
        if let Effect::Work(JobQueue::AllModes, task) = effect {
            worker.begin(task);
        }
    }
    std::iter::from_fn(|| worker.is_busy().then(|| worker.work())).flatten().collect()
}

#[test]
#[ignore = "slow"]
fn reports_from_before_a_gesture_are_ignored_and_a_cell_opens_its_own_run() {
    let mut lab = page("#/lab");
    lab.open_address("#/open/all-modes", None);
    let outdated = reports(&mut lab);
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    for (reports, rows) in [(outdated, 0), (reports(&mut lab), 8)] {
        assert!(!reports.is_empty());
        reports.into_iter().for_each(|report| lab.on_report(JobQueue::AllModes, report));
        assert_eq!(lab.all_modes.current_rows(&lab.workspace), rows);
    }
    assert!(reports(&mut lab).is_empty() && lab.all_modes.table.has_own_faults);
    let [_, measured] = lab.all_modes.table.rows[2].runs.clone().unwrap();
    let scenario = link::decode(&measured.link).unwrap().scenario;
    lab.apply(|lab| adopt(&mut lab.workspace, Side::A, 2));
    assert_eq!(lab.run(Side::A).session.scenario().protocol, scenario.protocol);
    lab.apply(|lab| open_cell(&mut lab.workspace, Side::A, &measured.link, Time::ZERO));
    assert_eq!(*lab.run(Side::A).session.scenario(), scenario);
}
