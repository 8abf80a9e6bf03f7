//! What a hunt may do to a cluster.

use netsplit_scenario::Session;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::protocol::{Fault, Survives};
use netsplit_sim::sites::Together;

use super::Quarry;
use crate::texts::fault_search as texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    Fault(Fault),
    /// What an operator does: a protocol's commands, and changes of the shards.
    ByHand,
}

impl Means {
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        Fault::ALL.into_iter().filter(|fault| *fault != Fault::Retry).map(Self::Fault).chain([Self::ByHand])
    }

    pub fn id(self) -> &'static str {
        match self {
            Self::Fault(fault) => fault.id(),
            Self::ByHand => "by-hand",
        }
    }

    pub(super) fn words(self) -> String {
        match self {
            // Its title begins with a proper name.
            Self::Fault(Fault::Lie) => Fault::Lie.title().to_owned(),
            Self::Fault(fault) => fault.title().to_lowercase(),
            Self::ByHand => texts::OPERATOR_COMMANDS.to_owned(),
        }
    }

    /// One liar or one wiped disk breaks nearly everything, and teaches nothing.
    pub fn is_everyday(self) -> bool {
        !matches!(self, Self::Fault(Fault::Lie | Fault::Wipe))
    }
}

/// Whether a step counts against a run: a fault, a repair or a command. Settings and requests don't.
pub fn is_blow(step: &StepAction) -> bool {
    match step {
        StepAction::Configure { .. } => false,
        StepAction::Command { .. } | StepAction::EditMessage { .. } | StepAction::SetTimeout { .. } => true,
        StepAction::SetLink { quality, .. } | StepAction::SetNetwork { quality } => {
            [quality.loss, quality.duplicate, quality.reorder].iter().any(Option::is_some)
        }
        StepAction::Do(action) => !matches!(
            action,
            Action::Move(..)
                | Action::Site(_, Together::Move(_))
                | Action::Operate(..)
                | Action::Ask(..)
                | Action::SetPace(..)
        ),
    }
}

/// Each with the most nodes that may suffer it.
pub(super) fn allowed(session: &Session, quarry: &Quarry) -> Result<Vec<(Means, usize)>, String> {
    if let Some(unknown) = quarry.means.iter().find(|id| Means::all().all(|means| means.id() != *id)) {
        return Err(texts::no_such_fault(
            unknown,
            Means::all().map(Means::id).collect::<Vec<_>>().join(", "),
        ));
    }
    let contract = session.contract();
    let is_asked = |means: &Means| match &quarry.means[..] {
        [] => quarry.within_contract || means.is_everyday(),
        asked => asked.iter().any(|id| id == means.id()),
    };
    let most = |means| match means {
        Means::ByHand if session.about().commands.is_empty() && session.layout().is_none() => None,
        Means::Fault(fault) if quarry.within_contract => {
            match contract.tolerances.iter().find(|one| one.fault == fault)?.survives {
                Survives::Any => Some(usize::MAX),
                Survives::Nodes(most) => (most > 0).then_some(usize::from(most)),
                Survives::Within(_) | Survives::None => None,
            }
        }
        _ => Some(usize::MAX),
    };
    let allowed: Vec<_> =
        Means::all().filter(is_asked).filter_map(|means| Some((means, most(means)?))).collect();
    if allowed.is_empty() { Err(texts::NO_FAULTS.to_owned()) } else { Ok(allowed) }
}
