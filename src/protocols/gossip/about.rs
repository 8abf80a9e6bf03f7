//! The name, parameters, messages and timers of gossip replication.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{choice, count, kinds, replicas, time};

/// Indices into [`About::notes`].
pub(super) mod note {
    pub(crate) const HEARD: u8 = 0;
    pub(crate) const LOST_INTEREST: u8 = 1;
    pub(crate) const SIBLINGS: u8 = 2;
    pub(crate) const RESOLVED: u8 = 3;
    pub(crate) const NOTHING_NEW: u8 = 4;
}

pub(super) fn about() -> About {
    About {
        id: "gossip",
        title: "Gossip with CRDTs",
        summary: "Any node applies a write locally and responds immediately. Updates spread by gossip, and conflict-free \
            replicated data types (CRDTs) merge them so that all replicas converge.",
        paper: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987; Shapiro et \
                al., Conflict-free Replicated Data Types, SSS 2011",
        parameters: vec![
            choice(
                "data",
                "Data type",
                "The data type decides how concurrent changes are merged.",
                0,
                &[
                    ("lww-register", "last-write-wins register"),
                    ("mv-register", "multi-value register"),
                    ("pn-counter", "counter (PN-Counter)"),
                    ("or-set", "set (OR-Set)"),
                ],
            ),
            choice(
                "exchange",
                "Direction",
                "Push sends updates to a peer, pull fetches updates from it, and push-pull does both.",
                2,
                &[("push", "push"), ("pull", "pull"), ("push-pull", "push-pull")],
            ),
            replicas(
                "fan_out",
                "Fan-out",
                "How many peers a node contacts in each round. With more peers, an update spreads in fewer rounds but costs more messages.",
                [1, 1, 1],
            ),
            time(
                "interval",
                "Gossip interval",
                "The time between rounds. A shorter interval spreads updates faster but costs more messages.",
                [Span::from_ms(1), Span::from_s(60), Span::from_ms(50)],
            ),
            choice(
                "mode",
                "Gossip mode",
                "Anti-entropy keeps comparing all the data. Rumour mongering spreads an update only while it is new, so \
                 some nodes may never get it.",
                0,
                &[("anti-entropy", "anti-entropy"), ("rumor-mongering", "rumour mongering")],
            ),
            choice(
                "stop",
                "Rumour stop rule",
                "Feedback counts only rounds in which no peer needed the rumour, and blind counts every round. With a \
                 counter, the node stops after k such rounds in a row. With a coin, it stops after each one with \
                 probability 1/k.",
                0,
                &[
                    ("feedback-counter", "feedback and counter"),
                    ("feedback-coin", "feedback and coin"),
                    ("blind-counter", "blind and counter"),
                    ("blind-coin", "blind and coin"),
                ],
            ),
            count(
                "k",
                "Rumour persistence (k)",
                "With a larger k, fewer nodes miss a rumour, but it takes more messages.",
                [1, 20, 2],
            )
            .called("k"),
            Flaw::parameter(),
        ],
        messages: kinds(&[
            (
                "Offer",
                "The sender summarises the updates that it has, so that the peer can request the ones it is missing.",
            ),
            ("Ask", "The sender summarises the updates that it has, and requests the rest."),
            (
                "Compare",
                "The sender summarises the updates that it has, so that both nodes can exchange the missing ones.",
            ),
            ("News", "The sender delivers the updates that the peer is missing."),
            ("Rumours", "The sender spreads updates that may still be new to the peer."),
            ("Ask rumours", "The sender requests the peer’s rumours."),
            ("Heard", "The sender says which of the rumours it already knew."),
        ]),
        timers: kinds(&[("Round", "Time to gossip with other nodes.")]),
        notes: kinds(&[
            ("heard news", "The node received an update that it didn’t have."),
            ("lost interest", "The node stops spreading a rumour."),
            ("siblings made", "The node keeps concurrently written values as siblings."),
            ("siblings resolved", "A write that had seen the siblings replaced them."),
            ("found nothing new", "The exchange had no new updates for this node."),
        ]),
        commands: Vec::new(),
        transactions: false,
    }
}
