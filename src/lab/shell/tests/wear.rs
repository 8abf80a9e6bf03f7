//! Crashes from wear, and measurements during a run.

use netsplit_chart::Cell;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::state::playback;
use crate::state::run::selection::Target;

#[test]
fn crashes_by_wear_go_into_the_script_and_out_again() {
    let mut lab = lab();
    for (control, value) in [("plan_mtbf_ms", 400.0), ("plan_mttr_ms", 100.0), ("plan_length_ms", 5_000.0)] {
        lab.enter(control, &Entry::Number(value), true);
    }
    let fault_summary = lab.design.setup.faults().wear_summary(lab.run(Side::A).session.now());
    assert!(fault_summary.starts_with("Each node is up 80"), "{fault_summary}");
    lab.apply(|lab| lab.design.setup.add_wear(&mut lab.workspace));
    let count = |lab: &Lab, wanted: fn(&StepAction) -> bool| {
        lab.run(Side::A).session.scenario().script.iter().filter(|step| wanted(&step.action)).count()
    };
    let crashes = count(&lab, |action| {
        matches!(action, StepAction::Do(Action::Crash(..)) | StepAction::Do(Action::CrashUnsynced(..)))
    });
    let restarts = count(&lab, |action| matches!(action, StepAction::Do(Action::Restart(..))));
    // Three nodes, five seconds, one crash in half a second: about thirty.
    assert!((12..=60).contains(&crashes) && restarts == crashes, "{crashes} {restarts}");
    lab.undo();
    assert!(lab.run(Side::A).session.scenario().script.is_empty(), "one undo");
    lab.enter("plan_region_mtbf_ms", &Entry::Number(900.0), true);
    let fault_summary = lab.design.setup.faults().wear_summary(lab.run(Side::A).session.now());
    assert!(
        fault_summary.starts_with("Each node is up 72") && fault_summary.contains("its region"),
        "{fault_summary}"
    );
}

#[test]
fn a_menu_names_the_faults_that_it_hides_under_more() {
    let mut lab = lab();
    lab.open_menu(Target::Endpoint(n(2)));
    let healthy = menu(&lab).expect("it is open");
    assert_eq!((healthy.in_effect().as_str(), healthy.leading_facts), ("", 1));
    lab.act(Action::Slow(NodeId(1), 10));
    lab.act(Action::SlowDisk(NodeId(1), Span::from_ms(50)));
    super::play_on(&mut lab, 1);
    lab.open_menu(Target::Endpoint(n(1)));
    lab.open_menu(Target::Endpoint(n(2)));
    let in_effect = menu(&lab).expect("it is open").in_effect();
    assert!(in_effect.starts_with("Slowdown: 10") && in_effect.contains(", disk +50"), "{in_effect}");
}

#[test]
fn a_clients_menu_starts_with_reads_and_writes() {
    let menu = lab().map(Side::A).menu_of(Target::Endpoint(super::c(1))).expect("it has a menu");
    let common: Vec<_> = menu.items.iter().filter(|item| !item.is_under_more).map(|item| item.name).collect();
    assert_eq!(common, ["write", "read", "isolate"]);
}

#[test]
fn a_region_fails_and_comes_back_as_one() {
    let mut lab = lab();
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    let status =
        |lab: &Lab| -> Vec<Status> { lab.picture(Side::A).nodes.iter().map(|node| node.status).collect() };
    lab.open_menu(Target::Endpoint(n(1)));
    let names = |lab: &Lab| -> Vec<&str> {
        let menu = menu(lab).expect("it is open");
        menu.groups.iter().flat_map(|group| &group.items).map(|item| item.name).collect()
    };
    assert!(!names(&lab).contains(&"crash-region"), "there is only one");
    (scenario.nodes[0].region, scenario.nodes[1].region) = (4, 4);
    assert!(lab.load(scenario));
    lab.open_menu(Target::Endpoint(n(1)));
    press_item(&mut lab, "crash-region", 0);
    assert_eq!(status(&lab), [Status::Down, Status::Down, Status::Up]);
    lab.open_menu(Target::Endpoint(n(2)));
    press_item(&mut lab, "restart-region", 0);
    assert_eq!(status(&lab), [Status::Up; 3]);
    assert_eq!(script(&lab).len(), 4);
    lab.undo();
    assert_eq!(script(&lab).len(), 2, "one undo");
}

#[test]
fn percentiles_and_seconds_are_those_of_the_run() {
    let mut lab = lab();
    lab.apply(|lab| playback::change_speed(&mut lab.workspace, 4));
    lab.toggle_play();
    frames(&mut lab, 4_000);
    let spread = |lab: &mut Lab, id| {
        lab.run_mut(Side::A).session.metrics();
        crate::inspect::charts::percentiles::of_runs(&[("", lab.run(Side::A))], id)
    };
    for (id, title) in crate::inspect::charts::choice::QUANTITIES {
        let figure = spread(&mut lab, id);
        assert_eq!(figure.title, title);
        assert_eq!(figure.is_empty(), figure.table.rows.is_empty(), "{id}");
    }
    let figure = spread(&mut lab, "write");
    let metrics = lab.run_mut(Side::A).session.metrics();
    let exact = metrics.value("write.p50_ms").expect("there are writes");
    let median = figure.table.rows.iter().find(|row| row.cells[0] == Cell::Text("p50".to_owned()));
    let Some(Cell::Number(Some(median))) = median.map(|row| row.cells[1].clone()) else { panic!("a median") };
    assert!((median - exact).abs() <= exact * 0.01, "{median} and {exact}");
    let count = metrics.value("write.count").expect("there are writes");
    assert!(
        figure.about.contains(&format!("Samples: {}.", crate::units::grouped(count))),
        "{}",
        figure.about
    );
    for node in 1..=3 {
        lab.act_by_menu(Action::Crash(NodeId(node - 1)));
    }
    frames(&mut lab, 8_000);
    lab.run_mut(Side::A).session.metrics();
    lab.inspect.views[Side::A].charts.choose_chart(crate::inspect::charts::choice::ChartKind::Availability);
    let figure = lab.inspect.views[Side::A].charts.draw(&mut lab.workspace.runs[Side::A], "all", &[]);
    assert!(
        figure.notes[0].contains("of the time") && figure.notes[0].contains("nines"),
        "{:?}",
        figure.notes
    );
    let last = figure.plots[0].series[0].points.iter().rev().find_map(|point| point.1);
    assert_eq!(last, Some(0.0), "while nothing is up nobody is served");
}

#[test]
fn the_page_says_that_a_later_node_gets_no_random_faults() {
    let mut lab = lab();
    let is_told = |lab: &mut Lab| {
        lab.tick(0.0, &mut || true);
        lab.workspace.out.notices().iter().any(|notice| notice.text.contains("nodes that you add later"))
    };
    lab.apply(|lab| lab.design.setup.add_wear(&mut lab.workspace));
    assert!(!is_told(&mut lab));
    lab.apply(|lab| crate::design::setup::headline::nodes::resize_cluster(&mut lab.workspace, Side::A, 5));
    assert!(is_told(&mut lab));
}
