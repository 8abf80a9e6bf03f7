//! `netsplit protocols`: what every protocol says of itself.
//!
//! As JSON, `protocols` is a list of `id`, `title`, `summary`, `paper`, `shardable`, `parameters` (`id`, the `name` in scenarios,
//! `title`, `summary`, `kind`, and the bounds and default in a cluster of three nodes: `least`, `most`, `default` and `unit`, times in
//! milliseconds; for a choice `of` and `default`), `messages`, `timers` and `notes` (`name`, `summary`), `commands` (`id`,
//! `title`, `summary`, `done`, `target`: whether it is about another node), and, at the defaults in a cluster of three nodes,
//! `calls` (the kinds of operation that it carries out), `promises` and `contract`: `consistency`, `durability`, `reads` and
//! `writes` (how many `nodes` they need, and whether the `primary` has to be one) and `tolerances` (`fault`; `survives`,
//! whether the data stays correct, and `serves`, whether clients go on being served: each `"any"`, `"none"` or on how many
//! nodes; `then`).

use netsplit_protocols::{ALL, Entry};
use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Command, Configuration, Contract, Kind, Needs, Parameter, Range, Survives};
use netsplit_sim::time::Span;
use serde_json::{Value, json};

use crate::json;
use crate::reply::{Reply, table, wrapped};

/// The size of the cluster whose bounds, defaults and contract are shown.
const NODES: u16 = 3;

/// Describes one protocol, or all: to people in a few words.
pub(crate) fn describe(only: Option<&str>, as_json: bool) -> Reply {
    let mut chosen = ALL.iter().filter(|entry| only.is_none_or(|id| id == (entry.about)().id));
    if as_json {
        return Reply::good(json::print(json!({ "protocols": chosen.map(json_of).collect::<Vec<Value>>() })));
    }
    if let (Some(_), Some(entry)) = (only, chosen.next()) {
        return Reply::good(text_of(entry));
    }
    let row = |entry: &Entry| row([(entry.about)().id, (entry.about)().summary]);
    let list = table(&ALL.iter().map(row).collect::<Vec<_>>());
    Reply::good(format!("{list}\nFor details, name a protocol: netsplit protocols {}\n", (ALL[0].about)().id))
}

fn defaults(entry: &Entry) -> Configuration {
    let parameters = (entry.about)().parameters;
    parameters.iter().map(|parameter| parameter.range.default_value(NODES)).collect::<Vec<_>>().into()
}

fn contract(entry: &Entry) -> Contract {
    (entry.contract)(&defaults(entry), NODES)
}

fn promises(contract: &Contract) -> Vec<&'static str> {
    contract.promises.iter().map(|promise| promise.checker()).collect()
}

fn calls(entry: &Entry) -> Vec<&'static str> {
    (entry.calls)(&defaults(entry)).into_iter().map(CallKind::name).collect()
}

/// The name of a parameter in scenarios: a time has its unit behind it.
fn name(parameter: &Parameter) -> String {
    match parameter.range {
        Range::Time { .. } => format!("{}_ms", parameter.id),
        _ => parameter.id.to_owned(),
    }
}

fn json_of(entry: &Entry) -> Value {
    let about = (entry.about)();
    let contract = contract(entry);
    let kinds = |kinds: &[Kind]| -> Vec<Value> {
        kinds.iter().map(|kind| json!({ "name": kind.name, "summary": kind.summary })).collect()
    };
    let tolerances: Vec<Value> = (contract.tolerances.iter())
        .map(|t| {
            let much = |survives| match survives {
                Survives::Any => Value::from("any"),
                Survives::Nodes(nodes) => Value::from(nodes),
                Survives::Within(error) => Value::from(format!("{} ms", error.as_ms())),
                Survives::None => Value::from("none"),
            };
            let (survives, serves) = (much(t.survives), much(contract.serves(t.fault, NODES)));
            json!({ "fault": t.fault.id(), "survives": survives, "serves": serves, "then": t.then })
        })
        .collect();
    let commands: Vec<Value> = (about.commands.iter())
        .map(|c| json!({ "id": c.id, "title": c.title, "summary": c.summary, "done": c.done, "target": c.target }))
        .collect();
    json!({
        "id": about.id,
        "title": about.title,
        "summary": about.summary,
        "paper": about.paper,
        "shardable": entry.sharded.is_some(),
        "parameters": about.parameters.iter().map(parameter_json).collect::<Vec<_>>(),
        "calls": calls(entry),
        "messages": kinds(&about.messages),
        "timers": kinds(&about.timers),
        "notes": kinds(&about.notes),
        "commands": commands,
        "promises": promises(&contract),
        "contract": {
            "consistency": contract.consistency.name(),
            "durability": contract.durability(),
            "reads": needs_json(contract.reads),
            "writes": needs_json(contract.writes),
            "tolerances": tolerances,
        },
    })
}

fn needs_json(needs: Needs) -> Value {
    match needs {
        Needs::Any(nodes) => json!({ "primary": false, "nodes": nodes }),
        Needs::Primary(others) => json!({ "primary": true, "nodes": others + 1 }),
        Needs::Roles(roles) => json!({ "primary": false, "roles": roles }),
    }
}

pub(crate) fn parameter_json(parameter: &Parameter) -> Value {
    let mut value = json!({
        "id": parameter.id,
        "name": name(parameter),
        "title": parameter.title,
        "summary": parameter.summary,
    });
    let (least, most) = parameter.range.bounds(NODES);
    let default = parameter.range.default_value(NODES);
    let ms = |ns: u64| Value::from(Span(ns).as_ms());
    let counted = |kind: &str| json!({ "kind": kind, "least": least, "most": most, "default": default });
    let more = match &parameter.range {
        Range::Replicas { .. } => counted("replicas"),
        Range::Count { .. } => counted("count"),
        Range::Time { .. } => {
            json!({ "kind": "time", "least": ms(least), "most": ms(most), "default": ms(default) })
        }
        Range::Choice { of, .. } => json!({
            "kind": "choice",
            "of": of.iter().map(|choice| json!({ "id": choice.id, "title": choice.title })).collect::<Vec<_>>(),
            "default": choice(&parameter.range, default),
        }),
    };
    let unit = match parameter.range {
        Range::Time { .. } => "ms".into(),
        Range::Replicas { .. } => "nodes".into(),
        Range::Count { .. } | Range::Choice { .. } => Value::Null,
    };
    if let (Value::Object(value), Value::Object(more)) = (&mut value, more) {
        value.extend(more);
        value.insert("unit".to_owned(), unit);
    }
    value
}

fn choice(range: &Range, value: u64) -> &'static str {
    match range {
        Range::Choice { of, .. } => {
            usize::try_from(value).ok().and_then(|index| of.get(index)).map_or("", |choice| choice.id)
        }
        _ => "",
    }
}

fn text_of(entry: &Entry) -> String {
    let mut about = (entry.about)();
    // The flaws have their own table.
    about.parameters.retain(|parameter| !parameter.is_flaw());
    let contract = contract(entry);
    let mut out = format!("{}: {}\n", about.id, about.title);
    out.push_str(&(wrapped(about.summary, 2) + &wrapped(about.paper, 2)));
    section(&mut out, "parameter values default description", parameter_rows(&about.parameters));
    let flaws = entry.profile().flaws.iter().map(|flaw| row([flaw.id, flaw.explanation]));
    section(&mut out, "flaw description", flaws.collect());
    let list = |words: &[&str]| if words.is_empty() { "none".to_owned() } else { words.join(", ") };
    let rows = vec![
        row(["operations", &list(&calls(entry))]),
        row(["consistency", contract.consistency.name()]),
        row(["durability", &contract.durability()]),
        row(["reads need", &needs(contract.reads)]),
        row(["writes need", &needs(contract.writes)]),
        row(["guarantees", &list(&promises(&contract))]),
    ];
    section(&mut out, "", rows);
    let tolerances = contract.tolerances.iter().map(|t| {
        row([t.fault.id(), &survives(t.survives), &survives(contract.serves(t.fault, NODES)), t.then])
    });
    section(&mut out, "fault safe available effect", tolerances.collect());
    let kinds = |kinds: &[Kind]| kinds.iter().map(|kind| row([kind.name, kind.summary])).collect();
    section(&mut out, "message purpose", kinds(&about.messages));
    section(&mut out, "timer purpose", kinds(&about.timers));
    section(&mut out, "event meaning", kinds(&about.notes));
    let command = |c: &Command| row([c.id, if c.target { "a node" } else { "" }, c.summary]);
    section(&mut out, "command target effect", about.commands.iter().map(command).collect());
    let by_hand = contract.by_hand.iter().map(|by_hand| {
        let ends: Vec<&str> = by_hand.ends.iter().map(|promise| promise.checker()).collect();
        row([about.commands[usize::from(by_hand.command)].id, &ends.join(", "), by_hand.then])
    });
    section(&mut out, "command forfeits reason", by_hand.collect());
    out
}

fn row<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(str::to_owned).to_vec()
}

/// A blank line and a table under a head, one word for each column and the rest for the last; nothing if there are no rows.
pub(crate) fn section(out: &mut String, head: &str, rows: Vec<Vec<String>>) {
    let Some(first) = rows.first() else { return };
    out.push('\n');
    if head.is_empty() {
        out.push_str(&table(&rows));
    } else {
        let head = head.splitn(first.len(), ' ').map(str::to_owned).collect();
        out.push_str(&table(&[vec![head], rows].concat()));
    }
}

pub(crate) fn parameter_rows(parameters: &[Parameter]) -> Vec<Vec<String>> {
    let row = |parameter: &Parameter| {
        let (least, most) = parameter.range.bounds(NODES);
        let default = parameter.range.default_value(NODES);
        let (values, default) = match &parameter.range {
            Range::Replicas { .. } | Range::Count { .. } => {
                (format!("{least} to {most}"), default.to_string())
            }
            Range::Time { .. } => (
                format!("{} to {}", Span(least).as_ms(), Span(most).as_ms()),
                Span(default).as_ms().to_string(),
            ),
            Range::Choice { of, .. } => (
                of.iter().map(|choice| choice.id).collect::<Vec<_>>().join(" or "),
                choice(&parameter.range, default).to_owned(),
            ),
        };
        vec![name(parameter), values, default, parameter.summary.to_owned()]
    };
    parameters.iter().map(row).collect()
}

fn needs(needs: Needs) -> String {
    let nodes = |count: u16| if count == 1 { "node".to_owned() } else { "nodes".to_owned() };
    match needs {
        Needs::Any(count) => format!("any {count} {}", nodes(count)),
        Needs::Roles(roles) => roles.to_owned(),
        Needs::Primary(0) => "the primary".to_owned(),
        Needs::Primary(others) => format!("the primary and {others} other {}", nodes(others)),
    }
}

fn survives(survives: Survives) -> String {
    match survives {
        Survives::Any => "yes".to_owned(),
        Survives::Nodes(1) => "on 1 node".to_owned(),
        Survives::Nodes(nodes) => format!("on {nodes} nodes"),
        Survives::Within(error) => format!("up to {} ms", error.as_ms()),
        Survives::None => "no".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::tests::{json, netsplit};

    #[test]
    fn protocols_describe_themselves() {
        let list = &json(&netsplit(&["protocols", "--json"]))["protocols"];
        let list = list.as_array().expect("a list");
        assert_eq!(list.len(), netsplit_protocols::ALL.len());
        let quorum = list.iter().find(|protocol| protocol["id"] == "quorum").expect("there");
        let timeout = quorum["parameters"].as_array().expect("a list").iter().find(|p| p["id"] == "timeout");
        assert_eq!(timeout.expect("there")["name"], "timeout_ms");
        let keys =
            ["title", "summary", "paper", "calls", "messages", "timers", "notes", "commands", "promises"];
        for key in keys {
            assert!(!quorum[key].is_null(), "{key}");
        }
        for (protocol, entry) in list.iter().zip(netsplit_protocols::ALL) {
            assert_eq!(protocol["shardable"], entry.sharded.is_some(), "{}", protocol["id"]);
            let contract = &protocol["contract"];
            for key in ["consistency", "durability"] {
                assert!(
                    contract[key].as_str().is_some_and(|text| !text.is_empty()),
                    "{key} of {}",
                    protocol["id"]
                );
            }
            assert!(
                contract["reads"]["nodes"].as_u64().is_some_and(|nodes| nodes >= 1)
                    || contract["reads"]["roles"].is_string(),
                "{}",
                protocol["id"]
            );
            let tolerances = contract["tolerances"].as_array().expect("a list");
            let faults: Vec<_> =
                tolerances.iter().filter_map(|tolerance| tolerance["fault"].as_str()).collect();
            assert_eq!(faults, netsplit_sim::protocol::Fault::ALL.map(netsplit_sim::protocol::Fault::id));
            let survives = |value: &Value| value == "any" || value == "none" || value.as_u64().is_some();
            assert!(
                tolerances.iter().all(|tolerance| survives(&tolerance["survives"])),
                "{}",
                protocol["id"]
            );
            assert!(tolerances.iter().all(|tolerance| survives(&tolerance["serves"])), "{}", protocol["id"]);
        }
        let short = netsplit(&["protocols"]).out;
        for entry in netsplit_protocols::ALL {
            let about = (entry.about)();
            assert!(short.contains(&format!("  {} ", about.id)), "{short}");
            let text = netsplit(&["protocols", about.id]).out;
            assert!(text.contains(&format!("{}: {}\n", about.id, about.title)));
            let kinds = about.messages.iter().chain(&about.timers).chain(&about.notes).map(|kind| kind.name);
            for word in kinds.chain(about.commands.iter().map(|command| command.id)) {
                assert!(text.contains(&format!("\n  {word}")), "{word} of {}", about.id);
            }
        }
        let text = netsplit(&["protocols", "raft"]).out;
        for line in ["  timeout_ms", "  guarantees   ", "  consistency  linearizable", "  clock-skew      "] {
            assert!(text.contains(&format!("\n{line}")), "{line}\n{text}");
        }
    }
}
