//! The guarantees of a sharded cluster.

use netsplit_sim::protocol::{Contract, Fault, Survives};

/// The contract of the shards' protocol, for groups of this size, except for wiped disks: such a node has forgotten
/// which replicas were sealed, and a controller may have forgotten the map.
pub fn contract(of: fn(&[u64], u16) -> Contract, parameters: &[u64], copies: u16) -> Contract {
    let mut contract = of(parameters, copies);
    for tolerance in &mut contract.tolerances {
        if tolerance.fault == Fault::Wipe {
            tolerance.survives = Survives::None;
            tolerance.then = "A wiped node has forgotten which shards it handed over. Remove it, and other nodes take over its shards.";
        }
    }
    contract
}
