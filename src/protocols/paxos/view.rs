//! The state that the Node state panel and the diagram's lanes show.

use netsplit_sim::frame::{Column, Fact, Inspection, Shape};
use netsplit_sim::ids::Key;
use netsplit_sim::observe::caption::{Caption, Topic};

use super::Paxos;
use super::message::proposal_caption;
use super::proposer::Phase;

impl Paxos {
    pub(super) fn proposer_caption(&self, key: Key) -> Option<Caption> {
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

    pub(super) fn acceptor_caption(&self, key: Key) -> Option<Caption> {
        let instance = self.instance(key);
        let promised = format!("promised {}", instance.promised);
        match instance.accepted {
            Some(accepted) if accepted.0 == instance.promised => Some(proposal_caption("accepted", accepted)),
            Some(accepted) => Some(proposal_caption(&format!("{promised}, accepted"), accepted)),
            None => (instance.promised > 0).then(|| Caption::word(Topic::Vote, &promised)),
        }
    }

    pub(super) fn fill_inspection(&self, inspection: &mut Inspection) {
        inspection.fields.push(("acceptors", self.acceptors().to_string()));
        inspection.fields.push(("majority", self.majority().to_string()));
        let (mut acceptor, mut proposer) = (Vec::new(), Vec::new());
        let fact = |key, caption: Caption, shape| Fact::new(caption.text, shape).of_key(key);
        for &key in self.disk.instances.as_map().keys() {
            acceptor.extend(self.acceptor_caption(key).map(|caption| fact(key, caption, Shape::None)));
        }
        for (&key, attempt) in &self.attempts {
            let tally = Shape::Tally(attempt.agreed.count(), self.majority().into());
            proposer.extend(self.proposer_caption(key).map(|caption| fact(key, caption, tally)));
        }
        let meaning = "A [Paxos] acceptor rejects every proposal number below the one that it has promised. A value is chosen \
                       once a majority has accepted it under the same number, which is shown in parentheses.";
        inspection.columns.push(Column { title: "Acceptor", meaning, facts: acceptor });
        let meaning = "A proposer first collects promises from a majority, and then asks the acceptors to accept a value.";
        inspection.columns.push(Column { title: "Proposal in progress", meaning, facts: proposer });
    }
}
