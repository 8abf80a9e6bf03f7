//! Reads the fields of a table one by one and collects the problems, including unknown fields.

use std::cell::RefCell;
use std::ops::RangeInclusive;

use netsplit_sim::time::{Span, Time};

use crate::describe::units;
use crate::format::tree::{Table, Tree, Value};
use crate::problem::texts;
use crate::problem::{PROBLEMS, Problem, did_you_mean, one_of};

#[derive(Default)]
pub struct Reader {
    problems: RefCell<Vec<Problem>>,
    /// If present, records every field that is looked up. The scenario file reference is generated from this.
    asked: Option<RefCell<Vec<ExpectedField>>>,
}

/// A field that was looked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpectedField {
    /// The table, such as `clients[1].pace`.
    pub table: String,
    pub name: &'static str,
    pub expected: String,
    pub required: bool,
}

/// The fields of a table that are still unread.
pub struct Fields<'a> {
    reader: &'a Reader,
    path: String,
    line: Option<u32>,
    /// `None` if it isn't a table; that was reported.
    table: Option<&'a Table>,
    known: Vec<&'static str>,
}

impl Reader {
    /// A reader that records the fields that are looked up.
    pub(crate) fn recording() -> Self {
        Self { asked: Some(RefCell::default()), ..Self::default() }
    }

    pub(crate) fn into_expected_fields(self) -> Vec<ExpectedField> {
        self.asked.map(RefCell::into_inner).unwrap_or_default()
    }

    /// Takes the problems out.
    pub fn problems(&self) -> Vec<Problem> {
        self.problems.take()
    }

    pub fn add(&self, line: Option<u32>, field: &str, message: String) {
        let mut problems = self.problems.borrow_mut();
        if problems.len() < PROBLEMS {
            problems.push(Problem { line, field: field.to_owned(), message });
        }
    }

    pub fn table<'a>(&'a self, path: &str, tree: &'a Tree) -> Fields<'a> {
        let table = match &tree.value {
            Value::Table(table) => Some(table),
            other => {
                self.add(tree.line, path, texts::expected(texts::A_TABLE, other.kind()));
                None
            }
        };
        Fields { reader: self, path: path.to_owned(), line: tree.line, table, known: Vec::new() }
    }

    /// The items of a list, each with its path.
    pub fn list<'a>(&self, path: &str, tree: &'a Tree, most: usize) -> Vec<(String, &'a Tree)> {
        let Value::List(list) = &tree.value else {
            self.add(tree.line, path, texts::expected(texts::A_LIST, tree.value.kind()));
            return Vec::new();
        };
        if list.len() > most {
            self.add(tree.line, path, texts::expected(texts::at_most(most), list.len()));
            return Vec::new();
        }
        list.iter().enumerate().map(|(i, tree)| (format!("{path}[{}]", i + 1), tree)).collect()
    }

    pub fn text(&self, path: &str, tree: &Tree) -> Option<String> {
        match &tree.value {
            Value::Text(text) => Some(text.clone()),
            other => {
                self.add(tree.line, path, texts::expected(texts::TEXT_IN_QUOTES, other.kind()));
                None
            }
        }
    }

    /// Reads a table with `read`, and reports the fields that it left unread.
    pub fn whole_table<T>(&self, path: &str, tree: &Tree, read: impl FnOnce(&mut Fields<'_>) -> T) -> T {
        let mut fields = self.table(path, tree);
        let value = read(&mut fields);
        fields.finish();
        value
    }

    /// The value that a text names.
    pub fn choice<T: Copy>(&self, path: &str, tree: &Tree, known: &[(&str, T)]) -> Option<T> {
        let name = self.text(path, tree)?;
        let found = known.iter().find(|(other, _)| *other == name);
        if found.is_none() {
            self.add(
                tree.line,
                path,
                texts::expected(one_of(known.iter().map(|(name, _)| *name)), tree.value.kind()),
            );
        }
        found.map(|(_, value)| *value)
    }
}

impl<'a> Fields<'a> {
    /// Such as `clients[2].home`.
    pub fn path(&self, name: &str) -> String {
        if self.path.is_empty() { name.to_owned() } else { format!("{}.{name}", self.path) }
    }

    pub fn reader(&self) -> &'a Reader {
        self.reader
    }

    /// Records the expected content of a field, if the reader is recording.
    pub(crate) fn expects(&self, name: &'static str, expected: &str, needed: bool) {
        let Some(asked) = &self.reader.asked else { return };
        let mut asked = asked.borrow_mut();
        match asked.iter_mut().find(|asked| asked.name == name && asked.table == self.path) {
            Some(known) => {
                known.required |= needed;
                if known.expected.is_empty() {
                    expected.clone_into(&mut known.expected);
                }
            }
            None => {
                asked.push(ExpectedField {
                    table: self.path.clone(),
                    name,
                    expected: expected.to_owned(),
                    required: needed,
                });
            }
        }
    }

    pub fn get(&mut self, name: &'static str) -> Option<&'a Tree> {
        self.expects(name, "", false);
        let table = self.table?;
        let mut find = |name| {
            if !self.known.contains(&name) {
                self.known.push(name);
            }
            table.iter().find(|(key, _)| key == name).map(|(_, tree)| tree)
        };
        find(name).or_else(|| {
            // A time may include its unit: `at = "1s"` instead of `at_ms = 1000`.
            let bare = name.strip_suffix("_ms")?;
            let is_text = |(key, tree): &(String, Tree)| key == bare && matches!(tree.value, Value::Text(_));
            if table.iter().any(is_text) { find(bare) } else { None }
        })
    }

    /// Reports that a field should be there.
    pub(crate) fn missing(&self, name: &str, why: String) {
        self.reader.add(self.line, &self.path(name), why);
    }

    /// Reports the field if it is missing.
    pub fn require(&mut self, name: &'static str, what: &str) -> Option<&'a Tree> {
        self.expects(name, what, true);
        let found = self.get(name);
        if let (None, Some(table)) = (found, self.table) {
            let bare = name.strip_suffix("_ms").filter(|bare| table.iter().any(|(key, _)| key == bare));
            match bare.and_then(|bare| Some((bare, self.get(bare)?))) {
                Some((bare, tree)) => {
                    let message = texts::needs_unit(bare, tree.value.kind());
                    self.reader.add(tree.line, &self.path(bare), message);
                }
                None => self.reader.add(self.line, &self.path(name), texts::missing(what)),
            }
        }
        found
    }

    /// Takes all fields that haven't been read yet.
    pub fn rest(&mut self) -> Vec<(&'a str, &'a Tree)> {
        let known = std::mem::take(&mut self.known);
        let table = self.table.take().into_iter().flatten();
        let rest = table.filter(|(name, _)| !known.contains(&name.as_str()));
        rest.map(|(name, tree)| (name.as_str(), tree)).collect()
    }

    /// Reports every unread field as unknown.
    pub fn finish(self) {
        for (name, tree) in self.table.into_iter().flatten() {
            if self.known.contains(&name.as_str()) {
                continue;
            }
            let known = || self.known.iter().copied();
            let in_ms = format!("{name}_ms");
            let mut more = did_you_mean(name, known());
            if self.table.into_iter().flatten().any(|(other, _)| *other == in_ms) {
                more = texts::said_already(in_ms);
            } else if let Some(longer) = known().find(|known| known.split('_').next() == Some(name.as_str()))
            {
                more = texts::did_you_mean(format_args!("{longer:?}"));
            } else if more.is_empty() {
                more = texts::or_expected(one_of(known()));
            }
            self.reader.add(tree.line, &self.path(name), texts::unknown_field(more));
        }
    }

    pub fn report_wrong(&self, tree: &Tree, name: &str, what: &str) {
        let is_no_time =
            name.ends_with("ms") && matches!(tree.value, Value::Text(_)) && ms(&tree.value).is_none();
        let what = if is_no_time { texts::A_TIME } else { what };
        // Report it under the name in the file, which for a time may lack `_ms`.
        let mut fields = self.table.into_iter().flatten();
        let name = fields.find(|(_, one)| std::ptr::eq(one, tree)).map_or(name, |(name, _)| name.as_str());
        self.reader.add(tree.line, &self.path(name), texts::expected(what, tree.value.kind()));
    }

    /// Empty if it is missing.
    pub fn text(&mut self, name: &'static str) -> String {
        self.expects(name, "text", false);
        let tree = self.get(name);
        tree.and_then(|tree| self.reader.text(&self.path(name), tree)).unwrap_or_default()
    }

    pub fn require_text(&mut self, name: &'static str, what: &str) -> String {
        let tree = self.require(name, what);
        tree.and_then(|tree| self.reader.text(&self.path(name), tree)).unwrap_or_default()
    }

    /// Reads a field with `read`, and reports it if that fails.
    pub fn value<T>(
        &mut self,
        name: &'static str,
        what: &str,
        read: impl FnOnce(&Value) -> Option<T>,
    ) -> Option<T> {
        self.expects(name, what, false);
        let tree = self.get(name)?;
        let value = read(&tree.value);
        if value.is_none() {
            self.report_wrong(tree, name, what);
        }
        value
    }

    /// Like [`Fields::value`], but the field must be there.
    pub fn require_value<T>(
        &mut self,
        name: &'static str,
        what: &str,
        read: impl FnOnce(&Value) -> Option<T>,
    ) -> Option<T> {
        self.require(name, what)?;
        self.value(name, what, read)
    }

    pub fn number(&mut self, name: &'static str) -> Option<f64> {
        self.value(name, texts::A_NUMBER, number)
    }

    pub fn require_number(&mut self, name: &'static str) -> f64 {
        self.require_value(name, texts::A_NUMBER, number).unwrap_or_default()
    }

    pub fn integer<T: TryFrom<i128>>(
        &mut self,
        name: &'static str,
        bounds: RangeInclusive<i64>,
    ) -> Option<T> {
        self.value(name, &texts::whole_between(bounds.start(), bounds.end()), |value| {
            whole(value).filter(|number| bounds.contains(number)).and_then(|_| whole(value))
        })
    }

    pub fn require_integer<T: TryFrom<i128> + Default>(&mut self, name: &'static str, what: &str) -> T {
        self.require_value(name, what, whole).unwrap_or_default()
    }

    pub fn boolean(&mut self, name: &'static str) -> Option<bool> {
        self.value(name, texts::TRUE_OR_FALSE, |value| match value {
            Value::Boolean(truth) => Some(*truth),
            _ => None,
        })
    }

    /// A length of time in milliseconds.
    pub fn span(&mut self, name: &'static str) -> Option<Span> {
        self.value(name, texts::MILLISECONDS_OR_NONE, span)
    }

    pub fn table<T>(&mut self, name: &'static str, read: impl FnOnce(&mut Fields<'_>) -> T) -> Option<T> {
        self.get(name).map(|tree| self.reader.whole_table(&self.path(name), tree, read))
    }

    /// Each item with its path. Like the other lists, it is empty if the field is missing.
    pub fn list(&mut self, name: &'static str, most: usize) -> Vec<(String, &'a Tree)> {
        self.get(name).map(|tree| self.reader.list(&self.path(name), tree, most)).unwrap_or_default()
    }

    pub fn tables<T>(
        &mut self,
        name: &'static str,
        most: usize,
        read: impl Fn(&mut Fields<'_>) -> T,
    ) -> Vec<T> {
        self.list(name, most).iter().map(|(path, tree)| self.reader.whole_table(path, tree, &read)).collect()
    }

    /// Like [`Fields::value`], for each item of a list.
    pub fn values<T>(
        &mut self,
        name: &'static str,
        most: usize,
        what: &str,
        read: impl Fn(&Value) -> Option<T>,
    ) -> Vec<T> {
        let mut values = Vec::new();
        for (_, tree) in self.list(name, most) {
            match read(&tree.value) {
                Some(value) => values.push(value),
                None => self.report_wrong(tree, name, what),
            }
        }
        values
    }

    pub fn choice<T: Copy>(&mut self, name: &'static str, known: &[(&str, T)]) -> Option<T> {
        self.get(name).and_then(|tree| self.reader.choice(&self.path(name), tree, known))
    }

    pub fn time(&mut self, name: &'static str) -> Option<Time> {
        self.span(name).map(|span| Time::ZERO + span)
    }

    pub fn require_time(&mut self, name: &'static str) -> Time {
        let found = self.require_value(name, texts::SINCE_START, span);
        Time(found.unwrap_or_default().0)
    }
}

pub fn number(value: &Value) -> Option<f64> {
    match *value {
        Value::Integer(whole) => Some(whole as f64),
        Value::Float(number) => Some(number),
        _ => None,
    }
}

/// `None` if it isn't an integer, or doesn't fit.
pub fn whole<T: TryFrom<i128>>(value: &Value) -> Option<T> {
    match *value {
        Value::Integer(whole) => T::try_from(whole).ok(),
        // A tool may have written 3 as 3.0.
        Value::Float(number) if number.abs() < 1e15 && number.trunc() == number => {
            T::try_from(number as i128).ok()
        }
        _ => None,
    }
}

/// Milliseconds: a number of them, or a time with its unit, such as `"1s"` or `"-250ms"`.
pub fn ms(value: &Value) -> Option<f64> {
    let Value::Text(text) = value else { return number(value) };
    let (sign, size) = text.strip_prefix('-').map_or((1.0, text.as_str()), |size| (-1.0, size));
    Some(sign * units::read_span(size)?.as_ms())
}

/// Milliseconds with up to six decimals: the exact nanosecond for every time up to three months.
pub fn span(value: &Value) -> Option<Span> {
    let ms = ms(value)?;
    (0.0..=1e13).contains(&ms).then(|| Span::from_ms_f64(ms))
}
