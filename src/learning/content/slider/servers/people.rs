//! Draws the clients as Ada, Bo and Chie, with anonymous customers behind them if the stop has a crowd.

use netsplit_sim::history::Outcome;

use super::{Moment, Point};
use crate::drawings::props::{bystander, person};
use crate::faces::{CAST, Mood};
use crate::scene::display_name;
use crate::theatre::shape::{At, PROPER_NAME, Shape, at, group, text};

/// The size of the people above a cluster, the height of their necks, and where their messages start.
const SMALL: f64 = 0.38;
const NECK: f64 = 21.0;
pub(super) const FEET: f64 = 38.0;
/// The faces reflect this many of the latest results, so that they don't flicker.
const LATEST: usize = 40;

fn one(character: usize, place: At, mood: Mood) -> Shape {
    group(format!("person {}", CAST[character]), place, person::bust(character, mood))
}

/// One of the cast above a cluster.
pub(super) fn small(character: usize, x: f64, mood: Mood) -> Shape {
    one(character, at(x, NECK, SMALL), mood)
}

/// Everyone in one row above a cluster, with the cast in the middle.
pub(super) fn row(moment: &Moment<'_>, width: f64) -> Vec<Shape> {
    let (mood, middle, apart) = (mood(moment), width / 2.0, 23.0);
    let step = ((middle - apart - 18.0) / moment.crowd.div_ceil(2).max(1) as f64).min(16.0);
    let other = |number: usize| {
        let distance = apart + 4.0 + step * (number / 2 + 1) as f64;
        let x = if number.is_multiple_of(2) { middle + distance } else { middle - distance };
        bystander::one(number, at(x, NECK + 2.0, SMALL * 0.85), mood)
    };
    let cast = (0..CAST.len()).map(|who| small(who, middle + apart * (who as f64 - 1.0), mood));
    (0..moment.crowd).rev().map(other).chain(cast).collect()
}

/// The cast in a column at `x`, each with a name, and the crowd in columns from there to the left edge.
pub(super) fn columns(moment: &Moment<'_>, (x, y): Point, height: f64) -> Vec<Shape> {
    let (mood, step) = (mood(moment), height / CAST.len() as f64);
    let scale = ((step - 14.0) / 95.0).clamp(0.2, 0.55);
    let neck = |row: usize| y + step * (row as f64 - 1.0) - 2.0;
    let across =
        ((x - 34.0 - 32.0 * scale) / moment.crowd.div_ceil(CAST.len()).max(1) as f64).min(56.0 * scale);
    let other = |number: usize| {
        let behind = 64.0 * scale + 4.0 + across * (number / CAST.len()) as f64;
        bystander::one(number, at(x - behind, neck(number % CAST.len()), scale * 0.9), mood)
    };
    let cast = CAST.iter().enumerate().flat_map(|(who, name)| {
        let below = (x, neck(who) + 42.0 * scale + 12.0);
        [
            one(who, at(x, neck(who), scale), mood),
            text(format!("sv-state {PROPER_NAME}"), below, display_name(name)),
        ]
    });
    (0..moment.crowd).rev().map(other).chain(cast).collect()
}

fn mood(moment: &Moment<'_>) -> Mood {
    let outcomes = moment.session.cluster().history().operations.iter().rev().map(|one| one.outcome);
    let mut latest = outcomes.filter(|outcome| *outcome != Outcome::Pending).take(LATEST);
    if latest.all(Outcome::is_success) { Mood::Calm } else { Mood::Sad }
}
