//! Draws a button in the place of each buyer's ticket, while the reader picks who buys.

use netsplit_sim::ids::ClientId;

use crate::dialogue::Press;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::shape::{Shape, Touch, rect, text};

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let Some(label) = stage.player.buy_label() else { return Vec::new() };
    let button = |(number, buyer): (usize, &ClientId)| {
        let person = stage.snapshot.people.get(buyer.index())?;
        let name = texts::buy_for(label, stage.display_name(&stage.scene.people[buyer.index()].name));
        Some(Shape::Group {
            class: "handle buy".into(),
            at: stage.moved(stage.layout.tickets[buyer.index()], person.at),
            shapes: vec![rect("", (0.0, 0.0), (100.0, 52.0), 26.0), text("", (0.0, 7.0), label)],
            touch: Some(Touch { press: Press::Try(number), name: Some(name) }),
        })
    };
    stage.player.beat().act.buy.iter().enumerate().filter_map(button).collect()
}
