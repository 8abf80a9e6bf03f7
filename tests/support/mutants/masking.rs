//! Masking quorums broken on purpose.

use netsplit_protocols::masking::{self, Flaws, Masking};

use super::{Bug, bug};

/// Every planted bug of masking quorums.
pub(super) fn bugs() -> Vec<Bug> {
    fn of<F: Flaws>(name: &'static str) -> Bug {
        bug::<Masking<F>>(name, masking::contract, masking::calls)
    }
    vec![
        of::<AnswersBeforeSync>("an acknowledgement before the fsync"),
        of::<BelievesAnybody>("a value counts if one node says it"),
        of::<NeverWritesBack>("a read does not write back"),
        of::<MajorityIsEnough>("a majority counts as a quorum"),
    ]
}

/// A crash may take back what was acknowledged.
#[derive(Clone)]
struct AnswersBeforeSync;

impl Flaws for AnswersBeforeSync {
    const ANSWERS_BEFORE_SYNC: bool = true;
}

/// A liar is believed.
#[derive(Clone)]
struct BelievesAnybody;

impl Flaws for BelievesAnybody {
    const BELIEVES_ANYBODY: bool = true;
}

/// The next read may miss what this one has shown.
#[derive(Clone)]
struct NeverWritesBack;

impl Flaws for NeverWritesBack {
    const NEVER_WRITES_BACK: bool = true;
}

/// The one node that two quorums share may be a liar.
#[derive(Clone)]
struct MajorityIsEnough;

impl Flaws for MajorityIsEnough {
    const MAJORITY_IS_ENOUGH: bool = true;
}
