//! Writes histories with a known result in the styles of many harnesses, including words that no list has.

use netsplit_test_seeds::scaled;

use crate::formats::{ErrorMeaning, Reading, TimeUnit};
use crate::recording::Recording;
use crate::testing::Numbers;
use crate::texts::files::DEPENDS_ON_TIES;
use crate::{Bounds, DEFAULT_BUDGET, find};

#[derive(Clone, Copy, PartialEq)]
enum End {
    Ok,
    /// These two may or may not have taken effect.
    CutOff,
    Abandoned,
    Refused,
    /// It is recorded as successful, but with the error of one that was cut off.
    OkWithError,
}

struct Operation {
    client: u64,
    key: u64,
    is_read: bool,
    value: Option<u64>,
    /// In milliseconds.
    start: u64,
    end: End,
}

/// Successive operations of a correct store. If `is_broken`, the last read misses a write that is 3 s old, returns a
/// write that was refused, or returns the first of two quick writes by one client.
fn operations(random: &mut Numbers, is_broken: bool, errors: &[End]) -> Vec<Operation> {
    let (mut all, mut store) = (Vec::new(), [None; 2]);
    for step in 1..6 + random.below(25) {
        let (client, key, is_read) = (random.below(3), random.below(2), random.one_in(2));
        let end = if step > 2 && random.one_in(4) { pick(random, errors) } else { End::Ok };
        if !is_read && (end == End::Ok || end != End::Refused && random.one_in(2)) {
            store[key as usize] = Some(step + 10);
        }
        let value = if is_read { store[key as usize].filter(|_| end == End::Ok) } else { Some(step + 10) };
        all.push(Operation { client, key, is_read, value, start: step * 100, end });
    }
    let one = |is_read, value, start, end| Operation { client: 3, key: 2, is_read, value, start, end };
    if random.one_in(3) {
        all.extend([98, 99].map(|value| one(false, Some(value), 5_000 + 30 * (value - 98), End::Ok)));
        // Another client is just as quick.
        all.extend([5_000, 5_030].map(|start| Operation {
            client: 0,
            key: 3,
            ..one(false, Some(start), start, End::Ok)
        }));
        all.push(Operation { client: 1, ..one(true, Some(99 - u64::from(is_broken)), 8_000, End::Ok) });
        return all;
    }
    let is_refused = errors.contains(&End::Refused) && random.one_in(3);
    let is_seen = is_refused == is_broken;
    all.push(one(false, Some(99), 5_000, if is_refused { End::Refused } else { End::Ok }));
    all.push(one(true, is_seen.then_some(99), 8_000, End::Ok));
    all
}

fn pick<T: Copy>(random: &mut Numbers, all: &[T]) -> T {
    all[random.below(all.len() as u64) as usize]
}

/// A word without vowels, so that it isn't a real one.
fn nonsense(random: &mut Numbers) -> String {
    (0..6).map(|_| char::from(pick(random, b"bcdfghjklmpqvwxz"))).collect()
}

#[derive(Clone, Copy, PartialEq)]
enum Layout {
    Rows,
    EventRows,
    Objects,
    Lines,
    Jepsen,
}

#[derive(Clone)]
struct Style {
    layout: Layout,
    case: fn(&str) -> String,
    separator: &'static str,
    client: &'static str,
    verbs: [&'static str; 2],
    phases: [String; 2],
    error_name: &'static str,
    cut_off: String,
    refusal: String,
    missing: String,
    is_missing_an_error: bool,
    unit: TimeUnit,
    origin: u64,
    /// The milliseconds between two ticks of the clock.
    tick: u64,
    errors: Vec<End>,
    /// What the unfamiliar error means, if there is one.
    meaning: Option<ErrorMeaning>,
    has_odd_missing: bool,
    /// Whether a comment or a marker precedes the operations.
    has_preamble: bool,
    /// Whether a table quotes every cell, and has a column that is full of separators.
    is_quoted: bool,
    /// Whether Jepsen's events are listed client by client.
    is_grouped: bool,
}

impl Style {
    fn new(random: &mut Numbers) -> Self {
        let layout =
            pick(random, &[Layout::Rows, Layout::EventRows, Layout::Objects, Layout::Lines, Layout::Jepsen]);
        let phases = [
            ["call", "return"],
            ["enter", "exit"],
            ["tx", "rx"],
            ["->", "<-"],
            ["B", "E"],
            ["start", "stop"],
        ];
        let cut_offs =
            ["timed out", "connection reset by peer", "EOF", "broken pipe", "context deadline exceeded"];
        let cases: [fn(&str) -> String; 3] =
            [str::to_owned, str::to_uppercase, |word| word[..1].to_uppercase() + &word[1..]];
        let mut style = Self {
            layout,
            case: pick(random, &cases),
            separator: pick(random, &[",", ";", "\t"]),
            client: pick(random, &["", "web-", "#"]),
            verbs: pick(random, &[["put", "get"], ["write", "read"]]),
            phases: pick(random, &phases).map(str::to_owned),
            error_name: pick(random, &["error", "err", "reason"]),
            cut_off: pick(random, &cut_offs).to_owned(),
            refusal: pick(random, &["", "connection refused", "permission denied"]).to_owned(),
            missing: pick(random, &["", "(nil)", "redis: nil", "key not found"]).to_owned(),
            is_missing_an_error: false,
            unit: pick(random, &TimeUnit::ALL[..3]),
            origin: pick(random, &[0, 1_750_000_000_000]),
            tick: if layout == Layout::Jepsen { 1 } else { pick(random, &[1, 1, 250, 1_000]) },
            errors: vec![End::CutOff, End::Refused],
            meaning: None,
            has_odd_missing: false,
            has_preamble: random.one_in(4),
            is_quoted: random.one_in(3),
            is_grouped: random.one_in(2),
        };
        if layout == Layout::Jepsen {
            return style;
        }
        if layout == Layout::EventRows {
            style.errors.push(End::Abandoned);
        }
        if random.one_in(2) {
            style.phases = [nonsense(random), nonsense(random)];
        }
        match random.below(6) {
            0 => (style.cut_off, style.meaning) = (nonsense(random), Some(ErrorMeaning::Unknown)),
            1 => (style.refusal, style.meaning) = (nonsense(random), Some(ErrorMeaning::Failed)),
            2 => (style.missing, style.has_odd_missing) = (nonsense(random), true),
            _ => {}
        }
        style.is_missing_an_error = !style.missing.is_empty() && random.one_in(2);
        style
    }

    fn time(&self, milliseconds: u64) -> String {
        ((self.origin + milliseconds / self.tick * self.tick) * [1_000_000, 1_000, 1][self.unit as usize])
            .to_string()
    }

    /// The value, the outcome and the error of a response.
    fn response(&self, one: &Operation) -> [String; 3] {
        let value = one.value.map(|value| value.to_string());
        let (value, outcome, error) = match (one.end, value) {
            (End::Ok, None) if self.is_missing_an_error => (None, "failed", &*self.missing),
            (End::Ok, None) => (Some(self.missing.clone()), "ok", ""),
            (End::Ok, value) => (value, "ok", ""),
            (End::OkWithError, value) => (value, "ok", &*self.cut_off),
            (End::Refused, value) => (value, "failed", &*self.refusal),
            (End::CutOff | End::Abandoned, value) => (value, "failed", &*self.cut_off),
        };
        [value.unwrap_or_default(), (self.case)(outcome), error.to_owned()]
    }

    fn write(&self, operations: &[Operation]) -> String {
        let times = if self.layout == Layout::EventRows { ["event", "time"] } else { ["start", "end"] };
        let names =
            ["client", "op", "key", times[0], times[1], "value", "status", self.error_name].map(self.case);
        let mut rows = Vec::new();
        for (process, one) in operations.iter().enumerate() {
            let verb = (self.case)(self.verbs[usize::from(one.is_read)]);
            let [start, end] = [one.start, one.start + 20].map(|time| self.time(time));
            let head = [format!("{}{}", self.client, one.client), verb.clone(), format!("k{}", one.key)];
            let argument = one.value.filter(|_| !one.is_read);
            let mut row =
                |middle: [String; 2], tail: [String; 3]| rows.push([&head[..], &middle, &tail].concat());
            match self.layout {
                Layout::Rows | Layout::Objects | Layout::Lines => row([start, end], self.response(one)),
                Layout::EventRows => {
                    let argument = argument.map(|value| value.to_string()).unwrap_or_default();
                    row([(self.case)(&self.phases[0]), start], [argument, String::new(), String::new()]);
                    if one.end != End::Abandoned {
                        row([(self.case)(&self.phases[1]), end], self.response(one));
                    }
                }
                Layout::Jepsen => {
                    let kind = ["ok", "info", "info", "fail"][one.end as usize];
                    for (kind, value, time) in [("invoke", argument, start), (kind, one.value, end)] {
                        let (kind, key) = ((self.case)(kind), one.key);
                        let value = value.map_or("nil".to_owned(), |value| value.to_string());
                        rows.push(vec![format!(
                            "{{:process {process} :type :{kind} :f :{verb} :key {key} :value {value} :time {time} :index 0}}"
                        )]);
                    }
                }
            }
        }
        let object = |row: &Vec<String>| {
            let fields = names.iter().zip(row).filter(|(_, cell)| !cell.is_empty());
            let fields = fields.map(|(name, cell)| {
                (name.clone(), cell.parse::<u64>().map_or(cell.as_str().into(), Into::into))
            });
            serde_json::Value::Object(fields.collect()).to_string()
        };
        let line = |row: &Vec<String>| {
            let json =
                |cell: &String| cell.parse::<u64>().map_or(cell.as_str().into(), serde_json::Value::from);
            let is_read = row[1].eq_ignore_ascii_case(self.verbs[1]);
            let mut line = serde_json::json!({
                "process": row[0], "f": if is_read { "read" } else { "write" }, "key": row[2], "call": json(&row[3]),
                "return": json(&row[4]), "ok": row[6].eq_ignore_ascii_case("ok"),
            });
            line[if is_read { "out" } else { "value" }] = json(&row[5]);
            line[self.error_name] = json(&row[7]);
            line.to_string()
        };
        let cells = |(place, row): (usize, &Vec<String>)| {
            if !self.is_quoted {
                return row.join(self.separator);
            }
            let tags = if place == 0 { "tags".to_owned() } else { "1,2;3\t".repeat(20) + "4" };
            row.iter()
                .chain([&tags])
                .map(|cell| format!("\"{cell}\""))
                .collect::<Vec<_>>()
                .join(self.separator)
        };
        let lines: Vec<String> = match self.layout {
            Layout::Lines => rows.iter().map(line).collect(),
            Layout::Objects => rows.iter().map(object).collect(),
            Layout::Jepsen if self.is_grouped => {
                let events =
                    |client| rows.chunks(2).zip(operations).filter(move |(_, one)| one.client == client);
                (0..4).rev().flat_map(events).flat_map(|(pair, _)| pair.concat()).collect()
            }
            Layout::Jepsen => rows.concat(),
            _ => [names.to_vec()].iter().chain(&rows).enumerate().map(cells).collect(),
        };
        let preamble = match self.layout {
            Layout::Rows | Layout::EventRows if self.has_preamble => "#TYPE System.Object\n",
            Layout::Jepsen if self.has_preamble => "{:type :info :f :start-partition}\n",
            _ => "",
        };
        preamble.to_owned() + &lines.join("\n")
    }
}

#[test]
fn no_style_gives_a_wrong_result_and_the_named_option_gives_the_right_one() {
    let mut open = 0;
    for seed in 0..scaled(3_000) {
        let random = &mut Numbers(seed);
        let (style, is_broken) = (Style::new(random), random.one_in(2));
        let operations = operations(random, is_broken, &style.errors);
        let text = style.write(&operations);
        let opened = crate::formats::open(&text, Reading::default());
        let (_, mut history) = opened.unwrap_or_else(|problem| panic!("seed {seed}: {problem}\n{text}"));
        let is_stale = is_broken && operations[operations.len() - 1].value != Some(99);
        for (model, is_broken) in [("linearizable", is_broken), ("bounded-staleness", is_stale)] {
            let judge =
                |history: &Recording| history.judge(find(model).unwrap(), Bounds::default(), DEFAULT_BUDGET);
            let mut verdict = judge(&history);
            // Follow the advice, but only if the style does leave that question open.
            for _ in 0..3 {
                match (verdict.sentence(), style.meaning) {
                    _ if verdict.name() != "unknown" => break,
                    (why, Some(meaning)) if why.contains("--errors") => history.set_errors(meaning),
                    (why, _) if why.contains("--no-value") && style.has_odd_missing => {
                        history.set_no_value(&style.missing);
                    }
                    (why, Some(_)) if why.contains("--no-value") => history.set_no_value("none"),
                    (why, _) if why.contains("--time-unit") && style.origin == 0 => {
                        history.set_time_unit(style.unit);
                    }
                    _ => break,
                }
                (verdict, open) = (judge(&history), open + 1);
            }
            // Without a linearization to go by, only some orders of tied operations are tried.
            if model != "linearizable" && !is_broken && verdict.sentence() == DEPENDS_ON_TIES {
                assert_eq!(operations[operations.len() - 2].end as u8, End::Refused as u8, "seed {seed}");
                continue;
            }
            let expected = if is_broken { "broken" } else { "holds" };
            assert_eq!(verdict.name(), expected, "seed {seed}, {model}: {}\n{text}", verdict.sentence());
        }
    }
    assert!(open > scaled(120), "only {open} results were open");
}

#[test]
fn the_same_records_give_the_same_results_in_a_table_in_json_and_in_json_lines() {
    for seed in 0..scaled(1_500) {
        let random = &mut Numbers(seed);
        let style = Style::new(random);
        let (is_broken, errors) = (random.one_in(2), [End::CutOff, End::Refused]);
        let mut operations = operations(random, is_broken, &errors);
        let last = operations.iter_mut().rfind(|one| !one.is_read && one.key == 2).expect("there is one");
        last.end = pick(random, &[last.end, End::OkWithError]);
        let results = [Layout::Rows, Layout::Objects, Layout::Lines].map(|layout| {
            let text = Style { layout, ..style.clone() }.write(&operations);
            let (_, history) = crate::formats::open(&text, Reading::default()).expect(&text);
            let results = history.explain_all(Bounds::default(), DEFAULT_BUDGET);
            (results.into_iter().map(|(_, verdict, _)| verdict.name()).collect::<Vec<_>>(), text)
        });
        for (other, text) in &results[1..] {
            assert_eq!(&results[0].0, other, "seed {seed}:\n{}\n{text}", results[0].1);
        }
    }
}

#[test]
fn a_table_that_is_cut_off_before_its_last_cell_is_refused() {
    for seed in 0..scaled(500) {
        let random = &mut Numbers(seed);
        let style = Style { layout: Layout::Rows, is_quoted: false, ..Style::new(random) };
        let text = style.write(&operations(random, false, &[End::CutOff]));
        // Without its operation, the row of a client such as `#1` would be a comment.
        let (first, last) = (text.rfind('\n').unwrap() + 1, text.rfind(style.separator).unwrap());
        let first = first + text[first..].find(style.separator).unwrap() + 6;
        let cut = &text[..first + random.below((last - first) as u64) as usize];
        let why = crate::formats::open(cut, Reading::default()).map(drop).expect_err(cut);
        assert_eq!(why.line, cut.lines().count(), "seed {seed}: {why}");
    }
}
