//! The arguments and help of `netsplit find-failure`.

use clap::builder::PossibleValuesParser;
use netsplit_experiments::fault_search::{FaultType, SearchOptions};

use crate::arguments::checks;
use crate::reply::wrapped;

#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct FindFailureOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// Checks to violate (alias: --break).
    #[arg(long = "violate", alias = "break", value_name = "CHECK,…", value_delimiter = ',', value_parser = PossibleValuesParser::new(checks()), hide_possible_values = true)]
    pub(crate) promises: Vec<String>,
    /// Faults to try [default: all but lie and wipe].
    #[arg(long, value_name = "KIND,…", value_delimiter = ',', value_parser = PossibleValuesParser::new(FaultType::all().map(FaultType::id)), hide_possible_values = true)]
    pub(crate) faults: Vec<String>,
    /// Only faults that the protocol should tolerate.
    #[arg(long, value_name = "contract", value_parser = ["contract"], hide_possible_values = true)]
    pub(crate) within: Option<String>,
    /// Change a setting, such as acks=0 (see sweep).
    #[arg(long, value_name = "NAME=VALUE")]
    pub(crate) set: Vec<String>,
    /// Give up after this many runs.
    #[arg(long, value_name = "N", default_value_t = SearchOptions::default().runs)]
    pub(crate) runs: u32,
    /// The seed for the random faults.
    #[arg(long, value_name = "N", default_value_t = SearchOptions::default().seed)]
    pub(crate) seed: u64,
    /// Parallel runs [default: one per core].
    #[arg(long, value_name = "N")]
    pub(crate) threads: Option<usize>,
    /// Print JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

pub(crate) fn help() -> String {
    format!(
        "\
Examples:
  netsplit find-failure my.toml --violate no-lost-writes
  netsplit find-failure my.toml --within contract    any failure is a bug

Without --violate, it tries to violate any guarantee of the protocol.

Exit code 0: no violation was found, 1: a violation was found, 2: no run had a
conclusive result.

{}{}",
        wrapped(&format!("Checks: {}.", checks().collect::<Vec<_>>().join(", ")), 0),
        wrapped(
            &format!("Faults: {}.", FaultType::all().map(FaultType::id).collect::<Vec<_>>().join(", ")),
            0
        ),
    )
}
