//! Rumours: changes that a node still finds worth telling, and how it loses interest in them (Demers et al. 1987,
//! section 1.4).
//!
//! For each change a node is **susceptible** until it hears of it, **infective** while it spreads it, and **removed**
//! once it has lost interest. What makes it lose interest is the rule: every contact (blind), or only contacts with
//! nodes that knew already (feedback); after `k` of them (counter), or with probability 1/`k` each time (coin).
//!
//! All contacts of one cycle count as one: if any of the nodes told needed the rumour, the cycle was a useful one
//! (the footnote to the paper's table 3). A useful cycle sets the counter back to zero.

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::random::Random;

use super::data::Slot;
use crate::parts::crdt::dots::Dot;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// Count only contacts that already knew the rumour.
    pub feedback: bool,
    /// Stop after `k` such rounds, rather than by a coin.
    pub counter: bool,
    /// How many such rounds, or one over the probability of each.
    pub k: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Rumors {
    rumors: OrderedMap<Dot, Rumor>,
}

#[derive(Clone, Copy, Debug)]
struct Rumor {
    slot: Slot,
    /// Rounds in a row in which nobody needed it. Blind: all rounds.
    wasted: u64,
    /// The outcome of this round so far.
    cycle: Cycle,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Cycle {
    /// Nobody was told.
    Quiet,
    /// It was told, but nobody is known to have needed it.
    Wasted,
    /// Somebody needed it.
    Useful,
}

#[watched]
impl Rumors {
    /// Starts to spread a change.
    pub fn heat(&mut self, dot: Dot, slot: Slot) {
        self.rumors.or_insert_with(dot, || Rumor { slot, wasted: 0, cycle: Cycle::Quiet });
    }

    /// The rumours in the order of their dots, and what each is about.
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

    /// All rumours were told, and no feedback will come.
    pub fn told_blindly(&mut self) {
        for rumor in self.rumors.values_mut() {
            rumor.cycle = rumor.cycle.max(Cycle::Wasted);
        }
    }

    /// A node says whether it already `knew` a rumour.
    pub fn heard_back(&mut self, dot: Dot, knew: bool) {
        if let Some(rumor) = self.rumors.get_mut(&dot) {
            rumor.cycle = rumor.cycle.max(if knew { Cycle::Wasted } else { Cycle::Useful });
        }
    }

    /// A cycle is over: drops rumours by the rules, and returns how many.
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
