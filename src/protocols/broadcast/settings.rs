//! The settings of the broadcast protocol.

use netsplit_sim::observe::milestone::Order;

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// FIFO keeps the order of each sender’s messages. Causal order also keeps a message behind all that its sender had
        /// delivered. Total order is the same on every node, and the first node decides it.
        delivery: Order = choice("Delivery order", Order::Causal),
        /// A write replaces the value, appends its digits (the last nine are kept), keeps the maximum, or joins a set. A
        /// transfer isn’t broadcast: writing v3 to k2 sends 3 tickets (the last digit) to the second node, or to the next
        /// node if that is the sender. A read then returns the node’s balance.
        apply: Apply = choice("Effect of a write", Apply::Overwrite),
        /// The question that a node answers about the set of sold seats in k1, once it is asked. A later sale can make “seat
        /// 7 unsold” false, unless the node waits until every shop has closed.
        query: Query = choice("Standing query", Query::TwoSold),
        /// Nodes acknowledge every message, and its sender resends it until then. Without this, a node that misses a message
        /// never gets it. Choosing broadcast in the lab turns it on.
        retransmit: bool = switch("Retransmission", false),
        /// With retransmission, how often a node resends the messages that have been unacknowledged for this long.
        resend: Span = time("Resend interval", ms(10)..=seconds(60), ms(200)),
        ..Flaw
    }
}

choices! {
    #[derive(PartialOrd, Ord)]
    pub enum Apply {
        Overwrite = "overwrite" | "overwrite",
        Append = "append" | "append",
        Max = "max" | "maximum",
        Set = "set" | "add to a set",
        Transfer = "transfer" | "transfer tickets",
    }
}

choices! {
    pub enum Query {
        TwoSold = "two-sold" | "at least two sold",
        Unsold = "unsold" | "seat 7 unsold",
        UnsoldAfterClosing = "unsold-after-closing" | "seat 7 unsold, after closing",
    }
}
