//! Tells the user when a new map has changed the protocol's timeouts, and offers the old ones.

use netsplit_scenario::Session;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::time::Span;

use super::texts;
use crate::state::page::outbox::{Offer, Tone};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

/// The values of the timeouts that depend on distances, the most important one first.
pub(super) struct Timeouts(Vec<(Parameter, u64)>);

impl Timeouts {
    pub(super) fn of(session: &Session) -> Self {
        let (parameters, values) = (&session.about().parameters, session.parameters(NodeId(0)));
        let find = |(id, _): &(&str, u64)| {
            let index = parameters.iter().position(|parameter| parameter.id == *id)?;
            Some((parameters[index].clone(), values[index]))
        };
        Self(session.profile().scaled_timeouts.iter().filter_map(find).collect())
    }
}

pub(super) fn report_refit(workspace: &mut Workspace, old: Timeouts) {
    let run = &mut workspace.runs[Side::A];
    let new = Timeouts::of(&run.session);
    if let Some(((parameter, from), (_, to))) = old.0.iter().zip(&new.0).find(|(old, new)| old.1 != new.1) {
        let text =
            texts::timeouts_refitted(parameter.title, units::span(Span(*to)), units::span(Span(*from)));
        run.timeouts_before_refit = Some((old.0, run.session.changes().revision()));
        workspace.out.dismiss(&|notice| notice.offer == Some(Offer::KeepTimeouts));
        workspace.out.offer(Tone::Plain, text, Offer::KeepTimeouts);
    }
}

/// The offer ends with the user's next change of the run, so that its notice doesn't stay in the way.
pub(crate) fn withdraw_outdated_offer(workspace: &mut Workspace) {
    let run = &workspace.runs[Side::A];
    if run.timeouts_before_refit.as_ref().is_some_and(|(_, edit)| *edit == run.session.changes().revision()) {
        return;
    }
    workspace.out.dismiss(&|notice| notice.offer == Some(Offer::KeepTimeouts));
}

pub(crate) fn restore(workspace: &mut Workspace) {
    let run = &mut workspace.runs[Side::A];
    let Some((old, _)) = run.timeouts_before_refit.take() else { return };
    let mut scenario = run.session.scenario().clone();
    let nodes = scenario.group_size();
    for (parameter, value) in old {
        scenario.protocol.set(&parameter, value, nodes);
    }
    workspace.begin_undo_group();
    workspace.edit_from_start(Side::A, scenario);
}
