//! Extends trials to groups whose members the controller changes, with and without sharding. After the faults have ended, such a
//! group must serve again, and must then survive the failure that its contract allows.

use netsplit_protocols::{Entry, partitioning};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::protocol::{About, Needs, Range, Reason};
use netsplit_sim::random::Random;
use netsplit_sim::time::{Span, Time};

use crate::trials::{Subject, Trial, TrialStep};

/// Pairs of parameter id and choice id.
pub type Choices = &'static [(&'static str, &'static str)];

/// The controller replaces a primary with any backup.
pub const FAILOVER: Choices = &[("failover", "controller")];
/// The controller keeps an in-sync set.
pub const IN_SYNC: Choices = &[("in_sync", "on")];
/// The controller repairs a chain.
pub const REPAIR: Choices = &[("repair", "on")];
/// The controller repairs a chain when an operator removes a node.
pub const MANUAL_REPAIR: Choices = &[("repair", "manual")];

/// A protocol with these choices: as a single group, or in the shards of a ring.
///
/// # Panics
/// If the protocol can't have a controller.
#[must_use]
pub fn subject(entry: &Entry, choices: Choices, is_sharded: bool) -> Subject {
    let ring = partitioning::ALL.iter().position(|scheme| (scheme.about)().id == "ring").expect("registered");
    let scheme = is_sharded.then_some(ring as u16);
    Subject { build: entry.sharded.expect("shardable"), scheme, choices, ..Subject::from(entry) }
}

/// Every way in which the controller changes a group's members.
#[must_use]
pub fn subjects() -> Vec<(String, Subject)> {
    let (primary_backup, chain) = (&netsplit_protocols::PRIMARY_BACKUP, &netsplit_protocols::CHAIN);
    let all =
        [(primary_backup, FAILOVER), (primary_backup, IN_SYNC), (chain, REPAIR), (chain, MANUAL_REPAIR)];
    let both = |(entry, choices): (&Entry, Choices)| {
        [false, true].map(|is_sharded| {
            let ((id, choice), place) = (choices[0], if is_sharded { "ring" } else { "group" });
            (format!("{place} with {id} {choice}"), subject(entry, choices, is_sharded))
        })
    };
    all.into_iter().flat_map(both).collect()
}

/// Makes the subject's choices, and varies the parameters that only matter with them.
pub(crate) fn choose(
    choices: Choices,
    about: &About,
    replicas: u16,
    random: &mut Random,
    values: &mut [u64],
) {
    for (parameter, value) in about.parameters.iter().zip(values) {
        let Range::Choice { of, .. } = &parameter.range else {
            match parameter.id {
                "min_in_sync" => *value = 1 + random.below(replicas.into()) * random.below(2),
                // Below the round trip, no backup would ever be in sync.
                "max_lag" => *value = Span::from_ms(80 + random.below(200)).0,
                // A write that waits for the apply has to fit into its client's timeout.
                "apply_delay" => *value /= 10,
                _ => {}
            }
            continue;
        };
        if let Some(chosen) = (0..of.len() as u64).find(|choice| parameter.is_one_of(choices, *choice)) {
            *value = chosen;
            continue;
        }
        // The default choices have the most guarantees to check.
        match parameter.id {
            "failover" => *value = random.below(5).min(2),
            "unclean_election" => *value = u64::from(random.below(5) == 0),
            "reads" if random.below(2) == 0 => *value = 0,
            _ => {}
        }
    }
}

/// An operator removes nodes from a single group, and lets each join again before the faults end.
pub(crate) fn removals(nodes: u16, until: Time, random: &mut Random, script: &mut Vec<(Time, TrialStep)>) {
    for _ in 0..random.below(3) {
        let (node, at) = (NodeId(random.below(nodes.into()) as u16), random.below(until.0));
        script.push((Time(at), TrialStep::Act(Action::Reshape(Reshape::Remove(node)))));
        script.push((
            Time(at + random.below(until.0 - at)),
            TrialStep::Act(Action::Reshape(Reshape::Join(node))),
        ));
    }
}

/// Why the cluster at the end of a trial doesn't serve, if it doesn't.
pub(crate) fn unrecovered(trial: &Trial, mut cluster: Cluster) -> Option<String> {
    // An operator may have left the group without a primary, or with two.
    let has_commands =
        trial.script.iter().any(|(_, step)| matches!(step, TrialStep::Act(Action::Command(..))));
    if has_commands || !trial.contract.promises.contains(&netsplit_sim::protocol::Promise::Converges) {
        return None;
    }
    if !serves(&mut cluster, ClientId(0)) {
        return Some("it doesn't serve after the faults have ended".to_owned());
    }
    let nodes = trial.setup.nodes.len() as u16;
    if trial.layout().is_none() && matches!(trial.contract.writes, Needs::Any(needed) if needed < nodes) {
        let victim = NodeId((trial.setup.seed % u64::from(nodes)) as u16);
        cluster.act(&Action::Crash(victim));
        cluster.run_until(cluster.now() + Span::from_s(5), u64::MAX);
        // Each of the first two clients asks the node with its own number.
        if !serves(&mut cluster, ClientId(u16::from(victim.0 == 0))) {
            return Some(format!("it doesn't serve without {victim:?}"));
        }
    }
    None
}

/// Whether an update and a read succeed. Each gets a few attempts, because a client's timeout may be short.
fn serves(cluster: &mut Cluster, client: ClientId) -> bool {
    [Call::Add { key: Key(0), amount: 1 }, Call::Read { key: Key(0) }].into_iter().all(|call| {
        (0..3).any(|_| {
            cluster.act(&Action::Operate(client, call));
            cluster.run_until(cluster.now() + Span::from_ms(500), u64::MAX);
            match cluster.history().operations.last().expect("it was just called").outcome {
                Outcome::Refused(why) => why == Reason::NodeFull,
                outcome => !matches!(outcome, Outcome::Pending | Outcome::Unknown(_)),
            }
        })
    })
}
