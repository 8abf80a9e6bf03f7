//! The arguments of `netsplit sweep`.

use netsplit_sim::time::Time;

use crate::arguments::time;

#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct SweepOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// The parameter to vary, such as acks=0..2.
    #[arg(long, value_name = "NAME=VALUES")]
    pub(crate) vary: Option<String>,
    /// A second parameter, such as base_ms=1,10.
    #[arg(long, value_name = "NAME=VALUES")]
    pub(crate) lines: Option<String>,
    /// Metrics, such as read.p99_ms (alias: --measure).
    #[arg(
        long = "metric",
        alias = "measure",
        value_name = "NAME,…",
        value_delimiter = ',',
        hide_default_value = true,
        default_value = "write.p50_ms,write.p99_ms,availability"
    )]
    pub(crate) measure: Vec<String>,
    /// Runs per value.
    #[arg(long, value_name = "N", default_value = "10")]
    pub(crate) seeds: u16,
    /// End time, such as 3s (see below).
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<Time>,
    /// Parallel runs [default: one per core].
    #[arg(long, value_name = "N")]
    pub(crate) threads: Option<usize>,
    /// Print for a spreadsheet.
    #[arg(long = "as", value_name = "FORMAT", value_parser = ["csv"])]
    pub(crate) form: Option<String>,
    /// Print JSON.
    #[arg(long, conflicts_with = "form")]
    pub(crate) json: bool,
}
