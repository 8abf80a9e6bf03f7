//! The arguments and help of `netsplit faults`.

use clap::builder::{PossibleValuesParser, TypedValueParser, ValueParser};
use netsplit_scenario::describe::units;
use netsplit_scenario::model::limits;
use netsplit_sim::protocol::Fault;
use netsplit_sim::time::{Span, Time};

use crate::arguments::{nodes, time};
use crate::reply::wrapped;

#[derive(Clone, Debug, PartialEq, clap::Args)]
pub(crate) struct FaultOptions {
    /// The scenario.
    pub(crate) file: String,
    /// The kinds of fault, such as cut,crash.
    #[arg(long, value_name = "KIND,…", value_delimiter = ',', value_parser = fault(), hide_possible_values = true)]
    #[arg(required_unless_present_any = ["mtbf", "mttr", "region_mtbf", "region_mttr"])]
    pub(crate) kinds: Vec<Fault>,
    /// Faults of each kind per minute.
    #[arg(long, value_name = "N", default_value = "6")]
    pub(crate) per_minute: f64,
    /// The mean duration of a fault.
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = mean)]
    pub(crate) lasting: Span,
    /// Mean time from repair to failure; replaces --kinds.
    #[arg(long, value_name = "TIME", value_parser = mean, requires = "mttr")]
    #[arg(conflicts_with_all = ["kinds", "per_minute", "lasting"])]
    pub(crate) mtbf: Option<Span>,
    /// Mean time to repair.
    #[arg(long, value_name = "TIME", value_parser = mean, requires = "mtbf")]
    pub(crate) mttr: Option<Span>,
    /// Mean time from repair to failure of a region.
    #[arg(long, value_name = "TIME", value_parser = mean, requires = "region_mttr")]
    #[arg(conflicts_with_all = ["kinds", "per_minute", "lasting"])]
    pub(crate) region_mtbf: Option<Span>,
    /// Mean time to repair a region.
    #[arg(long, value_name = "TIME", value_parser = mean, requires = "region_mtbf")]
    pub(crate) region_mttr: Option<Span>,
    /// The seed for the random faults.
    #[arg(long, value_name = "N", default_value = "1")]
    pub(crate) seed: u64,
    /// When the faults begin.
    #[arg(long, value_name = "TIME", default_value = "0s", value_parser = time)]
    pub(crate) from: Time,
    /// When all faults are repaired.
    #[arg(long, value_name = "TIME", default_value = "10s", value_parser = time)]
    pub(crate) until: Time,
    /// The maximum number of nodes per kind of fault.
    #[arg(long, value_name = "N", value_parser = nodes())]
    pub(crate) nodes: Option<u16>,
}

/// The kinds of fault that a plan can have.
fn faults() -> impl Iterator<Item = Fault> + Clone {
    Fault::ALL.into_iter().filter(|fault| *fault != Fault::Retry)
}

fn fault() -> ValueParser {
    let named = |name: String| faults().find(|fault| fault.id() == name).expect("it is one of them");
    ValueParser::new(PossibleValuesParser::new(faults().map(Fault::id)).map(named))
}

/// A mean time, which may be longer than any run.
fn mean(text: &str) -> Result<Span, String> {
    units::read_span(text).filter(|mean| *mean <= limits::MEAN).ok_or_else(|| {
        format!("expected a time such as 500ms, 90s, 5min, 12h or 30d, of at most {}h", limits::MEAN_HOURS)
    })
}

pub(crate) fn help() -> String {
    format!(
        "\
Examples:
  netsplit faults my.toml --kinds cut,crash > worse.toml
  netsplit faults my.toml --mtbf 90s --mttr 10s
  netsplit faults my.toml --mtbf 2d --mttr 4h --until 1d
  netsplit faults my.toml --region-mtbf 90s --region-mttr 10s

A mean time may be longer than a day, but a run can't, so neither can --until.

{}",
        wrapped(&format!("Kinds: {}.", faults().map(Fault::id).collect::<Vec<_>>().join(", ")), 0)
    )
}
