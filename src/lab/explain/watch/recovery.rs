//! Tells how the watched key recovers from a fault: its steps in “What happened”, and the caption.

use netsplit_protocols::profile::recovery::Mechanism;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::caption::Words;
use super::marks::{Change, Mark, Repair};
use super::merge::state_text;
use super::news::{News, is_write, latest, news, old_replicas, requests};
use super::{Watch, texts, values};
use crate::explain::finding::lines::{mechanism_name, whose};
use crate::explain::finding::step::{Arrival, Fact, Step};
use crate::explain::finding::texts::log_of_role;
use crate::results::status::Status;
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::side::Side;
use crate::state::run::values::copies::{Held, is_confirmed};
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

    /// The key's steps in the incident at the playhead. See [`Run::story_incidents`] for `since`.
    pub(super) fn steps(&self, run: &Run, since: Time) -> Vec<Step> {
        let (Some(values), Some(start)) = (values(run), run.story_start(since)) else {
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
        let of_requests = |same: &[&Operation]| {
            let (request, is_stale) = (same[0], values.history.is_stale(same[0].id));
            let fact = match words.minority(request, marks) {
                Some(nodes) => Fact::ReachedOnly(request.id, nodes),
                None => Fact::Request { op: request.id, times: same.len(), is_stale },
            };
            Step::of_request(run, request, fact)
        };
        let mut steps: Vec<Step> = own.chunk_by(is_repeat).map(of_requests).collect();
        let stuck = pending.last().and_then(|request| {
            Some(Step::of_request(
                run,
                request,
                Fact::ReachedOnly(request.id, words.minority(request, marks)?),
            ))
        });
        let marks = || marks.iter().filter(|mark| mark.at > start);
        let step = |mark: &Mark, fact| Step::new(run, mark.event, fact).on(mark.node);
        steps.extend(marks().find_map(|mark| {
            let Change::Hint(Some((_, owner))) = mark.change else { return None };
            Some(step(mark, Fact::Hint(owner)))
        }));
        let incidents = run.story_incidents(since).iter();
        let repairs: Vec<Time> = incidents.flat_map(|one| one.times_of(ChangeKind::Repair)).collect();
        let (healed, phase) =
            (repairs.last().copied(), |at: Time| repairs.partition_point(|repair| *repair <= at));
        let writer = |held: &[Held]| run.versions.writer(values.history.key, held.last()?.value?);
        let caught_up = |mechanism, from, held: &[Held]| {
            Fact::CaughtUp(Arrival { mechanism, from, write: writer(held), dropped: None })
        };
        let recovery = |mark: &Mark| {
            let fact = match &mark.change {
                Change::Replaced(op) => Fact::Replaced(*op),
                Change::Repaired(repair) if words.merges(repair) => Fact::Told(texts::merged_to(
                    words.node(mark.node),
                    state_text(run, values, &repair.values[2]),
                )),
                Change::Repaired(repair) => caught_up(repair.mechanism, repair.from, &repair.values[2]),
                Change::RepairedItself(held) => caught_up(Mechanism::ReadRepair, mark.node, held),
                _ => return None,
            };
            Some(step(mark, fact))
        };
        let mut recoveries: Vec<Step> = marks().filter_map(recovery).collect();
        // The first one after each repair speaks for the others, unless they change what the user reads later.
        let is_read_later = |step: &Step| {
            let mut reads =
                requests(run, values).filter(|one| !is_write(one) && one.returned >= Some(step.at));
            matches!(step.fact, Fact::CaughtUp(..))
                && reads.any(|read| run.sources(read).into_iter().any(|node| Some(node) == step.node()))
        };
        recoveries.dedup_by(|later, first| phase(later.at) == phase(first.at) && !is_read_later(later));
        let has_recovered = recoveries.last().is_some_and(|step| Some(step.at) >= healed);
        let in_flight = || {
            let (mark, repair) =
                self.repairs(run).find(|(mark, repair)| (repair.sent..mark.at).contains(&now))?;
            Some(texts::is_catching_up(
                words.node(mark.node),
                mechanism_name(run, repair.mechanism, repair.from, repair.sent),
            ))
        };
        let stale = || {
            let is_missed = latest(run, values)[0].is_some_and(|write| Some(write.invoked) < healed);
            old_replicas(run, values)
                .next()
                .filter(|_| is_missed)
                .map(|copy| texts::is_still_stale(words.node(copy.node)))
        };
        let present = (!has_recovered).then(|| in_flight().or_else(stale)).flatten();
        let present = present.map(|text| Step::state(now, Fact::Present(text, None)));
        steps.extend(recoveries.into_iter().chain(present.or(stuck)));
        steps
    }

    /// The caption if the key's recovery is newer than the user's last request. A loss or a conflict matters more.
    pub(super) fn recovery_caption(&self, side: Side, run: &Run) -> Option<Status> {
        let values = values(run).filter(|_| side == Side::A && !run.has_shops())?;
        let (News::Failed(op) | News::Read(op) | News::Written(op)) = news(run, values)? else {
            return None;
        };
        let (words, now, last) = (Words { run, values }, run.session.now(), run.operation(op)?);
        let marks = || {
            self.recent_marks(run)
                .filter(|mark| mark.event > last.invoked_event && mark.at >= run.last_change())
        };
        let of_repair = |mark: &Mark| match &mark.change {
            &Change::Replaced(op) if mark.at <= now && !is_confirmed(run.session.cluster(), op) => Some(
                texts::never_committed(whose(run, op)?, log_of_role(run.role_word()), words.node(mark.node)),
            ),
            Change::Repaired(repair) if repair.sent <= now => Some(words.repair(mark, repair)),
            _ => None,
        };
        let of_hint = |mark: &Mark| {
            let Change::Hint(Some((op, owner))) = mark.change else { return None };
            let is_current = mark.at <= now && last.outcome.is_success();
            is_current.then_some(texts::keeps_hint(words.node(mark.node), whose(run, op)?, words.node(owner)))
        };
        let text = marks().find_map(of_repair).or_else(|| marks().find_map(of_hint))?;
        Some(Status { text, ..Status::default() })
    }
}

impl Words<'_> {
    fn merges(&self, repair: &Repair) -> bool {
        repair.mechanism == Mechanism::Merge && self.values.history.content != Content::Register
    }

    fn repair(&self, mark: &Mark, repair: &Repair) -> String {
        let (node, from, has_arrived) =
            (self.node(mark.node), self.node(repair.from), mark.at <= self.run.session.now());
        let (mechanism, value) = (
            mechanism_name(self.run, repair.mechanism, repair.from, repair.sent),
            self.list(&repair.values[2]),
        );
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

    /// The nodes that have logged a write which hasn't succeeded, if they are a minority.
    fn minority(&self, request: &Operation, marks: &[Mark]) -> Option<Vec<NodeId>> {
        let is_logged = |mark: &&Mark| matches!(mark.change, Change::Logged(op) if op == request.id);
        let nodes: Vec<NodeId> = marks.iter().filter(is_logged).map(|mark| mark.node).collect();
        let is_minority = !nodes.is_empty() && 2 * nodes.len() <= self.values.copies.len();
        (is_minority && !request.outcome.is_success()).then_some(nodes)
    }
}
