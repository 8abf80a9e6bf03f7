//! Recognises the meaning of a table's columns.

use super::fields::Field;
use super::letters;
use super::names::{self, USUAL};
use super::rows::Row;
use super::survey::Extras;
use super::times::{is_date, unit_of};
use crate::formats::candidates::Title;
use crate::formats::jsonl::Problem;
use crate::formats::mapping::OutcomeWords;
use crate::texts::files as texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Client,
    Start,
    End,
    Op,
    Key,
    Value,
    Result,
    Found,
    /// Stands in for one of the two times.
    Duration,
}

/// The columns that every table needs.
const NEEDED: [Column; 3] = [Column::Client, Column::Op, Column::Value];
/// A table has both or neither, unless it has a duration.
const TIMES: [Column; 2] = [Column::Start, Column::End];
/// In `--columns`, says that the table has no such column.
const NONE: &str = "none";
/// In `--columns`, names the column that says whether a row is a call or a return.
const PHASE: &str = "phase";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Columns {
    pub offered: Vec<String>,
    pub(super) line: usize,
    /// The position of each [`Column`] in the header.
    places: [Option<usize>; USUAL.len()],
    /// The unit that the user gave each [`Column`], as in `start=ts:ms`, in nanoseconds.
    mapped_units: [Option<i128>; USUAL.len()],
    needed: [bool; USUAL.len()],
    /// Whether the user assigned each [`Column`], or said that there is none.
    mapped: [bool; USUAL.len()],
    /// The column that the user assigned as the [`PHASE`], or `Some(None)` if the user said that there is none.
    pub(super) mapped_phase: Option<Option<usize>>,
    /// Only for JSON: the fields that could hold each ambiguous [`Column`].
    candidates: Option<Box<[Vec<usize>; USUAL.len()]>>,
    /// Whether there seem to be times in columns with unknown names. Ignoring them would silently check less.
    has_unnamed_times: bool,
    pub(super) outcomes: OutcomeWords,
    /// Only for tables.
    pub(super) extras: Extras,
}

/// A column that the parser looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sought {
    /// Its name in `--columns`.
    pub name: &'static str,
    /// Its label in the UI.
    pub words: &'static str,
    /// Whether the column is required.
    pub is_needed: bool,
    /// Its position in the header, if it was found.
    pub place: Option<usize>,
}

impl Columns {
    /// Interprets a row as the header. `mapping` is `client=who,start=from`, or `client=#1` for the first
    /// column.
    pub(super) fn of(row: &Row<'_>, mapping: &str) -> Result<Self, Problem> {
        let names: Vec<(String, Option<i128>)> = row.cells.iter().map(|cell| plain(cell)).collect();
        let offered = row.cells.iter().map(|cell| cell.clone().into_owned()).collect();
        let mut columns = Self::new(offered, row.line);
        columns.map(mapping)?;
        for (column, _, usual) in USUAL {
            // With `found=value`, the column still holds the arguments of updates.
            let is_free = |place| {
                !columns.is_assigned(place)
                    || column == Column::Value && columns.place(Column::Found) == Some(place)
            };
            let named =
                |usual: &&str| (0..names.len()).find(|&place| names[place].0 == *usual && is_free(place));
            if !columns.is_mapped(column) {
                columns.set(column, usual.iter().find_map(named));
            }
        }
        // A table that was made from JSON has names such as `startMs` and `request.key`.
        let fields: Vec<Field> = row.cells.iter().map(|cell| Field::new(cell)).collect();
        for (column, ..) in USUAL {
            if !columns.has(column) && !columns.is_mapped(column) {
                let place =
                    columns.unused().find(|&place| fields[place].fits(column) && !columns.is_assigned(place));
                columns.set(column, place);
            }
        }
        Ok(columns)
    }

    fn new(offered: Vec<String>, line: usize) -> Self {
        Self {
            offered,
            line,
            places: [None; USUAL.len()],
            mapped_units: [None; USUAL.len()],
            needed: USUAL.map(|(column, ..)| NEEDED.contains(&column)),
            mapped: [false; USUAL.len()],
            mapped_phase: None,
            candidates: None,
            has_unnamed_times: false,
            outcomes: OutcomeWords::default(),
            extras: Extras::default(),
        }
    }

    /// The columns of JSON objects, given the fields that could hold each [`Column`].
    pub(super) fn of_fields(
        paths: Vec<String>,
        line: usize,
        mut candidates: [Vec<usize>; USUAL.len()],
        mapping: &str,
    ) -> Result<Self, Problem> {
        let mut columns = Self { candidates: Some(Box::default()), ..Self::new(paths, line) };
        columns.map(mapping)?;
        let taken = columns.places;
        for (column, places) in candidates.iter_mut().enumerate() {
            places.retain(|&place| !columns.mapped[column] && !taken.contains(&Some(place)));
            if places.len() == 1 {
                columns.places[column] = places.pop();
            }
        }
        Ok(Self { candidates: Some(Box::new(candidates)), ..columns })
    }

    fn map(&mut self, mapping: &str) -> Result<(), Problem> {
        for pair in mapping.split(',').filter(|pair| !pair.trim().is_empty()) {
            let (column, name) = pair.split_once('=').unwrap_or((pair, ""));
            let is_phase = column.trim().eq_ignore_ascii_case(PHASE);
            let column = USUAL.iter().position(|(_, _, usual)| usual[0].eq_ignore_ascii_case(column.trim()));
            if column.is_none() && !is_phase {
                let known = USUAL.map(|(_, _, usual)| usual[0]).join(", ");
                return self.expected(texts::known_columns(format!("{known}, {PHASE}"), pair));
            }
            let is_offered =
                self.offered.iter().any(|cell| cell.to_lowercase() == name.trim().to_lowercase());
            let with_unit =
                name.rsplit_once(':').and_then(|(name, unit)| Some((name, Some(unit_of(unit.trim())?))));
            let (name, unit) = with_unit.filter(|_| !is_offered).unwrap_or((name, None));
            let name = name.trim();
            let number = name.strip_prefix('#').and_then(|number| number.parse::<usize>().ok());
            let numbered =
                number.and_then(|number| number.checked_sub(1)).filter(|&place| place < self.offered.len());
            let named = self.offered.iter().position(|cell| cell.to_lowercase() == name.to_lowercase());
            let place = named.or(numbered);
            if place.is_none() && !name.eq_ignore_ascii_case(NONE) {
                return self.expected(match self.candidates {
                    Some(_) => texts::field_called(name, self.all()),
                    None => texts::column_called(name, self.all()),
                });
            }
            match column {
                Some(column) => {
                    (self.places[column], self.mapped[column], self.mapped_units[column]) =
                        (place, true, unit);
                    self.needed[column] &= place.is_some() || column != Column::Client as usize;
                }
                None => self.mapped_phase = Some(place),
            }
        }
        Ok(())
    }

    /// The unit of a column of times in nanoseconds, from the user or from a name such as `start_ms` or `Start (ms)`.
    pub(super) fn unit(&self, column: Column) -> Option<i128> {
        let name = &self.offered[self.place(column)?];
        self.mapped_units[column as usize].or_else(|| plain(name).1).or_else(|| Field::new(name).unit)
    }

    /// The column of the time that every operation has: the start, or the end beside a duration.
    pub(super) fn first_time(&self) -> Option<Column> {
        TIMES.into_iter().find(|&time| self.has(time))
    }

    /// Ignores a duration that isn't needed, because the operations have both times or none.
    pub(super) fn drop_needless_duration(&mut self) {
        let is_needed = self.has(Column::Start) != self.has(Column::End)
            || self.is_mapped(Column::Duration) && self.first_time().is_none();
        if !is_needed || self.extras.phases.is_some() {
            self.set(Column::Duration, None);
            self.candidates.iter_mut().for_each(|candidates| candidates[Column::Duration as usize].clear());
        }
    }

    /// The number of columns, without those at the end that have no name.
    pub(super) fn width(&self) -> usize {
        self.offered.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1)
    }

    pub(super) fn is_mapped(&self, column: Column) -> bool {
        self.mapped[column as usize]
    }

    /// Whether no column has this meaning, although the user hasn't said so.
    pub(super) fn lacks(&self, column: Column) -> bool {
        !self.has(column) && !self.is_mapped(column)
    }

    pub(super) fn title(&self, place: usize) -> Title {
        let name = &self.offered[place];
        let is_first =
            self.offered.iter().position(|other| other.to_lowercase() == name.to_lowercase()) == Some(place);
        let is_plain = !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || "_-.".contains(c));
        let argument = if is_first && is_plain { name.clone() } else { format!("#{}", place + 1) };
        Title { name: name.clone(), argument }
    }

    /// Adds to the error about a cell how to choose another column, if this one was chosen only for its name.
    pub(super) fn or_another(&self, column: Column, expected: &str) -> String {
        let name = USUAL[column as usize].2[0];
        if !self.is_mapped(column) && self.unused().next().is_some() {
            texts::or_another_column(expected, name)
        } else {
            expected.to_owned()
        }
    }

    /// Like [`Self::or_another`], for an error that names its column.
    pub(super) fn with_advice(&self, problem: Problem) -> Problem {
        match USUAL.iter().find(|(_, _, usual)| usual[0] == problem.field) {
            Some(&(column, ..)) => {
                Problem { expected: self.or_another(column, &problem.expected), ..problem }
            }
            None => problem,
        }
    }

    /// Whether the user gave this column its meaning, so that its name suggests no other.
    pub(super) fn is_assigned(&self, place: usize) -> bool {
        self.mapped_phase == Some(Some(place))
            || self.places.iter().zip(self.mapped).any(|(at, is_mapped)| is_mapped && *at == Some(place))
    }

    pub(super) fn require(&mut self, column: Column, is_needed: bool) {
        self.needed[column as usize] = is_needed;
    }

    /// Makes the client optional if it is certain that no column has it.
    pub(in crate::formats) fn allow_no_client(&mut self, is_certain: bool) {
        self.needed[Column::Client as usize] &= !is_certain;
    }

    /// The names of the JSON fields that could each be the column with this [name](Sought::name), as a list in
    /// words. It is `None` unless the column is ambiguous.
    pub fn candidates(&self, name: &str) -> Option<String> {
        let places = &self.candidates.as_ref()?[USUAL.iter().position(|(_, _, usual)| usual[0] == name)?];
        (!places.is_empty()).then(|| self.names(places))
    }

    pub(super) fn look_for_times(&mut self, first: Option<&Row<'_>>) {
        self.has_unnamed_times = self.seems_timed(first) && !self.is_mapped(Column::Start);
    }

    /// Whether the columns that have no meaning yet seem to hold times, by their names and by the first row.
    pub(super) fn seems_timed(&self, first: Option<&Row<'_>>) -> bool {
        let cells = || self.unused().filter_map(|place| first?.cells.get(place));
        let is_named = |place: usize| names::INSTANTS.contains(&&*plain(&self.offered[place]).0);
        // A single number is more likely a row number.
        self.unused().any(is_named)
            || cells().any(|cell| is_date(cell))
            || cells().filter(|cell| cell.starts_with(|c: char| c.is_ascii_digit())).count() > 1
    }

    /// The positions of the columns that have no meaning assigned.
    pub(in crate::formats) fn unused(&self) -> impl Iterator<Item = usize> {
        (0..self.offered.len()).filter(|&place| self.is_unused(place))
    }

    pub(super) fn is_unused(&self, place: usize) -> bool {
        !self.places.contains(&Some(place)) && !self.extras.uses(place)
    }

    /// Whether a column has the user's own names or values, among which `start` or `sent` means nothing special.
    pub(super) fn holds_data(&self, place: usize) -> bool {
        [Column::Client, Column::Key, Column::Value, Column::Found]
            .iter()
            .any(|&column| self.place(column) == Some(place))
            || Field::new(&self.offered[place]).may_hold_a_sum()
    }

    /// With `found=value`, the cell of an update is its argument and not its result.
    pub(super) fn has_separate_results(&self) -> bool {
        self.has(Column::Found) && self.place(Column::Found) != self.place(Column::Value)
    }

    /// Whether one column is both the start and the end.
    pub(super) fn has_instants(&self) -> bool {
        self.has(Column::Start) && self.place(Column::Start) == self.place(Column::End)
    }

    pub(super) fn set(&mut self, column: Column, place: Option<usize>) {
        self.places[column as usize] = place;
    }

    /// The notes about the columns that have values but no meaning. `shows_errors` says whether a column other
    /// than the outcome would show a failure.
    pub(super) fn notes(&self, ignored: &[usize], shows_errors: bool) -> Vec<String> {
        let noun = if self.candidates.is_some() { texts::FIELD } else { texts::COLUMN };
        let lacks_key = self.lacks(Column::Key);
        let lacks_outcome = self.lacks(Column::Result) && !shows_errors;
        let mut notes = Vec::from_iter(self.of_transactions().map(texts::transactions_ignored));
        if !ignored.is_empty() {
            let names = &self.names(ignored);
            notes.extend(lacks_key.then(|| texts::no_key(noun, names)));
            notes.extend(lacks_outcome.then(|| texts::no_outcome(noun, names)));
            notes.extend((!lacks_key && !lacks_outcome).then(|| texts::ignored(noun, names)));
        }
        notes
    }

    /// The name of a column that groups the rows into transactions.
    fn of_transactions(&self) -> Option<&str> {
        let mut names = self.unused().map(|place| self.offered[place].as_str());
        names.find(|name| ["txn", "tx", "transaction"].contains(&&*plain(name).0))
    }

    fn expected<T>(&self, expected: String) -> Result<T, Problem> {
        Err(Problem { line: self.line, field: "", expected })
    }

    fn all(&self) -> String {
        self.names(&(0..self.offered.len()).collect::<Vec<_>>())
    }

    pub(super) fn names(&self, places: &[usize]) -> String {
        places.iter().map(|&place| format!("`{}`", self.offered[place])).collect::<Vec<_>>().join(", ")
    }

    /// Every column that the parser looks for, and its position in this table.
    pub fn sought(&self) -> impl Iterator<Item = Sought> {
        USUAL.iter().map(|&(column, words, usual)| Sought {
            name: usual[0],
            words,
            is_needed: self.needed[column as usize]
                || self.candidates(usual[0]).is_some()
                || match (self.first_time(), self.has(Column::Duration)) {
                    (Some(_), false) => TIMES.contains(&column),
                    (None, true) => column == Column::Start,
                    _ => false,
                },
            place: self.places[column as usize],
        })
    }

    /// The name of the first required column that is missing.
    pub fn missing(&self) -> Option<&'static str> {
        let missing = self.sought().find(|sought| sought.is_needed && sought.place.is_none());
        let start = (self.has_unnamed_times && self.first_time().is_none()).then_some("start");
        missing.map(|sought| sought.name).or(start)
    }

    /// The columns, if nothing is missing.
    pub(in crate::formats) fn whole(self) -> Result<Self, Problem> {
        let Some(name) = self.missing() else { return Ok(self) };
        let mut expected = match name {
            _ if self.candidates.is_some() => self.missing_field(name),
            "start" | "end" => texts::columns_for_times(name, self.all()),
            "found" => texts::column_for_reads(self.all()),
            _ => texts::column_for(name, self.all()),
        };
        if name == "client" {
            expected = texts::or_none(expected, "client=none");
        }
        let others = self.unrecognised_besides(name);
        // The column that seems to have the results of reads may be the outcome instead.
        let has_spare_column = name == "found" || self.unused().nth(1).is_some();
        if !others.is_empty() && has_spare_column {
            expected = texts::and_unrecognised(expected, others.join(","));
        }
        self.expected(expected)
    }

    /// The pairs such as `key=NAME` that may be needed too, so that the user can name all columns in one step.
    fn unrecognised_besides(&self, missing: &str) -> Vec<String> {
        let is_time = |name: &str| matches!(name, "start" | "end");
        let is_open = |column, name| match column {
            Column::Duration => false,
            Column::Start | Column::End if is_time(missing) || self.has(Column::Duration) => false,
            _ => name != missing && self.lacks(column),
        };
        let open = USUAL.iter().filter(|(column, _, usual)| is_open(*column, usual[0]));
        open.map(|(_, _, usual)| format!("{}=NAME", usual[0])).collect()
    }

    fn missing_field(&self, name: &str) -> String {
        let meaning = match self.sought().find(|sought| sought.name == name) {
            Some(sought) if name != "found" => sought.words.to_lowercase(),
            _ => texts::READ_RESULT.to_owned(),
        };
        if let Some(candidates) = self.candidates(name) {
            return texts::one_field_for(meaning, name, candidates);
        }
        let expected = texts::field_for(meaning, name, self.all());
        match name {
            "start" | "end" => texts::or_none(expected, "start=none,end=none"),
            "found" => texts::or_none(expected, "found=none"),
            _ => expected,
        }
    }

    pub(super) fn place(&self, column: Column) -> Option<usize> {
        self.places[column as usize]
    }

    pub(super) fn has(&self, column: Column) -> bool {
        self.places[column as usize].is_some()
    }

    pub(in crate::formats) fn has_key(&self) -> bool {
        self.has(Column::Key)
    }

    pub(super) fn cell<'r>(&self, row: &'r Row<'_>, column: Column) -> &'r str {
        row.cell(self.place(column))
    }
}

/// A column's name without punctuation and suffixes, and its time unit if it has one.
pub(super) fn plain(name: &str) -> (String, Option<i128>) {
    let name = name.to_lowercase();
    let words: Vec<&str> =
        name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let unit = words.last().filter(|_| words.len() > 1).and_then(|unit| unit_of(unit));
    let words = &words[..words.len() - usize::from(unit.is_some())];
    let mut name = letters(&words.concat());
    for more in ["stamp", "time", "at", "id", "name"] {
        let short = name.strip_suffix(more).filter(|short| !short.is_empty());
        name = short.map(str::to_owned).unwrap_or(name);
    }
    (name, unit)
}
