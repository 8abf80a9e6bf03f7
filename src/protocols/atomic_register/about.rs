//! The name, parameters, messages and timers of the atomic register.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{choice, kinds, time};

// Indices into `notes`.
pub(super) const NOTE_WROTE_BACK: u8 = 0;
pub(super) const NOTE_FAST_READ: u8 = 1;
pub(super) const NOTE_SENT_AGAIN: u8 = 2;
pub(super) const NOTE_GAVE_UP: u8 = 3;

pub(super) fn about() -> About {
    let ms = Span::from_ms;
    About {
        id: "abd",
        title: "Atomic register",
        summary: "A linearizable register without a leader or clocks (ABD). Any node can coordinate a request: it asks a \
            majority for the newest value, and stores the value that it reads or writes on a majority before it \
            responds.",
        paper: "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, JACM 1995; Lynch and \
                Shvartsman, Robust Emulation of Shared Memory, FTCS 1997",
        parameters: vec![
            choice(
                "write_back",
                "Read write-back",
                "A read stores its value on a majority before it returns. If this is off, a later read can return an older value.",
                0,
                &[("on", "on"), ("off", "off")],
            ),
            time(
                "timeout",
                "Coordinator timeout",
                "How long the coordinator waits for a majority.",
                [ms(1), Span::from_s(60), Span::from_s(1)],
            ),
            time(
                "retransmit",
                "Retransmit interval",
                "How long the coordinator waits for a replica before it resends the request.",
                [ms(1), Span::from_s(60), ms(200)],
            ),
            Flaw::parameter(),
        ],
        messages: kinds(&[
            ("Query", "The coordinator asks a replica for its value and tag (version)."),
            ("Holds", "The replica sends its value and tag."),
            ("Store", "The coordinator asks a replica to store a value and its tag."),
            ("Stored", "The replica has this tag or a greater one on disk."),
        ]),
        timers: kinds(&[
            ("Deadline", "A majority didn’t respond in time."),
            ("Send again", "Resend the request to replicas that haven’t responded."),
        ]),
        notes: kinds(&[
            (
                "wrote back",
                "The replicas disagreed, so the read stores the newest value on a majority before it returns.",
            ),
            ("fast read", "A majority agreed, so the read returns without a write-back."),
            ("sent again", "Some replicas haven’t responded, so the coordinator resends the request."),
            ("coordinator gave up", "A majority didn’t respond in time."),
        ]),
        commands: Vec::new(),
        transactions: false,
    }
}
