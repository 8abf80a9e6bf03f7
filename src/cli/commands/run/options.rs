//! The arguments and help of `netsplit run`.

use clap::builder::PossibleValuesParser;
use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::time::Time;

use crate::arguments::{DEFAULT_END, checks, time};
use crate::reply::wrapped;

#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct RunOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// Use this random seed.
    #[arg(long, value_name = "N")]
    pub(crate) seed: Option<u64>,
    /// Change a setting, such as acks=0 (see sweep).
    #[arg(long, value_name = "NAME=VALUE")]
    pub(crate) set: Vec<String>,
    /// End time, such as 3s (see below).
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<Time>,
    /// Also measure a time window, such as 5s..10s.
    #[arg(long, value_name = "FROM..TO", value_parser = crate::commands::run::window::parse)]
    pub(crate) window: Option<Window>,
    /// Print every metric.
    #[arg(long)]
    pub(crate) metrics: bool,
    /// Print the event log.
    #[arg(long)]
    pub(crate) events: bool,
    /// Trace an operation: a number, slowest or failed.
    #[arg(long, value_name = "OPERATION", conflicts_with_all = ["events", "metrics", "window"])]
    pub(crate) explain: Option<String>,
    /// Exit with 1 on this result (see below).
    #[arg(long, value_name = "RESULT", value_parser = PossibleValuesParser::new(failures()), hide_possible_values = true)]
    pub(crate) fail_on: Option<String>,
    /// Print JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

/// The values of `--fail-on`: kinds of result, each followed by its alias, and the name of each check.
fn failures() -> impl Iterator<Item = &'static str> {
    ["promised", "guaranteed", "broken", "violated", "unknown"].into_iter().chain(checks())
}

pub(crate) fn help() -> String {
    format!(
        "\
Examples:
  netsplit run my.toml --until 3s
  netsplit run my.toml --fail-on guaranteed    for tests: see below
  netsplit run my.toml --explain slowest       where one request's time went
  netsplit run 'https://…/#/lab/3.abc…'        replay a shared link

{DEFAULT_END}

Exit code 1: a result matches --fail-on, or a shared run replayed differently.
  --fail-on guaranteed   the protocol violates a guarantee (alias: promised)
  --fail-on violated     any check fails, guaranteed or not (alias: broken)
  --fail-on unknown      any check fails or is inconclusive
{}Exit code 2: the run stopped at a limit, or the named check is unknown.",
        wrapped(
            &format!(
                "--fail-on also takes the name of one check: {}.",
                checks().collect::<Vec<_>>().join(", ")
            ),
            2
        )
    )
}
