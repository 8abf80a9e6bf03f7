//! `netsplit validate real-systems`: compares the examples with the recording of the real programs.
//!
//! As JSON, each point has `id`, `title`, `measure`, `unit`, `real` and `simulated` (each with `median`, `least`, `most` and
//! `runs`, where `null` means never), `within`, `agrees`, `note` (the known reason for a difference) and `link`.

use netsplit_experiments::real_systems::{Comparison, ID, Measure, Point, Spread, TITLE, built_in};
use serde_json::{Value, json};

use crate::input::ReadFile;
use crate::reply::{table, wrapped};

/// Uses the files in a checkout of the repository, or else the built-in ones.
pub(super) fn compare(checkout: Option<&str>, read: ReadFile<'_>) -> Result<Comparison, String> {
    let read = |path: &str| {
        let Some(checkout) = checkout else { return built_in(path) };
        let path = format!("{}/{path}", checkout.trim_end_matches('/'));
        read(&path)?.ok_or_else(|| format!("{path}: no such file; --from expects a checkout of Netsplit"))
    };
    Comparison::run(&read).map_err(|error| format!("{}\n", error.trim_end()))
}

pub(super) fn json_of(comparison: &Comparison) -> Vec<Value> {
    let side = |Spread { median, least, most, runs }| json!({ "median": median, "least": least, "most": most, "runs": runs });
    let point = |point: &Point| {
        let about = point.measure.about();
        json!({
            "id": point.id,
            "title": point.title,
            "measure": about.id,
            "unit": about.unit,
            "real": side(point.real),
            "simulated": side(point.simulated),
            "within": point.measure.tolerance(point.real.median),
            "agrees": point.agrees(),
            "note": comparison.reason(point).unwrap_or_default(),
            "link": point.link,
        })
    };
    comparison.points.iter().map(point).collect()
}

pub(super) fn text_of(comparison: &Comparison) -> String {
    let mut text = format!("{ID}: {TITLE}\n");
    text.extend(comparison.method.iter().map(|paragraph| wrapped(paragraph, 0)));
    for measure in Measure::ALL {
        let about = measure.about();
        let unit = if about.unit.is_empty() { String::new() } else { format!(" ({})", about.unit) };
        let head = ["point", "real", "simulated", ""].map(str::to_owned).to_vec();
        let rows: Vec<_> =
            [head].into_iter().chain(comparison.of(measure).map(|point| row(comparison, point))).collect();
        text += &format!("\n{}{unit}, with a tolerance of {}\n{}", about.title, about.within, table(&rows));
    }
    text.push('\n');
    let notes = (1..).zip(&comparison.differences);
    text.extend(notes.map(|(number, known)| wrapped(&format!("[{number}] {}", known.reason), 2)));
    text.extend(comparison.surprises().iter().map(|surprise| wrapped(&format!("MISMATCH: {surprise}"), 0)));
    text + &wrapped(&comparison.headline(), 0) + "\n"
}

fn row(comparison: &Comparison, point: &Point) -> Vec<String> {
    let known = comparison.differences.iter().position(|known| known.points.contains(&point.id));
    let result = match (point.agrees(), known) {
        (true, None) => String::new(),
        (false, Some(index)) => format!("differs [{}]", index + 1),
        _ => "MISMATCH".to_owned(),
    };
    vec![point.id.clone(), point.real.text(point.measure), point.simulated.text(point.measure), result]
}

#[cfg(test)]
mod tests {
    use crate::tests::{json, netsplit};

    #[test]
    #[ignore = "slow"]
    fn the_link_of_a_point_replays_its_value() {
        let reply = netsplit(&["validate", "real-systems", "--json"]);
        let report = json(&reply);
        assert_eq!((reply.code, &report["figures"]), (0, &serde_json::json!([])));
        let points = report["real_systems"].as_array().expect("a list");
        let point = points.iter().find(|point| point["id"] == "pg-any1/latency/w2").expect("it is recorded");
        let run = netsplit(&["run", point["link"].as_str().expect("a link"), "--json"]);
        assert_eq!((run.code, &json(&run)["metrics"]["write.w2.p50_ms"]), (0, &point["simulated"]["median"]));
    }

    #[test]
    fn a_folder_that_is_no_checkout_is_reported() {
        let reply = netsplit(&["validate", "real-systems", "--from", "elsewhere/"]);
        assert_eq!(reply.code, 64);
        assert!(
            reply.error.starts_with("elsewhere/static/real-systems/cases.json: no such file"),
            "{}",
            reply.error
        );
    }
}
