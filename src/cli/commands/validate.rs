//! `netsplit validate`: compares the simulator with [real systems](super::real_systems), and reproduces published results.
//!
//! As JSON, `figures` is a list of `group`, `what`, `measured`, `published`, `difference`, `within` (how much of a difference
//! luck and rounding allow), `agrees`, `note` (why it may differ) and `source`. `real_systems` lists the other points.

use netsplit_experiments::literature::{Effort, Figure, HEADINGS, Heading, measure};
use netsplit_experiments::real_systems::{ID, TITLE};
use serde_json::{Value, json};

use super::real_systems;
use crate::input::ReadFile;
use crate::reply::{Reply, table, wrapped};
use crate::{Watcher, json};

/// Measures one group, or all of them. The exit code is 1 if a figure is further off than it may be, or if the
/// differences from the real systems aren't the known ones.
pub(crate) fn validate(
    only: Option<&str>,
    checkout: Option<&str>,
    full: bool,
    as_json: bool,
    read: ReadFile<'_>,
    watcher: Watcher<'_>,
) -> Result<Reply, String> {
    let effort = if full { Effort::Full } else { Effort::Quick };
    let (mut list, mut points, mut agree) = (Vec::new(), Vec::new(), true);
    if only.is_none_or(|id| id == ID) {
        (watcher.progress)(&format!("measuring {ID}: {TITLE}"));
        let comparison = real_systems::compare(checkout, read)?;
        agree = comparison.surprises().is_empty();
        if !as_json {
            (watcher.print)(&real_systems::text_of(&comparison));
        }
        points = real_systems::json_of(&comparison);
    }
    for group in HEADINGS.iter().filter(|group| only.is_none_or(|id| id == group.id)) {
        (watcher.progress)(&format!("measuring {}: {}", group.id, group.title));
        let figures = measure(group.id, effort).unwrap_or_default();
        agree &= figures.iter().all(Figure::agrees);
        if !as_json {
            (watcher.print)(&text_of(group, &figures));
        }
        list.extend(figures.iter().map(|figure| json_of(group, figure)));
    }
    let out =
        if as_json { json::print(json!({ "real_systems": points, "figures": list })) } else { String::new() };
    Ok(Reply { code: u8::from(!agree), ..Reply::good(out) })
}

fn json_of(group: &Heading, figure: &Figure) -> Value {
    json!({
        "group": group.id,
        "what": figure.what,
        "measured": figure.measured,
        "published": figure.published,
        "difference": figure.difference(),
        "within": figure.within,
        "agrees": figure.agrees(),
        "note": figure.note,
        "source": group.source,
    })
}

/// A heading, what it is about, and a table. Notes stand below it, as they are sentences.
fn text_of(group: &Heading, figures: &[Figure]) -> String {
    let mut rows = vec![["measured", "published", "difference", "quantity"].map(str::to_owned).to_vec()];
    let mut notes: Vec<&str> = Vec::new();
    for figure in figures {
        let note = figure.note.as_str();
        if !note.is_empty() && !notes.contains(&note) {
            notes.push(note);
        }
        let mut what = figure.what.clone();
        if let Some(place) = notes.iter().position(|known| *known == note) {
            what.push_str(&format!(" [{}]", place + 1));
        }
        if !figure.agrees() {
            what.push_str(&format!(": MISMATCH, the tolerance is {}", number(figure.within, places(figure))));
        }
        let numbers =
            [figure.measured, figure.published, figure.difference()].map(|it| number(it, places(figure)));
        rows.push([numbers.to_vec(), vec![what]].concat());
    }
    let notes: String =
        (1..).zip(notes).map(|(place, note)| wrapped(&format!("[{place}] {note}"), 2)).collect();
    let about = wrapped(group.about, 0);
    let source = wrapped(&format!("Source: {}", group.source), 0);
    format!("{}: {}\n{about}{source}\n{}{notes}\n", group.id, group.title, table(&rows))
}

/// How many places tell what was published from a whole number.
fn places(figure: &Figure) -> usize {
    let from_whole = (figure.published - figure.published.round()).abs();
    if from_whole > 0.0 && from_whole < 0.001 && figure.published.abs() <= 1.0 { 7 } else { 4 }
}

fn number(number: f64, places: usize) -> String {
    if number.fract() == 0.0 {
        return format!("{number:.0}");
    }
    let text = format!("{number:.places$}");
    if text.bytes().all(|byte| matches!(byte, b'-' | b'0' | b'.')) { "0".to_owned() } else { text }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::tests::{json, netsplit};

    #[test]
    #[ignore = "slow"]
    fn figures_are_measured_beside_the_published_ones() {
        let reply = netsplit(&["figures", "partitioning", "--json"]);
        assert_eq!(reply.code, 0);
        let report = json(&reply);
        let list = report["figures"].as_array().expect("a list");
        let number = |figure: &Value, key: &str| figure[key].as_f64().expect("a number");
        for figure in list {
            let difference = number(figure, "measured") - number(figure, "published");
            assert!((difference - number(figure, "difference")).abs() < 1e-9, "{figure}");
            assert!(difference.abs() <= number(figure, "within"), "{figure}");
            assert_eq!((&figure["group"], &figure["agrees"]), (&"partitioning".into(), &true.into()));
            for key in ["source", "note"] {
                assert!(figure[key].as_str().is_some_and(|text| !text.is_empty()), "{key} of {figure}");
            }
        }
        let text = netsplit(&["figures", "partitioning"]).out;
        assert!(text.starts_with("partitioning: Spreading keys over nodes\nThese results "), "{text}");
        let cells = |line: &'static str| -> Vec<&'static str> {
            line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect()
        };
        let lines: Vec<Vec<&str>> = text.clone().leak().lines().map(cells).collect();
        assert!(lines.contains(&vec!["measured", "published", "difference", "quantity"]));
        let modulo = lines
            .iter()
            .find(|cells| cells.last().is_some_and(|what| what.starts_with("modulo: keys moved, 4 to 5")));
        assert_eq!(modulo.expect("a row")[1], "0.8000");
        assert!(text.ends_with("[9] Measured in a running cluster.\n\n"), "{text}");
    }

    #[test]
    #[ignore = "slow"]
    fn figures_come_in_groups() {
        let nines = &json(&netsplit(&["figures", "nines", "--json"]))["figures"];
        let groups = |list: &Value| -> Vec<String> {
            let list = list.as_array().expect("a list").iter();
            let mut groups: Vec<String> =
                list.filter_map(|figure| Some(figure["group"].as_str()?.to_owned())).collect();
            groups.dedup();
            groups
        };
        assert_eq!(groups(nines), ["nines"]);
    }
}
