//! Draws the current moment of a scene, with its full-size drawing or with the standard shops.

use crate::drawings::props::{bet, buy, cable, flight, fog, ground, hall, person, route, shop, ticket};
use crate::scene::Place;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::Room;
use crate::theatre::layout::StageLayout;
use crate::theatre::player::Player;
use crate::theatre::recording::{Recording, Snapshot};
use crate::theatre::shape::{At, Shape, ease, group, text};

/// How long the ground takes to tear, and to close again.
const TEARS_S: f64 = 0.5;
const CLOSES_S: f64 = 0.8;
/// The height that each line of the legend adds to the picture.
const LEGEND_LINE: f64 = 18.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// Width and height.
    pub size: (f64, f64),
    /// The lowest first.
    pub shapes: Vec<Shape>,
}

/// On a wide stage or a tall one.
pub fn picture(player: &Player, tall: bool) -> Picture {
    let (scene, recording, seconds) = (&**player.scene(), player.recording(), player.seconds());
    let snapshot = recording.snapshot(seconds);
    let places = StageLayout::new(player, snapshot, tall);
    let gap = if player.is_foggy() { 0.0 } else { places.gap * torn(recording, seconds) };
    let stage = DrawContext { player, scene, recording, snapshot, seconds, layout: places, gap };
    let mut shapes = scene.below.draw.filter(|_| scene.below.room == Room::Whole).unwrap_or(shops)(&stage);
    let (width, mut height) = stage.layout.size;
    for line in &scene.legend {
        height += LEGEND_LINE;
        shapes.push(text("quiet", (width / 2.0, height - 4.0), line));
    }
    Picture { size: (width, height), shapes }
}

/// Each drawing is always one group, so that the page can match it with the last picture and show the change.
fn shops(stage: &DrawContext<'_>) -> Vec<Shape> {
    let is_hall = stage.player.places().1 == Place::Hall;
    let mut shops = cable::draw(stage);
    shops.extend(shop::draw(stage));
    if stage.scene.below.has_signs {
        shops.extend(shop::signs(stage));
    }
    let below = stage.scene.below.draw.map(|draw| draw(stage)).unwrap_or_default();
    let layer = |shapes| group("", At::default(), shapes);
    let unless_hall =
        |draw: fn(&DrawContext<'_>) -> Vec<Shape>| layer(if is_hall { Vec::new() } else { draw(stage) });
    vec![
        layer(ground::draw(stage)),
        group(if is_hall { "shops far" } else { "shops" }, At::default(), shops),
        layer(hall::draw(stage)),
        unless_hall(flight::draw),
        unless_hall(fog::draw),
        layer(person::draw(stage)),
        layer(ticket::draw(stage)),
        unless_hall(bet::draw),
        layer(buy::draw(stage)),
        layer(route::draw(stage)),
        layer(below),
    ]
}

/// How far the ground is torn, from 0 to 1. It tears when every cable is cut.
fn torn(recording: &Recording, seconds: f64) -> f64 {
    let is_torn = |snapshot: &Snapshot| !snapshot.cut.is_empty() && snapshot.cut.iter().all(|cut| *cut);
    if let Some(since) = recording.since(seconds, is_torn) {
        let rest = 1.0 - (since / TEARS_S).min(1.0);
        return 1.0 - rest * rest * rest;
    }
    let since = recording.since(seconds, |snapshot| !is_torn(snapshot)).unwrap_or(f64::INFINITY);
    1.0 - ease(since / CLOSES_S)
}
