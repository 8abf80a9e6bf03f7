//! Deliberate flaws: a protocol with one of its rules removed, to show why the rule exists.
//!
//! A protocol lists its flaws with [`flaws!`](crate::flaws!), ends its settings with `..Flaw`, and puts
//! `Flaw::ALL` in its profile. A flaw doesn't change the contract, so checkers and the fault search still look for
//! violations of the usual guarantees.

/// The id of the default choice, which is the correct protocol.
pub const NONE: &str = "none";

/// One row of a protocol's table of flaws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Description {
    /// The name in scenario files, such as `votes-for-any-log`.
    pub id: &'static str,
    /// The words that follow “with a deliberate flaw:”, such as `votes for any log`.
    pub title: &'static str,
    /// The rule that is removed and the consequence, in whole sentences.
    pub explanation: &'static str,
    pub detection: Detection,
}

/// How the tests show the effect of a flaw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detection {
    /// Random runs find a violation. The swarm fails if they don't.
    Swarm,
    /// It violates a guarantee too rarely for random runs, so it has a directed test.
    Rare,
    /// It violates no guarantee of the contract. A directed test shows its effect.
    Harmless,
}

/// Declares a protocol's `enum Flaw`. Each row is `Variant, "id", Detection, "title", "explanation";`, with the fields of
/// [`Description`].
#[macro_export]
macro_rules! flaws {
    ($($name:ident, $id:literal, $detection:ident, $title:literal, $explanation:literal;)+) => {
        ::netsplit_sim::choices! {
            /// The deliberate flaw that is switched on.
            #[derive(Default)]
            // A protocol doesn't have to export its flaws.
            #[allow(unreachable_pub)]
            pub enum Flaw {
                /// The correct protocol.
                #[default]
                None = "none" | "none",
                $(#[doc = $explanation] $name = $id | $title,)+
            }
        }

        #[allow(unreachable_pub)]
        impl Flaw {
            /// Every flaw except `None`, in order. Only the profile names it, so that scenes don't download the explanations.
            pub const ALL: &[$crate::flaws::Description] = &[$($crate::flaws::Description {
                id: $id,
                title: $title,
                explanation: $explanation,
                detection: $crate::flaws::Detection::$detection,
            }),+];
        }
    };
}
