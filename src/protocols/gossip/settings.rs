//! The settings of gossip replication.

use super::rumor::Rules;
use super::{Data, Flaw};
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// The data type decides how concurrent changes are merged.
        data: Data = choice("Data type", Data::Lww),
        /// Push sends updates to a peer, pull fetches updates from it, and push-pull does both.
        exchange: Direction = choice("Direction", Direction::PushPull),
        /// How many peers a node contacts in each round. With more peers, an update spreads in fewer rounds but costs more
        /// messages.
        fan_out: u16 = other_replicas("Fan-out", 1, 1),
        /// The time between rounds. A shorter interval spreads updates faster but costs more messages.
        interval: Span = time("Gossip interval", ms(1)..=seconds(60), ms(50)),
        /// Anti-entropy keeps comparing all the data. Rumour mongering spreads an update only while it is new, so some nodes
        /// may never get it.
        mode: Mode = choice("Gossip mode", Mode::AntiEntropy),
        /// Feedback counts only rounds in which no peer needed the rumour, and blind counts every round. With a counter, the
        /// node stops after k such rounds in a row. With a coin, it stops after each one with probability 1/k.
        stop: Stop = choice("Rumour stop rule", Stop::FeedbackCounter),
        /// With a larger k, fewer nodes miss a rumour, but it takes more messages.
        k: u64 = count("Rumour persistence (k)", 1..=20, 2).called("k"),
        ..Flaw
    }
}

choices! {
    pub enum Direction {
        Push = "push" | "push",
        Pull = "pull" | "pull",
        PushPull = "push-pull" | "push-pull",
    }
}

choices! {
    pub enum Mode {
        AntiEntropy = "anti-entropy" | "anti-entropy",
        RumorMongering = "rumor-mongering" | "rumour mongering",
    }
}

choices! {
    pub enum Stop {
        FeedbackCounter = "feedback-counter" | "feedback and counter",
        FeedbackCoin = "feedback-coin" | "feedback and coin",
        BlindCounter = "blind-counter" | "blind and counter",
        BlindCoin = "blind-coin" | "blind and coin",
    }
}

impl Settings {
    pub(super) fn pushes(&self) -> bool {
        self.exchange != Direction::Pull
    }

    pub(super) fn pulls(&self) -> bool {
        self.exchange != Direction::Push
    }

    pub(super) fn spreads_rumors(&self) -> bool {
        self.mode == Mode::RumorMongering
    }

    pub(super) fn stop_rules(&self) -> Rules {
        Rules {
            feedback: matches!(self.stop, Stop::FeedbackCounter | Stop::FeedbackCoin),
            counter: matches!(self.stop, Stop::FeedbackCounter | Stop::BlindCounter),
            k: self.k,
        }
    }
}
