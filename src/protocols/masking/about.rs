//! The name and refusals of masking quorums.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "masking",
    title: "Masking quorums",
    summary: "Tolerates Byzantine nodes, which may do anything, including lie. A client queries every node, and accepts \
        a value only if more nodes report it than can be faulty.",
    paper: "Malkhi and Reiter, Byzantine Quorum Systems, STOC 1997",
};

refusals! {
    pub enum Refusal {
        NodesDisagree = "the nodes disagree, and no value has enough votes",
    }
}
