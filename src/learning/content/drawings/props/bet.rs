//! Draws the flags of a bet, next to the people that it was on. They stay until the scene is over.

use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::shape::{Shape, at, group, path, text};

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    // It blows away from the shop, so that it hides nothing.
    let (class, words) = match stage.player.bet_won() {
        None => ("flag", texts::YOUR_BET),
        Some(true) => ("flag won", texts::BET_WON),
        Some(false) => ("flag lost-bet", texts::BET_LOST),
    };
    let flag = |place, side: f64| {
        let cloth = if side < 0.0 { "M0 -46H-92L-84 -33L-92 -20H0Z" } else { "M0 -46H92L84 -33L92 -20H0Z" };
        let word = text("", (43.0 * side, -28.0), words);
        group(class, place, vec![path("pole", "M0 0V-46"), path("cloth", cloth), word])
    };
    let people = stage.player.bet_on().iter();
    people
        .map(|person| {
            let place =
                stage.moved(stage.layout.people[person.index()], stage.snapshot.people[person.index()].at);
            let side = if place.x + 120.0 > stage.layout.size.0
                || stage.layout.wide && place.x < stage.layout.tear && place.x > 200.0
            {
                -1.0
            } else {
                1.0
            };
            let (x, y) = place.point(31.0 * side, -16.0);
            flag(at(x, y, 1.0), side)
        })
        .collect()
}
