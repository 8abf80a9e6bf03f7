//! Two-phase commit broken on purpose.

use netsplit_protocols::two_phase_commit::{self, Flaws, TwoPhaseCommit};

use super::{Bug, bug};

macro_rules! flaws {
    ($($name:ident, $flaw:ident, $words:literal;)+) => {
        $(
            #[derive(Clone)]
            struct $name;

            impl Flaws for $name {
                const $flaw: bool = true;
            }
        )+

        /// Every planted bug of two-phase commit.
        pub(super) fn bugs() -> Vec<Bug> {
            vec![$(bug::<TwoPhaseCommit<$name>>($words, two_phase_commit::contract, two_phase_commit::calls)),+]
        }
    };
}

flaws! {
    VotesBeforeSync, VOTES_BEFORE_SYNC, "a participant says yes before the fsync";
    DecidesBeforeSync, DECIDES_BEFORE_SYNC, "the verdict is told before the fsync";
    DecidesAlone, DECIDES_ALONE, "a participant in doubt aborts by itself";
    ForgetsEarly, FORGETS_EARLY, "a commit is forgotten before all have acknowledged it";
    SwearsNothing, SWEARS_NOTHING, "who says that it never voted may still say yes";
    BeginsAgain, BEGINS_AGAIN, "a question that comes twice begins two transactions";
    IgnoresHeldKeys, IGNORES_HELD_KEYS, "a key that a transaction holds is read and written";
}
