//! The name, parameters, messages and timers of two-phase commit.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{choice, kinds, time};

/// Indices into [`About::notes`].
pub(super) mod note {
    pub(crate) const WAITS: u8 = 0;
    pub(crate) const ABORTED: u8 = 1;
    pub(crate) const IN_DOUBT: u8 = 2;
    pub(crate) const HELPED: u8 = 3;
    pub(crate) const RECOVERED: u8 = 4;
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    /// How long the coordinator waits for votes.
    pub(super) vote_timeout: Span,
    /// How long a node waits for a decision or an acknowledgement before it tries again.
    pub(super) resend: Span,
    /// Whether a participant in doubt asks the other participants too.
    pub(super) asks_all: bool,
    pub(super) flaw: Flaw,
}

impl Settings {
    pub(super) fn new(parameters: &[u64]) -> Self {
        let &[vote_timeout, resend, asked, ..] = parameters else {
            unreachable!("the kernel passes a value for each")
        };
        Self {
            vote_timeout: Span(vote_timeout),
            resend: Span(resend),
            asks_all: asked == 0,
            flaw: Flaw::at(parameters, 3),
        }
    }
}

pub(super) fn about() -> About {
    let ms = Span::from_ms;
    About {
        id: "two-phase-commit",
        title: "Two-phase commit",
        summary: "Each node stores different keys. A transaction across several nodes commits on all of them or on none: \
            first each participant votes, then the coordinator decides. If the coordinator crashes in between, the \
            participants are stuck, unless they can ask one that knows the decision or hasn’t voted yes.",
        paper: "Gray, Notes on Data Base Operating Systems, 1978; Mohan, Lindsay and Obermarck, Transaction Management \
                in the R* Distributed Database Management System, 1986",
        parameters: vec![
            time(
                "patience",
                "Vote timeout",
                "How long the coordinator waits for every vote before it aborts.",
                [ms(1), Span::from_s(60), ms(500)],
            ),
            time(
                "again",
                "Retransmit interval",
                "How long a participant waits for the decision, or the coordinator for an acknowledgement, before it tries again.",
                [ms(1), Span::from_s(60), ms(250)],
            ),
            choice(
                "asked",
                "Termination protocol",
                "A participant that voted yes and gets no decision asks the coordinator. With cooperative termination, it \
                 also asks the other participants, which helps if one knows the decision or hasn’t voted yes.",
                0,
                &[("everyone", "ask every participant"), ("coordinator", "ask only the coordinator")],
            ),
            Flaw::parameter(),
        ],
        messages: kinds(&[
            ("Forward", "A node forwards a request to the node that has the key."),
            (
                "Prepare",
                "The coordinator asks a participant to prepare its part of the transaction and vote.",
            ),
            (
                "Yes",
                "The participant votes to commit. It keeps its keys locked until it learns the decision.",
            ),
            ("No", "The participant votes to abort."),
            ("Commit", "The decision is to commit, so every participant applies its writes."),
            ("Abort", "The decision is to abort, so no participant applies its writes."),
            (
                "Acknowledge",
                "The participant has committed, so the coordinator no longer needs to remind it.",
            ),
            ("Inquire", "A participant in doubt asks for the decision."),
        ]),
        timers: kinds(&[
            ("Votes", "Not every participant has voted in time."),
            ("Verdict", "The decision hasn’t arrived yet."),
            ("Acknowledgement", "Not every participant has acknowledged the commit."),
        ]),
        notes: kinds(&[
            ("waits for a key", "A transaction has locked the key, so the request has to wait."),
            ("aborted", "The coordinator aborts the transaction, so nothing is written."),
            ("in doubt", "The participant voted yes, and now asks whether the transaction committed."),
            ("settled a doubt", "The node sends the decision to a participant that was in doubt."),
            ("read its log", "After a crash, the node resumes the open transactions in its log."),
        ]),
        commands: Vec::new(),
        transactions: true,
    }
}
