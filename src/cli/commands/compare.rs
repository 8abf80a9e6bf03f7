//! `netsplit compare`: the lab's table of all replication modes.

use netsplit_experiments::all_modes::{Column, Comparison, Row, Table};
use netsplit_experiments::trial::Outcome;
use serde_json::{Value, json};

use crate::input::{ReadFile, open};
use crate::json;
use crate::reply::{INCONCLUSIVE, Reply, heading, table, wrapped};

#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub(crate) struct CompareOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    source: String,
    /// Replace the faults by cutting off the leader’s site.
    #[arg(long)]
    cut_off_leader: bool,
    /// Print CSV.
    #[arg(long, conflicts_with = "json")]
    csv: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

pub(crate) fn compare(options: &CompareOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let results = Comparison::new(&open(&options.source, read)?.scenario, options.cut_off_leader).finish();
    let out = match options {
        CompareOptions { json: true, .. } => json::print(as_json(&results)),
        CompareOptions { csv: true, .. } => results.csv(),
        _ => as_text(&results),
    };
    let code = if results.has_stopped_runs { INCONCLUSIVE } else { 0 };
    Ok(Reply { code, ..Reply::good(out) })
}

fn as_json(results: &Table) -> Value {
    let run = |run: &Outcome| {
        let numbers = Column::ALL.map(|column| (column.id(), json!(column.value(run))));
        numbers.into_iter().chain([("link", json!(run.meters.link))]).collect::<Value>()
    };
    let mode = |row: &Row| {
        let half = |half: usize| row.runs.as_ref().ok().map(|runs| run(&runs[half]));
        json!({
            "id": row.mode, "name": row.name, "guarantee": row.guarantee(), "notes": row.notes,
            "problem": row.runs.as_ref().err(), "without_faults": half(0), "with_faults": half(1),
        })
    };
    let (modes, summary) =
        (results.rows.iter().map(mode).collect::<Value>(), results.summary().map(|parts| parts.join(" ")));
    json!({ "faults": results.halves[1], "notes": results.notes, "summary": summary, "modes": modes })
}

fn as_text(results: &Table) -> String {
    let guarantee =
        |row: &Row| vec![row.label(), row.runs.as_ref().err().map_or_else(|| row.guarantee(), String::clone)];
    let mut text = heading("Guarantees") + &table(&results.rows.iter().map(guarantee).collect::<Vec<_>>());
    let line = |first: String, cell: &dyn Fn(Column) -> String| {
        [first].into_iter().chain(Column::ALL.map(cell)).collect::<Vec<_>>()
    };
    for (half, title) in results.halves.iter().enumerate() {
        let mut lines =
            [0, 1].map(|part| line(String::new(), &|column| column.heading()[part].to_owned())).to_vec();
        for row in &results.rows {
            lines.extend(
                row.runs
                    .iter()
                    .map(|runs| line(row.label(), &|column| results.tile(&runs[half], column).text)),
            );
        }
        text += &(heading(title) + &table(&lines));
    }
    let notes = format!("Times in brackets leave out unserved requests. {}", results.footnotes());
    for paragraph in
        results.summary().map(|parts| parts.join(" ")).into_iter().chain([notes, Table::METHOD.to_owned()])
    {
        text += &format!("\n{}", wrapped(&paragraph, 0));
    }
    text.trim_start().to_owned()
}

#[cfg(test)]
mod tests {
    use crate::tests::{SCENARIO, json, netsplit, with_files};

    #[test]
    #[ignore = "slow"]
    fn the_link_of_a_run_replays_its_numbers() {
        let report = json(&with_files(&["compare", "a.toml", "--json"], &[("a.toml", SCENARIO)]));
        let cell = &report["modes"][0]["without_faults"];
        let run = json(&netsplit(&["run", cell["link"].as_str().unwrap(), "--window", "5s..15s", "--json"]));
        assert!(cell["write_ms"].is_number() && run["replay"] == "verified");
        assert_eq!(cell["write_ms"], run["window"]["metrics"]["meters.write_ms"]);
    }
}
