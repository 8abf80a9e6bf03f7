//! Plays a solution step by step, and writes each step into its scenario, so that the run can be shared as a link.

use netsplit_scenario::model::{Overrides, Step, StepAction, limits};
use netsplit_scenario::{Runner, Scenario, describe};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::{ClientId, Key, NodeId, OpId};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

use crate::checks::Expectations;
use crate::{TestStep, texts};

/// A run that takes more events fails, which bounds the time that grading takes.
pub(crate) const MAX_EVENTS: u64 = 6_000;
/// The time that the nodes get to recover, before the final reads.
const RECOVERY: Span = Span::from_s(1);
const MAX_WAIT_FOR_STORE: Span = Span::from_ms(500);
const BETWEEN_FINAL_READS: Span = Span::from_ms(2);

pub(crate) struct Driver {
    runner: Runner,
    pub(crate) expectations: Expectations,
    /// Why a step couldn't be applied to this solution.
    pub(crate) rejection: Option<String>,
}

impl Driver {
    /// An error is a problem of the engine, or a source that is too long.
    pub(crate) fn new(scenario: Scenario) -> Result<Self, String> {
        let protocols = scenario.protocols();
        let runner = Runner::new(scenario, protocols).map_err(|problems| problems[0].message.clone())?;
        Ok(Self { runner, expectations: Expectations::default(), rejection: None })
    }

    pub(crate) fn scenario(&self) -> &Scenario {
        self.runner.scenario()
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        self.runner.cluster()
    }

    pub(crate) fn now(&self) -> Time {
        self.cluster().now()
    }

    pub(crate) fn message_kind(&self, label: u8) -> &'static str {
        describe::message_kind(label, &self.runner.built().about)
    }

    /// Whether the run has failed in a way that ends it. All methods then do nothing.
    pub(crate) fn has_stopped(&self) -> bool {
        self.runner.is_full() || self.rejection.is_some() || self.cluster().totals().events >= MAX_EVENTS
    }

    /// Plays the next instant that has events, and returns them. If there is none up to `limit`, it moves there and returns
    /// `None`.
    pub(crate) fn next_instant(&mut self, limit: Time) -> Option<Vec<Event>> {
        if self.has_stopped() {
            return None;
        }
        let (next, first) = (self.runner.next_at().filter(|at| *at <= limit), self.cluster().trace().len());
        self.runner.run(next.unwrap_or(limit), MAX_EVENTS);
        next.map(|_| self.cluster().trace().since(first).to_vec())
    }

    pub(crate) fn advance(&mut self, until: Time) {
        if !self.has_stopped() {
            self.runner.run(until, MAX_EVENTS - self.cluster().totals().events);
        }
    }

    pub(crate) fn act(&mut self, action: StepAction) {
        if self.has_stopped() {
            return;
        }
        let is_move = matches!(action, StepAction::Command { .. });
        if let Err(problem) = self.runner.act(action) {
            self.rejection = Some(if is_move { texts::NO_MOVE_HANDLER.to_owned() } else { problem.message });
        }
    }

    /// Waits until all of the chosen operations have ended. A client's timeout bounds that.
    pub(crate) fn await_operations(&mut self, is_chosen: impl Fn(&Operation) -> bool) {
        while self.cluster().history().operations.iter().any(|one| one.returned.is_none() && is_chosen(one)) {
            if self.next_instant(self.now() + limits::SPAN).is_none() {
                return;
            }
        }
    }

    /// Plays a fixed test's steps.
    pub(crate) fn play(&mut self, steps: &[TestStep]) {
        for step in steps {
            // A client has one request at a time, so a test can read right after a response, however long that took.
            if let StepAction::Do(Action::Operate(client, _)) = step.action {
                self.await_operations(|one| one.client == client);
            }
            if let Some(awaited) = step.when_stored {
                let limit = self.now() + MAX_WAIT_FOR_STORE;
                let is_stored =
                    |event: &Event| matches!(event.kind, EventKind::Visible { node, .. } if node == awaited);
                while self.next_instant(limit).is_some_and(|events| !events.iter().any(is_stored)) {}
            }
            self.advance(self.now() + step.after);
            let op = self.next_op();
            self.act(step.action.clone());
            if self.next_op() > op {
                self.expectations.required.extend((!step.may_fail).then_some(op.0));
                self.await_operations(|one| one.id == op && !step.is_concurrent);
            }
        }
        let required = self.expectations.required.clone();
        self.await_operations(|one| required.contains(&one.id.0));
    }

    /// Plays steps at their recorded times.
    pub(crate) fn replay(&mut self, steps: &[Step]) {
        for step in steps {
            self.advance(step.at);
            self.act(step.action.clone());
        }
    }

    fn next_op(&self) -> OpId {
        OpId(self.cluster().history().operations.len() as u32)
    }

    /// The indices of the steps whose message hasn't been sent yet. They would cause faults after the repair.
    pub(crate) fn unspent_edits(&self) -> Vec<usize> {
        let is_unspent = |step: &Step| {
            let StepAction::EditMessage { from: sender, to: receiver, kind, nth: Some(nth), .. } =
                &step.action
            else {
                return false;
            };
            let matches = |event: &&Event| {
                matches!(event.kind, EventKind::Sent { from, to, label, .. } if event.at >= step.at
                    && (from, to) == (*sender, *receiver) && self.message_kind(label).eq_ignore_ascii_case(kind))
            };
            self.cluster().trace().kept().iter().filter(matches).count() < *nth as usize
        };
        let script = &self.scenario().script;
        (0..script.len()).filter(|index| is_unspent(&script[*index])).collect()
    }

    /// Ends every fault except wrong clocks, and lets the nodes recover.
    pub(crate) fn repair(&mut self) {
        let scenario = self.scenario();
        let mut repairs = Vec::new();
        let mut is_cut = false;
        for step in &scenario.script {
            match step.action {
                StepAction::SetLink { between: [a, b], .. } => {
                    let own =
                        scenario.links.iter().find(|link| link.between == [a, b] || link.between == [b, a]);
                    let original = own.map_or(scenario.network, |link| link.quality.over(&scenario.network));
                    let round_trip = Some(original.round_trip.unwrap_or(Span::ZERO));
                    let quality = Overrides { round_trip, ..Overrides::full(&original) };
                    let repair = StepAction::SetLink { between: [a, b], quality };
                    repairs.extend((!repairs.contains(&repair)).then_some(repair));
                }
                StepAction::Do(
                    Action::Cut(..) | Action::CutOneWay(..) | Action::Partition(_) | Action::Isolate(_),
                ) => {
                    is_cut = true;
                }
                StepAction::Do(Action::HealAll) => is_cut = false,
                _ => {}
            }
        }
        repairs.extend(is_cut.then_some(StepAction::Do(Action::HealAll)));
        for node in (0..scenario.nodes.len() as u16).map(NodeId) {
            match self.cluster().status(node).0 {
                Status::Down => repairs.push(StepAction::Do(Action::Restart(node))),
                Status::Paused => repairs.push(StepAction::Do(Action::Resume(node))),
                Status::Up => {}
            }
        }
        repairs.into_iter().for_each(|repair| self.act(repair));
        let repaired = self.now();
        self.await_operations(|_| true);
        let successes = self.cluster().history().operations.iter().filter(|one| one.outcome.is_success());
        let quiet_since = successes.filter_map(|one| one.returned).fold(repaired, Time::max);
        self.advance((quiet_since + RECOVERY).max(self.now()));
    }

    /// Each client reads each key that the run has used. The reads don't overlap, so that they can't get in each other's way.
    pub(crate) fn read_everywhere(&mut self) {
        self.expectations.first_final_read = Some(self.next_op().0);
        let history = self.cluster().history();
        let is_used = |key: &Key| history.operations.iter().any(|one| one.call.key() == *key);
        let keys: Vec<Key> = (0..self.scenario().keys).map(Key).filter(is_used).collect();
        for key in keys {
            for client in (0..self.scenario().clients.len() as u16).map(ClientId) {
                self.act(StepAction::Do(Action::Operate(client, Call::Read { key })));
                self.await_operations(|_| true);
                if self.cluster().history().operations.last().is_some_and(|read| !read.outcome.is_success()) {
                    return;
                }
                self.advance(self.now() + BETWEEN_FINAL_READS);
            }
        }
    }
}
