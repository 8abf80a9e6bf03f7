//! Draws capacity: machines with their seats, Ada, who wants one seat, and Bo, who counts all of them, alone or with
//! helpers. Seats that don't fit lie on the floor.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{counted, seat};
use crate::drawings::props::{bystander, clock};
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::recording::{Recording, Reply, Shop};
use crate::theatre::shape::{At, Shape, at, circle, grid, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "seats",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Crowd],
    ..Drawing::NONE
};

const ADA: ClientId = ClientId(0);
const BO: ClientId = ClientId(1);
/// How many milliseconds of the run are an hour of the scene.
const HOUR_MS: f64 = 1_000.0;
/// From seat to seat.
const STEP: (f64, f64) = (24.0, 22.0);
const BUBBLE: &str =
    "M-34 -20H34Q42 -20 42 -12V10Q42 18 34 18H8L-4 30L-6 18H-34Q-42 18 -42 10V-12Q-42 -20 -34 -20Z";

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let wide = stage.layout.wide;
    // The last result stays visible until there is a new one.
    let last = stage.player.attempts().last().filter(|_| !stage.player.is_trying() && !stage.scene.is_play);
    let (recording, seconds) =
        last.map_or((stage.recording, stage.seconds), |way| (&*way.recording, f64::INFINITY));
    let (snapshot, now) = (recording.snapshot(seconds), recording.time_ns(seconds));
    let answered = recording.calls.iter().filter(|call| call.answered.is_some_and(|at| at.0 as f64 <= now));
    let mut is_counted = vec![false; snapshot.shops[0].seats.len()];
    answered.for_each(|call| is_counted[call.seat as usize] = true);

    let (inside, outside): (Vec<_>, Vec<_>) =
        snapshot.shops.iter().map(|shop| stored_seats(shop, &stage.scene.free)).unzip();
    let outside: usize = outside.into_iter().sum();
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let floor = [left + 20.0, right - 20.0, bottom - 16.0];
    let (heap, high) = heap(stage, outside, floor, if wide { 1.5 } else { 0.95 });
    shapes.extend(heap);

    let room = if wide {
        [left + 160.0, top + 8.0, right - 160.0, bottom - 8.0 - high]
    } else {
        [left + 4.0, top + 116.0, right - 4.0, bottom - 4.0 - high]
    };
    let most = inside.iter().map(Vec::len).max().unwrap_or(1);
    let across = if most > 12 { 6 } else { 4 };
    let size = (STEP.0 * across as f64 + 12.0, STEP.1 * most.div_ceil(across) as f64 + 28.0);
    let place_of = |number: usize| {
        let x = STEP.0 * ((number % across) as f64 - (across as f64 - 1.0) / 2.0);
        (x, STEP.1 * ((number / across) as f64 + 0.5) + 22.0 - size.1 / 2.0)
    };
    let mut hers = None;
    // Those who help Bo to count each stand at a machine of their own.
    let helpers = if recording.calls.iter().any(|call| call.asked.0 as f64 <= now) {
        counters(recording) - 1
    } else {
        0
    };
    let (aside, below) = match (snapshot.shops.len(), wide) {
        (1, _) => (0.0, 0.0),
        (_, true) => (0.0, 30.0),
        (_, false) => (26.0, 0.0),
    };
    let places = grid(snapshot.shops.len(), (size.0 + 12.0 + aside, size.1 + 12.0 + below), room);
    for (number, ((place, shop), seats)) in places.into_iter().zip(&snapshot.shops).zip(&inside).enumerate() {
        let (x, y) = place.point(aside / 2.0, -below / 2.0);
        let place = At { x, y, ..place };
        let mut shown = vec![
            rect("box", (0.0, 0.0), size, 6.0),
            rect("board", (0.0, 9.0 - size.1 / 2.0), (size.0, 18.0), 5.0),
            circle("lamp", (12.0 - size.0 / 2.0, 9.0 - size.1 / 2.0), 4.5),
        ];
        for (number, id) in seats.iter().enumerate() {
            let (x, y) = place_of(number);
            let holder = shop.seats[*id];
            hers = hers.or((holder == Some(ADA)).then(|| place.point(x, y)));
            shown.push(if is_counted[*id] && holder != Some(ADA) {
                // Smaller ones can't be read.
                let number = if place.scale < 1.2 { String::new() } else { (id + 1).to_string() };
                counted(at(x, y, 1.0), number)
            } else {
                seat(stage, at(x, y, 1.0), holder)
            });
        }
        if outside > 0 {
            let side = size.0 / 2.0;
            shown.push(path("fracture", format!("M-{side} -8l9 7l-6 8l10 8M{side} -16l-10 8l7 8l-9 9")));
        }
        if (1..=helpers).contains(&number) {
            let stands =
                if wide { (0.0, size.1 / 2.0 + 20.0) } else { (-size.0 / 2.0 - 11.0, size.1 / 2.0 - 16.0) };
            let stands = at(stands.0, stands.1, 0.4);
            shown.push(bystander::one(number, stands, Mood::Glad));
        }
        shapes.push(group("unit", place, shown));
    }

    let started = recording.snapshots[0].at.0 as f64;
    let ada = snapshot.people[ADA.index()];
    if recording.snapshots.last().is_some_and(|snapshot| snapshot.people[ADA.index()].told != Reply::Nothing)
    {
        let (place, watch) = if wide {
            (at(right - 80.0, top + 164.0, 1.4), at(right - 80.0, top + 330.0, 1.35))
        } else {
            (at(right - 38.0, top + 58.0, 0.8), at(right - 96.0, top + 62.0, 0.62))
        };
        if let Some((x, y)) = hers {
            let (from, above) = if wide { (place.x - 48.0, place.y) } else { (place.x, place.y + 38.0) };
            shapes.push(path("trail ada", format!("M{from:.1} {above:.1}L{x:.1} {y:.1}")));
        }
        let until =
            if matches!(ada.told, Reply::Nothing | Reply::Waits) { now } else { ada.told_at.0 as f64 };
        let mood = match ada.told {
            Reply::Yours(_) => Mood::Glad,
            Reply::Closed => Mood::Sad,
            _ => Mood::Calm,
        };
        shapes.push(clock::draw("clock ada", watch, (until - started) / 1e6 / HOUR_MS));
        shapes.push(figure(stage, ADA, place, mood, wide));
    }

    let (place, says, watch) = if wide {
        (
            at(left + 80.0, top + 164.0, 1.4),
            at(left + 80.0, top + 42.0, 1.15),
            at(left + 80.0, top + 330.0, 1.35),
        )
    } else {
        (
            at(left + 38.0, top + 58.0, 0.8),
            at(left + 112.0, top + 26.0, 0.8),
            at(left + 112.0, top + 84.0, 0.62),
        )
    };
    let first = recording.calls.iter().map(|call| call.asked.0 as f64).fold(f64::INFINITY, f64::min);
    let took = (now - first).max(0.0) / 1e6 / HOUR_MS;
    shapes.push(figure(stage, BO, place, if took < 0.5 { Mood::Glad } else { Mood::Sad }, wide));
    if first <= now {
        let total = inside.iter().flatten().filter(|id| is_counted[**id]).count();
        shapes.push(clock::draw("clock", watch, took));
        shapes.push(group(
            "says",
            says,
            vec![path("plan", BUBBLE), text("count", (0.0, 8.0), total.to_string())],
        ));
    }
    shapes
}

/// The seats that a machine stores, and how many it had to drop for lack of room. On overflow, unsold seats count as
/// dropped too.
fn stored_seats(shop: &Shop, free: &[u32]) -> (Vec<usize>, usize) {
    let all: Vec<usize> = (0..shop.seats.len()).filter(|seat| shop.keeps[*seat]).collect();
    let is_lost = |seat: &usize| shop.seats[*seat].is_none() && !free.contains(&(*seat as u32));
    if !all.iter().any(is_lost) {
        return (all, 0);
    }
    let inside: Vec<usize> = all.iter().copied().filter(|seat| shop.seats[*seat].is_some()).collect();
    let outside = all.len() - inside.len();
    (inside, outside)
}

/// Seats on the floor, and how high they lie.
fn heap(
    stage: &DrawContext<'_>,
    count: usize,
    [left, right, floor]: [f64; 3],
    size: f64,
) -> (Vec<Shape>, f64) {
    let across = ((right - left) / (25.0 * size)) as usize;
    let lies = |number: usize| {
        let (row, column) = (number / across, number % across);
        let here = across.min(count - row * across) as f64;
        let shift = (row % 2) as f64 * 0.4;
        let x = (left + right) / 2.0 + 25.0 * size * (column as f64 + 0.3 + shift - here / 2.0);
        let turn = f64::from((number as u32).wrapping_mul(47) % 100) - 50.0;
        seat(stage, At { turn, ..at(x, floor - 17.0 * size * row as f64, size) }, Some(ClientId(u16::MAX)))
    };
    (
        (0..count).map(lies).collect(),
        17.0 * size * count.div_ceil(across) as f64 + 8.0 * f64::from(count.min(1) as u8),
    )
}

/// How many count at once: as many as are at work on average.
fn counters(recording: &Recording) -> usize {
    let ends = recording.calls.iter().filter_map(|call| call.answered).max();
    let (Some(first), Some(last)) = (recording.calls.iter().map(|call| call.asked).min(), ends) else {
        return 1;
    };
    let [before, after] =
        [0, recording.snapshots.len() - 1].map(|snapshot| recording.snapshots[snapshot].crowd.busy_ms);
    (libm::round((after - before) / last.since(first).as_ms()) as usize).max(1)
}
