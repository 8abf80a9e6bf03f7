//! Decides from the reads alone whether the registers of a history kept their writes.
//!
//! Ordinary reads never prove a loss, because a read that misses a write may have come from a lagging
//! replica. And once the write is overwritten, no later read can prove that it was kept. So the only results
//! here are “holds” and “unknown”. Final reads can prove a loss (`history::final_reads`).
//!
//! A register holds if its history is linearizable, with two allowances:
//!
//! - The *last write* is one that was called after all other acknowledged writes had returned. A read may
//!   miss it if a later read of the same session, or a final read, returns it. Such a read counts as if it
//!   had begun together with that write.
//! - A read of a value that no client had begun to write counts as a read of the initial value.
//!
//! If each value is written once, that needs no search: `linearizability::zones` explains the test. Other
//! registers are left to the checker for linearizability, which [`crate::recording`] falls back on.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Call, Observation, Observations, Outcome, Session};
use crate::texts;

/// Why the reads don't show that a register kept its writes.
pub(super) struct Doubt {
    pub(super) reason: String,
    pub(super) may_be_linearizable: bool,
}

/// `None` if every register holds. A doubt that rules out linearizability takes precedence.
pub(super) fn doubt(observations: &Observations) -> Option<Doubt> {
    let mut keys: BTreeMap<Key, Vec<&Observation>> = BTreeMap::new();
    for operation in observations.operations.iter().filter(|operation| operation.outcome != Outcome::Refused)
    {
        keys.entry(operation.key).or_default().push(operation);
    }
    let (wording, mut ambiguous) = (WitnessText::of(observations), None);
    for (key, operations) in keys {
        let is_register = !operations.iter().any(|operation| operation.call.builds());
        if !is_register || !operations.iter().any(|operation| operation.is_acknowledged_update()) {
            continue;
        }
        let Some(register) = Register::of(wording, operations) else {
            ambiguous.get_or_insert(key);
            continue;
        };
        let reason =
            if register.has_siblings() { register.missing_sibling() } else { register.missed_write() };
        if let Some(reason) = reason {
            return Some(Doubt { reason, may_be_linearizable: false });
        }
    }
    let reason = texts::needs_a_set(texts::only_if_linearizable(wording.key(ambiguous?)));
    Some(Doubt { reason, may_be_linearizable: true })
}

/// A register in which each value identifies its write.
struct Register<'a> {
    wording: WitnessText<'a>,
    /// The writes that may have taken effect.
    writes: BTreeMap<Value, &'a Observation>,
    /// The reads that got a response, in call order.
    reads: Vec<&'a Observation>,
}

/// The write and the reads of one value.
struct Zone<'a> {
    /// The operation that returned first, which proves that the value was in effect. The initial value needs
    /// no proof.
    first: Option<&'a Observation>,
    /// The operation that was called last, and the event that counts as its call.
    last: (&'a Observation, u64),
}

impl Zone<'_> {
    fn in_effect(&self) -> Option<u64> {
        self.first?.returned
    }
}

impl<'a> Register<'a> {
    /// `None` if the key has deletes, compare-and-sets or repeated values.
    fn of(wording: WitnessText<'a>, mut operations: Vec<&'a Observation>) -> Option<Self> {
        let mut writes = BTreeMap::new();
        for &update in operations.iter().filter(|operation| operation.call.is_update()) {
            let Call::Write(Some(value)) = update.call else { return None };
            if writes.insert(value, update).is_some() {
                return None;
            }
        }
        operations.retain(|operation| matches!(operation.outcome, Outcome::Read(_) | Outcome::Values(_)));
        Some(Self { wording, writes, reads: operations })
    }

    fn acknowledged(&self) -> impl Iterator<Item = &'a Observation> {
        self.writes.values().copied().filter(|write| write.outcome == Outcome::Done)
    }

    /// The writes whose values a read returned.
    fn sources(&self, read: &Observation) -> impl Iterator<Item = &'a Observation> {
        let values = self.wording.observations.values_read(read).flatten();
        values
            .filter_map(move |value| self.writes.get(&value).copied())
            .filter(move |write| !read.precedes(write))
    }

    fn has_siblings(&self) -> bool {
        self.reads.iter().any(|read| self.wording.observations.values_read(read).nth(1).is_some())
    }

    /// With siblings, the writes were kept if each session's last read has all that were acknowledged before
    /// it. A final read makes up for earlier reads.
    fn missing_sibling(&self) -> Option<String> {
        let mut returns: Vec<Option<u64>> = self.acknowledged().map(|write| write.returned).collect();
        returns.put_in_order();
        let mut last_reads: BTreeMap<Session, &Observation> = BTreeMap::new();
        last_reads.extend(self.reads.iter().map(|&read| (read.session, read)));
        let settled = self.reads.iter().rfind(|read| read.is_final).map_or(0, |read| read.invoked);
        let mut closing = last_reads.into_values().filter(|read| read.is_final || read.invoked >= settled);
        let read = closing.find(|read| {
            let shown = self.sources(read).filter(|write| write.is_done_before(read.invoked)).count();
            shown < returns.partition_point(|&returned| returned < Some(read.invoked))
        })?;
        let sentence = texts::siblings_lack_a_write(self.wording.short_on_key(read));
        Some(texts::needs_a_set(texts::overwritten_or_lost(sentence)))
    }

    fn last_write(&self) -> Option<&'a Observation> {
        let last = self.acknowledged().max_by_key(|write| write.invoked)?;
        self.acknowledged().all(|write| write.id == last.id || write.precedes(last)).then_some(last)
    }

    /// The zones, in the order in which their values were known to be in effect.
    fn zones(&self, last_write: Option<&Observation>) -> Vec<Zone<'a>> {
        // The latest calls of the reads that returned the last write: by session, and among the final reads.
        let (mut caught_up, mut settled) = (BTreeMap::new(), 0);
        for read in &self.reads {
            if last_write.is_some_and(|last| self.sources(read).any(|write| write.id == last.id)) {
                caught_up.insert(read.session, read.invoked);
                settled = if read.is_final { read.invoked } else { settled };
            }
        }
        let mut zones = BTreeMap::new();
        let mut add = |write: Option<&Observation>, operation: &'a Observation, call: u64| {
            let new = Zone { first: write.and(Some(operation)), last: (operation, call) };
            let zone = zones.entry(write.map(|write| write.id)).or_insert(new);
            if operation.returned < zone.in_effect() {
                zone.first = Some(operation);
            }
            if call > zone.last.1 {
                zone.last = (operation, call);
            }
        };
        self.acknowledged().for_each(|write| add(Some(write), write, write.invoked));
        for &read in &self.reads {
            let is_excused =
                read.invoked < caught_up.get(&read.session).map_or(settled, |&own| settled.max(own));
            let call =
                last_write.filter(|_| is_excused).map_or(read.invoked, |last| last.invoked.min(read.invoked));
            let write = self.sources(read).next();
            // A write of unknown outcome is in its zone only through its reads.
            add(write, read, write.map_or(call, |write| call.max(write.invoked)));
        }
        let mut zones: Vec<Zone<'a>> = zones.into_values().collect();
        zones.put_in_order_by_key(Zone::in_effect);
        zones
    }

    /// Describes a read that returned one value after another value had replaced it.
    fn missed_write(&self) -> Option<String> {
        let last_write = self.last_write();
        let zones = self.zones(last_write);
        // For each zone, the zone with the last call among it and the earlier ones.
        let mut latest: Vec<&Zone<'a>> = Vec::with_capacity(zones.len());
        for (place, zone) in zones.iter().enumerate() {
            let earlier = zones[..place].partition_point(|earlier| earlier.in_effect() < Some(zone.last.1));
            if let Some(older) = latest[..earlier].last()
                && zone.in_effect() < Some(older.last.1)
            {
                return self.describe(older, zone, last_write);
            }
            latest.push(latest.last().copied().filter(|before| before.last.1 > zone.last.1).unwrap_or(zone));
        }
        None
    }

    /// Describes two zones that overlap. `newer` is never the initial value's.
    fn describe(
        &self,
        older: &Zone<'_>,
        newer: &Zone<'_>,
        last_write: Option<&Observation>,
    ) -> Option<String> {
        let first = newer.first?;
        let write = self.sources(first).next().unwrap_or(first);
        let mut sentence = self.began_after(first, older.last.0);
        // If the two writes were concurrent, either may be the newer one, so it takes a read of each to show a problem.
        if let Some(concurrent) = older.first.filter(|older| !older.precedes(write)) {
            sentence = texts::but_also(sentence, self.began_after(concurrent, newer.last.0));
        }
        Some(if last_write.is_some_and(|last| last.id == write.id) {
            texts::needs_final_reads(texts::late_or_lost(sentence))
        } else {
            texts::needs_a_set(texts::overwritten_or_lost(sentence))
        })
    }

    /// `first` wrote or returned a value, and `read` began later but returned another.
    fn began_after(&self, first: &Observation, read: &Observation) -> String {
        let wording = self.wording;
        if first.call.is_update() {
            return texts::and_returned(wording.began_after(first, read), wording.answer(read));
        }
        let seen = format!("{} {}", wording.short_on_key(first), wording.answer(first));
        texts::but_then(seen, wording.short(read), wording.gap(first, read), wording.answer(read))
    }
}
