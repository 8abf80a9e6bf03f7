//! The arguments: words in, a command or a sentence out. The comments here are the help that people read.

use clap::builder::{PossibleValuesParser, TypedValueParser, ValueParser};
use clap::{Parser, Subcommand, value_parser};
use netsplit_checkers::Bounds;
use netsplit_checkers::formats::Format;
use netsplit_experiments::hunt::{Means, Quarry};
use netsplit_experiments::literature::HEADINGS;
use netsplit_scenario::describe::units;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::limits;
use netsplit_sim::protocol::Fault;
use netsplit_sim::time::{Span, Time};

use crate::reply::wrapped;

const AFTER_HELP: &str = "\
Examples:
  netsplit run my.toml              what happens in a scenario
  netsplit check history.edn        whether a history is linearizable
  netsplit help run                 all about a command

FILE may be - for the standard input. Exit code 64 means bad input.";

/// Distributed systems, simulated: plays scenarios and judges histories.
#[derive(Clone, Debug, PartialEq, Parser)]
#[command(name = "netsplit", version, after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// What to do.
#[derive(Clone, Debug, PartialEq, Subcommand)]
pub(crate) enum Command {
    /// Play a scenario and say what happened.
    #[command(after_help = run_help())]
    Run(RunOptions),
    /// Judge what clients saw: a history, or a folder of them.
    #[command(after_help = check_help())]
    Check(CheckOptions),
    /// Play a scenario and write what its clients saw.
    #[command(after_help = "\
Example:
  netsplit export my.toml --format edn > history.edn

Histories: jsonl, edn (Jepsen's), porcupine-etcd, porcupine-kv. Other formats:
csv, a table of the operations with their latencies; and shiviz, a log for
ShiViz, which draws it as a space-time diagram.")]
    Export(ExportOptions),
    /// Describe the protocols, their parameters and what they promise.
    #[command(after_help = "Example:\n  netsplit protocols raft")]
    Protocols {
        /// Only this one, in full.
        #[arg(value_name = "PROTOCOL", value_parser = protocols(), hide_possible_values = true)]
        only: Option<String>,
        /// Print JSON, for programs.
        #[arg(long)]
        json: bool,
    },
    /// Describe the ways to split data among nodes.
    #[command(after_help = "Example:\n  netsplit partitioners")]
    Partitioners {
        /// Print JSON, for programs.
        #[arg(long)]
        json: bool,
    },
    /// Measure what a committed write costs in messages.
    #[command(after_help = "\
Example:
  netsplit messages --nodes 7

A message counts for a write if the write caused it, directly or through
other messages. What timers send is background traffic.")]
    Messages {
        /// The size of the cluster.
        #[arg(long, value_name = "N", default_value = "5", value_parser = nodes())]
        nodes: u16,
        /// Print JSON, for programs.
        #[arg(long)]
        json: bool,
    },
    /// Measure published figures again, and compare.
    #[command(after_help = figures_help())]
    Figures {
        /// Only these figures.
        #[arg(value_parser = PossibleValuesParser::new(HEADINGS.iter().map(|group| group.id)), hide_possible_values = true)]
        group: Option<String>,
        /// Run more trials (takes minutes).
        #[arg(long)]
        full: bool,
        /// Print JSON, for programs.
        #[arg(long)]
        json: bool,
    },
    /// Add random faults to a scenario, as ordinary steps.
    #[command(after_help = faults_help())]
    Faults(FaultOptions),
    /// Play a scenario with several values of a setting, many times.
    #[command(after_help = "\
Examples:
  netsplit sweep my.toml                     what can be changed and measured
  netsplit sweep my.toml --vary acks=0..2
  netsplit sweep my.toml --vary acks=0..2 --lines base_ms=1,10")]
    Sweep(SweepOptions),
    /// Find the smallest fault that breaks a promise.
    #[command(after_help = hunt_help())]
    Hunt(HuntOptions),
    /// Pack a folder’s guided runs into one file for the lab.
    #[command(after_help = "Example:\n  netsplit lessons static/scenes")]
    Lessons { folder: String },
    /// Pack the scenes of a folder for the theatre.
    #[command(after_help = "Example:\n  netsplit scenes static/scenes")]
    Scenes {
        folder: String,
        /// For the start page, which plays only the first ones.
        #[arg(long)]
        first: bool,
    },
    /// Pack the terms of a folder for the theatre, with the runs that show them.
    #[command(after_help = "Example:\n  netsplit terms static/terms")]
    Terms { folder: String },
    /// Check a folder of ready lessons for a class, and print their page.
    #[command(after_help = "Example:\n  netsplit course static/course")]
    Course { folder: String },
    /// Mark the answers to a task, and print a table for the gradebook.
    #[command(after_help = "Example:\n  netsplit mark task.txt answers.txt")]
    Mark {
        /// The link of the task, or a file with that link.
        task: String,
        /// Any texts with the students' tokens in them.
        #[arg(required = true)]
        answers: Vec<String>,
    },
    /// Print the link of a scenario.
    #[command(after_help = "Example:\n  netsplit link my.toml --until 3s")]
    Link {
        /// The scenario.
        file: String,
        /// The instant that the link shows.
        #[arg(long, value_name = "TIME", value_parser = time)]
        until: Option<Time>,
    },
    /// Print the scenario of a link.
    #[command(after_help = "Example:\n  netsplit text 'https://…/#/lab/3.abc…' > my.toml")]
    Text {
        /// The link, or a file with it.
        link: String,
        /// Print JSON, for programs.
        #[arg(long)]
        json: bool,
    },
    /// Print the completions of these commands for a shell.
    #[command(after_help = "\
Examples:
  netsplit completions bash > /etc/bash_completion.d/netsplit
  netsplit completions zsh > \"${fpath[1]}/_netsplit\"
  netsplit completions fish > ~/.config/fish/completions/netsplit.fish")]
    Completions { shell: clap_complete::Shell },
}

/// How to play.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct RunOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// Play it with this seed.
    #[arg(long, value_name = "N")]
    pub(crate) seed: Option<u64>,
    /// Change a setting, such as acks=0 (see sweep).
    #[arg(long, value_name = "NAME=VALUE")]
    pub(crate) set: Vec<String>,
    /// Until when, such as 3s [default: 10s or the link's].
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<Time>,
    /// Also measure a window, such as 5s..10s.
    #[arg(long, value_name = "FROM..TO", value_parser = crate::run::window::parse)]
    pub(crate) window: Option<Window>,
    /// Print every figure.
    #[arg(long)]
    pub(crate) metrics: bool,
    /// Print what happened, event by event.
    #[arg(long)]
    pub(crate) events: bool,
    /// Exit with 1 on this verdict: see below.
    #[arg(long, value_name = "VERDICT", value_parser = PossibleValuesParser::new(failures()), hide_possible_values = true)]
    pub(crate) fail_on: Option<String>,
    /// Print JSON, for programs.
    #[arg(long)]
    pub(crate) json: bool,
}

/// How to judge.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct CheckOptions {
    /// The history, or a folder of them.
    #[arg(value_name = "HISTORY")]
    pub(crate) file: String,
    /// Compare with the verdicts in this file.
    #[arg(long, value_name = "FILE")]
    pub(crate) verdicts: Option<String>,
    /// The form of the history, if it is not recognised.
    #[arg(long, value_parser = PossibleValuesParser::new(Format::ALL.map(Format::name)), hide_possible_values = true)]
    pub(crate) format: Option<String>,
    /// Columns that have other names: client=who,start=from.
    #[arg(long, value_name = "COLUMNS")]
    pub(crate) columns: Option<String>,
    /// The value that registers begin with.
    #[arg(long, value_name = "VALUE")]
    pub(crate) initial: Option<String>,
    /// The model, or all [default: see below].
    #[arg(long, value_parser = PossibleValuesParser::new(models()), hide_possible_values = true)]
    model: Option<String>,
    /// How many versions behind a read may be.
    #[arg(long, value_name = "N")]
    versions: Option<u32>,
    /// How long a value may be out of date, such as 1s.
    #[arg(long, value_name = "TIME", value_parser = span)]
    within: Option<Span>,
    /// Give up after this many steps.
    #[arg(long, value_name = "N")]
    pub(crate) budget: Option<u64>,
    /// Print JSON, for programs.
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

    pub(crate) fn bounds(&self) -> Bounds {
        let usual = Bounds::default();
        Bounds {
            versions: self.versions.unwrap_or(usual.versions),
            within: self.within.unwrap_or(usual.within),
        }
    }
}

/// What to write.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct ExportOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// What to write: see below.
    #[arg(long, value_parser = PossibleValuesParser::new(Format::WRITTEN.map(Format::name).into_iter().chain([CSV, SHIVIZ])), hide_possible_values = true)]
    pub(crate) format: String,
    /// Until when, such as 3s [default: 10s or the link's].
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<Time>,
    /// Only the history of this key, such as k1.
    #[arg(long)]
    pub(crate) key: Option<String>,
}

// The formats to write that are no histories.
pub(crate) const CSV: &str = "csv";
pub(crate) const SHIVIZ: &str = "shiviz";

/// Which random faults.
#[derive(Clone, Debug, PartialEq, clap::Args)]
pub(crate) struct FaultOptions {
    /// The scenario.
    pub(crate) file: String,
    /// Faults of these kinds, such as cut,crash.
    #[arg(long, value_name = "KIND,…", value_delimiter = ',', value_parser = fault(), hide_possible_values = true)]
    #[arg(required_unless_present_any = ["mtbf", "mttr", "region_mtbf", "region_mttr"])]
    pub(crate) kinds: Vec<Fault>,
    /// How many faults of each kind per minute.
    #[arg(long, value_name = "N", default_value = "6")]
    pub(crate) per_minute: f64,
    /// How long each lasts on average.
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = span)]
    pub(crate) lasting: Span,
    /// Mean time from repair to failure; replaces --kinds.
    #[arg(long, value_name = "TIME", value_parser = span, requires = "mttr")]
    #[arg(conflicts_with_all = ["kinds", "per_minute", "lasting"])]
    pub(crate) mtbf: Option<Span>,
    /// Mean time to repair.
    #[arg(long, value_name = "TIME", value_parser = span, requires = "mtbf")]
    pub(crate) mttr: Option<Span>,
    /// Mean time from repair to failure of a region.
    #[arg(long, value_name = "TIME", value_parser = span, requires = "region_mttr")]
    #[arg(conflicts_with_all = ["kinds", "per_minute", "lasting"])]
    pub(crate) region_mtbf: Option<Span>,
    /// Mean time to repair a region.
    #[arg(long, value_name = "TIME", value_parser = span, requires = "region_mtbf")]
    pub(crate) region_mttr: Option<Span>,
    /// Another seed draws other faults.
    #[arg(long, value_name = "N", default_value = "1")]
    pub(crate) seed: u64,
    /// No fault before this instant.
    #[arg(long, value_name = "TIME", default_value = "0s", value_parser = time)]
    pub(crate) from: Time,
    /// When everything is repaired.
    #[arg(long, value_name = "TIME", default_value = "10s", value_parser = time)]
    pub(crate) until: Time,
    /// The most nodes that each kind of fault may hit.
    #[arg(long, value_name = "N", value_parser = nodes())]
    pub(crate) nodes: Option<u16>,
}

/// Which runs.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct SweepOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// What to change, such as acks=0..2.
    #[arg(long, value_name = "NAME=VALUES")]
    pub(crate) vary: Option<String>,
    /// What else to change, such as base_ms=1,10.
    #[arg(long, value_name = "NAME=VALUES")]
    pub(crate) lines: Option<String>,
    /// What to measure, such as availability,read.p99_ms.
    #[arg(
        long,
        value_name = "NAME,…",
        value_delimiter = ',',
        hide_default_value = true,
        default_value = "write.p50_ms,write.p99_ms,availability"
    )]
    pub(crate) measure: Vec<String>,
    /// How many runs for each value.
    #[arg(long, value_name = "N", default_value = "10")]
    pub(crate) seeds: u16,
    /// Until when, such as 3s [default: 10s or the link's].
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) until: Option<Time>,
    /// How many runs at once [default: one for each core].
    #[arg(long, value_name = "N")]
    pub(crate) threads: Option<usize>,
    /// Print it for a spreadsheet.
    #[arg(long = "as", value_name = "FORM", value_parser = ["csv"])]
    pub(crate) form: Option<String>,
    /// Print JSON, for programs.
    #[arg(long, conflicts_with = "form")]
    pub(crate) json: bool,
}

/// What to hunt for.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct HuntOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    pub(crate) source: String,
    /// What to break [default: all that is promised].
    #[arg(long = "break", value_name = "VERDICT,…", value_delimiter = ',', value_parser = PossibleValuesParser::new(verdicts()), hide_possible_values = true)]
    pub(crate) promises: Vec<String>,
    /// Only these faults [default: all but lie and wipe].
    #[arg(long, value_name = "KIND,…", value_delimiter = ',', value_parser = PossibleValuesParser::new(Means::all().map(Means::id)), hide_possible_values = true)]
    pub(crate) faults: Vec<String>,
    /// Only faults that it promises to survive.
    #[arg(long, value_name = "contract", value_parser = ["contract"], hide_possible_values = true)]
    pub(crate) within: Option<String>,
    /// Change a setting, such as acks=0 (see sweep).
    #[arg(long, value_name = "NAME=VALUE")]
    pub(crate) set: Vec<String>,
    /// Give up after this many runs.
    #[arg(long, value_name = "N", default_value_t = Quarry::default().runs)]
    pub(crate) runs: u32,
    /// Another seed draws other faults.
    #[arg(long, value_name = "N", default_value_t = Quarry::default().seed)]
    pub(crate) seed: u64,
    /// How many runs at once [default: one for each core].
    #[arg(long, value_name = "N")]
    pub(crate) threads: Option<usize>,
    /// Print JSON, for programs.
    #[arg(long)]
    pub(crate) json: bool,
}

/// Reads the arguments behind the program's name.
pub(crate) fn parse(arguments: &[String]) -> Result<Command, clap::Error> {
    let words = std::iter::once("netsplit").chain(arguments.iter().map(String::as_str));
    Arguments::try_parse_from(words).map(|arguments| arguments.command)
}

fn protocols() -> ValueParser {
    PossibleValuesParser::new(netsplit_protocols::ALL.iter().map(|entry| (entry.about)().id)).into()
}

fn models() -> impl Iterator<Item = &'static str> {
    netsplit_checkers::ALL.iter().map(|checker| checker.name).chain(["all"])
}

/// A number of nodes.
fn nodes() -> ValueParser {
    value_parser!(u16).range(1..=limits::NODES as i64).into()
}

/// The kinds of fault that a plan can have.
fn faults() -> impl Iterator<Item = Fault> + Clone {
    Fault::ALL.into_iter().filter(|fault| *fault != Fault::Retry)
}

fn fault() -> ValueParser {
    let named = |name: String| faults().find(|fault| fault.id() == name).expect("it is one of them");
    ValueParser::new(PossibleValuesParser::new(faults().map(Fault::id)).map(named))
}

/// What `run --fail-on` takes: kinds of verdicts, and each verdict by its name.
fn failures() -> impl Iterator<Item = &'static str> {
    ["promised", "broken", "unknown"].into_iter().chain(verdicts())
}

fn verdicts() -> impl Iterator<Item = &'static str> {
    netsplit_checkers::LIVE.iter().map(|checker| checker.name)
}

fn hunt_help() -> String {
    format!(
        "\
Examples:
  netsplit hunt my.toml --break no-lost-writes
  netsplit hunt my.toml --within contract    whatever it finds is a bug

Exit code 0: it held, 1: it broke, 2: no run had a clear result.

{}{}",
        wrapped(&format!("Verdicts: {}.", verdicts().collect::<Vec<_>>().join(", ")), 0),
        wrapped(&format!("Faults: {}.", Means::all().map(Means::id).collect::<Vec<_>>().join(", ")), 0),
    )
}

fn run_help() -> String {
    format!(
        "\
Examples:
  netsplit run my.toml --until 3s
  netsplit run my.toml --fail-on promised    for tests: see below
  netsplit run 'https://…/#/lab/3.abc…'      a run that was shared

Exit code 1: a verdict is as in --fail-on, or a shared run came out differently.
  --fail-on promised   the protocol violates one of its own guarantees
  --fail-on broken     anything is broken, promised or not
  --fail-on unknown    anything is broken or unknown
{}",
        wrapped(
            &format!(
                "--fail-on also takes one of these verdicts: {}.",
                failures().skip(3).collect::<Vec<_>>().join(", ")
            ),
            2
        )
    )
}

fn check_help() -> String {
    format!(
        "\
Examples:
  netsplit check history.edn
  netsplit check history.jsonl --model all
  netsplit check histories/
  netsplit check --verdicts verdicts.json histories/

The default model is linearizable. Final reads add no-lost-writes and converges.
A history without times is checked against every model that needs none.

Exit code 0: it holds, 1: it is broken, 2: unknown. Without --model, the first
result decides.

{}
{}",
        wrapped(&format!("Models: {}.", models().collect::<Vec<_>>().join(", ")), 0),
        forms(),
    )
}

/// Every form of a history, each with an example line.
fn forms() -> String {
    let form = |form: Format| {
        let example = form.example().replace('\n', "\n  ");
        format!("{} (--format {}):\n  {example}\n", form.title(), form.name())
    };
    format!("Forms of histories, each with an example:\n{}", Format::ALL.map(form).concat())
}

fn figures_help() -> String {
    let rows: Vec<Vec<String>> =
        HEADINGS.iter().map(|group| vec![group.id.to_owned(), group.title.to_owned()]).collect();
    format!(
        "Example:\n  netsplit figures pbs-wars\n\nFigures:\n{}\nExit code 1: a figure is further off than allowed.",
        crate::reply::table(&rows)
    )
}

fn faults_help() -> String {
    format!(
        "\
Examples:
  netsplit faults my.toml --kinds cut,crash > worse.toml
  netsplit faults my.toml --mtbf 90s --mttr 10s
  netsplit faults my.toml --region-mtbf 90s --region-mttr 10s

{}",
        wrapped(&format!("Kinds: {}.", faults().map(Fault::id).collect::<Vec<_>>().join(", ")), 0)
    )
}

fn span(text: &str) -> Result<Span, String> {
    time(text).map(|time| Span(time.0))
}

/// An instant such as `10s`, `1.5s`, `500ms`, `20us` or `12345ns`, exact to the nanosecond.
pub(crate) fn time(text: &str) -> Result<Time, String> {
    let time = units::read_span(text).ok_or("expected a time such as 10s, 500ms or 12345ns")?;
    if time.0 > limits::TIME.0 { Err("expected at most a day".to_owned()) } else { Ok(Time(time.0)) }
}

/// The same time in such words.
pub(crate) fn spelled(time: Time) -> String {
    let units = [("s", 1_000_000_000), ("ms", 1_000_000), ("us", 1_000), ("ns", 1)];
    let fits = units.into_iter().find(|(_, size)| time.0.is_multiple_of(*size));
    fits.map_or_else(String::new, |(unit, size)| format!("{}{unit}", time.0 / size))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    fn words(line: &str) -> Result<Command, String> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        parse(&words).map_err(|error| error.render().to_string())
    }

    #[test]
    fn the_arguments_are_well_formed() {
        Arguments::command().debug_assert();
    }

    #[test]
    fn commands_are_read() {
        let Ok(Command::Run(run)) = words("run a.toml --seed 7 --until=1.5s --json") else {
            panic!("it runs")
        };
        assert_eq!(
            (run.source.as_str(), run.seed, run.until),
            ("a.toml", Some(7), Some(Time(1_500_000_000)))
        );
        assert_eq!(words("run --json --until 1.5s --seed=7 -- a.toml"), Ok(Command::Run(run)));
        let Ok(Command::Check(check)) = words("check -") else { panic!("it judges") };
        assert_eq!(
            (check.file.as_str(), check.model(), check.bounds()),
            ("-", "linearizable", Bounds::default())
        );
        let line = "check h.edn --format edn --versions 3 --within 20ms";
        let Ok(Command::Check(stale)) = words(line) else { panic!("it judges") };
        let bounds = Bounds { versions: 3, within: Span::from_ms(20) };
        assert_eq!((stale.model(), stale.bounds()), ("bounded-staleness", bounds));
        let line = "faults a.toml --kinds cut,crash --per-minute 0.5 --nodes 1";
        let Ok(Command::Faults(faults)) = words(line) else { panic!("it fails") };
        assert_eq!((faults.kinds, faults.per_minute), (vec![Fault::Cut, Fault::Crash], 0.5));
        assert_eq!(
            (faults.lasting, faults.until, faults.nodes),
            (Span::from_s(2), Time(10_000_000_000), Some(1))
        );
        let Ok(Command::Faults(wear)) = words("faults a.toml --mtbf 9s --mttr 500ms") else {
            panic!("it wears")
        };
        assert_eq!((wear.mtbf, wear.mttr), (Some(Span::from_s(9)), Some(Span::from_ms(500))));
        assert!(words("faults a.toml --region-mtbf 9s --region-mttr 500ms").is_ok());
    }

    #[test]
    fn what_is_wrong_is_said() {
        for (line, sentence) in [
            ("", "Usage: netsplit <COMMAND>"),
            ("rum a", "a similar subcommand exists: 'run'"),
            ("run", "<FILE|LINK>"),
            ("run a b", "unexpected argument 'b'"),
            ("run a --seeds 1", "a similar argument exists: '--seed'"),
            ("run a --seed -1", "'-1'"),
            (
                "run a --until 5",
                "invalid value '5' for '--until <TIME>': expected a time such as 10s, 500ms or 12345ns",
            ),
            ("link a --json", "unexpected argument '--json'"),
            ("messages --nodes 0", "0 is not in 1..=256"),
            ("protocols raf", "a similar value exists: 'raft'"),
            ("figures luck", "[possible values: pbs-wars, "),
            ("faults a", "--kinds <KIND,…>"),
            ("faults a --mtbf 9s", "--mttr <TIME>"),
            ("faults a --region-mttr 9s", "--region-mtbf <TIME>"),
            ("faults a --mtbf 9s --mttr 1s --lasting 2s", "cannot be used with '--lasting <TIME>'"),
            ("faults a --kinds cut,retry", "invalid value 'retry'"),
            ("check h --model linearisable", "a similar value exists: 'linearizable'"),
            ("export a", "--format <FORMAT>"),
            (
                "export a --format xml",
                "[possible values: jsonl, edn, porcupine-etcd, porcupine-kv, csv, shiviz]",
            ),
        ] {
            let found = words(line).expect_err(line);
            assert!(found.contains(sentence), "{line}: {found}");
        }
    }

    /// Help is read in a terminal, and has an example of what it helps with.
    #[test]
    fn help_fits_and_has_examples() {
        for command in Arguments::command().get_subcommands() {
            let help = words(&format!("help {}", command.get_name())).expect_err("help is no command");
            assert!(help.contains("Example"), "{help}");
            assert!(help.contains(&format!("\n  netsplit {}", command.get_name())), "{help}");
            let long = help.lines().find(|line| line.chars().count() > 80);
            assert_eq!(long, None, "{}", command.get_name());
        }
    }

    #[test]
    fn times_are_exact() {
        let cases = [
            ("10s", 10_000_000_000),
            ("500ms", 500_000_000),
            ("12345ns", 12_345),
            ("0.000001ms", 1),
            ("2us", 2_000),
        ];
        for (text, ns) in cases {
            assert_eq!(time(text), Ok(Time(ns)));
            assert_eq!(time(&spelled(Time(ns))), Ok(Time(ns)));
        }
        for text in ["", "10", "s", ".5s", "5.s", "1.5ns", "-1s", "1e3s", "+1s", "10 s", "25h", "1ß"] {
            assert!(time(text).is_err(), "{text}");
        }
        assert!(time("99999999999999999999s").is_err());
        assert_eq!(time("86401s"), Err("expected at most a day".to_owned()));
    }
}
