//! Draws replica placement: shops in a row, as on a map, and the trips of a person's two requests, one to look at a seat
//! and one to buy it. A trip's length is its latency. A large seat shows who has bought it.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{promised_twice, seat};
use crate::drawings::props::shop;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::{Purchase, Reply, requests};
use crate::theatre::shape::{At, Shape, at, circle, group, path, rect, text};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "copy", draw: Some(draw), room: Room::Whole, styles: &["copy"], ..Drawing::NONE };

/// From London to Tokyo, and how far light gets in a millisecond and back.
const FAR_KM: f64 = 9_560.0;
const KM_PER_MS: f64 = 100.0;
/// A person this near to a shop stands beside it.
const NEAR_KM: f64 = 500.0;

/// One question on its way, and where its sign and its time stand.
struct Trip {
    points: Vec<(f64, f64)>,
    sign: At,
    time: At,
}

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let middle = ((left + right) / 2.0, (top + bottom) / 2.0);
    let mut shapes = vec![rect("ground", middle, (right - left, bottom - top), 8.0)];
    let people = (0..stage.snapshot.people.len()).map(|index| ClientId(index as u16));
    for id in people.clone() {
        for (number, purchase) in requests(&stage.recording.snapshots, id).iter().enumerate().take(2) {
            shapes.extend(trip(stage, id, number, purchase));
        }
    }
    for (shop, name) in stage.snapshot.shops.iter().zip(&stage.scene.names.nodes) {
        shapes.push(shop::front(stage, place_of_shop(stage, shop.km), name, &shop.seats));
    }
    let mut seated = Vec::new();
    for id in people {
        let told = stage.snapshot.people[id.index()].told;
        let sits = matches!(told, Reply::Yours(_));
        let mood = match told {
            Reply::Yours(_) => Mood::Glad,
            Reply::Sold => Mood::Sad,
            _ => Mood::Calm,
        };
        shapes.push(figure(stage, id, place_of_person(stage, id), mood, true));
        seated.extend(sits.then_some(id));
    }
    let chair = if stage.layout.wide { at(640.0, 380.0, 6.0) } else { at(300.0, 226.0, 4.0) };
    let (drawn, class, words) = match seated[..] {
        [] => (seat(stage, chair, None), "sum", texts::FREE.to_owned()),
        [one] => {
            let name = stage.display_name(&stage.scene.people[one.index()].name);
            (seat(stage, chair, Some(one)), "sum", texts::sold_to(name))
        }
        [one, other, ..] => {
            (promised_twice(stage, chair, [one, other]), "sum over", texts::SOLD_TWICE.to_owned())
        }
    };
    shapes.extend([drawn, text(class, chair.point(0.0, 14.0), words)]);
    shapes
}

fn place_of_shop(stage: &DrawContext<'_>, km: f64) -> At {
    let share = km / FAR_KM;
    if stage.layout.wide {
        at(326.0 + 628.0 * share, 116.0, 1.5)
    } else {
        at(178.0, 68.0 + 340.0 * share, 0.9)
    }
}

/// How far somebody is from the first shop, if they are on this side of their own.
fn km_of(stage: &DrawContext<'_>, id: ClientId) -> f64 {
    let person = stage.snapshot.people[id.index()];
    stage.snapshot.shops[person.at.index()].km + person.km
}

fn place_of_person(stage: &DrawContext<'_>, id: ClientId) -> At {
    let is_far = km_of(stage, id) > FAR_KM / 2.0;
    match (stage.layout.wide, is_far) {
        (true, false) => at(92.0, 106.0, 1.45),
        (true, true) => at(1188.0, 106.0, 1.45),
        (false, false) => at(44.0, 62.0, 0.85),
        (false, true) => at(44.0, 402.0, 0.85),
    }
}

/// To the farthest shop that light can have reached until the answer came.
fn trip(stage: &DrawContext<'_>, id: ClientId, number: usize, purchase: &Purchase) -> Option<Shape> {
    let now = stage.recording.time_ns(stage.seconds);
    let (asked, came) = (purchase.asked.0 as f64, purchase.came?.0 as f64);
    let share = (now - asked) / (came - asked).max(1.0);
    if share <= 0.0 {
        return None;
    }
    let (km, ms) = (km_of(stage, id), (came - asked) / 1e6);
    let away = |shop: &crate::theatre::recording::Shop| (shop.km - km).abs();
    let reached = |shop: &&crate::theatre::recording::Shop| away(shop) <= ms * KM_PER_MS + NEAR_KM;
    let shop = stage.snapshot.shops.iter().filter(reached).max_by(|a, b| away(a).total_cmp(&away(b)))?;
    let person = place_of_person(stage, id);
    let trip = route(stage.layout.wide, person, place_of_shop(stage, shop.km), number, away(shop) < NEAR_KM);
    // There and back.
    let there = (share * 2.0).min(1.0);
    let here = if share < 0.5 { there } else { (2.0 - share * 2.0).max(0.0) };
    let mut shapes = vec![path("line", along(&trip.points, there).0)];
    let word = if number == 0 { texts::READ } else { texts::WRITE };
    // The sign hangs on the line once that has come so far.
    let badge = vec![rect("", (0.0, 0.0), (52.0, 26.0), 13.0), text("", (0.0, 5.0), word)];
    shapes.extend((there > 0.55).then(|| group("badge", trip.sign, badge)));
    if share < 1.0 {
        shapes.push(circle("dot", along(&trip.points, here).1, if stage.layout.wide { 10.0 } else { 7.0 }));
    } else {
        let digits = if ms < 10.0 { format!("{ms:.1}") } else { format!("{ms:.0}") };
        shapes.push(group("", trip.time, vec![text("time", (0.0, 0.0), texts::ms(digits))]));
    }
    Some(group(format!("trip {}", stage.colour(id)), At::default(), shapes))
}

/// Short, if the shop is next door; or else round the others, looks inside and purchases outside, so that no way crosses another.
fn route(wide: bool, person: At, shop: At, number: usize, is_near: bool) -> Trip {
    let outer = number as f64;
    if wide {
        let side = if person.x > shop.x { 1.0 } else { -1.0 };
        if is_near {
            let y = 66.0 + 78.0 * outer;
            let (from, to) = (person.x - 44.0 * side, shop.x + 84.0 * side);
            let middle = (from + to) / 2.0;
            let points = vec![(from, y), (to, y)];
            return Trip { points, sign: at(middle, y, 1.0), time: at(middle, y + 41.0, 1.0) };
        }
        let (from, to) = (person.x - (20.0 - 40.0 * outer) * side, shop.x + (48.0 - 40.0 * outer) * side);
        let (lane, middle) = (228.0 + 44.0 * outer, (from + to) / 2.0);
        let points = vec![(from, 208.0), (from, lane), (to, lane), (to, 194.0)];
        return Trip {
            points,
            sign: at(middle - 40.0, lane, 1.1),
            time: at(middle + 38.0, lane - 10.0, 1.15),
        };
    }
    if is_near {
        let y = person.y - 14.0 + 40.0 * outer;
        let points = vec![(person.x + 26.0, y), (shop.x - 50.0, y)];
        let sign = at((person.x + shop.x - 24.0) / 2.0, y, 1.0);
        return Trip { points, sign, time: at(shop.x + 88.0, y + 6.0, 0.8) };
    }
    let down = if shop.y > person.y { 1.0 } else { -1.0 };
    let (from, to) = (person.x + 14.0 - 30.0 * outer, shop.x + 26.0 - 50.0 * outer);
    let (leave, end) = (person.y + if down > 0.0 { 62.0 } else { -52.0 }, shop.y - down * 46.0);
    let lane = (leave + end) / 2.0 + down * (64.0 * outer - 32.0);
    let points = vec![(from, leave), (from, lane), (to, lane), (to, end)];
    let middle = (from + to) / 2.0;
    Trip { points, sign: at(middle - 14.0, lane, 1.0), time: at(middle + 2.0, lane + 32.0, 0.8) }
}

/// The first part of a line, as in SVG, and where that ends.
fn along(points: &[(f64, f64)], share: f64) -> (String, (f64, f64)) {
    let long = |two: &[(f64, f64)]| libm::hypot(two[1].0 - two[0].0, two[1].1 - two[0].1);
    let mut rest = share * points.windows(2).map(long).sum::<f64>();
    let mut end = points[0];
    let mut d = format!("M{:.1} {:.1}", end.0, end.1);
    for two in points.windows(2) {
        let part = (rest / long(two).max(1e-9)).clamp(0.0, 1.0);
        rest = (rest - long(two)).max(0.0);
        if part > 0.0 {
            end = (two[0].0 + (two[1].0 - two[0].0) * part, two[0].1 + (two[1].1 - two[0].1) * part);
            d += &format!("L{:.1} {:.1}", end.0, end.1);
        }
    }
    (d, end)
}
