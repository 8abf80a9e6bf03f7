//! The name, parameters, messages and timers of the lock protocol.

use netsplit_sim::protocol::About;
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{count, kinds, time};

// Indices into `notes`.
pub(super) const NOTE_EXPIRED: u8 = 0;
pub(super) const NOTE_REJECTED: u8 = 1;

#[derive(Clone, Copy)]
pub(super) struct Settings {
    pub(super) lease: Span,
    pub(super) work: Span,
    pub(super) first_token: u64,
    pub(super) flaw: Flaw,
}

impl Settings {
    pub(super) fn of(parameters: &[u64]) -> Self {
        Self {
            lease: Span(parameters[0]),
            work: Span(parameters[1]),
            first_token: parameters[2],
            flaw: Flaw::at(parameters, 3),
        }
    }
}

pub(super) fn about() -> About {
    About {
        id: "lock",
        title: "Lock with fencing tokens",
        summary: "The first node stores the data, and the second is a lock service. A node that gets a write acquires the lock, \
            and sends the write to storage with the lock’s fencing token. Storage rejects a token below the highest that it has seen. \
            For an addition, the node reads the number under the lock, and writes the sum.",
        paper: "Burrows, The Chubby Lock Service for Loosely-Coupled Distributed Systems, 2006, section 2.4",
        parameters: vec![
            time(
                "lease",
                "Lease duration",
                "How long the lock service waits for a release before it grants the lock to the next worker.",
                [Span::from_ms(10), Span::from_s(60), Span::from_ms(100)],
            ),
            time(
                "work",
                "Work time",
                "How long a worker takes to prepare its write, after it has checked its lease and done any read.",
                [Span::ZERO, Span::from_s(60), Span::from_ms(10)],
            ),
            count(
                "first_token",
                "First token",
                "The lowest token that the lock service grants.",
                [1, 1_000, 1],
            ),
            Flaw::parameter(),
        ],
        messages: kinds(&[
            ("Acquire", "A worker asks for the lock."),
            ("Grant", "The lock service grants a lease with a new token."),
            ("Release", "The worker gives the lock back."),
            ("Write", "A worker sends a write and its token to storage."),
            ("Outcome", "Storage accepts or rejects the write."),
            ("Forward", "A node forwards a read to storage."),
            ("Read", "A worker asks storage for the number that it will add to, and sends its token."),
            ("Value", "Storage returns the number."),
        ]),
        timers: kinds(&[
            ("Lease", "The lease expires."),
            ("Work", "The worker is ready to write."),
            ("Retry", "The lock service or storage hasn’t responded in time."),
        ]),
        notes: kinds(&[
            ("lease expired", "The worker didn’t release the lock in time, so the next one can have it."),
            ("rejected a token", "Storage has already seen a higher token."),
        ]),
        commands: Vec::new(),
        transactions: false,
    }
}
