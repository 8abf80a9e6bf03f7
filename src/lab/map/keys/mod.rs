//! The keys of a sharded cluster on the map: a dot for each key, the keys that a change moves, and the hash ring.
//!
//! [`crate::run::key_owners`] reads where each key is from the shard map, [`dots`] and [`ring`] place that on
//! the map.

pub mod dots;
pub mod ring;
pub(crate) mod texts;

use netsplit_sim::ids::NodeId;

use super::Map;
use crate::geometry::Margin;
use crate::map::picture::MapPicture;
use crate::run::key_owners::Rebalance;
use crate::units;
use dots::Dot;
use ring::Ring;

/// The overlay on the map of a sharded cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KeysOverlay {
    pub dots: Vec<Dot>,
    pub dot_radius: f64,
    /// Such as “24 keys”.
    pub total: String,
    /// The result of the last change, if there was one.
    pub summary: Option<Summary>,
    /// The legend of the dots; empty if there are no dots.
    pub legend: String,
    pub ring: Option<Ring>,
    /// Whether nodes list their shards by letter as well.
    pub has_letters: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    /// Such as “6 of 24 keys moved”.
    pub title: String,
    /// Such as “Modulo would move 19.” Empty unless a node joined or left.
    pub comparison: String,
    pub moved: usize,
    pub is_done: bool,
}

impl Summary {
    fn of(rebalance: &Rebalance, keys: usize) -> Self {
        let Rebalance { moved, is_done, .. } = *rebalance;
        let comparison = match rebalance.alternative {
            Some((crate::run::key_owners::MODULO, moved)) => texts::modulo_would_move(moved),
            Some((_, moved)) => texts::ring_would_move(moved),
            None => String::new(),
        };
        let title = if is_done { texts::keys_moved(moved, keys) } else { texts::keys_moving(moved, keys) };
        Self { title, comparison, moved, is_done }
    }
}

impl Map<'_> {
    /// Leaves room above the cluster for the count of moved keys, and below it for the ring and the buttons.
    pub(crate) fn with_room_for_keys(&self, margin: Margin) -> Margin {
        let room =
            if self.run.shown_owners().is_some() { (self.state.size.height / 12.0).min(40.0) } else { 0.0 };
        Margin { top: margin.top + room, bottom: margin.bottom + room, ..margin }
    }

    /// The label below a node's dots, such as “6 keys”.
    fn key_count(&self, node: NodeId) -> Option<String> {
        let (owners, is_member) = (self.run.shown_owners()?, self.run.shard_map()?.nodes.contains(&node));
        let is_joining =
            owners.rebalance.as_ref().is_some_and(|change| change.joined == Some(node) && !change.is_done);
        Some(match owners.keys.iter().filter(|key| key.now == node).count() {
            0 if !is_member => texts::STANDBY.to_owned(),
            _ if !is_member => texts::LEAVING.to_owned(),
            0 if is_joining => texts::JOINING.to_owned(),
            count => units::count(count as u64, texts::KEY),
        })
    }

    pub fn keys_summary(&self) -> Option<Summary> {
        // A class that is asked to predict the number must not see it yet.
        let owners = self.run.shown_owners().filter(|_| !self.hides_results())?;
        owners.rebalance.as_ref().map(|rebalance| Summary::of(rebalance, owners.keys.len()))
    }

    pub(crate) fn add_keys(&self, picture: &mut MapPicture) {
        picture.keys = self.keys_overlay();
        let Some(keys) = &picture.keys else { return };
        // Arrows between nodes show the transfer only where there is no room for dots.
        if !keys.dots.is_empty() {
            picture.moves.clear();
        }
        for mark in &mut picture.nodes {
            let Some(count) = self.key_count(mark.node).filter(|count| *count != mark.badge) else {
                continue;
            };
            mark.endpoint.spoken = format!("{}, {count}", mark.endpoint.spoken);
            // The count replaces the role, which is the same for almost every node.
            let role = self.run.frame.nodes[mark.node.index()].replica.role;
            mark.badge = if mark.standing_by { count } else { mark.badge.replacen(role, &count, 1) };
        }
    }

    fn keys_overlay(&self) -> Option<KeysOverlay> {
        let (owners, shards) = (self.run.shown_owners()?, self.run.shard_map()?);
        let (dots, dot_radius) = dots::place(*self, owners, shards);
        let mut legend = match owners.keys_per_dot {
            1 => texts::ONE_KEY_PER_DOT.to_owned(),
            keys => texts::keys_per_dot(keys),
        };
        let replicas = shards.shards.iter().map(|shard| shard.members.len());
        legend += &match (replicas.clone().min(), replicas.max()) {
            (_, Some(1)) => ".".to_owned(),
            (Some(least), Some(most)) if least == most => texts::on_first_of(most),
            _ => texts::ON_FIRST_REPLICA.to_owned(),
        };
        if dots.is_empty() {
            legend.clear();
        }
        Some(KeysOverlay {
            dots,
            dot_radius,
            total: units::count(owners.keys.len() as u64, texts::KEY),
            summary: self.keys_summary(),
            legend,
            has_letters: self.run.shows_shard_letters(),
            ring: ring::of(*self, owners, shards),
        })
    }
}

#[cfg(test)]
mod tests;
