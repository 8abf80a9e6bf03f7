//! The random choices of a generator. They are part of every quiz link, so they must never change.

use netsplit_sim::random::{Purpose, Random, stream};

pub(crate) struct Draws(Random);

impl Draws {
    /// Each name, such as a kind's id, gets different draws from the same seed.
    pub(crate) fn new(seed: u64, name: &str) -> Self {
        let hash = name.bytes().fold(0_u16, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
        Self(stream(seed, Purpose::Trials, hash, 0))
    }

    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0.below(bound as u64) as usize
    }

    /// Both ends are included.
    pub(crate) fn between(&mut self, least: usize, most: usize) -> usize {
        least + self.below(most - least + 1)
    }

    pub(crate) fn one_in(&mut self, cases: usize) -> bool {
        self.below(cases) == 0
    }

    pub(crate) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }

    /// `count` different numbers below `bound`, in random order.
    pub(crate) fn distinct(&mut self, count: usize, bound: usize) -> Vec<usize> {
        let mut left: Vec<_> = (0..bound).collect();
        (0..count).map(|taken| left.swap_remove(self.below(bound - taken))).collect()
    }
}
