//! The rumours that a node is spreading, and the rules by which it loses interest in them (Demers et al.
//! 1987, section 1.4).
//!
//! For each update, a node is **susceptible** until it receives the update, **infective** while it spreads
//! it, and **removed** once it has lost interest. The rules count either every contact (blind) or only
//! contacts with nodes that already had the update (feedback). A node loses interest after `k` such contacts
//! (counter), or with probability 1/`k` after each (coin).
//!
//! All contacts in one round (the paper's *cycle*) count as one. If any recipient needed the rumour, the
//! round was useful (the footnote to the paper's table 3), and the counter is reset to zero.

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::random::Random;

use super::data::Slot;
use crate::parts::crdt::dots::Dot;
use crate::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// Whether only contacts with nodes that already knew the rumour count.
    pub feedback: bool,
    /// Whether a node stops after `k` wasted rounds, rather than by a coin toss.
    pub counter: bool,
    /// The limit on wasted rounds. With a coin, a node stops with probability 1/`k` after each.
    pub k: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Rumors {
    rumors: OrderedMap<Dot, Rumor>,
}

#[derive(Clone, Copy, Debug)]
struct Rumor {
    slot: Slot,
    /// The number of wasted rounds since the last useful one. Without feedback, every round in which it is
    /// sent is wasted.
    wasted: u64,
    /// The outcome of this round so far.
    cycle: Cycle,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Cycle {
    /// The rumour wasn't sent, or no feedback has arrived.
    Quiet,
    /// The rumour was sent, and no recipient is known to have needed it.
    Wasted,
    /// At least one recipient needed the rumour.
    Useful,
}

#[watched]
impl Rumors {
    /// Makes an update a hot rumour, which the node starts to spread.
    pub fn heat(&mut self, dot: Dot, slot: Slot) {
        self.rumors.or_insert_with(dot, || Rumor { slot, wasted: 0, cycle: Cycle::Quiet });
    }

    /// Each rumour's dot and the slot that it updates, sorted by dot.
    pub fn iter(&self) -> impl Iterator<Item = (Dot, Slot)> {
        self.rumors.iter().map(|(&dot, rumor)| (dot, rumor.slot))
    }

    /// Each rumour, and its number of wasted rounds.
    pub fn wasted(&self) -> impl Iterator<Item = (Dot, u64)> {
        self.rumors.iter().map(|(&dot, rumor)| (dot, rumor.wasted))
    }

    pub fn is_empty(&self) -> bool {
        self.rumors.is_empty()
    }

    pub fn clear(&mut self) {
        self.rumors.clear();
    }

    /// Records that all rumours were sent without feedback, so this round counts as wasted.
    pub fn told_blindly(&mut self) {
        for rumor in self.rumors.values_mut() {
            rumor.cycle = rumor.cycle.max(Cycle::Wasted);
        }
    }

    /// Records a recipient's feedback on whether it already `knew` a rumour.
    pub fn heard_back(&mut self, dot: Dot, knew: bool) {
        if let Some(rumor) = self.rumors.get_mut(&dot) {
            rumor.cycle = rumor.cycle.max(if knew { Cycle::Wasted } else { Cycle::Useful });
        }
    }

    /// Ends a round. Drops the rumours in which the node loses interest, and returns their number.
    pub fn end_cycle(&mut self, rules: Rules, random: &mut Random) -> usize {
        let before = self.rumors.len();
        self.rumors.retain(|_, rumor| match std::mem::replace(&mut rumor.cycle, Cycle::Quiet) {
            Cycle::Quiet => true,
            Cycle::Useful => {
                rumor.wasted = 0;
                true
            }
            Cycle::Wasted => {
                rumor.wasted += 1;
                if rules.counter { rumor.wasted < rules.k } else { random.below(rules.k) > 0 }
            }
        });
        before - self.rumors.len()
    }
}
