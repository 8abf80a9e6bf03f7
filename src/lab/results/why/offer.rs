//! Chooses a protocol whose contract rules out what the “Why?” panel shows.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::Session;
use netsplit_scenario::model::Lock;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Needs, Promise};
use netsplit_sim::time::Time;

use super::{Subject, texts};
use crate::run::Run;
use crate::run::replication_modes::{self, Rule};
use crate::shell::Lab;

pub struct Offer {
    /// Such as `Replay with Raft`.
    pub label: String,
    /// The drawback of the other protocol.
    pub price: &'static str,
    rule: &'static Rule,
}

impl Lab {
    /// `None` if no protocol on the menu would help.
    pub fn why_offer(&mut self) -> Option<Offer> {
        let guarantee = self.explanation()?.guarantee;
        if self.is_locked(Lock::Protocol) || self.is_comparing() {
            return None;
        }
        let run = &*self.run;
        let request = if let Some(Subject::Unserved(op)) = self.shown.why { run.operation(op) } else { None };
        let mut candidates = replication_modes::offered(run.session.scenario());
        candidates.retain(|rule| {
            !replication_modes::current(&run.session).is_some_and(|own| std::ptr::eq(own, *rule))
        });
        // Raft gives up the least, so it is tried first.
        let raft = candidates.iter().position(|rule| rule.protocol == "raft").unwrap_or(0);
        candidates.rotate_left(raft);
        candidates.into_iter().find_map(|rule| {
            let other = run.after_same_faults(rule)?;
            let contract = other.contract();
            let price = match (guarantee, contract.writes) {
                (Some(guarantee), _) if !other.guarantee_status()(guarantee.checker()).0 => return None,
                (Some(_), Needs::Any(1)) => texts::PRICE_STALE_READS,
                (Some(_), Needs::Any(_)) => texts::PRICE_MAJORITY,
                (Some(_), Needs::Primary(_)) => texts::PRICE_BACKUPS,
                (None, _) if !run.would_serve(request?, &other) => return None,
                (None, _) if contract.promises.contains(&Promise::Linearizable) => texts::PRICE_MINORITY,
                (None, _) => texts::PRICE_CONSISTENCY,
            };
            Some(Offer { label: texts::replay_with(rule.says), price, rule })
        })
    }

    pub fn accept_why_offer(&mut self) {
        if let Some(offer) = self.why_offer() {
            self.group += 1;
            self.follow_rule(offer.rule);
            self.effects.push(crate::Effect::Show("status"));
        }
    }
}

impl Run {
    /// The run under another protocol, with all its faults applied at time zero. That is enough to read the contract,
    /// which a wiped disk or a forced promotion weakens. `None` if the protocol lacks an operation that the clients use.
    fn after_same_faults(&self, rule: &Rule) -> Option<Session> {
        let (mut scenario, _) = rule.over(self.session.scenario());
        scenario.script.iter_mut().for_each(|step| step.at = Time::ZERO);
        let mut session = Session::new(scenario).ok()?;
        session.advance(Time::ZERO, u64::MAX);
        let (calls, operations) = (session.supported_calls(), &self.session.cluster().history().operations);
        operations.iter().all(|one| calls.contains(&one.call.kind())).then_some(session)
    }

    /// Whether another protocol can serve a request with the nodes that were within reach.
    fn would_serve(&self, request: &Operation, other: &Session) -> bool {
        let is_between_nodes = self.obstacle(request).is_some_and(|obstacle| obstacle.is_between_nodes);
        let Some(asked) = request.node.filter(|_| is_between_nodes && !other.is_sharded()) else {
            return false;
        };
        let (contract, faults) = (other.contract(), self.faults_during(request));
        let needs = if request.call.kind() == CallKind::Read { contract.reads } else { contract.writes };
        let Needs::Any(needed) = needs else { return false };
        let has_quorum =
            |node: NodeId| self.frame.nodes.len() - self.out_of_reach(node, &faults).0.len() >= needed.into();
        // A node that is out of reach and has a quorum of its own could be elected.
        let has_leader =
            matches!(other.profile().coordinator, Coordinator::ElectedLeader | Coordinator::Primary);
        has_quorum(asked) && !(has_leader && self.out_of_reach(asked, &faults).0.into_iter().any(has_quorum))
    }
}
