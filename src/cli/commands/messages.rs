//! `netsplit messages`: what a committed write costs in messages, measured, beside what the literature says.
//!
//! [`netsplit_scenario::message_cost`] has the rule by which a message belongs to a write. As JSON, `messages` is a list of
//! `protocol`, `setting`, `nodes`, `counted` (which messages), `formula`, `expected`, `measured`, `difference`, `source` (`null`
//! where nobody has written down what the literature says), and of each write `between_nodes`, `requests` and `answers`;
//! `background_per_s`; `writes`.

use netsplit_protocols::profile::{Counted, WriteCost};
use netsplit_scenario::Problem;
use netsplit_scenario::message_cost::{Cost, describe_counted, measure};
use serde_json::{Value, json};

use crate::json;
use crate::reply::{Reply, table, wrapped};

struct Row {
    protocol: &'static str,
    /// `None` for a protocol of which nobody has written down what the literature says.
    setting: Option<&'static WriteCost>,
    cost: Cost,
}

pub(crate) fn messages(nodes: u16, as_json: bool) -> Result<Reply, String> {
    let rows = rows(nodes).map_err(|problem| format!("{problem}\n"))?;
    if as_json {
        let list: Vec<Value> = rows.iter().map(|row| row.json(nodes)).collect();
        return Ok(Reply::good(json::print(json!({ "messages": list }))));
    }
    let head = ["protocol", "setting", "expected", "measured", "background"].map(str::to_owned).to_vec();
    let mut cells = vec![head];
    cells.extend(rows.iter().map(|row| row.cells(nodes)));
    let mut out = wrapped(
        &format!(
            "Messages for each committed write in a cluster of n = {nodes} nodes without faults, and background \
             messages per second."
        ),
        0,
    );
    let table = table(&cells);
    let mut lines = table.lines();
    out.push_str(&format!("\n{}\n", lines.next().unwrap_or_default()));
    for (line, row) in lines.zip(&rows) {
        out.push_str(&format!("{line}\n{}", wrapped(&row.note(), 6)));
    }
    Ok(Reply::good(out))
}

fn rows(nodes: u16) -> Result<Vec<Row>, Problem> {
    let mut entries: Vec<_> = netsplit_protocols::ALL.iter().collect();
    entries.sort_by_key(|entry| entry.profile().cost_rank);
    let mut rows = Vec::new();
    for entry in entries {
        let (protocol, published) = ((entry.about)().id, entry.profile().write_costs);
        for setting in published {
            rows.push(Row {
                protocol,
                setting: Some(setting),
                cost: measure(entry, nodes, setting.parameters)?,
            });
        }
        if published.is_empty() {
            rows.push(Row { protocol, setting: None, cost: measure(entry, nodes, &[])? });
        }
    }
    Ok(rows)
}

impl Row {
    fn counted(&self) -> Counted {
        self.setting.map_or(Counted::Nodes, |setting| setting.counted)
    }

    fn measured(&self) -> f64 {
        self.cost.counted(self.counted())
    }

    fn expected(&self, nodes: u16) -> Option<u64> {
        self.setting.map(|setting| (setting.expected)(u64::from(nodes)))
    }

    fn cells(&self, nodes: u16) -> Vec<String> {
        let expected = self.setting.zip(self.expected(nodes)).map(|(setting, number)| {
            let number = number.to_string();
            if setting.formula == number { number } else { format!("{} = {number}", setting.formula) }
        });
        vec![
            self.protocol.to_owned(),
            self.setting.map_or("defaults", |setting| setting.title).to_owned(),
            expected.unwrap_or_default(),
            number(self.measured()),
            format!("{:.1} per s", self.cost.background_per_s),
        ]
    }

    /// Which messages are counted, and who says how many there should be.
    fn note(&self) -> String {
        let source = self.setting.map_or_else(String::new, |setting| format!("; {}", setting.source));
        format!("{}{source}", describe_counted(self.counted()))
    }

    fn json(&self, nodes: u16) -> Value {
        let (measured, expected) = (self.measured(), self.expected(nodes));
        json!({
            "protocol": self.protocol,
            "setting": self.setting.map(|setting| setting.title),
            "nodes": nodes,
            "counted": describe_counted(self.counted()),
            "formula": self.setting.map(|setting| setting.formula),
            "expected": expected,
            "measured": measured,
            "difference": expected.map(|expected| measured - expected as f64),
            "background_per_s": self.cost.background_per_s,
            "writes": self.cost.writes,
            "between_nodes": self.cost.between_nodes,
            "requests": self.cost.requests,
            "answers": self.cost.answers,
            "source": self.setting.map(|setting| setting.source),
        })
    }
}

fn number(number: f64) -> String {
    if number.fract() == 0.0 { format!("{number:.0}") } else { format!("{number:.2}") }
}

#[cfg(test)]
mod tests {
    use crate::tests::{json, netsplit};

    #[test]
    fn protocols_are_listed_by_their_rank() {
        let mut protocols: Vec<&str> =
            super::rows(3).expect("valid").iter().map(|row| row.protocol).collect();
        protocols.dedup();
        let ranked = ["single", "primary-backup", "quorum", "abd", "raft", "gossip", "two-phase-commit"];
        assert!(protocols.starts_with(&ranked), "{protocols:?}");
    }

    #[test]
    fn messages_are_measured_beside_the_formula() {
        let report = json(&netsplit(&["messages", "--nodes", "4", "--json"]));
        let list = report["messages"].as_array().expect("a list");
        let row = list.iter().find(|row| row["setting"] == "synchronous").expect("a row");
        assert_eq!(
            (&row["expected"], &row["measured"], &row["difference"]),
            (&8.into(), &8.into(), &0.into())
        );
        assert_eq!(
            (&row["between_nodes"], &row["requests"], &row["writes"]),
            (&6.into(), &1.into(), &20.into())
        );
        let text = netsplit(&["messages", "--nodes", "4"]).out;
        assert!(text.starts_with("Messages for each committed write in a cluster of n = 4 nodes"), "{text}");
        let line = text.lines().find(|line| line.contains("  synchronous ")).expect("a line");
        let cells: Vec<&str> = line.split("  ").filter(|cell| !cell.is_empty()).map(str::trim).collect();
        assert_eq!(cells[..4], ["primary-backup", "synchronous", "2n = 8", "8"]);
        assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
    }
}
