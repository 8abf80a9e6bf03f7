//! Copies a new shard's keys from the old shards while those keep serving. A new member copies one shard at a time, in small
//! batches with pauses between them. Its progress is on disk, so a crash only loses the batch that was in flight.

use std::rc::Rc;

use netsplit_sim::sharding::{Move, ShardId, ShardMap};

use super::disk::{Arrival, State};
use super::member::Parcel;
use super::message::Message;
use super::{RETRY, Sent, Sharded, Timer};
use crate::parts::flow::Backoff;
use crate::portable::Part;
use crate::prelude::*;

/// The parts that a new shard takes from an old one: the state that belongs to no key, and the keys that the old shard owns.
pub(super) fn parts(map: &ShardMap, moved: &Move, from: ShardId) -> impl Iterator<Item = Part> {
    let of = move |key| map.owner(key).is_some_and(|shard| shard.id == from);
    std::iter::once(None).chain(map.stored_keys(&moved.to).filter(move |&key| of(key)).map(Some))
}

#[watched]
impl Sharded {
    /// The most keys in one message of a transfer.
    pub(super) fn chunk(&self) -> usize {
        self.layout.settings.chunk.max(1) as usize
    }

    /// Schedules the next step of a move.
    pub(super) fn step_after(&mut self, after: Span, context: &mut Context<'_, Self>) {
        if let Some(step) = self.step.take() {
            context.cancel_timer(step);
        }
        self.step = Some(context.set_timer(after.max(Span(1)), Timer::Step));
    }

    /// Takes the next step of every move here, after one has made progress.
    pub(super) fn take_step(&mut self, context: &mut Context<'_, Self>) {
        self.backoff = Backoff::default();
        self.continue_moves(context);
    }

    pub(super) fn continue_moves(&mut self, context: &mut Context<'_, Self>) {
        let pulls = self.pull_next(context);
        let collects = self.collect(context);
        let spreads = self.spread(context);
        if (pulls || collects || spreads) && !self.retries {
            self.retries = true;
            context.set_timer(RETRY, Timer::Retry);
        }
    }

    /// Asks for the next keys of the first shard that lacks some. Returns `false` if all are complete.
    fn pull_next(&mut self, context: &mut Context<'_, Self>) -> bool {
        let map = Rc::clone(&self.disk.records.map);
        let mut copied = false;
        let asked = loop {
            let next = self.disk.arriving().find_map(|(moved, arrival)| {
                let from = moved.from.iter().find(|from| !arrival.complete.contains(from))?;
                Some((moved.clone(), *from, arrival.cursors.get(from).copied()))
            });
            let Some((moved, from, after)) = next else { break false };
            if self.disk.members.contains_key(&from) {
                self.copy_from_here(&map, &moved, from);
                self.save(context);
                copied = true;
                continue;
            }
            let Some(old) = map.shard(from) else { break true };
            let holder = self.target(old);
            if self.sent.insert(Sent::Pull(moved.to.id, from)) {
                self.send(holder, Message::Pull { to: moved.to.id, from, after }, context);
            }
            break true;
        };
        if copied && !asked {
            self.report(context);
        }
        asked
    }

    /// Copies keys from an old shard on this same node.
    fn copy_from_here(&mut self, map: &ShardMap, moved: &Move, from: ShardId) {
        let Some(member) = self.disk.members.get(&from) else { return };
        let parcels: Vec<(Part, Parcel)> =
            parts(map, moved, from).filter_map(|part| Some((part, member.pack(part)?))).collect();
        self.take_in(moved.to.id, parcels, |arrival| arrival.complete.push(from));
    }

    /// Stores parcels that arrived, and updates the records.
    fn take_in(&mut self, to: ShardId, parcels: Vec<(Part, Parcel)>, then: impl FnOnce(&mut Arrival)) {
        let merge = self.family.merge;
        let Some(copy) = self.disk.copy(to) else { return };
        let State::Arriving(arrival) = &mut copy.state else { return };
        for (part, parcel) in parcels {
            // Every old shard sends its state that belongs to no key, but each key comes from only one shard.
            let parcel = match arrival.parcels.get(&part) {
                Some(other) if part.is_none() => merge(other, &parcel),
                _ => parcel,
            };
            arrival.parcels.insert(part, parcel);
        }
        then(arrival);
    }

    /// Handles a new member's request for the next keys of an old shard.
    pub(super) fn pulled(
        &mut self,
        by: NodeId,
        to: ShardId,
        from: ShardId,
        after: Option<Part>,
        context: &mut Context<'_, Self>,
    ) {
        let map = Rc::clone(&self.disk.records.map);
        let Some(moved) = map.moves.iter().find(|moved| moved.to.id == to) else { return };
        let Some(member) = self.disk.members.get(&from) else { return };
        let rest = parts(&map, moved, from).filter(|part| after.is_none_or(|after| *part > after));
        let mut held = rest.filter_map(|part| Some((part, member.pack(part)?)));
        let parcels: Vec<(Part, Parcel)> = held.by_ref().take(self.chunk()).collect();
        let last = held.next().is_none();
        drop(held);
        self.send_if_clear(by, Message::Parcels { to, from, after, parcels, last }, context);
    }

    /// Handles a batch of keys for a new shard.
    pub(super) fn parcels(
        &mut self,
        to: ShardId,
        from: ShardId,
        after: Option<Part>,
        parcels: Vec<(Part, Parcel)>,
        last: bool,
        context: &mut Context<'_, Self>,
    ) {
        let Some(copy) = self.disk.records.copies.get(&to) else { return };
        let State::Arriving(arrival) = &copy.state else { return };
        // A batch can arrive twice, because the network may duplicate it.
        if arrival.complete.contains(&from) || arrival.cursors.get(&from).copied() != after {
            return;
        }
        self.received(&parcels);
        let cursor = parcels.last().map(|(part, _)| *part);
        self.take_in(to, parcels, |arrival| {
            if let Some(cursor) = cursor {
                arrival.cursors.insert(from, cursor);
            }
            if last {
                arrival.complete.push(from);
            }
        });
        self.save(context);
        if last {
            self.report(context);
        }
        self.came = true;
        self.step_after(self.layout.settings.pause, context);
    }

    pub(super) fn received(&mut self, parcels: &[(Part, Parcel)]) {
        for (_, parcel) in
            parcels.iter().filter(|(part, _)| part.is_some_and(|key| self.disk.records.map.counts(key)))
        {
            self.traffic.keys_in += 1;
            self.traffic.bytes_in += u64::from(parcel.bytes);
        }
    }

    pub(super) fn sent(&mut self, parcels: &[(Part, Parcel)]) {
        for (_, parcel) in
            parcels.iter().filter(|(part, _)| part.is_some_and(|key| self.disk.records.map.counts(key)))
        {
            self.traffic.keys_out += 1;
            self.traffic.bytes_out += u64::from(parcel.bytes);
        }
    }
}
