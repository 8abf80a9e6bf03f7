//! Convergence: once writes stop and the network is healthy, all replicas reach the same state. Eventual
//! consistency guarantees this and nothing more.
//!
//! *Eventually* has no deadline, so [`Replicas::settled`] says whether the cluster is quiescent. Replicas
//! that agree satisfy the guarantee at any time, but replicas that differ violate it only in a quiescent
//! cluster. If a key has several values (siblings, or the elements of a set), all of them are compared. Each
//! key is compared only among its own replicas ([`Replica::holds`]), so proxies, spares, removed nodes and the
//! nodes of other shards don't count.

use std::collections::BTreeSet;

use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::ids::{Key, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Call, Observations};
use crate::history::replicas::{Replica, Replicas};
use crate::texts;
use crate::verdict::Witness;
use crate::{Checker, Input, Verdict};

pub const CHECKER: Checker =
    Checker { name: "converges", title: texts::CONVERGES, explanation: texts::CONVERGES_MEANS, check };

fn check(input: &Input<'_>, _budget: u64) -> Verdict {
    verdict(input.observations, input.replicas)
}

pub(crate) fn verdict(observations: &Observations, replicas: Option<&Replicas>) -> Verdict {
    let Some(replicas) = replicas else {
        return Verdict::unknown(texts::ABOUT_REPLICAS);
    };
    let wording = WitnessText::of(observations);
    let Some((key, [a, b])) = first_difference(replicas) else {
        return match differs_while_down(replicas) {
            Some(down) => Verdict::unknown(texts::not_settled(texts::down_and_behind(down.name()))),
            None => Verdict::Holds,
        };
    };
    let difference = difference(wording, key, a, b);
    if !replicas.settled {
        return Verdict::unknown(texts::not_settled(difference));
    }
    let sentence = texts::still_differ(difference);
    // The witness lists the operations that wrote or removed a value that only one of the two replicas has.
    let (in_a, in_b) = (a.values_of(key), b.values_of(key));
    let differs = |value: &Value| in_a.contains(value) != in_b.contains(value);
    let writers = observations.operations.iter().filter(|operation| {
        let written = match operation.call {
            Call::Insert(element) | Call::Remove(element) => Some(element),
            call => call.writes().flatten(),
        };
        operation.key == key && operation.may_update() && written.is_some_and(|value| differs(&value))
    });
    Verdict::Broken(Witness {
        operations: writers.map(|operation| operation.id).collect(),
        nodes: vec![a.node, b.node],
        event: None,
        at: None,
        sentence,
    })
}

/// Describes how two replicas differ. If they have several values, it names the first one that only one of
/// them has.
fn difference(wording: WitnessText<'_>, key: Key, a: &Replica, b: &Replica) -> String {
    let (in_a, in_b) = (a.values_of(key), b.values_of(key));
    let name = wording.key(key);
    if in_a.len() < 2 && in_b.len() < 2 {
        let (a_held, b_held) = (wording.held(key, in_a), wording.held(key, in_b));
        return texts::different_values(a.name(), a_held, name, b.name(), b_held);
    }
    let only = |these: &[Value], those: &[Value]| {
        these.iter().filter(|value| !those.contains(value)).copied().collect::<Vec<Value>>()
    };
    let (only_a, only_b) = (only(in_a, in_b), only(in_b, in_a));
    let (holder, other, element) = match (only_a.first(), only_b.first()) {
        (Some(&element), _) => (a, b, Some(element)),
        (None, element) => (b, a, element.copied()),
    };
    let element = wording.held(key, element.as_slice());
    let sentence = texts::missing_value(holder.name(), element, name, other.name());
    match only_a.len() + only_b.len() {
        0 | 1 => sentence,
        differ => texts::more_differences(sentence, differ),
    }
}

/// The first key on which two live replicas that are responsible for it disagree, and the first such pair.
fn first_difference(replicas: &Replicas) -> Option<(Key, [&Replica; 2])> {
    keys(replicas).into_iter().find_map(|key| {
        let mut holders = replicas.replicas.iter().filter(|replica| replica.live && replica.is_holder(key));
        let first = holders.next()?;
        let other = holders.find(|other| first.values_of(key) != other.values_of(key))?;
        Some((key, [first, other]))
    })
}

/// A node that is down and whose disk differs from the live replicas, which must agree with each other.
fn differs_while_down(replicas: &Replicas) -> Option<&Replica> {
    let keys = keys(replicas);
    let is_behind = |down: &Replica, key: Key| {
        let mut live = replicas.replicas.iter().filter(|replica| replica.live && replica.is_holder(key));
        down.is_holder(key) && live.next().is_some_and(|live| live.values_of(key) != down.values_of(key))
    };
    let mut down = replicas.replicas.iter().filter(|replica| !replica.live);
    down.find(|down| keys.iter().any(|&key| is_behind(down, key)))
}

fn keys(replicas: &Replicas) -> BTreeSet<Key> {
    gathered(replicas.replicas.iter().flat_map(|replica| replica.values.keys().copied()))
}
