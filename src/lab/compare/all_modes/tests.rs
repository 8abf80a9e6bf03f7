//! The table follows the run through the workers.

use netsplit_experiments::all_modes::Column;
use netsplit_sim::ids::NodeId;

use super::*;
use crate::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::page;
use crate::state::page::job_queue::JobQueue;
use crate::state::worker::tests::Pool;
use crate::state::worker::{Report, Worker};

/// Of the tasks that the next frame starts.
fn reports(lab: &mut Lab) -> Vec<Report> {
    let mut worker = Worker::default();
    for effect in lab.tick(0.0, &mut || true) {
        if let Effect::Work(JobQueue::Trials(_), task) = effect {
            worker.begin(task);
        }
    }
    std::iter::from_fn(|| worker.is_busy().then(|| worker.work())).flatten().collect()
}

#[test]
#[ignore = "slow"]
fn the_table_follows_a_gesture_and_a_cell_opens_its_own_run() {
    let mut lab = page("#/lab");
    lab.open_address("#/open/all-modes", None);
    let outdated = reports(&mut lab);
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    assert!(!outdated.is_empty());
    outdated.into_iter().for_each(|report| lab.on_report(JobQueue::Trials(0), report));
    assert_eq!(lab.compare.all_modes.current_rows(&lab.workspace), 0);
    lab.pause();
    Pool::default().finish(&mut lab);
    assert_eq!(lab.compare.all_modes.current_rows(&lab.workspace), 8);
    assert_eq!(
        lab.compare.all_modes.table,
        Comparison::new(lab.run(Side::A).session.scenario(), false).finish()
    );
    assert!(reports(&mut lab).is_empty() && lab.compare.all_modes.table.has_own_faults);
    let [_, measured] = lab.compare.all_modes.table.rows[2].runs.clone().unwrap();
    let scenario = link::decode(&measured.meters.link).unwrap().scenario;
    lab.apply(|lab| adopt(&mut lab.workspace, Side::A, 2));
    assert_eq!(lab.run(Side::A).session.scenario().protocol, scenario.protocol);
    lab.apply(|lab| open_cell(&mut lab.workspace, Side::A, &measured.meters.link, Time::ZERO));
    assert_eq!(*lab.run(Side::A).session.scenario(), scenario);
}

#[test]
#[ignore = "slow"]
fn colours_follow_the_numbers_and_the_picture_and_the_link_follow_the_columns() {
    let mut lab = page("#/example/three-cities");
    lab.open_address("#/open/all-modes", None);
    lab.pause();
    Pool::default().finish(&mut lab);
    let modes = &lab.compare.all_modes;
    let runs = |id| modes.table.rows.iter().find(|row| row.mode == id).unwrap().runs.as_ref().unwrap();
    let slowest = Column::Write.value(&runs("synchronous")[0]).unwrap();
    for [healthy, _] in modes.table.rows.iter().flat_map(|row| &row.runs) {
        for column in [Column::Read, Column::Write] {
            assert!(
                (modes.strength(healthy, column) * slowest - column.value(healthy).unwrap()).abs() < 1e-6
            );
        }
    }
    let lost = |id| modes.strength(&runs(id)[1], Column::Lost);
    assert!(lost("failover") > 0.999 && lost("raft") < 0.001);
    assert!(modes.notes().starts_with(texts::SLOW_RAFT_READS));
    let remark = modes.remark(&runs("one")[1], Column::Lost).expect("it overwrites writes");

    for shows_all in [false, true] {
        lab.apply(|lab| lab.compare.all_modes.shows_all_columns = shows_all);
        let svg = lab.shared_picture(Side::A, |_, _, _| String::new()).svg;
        assert_eq!(svg.matches("rx=\"3\"").count(), 8 * if shows_all { 12 } else { 5 });
        assert_eq!(svg.contains(&remark), !shows_all);
        let address = lab.workspace.address().unwrap();
        assert_eq!(
            page(&address[address.find('#').unwrap()..]).compare.all_modes.shows_all_columns,
            shows_all
        );
    }
}
