//! Reads and writes histories in the formats of other tools.
//!
//! - **JSON lines** ([`jsonl`]): one operation per line. It doesn't record the node.
//! - **Jepsen's events** (`jepsen`), one for each call and each return. They may be in EDN, as in the
//!   `history.edn` of a Jepsen test, in JSON, or in its console log or `history.txt`, which have no times.
//!   Porcupine's tests include such logs of etcd.
//! - **Porcupine's key-value logs** (`kv`): get, put and append on texts, without times or unknown outcomes.
//! - **Tables** with a header (`table`): one operation or event per row, with or without times. JSON with
//!   its own field names is read in the same way.
//! - **Textbook notation** (`textbook`): `P1: W(x)a R(y)NIL`, without times.
//!
//! The parsers are total: every text gives either a history or the first [`Problem`], with its line, its
//! field and what was expected there. The writers never alter a history. If a format can't express something,
//! they return an error that says why. All written formats identify sessions by number rather than by name,
//! and those without event numbers keep only the order of the events. [`fit()`] adapts a history to a format
//! without changing whether it is linearizable, and reports what it left out.

mod absent;
mod blanks;
mod builder;
mod candidates;
mod console;
mod decimal;
mod edn;
mod errors;
mod fit;
mod full_width;
pub(crate) mod guesses;
mod instants;
mod invisible;
pub(crate) mod items;
mod jepsen;
pub(crate) mod json;
pub mod jsonl;
mod kv;
mod limits;
mod log;
mod mapping;
mod several;
mod spelling;
mod table;
mod textbook;
mod tidy;
pub(crate) mod time_unit;
mod unchecked;
pub(crate) mod unsupported;
mod untimed;

use std::borrow::Cow;
use std::fmt;

use self::mapping::Mapping;
pub use crate::formats::jsonl::Problem;
use crate::history::observation::Observations;
use crate::recording::Recording;
use crate::texts::files as texts;
pub(crate) use builder::{Builder, Name};
pub use fit::{Fitted, fit};
pub use guesses::ErrorMeaning;
pub use invisible::hidden_character;
pub use json::json_mistake;
pub use several::{FileProblem, open_all};
pub(crate) use spelling::Spelling;
pub use table::names::usual_columns;
pub use table::{Columns, Sought};
pub use tidy::tidy;
pub use time_unit::TimeUnit;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Format {
    JsonLines,
    JepsenEdn,
    /// Jepsen's console log. Porcupine reads such logs for a single register of integers.
    PorcupineEtcd,
    /// The key-value logs among Porcupine's tests.
    PorcupineKv,
    JepsenJson,
    Table,
    Textbook,
}

impl Format {
    pub const ALL: [Self; 7] = [
        Self::JsonLines,
        Self::JepsenEdn,
        Self::PorcupineEtcd,
        Self::PorcupineKv,
        Self::JepsenJson,
        Self::Table,
        Self::Textbook,
    ];
    /// The formats that can be written as well as read.
    pub const WRITTEN: [Self; 4] = [Self::JsonLines, Self::JepsenEdn, Self::PorcupineEtcd, Self::PorcupineKv];

    /// The name on the command line.
    pub fn name(self) -> &'static str {
        self.about()[0]
    }

    pub fn title(self) -> &'static str {
        self.about()[1]
    }

    /// The file name extension.
    pub fn extension(self) -> &'static str {
        self.about()[2]
    }

    /// A sample of the format: a complete line, with the header if it is a table.
    pub fn example(self) -> &'static str {
        self.about()[3]
    }

    #[rustfmt::skip]
    fn about(self) -> [&'static str; 4] {
        match self {
            Self::JsonLines => ["jsonl", texts::JSON_LINES, "jsonl", r#"{"process":0,"f":"write","key":"x","value":3,"call":0,"return":4,"ok":true}"#],
            Self::JepsenEdn => ["edn", texts::JEPSEN_EDN, "edn", "{:type :invoke, :f :write, :value 3, :process 0, :time 10, :index 0}"],
            Self::PorcupineEtcd => ["porcupine-etcd", texts::JEPSEN_LOG, "log", "INFO  jepsen.util - 0 :invoke :write 3"],
            Self::PorcupineKv => ["porcupine-kv", texts::PORCUPINE_KV, "txt", r#"{:process 0, :type :invoke, :f :put, :key "x", :value "3"}"#],
            Self::JepsenJson => ["jepsen-json", texts::JEPSEN_JSON, "json", r#"{"type":"invoke","f":"write","value":3,"process":0,"time":10,"index":0}"#],
            Self::Table => ["csv", texts::TABLE, "csv",
                "client,start,end,op,key,value,result\nweb-1,2026-12-14T09:30:00.100Z,2026-12-14T09:30:00.112Z,write,x,3,ok"],
            Self::Textbook => ["textbook", texts::TEXTBOOK, "txt", "P1: W(x)a R(y)NIL\nP2: W(y)b R(x)NIL"],
        }
    }

    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name)
    }
}

/// An error that explains what the format can't express.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unsayable(pub String);

impl fmt::Display for Unsayable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unsayable {}

pub(crate) fn unsayable<T>(why: impl Into<String>) -> Result<T, Unsayable> {
    Err(Unsayable(why.into()))
}

/// The options for [`open`].
#[derive(Clone, Copy, Debug, Default)]
pub struct Reading<'a> {
    /// The format, or `None` to detect it from the text.
    pub format: Option<Format>,
    /// The meaning of a table's columns, such as `client=who,start=from` or `client=#1,start=#2`. If it is
    /// empty, the columns are recognised by name.
    pub columns: &'a str,
    /// The file's own words for outcomes, such as `ok=acknowledged,unknown=uncertain`.
    pub outcomes: &'a str,
    /// The initial value of registers, or empty if they have none.
    pub initial: &'a str,
}

/// Parses a history in any of the formats.
pub fn open(text: &str, reading: Reading<'_>) -> Result<(Format, Recording), Problem> {
    let (format, mut seen) = open_as_given(text, reading)?;
    guesses::try_columns(&mut seen, reading.columns, &|columns| {
        let reading = Reading { format: Some(format), columns, ..reading };
        open_as_given(text, reading).ok().map(|(_, other)| other)
    });
    Ok((format, seen))
}

/// Parses a history without trying its ignored columns.
fn open_as_given(text: &str, reading: Reading<'_>) -> Result<(Format, Recording), Problem> {
    limits::check(text)?;
    let mapping = Mapping::of(reading)?;
    let (text, note) = contents(text);
    let text = &*text;
    let format = format_of(text, reading)?;
    let seen = match format {
        Format::JsonLines if json::has_own_fields(text, reading.columns) => {
            table::read_objects(text, &mapping)
        }
        _ => parse(format, text, &mapping),
    };
    let mut seen = seen.map_err(|problem| match format {
        Format::JsonLines | Format::JepsenJson | Format::JepsenEdn => with_hidden_character(problem, text),
        _ => problem,
    })?;
    seen.observations.notes.extend(note.clone());
    seen.caveats.extend(note);
    complete(&mut seen, format, reading.initial);
    Ok((format, seen))
}

/// The steps that need the whole history, from however many files.
fn complete(seen: &mut Recording, format: Format, initial: &str) {
    set_initial_value(&mut seen.observations, format, initial);
    seen.guesses.begin_with(initial, &seen.observations);
    seen.guesses.other_histories_mut().for_each(|other| complete(other, format, initial));
    let are_jepsens = matches!(format, Format::JepsenEdn | Format::JepsenJson | Format::PorcupineKv);
    seen.times = time_unit::BareTimes::infer(&mut seen.observations, are_jepsens && !seen.has_time_unit);
}

/// The part of a text that holds the history, and a note if the rest may have operations too.
fn contents(text: &str) -> (Cow<'_, str>, Option<String>) {
    json::wrapper::unwrapped(tidy(text))
}

fn format_of(text: &str, reading: Reading<'_>) -> Result<Format, Problem> {
    let mapped = (!reading.columns.is_empty()).then(|| {
        match detect(text).filter(|_| jepsen::OwnFields::can_map(reading.columns)) {
            Some(format @ (Format::JepsenEdn | Format::PorcupineKv)) if text.contains('{') => return format,
            Some(Format::JepsenJson) if json::has_calls(text) => return Format::JepsenJson,
            _ => {}
        }
        let is_json = items::skip(items::skip(text).trim_start_matches('[')).starts_with('{');
        if is_json { Format::JsonLines } else { Format::Table }
    });
    reading.format.or(mapped).or_else(|| detect(text)).ok_or_else(|| {
        let expected = texts::a_history(Format::ALL.map(Format::title).join(", "));
        Problem { line: 1, field: "", expected }
    })
}

fn set_initial_value(seen: &mut Observations, format: Format, initial: &str) {
    let is_written = |name: &str| {
        let mut written = seen.operations.iter().filter_map(|operation| operation.call.writes()?);
        written.any(|value| seen.value_name(value) == name)
    };
    match initial {
        "" if format == Format::Textbook && textbook::starts_at_zero(seen) => {
            seen.begin_with("0");
            seen.notes.push(texts::STARTS_AT_ZERO.to_owned());
        }
        "" => {}
        nothing if absent::is_spelling(nothing) && !is_written(nothing) => {}
        initial => seen.begin_with(initial),
    }
}

/// Adds a hint if the faulty line contains an invisible character, because such a line may look correct.
fn with_hidden_character(problem: Problem, text: &str) -> Problem {
    match tidy(text).lines().nth(problem.line - 1).and_then(hidden_character) {
        Some(character) => Problem { expected: texts::and_hidden(&problem.expected, character), ..problem },
        None => problem,
    }
}

/// The columns of a text, if it is a table or JSON with its own field names. `told` assigns their meanings, as
/// in [`Reading::columns`].
pub fn columns(text: &str, told: &str) -> Option<Columns> {
    columns_under(text, Reading { columns: told, ..Reading::default() })
}

fn columns_under(text: &str, reading: Reading<'_>) -> Option<Columns> {
    limits::check(text).ok()?;
    let mapping = Mapping::of(reading).ok()?;
    let text = &*contents(text).0;
    match format_of(text, reading).ok()? {
        Format::Table => table::columns(text, &mapping).ok()?,
        Format::JsonLines if json::has_own_fields(text, reading.columns) => {
            table::survey(&json::without_trailing_commas(text)).ok()?.columns(&mapping).ok()
        }
        _ => None,
    }
}

/// Whether a text in JSON, a table or textbook notation looks like a history rather than unrelated data.
pub fn is_history(text: &str) -> bool {
    if limits::check(text).is_err() {
        return false;
    }
    let text = &*contents(text).0;
    match detect(text) {
        Some(Format::Table) => columns(text, "").is_some_and(|columns| columns.missing().is_none()),
        Some(Format::JsonLines | Format::JepsenJson) => {
            json::names_an_operation(text) || {
                let mut fields = table::Fields::default();
                // A history with a mistake further down must be reported, not skipped.
                let _ = fields.survey(&json::without_trailing_commas(limits::entry(text)));
                fields.are_of_operations()
            }
        }
        Some(Format::Textbook) => true,
        _ => false,
    }
}

/// Guesses a text's format from its beginning. An empty text is an empty history in JSON lines.
pub fn detect(text: &str) -> Option<Format> {
    let text = &*tidy(text);
    let begin = items::skip(text);
    let first = begin.lines().next().unwrap_or_default();
    // A log may begin with anything, but a text that begins with a bracket or a table's header is unlikely to be one.
    let looked_at =
        if begin.starts_with(['{', '[', '(', '#']) || table::has_header(text) { 100 } else { usize::MAX };
    if console::is_line(first) || text.lines().take(looked_at).any(console::is_event) {
        return Some(Format::PorcupineEtcd);
    }
    let is_listed = begin.starts_with(['[', '(']);
    let item = if is_listed { items::skip(&begin[1..]) } else { begin };
    match item.chars().next() {
        None => Some(Format::JsonLines),
        Some('{') if items::skip(&item[1..]).starts_with('"') => {
            Some(if json::has_events(item) { Format::JepsenJson } else { Format::JsonLines })
        }
        Some('{') if kv::is_line(first) => Some(Format::PorcupineKv),
        Some('#') if textbook::is_textbook(text) => Some(Format::Textbook),
        // A table may begin with a comment, such as the line `#TYPE` of PowerShell.
        Some('#') if table::has_header(text) || !first.contains(['{', '[']) && table::is_table(text) => {
            Some(Format::Table)
        }
        Some('{' | '#') => Some(Format::JepsenEdn),
        Some(_) if is_listed => Some(Format::JepsenEdn),
        Some(_) if !table::has_header(text) && textbook::is_textbook(text) => Some(Format::Textbook),
        Some(_) => table::is_table(text).then_some(Format::Table),
    }
}

pub fn read(format: Format, text: &str) -> Result<Observations, Problem> {
    parse(format, text, &Mapping::default()).map(|seen| seen.observations)
}

fn parse(format: Format, text: &str, mapping: &Mapping<'_>) -> Result<Recording, Problem> {
    let text = &*tidy(text);
    match format {
        Format::JsonLines => jsonl::parse(text, mapping),
        Format::JepsenEdn | Format::PorcupineKv => edn::read(text, mapping),
        Format::PorcupineEtcd => console::read(text),
        Format::JepsenJson => json::read(text, mapping),
        Format::Table => table::read(text, mapping),
        Format::Textbook => textbook::read(text),
    }
}

pub fn write(format: Format, observations: &Observations) -> Result<String, Unsayable> {
    match format {
        _ if observations.untimed => unsayable(texts::WITHOUT_TIMES),
        Format::JsonLines => crate::formats::jsonl::write(observations),
        Format::JepsenEdn => edn::write(observations),
        Format::PorcupineEtcd => console::write(observations),
        Format::PorcupineKv => kv::write(observations),
        Format::JepsenJson | Format::Table | Format::Textbook => unsayable(texts::only_read(format.title())),
    }
}
