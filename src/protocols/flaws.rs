//! Deliberate flaws: a protocol with one of its rules removed, to show why the rule exists.
//!
//! A protocol lists its flaws with [`flaws!`](crate::flaws!), makes `Flaw::parameter()` its last parameter, and puts
//! `Flaw::ALL` in its profile. A flaw doesn't change the contract, so checkers and the fault search still look for
//! violations of the usual guarantees.

use netsplit_sim::protocol::{Choice, Parameter, Range};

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

/// The parameter `flaw`. Its value is 0 for no flaw, or the position in `flaws` counted from 1.
pub fn parameter(flaws: impl IntoIterator<Item = Choice>) -> Parameter {
    let none = Choice { id: NONE, title: "none" };
    Parameter {
        id: Parameter::FLAW,
        title: "Deliberate flaw",
        symbol: None,
        summary: "Removes one rule from the protocol, to show why the rule exists. The protocol’s guarantees may then be violated.",
        range: Range::Choice { of: [none].into_iter().chain(flaws).collect(), default: 0 },
    }
}

/// Declares a protocol's `enum Flaw`. Each row is `Variant, "id", Detection, "title", "explanation";`, with the fields of
/// [`Description`].
#[macro_export]
macro_rules! flaws {
    ($($name:ident, $id:literal, $detection:ident, $title:literal, $explanation:literal;)+) => {
        /// The deliberate flaw that is switched on. `as u64` gives the value of the parameter.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        // A protocol doesn't have to export its flaws.
        #[allow(unreachable_pub)]
        pub enum Flaw {
            /// The correct protocol.
            #[default]
            None,
            $(#[doc = $explanation] $name,)+
        }

        #[allow(unreachable_pub)]
        impl Flaw {
            /// Every flaw except `None`, in order.
            pub const ALL: &[$crate::flaws::Description] = &[$($crate::flaws::Description {
                id: $id,
                title: $title,
                explanation: $explanation,
                detection: $crate::flaws::Detection::$detection,
            }),+];

            /// The protocol's last parameter. It doesn't use `ALL`, so that scenes don't download the explanations.
            pub fn parameter() -> ::netsplit_sim::protocol::Parameter {
                $crate::flaws::parameter([$(::netsplit_sim::protocol::Choice { id: $id, title: $title }),+])
            }

            /// Reads the parameter at this index. A list that ends before it means no flaw.
            pub fn at(parameters: &[u64], index: usize) -> Self {
                let value = parameters.get(index).copied().unwrap_or(0);
                [$(Self::$name),+].into_iter().find(|flaw| *flaw as u64 == value).unwrap_or(Self::None)
            }
        }
    };
}
