//! The name, timer, notes, commands and refusals of the broadcast protocol.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "broadcast",
    title: "Broadcast",
    summary: "A node sends each write to all other nodes, which deliver it immediately or in FIFO, causal or total order. \
        Every event has a Lamport timestamp and a vector timestamp.",
    paper: "Lamport, Time, Clocks, and the Ordering of Events, CACM 1978; Mattern, Virtual Time and Global States, 1989; \
        Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 1991, section 5.1; Défago, \
        Schiper and Urbán, Total Order Broadcast and Multicast Algorithms, 2004, section 4.1; Chandy and \
        Lamport, Distributed Snapshots, TOCS 1985, section 3; Hellerstein and Alvaro, Keeping CALM, CACM 2020",
};

kinds! {
    #[derive(Clone, Copy, Debug)]
    pub enum Timer {
        /// The node resends its overdue messages.
        Resend,
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The node delivered a message, and applied it to its copy.
        Delivered = "delivered",
        /// A message arrived too early, so it waits in the hold-back queue.
        HeldBack = "held back",
        /// The node recorded its balance for a snapshot.
        Recorded = "recorded",
        /// The node answered the standing query, or changed its answer.
        Answered = "answered",
        /// The node sent unacknowledged messages again.
        Resent = "resent",
    }
}

commands! {
    pub enum Command {
        /// The node advances its logical clocks without sending anything.
        Event { id: "event", title: "Add a local event", done: "added a local event at {node}" },
        /// The node sends its timestamps to one other node.
        Send { id: "send", title: "Send a message", done: "sent a message from {node} to {target}", target: true },
        /// The node records its balance, and sends a marker to every other node. Writes must be transfers.
        Snapshot { id: "snapshot", title: "Start a snapshot", done: "started a snapshot at {node}" },
        /// The node answers as soon as it can, and keeps its answer up to date. Writes must add to a set.
        Ask { id: "ask", title: "Ask the standing query", done: "asked {node} the standing query" },
        /// The node refuses further sales, and tells the other nodes. Writes must add to a set.
        Close { id: "close", title: "Close the shop", done: "closed the shop {node}" },
    }
}

refusals! {
    pub enum Refusal {
        OnlyReadsAndWrites = "the broadcast protocol supports only reads and writes",
        ShopClosed = "this shop has closed, and sells nothing more",
        NoDeletes = "a key can be deleted only if writes overwrite it",
    }
}
