//! Draws caching as a photo of a shop's window. The photo shows which seats were free when it was taken, so a person who
//! trusts it may find their seat sold. For each cache lifetime there is an hour of lookups: pale where the photo was
//! right, and red where it was stale.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{seat, sitting};
use crate::drawings::props::shop;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Room};
use crate::theatre::recorder::DOORS_OPEN;
use crate::theatre::recording::{Recording, Reply};
use crate::theatre::shape::{At, Shape, Touch, at, circle, ease, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "photo",
    draw: Some(draw),
    room: Room::Whole,
    facts: &[Facts::Answers],
    styles: &["photo"],
    ..Drawing::NONE
};

/// As long as an hour takes in the run.
const HOUR_NS: f64 = 6e9;
/// How long she takes to walk away, in seconds.
const WALK_S: f64 = 0.8;
/// One look a minute.
const LOOKS: usize = 60;
/// The height of the key to the colours.
const KEY: f64 = 36.0;
const CURL: &str = "M60 64V40Q57 58 34 64Z";

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let middle = ((left + right) / 2.0, (top + bottom) / 2.0);
    let mut shapes = vec![rect("ground", middle, (right - left, bottom - top), 8.0)];
    if stage.scene.is_play || stage.player.is_trying() || !stage.player.attempts().is_empty() {
        shapes.extend(hours(stage));
    } else if let Some(picked) = stage.player.picked() {
        shapes.extend(arrival(stage, picked));
    } else {
        shapes.extend(walk(stage));
    }
    shapes
}

/// At the window, and then farther and farther away from it.
fn walk(stage: &DrawContext<'_>) -> Vec<Shape> {
    let hours = (stage.recording.time_ns(stage.seconds) - DOORS_OPEN.0 as f64) / HOUR_NS;
    let is_long_ago = hours >= 1.0;
    let away = if hours <= 0.0 {
        0.0
    } else if is_long_ago {
        1.0
    } else {
        ease(stage.seconds / WALK_S)
    };
    let [from, to] = if stage.layout.wide {
        [
            [at(236.0, 246.0, 3.0), at(690.0, 232.0, 3.0), at(1080.0, 250.0, 2.0)],
            [at(112.0, 92.0, 1.1), at(560.0, 232.0, 3.4), at(1080.0, 250.0, 2.0)],
        ]
    } else {
        [
            [at(104.0, 130.0, 1.5), at(284.0, 124.0, 1.45), at(195.0, 350.0, 1.5)],
            [at(70.0, 58.0, 0.9), at(222.0, 214.0, 1.9), at(96.0, 400.0, 1.0)],
        ]
    };
    let place = |index: usize| from[index].towards(to[index], away);
    let clock = if stage.layout.wide { at(860.0, 132.0, 1.5) } else { at(300.0, 404.0, 1.1) };
    let name = &stage.scene.names.nodes[0];
    // From afar nobody can see which seats are free.
    let seats = if away > 0.0 { &[][..] } else { &stage.snapshot.shops[0].seats };
    let mut shapes = vec![
        shop::front(stage, place(0), name, seats),
        photo(stage, At { turn: 3.0 - 6.0 * away, ..place(1) }, is_long_ago, None),
        figure(stage, chie(stage), place(2), Mood::Glad, true),
    ];
    if away > 0.0 {
        shapes.push(crate::drawings::props::clock::draw("clock", clock, hours));
        let age = texts::minutes_old(format_args!("{:.0}", 60.0 * hours));
        shapes.push(text("row-name", clock.point(0.0, 52.0), age));
    }
    shapes
}

/// She comes for the seat that she has picked, and finds who sits on it.
fn arrival(stage: &DrawContext<'_>, picked: u32) -> Vec<Shape> {
    let (card, person, chair) = if stage.layout.wide {
        (at(240.0, 228.0, 3.2), at(600.0, 262.0, 2.0), at(966.0, 300.0, 18.0))
    } else {
        (at(106.0, 124.0, 1.42), at(290.0, 118.0, 1.25), at(195.0, 362.0, 8.6))
    };
    let id = chie(stage);
    let is_there = stage.snapshot.people[id.index()].told != Reply::Waits;
    let holder = stage.snapshot.shops[0].seats[picked as usize].filter(|_| is_there);
    let mood = if holder.is_some_and(|holder| holder != id) { Mood::Startled } else { Mood::Glad };
    let mut shapes = vec![
        photo(stage, At { turn: -3.0, ..card }, true, Some(picked)),
        figure(stage, id, person, mood, true),
    ];
    shapes.extend(sitting(stage, chair, holder.as_slice()));
    shapes
}

/// The one who trusts the photo comes last in the cast.
fn chie(stage: &DrawContext<'_>) -> ClientId {
    ClientId(stage.snapshot.people.len() as u16 - 1)
}

/// What the window showed when people came. Free seats may be picked.
fn photo(stage: &DrawContext<'_>, place: At, is_old: bool, picked: Option<u32>) -> Shape {
    let mut shapes = vec![
        rect("print", (0.0, 7.0), (120.0, 114.0), 3.0),
        rect(if is_old { "scene old" } else { "scene" }, (0.0, -2.0), (104.0, 80.0), 1.0),
    ];
    let seats = &stage.recording.photo;
    for (number, holder) in (0..).zip(seats) {
        let inside = shop::place_among(number, seats.len());
        let place = at(inside.x, inside.y - 18.0, inside.scale);
        let drawn = seat(stage, At::default(), *holder);
        shapes.push(match stage.player.answer_at(number).filter(|_| holder.is_none()) {
            None => group("", place, vec![drawn]),
            Some((press, name)) => Shape::Group {
                class: "rocks".into(),
                at: place,
                shapes: vec![rect("hit", (0.0, 0.0), (26.0, 22.0), 0.0), drawn],
                touch: Some(Touch { press, name: Some(name.to_owned()) }),
            },
        });
        if picked == Some(number) {
            shapes.push(circle("ring", (place.x, place.y), 14.0 * place.scale));
        }
    }
    if is_old {
        shapes.push(path("curl", CURL));
    }
    group("photo", place, shapes)
}

/// An hour for each time that she trusted an answer, below each other.
fn hours(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let name = |set: &[usize]| stage.scene.knobs[0].options[set[0]].say.clone();
    let mut rows: Vec<(String, &Recording, f64)> =
        stage.player.attempts().iter().map(|way| (name(&way.set), &*way.recording, f64::INFINITY)).collect();
    if stage.player.is_trying() || rows.is_empty() {
        rows.push((name(&stage.player.set), stage.recording, stage.seconds));
    }
    if stage.scene.is_play {
        rows.drain(..rows.len() - 1);
    }
    let height = (bottom - top - KEY) / 3.0;
    let first = (top + KEY + bottom - height * rows.len() as f64) / 2.0;
    let rows = rows.into_iter().enumerate().flat_map(|(number, (name, recording, seconds))| {
        hour(stage, name, recording, seconds, [left, first + height * number as f64, right])
    });
    let key = [("fresh", texts::CORRECT_READ, -150.0), ("stale", texts::STALE_READ, 30.0)].map(
        |(class, words, x)| {
            let shapes =
                vec![rect(class, (7.0, -5.0), (14.0, 16.0), 2.0), text("quiet start", (22.0, 0.0), words)];
            group("", at((left + right) / 2.0 + x, first - 10.0, 1.0), shapes)
        },
    );
    rows.chain(key).collect()
}

/// Each look is a cell, with a way to the shop if she asked there; without one it was the photo that answered.
fn hour(
    stage: &DrawContext<'_>,
    name: String,
    recording: &Recording,
    seconds: f64,
    [left, top, right]: [f64; 3],
) -> Vec<Shape> {
    let wide = stage.layout.wide;
    let (from, to, shop, way) = if wide {
        (left + 200.0, right - 120.0, [top + 24.0, 24.0], 32.0)
    } else {
        (left + 14.0, right - 14.0, [top + 36.0, 22.0], 20.0)
    };
    let (step, high, door) = ((to - from) / LOOKS as f64, 32.0, shop[0] + shop[1]);
    let has_photo = recording.answers(f64::INFINITY).any(|(answer, _)| answer.shop.is_none());
    let (mut shapes, mut ways, mut misled) = (Vec::new(), String::new(), 0);
    for (number, (answer, snapshot)) in recording.answers(seconds).take(LOOKS).enumerate() {
        let x = from + step * (number as f64 + 0.5);
        let is_wrong = answer.misleads(snapshot);
        misled += usize::from(is_wrong);
        let class = if is_wrong { "look misled" } else { "look" };
        let y = door + way + high / 2.0;
        shapes.push(group(class, at(x, y, 1.0), vec![rect("", (0.0, 0.0), (step * 0.85, high), 2.0)]));
        if answer.shop.is_some() {
            ways += &format!("M{x:.1} {door:.1}v{way:.1}");
        }
    }
    shapes.push(path("asks", ways));
    let (middle, board) = ((from + to) / 2.0, shop[0] + shop[1] / 2.0);
    shapes.push(rect("board", (middle, board), (to - from, shop[1]), 4.0));
    shapes.push(text(
        "board-name",
        (middle, board + 5.5),
        texts::calls_to(stage.display_name(&stage.scene.names.nodes[0])),
    ));
    shapes.extend(time_axis(recording, seconds, [from, to], door + way + high));
    let (called, count) = if wide {
        ((left + 98.0, top + 122.0), (right - 16.0, top + 104.0))
    } else {
        ((left + 14.0, top + 24.0), (right - 12.0, top + 24.0))
    };
    if wide {
        let beside = if has_photo { 46.0 } else { 0.0 };
        shapes.push(figure(stage, chie(stage), at(left + 98.0 - beside, top + 66.0, 0.8), Mood::Calm, false));
        if has_photo {
            shapes.push(photo(stage, at(left + 98.0 + beside, top + 62.0, 0.64), true, None));
        }
    }
    shapes.push(text(if wide { "row-name" } else { "row-name start" }, called, name));
    if recording.answers(seconds).next().is_none() {
        return shapes;
    }
    let calls = recording.answers(seconds).filter(|(answer, _)| answer.shop.is_some()).count();
    let beside = if wide { (count.0, count.1 - 58.0) } else { (count.0 - 82.0, count.1) };
    shapes.push(text(
        "sum end",
        beside,
        if calls == 1 { texts::ONE_CALL.to_owned() } else { texts::calls(calls) },
    ));
    shapes.push(text(if misled > 0 { "sum end over" } else { "sum end" }, count, texts::stale(misled)));
    shapes
}

/// The ends of the hour, and a mark before the first lookup after the sale.
fn time_axis(recording: &Recording, seconds: f64, [from, to]: [f64; 2], y: f64) -> Vec<Shape> {
    let mut shapes = vec![
        path("axis", format!("M{from} {y}H{to}")),
        text("quiet start", (from, y + 19.0), texts::minutes(0)),
        text("quiet end", (to, y + 19.0), texts::minutes(LOOKS)),
    ];
    let mut looks = recording.answers(seconds).take(LOOKS);
    if let Some(sold) =
        looks.position(|(answer, snapshot)| snapshot.shops[0].seats[answer.seat as usize].is_some())
    {
        let x = from + (to - from) * sold as f64 / LOOKS as f64;
        shapes.push(path("edge", format!("M{x:.1} {}v-54", y + 20.0)));
        shapes.push(text("start", (x + 6.0, y + 19.0), texts::SEAT_SOLD));
    }
    shapes
}
