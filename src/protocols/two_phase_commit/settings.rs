//! The settings of two-phase commit.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// How long the coordinator waits for every vote before it aborts.
        patience: Span = time("Vote timeout", ms(1)..=seconds(60), ms(500)),
        /// How long a participant waits for the decision, or the coordinator for an acknowledgement, before it tries again.
        again: Span = time("Retransmit interval", ms(1)..=seconds(60), ms(250)),
        /// A participant that voted yes and gets no decision asks the coordinator. With cooperative termination, it also asks
        /// the other participants, which helps if one knows the decision or hasn’t voted yes.
        asked: Asked = choice("Termination protocol", Asked::Everyone),
        ..Flaw
    }
}

choices! {
    pub enum Asked {
        Everyone = "everyone" | "ask every participant",
        Coordinator = "coordinator" | "ask only the coordinator",
    }
}
