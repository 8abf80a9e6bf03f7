//! Finds out whether a step of the script is a fault, and how long it lasts.

use netsplit_scenario::describe::fault_spans::{cut_during, fault_spans, is_repair};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::labels::unreliability;
use crate::state::run::Run;

impl Run {
    /// When the fault that this step begins is repaired, or else [`Time::MAX`]. `None` for a repair, which only ends a fault.
    pub(crate) fn fault_end(&self, index: usize) -> Option<Time> {
        let played = self.session.played_scenario();
        let (at, action) = (played.script[index].at, &played.script[index].action);
        let healed = |link: [Endpoint; 2]| cut_during(&played, link, at, at).map(|(_, until)| until);
        let isolated =
            |one: Endpoint| self.frame.nodes.iter().filter_map(|other| healed([one, other.id.into()])).min();
        let repaired = || {
            let mut spans = fault_spans(&played).into_iter().filter(|span| span.from == at);
            spans.find(|span| {
                span.endpoint.is_none_or(|node| action.endpoints().iter().all(|own| *own == node))
            })
        };
        let end = match action {
            StepAction::Do(action) if is_repair(action) => return None,
            StepAction::Do(Action::Skip | Action::ReleaseMessage(_))
            | StepAction::EditMessage { edit: MessageEdit::Delay(Span::ZERO), .. } => return None,
            StepAction::SetNetwork { quality } | StepAction::SetLink { quality, .. }
                if unreliability(quality).is_none() =>
            {
                return None;
            }
            &StepAction::Do(Action::Cut(a, b) | Action::CutOneWay(a, b)) => healed([a, b]),
            &StepAction::Do(Action::Isolate(one)) => isolated(one),
            StepAction::Do(Action::Site(site, SiteAction::CutOff)) => {
                played.members(*site).first().and_then(|one| isolated(*one))
            }
            StepAction::Do(Action::Partition(groups)) => {
                groups[0].first().zip(groups[1].first()).and_then(|(a, b)| healed([*a, *b]))
            }
            // The data stays lost after the restart.
            StepAction::Do(Action::Wipe(_)) => None,
            _ => repaired().map(|span| span.to),
        };
        Some(end.unwrap_or(Time::MAX))
    }
}
