//! The state that the map, the Node state panel and the diagram's lanes show.

use netsplit_sim::frame::{Column, Fact, Shape, Stores};
use netsplit_sim::observe::caption::{Caption, Lane, Topic};

use super::captions::proposal_caption;
use super::proposer::Phase;
use super::{Instance, Paxos};
use crate::prelude::*;

impl Paxos {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = match self.first_proposer() {
            0 => "replica",
            first if self.me.0 < first => "acceptor",
            _ => "proposer",
        };
        let is_only_acceptor = self.me.0 < self.first_proposer();
        view.proposes = self.first_proposer() > 0 && !is_only_acceptor;
        if is_only_acceptor && !self.settings.announce {
            view.stores = Stores::Votes;
        }
        view.is_acceptor = self.me.0 < self.acceptors();
        view.summary = self.summary();
        self.disk.learned.view(view);
    }

    pub(super) fn lane(&self, key: Key) -> Lane {
        Lane { caption: self.proposer_caption(key).or_else(|| self.acceptor_caption(key)), ..Lane::default() }
    }

    fn proposer_caption(&self, key: Key) -> Option<Caption> {
        if let Some(chosen) = self.disk.learned.get(key) {
            return Some(Caption::carrying("learned", chosen.value));
        }
        let attempt = self.attempts.get(&key)?;
        Some(match attempt.phase {
            Phase::Querying => Caption::word(Topic::Plain, "reading"),
            Phase::Preparing(_) => Caption::word(Topic::Vote, &format!("preparing {}", attempt.number)),
            Phase::Proposing(cell) => Caption::carrying("proposing", cell.value),
        })
    }

    fn acceptor_caption(&self, key: Key) -> Option<Caption> {
        let instance = self.instance(key);
        let promised = format!("promised {}", instance.promised);
        match instance.accepted {
            Some(accepted) if accepted.0 == instance.promised => Some(proposal_caption("accepted", accepted)),
            Some(accepted) => Some(proposal_caption(&format!("{promised}, accepted"), accepted)),
            None => (instance.promised > 0).then(|| Caption::word(Topic::Vote, &promised)),
        }
    }

    /// Describes only the highest key with a promise, because a run can have 1,000 instances and goes through them in order.
    fn summary(&self) -> Vec<Column> {
        let latest = self.disk.instances.as_map().iter().rfind(|(_, instance)| instance.promised > 0);
        let mut columns = acceptor_columns(latest);
        if latest.is_none() && self.me.0 < self.acceptors() {
            columns[0].facts.push(Fact::new("no promise yet", Shape::None));
        }
        columns
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("acceptors", self.acceptors().to_string()));
        inspection.fields.push(("majority", self.majority().to_string()));
        inspection.columns.extend(acceptor_columns(self.disk.instances.as_map()));
        let mut proposer = Vec::new();
        let fact = |key, caption: Caption, shape| Fact::new(caption.text, shape).of_key(key);
        for (&key, attempt) in &self.attempts {
            let tally = Shape::Tally(attempt.agreed.count(), self.majority().into());
            proposer.extend(self.proposer_caption(key).map(|caption| fact(key, caption, tally)));
        }
        let meaning = "A proposer first collects promises from a majority, and then asks the acceptors to accept a value.";
        inspection.columns.push(Column { title: "Proposal in progress", meaning, facts: proposer });
    }
}

fn acceptor_columns<'a>(instances: impl IntoIterator<Item = (&'a Key, &'a Instance)>) -> Vec<Column> {
    let meaning = "A [Paxos] acceptor rejects every proposal number below the one that it has promised.";
    let mut promised = Column::new("Promised", meaning, []);
    let meaning = "A value is chosen once a majority has accepted it under the same number, which is shown in parentheses.";
    let mut accepted = Column::new("Accepted", meaning, []);
    for (&key, instance) in instances.into_iter().filter(|(_, instance)| instance.promised > 0) {
        promised.facts.push(Fact::new("promised", Shape::Minimum(instance.promised)).of_key(key));
        if let Some((number, cell)) = instance.accepted {
            accepted
                .facts
                .push(Fact::new("accepted", Shape::Proposal { number, value: cell.value }).of_key(key));
        }
    }
    vec![promised, accepted]
}
