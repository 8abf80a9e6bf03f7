//! Collects the responses about seats to clients that send requests by themselves.

use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::trace::EventKind;

use super::Recorder;
use crate::theatre::recording::Answer;

impl Recorder {
    /// The responses since the last snapshot.
    pub(super) fn new_answers(&self) -> Vec<Answer> {
        if !self.tells {
            return Vec::new();
        }
        let (cluster, clients) = (self.play.cluster(), &self.play.scenario().clients);
        let history = &cluster.history().operations;
        let people = self.purchases.len();
        let asks = |op: &&Operation| {
            op.client.index() < people && clients[op.client.index()].pace != netsplit_sim::setup::Pace::Silent
        };
        let returned = cluster.trace().since(self.seen).iter().filter_map(|event| match event.kind {
            EventKind::Returned { op } => Some(&history[op.index()]),
            _ => None,
        });
        let mut answers = Vec::new();
        for op in returned.filter(asks) {
            let (Call::Read { key }, Outcome::Read(value)) = (op.call, op.outcome) else { continue };
            let writer = |value| history.iter().find(|op| op.call.writes() == Some(value));
            answers.push(Answer {
                who: op.client,
                shop: op.node,
                seat: key.0,
                holder: value.and_then(writer).map(|op| op.client),
                asked: op.invoked,
                came: op.returned.unwrap_or(op.invoked),
            });
        }
        answers
    }
}
