//! The arguments of `netsplit export`.

use clap::builder::PossibleValuesParser;
use netsplit_checkers::formats::Format;
use netsplit_sim::time::Time;

use crate::arguments::time;

#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct ExportOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// The output format (see below).
    #[arg(long, value_parser = PossibleValuesParser::new(Format::WRITTEN.map(Format::name).into_iter().chain([CSV, SHIVIZ])), hide_possible_values = true)]
    pub(crate) format: String,
    /// Use this random seed.
    #[arg(long, value_name = "N")]
    pub(crate) seed: Option<u64>,
    /// End time, such as 3s (see below).
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<Time>,
    /// Export only this key, such as k1.
    #[arg(long)]
    pub(crate) key: Option<String>,
}

// The output formats that aren't histories.
pub(crate) const CSV: &str = "csv";
pub(crate) const SHIVIZ: &str = "shiviz";
