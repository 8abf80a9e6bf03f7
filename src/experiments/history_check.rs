//! Checks a history from a user's file and prepares it for drawing. It also exports a run in the formats of
//! other tools.

use netsplit_checkers::formats::{self, ErrorMeaning, Format, Reading, TimeUnit};
use netsplit_checkers::history::observation::{
    Call, Observation, Observations, Outcome, Session as SessionId,
};
use netsplit_checkers::linearizability;
use netsplit_checkers::recording::Recording;
use netsplit_checkers::{Bounds, Verdict, VerdictKind, find, recording};
use netsplit_scenario::Session;
use netsplit_sim::ids::Value;
use serde::{Deserialize, Serialize};

use crate::texts;

/// The maximum number of operations in one picture. All operations are checked.
pub const DRAWN: usize = 120;
/// How many operations from the start are kept for drawing, so that a user who picks one key still has some to see.
const FIRST_KEPT: u32 = 2_000;

/// The result of one checker, as plain data that a worker can send.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckerResult {
    pub name: String,
    pub title: String,
    pub kind: VerdictKind,
    pub sentence: String,
    pub operations: Vec<u32>,
    /// The time at which the violation became certain, if the history has timestamps.
    pub at_ns: Option<u64>,
}

impl CheckerResult {
    pub fn of(name: &str, verdict: &Verdict) -> Self {
        let witness = match verdict {
            Verdict::Broken(witness) => Some(witness),
            Verdict::Holds | Verdict::Unknown(_) => None,
        };
        Self {
            name: name.to_owned(),
            title: find(name).map_or(name, |checker| checker.title).to_owned(),
            kind: verdict.kind(),
            sentence: verdict.sentence().to_owned(),
            operations: witness
                .map_or_else(Vec::new, |witness| witness.operations.iter().map(|op| op.0).collect()),
            at_ns: witness.and_then(|witness| witness.at).map(|at| at.0),
        }
    }

    /// The numbers of the witness's operations, in order. If they don't all fit in a picture, the last ones show the violation.
    pub fn witness(&self) -> Vec<u32> {
        let mut all = self.operations.clone();
        all.sort_unstable();
        all.dedup();
        all.split_off(all.len().saturating_sub(DRAWN))
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CheckedHistory {
    pub name: String,
    pub format: String,
    pub operations: u32,
    pub keys: u32,
    pub sessions: Vec<String>,
    /// The first operations, and each witness with its neighbours, in the order of their calls.
    pub drawn: Vec<DrawnOperation>,
    /// Whether calls and returns have timestamps in nanoseconds. Otherwise they only have sequence numbers.
    pub clock: bool,
    /// Whether only the order within each session is known.
    pub untimed: bool,
    pub verdicts: Vec<CheckerResult>,
    /// Warnings about the file. Each is one sentence without a full stop.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DrawnOperation {
    /// Its position in the history.
    pub number: u32,
    pub session: u32,
    pub key: String,
    /// The call and its result, such as `read x: 3`.
    pub text: String,
    /// A compact label: `x = 3` for a write, or `x: 3` for a read.
    pub short: String,
    /// The time from the call to the return, in the history's own unit.
    pub interval: String,
    pub is_read: bool,
    pub known: bool,
    pub call: u64,
    /// The event of the return, if it returned.
    pub end: Option<u64>,
    /// The time of the call in nanoseconds, or zero if the history has no timestamps.
    pub call_ns: u64,
    /// The time of the return in nanoseconds, or zero if the history has no timestamps.
    pub end_ns: u64,
    /// Its linearization point, given as the event after which it took effect. It is set only if the history
    /// is linearizable.
    pub point: Option<u64>,
}

/// A table whose columns can't all be recognised by their names, so the user has to identify them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmbiguousTable {
    pub name: String,
    pub text: String,
    pub offered: Vec<String>,
    /// The required and optional fields of an operation, each with the column that holds it.
    pub sought: Vec<ColumnChoice>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColumnChoice {
    pub name: String,
    pub words: String,
    /// Whether the field is required.
    pub is_needed: bool,
    /// The column's index in the header, if it is known.
    pub place: Option<usize>,
    /// Whether a column was selected when the user was first asked.
    pub was_recognised: bool,
}

impl AmbiguousTable {
    /// Returns `None` if the text isn't a table, or if its columns are already known.
    pub fn of(name: &str, text: &str, columns: &str) -> Option<Self> {
        let found = formats::columns(text, columns).filter(|columns| columns.missing().is_some())?;
        Some(Self::of_columns(name, text, found))
    }

    fn of_columns(name: &str, text: &str, found: formats::Columns) -> Self {
        let sought = found.sought().map(|formats::Sought { name, words, is_needed, place }| ColumnChoice {
            name: name.to_owned(),
            words: found
                .candidates(name)
                .map_or_else(|| words.to_owned(), |all| texts::one_of_fields(words, all)),
            is_needed,
            place,
            was_recognised: place.is_some(),
        });
        let sought = sought.collect();
        Self { name: name.to_owned(), text: text.to_owned(), offered: found.offered, sought }
    }

    /// The chosen columns in the syntax that [`open`] expects, or `None` while a required column is missing.
    pub fn chosen(&self) -> Option<String> {
        self.mapping(|_| None)
    }

    /// Like [`Self::chosen`], but with names where possible, because other files of the same history may have
    /// their columns in another order.
    pub fn chosen_by_name(&self) -> Option<String> {
        let is_usable = |name: &&String| {
            let same = self.offered.iter().filter(|other| other.to_lowercase() == name.to_lowercase());
            same.count() == 1 && !name.contains(',') && name.trim() == *name
        };
        self.mapping(|place| self.offered.get(place).filter(is_usable).cloned())
    }

    fn mapping(&self, name: impl Fn(usize) -> Option<String>) -> Option<String> {
        let has = |name| self.sought.iter().any(|sought| sought.name == name && sought.place.is_some());
        // A table needs two of these, or none.
        const TIMES: [&str; 3] = ["start", "end", "duration"];
        let times = TIMES.into_iter().filter(|name| has(*name)).count();
        let is_missing = |sought: &ColumnChoice| {
            sought.is_needed
                && sought.place.is_none()
                && !(times > 1 && TIMES.contains(&sought.name.as_str()))
        };
        if times == 1 || self.sought.iter().any(is_missing) {
            return None;
        }
        let told = |sought: &ColumnChoice| match sought.place {
            Some(place) if let Some(name) = name(place) => format!("{}={name}", sought.name),
            Some(place) => format!("{}=#{}", sought.name, place + 1),
            None => format!("{}=none", sought.name),
        };
        // Leaving a list as it was doesn't say that there is no such column, so the other columns are still tried.
        let is_open = |sought: &ColumnChoice| {
            matches!(&*sought.name, "key" | "result") && sought.place.is_none() && !sought.was_recognised
        };
        Some(self.sought.iter().filter(|sought| !is_open(sought)).map(told).collect::<Vec<_>>().join(","))
    }
}

/// Why [`open`] couldn't check a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unopened {
    pub problem: String,
    /// Set if the user can solve the problem by choosing columns. Its `text` is empty.
    pub table: Option<Box<AmbiguousTable>>,
}

/// How to read and check a history. Each field is the text of the flag of `netsplit check` that has its name,
/// or empty for the default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    pub initial: String,
    pub columns: String,
    pub outcomes: String,
    pub no_value: String,
    pub errors: String,
    pub time_unit: String,
    pub budget: String,
}

impl Options {
    /// Applies the options that say how to read what a file leaves open.
    fn settle(&self, history: &mut Recording) -> Result<(), String> {
        if !self.no_value.is_empty() {
            history.set_no_value(&self.no_value);
        }
        match self.errors.as_str() {
            "" => {}
            "unknown" => history.set_errors(ErrorMeaning::Unknown),
            "failed" => history.set_errors(ErrorMeaning::Failed),
            other => return Err(texts::bad_errors(other)),
        }
        if !self.time_unit.is_empty() {
            let unit =
                TimeUnit::find(&self.time_unit).ok_or_else(|| texts::bad_time_unit(&self.time_unit))?;
            history.set_time_unit(unit);
        }
        Ok(())
    }

    fn steps(&self) -> Result<Option<u64>, String> {
        let text = Some(self.budget.trim()).filter(|text| !text.is_empty());
        text.map(|text| text.parse().map_err(|_| texts::bad_budget(text))).transpose()
    }
}

/// Parses one history from any number of files, each given by its name and its text, and checks it against every
/// consistency model.
pub fn open(files: &[(String, String)], options: &Options) -> Result<CheckedHistory, Unopened> {
    let refused = |problem| Unopened { problem, table: None };
    let budget = options.steps().map_err(refused)?;
    let reading = Reading {
        initial: &options.initial,
        columns: &options.columns,
        outcomes: &options.outcomes,
        format: None,
    };
    let (format, mut seen) = formats::open_all(files, reading).map_err(|error| Unopened {
        problem: error.to_string(),
        table: error.columns.map(|found| Box::new(AmbiguousTable::of_columns(&error.file, "", *found))),
    })?;
    options.settle(&mut seen).map_err(refused)?;
    Ok(check(&name_of(files), format, &seen, budget))
}

/// The name of a history that consists of these files.
pub fn name_of(files: &[(String, String)]) -> String {
    match files {
        [(first, _), others @ ..] if others.len() > 2 => texts::and_more_files(first, others.len()),
        _ => files.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>().join(", "),
    }
}

fn check(name: &str, format: Format, history: &Recording, budget: Option<u64>) -> CheckedHistory {
    let seen = &history.observations;
    let judged = history.explain_all(Bounds::default(), budget.unwrap_or_else(|| recording::budget(seen)));
    let judged = judged.into_iter().map(|(checker, verdict, sentence)| CheckerResult {
        sentence,
        ..CheckerResult::of(checker.name, &verdict)
    });
    opened(name, format.title(), seen, judged.collect())
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportedFile {
    pub name: String,
    pub text: String,
    /// One sentence that says what had to be left out of the file. It is empty if the file is complete.
    pub left_out: String,
}

/// The name of the format that exports a run as a log for ShiViz.
pub const SHIVIZ: &str = "shiviz";

/// The name of the format that exports the whole run: see [`crate::run_file`].
pub const RUN: &str = "run";

/// The name and title of each export format, except for [`RUN`].
pub fn export_formats() -> Vec<(&'static str, &'static str)> {
    let histories = Format::WRITTEN.iter().map(|format| (format.name(), format.title()));
    histories.chain([(SHIVIZ, texts::SHIVIZ)]).collect()
}

/// Enables thinning, so that a long run can be exported, unless the format is ShiViz, which needs every
/// message.
pub fn session_for(form: &str, session: Session) -> Session {
    if form == SHIVIZ { session } else { session.with_thinning() }
}

pub fn write(session: &mut Session, form: &str) -> Result<ExportedFile, String> {
    if form == RUN {
        let text = crate::run_file::write(session);
        return Ok(ExportedFile { name: "netsplit-run.json".to_owned(), text, left_out: String::new() });
    }
    if form == SHIVIZ {
        let text = netsplit_scenario::export::shiviz::log(session);
        let end = netsplit_scenario::describe::units::playhead(session.now());
        let left_out = if session.is_full() { texts::log_ends(end) } else { String::new() };
        return Ok(ExportedFile { name: "netsplit-shiviz.log".to_owned(), text, left_out });
    }
    let format = Format::find(form).ok_or_else(|| texts::no_such_form(form))?;
    let seen = Observations::from_history(session.cluster().history());
    let fitted = formats::fit(format, &seen, None);
    let text = formats::write(format, &fitted.observations).map_err(|unsayable| unsayable.to_string())?;
    let name = format!("netsplit-history.{}", format.extension());
    Ok(ExportedFile { name, text, left_out: fitted.notes.join(" ") })
}

fn opened(name: &str, format: &str, seen: &Observations, verdicts: Vec<CheckerResult>) -> CheckedHistory {
    // The points come from the times alone, so they can exist although a client's own order rules them out.
    let is_linearizable = verdicts
        .iter()
        .any(|one| one.name == linearizability::CHECKER.name && one.kind == VerdictKind::Holds);
    let points = is_linearizable.then(|| linearizability::points(seen, recording::budget(seen))).flatten();
    let count = seen.operations.len() as u32;
    let mut numbers: Vec<u32> = (0..count.min(FIRST_KEPT)).collect();
    for witness in verdicts.iter().map(CheckerResult::witness).filter(|witness| !witness.is_empty()) {
        let reach = (DRAWN / witness.len()) as u32;
        numbers.extend(witness.iter().flat_map(|one| one.saturating_sub(reach)..count.min(one + reach + 1)));
    }
    numbers.sort_unstable();
    numbers.dedup();
    let mut drawn: Vec<_> =
        numbers.iter().map(|&number| draw(seen, &seen.operations[number as usize])).collect();
    for point in points.unwrap_or_default() {
        if let Ok(place) = numbers.binary_search(&point.operation.0) {
            drawn[place].point = Some(point.event);
        }
    }
    let mut keys: Vec<_> = seen.operations.iter().map(|operation| operation.key).collect();
    keys.sort_unstable();
    keys.dedup();
    CheckedHistory {
        name: name.to_owned(),
        format: format.to_owned(),
        operations: seen.operations.len() as u32,
        keys: keys.len() as u32,
        sessions: session_names(seen),
        drawn,
        clock: seen.clock,
        untimed: seen.untimed,
        verdicts,
        notes: seen.notes.clone(),
    }
}

/// Returns the names of a short history's sessions, and its operations prepared for drawing.
pub fn drawn(seen: &Observations) -> (Vec<String>, Vec<DrawnOperation>) {
    (session_names(seen), seen.operations.iter().map(|operation| draw(seen, operation)).collect())
}

fn session_names(seen: &Observations) -> Vec<String> {
    let sessions =
        seen.operations.iter().map(|operation| operation.session).max().map_or(0, |last| last.0 + 1);
    (0..sessions).map(|session| seen.session_name(SessionId(session)).into_owned()).collect()
}

fn short(seen: &Observations, operation: &Observation) -> String {
    let key = seen.key_name(operation.key);
    let value =
        |value: Option<Value>| value.map_or_else(|| "–".to_owned(), |value| seen.shown(value).into_owned());
    match (operation.call, operation.outcome) {
        (Call::Read, Outcome::Read(found)) => format!("{key}: {}", value(found)),
        (Call::Read, _) => format!("{key}: ?"),
        (Call::Write(to), _) => format!("{key} = {}", value(to)),
        (Call::Cas { from, to }, _) => format!("{key}: {}→{}", value(from), value(to)),
        (Call::Append(text), _) => format!("{key} + {}", value(text)),
        (Call::Add(amount), _) => format!("{key} + {amount}"),
        (Call::Insert(element), _) => format!("{key} ∪ {}", value(Some(element))),
        (Call::Remove(element), _) => format!("{key} ∖ {}", value(Some(element))),
    }
}

fn draw(seen: &Observations, operation: &Observation) -> DrawnOperation {
    let key = seen.key_name(operation.key).into_owned();
    let value = |value: Option<Value>| {
        value.map_or_else(|| texts::NOTHING.to_owned(), |value| seen.shown(value).into_owned())
    };
    let asked = match operation.call {
        Call::Read if operation.is_final => texts::final_read(&key),
        Call::Read => texts::read(&key),
        call if seen.is_delete(call) => texts::delete(&key),
        Call::Write(to) => texts::write(&key, value(to)),
        Call::Cas { from, to } => texts::cas(&key, value(from), value(to)),
        Call::Append(text) => texts::append(&key, value(text)),
        Call::Add(amount) => texts::add(&key, amount),
        Call::Insert(element) => texts::insert(&key, value(Some(element))),
        Call::Remove(element) => texts::remove(&key, value(Some(element))),
    };
    let text = match operation.outcome {
        Outcome::Pending => texts::no_response(asked),
        Outcome::Read(found) => texts::found(asked, value(found)),
        Outcome::Values(id) => {
            let values: Vec<_> = seen.values_of(id).iter().map(|one| seen.shown(*one)).collect();
            texts::found_set(asked, values.join(", "))
        }
        Outcome::Done => asked,
        Outcome::NotSwapped => texts::cas_failed(asked),
        Outcome::Refused => texts::refused(asked),
        Outcome::Unknown => texts::unknown(asked),
    };
    DrawnOperation {
        number: operation.id.0,
        interval: netsplit_checkers::interval_text(seen, operation),
        session: operation.session.0,
        key,
        short: short(seen, operation),
        text,
        is_read: operation.call == Call::Read,
        known: !matches!(operation.outcome, Outcome::Unknown | Outcome::Pending),
        call: operation.invoked,
        end: operation.returned,
        call_ns: operation.invoked_at.0,
        end_ns: operation.returned_at.0,
        point: None,
    }
}
