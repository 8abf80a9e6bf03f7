//! The context model of the link compressor. It records the symbols that followed each context, and predicts the next
//! symbol from them.

use super::coder::Coder;

/// The hashes of a symbol's contexts, the most specific first.
pub(super) type Contexts = [u32; 7];

/// The weight of each of the [`Contexts`].
pub(super) struct Weights {
    pub(super) of: [u16; 7],
    /// The weight, in sixteenths, with which a context's first-time symbols predict another new symbol.
    pub(super) new: [u16; 7],
    /// The weight of the outcome that no prediction is right: for the first four contexts, and for the others.
    pub(super) other: [u16; 2],
    /// How many times more this link's own symbols count than those of the priming scenarios.
    pub(super) own: u16,
}

const SLOTS: usize = 1 << 16;
/// How far a context is followed back, which bounds the work for a symbol.
const REACH: usize = 64;

/// A symbol that occurred in a context, once or several times in a row.
#[derive(Clone, Copy, Default)]
struct Occurrence {
    context: u32,
    symbol: u32,
    /// The index of the previous entry in the same slot; 0 if there is none.
    older: u32,
    times: u8,
    kind: Kind,
    is_own: bool,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Kind {
    #[default]
    Known,
    New,
    /// New and unlikely to recur, such as a time. The next symbol of this kind replaces it.
    Fleeting,
}

#[derive(Clone)]
pub(super) struct ContextModel {
    /// For each slot, the index of its latest entry.
    latest: Vec<u32>,
    seen: Vec<Occurrence>,
    /// Whether priming is finished.
    pub(super) is_own: bool,
}

/// Murmur's multiplier, and a shift that brings its best bits down.
pub(super) fn mix(hash: u32, more: u32) -> u32 {
    let mixed = (hash.rotate_left(5) ^ more).wrapping_add(1).wrapping_mul(0xCC9E_2D51);
    mixed ^ mixed >> 15
}

impl ContextModel {
    pub(super) fn new() -> Self {
        Self { latest: vec![0; SLOTS], seen: vec![Occurrence::default()], is_own: false }
    }

    /// The index of the latest entry in this context, starting at `place`; 0 if there is none within reach.
    fn find(&self, context: u32, mut place: u32, reach: &mut usize) -> usize {
        while place != 0 && *reach > 0 {
            *reach -= 1;
            let seen = &self.seen[place as usize];
            if seen.context == context {
                return place as usize;
            }
            place = seen.older;
        }
        0
    }

    fn first(&self, context: u32) -> usize {
        self.find(context, self.latest[context as usize % SLOTS], &mut { REACH })
    }

    /// The symbol that last came in this context.
    pub(super) fn last(&self, context: u32) -> Option<u32> {
        let place = self.first(context);
        (place != 0).then(|| self.seen[place].symbol)
    }

    pub(super) fn record(&mut self, context: u32, symbol: u32, kind: Kind) {
        let (place, is_own) = (self.first(context), self.is_own);
        let seen = &mut self.seen[place];
        if place != 0 && seen.symbol == symbol && seen.is_own == is_own {
            seen.times = seen.times.saturating_add(1);
            return;
        }
        if (seen.kind, kind) == (Kind::Fleeting, Kind::Fleeting) {
            *seen = Occurrence { symbol, times: 1, is_own, ..*seen };
            return;
        }
        let older = std::mem::replace(&mut self.latest[context as usize % SLOTS], self.seen.len() as u32);
        self.seen.push(Occurrence { context, symbol, older, times: 1, kind, is_own });
    }

    /// Codes one yes-or-no decision for each symbol seen in these contexts, the most likely first. `None` if the symbol
    /// is none of them.
    pub(super) fn predict(
        &self,
        coder: &mut Coder<'_>,
        contexts: &Contexts,
        trust: &Weights,
        symbol: Option<u32>,
    ) -> Option<u32> {
        let mut wrong = Vec::new();
        // The widest contexts hold the most, and are seldom needed.
        for levels in [0..4, 4..7] {
            let (mut guesses, mut all) =
                (Vec::<(u32, u64)>::new(), u64::from(trust.other[levels.start / 4]) * 64);
            for level in levels {
                let context = contexts[level];
                let (mut next, mut reach, mut age) = (self.latest[context as usize % SLOTS], REACH, 1);
                while let place @ 1.. = self.find(context, next, &mut reach) {
                    let seen = &self.seen[place];
                    let (times, own) = (u64::from(seen.times), if seen.is_own { trust.own } else { 1 });
                    (next, age) = (seen.older, age + times);
                    // Recent symbols count more.
                    let once = u64::from(trust.of[level]) * u64::from(own) * 1_024 / age;
                    all += u64::from(seen.kind != Kind::Known) * once * u64::from(trust.new[level]) / 16;
                    match guesses.iter_mut().find(|(symbol, _)| *symbol == seen.symbol) {
                        Some((_, weight)) => *weight += once * times,
                        None if wrong.contains(&seen.symbol) => continue,
                        None => guesses.push((seen.symbol, once * times)),
                    }
                    all += once * times;
                }
            }
            while let Some(best) = (0..guesses.len()).max_by_key(|place| guesses[*place].1) {
                let (guess, weight) = guesses.swap_remove(best);
                if coder.bit(weight, all, symbol == Some(guess)) {
                    return Some(guess);
                }
                all -= weight;
                wrong.push(guess);
            }
        }
        None
    }
}
