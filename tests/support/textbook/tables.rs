//! Checks the table of all modes: against the predictions for a generated case, and for plausibility with any scenario.

use netsplit_experiments::all_modes::{Column, Comparison, Table, WINDOW};
use netsplit_experiments::trial::Outcome;
use netsplit_scenario::format::text;
use netsplit_sim::setup::Failover;

use super::case::Case;
use super::prediction::{Latency, Question, Rule};
use super::world::{Phase, World};

/// Pairs of modes that differ in one setting, the stronger one first.
const STRONGER_AND_WEAKER: [[&str; 2]; 4] = [
    ["synchronous", "semisynchronous"],
    ["semisynchronous", "failover"],
    ["semisynchronous", "read-replicas"],
    ["quorum", "one"],
];

/// # Errors
/// Describes the first disagreement, followed by the scenario as a file.
pub fn check(case: &Case) -> Result<(), String> {
    let scenario = case.scenario(WINDOW.from, WINDOW.to);
    let table = Comparison::new(&scenario, false).finish();
    let with_file = |why| format!("in the table, {why}\n{}", text::write(&scenario));
    for (row, mode) in table.rows.iter().zip(netsplit_experiments::all_modes::modes()) {
        let mut case = Case { mode: mode.id, ..case.clone() };
        case.clients.iter_mut().for_each(|client| client.failover = Failover::AnySite);
        for (run, phase) in row.runs.clone()?.iter().zip([Phase::Healthy, Phase::Faulty]) {
            // A slowdown that has ended isn't replayed, so the table has a fault of its own.
            if phase == Phase::Healthy || table.has_own_faults {
                check_run(World { case: &case, phase }, run)
                    .map_err(|why| with_file(format!("{}, {phase:?}: {why}", mode.id)))?;
            }
        }
    }
    check_plausible(&table).map_err(with_file)
}

fn check_run(world: World<'_>, run: &Outcome) -> Result<(), String> {
    let (rule, replicas) = (Rule::of(world.case.mode), &world.nodes());
    let leader = rule.leaders(world, replicas)[0];
    let mean = |is_write, of: &dyn Fn(Question<'_>) -> f64| {
        let questions =
            world.case.client_ids().map(|client| Question { world, replicas, leader, client, is_write });
        questions.map(of).sum::<f64>() / world.case.clients.len() as f64
    };
    let fraction = |holds: &dyn Fn(Question<'_>) -> bool| {
        let [reads, writes] =
            [false, true].map(|is_write| mean(is_write, &|question| f64::from(holds(question))));
        f64::midpoint(reads, writes)
    };
    let possible = fraction(&|question| question.answer().most.is_finite());
    let undisturbed = fraction(&|question| question.is_served_at_home() && leader == replicas[0]);
    // A recovery takes up to 35% of the window. If only reads or only writes work, their numbers differ by chance.
    let chance = if possible < 1.0 {
        let rate: f64 = world.case.clients.len() as f64 * world.case.requests_per_second();
        let deviation = 0.5 / libm::sqrt(rate * WINDOW.to.since(WINDOW.from).as_ms() / 1_000.0);
        f64::max(0.15, 3.0 * deviation)
    } else if undisturbed < 1.0 {
        0.1
    } else {
        0.02
    };
    let expected = possible - 0.35 * (possible - undisturbed) - chance..=possible + chance;
    let served = Column::Served.value(run).unwrap_or_default();
    if !expected.contains(&served) {
        return Err(format!("{served:.2} is served; expected {expected:.2?}"));
    }
    for (column, is_write) in [(Column::Read, false), (Column::Write, true)] {
        let least = mean(is_write, &|question| question.answer().least);
        let expected = Latency { least, most: mean(is_write, &|question| question.answer().most) };
        if world.phase == Phase::Healthy && !column.value(run).is_some_and(|ms| expected.allows(ms)) {
            return Err(format!("{column:?} is {:.1?}; expected {expected:.1?}", column.value(run)));
        }
    }
    let has_retries = world.case.clients.iter().any(|client| client.retries > 0);
    let is_stale =
        Column::Fresh.value(run).is_some_and(|fresh| fresh < 1.0) && !rule.can_be_stale(world.phase);
    let has_lost = Column::Lost.value(run) > Some(0.0) && rule != Rule::Failover;
    if (is_stale || has_lost) && !(has_retries && rule.is_leaderless()) {
        return Err("a read is stale or a write is lost".to_owned());
    }
    Ok(())
}

/// The rules that hold for any scenario.
///
/// # Errors
/// Describes the first rule that the table violates.
pub fn check_plausible(table: &Table) -> Result<(), String> {
    for row in &table.rows {
        let Ok([healthy, _]) = &row.runs else { continue };
        let is_explained = row.notes.iter().any(|note| note.contains("even without faults, because"));
        if Column::Served.value(healthy) < Some(0.95) && !is_explained {
            return Err(format!("{} serves {:?} without faults", row.mode, Column::Served.value(healthy)));
        }
        if Column::Lost.value(healthy) > Some(0.0) && !is_explained {
            return Err(format!("{} loses writes without faults", row.mode));
        }
    }
    for pair in STRONGER_AND_WEAKER {
        let runs = pair.map(|mode| table.rows.iter().find(|row| row.mode == mode)?.runs.as_ref().ok());
        let [Some(strong), Some(weak)] = runs else { continue };
        // An overloaded mode has its note, and its latency is that of a growing queue.
        if [strong, weak].iter().any(|[healthy, _]| Column::Served.value(healthy) < Some(0.95)) {
            continue;
        }
        // Failover needs heartbeats, and requests queue behind them at a slow node.
        let margin = if pair[1] == "failover" { 1.25 } else { 1.1 };
        for column in [Column::Read, Column::Write] {
            if let (Some(strong), Some(weak)) = (column.value(&strong[0]), column.value(&weak[0]))
                && weak > margin * strong + 2.0
            {
                return Err(format!("{column:?} takes {strong:.1} and {weak:.1} ms under {pair:?}"));
            }
        }
        // The table leaves out a share of too few requests.
        let [Some(strong), Some(weak)] = [strong, weak].map(|[_, faulty]| Column::Served.value(faulty))
        else {
            continue;
        };
        if weak < strong - 0.25 {
            return Err(format!("{pair:?} serve {strong:.2} and {weak:.2}"));
        }
    }
    Ok(())
}
