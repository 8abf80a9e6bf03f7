//! The name, parameters, messages and commands of the broadcast protocol.

use netsplit_sim::protocol::{About, Command};
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{choice, kinds, time};

// Indices into `parameters`.
pub(super) const RETRANSMIT: usize = 3;
pub(super) const RESEND: usize = 4;
pub(super) const FLAW: usize = 5;

// Indices into `notes`.
pub(super) const NOTE_DELIVERED: u8 = 0;
pub(super) const NOTE_HELD_BACK: u8 = 1;
pub(super) const NOTE_RECORDED: u8 = 2;
pub(super) const NOTE_ANSWERED: u8 = 3;
pub(super) const NOTE_RESENT: u8 = 4;

// Indices into `commands`.
pub(super) const SNAPSHOT: u8 = 2;
pub(super) const ASK: u8 = 3;
pub(super) const CLOSE: u8 = 4;

pub(super) fn about() -> About {
    About {
        id: "broadcast",
        title: "Broadcast",
        summary: "A node sends each write to all other nodes, which deliver it immediately or in FIFO, causal or total order. \
            Every event has a Lamport timestamp and a vector timestamp.",
        paper: "Lamport, Time, Clocks, and the Ordering of Events, CACM 1978; Mattern, Virtual Time and Global States, 1989; \
            Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 1991, section 5.1; Défago, \
            Schiper and Urbán, Total Order Broadcast and Multicast Algorithms, 2004, section 4.1; Chandy and \
            Lamport, Distributed Snapshots, TOCS 1985, section 3; Hellerstein and Alvaro, Keeping CALM, CACM 2020",
        parameters: vec![
            choice(
                "delivery",
                "Delivery order",
                "FIFO keeps the order of each sender’s messages. Causal order also keeps a message behind all that its sender \
                 had delivered. Total order is the same on every node, and the first node decides it.",
                2,
                &[("immediate", "immediate"), ("fifo", "FIFO"), ("causal", "causal"), ("total", "total")],
            ),
            choice(
                "apply",
                "Effect of a write",
                "A write replaces the value, appends its digits (the last nine are kept), keeps the maximum, or joins a set. A \
                 transfer isn’t broadcast: writing v3 to k2 sends 3 tickets (the last digit) to the second node, or to the next \
                 node if that is the sender. A read then returns the node’s balance.",
                0,
                &[
                    ("overwrite", "overwrite"),
                    ("append", "append"),
                    ("max", "maximum"),
                    ("set", "add to a set"),
                    ("transfer", "transfer tickets"),
                ],
            ),
            choice(
                "query",
                "Standing query",
                "The question that a node answers about the set of sold seats in k1, once it is asked. A later sale can make \
                 “seat 7 unsold” false, unless the node waits until every shop has closed.",
                0,
                &[
                    ("two-sold", "at least two sold"),
                    ("unsold", "seat 7 unsold"),
                    ("unsold-after-closing", "seat 7 unsold, after closing"),
                ],
            ),
            choice(
                "retransmit",
                "Retransmission",
                "Nodes acknowledge every message, and its sender resends it until then. Without this, a node that misses a \
                 message never gets it. Choosing broadcast in the lab turns it on.",
                0,
                &[("off", "off"), ("on", "on")],
            ),
            time(
                "resend",
                "Resend interval",
                "With retransmission, how often a node resends the messages that have been unacknowledged for this long.",
                [Span::from_ms(10), Span::from_s(60), Span::from_ms(200)],
            ),
            Flaw::parameter(),
        ],
        messages: kinds(&[
            ("Broadcast", "A write, sent to every other node."),
            ("Submit", "A node asks the sequencer to number a write and broadcast it."),
            ("Note", "A message to one node, which carries only timestamps."),
            ("Transfer", "Tickets for one other node."),
            ("Marker", "Separates the transfers that were sent before a snapshot from those sent after it."),
            ("Closed", "A shop will sell nothing more. It includes the shop’s number of sales."),
            ("Ack", "A node has stored a message, so its sender can stop resending it."),
        ]),
        timers: kinds(&[("Resend", "The node resends its overdue messages.")]),
        notes: kinds(&[
            ("delivered", "The node delivered a message, and applied it to its copy."),
            ("held back", "A message arrived too early, so it waits in the hold-back queue."),
            ("recorded", "The node recorded its balance for a snapshot."),
            ("answered", "The node answered the standing query, or changed its answer."),
            ("resent", "The node sent unacknowledged messages again."),
        ]),
        commands: vec![
            Command {
                id: "event",
                title: "Add a local event",
                summary: "The node advances its logical clocks without sending anything.",
                done: "added a local event at {node}",
                target: false,
                promotion: None,
            },
            Command {
                id: "send",
                title: "Send a message",
                summary: "The node sends its timestamps to one other node.",
                done: "sent a message from {node} to {target}",
                target: true,
                promotion: None,
            },
            Command {
                id: "snapshot",
                title: "Start a snapshot",
                summary: "The node records its balance, and sends a marker to every other node. Writes must be transfers.",
                done: "started a snapshot at {node}",
                target: false,
                promotion: None,
            },
            Command {
                id: "ask",
                title: "Ask the standing query",
                summary: "The node answers as soon as it can, and keeps its answer up to date. Writes must add to a set.",
                done: "asked {node} the standing query",
                target: false,
                promotion: None,
            },
            Command {
                id: "close",
                title: "Close the shop",
                summary: "The node refuses further sales, and tells the other nodes. Writes must add to a set.",
                done: "closed the shop {node}",
                target: false,
                promotion: None,
            },
        ],
        transactions: false,
    }
}
