//! Draws the closing scene. The way in which the seat was sold decides who sits; then one seat is left for the reader,
//! and the view changes to that seat.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::bystander;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{CHAIR, armchair};
use crate::drawings::props::shop::shop;
use crate::drawings::props::ticket::{TICKET, ticket};
use crate::scene::Place;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::Reply;
use crate::theatre::shape::{At, Shape, at, circle, group, path, rect};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "evening", draw: Some(draw), room: Room::Whole, styles: &["evening"], ..Drawing::NONE };

const VELVET: &str = "M-46 62V-2Q-46 -16 -32 -16H32Q46 -16 46 -2V62Z";
const SEAM: &str = "M-36 62V2Q-36 -6 -28 -6H28Q36 -6 36 2V62";
/// The hand that has moved everything so far, from its back.
const HAND: &str = "M-30 150L-28 66Q-48 50 -46 22Q-44 -4 -20 -6H22Q44 -4 44 24Q44 50 28 66L34 150Z";
/// It lies on what the hand holds.
const THUMB: &str = "M-22 50Q-30 24 -20 2L-12 -22Q-6 -36 6 -32Q17 -27 13 -12L8 10Q8 34 16 50";
const NAIL: &str = "M-4 -17Q1 -29 8 -25Q12 -22 8 -12Q2 -8 -4 -17Z";
/// The same hand on the arm of a seat.
const REST: &str = "M-62 10L-40 -116Q-38 -126 -26 -126H22Q34 -126 36 -116L62 10Z";
const RESTING: &str = "M-26 40L-32 -22V-66a8 8 0 0 1 16 0V-80a8 8 0 0 1 16 0V-76a8 8 0 0 1 16 0V-62a8 8 0 0 1 16 0V-40L46 -54a7 7 0 0 1 10 10L34 -12L28 40Z";
const FINGERS: &str = "M-16 -66V-36M0 -74V-36M16 -64V-36";
const KNEES: &str = "M520 520L532 452Q536 424 566 424H598Q626 426 628 454L632 520ZM648 520L652 454Q654 426 682 424H714Q744 424 748 452L760 520Z";

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let ground = ((left + right) / 2.0, (top + bottom) / 2.0);
    let size = (right - left, bottom - top);
    let (class, inside) = match stage.player.places().1 {
        Place::Left => ("ground", one_is_left(stage)),
        Place::Taken => ("night", from_the_seat(stage)),
        Place::Shops | Place::Hall => ("ground", who_sits(stage)),
    };
    // Masks the parts that reach out of the picture.
    let (width, height) = stage.layout.size;
    let around = format!(
        "M-400 0H{:.0}V{:.0}H-400ZM{left} {top}V{bottom}H{right}V{top}Z",
        width + 400.0,
        height + 90.0
    );
    vec![rect(class, ground, size, 8.0), group("", At::default(), inside), path("gap mask", around)]
}

/// Those who have a seat of their own sit in it; the others stand there with what they were told.
fn who_sits(stage: &DrawContext<'_>) -> Vec<Shape> {
    let wide = stage.layout.wide;
    let mut shapes = Vec::new();
    let (count, step, size) = if wide { (9_usize, 136.0, 1.15) } else { (4, 90.0, 0.78) };
    let buyers = &stage.player.beat().act.buy;
    let told = |person: &ClientId| stage.snapshot.people[person.index()].told;
    let sits = |person: &ClientId| {
        let is_alone = buyers.iter().filter(|other| told(other) == told(person)).count() == 1;
        match told(person) {
            Reply::Yours(seat) => {
                !stage.is_overwritten(*person, seat) && (is_alone || is_settled(stage, seat))
            }
            _ => false,
        }
    };
    let chairs = buyers.iter().filter(|person| sits(person)).count().max(1);
    let (middle, apart, y, large) =
        if wide { (640.0, 300.0, 350.0, 12.0) } else { (195.0, 170.0, 290.0, 7.6) };
    let chair = |number: usize| at(middle + apart * (number as f64 - (chairs as f64 - 1.0) / 2.0), y, large);
    // In the row behind sit other guests, and nobody ever at its end: there may be a spare seat, and it is fetched when two sit.
    let setting = stage.scene.knobs.first().map(|knob| &knob.options[stage.player.set[0]]);
    let has_spare = setting.is_some_and(|setting| setting.own.len() > 1);
    for number in 0..count {
        let x = stage.layout.ground[0] + step * (number as f64 + 0.53);
        let seat = at(x, 92.0 + 14.0 * size, 4.4 * size);
        if number < count - 1 {
            let guest = bystander::one(number, at(x, 92.0 - 12.0 * size, 0.8 * size), Mood::Glad);
            shapes.push(group("away", At::default(), armchair(seat, Some(guest))));
            continue;
        }
        if !has_spare {
            break;
        }
        let is_fetched = chairs > 1;
        shapes.push(group(if is_fetched { "gone" } else { "" }, At::default(), armchair(seat, None)));
        if is_fetched {
            let (to, from) = (chair(1), seat.y + 11.0 * seat.scale);
            let (corner, height) = to.point(7.5, -7.0);
            let way = if x > corner {
                format!("M{x:.0} {from:.0}Q{x:.0} {height:.0} {:.0} {height:.0}", corner + 16.0)
            } else {
                format!("M{x:.0} {from:.0}V{:.0}", to.point(0.0, -10.5).1)
            };
            shapes.push(path("fetched", way));
        }
    }
    let mut seated = 0;
    for (index, person) in buyers.iter().enumerate() {
        let side = if index == 0 { -1.0 } else { 1.0 };
        if sits(person) {
            let place = chair(seated);
            let who = figure(stage, *person, at(place.x, y - 5.0 * large, large * 0.165), Mood::Glad, false);
            shapes.extend(armchair(place, Some(who)));
            seated += 1;
            continue;
        }
        let mood = match told(person) {
            Reply::Nothing | Reply::Waits => Mood::Calm,
            Reply::Yours(seat) if !stage.is_overwritten(*person, seat) => Mood::Startled,
            _ => Mood::Sad,
        };
        let (stands, holds) = if wide {
            (at(640.0 + side * 270.0, 350.0, 2.0), at(640.0 + side * 450.0, 356.0, 1.25))
        } else {
            (at(195.0 + side * 138.0, 290.0, 1.15), at(195.0 + side * 118.0, 410.0, 0.95))
        };
        shapes.push(figure(stage, *person, stands, mood, true));
        shapes.push(ticket(stage, *person, holds));
    }
    if seated == 0 {
        shapes.extend(armchair(chair(0), None));
    }
    shapes
}

/// Whether all shops say that a seat is the same person's.
fn is_settled(stage: &DrawContext<'_>, seat: u32) -> bool {
    stage.snapshot.shops.windows(2).all(|two| two[0].seats[seat as usize] == two[1].seats[seat as usize])
}

/// A closed or an open curtain: how wide each half is.
fn curtain([left, top, right, bottom]: [f64; 4], half: f64) -> Vec<Shape> {
    let fold = (right - left) / 27.0;
    let mut shapes = Vec::new();
    for from in [left, right - half] {
        let folds = (half / fold).round().max(2.0);
        let step = half / folds;
        shapes.push(rect("drape", (from + half / 2.0, (top + bottom) / 2.0), (half, bottom - top), 0.0));
        let shadow = |number: i32| {
            let x = from + step * (f64::from(number) + 0.2);
            rect("fold", (x, (top + bottom) / 2.0), (step * 0.4, bottom - top), 0.0)
        };
        shapes.extend((0..folds as i32).map(shadow));
    }
    let above = ((left + right) / 2.0, top + 6.0);
    shapes.push(rect("drape top", above, (right - left + 16.0, 36.0), 4.0));
    shapes
}

fn velvet(place: At, is_free: bool) -> Shape {
    group(if is_free { "velvet free" } else { "velvet" }, place, vec![path("", VELVET), path("seam", SEAM)])
}

/// A row of people who look out of the picture, each behind the back of the seat before them.
fn row(count: usize, first: At, step: f64, who: impl Fn(usize, At) -> Option<Shape>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for number in 0..count {
        let (x, size) = (first.x + step * number as f64, first.scale);
        let person = who(number, at(x, first.y - 12.0 * size, size));
        let is_free = person.is_none();
        shapes.extend(person);
        shapes.push(velvet(at(x, first.y + 26.0 * size, size), is_free));
    }
    shapes
}

fn yours(place: At) -> Shape {
    let seat = group("seat free", at(0.0, 0.0, 1.9), vec![path("", CHAIR)]);
    group("yours", place, vec![path("", TICKET), seat])
}

/// Everybody has turned round, and Bo and Chie keep the seat between them free.
fn one_is_left(stage: &DrawContext<'_>) -> Vec<Shape> {
    let wide = stage.layout.wide;
    let [left, top, right, _] = stage.layout.ground;
    let cast = |number: usize, place: At| {
        let person = stage.scene.people.get(number)?;
        Some(figure(stage, ClientId(number as u16), place, Mood::Glad, false))
            .filter(|_| !person.name.is_empty())
    };
    let (cloth, first, step, free) = if wide {
        ([180.0, 26.0, 1100.0, 222.0], at(46.0, 350.0, 1.75), 198.0, 3)
    } else {
        ([30.0, 30.0, 360.0, 200.0], at(53.0, 296.0, 0.93), 94.0, 2)
    };
    let mut shapes = curtain(cloth, (cloth[2] - cloth[0]) / 2.0);
    let floor = ((left + right) / 2.0, cloth[3] + 8.0);
    shapes.push(rect("desk", floor, (cloth[2] - cloth[0] + 60.0, 16.0), 3.0));
    if wide {
        let guest = |number: usize, place: At| Some(bystander::one(number + 3, place, Mood::Glad));
        shapes.extend(row(14, at(35.5, 274.0, 0.8), 93.0, guest));
    }
    let seat = first.x + step * free as f64;
    let wide_below = step * 0.5;
    shapes.push(path(
        "beam",
        format!(
            "M{:.0} {top}H{:.0}L{:.0} {:.0}H{:.0}Z",
            seat - 14.0,
            seat + 14.0,
            seat + wide_below,
            first.y + 44.0,
            seat - wide_below
        ),
    ));
    // Ada, Bo, the free seat, Chie, and in a wide picture somebody on both sides.
    let before = free - 2;
    let people = |number: usize, place: At| match number.checked_sub(before) {
        Some(2) => None,
        Some(number @ 0..=1) => cast(number, place),
        Some(3) => cast(2, place),
        _ => Some(bystander::one(number, place, Mood::Glad)),
    };
    shapes.extend(row(if wide { 7 } else { 4 }, first, step, people));
    let (size, reach) = (first.scale, step / first.scale);
    for (side, who) in [(-1.0, "bo"), (1.0, "chie")] {
        let arm =
            format!("M{:.0} 4Q{:.0} 14 {:.0} 5", side * (reach - 24.0), side * reach * 0.6, side * 31.0);
        let hand = circle("skin", (side * 27.0, 5.0), 8.5);
        shapes.push(group(format!("arm {who}"), at(seat, first.y, size), vec![path("", arm), hand]));
    }
    let hand = if wide { at(seat, 452.0, 0.98) } else { at(seat, 412.0, 0.8) };
    let ticket = yours(at(-4.0, -34.0, 1.55));
    let held = vec![path("palm", HAND), ticket, path("palm", THUMB), path("nail", NAIL)];
    shapes.push(group("", At { turn: -7.0, ..hand }, held));
    shapes
}

/// The curtain opens on the shops; beside you sit those who kept the seat, and on the arms lie your own hands.
fn from_the_seat(stage: &DrawContext<'_>) -> Vec<Shape> {
    let wide = stage.layout.wide;
    // The tall picture is the middle of the wide one.
    let place = if wide { At::default() } else { at(-266.0, 114.0, 0.72) };
    let lit = [180.0, 26.0, 1100.0, 262.0];
    let mut shapes = vec![rect("scenery", (640.0, 144.0), (920.0, 236.0), 0.0)];
    let count = stage.snapshot.shops.len();
    let x = |number: usize| 640.0 + 330.0 * (number as f64 - (count as f64 - 1.0) / 2.0);
    for number in 1..count {
        let (from, to) = (x(number - 1) + 84.0, x(number) - 84.0);
        shapes.push(path("cable", format!("M{from:.0} 146Q{:.0} 186 {to:.0} 146", (from + to) / 2.0)));
    }
    for number in 0..count {
        shapes.push(shop(stage, number, at(x(number), 146.0, 1.5)));
    }
    shapes.extend(curtain(lit, 92.0));
    shapes.push(rect("desk", (640.0, 271.0), (980.0, 18.0), 3.0));
    shapes.extend((0..14).map(|number| velvet(at(35.5 + 93.0 * f64::from(number), 344.0, 0.86), false)));
    for (person, seat) in [(0, at(62.0, 384.0, 1.8)), (1, at(238.0, 402.0, 2.2)), (2, at(1042.0, 402.0, 2.2))]
    {
        shapes.push(velvet(at(seat.x, seat.y - 42.0 * seat.scale, seat.scale * 1.1), false));
        // They are outside the tall picture.
        shapes.extend(wide.then(|| figure(stage, ClientId(person), seat, Mood::Glad, false)));
    }
    shapes.push(velvet(at(1218.0, 308.0, 2.0), false));
    shapes.push(bystander::one(4, at(1218.0, 384.0, 1.8), Mood::Glad));
    shapes.push(path("knees", KNEES));
    shapes.push(group("", At { turn: -5.0, ..at(640.0, 458.0, 1.0) }, vec![yours(at(0.0, 0.0, 1.15))]));
    for (x, class) in [(446.0, ""), (834.0, "mirrored")] {
        let hand = vec![path("velvet-arm", REST), path("palm", RESTING), path("palm", FINGERS)];
        shapes.push(group("", at(x, 500.0, 1.0), vec![group(class, At::default(), hand)]));
    }
    vec![group("", place, shapes)]
}
