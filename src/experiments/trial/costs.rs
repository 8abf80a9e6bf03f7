//! The costs of a period's successful requests that the meters don't show.

use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, Many, Query};
use netsplit_sim::time::Span;
use serde::{Deserialize, Serialize};

/// Each is `None` if no such request has succeeded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Costs {
    /// The mean time to read a single key.
    pub lookup_ms: Option<f64>,
    /// The mean time to read a range or all keys. It is also `None` if most scans fail, even if other reads succeed.
    pub scan_ms: Option<f64>,
    /// The mean number of shards that a scan asks.
    pub shards_per_scan: Option<f64>,
    pub median_write_ms: Option<f64>,
    /// All messages, divided by the requests that were served meanwhile.
    pub messages: Option<f64>,
}

fn mean(values: impl Iterator<Item = f64>) -> Option<f64> {
    let (sum, count) = values.fold((0.0, 0), |(sum, count), value| (sum + value, count + 1));
    (count > 0).then(|| sum / f64::from(count))
}

/// `messages` have been sent since the start of the period.
pub(super) fn of(session: &Session, period: Window, messages: u64) -> Costs {
    let history = session.cluster().history();
    let single = history.operations.iter().filter(|one| one.query.is_none() && one.outcome.is_success());
    let queries = history.queries.iter().filter(|query| query.is_exact());
    let times = |of_reads: bool| {
        let own = single.clone().filter(move |one| (one.call.kind() == CallKind::Read) == of_reads);
        own.filter(|one| period.contains(one.invoked))
            .filter_map(|one| Some(one.returned?.since(one.invoked)))
    };
    let is_scan = |query: &&Query| !matches!(query.many, Many::Pair { .. }) && period.contains(query.invoked);
    let scans = queries.clone().filter(is_scan);
    let most_scans_fail = 2 * scans.clone().count() < history.queries.iter().filter(is_scan).count();
    let mut writes: Vec<Span> = times(false).collect();
    writes.put_in_order();
    let ends = single.clone().map(|one| one.returned).chain(queries.map(|query| query.returned));
    let served = ends.filter(|end| *end >= Some(period.from)).count();
    Costs {
        lookup_ms: mean(times(true).map(Span::as_ms)),
        scan_ms: mean(scans.clone().filter_map(|scan| Some(scan.returned?.since(scan.invoked).as_ms())))
            .filter(|_| !most_scans_fail),
        shards_per_scan: mean(scans.map(|scan| scan.shards.into())),
        median_write_ms: writes.get(writes.len().saturating_sub(1) / 2).map(|time| time.as_ms()),
        messages: (served > 0).then(|| messages as f64 / served as f64),
    }
}
