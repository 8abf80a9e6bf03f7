//! Derives a conclusion from the table's cells.

use super::columns::percent;
use super::{Column, Measured, Table, texts};

impl Table {
    /// A headline and its evidence. `None` unless the table is complete and has measured requests.
    pub fn summary(&self) -> Option<[String; 2]> {
        let runs = || self.rows.iter().filter_map(|row| Some((&row.name, &row.runs.as_ref().ok()?[1])));
        let served = |run: &Measured| Column::Served.value(run).map(percent);
        let fresh = |run: &Measured| Column::Fresh.value(run).map(percent);
        let (name, best) = runs().rev().max_by_key(|(_, run)| (served(run), run.is_safe, fresh(run)))?;
        let most = served(best).filter(|_| self.is_complete())?;
        let headline = match (most, fresh(best)) {
            (100, Some(100)) => texts::fresh_and_available(name),
            (100, None) => texts::available(name),
            (100, _) => texts::NONE_IS_FRESH_AND_AVAILABLE.to_owned(),
            _ => texts::NONE_IS_AVAILABLE.to_owned(),
        };
        let safest = runs().rev().filter(|(_, run)| run.is_safe).max_by_key(|(_, run)| served(run));
        let mut evidence =
            Vec::from_iter(safest.and_then(|(name, run)| Some(texts::best_safe_mode(served(run)?, name))));
        if let Some(fresh @ ..100) = fresh(best) {
            evidence.push(texts::serves_stale_reads(name, most, 100 - fresh));
        }
        Some([headline, evidence.join(" ")])
    }
}
