//! The name, parameters, messages and timers of Paxos.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{choice, kinds, replicas, time};

// Indices into `notes`.
pub(super) const NOTE_LEARNED: u8 = 0;
pub(super) const NOTE_ADOPTED: u8 = 1;
pub(super) const NOTE_RETRIED: u8 = 2;

#[derive(Clone, Copy)]
pub(super) struct Settings {
    /// How many nodes are only proposers.
    pub(super) proposers: u16,
    pub(super) asks_majority: bool,
    pub(super) retry: Span,
    pub(super) announces: bool,
    pub(super) flaw: Flaw,
}

impl Settings {
    pub(super) fn of(parameters: &[u64], nodes: u16) -> Self {
        Self {
            proposers: parameters[0].min(u64::from(nodes) - 1) as u16,
            asks_majority: parameters[1] == 1,
            retry: Span(parameters[2]),
            announces: parameters[3] == 1,
            flaw: Flaw::at(parameters, 4),
        }
    }
}

pub(super) fn about() -> About {
    About {
        id: "paxos",
        title: "Paxos",
        summary: "Single-decree Paxos chooses one value for each key, and never changes it. A proposer collects promises from a \
            majority of the acceptors, and then asks them to accept a value. Later writes to the key are refused.",
        paper: "Lamport, Paxos Made Simple, 2001, sections 2.2 to 2.4",
        parameters: vec![
            replicas(
                "proposers",
                "Separate proposers",
                "How many of the last nodes are only proposers. The others are then only acceptors. With 0, every node has both \
                 roles. A change during a run has no effect.",
                [0, 1, 0],
            ),
            choice(
                "ask",
                "Acceptors to ask",
                "Whether a proposer’s first attempt goes to all acceptors or only to a majority. The first proposer’s majority \
                 starts at the first acceptor, the second’s at the second, and so on. Retries go to all.",
                0,
                &[("all", "all"), ("majority", "a majority")],
            ),
            time(
                "retry",
                "Retry timeout",
                "A proposer that hasn’t succeeded tries again with a higher number, after a random time between this and twice this.",
                [Span::from_ms(1), Span::from_s(60), Span::from_ms(300)],
            ),
            choice(
                "announce",
                "Announce decisions",
                "A proposer tells all other nodes which value is chosen. If this is off, a node learns the value only by running \
                 a proposal of its own.",
                0,
                &[("off", "off"), ("on", "on")],
            ),
            Flaw::parameter(),
        ],
        messages: kinds(&[
            ("Prepare", "A proposer asks an acceptor to reject all lower proposal numbers."),
            (
                "Promise",
                "The acceptor agrees, and reports the number and value of the last proposal that it accepted.",
            ),
            ("Accept", "The proposer asks an acceptor to accept a value."),
            ("Accepted", "The acceptor has the value on disk."),
            ("Reject", "The acceptor has promised a higher number."),
            ("Chosen", "The proposer announces the chosen value."),
            (
                "Query",
                "For a read, a proposer asks whether an acceptor has accepted any value. An acceptor that redirects a client also queries the proposers, to find one that is up.",
            ),
            ("Report", "A node responds to a query, without promising anything."),
        ]),
        timers: kinds(&[("Retry", "The proposal hasn’t succeeded in time.")]),
        notes: kinds(&[
            ("learned", "The node now knows which value is chosen."),
            (
                "adopted",
                "The promises reported accepted proposals, so the proposer takes the value of the highest-numbered one instead of its own.",
            ),
            ("retried", "The proposer starts again with a higher number."),
        ]),
        commands: Vec::new(),
        transactions: false,
    }
}
