//! Formats values, operations and times for the sentences of witnesses. Most methods are documented by an
//! example of their output.

use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::time::Time;

use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::texts;

#[derive(Clone, Copy, Debug)]
pub(crate) struct WitnessText<'a> {
    pub(crate) observations: &'a Observations,
    /// Operations called after this event are ignored, so that a sentence doesn't change as the history
    /// grows.
    until: u64,
}

/// How much of a long text is shown, in characters.
const TEXT_SHOWN: usize = 24;
/// A longer list is cut to a quarter of this.
const VALUES_SHOWN: usize = 40;

impl<'a> WitnessText<'a> {
    pub(crate) fn of(observations: &'a Observations) -> Self {
        Self::until(observations, u64::MAX)
    }

    pub(crate) fn until(observations: &'a Observations, until: u64) -> Self {
        Self { observations, until }
    }

    /// `c1`
    pub(crate) fn session(self, operation: &Observation) -> String {
        self.observations.session_name(operation.session).into_owned()
    }

    /// `k1`
    pub(crate) fn key(self, key: Key) -> String {
        let name = self.observations.key_name(key);
        // A bare number or an empty name would read like something else.
        let bare = name.chars().next().is_none_or(|first| first.is_ascii_digit());
        if bare { texts::key_called(name) } else { name.into_owned() }
    }

    /// `v7`, or `nothing`; `7` for a key that is added to
    pub(crate) fn value(self, key: Key, value: Option<Value>) -> String {
        let Some(value) = value else { return self.initial_value(key) };
        if self.is_forged(value) {
            return forged_name(value);
        }
        if self.is_added_to(key)
            && let Some(number) = self.observations.number(value)
        {
            return number.to_string();
        }
        let name = self.observations.value_name(value);
        if self.observations.texts.contains(&value) {
            return texts::text_value(name);
        }
        let is_alike = |text: &Value| *text != value && self.observations.value_name(*text) == name;
        if self.observations.texts.iter().any(is_alike) {
            let is_number = name.parse::<i64>().is_ok();
            return if is_number { texts::number_value(name) } else { texts::word_value(name) };
        }
        if self.observations.values.is_empty() || name.parse::<i64>().is_ok() {
            return name.into_owned();
        }
        let length = name.chars().count();
        if length <= TEXT_SHOWN {
            return texts::quoted(name);
        }
        // The end of a text with appends is more informative than its beginning.
        texts::quoted_end(name.chars().skip(length - TEXT_SHOWN).collect::<String>())
    }

    /// Describes a write of a different value that looks like this one, such as the number 0 for the text
    /// “0”. Only writes called by `until` count.
    pub(crate) fn write_of_lookalike(self, reader: &Observation, value: Value) -> Option<String> {
        let name = self.observations.value_name(value);
        let writes = self.observations.operations.iter();
        let writes = writes.filter(|one| one.key == reader.key && one.invoked <= self.until);
        let mut written = writes.filter_map(|one| Some((one, one.call.writes()??)));
        let (write, _) = written.find(|(_, other)| {
            *other != value
                && self.observations.value_name(*other) == name
                && (self.observations.texts.contains(&value) || self.observations.texts.contains(other))
        })?;
        Some(self.operation(write))
    }

    fn initial_value(self, key: Key) -> String {
        let is_built = || self.observations.operations.iter().any(|one| one.key == key && one.call.builds());
        match &self.observations.first {
            Some(first) if !is_built() => first.clone(),
            _ => texts::NOTHING.into(),
        }
    }

    /// If an operation in a recorded history observed a value that no earlier operation can have written,
    /// returns that value and the key's updates up to then.
    fn unwritten(self, reader: &Observation) -> Option<(Value, Vec<&'a Observation>)> {
        let value = reader.found().flatten()?;
        // A simulated run is always recorded correctly, and its keys have no initial value.
        if self.observations.values.is_empty() {
            return None;
        }
        let returned = reader.returned.filter(|_| !self.observations.untimed);
        let until = self.until.min(returned.unwrap_or(u64::MAX));
        let operations = self.observations.operations.iter();
        let updates = operations.filter(|one| one.key == reader.key && one.call.is_update());
        let updates: Vec<&Observation> = updates.filter(|one| one.invoked <= until).collect();
        let writes = |one: &&Observation| one.may_update() && one.call.writes() == Some(Some(value));
        let is_written = updates.iter().any(|one| one.call.builds() || writes(one));
        (!is_written).then_some((value, updates))
    }

    /// Says that a write was recorded as failed, if `reader` saw its value anyway.
    pub(crate) fn recorded_as_failed(self, reader: &Observation) -> Option<String> {
        let (value, updates) = self.unwritten(reader)?;
        let failed = updates.into_iter().find(|one| one.call.writes() == Some(Some(value)))?;
        Some(texts::files::recorded_as_failed(self.operation(failed)))
    }

    /// Suggests why a recording contains a value that no operation wrote: its write was recorded as failed,
    /// it was written to a key with a similar name, or it was the initial value. The hint is empty if none of
    /// these is possible.
    pub(crate) fn recording_hint(self, reader: &Observation) -> String {
        if let Some(failed) = self.recorded_as_failed(reader) {
            return texts::files::also(failed);
        }
        let Some((value, updates)) = self.unwritten(reader) else { return String::new() };
        let name = |key: Key| self.observations.keys.get(key.0 as usize).map_or("", String::as_str);
        let is_misspelt = |one: &&Observation| {
            one.call.writes() == Some(Some(value)) && look_alike(name(one.key), name(reader.key))
        };
        if let Some(write) = self.observations.operations.iter().find(is_misspelt) {
            return texts::files::similar_key(name(write.key), name(reader.key));
        }
        let is_replaced =
            updates.iter().any(|one| one.outcome == Outcome::Done && one.returned < Some(reader.invoked));
        if is_replaced || self.observations.first.is_some() {
            return String::new();
        }
        let (key, shown) = (self.key(reader.key), self.value(reader.key, Some(value)));
        texts::files::perhaps_first(shown, key, self.observations.value_name(value))
    }

    /// `v3 and v7`, `an empty set` if there are none
    pub(crate) fn values(self, key: Key, values: &[Value]) -> String {
        let names = |values: &[Value]| {
            values.iter().map(|&value| self.value(key, Some(value))).collect::<Vec<_>>().join(", ")
        };
        match values {
            [] => texts::EMPTY_SET.into(),
            [_] => names(values),
            many if many.len() > VALUES_SHOWN => {
                let (shown, more) = many.split_at(VALUES_SHOWN / 4);
                texts::and_more(names(shown), more.len())
            }
            [rest @ .., last] => texts::and(names(rest), self.value(key, Some(*last))),
        }
    }

    /// A replica's contents: `v3`, `v3 and v7`, or `nothing`
    pub(crate) fn held(self, key: Key, values: &[Value]) -> String {
        if values.is_empty() { texts::NOTHING.into() } else { self.values(key, values) }
    }

    /// Whether a Byzantine node made this value up.
    pub(crate) fn is_forged(self, value: Value) -> bool {
        self.observations.values.is_empty() && value.is_forged()
    }

    fn is_added_to(self, key: Key) -> bool {
        let mut operations = self.observations.operations.iter();
        operations.any(|operation| {
            operation.key == key && operation.invoked <= self.until && matches!(operation.call, Call::Add(_))
        })
    }

    /// `write`
    fn kind(operation: &Observation) -> &'static str {
        match operation.call {
            Call::Read => texts::READ,
            Call::Write(_) => texts::WRITE,
            Call::Cas { .. } => texts::CAS,
            Call::Append(_) => texts::APPEND,
            Call::Add(_) => texts::ADDITION,
            Call::Insert(_) => texts::INSERTION,
            Call::Remove(_) => texts::REMOVAL,
        }
    }

    /// `write of v7`
    pub(crate) fn call(self, operation: &Observation) -> String {
        let value = |value| self.value(operation.key, value);
        let of = |what: String| texts::of(Self::kind(operation), what);
        match operation.call {
            Call::Read => texts::READ.into(),
            call if self.observations.is_delete(call) => texts::files::DELETE.into(),
            Call::Cas { from, to } => texts::cas_of(value(from), value(to)),
            Call::Write(to) | Call::Append(to) => of(value(to)),
            Call::Add(amount) => of(amount.to_string()),
            Call::Insert(element) | Call::Remove(element) => of(value(Some(element))),
        }
    }

    /// `write of v7 to k1`
    pub(crate) fn call_on_key(self, operation: &Observation) -> String {
        let (call, key) = (self.call(operation), self.key(operation.key));
        match operation.call {
            Call::Read => texts::of(call, key),
            delete if self.observations.is_delete(delete) => texts::of(call, key),
            Call::Cas { .. } => texts::on(call, key),
            Call::Write(_) | Call::Append(_) | Call::Add(_) => texts::to(call, key),
            Call::Insert(_) => texts::into(call, key),
            Call::Remove(_) => texts::from(call, key),
        }
    }

    /// `c1's write of v7`
    pub(crate) fn operation(self, operation: &Observation) -> String {
        texts::by(self.session(operation), self.call(operation))
    }

    /// `c1's write of v7 to k1`
    pub(crate) fn operation_on_key(self, operation: &Observation) -> String {
        texts::by(self.session(operation), self.call_on_key(operation))
    }

    /// `c1's write of v7 was acknowledged (10.0 to 12.0 ms)`
    pub(crate) fn with_outcome(self, operation: &Observation) -> String {
        let answered = format!("{} {}", self.operation(operation), self.answer(operation));
        texts::in_brackets(answered, self.interval(operation))
    }

    /// `c1's write`
    pub(crate) fn short(self, operation: &Observation) -> String {
        texts::by(self.session(operation), Self::kind(operation))
    }

    /// `c1's read of k1`
    pub(crate) fn short_on_key(self, operation: &Observation) -> String {
        let (short, key) = (self.short(operation), self.key(operation.key));
        if operation.call == Call::Read { texts::of(short, key) } else { texts::on(short, key) }
    }

    /// `returned v7`, `was acknowledged`, …
    pub(crate) fn answer(self, operation: &Observation) -> String {
        match operation.outcome {
            Outcome::Read(value) => texts::returned(self.value(operation.key, value)),
            Outcome::Values(id) => {
                texts::returned(self.values(operation.key, self.observations.values_of(id)))
            }
            Outcome::Done if matches!(operation.call, Call::Cas { .. }) => texts::SUCCEEDED.into(),
            Outcome::Done => texts::ACKNOWLEDGED.into(),
            Outcome::NotSwapped => texts::FAILED.into(),
            Outcome::Refused => texts::REFUSED.into(),
            Outcome::Unknown => texts::UNKNOWN_OUTCOME.into(),
            Outcome::Pending => texts::PENDING.into(),
        }
    }

    /// `returned v7` for a read, `found v7` for a compare-and-set
    pub(crate) fn found(operation: &Observation, value: String) -> String {
        if operation.call == Call::Read { texts::returned(value) } else { texts::found(value) }
    }

    /// `the older value v3`, or `nothing`
    pub(crate) fn older(self, key: Key, value: Option<Value>) -> String {
        match value {
            None => self.initial_value(key),
            Some(_) => texts::older_value(self.value(key, value)),
        }
    }

    /// The result of a stale read: `the older value v3`, `the older values v3 and v4`, or `nothing`
    pub(crate) fn all_older(self, read: &Observation) -> String {
        match read.outcome {
            Outcome::Values(id) => match self.observations.values_of(id) {
                values @ [_, _, ..] => texts::older_values(self.values(read.key, values)),
                one => self.older(read.key, one.first().copied()),
            },
            Outcome::Read(value) => self.older(read.key, value),
            _ => texts::NOTHING.into(),
        }
    }

    /// `c2's read of k1 began 40.0 ms after c1's write of v7 was acknowledged`
    pub(crate) fn began_after(self, update: &Observation, read: &Observation) -> String {
        texts::began_after(self.short_on_key(read), self.gap(update, read), self.operation(update))
    }

    /// `40.0 ms after`, from the return of one operation to the call of another.
    pub(crate) fn gap(self, returned: &Observation, called: &Observation) -> String {
        if self.observations.clock {
            return match milliseconds(Time(called.invoked_at.since(returned.returned_at).0)).as_str() {
                "0.0" => texts::JUST_AFTER.into(),
                ms => texts::ms_after(ms),
            };
        }
        if let Some(decimals) = self.observations.time_decimals {
            return match decimal(Time(called.invoked_at.since(returned.returned_at).0), decimals).as_str() {
                "0" => texts::JUST_AFTER.into(),
                "1" => texts::ONE_UNIT_AFTER.into(),
                units => texts::units_after(units),
            };
        }
        match called.invoked.saturating_sub(returned.returned.unwrap_or(called.invoked)) {
            1 => texts::ONE_EVENT_AFTER.into(),
            events => texts::events_after(events),
        }
    }

    /// `at 12.0 ms`, the return of an operation.
    pub(crate) fn return_of(self, operation: &Observation) -> String {
        if self.observations.clock {
            return texts::at_ms(milliseconds(operation.returned_at));
        }
        match (operation.returned, self.observations.time_decimals) {
            (None, _) => String::new(),
            (Some(_), Some(decimals)) => texts::at_time(decimal(operation.returned_at, decimals)),
            (Some(event), None) => texts::at_event(event),
        }
    }

    /// `10.0 to 12.0 ms`, from the call to the return of an operation.
    pub(crate) fn interval(self, operation: &Observation) -> String {
        if self.observations.clock {
            return texts::from_to_ms(
                milliseconds(operation.invoked_at),
                milliseconds(operation.returned_at),
            );
        }
        if let Some(decimals) = self.observations.time_decimals {
            let called = decimal(operation.invoked_at, decimals);
            return match operation.returned {
                Some(_) => texts::from_to_times(called, decimal(operation.returned_at, decimals)),
                None => texts::from_time(called),
            };
        }
        match operation.returned {
            Some(returned) => texts::from_to_events(operation.invoked, returned),
            None => texts::from_event(operation.invoked),
        }
    }
}

/// Milliseconds, rounded to one decimal. Integer arithmetic gives the same text on every machine.
pub(crate) fn milliseconds(time: Time) -> String {
    let tenths = time.0 / 100_000 + u64::from(time.0 % 100_000 >= 50_000);
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// The time from an operation's call to its return, in the history's own unit: `10.0 to 12.0 ms`.
pub fn interval_text(observations: &Observations, operation: &Observation) -> String {
    WitnessText::of(observations).interval(operation)
}

/// Names a forged value after the nodes that made it up.
pub(crate) fn forged_name(value: Value) -> String {
    if value == Value::FORGED_TOGETHER {
        texts::FORGED_TOGETHER.to_owned()
    } else {
        texts::forged(value.0 - Value::forged(NodeId(0)).0 + 1)
    }
}

/// A time in a file's own unit, without trailing zeros.
fn decimal(time: Time, decimals: u32) -> String {
    let mut unit = 10_u64.pow(decimals);
    let (mut text, mut rest) = ((time.0 / unit).to_string(), time.0 % unit);
    if rest > 0 {
        text.push('.');
    }
    while rest > 0 {
        unit /= 10;
        text.push(char::from(b'0' + (rest / unit) as u8));
        rest %= unit;
    }
    text
}

/// Whether two names differ only in ASCII letter case, in spaces or full stops around them, or in whether
/// their accents are separate characters.
fn look_alike(a: &str, b: &str) -> bool {
    let is_accent = |c: char| ('\u{300}'..='\u{36f}').contains(&c);
    let is_composed = |whole: &str, split: &str| {
        let mut letters = split.chars().filter(|&c| !is_accent(c));
        let mut fits =
            |c: char| letters.next().is_some_and(|base| base == c || base.is_ascii() && !c.is_ascii());
        split.contains(is_accent) && whole.chars().all(&mut fits) && letters.next().is_none()
    };
    let [short_a, short_b] = [a, b].map(|name| name.trim_matches([' ', '.']));
    a != b && (short_a.eq_ignore_ascii_case(short_b) || is_composed(a, b) || is_composed(b, a))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn milliseconds_have_one_decimal() {
        assert_eq!(milliseconds(Time(40_000_000)), "40.0");
        assert_eq!(milliseconds(Time(1_949_999)), "1.9");
        assert_eq!(milliseconds(Time(1_950_000)), "2.0");
        assert_eq!(milliseconds(Time(u64::MAX)), "18446744073709.6");
    }

    #[test]
    fn a_long_list_of_values_is_truncated() {
        let (observations, values) = (Observations::default(), (1..=41).map(Value).collect::<Vec<_>>());
        let wording = WitnessText::of(&observations);
        assert!(wording.values(Key(0), &values[1..]).ends_with(", v40 and v41"));
        assert_eq!(wording.values(Key(0), &values), "v1, v2, v3, v4, v5, v6, v7, v8, v9, v10 and 31 more");
    }

    #[test]
    fn long_texts_show_their_end() {
        let observations = Observations {
            values: vec!["12".into(), "short".into(), "a text that is far too long to be shown".into()],
            ..Observations::default()
        };
        let wording = WitnessText::of(&observations);
        assert_eq!(wording.value(Key(0), Some(Value(0))), "12");
        assert_eq!(wording.value(Key(0), Some(Value(1))), "“short”");
        assert_eq!(wording.value(Key(0), Some(Value(2))), "“…far too long to be shown”");
        assert_eq!(wording.value(Key(0), None), "nothing");
        assert_eq!(wording.key(Key(0)), "k1");
    }
}
