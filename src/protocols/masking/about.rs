//! The name, description and parameters of masking quorums.

use netsplit_sim::protocol::About;

use super::Flaw;
use crate::describe::choice;

pub(super) fn about() -> About {
    About {
        transactions: false,
        id: "masking",
        title: "Masking quorums",
        summary: "Tolerates Byzantine nodes, which may do anything, including lie. A client queries every node, and accepts \
            a value only if more nodes report it than can be faulty.",
        paper: "Malkhi and Reiter, Byzantine Quorum Systems, STOC 1997",
        parameters: vec![
            choice(
                "values",
                "Signatures",
                "If clients sign their writes, a node can’t forge a value. Tolerating one Byzantine node then takes 4 nodes instead of 5.",
                0,
                &[("plain", "unsigned values"), ("signed", "signed values")],
            ),
            Flaw::parameter(),
        ],
        messages: Vec::new(),
        timers: Vec::new(),
        notes: Vec::new(),
        commands: Vec::new(),
    }
}
