//! The guarantees of a sharded cluster.

use netsplit_sim::protocol::Configuration;

use crate::prelude::*;
use crate::single_copy;

/// The contract of the shards' protocol, for groups of this size, except for wiped disks: such a node has forgotten
/// which replicas were sealed, and a controller may have forgotten the map.
pub fn contract(
    of: fn(&Configuration, u16) -> Contract,
    configuration: &Configuration,
    copies: u16,
) -> Contract {
    let mut contract = of(configuration, copies);
    for tolerance in &mut contract.tolerances {
        if tolerance.fault == Fault::Wipe {
            tolerance.survives = Survives::None;
            tolerance.then = "A wiped node has forgotten which shards it handed over. Remove it, and other nodes take over its shards.";
        }
    }
    if copies == 1 {
        describe_without_replication(&mut contract);
    }
    contract
}

/// Replaces the sentences about backups, majorities and catching up, because a shard with one replica has none of these.
fn describe_without_replication(contract: &mut Contract) {
    contract.durability = "A shard with one replica keeps an acknowledged write on only one disk. If that disk is lost, so is the write.";
    for tolerance in &mut contract.tolerances {
        match tolerance.fault {
            Fault::Wipe => {
                tolerance.then = "A wiped node loses the keys of every shard that has no other replica.";
            }
            // The reason for a limit is still the protocol's own.
            Fault::Cut | Fault::OneWayCut | Fault::Loss | Fault::Crash | Fault::Pause | Fault::Slow
                if tolerance.survives == Survives::Any =>
            {
                tolerance.then = single_copy::tolerance(tolerance.fault).then;
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The id of each shardable protocol, and the sentences of its contract for shards with this many replicas.
    fn sentences(copies: u16) -> impl Iterator<Item = (&'static str, &'static str)> {
        crate::ALL.iter().filter(|entry| entry.sharded.is_some()).flat_map(move |entry| {
            let (id, contract) =
                ((entry.about)().id, contract(entry.contract, &entry.lab_parameters(copies).into(), copies));
            let faults = contract.tolerances.into_iter().map(|tolerance| tolerance.then);
            faults.chain([contract.durability]).map(move |sentence| (id, sentence))
        })
    }

    fn assert_none_says(copies: u16, phrases: &[&str]) {
        let says =
            |sentence: &str| phrases.iter().any(|phrase| sentence.to_ascii_lowercase().contains(phrase));
        let wrong: Vec<_> = sentences(copies).filter(|(_, sentence)| says(sentence)).collect();
        assert!(wrong.is_empty(), "with {copies} replicas: {wrong:#?}");
    }

    #[test]
    fn no_sentence_speaks_of_the_whole_cluster() {
        for copies in 1..=3 {
            assert_none_says(copies, &["every node", "first node", "the store is"]);
        }
    }

    #[test]
    fn no_sentence_relies_on_another_replica_if_there_is_none() {
        assert_none_says(
            1,
            &["backup", "majority", "follower", "catches up", "disks", "other nodes", "the others"],
        );
    }
}
