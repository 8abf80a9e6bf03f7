//! The settings of the lock protocol.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// How long the lock service waits for a release before it grants the lock to the next worker.
        lease: Span = time("Lease duration", ms(10)..=seconds(60), ms(100)),
        /// How long a worker takes to prepare its write, after it has checked its lease and done any read.
        work: Span = time("Work time", ms(0)..=seconds(60), ms(10)),
        /// The lowest token that the lock service grants.
        first_token: u64 = count("First token", 1..=1_000, 1),
        ..Flaw
    }
}
