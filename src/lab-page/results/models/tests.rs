//! Tests the consistency models panel on checked runs.

use netsplit_checkers::models::MODELS;
use netsplit_lab::Lab;
use netsplit_lab::state::page::panels::Panel;

use super::{BOX, PLACES};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{TestWorkers, fresh, picture, values};

fn frames(lab: &mut Lab, workers: &mut TestWorkers, count: u32) {
    for _ in 0..count {
        workers.take(lab.tick(20.0, &mut || true));
    }
}

#[test]
fn the_run_is_checked_only_while_the_panel_is_open() {
    let (mut lab, mut workers) = (fresh(), TestWorkers::default());
    lab.open_example(1);
    frames(&mut lab, &mut workers, 1);
    assert!(workers.tasks.is_empty(), "nobody looks");
    lab.workspace.page.panel = Some(Panel::MODELS);
    let (mut lab, html) = picture(lab, "models");
    let new = values(&html, "data-state").into_iter().filter(|state| *state == "new").count();
    assert_eq!(new, MODELS.len(), "nothing is claimed before it was judged, and every model has a place");
    frames(&mut lab, &mut workers, 40);
    assert_eq!(workers.tasks.len(), 1, "one question at a time");
    workers.all(&mut lab);
    frames(&mut lab, &mut workers, 1);
    workers.all(&mut lab);
    let (lab, html) = picture(lab, "models");
    assert!(!values(&html, "data-state").contains(&"new"));
    // The live check agrees.
    let (mut lab, clients) = picture(lab, "clients");
    let check = values(&clients, "data-verdict").into_iter().zip(values(&clients, "data-state"));
    let check = check.into_iter().find(|(name, _)| *name == "linearizable").expect("it is there").1;
    assert!(html.contains(&format!("data-model=\"linearizable\" data-state=\"{check}\"")), "{check}");
    let asked = workers.tasks.len();
    lab.workspace.clock.pause();
    for _ in 0..10 {
        frames(&mut lab, &mut workers, 1);
        workers.all(&mut lab);
    }
    let after = workers.tasks.len();
    frames(&mut lab, &mut workers, 10);
    assert!(after <= asked + 1 && workers.tasks.len() == after, "a run that stands is judged once");
}

#[test]
fn every_model_shows_a_history_that_violates_it() {
    let (mut lab, mut workers) = (fresh(), TestWorkers::default());
    lab.workspace.page.panel = Some(Panel::MODELS);
    frames(&mut lab, &mut workers, 1);
    workers.all(&mut lab);
    for model in MODELS {
        lab.results.models.choose(model.checker);
        let html;
        (lab, html) = picture(lab, "models");
        assert_eq!(values(&html, "data-card"), [model.checker]);
        let (_, tiny) = html.split_once(super::texts::VIOLATING_HISTORY).expect("it has a small history");
        assert!(!values(tiny, "aria-label")[0].is_empty(), "{}", model.checker);
        assert!(tiny.contains("lit\">"), "{}: nothing is lit", model.checker);
    }
}

#[test]
fn boxes_do_not_cover_each_other() {
    for (n, (one, x, y, _)) in PLACES.iter().enumerate() {
        for (other, to_x, to_y, _) in &PLACES[n + 1..] {
            assert!((x - to_x).abs() >= BOX.0 || (y - to_y).abs() >= BOX.1, "{one} and {other}");
        }
    }
}
