//! Exports a run as one JSON file, with its scenario, its link, its history, its metrics and its check
//! results. The field names match those of `netsplit run --json`.

use netsplit_checkers::Observations;
use netsplit_checkers::history::observation::{Call, Outcome};
use netsplit_scenario::Session;
use netsplit_scenario::describe::Names;
use netsplit_sim::history::{Operation, Outcome as SimOutcome};
use netsplit_sim::ids::{OpId, Value as Held};
use serde_json::{Map, Value, json};

/// The version of the file format. Each version has a fixed set of fields.
const FORMAT_VERSION: u32 = 1;

pub fn write(session: &mut Session) -> String {
    let metrics: Map<String, Value> =
        session.metrics().list().iter().map(|metric| (metric.name.clone(), metric.value.into())).collect();
    let verdicts: Vec<Value> = (session.check_results().iter())
        .map(|(name, verdict)| {
            json!({ "name": name, "state": verdict.name(), "sentence": verdict.sentence() })
        })
        .collect();
    let history = session.cluster().history();
    let sessions = Names::of(session.scenario()).clients;
    let seen = Observations { sessions, ..Observations::from_history(history) };
    let of_run = |one: &Operation| {
        let mut fields = operation(&seen, one.id);
        // Null if the client answered from its cache.
        fields.insert("node".to_owned(), one.node.map(|node| session.name_of(node.into())).into());
        fields.extend(one.query.map(|query| ("query".to_owned(), query.0.into())));
        // Keep every value in the response, even if a Byzantine node returned the same value twice.
        if let SimOutcome::Values(id) = one.outcome {
            fields.insert(
                "found".to_owned(),
                history.values(id).iter().map(|value| value.live().map(|value| value.0)).collect(),
            );
        }
        Value::Object(fields)
    };
    let operations: Vec<Value> = history.operations.iter().map(of_run).collect();
    let file = json!({
        "netsplit": env!("CARGO_PKG_VERSION"),
        "form": FORMAT_VERSION,
        "title": session.scenario().title,
        "protocol": session.about().id,
        "seed": session.scenario().seed,
        "time_ns": session.now().0,
        "hash": format!("{:016x}", session.hash()),
        "link": session.link().ok(),
        "full": session.is_full(),
        // Every valid scenario can be serialised. A number that JSON can't represent would become null.
        "scenario": serde_json::to_value(session.scenario()).unwrap_or_default(),
        "history": operations,
        "metrics": metrics,
        "verdicts": verdicts,
    });
    format!("{file:#}\n")
}

/// An operation as JSON. Run files and the command line's output share this format.
pub fn operation(seen: &Observations, id: OpId) -> Map<String, Value> {
    let operation = &seen.operations[id.index()];
    let held = |value: Held| match seen.number(value).filter(|_| !seen.texts.contains(&value)) {
        Some(number) => Value::from(number),
        None => seen.value_name(value).into(),
    };
    let maybe = |value: Option<Held>| value.map_or(Value::Null, held);
    let (kind, call) = match operation.call {
        Call::Read => ("read", vec![]),
        Call::Write(value) => ("write", vec![("value", maybe(value))]),
        Call::Cas { from, to } => ("cas", vec![("from", maybe(from)), ("to", maybe(to))]),
        Call::Append(value) => ("append", vec![("value", maybe(value))]),
        Call::Add(amount) => ("add", vec![("amount", amount.into())]),
        Call::Insert(value) => ("insert", vec![("value", held(value))]),
        Call::Remove(value) => ("remove", vec![("value", held(value))]),
    };
    let (outcome, found) = match operation.outcome {
        Outcome::Pending => ("pending", None),
        Outcome::Read(value) => ("read", Some(maybe(value))),
        Outcome::Values(id) => {
            ("read", Some(seen.values_of(id).iter().map(|value| maybe(value.live())).collect()))
        }
        Outcome::Done if matches!(operation.call, Call::Cas { .. }) => ("swapped", None),
        Outcome::Done => ("written", None),
        Outcome::NotSwapped => ("not-swapped", None),
        Outcome::Refused => ("refused", None),
        Outcome::Unknown => ("unknown", None),
    };
    let mut fields = vec![
        ("operation", id.0.into()),
        ("client", seen.session_name(operation.session).into()),
        ("kind", kind.into()),
        ("key", seen.key_name(operation.key).into()),
        ("outcome", outcome.into()),
    ];
    fields.extend(call);
    fields.extend(found.map(|found| ("found", found)));
    if seen.clock {
        let returned = operation.returned.map(|_| operation.returned_at.0);
        fields.extend([("called_ns", operation.invoked_at.0.into()), ("returned_ns", returned.into())]);
    }
    fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::{Scenario, link};
    use netsplit_sim::time::Time;

    use super::*;

    #[test]
    fn the_file_holds_the_run_and_a_link_that_replays_it() {
        let mut session = Session::new(Scenario::default()).expect("valid");
        session.seek(Time(2_000_000_000), u64::MAX);
        let text = write(&mut session);
        let file: Value = serde_json::from_str(&text).expect("it is JSON");
        assert_eq!(file["hash"], format!("{:016x}", session.hash()));
        assert_eq!(file["time_ns"], 2_000_000_000u64);
        let scenario: Scenario = serde_json::from_value(file["scenario"].clone()).expect("it reads back");
        assert_eq!(&scenario, session.scenario());
        let shared = link::decode(file["link"].as_str().expect("short enough")).expect("it opens");
        assert_eq!((shared.scenario, shared.hash), (scenario, Some(session.hash())));
        let operations = file["history"].as_array().expect("a list");
        let history = session.cluster().history();
        assert!(operations.len() > 5 && operations.len() == history.operations.len());
        let read = operations.iter().find(|one| one["outcome"] == "read").expect("some read ended");
        assert!(read.get("found").is_some() && read["kind"] == "read" && read["client"] == "c1");
        assert!(file["metrics"]["read.p50_ms"].is_number() && file["verdicts"][0]["state"].is_string());
    }
}
