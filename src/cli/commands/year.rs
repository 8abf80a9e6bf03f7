//! `netsplit year`: a design's availability over a year, as “Run a year” in the lab shows it.

use netsplit_experiments::trial;
use netsplit_experiments::year::{self, Assumptions, Combination, Forecast, Problem, Requests, Year, words};
use netsplit_scenario::Scenario;
use netsplit_scenario::describe::units;
use netsplit_scenario::metrics::availability::YEAR_S;
use netsplit_sim::time::Span;
use serde_json::{Value, json};

use crate::input::{ReadFile, open};
use crate::reply::{Reply, heading, table, wrapped};
use crate::{json, threads};

#[derive(Clone, Debug, PartialEq, clap::Args)]
pub(crate) struct YearOptions {
    /// The scenario: a file or a link.
    #[arg(value_name = "FILE|LINK")]
    source: String,
    /// The uptime of each node.
    #[arg(long, value_name = "PERCENT", default_value = "90", value_parser = percentage)]
    uptime: f64,
    /// The uptime of each site, if any.
    #[arg(long, value_name = "PERCENT", default_value = "99.9", value_parser = percentage)]
    site_uptime: f64,
    /// The time for each repair.
    #[arg(long, value_name = "TIME", default_value = "1d", value_parser = repair_time)]
    repair: Span,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn percentage(text: &str) -> Result<f64, &'static str> {
    let percent = text.trim_end_matches('%').parse::<f64>().ok();
    // 0.9 would be a fraction that was meant as 90%.
    percent
        .filter(|percent| (1.0..=100.0).contains(percent))
        .ok_or("expected a percentage from 1 to 100, such as 99.9")
}

/// A shorter repair could end before the failover does, and the runs don't show that.
fn repair_time(text: &str) -> Result<Span, &'static str> {
    let allowed = Span::from_s(60)..=Span::from_s(30 * 86_400);
    units::read_span(text)
        .filter(|time| allowed.contains(time))
        .ok_or("expected a time from 1min to 30d, such as 10min or 4h")
}

pub(crate) fn year(options: &YearOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let input = open(&options.source, read)?;
    let design = year::healthy(&input.scenario, input.end());
    let played = |design| play(design).map_err(|problem| format!("{}: {problem}\n", options.source));
    let year = played(&design)?;
    let (uptime, site_uptime) = (options.uptime / 100.0, options.site_uptime / 100.0);
    let assumptions = Assumptions { uptime, site_uptime, repair: options.repair };
    let forecast = year.forecast(assumptions);
    Ok(Reply::good(match options.json {
        true => json::print(as_json(&forecast, assumptions)),
        false => as_text([&played(&year::single_node(&design))?.forecast(assumptions), &forecast], options),
    }))
}

fn play(design: &Scenario) -> Result<Year, Problem> {
    let (plans, mut year, mut failure) = (year::plans(design)?, Year::new(design), None);
    threads::share(
        plans.len(),
        None,
        |part| trial::play(design.clone(), &plans[part]),
        |_, result| {
            result
                .map_err(Problem::Trial)
                .and_then(|outcome| year.add(&outcome))
                .map_err(|problem| failure = Some(problem))
                .is_ok()
        },
    );
    failure.map_or(Ok(year), Err)
}

fn as_json(forecast: &Forecast<'_>, assumptions: Assumptions) -> Value {
    let year = forecast.year;
    let combination = |Combination { nodes, probability, failed, pause_s }| {
        let down = (0..).zip(year.names()).filter(|(node, _)| nodes & 1 << node != 0).map(|(_, name)| name);
        json!({
            "down": down.collect::<Vec<_>>(), "probability": probability,
            "writes_served": 1.0 - failed[0], "reads_served": 1.0 - failed[1],
            "write_pause_s": pause_s[0], "read_pause_s": pause_s[1],
        })
    };
    let availability = |requests| 1.0 - forecast.downtime(requests);
    json!({
        "design": year.design, "uptime": assumptions.uptime,
        "site_uptime": year.has_sites().then_some(assumptions.site_uptime), "repair_s": assumptions.repair.as_ms() / 1_000.0,
        "crashes": forecast.crashes(), "repairs": forecast.repairs(), "urgent_repairs": forecast.urgent_repairs(),
        "write_availability": availability(Requests::Writes), "read_availability": availability(Requests::Reads),
        "is_bound": year.is_bound, "combinations": forecast.combinations().map(combination).collect::<Value>(),
    })
}

fn as_text(forecasts: [&Forecast<'_>; 2], options: &YearOptions) -> String {
    let forecast = forecasts[1];
    let reason = words::reason(forecast).map(|reason| format!(", {reason}")).unwrap_or_default();
    let row = |title: &str, cell: &dyn Fn(&Forecast<'_>) -> String| {
        [title.to_owned()].into_iter().chain(forecasts.map(cell)).collect()
    };
    let mut rows = vec![vec![String::new(), "one node".to_owned(), forecast.year.design.clone()]];
    for (title, requests) in [("Writes down", Requests::Writes), ("Reads down", Requests::Reads)] {
        rows.push(row(title, &|one| words::duration(one.downtime(requests))));
        rows.push(row("", &|one| words::nines(one.downtime(requests))));
        rows.push(row("", &|one| one.year.need(requests).map(|need| need.to_string()).unwrap_or_default()));
    }
    rows.extend([row("Repairs", &|one| words::times(one.repairs())), row("", &words::urgent)]);
    let mut groups = vec![["", "Time", "Writes", "Reads", ""].map(str::to_owned).to_vec()];
    for group in forecast.groups().into_iter().filter(|group| group.time > 0.0) {
        let [writes, reads] = group.failed.map(words::result);
        let cause = if group.is_due_to_sites { words::FAILED_SITE } else { "" };
        groups.push(vec![
            words::heading(group.down),
            words::duration(group.time),
            writes,
            reads,
            cause.to_owned(),
        ]);
    }
    let repair = format!("A repair takes {}.", words::duration(options.repair.as_ms() / 1_000.0 / YEAR_S));
    let notes =
        words::sum(forecast).into_iter().chain([repair, words::LEFT_OUT.to_owned()]).collect::<Vec<_>>();
    let sites = forecast.year.has_sites().then(|| format!(", and each site {}%", options.site_uptime));
    [
        wrapped(&format!("{}{reason}.", words::lead(forecast, true)), 0),
        heading(&format!(
            "One year, with each node up {}% of the time{}",
            options.uptime,
            sites.unwrap_or_default()
        )) + &table(&rows),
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
        let report = json(&with_files(
            &["year", "a.toml", "--uptime", "99%", "--site-uptime", "100", "--json"],
            FILES,
        ));
        assert!((report["write_availability"].as_f64().unwrap() - 0.970_299).abs() < 1e-6, "{report}");
        assert!((report["read_availability"].as_f64().unwrap() - 0.99).abs() < 1e-6, "{report}");
        let combinations = report["combinations"].as_array().unwrap();
        assert_eq!((combinations.len(), &combinations[2]["down"][0]), (8, &"London".into()));
        let text = with_files(&["year", "a.toml"], FILES).out;
        assert!(
            text.starts_with("Writes are down 100 days a year, because a write needs all 3 nodes."),
            "{text}"
        );
    }

    #[test]
    fn a_fraction_is_not_taken_for_a_percentage() {
        let reply = with_files(&["year", "a.toml", "--uptime", "0.9"], FILES);
        assert!(reply.error.contains("expected a percentage from 1 to 100"), "{}", reply.error);
    }
}
