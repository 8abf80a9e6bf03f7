//! Reads an exercise's `exercise.toml`.

use netsplit_scenario::format::fields::{Fields, Reader, whole};
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::format::{read, toml_tree};
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{ProtocolChoice, Step, StepAction, limits};
use netsplit_scenario::problem::one_of;
use netsplit_scenario::{Problem, Scenario, build};
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};

use crate::{Cost, Example, Exercise, FaultKind, Search, Test, TestStep, texts};

const MAX_ITEMS: usize = 60;
const DEFAULT_RUNS: u32 = 200;
const MAX_RUNS: u32 = 100_000;
/// The wait before a step, so that a diagram shows it apart from the previous one.
const DEFAULT_WAIT: Span = Span::from_ms(5);
const OPERATIONS: [CallKind; 4] = [CallKind::Read, CallKind::Write, CallKind::Add, CallKind::Cas];

impl Exercise {
    /// Reads the texts of `exercise.toml` and `starter.js`. `id` is the name of their folder.
    pub fn read(id: &str, text: &str, starter: &str) -> Result<Self, Vec<Problem>> {
        let (tree, reader) = (toml_tree::read(text)?, Reader::default());
        let mut fields = reader.table("", &tree);
        let is_word = id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        if !is_word || !(1..=limits::NAME).contains(&id.len()) {
            reader.add(None, "", texts::bad_id(limits::NAME, format_args!("{id:?}")));
        }
        let cluster = cluster(fields.get("run"))?;
        let checkers: Vec<_> = netsplit_checkers::ALL.iter().map(|checker| (checker.name, checker)).collect();
        let paragraph = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        let mut exercise = Self {
            id: id.to_owned(),
            number: fields.require_integer("number", texts::A_NUMBER),
            chapters: fields.values("chapters", MAX_ITEMS, texts::A_NUMBER, whole),
            title: required_text(&mut fields, "title"),
            question: fields.text("question"),
            task: required_text(&mut fields, "task"),
            details: fields
                .text("details")
                .split("\n\n")
                .map(paragraph)
                .filter(|text| !text.is_empty())
                .collect(),
            examples: fields.tables("examples", MAX_ITEMS, |fields| Example {
                code: required_text(fields, "code").trim().to_owned(),
                says: required_text(fields, "says"),
            }),
            hints: fields.values("hints", MAX_ITEMS, texts::A_TEXT, |value| text_of(value).map(paragraph)),
            lesson: paragraph(&fields.text("lesson")),
            starter: starter.to_owned(),
            guarantees: required(&mut fields, "guarantees", |fields, name| choices(fields, name, &checkers)),
            forbids_redirects: fields.boolean("forbids_redirects").unwrap_or(false),
            reference: fields.get("reference").map(|tree| reference(reader.table("reference", tree))),
            tests: required(&mut fields, "tests", |fields, name| {
                fields.tables(name, MAX_ITEMS, |fields| test(fields, &cluster))
            }),
            search: (fields.require("search", texts::A_TABLE))
                .map(|tree| search(reader.table("search", tree)))
                .unwrap_or_default(),
            cluster,
            random_runs: 0,
        };
        exercise.random_runs = exercise.search.runs;
        exercise.search.runs = exercise.second_edition_runs() + exercise.returning_shard_runs();
        fields.finish();
        let problems = reader.problems();
        if problems.is_empty() { Ok(exercise) } else { Err(problems) }
    }
}

/// The default cluster, changed by `[run]`. A list there replaces the default list.
fn cluster(changes: Option<&Tree>) -> Result<Scenario, Vec<Problem>> {
    let mut tree = toml_tree::read(include_str!("cluster.toml"))?;
    match (&mut tree.value, changes.map(|changes| &changes.value)) {
        (Value::Table(fields), Some(Value::Table(changes))) => {
            if let Some((name, tree)) =
                changes.iter().find(|(name, _)| matches!(&**name, "protocol" | "script"))
            {
                return Err(vec![Problem {
                    line: tree.line,
                    ..Problem::at(format!("run.{name}"), texts::NOT_IN_RUN)
                }]);
            }
            fields.retain(|(name, _)| changes.iter().all(|(changed, _)| changed != name));
            fields.extend(changes.iter().cloned());
        }
        (_, Some(_)) => return Err(vec![Problem::at("run", texts::expected(texts::A_TABLE))]),
        (_, None) => {}
    }
    let locate = |problems: Vec<Problem>| -> Vec<Problem> {
        let line = |field: &str| changes.and_then(|changes| changes.line_of(field).or(changes.line));
        let located =
            |one: Problem| Problem { line: line(&one.field), field: format!("run.{}", one.field), ..one };
        problems.into_iter().map(located).collect()
    };
    let mut cluster = read::scenario(&tree).map_err(locate)?;
    if cluster.clients.is_empty() {
        return Err(locate(vec![Problem::at("clients", texts::expected(texts::AN_ITEM))]));
    }
    cluster.clients.iter_mut().for_each(|client| client.pace = Pace::Silent);
    // A built-in protocol is enough to validate the cluster and the steps, and it needs no engine.
    cluster.protocol = ProtocolChoice::named("single");
    build(&cluster).map_err(locate)?;
    Ok(cluster)
}

fn reference(mut fields: Fields<'_>) -> Cost {
    let cost = Cost {
        read_ms: fields.require_number("read_ms"),
        update_ms: fields.require_number("update_ms"),
        messages_per_operation: fields.require_number("messages_per_operation"),
    };
    fields.finish();
    cost
}

fn search(mut fields: Fields<'_>) -> Search {
    let runs = |value: &Value| whole(value).filter(|runs| *runs <= MAX_RUNS);
    let amount =
        |value: &Value| whole(value).filter(|amount: &i64| amount.unsigned_abs() <= limits::AMOUNT as u64);
    let mut search = Search {
        runs: fields.value("runs", &texts::up_to(MAX_RUNS), runs).unwrap_or(DEFAULT_RUNS),
        operations: required(&mut fields, "operations", |fields, name| {
            choices(fields, name, &OPERATIONS.map(|kind| (kind.name(), kind)))
        }),
        amounts: fields.values("amounts", MAX_ITEMS, &texts::an_amount(limits::AMOUNT), amount),
        faults: choices(&mut fields, "faults", &FaultKind::ALL.map(|kind| (kind.id(), kind))),
        hits_clients: fields.boolean("client_links").unwrap_or(false),
    };
    if search.amounts.is_empty() {
        search.amounts = (1..10).collect();
    }
    fields.finish();
    search
}

fn test(fields: &mut Fields<'_>, cluster: &Scenario) -> Test {
    let (name, says) = (required_text(fields, "name"), fields.text("says"));
    let steps = required(fields, "steps", |fields, name| {
        let Some(list) = fields.get(name) else { return Vec::new() };
        let items = fields.reader().list(&fields.path(name), list, MAX_ITEMS);
        items.into_iter().map(|(path, tree)| step(fields.reader(), &path, tree, cluster)).collect()
    });
    Test { name, says, steps: steps.into_iter().flatten().collect() }
}

fn step(reader: &Reader, path: &str, tree: &Tree, cluster: &Scenario) -> Option<TestStep> {
    let (mut fields, names) = (reader.table(path, tree), Names::of(cluster));
    let nodes = one_of(names.nodes.iter().map(String::as_str));
    let when_stored = fields.value("when_stored", &nodes, |value| names.find(text_of(value)?)?.node());
    let after =
        fields.span("after_ms").unwrap_or(if when_stored.is_some() { Span::ZERO } else { DEFAULT_WAIT });
    let (is_concurrent, may_fail) = (fields.boolean("concurrent"), fields.boolean("may_fail"));
    let action = read::step_action(fields, &names)?;
    let is_request = matches!(action, StepAction::Do(Action::Operate(..)));
    let problem = if !is_request && (is_concurrent.is_some() || may_fail.is_some()) {
        Some(texts::ONLY_FOR_REQUESTS.to_owned())
    } else if after > limits::DELAY {
        Some(texts::WAIT_TOO_LONG.to_owned())
    } else {
        step_problem(&action, cluster)
    };
    if let Some(problem) = problem {
        reader.add(tree.line, path, problem);
    }
    let [is_concurrent, may_fail] = [is_concurrent, may_fail].map(|flag| flag.unwrap_or(false));
    Some(TestStep { when_stored, after, action, is_concurrent, may_fail })
}

/// A test may use only the faults that the driver can repair, and can't know a solution's messages.
fn step_problem(action: &StepAction, cluster: &Scenario) -> Option<String> {
    use Action::{
        Crash, CrashUnsynced, Cut, CutOneWay, Heal, HealAll, Isolate, Operate, Partition, Pause, Restart,
        Resume, SetClock,
    };
    match action {
        StepAction::Do(Operate(_, call)) if !OPERATIONS.contains(&call.kind()) => {
            Some(texts::UNSUPPORTED_STEP.to_owned())
        }
        StepAction::Command { command, target, .. } => {
            let is_move =
                (0..cluster.nodes.len().min(3)).any(|shard| *command == crate::search::move_command(shard));
            (!is_move || target.is_none()).then(|| texts::ONLY_MOVES.to_owned())
        }
        StepAction::EditMessage { from, to, nth, .. }
            if from.node().and(to.node()).is_some() || nth.is_none() =>
        {
            Some(texts::NAMES_A_KIND.to_owned())
        }
        StepAction::EditMessage { .. }
        | StepAction::SetLink { .. }
        | StepAction::Do(
            Operate(..) | Cut(..) | CutOneWay(..) | Heal(..) | HealAll | Partition(_) | Isolate(_) | Crash(_)
            | CrashUnsynced(_) | Restart(_) | Pause(_) | Resume(_) | SetClock(..),
        ) => {
            let script = vec![Step { at: Time::ZERO, action: action.clone() }];
            let problems = build(&Scenario { script, ..cluster.clone() }).err()?;
            problems.into_iter().next().map(|problem| problem.message)
        }
        _ => Some(texts::UNSUPPORTED_STEP.to_owned()),
    }
}

fn text_of(value: &Value) -> Option<&str> {
    if let Value::Text(text) = value { Some(text) } else { None }
}

fn required_text(fields: &mut Fields<'_>, name: &'static str) -> String {
    fields.require(name, texts::A_TEXT);
    let read = |value: &Value| text_of(value).filter(|text| !text.trim().is_empty()).map(str::to_owned);
    fields.value(name, texts::A_TEXT, read).unwrap_or_default()
}

/// Reads a list that must have an item.
fn required<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    read: impl FnOnce(&mut Fields<'_>, &'static str) -> Vec<T>,
) -> Vec<T> {
    let Some(tree) = fields.require(name, texts::AN_ITEM) else { return Vec::new() };
    if matches!(&tree.value, Value::List(items) if items.is_empty()) {
        fields.reader().add(tree.line, &fields.path(name), texts::expected(texts::AN_ITEM));
    }
    read(fields, name)
}

fn choices<T: Copy>(fields: &mut Fields<'_>, name: &'static str, known: &[(&str, T)]) -> Vec<T> {
    fields.values(name, MAX_ITEMS, &one_of(known.iter().map(|(id, _)| *id)), |value| {
        known.iter().find(|(id, _)| Some(*id) == text_of(value)).map(|(_, choice)| *choice)
    })
}
