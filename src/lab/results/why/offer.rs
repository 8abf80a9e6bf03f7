//! Chooses a protocol that avoids the anomaly that the “Why?” panel shows. Its contract has to rule out a violation, and a
//! replay has to show that it serves an unserved request.

use netsplit_experiments::first_leader;
use netsplit_experiments::replication_modes::{self, ReplicationMode};
use netsplit_gradebook::assignment::Permission;
use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::Session;
use netsplit_scenario::model::Lock;
use netsplit_sim::protocol::{Needs, Promise};
use netsplit_sim::time::Time;

use super::explanation::Explanation;
use super::symptom::{EVENTS, Symptom};
use super::{Question, Why, question, texts};
use crate::run::Run;
use crate::run::side::Side;
use crate::workspace::Workspace;

#[derive(Clone)]
pub struct Offer {
    /// Such as `Replay with Raft`.
    pub label: String,
    /// The drawback of the other protocol.
    pub price: &'static str,
    pub(crate) rule: &'static ReplicationMode,
}

impl Why {
    /// `None` if no protocol on the menu would help.
    pub fn offer(&mut self, workspace: &mut Workspace, side: Side) -> Option<Offer> {
        let explanation = self.explanation(workspace, side)?;
        if workspace.runs[side].is_locked(Lock::Protocol)
            || workspace.page.forbids(Permission::Replication)
            || workspace.runs.is_comparing()
        {
            return None;
        }
        let run = &mut workspace.runs[side];
        let (question, known) = (question(run, self.subject()?), &mut self.offer[side]);
        known.take_if(|(asked, _)| *asked != question);
        known.get_or_insert_with(|| (question, find(run, question, &explanation))).1.clone()
    }
}

fn find(run: &Run, (subject, until, _): Question, explanation: &Explanation) -> Option<Offer> {
    let mut candidates = replication_modes::offered(run.session.scenario());
    candidates
        .retain(|rule| !replication_modes::current(&run.session).is_some_and(|own| std::ptr::eq(own, *rule)));
    let already_waits = matches!(run.session.contract().writes, Needs::Any(2..));
    // A protocol that elects its leader gives up the least, so it is tried first.
    let first = candidates.iter().position(|rule| elects_leader(rule)).unwrap_or(0);
    candidates.rotate_left(first);
    let mut budget = EVENTS / 2;
    let mut serves = |rule: &ReplicationMode| {
        let mut old = run.session.scenario().clone();
        first_leader::move_to_front(&mut old);
        let (scenario, _) = rule.led_by_first_node(&old);
        !explanation.necessity.blamed().is_empty()
            && Symptom::of(run, subject).appears_in(scenario, until, &mut budget) == Some(false)
    };
    candidates.into_iter().find_map(|rule| {
        let other = after_same_faults(run, rule)?;
        let contract = other.contract();
        let price = match (explanation.guarantee, contract.writes) {
            (Some(guarantee), _) if !other.guarantee_status()(guarantee.checker()).0 => return None,
            (Some(_), Needs::Any(1)) => texts::PRICE_STALE_READS,
            (Some(_), Needs::Any(_)) if elects_leader(rule) && already_waits => texts::PRICE_LEADER,
            (Some(_), Needs::Any(_)) => texts::PRICE_MAJORITY,
            (Some(_), Needs::Primary(_) | Needs::Roles(_)) => texts::PRICE_BACKUPS,
            // A protocol with fixed roles would only be lucky in where the fault is.
            (None, Needs::Primary(_) | Needs::Roles(_)) => return None,
            (None, _) if other.purpose() != run.session.purpose() || !serves(rule) => return None,
            (None, _) if !contract.promises.contains(&Promise::Linearizable) => texts::PRICE_CONSISTENCY,
            (None, _) if elects_leader(rule) => texts::PRICE_MINORITY,
            (None, _) => texts::PRICE_MAJORITY,
        };
        Some(Offer { label: texts::replay_with(rule.says), price, rule })
    })
}

fn elects_leader(rule: &ReplicationMode) -> bool {
    netsplit_protocols::find(rule.protocol)
        .is_some_and(|entry| entry.profile().coordinator == Coordinator::ElectedLeader)
}

/// The run under another protocol, with all its faults applied at time zero. That is enough to read the contract,
/// which a wiped disk or a forced promotion weakens. `None` if the protocol lacks an operation that the clients use.
fn after_same_faults(run: &Run, rule: &ReplicationMode) -> Option<Session> {
    let (mut scenario, _) = rule.led_by_first_node(run.session.scenario());
    scenario.script.iter_mut().for_each(|step| step.at = Time::ZERO);
    let mut session = Session::new(scenario).ok()?;
    session.advance(Time::ZERO, u64::MAX);
    let (calls, operations) = (session.supported_calls(), &run.session.cluster().history().operations);
    operations.iter().all(|one| calls.contains(&one.call.kind())).then_some(session)
}
