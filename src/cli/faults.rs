//! `netsplit faults`: puts random faults into a scenario as ordinary steps.

use netsplit_scenario::format::text;
use netsplit_sim::fault_plan::wear::{Breakdowns, Wear};
use netsplit_sim::fault_plan::{FaultPlan, FaultRate};
use netsplit_sim::time::Span;

use crate::arguments::FaultOptions;
use crate::convert::{ReadFile, open};
use crate::reply::Reply;

pub(crate) fn faults(options: &FaultOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let file = &options.file;
    let scenario = open(file, read)?.scenario;
    let FaultOptions { seed, from, until, nodes, lasting, per_minute, .. } = *options;
    let with = if options.kinds.is_empty() {
        let of = |mtbf: Option<Span>, mttr: Option<Span>| Breakdowns {
            mtbf: mtbf.unwrap_or_default(),
            mttr: mttr.unwrap_or_default(),
        };
        let machines = of(options.mtbf, options.mttr);
        let regions = of(options.region_mtbf, options.region_mttr);
        scenario.with_wear(&Wear { machines, regions, nodes, seed, from, until })
    } else {
        let rate = |&fault| FaultRate { fault, per_minute, nodes };
        let faults = options.kinds.iter().map(rate).collect();
        scenario.with_faults(&FaultPlan { seed, faults, lasting, from, until })
    };
    let with = with.map_err(|problem| format!("{file}: {problem}\n"))?;
    Ok(Reply::good(text::write(&with)))
}
