//! The bars of a finding's chart. They begin and end in the right order, but not to scale: a partition lasts a thousand times
//! longer than a read.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::causes::fault::Fault;

/// The minimum width of a bar, as a multiple of the gap between two moments.
const WIDTH: f64 = 10.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Plain,
    Fault,
    /// Replication lag, without any fault.
    Lag,
    Stale,
    Lost,
    Failed,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub step: Step,
    pub look: Look,
    pub(crate) from: Time,
    /// [`Time::MAX`] if it doesn't end.
    pub(crate) to: Time,
    /// Its left and right edges, as fractions of the width.
    pub edges: [f64; 2],
}

impl Bar {
    /// It begins at its step, and doesn't end.
    pub(crate) fn new(step: Step, look: Look) -> Self {
        Self { look, from: step.at, to: Time::MAX, edges: [0.0; 2], step }
    }

    /// `None` if that step of the script is a repair.
    pub(crate) fn of_script(run: &Run, index: usize) -> Option<Self> {
        let mut changes = run.grouped_steps(run.session.now()).into_iter();
        let change = changes.rfind(|change| (change.first_step..=change.step).contains(&index))?;
        Some(Self {
            to: run.fault_end(index)?,
            ..Self::new(Step::of_change(run, change, true)?, Look::Fault)
        })
    }

    /// A fault that is in the settings from the start has no event.
    pub(crate) fn of_fault(run: &Run, Fault { from, to, kind, place }: Fault) -> Self {
        let played = run.session.played_scenario();
        let then = (0..played.script.len()).filter(|index| played.script[*index].at == from);
        let is_there = |index: &usize| {
            let ends = played.script[*index].action.endpoints();
            place.is_some_and(|place| ends.iter().all(|end| place.contains(end)))
        };
        let scripted =
            then.clone().filter(is_there).chain(then).find_map(|index| Self::of_script(run, index));
        let step =
            || Step { is_fault: true, place, ..Step::state(from, Fact::Told(run.fault_sentence(&kind))) };
        scripted.unwrap_or_else(|| Self { to, ..Self::new(step(), Look::Fault) })
    }

    pub(crate) fn of_request(run: &Run, request: &Operation, look: Look) -> Self {
        let fact = Fact::Request { op: request.id, times: 1, is_stale: false };
        let (from, to) = (request.invoked, request.returned.unwrap_or(Time::MAX));
        Self { from, to, ..Self::new(Step::of_request(run, request, fact), look) }
    }

    pub(crate) fn of_stale_read(run: &Run, read: &Operation) -> Self {
        let mut bar = Self::of_request(run, read, Look::Stale);
        bar.step.fact = Fact::Request { op: read.id, times: 1, is_stale: true };
        bar
    }

    pub(crate) fn of_takeover(run: &Run, new: NodeId, at: Time) -> Option<Self> {
        let (event, _) = run.markers.latest(run.session.cluster().trace()).find(|(_, event)| {
            event.at == at && matches!(event.kind, EventKind::Noted { node, note } if node == new && run.roles.is_takeover(note))
        })?;
        Some(Self::new(Step::new(run, event, Fact::TookOver(None)).on(new), Look::Plain))
    }

    /// The state of a node from some moment on. `words` follow its name.
    pub(crate) fn of_state(run: &Run, node: NodeId, look: Look, from: Time, words: &str) -> Self {
        Self::new(Step::state(from, Fact::Told(format!("{} {words}", run.node_name(node)))).on(node), look)
    }
}

/// Sorts the bars and sets their edges. Anything after `now` isn't known yet.
pub(crate) fn arrange(bars: &mut [Bar], now: Time) {
    bars.put_in_order_by_key(|bar| (bar.from, !matches!(bar.look, Look::Fault | Look::Lag)));
    let mut markers = Vec::new();
    for bar in bars.iter_mut() {
        // An operation that takes no time still needs room.
        bar.to = if bar.to > now { Time::MAX } else { bar.to.max(Time(bar.from.0 + 1)) };
        markers.extend([bar.from, bar.to]);
    }
    markers.put_in_order();
    markers.dedup();
    let rank = |at: Time| markers.partition_point(|moment| *moment < at);
    let mut positions: Vec<f64> = (0..markers.len()).map(|rank| rank as f64).collect();
    for end in 0..markers.len() {
        for bar in bars.iter().filter(|bar| rank(bar.to) == end) {
            let lacking = (WIDTH - positions[end] + positions[rank(bar.from)]).max(0.0);
            positions[end..].iter_mut().for_each(|position| *position += lacking);
        }
    }
    for bar in bars {
        bar.edges = [bar.from, bar.to].map(|at| positions[rank(at)] / positions[markers.len() - 1]);
    }
}
