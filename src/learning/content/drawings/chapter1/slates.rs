//! Draws a replicated counter as chalk marks on each shop's slate, with the guests below. A slate that is overwritten
//! shows the time, because the later write wins. Once the link is healed and the slates agree, there is a chair for each
//! mark, and the remaining guests have to stand.

use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::time::Time;

use crate::dialogue::Press;
use crate::drawings::props::person::Mood;
use crate::drawings::props::{bystander, cable, grab, ground, seat};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Room};
use crate::theatre::recorder::DOORS_OPEN;
use crate::theatre::recording::Shop;
use crate::theatre::shape::{At, Shape, at, group, path, rect, swipe_area, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "slates",
    draw: Some(draw),
    room: Room::Whole,
    facts: &[Facts::Counts],
    styles: &["slates"],
    ..Drawing::NONE
};

/// When the first guests come after the doors open, and how long a minute takes in the run.
const FIRST_MS: f64 = 100.0;
const MINUTE_MS: f64 = 20.0;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let snapshot = stage.snapshot;
    let is_cut = snapshot.cut.contains(&true);
    let marks = |shop: &Shop, who: ClientId| shop.slate.iter().filter(|counted| **counted == who).count();
    let has_all =
        |who: &ClientId| snapshot.shops.windows(2).all(|two| marks(&two[0], *who) == marks(&two[1], *who));
    let agree = snapshot.guests.iter().all(has_all);
    let mut shapes = ground::draw(stage);
    shapes.extend(cable::draw(stage));
    for (number, shop) in snapshot.shops.iter().enumerate() {
        let id = NodeId(number as u16);
        let side = number as f64;
        // The slate, and the room for guests: its first place, their distance, and how many stand beside each other.
        let (board, first, (right, down), across) = if stage.layout.wide {
            (at(332.0 + 616.0 * side, 122.0, 1.66), at(102.0 + 616.0 * side, 306.0, 1.0), (115.0, 118.0), 5)
        } else {
            (at(100.0, 104.0 + 252.0 * side, 0.7), at(216.0, 58.0 + 236.0 * side, 0.5), (46.0, 62.0), 4)
        };
        let name = stage.display_name(&stage.scene.names.nodes[number]);
        let guests = snapshot.guests.iter().filter(|who| snapshot.people[who.index()].at == id);
        let is_wiped = !shop.slate.is_empty() && guests.clone().all(|who| marks(shop, *who) == 0);
        shapes.push(slate(stage, stage.moved(board, id), name, shop, is_wiped));
        for (place, who) in guests.enumerate() {
            let spot = at(
                first.x + right * (place % across) as f64,
                first.y + down * (place / across) as f64,
                first.scale,
            );
            let spot = stage.moved(spot, id);
            let has_chair = place < marks(shop, *who);
            let (mood, sits) = match (is_cut || !agree, has_chair) {
                (true, _) => (Mood::Calm, false),
                (_, true) => (Mood::Glad, true),
                (_, false) => (Mood::Sad, false),
            };
            let size = if sits { at(0.0, -12.0, 0.8) } else { At::default() };
            let guest = bystander::one_of(stage.colour(*who), place + 3 * number, size, mood);
            shapes.push(if sits {
                group("sits", spot, seat::armchair(at(0.0, 14.0, 4.4), [guest]))
            } else {
                group("stands", spot, vec![guest])
            });
        }
    }
    // A drag or a tap joins the ends of the cable, as the button does.
    if is_cut && stage.player.is_waiting() && !stage.player.can_bet() {
        let [left, top, right, bottom] = stage.layout.ground;
        let hit =
            rect("hit", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 0.0);
        let ends = stage.scene.cables.iter().flat_map(|(a, b)| cable::ends(stage, *a, *b));
        let turn = if stage.layout.wide { 0.0 } else { 90.0 };
        let handles = ends.map(|end| grab::draw(At { turn, ..at(end.to.0, end.to.1, 0.8) }));
        shapes.push(swipe_area(Press::Go, handles.chain([hit]).collect()));
    }
    shapes
}

/// Since eight o'clock, when the first guests come.
fn minutes(at: Time) -> String {
    let ms = at.since(Time::ZERO + DOORS_OPEN).as_ms() - FIRST_MS;
    format!("{:02.0}", (ms / MINUTE_MS).max(0.0))
}

/// Marks in fives, each in the colour of who counted that guest.
fn slate(stage: &DrawContext<'_>, place: At, name: String, shop: &Shop, is_wiped: bool) -> Shape {
    let marks = &shop.slate;
    let mut shapes = vec![
        rect("wood", (0.0, 0.0), (250.0, 124.0), 8.0),
        rect("board", (0.0, 0.0), (236.0, 110.0), 4.0),
        text("house-name", (-10.0, -31.0), name),
    ];
    if is_wiped {
        shapes.push(path("wiped", "M-92 4L84 -2M-84 28L92 22"));
    }
    if let (Some(at), Some(who)) = (shop.slate_at, marks.first()) {
        let class = format!("house-name chalked {}", stage.colour(*who));
        shapes.push(text(class, (88.0, -31.0), texts::evening(minutes(at))));
    }
    let has_two_rows = marks.len() > 10;
    for (number, who) in marks.iter().enumerate() {
        let (five, mark) = (number / 5, (number % 5) as f64);
        let x = ((five % 2) as f64 - 0.5) * 104.0;
        let (y, high) = if has_two_rows { (-6.0 + 37.0 * (five / 2) as f64, 13.0) } else { (14.0, 24.0) };
        let d = if number % 5 == 4 {
            format!("M{:.0} {:.1}L{:.0} {:.1}", x - 40.0, y + high * 0.6, x + 40.0, y - high * 0.6)
        } else {
            format!("M{:.0} {:.0}l1 {:.0}", x - 27.0 + mark * 18.0, y - high, 2.0 * high)
        };
        shapes.push(path(format!("chalk {}", stage.colour(*who)), d));
    }
    group("slate", place, shapes)
}
