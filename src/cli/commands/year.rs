//! `netsplit year`: a design's availability over a year, as “Run a year” in the lab shows it.

use netsplit_experiments::trial;
use netsplit_experiments::year::{self, Combination, Problem, Requests, Year, words};
use netsplit_scenario::Scenario;
use serde_json::{Value, json};

use crate::input::{ReadFile, open};
use crate::reply::{Reply, heading, table, wrapped};
use crate::{json, threads};

#[derive(Clone, Debug, PartialEq, clap::Args)]
pub(crate) struct YearOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    source: String,
    /// How much of the time each node is up.
    #[arg(long, value_name = "PERCENT", default_value = "90", value_parser = percentage)]
    uptime: f64,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn percentage(text: &str) -> Result<f64, &'static str> {
    let percent = text.trim_end_matches('%').parse::<f64>().ok();
    // 0.9 would be a fraction that was meant as 90%.
    percent
        .filter(|percent| (1.0..100.0).contains(percent))
        .ok_or("expected a percentage from 1 to below 100, such as 99.9")
}

pub(crate) fn year(options: &YearOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let input = open(&options.source, read)?;
    let design = year::healthy(&input.scenario, input.end());
    let played = |design| play(design).map_err(|problem| format!("{}: {problem}\n", options.source));
    let year = played(&design)?;
    Ok(Reply::good(match options.json {
        true => json::print(as_json(&year, options.uptime / 100.0)),
        false => as_text([&played(&year::single_node(&design))?, &year], options.uptime),
    }))
}

fn play(design: &Scenario) -> Result<Year, Problem> {
    let (plans, mut year, mut failure) = (year::plans(design)?, Year::new(design), None);
    threads::share(
        plans.len(),
        None,
        |part| trial::play(design.clone(), &plans[part]),
        |_, result| {
            result.map(|outcome| year.add(&outcome)).map_err(|problem| failure = Some(problem)).is_ok()
        },
    );
    failure.map_or(Ok(year), |failure| Err(Problem::Trial(failure)))
}

fn as_json(year: &Year, uptime: f64) -> Value {
    let combination = |Combination { order, failed, pause_s }| {
        let down = (0..).zip(year.names()).filter(|(node, _)| order.contains(node)).map(|(_, name)| name);
        json!({
            "down": down.collect::<Vec<_>>(), "probability": year.probability(order.len(), uptime),
            "writes_served": 1.0 - failed[0], "reads_served": 1.0 - failed[1],
            "write_pause_s": pause_s[0], "read_pause_s": pause_s[1],
        })
    };
    let availability = |requests| 1.0 - year.downtime(requests, uptime);
    json!({
        "design": year.design, "uptime": uptime, "crashes": year.crashes(uptime),
        "write_availability": availability(Requests::Writes), "read_availability": availability(Requests::Reads),
        "combinations": year.combinations().map(combination).collect::<Value>(),
    })
}

fn as_text(years: [&Year; 2], percent: f64) -> String {
    let (uptime, year) = (percent / 100.0, years[1]);
    let lead = words::lead(Requests::Writes, year.downtime(Requests::Writes, uptime), true);
    let reason = words::reason(year, uptime).map(|reason| format!(", {reason}")).unwrap_or_default();
    let row = |title: &str, cell: &dyn Fn(&Year) -> String| {
        [title.to_owned()].into_iter().chain(years.map(cell)).collect()
    };
    let mut rows = vec![vec![String::new(), "one node".to_owned(), year.design.clone()]];
    for (title, requests) in [("Writes down", Requests::Writes), ("Reads down", Requests::Reads)] {
        rows.push(row(title, &|year| words::duration(year.downtime(requests, uptime))));
        rows.push(row("", &|year| words::nines(year.downtime(requests, uptime))));
        rows.push(row("", &|year| year.need(requests).map(|need| need.to_string()).unwrap_or_default()));
    }
    let mut groups = vec![["", "Time", "Writes", "Reads"].map(str::to_owned).to_vec()];
    for group in year.groups(uptime) {
        let [writes, reads] = group.failed.map(words::result);
        groups.push(vec![words::heading(group.down), words::duration(group.time), writes, reads]);
    }
    let notes =
        words::sum(year, uptime).into_iter().chain([words::ASSUMPTIONS.to_owned()]).collect::<Vec<_>>();
    [
        wrapped(&format!("{lead}{reason}."), 0),
        heading(&format!("One year, with each node up {percent}% of the time")) + &table(&rows),
        heading("By the number of failed nodes") + &table(&groups),
        format!("\n{}", wrapped(&notes.join(" "), 0)),
    ]
    .concat()
}

#[cfg(test)]
mod tests {
    use crate::tests::{json, with_files};

    const FILES: &[(&str, &str)] =
        &[("a.toml", include_str!("../../../static/runs/replication/three-cities.toml"))];

    #[test]
    fn it_prints_the_availability_and_every_combination() {
        let report = json(&with_files(&["year", "a.toml", "--uptime", "99%", "--json"], FILES));
        assert!((report["write_availability"].as_f64().unwrap() - 0.970_299).abs() < 1e-6, "{report}");
        assert!((report["read_availability"].as_f64().unwrap() - 0.99).abs() < 1e-6, "{report}");
        let combinations = report["combinations"].as_array().unwrap();
        assert_eq!((combinations.len(), &combinations[2]["down"][0]), (8, &"London".into()));
        let text = with_files(&["year", "a.toml"], FILES).out;
        assert!(
            text.starts_with("Writes are down 99 days a year, because a write needs all 3 nodes."),
            "{text}"
        );
    }

    #[test]
    fn a_fraction_is_not_taken_for_a_percentage() {
        let reply = with_files(&["year", "a.toml", "--uptime", "0.9"], FILES);
        assert!(reply.error.contains("expected a percentage from 1 to below 100"), "{}", reply.error);
    }
}
