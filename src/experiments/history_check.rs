//! A history from somebody's file, judged and made ready to draw.

use netsplit_checkers::formats::{self, Format, Reading};
use netsplit_checkers::history::observation::{
    Call, Observation, Observations, Outcome, Session as SessionId,
};
use netsplit_checkers::linearizability;
use netsplit_checkers::{Input, Verdict, VerdictKind, find, recording};
use netsplit_scenario::Session;
use netsplit_sim::ids::Value;
use serde::{Deserialize, Serialize};

use crate::texts;

/// The most operations that are drawn; all are judged.
pub const DRAWN: usize = 2_000;

/// The result of one checker, as plain data that a worker can send.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Judgement {
    pub name: String,
    pub title: String,
    pub kind: VerdictKind,
    pub sentence: String,
    pub operations: Vec<u32>,
    /// When it became certain, where there is a clock.
    pub at_ns: Option<u64>,
}

impl Judgement {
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
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Opened {
    pub name: String,
    pub format: String,
    pub operations: u32,
    pub keys: u32,
    pub sessions: Vec<String>,
    /// The first operations, in the order of their calls.
    pub drawn: Vec<Drawn>,
    /// Whether calls and returns have times, in nanoseconds; if not, they are numbered.
    pub clock: bool,
    /// Whether only the order within each session is known.
    pub untimed: bool,
    pub verdicts: Vec<Judgement>,
    /// What is odd in the file, one sentence each, without full stops.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Drawn {
    pub session: u32,
    pub key: String,
    /// What was asked and answered, such as `read x: 3`.
    pub text: String,
    /// As short as can be: `x = 3` for a write, `x: 3` for a read.
    pub short: String,
    pub is_read: bool,
    pub known: bool,
    pub call: u64,
    /// The event of the return, if it returned.
    pub end: Option<u64>,
    /// When it was called, in nanoseconds; zero without a clock.
    pub call_ns: u64,
    /// When it returned, in nanoseconds; zero without a clock.
    pub end_ns: u64,
    /// Its place in one legal order of its key, as the event after which it took effect; only if the history is linearizable.
    pub point: Option<u64>,
}

/// A table of which some columns can't be told by their names: somebody has to say which they are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unclear {
    pub name: String,
    pub text: String,
    pub offered: Vec<String>,
    /// What has to be known of each operation, or may be.
    pub sought: Vec<Sought>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sought {
    pub name: String,
    pub words: String,
    /// Whether there is no history without it.
    pub is_needed: bool,
    /// The column's place in the header, if that is known.
    pub place: Option<usize>,
}

impl Unclear {
    /// Nothing, if the text is no table or its columns are known.
    pub fn of(name: &str, text: &str, columns: &str) -> Option<Self> {
        let found = formats::columns(text, columns).filter(|columns| columns.missing().is_some())?;
        let sought = found.sought().map(|formats::Sought { name, words, is_needed, place }| Sought {
            name: name.to_owned(),
            words: words.to_owned(),
            is_needed,
            place,
        });
        let sought = sought.collect();
        Some(Self { name: name.to_owned(), text: text.to_owned(), offered: found.offered, sought })
    }

    /// What was chosen, as [`open`] wants it; nothing as long as something is missing.
    pub fn chosen(&self) -> Option<String> {
        let has = |name| self.sought.iter().any(|sought| sought.name == name && sought.place.is_some());
        // A table has both times or neither.
        if self.sought.iter().any(|sought| sought.is_needed && sought.place.is_none())
            || has("start") != has("end")
        {
            return None;
        }
        let told = |sought: &Sought| match sought.place {
            Some(place) => format!("{}=#{}", sought.name, place + 1),
            None => format!("{}=none", sought.name),
        };
        Some(self.sought.iter().map(told).collect::<Vec<_>>().join(","))
    }
}

/// Reads a history in any form that is known, and judges it by every model. Its registers begin with `initial`, or with
/// nothing if that is empty. `columns` says which columns of a table are which, where their names don't.
pub fn open(name: &str, text: &str, initial: &str, columns: &str) -> Result<Opened, String> {
    let reading = Reading { initial, columns, ..Reading::default() };
    let (format, seen) = formats::open(text, reading).map_err(|problem| format!("{name}: {problem}"))?;
    let judged = recording::explain_all(&Input::of(&seen), recording::budget(&seen));
    let judged = judged
        .into_iter()
        .map(|(checker, verdict, sentence)| Judgement { sentence, ..Judgement::of(checker.name, &verdict) });
    Ok(opened(name, format.title(), &seen, judged.collect()))
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Written {
    pub name: String,
    pub text: String,
    /// What the form has no words for and is not in it, in one sentence; empty if that is nothing.
    pub left_out: String,
}

/// The name of the form that draws a run as a log for ShiViz.
pub const SHIVIZ: &str = "shiviz";

/// The name of the form that holds the whole run: see [`crate::run_file`].
pub const RUN: &str = "run";

/// Every form in which a run can be written: name and title.
pub fn forms() -> Vec<(&'static str, &'static str)> {
    let histories = Format::WRITTEN.iter().map(|format| (format.name(), format.title()));
    histories.chain([(SHIVIZ, texts::SHIVIZ)]).collect()
}

/// A session that gets as far as this form allows: a log for ShiViz needs every message.
pub fn session_for(form: &str, session: Session) -> Session {
    if form == SHIVIZ { session } else { session.with_thinning() }
}

pub fn write(session: &mut Session, form: &str) -> Result<Written, String> {
    if form == RUN {
        let text = crate::run_file::write(session);
        return Ok(Written { name: "netsplit-run.json".to_owned(), text, left_out: String::new() });
    }
    if form == SHIVIZ {
        let text = netsplit_scenario::export::shiviz::log(session);
        let end = netsplit_scenario::describe::units::playhead(session.now());
        let left_out = if session.is_full() { texts::log_ends(end) } else { String::new() };
        return Ok(Written { name: "netsplit-shiviz.log".to_owned(), text, left_out });
    }
    let format = Format::find(form).ok_or_else(|| texts::no_such_form(form))?;
    let seen = Observations::from_history(session.cluster().history());
    let fitted = formats::fit(format, &seen, None);
    let text = formats::write(format, &fitted.observations).map_err(|unsayable| unsayable.to_string())?;
    let name = format!("netsplit-history.{}", format.extension());
    Ok(Written { name, text, left_out: fitted.notes.join(" ") })
}

fn opened(name: &str, format: &str, seen: &Observations, verdicts: Vec<Judgement>) -> Opened {
    // Without times there are no instants at which operations could take effect.
    let points = if seen.untimed { None } else { linearizability::points(seen, recording::budget(seen)) };
    let (sessions, mut drawn) = drawn(seen);
    for point in points.unwrap_or_default() {
        if let Some(drawn) = drawn.get_mut(point.operation.index()) {
            drawn.point = Some(point.event);
        }
    }
    let mut keys: Vec<_> = seen.operations.iter().map(|operation| operation.key).collect();
    keys.sort_unstable();
    keys.dedup();
    Opened {
        name: name.to_owned(),
        format: format.to_owned(),
        operations: seen.operations.len() as u32,
        keys: keys.len() as u32,
        sessions,
        drawn,
        clock: seen.clock,
        untimed: seen.untimed,
        verdicts,
        notes: seen.notes.clone(),
    }
}

/// The operations of a history ready to draw, and the names of its sessions.
pub fn drawn(seen: &Observations) -> (Vec<String>, Vec<Drawn>) {
    let sessions =
        seen.operations.iter().map(|operation| operation.session).max().map_or(0, |last| last.0 + 1);
    let names = (0..sessions).map(|session| seen.session_name(SessionId(session)).into_owned());
    (names.collect(), seen.operations.iter().take(DRAWN).map(|operation| draw(seen, operation)).collect())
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

fn draw(seen: &Observations, operation: &Observation) -> Drawn {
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
    Drawn {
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
