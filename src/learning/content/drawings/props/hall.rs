//! Draws the hall, where everyone who was sold a seat comes to sit on it.

use netsplit_sim::ids::ClientId;

use super::seat;
use crate::scene::Place;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::Reply;
use crate::theatre::shape::{Shape, group};

/// The seat between them, once they are there.
pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (_, to, share) = stage.player.places();
    let holder = |seat: u32| {
        let people = stage.snapshot.people.iter().enumerate();
        people
            .filter(move |(_, person)| person.told == Reply::Yours(seat))
            .map(|(index, _)| ClientId(index as u16))
    };
    let promised = stage.scene.free.iter().map(|seat| holder(*seat).collect::<Vec<_>>());
    let twice = promised.into_iter().find_map(|people| <[ClientId; 2]>::try_from(people).ok());
    let Some(people) = twice.filter(|_| to == Place::Hall && share >= 1.0) else { return Vec::new() };
    vec![group(
        "comes",
        crate::theatre::shape::At::default(),
        vec![seat::promised_twice(stage, stage.layout.seat, people)],
    )]
}
