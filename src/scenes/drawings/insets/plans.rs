//! Draws a bad night under one plan: the cable is cut, two people try to buy, and a shop burns down. Below it, a scorecard
//! shows which guarantees each plan has kept.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::ClientId;

use crate::drawings::chapter1::houses::flame;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::{shop, ticket};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::{Reply, Snapshot};
use crate::theatre::shape::{At, Shape, at, circle, group, path, rect, text};

const PLANS: usize = 3;
/// The width and height of the night and of the scorecard, in their own units.
const NIGHT: (f64, f64) = (370.0, 262.0);
const SCORECARD: (f64, f64) = (370.0, 196.0);
const TEAR: &str = "M178 0l-6 24l11 22l-14 28l12 26l-9 28l13 24l-14 30l10 26l-8 26l6 28H195l8 -26l-9 -26l11 -28l-13 -28l10 -26l-12 -26l13 -30l-9 -24l11 -28l-8 -20Z";
const TICK: &str = "M-7 0L-2 6L8 -6";
const CROSS: &str = "M-6 -6L6 6M6 -6L-6 6";

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (above, below) = if stage.layout.wide {
        (at(24.0, 20.0, 1.74), at(686.0, 98.0, 1.54))
    } else {
        (at(10.0, 6.0, 1.0), at(10.0, 278.0, 1.0))
    };
    vec![group("", above, night(stage)), group("", below, scorecard(stage))]
}

fn people(snapshot: &Snapshot) -> impl Iterator<Item = (ClientId, Reply)> {
    (0..).map(ClientId).zip(snapshot.people.iter().map(|person| person.told))
}

/// Whether a person has a ticket that no remaining shop has a record of.
fn is_lost(snapshot: &Snapshot, (who, told): (ClientId, Reply)) -> bool {
    let Reply::Yours(seat) = told else { return false };
    !snapshot.shops.iter().any(|shop| shop.status == Status::Up && shop.seats[seat as usize] == Some(who))
}

/// In the order of [`texts::GUARANTEES`].
fn kept(snapshot: &Snapshot) -> [bool; 3] {
    let is_shared = |(who, told): (ClientId, Reply)| {
        matches!(told, Reply::Yours(_)) && people(snapshot).any(|other| other.0 != who && other.1 == told)
    };
    [
        !people(snapshot).any(|(_, told)| told == Reply::Closed),
        !people(snapshot).any(is_shared),
        !people(snapshot).any(|person| is_lost(snapshot, person)),
    ]
}

fn night(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (snapshot, (width, height)) = (stage.snapshot, NIGHT);
    let x = |shop: usize| width * if shop == 0 { 0.24 } else { 0.76 };
    let half = |class, x| rect(class, (x, height / 2.0), (width / 2.0, height), 6.0);
    let mut shapes = vec![half("ground west", width * 0.25), half("ground east", width * 0.75)];
    shapes.push(if snapshot.cut.contains(&true) {
        path("gap", TEAR)
    } else {
        path("cable", "M150 96Q185 116 220 96")
    });
    for (number, (shop, name)) in snapshot.shops.iter().zip(&stage.scene.names.nodes).take(2).enumerate() {
        let burns = shop.status == Status::Down;
        let front = shop::front(stage, at(x(number), 92.0, 1.1), name, if burns { &[] } else { &shop.seats });
        shapes.push(group(if burns { "burnt" } else { "" }, At::default(), vec![front]));
        let flames = [(-36.0, 0.7), (0.0, 0.9), (36.0, 0.65)].into_iter().filter(|_| burns);
        shapes.extend(flames.map(|(beside, size)| flame(at(x(number) + beside, 148.0, size))));
    }
    for (who, told) in people(snapshot) {
        let (x, has_lost) = (x(snapshot.people[who.index()].at.index()), is_lost(snapshot, (who, told)));
        let mood = match told {
            Reply::Nothing | Reply::Waits => Mood::Calm,
            Reply::Yours(_) if !has_lost => Mood::Glad,
            _ => Mood::Sad,
        };
        shapes.push(figure(stage, who, at(x - 46.0, 204.0, 0.8), mood, true));
        let held = ticket::ticket(stage, who, at(x + 30.0, 212.0, 0.85));
        shapes.push(group(if has_lost { "void" } else { "" }, At::default(), vec![held]));
    }
    shapes
}

fn scorecard(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (width, height) = SCORECARD;
    let x = |column: usize| 160.0 + 85.0 * column as f64;
    let mut shapes = vec![rect("ground", (width / 2.0, height / 2.0), SCORECARD, 6.0)];
    shapes.push(text("sum start", (10.0, 36.0), texts::AGREEMENT));
    for (column, lines) in texts::GUARANTEES.into_iter().enumerate() {
        shapes
            .extend(lines.into_iter().zip([24.0, 44.0]).map(|(line, y)| text("quiet", (x(column), y), line)));
    }
    for (number, film) in stage.player.films(PLANS).iter().enumerate() {
        let y = 80.0 + 46.0 * number as f64;
        let name = if film.label.is_empty() { texts::plan(number + 1) } else { film.label.to_owned() };
        shapes.push(path("axis", format!("M8 {}H{}", y - 23.0, width - 8.0)));
        shapes.push(text("row-name start", (10.0, y + 6.0), name));
        if !stage.player.has_attempts() || film.seconds < film.recording.ends {
            continue;
        }
        for (column, is_kept) in kept(film.recording.snapshot(film.seconds)).into_iter().enumerate() {
            let mark = vec![circle("", (0.0, 0.0), 16.0), path("", if is_kept { TICK } else { CROSS })];
            shapes.push(group(
                if is_kept { "score kept" } else { "score violated" },
                at(x(column), y, 1.0),
                mark,
            ));
        }
    }
    shapes
}
