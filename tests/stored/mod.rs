//! Links, assignments and tokens that people have stored must open with all their contents, and tokens must keep their grades.
//!
//! The fixtures in this folder were written by commit 384ee8ec, and `shared_browser.*` by c44e4007. Never regenerate them.
//! `addresses.txt` and `local_storage.tsv` are tested in `src/lab/shell/tests/returning/stored_formats.rs`. The browser tests that
//! import `support/stored.mjs` test the latter too, and `shared_browser.*`.

mod assignments;
mod links;

use netsplit_scenario::Scenario;
use serde_json::Value;

/// A stored text with its contents. In a fixture it is the line `KIND NAME TEXT`, followed by an indented line `FIELD JSON`
/// for each field.
struct Record {
    kind: &'static str,
    name: &'static str,
    text: &'static str,
    fields: Vec<(&'static str, Value)>,
}

impl Record {
    fn all_in(fixture: &'static str) -> Vec<Self> {
        let mut records = Vec::<Self>::new();
        for line in fixture.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (first, rest) = line.trim_start().split_once(' ').expect(line);
            if line.starts_with(' ') {
                records.last_mut().expect(line).fields.push((first, serde_json::from_str(rest).expect(line)));
            } else {
                let (name, text) = rest.split_once(' ').expect(line);
                records.push(Self { kind: first, name, text, fields: Vec::new() });
            }
        }
        records
    }

    /// Compares each of the record's fields with the field of that name in `contents`.
    fn assert_matches(&self, contents: &Value) {
        let Self { kind, name, fields, .. } = self;
        assert!(!fields.is_empty(), "{kind} {name} has no fields");
        for (field, frozen) in fields {
            let now = &contents[field];
            assert!(now == frozen, "{kind} {name}: `{field}` has changed\nfrom {frozen}\n  to {now}");
        }
    }
}

/// A scenario's fields, without the `revision`, because a reader may raise it, and without the upgrade's `group_commit`.
fn scenario_fields(scenario: &Scenario) -> Value {
    let mut fields = serde_json::to_value(scenario).expect("a scenario can be written as JSON");
    fields.as_object_mut().expect("a scenario is a table").remove("revision");
    for node in fields["nodes"].as_array_mut().expect("a scenario has nodes") {
        let group_commit = node.as_object_mut().expect("a node is a table").remove("group_commit");
        assert_eq!(group_commit, scenario.has_flush_time().then_some(Value::Bool(false)));
    }
    fields
}
