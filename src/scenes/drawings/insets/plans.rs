//! Draws one bad night for each plan that was tried: who got a seat during the partition between the cities, and whether
//! a ticket survived the fire that followed.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::ClientId;

use crate::drawings::chapter1::houses::flame;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{seat, sitting};
use crate::drawings::props::shop::{front, plate};
use crate::drawings::props::ticket::pass;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::{Purchase, Recording, Reply, Snapshot, purchases};
use crate::theatre::shape::{At, Shape, at, group, path, rect, text};

const PLANS: usize = 3;
/// The width and height of one picture in its own lengths; each plan has two.
const SIZE: (f64, f64) = (400.0, 240.0);
const TEAR: &str = "M193 0l-6 22l11 20l-14 26l12 24l-9 26l13 22l-14 28l10 24l-8 22l6 26H210l8 -24l-9 -24l11 -26l-13 -26l10 -24l-12 -24l13 -28l-9 -22l11 -24l-8 -18Z";
/// Around the window, so that the seat in it is seen to burn.
const FLAMES: [(f64, f64, f64); 5] =
    [(32.0, 102.0, 0.55), (76.0, 100.0, 0.75), (120.0, 102.0, 0.5), (28.0, 216.0, 0.8), (124.0, 218.0, 0.9)];

/// The outcome of one plan so far.
struct Night {
    is_cut: bool,
    /// Those who came while the line was cut, once all of them have an answer.
    cut: Vec<(ClientId, Reply)>,
    has_burnt: bool,
    /// A ticket that was sold, and whether anybody still knows of it.
    ticket: Option<(ClientId, bool)>,
    /// Each shop's window: who had that ticket's seat there, as long as the shop stood.
    windows: Vec<Option<ClientId>>,
}

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let mut films: Vec<(&Recording, f64)> =
        stage.player.attempts().iter().map(|way| (&*way.recording, f64::INFINITY)).collect();
    if stage.player.is_trying() {
        films.push((stage.recording, stage.seconds));
    }
    let mut shapes = Vec::new();
    for (number, [x, y, width, height]) in stage.layout.split(PLANS).into_iter().enumerate() {
        shapes.push(rect("ground", (x + width / 2.0, y + height / 2.0), (width, height), 8.0));
        let Some((recording, seconds)) = films.get(number) else { continue };
        let night = night(recording, *seconds);
        // Below each other, or beside each other if there is more room.
        let (across, down) = if width > height { (2.0, 1.0) } else { (1.0, 2.0) };
        let size = (width / across / SIZE.0).min(height / down / SIZE.1);
        let (wide, high) = (width / across, height / down);
        let place = |cell: f64| {
            let (x, y) = if across > 1.0 { (x + wide * cell, y) } else { (x, y + high * cell) };
            at(x + (wide - SIZE.0 * size) / 2.0, y + (high - SIZE.1 * size) / 2.0, size)
        };
        shapes.push(group("night-cut", place(0.0), cut(stage, &night)));
        shapes.push(group("night-fire", place(1.0), fire(stage, &night)));
    }
    shapes
}

fn night(recording: &Recording, seconds: f64) -> Night {
    let now = recording.time_ns(seconds);
    let count = recording.snapshots.iter().take_while(|snapshot| snapshot.at.0 as f64 <= now).count().max(1);
    let snapshots = &recording.snapshots[..count];
    let snapshot = &snapshots[count - 1];
    let people = (0..snapshot.people.len()).map(|index| ClientId(index as u16));
    let all: Vec<(ClientId, Purchase)> = people
        .flat_map(|who| purchases(snapshots, who).into_iter().map(move |purchase| (who, purchase)))
        .collect();
    let was_cut = |purchase: &Purchase| {
        let at = snapshots.iter().rev().find(|snapshot| snapshot.at <= purchase.asked);
        at.is_some_and(|snapshot| snapshot.cut.contains(&true))
    };
    let cut = all.iter().filter(|(_, purchase)| was_cut(purchase));
    let cut: Vec<(ClientId, Reply)> = cut.map(|(who, purchase)| (*who, purchase.told)).collect();
    let is_told = cut.len() == snapshot.people.len() && cut.iter().all(|(_, told)| *told != Reply::Waits);
    let sold = all.iter().filter_map(|(who, purchase)| match purchase.told {
        Reply::Yours(seat) => Some((*who, seat, knows(snapshot, *who, seat))),
        _ => None,
    });
    let sold = sold.min_by_key(|(.., is_known)| *is_known);
    let window = |shop: usize| {
        let stood = snapshots.iter().rfind(|snapshot| snapshot.shops[shop].status == Status::Up)?;
        stood.shops[shop].seats[sold?.1 as usize]
    };
    Night {
        is_cut: snapshot.cut.contains(&true),
        cut: if is_told { cut } else { Vec::new() },
        has_burnt: snapshot.shops.iter().any(|shop| shop.status == Status::Down),
        ticket: sold.map(|(who, _, is_known)| (who, is_known)),
        windows: (0..snapshot.shops.len()).map(window).collect(),
    }
}

/// Whether some shop that still stands has the seat under this name.
fn knows(snapshot: &Snapshot, who: ClientId, seat: u32) -> bool {
    snapshot.shops.iter().any(|shop| shop.status == Status::Up && shop.seats[seat as usize] == Some(who))
}

/// Two cities with the torn ground between them. People who were refused stand before a sign, and the others sit on their
/// seats.
fn cut(stage: &DrawContext<'_>, night: &Night) -> Vec<Shape> {
    let (width, height) = SIZE;
    let half = |class, x| rect(class, (x, height / 2.0), (width / 2.0, height), 6.0);
    let mut shapes = vec![half("ground west", width * 0.25), half("ground east", width * 0.75)];
    if night.is_cut {
        shapes.push(path("gap", TEAR));
    }
    for (name, x) in [(texts::LONDON, 0.25), (texts::TOKYO, 0.75)] {
        let board = vec![rect("board", (0.0, 0.0), (82.0, 25.0), 4.0), text("board-name", (0.0, 4.5), name)];
        shapes.push(group("", at(width * x, 18.0, 1.0), board));
    }
    let x = |who: ClientId| width * (0.25 + 0.5 * f64::from(who.0));
    if let [(one, Reply::Yours(a)), (other, Reply::Yours(b))] = night.cut.as_slice()
        && a == b
    {
        shapes.extend(sitting(stage, at(width / 2.0, 154.0, 9.0), &[*one, *other]));
        return shapes;
    }
    for index in 0..stage.snapshot.people.len() {
        let who = ClientId(index as u16);
        match night.cut.iter().find(|(other, _)| *other == who) {
            Some((_, Reply::Yours(_))) => shapes.extend(sitting(stage, at(x(who), 158.0, 7.4), &[who])),
            Some(_) => {
                shapes.push(figure(stage, who, at(x(who), 118.0, 1.3), Mood::Sad, false));
                shapes.push(plate(at(x(who), 196.0, 1.1), texts::SIGN_CLOSED, false));
            }
            None => shapes.push(figure(stage, who, at(x(who), 130.0, 1.3), Mood::Calm, false)),
        }
    }
    shapes
}

/// The shop that burns, the shop that is left, and between them somebody with a ticket: does the other shop have her seat too?
fn fire(stage: &DrawContext<'_>, night: &Night) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for ((name, holder), x) in stage.scene.names.nodes.iter().zip(&night.windows).zip([76.0, 324.0]) {
        let class = if night.has_burnt && shapes.is_empty() { "house burnt" } else { "" };
        shapes.push(group(class, At::default(), vec![front(stage, at(x, 158.0, 1.2), name, &[])]));
        shapes.push(seat(stage, at(x, 170.0, 3.8), *holder));
    }
    if night.has_burnt {
        shapes.extend(FLAMES.map(|(x, y, size)| flame(at(x, y, size))));
    }
    if let Some((who, is_known)) = night.ticket {
        let mood = if is_known { Mood::Glad } else { Mood::Sad };
        shapes.push(figure(stage, who, at(200.0, 120.0, 1.15), mood, false));
        shapes.push(pass(stage.colour(who), At { turn: -3.0, ..at(200.0, 192.0, 0.9) }));
        if !is_known {
            shapes.push(group("void", At::default(), vec![path("rip", "M168 168L232 216M232 168L168 216")]));
        }
    }
    shapes
}
