//! Anti-entropy: two replicas compare Merkle trees to find the keys on which they differ, and exchange those
//! keys.
//!
//! In each round, a node sends one peer the root hash of every key range that they both store. The receiver
//! compares the hashes with its own. Where they differ, it replies with the hashes of the next level down or,
//! at a leaf, with the leaf's keys and their digests. The node that receives those sends its copies of the
//! keys that differ, and asks for the other node's. Nothing is retransmitted, because a later round makes up
//! for a lost message.

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};

use super::content::Content;
use super::{Message, Note, Quorum, Timer, ring};
use crate::parts::merkle::{LEAVES, Merkle, Place};
use crate::prelude::*;

#[derive(Clone, Debug)]
pub(super) struct Comparison {
    pub(super) with: NodeId,
    /// How many tree nodes were compared.
    pub(super) places: usize,
    pub(super) keys: OrderedSet<Key>,
}

#[watched]
impl Quorum {
    /// Builds the Merkle trees from the disk, or drops them if anti-entropy is off.
    pub(super) fn build_trees(&mut self) {
        self.trees = self.rules.comparison_interval().map(|_| {
            let mut trees = Merkle::default();
            for (&key, content) in self.disk.copies.as_map() {
                trees.change(ring::start(key, self.nodes), key, 0, content.digest(key));
            }
            trees
        });
    }

    /// Restarts the anti-entropy timer. The first round starts at a random time, so that the nodes don't all
    /// compare at once.
    pub(super) fn schedule_comparison(&mut self, context: &mut Context<'_, Self>) {
        if let Some(timer) = self.compare_timer.take() {
            context.cancel_timer(timer);
        }
        if let Some(interval) = self.rules.comparison_interval().filter(|_| self.nodes > 1) {
            let first = context.random().span_between(Span(1), interval);
            self.compare_timer = Some(context.set_timer(first, Timer::Compare));
        }
    }

    pub(super) fn compare(&mut self, context: &mut Context<'_, Self>) {
        let Some(interval) = self.rules.comparison_interval() else { return };
        self.compare_timer = Some(context.set_timer(interval, Timer::Compare));
        let Some(trees) = &self.trees else { return };
        if self.peers.is_empty() {
            self.peers = (0..self.nodes).map(NodeId).filter(|&node| node != self.me).collect();
            for i in (1..self.peers.len()).rev() {
                self.peers.swap(i, context.random().below(i as u64 + 1) as usize);
            }
        }
        let Some(peer) = self.peers.pop() else { return };
        let roots: Vec<(Place, u64)> = (0..self.nodes)
            .filter(|&range| self.covers(range, self.me) && self.covers(range, peer))
            .map(|range| (Place::root(range), trees.digest(Place::root(range))))
            .collect();
        if !roots.is_empty() {
            self.last_comparison = Some(Comparison { with: peer, places: 0, keys: OrderedSet::new() });
            context.send(peer, Message::Trees(roots));
        }
    }

    fn covers(&self, range: u16, node: NodeId) -> bool {
        ring::covers(range, node, self.rules.n, self.nodes, &self.regions)
    }

    /// The record of the last comparison if it was with this peer, and otherwise a new record.
    fn comparison(&mut self, with: NodeId) -> &mut Comparison {
        if self.last_comparison.as_ref().is_none_or(|last| last.with != with) {
            self.last_comparison = None;
        }
        self.last_comparison.get_or_insert(Comparison { with, places: 0, keys: OrderedSet::new() })
    }

    /// Compares a peer's hashes with this node's, and descends one level where they differ.
    pub(super) fn compare_trees(
        &mut self,
        from: NodeId,
        places: &[(Place, u64)],
        context: &mut Context<'_, Self>,
    ) {
        let Some(trees) = &self.trees else { return };
        let differ = places.iter().filter(|(place, digest)| trees.digest(*place) != *digest);
        let (at_leaves, inner): (Vec<Place>, Vec<Place>) =
            differ.map(|(place, _)| *place).partition(|place| place.level >= LEAVES);
        let below: Vec<(Place, u64)> =
            inner.into_iter().flat_map(Place::children).map(|place| (place, trees.digest(place))).collect();
        let leaves = self.leaves(&at_leaves);
        if places.first().is_some_and(|(place, _)| place.level == 0) {
            self.last_comparison = None;
        }
        self.comparison(from).places += places.len();
        if !below.is_empty() {
            context.send(from, Message::Trees(below));
        }
        if !leaves.is_empty() {
            context.send(from, Message::Leaves(leaves));
        }
    }

    /// The keys in each of these leaves, with their digests.
    fn leaves(&self, places: &[Place]) -> Vec<(Place, Vec<(Key, u64)>)> {
        if places.is_empty() {
            return Vec::new();
        }
        let mut leaves: OrderedMap<Place, Vec<(Key, u64)>> =
            places.iter().map(|&place| (place, Vec::new())).collect();
        for (&key, content) in self.disk.copies.as_map() {
            let place = Place::leaf(ring::start(key, self.nodes), key);
            if let Some(keys) = leaves.get_mut(&place) {
                keys.push((key, content.digest(key)));
            }
        }
        leaves.into_iter().collect()
    }

    /// Compares the keys in a peer's leaves with this node's. It sends its copies of the keys that differ,
    /// and asks for the peer's.
    pub(super) fn compare_leaves(
        &mut self,
        from: NodeId,
        theirs: &[(Place, Vec<(Key, u64)>)],
        context: &mut Context<'_, Self>,
    ) {
        let places: Vec<Place> = theirs.iter().map(|(place, _)| *place).collect();
        let mine: OrderedMap<Key, u64> =
            self.leaves(&places).into_iter().flat_map(|(_, keys)| keys).collect();
        let theirs: OrderedMap<Key, u64> = theirs.iter().flat_map(|(_, keys)| keys.iter().copied()).collect();
        let keys = mine.keys().chain(theirs.keys());
        let differ: OrderedSet<Key> = keys.copied().filter(|key| mine.get(key) != theirs.get(key)).collect();
        if differ.is_empty() {
            return;
        }
        let gives = self.held(differ.iter());
        let wants: Vec<Key> = differ.iter().copied().filter(|key| theirs.contains_key(key)).collect();
        context.note(Note::TreesDiffer);
        self.comparison(from).keys.extend(differ);
        context.send(from, Message::Exchange(gives, wants));
    }

    fn held<'a>(&self, keys: impl IntoIterator<Item = &'a Key>) -> Vec<(Key, Content)> {
        let held = |key: &Key| Some((*key, self.disk.copies.get(key)?.clone()));
        keys.into_iter().filter_map(held).collect()
    }

    /// Merges the peer's copies, and sends back the keys that the peer asked for. Once those arrive, both
    /// nodes agree on them.
    pub(super) fn exchange(
        &mut self,
        from: NodeId,
        gives: Vec<(Key, Content)>,
        wants: &[Key],
        context: &mut Context<'_, Self>,
    ) {
        self.comparison(from).keys.extend(gives.iter().map(|(key, _)| *key).chain(wants.iter().copied()));
        for (key, content) in gives {
            self.keep(key, &content, context);
        }
        let back = self.held(wants);
        if !back.is_empty() {
            context.send(from, Message::Exchange(back, Vec::new()));
        }
    }
}
