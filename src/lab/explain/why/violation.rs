//! Explains a violated guarantee: the operations that prove it, and how they came about.

use netsplit_checkers::Witness;
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{Call, CallKind, Operation, Outcome};
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, RESPONSE};

use super::bars::{Bar, Look};
use super::explanation::{Explanation, GUARANTEES, explain_loss, violation_of, why_missed};
use super::necessity::Necessity;
use super::timestamps::explain_inversion;
use super::{texts, witness};
use crate::describe;
use crate::state::run::Run;

/// Only this many of a witness's last operations get a bar.
const WITNESSED: usize = 4;
/// The response to an operation is among this many events before its return.
const RESPONSE_WITHIN: usize = 4;

pub(super) fn explain_violation(run: &mut Run, checker: &str, necessity: &Necessity) -> Option<Explanation> {
    let &(guarantee, name, _) = GUARANTEES.iter().find(|(promise, ..)| promise.checker() == checker)?;
    let witness = witness(run, checker)?.clone();
    let first_loss = run.session.lost_writes().discarded.first().map(|lost| lost.op);
    Some(match (guarantee, first_loss) {
        (Promise::NoLostWrites, Some(op)) => explain_loss(run, op)?,
        _ => {
            let Story { what, bars, says } = match guarantee {
                Promise::Converges => divergence(run, &witness),
                Promise::ReadAtomic
                | Promise::Agreement
                | Promise::Fencing
                | Promise::MutualExclusion
                | Promise::DeliveryOrder
                | Promise::ConsistentSnapshot
                | Promise::NoRetraction
                | Promise::ClockCondition => None,
                _ => wrong_read(run, &witness, necessity)
                    .or_else(|| read_between_writes(run, &witness))
                    .or_else(|| siblings(run, &witness)),
            }
            .unwrap_or_else(|| as_witnessed(run, &witness));
            Explanation { title: texts::is_violated(name, what), bars, says, ..violation_of(guarantee) }
        }
    })
}

struct Story {
    /// The end of the title, such as `: Bo read a stale value`.
    what: String,
    bars: Vec<Bar>,
    says: String,
}

fn operations<'a>(run: &'a Run, witness: &Witness) -> Vec<&'a Operation> {
    witness.operations.iter().filter_map(|op| run.operation(*op)).collect()
}

/// The checker's own evidence and sentence, for an anomaly that has no simpler story.
fn as_witnessed(run: &Run, witness: &Witness) -> Story {
    let all = operations(run, witness);
    let shown = &all[all.len().saturating_sub(WITNESSED)..];
    // Of reads that end together, the wrong one is the one that saw none of these writes.
    let is_explained = |read: &Operation| source_of(run, read).is_some_and(|write| all.contains(&write));
    // A query can see half of a pair of writes before they are acknowledged.
    let is_queried = |one: &Operation| one.query.is_some() && one.call.kind() == CallKind::Read;
    let last = shown.iter().max_by_key(|one| (is_queried(one), one.returned, !is_explained(one)));
    let bar = |one: &&Operation| {
        let is_wrong = Some(one) == last && one.call.kind() == CallKind::Read;
        Bar::of_operation(run, one, if is_wrong { Look::Stale } else { Look::Plain })
    };
    let says = texts::sentence(witness.sentence.trim_end_matches('.'));
    Story { what: String::new(), bars: shown.iter().map(bar).collect(), says }
}

/// The write whose value a read returned.
pub(super) fn source_of<'a>(run: &'a Run, read: &Operation) -> Option<&'a Operation> {
    let Outcome::Read(Some(value)) = read.outcome else { return None };
    let mut all = run.session.cluster().history().operations.iter().rev();
    all.find(|write| {
        write.invoked_event < read.returned_event
            && (write.call.key(), write.call.writes()) == (read.call.key(), Some(value))
    })
}

/// A read that returned a made-up value, or missed a write that was acknowledged or had been read before.
fn wrong_read(run: &mut Run, witness: &Witness, necessity: &Necessity) -> Option<Story> {
    let losses = run.session.lost_writes().discarded.clone();
    let all = operations(run, witness);
    let read = **all.iter().filter(|one| one.returned.is_some()).max_by_key(|one| one.returned_event)?;
    let Outcome::Read(value) = read.outcome else { return None };
    let (client, stale) = (run.names.client(read.client), Bar::of_operation(run, &read, Look::Stale));
    if value.is_some_and(Value::is_forged) {
        return Some(Story {
            what: texts::read_made_up(client),
            bars: vec![stale],
            says: texts::MADE_UP.to_owned(),
        });
    }
    let source = source_of(run, &read);
    if value.is_some() && source.is_none() {
        return None;
    }
    let earlier =
        all.iter().filter(|one| one.call.key() == read.call.key() && one.returned_event < read.invoked_event);
    let mut proofs = earlier.filter_map(|one| {
        let write = if is_acknowledged(one) { Some(*one) } else { source_of(run, one) }?;
        (write.call.writes().is_some() && Some(write) != source).then_some((*one, *write))
    });
    let (proof, missed) = proofs.next_back()?;
    let earlier_read = (proof.id != missed.id).then(|| Bar::of_operation(run, proof, Look::Plain));
    let what = if earlier_read.is_some() { texts::read_went_back(client) } else { texts::read_stale(client) };
    let is_lost = losses.iter().any(|lost| lost.op == missed.id && lost.event < read.returned_event);
    let (mut bars, says) = match source.and_then(|source| explain_inversion(run, source, &missed)) {
        Some(inversion) => inversion,
        None if is_lost => explain_loss(run, missed.id).map(|loss| (loss.bars, loss.says))?,
        None => {
            let (takeover, says) = missed_because(run, &missed, &read)?;
            let write = Bar::of_operation(run, &missed, Look::Plain);
            (
                [why_missed(run, &missed, &read, necessity), takeover, Some(write)]
                    .into_iter()
                    .flatten()
                    .collect(),
                says,
            )
        }
    };
    bars.extend(earlier_read.into_iter().chain([stale]));
    Some(Story { what, bars, says })
}

/// A read that missed one of two concurrent writes, although a later read shows that this write came last.
fn read_between_writes(run: &Run, witness: &Witness) -> Option<Story> {
    let all = operations(run, witness);
    let (mut reads, writes): (Vec<&Operation>, Vec<_>) =
        all.iter().partition(|one| one.call.kind() == CallKind::Read);
    reads.put_in_order_by_key(|read| read.invoked_event);
    let [stale, later] = reads[..] else { return None };
    let (older, missed) = (source_of(run, stale)?, source_of(run, later)?);
    let has_ended = |write: &Operation| is_acknowledged(write) && write.returned_event < stale.invoked_event;
    let are_concurrent =
        older.invoked_event < missed.returned_event && missed.invoked_event < older.returned_event;
    if older == missed || !has_ended(older) || !has_ended(missed) || !are_concurrent {
        return None;
    }
    let (takeover, says) = missed_because(run, missed, stale)?;
    let mut bars: Vec<Bar> =
        writes.into_iter().chain([later]).map(|one| Bar::of_operation(run, one, Look::Plain)).collect();
    bars.extend(takeover.into_iter().chain([Bar::of_operation(run, stale, Look::Stale)]));
    let says = says + &texts::later_read_proves(describe::value(missed.call.writes()?));
    Some(Story { what: texts::read_stale(run.names.client(stale.client)), bars, says })
}

/// A read of a register that returned more than one value.
fn siblings(run: &Run, witness: &Witness) -> Option<Story> {
    let (read, writes) =
        operations(run, witness).split_last().map(|(read, writes)| (*read, writes.to_vec()))?;
    let Outcome::Values(values) = read.outcome else { return None };
    let values = run.session.cluster().history().values(values);
    let is_sibling =
        |write: &&Operation| matches!(write.call, Call::Write { value, .. } if values.contains(&value));
    let what = texts::read_siblings(run.names.client(read.client));
    (writes.len() == 2 && writes.iter().all(is_sibling)).then(|| Story {
        what,
        says: texts::SIBLINGS.to_owned(),
        ..as_witnessed(run, witness)
    })
}

/// The node whose response ended a request. The node that was asked may have passed the request on.
fn response_from(run: &Run, request: &Operation) -> Option<NodeId> {
    let mut earlier =
        run.session.cluster().trace().before(request.returned_event.index()).take(RESPONSE_WITHIN);
    earlier.find_map(|(_, event)| match event.kind {
        _ if Some(event.at) != request.returned => None,
        EventKind::Delivered { from, to, label: RESPONSE, .. } if to == request.client.into() => from.node(),
        _ => None,
    })
}

/// Why a read missed a write that still exists, with a bar for the failover if there was one.
fn missed_because(run: &Run, write: &Operation, read: &Operation) -> Option<(Option<Bar>, String)> {
    if read.is_from_cache() {
        return Some((None, texts::read_from_cache(run.names.client(read.client))));
    }
    let (server, name) =
        (response_from(run, read).or(read.node)?, |node: NodeId| run.place_name(node.into()));
    // The simulator can't see whether a script has applied a write, so the checker's own evidence has to do.
    if run.is_scripted() {
        return None;
    }
    let had_it = |node: NodeId| run.applied(write, read.invoked).any(|(_, other)| other == node);
    let wipes = run.session.cluster().wipes().iter();
    let mut wipes = wipes.filter(|(_, event)| (write.invoked_event..read.returned_event).contains(event));
    let leader = run.leader_at(read.invoked);
    if let Some((node, _)) =
        wipes.rfind(|(node, _)| [Some(server), leader].contains(&Some(*node)) && had_it(*node))
    {
        return Some((None, texts::forgot_after_wipe(name(*node))));
    }
    let takeover = run.takeovers().into_iter().find(|(at, _)| Time::ZERO < *at && Some(*at) <= read.returned);
    let origin = run.origin(write).filter(|_| is_acknowledged(write));
    if let (Some((at, new)), Some((applied, origin)), Some(role)) = (takeover, origin, run.leader_word())
        && let Some(old) = run.leader_at(Time(at.0 - 1)).filter(|old| *old != new)
    {
        let says = if origin == old && !had_it(new) && server != old {
            Some(if applied > at {
                texts::old_leader_took_write(role, name(old), name(new))
            } else {
                texts::lagged_at_failover(name(new), role)
            })
        } else if origin == new && !had_it(old) && server == old && run.frame.nodes[old.index()].replica.leads
        {
            Some(texts::old_leader_served_read(role, name(old), name(new)))
        } else {
            None
        };
        if let Some(says) = says {
            return Some((Some(Bar::of_node(run, new, Look::Plain, at, texts::takes_over(role))), says));
        }
    }
    (!had_it(server)).then(|| (None, texts::not_applied_yet(name(server))))
}

/// Two replicas that differ although the cluster is idle.
fn divergence(run: &Run, witness: &Witness) -> Option<Story> {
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
        let text = match values[..] {
            [] => texts::holds_nothing(name),
            [value] => {
                texts::holds(name, describe::stored_value(run.session.cluster().history(), key, value))
            }
            _ => texts::holds(name, describe::values(&values)),
        };
        let lacks_write =
            write.and_then(|write| write.call.writes()).is_some_and(|value| !values.contains(&value));
        Bar::of_node(run, node, if lacks_write { Look::Stale } else { Look::Plain }, run.session.now(), text)
    };
    let write = write.map(|write| Bar::of_operation(run, write, Look::Plain));
    Some(Story {
        what: texts::still_differ(run.place_name(one.into()), run.place_name(other.into())),
        bars: write.into_iter().chain([one, other].map(replica)).collect(),
        says: texts::NOTHING_REPAIRS.to_owned(),
    })
}
