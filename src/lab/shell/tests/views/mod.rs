//! The stack of views. This file has what the tests share: a run with an incident, and a way to open each view on it.

mod cases;
mod links;
mod pairs;

use std::rc::Rc;

use netsplit_experiments::replication_modes::MODES;
use netsplit_experiments::trial::Period;
use netsplit_sim::ids::{Key, OpId};

use super::*;
use crate::compare::trade::tests::{first_screen, until_idle};
use crate::compare::year::{self, Year};
use crate::explain::follow::Follow;
use crate::explain::why::tests::{TOKYO, isolate};
use crate::state::page::suffix::Suffix;
use crate::state::views::{Choice, Designs, Kind, Pinned, Start, View};

const CUT: Time = Time(5_000_000_000);
const SIZE: Size = Size { width: 819.0, height: 480.0 };

/// The first screen, two seconds after Tokyo was cut off.
fn with_incident() -> Lab {
    let mut lab = first_screen(5_000);
    isolate(&mut lab, TOKYO, 2_000);
    idle(&mut lab, Lab::pause);
    lab
}

fn idle(lab: &mut Lab, action: impl Fn(&mut Lab)) {
    lab.workspace.trials.forget_running();
    until_idle(lab, action);
}

fn hash(lab: &Lab) -> String {
    lab.workspace.address().unwrap().strip_prefix(BASE).unwrap().to_owned()
}

fn open(lab: &mut Lab, kind: Kind) {
    idle(lab, |lab| {
        let why =
            lab.explain.status(&mut lab.workspace, Side::A, &lab.maps[Side::A]).and_then(|status| status.why);
        let (workspace, options) = (&mut lab.workspace, Suffix("stops=0,100".to_owned()));
        if matches!(kind, Kind::Meters | Kind::Trend) {
            workspace.views.set_pin(Pinned { name: "cache_ms".to_owned(), options, first: Some(0.0) });
        }
        match kind {
            Kind::Meters => workspace.open_view(View::Meters),
            Kind::Trend => workspace.open_view(View::Trend),
            Kind::Table => {
                let (run, raft) =
                    (&workspace.runs[Side::A], MODES.iter().find(|mode| mode.id == "raft").unwrap());
                let period = Period { from_ns: CUT.0, until_ns: CUT.0 + 2_000_000_000 };
                let changed = crate::state::views::last_change(run.session.scenario(), Time::MAX);
                let designs = Designs::new(run, raft.over(run.session.scenario()).0, period, changed);
                workspace.open_view(View::Table(Rc::new(designs)));
            }
            Kind::Year => year::open(workspace),
            Kind::Watch => workspace.watch(Key(0)),
            Kind::Steps => workspace.open_steps(Side::A, why, Start::First),
            Kind::Request => workspace.open_request(Choice::Operation(OpId(3))),
        }
    });
}

/// The headline, the column and the map, each with its name.
fn screen(lab: &mut Lab) -> Vec<(&'static str, String)> {
    let front = lab.workspace.front();
    let headline = (front == lab.workspace.top()).then(|| lab.result_headline());
    let column = match front {
        Kind::Meters => format!("{:?}", lab.still_meters().meters.map(|meter| meter.headline.number)),
        Kind::Table => format!("{:?}", lab.table().expect("it has been measured")),
        Kind::Trend => format!("{:?}", lab.trend().expect("it has been measured")),
        Kind::Year => format!("{:?}", lab.works.get::<Year>().unwrap().table(&lab.workspace).unwrap()),
        Kind::Watch => format!("{:?}", lab.strip().unwrap()),
        Kind::Steps => format!("{:?}", lab.steps().unwrap()),
        Kind::Request => format!("{:?}", lab.works.get::<Follow>().unwrap().trace().unwrap()),
    };
    let mut parts = vec![
        ("views", format!("{front:?}, {:?}", lab.workspace.top())),
        ("headline", format!("{headline:?}")),
        ("column", column),
    ];
    let lab = lab.on_map_mut();
    for &side in lab.workspace.runs.sides() {
        lab.maps[side].resize(&lab.workspace, SIZE);
        lab.maps[side].fit(&lab.workspace);
        parts.push(("map", format!("{:?}", (lab.run(side).session.now(), lab.picture(side)))));
    }
    parts
}

fn assert_same(expected: &[(&str, String)], actual: &[(&str, String)], case: &str) {
    for ((name, expected), (_, actual)) in expected.iter().zip(actual) {
        let same = expected.chars().zip(actual.chars()).take_while(|(a, b)| a == b).count();
        let excerpt = |text: &str| text.chars().skip(same.saturating_sub(150)).take(300).collect::<String>();
        assert!(
            expected == actual,
            "{case}: the {name}\nexpected: {}\n  actual: {}",
            excerpt(expected),
            excerpt(actual)
        );
    }
    assert_eq!(expected.len(), actual.len(), "{case}");
}

/// Opens the link in another lab, and compares the screens.
fn assert_link_reopens(lab: &mut Lab, case: &str) {
    let mut guest = page(&hash(lab));
    idle(&mut guest, |_| {});
    assert_same(&screen(lab), &screen(&mut guest), case);
}
