//! Reads one history from several files, such as one for each client.
//!
//! The files share one builder, because a value's type, a key's type and the meaning of `not found` depend on
//! the whole history. The operations are ordered by their times, so all files must use the same clock.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use super::instants::{Scale, Timing};
use super::jsonl::{self, BYTES_LIMIT};
use super::mapping::Mapping;
use super::table::{self, Columns, Fields, objects};
use super::{Builder, Format, Problem, Reading, absent, edn, guesses, jepsen, json, limits, textbook};
use crate::recording::Recording;
use crate::texts::files as texts;

/// A [`Problem`] in one of several files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileProblem {
    pub file: String,
    pub problem: Problem,
    /// The file's columns, if the user can solve the problem by choosing among them.
    pub columns: Option<Box<Columns>>,
}

impl fmt::Display for FileProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.file, self.problem)
    }
}

impl std::error::Error for FileProblem {}

fn in_file(name: &str) -> impl Fn(Problem) -> FileProblem {
    move |problem| FileProblem { file: name.to_owned(), problem, columns: None }
}

fn expected<T>(name: &str, expected: impl Into<String>) -> Result<T, FileProblem> {
    Err(in_file(name)(Problem { line: 1, field: "", expected: expected.into() }))
}

struct File<'t> {
    name: &'t str,
    text: Cow<'t, str>,
    format: Format,
    has_own_fields: bool,
    note: Option<String>,
}

impl<'t> File<'t> {
    fn new(name: &'t str, text: &'t str, reading: Reading<'_>) -> Result<Self, Problem> {
        limits::check(text)?;
        let (mut text, note) = super::contents(text);
        let format = super::format_of(&text, reading)?;
        let rewritten = match format {
            Format::JsonLines | Format::JepsenJson => json::without_trailing_commas(&text),
            Format::JepsenEdn | Format::PorcupineKv => edn::clojure::plain(&text),
            _ => Cow::Borrowed(""),
        };
        if let Cow::Owned(rewritten) = rewritten {
            text = Cow::Owned(rewritten);
        }
        let has_own_fields = format == Format::JsonLines && json::has_own_fields(&text, reading.columns);
        Ok(Self { name, text, format, has_own_fields, note })
    }

    fn has_events(&self) -> bool {
        !matches!(self.format, Format::JsonLines | Format::Table | Format::Textbook)
    }

    /// Without a client column, the client is named after the file, unless an unused column might name it.
    fn complete(&self, mut columns: Columns, has_unused: bool) -> Result<Columns, FileProblem> {
        columns.allow_no_client(!has_unused);
        let whole = columns.clone().whole();
        whole.map_err(|problem| FileProblem {
            columns: Some(Box::new(columns)),
            ..in_file(self.name)(problem)
        })
    }
}

/// Parses one history from files, each given by its name and its text. The format is that of the first file.
pub fn open_all(
    files: &[(String, String)],
    reading: Reading<'_>,
) -> Result<(Format, Recording), FileProblem> {
    if let [(name, text)] = files {
        return super::open(text, reading).map_err(|problem| {
            let columns = super::columns_under(text, reading).filter(|columns| columns.missing().is_some());
            FileProblem { columns: columns.map(Box::new), ..in_file(name)(problem) }
        });
    }
    let (format, mut seen) = open_as_given(files, reading)?;
    guesses::try_columns(&mut seen, reading.columns, &|columns| {
        open_as_given(files, Reading { columns, ..reading }).ok().map(|(_, other)| other)
    });
    Ok((format, seen))
}

/// Parses several files without trying their ignored columns.
fn open_as_given(
    files: &[(String, String)],
    reading: Reading<'_>,
) -> Result<(Format, Recording), FileProblem> {
    let mapping = Mapping::of(reading).map_err(in_file(files.first().map_or("", |(name, _)| name)))?;
    let (mut parsed, mut bytes, mut notes) = (Vec::new(), 0, Vec::new());
    for (name, text) in files {
        bytes += text.len();
        if bytes > BYTES_LIMIT {
            return expected(name, texts::at_most_mb_in_all(BYTES_LIMIT >> 20));
        }
        if text.chars().all(|c| c.is_whitespace() || "[]\u{feff}".contains(c)) {
            notes.push(texts::empty_file(name));
        } else {
            let file = File::new(name, text, reading).map_err(in_file(name))?;
            notes.extend(file.note.iter().map(|note| format!("{name}: {note}")));
            parsed.push(file);
        }
    }
    let format = parsed.first().map_or(Format::JsonLines, |file| file.format);
    let mut seen = if parsed.iter().any(File::has_events) {
        of_events(&parsed, &mapping)?
    } else {
        guesses::with_both_times(&mapping, |builder| of_operations(builder, &parsed, &mapping))?
    };
    seen.observations.notes.append(&mut notes);
    seen.caveats.extend(parsed.iter().filter_map(|file| file.note.clone()));
    super::complete(&mut seen, format, reading.initial);
    Ok((format, seen))
}

fn of_operations(
    mut builder: Builder,
    files: &[File<'_>],
    mapping: &Mapping<'_>,
) -> Result<Recording, FileProblem> {
    // A reader's file and a writer's have different fields, so one mapping can only fit them together.
    let mut fields = Fields::default();
    for file in files.iter().filter(|file| file.has_own_fields) {
        fields.survey(&file.text).map_err(in_file(file.name))?;
    }
    let (mut intervals, mut notes) = (Vec::new(), Vec::new());
    let (mut first, mut owners, mut shared) = (None, BTreeMap::new(), None);
    let (mut with_keys, mut without_keys) = (None, None);
    for (number, file) in files.iter().enumerate() {
        let before = builder.observations.operations.len();
        let (mut timing, has_keys) = add(&mut builder, file, &mut fields, mapping)?;
        notes.extend(builder.observations.notes.drain(..).map(|note| format!("{}: {note}", file.name)));
        let added = &builder.observations.operations[before..];
        if added.is_empty() {
            notes.push(texts::empty_file(file.name));
            continue;
        }
        let (other, scale) = *first.get_or_insert((file.name, timing.scale));
        if scale != timing.scale {
            return expected(file.name, texts::same_times(scale.words(), other, timing.scale.words()));
        }
        if has_keys {
            with_keys = Some(file.name);
        } else {
            without_keys = Some(file.name);
        }
        for operation in added {
            let owner = *owners.entry(operation.session).or_insert(number);
            if owner != number && shared.is_none() {
                let client = builder.observations.session_name(operation.session);
                shared = Some(texts::shared_client(client, files[owner].name, file.name));
            }
        }
        intervals.append(&mut timing.intervals);
    }
    builder.observations.notes.extend(notes.into_iter().chain(shared));
    match (with_keys, without_keys) {
        (Some(other), Some(name)) => return expected(name, texts::key_as_in(other)),
        (None, Some(_)) => builder.observations.notes.push(texts::ONE_KEY_IN_ALL_FILES.to_owned()),
        _ => {}
    }
    let has_table = files.iter().any(|file| file.format == Format::Table);
    if has_table {
        absent::resolve(&mut builder.observations, absent::is_spelling);
    }
    let mut seen =
        builder.finish_with(&Timing { scale: first.map_or(Scale::Untimed, |(_, scale)| scale), intervals });
    if has_table && !seen.observations.texts.is_empty() {
        seen.observations.notes.push(texts::QUOTED_NUMBERS.to_owned());
    }
    Ok(seen)
}

/// Also returns whether the file names its keys.
fn add(
    builder: &mut Builder,
    file: &File<'_>,
    fields: &mut Fields,
    mapping: &Mapping<'_>,
) -> Result<(Timing, bool), FileProblem> {
    let (text, locate) = (&*file.text, in_file(file.name));
    let untimed = Timing { scale: Scale::Untimed, intervals: Vec::new() };
    file.name.clone_into(&mut builder.file);
    let mut has_keys = true;
    let timing = match file.format {
        Format::Textbook => textbook::add(builder, text).map(|()| untimed),
        Format::Table => {
            let Some(columns) = table::columns(text, mapping).map_err(&locate)? else {
                return Ok((untimed, false));
            };
            let has_unused = columns.unused().next().is_some();
            has_keys = columns.has_key();
            table::add(builder, text, file.complete(columns, has_unused)?)
        }
        _ if file.has_own_fields => {
            let columns = fields.columns(mapping).map_err(&locate)?;
            let has_unused = fields.ignored(&columns).next().is_some();
            has_keys = columns.has_key();
            objects::add(builder, text, fields, &file.complete(columns, has_unused)?)
        }
        _ => jsonl::add(builder, text),
    };
    Ok((timing.map_err(locate)?, has_keys))
}

fn of_events(files: &[File<'_>], mapping: &Mapping<'_>) -> Result<Recording, FileProblem> {
    // The lines are numbered through all files, so that a problem can be traced to its file.
    let (mut all, mut starts, mut lines) = (Vec::new(), Vec::new(), 0);
    let mut own = jepsen::OwnFields::new(mapping);
    for file in files {
        own.begin_file();
        let events = match file.format {
            Format::JepsenEdn | Format::PorcupineKv => edn::events(&file.text, &mut own),
            Format::JepsenJson => json::events(&file.text, &mut own),
            Format::PorcupineEtcd => return expected(file.name, texts::EVENTS_WITH_TIMES),
            _ => return expected(file.name, texts::EVENTS_IN_EVERY_FILE),
        };
        events.and_then(|events| jepsen::append(&mut all, events, lines)).map_err(in_file(file.name))?;
        starts.push(lines);
        lines += file.text.lines().count();
    }
    jepsen::history_by_time(all, jepsen::ONLY_KEY).map(|history| own.finish(history)).map_err(|problem| {
        let file = starts.iter().rposition(|&start| start < problem.line).unwrap_or_default();
        in_file(files[file].name)(Problem { line: problem.line - starts[file], ..problem })
    })
}
