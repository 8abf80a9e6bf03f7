//! The arguments and help of `netsplit check`.

use clap::builder::PossibleValuesParser;
use netsplit_checkers::Bounds;
use netsplit_checkers::formats::{ErrorMeaning, Format, Reading, TimeUnit};
use netsplit_checkers::recording::Recording;
use netsplit_sim::time::Span;

use crate::arguments::span;
use crate::reply::wrapped;

#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct CheckOptions {
    /// The history, or a folder of them.
    #[arg(value_name = "HISTORY")]
    pub(crate) file: String,
    /// More files of the same history.
    #[arg(value_name = "MORE", conflicts_with = "verdicts")]
    pub(crate) more: Vec<String>,
    /// Compare with these results (alias: --verdicts).
    #[arg(long = "expected", alias = "verdicts", value_name = "FILE")]
    pub(crate) verdicts: Option<String>,
    /// The history’s format, if it isn’t detected.
    #[arg(long, value_parser = PossibleValuesParser::new(Format::ALL.map(Format::name)), hide_possible_values = true)]
    pub(crate) format: Option<String>,
    /// Columns or JSON fields: client=who,op=req.verb.
    #[arg(long, value_name = "COLUMNS")]
    columns: Vec<String>,
    /// The file’s own words: ok=acked,unknown=unsure.
    #[arg(long, value_name = "WORDS")]
    outcomes: Vec<String>,
    /// The initial value of registers.
    #[arg(long, value_name = "VALUE")]
    pub(crate) initial: Option<String>,
    /// What a read returns for a missing key, or none.
    #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
    no_value: Option<String>,
    /// What unfamiliar errors mean: unknown or failed.
    #[arg(long, value_name = "OUTCOME", value_parser = ["unknown", "failed"], ignore_case = true, hide_possible_values = true)]
    errors: Option<String>,
    /// The unit of the times: ns, us, ms or s.
    #[arg(long, value_name = "UNIT", value_parser = PossibleValuesParser::new(TimeUnit::ALL.iter().map(|unit| unit.name())), ignore_case = true, hide_possible_values = true)]
    time_unit: Option<String>,
    /// The consistency model, or all [default: see below].
    #[arg(long, value_parser = PossibleValuesParser::new(models()), hide_possible_values = true)]
    model: Option<String>,
    /// How many versions behind a read may be.
    #[arg(long, value_name = "N")]
    versions: Option<u32>,
    /// How stale a read may be, such as 1s.
    #[arg(long, value_name = "TIME", value_parser = span)]
    within: Option<Span>,
    /// Give up after this many search steps.
    #[arg(long, value_name = "N")]
    pub(crate) budget: Option<u64>,
    /// Print JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

impl CheckOptions {
    /// Bounds only mean something for bounded staleness.
    pub(crate) fn model(&self) -> &str {
        let is_bounded = self.versions.is_some() || self.within.is_some();
        self.model.as_deref().unwrap_or(if is_bounded { "bounded-staleness" } else { "linearizable" })
    }

    /// Whether the history decides which models are checked.
    pub(crate) fn names_no_model(&self) -> bool {
        self.model.is_none() && self.versions.is_none() && self.within.is_none()
    }

    /// Calls `open` with the options for parsing. Each message advises an option of its own, so those that are repeated add up.
    pub(crate) fn with_reading<T>(&self, open: impl FnOnce(Reading<'_>) -> T) -> T {
        open(Reading {
            format: self.format.as_deref().and_then(Format::find),
            columns: &self.columns.join(","),
            outcomes: &self.outcomes.join(","),
            initial: self.initial.as_deref().unwrap_or_default(),
        })
    }

    /// Applies the options that say how to read what a file leaves open.
    pub(crate) fn settle(&self, mut history: Recording) -> Recording {
        if let Some(text) = &self.no_value {
            history.set_no_value(text);
        }
        if let Some(errors) = &self.errors {
            let has_no_effect = errors.eq_ignore_ascii_case("failed");
            history.set_errors(if has_no_effect { ErrorMeaning::Failed } else { ErrorMeaning::Unknown });
        }
        if let Some(unit) = self.time_unit.as_deref().and_then(TimeUnit::find) {
            history.set_time_unit(unit);
        }
        history
    }

    pub(crate) fn bounds(&self) -> Bounds {
        let usual = Bounds::default();
        Bounds {
            versions: self.versions.unwrap_or(usual.versions),
            within: self.within.unwrap_or(usual.within),
        }
    }
}

fn models() -> impl Iterator<Item = &'static str> {
    netsplit_checkers::ALL.iter().map(|checker| checker.name).chain(["all"])
}

pub(crate) fn help() -> String {
    format!(
        "\
Examples:
  netsplit check history.edn
  netsplit check history.jsonl --model all
  netsplit check writer.csv reader.csv
  netsplit check histories/
  netsplit check --expected results.json histories/

Several files are one history. In a folder, each file is a history of its own.

The default model is linearizable. Final reads add no-lost-writes and converges.
A history without times is checked against every model that needs none.

Exit code 0: the model holds, 1: it is violated, 2: the result is unknown.
Without --model, the first result decides the exit code.

{}
{}",
        wrapped(&format!("Models: {}.", models().collect::<Vec<_>>().join(", ")), 0),
        formats(),
    )
}

/// Every history format, each with an example line.
fn formats() -> String {
    let describe = |format: Format| {
        let example = format.example().replace('\n', "\n  ");
        format!("{} (--format {}):\n  {example}\n", format.title(), format.name())
    };
    format!("History formats, each with an example:\n{}", Format::ALL.map(describe).concat())
}
