//! Derives a conclusion from the table's cells.

use netsplit_scenario::metrics::difference::Quantity;

use super::columns::{milliseconds, percent};
use super::table::is_safe;
use super::{Column, Table, texts};
use crate::trial::Outcome;

/// A blocked client may send fewer requests, so both shares are applied to the smaller number of requests.
fn serves_less(run: &Outcome, best: &Outcome) -> bool {
    run.meters.served.zip(best.meters.served).is_some_and(|(own, most)| {
        let requests = f64::from(own.requests.min(most.requests));
        served(run) < served(best)
            && Quantity::Events.differs([own, most].map(|served| (1.0 - served.value) * requests))
    })
}

fn served(run: &Outcome) -> Option<u32> {
    Column::Served.value(run).map(percent)
}

/// `None` without writes, because then every read is fresh.
fn fresh(run: &Outcome) -> Option<u32> {
    Column::Write.value(run).and(Column::Fresh.value(run)).map(percent)
}

fn loses_writes(run: &Outcome) -> bool {
    Column::Lost.value(run) > Some(0.0)
}

impl Table {
    /// A headline and its evidence. `None` unless the table is complete and has measured requests.
    pub fn summary(&self) -> Option<[String; 2]> {
        let (name, best) = self
            .half(1)
            .rev()
            .max_by_key(|(_, run)| (served(run), is_safe(run), fresh(run), !loses_writes(run)))?;
        let most = served(best).filter(|_| self.is_complete())?;
        let safe = || self.half(1).rev().filter(|(_, run)| is_safe(run));
        let recovered = safe().find(|(_, run)| run.meters.recovers);
        let headline = match (most, fresh(best), recovered) {
            (100, Some(100), _) if !loses_writes(best) => texts::fresh_and_available(&name),
            (100, None, _) => texts::available(&name),
            (.., Some((name, _))) => texts::recovers(name),
            (100, Some(100), _) => texts::available_but_loses(&name),
            (100, ..) => texts::NONE_IS_FRESH_AND_AVAILABLE.to_owned(),
            _ => texts::NONE_IS_AVAILABLE.to_owned(),
        };
        let mut evidence = Vec::new();
        let safest = safe()
            .filter_map(|(name, run)| Some((name, served(run)?, run)))
            .max_by_key(|(_, served, _)| *served);
        if safest.as_ref().is_none_or(|(.., run)| serves_less(run, best)) {
            evidence.extend(
                safest
                    .filter(|(_, served, _)| *served > 0)
                    .map(|(name, served, _)| texts::best_safe_mode(served, name)),
            );
            if let Some(fresh @ ..100) = fresh(best) {
                evidence.push(texts::serves_stale_reads(&name, most, 100 - fresh));
            }
        } else if most < 100 {
            evidence.push(texts::weaker_modes_dont_help(most));
        }
        evidence.extend(self.latency_cost());
        Some([headline, evidence.join(" ")])
    }

    /// The runs without faults, or those with faults, each with its mode's label.
    fn half(&self, half: usize) -> impl DoubleEndedIterator<Item = (String, &Outcome)> {
        self.rows.iter().filter_map(move |row| Some((row.label(), &row.runs.as_ref().ok()?[half])))
    }

    /// Compares the fastest linearizable mode with the fastest other one, by their writes if there are any.
    fn latency_cost(&self) -> Option<String> {
        [(Column::Write, texts::WRITES), (Column::Read, texts::READS)].into_iter().find_map(
            |(column, requests)| {
                let fastest = |wants_safe: bool| {
                    let runs = self
                        .half(0)
                        .filter(|(_, run)| is_safe(run) == wants_safe && run.meters.problem.is_none());
                    runs.filter_map(|(_, run)| column.comparable_value(run))
                        .reduce(f64::min)
                        .map(milliseconds)
                };
                Some(texts::latency_cost(requests, fastest(true)?, fastest(false)?))
            },
        )
    }
}
