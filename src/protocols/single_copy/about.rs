//! The name of a single node.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "single",
    title: "Single node",
    summary: "One node stores all the data, without replication. That is simple, and no other copy can disagree, but the data is \
        unavailable while that node is down.",
    paper: "Herlihy and Wing, Linearizability: A Correctness Condition for Concurrent Objects, 1990",
};
