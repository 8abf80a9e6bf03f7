//! Explains a violated guarantee: the operations that prove it, and how they came about.

use netsplit_checkers::Witness;
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{Call, CallKind, Operation, Outcome};
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::protocol::Promise;

use super::loss::explain_loss;
use super::stale::{explain_forgery, explain_missed};
use super::{texts, witness};
use crate::explain::finding::Finding;
use crate::explain::finding::bars::{Bar, Look};
use crate::explain::finding::evidence::Necessity;
use crate::state::run::Run;

/// Only this many of a witness's last operations get a bar.
const WITNESSED: usize = 4;

const GUARANTEES: [(Promise, &str, &str); 13] = [
    (Promise::Linearizable, texts::LINEARIZABILITY_TITLE, texts::LINEARIZABILITY),
    (Promise::ReadYourWrites, texts::READ_YOUR_WRITES_TITLE, texts::READ_YOUR_WRITES),
    (Promise::MonotonicReads, texts::MONOTONIC_READS_TITLE, texts::MONOTONIC_READS),
    (Promise::NoLostWrites, texts::DURABILITY_TITLE, texts::DURABILITY),
    (Promise::Converges, texts::CONVERGENCE_TITLE, texts::CONVERGENCE),
    (Promise::ReadAtomic, texts::READ_ATOMICITY_TITLE, texts::READ_ATOMICITY),
    (Promise::Agreement, texts::AGREEMENT_TITLE, texts::AGREEMENT),
    (Promise::Fencing, texts::FENCING_TITLE, texts::FENCING),
    (Promise::MutualExclusion, texts::MUTUAL_EXCLUSION_TITLE, texts::MUTUAL_EXCLUSION),
    (Promise::DeliveryOrder, texts::DELIVERY_ORDER_TITLE, texts::DELIVERY_ORDER),
    (Promise::ConsistentSnapshot, texts::SNAPSHOT_TITLE, texts::SNAPSHOT),
    (Promise::NoRetraction, texts::NO_RETRACTION_TITLE, texts::NO_RETRACTION),
    (Promise::ClockCondition, texts::CLOCK_CONDITION_TITLE, texts::CLOCK_CONDITION),
];

pub(super) fn explain_violation(run: &mut Run, checker: &str, necessity: &Necessity) -> Option<Finding> {
    let &(guarantee, name, _) = GUARANTEES.iter().find(|(promise, ..)| promise.checker() == checker)?;
    let witness = witness(run, checker)?.clone();
    let finding = match (guarantee, run.session.lost_writes().discarded.first().copied()) {
        (Promise::NoLostWrites, Some(lost)) => return explain_loss(run, lost.op, Some(lost)),
        (Promise::Converges, _) => divergence(run, &witness),
        (
            Promise::Linearizable | Promise::ReadYourWrites | Promise::MonotonicReads | Promise::NoLostWrites,
            _,
        ) => wrong_read(run, &witness, necessity)
            .or_else(|| read_between_writes(run, &witness, necessity))
            .or_else(|| siblings(run, &witness)),
        _ => None,
    };

    let finding = finding.unwrap_or_else(|| as_witnessed(run, &witness));
    Some(Finding { guarantee: Some(guarantee), ..violating(name, finding) })
}

/// Puts the name of the violated guarantee before the title, which may be empty.
pub(super) fn violating(guarantee: &str, finding: Finding) -> Finding {
    if finding.title.is_empty() {
        return Finding { title: texts::is_violated(guarantee), ..finding };
    }
    let title = texts::is_violated_by(guarantee, &finding.title);
    Finding { title, short_title: Some(finding.title), ..finding }
}

fn operations<'a>(run: &'a Run, witness: &Witness) -> Vec<&'a Operation> {
    witness.operations.iter().filter_map(|op| run.operation(*op)).collect()
}

/// The checker's own evidence and sentence, for an anomaly that has no simpler story.
fn as_witnessed(run: &Run, witness: &Witness) -> Finding {
    let all = operations(run, witness);
    let shown = &all[all.len().saturating_sub(WITNESSED)..];
    // Of reads that end together, the wrong one is the one that saw none of these writes.
    let is_explained = |read: &Operation| run.source_of(read).is_some_and(|write| all.contains(&write));
    // A query can see half of a pair of writes before they are acknowledged.
    let is_queried = |one: &Operation| one.query.is_some() && one.call.kind() == CallKind::Read;
    let last = shown.iter().max_by_key(|one| (is_queried(one), one.returned, !is_explained(one)));
    let bar = |one: &&Operation| {
        let is_wrong = Some(one) == last && one.call.kind() == CallKind::Read;
        Bar::of_request(run, one, if is_wrong { Look::Stale } else { Look::Plain })
    };
    let says = texts::sentence(witness.sentence.trim_end_matches('.'));
    Finding { bars: shown.iter().map(bar).collect(), says, ..Finding::default() }
}

/// A read that returned a made-up value, or missed a write that was acknowledged or had been read before.
fn wrong_read(run: &Run, witness: &Witness, necessity: &Necessity) -> Option<Finding> {
    let all = operations(run, witness);
    let read = **all.iter().filter(|one| one.returned.is_some()).max_by_key(|one| one.returned_event)?;
    let Outcome::Read(value) = read.outcome else { return None };
    if value.is_some_and(Value::is_forged) {
        return Some(explain_forgery(run, &read));
    }
    let source = run.source_of(&read);
    if value.is_some() && source.is_none() {
        return None;
    }
    let earlier =
        all.iter().filter(|one| one.call.key() == read.call.key() && one.returned_event < read.invoked_event);
    let mut proofs = earlier.filter_map(|one| {
        let write = if is_acknowledged(one) { Some(*one) } else { run.source_of(one) }?;
        (write.call.writes().is_some() && Some(write) != source).then_some((*one, *write))
    });
    let (proof, missed) = proofs.next_back()?;
    let (client, mut finding) =
        (run.names.client(read.client), explain_missed(run, &missed, &read, necessity)?);
    finding.title =
        if proof.id == missed.id { texts::read_stale(client) } else { texts::read_went_back(client) };
    finding.bars.extend((proof.id != missed.id).then(|| Bar::of_request(run, proof, Look::Plain)));
    // The simulator can't see whether a script has applied a write, so the checker's own evidence has to do.
    let is_proven = !run.is_scripted() || !finding.causes.is_empty();
    (is_proven && !finding.says.is_empty()).then_some(finding)
}

/// A read that missed one of two concurrent writes, although a later read shows that this write came last.
fn read_between_writes(run: &Run, witness: &Witness, necessity: &Necessity) -> Option<Finding> {
    let all = operations(run, witness);
    let mut reads: Vec<&Operation> =
        all.into_iter().filter(|one| one.call.kind() == CallKind::Read).collect();
    reads.put_in_order_by_key(|read| read.invoked_event);
    let [stale, later] = reads[..] else { return None };
    let (older, missed) = (run.source_of(stale)?, run.source_of(later)?);
    let has_ended = |write: &Operation| is_acknowledged(write) && write.returned_event < stale.invoked_event;
    let are_concurrent =
        older.invoked_event < missed.returned_event && missed.invoked_event < older.returned_event;
    if older == missed || !has_ended(older) || !has_ended(missed) || !are_concurrent {
        return None;
    }
    let mut finding = explain_missed(run, missed, stale, necessity)?;
    finding.bars.extend([older, later].map(|one| Bar::of_request(run, one, Look::Plain)));
    finding.says += &texts::later_read_proves(run.value_name(missed.call.key(), missed.call.writes()));
    Some(Finding { title: texts::read_stale(run.names.client(stale.client)), ..finding })
}

/// A read of a register that returned more than one value.
fn siblings(run: &Run, witness: &Witness) -> Option<Finding> {
    let (read, writes) =
        operations(run, witness).split_last().map(|(read, writes)| (*read, writes.to_vec()))?;
    let Outcome::Values(values) = read.outcome else { return None };
    let values = run.session.cluster().history().values(values);
    let is_sibling =
        |write: &&Operation| matches!(write.call, Call::Write { value, .. } if values.contains(&value));
    let title = texts::read_siblings(run.names.client(read.client));
    (writes.len() == 2 && writes.iter().all(is_sibling)).then(|| Finding {
        title,
        says: texts::SIBLINGS.to_owned(),
        ..as_witnessed(run, witness)
    })
}

/// Two replicas that differ although the cluster is idle.
fn divergence(run: &Run, witness: &Witness) -> Option<Finding> {
    let [one, other] = <[NodeId; 2]>::try_from(&witness.nodes[..]).ok()?;
    let stored = |node: NodeId| run.frame.nodes[node.index()].replica.keys.iter();
    let held = |node, key: Key| {
        stored(node).filter(|held| held.key == key).map(|held| held.value).collect::<Vec<_>>()
    };
    let write = operations(run, witness).into_iter().next_back();
    let mut keys = stored(one).chain(stored(other)).map(|held| held.key);
    let key = write
        .map(|write| write.call.key())
        .or_else(|| keys.find(|key| held(one, *key) != held(other, *key)))?;
    let replica = |node: NodeId| {
        let (values, name) = (held(node, key), run.shown_key(key));
        let text = if values.is_empty() {
            texts::holds_nothing(name)
        } else {
            texts::holds(name, run.value_names(key, &values))
        };
        let lacks_write =
            write.and_then(|write| write.call.writes()).is_some_and(|value| !values.contains(&value));
        Bar::of_state(
            run,
            node,
            if lacks_write { Look::Stale } else { Look::Plain },
            run.session.now(),
            &text,
        )
    };
    let write = write.map(|write| Bar::of_request(run, write, Look::Plain));
    Some(Finding {
        title: texts::still_differ(run.place_name(one.into()), run.place_name(other.into())),
        bars: write.into_iter().chain([one, other].map(replica)).collect(),
        says: texts::NOTHING_REPAIRS.to_owned(),
        ..Finding::default()
    })
}
