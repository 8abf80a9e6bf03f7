//! Two-phase commit in words.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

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
    pub(super) patience: Span,
    /// How long until an unanswered message is sent again.
    pub(super) again: Span,
    /// Whether a participant in doubt asks the other participants too.
    pub(super) asks_all: bool,
}

impl Settings {
    pub(super) fn new(parameters: &[u64]) -> Self {
        let &[patience, again, asked, ..] = parameters else {
            unreachable!("the kernel passes a value for each")
        };
        Self { patience: Span(patience), again: Span(again), asks_all: asked == 0 }
    }
}

pub(super) fn about() -> About {
    let ms = Span::from_ms;
    About {
        id: "two-phase-commit",
        title: "Two-phase commit",
        summary: "Each node keeps its own keys. A write to several nodes happens on all of them or on none: first each \
                  participant votes, then the coordinator decides. If the coordinator crashes in between, the \
                  participants are stuck, unless they can ask one that knows the decision.",
        paper: "Gray, Notes on Data Base Operating Systems, 1978; Mohan, Lindsay and Obermarck, Transaction Management \
                in the R* Distributed Database Management System, 1986",
        parameters: vec![
            time(
                "patience",
                "Wait for votes",
                "How long the coordinator waits for every vote before it aborts.",
                [ms(1), Span::from_s(60), ms(500)],
            ),
            time(
                "again",
                "Ask again after",
                "How long a node waits for the verdict, or for its acknowledgement, before it asks.",
                [ms(1), Span::from_s(60), ms(250)],
            ),
            choice(
                "asked",
                "When the verdict does not come",
                "A node in doubt asks the coordinator, and maybe the other participants, one of which may know.",
                0,
                &[("everyone", "ask every participant"), ("coordinator", "ask only the coordinator")],
            ),
        ],
        messages: kinds(&[
            ("Forward", "A node forwards a request to the node that has the key."),
            ("Prepare", "The coordinator asks a participant whether it can do its part."),
            ("Yes", "The participant can, and has given its word: it waits for the verdict."),
            ("No", "The participant can’t, so the transaction is aborted."),
            ("Commit", "The verdict: everybody does it."),
            ("Abort", "The verdict: nobody does it."),
            ("Acknowledge", "The participant has done it, so the coordinator may forget about it."),
            ("Inquire", "A participant in doubt asks what the verdict is."),
        ]),
        timers: kinds(&[
            ("Votes", "Not every participant has voted in time."),
            ("Verdict", "The verdict has not come yet."),
            ("Acknowledgement", "Not every participant has acknowledged the commit."),
        ]),
        notes: kinds(&[
            ("waits for a key", "A transaction holds the key, so the request has to wait."),
            ("aborted", "The coordinator decides that nothing is written."),
            ("in doubt", "It voted yes, and now asks whether the transaction committed."),
            ("settled a doubt", "It tells another participant the verdict."),
            ("read its log", "After a crash it goes on with the transactions that its log says are open."),
        ]),
        commands: Vec::new(),
        transactions: true,
    }
}
