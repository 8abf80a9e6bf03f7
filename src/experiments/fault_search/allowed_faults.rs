//! The types of fault that a search may inject.

use netsplit_scenario::Session;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::protocol::{Fault, Survives};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::SearchOptions;
use crate::texts::fault_search as texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultType {
    Fault(Fault),
    /// An operator's actions: a protocol's commands, and resharding.
    ByHand,
}

impl FaultType {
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

    /// Whether a search tries this type by default. A single Byzantine node or wiped disk breaks almost every
    /// protocol, so finding that teaches nothing.
    pub fn is_everyday(self) -> bool {
        !matches!(self, Self::Fault(Fault::Lie | Fault::Wipe))
    }
}

/// Whether a step is a fault, a repair or an operator's command, rather than a setting or a client's request.
pub fn is_intervention(step: &StepAction) -> bool {
    match step {
        StepAction::Configure { .. } => false,
        StepAction::Command { .. } | StepAction::EditMessage { .. } | StepAction::SetTimeout { .. } => true,
        StepAction::SetLink { quality, .. } | StepAction::SetNetwork { quality } => {
            [quality.loss, quality.duplicate, quality.reorder].iter().any(Option::is_some)
        }
        StepAction::Do(action) => !matches!(
            action,
            Action::Move(..)
                | Action::Relocate(..)
                | Action::Site(_, SiteAction::Move(_))
                | Action::Operate(..)
                | Action::Ask(..)
                | Action::SetPace(..)
        ),
    }
}

/// The types of fault that the search may inject, each with the maximum number of nodes that it may affect.
pub(super) fn allowed(session: &Session, options: &SearchOptions) -> Result<Vec<(FaultType, usize)>, String> {
    if let Some(unknown) =
        options.means.iter().find(|id| FaultType::all().all(|fault_type| fault_type.id() != *id))
    {
        return Err(texts::no_such_fault(
            unknown,
            FaultType::all().map(FaultType::id).collect::<Vec<_>>().join(", "),
        ));
    }
    let contract = session.contract();
    let is_asked = |fault_type: &FaultType| match &options.means[..] {
        [] => options.within_contract || fault_type.is_everyday(),
        asked => asked.iter().any(|id| id == fault_type.id()),
    };
    let most = |fault_type| match fault_type {
        FaultType::ByHand if session.about().commands.is_empty() && session.layout().is_none() => None,
        FaultType::Fault(fault) if options.within_contract => {
            match contract.tolerances.iter().find(|one| one.fault == fault)?.survives {
                Survives::Any | Survives::Within(_) => Some(usize::MAX),
                Survives::Nodes(most) => (most > 0).then_some(usize::from(most)),
                Survives::None => None,
            }
        }
        _ => Some(usize::MAX),
    };
    let allowed: Vec<_> = FaultType::all()
        .filter(is_asked)
        .filter_map(|fault_type| Some((fault_type, most(fault_type)?)))
        .collect();
    if allowed.is_empty() { Err(texts::NO_FAULTS.to_owned()) } else { Ok(allowed) }
}

/// The largest clock error that the search may inject, if it has to stay within a contract that names one.
pub(super) fn max_skew(session: &Session, options: &SearchOptions) -> Option<Span> {
    session.contract().tolerances.iter().find_map(|tolerance| match tolerance.survives {
        Survives::Within(error) if options.within_contract => Some(error),
        _ => None,
    })
}
