//! Changes a scenario in ways that mustn't change the conclusions of its table.

use netsplit_experiments::all_modes::{Column, Comparison, Table, WINDOW};
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::case::{Case, EARTH_RADIUS_KM, Fault};

/// A seed's cluster with each node at its own place on the equator, where sites and plain positions have the same distances.
fn on_the_equator(seed: u64, has_sites: bool, scale: f64) -> Scenario {
    let mut case = Case { has_sites, mode: "raft", ..Case::for_table(seed) };
    case.nodes = (0..case.nodes.len()).collect();
    let place = |node: &usize| {
        let km = scale * (600 * node + 40 * node * node) as f64;
        if has_sites { [0.0, (km / EARTH_RADIUS_KM).to_degrees()] } else { [km, 0.0] }
    };
    case.places = case.nodes.iter().map(place).collect();
    case.clients.iter_mut().for_each(|client| client.place %= case.nodes.len());
    if let Fault::Slow(node) = case.fault {
        case.fault = Fault::Pause(node);
    }
    case.scenario(WINDOW.from, WINDOW.to)
}

/// Starts with every site in one city, and with the timeouts that suit it.
fn drag_into_place(scenario: &mut Scenario) {
    let start = scenario.sites[0].place;
    for (id, site) in (0..).map(SiteId).zip(&mut scenario.sites) {
        let drag = Action::Site(id, SiteAction::Move(std::mem::replace(&mut site.place, start)));
        scenario.script.insert(0, Step { at: Time::ZERO + Span::from_s(1), action: StepAction::Do(drag) });
    }
    templates::fit_to_distances(scenario);
    scenario.clients.iter_mut().for_each(|client| client.timeout = Span::from_ms(20));
}

/// # Errors
/// Names the first variant whose table differs.
pub fn check(seed: u64) -> Result<(), String> {
    let base = on_the_equator(seed, true, 1.0);
    let changed = |change: fn(&mut Scenario)| {
        let mut scenario = base.clone();
        change(&mut scenario);
        scenario
    };
    let variants = [
        ("other names", changed(|run| run.nodes[0].name = "zebra".to_owned()), 1.0),
        ("another seed", changed(|run| run.seed += 1), 1.0),
        ("reordered followers", changed(|run| run.swap_nodes(NodeId(1), NodeId(2))), 1.0),
        ("dragged sites", changed(drag_into_place), 1.0),
        ("plain positions", on_the_equator(seed, false, 1.0), 1.0),
        ("doubled distances", on_the_equator(seed, true, 2.0), 2.0),
    ];
    let table = Comparison::new(&base, false).finish();
    variants.into_iter().try_for_each(|(name, variant, slowdown)| {
        compare(&table, &Comparison::new(&variant, false).finish(), slowdown)
            .map_err(|why| format!("with {name}, {why}"))
    })
}

fn compare(base: &Table, variant: &Table, slowdown: f64) -> Result<(), String> {
    for (row, other) in base.rows.iter().zip(&variant.rows) {
        let (runs, other) = (row.runs.clone()?, other.runs.clone()?);
        for (half, column) in
            [(0, Column::Read), (0, Column::Write), (0, Column::Served), (1, Column::Served)]
        {
            let [before, after] = [&runs, &other].map(|runs| column.value(&runs[half]).unwrap_or_default());
            let expected = if column == Column::Served { before } else { before * slowdown };
            let margin = if column == Column::Served { 0.25 } else { 0.1 * expected + 2.0 };
            if (after - expected).abs() > margin {
                return Err(format!("{column:?} of {} is {after:.2} instead of {expected:.2}", row.mode));
            }
        }
    }
    Ok(())
}
