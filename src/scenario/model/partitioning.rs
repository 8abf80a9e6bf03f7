//! The `[partitioning]` table of a scenario, which says how the data is sharded.

use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Parameter;

use super::Parameters;

/// How the data is sharded.
#[derive(Clone, Debug, PartialEq)]
pub struct Partitioning {
    /// Such as `ring`.
    pub scheme: String,
    /// By id: those of every scheme ([`netsplit_sim::layout::ShardSettings`]) and the scheme's own.
    /// A missing one has its default. Bounds and defaults are those of a cluster of all nodes, spares included.
    pub parameters: Parameters,
    /// For a scheme with split points; empty: the scheme makes them.
    pub blocks: Vec<Block>,
}

/// A range of keys, which ends where the next one begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// The index of its first key; the first block begins at 0. Texts count from 1.
    pub first: u32,
    /// The nodes that hold it, the first is asked first; empty: the scheme chooses.
    pub owners: Vec<NodeId>,
}

impl Partitioning {
    pub fn new(scheme: impl Into<String>) -> Self {
        Self { scheme: scheme.into(), parameters: Parameters::new(), blocks: Vec::new() }
    }

    pub fn set(&mut self, parameter: &Parameter, value: u64, nodes: u16) {
        super::set(&mut self.parameters, parameter, value, nodes);
    }
}
