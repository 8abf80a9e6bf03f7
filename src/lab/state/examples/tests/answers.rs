//! Opens each moment of the examples' pages in the lab, and compares the meters with the page's figures. The site's tests check
//! that the page names the period of those figures, which is what allows the two to differ.

use std::fs;
use std::path::Path;

use netsplit_content::runs::{Runs, Variant};
use netsplit_content::scene::read::items;
use netsplit_scenario::Session;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::time::Time;

use crate::Lab;
use crate::results::meters::numbers::Number;

const AVAILABILITY: &str = "meters.weighted_availability";
const FRESH_READS: &str = "meters.weighted_fresh_reads";
/// Each measure of a page with the lab's metric for the same quantity. The measures average over requests and the metrics over
/// clients, so a page whose period is the lab's may have to use the metric.
const SAME_QUANTITY: [(&str, &str); 4] = [
    ("availability", AVAILABILITY),
    ("read.stale_share", FRESH_READS),
    ("write.mean_ms", "meters.write_ms"),
    ("read.mean_ms", "meters.read_ms"),
];

struct Moment {
    name: String,
    run: Variant,
    from: Time,
    at: Time,
    /// The measures of its bars, and those between braces in its caption.
    measures: Vec<String>,
}

#[test]
#[ignore = "slow"]
fn no_moment_in_the_lab_contradicts_its_page() {
    let (mut contradictions, mut compared, mut losses) = (Vec::new(), 0, 0);
    for moment in moments() {
        let mut session = moment.run.start().expect("the site's build checks every run");
        session.seek(moment.at, u64::MAX);
        let run = SharedRun { scenario: session.scenario().clone(), until: moment.at, hash: None };
        let view = Lab::paused_at(&format!("#/lab/{}", link::encode(&run).unwrap())).meters_view();
        // Both count these from the start of the run, whatever their periods.
        for metric in ["thrown_away_writes", "overwritten_writes"] {
            let lab = view.counts.iter().find(|count| count.metric == metric).map_or(0, |count| count.count);
            let page = measure(&mut session, &moment, metric).unwrap_or_default();
            losses += lab;
            if lab as f64 != page {
                contradictions.push(format!("{}: {metric} is {lab}, but {page} on the page", moment.name));
            }
        }
        for (headline, _) in view.meters.iter().flat_map(|meter| meter.parts()) {
            for name in &moment.measures {
                let Some(page) = measure(&mut session, &moment, name) else { continue };
                let (number, lab) = (&headline.number, headline.number.value());
                let Some(agrees) = agrees(&moment, name, page, number) else { continue };
                compared += 1;
                if !agrees {
                    contradictions
                        .push(format!("{}: {} is {lab:?}, but {name} is {page}", moment.name, number.metric));
                }
            }
        }
    }
    assert!(contradictions.is_empty(), "{}", contradictions.join("\n"));
    assert!(compared >= 10 && losses > 0, "only {compared} figures and {losses} lost writes were compared");
}

/// `None` if the page's figure says nothing about the lab's number.
fn agrees(moment: &Moment, name: &str, page: f64, number: &Number) -> Option<bool> {
    // A page's figure has to agree with the lab's number, however that weights the clients.
    let metric = number.metric.replace("by_load.", "meters.");
    let (metric, lab) = (metric.as_str(), number.value()?);
    let page = if name == "read.stale_share" { 1.0 - page } else { page };
    let is_same_quantity = name == metric || SAME_QUANTITY.contains(&(name, metric));
    if is_same_quantity && (number.window.from, number.window.to) == (moment.from, moment.at) {
        return Some((lab - page).abs() < 1e-9);
    }
    // Whatever is true of all requests in the page's period is also true in a part of it.
    if number.window.from < moment.from {
        return None;
    }
    match metric {
        AVAILABILITY | FRESH_READS if is_same_quantity && page == 1.0 => Some(lab == 1.0),
        AVAILABILITY if name.ends_with("success_share") && page == 0.0 => Some(lab < 1.0),
        _ => None,
    }
}

fn measure(session: &mut Session, moment: &Moment, name: &str) -> Option<f64> {
    Window::since(session, moment.from).value(name)?.number()
}

/// The moments and the contrast of every answer.
fn moments() -> Vec<Moment> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static");
    let runs = Runs::for_folder(&folder.join("examples.toml")).expect("the runs are listed");
    let tree = |path: &Path| toml_tree::read(&fs::read_to_string(path).unwrap()).unwrap();
    let files = |folder: &Path| fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let bars = |fields: &mut Fields<'_>| {
        fields.get("bars").is_some().then(|| items(fields, "bars", |bar| bar.text("value")))
    };
    let mut all = Vec::new();
    for file in files(&folder.join("answers")).flat_map(|topic| files(&topic)) {
        let id = file.file_stem().unwrap().to_string_lossy();
        Reader::default().whole_table("", &tree(&file), |page| {
            let run = Variant::of(tree(runs.shared_file(&id).unwrap())).changed_by(page);
            let page_bars = bars(page).unwrap_or_default();
            let designs = items(page, "designs", |design| run.changed_by(design));
            let moment = |fields: &mut Fields<'_>, run: &Variant| {
                let mut measures = bars(fields).unwrap_or_else(|| page_bars.clone());
                measures.extend(fields.text("say").split(['{', '}']).skip(1).step_by(2).map(str::to_owned));
                measures.extend(fields.table("figure", |figure| figure.text("value")));
                Moment {
                    name: format!("{id}, “{}”", fields.text("title")),
                    run: run.changed_by(fields),
                    from: fields.time("from_ms").unwrap_or(Time::ZERO),
                    at: fields.require_time("at_ms"),
                    measures: measures.iter().map(|one| one.replace(" as percent", "")).collect(),
                }
            };
            let of_designs = |fields: &mut Fields<'_>| {
                let cell = |(side, run): (&'static str, &Variant)| {
                    let both = moment(fields, run);
                    fields.table(side, |own| Moment {
                        run: both.run.changed_by(own),
                        at: own.time("at_ms").unwrap_or(both.at),
                        ..both
                    })
                };
                ["a", "b"].into_iter().zip(&designs).filter_map(cell).collect::<Vec<_>>()
            };
            if designs.is_empty() {
                all.extend(
                    ["moments", "contrast"]
                        .into_iter()
                        .flat_map(|part| items(page, part, |fields| moment(fields, &run))),
                );
            } else {
                all.extend(items(page, "moments", of_designs).into_iter().flatten());
            }
        });
    }
    all
}
