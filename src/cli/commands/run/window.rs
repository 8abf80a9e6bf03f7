//! `netsplit run --window`: the metrics of a part of the run, including those of the lab's meters.

use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::time::Time;

use crate::arguments::{spelled, time};

pub(crate) fn parse(text: &str) -> Result<Window, String> {
    let (from, to) = text.split_once("..").ok_or("expected two times such as 5s..10s")?;
    let window = Window { from: time(from)?, to: time(to)? };
    if window.from <= window.to { Ok(window) } else { Err("expected the earlier time first".to_owned()) }
}

/// How far to play. The run is extended to the end of the window, unless `--until` was given.
pub(super) fn until(given: Option<Time>, default: Time, window: Option<Window>) -> Result<Time, String> {
    let end = window.map_or(Time::ZERO, |window| window.to);
    match given {
        Some(until) if until < end => Err(format!(
            "--window ends at {}, after --until {}; expected a window within the run",
            spelled(end),
            spelled(until)
        )),
        _ => Ok(given.unwrap_or(default.max(end))),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;
    use crate::tests::{SCENARIO, perform};

    #[test]
    fn a_window_is_two_times_in_order() {
        assert_eq!(parse("1.5s..2s"), Ok(Window { from: Time(1_500_000_000), to: Time(2_000_000_000) }));
        for (text, expected) in [("2s", "two times"), ("2s..1s", "earlier time"), ("1..2s", "a time such as")]
        {
            assert!(parse(text).is_err_and(|problem| problem.contains(expected)), "{text}");
        }
    }

    #[test]
    fn the_run_covers_the_window() {
        let window = parse("11s..12s").ok();
        assert_eq!(until(None, Time(10), window), Ok(Time(12_000_000_000)));
        assert!(
            until(Some(Time(10)), Time(10), window).is_err_and(|problem| problem.contains("ends at 12s"))
        );
    }

    #[test]
    fn a_window_adds_its_metrics_and_leaves_the_others_alone() {
        let read = |_: &str| Ok(Some(SCENARIO.to_owned()));
        let words = |line: &str| line.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
        let json =
            |line: &str| serde_json::from_str::<Value>(&perform(&words(line), &read).out).expect("JSON");
        let (whole, part) = (json("run a.toml --json"), json("run a.toml --json --window 1s..2s"));
        assert_eq!((&whole["metrics"], &whole["window"]), (&part["metrics"], &Value::Null));
        let operations = |metrics: &Value| metrics["operations"].as_f64().expect("a count");
        assert!(operations(&part["window"]["metrics"]) < operations(&part["metrics"]) / 5.0);
        assert!(part["window"]["metrics"]["meters.availability"].is_number());
        assert!(perform(&words("run a.toml --window 1s..2s"), &read).out.contains("Fresh reads"));
    }
}
