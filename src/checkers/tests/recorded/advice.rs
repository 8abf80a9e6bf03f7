//! Writes histories with invented column names, outcome words and layouts, and then does only what the messages advise.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_test_seeds::scaled;

use crate::formats::{self, Reading};
use crate::testing::Numbers;
use crate::{Bounds, DEFAULT_BUDGET, Verdict, linearizability};

const MOST_STEPS: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Ok,
    Failed,
    Unknown,
}

struct Operation {
    client: u64,
    start: u64,
    end: u64,
    key: u64,
    is_write: bool,
    /// The value that it wrote or returned.
    value: Option<u64>,
    outcome: End,
}

/// The operations of a store that is correct, except that one read may return any earlier write.
fn operations(random: &mut Numbers, keys: u64) -> Vec<Operation> {
    let count = 8 + random.below(20);
    let faulty = random.one_in(2).then(|| count / 2 + random.below(count / 2));
    let mut store = BTreeMap::new();
    let mut clients = [0, 1, 2];
    let mut all: Vec<Operation> = Vec::new();
    for number in 0..count {
        let key = random.below(keys);
        let is_faulty = faulty == Some(number);
        let is_write = number == 0 || !is_faulty && random.one_in(2);
        let outcome = match random.below(8) {
            _ if number == 0 || is_faulty => End::Ok,
            0 => End::Failed,
            1 => End::Unknown,
            _ => End::Ok,
        };
        let value = if is_write {
            Some(11 + number)
        } else if is_faulty {
            let writes: Vec<&Operation> = all.iter().filter(|operation| operation.is_write).collect();
            writes[random.below(writes.len() as u64) as usize].value
        } else {
            store.get(&key).copied().filter(|_| outcome == End::Ok)
        };
        if is_write && (outcome == End::Ok || outcome == End::Unknown && random.one_in(2)) {
            store.insert(key, 11 + number);
        }
        // Each operation takes effect at its own instant, and may overlap its neighbours or tie with them.
        let instant = 2_000 + 10 * number;
        let start = instant - 1 - random.below(8);
        let end = instant + 1 + random.below(8);
        let client = &mut clients[number as usize % 3];
        all.push(Operation { client: *client, start, end, key, is_write, value, outcome });
        if outcome == End::Unknown {
            *client += 3;
        }
    }
    all
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Layout {
    Table,
    Objects,
    /// A row for each call and each return, with a column for the outcome.
    EventTable,
    /// The same, but the outcome is the word that marks a return.
    OutcomeAsPhase,
    JepsenEdn,
    JepsenJson,
}

const LAYOUTS: [Layout; 6] = [
    Layout::Table,
    Layout::Objects,
    Layout::EventTable,
    Layout::OutcomeAsPhase,
    Layout::JepsenEdn,
    Layout::JepsenJson,
];

/// The cells of one row by their roles. An empty one is null in JSON and EDN.
type Row = BTreeMap<&'static str, String>;

/// How a harness writes its files, which is what its author knows and Netsplit doesn't.
#[derive(Debug)]
struct Harness {
    layout: Layout,
    /// Each column's role and name, in the order of the file.
    columns: Vec<(&'static str, String)>,
    /// For each [`End`].
    outcomes: [String; 3],
    call: String,
    back: String,
    separator: &'static str,
    has_short_rows: bool,
}

fn invented(random: &mut Numbers) -> String {
    let mut letter =
        |letters: &str| char::from(letters.as_bytes()[random.below(letters.len() as u64) as usize]);
    (0..4).flat_map(|_| [letter("bdgjkmpvz"), letter("aiou")]).collect()
}

fn usual_or_invented(random: &mut Numbers, usual: &[&str]) -> String {
    if usual.is_empty() || random.one_in(2) {
        return invented(random);
    }
    usual[random.below(usual.len() as u64) as usize].to_owned()
}

impl Harness {
    fn plain() -> Self {
        let roles = ["client", "start", "end", "op", "key", "value", "result"];
        Self {
            layout: Layout::Table,
            columns: roles.map(|role| (role, role.to_owned())).to_vec(),
            outcomes: ["ok", "failed", "unknown"].map(str::to_owned),
            call: String::new(),
            back: String::new(),
            separator: ",",
            has_short_rows: false,
        }
    }

    fn random(random: &mut Numbers, keys: u64) -> Self {
        let layout = LAYOUTS[random.below(LAYOUTS.len() as u64) as usize];
        let is_jepsens = matches!(layout, Layout::JepsenEdn | Layout::JepsenJson);
        let mut columns: Vec<(&str, String)> = Vec::new();
        let mut named: Vec<(&str, &[&str])> = Vec::new();
        if is_jepsens {
            let fixed = [("client", "process"), ("phase", "type"), ("op", "f"), ("value", "value")];
            columns.extend(fixed.map(|(role, name)| (role, name.to_owned())));
        } else {
            named.extend([("client", &["client", "worker"][..]), ("op", &["op"]), ("value", &["value"])]);
        }
        let result: (&str, &[&str]) = ("result", &["result", "status", "response"]);
        match layout {
            Layout::Table | Layout::Objects => {
                named.extend([("start", &["start"][..]), ("end", &["end"]), result]);
            }
            Layout::EventTable => named.extend([("start", &["time"][..]), ("phase", &["phase"]), result]),
            Layout::OutcomeAsPhase => named.extend([("start", &["time"][..]), ("phase", &["phase"])]),
            Layout::JepsenEdn | Layout::JepsenJson => named.push(("start", &["time"])),
        }
        if keys > 1 || random.one_in(2) {
            named.push(("key", &["key"]));
        }
        for extra in ["request", "note", "node"] {
            if random.one_in(3) {
                named.push((extra, &[]));
            }
        }
        // A file that is refused gets advice about all its columns, so only the others show a silent misreading.
        let has_usual_names = random.one_in(2);
        for (role, usual) in named {
            let is_required = matches!(role, "client" | "op" | "value" | "start" | "end") && !is_jepsens;
            let name = if is_required && has_usual_names {
                usual[0].to_owned()
            } else {
                usual_or_invented(random, usual)
            };
            columns.push((role, name));
        }
        for last in 1..columns.len() {
            columns.swap(last, random.below(last as u64 + 1) as usize);
        }
        Self {
            layout,
            columns,
            outcomes: ["ok", "fail", "info"].map(|usual| usual_or_invented(random, &[usual])),
            call: if is_jepsens { "invoke".to_owned() } else { usual_or_invented(random, &["call"]) },
            back: usual_or_invented(random, &["return"]),
            separator: [",", "\t", ";"][random.below(3) as usize],
            has_short_rows: random.one_in(2),
        }
    }

    fn whole_row(&self, number: usize, operation: &Operation) -> Row {
        Row::from([
            ("client", operation.client.to_string()),
            ("start", operation.start.to_string()),
            ("end", operation.end.to_string()),
            ("op", if operation.is_write { "write" } else { "read" }.to_owned()),
            ("key", format!("k{}", operation.key)),
            ("value", operation.value.map(|value| value.to_string()).unwrap_or_default()),
            ("result", self.outcomes[operation.outcome as usize].clone()),
            ("request", format!("q{number}")),
            (
                "note",
                if number.is_multiple_of(5) { format!("step {number} of the plan") } else { String::new() },
            ),
            ("node", format!("n{}", number % 2)),
        ])
    }

    fn rows(&self, operations: &[Operation]) -> Vec<Row> {
        let whole =
            operations.iter().enumerate().map(|(number, operation)| self.whole_row(number, operation));
        if matches!(self.layout, Layout::Table | Layout::Objects) {
            return whole.collect();
        }
        let mut events = Vec::new();
        for (mut back, operation) in whole.zip(operations) {
            let mut call = back.clone();
            call.insert("phase", self.call.clone());
            call.insert("result", String::new());
            if !operation.is_write {
                call.insert("value", String::new());
            }
            let phase = if self.layout == Layout::EventTable { &self.back } else { &back["result"] };
            back.insert("phase", phase.clone());
            back.insert("start", operation.end.to_string());
            events.extend([call, back]);
        }
        events.sort_by(|one, other| one["start"].cmp(&other["start"]));
        events
    }

    fn line(&self, row: &Row) -> String {
        let cells = self.columns.iter().map(|(role, name)| (name, &*row[role]));
        let literal = |cell: &str, null: &str| match cell {
            "" => null.to_owned(),
            _ if cell.parse::<u64>().is_ok() => cell.to_owned(),
            _ => format!("\"{cell}\""),
        };
        match self.layout {
            Layout::Objects | Layout::JepsenJson => {
                let fields: Vec<String> =
                    cells.map(|(name, cell)| format!("\"{name}\":{}", literal(cell, "null"))).collect();
                format!("{{{}}}\n", fields.join(","))
            }
            Layout::JepsenEdn => {
                let fields: Vec<String> =
                    cells.map(|(name, cell)| format!(":{name} {}", literal(cell, "nil"))).collect();
                format!("{{{}}}\n", fields.join(" "))
            }
            Layout::Table | Layout::EventTable | Layout::OutcomeAsPhase => {
                let line = cells.map(|(_, cell)| cell).collect::<Vec<_>>().join(self.separator);
                format!(
                    "{}\n",
                    if self.has_short_rows { line.trim_end_matches(self.separator) } else { &line }
                )
            }
        }
    }

    fn write(&self, operations: &[Operation]) -> String {
        let mut text = String::new();
        if matches!(self.layout, Layout::Table | Layout::EventTable | Layout::OutcomeAsPhase) {
            let names: Vec<&str> = self.columns.iter().map(|(_, name)| &**name).collect();
            text = names.join(self.separator) + "\n";
        }
        text.extend(self.rows(operations).iter().map(|row| self.line(row)));
        text
    }

    /// Adds the options that a message names, with the true answers. Returns whether any of them is new.
    fn follow(&self, message: &str, options: &mut Options) -> bool {
        let before = options.clone();
        let advised = message.split('`').filter_map(|part| part.strip_prefix("--columns "));
        for (role, _) in advised.flat_map(|pairs| pairs.split(',')).filter_map(|pair| pair.split_once('=')) {
            let column = self.columns.iter().find(|(own, _)| *own == role);
            options.columns.insert(format!("{role}={}", column.map_or("none", |(_, name)| name)));
        }
        if message.contains("`--outcomes ") {
            let [ok, failed, unknown] = &self.outcomes;
            options.outcomes = format!("ok={ok},failed={failed},unknown={unknown}");
        }
        *options != before
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Options {
    columns: BTreeSet<String>,
    outcomes: String,
}

/// A definite result, or the message of a refusal or of an unknown result.
fn check(text: &str, options: &Options) -> Result<&'static str, String> {
    let columns = options.columns.iter().cloned().collect::<Vec<_>>().join(",");
    let reading = Reading { columns: &columns, outcomes: &options.outcomes, ..Reading::default() };
    let (_, history) = formats::open(text, reading).map_err(|problem| problem.to_string())?;
    match history.judge(&linearizability::CHECKER, Bounds::default(), DEFAULT_BUDGET) {
        Verdict::Unknown(unknown) => Err(unknown.reason),
        verdict => Ok(verdict.name()),
    }
}

#[test]
#[ignore = "slow"]
fn following_the_advice_leads_to_the_right_result_and_never_past_a_wrong_one() {
    let mut broken = 0;
    let count = scaled(2_000);
    for seed in 0..count {
        let random = &mut Numbers(seed);
        let keys = 1 + random.below(3);
        let operations = operations(random, keys);
        let right = check(&Harness::plain().write(&operations), &Options::default()).expect("a plain table");
        broken += u64::from(right == "broken");
        let harness = Harness::random(random, keys);
        let text = harness.write(&operations);
        let mut options = Options::default();
        let mut messages: Vec<String> = Vec::new();
        let found = loop {
            let message = match check(&text, &options) {
                Ok(found) => break found,
                Err(message) => message,
            };
            let can_continue = messages.len() < MOST_STEPS && harness.follow(&message, &mut options);
            messages.push(message);
            if !can_continue {
                break "no result";
            }
        };
        assert_eq!(found, right, "seed {seed}, {harness:?}\n{options:?}\n{messages:#?}\n{text}");
    }
    assert!(broken > count / 10 && broken < count / 2, "{broken} of {count} histories are broken");
}
