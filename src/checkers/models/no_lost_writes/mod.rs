//! No acknowledged write is lost (durability, as clients experience it).
//!
//! This file checks a run, in which the replicas' state is known. A read that misses a write proves little,
//! because the write may only be late. So a write to a register counts as lost in only two cases.
//!
//! **The replicas prove it.** The cluster is healthy and quiescent ([`Replicas::settled`]), a write was
//! acknowledged, and every replica has only definitely older values (see `history::writes`), or none. If the
//! write had been overwritten, some replica would have a value that isn't older. This happens when a
//! partitioned primary acknowledges a write, and later adopts a log that ends before it.
//!
//! **To the clients, it looks lost.** A write was acknowledged. Every other write to its key was definitely
//! in effect before it was called, so none overwrote it. A read that began after the acknowledgement returned
//! an older value, and no read or live replica has shown the write since. If the write reappears, it was only
//! late, and the verdict is withdrawn. If it is overwritten before it reappears, the result is unknown.
//!
//! **What this misses.** Suppose that two primaries each acknowledge writes, and one log wins. If the
//! winner's last write to the key was called after the loser's, or overlaps it, it may have overwritten it,
//! and a register guarantees no more. [`crate::linearizability`] catches such runs if a read on one side
//! missed a write that was acknowledged on the other. In a store with siblings, a write that survives as a
//! sibling isn't lost. A write that was replaced by a later one that hadn't seen it isn't detected.
//!
//! **Counters and sets** are checked when the cluster is quiescent. A counter must equal the sum of the
//! acknowledged additions and a subset of those of unknown outcome. An element that was inserted and can't
//! have been removed since must be present. An element that was inserted only once and then removed must be
//! absent.
//!
//! **If the replicas' state is unknown**, the history is checked from the reads alone: `registers` checks the
//! registers, and `by_readers` the counters, sets and texts with appends.

mod by_readers;
mod quiescent;
mod registers;

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::history::replicas::{Replica, Replicas};
use crate::history::writes::{KeyKind, KeyWrites, Writes};
use crate::texts;
use crate::verdict::{Verdict, Witness};
use crate::{Checker, Input};
use by_readers::Finding;
use quiescent::QuiescentCluster;

pub const CHECKER: Checker = Checker { check, ..OF_RUNS };

/// [`CHECKER`] without the code for histories that lack the replicas' state, which a page that only plays
/// runs shouldn't download.
pub(crate) const OF_RUNS: Checker = Checker {
    name: "no-lost-writes",
    title: texts::NO_LOST_WRITES,
    explanation: texts::NO_LOST_WRITES_MEANS,
    check: check_run,
};

fn check(input: &Input<'_>, budget: u64) -> Verdict {
    if input.replicas.is_some() {
        return check_run(input, budget);
    }
    let unclear = match by_readers::finding(input.observations) {
        Finding::Lost(witness) => return Verdict::Broken(witness),
        Finding::Unclear(reason) => Some(reason),
        Finding::Kept => registers::doubt(input.observations).map(|doubt| doubt.reason),
    };
    unclear.map_or(Verdict::Holds, Verdict::unknown)
}

/// Whether the reason for an unknown result already proves that the history isn't linearizable. This is much
/// cheaper than the search for a linearization.
pub(crate) fn rules_out_linearizability(observations: &Observations) -> bool {
    registers::doubt(observations).is_some_and(|doubt| !doubt.may_be_linearizable)
}

fn check_run(input: &Input<'_>, _budget: u64) -> Verdict {
    let mut whole = NoLostWrites::default();
    let writes = Writes::follow(input.observations, |writes, event| {
        whole.event(input.observations, writes, event);
    });
    whole.verdict(input.observations, &writes, input.replicas)
}

#[derive(Clone, Debug, Default)]
pub(crate) struct NoLostWrites {
    keys: BTreeMap<Key, Updates>,
}

/// The last updates of a key.
#[derive(Clone, Debug, Default)]
struct Updates {
    /// The updates since the last one known to have replaced the others, in the order of their calls.
    recent: Vec<Update>,
    /// The acknowledged update that was called last.
    acknowledged: Option<OpId>,
    /// Updates that were missed and then replaced.
    replaced: Vec<Miss>,
}

#[derive(Clone, Copy, Debug)]
struct Update {
    operation: OpId,
    /// Whether all earlier updates were definitely in effect when it was called.
    alone: bool,
    /// The first read that missed it, unless a client has seen it since.
    missed: Option<Miss>,
}

#[derive(Clone, Copy, Debug)]
struct Miss {
    write: OpId,
    read: OpId,
    event: u64,
}

impl NoLostWrites {
    /// Records the next event, which `writes` must have recorded already.
    pub(crate) fn event(&mut self, observations: &Observations, writes: &Writes, event: Event) {
        let operation = &observations.operations[event.operation.index()];
        let is_register = |writes: &&KeyWrites| writes.kind() == KeyKind::Register;
        let Some(written) = writes.key(operation.key).filter(is_register) else { return };
        let updates = self.keys.entry(operation.key).or_default();
        match (operation.call, operation.outcome) {
            (Call::Read, Outcome::Read(_) | Outcome::Values(_)) if event.returns => {
                let values: Vec<Option<Value>> = observations.values_read(operation).collect();
                values.iter().for_each(|&value| updates.saw(observations, value));
                updates.read(observations, written, operation, &values, event.number);
            }
            (Call::Read, _) => {}
            _ if !event.returns => {
                let alone = written.is_settled_except(operation.id);
                updates.recent.push(Update { operation: operation.id, alone, missed: None });
            }
            (call, Outcome::Done) => {
                if let Call::Cas { from, .. } = call {
                    updates.saw(observations, from);
                }
                updates.replaced_by(operation.id);
                let newest = updates
                    .acknowledged
                    .is_none_or(|other| observations.operations[other.index()].invoked < operation.invoked);
                if newest {
                    updates.acknowledged = Some(operation.id);
                }
            }
            (_, Outcome::Refused | Outcome::NotSwapped) => {
                updates.recent.retain(|update| update.operation != operation.id);
            }
            _ => {}
        }
    }

    pub(crate) fn verdict(
        &self,
        observations: &Observations,
        writes: &Writes,
        replicas: Option<&Replicas>,
    ) -> Verdict {
        let Some(replicas) = replicas else { return Verdict::unknown(texts::NEEDS_REPLICAS) };
        let wording = WitnessText::of(observations);
        let cluster = replicas.settled.then_some(QuiescentCluster { observations, writes, replicas });
        if let Some(lost) = cluster.and_then(|cluster| self.lost_when_quiescent(writes, cluster)) {
            return Verdict::Broken(lost);
        }
        let holds = |miss: &Miss, live: bool| {
            let write = &observations.operations[miss.write.index()];
            let held = |replica: &&Replica| {
                let values = replica.values_of(write.key);
                let has = |written: Option<Value>| {
                    values.contains(&written.unwrap_or(Value::TOMBSTONE))
                        || written.is_none() && values.is_empty() && replica.is_holder(write.key)
                };
                replica.live == live && write.call.writes().is_some_and(has)
            };
            replicas.replicas.iter().find(held)
        };
        let lasts = self.registers(writes).filter_map(|(_, updates)| updates.recent.last()?.missed);
        let missing = lasts.filter(|miss| holds(miss, true).is_none()).min_by_key(|miss| miss.event);
        let Some(miss) = missing else {
            let shown = |op: OpId| replicas.shown.get(op.index()).copied().unwrap_or(false);
            return match self
                .unclear(wording, writes, |miss| holds(miss, true).is_some() || shown(miss.write))
            {
                Verdict::Holds => unsupported_keys(wording, writes),
                unclear => unclear,
            };
        };
        let (write, read) = miss.operations(observations);
        let returned = texts::returned(wording.all_older(read));
        let sentence = texts::and_returned(wording.began_after(write, read), returned);
        if let Some(down) = holds(&miss, false) {
            return Verdict::unknown(texts::only_down(sentence, down.name()));
        }
        let mut operations = vec![miss.write, miss.read];
        let older = observations.values_read(read);
        operations.extend(older.filter_map(|value| writes.origin(read.key, value)?.writer));
        let sentence = texts::not_seen_since(sentence);
        Verdict::Broken(Witness::new(observations, Some(read), operations, sentence))
    }

    fn registers(&self, writes: &Writes) -> impl Iterator<Item = (Key, &Updates)> {
        let registers = self.keys.iter().filter(|(key, _)| writes.kind(**key) == KeyKind::Register);
        registers.map(|(&key, updates)| (key, updates))
    }

    fn lost_when_quiescent(&self, writes: &Writes, cluster: QuiescentCluster<'_>) -> Option<Witness> {
        writes.keys().find_map(|(key, written)| match written.kind() {
            KeyKind::Register => cluster.lost_write(key, self.keys.get(&key)?.acknowledged?),
            KeyKind::Number => cluster.wrong_number(key, &written.sums),
            KeyKind::Set => cluster.wrong_element(key, written),
            KeyKind::Text | KeyKind::Mixed => None,
        })
    }

    /// The verdict when no write is definitely lost. It is unknown if a write was missed and then
    /// overwritten.
    fn unclear(&self, wording: WitnessText<'_>, writes: &Writes, held: impl Fn(&Miss) -> bool) -> Verdict {
        let replaced = self.registers(writes).flat_map(|(_, updates)| {
            let recent = updates.recent.split_last().map_or(&[][..], |(_, replaced)| replaced);
            updates.replaced.iter().copied().chain(recent.iter().filter_map(|update| update.missed))
        });
        let first = replaced.filter(|miss| !held(miss)).min_by_key(|miss| miss.event);
        if let Some(miss) = first {
            let (write, read) = miss.operations(wording.observations);
            let (read, write) = (wording.short_on_key(read), wording.operation(write));
            return Verdict::unknown(texts::late_or_lost(texts::missed_and_replaced(read, write)));
        }
        Verdict::Holds
    }
}

/// An unknown result if some key is a text or has mixed updates, since not even the replicas' state shows
/// which updates it reflects.
fn unsupported_keys(wording: WitnessText<'_>, writes: &Writes) -> Verdict {
    let unclear = writes.keys().find(|(_, written)| matches!(written.kind(), KeyKind::Text | KeyKind::Mixed));
    unclear.map_or(Verdict::Holds, |(key, written)| {
        Verdict::unknown(match written.kind() {
            KeyKind::Text => texts::text_hides_its_writes(wording.key(key)),
            _ => texts::mixture_hides_its_writes(wording.key(key)),
        })
    })
}

impl Miss {
    fn operations(self, observations: &Observations) -> (&Observation, &Observation) {
        let operation = |id: OpId| &observations.operations[id.index()];
        (operation(self.write), operation(self.read))
    }
}

impl Updates {
    /// Records that a client saw a value, so its writes aren't lost.
    fn saw(&mut self, observations: &Observations, value: Option<Value>) {
        let writes = |operation: OpId| observations.operations[operation.index()].call.writes();
        self.replaced.retain(|miss| writes(miss.write) != Some(value));
        for update in self.recent.iter_mut().filter(|update| writes(update.operation) == Some(value)) {
            update.missed = None;
        }
    }

    fn read(
        &mut self,
        observations: &Observations,
        writes: &KeyWrites,
        read: &Observation,
        values: &[Option<Value>],
        event: u64,
    ) {
        let Some(update) = self.recent.last_mut().filter(|update| update.alone) else { return };
        let write = &observations.operations[update.operation.index()];
        let acknowledged =
            write.outcome == Outcome::Done && write.returned.is_some_and(|at| at < read.invoked);
        let is_older = |&value: &Option<Value>| {
            writes.origin(value).is_some_and(|origin| origin.is_before(write.invoked))
        };
        if acknowledged && values.iter().all(is_older) {
            update.missed.get_or_insert(Miss { write: write.id, read: read.id, event });
        }
    }

    /// Records that an update was acknowledged, so the updates called before it count as overwritten.
    fn replaced_by(&mut self, operation: OpId) {
        let Some(place) = self.recent.iter().position(|update| update.operation == operation) else { return };
        let before = self.recent.drain(..place);
        self.replaced.extend(before.filter_map(|update| update.missed));
    }
}
