//! Draws disaster recovery as houses whose shelves hold the replicas. A house whose nodes were lost has burnt. The people
//! below keep their seat as long as some replica still has it.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::machine::runs;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::seat;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::{Shop, Snapshot};
use crate::theatre::shape::{At, Shape, at, group, path, rect, text};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "houses", draw: Some(draw), room: Room::Whole, styles: &["houses"], ..Drawing::NONE };

const HOUSES: [&str; 3] = [texts::LONDON, texts::CAIRO, texts::TOKYO];
/// How far the cities are from the first, in km, and how near to one a machine has to be.
const KM: [f64; 3] = [0.0, 3_510.0, 9_560.0];
const NEAR_KM: f64 = 500.0;
/// The width and height of a picture of three houses in its own lengths.
const SIZE: (f64, f64) = (610.0, 520.0);
const FLAME: &str = "M0 0C-26 -2 -30 -30 -14 -46C-12 -34 -4 -36 -6 -50C-8 -66 4 -76 10 -84C8 -64 30 -52 28 -28C28 -10 18 0 0 0Z";
const CORE: &str = "M2 0C-10 0 -14 -14 -4 -24C-2 -16 4 -20 6 -32C16 -22 18 0 2 0Z";

/// Draws the last two attempts side by side.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let mut snapshots: Vec<&Snapshot> = stage.player.attempts().iter().map(|way| way.end()).collect();
    if stage.player.is_trying() || snapshots.is_empty() {
        snapshots.push(stage.snapshot);
    }
    let snapshots = &snapshots[snapshots.len().saturating_sub(2)..];
    let mut shapes = Vec::new();
    for (snapshot, [x, y, width, height]) in snapshots.iter().zip(stage.layout.split(snapshots.len())) {
        let middle = (x + width / 2.0, y + height / 2.0);
        shapes.push(rect("ground", middle, (width, height), 8.0));
        let size = (width / SIZE.0).min(height / SIZE.1);
        shapes.push(group("houses", at(middle.0, middle.1 + 50.0 * size, size), houses(stage, snapshot)));
    }
    shapes
}

fn houses(stage: &DrawContext<'_>, snapshot: &Snapshot) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (number, name) in HOUSES.iter().enumerate() {
        let x = 196.0 * (number as f64 - 1.0);
        let here = |(_, shop): &(usize, &Shop)| (shop.km - KM[number]).abs() < NEAR_KM;
        let machines: Vec<usize> =
            snapshot.shops.iter().enumerate().filter(here).map(|(index, _)| index).collect();
        let burns = machines.iter().any(|machine| !runs(snapshot, *machine));
        shapes.push(house(stage, snapshot, at(x, -92.0, 1.0), name, &machines, burns));
        let (class, words) = match machines.len() {
            0 => continue,
            _ if burns => (
                "city over",
                texts::lost(machines.iter().filter(|machine| !runs(snapshot, **machine)).count()),
            ),
            1 => ("city", texts::ONE_REPLICA.to_owned()),
            count => ("city", texts::replicas(count)),
        };
        shapes.push(text(class, (x, 68.0), words));
    }
    for index in 0..snapshot.people.len().min(3) {
        let id = ClientId(index as u16);
        let x = 150.0 * (index as f64 - 1.0);
        let knows = |place: usize| runs(snapshot, place) && snapshot.shops[place].seats.contains(&Some(id));
        let is_known = (0..snapshot.shops.len()).any(knows);
        let mood = match (is_known, (0..snapshot.shops.len()).all(|machine| runs(snapshot, machine))) {
            (false, _) => Mood::Sad,
            (true, false) => Mood::Startled,
            (true, true) => Mood::Glad,
        };
        shapes.push(figure(stage, id, at(x - 26.0, 152.0, 1.1), mood, false));
        let place = at(x + 46.0, 152.0, 2.1);
        shapes.push(if is_known {
            seat(stage, place, Some(id))
        } else {
            group("gone", At::default(), vec![seat(stage, place, None)])
        });
    }
    shapes
}

fn house(
    stage: &DrawContext<'_>,
    snapshot: &Snapshot,
    place: At,
    name: &str,
    machines: &[usize],
    burns: bool,
) -> Shape {
    let mut shapes = vec![
        rect("box", (0.0, 12.0), (164.0, 214.0), 6.0),
        rect("board", (0.0, -104.0), (164.0, 46.0), 6.0),
        text("house-name city", (0.0, -93.0), name),
    ];
    for shelf in 0..3 {
        let y = -48.0 + 62.0 * f64::from(shelf);
        shapes.push(rect("shelf-board", (0.0, y), (140.0, 52.0), 4.0));
        let Some(machine) = machines.get(shelf as usize) else { continue };
        if !runs(snapshot, *machine) {
            shapes.push(path("ash", format!("M-52 {:.0}q18 -22 40 -12q22 -18 34 2q18 -4 30 10Z", y + 24.0)));
            continue;
        }
        shapes.push(copy(stage, &snapshot.shops[*machine], at(0.0, y, 1.0)));
    }
    if burns {
        for (x, y, size) in [
            (-48.0, -126.0, 0.8),
            (4.0, -126.0, 1.0),
            (50.0, -126.0, 0.75),
            (-72.0, 122.0, 0.7),
            (74.0, 122.0, 0.7),
        ] {
            shapes.push(flame(at(x, y, size)));
        }
    }
    group(if burns { "house burnt" } else { "house" }, place, shapes)
}

/// From its foot.
fn flame(place: At) -> Shape {
    group("flame", place, vec![path("fire", FLAME), path("fire core-fire", CORE)])
}

/// The list of seats, as one machine has it.
fn copy(stage: &DrawContext<'_>, shop: &Shop, place: At) -> Shape {
    let mut shapes = vec![rect("plan", (0.0, 0.0), (128.0, 44.0), 4.0)];
    let step = 120.0 / shop.seats.len() as f64;
    for (number, holder) in (0..).zip(&shop.seats) {
        let x = -60.0 + step * (f64::from(number) + 0.5);
        shapes.push(seat(stage, at(x, 0.0, step / 21.0), *holder));
    }
    group("copy", place, shapes)
}
