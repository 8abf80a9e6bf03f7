//! The steps of a scenario's script: an action and the time at which it is applied.

use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::{Span, Time};

use super::{Overrides, Parameters};

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Applied after every event of that instant.
    pub at: Time,
    pub action: StepAction,
}

#[derive(Clone, Debug, PartialEq)]
pub enum StepAction {
    /// An action that does not depend on the steps before it.
    Do(Action),
    /// A command of the protocol.
    Command {
        node: NodeId,
        /// The id of one of [`netsplit_sim::protocol::About::commands`].
        command: String,
        /// For a command that is about another node.
        target: Option<NodeId>,
    },
    /// Delays, drops or duplicates a message. It does nothing if that message is never sent.
    EditMessage {
        from: Endpoint,
        to: Endpoint,
        /// The name of one of [`netsplit_sim::protocol::About::messages`], or `request` or `response`, in any case.
        kind: String,
        /// Which of these messages from the step's time on, counted from 1. `None`: every one, until a later step for
        /// every one replaces this step.
        nth: Option<u32>,
        edit: MessageEdit,
    },
    /// Replaces the duration of a timer.
    SetTimeout {
        node: NodeId,
        /// The name of one of [`netsplit_sim::protocol::About::timers`], in any case.
        timer: String,
        /// As for a message.
        nth: Option<u32>,
        after: Span,
    },
    /// In both directions.
    SetLink {
        between: [Endpoint; 2],
        /// The changes. The link's other properties keep their current values.
        quality: Overrides,
    },
    /// Every link has the new quality then, also one that had its own.
    SetNetwork {
        /// The changes. The network's other properties keep their current values.
        quality: Overrides,
    },
    Configure {
        /// `None`: on all nodes.
        node: Option<NodeId>,
        /// The protocol's parameters that change.
        parameters: Parameters,
        /// The sharding's parameters that change, always on all nodes.
        partitioning: Parameters,
    },
}

impl StepAction {
    pub fn endpoints(&self) -> Vec<Endpoint> {
        match self {
            Self::Do(action) => action.endpoints(),
            Self::Command { node, target, .. } => {
                [Some(*node), *target].into_iter().flatten().map(Endpoint::from).collect()
            }
            Self::EditMessage { from, to, .. } => vec![*from, *to],
            Self::SetTimeout { node, .. } => vec![(*node).into()],
            Self::SetLink { between, .. } => between.to_vec(),
            Self::SetNetwork { .. } => Vec::new(),
            Self::Configure { node, .. } => node.iter().map(|node| (*node).into()).collect(),
        }
    }
}
