//! The texts of the flags on the meters' time axis, for the steps whose details matter.

use netsplit_scenario::describe::fault_spans::Fault as Kind;
use netsplit_scenario::model::Step;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::NodeId;
use netsplit_sim::ids::SiteId;
use netsplit_sim::sites::Coordinates;
use netsplit_sim::time::Span;

use super::texts;
use crate::state::run::Run;
use crate::state::run::causes::labels::clock_offset;
use crate::state::run::causes::labels::clock_rate;
use crate::state::run::causes::labels::unreliability;
use crate::state::run::changes::Change;
use crate::state::run::load_view::sets_rate;
use crate::state::run::load_view::total_rate;
use crate::units;

/// A step's flag on the meters, for the faults whose size or message matters. Its first word names the fault.
pub(crate) fn fault_flag(run: &Run, step: &Step) -> Option<String> {
    let (name, message) = (|node: NodeId| run.place_name(node.into()), || Some(run.message_of(step)?.0));
    Some(match step.action {
        StepAction::Do(Action::SetClock(_, 0, 0)) => return None,
        StepAction::Do(Action::SetClock(node, ahead_ns, 0)) => {
            texts::skew_flag(name(node), clock_offset(ahead_ns))
        }
        StepAction::Do(Action::SetClock(node, _, drift_ppm)) => {
            texts::drift_flag(name(node), clock_rate(drift_ppm))
        }
        StepAction::Do(Action::DropMessage(_)) => texts::drop_flag(message()?),
        StepAction::Do(Action::DuplicateMessage(_)) => texts::duplicate_flag(message()?),
        StepAction::Do(Action::HoldMessage(_)) => texts::delay_flag(message()?),
        StepAction::EditMessage { .. } => match run.replication_edit(&step.action)?.1 {
            MessageEdit::Delay(delay) if delay.0 > 0 => texts::DELAY_REPLICATION.to_owned(),
            MessageEdit::Delay(_) => texts::RESTORE_REPLICATION.to_owned(),
            _ => return None,
        },
        StepAction::SetNetwork { ref quality } | StepAction::SetLink { ref quality, .. } => {
            let (kind, fraction) = unreliability(quality)?;
            let fraction = units::percent(fraction);
            match kind {
                Kind::Loss => texts::loss_flag(fraction),
                Kind::Duplicate => texts::duplication_flag(fraction),
                _ => texts::reordering_flag(fraction),
            }
        }
        _ => return None,
    })
}

/// Such as `Load 400 to 800`.
pub(crate) fn load_flag(run: &Run, change: Change) -> Option<String> {
    let scenario = run.session.scenario();
    if let Some((client, true)) = scenario.client_change(&scenario.script[change.step]) {
        return Some(texts::add(run.names.client(client)));
    }
    if !sets_rate(scenario, &scenario.script[change.step]) {
        return None;
    }
    let to = units::grouped(total_rate(&run.paces_before(change.to + Span(1)))?);
    Some(match total_rate(&run.paces_before(change.from)) {
        Some(from) => texts::load_from_to(units::grouped(from), to),
        None => texts::load_to(to),
    })
}

/// Such as `Move to Singapore`, or `Move dc2` if the site keeps its name.
pub(crate) fn describe_move(run: &Run, site: SiteId, to: Coordinates) -> String {
    let name = run.site_name(site, to);
    if name == run.session.names().site(site) { texts::move_site(name) } else { texts::move_to(name) }
}
