//! Tells how the watched key recovers from a fault: its steps in “What happened”, and the caption.

use std::ops::Range;

use netsplit_protocols::profile::recovery::Mechanism;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{Call, Operation};
use netsplit_sim::ids::{NodeId, OpId, Value};
use netsplit_sim::time::Time;

use super::caption::Words;
use super::finding::{Finding, finding, latest, old_replicas, requests};
use super::marks::{Change, Mark, Repair};
use super::merge::state_text;
use super::{Watch, texts, values};
use crate::explain::story::step::Step;
use crate::explain::story::steps::mechanism_name;
use crate::results::status::Status;
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::side::Side;
use crate::state::run::values::copies::is_confirmed;
use crate::state::run::values::history::Content;

impl Watch {
    /// The marks since the user's last write, including those just ahead of the playhead.
    pub(super) fn recent_marks(&self, run: &Run) -> impl DoubleEndedIterator<Item = &Mark> {
        let since = values(run).and_then(|values| latest(run, values)[0]).map(|write| write.invoked_event);
        let all = self.tape.iter().flat_map(|tape| &tape.marks.all);
        all.filter(move |mark| since.is_some_and(|since| mark.event > since))
    }

    pub(super) fn repairs(&self, run: &Run) -> impl Iterator<Item = (&Mark, &Repair)> {
        self.recent_marks(run).filter_map(|mark| {
            if let Change::Repaired(repair) = &mark.change { Some((mark, repair)) } else { None }
        })
    }

    /// From the departure to the arrival of the next message that repairs a copy.
    pub(crate) fn next_repair(&self, run: &Run) -> Option<Range<Time>> {
        self.repairs(run)
            .find(|(mark, _)| mark.at > run.session.now())
            .map(|(mark, repair)| repair.sent..mark.at)
    }

    /// The key's steps in the incident at the playhead.
    pub(crate) fn steps(&self, run: &Run) -> Vec<Step> {
        let (Some(values), Some(start)) = (values(run), run.story_start(Time::MAX)) else {
            return Vec::new();
        };
        let (words, now) = (Words { run, values }, run.session.now());
        let marks = self.tape.as_ref().map_or(&[][..], |tape| tape.marks.until(now));
        let (mut own, pending): (Vec<&Operation>, Vec<&Operation>) = requests(run, values)
            .filter(|request| request.invoked >= start)
            .partition(|request| request.returned.is_some());
        own.put_in_order_by_key(|request| request.returned_event);
        let is_repeat = |a: &&Operation, b: &&Operation| {
            a.client == b.client && a.call == b.call && a.outcome == b.outcome
        };
        let mut steps: Vec<Step> =
            own.chunk_by(is_repeat).filter_map(|same| words.request_step(same, marks)).collect();
        let stuck = pending.last().and_then(|request| words.reached_only(request, marks));
        let marks = || marks.iter().filter(|mark| mark.at > start);
        let step = |mark: &Mark, text| Step::new(run, mark.event, text);
        steps.extend(marks().find_map(|mark| {
            let Change::Hint(Some((_, owner))) = mark.change else { return None };
            Some(step(mark, texts::stored_hint(words.node(mark.node), words.node(owner))))
        }));
        let incidents = run.story_incidents(Time::MAX).iter();
        let repairs: Vec<Time> = incidents.flat_map(|one| one.times_of(ChangeKind::Repair)).collect();
        let (healed, phase) =
            (repairs.last().copied(), |at: Time| repairs.partition_point(|repair| *repair <= at));
        let recoveries = marks().filter_map(|mark| {
            let node = words.node(mark.node);
            Some(step(
                mark,
                match &mark.change {
                    Change::Replaced(op) => texts::was_replaced(words.whose(*op)?, node),
                    Change::Repaired(repair) if words.merges(repair) => {
                        texts::merged_to(node, state_text(run, values, &repair.values[2]))
                    }
                    Change::Repaired(repair) => texts::caught_up(node, mechanism_name(run, repair.mechanism)),
                    _ => return None,
                },
            ))
        });
        // Each repair has one such step.
        let mut recoveries: Vec<Step> = recoveries.collect();
        recoveries.dedup_by_key(|step| phase(step.at));
        let has_recovered = recoveries.last().is_some_and(|step| Some(step.at) >= healed);
        let in_flight = || {
            let (mark, repair) =
                self.repairs(run).find(|(mark, repair)| (repair.sent..mark.at).contains(&now))?;
            Some(texts::is_catching_up(words.node(mark.node), mechanism_name(run, repair.mechanism)))
        };
        let stale = || {
            let is_missed = latest(run, values)[0].is_some_and(|write| Some(write.invoked) < healed);
            old_replicas(run, values)
                .next()
                .filter(|_| is_missed)
                .map(|copy| texts::is_still_stale(words.node(copy.node)))
        };
        let present = (!has_recovered).then(|| in_flight().or_else(stale)).flatten().or(stuck);
        steps.extend(recoveries.into_iter().chain(present.map(|text| Step::now(run, text))));
        steps
    }

    /// The caption if the key's recovery is newer than the user's last request. A loss or a conflict matters more.
    pub(crate) fn recovery_caption(&self, side: Side, run: &Run) -> Option<Status> {
        let values = values(run).filter(|_| side == Side::A && !run.has_shops())?;
        let (Finding::Failed(op) | Finding::Read(op) | Finding::Written(op)) = finding(run, values)? else {
            return None;
        };
        let (words, now, last) = (Words { run, values }, run.session.now(), run.operation(op)?);
        let marks = || {
            self.recent_marks(run)
                .filter(|mark| mark.event > last.invoked_event && mark.at >= run.last_change())
        };
        let of_repair = |mark: &Mark| match &mark.change {
            &Change::Replaced(op) if mark.at <= now && !is_confirmed(run.session.cluster(), op) => {
                Some(texts::never_committed(
                    words.whose(op)?,
                    mechanism_name(run, Mechanism::Log),
                    words.node(mark.node),
                ))
            }
            Change::Repaired(repair) if repair.sent <= now => Some(words.repair(mark, repair)),
            _ => None,
        };
        let of_hint = |mark: &Mark| {
            let Change::Hint(Some((op, owner))) = mark.change else { return None };
            let is_current = mark.at <= now && last.outcome.is_success();
            is_current.then_some(texts::keeps_hint(
                words.node(mark.node),
                words.whose(op)?,
                words.node(owner),
            ))
        };
        let text = marks().find_map(of_repair).or_else(|| marks().find_map(of_hint))?;
        Some(Status { text, ..Status::default() })
    }
}

impl Words<'_> {
    /// Such as `Bo’s write of 2`.
    pub(super) fn whose(&self, op: OpId) -> Option<String> {
        let write = self.run.operation(op)?;
        Some(match write.call.writes() {
            Some(Value::TOMBSTONE) => texts::delete_of(self.client(write)),
            Some(_) => texts::write_of(self.client(write), self.result(write)),
            None => texts::update_of(self.client(write)),
        })
    }

    fn merges(&self, repair: &Repair) -> bool {
        repair.mechanism == Mechanism::Merge && self.values.history.content != Content::Register
    }

    fn repair(&self, mark: &Mark, repair: &Repair) -> String {
        let (node, from, has_arrived) =
            (self.node(mark.node), self.node(repair.from), mark.at <= self.run.session.now());
        let (mechanism, value) = (mechanism_name(self.run, repair.mechanism), self.list(&repair.values[2]));
        if self.merges(repair) {
            let rule = if self.values.history.content == Content::Set {
                texts::SET_RULE
            } else {
                texts::COUNTER_RULE
            };
            let result = state_text(self.run, self.values, &repair.values[2]);
            return if has_arrived {
                texts::has_merged(node, result, rule)
            } else {
                texts::sends_state(from, node)
            };
        }
        let trigger = match repair.mechanism {
            Mechanism::ReadRepair => texts::found_by_read(node),
            Mechanism::HintedHandoff => texts::kept_as_hint(from),
            Mechanism::AntiEntropy => texts::FOUND_BY_COMPARING.to_owned(),
            _ => String::new(),
        };
        let start = if has_arrived {
            texts::has_caught_up(node, mechanism, value, from)
        } else {
            texts::is_sending(node, from, mechanism)
        };
        start + &trigger
    }

    /// Describes a write that hasn't succeeded, and that only a minority has logged.
    fn reached_only(&self, request: &Operation, marks: &[Mark]) -> Option<String> {
        let is_logged = |mark: &&Mark| matches!(mark.change, Change::Logged(op) if op == request.id);
        let nodes: Vec<NodeId> = marks.iter().filter(is_logged).map(|mark| mark.node).collect();
        let is_minority = !nodes.is_empty() && 2 * nodes.len() <= self.values.copies.len();
        (is_minority && !request.outcome.is_success())
            .then_some(texts::reached_only(self.whose(request.id)?, self.run.place_names(&nodes)))
    }

    /// One step for a finished request, or for several equal ones in a row.
    fn request_step(&self, same: &[&Operation], marks: &[Mark]) -> Option<Step> {
        let request = *same.first()?;
        let (client, value) = (self.client(request), |value| self.run.value_text(self.values, Some(value)));
        let text = match request.call {
            Call::Read { .. } if !request.outcome.is_success() => texts::step_read_failed(client),
            _ if !request.outcome.is_success() => self
                .reached_only(request, marks)
                .unwrap_or(texts::step_unacknowledged(self.whose(request.id)?)),
            Call::Read { .. } if self.values.history.is_stale(request.id) => {
                texts::step_stale_read(client, self.result(request))
            }
            Call::Read { .. } => texts::step_read(client, self.result(request)),
            Call::Add { amount: amount @ ..0, .. } => {
                texts::step_removed(client, amount.unsigned_abs().saturating_mul(same.len() as u64))
            }
            Call::Add { amount, .. } => texts::step_added(client, amount.saturating_mul(same.len() as i64)),
            Call::Insert { value: added, .. } => texts::step_added(client, value(added)),
            Call::Remove { value: removed, .. } => texts::step_removed(client, value(removed)),
            _ => texts::step_acknowledged(self.whose(request.id)?),
        };
        Some(Step::new(self.run, request.returned_event, text))
    }
}
