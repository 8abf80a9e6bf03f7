//! Draws a client that asks three times who has a seat, while a curtain hides which replica answers. Behind the curtain,
//! each answer has its shop, and the other shops that this shop had to ask. A second evening can be shown next to the
//! first, with the latencies.

use netsplit_sim::ids::{ClientId, NodeId};

use crate::dialogue::Press;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::shop;
use crate::drawings::texts;
use crate::scene::Beat;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::recording::{Answer, Recording, Shop, first_regression};
use crate::theatre::shape::{At, Shape, Touch, at, ease, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "curtain",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Answers],
    styles: &["curtain"],
    ..Drawing::NONE
};

/// How long the curtain takes to open, in seconds.
const OPENS_S: f64 = 0.7;
/// How many answers find room.
const ANSWERS: usize = 3;

/// The layout of one evening.
struct Evening {
    ground: [f64; 4],
    person: At,
    /// Left, top, width, height.
    curtain: [f64; 4],
    first: At,
    /// From one answer to the next.
    step: f64,
    /// Of the shop behind an answer, and its size.
    shop: (f64, f64),
    /// How long the answers took: left, middle, width.
    bar: [f64; 3],
}

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let player = stage.player;
    let mut films: Vec<(&Recording, f64)> =
        player.attempts().iter().map(|way| (&*way.recording, f64::INFINITY)).collect();
    if player.is_trying() {
        films.push((stage.recording, stage.seconds));
    }
    if stage.scene.is_play {
        films.drain(..films.len().saturating_sub(1));
    }
    let opens = if was_opened(stage) {
        1.0
    } else if player.beat().reveals_bet() && !player.is_waiting() {
        ease(stage.seconds / OPENS_S)
    } else {
        0.0
    };
    let count = films.len().max(1);
    let longest = films.iter().map(|(recording, _)| waited_ns(recording, f64::INFINITY)).fold(1.0, f64::max);
    let mut shapes = Vec::new();
    for number in 0..count {
        let evening = evening(stage, number, count);
        let [left, top, right, bottom] = evening.ground;
        let middle = ((left + right) / 2.0, (top + bottom) / 2.0);
        shapes.push(rect("ground", middle, (right - left, bottom - top), 8.0));
        let recording = films.get(number).copied();
        shapes.extend(asks(stage, &evening, recording, opens));
        if let Some((recording, seconds)) = recording.filter(|_| count > 1 || stage.scene.is_play) {
            shapes.extend(wait(&evening, recording, seconds, longest));
            let beat = player
                .attempts()
                .get(number)
                .map_or(player.staged_beat(), |way| &stage.scene.beats[way.beat]);
            let below = if stage.layout.wide { 50.0 } else { 31.0 };
            shapes.push(text("row-name start", (evening.bar[0] + 6.0, evening.bar[1] + below), &beat.label));
        }
    }
    shapes
}

/// Whether the user has seen which shops answer.
fn was_opened(stage: &DrawContext<'_>) -> bool {
    stage.scene.is_play || stage.scene.beats[..stage.player.beat_index()].iter().any(Beat::reveals_bet)
}

fn evening(stage: &DrawContext<'_>, number: usize, count: usize) -> Evening {
    let ground = stage.layout.ground;
    let [left, top, right, bottom] = ground;
    let bar = if stage.layout.wide { [64.0, 410.0, 280.0] } else { [60.0, 450.0, 180.0] };
    match (stage.layout.wide, count) {
        (true, 1) => Evening {
            ground,
            person: at(180.0, 200.0, 1.8),
            curtain: [420.0, 36.0, 800.0, 262.0],
            first: at(590.0, 404.0, 1.6),
            step: 230.0,
            shop: (174.0, 1.6),
            bar,
        },
        (false, 1) => Evening {
            ground,
            person: at(195.0, 356.0, 1.1),
            curtain: [18.0, 28.0, 354.0, 150.0],
            first: at(83.0, 246.0, 0.98),
            step: 112.0,
            shop: (104.0, 0.92),
            bar,
        },
        (true, _) => {
            let x = left + (right - left + 20.0) / 2.0 * number as f64;
            Evening {
                ground: [x, top, x + (right - left - 20.0) / 2.0, bottom],
                person: at(x + 66.0, 120.0, 1.1),
                curtain: [x + 132.0, 30.0, 468.0, 180.0],
                first: at(x + 218.0, 322.0, 1.2),
                step: 148.0,
                shop: (126.0, 1.08),
                bar: [x + 60.0, 424.0, 390.0],
            }
        }
        (false, _) => {
            let y = top + (bottom - top + 8.0) / 2.0 * number as f64;
            Evening {
                ground: [left, y, right, y + (bottom - top - 8.0) / 2.0],
                person: at(left + 36.0, y + 66.0, 0.7),
                curtain: [left + 72.0, y + 16.0, 290.0, 84.0],
                first: at(left + 122.0, y + 148.0, 0.6),
                step: 95.0,
                shop: (y + 62.0, 0.74),
                bar: [left + 24.0, y + 190.0, 204.0],
            }
        }
    }
}

/// Draws the client, the curtain, and the answers so far.
fn asks(
    stage: &DrawContext<'_>,
    evening: &Evening,
    recording: Option<(&Recording, f64)>,
    open: f64,
) -> Vec<Shape> {
    let (first, size) = (evening.first, evening.first.scale);
    let slot = |number: usize| at(first.x + evening.step * number as f64, first.y, size);
    let told: Vec<&Answer> = recording.map_or_else(Vec::new, |(recording, _)| {
        recording.answers(f64::INFINITY).map(|(answer, _)| answer).take(ANSWERS).collect()
    });
    let now = recording.map_or(0.0, |(recording, seconds)| recording.time_ns(seconds));
    let came = |answer: &Answer| answer.came.0 as f64 <= now;
    let odd = recording.and_then(|(recording, _)| first_regression(&recording.snapshots, chie(stage)));
    // Only a second look tells her.
    let is_seen = open > 0.0 || was_opened(stage);
    let odd = odd.filter(|odd| is_seen && told.get(*odd).is_some_and(|answer| came(answer)));
    let mut shapes = Vec::new();
    for (number, answer) in told.iter().enumerate().filter(|(_, answer)| open > 0.0 && came(answer)) {
        let (place, (y, scale)) = (slot(number), evening.shop);
        let Some(shop) = answer.shop else { continue };
        let name = &stage.scene.names.nodes[shop.index()];
        shapes.push(shop::front(stage, at(place.x, y, scale), name, &[answer.holder]));
        let behind = asked(
            &stage.snapshot.shops,
            shop,
            recording.map_or(1, |(recording, _)| recording.needed as usize),
        );
        let tie = |other: &usize| {
            // Shops stand in the order in which they answer.
            let there = told.iter().position(|told| told.shop.is_some_and(|shop| shop.index() == *other));
            let x = slot(there.unwrap_or(number)).x;
            format!("M{x:.1} {:.1}L{:.1} {:.1}", y + 51.0 * scale, place.x, place.y - 28.0 * size)
        };
        let ties: String = behind.iter().map(tie).collect();
        shapes.push(path(if odd == Some(number) { "tie odd" } else { "tie" }, ties));
    }
    shapes.extend(curtain(evening.curtain, open));
    if told.iter().any(|answer| came(answer)) {
        let end = slot(ANSWERS - 1).x + 56.0 * size;
        shapes.push(path("order", format!("M{:.1} {:.1}H{end:.1}m-9 -7l9 7l-9 7", first.x, first.y)));
    }
    let [left, top, width, height] = evening.curtain;
    for (number, answer) in told.iter().enumerate() {
        let (asked, came) = (answer.asked.0 as f64, answer.came.0 as f64);
        let share = (now - asked) / (came - asked).max(1.0);
        let place = slot(number);
        let hem = at(place.x.clamp(left + 40.0, left + width - 40.0), top + height - 10.0, size * 0.8);
        if share < 0.5 {
            let from = at(evening.person.x, evening.person.y - 62.0 * evening.person.scale, size * 0.6);
            shapes.extend((share > 0.0).then(|| question(from.towards(hem, ease(share * 2.0)))));
            continue;
        }
        let can_point = stage.player.can_bet();
        shapes.push(Shape::Group {
            class: if can_point { "rocks" } else { "" }.into(),
            at: hem.towards(place, ease(share * 2.0 - 1.0)),
            shapes: card(answer, odd == Some(number)),
            touch: can_point.then_some(Touch { press: Press::Answer(number), name: None }),
        });
    }
    let mood = match odd {
        Some(_) => Mood::Startled,
        None if is_seen && told.len() == ANSWERS && told.iter().all(|answer| came(answer)) => Mood::Glad,
        None => Mood::Calm,
    };
    shapes.push(figure(stage, chie(stage), evening.person, mood, true));
    shapes
}

/// The shops that have to know an answer: the one that was asked, and those nearest to it.
fn asked(shops: &[Shop], shop: NodeId, needed: usize) -> Vec<usize> {
    let mut all: Vec<usize> = (0..shops.len()).collect();
    all.sort_by(|one, other| {
        let far = |index: &usize| (shops[*index].km - shops[shop.index()].km).abs();
        far(one).total_cmp(&far(other))
    });
    all.truncate(needed);
    all
}

/// The one who asks comes last in the cast.
fn chie(stage: &DrawContext<'_>) -> ClientId {
    ClientId(stage.snapshot.people.len() as u16 - 1)
}

fn question(place: At) -> Shape {
    group("ask", place, vec![rect("", (0.0, 0.0), (44.0, 44.0), 22.0), text("", (0.0, 10.0), "?")])
}

fn card(answer: &Answer, is_odd: bool) -> Vec<Shape> {
    let word = if answer.holder.is_some() { texts::SOLD } else { texts::FREE };
    let mut shapes = vec![rect("reply", (0.0, 0.0), (68.0, 56.0), 5.0), text("count", (0.0, 8.0), word)];
    if is_odd {
        shapes.push(rect("ring", (0.0, 0.0), (84.0, 72.0), 9.0));
    }
    shapes
}

/// A theatre's curtain; open, its halves are drawn aside.
fn curtain([left, top, width, height]: [f64; 4], open: f64) -> Vec<Shape> {
    let folds = if width > 500.0 { 12 } else { 8 };
    let part = width * (0.5 - 0.46 * open);
    let mut shapes = Vec::new();
    for from in [left, left + width - part] {
        let step = part / f64::from(folds);
        let hem = format!("q{:.2} 9 {:.2} 0", -step / 2.0, -step).repeat(folds as usize);
        let mut shades = String::new();
        for fold in 0..folds {
            let x = from + step * f64::from(fold);
            shades += &format!("M{x:.1} {top}h{:.1}v{:.1}h{:.1}Z", step * 0.42, height + 4.0, -step * 0.42);
        }
        shapes.push(path("drape", format!("M{from:.1} {top}H{:.1}V{:.1}{hem}Z", from + part, top + height)));
        shapes.push(path("shade", shades));
    }
    let (waves, high) = (f64::from(folds), (width / 34.0).max(14.0));
    let wave = format!("q{:.1} {high:.1} {:.1} 0", -(width + 16.0) / waves / 2.0, -(width + 16.0) / waves);
    let rail = format!(
        "M{:.1} {:.1}h{:.1}v{high:.1}{}Z",
        left - 8.0,
        top - 12.0,
        width + 16.0,
        wave.repeat(folds as usize)
    );
    shapes.push(path("valance", rail));
    shapes
}

/// How long all answers have taken, up to a moment.
fn waited_ns(recording: &Recording, now: f64) -> f64 {
    let waits = |answer: &Answer| {
        let (asked, came) = (answer.asked.0 as f64, answer.came.0 as f64);
        (now.min(came) - asked).max(0.0)
    };
    recording.answers(f64::INFINITY).take(ANSWERS).map(|(answer, _)| waits(answer)).sum()
}

fn wait(evening: &Evening, recording: &Recording, seconds: f64, longest: f64) -> Vec<Shape> {
    let [left, middle, width] = evening.bar;
    let waited = waited_ns(recording, recording.time_ns(seconds));
    let long = width * waited / longest;
    vec![
        rect("waited", (left + long / 2.0, middle), (long, 26.0), 4.0),
        path("edge", format!("M{left:.1} {:.1}v46", middle - 23.0)),
        text(
            "ms start",
            (left + long + 8.0, middle + 6.0),
            texts::waited_ms(format_args!("{:.0}", waited / 1e6)),
        ),
    ]
}
