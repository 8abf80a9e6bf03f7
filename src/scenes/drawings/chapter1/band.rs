//! Draws tail latency as a band that can start only when every musician has arrived. A late musician leaves an empty
//! chair; the first node is the conductor, who is always there. Below, a hundred evenings are dark where the music began
//! late.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::{ClientId, NodeId};

use crate::drawings::props::bystander;
use crate::drawings::props::calendar::{self, Row};
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::recording::Recording;
use crate::theatre::shape::{At, Shape, at, group, path, rect};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "band",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Crowd],
    styles: &["band"],
    ..Drawing::NONE
};

const EVENINGS: usize = 100;
const CHAIR: &str = "M-20 -34H20V6H-20ZM-24 6H24V14H-24ZM-20 14V40M20 14V40";

const NOTES: &str = "M-10 9A5 4 0 1 1 -6 5V-12L10 -16V5A5 4 0 1 1 6 1V-9L-6 -6V5";

struct Evening {
    is_late: bool,
    slow: Nodes,
}

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let wide = stage.layout.wide;
    let evenings = evenings(stage.recording, stage.seconds);
    // In a time-lapse the last one on which somebody was late, so that nothing flashes.
    let is_one = |evening: &&Evening| !evening.slow.is_empty() || !stage.player.is_trying();
    let last = evenings.iter().rev().find(is_one);
    let (is_late, slow) = last.map_or((false, Nodes::default()), |evening| (evening.is_late, evening.slow));
    let (hall, ada) = if wide {
        ([left + 40.0, top + 18.0, left + 900.0, top + 266.0], at(right - 170.0, top + 130.0, 1.9))
    } else {
        ([left + 10.0, top + 10.0, right - 98.0, top + 178.0], at(right - 50.0, top + 92.0, 0.95))
    };
    let mut shapes = vec![
        rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0),
        group(if is_late { "band silent" } else { "band" }, at(0.0, 0.0, 1.0), band(stage, hall, slow)),
        figure(stage, ClientId(0), ada, if is_late { Mood::Sad } else { Mood::Glad }, true),
    ];
    shapes.extend(calendar::draw(stage, row));
    shapes
}

/// Chairs in rows, one of them empty for each musician who is late.
fn band(stage: &DrawContext<'_>, [left, top, right, bottom]: [f64; 4], slow: Nodes) -> Vec<Shape> {
    let (width, height) = (right - left, bottom - top);
    let curtain = height * 0.13;
    let mut shapes = vec![
        rect("scenery", ((left + right) / 2.0, (top + bottom) / 2.0), (width, height), 6.0),
        rect("curtain", ((left + right) / 2.0, top + curtain / 2.0), (width, curtain), 4.0),
    ];
    for number in 0..5 {
        let x = left + width * (f64::from(number) + 0.5) / 5.0;
        let place =
            At { turn: f64::from(number % 2) * 16.0 - 8.0, ..at(x, top + curtain * 0.5, curtain / 34.0) };
        shapes.push(group("notes", place, vec![path("", NOTES)]));
    }
    let count = stage.snapshot.shops.len() - 1;
    let across = count.min(if stage.layout.wide { 10 } else { 6 });
    let down = count.div_ceil(across.max(1));
    let (step, row) = (width / (across as f64 + 0.6), (height - curtain) / down as f64);
    let size = (step / 74.0).min(row / 84.0).min(1.7);
    for number in 0..count {
        let x = (left + right) / 2.0 + step * ((number % across) as f64 - (across as f64 - 1.0) / 2.0);
        let y = top + curtain + row * ((number / across) as f64 + 0.5);
        shapes.push(if slow.contains(NodeId(number as u16 + 1)) {
            group("chair", at(x, y, size), vec![path("", CHAIR)])
        } else {
            bystander::one(number, at(x, y, size), Mood::Calm)
        });
    }
    shapes
}

/// The evenings that have passed after some seconds.
fn evenings(recording: &Recording, seconds: f64) -> Vec<Evening> {
    let now = recording.time_ns(seconds);
    let snapshots = recording.snapshots.windows(2).take_while(|two| two[1].at.0 as f64 <= now);
    let ended = snapshots.filter(|two| two[1].crowd.served > two[0].crowd.served);
    ended
        .map(|two| Evening { is_late: two[1].crowd.late > two[0].crowd.late, slow: two[1].crowd.slow })
        .take(EVENINGS)
        .collect()
}

fn row(recording: &Recording, seconds: f64) -> Row {
    let evenings = evenings(recording, seconds);
    let cell = |number| match evenings.get(number) {
        None => ("to-come", None),
        Some(Evening { is_late: true, .. }) => ("called", None),
        Some(_) => ("lit", None),
    };
    Row {
        unit: texts::LATE,
        name: match recording.snapshots[0].shops.len() - 1 {
            1 => texts::ONE_MUSICIAN.to_owned(),
            count => texts::needed(recording.needed - 1, count),
        },
        cells: (0..EVENINGS).map(cell).collect(),
        count: (!evenings.is_empty()).then(|| evenings.iter().filter(|evening| evening.is_late).count()),
    }
}
