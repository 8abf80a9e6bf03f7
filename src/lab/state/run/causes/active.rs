//! Lists the faults that are active at the playhead as causes, so that a sentence can name all that matter.

use netsplit_scenario::describe::fault_spans::CutTracker;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Endpoint, NodeId};

use super::cause::{Cause, merged};
use super::clauses::without_brackets;
use super::fault::FaultKind;
use super::faults::Faults;
use super::texts;
use crate::state::run::Run;

impl Run {
    pub(crate) fn status_of(&self, endpoint: Endpoint) -> Status {
        endpoint
            .node()
            .and_then(|node| self.frame.nodes.get(node.index()))
            .map_or(Status::Up, |node| node.status)
    }

    /// Whether both are running, and messages pass in both directions.
    pub(crate) fn reaches(&self, a: Endpoint, b: Endpoint) -> bool {
        [a, b].map(|end| self.status_of(end)) == [Status::Up; 2] && (a == b || self.is_connected(a, b))
    }
}

impl<'a> Faults<'a> {
    pub(crate) fn now(run: &'a Run) -> Self {
        Self::during(run, run.session.now(), run.session.now())
    }

    /// The crashes, pauses and cuts that stop messages on these links.
    pub(crate) fn on_links(&self, links: impl IntoIterator<Item = [Endpoint; 2]>) -> Vec<Cause> {
        let (mut stopped, mut cuts) = (Vec::new(), Vec::new());
        for [a, b] in links.into_iter().filter(|[a, b]| !self.run.reaches(*a, *b)) {
            let ends = [a, b].into_iter().filter(|end| self.run.status_of(*end) != Status::Up);
            let count = stopped.len();
            stopped.extend(ends.filter_map(|end| match self.run.status_of(end) {
                Status::Down => Some(Cause::Down(vec![end.node()?])),
                _ => self.stopped(end).map(Cause::Fault),
            }));
            cuts.extend((stopped.len() == count).then_some([a, b]));
        }
        merged(stopped.into_iter().chain((!cuts.is_empty()).then_some(Cause::Cuts(cuts))))
    }

    /// The same, for the links among some nodes.
    pub(crate) fn among(&self, nodes: &[NodeId]) -> Vec<Cause> {
        let pairs = nodes.iter().flat_map(|a| nodes.iter().filter(move |b| a <= *b).map(move |b| [*a, *b]));
        self.on_links(pairs.map(|pair| pair.map(Endpoint::from)))
    }

    /// Up to three of the faults that have cut these links.
    pub(crate) fn cuts_of(&self, links: &[[Endpoint; 2]]) -> Vec<FaultKind> {
        let (played, endpoints) = (self.run.session.played_scenario(), self.run.names.endpoints());
        let (mut tracker, mut steps) = (CutTracker::new(&played, &endpoints), vec![None; links.len()]);
        let past = played.script.iter().take_while(|step| step.at <= self.run.session.now());
        for (index, step) in past.enumerate() {
            tracker.apply(&step.action);
            for ([a, b], began) in links.iter().zip(&mut steps) {
                *began = tracker.cuts.contains(&(*a.min(b), *a.max(b))).then(|| began.unwrap_or(index));
            }
        }
        let mut kinds: Vec<FaultKind> = Vec::new();
        for index in (0..links.len()).filter(|index| !steps[..*index].contains(&steps[*index])) {
            let [a, b] = &links[index];
            kinds.extend(self.cut(*a, *b).map(|fault| fault.kind).filter(|kind| !kinds.contains(kind)));
            if kinds.len() > 2 {
                break;
            }
        }
        kinds
    }

    pub(super) fn describe_cuts(&self, links: &[[Endpoint; 2]]) -> String {
        let run = self.run;
        match self.cuts_of(links)[..] {
            [ref one] => run.fault_clause(one),
            [FaultKind::Isolated(one), FaultKind::Isolated(other)] => {
                texts::are_isolated(texts::both(run.name_of(one), run.name_of(other)))
            }
            [ref one, ref other] => {
                without_brackets(&texts::both(run.fault_clause(one), run.fault_clause(other)))
            }
            _ => texts::SEVERAL_LINKS_ARE_CUT.to_owned(),
        }
    }
}
