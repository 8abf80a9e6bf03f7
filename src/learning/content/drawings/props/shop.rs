//! Draws a node as a shop. Its window shows its own replica of the seating plan, so that differences between replicas are
//! visible.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, NodeId};

use super::seat::seat;
use crate::dialogue::Press;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::shape::{At, Shape, Touch, at, group, inscription, path, rect, text};

const BOARD: &str = "M-56 -27V-42Q-56 -48 -50 -48H50Q56 -48 56 -42V-27Z";
const AWNING: &str = "M-56 -28h14v5a7 6 0 0 1-14 0ZM-28 -28h14v5a7 6 0 0 1-14 0ZM0 -28h14v5a7 6 0 0 1-14 0ZM28 -28h14v5a7 6 0 0 1-14 0Z";
const STRIPES: &str = "M-42 -28h14v5a7 6 0 0 1-14 0ZM-14 -28h14v5a7 6 0 0 1-14 0ZM14 -28h14v5a7 6 0 0 1-14 0ZM42 -28h14v5a7 6 0 0 1-14 0Z";
pub(crate) const TOP: f64 = -48.0;
pub(crate) const HEIGHT: f64 = 99.0;
/// Seats in a row, and the distance between them.
const ROW: u32 = 4;

/// In the shop's own lengths. More than three rows of seats shrink to fit the window.
pub(crate) fn place_of(seat: u32, count: usize) -> At {
    let mut row = ROW;
    while row * (row * 3 / ROW) < count as u32 {
        row += 1;
    }
    let size = f64::from(ROW) / f64::from(row);
    let middle = |index: u32| (f64::from(index) + 0.5) * size;
    at(-48.0 + middle(seat % row) * 24.0, -13.25 + middle(seat / row) * 20.5, 0.98 * size)
}

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    (0..stage.snapshot.shops.len())
        .map(|index| shop(stage, index, stage.shop(NodeId(index as u16))))
        .collect()
}

/// A shop without its window.
pub(crate) fn house(stage: &DrawContext<'_>, name: &str) -> Vec<Shape> {
    walls(stage.display_name(name), HEIGHT)
}

pub(crate) fn walls(name: String, height: f64) -> Vec<Shape> {
    vec![
        rect("box", (0.0, TOP + height / 2.0), (112.0, height), 6.0),
        path("awning", AWNING),
        path("awning stripes", STRIPES),
        path("board", BOARD),
        inscription("board-name", (0.0, -32.0), name, 0.6),
    ]
}

/// A seat's place in a window that shows only a few, and so larger ones.
pub(crate) fn place_among(seat: u32, count: usize) -> At {
    match count {
        1 => at(0.0, 17.0, 3.2),
        2..=4 => at(-24.0 + f64::from(seat % 2) * 48.0, 1.0 + f64::from(seat / 2) * 34.0, 1.45),
        _ => place_of(seat, count),
    }
}

/// A shop with these seats in its window, anywhere on the stage.
pub(crate) fn front(stage: &DrawContext<'_>, place: At, name: &str, seats: &[Option<ClientId>]) -> Shape {
    let mut shapes = house(stage, name);
    let holders = (0..).zip(seats);
    shapes.extend(holders.map(|(number, holder)| seat(stage, place_among(number, seats.len()), *holder)));
    group("shop", place, shapes)
}

/// A shop that is down, whatever the run says at this moment.
pub(crate) fn crashed(stage: &DrawContext<'_>, place: At, name: &str) -> Shape {
    group("shop down", place, house(stage, name).into_iter().chain(damage()).collect())
}

fn damage() -> [Shape; 2] {
    damage_with_sign(at(0.0, 6.0, 0.92))
}

pub(crate) fn damage_with_sign(sign: At) -> [Shape; 2] {
    [path("fracture", "M6 -48L-9 -22L12 -2L-8 24L7 51"), plate(sign, texts::BROKEN, false)]
}

pub(crate) fn shop(stage: &DrawContext<'_>, index: usize, place: At) -> Shape {
    let (id, shop) = (NodeId(index as u16), &stage.snapshot.shops[index]);
    let mut shapes = house(stage, stage.player.shop_name(index));
    for (number, holder) in (0..).zip(&shop.seats) {
        // A seat that only another shop has, or may sell, is not in the window.
        if holder.is_some() || shop.keeps[number as usize] && stage.player.sells(id, number) {
            shapes.push(seat(stage, place_of(number, shop.seats.len()), *holder));
        }
    }
    if shop.status == Status::Down && !stage.player.is_foggy() {
        shapes.extend(damage());
    }
    let class = match shop.status {
        Status::Up => "shop",
        Status::Down => "shop down",
        Status::Paused => "shop paused",
    };
    let people = stage.snapshot.people.iter().zip(0..).filter(|(person, _)| person.at == id);
    let answer = people.filter_map(|(_, index)| stage.player.answer_on(ClientId(index))).next();
    let touch = answer.map(|press| Touch { press, name: None });
    Shape::Group { class: class.into(), at: place, shapes, touch }
}

/// The signs at the shops, while they matter.
pub(crate) fn signs(stage: &DrawContext<'_>) -> Vec<Shape> {
    if !stage.player.has_knobs() {
        return Vec::new();
    }
    let knobs = stage.scene.knobs.iter().zip(&stage.player.set).enumerate();
    let signs = knobs.filter_map(|(index, (knob, set))| {
        let at_shop = knob.at?;
        let (shop, options) = (stage.shop(NodeId(at_shop as u16)), &knob.options);
        let place = if stage.layout.wide {
            at(shop.x, shop.y + 116.0, 1.0)
        } else {
            at(shop.x + 108.0, shop.y - 2.0, 0.86)
        };
        let strings = stage.layout.wide.then_some("M-30 -18L-12 -48M30 -18L12 -48");
        let mut shapes: Vec<Shape> = strings.map(|strings| path("string", strings)).into_iter().collect();
        shapes.push(plate(at(0.0, 0.0, 1.16), &options[*set].say, *set == 0));
        shapes.push(rect("hit", (0.0, 0.0), (120.0, 60.0), 0.0));
        let name =
            format!("{}: {}", stage.display_name(&stage.scene.names.nodes[at_shop]), options[*set].say);
        let can_turn = stage.player.can_turn() && options.len() > 1;
        let touch = can_turn.then_some(Touch { press: Press::Knob(index), name: Some(name) });
        let class = if touch.is_some() && stage.player.waits_for_knob() { "sign rocks" } else { "sign" };
        Some(Shape::Group { class: class.into(), at: place, shapes, touch })
    });
    signs.collect()
}

pub(crate) fn plate(place: At, word: &str, is_light: bool) -> Shape {
    let class = if is_light { "plate" } else { "plate shut" };
    group(class, place, vec![rect("", (0.0, 0.0), (92.0, 38.0), 5.0), text("", (0.0, 6.5), word)])
}
