//! The keys as dots inside the ring. A dot that would cover another moves towards the centre.

use std::f64::consts::TAU;

use netsplit_sim::ids::Key;

use super::{Plan, Point, Ring, Source};
use crate::health::Condition;
use crate::moves::DOTTED_KEYS;
use crate::names::Colour;

const LANES: usize = 4;
/// A key keeps this many pixels from the ends of its arc, so that it is clear which arc it is on.
const INSET: f64 = 5.0;

#[derive(Clone, Debug, PartialEq)]
pub struct KeyDot {
    pub key: Key,
    /// From 0 to 1.
    pub position: f64,
    pub at: Point,
    pub radius: f64,
    /// The colour of its node, which changes only once the key has been copied. `None` means grey.
    pub colour: Option<Colour>,
    /// Whether the last change gives it another node.
    pub moves: bool,
    /// Whether it has yet to be copied there.
    pub is_waiting: bool,
    pub condition: Condition,
    /// Of many keys, only the one in focus is drawn.
    pub is_drawn: bool,
    pub is_dimmed: bool,
    /// The index of the virtual node that ends its arc.
    pub(super) arc: usize,
}

impl Ring {
    pub(super) fn add_keys(&mut self, plan: &Plan<'_>) {
        let Source { shards, moves, health, focus, .. } = plan.source;
        let (has_dots, size) = (moves.keys.len() <= DOTTED_KEYS, (self.radius / 30.0).clamp(3.5, 5.5));
        let size = if moves.keys.len() > DOTTED_KEYS / 2 { 0.85 * size } else { size };
        let first_lane = self.disc.unwrap_or(0.8 * self.reach) + 2.0 * size + 2.0;
        for (index, (state, hash)) in moves.keys.iter().zip(shards.map.picture.places.iter()).enumerate() {
            let (key, shard) = (Key(index as u32), usize::from(shards.map.owners[index]));
            let (arc, position) = plan.positions.locate(*hash);
            let (start, end) = (plan.positions.start(arc), plan.positions.points[arc].position);
            let inset = (INSET / (TAU * self.radius)).min((end - start) / 2.0);
            let position = position.max(start + inset).min(end - inset);
            let radius = if state.moves() { 1.3 * size } else { size };
            let lane = |lane: usize| self.at(position, -first_lane - 2.7 * size * lane as f64);
            let is_free = |at: &Point| self.keys.iter().all(|dot| dot.at.distance(*at) > dot.radius + radius);
            let free = (0..if has_dots { LANES } else { 0 }).map(lane).find(is_free);
            let is_in_focus = focus.key == Some(key);
            let dot = KeyDot {
                key,
                position: position - libm::floor(position),
                at: free.unwrap_or_else(|| lane(0)),
                radius,
                colour: plan.colour(state.shown_on()),
                moves: state.moves(),
                is_waiting: state.shown_on() != state.to,
                condition: health.condition(shard),
                is_drawn: has_dots || is_in_focus,
                is_dimmed: !is_in_focus && focus.lit_shards.is_some_and(|lit| !lit.contains(&shard)),
                arc,
            };
            self.keys.push(dot);
            if is_in_focus {
                self.walk = Some((key, position, end));
            }
        }
    }
}
