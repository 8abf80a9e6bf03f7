//! The description of one setting, from which files, controls, sweeps and the manual's tables follow.

use crate::time::Span;

#[derive(Clone, Debug, PartialEq)]
pub struct Parameter {
    /// In scenarios and `data-control`, such as `acks`.
    pub id: &'static str,
    pub title: &'static str,
    /// Its symbol in formulas, such as `R`.
    pub symbol: Option<&'static str>,
    /// In one sentence.
    pub summary: &'static str,
    pub range: Range,
}

impl Parameter {
    /// The id of the parameter that switches on a deliberate flaw.
    pub const FLAW: &str = "flaw";

    /// The id of the parameter that chooses the first leader. Its value is a node's number, counted from 1, or 0 for none.
    pub const FIRST_LEADER: &str = "first_leader";

    /// The first choice is the correct protocol.
    pub fn flaw(of: &'static [Choice]) -> Self {
        Self {
            id: Self::FLAW,
            title: "Deliberate flaw",
            symbol: None,
            summary: "Removes one rule from the protocol, to show why the rule exists. The protocol’s guarantees may then be violated.",
            range: Range::Choice { of, default: 0 },
        }
    }

    /// Whether it switches on a deliberate flaw. Code that picks or varies parameters by itself must skip this one.
    pub fn is_flaw(&self) -> bool {
        self.id == Self::FLAW
    }

    /// Whether it is a time that the protocol waits for. A retention period, which lasts days, is not.
    pub fn is_timeout(&self) -> bool {
        matches!(self.range, Range::Time { default, .. } if default <= Span::from_s(3_600))
    }

    /// Whether this value is among the choices, which are pairs of parameter id and choice id.
    pub fn is_one_of(&self, choices: &[(&str, &str)], value: u64) -> bool {
        let Range::Choice { of, .. } = &self.range else { return false };
        of.get(value as usize).is_some_and(|choice| choices.contains(&(self.id, choice.id)))
    }
}

/// Values are `u64`: a count, nanoseconds, or the index of a choice.
#[derive(Clone, Debug, PartialEq)]
pub enum Range {
    /// A number of replicas, from `least` up to the number of nodes less `spare`.
    Replicas {
        least: u64,
        /// The most is the number of nodes less this.
        spare: u64,
        default: u64,
    },
    /// Independent of the number of nodes.
    Count {
        least: u64,
        most: u64,
        default: u64,
    },
    Time {
        least: Span,
        most: Span,
        default: Span,
    },
    /// An index into `of`.
    Choice {
        of: &'static [Choice],
        default: u64,
    },
}

/// A value of [`Range::Choice`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    pub id: &'static str,
    pub title: &'static str,
}

impl Range {
    /// The lowest and highest value in a cluster of this size.
    pub fn bounds(&self, nodes: u16) -> (u64, u64) {
        match self {
            Self::Replicas { least, spare, .. } => {
                (*least, u64::from(nodes).saturating_sub(*spare).max(*least))
            }
            Self::Count { least, most, .. } => (*least, *most),
            Self::Time { least, most, .. } => (least.0, most.0),
            Self::Choice { of, .. } => (0, of.len() as u64 - 1),
        }
    }

    pub fn default_value(&self, nodes: u16) -> u64 {
        let (least, most) = self.bounds(nodes);
        match self {
            Self::Replicas { default, .. } | Self::Count { default, .. } | Self::Choice { default, .. } => {
                *default
            }
            Self::Time { default, .. } => default.0,
        }
        .clamp(least, most)
    }
}
