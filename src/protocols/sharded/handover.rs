//! Hands keys over to a new shard. Its first member, the collector, seals the old shards, fetches the changes that it hasn't
//! copied yet, and decides the initial data of every new member. The collector writes that data to disk before sending it, so
//! a crash can't change it.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::sharding::{Move, Shard, ShardId, ShardMap};

use super::disk::{Arrival, Copy, State};
use super::member::{Image, Parcel};
use super::message::{Control, Digests, Holds, Message};
use super::receiving::parts;
use super::{Flaw, Note, Sent, Sharded};
use crate::portable::Part;
use crate::prelude::*;

/// A member's response to a request to seal.
#[derive(Clone, Debug)]
pub(super) struct Sealing {
    /// How many members have to be sealed, given every parameter set that this member has served with.
    pub needed: u16,
    /// `None` if it never served.
    pub holds: Option<Holds>,
}

/// The progress of a new shard's collector. It isn't on disk, so the collector asks again after a crash.
#[derive(Clone, Default)]
pub(super) struct Collecting {
    /// By old shard and member.
    sealed: OrderedMap<ShardId, OrderedMap<NodeId, Sealing>>,
    /// By part and digest.
    found: OrderedMap<(Part, u64), Parcel>,
    /// For a shard that another node assembled: that node, and the digests of the shard's initial data.
    settled: Option<(NodeId, Digests)>,
}

fn digests(image: &Image) -> Digests {
    image.iter().map(|(part, parcel)| (*part, parcel.digest)).collect()
}

#[watched]
impl Sharded {
    /// Continues to assemble the shards whose collector is this node. Returns `false` if there are none.
    pub(super) fn collect(&mut self, context: &mut Context<'_, Self>) -> bool {
        let map = Rc::clone(&self.disk.records.map);
        let mine = |moved: &&Move| moved.sealing && moved.to.members[0] == self.me;
        let arriving = |moved: &&Move| {
            let copy = self.disk.records.copies.get(&moved.to.id);
            copy.is_some_and(|copy| matches!(copy.state, State::Arriving(_)))
        };
        let moves: Vec<Move> = map.moves.iter().filter(mine).filter(arriving).cloned().collect();
        for moved in &moves {
            self.collect_one(&map, moved, context);
        }
        !moves.is_empty()
    }

    fn collect_one(&mut self, map: &ShardMap, moved: &Move, context: &mut Context<'_, Self>) {
        let to = moved.to.id;
        let mut enough = true;
        for &from in &moved.from {
            let Some(old) = map.shard(from) else { return };
            let known = self.collecting.or_default(to).sealed.or_default(from);
            // A member that has failed since it was sealed can't send its data. Any other members will do, if there are enough.
            known.retain(|member, _| !self.health.is_unresponsive(*member));
            let known = known.clone();
            for member in self.sealable(map, old).into_iter().filter(|member| !known.contains_key(member)) {
                if member == self.me {
                    let holds = self.seal(from, to, context);
                    let needed = self.needed(from);
                    self.keep_sealed(to, from, member, Sealing { needed, holds });
                } else if self.sent.insert(Sent::Seal(to, from, member)) {
                    self.send(member, Message::Seal { to, from }, context);
                }
            }
            let sealed = self.collecting.get(&to).and_then(|known| known.sealed.get(&from));
            let needed = sealed.into_iter().flat_map(OrderedMap::values).map(|sealing| sealing.needed).max();
            let needed =
                if self.has(Flaw::SealsTooFew) { 1 } else { self.needed(from).max(needed.unwrap_or(1)) };
            // A chain's new head may still lack the shard's initial data, and no other sealed member makes up for that.
            let counts = |sealing: &&Sealing| sealing.holds.is_some() || self.supervision().is_none();
            enough &=
                sealed.is_some_and(|sealed| sealed.values().filter(counts).count() >= usize::from(needed));
        }
        if enough {
            self.settle(moved, context);
        }
    }

    /// The members whose seal counts. A supervised group completes nothing without its leader, and the controller doesn't replace
    /// that leader during a handover.
    pub(super) fn sealable(&self, map: &ShardMap, shard: &Shard) -> Vec<NodeId> {
        match self.supervision() {
            Some(_) => vec![shard.members[map.membership(shard).leader().index()]],
            None => shard.members.clone(),
        }
    }

    /// How many of those have to be sealed, given every parameter set that this node has served with.
    pub(super) fn needed(&self, shard: ShardId) -> u16 {
        if self.supervision().is_some() {
            return 1;
        }
        let members = self.disk.records.map.shard(shard).map_or(1, |shard| shard.members.len()) as u16;
        if self.disk.seals_all {
            return members;
        }
        let needed = |used| (self.family.sealed_by)(&self.family.fitted(used, members), members);
        self.disk.records.used.iter().map(needed).max().unwrap_or(members)
    }

    fn keep_sealed(&mut self, to: ShardId, from: ShardId, member: NodeId, sealing: Sealing) {
        let known = self.collecting.or_default(to);
        known.sealed.or_default(from).insert(member, sealing);
    }

    /// Fetches the missing parts, and decides the shard's initial data once it has them all.
    fn settle(&mut self, moved: &Move, context: &mut Context<'_, Self>) {
        let to = moved.to.id;
        let Some(State::Arriving(arrival)) = self.disk.records.copies.get(&to).map(|copy| &copy.state) else {
            return;
        };
        let (keeps_stale, serves_sealed) = (self.has(Flaw::KeepsStaleKeys), self.has(Flaw::ServesWhenSealed));
        let Some(known) = self.collecting.get_mut(&to) else { return };
        let mut image = Image::new();
        let mut missing: OrderedMap<(NodeId, ShardId), Vec<Part>> = OrderedMap::new();
        let mut wanted: Vec<(Part, u64)> = Vec::new();
        for (&from, sealed) in &known.sealed {
            let highest = sealed.values().filter_map(|sealing| Some(sealing.holds.as_ref()?.rank)).max();
            for (&member, sealing) in sealed {
                let Some(holds) = sealing.holds.as_ref().filter(|holds| Some(holds.rank) == highest) else {
                    continue;
                };
                for &(part, digest) in holds.parts.iter() {
                    let own = arrival.parcels.get(&part);
                    let here = own.filter(|parcel| parcel.digest == digest || keeps_stale);
                    let mut found = known.found.range((part, 0)..=(part, u64::MAX)).map(|(_, parcel)| parcel);
                    // A replica that keeps serving after its seal may no longer match the digests that it reported.
                    let found = found.find(|parcel| parcel.digest == digest || serves_sealed);
                    let here = here.or(found);
                    match here {
                        Some(parcel) => {
                            let merged = match image.get(&part) {
                                Some(other) if other.digest != parcel.digest => {
                                    (self.family.merge)(other, parcel)
                                }
                                _ => parcel.clone(),
                            };
                            image.insert(part, merged);
                        }
                        None if wanted.contains(&(part, digest)) => {}
                        None => {
                            wanted.push((part, digest));
                            missing.or_default((member, from)).push(part);
                        }
                    }
                }
            }
        }
        if missing.is_empty() {
            self.collecting.remove(&to);
            self.install(to, image, context);
            return;
        }
        for ((member, from), parts) in missing {
            if member == self.me {
                let parcels = self.packed(from, &parts);
                self.find(to, parcels);
            } else if self.sent.insert(Sent::Fetch(to, from, member)) {
                let parts = parts.into_iter().take(self.chunk()).collect();
                self.health.expect(member);
                self.send(member, Message::Fetch { to, from, parts }, context);
            }
        }
    }

    fn find(&mut self, to: ShardId, parcels: Vec<(Part, Parcel)>) {
        let known = self.collecting.or_default(to);
        known.found.extend(parcels.into_iter().map(|(part, parcel)| ((part, parcel.digest), parcel)));
    }

    fn packed(&self, from: ShardId, parts: &[Part]) -> Vec<(Part, Parcel)> {
        let Some(member) = self.disk.members.get(&from) else { return Vec::new() };
        parts.iter().filter_map(|&part| Some((part, member.pack(part)?))).collect()
    }

    /// Seals this node's replica, if it has one, and returns the digests of the parts that the new shard needs.
    pub(super) fn seal(
        &mut self,
        from: ShardId,
        to: ShardId,
        context: &mut Context<'_, Self>,
    ) -> Option<Holds> {
        let map = Rc::clone(&self.disk.records.map);
        let moved = map.moves.iter().find(|moved| moved.to.id == to)?;
        let old = map.shard(from)?;
        let sealed =
            self.disk.records.copies.get(&from).is_some_and(|copy| matches!(copy.state, State::Sealed));
        if !sealed {
            let copies = &mut self.disk.change().copies;
            let copy = copies.or_insert_with(from, || Rc::new(Copy::new(old.clone(), State::Sealed)));
            Rc::make_mut(copy).state = State::Sealed;
            if !self.has(Flaw::ForgetsSeals) {
                self.save(context);
            }
            context.note(Note::Sealed);
            self.take_back(from, context);
        }
        let member = self.disk.members.get(&from)?;
        let held = parts(&map, moved, from).filter_map(|part| Some((part, member.pack(part)?.digest)));
        Some(Holds { rank: member.rank(), parts: held.collect() })
    }

    /// Whether this node's map has the move. A request to seal can arrive before the map that announces it.
    pub(super) fn knows_move(&self, to: ShardId) -> bool {
        self.disk.records.map.moves.iter().any(|moved| moved.to.id == to)
    }

    /// Whether this node may seal for a move. Its own map must say so, or an older map could undo the seal.
    pub(super) fn may_seal_for(&self, to: ShardId) -> bool {
        self.disk.records.map.moves.iter().any(|moved| moved.to.id == to && moved.sealing)
    }

    /// Restarts the sealed replicas whose handover the controller has aborted. No new shard has served their keys, and none of
    /// that handover ever will, so to the shard's protocol this is only a crash and a restart.
    pub(super) fn unseal_aborted(&mut self, context: &mut Context<'_, Self>) {
        let is_needed = |id: &ShardId| {
            let mut moves = self.disk.records.map.moves.iter();
            moves.any(|moved| moved.sealing && moved.from.contains(id)) && !self.has(Flaw::UnsealsEarly)
        };
        let copies = self.disk.records.copies.iter();
        let sealed = copies.filter(|(id, copy)| matches!(copy.state, State::Sealed) && !is_needed(id));
        for id in sealed.map(|(id, _)| *id).collect::<Vec<_>>() {
            if !self.disk.members.contains_key(&id) {
                // It was sealed before it had its initial data, so it has to ask for that.
                self.disk.drop_copy(id);
            } else if let Some(copy) = self.disk.copy(id) {
                copy.state = State::Serving;
                context.note(Note::Unsealed);
                self.reboot_member(id);
                self.with_member(id, context, |member, around| member.start(around));
            }
        }
    }

    /// Asks the other members for the initial data of each shard that took over without this node.
    pub(super) fn request_missed_data(&self, context: &mut Context<'_, Self>) {
        let records = &self.disk.records;
        let is_missing =
            |id| records.copies.get(&id).is_none_or(|copy| matches!(copy.state, State::Arriving(_)));
        for shard in
            records.map.shards.iter().filter(|shard| shard.members.contains(&self.me) && is_missing(shard.id))
        {
            for &member in shard.members.iter().filter(|member| **member != self.me) {
                self.send_control(member, Control::WantData(shard.id), context);
            }
        }
    }

    pub(super) fn on_want_data(&mut self, from: NodeId, shard: ShardId, context: &mut Context<'_, Self>) {
        if let Some(parts) =
            self.disk.records.copies.get(&shard).and_then(|copy| copy.image.as_deref()).map(digests)
        {
            self.send_if_clear(from, Message::Settled { shard, parts }, context);
        }
    }

    pub(super) fn sealed(
        &mut self,
        by: NodeId,
        to: ShardId,
        from: ShardId,
        sealing: Sealing,
        context: &mut Context<'_, Self>,
    ) {
        if self.knows_move(to) {
            self.keep_sealed(to, from, by, sealing);
            self.take_step(context);
        }
    }

    /// Handles a request for parts of a sealed replica, or of a new shard's initial data.
    pub(super) fn fetch(
        &mut self,
        by: NodeId,
        to: ShardId,
        from: ShardId,
        wanted: &[Part],
        context: &mut Context<'_, Self>,
    ) {
        let parcels = if to == from {
            let copy = self.disk.records.copies.get(&to);
            let Some(image) = copy.and_then(|copy| copy.image.as_ref()) else { return };
            wanted.iter().filter_map(|part| Some((*part, image.get(part)?.clone()))).collect()
        } else {
            self.packed(from, wanted)
        };
        self.send_if_clear(by, Message::Fetched { to, from, parcels }, context);
    }

    pub(super) fn fetched(
        &mut self,
        by: NodeId,
        to: ShardId,
        from: ShardId,
        parcels: Vec<(Part, Parcel)>,
        context: &mut Context<'_, Self>,
    ) {
        self.received(&parcels);
        // Only new parts call for the next request. Otherwise every repeated response would be repeated for the rest of the move.
        if to != from {
            let found = &self.collecting.or_default(to).found;
            if parcels.iter().any(|(part, parcel)| !found.contains_key(&(*part, parcel.digest))) {
                self.sent.remove(&Sent::Fetch(to, from, by));
            }
            self.find(to, parcels);
            self.take_step(context);
            return;
        }
        let Some(copy) = self.disk.copy(to) else { return };
        if let State::Arriving(arrival) = &mut copy.state {
            let is_known = |(part, parcel): &(Part, Parcel)| {
                arrival.parcels.get(part).is_some_and(|own| own.digest == parcel.digest)
            };
            if parcels.iter().all(is_known) {
                return;
            }
            arrival.parcels.extend(parcels);
            self.save(context);
        }
        let told = self.collecting.get(&to).and_then(|known| known.settled.clone());
        if let Some((collector, parts)) = told.filter(|(collector, _)| *collector == by) {
            self.settled(collector, to, &parts, context);
        }
    }

    /// Handles another node's announcement of a new shard's initial data.
    pub(super) fn settled(
        &mut self,
        by: NodeId,
        shard: ShardId,
        settled: &Digests,
        context: &mut Context<'_, Self>,
    ) {
        let map = Rc::clone(&self.disk.records.map);
        let coming =
            map.moves.iter().map(|moved| &moved.to).chain(&map.shards).find(|known| known.id == shard);
        let Some(coming) = coming.filter(|coming| coming.members.contains(&self.me)) else {
            self.send(by, Message::WantMap, context);
            return;
        };
        if !self.disk.records.copies.contains_key(&shard) {
            let copy = Copy::new(coming.clone(), State::Arriving(Arrival::default()));
            self.disk.change().copies.insert(shard, Rc::new(copy));
        }
        let arrival = match self.disk.records.copies.get(&shard).map(|copy| &copy.state) {
            Some(State::Arriving(arrival)) => arrival,
            Some(State::Serving) => {
                self.send(by, Message::Installed { shard }, context);
                return;
            }
            Some(State::Sealed) | None => return,
        };
        let here = |part: &Part, digest: u64| arrival.parcels.get(part).filter(|own| own.digest == digest);
        let lacking = settled.iter().filter(|(part, digest)| here(part, *digest).is_none());
        let lacking: Vec<Part> = lacking.map(|(part, _)| *part).take(self.chunk()).collect();
        if lacking.is_empty() {
            let image =
                settled.iter().filter_map(|(part, digest)| Some((*part, here(part, *digest)?.clone())));
            let image = image.collect();
            self.collecting.remove(&shard);
            self.install(shard, image, context);
            self.send(by, Message::Installed { shard }, context);
        } else {
            self.collecting.or_default(shard).settled = Some((by, Rc::clone(settled)));
            self.send(by, Message::Fetch { to: shard, from: shard, parts: lacking }, context);
        }
    }

    /// Starts this node's replica of a new shard.
    fn install(&mut self, id: ShardId, mut image: Image, context: &mut Context<'_, Self>) {
        if self.has(Flaw::SkipsWhenResumed) && self.resumed {
            image.pop_last();
        }
        let Some(place) = self.place(id) else { return };
        let me = self.me;
        let Some(copy) = self.disk.copy(id) else { return };
        let members = copy.shard.members.clone();
        copy.state = State::Serving;
        copy.installed = vec![me];
        let image = Rc::new(image);
        // A member that missed the handover may need the data after the collector has failed.
        copy.image = Some(Rc::clone(&image));
        let fitted = self.fitted(&members);
        let member = (self.family.make)(place, members.len() as u16, &fitted, Some((id.0, &image)));
        self.disk.members.insert(id, member);
        self.give_membership(id);
        self.save(context);
        context.note(Note::Installed);
        self.with_member(id, context, |member, around| member.start(around));
        self.try_held(context);
        self.step_after(Span(1), context);
    }

    pub(super) fn installed(&mut self, by: NodeId, shard: ShardId, context: &mut Context<'_, Self>) {
        let Some(copy) = self.disk.records.copies.get(&shard) else { return };
        if copy.image.is_some() && !copy.installed.contains(&by) {
            if let Some(copy) = self.disk.copy(shard) {
                copy.installed.push(by);
            }
            self.save(context);
            self.take_step(context);
        }
    }

    /// Announces each assembled shard's initial data until all its members have it, and tells the controller once the shard can
    /// take over. Returns `false` if there is nothing to send.
    pub(super) fn spread(&mut self, context: &mut Context<'_, Self>) -> bool {
        let map = Rc::clone(&self.disk.records.map);
        let mut more = false;
        let ids: Vec<ShardId> = self.disk.records.copies.keys().copied().collect();
        for id in ids {
            let Some(copy) = self.disk.records.copies.get(&id).map(Rc::clone) else { continue };
            let (Some(image), State::Serving) = (&copy.image, &copy.state) else { continue };
            let members = &copy.shard.members;
            if members[0] != self.me {
                continue;
            }
            let parts = digests(image);
            for &member in members.iter().filter(|member| !copy.installed.contains(member)) {
                more = true;
                if self.sent.insert(Sent::Settled(id, member)) {
                    self.send_if_clear(
                        member,
                        Message::Settled { shard: id, parts: Rc::clone(&parts) },
                        context,
                    );
                }
            }
            let waits = map.moves.iter().any(|moved| moved.to.id == id);
            if waits && copy.installed.len() > members.len() / 2 {
                more = true;
                if self.is_leader() {
                    self.on_finished(id, context);
                } else if self.leader.1 != self.me && self.sent.insert(Sent::Finished(id)) {
                    self.send(self.leader.1, Message::Finished { shard: id }, context);
                }
            } else if !waits && copy.installed.len() == members.len() {
                if let Some(copy) = self.disk.copy(id) {
                    copy.image = None;
                }
                self.save(context);
            }
        }
        more
    }
}
