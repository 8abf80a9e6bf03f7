//! Follows each experiment's instruction, and checks its claims. docs/author/other-content.md has the format.

use std::path::Path;

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::format::files::read_folder;
use netsplit_scenario::format::text;
use netsplit_scenario::format::tree::{Tree, Value, field, text_field};
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{self, Key};
use netsplit_sim::sites::{Coordinates, SiteAction};

use super::driver::Driver;
use super::{page, play_on};
use crate::Lab;
use crate::compare::trade::table::Row;
use crate::compare::trade::tests::{press, try_remedies};
use crate::compare::year::Year;
use crate::design::setup::headline::{self, Phrase};
use crate::results::status::result::Headline;
use crate::state::examples::experiments;
use crate::state::page::emphasis::plain;
use crate::state::run::side::Side;
use crate::state::views::Kind;

fn items<'a>(tree: &'a Tree, name: &str) -> &'a [Tree] {
    if let Some(Value::List(items)) = field(tree, name) { items } else { &[] }
}

fn texts<'a>(tree: &'a Tree, name: &str) -> impl Iterator<Item = &'a str> {
    items(tree, name)
        .iter()
        .filter_map(|item| if let Value::Text(text) = &item.value { Some(text.as_str()) } else { None })
}

fn choose(lab: &mut Lab, phrase: Phrase, id: &str) {
    let number =
        headline::choices(lab.run(Side::A), phrase).iter().position(|choice| choice.id == id).unwrap();
    lab.apply(|lab| lab.choose_phrase(phrase, number));
}

fn perform(lab: &mut Lab, gesture: &str) {
    let names = lab.run(Side::A).names.clone();
    let (find, number) = (|name: &str| names.find(name).unwrap(), |text: &str| text.parse::<f64>().unwrap());
    let action = match gesture.split(' ').collect::<Vec<_>>()[..] {
        ["slide", label] => {
            let stops = lab.trend().unwrap().stops;
            let position = stops.iter().find(|stop| stop.label.replace(',', "") == label).unwrap().position;
            return lab.apply(|lab| lab.move_pin(&position.to_string()));
        }
        ["sharding", id] => return choose(lab, Phrase::Sharding, id),
        ["nodes", count] => return choose(lab, Phrase::Nodes, count),
        ["longer"] => return lab.apply(|lab| lab.with_work(Year::accept)),
        ["offer"] => return press(lab),
        ["isolate", site] => Action::Site(names.find_site(site).unwrap(), SiteAction::CutOff),
        ["crash", node] => Action::Crash(find(node).node().unwrap()),
        ["write", client] => Action::Operate(
            find(client).client().unwrap(),
            Call::Write { key: Key::QUIET, value: ids::Value::FRESH },
        ),
        ["move", site, latitude, longitude] => {
            let place = Coordinates { latitude: number(latitude), longitude: number(longitude) };
            Action::Site(names.find_site(site).unwrap(), SiteAction::Move(place))
        }
        _ => panic!("“{gesture}” is no gesture"),
    };
    assert!(lab.act(action));
    play_on(lab, 6_000);
}

/// A point of the trend, a cell of a table, or else a meter.
fn figure(lab: &Lab, Measure { name, beat }: &Measure) -> Option<f64> {
    let (run, id) = (lab.run(Side::A), name.replace('_', "-").replace("writes-up", "writes-down"));
    if let Some(value) = beat.strip_prefix('v') {
        let trend = lab.trend()?;
        let is_it = |label: &str| {
            [1.0, 1_000.0].iter().any(|unit| {
                label.replace(',', "").parse::<f64>().is_ok_and(|own| Ok(own * unit) == value.parse())
            })
        };
        let stop = trend.stops.iter().position(|stop| is_it(&stop.label))?;
        return Some(trend.plots.iter().find(|plot| plot.id == id)?.points[stop].as_ref()?.0);
    }
    let of_year =
        lab.works.get::<Year>().and_then(|year| year.table(&lab.workspace)).map(|table| vec![table.writes]);
    let rows: Option<Vec<Row>> = of_year.or_else(|| Some(lab.table()?.rows));
    match (rows, id.as_str()) {
        (Some(rows), _) => rows.iter().find(|row| row.id == id)?.cells[usize::from(beat != "before")].value,
        (None, "served") => Some(run.account.reading.availability(None)?.value),
        (None, "write-ms") => Some(run.account.reading.latency_ms(true, &|_| true)?.value),
        (None, _) => None,
    }
}

#[test]
#[ignore = "slow"]
fn every_experiment_shows_its_claims_within_two_gestures() {
    let folder = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/experiments"));
    let (files, mut problems) =
        (read_folder(folder, "toml", |_, text| text::tree(text)).unwrap(), Vec::new());
    assert_eq!(files.len(), experiments::ALL.len());
    for file in &files {
        let (id, checks) = (text_field(file, "id").unwrap(), items(file, "checks"));
        let mut lab = page(&format!("#/experiment/{id}"));
        play_on(&mut lab, 3_000);
        assert!(
            !checks.is_empty() && checks.iter().flat_map(|check| texts(check, "do")).count() <= 2,
            "{id}"
        );
        for check in checks {
            try_remedies(&mut lab);
            for gesture in texts(check, "do") {
                perform(&mut lab, gesture);
                try_remedies(&mut lab);
            }
            let Headline { gain, status, .. } = lab.result_headline().unwrap();
            let said = format!("{gain} {}", plain(&status.text)).replace('\u{a0}', " ");
            println!("{id}: {said}");
            if !said.contains(text_field(check, "headline").unwrap_or_default()) {
                problems.push(format!("{id}: the headline is “{said}”"));
            }
            for claim in texts(check, "claims") {
                let (condition, mut found) = (Condition::parse(claim).unwrap(), Vec::new());
                condition.measures(&mut |measure| found.push(figure(&lab, measure)));
                if condition.holds(&|measure| figure(&lab, measure)) != Some(true) {
                    problems.push(format!("{id}: {claim}: {found:?}"));
                }
            }
        }
        let scenario = lab.run(Side::A).session.scenario();
        assert!(
            scenario.nodes.len() <= 9 && experiments::of(scenario).is_some_and(|one| one.id == id),
            "{id}"
        );
        problems.extend(lab.workspace.out.notices().iter().map(|notice| format!("{id}: {}", notice.text)));
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn an_unknown_experiment_gets_a_notice() {
    let lab = page("#/experiment/nothing");
    assert!(lab.workspace.out.notices()[0].text.starts_with("There is no experiment called “nothing”"));
}

#[test]
fn a_question_hides_the_trend_until_the_reveal() {
    let mut lab = page("#/experiment/cache-lifetime");
    try_remedies(&mut lab);
    lab.apply(|lab| lab.teach.share.open(&mut lab.workspace));
    lab.apply(|lab| lab.teach.share.send_as_question(&mut lab.workspace, &lab.teach.present));
    let address = lab.teach.share.card().unwrap().question.clone().unwrap();
    let mut student = page(&address[address.find("#/ask/").unwrap()..]);
    assert!(student.teach.present.waits());
    while student.teach.present.waits() {
        try_remedies(&mut student);
        assert!(!student.shows(Kind::Trend));
        student.apply(Lab::advance_slide);
    }
    try_remedies(&mut student);
    let stops = |lab: &Lab| lab.trend().unwrap().stops;
    assert_eq!(stops(&student), stops(&lab));
}
