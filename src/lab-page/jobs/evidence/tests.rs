//! Tests the page of published figures, and the worker that measures them.

use netsplit_experiments::literature::HEADINGS;
use netsplit_lab::Lab;
use netsplit_lab::shell::To;

use crate::shell::tests::{TestWorkers, page, picture, values};

#[test]
fn figures_appear_only_once_measured() {
    let mut workers = TestWorkers::default();
    let (mut lab, html) = picture(page("#/evidence"), "evidence");
    assert!(values(&html, "data-state").iter().all(|state| *state == "new") && !html.contains("<table"));
    let group = HEADINGS[HEADINGS.len() - 1];
    workers.take(lab.dispatch(To::A, &|lab, _| lab.evidence.measure(&mut lab.workspace.out, [group])));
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
    workers.take(lab.dispatch(To::A, &|lab, _| lab.evidence.measure(&mut lab.workspace.out, HEADINGS)));
    workers.take(lab.dispatch(To::A, &|lab, _| lab.evidence.stop(&mut lab.workspace.out)));
    let (mut lab, html) = picture(lab, "evidence");
    assert!(!html.contains("data-state=\"busy\"") && html.matches("<table").count() == 1);
    workers.take(lab.dispatch(To::A, &|lab, _| lab.evidence.save(&mut lab.workspace.out)));
    assert_eq!(workers.saved[0].1.lines().count(), rows.len() + 1);
}
