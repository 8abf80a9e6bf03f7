//! Draws two shops with the rows of the hall that each one stores. The people stand between them, each level with the row
//! that they want, with a path to every shop that has it.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::seat;
use crate::drawings::props::{ground, window};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::Reply;
use crate::theatre::shape::{At, Shape, at, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "lightning",
    draw: Some(draw),
    room: Room::Whole,
    styles: &["lightning"],
    ..Drawing::NONE
};

/// Seats in a row.
const ROW: usize = 4;
const BOLT: &str = "M8 -60L-26 4H-4L-16 60L28 -14H5L22 -60Z";
/// How long the lightning takes to come down, in seconds.
const STRIKES_S: f64 = 0.35;

#[derive(Clone, Copy)]
struct Layout {
    /// Top left of the first window.
    corner: (f64, f64),
    /// Of a window.
    width: f64,
    /// Between the windows.
    gap: f64,
    /// The height of the board and the awning, and of a row.
    front: f64,
    row: f64,
    /// Of a person.
    size: f64,
}

impl Layout {
    /// The middle of a seat's row.
    fn y(&self, seat: usize) -> f64 {
        self.corner.1 + self.front + self.row * ((seat / ROW) as f64 + 0.5)
    }
}

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let layout = if stage.layout.wide {
        Layout { corner: (64.0, 18.0), width: 430.0, gap: 292.0, front: 60.0, row: 134.0, size: 1.05 }
    } else {
        Layout { corner: (18.0, 34.0), width: 124.0, gap: 106.0, front: 38.0, row: 122.0, size: 0.9 }
    };
    let people = (0..).map(ClientId).zip(&stage.scene.people);
    let wishes: Vec<(ClientId, usize)> =
        people.filter_map(|(id, person)| Some((id, person.wants? as usize))).collect();
    let mut shapes = ground::draw(stage);
    for number in 0..stage.snapshot.shops.len() {
        shapes.extend(shop(stage, &layout, number, &wishes));
    }
    for (person, seat) in wishes {
        let x = layout.corner.0 + layout.width + layout.gap / 2.0;
        let mood = match stage.snapshot.people[person.index()].told {
            Reply::Nothing | Reply::Waits => Mood::Calm,
            Reply::Yours(_) => Mood::Glad,
            _ => Mood::Sad,
        };
        shapes.push(figure(stage, person, at(x, layout.y(seat), layout.size), mood, true));
    }
    shapes
}

/// A shop with its rows, and the ways that lead there.
fn shop(stage: &DrawContext<'_>, layout: &Layout, number: usize, wishes: &[(ClientId, usize)]) -> Vec<Shape> {
    let (shop, Layout { width, gap, front, .. }) = (&stage.snapshot.shops[number], *layout);
    let (x, top) = (layout.corner.0 + (width + gap) * number as f64, layout.corner.1);
    let (middle, height) = (x + width / 2.0, front + layout.row * shop.keeps.len().div_ceil(ROW) as f64);
    let name = stage.display_name(&stage.scene.names.nodes[number]);
    let mut inside = vec![rect("box", (middle, top + height / 2.0), (width, height), 8.0)];
    inside.extend(window::front(name, (x, top), (width, front)));
    for (number, holder) in shop.seats.iter().enumerate().filter(|(number, _)| shop.keeps[*number]) {
        let column = (number % ROW) as f64 - (ROW as f64 - 1.0) / 2.0;
        inside.push(seat(
            stage,
            at(
                middle + column * width * 0.235,
                layout.y(number),
                width * if stage.layout.wide { 0.0085 } else { 0.0104 },
            ),
            *holder,
        ));
    }
    let rows = (0..shop.keeps.len()).step_by(ROW).zip('A'..='Z').filter(|(first, _)| shop.keeps[*first]);
    for (first, letter) in rows {
        let (y, beside) = (layout.y(first), 10.0 + width * 0.085);
        inside.push(text("sum", (middle, y - beside), texts::shard(letter)));
        let is_replicated = stage.snapshot.shops.iter().filter(|shop| shop.keeps[first]).count() > 1;
        inside.extend(is_replicated.then(|| text("good", (middle, y + beside + 10.0), texts::REPLICATED)));
    }
    let since =
        stage.recording.since(stage.seconds, |snapshot| snapshot.shops[number].status == Status::Down);
    let fallen = since.map_or(0.0, |since| (since / STRIKES_S).min(1.0));
    let burns = fallen >= 1.0;
    if burns {
        let (w, h) = (width, height);
        let (a, b, c) = (w * -0.09, w * 0.13, w * -0.14);
        let (d, e, f) = (h * 0.2, h * 0.12, h * 0.22);
        let from = (middle + w * 0.12, top + front);
        inside.push(path(
            "fracture",
            format!("M{:.0} {:.0}l{a:.0} {d:.0}l{b:.0} {e:.0}l{c:.0} {f:.0}", from.0, from.1),
        ));
    }
    let mut shapes = vec![group(if burns { "down" } else { "" }, At::default(), inside)];
    for &(person, seat) in wishes.iter().filter(|(_, seat)| shop.keeps[*seat]) {
        let (from, to) = if number == 0 { (x + width, x + width + gap / 2.0) } else { (x - gap / 2.0, x) };
        let class = if burns { "dash".to_owned() } else { format!("lane {}", stage.colour(person)) };
        shapes.push(path(class, format!("M{from:.0} {y:.0}H{to:.0}", y = layout.y(seat))));
    }
    if since.is_some() {
        let place =
            at(middle + width * 0.3, top - 90.0 + (90.0 + 64.0 * layout.size) * fallen, 1.2 * layout.size);
        shapes.push(group("bolt", place, vec![path("gold", BOLT)]));
    }
    shapes
}
