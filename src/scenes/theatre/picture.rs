//! One moment of a scene as a picture.

use crate::drawings::insets::{parts, ruler, waits, ways};
use crate::drawings::props::{bet, cable, flight, fog, ground, hall, person, shop, ticket};
use crate::scene::{Drawing, Place};
use crate::theatre::context::Stage;
use crate::theatre::layout::StageLayout;
use crate::theatre::player::Player;
use crate::theatre::recording::{Recording, Snapshot};
use crate::theatre::shape::{At, Shape, ease, group};

/// How long the ground takes to tear, and to close again.
const TEARS_S: f64 = 0.5;
const CLOSES_S: f64 = 0.8;

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// Width and height.
    pub size: (f64, f64),
    /// The lowest first.
    pub shapes: Vec<Shape>,
}

/// On a wide stage or a tall one.
pub fn picture(player: &Player, tall: bool) -> Picture {
    let (scene, film, seconds) = (&**player.scene(), player.recording(), player.seconds());
    let shot = film.snapshot(seconds);
    let places = StageLayout::new(scene, shot, tall, player.places());
    let gap = if player.is_foggy() { 0.0 } else { places.gap * torn(film, seconds) };
    let stage = Stage { player, scene, film, shot, seconds, places, gap };
    let shapes = player.repertoire.drawing(scene.below).unwrap_or(shops)(&stage);
    Picture { size: stage.places.size, shapes }
}

/// Each drawing is always one group, so that the page can match it with the last picture and show the change.
fn shops(stage: &Stage<'_>) -> Vec<Shape> {
    let is_hall = stage.player.places().1 == Place::Hall;
    let mut shops = cable::draw(stage);
    shops.extend(shop::draw(stage));
    if stage.scene.below == Drawing::Ways {
        shops.extend(shop::signs(stage));
    }
    let below = match stage.scene.below {
        Drawing::Ruler => ruler::draw(stage),
        Drawing::Ways => ways::draw(stage),
        Drawing::Parts => parts::draw(stage),
        Drawing::Waits => waits::draw(stage),
        _ => Vec::new(),
    };
    let layer = |shapes| group("", At::default(), shapes);
    let unless_hall =
        |draw: fn(&Stage<'_>) -> Vec<Shape>| layer(if is_hall { Vec::new() } else { draw(stage) });
    vec![
        layer(ground::draw(stage)),
        group(if is_hall { "shops far" } else { "shops" }, At::default(), shops),
        layer(hall::draw(stage)),
        unless_hall(flight::draw),
        unless_hall(fog::draw),
        layer(person::draw(stage)),
        layer(ticket::draw(stage)),
        unless_hall(bet::draw),
        layer(below),
    ]
}

/// 0 to 1: the ground tears where nobody can reach the other side any more.
fn torn(film: &Recording, seconds: f64) -> f64 {
    let is_torn = |shot: &Snapshot| !shot.cut.is_empty() && shot.cut.iter().all(|cut| *cut);
    if let Some(since) = film.since(seconds, is_torn) {
        let rest = 1.0 - (since / TEARS_S).min(1.0);
        return 1.0 - rest * rest * rest;
    }
    let since = film.since(seconds, |shot| !is_torn(shot)).unwrap_or(f64::INFINITY);
    1.0 - ease(since / CLOSES_S)
}
