//! A stamp identifies one state of a replica, and is unique across all runs. A viewer rebuilds its view of a
//! replica only when the stamp has changed. Stamps don't affect the run.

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

/// Stamps always compare equal, so that frames are compared only by what they show. Use [`Stamp::is`] to tell
/// stamps apart.
impl PartialEq for Stamp {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Generates stamps. A clone of a cluster may diverge from the original, so it starts a new series.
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
