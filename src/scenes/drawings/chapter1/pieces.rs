//! Draws two ways to shard the hall: by rows on the left, and by columns on the right. Each piece has a shop's counter
//! and colour. A buyer goes to every counter that has some of their seats.

use netsplit_sim::ids::{ClientId, NodeId};

use crate::dialogue::Press;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{self, seat};
use crate::drawings::props::shop::COLOURS;
use crate::drawings::props::{bystander, cable};
use crate::drawings::texts;
use crate::scene::Cue;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Keeps, Room};
use crate::theatre::recording::{Person, Recording, Reply, Snapshot};
use crate::theatre::shape::{At, Shape, at, group, path, rect, swipe_area, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "pieces",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    styles: &["pieces"],
    ..Drawing::NONE
};

/// Seats in a row.
const ROW: usize = 4;
/// The width and height of one hall in its own lengths.
const SIZE: (f64, f64) = (690.0, 492.0);
/// The height of the title above a hall.
const TITLE: f64 = 24.0;
/// A person who waits this many times as long as the first one served is annoyed.
const LATE: u64 = 5;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let mut films: Vec<(&Recording, &Snapshot)> =
        stage.player.attempts().iter().map(|way| (&*way.recording, way.end())).collect();
    if stage.player.is_trying() {
        films.push((stage.recording, stage.snapshot));
    }
    let is_rush = came(stage, stage.snapshot).next().is_some();
    let mut shapes = Vec::new();
    for (side, [x, y, width, height]) in stage.layout.split(2).into_iter().enumerate() {
        let size = (width / SIZE.0).min((height - TITLE) / SIZE.1);
        let place = at(x + (width - SIZE.0 * size) / 2.0, y + TITLE, size);
        shapes.push(rect("ground", (x + width / 2.0, y + height / 2.0), (width, height), 8.0));
        shapes.push(text(
            "sum",
            (x + width / 2.0, y + 21.0),
            if side == 0 { texts::BY_RANGE } else { texts::BY_HASH },
        ));
        let is_it = |(_, snapshot): &&(&Recording, &Snapshot)| is_along(snapshot) == (side == 0);
        shapes.push(match films.iter().rev().find(is_it) {
            Some((recording, snapshot)) => {
                // While everybody wants the front row, the other cut waits for them too.
                let waits = is_rush && came(stage, snapshot).next().is_none();
                let snapshot = if waits { &recording.snapshots[0] } else { snapshot };
                let cut = if side == 0 {
                    along(stage, recording, snapshot)
                } else {
                    across(stage, recording, snapshot)
                };
                group("hall-cut", place, cut)
            }
            None if stage.player.beat().cue == Cue::Try => {
                swipe_area(Press::Try(side), vec![group("hall-whole", place, whole(stage, side == 0))])
            }
            None => group("hall-whole", place, whole(stage, side == 0)),
        });
    }
    shapes
}

/// Whether the first shop has seats of one row only.
fn is_along(snapshot: &Snapshot) -> bool {
    let has = |seat: &usize| snapshot.shops[0].keeps[*seat];
    let mut rows = (0..snapshot.shops[0].keeps.len()).filter(has).map(|seat| seat / ROW);
    rows.next().is_some_and(|first| rows.all(|row| row == first))
}

/// The stage that all seats look at.
fn apron(x: f64, y: f64, width: f64) -> [Shape; 2] {
    let middle = x + width / 2.0;
    [
        rect("curtain", (middle, y + 13.0), (width, 26.0), 3.0),
        rect("wood", (middle, y + 29.0), (width + 16.0, 7.0), 2.0),
    ]
}

/// Not cut yet, with the lines along which it could be.
fn whole(stage: &DrawContext<'_>, along: bool) -> Vec<Shape> {
    let (middle, first, step) = (345.0, 112.0, 92.0);
    let mut shapes = Vec::from(apron(middle - 190.0, 16.0, 380.0));
    for (number, colour) in (0..4).zip(COLOURS) {
        let off = (f64::from(number) - 1.5) * step;
        let (at, size) = if along {
            ((middle, first + 1.5 * step + off), (380.0, step))
        } else {
            ((middle + off, first + 1.5 * step), (step, 380.0))
        };
        shapes.push(piece(colour, at, size));
    }
    for number in 0..stage.scene.seats as usize {
        let (row, column) = ((number / ROW) as f64, (number % ROW) as f64);
        shapes.push(seat(stage, at(middle + (column - 1.5) * step, first + row * step, 3.1), None));
    }
    let line = |number: u32| {
        let off = first + (f64::from(number) + 0.5) * step;
        if along {
            format!("M{:.0} {off:.0}H{:.0}", middle - 206.0, middle + 206.0)
        } else {
            format!(
                "M{:.0} {:.0}V{:.0}",
                off - first - 1.5 * step + middle,
                first - 56.0,
                first + 3.0 * step + 56.0
            )
        }
    };
    shapes.push(path("dash", (0..3).map(line).collect::<String>()));
    if stage.player.beat().cue != Cue::Try {
        return shapes;
    }
    let middle_row = first + 1.5 * step;
    shapes.push(cable::scissors(if along {
        At { turn: -90.0, ..at(middle + 190.0, middle_row, 0.9) }
    } else {
        at(middle, first + 3.0 * step + 26.0, 0.72)
    }));
    shapes
}

/// A piece for each row, with its counter on the left.
fn along(stage: &DrawContext<'_>, recording: &Recording, snapshot: &Snapshot) -> Vec<Shape> {
    let mut shapes = Vec::from(apron(360.0, 16.0, 300.0));
    for (number, shop) in snapshot.shops.iter().enumerate() {
        let y = 107.0 + 98.0 * number as f64;
        shapes.push(piece(COLOURS[number % COLOURS.len()], (440.0, y), (480.0, 86.0)));
        shapes.push(counter(stage, number, 280.0, y));
        let seats = (0..shop.keeps.len()).filter(|seat| shop.keeps[*seat]);
        for (column, number) in seats.enumerate() {
            shapes.push(chair(stage, snapshot, number, at(398.0 + 78.0 * column as f64, y, 3.3)));
        }
        if buys(snapshot, number) {
            shapes.push(path("trail ada", format!("M130 {y:.0}H196")));
        }
        let line = line(stage, snapshot, NodeId(number as u16));
        // The queue stays level with its own counter.
        for (place, person) in line.iter().enumerate() {
            let spot = at(172.0 - 29.0 * (place % 6) as f64, y - 14.0 + 34.0 * (place / 6) as f64, 0.56);
            shapes.push(bystander::one(person.index(), spot, patience(recording, snapshot, *person)));
        }
    }
    let y =
        (0..snapshot.shops.len()).find(|shop| buys(snapshot, *shop)).map(|shop| 104.0 + 98.0 * shop as f64);
    shapes.extend(ada(stage, snapshot, y.map_or(at(56.0, 430.0, 1.25), |y| at(90.0, y, 1.25))));
    shapes
}

/// A piece for each column, with its counter below.
fn across(stage: &DrawContext<'_>, recording: &Recording, snapshot: &Snapshot) -> Vec<Shape> {
    let mut shapes = Vec::from(apron(20.0, 16.0, 584.0));
    for (number, shop) in snapshot.shops.iter().enumerate() {
        let x = 84.0 + 152.0 * number as f64;
        shapes.push(piece(COLOURS[number % COLOURS.len()], (x, 223.0), (144.0, 326.0)));
        shapes.push(counter(stage, number, x, 364.0));
        let seats = (0..shop.keeps.len()).filter(|seat| shop.keeps[*seat]);
        for (row, number) in seats.enumerate() {
            shapes.push(chair(stage, snapshot, number, at(x, 98.0 + 72.0 * row as f64, 3.5)));
        }
        if buys(snapshot, number) {
            shapes.push(path("trail ada", format!("M650 470H{x:.0}V392")));
        }
        let line = line(stage, snapshot, NodeId(number as u16));
        for (place, person) in line.iter().enumerate() {
            let spot = at(x + 41.0 * (place % 3) as f64 - 41.0, 440.0 + 20.0 * (place / 3) as f64, 0.68);
            shapes.push(bystander::one(person.index(), spot, patience(recording, snapshot, *person)));
        }
    }
    shapes.extend(ada(stage, snapshot, at(650.0, 430.0, 1.25)));
    shapes
}

/// Of the hall, in the colour of its shop.
fn piece(colour: &'static str, middle: (f64, f64), size: (f64, f64)) -> Shape {
    group(colour, At::default(), vec![rect("own", middle, size, 8.0)])
}

fn counter(stage: &DrawContext<'_>, shop: usize, x: f64, y: f64) -> Shape {
    let name = stage.display_name(&stage.scene.names.nodes[shop]);
    let shapes = vec![
        rect("board", (0.0, 0.0), (144.0, 46.0), 5.0),
        text("house-name counter-name", (0.0, 11.0), name),
    ];
    group("counter", at(x, y, 1.0), shapes)
}

/// Ada's, or one that people stand in line for, or any other.
fn chair(stage: &DrawContext<'_>, snapshot: &Snapshot, number: usize, place: At) -> Shape {
    let is_hers = snapshot.shops.iter().any(|shop| shop.seats[number] == Some(ClientId(0)));
    let is_wanted = came(stage, snapshot).any(|(_, wants)| wants == number);
    match (is_hers, is_wanted) {
        (true, _) => seat(stage, place, Some(ClientId(0))),
        (_, true) => seat::wanted(place),
        _ => seat(stage, place, None),
    }
}

/// Whether Ada has a seat from this shop.
fn buys(snapshot: &Snapshot, shop: usize) -> bool {
    snapshot.shops[shop].seats.contains(&Some(ClientId(0)))
}

/// She is glad of a single counter. When the others come she has gone.
fn ada(stage: &DrawContext<'_>, snapshot: &Snapshot, place: At) -> Option<Shape> {
    let counters = (0..snapshot.shops.len()).filter(|shop| buys(snapshot, *shop)).count();
    let mood = match counters {
        0 => Mood::Calm,
        1 => Mood::Glad,
        _ => Mood::Sad,
    };
    came(stage, stage.snapshot).next().is_none().then(|| figure(stage, ClientId(0), place, mood, false))
}

/// Everybody who came for a certain seat.
fn came(stage: &DrawContext<'_>, snapshot: &Snapshot) -> impl Iterator<Item = (ClientId, usize)> {
    let people = (0..).map(ClientId).zip(stage.scene.people.iter().zip(&snapshot.people));
    people
        .filter(|(_, (_, now))| now.told != Reply::Nothing)
        .filter_map(|(id, (person, _))| Some((id, person.wants? as usize)))
}

/// The people who came to this shop's counter.
fn line(stage: &DrawContext<'_>, snapshot: &Snapshot, shop: NodeId) -> Vec<ClientId> {
    came(stage, snapshot)
        .filter(|(_, wants)| snapshot.shops[shop.index()].keeps[*wants])
        .map(|(id, _)| id)
        .collect()
}

/// How somebody feels after a wait of this length.
fn patience(recording: &Recording, snapshot: &Snapshot, person: ClientId) -> Mood {
    let waited = |person: &Person| {
        let is_served = !matches!(person.told, Reply::Nothing | Reply::Waits);
        is_served.then(|| person.told_at.since(recording.snapshots[0].at).0)
    };
    let shortest = snapshot.people.iter().filter_map(waited).min().unwrap_or_default();
    match waited(&snapshot.people[person.index()]) {
        None => Mood::Calm,
        Some(waited) if waited > shortest * LATE => Mood::Sad,
        Some(_) => Mood::Glad,
    }
}
