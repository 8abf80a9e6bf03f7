//! Gossip in words.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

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
        summary: "Any node changes its own copy and answers at once. Changes spread by gossip, and the data types merge \
                  them so that all copies end up the same.",
        paper: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987; Shapiro et \
                al., Conflict-free Replicated Data Types, SSS 2011",
        parameters: vec![
            choice(
                "data",
                "What a key holds",
                "The data type decides how concurrent changes are merged.",
                0,
                &[
                    ("lww-register", "a register: the last writer wins"),
                    ("mv-register", "a register: concurrent values are kept"),
                    ("pn-counter", "a counter"),
                    ("or-set", "a set"),
                ],
            ),
            choice(
                "exchange",
                "Direction",
                "Push sends what the other node lacks, pull asks for what this one lacks, push-pull does both.",
                2,
                &[("push", "push"), ("pull", "pull"), ("push-pull", "push-pull")],
            ),
            replicas(
                "fan_out",
                "Partners in each round",
                "With more partners a change spreads in fewer rounds, but with more messages.",
                [1, 1, 1],
            ),
            time(
                "interval",
                "Time between rounds",
                "Shorter rounds spread a change sooner, but with more messages.",
                [Span::from_ms(1), Span::from_s(60), Span::from_ms(50)],
            ),
            choice(
                "mode",
                "What is told",
                "Anti-entropy keeps comparing everything. A rumour is told only while it is news, so some nodes may \
                 never hear it.",
                0,
                &[("anti-entropy", "anti-entropy"), ("rumor-mongering", "rumour mongering")],
            ),
            choice(
                "stop",
                "When to stop telling a rumour",
                "Feedback counts only rounds in which nobody needed the rumour, and blind counts every round. With a counter, the node stops after k such rounds in a row. With a coin, it stops after each one with probability 1/k.",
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
                "k: patience with a rumour",
                "With a larger k, fewer nodes miss a rumour, but it takes more messages.",
                [1, 20, 2],
            )
            .called("k"),
        ],
        messages: kinds(&[
            ("Offer", "The sender says what it knows, so that the other node can ask for the rest."),
            ("Ask", "Says what the sender knows, and asks for what it lacks."),
            ("Compare", "Lists what the sender has, so that the two can swap what is missing."),
            ("News", "The changes the other node is missing."),
            ("Rumours", "The sender passes on changes that may still be news."),
            ("Ask rumours", "Asks the other node for its rumours."),
            ("Heard", "The sender says which of the rumours it already knew."),
        ]),
        timers: kinds(&[("Round", "Time to gossip with other nodes.")]),
        notes: kinds(&[
            ("heard news", "The node learnt something new."),
            ("lost interest", "The node stops spreading a rumour."),
            ("siblings made", "Values written concurrently now stand side by side."),
            ("siblings resolved", "A write that had seen the siblings replaced them."),
            ("found nothing new", "The exchange told the node nothing new."),
        ]),
        commands: Vec::new(),
        transactions: false,
    }
}
