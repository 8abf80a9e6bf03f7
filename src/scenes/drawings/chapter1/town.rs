//! Draws data locality, with machines as libraries and data as books. Ada works in the first library and needs ten books;
//! for each one that isn't there, she has to go out. The books that she has collected are shown below, in the colour of
//! their library. The last two towns stay visible for comparison.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::clock;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::recording::{Call, Recording, Shop};
use crate::theatre::shape::{At, Shape, at, grid, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "town",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Crowd],
    styles: &["town"],
    ..Drawing::NONE
};

const ADA: ClientId = ClientId(0);
/// How many milliseconds of the run are an hour of the scene.
const HOUR_MS: f64 = 120.0;
/// From book to book and from shelf to shelf, the height of a roof, and what lies between houses.
const STEP: (f64, f64) = (15.0, 38.0);
const ROOF: f64 = 18.0;
const STREET: f64 = 16.0;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let films = stage.player.films(if stage.scene.is_play { 1 } else { 2 });
    let mut shapes = Vec::new();
    for (film, [x, y, width, height]) in films.iter().zip(stage.layout.split(films.len())) {
        shapes.push(rect("ground", (x + width / 2.0, y + height / 2.0), (width, height), 8.0));
        shapes.push(text("heading", (x + width / 2.0, y + 24.0), film.label));
        shapes.push(group("town", at(x, y, 1.0), town(stage, film.recording, film.seconds, (width, height))));
    }
    shapes
}

fn town(
    stage: &DrawContext<'_>,
    recording: &Recording,
    seconds: f64,
    (width, height): (f64, f64),
) -> Vec<Shape> {
    let (snapshot, now) = (recording.snapshot(seconds), recording.time_ns(seconds));
    let size = if stage.layout.wide { 1.0 } else { 0.56 };
    // Ada has a lane on the left, and what she has and how long it took lie below.
    let (lane, floor) = (84.0 * size, height - 106.0 * size);
    let keeps = |shop: &Shop| shop.keeps.iter().filter(|kept| **kept).count();
    let most = snapshot.shops.iter().map(keeps).max().unwrap_or(1);
    let across = [2, 4, 8].into_iter().find(|across| most <= across * across / 2).unwrap_or(8);
    let house = (STEP.0 * across as f64 + 12.0, STEP.1 * most.div_ceil(across) as f64 + ROOF + 4.0);
    // The foot of a book.
    let foot = |number: usize| {
        let x = STEP.0 * ((number % across) as f64 - (across as f64 - 1.0) / 2.0);
        (x, ROOF - house.1 / 2.0 + STEP.1 * ((number / across) as f64 + 1.0))
    };
    let home = snapshot.people[ADA.index()].at.index();
    let room = [lane, 32.0, width - 6.0, floor];
    let places = grid(snapshot.shops.len(), (house.0 + STREET, house.1 + STREET), room);
    let mut shapes = Vec::new();
    // Beside her own house.
    let stands = (places[home].point(-house.0 / 2.0, 0.0).0 - lane * 0.56, places[home].y);
    let mut ada = stands;
    let is_over = |call: &Call| call.answered.is_some_and(|answered| answered.0 as f64 <= now);
    let is_here = |call: &Call| snapshot.shops[home].keeps[call.seat as usize];
    let mut trails = String::new();
    for call in recording.calls.iter().filter(|call| call.asked.0 as f64 <= now && !is_here(call)) {
        let there = snapshot.shops.iter().position(|shop| shop.keeps[call.seat as usize]).unwrap_or(home);
        // Down her lane, and along the street.
        let door = places[there].point(0.0, (house.1 + STREET) / 2.0 - 2.0);
        trails += &format!("M{:.1} {:.1}V{:.1}H{:.1}", stands.0, stands.1, door.1, door.0);
        if let Some(answered) = call.answered.filter(|_| !is_over(call)) {
            let share = (now - call.asked.0 as f64) / answered.since(call.asked).0 as f64;
            let (down, along) = ((door.1 - stands.1).abs(), door.0 - stands.0);
            let gone = (1.0 - (2.0 * share - 1.0).abs()) * (down + along);
            let side = (door.1 - stands.1).signum();
            ada = (stands.0 + (gone - down).max(0.0), stands.1 + side * gone.min(down));
        }
    }
    shapes.push(path("trail ada", trails));
    for (number, (place, shop)) in places.iter().zip(&snapshot.shops).enumerate() {
        let [side, high] = [house.0 / 2.0, house.1 / 2.0];
        let (eaves, top) = (side + 4.0, side - 8.0);
        let gable = format!("M-{eaves} {:.0}L-{top} -{high}H{top}L{eaves} {:.0}Z", ROOF - high, ROOF - high);
        let mut shown =
            vec![path("roof", gable), rect("box", (0.0, ROOF / 2.0), (house.0, house.1 - ROOF), 2.0)];
        let kept = shop.keeps.iter().enumerate().filter(|(_, kept)| **kept);
        let (mut others, mut hers) = (String::new(), Vec::new());
        for (place, (key, _)) in kept.enumerate() {
            let (x, y) = foot(place);
            match recording.calls.iter().find(|call| call.seat as usize == key) {
                Some(call) => hers.push(book(key, at(x, y, 1.0), number == home, is_over(call))),
                None => others += &spine(key, (x, y)),
            }
        }
        shown.push(path("pane", others));
        shown.extend(hers);
        shapes.push(group(if number == home { "home" } else { "" }, *place, shown));
    }

    let first = recording.calls.iter().map(|call| call.asked.0 as f64).fold(f64::INFINITY, f64::min);
    let took = (now - first).max(0.0) / 1e6 / HOUR_MS;
    let mood = if took < 0.5 { Mood::Glad } else { Mood::Sad };
    let place = at(ada.0, ada.1, if ada == stands { 1.05 } else { 0.8 } * size);
    shapes.push(figure(stage, ADA, place, mood, false));
    // Those from her own shelves first.
    let mut has: Vec<&Call> = recording.calls.iter().filter(|call| is_over(call)).collect();
    has.sort_by_key(|call| !is_here(call));
    let shelf = at(24.0 * size, height - 22.0 * size, size * 1.9);
    shapes.push(group(
        "",
        shelf,
        vec![path("string", format!("M-8 1H{}", STEP.0 * recording.calls.len() as f64 - 7.0))],
    ));
    shapes.extend(has.iter().enumerate().map(|(number, call)| {
        let (x, y) = shelf.point(STEP.0 * number as f64, 0.0);
        group(
            "got",
            at(x, y, shelf.scale),
            vec![book(call.seat as usize, At::default(), is_here(call), false)],
        )
    }));
    shapes.push(clock::draw("clock ada", at(width - 60.0 * size, height - 52.0 * size, size), took));
    let minutes = texts::minutes(format_args!("{:.0}", took * 60.0));
    shapes.push(text("count end", (width - 104.0 * size, height - 52.0 * size + 8.0), minutes));
    shapes
}

/// The back of a book that stands here. Not all are of one height.
fn spine(number: usize, (x, y): (f64, f64)) -> String {
    let high = 31 - number * 5 % 7;
    format!("M{:.1} {y:.1}v-{high}h12v{high}Z", x - 6.0)
}

/// One that Ada needs, or the gap that it has left.
fn book(number: usize, place: At, is_here: bool, is_gone: bool) -> Shape {
    let class = match (is_here, is_gone) {
        (true, false) => "book here",
        (false, false) => "book",
        (true, true) => "book here gone",
        (false, true) => "book gone",
    };
    let label = path("label", if is_gone { "" } else { "M-3 -21h6M-3 -17h6" });
    group(class, place, vec![path("", spine(number, (0.0, 0.0))), label])
}
