//! The harm to data since the latest incident began. No repair undoes it, so it is reported until the next incident.

use netsplit_checkers::Verdict;
use netsplit_scenario::describe::fault_spans::{CutTracker, Cuts, Fault, FaultSpan, fault_spans};
use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::observe::lost_writes::Overwrite;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use crate::state::run::Run;

#[derive(Default)]
pub(crate) struct Damage {
    /// A violated property that only this kind of protocol has.
    pub(crate) violation: Option<Promise>,
    /// The latest read of a forged value.
    pub(crate) forged: Option<OpId>,
    /// Each with the time from which its loss was known.
    pub(crate) lost: Vec<(Time, LostWrite)>,
    /// The same for the writes that were lost before the incident.
    pub(crate) lost_earlier: Vec<(Time, LostWrite)>,
    /// See [`Run::writes_to_discard`].
    pub(crate) doomed: Option<(NodeId, Vec<OpId>)>,
    /// The writes that were overwritten by a write at a node that they had no path to.
    pub(crate) overwritten: Vec<OpId>,
    /// The other writes that were overwritten “now”. With last-write-wins, that needs no fault.
    pub(crate) raced: Vec<OpId>,
}

impl Damage {
    pub(crate) fn all_lost(&self) -> impl Iterator<Item = &(Time, LostWrite)> {
        self.lost_earlier.iter().chain(&self.lost)
    }

    /// Ordinary races count from `races_since`.
    pub(crate) fn since(run: &mut Run, since: Time, races_since: Time) -> Self {
        let [of_incident, of_window] = [since, races_since].map(|at| run.first_event_from(at));
        let losses = run.lost_writes();
        let all = losses.discarded.clone();
        let mut overwrites = losses.overwritten.clone();
        overwrites.retain(|one| one.event.index() >= of_incident.min(of_window));
        let known = all.iter().map(|one| (one.certain.max(run.time_of(one.event)), *one));
        let (lost, lost_earlier) = known.partition(|(at, _)| *at >= since);
        let paths = (!overwrites.is_empty()).then(|| Paths::of(run));
        let (overwritten, raced): (Vec<Overwrite>, Vec<Overwrite>) =
            overwrites.into_iter().partition(|one| {
                one.event.index() >= of_incident
                    && paths.as_ref().is_some_and(|paths| paths.were_apart(run, one))
            });
        let history = run.session.cluster().history();
        Self {
            forged: run
                .operations_from(since)
                .iter()
                .rfind(|read| is_forged(history, read))
                .map(|read| read.id),
            lost_earlier,
            lost,
            doomed: run.writes_to_discard(),
            overwritten: overwritten.iter().map(|one| one.op).collect(),
            raced: raced.iter().filter(|one| one.event.index() >= of_window).map(|one| one.op).collect(),
            violation: run.session.purpose().properties().iter().copied().find(|property| {
                let found = run.session.check_results().iter().find(|(name, _)| *name == property.checker());
                matches!(found, Some((_, Verdict::Broken(witness))) if witness.at >= Some(since))
            }),
        }
    }
}

/// The links and the nodes that were out of service at each time.
struct Paths {
    nodes: Vec<Endpoint>,
    /// The cuts after each step of the script.
    cuts: Vec<(Time, Cuts)>,
    stopped: Vec<FaultSpan>,
}

impl Paths {
    fn of(run: &Run) -> Self {
        let played = run.session.played_scenario();
        let nodes: Vec<Endpoint> = run.frame.nodes.iter().map(|node| node.id.into()).collect();
        let (mut tracker, mut cuts) = (CutTracker::new(&played, &nodes), vec![(Time::ZERO, Cuts::new())]);
        for step in played.script.iter().take_while(|step| step.at <= run.session.now()) {
            tracker.apply(&step.action);
            cuts.push((step.at, tracker.cuts.clone()));
        }
        let mut stopped = fault_spans(&played);
        stopped.retain(|span| matches!(span.fault, Fault::Down | Fault::Paused));
        Self { nodes, cuts, stopped }
    }

    /// Whether the nodes of the two writes had no path between them when either write was sent.
    fn were_apart(&self, run: &Run, overwrite: &Overwrite) -> bool {
        let write = |op| run.operation(op).and_then(|one| Some((Endpoint::from(one.node?), one.invoked)));
        let Some(((a, first), (b, second))) = write(overwrite.op).zip(write(overwrite.by)) else {
            return false;
        };
        !(self.has_path(a, b, first) && self.has_path(a, b, second))
    }

    fn has_path(&self, from: Endpoint, to: Endpoint, at: Time) -> bool {
        let (_, cuts) = &self.cuts[self.cuts.partition_point(|(since, _)| *since <= at) - 1];
        let is_up = |node: Endpoint| {
            !self.stopped.iter().any(|span| span.endpoint == Some(node) && (span.from..span.to).contains(&at))
        };
        let is_linked = |a: Endpoint, b: Endpoint| !cuts.contains(&(a.min(b), a.max(b)));
        let (mut reached, mut rest) = (vec![from], self.nodes.clone());
        while let Some(node) = reached.pop() {
            if is_up(node) {
                if is_linked(node, to) {
                    return is_up(to);
                }
                reached.extend(rest.extract_if(.., |other| is_linked(node, *other)));
            }
        }
        false
    }
}
