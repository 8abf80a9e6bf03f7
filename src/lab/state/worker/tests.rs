//! Work that is divided among workers gives the same results as work that is done in one piece.

use netsplit_experiments::sweep::{Axis, Results};
use netsplit_scenario::Scenario;

use super::*;

#[test]
fn two_workers_share_a_sweep() {
    let plan = Plan {
        axes: vec![Axis { knob: "loss".to_owned(), values: vec![0.0, 0.2] }],
        seeds: 3,
        until_ns: 2_000_000_000,
        measures: vec!["read.mean_ms".to_owned(), "broken.linearizable".to_owned()],
    };
    let sweep = Sweep::new(Scenario::default(), plan.clone()).expect("the plan is valid");
    let mut expected = Results::new(&sweep);
    for job in 0..sweep.jobs() {
        expected.add(job, sweep.begin(job).expect("it begins").advance(&plan, u64::MAX).expect("it ends"));
    }

    let shared = link::SharedRun { scenario: Scenario::default(), until: Time::ZERO, hash: None };
    let link = link::encode(&shared).expect("it is short");
    let mut results = Results::new(&sweep);
    for first in [1, 0] {
        let mut worker = Worker::default();
        let task = Task::Sweep { link: link.clone(), plan: plan.clone(), first, of: 2 };
        worker.begin(task_of(&task_bytes(&task)).expect("a task can be decoded"));
        let mut last = None;
        while worker.is_busy() {
            for report in worker.work() {
                let report = report_of(&report_bytes(&report)).expect("a report can be decoded");
                if let Report::Job { job, outcome } = &report {
                    results.add(*job as usize, outcome.clone());
                }
                last = Some(report);
            }
        }
        assert_eq!(last, Some(Report::Done));
    }
    assert_eq!(results, expected);
}
