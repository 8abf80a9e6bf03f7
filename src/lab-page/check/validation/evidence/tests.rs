//! Tests the “Validation” page, and the workers that measure for it.

use netsplit_experiments::literature::HEADINGS;
use netsplit_experiments::real_systems::Comparison;
use netsplit_lab::Lab;
use netsplit_lab::check::validation::real_systems::RealSystems;
use netsplit_lab::shell::To;

use crate::shell::tests::{TestWorkers, page, picture, values};

#[test]
#[ignore = "slow"]
fn figures_appear_only_once_measured() {
    let mut workers = TestWorkers::default();
    let (mut lab, html) = picture(page("#/evidence"), "evidence");
    assert!(values(&html, "data-state").iter().all(|state| *state == "new") && !html.contains("<table"));
    let group = HEADINGS[HEADINGS.len() - 1];
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.evidence.measure(&mut lab.workspace.out, [group])));
    let state = |lab: Lab| {
        let (lab, html) = picture(lab, "evidence");
        let (_, own) = html.split_once(&format!("data-group=\"{}\"", group.id)).expect("it is there");
        let rows = values(own, "data-agrees").into_iter().map(str::to_owned).collect::<Vec<_>>();
        (lab, values(own, "data-state")[0].to_owned(), rows)
    };
    let (mut lab, busy, _) = state(lab);
    workers.all(&mut lab);
    let (mut lab, done, rows) = state(lab);
    assert_eq!((busy.as_str(), done.as_str()), ("busy", "done"));
    assert!(!rows.is_empty() && rows.iter().all(|agrees| agrees == "true"), "{rows:?}");
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.evidence.measure(&mut lab.workspace.out, HEADINGS)));
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.evidence.stop(&mut lab.workspace.out)));
    let (mut lab, html) = picture(lab, "evidence");
    assert!(!html.contains("data-state=\"busy\"") && html.matches("<table").count() == 1);
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.evidence.save(&mut lab.workspace.out)));
    assert_eq!(workers.saved[0].1.lines().count(), rows.len() + 1);
}

#[test]
#[ignore = "slow"]
fn real_systems_are_compared_once_and_every_miss_is_marked_and_listed() {
    let (mut lab, mut workers) = (page("#/evidence"), TestWorkers::default());
    let compare = |lab: &mut Lab, _| lab.check.real_systems.compare(&mut lab.workspace.out);
    workers.take(lab.dispatch(To::A, &compare));
    let (mut lab, html) = picture(lab, "evidence");
    assert!(html.contains("data-status=\"running\"") && values(&html, "data-chart").is_empty());
    workers.all(&mut lab);
    workers.take(lab.dispatch(To::A, &compare));
    assert_eq!(workers.tasks.len(), 1);
    let RealSystems::Done(comparison) = &lab.check.real_systems else { panic!("the worker has reported") };
    // One certain miss, whatever the recording says.
    let mut comparison = Comparison::clone(comparison);
    comparison.points[0].simulated.median = f64::INFINITY;
    let misses: Vec<_> = comparison.points.iter().filter(|point| !point.agrees()).cloned().collect();
    lab.check.real_systems = RealSystems::Done(comparison.into());
    let (_, html) = picture(lab, "evidence");
    assert_eq!(values(&html, "data-chart"), ["real-latency", "real-stale", "real-failover", "real-lost"]);
    assert!(misses.iter().all(|miss| values(&html, "data-control").contains(&miss.id.as_str())));
    assert!(html.contains("simulated never"));
    let plots = html.split("role=\"slider\"").skip(1).filter_map(|rest| rest.split("</svg>").next());
    assert_eq!(plots.map(|plot| plot.matches("m0-8.5a").count()).sum::<usize>(), misses.len());
}
