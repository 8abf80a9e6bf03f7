//! Draws batching as buses, one for each batch size: its passengers, the people at the stop, and a beard for the longest
//! wait.

use crate::drawings::props::bystander;
use crate::drawings::props::person::Mood;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::recording::Crowd;
use crate::theatre::shape::{At, Shape, at, circle, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "bus",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Crowd],
    styles: &["bus"],
    ..Drawing::NONE
};

/// How many milliseconds of the run are a minute of the scene.
const MINUTE_MS: f64 = 10.0;
/// The passengers share the cost of a trip.
const RIDE_COST: f64 = 60.0;
/// A person who has waited this many minutes grows a beard.
const BEARD: f64 = 40.0;

/// All of them.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let mut rows: Vec<Crowd> = stage.player.attempts().iter().map(|way| way.end().crowd).collect();
    if stage.scene.is_play {
        rows = vec![stage.snapshot.crowd];
    } else if stage.player.is_trying() {
        rows.push(stage.snapshot.crowd);
    }
    let is_first = rows.is_empty();
    if is_first {
        // Before anything is tried a bus stands there, and the first guest comes.
        rows.push(Crowd { together: 12, ..Crowd::default() });
    }
    rows.sort_by_key(|crowd| crowd.together);
    // A single road lies in the middle.
    let height =
        ((bottom - top - 16.0) / rows.len() as f64).min(if stage.layout.wide { 240.0 } else { 170.0 });
    let first = (top + bottom - height * rows.len() as f64) / 2.0;
    let cups = if stage.player.is_over() && rows.len() > 2 { cups(&rows) } else { Vec::new() };
    for (number, crowd) in rows.iter().enumerate() {
        let road = first + height * (number as f64 + 1.0) - 10.0;
        shapes.push(rect("road", ((left + right) / 2.0, road), (right - left, 7.0), 0.0));
        let room = if cups.is_empty() {
            0.0
        } else if stage.layout.wide {
            150.0
        } else {
            86.0
        };
        let size = (height / 180.0).min(if stage.layout.wide { 1.7 } else { 0.62 });
        shapes.push(group(
            "ride",
            At::default(),
            ride(crowd, usize::from(is_first), [left + 12.0, right - 16.0 - room], road, size),
        ));
        if !is_first {
            shapes.push(text("row-name start", (left + 12.0, road - height + 36.0), summary(crowd)));
        }
        if let Some(word) = cups.get(number) {
            shapes.push(cup(
                at(right - room / 2.0, road - height * 0.46, if stage.layout.wide { 1.0 } else { 0.6 }),
                word,
            ));
        }
    }
    shapes
}

/// A vehicle on its road, with the people who found no seat in front of it.
fn ride(crowd: &Crowd, early: usize, [left, right]: [f64; 2], road: f64, size: f64) -> Vec<Shape> {
    let inside = crowd.waiting.min(crowd.together) as usize;
    let outside = crowd.waiting as usize - inside + early;
    let floor = road - 12.0 * size;
    let (mut shapes, from) = if crowd.together == 1 {
        (taxi(at(right - 66.0 * size, floor, size), inside), right - 132.0 * size)
    } else {
        bus(crowd, inside, [left, right], floor, size)
    };
    let stop = from - 10.0 * size;
    shapes.extend([
        path("post", format!("M{stop:.1} {road:.1}v{:.1}", -76.0 * size)),
        rect("sign-board", (stop, road - 84.0 * size), (24.0 * size, 22.0 * size), 4.0 * size),
    ]);
    let (end, guest) = (stop - 24.0 * size, 0.56 * size);
    let start = (end - 58.0 * guest * outside as f64).max(left + 20.0 * size);
    let mood = if outside > 12 { Mood::Sad } else { Mood::Calm };
    let line = bystander::line(outside, at(start, floor - 16.0 * size, guest), end, mood).0;
    shapes.splice(0..0, line);
    shapes
}

fn taxi(place: At, guests: usize) -> Vec<Shape> {
    let body =
        "M-62 0V-24Q-62 -32 -52 -32H-36L-22 -56Q-19 -60 -14 -60H18Q23 -60 26 -56L42 -32H54Q62 -32 62 -24V0Z";
    let mut shapes = vec![path("taxi", body), path("window", "M-28 -32L-16 -52H0V-32ZM6 -32V-52H18L31 -32Z")];
    shapes.extend((0..guests).map(|number| bystander::one(number, at(-8.0, -34.0, 0.34), Mood::Glad)));
    shapes.extend(wheels([-36.0, 36.0], 1.0, 1.0));
    vec![group("", place, shapes)]
}

/// A bus of one deck or, above a dozen seats, of two; and where it begins.
fn bus(crowd: &Crowd, inside: usize, [left, right]: [f64; 2], floor: f64, size: f64) -> (Vec<Shape>, f64) {
    let decks = if crowd.together > 12 { 2 } else { 1 };
    let seats = (crowd.together as usize).div_ceil(decks);
    let seat = (30.0 * size).min((right - left - 90.0 * size) / seats as f64);
    let windows = seat * seats as f64;
    let (width, high) = (windows + 64.0 * size, 44.0 * size * decks as f64 + 22.0 * size);
    let from = right - width;
    let class = if decks == 1 { "bus" } else { "bus large" };
    let mut shapes = vec![rect(class, (from + width / 2.0, floor - high / 2.0), (width, high), 7.0 * size)];
    for deck in 0..decks {
        let y = floor - (36.0 + 44.0 * deck as f64) * size;
        shapes.push(rect(
            "window",
            (from + 8.0 * size + windows / 2.0, y),
            (windows, 34.0 * size),
            3.0 * size,
        ));
    }
    let cab = (right - 26.0 * size, floor - 38.0 * size);
    shapes.push(rect("window", cab, (34.0 * size, 32.0 * size), 3.0 * size));
    let is_old = crowd.longest_ms / MINUTE_MS >= BEARD;
    for number in 0..inside {
        let (deck, column) = (number / seats, number % seats);
        let x = from + 8.0 * size + seat * (column as f64 + 0.5);
        let y = floor - (30.0 + 44.0 * deck as f64) * size;
        let mood = if is_old { Mood::Sad } else { Mood::Calm };
        shapes.push(bystander::one(number, at(x, y, (seat / 62.0).min(0.46 * size)), mood));
    }
    shapes.extend(wheels([from + 26.0 * size, right - 30.0 * size], floor, size));
    if is_old {
        // The first to come has the first seat, behind the driver.
        shapes.push(old(at(right - 66.0 * size, floor - high + 26.0 * size, size * 0.85)));
    }
    (shapes, from)
}

fn wheels(places: [f64; 2], floor: f64, size: f64) -> impl Iterator<Item = Shape> {
    places
        .into_iter()
        .flat_map(move |x| [circle("wheel", (x, floor), 11.0 * size), circle("hub", (x, floor), 4.5 * size)])
}

/// A person who has waited for a very long time.
fn old(place: At) -> Shape {
    let shapes = vec![
        circle("skin", (0.0, -10.0), 19.0),
        path(
            "beard",
            "M-20 -12C-20 -38 20 -38 20 -12Q10 -22 0 -22T-20 -12ZM-19 -6Q-20 40 0 66Q20 40 19 -6Q10 6 0 3T-19 -6Z",
        ),
        circle("eye", (-7.0, -11.0), 2.1),
        circle("eye", (7.0, -11.0), 2.1),
    ];
    group("folk old", place, shapes)
}

/// The average so far, including the people who are still waiting.
fn wait_ms(crowd: &Crowd) -> f64 {
    crowd.waited_ms / f64::from((crowd.served + crowd.waiting).max(1))
}

fn summary(crowd: &Crowd) -> String {
    let seats = if crowd.together == 1 { texts::ONE_SEAT.to_owned() } else { texts::seats(crowd.together) };
    let fare = texts::fare(format_args!("${:.0}", RIDE_COST / f64::from(crowd.together.max(1))));
    format!("{seats}: {}, {fare}", texts::average_wait(format_args!("{:.0}", wait_ms(crowd) / MINUTE_MS)))
}

/// The category that each bus wins.
fn cups(crowds: &[Crowd]) -> Vec<&'static str> {
    let rides = |crowd: &Crowd| crowd.served.div_ceil(crowd.together.max(1));
    let shortest = crowds.iter().map(wait_ms).fold(f64::INFINITY, f64::min);
    let least = crowds.iter().map(rides).min();
    let word = |crowd: &Crowd| {
        if wait_ms(crowd) <= shortest {
            texts::FASTEST
        } else if Some(rides(crowd)) == least {
            texts::CHEAPEST
        } else {
            ""
        }
    };
    crowds.iter().map(word).collect()
}

fn cup(place: At, word: &'static str) -> Shape {
    if word.is_empty() {
        return group("", place, Vec::new());
    }
    let shapes = vec![
        path("gold", "M-17 -22H17V-8C17 6 9 12 0 12S-17 6 -17 -8ZM-4 12H4V20H-4ZM-11 20H11V27H-11Z"),
        path("grip", "M-17 -17H-26Q-27 -2 -15 0M17 -17H26Q27 -2 15 0"),
        text("cup-word", (0.0, 52.0), word),
    ];
    group("cup", place, shapes)
}
