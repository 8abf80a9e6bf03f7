//! Stamps tell one state of a replica from every other, of any run: what a viewer was told of a state is told again only
//! when the stamp is another. They are no part of a run.

use std::sync::atomic::{AtomicU64, Ordering};

static SERIES: AtomicU64 = AtomicU64::new(1);

#[derive(Clone, Copy, Debug, Default)]
pub struct Stamp {
    series: u64,
    number: u64,
}

impl Stamp {
    pub fn is(self, other: Self) -> bool {
        (self.series, self.number) == (other.series, other.number)
    }
}

/// Two frames that show the same are equal, whatever they were made of.
impl PartialEq for Stamp {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// A copy of a cluster may go another way from here, so it has a series of its own.
pub(crate) struct Stamps(Stamp);

impl Stamps {
    pub(crate) fn next(&mut self) -> Stamp {
        self.0.number += 1;
        self.0
    }
}

impl Default for Stamps {
    fn default() -> Self {
        Self(Stamp { series: SERIES.fetch_add(1, Ordering::Relaxed), number: 0 })
    }
}

impl Clone for Stamps {
    fn clone(&self) -> Self {
        Self::default()
    }
}
