//! A round of gossip: choosing peers, sending them vectors or rumours, and merging the updates that arrive.

use std::cmp::Ordering;

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};

use super::data::{Object, Slot};
use super::message::{Message, News};
use super::{Flaw, Gossip, Note, Stage, Timer, note_siblings};
use crate::parts::crdt::dots::{Dot, Vector};
use crate::parts::flow::is_congested;
use crate::prelude::*;

#[watched]
impl Gossip {
    /// Picks `fan_out` other nodes at random.
    fn partners(&self, context: &mut Context<'_, Self>) -> Vec<NodeId> {
        let absent = context.roster().absent;
        // The position of this node among those that exist.
        let own = self.me.0 - absent.iter().filter(|node| *node < self.me).count() as u16;
        let others = self.nodes - 1 - absent.count() as u16;
        let count = others.min(self.settings.fan_out);
        // A partial Fisher-Yates shuffle of the other nodes. Only the swapped positions are stored.
        let mut swapped = OrderedMap::new();
        let mut partners = Vec::with_capacity(count.into());
        for place in 0..count {
            let other = place + context.random().below(u64::from(others - place)) as u16;
            let at = |place| swapped.get(&place).copied().unwrap_or(place);
            let (partner, here) = (at(other), at(place));
            if place + 1 < count {
                swapped.insert(other, here);
            }
            let position = partner + u16::from(partner >= own);
            partners.push(NodeId(absent.iter().fold(position, |id, gap| id + u16::from(id >= gap.0))));
        }
        partners
    }

    pub(super) fn schedule_round(&mut self, after: Span, context: &mut Context<'_, Self>) {
        if self.nodes > 1 {
            self.round = Some(context.set_timer(after, Timer::Round));
        }
    }

    pub(super) fn gossip(&mut self, context: &mut Context<'_, Self>) {
        let (pushes, pulls) = (self.settings.pushes(), self.settings.pulls());
        let mut partners = self.partners(context);
        partners.retain(|node| !is_congested(*node, self.settings.interval, context));
        for &node in &partners {
            match self.stage {
                Stage::Joining => context.send(node, Message::Ask(self.disk.known())),
                Stage::Leaving => context.send(node, Message::Offer(self.disk.known())),
                Stage::Member | Stage::Joined => {}
            }
        }
        if self.settings.spreads_rumors() {
            let message = if pushes && !self.hot.is_empty() && !partners.is_empty() {
                self.rumors(pulls)
            } else if pulls {
                Message::AskRumors
            } else {
                return;
            };
            for node in partners {
                context.send(node, message.clone());
            }
            return;
        }
        let known = self.disk.known();
        let message = match (pushes, pulls) {
            (true, true) => Message::Compare(known),
            (true, false) => Message::Offer(known),
            _ => Message::Ask(known),
        };
        for node in partners {
            context.send(node, message.clone());
        }
    }

    /// Merges objects from another replica, and returns whether anything changed.
    fn merge_objects(&mut self, objects: &[(Slot, Object)], context: &mut Context<'_, Self>) -> bool {
        let mut changed = false;
        for (slot, theirs) in objects {
            self.note_overwrite(*slot, theirs, context);
            let Some(object) = self.disk.merged(*slot, theirs, self.settings.flaw) else { continue };
            changed = true;
            let held = self.disk.get(*slot);
            let before = OrderedSet::from_iter(held.map_or(Vec::new(), Object::operations));
            for op in object.operations().into_iter().filter(|op| !before.contains(op)) {
                context.visible(slot.key, op);
            }
            note_siblings(held.map_or(0, Object::siblings), &object, context);
            self.disk.put(*slot, object);
        }
        changed
    }

    /// Reports the write that is discarded when two last-writer-wins registers merge.
    fn note_overwrite(&self, slot: Slot, theirs: &Object, context: &mut Context<'_, Self>) {
        let cell = |object: &Object| match object {
            Object::Lww(register) => register.get().map(|(_, cell)| (cell.version, cell.op)),
            _ => None,
        };
        let Some((mine, theirs)) = self.disk.get(slot).and_then(cell).zip(cell(theirs)) else { return };
        match mine.cmp(&theirs) {
            Ordering::Less => context.overwrites(mine.1, theirs.1, false),
            Ordering::Greater => context.overwrites(theirs.1, mine.1, true),
            Ordering::Equal => {}
        }
    }

    pub(super) fn send_news(&self, to: NodeId, base: Vector, context: &mut Context<'_, Self>) {
        // The same updates may already be queued on the link. If they aren't, a later round brings them.
        if is_congested(to, self.settings.interval, context) {
            return;
        }
        let ask = self.settings.pushes() && self.settings.pulls() && !self.disk.covers(&base);
        let known = self.disk.known();
        let mut objects = self.disk.since(&base);
        if self.settings.flaw == Flaw::KeepsLargerTotal {
            // The receiver compares totals, so it needs a counter's unchanged entries too.
            objects =
                objects.iter().filter_map(|(slot, _)| Some((*slot, self.disk.get(*slot)?.clone()))).collect();
        }
        context.send(to, Message::News(News { base, known, objects, ask }));
    }

    pub(super) fn receive_news(&mut self, from: NodeId, news: News, context: &mut Context<'_, Self>) {
        let mut changed = self.merge_objects(&news.objects, context);
        // The reply has only the updates after `base`. A node that was wiped after it asked lacks the earlier
        // ones, so it must not adopt the sender's vector.
        if self.disk.covers(&news.base) {
            changed |= self.disk.learn_all(&news.known);
            if self.stage == Stage::Joining {
                self.stage = Stage::Joined;
            }
        }
        if changed {
            self.sync(context);
            context.note(Note::HeardNews);
        }
        if news.ask {
            self.send_news(from, news.known, context);
        }
    }

    pub(super) fn has_rumors_for(&self, peer: NodeId, context: &Context<'_, Self>) -> bool {
        !self.hot.is_empty() && !is_congested(peer, self.settings.interval, context)
    }

    pub(super) fn rumors(&mut self, ask: bool) -> Message {
        if !self.settings.stop_rules().feedback {
            self.hot.told_blindly();
        }
        let rumors: Vec<(Dot, Slot)> = self.hot.iter().collect();
        let slots: OrderedSet<Slot> = rumors.iter().map(|&(_, slot)| slot).collect();
        let object = |slot| Some((slot, self.disk.get(slot)?.clone()));
        Message::Rumors { rumors, objects: slots.into_iter().filter_map(object).collect(), ask }
    }

    pub(super) fn receive_rumors(
        &mut self,
        from: NodeId,
        rumors: &[(Dot, Slot)],
        objects: &[(Slot, Object)],
        context: &mut Context<'_, Self>,
    ) {
        self.merge_objects(objects, context);
        let knew: Vec<(Dot, bool)> = rumors.iter().map(|&(dot, _)| (dot, self.disk.knows(dot))).collect();
        for (&(dot, slot), _) in rumors.iter().zip(&knew).filter(|(_, (_, knew))| !knew) {
            self.disk.learn(dot);
            if self.settings.spreads_rumors() {
                self.hot.heat(dot, slot);
            }
        }
        if knew.iter().all(|&(_, knew)| knew) {
            context.note(Note::NothingNew);
        } else {
            self.sync(context);
            context.note(Note::HeardNews);
        }
        if self.settings.stop_rules().feedback {
            context.send(from, Message::Heard(knew));
        }
    }
}
