//! What has followed each context so far, and from that, what is likely to come next.

use super::coder::Coder;

/// The contexts of a symbol as hashes, the most telling first.
pub(super) type Contexts = [u32; 7];

/// How far each of the [`Contexts`] is trusted.
pub(super) struct Trust {
    pub(super) of: [u16; 7],
    /// Of what was new there, the sixteenths that speak for something new again.
    pub(super) new: [u16; 7],
    /// What speaks for none of the guesses, among the first four contexts and among the others.
    pub(super) other: [u16; 2],
    /// How many times more this link counts than the beginnings.
    pub(super) own: u16,
}

const SLOTS: usize = 1 << 16;
/// How far a context is followed back, which bounds the work for a symbol.
const REACH: usize = 64;

/// A symbol that came in a context, once or several times in a row.
#[derive(Clone, Copy, Default)]
struct Seen {
    context: u32,
    symbol: u32,
    /// The place of the one before it in its slot; 0 if there is none.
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
    /// New and unlikely to come back, as an instant is: the next of this kind takes its place.
    Fleeting,
}

#[derive(Clone)]
pub(super) struct Memory {
    /// For each slot, the place of the latest that was seen.
    latest: Vec<u32>,
    seen: Vec<Seen>,
    /// Whether the beginnings are over.
    pub(super) is_own: bool,
}

/// Murmur's multiplier, and a shift that brings its best bits down.
pub(super) fn mix(hash: u32, more: u32) -> u32 {
    let mixed = (hash.rotate_left(5) ^ more).wrapping_add(1).wrapping_mul(0xCC9E_2D51);
    mixed ^ mixed >> 15
}

impl Memory {
    pub(super) fn new() -> Self {
        Self { latest: vec![0; SLOTS], seen: vec![Seen::default()], is_own: false }
    }

    /// The place of the latest in this context, from `place` on; 0 if there is none within reach.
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

    pub(super) fn note(&mut self, context: u32, symbol: u32, kind: Kind) {
        let (place, is_own) = (self.first(context), self.is_own);
        let seen = &mut self.seen[place];
        if place != 0 && seen.symbol == symbol && seen.is_own == is_own {
            seen.times = seen.times.saturating_add(1);
            return;
        }
        if (seen.kind, kind) == (Kind::Fleeting, Kind::Fleeting) {
            *seen = Seen { symbol, times: 1, is_own, ..*seen };
            return;
        }
        let older = std::mem::replace(&mut self.latest[context as usize % SLOTS], self.seen.len() as u32);
        self.seen.push(Seen { context, symbol, older, times: 1, kind, is_own });
    }

    /// Asks “is it this one?” for all that came in these contexts, the likeliest first. `None` if it is none of them.
    pub(super) fn guess(
        &self,
        coder: &mut Coder<'_>,
        contexts: &Contexts,
        trust: &Trust,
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
                    // What came lately counts more.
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
                if coder.ask(weight, all, symbol == Some(guess)) {
                    return Some(guess);
                }
                all -= weight;
                wrong.push(guess);
            }
        }
        None
    }
}
