//! The harm to data since the latest incident began. No repair undoes it, so it is reported until the next incident.

use netsplit_checkers::Verdict;
use netsplit_scenario::metrics::lost_writes::{LostWrite, Paths};
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::ids::{NodeId, OpId};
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
        let known = all.iter().map(|one| (one.known_at(run.session.cluster()), *one));
        let (lost, lost_earlier) = known.partition(|(at, _)| *at >= since);
        let history = run.session.cluster().history();
        let paths = (!overwrites.is_empty()).then(|| Paths::of(&run.session));
        let (overwritten, raced): (Vec<Overwrite>, Vec<Overwrite>) =
            overwrites.into_iter().partition(|one| {
                one.event.index() >= of_incident
                    && paths.as_ref().is_some_and(|paths| paths.were_apart(history, one))
            });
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
