//! Derives a conclusion from the table's cells.

use super::columns::percent;
use super::{Column, Measured, Table, texts};

impl Table {
    /// A headline and its evidence. `None` unless the table is complete and has measured requests.
    pub fn summary(&self) -> Option<[String; 2]> {
        let runs = || self.rows.iter().filter_map(|row| Some((row.label(), &row.runs.as_ref().ok()?[1])));
        let served = |run: &Measured| Column::Served.value(run).map(percent);
        // Without writes, every read is fresh.
        let fresh = |run: &Measured| Column::Write.value(run).and(Column::Fresh.value(run)).map(percent);
        let lost = |run: &Measured| Column::Lost.value(run).unwrap_or_default() as u64;
        let (name, best) =
            runs().rev().max_by_key(|(_, run)| (served(run), run.is_safe, fresh(run), lost(run) == 0))?;
        let most = served(best).filter(|_| self.is_complete())?;
        let headline = match (most, fresh(best)) {
            (100, Some(100)) if lost(best) > 0 => texts::available_but_loses(&name),
            (100, Some(100)) => texts::fresh_and_available(&name),
            (100, None) => texts::available(&name),
            (100, _) => texts::NONE_IS_FRESH_AND_AVAILABLE.to_owned(),
            _ => texts::NONE_IS_AVAILABLE.to_owned(),
        };
        let safest = runs().rev().filter(|(_, run)| run.is_safe).max_by_key(|(_, run)| served(run));
        let mut evidence = Vec::from_iter(safest.and_then(|(name, run)| {
            Some(texts::best_safe_mode(served(run).filter(|served| (1..100).contains(served))?, name))
        }));
        if let Some(fresh @ ..100) = fresh(best) {
            evidence.push(texts::serves_stale_reads(&name, most, 100 - fresh));
        }
        Some([headline, evidence.join(" ")])
    }
}
