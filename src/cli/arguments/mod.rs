//! Parses the arguments into a command. The doc comments of commands and options are their `--help` texts.

use clap::builder::{PossibleValuesParser, ValueParser};
use clap::{Parser, Subcommand, value_parser};
use netsplit_experiments::literature::HEADINGS;
use netsplit_experiments::real_systems;
use netsplit_scenario::describe::units;
use netsplit_scenario::model::limits;
use netsplit_sim::time::{Span, Time};

use crate::commands::check::options::{self as check, CheckOptions};
use crate::commands::compare::CompareOptions;
use crate::commands::exercise::options::{self as exercise, ExerciseOptions};
use crate::commands::export::options::ExportOptions;
use crate::commands::faults::options::{self as faults, FaultOptions};
use crate::commands::find_failure::options::{self as find_failure, FindFailureOptions};
use crate::commands::grade::options::GradeOptions;
use crate::commands::run::options::{self as run, RunOptions};
use crate::commands::sweep::options::SweepOptions;
use crate::commands::year::YearOptions;

/// clap lists all commands under one heading, so the packing commands are hidden from its list and repeated here.
const AFTER_HELP: &str = "\
Commands that pack content for a site:
  scenes        Pack the drawn scenes
  lab-scenes    Pack the scenes that play in the lab [alias: lessons]
  glossary      Pack the glossary and its runs [alias: terms]
  lesson-plans  Build the page of lesson plans [alias: course]

Examples:
  netsplit run my.toml              run a scenario
  netsplit check history.edn        check that a history is linearizable
  netsplit help run                 show the help for a command

Use - as FILE to read standard input. Exit code 64 means invalid input, and 2
means an inconclusive result, such as a run that stopped at a limit.";

/// The help on the default of `--until`.
pub(crate) const DEFAULT_END: &str = "\
Without --until, a link plays to the time at which it was shared. A file plays
for 10s, or until 10s after its last step if that step is later than 5s.";

/// Distributed systems, simulated: runs scenarios and checks histories.
#[derive(Clone, Debug, PartialEq, Parser)]
#[command(name = "netsplit", version, after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Clone, Debug, PartialEq, Subcommand)]
pub(crate) enum Command {
    /// Run a scenario and report what happened.
    #[command(after_help = run::help())]
    Run(RunOptions),
    /// Check a history of operations against consistency models.
    #[command(after_help = check::help())]
    Check(CheckOptions),
    /// Search for a minimal failing run.
    #[command(visible_alias = "hunt", after_help = find_failure::help())]
    FindFailure(FindFailureOptions),
    /// Replay a scenario under each main replication mode.
    #[command(after_help = "Example:\n  netsplit compare my.toml")]
    Compare(CompareOptions),
    /// Compute a design’s availability over a year of crashes.
    #[command(after_help = "Example:\n  netsplit year my.toml --uptime 99")]
    Year(YearOptions),
    /// Run a scenario many times while varying a parameter.
    #[command(after_help = format!("\
Examples:
  netsplit sweep my.toml                     list the parameters and metrics
  netsplit sweep my.toml --vary acks=0..2
  netsplit sweep my.toml --vary acks=0..2 --lines base_ms=1,10
  netsplit sweep my.toml --vary acks=0..2 --metric violated.linearizable

{DEFAULT_END}"))]
    Sweep(SweepOptions),
    /// Test your own protocol against an exercise.
    #[command(after_help = exercise::HELP)]
    Exercise(ExerciseOptions),
    /// Grade an assignment and print CSV.
    #[command(
        visible_alias = "mark",
        after_help = "Examples:\n  netsplit grade assignment.txt submissions.txt\n  netsplit grade --gradebook assignment.txt export.csv"
    )]
    Grade(GradeOptions),
    /// Compare with real systems and papers.
    #[command(visible_alias = "figures", after_help = figures_help())]
    Validate {
        /// Only this group of results.
        #[arg(value_parser = PossibleValuesParser::new(validation_groups().map(|(id, _)| id)), hide_possible_values = true)]
        group: Option<String>,
        /// Read the recording and examples from this checkout.
        #[arg(long, value_name = "FOLDER")]
        from: Option<String>,
        /// Run more trials (takes minutes).
        #[arg(long)]
        full: bool,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Run a scenario and export its history for other tools.
    #[command(after_help = format!("\
Example:
  netsplit export my.toml --format edn > history.edn

Histories: jsonl, edn (Jepsen's), porcupine-etcd, porcupine-kv. Other formats:
csv, a table of the operations with their latencies; and shiviz, a log for
ShiViz, which draws it as a space-time diagram.

{DEFAULT_END}"))]
    Export(ExportOptions),
    /// Describe the protocols, their parameters and their guarantees.
    #[command(after_help = "Example:\n  netsplit protocols raft")]
    Protocols {
        /// Describe only this protocol, in full.
        #[arg(value_name = "PROTOCOL", value_parser = protocols(), hide_possible_values = true)]
        only: Option<String>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Describe the sharding schemes.
    #[command(after_help = "Example:\n  netsplit partitioners")]
    Partitioners {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Count the messages per committed write for each protocol.
    #[command(after_help = "\
Example:
  netsplit messages --nodes 7

A message counts for a write if the write caused it, directly or through
other messages. Messages sent by timers are background traffic.")]
    Messages {
        /// The size of the cluster.
        #[arg(long, value_name = "N", default_value = "5", value_parser = nodes())]
        nodes: u16,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Add random faults to a scenario’s script.
    #[command(after_help = faults::help())]
    Faults(FaultOptions),
    /// Pack the scenes that play in the lab.
    #[command(hide = true, alias = "lessons", after_help = "Example:\n  netsplit lab-scenes static/scenes")]
    LabScenes { folder: String },
    /// Pack the drawn scenes.
    #[command(hide = true, after_help = "Example:\n  netsplit scenes static/scenes")]
    Scenes {
        folder: String,
        /// Pack only the first scenes, for the start page.
        #[arg(long)]
        first: bool,
    },
    /// Pack the glossary and its runs.
    #[command(hide = true, alias = "terms", after_help = "Example:\n  netsplit glossary static/terms")]
    Glossary { folder: String },
    /// Build the page of lesson plans.
    #[command(hide = true, alias = "course", after_help = "Example:\n  netsplit lesson-plans static/course")]
    LessonPlans { folder: String },
    /// Convert a scenario to a link.
    #[command(after_help = "\
Examples:
  netsplit link my.toml --until 3s
  netsplit link my.toml --site https://example.org/netsplit/")]
    Link {
        /// The scenario.
        file: String,
        /// The time at which the link opens [default: 10s].
        #[arg(long, value_name = "TIME", value_parser = time)]
        until: Option<Time>,
        /// Print a whole address on this site, not only the code.
        #[arg(long, value_name = "URL", value_parser = lab_address)]
        site: Option<String>,
    },
    /// Convert a link to a scenario file.
    #[command(after_help = "Example:\n  netsplit text 'https://…/#/lab/3.abc…' > my.toml")]
    Text {
        /// The link, or a file that contains it.
        link: String,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print a shell completion script.
    #[command(after_help = "\
Examples:
  netsplit completions bash > /etc/bash_completion.d/netsplit
  netsplit completions zsh > \"${fpath[1]}/_netsplit\"
  netsplit completions fish > ~/.config/fish/completions/netsplit.fish")]
    Completions { shell: clap_complete::Shell },
}

/// Parses the arguments after the program's name.
pub(crate) fn parse(arguments: &[String]) -> Result<Command, clap::Error> {
    let words = std::iter::once("netsplit").chain(arguments.iter().map(String::as_str));
    Arguments::try_parse_from(words).map(|arguments| arguments.command)
}

fn protocols() -> ValueParser {
    PossibleValuesParser::new(netsplit_protocols::ALL.iter().map(|entry| (entry.about)().id)).into()
}

/// A number of nodes.
pub(crate) fn nodes() -> ValueParser {
    value_parser!(u16).range(1..=limits::NODES as i64).into()
}

/// The names of the checks that a run can have.
pub(crate) fn checks() -> impl Iterator<Item = &'static str> {
    netsplit_checkers::of_runs().map(|checker| checker.name)
}

/// Each group's id and title.
fn validation_groups() -> impl Iterator<Item = (&'static str, &'static str)> {
    [(real_systems::ID, real_systems::TITLE)].into_iter().chain(HEADINGS.map(|group| (group.id, group.title)))
}

fn figures_help() -> String {
    let rows: Vec<Vec<String>> =
        validation_groups().map(|(id, title)| vec![id.to_owned(), title.to_owned()]).collect();
    format!(
        "Example:\n  netsplit validate pbs-wars\n\nGroups:\n{}\nExit code 1: a result is outside its tolerance, or a known difference is gone.",
        crate::reply::table(&rows)
    )
}

/// The address of a site's lab, given that of the site, of its lab, or of the single file.
fn lab_address(site: &str) -> Result<String, String> {
    let site = site.trim().split(['#', '?']).next().unwrap_or_default();
    let parts = site.split_once("://").filter(|(scheme, rest)| match &*scheme.to_lowercase() {
        "http" | "https" => !rest.is_empty() && !rest.starts_with('/'),
        "file" => rest.ends_with(".html"),
        _ => false,
    });
    let (scheme, rest) = parts.ok_or("expected an address such as https://example.org/netsplit/")?;
    let rest = rest.replace(' ', "%20");
    let rest = rest.trim_end_matches("/index.html").trim_end_matches("/lab.html").trim_end_matches('/');
    Ok(if rest.ends_with(".html") {
        format!("{scheme}://{rest}?lab/")
    } else {
        format!("{scheme}://{}/lab/", rest.strip_suffix("/lab").unwrap_or(rest))
    })
}

const EXPECTED_A_TIME: &str = "expected a time such as 10s, 500ms or 12345ns";

pub(crate) fn span(text: &str) -> Result<Span, String> {
    let span = units::read_span(text).ok_or(EXPECTED_A_TIME)?;
    if span.0 > limits::TIME.0 { Err("expected at most a day".to_owned()) } else { Ok(span) }
}

/// An instant such as `2h`, `5min`, `1.5s`, `500ms`, `20us` or `12345ns`, exact to the nanosecond.
pub(crate) fn time(text: &str) -> Result<Time, String> {
    let time = units::read_span(text).ok_or(EXPECTED_A_TIME)?;
    if time.0 > limits::TIME.0 {
        return Err("expected at most a day, because no run can last longer".to_owned());
    }
    Ok(Time(time.0))
}

/// The same time in such words.
pub(crate) fn spelled(time: Time) -> String {
    let units = [("s", 1_000_000_000), ("ms", 1_000_000), ("us", 1_000), ("ns", 1)];
    let fits = units.into_iter().find(|(_, size)| time.0.is_multiple_of(*size));
    fits.map_or_else(String::new, |(unit, size)| format!("{}{unit}", time.0 / size))
}

#[cfg(test)]
mod tests;
