//! The content of the “Why?” panel: the fault and the operations as bars, a title and a sentence.

use netsplit_scenario::metrics::lost_writes::{LossCause, LostWrite, is_acknowledged};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::bars::{Bar, Look};
use super::necessity::necessity;
use super::timestamps::explain_inversion;
use super::violation::{explain_violation, source_of};
use super::{Why, texts, witness};
use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::causes::faults::{Fault, Faults};
use crate::run::causes::losses::Failover;
use crate::run::side::Side;
use crate::workspace::Workspace;
use crate::{describe, units};

#[derive(Debug, Default)]
pub struct Explanation {
    pub title: String,
    /// Numbered from 1, in the order in which they begin.
    pub bars: Vec<Bar>,
    pub says: String,
    /// A sentence that says whether these settings rule it out.
    pub terms: String,
    /// The guarantee that would rule it out. `None` for an unserved request.
    pub(super) guarantee: Option<Promise>,
}

pub(super) const GUARANTEES: [(Promise, &str, &str); 13] = [
    (Promise::Linearizable, texts::LINEARIZABILITY_TITLE, texts::LINEARIZABILITY),
    (Promise::ReadYourWrites, texts::READ_YOUR_WRITES_TITLE, texts::READ_YOUR_WRITES),
    (Promise::MonotonicReads, texts::MONOTONIC_READS_TITLE, texts::MONOTONIC_READS),
    (Promise::NoLostWrites, texts::DURABILITY_TITLE, texts::DURABILITY),
    (Promise::Converges, texts::CONVERGENCE_TITLE, texts::CONVERGENCE),
    (Promise::ReadAtomic, texts::READ_ATOMICITY_TITLE, texts::READ_ATOMICITY),
    (Promise::Agreement, texts::AGREEMENT_TITLE, texts::AGREEMENT),
    (Promise::Fencing, texts::FENCING_TITLE, texts::FENCING),
    (Promise::MutualExclusion, texts::MUTUAL_EXCLUSION_TITLE, texts::MUTUAL_EXCLUSION),
    (Promise::DeliveryOrder, texts::DELIVERY_ORDER_TITLE, texts::DELIVERY_ORDER),
    (Promise::ConsistentSnapshot, texts::SNAPSHOT_TITLE, texts::SNAPSHOT),
    (Promise::NoRetraction, texts::NO_RETRACTION_TITLE, texts::NO_RETRACTION),
    (Promise::ClockCondition, texts::CLOCK_CONDITION_TITLE, texts::CLOCK_CONDITION),
];

impl Why {
    /// `None` while the run is being replayed, or if the panel is closed or about the other run.
    pub fn explanation(&mut self, workspace: &mut Workspace, side: Side) -> Option<Explanation> {
        let subject = self.open.filter(|open| open.side == side && !workspace.clock.rebuilding)?.subject;
        self.explain(&mut workspace.runs[side], side, subject)
    }

    /// Explains a subject as of the playhead, whether the panel is open or not.
    pub(crate) fn explain(&mut self, run: &mut Run, side: Side, subject: Subject) -> Option<Explanation> {
        let mut explanation = match subject {
            Subject::StaleRead(op) => explain_stale_read(run, op),
            Subject::LostWrite(op) => explain_loss(run, op),
            Subject::OverwrittenWrite(op) => {
                let by =
                    run.session.lost_writes().overwritten.iter().find(|one| one.op == op).map(|one| one.by);
                explain_overwrite(run, op, by?)
            }
            Subject::Unserved(op) => explain_unserved(run, op),
            Subject::Violation(checker) => {
                let until = witness(run, checker)?.at.unwrap_or(run.session.now());
                let (question, known) =
                    ((checker, until, run.session.edit_revision()), &mut self.necessity[side]);
                known.take_if(|(asked, _)| *asked != question);
                let find = || (question, necessity(run.session.scenario(), checker, until));
                let necessity = &known.get_or_insert_with(find).1;
                explain_violation(run, checker, necessity)
            }
        }?;
        super::bars::arrange(&mut explanation.bars, run.session.now());
        Some(explanation)
    }
}

pub(super) fn explain_loss(run: &mut Run, op: OpId) -> Option<Explanation> {
    let lost = run.session.lost_writes().discarded.iter().find(|lost| lost.op == op).copied();
    let write = run.operation(op)?;
    let (client, name) = (run.names.client(write.client), |node: NodeId| run.place_name(node.into()));
    let mut overwrites = run.session.cluster().overwrites().iter();
    let winner = lost.and_then(|lost| overwrites.find(|one| (one.op, one.event) == (op, lost.event)));
    if let Some((bars, says)) = winner.and_then(|one| explain_inversion(run, run.operation(one.by)?, write)) {
        let title = texts::write_is_lost(client);
        return Some(Explanation { title, bars, says, ..violation_of(run, Promise::NoLostWrites) });
    }
    let end = lost.map_or(run.session.now(), |lost| run.time_of(lost.event));
    let mut bars = vec![Bar::of_operation(run, write, Look::Plain)];
    let mut says = lost.map(|lost| texts::sentence(run.loss_reason(&lost))).unwrap_or_default();
    if let Some(Failover { old, new, at, accepted_afterwards }) =
        run.failover(write, lost.as_ref(), &run.takeovers())
    {
        let role = run.leader_word().unwrap_or(texts::PRIMARY);
        let faults = Faults::during(run, at.min(write.invoked), at);
        bars.extend(faults.between(old.into(), new.into()).map(Bar::of_fault));
        bars.push(Bar::of_node(run, new, Look::Plain, at, texts::takes_over(role)));
        says = if accepted_afterwards {
            texts::accepted_after_failover(
                name(old),
                units::span(run.origin(write)?.0.since(at)),
                name(new),
                role,
            )
        } else {
            texts::lagged_at_failover(name(new), role)
        };
    } else {
        bars.extend(lost.and_then(|lost| fault_behind(run, &lost)).map(Bar::of_fault));
    }
    let title = match lost {
        Some(lost) => {
            let what = if lost.cause == LossCause::Outdated {
                texts::KEEPS_OLDER_VALUE
            } else {
                texts::LOSES_THE_WRITE
            };
            bars.push(Bar::of_node(run, lost.node, Look::Lost, end, what.to_owned()));
            texts::write_is_lost(client)
        }
        None => {
            run.writes_to_discard().filter(|(_, writes)| writes.contains(&op))?;
            bars[0].look = Look::Lost;
            texts::write_will_be_lost(client, run.will_or_may())
        }
    };
    Some(Explanation { title, bars, says, ..violation_of(run, Promise::NoLostWrites) })
}

/// The crash or the wipe that destroyed a write, or the Byzantine node that never stored it.
fn fault_behind(run: &Run, lost: &LostWrite) -> Option<Fault> {
    let (node, end) = (run.wiped_node(lost).unwrap_or(lost.node), run.time_of(lost.event));
    let begin = run.operation(lost.op)?.invoked;
    let played = run.session.played_scenario();
    let step = played.script.iter().rfind(|step| match step.action {
        StepAction::Do(Action::Wipe(of) | Action::CrashUnsynced(of)) => {
            of == node && (begin..=end).contains(&step.at)
        }
        StepAction::Do(Action::Lie(of, _)) => of == node && step.at <= end,
        _ => false,
    })?;
    run.fault_of_step(step)
}

/// Says whether these settings provide a guarantee.
pub(super) fn violation_of(run: &Run, guarantee: Promise) -> Explanation {
    let terms = run.session.expectation(guarantee.checker());
    Explanation { terms, guarantee: Some(guarantee), ..Explanation::default() }
}

/// The newer writes of its key that were acknowledged before a read began, in the order of their calls.
fn missed_writes<'a>(run: &'a Run, read: &Operation) -> Vec<&'a Operation> {
    let operations = &run.session.cluster().history().operations[..read.id.index()];
    let source = source_of(run, read).filter(|source| is_acknowledged(source));
    let is_later =
        |write: &Operation| source.is_some_and(|source| source.returned_event < write.invoked_event);
    let is_missed = |write: &&Operation| {
        is_acknowledged(write)
            && write.call.key() == read.call.key()
            && write.returned_event < read.invoked_event
            && (write.version > read.version || is_later(write))
    };
    operations.iter().filter(|_| read.call.kind() == CallKind::Read).filter(is_missed).collect()
}

fn explain_stale_read(run: &Run, op: OpId) -> Option<Explanation> {
    let read = run.operation(op)?;
    let (missed, client) = (missed_writes(run, read), run.names.client(read.client));
    // Linearizability leaves the order of overlapping writes open. So the read violates it only if it misses a write
    // that began after the write of its own value had ended.
    let operations = &run.session.cluster().history().operations;
    let is_proof = |write: &&&Operation| match read.outcome {
        Outcome::Read(None) => true,
        Outcome::Read(value) => {
            let mut sources = operations
                .iter()
                .filter(|one| one.call.key() == read.call.key() && one.call.writes() == value);
            sources.all(|one| is_acknowledged(one) && one.returned_event < write.invoked_event)
        }
        _ => false,
    };
    let proof = missed.iter().find(is_proof);
    let write = *proof.or(missed.first())?;
    let mut stale = Bar::of_operation(run, read, Look::Stale);
    stale.text += &texts::behind(missed.len());
    let (mut bars, says) = match source_of(run, read).and_then(|source| explain_inversion(run, source, write))
    {
        Some(inversion) => inversion,
        None => (
            why_missed(run, write, read)
                .into_iter()
                .chain([Bar::of_operation(run, write, Look::Plain)])
                .collect(),
            texts::read_began_after(units::span(read.invoked.since(write.returned?))),
        ),
    };
    bars.push(stale);
    let violation = Explanation { bars, says, ..violation_of(run, Promise::Linearizable) };
    Some(match proof {
        Some(_) => Explanation { title: texts::stale_and_violated(client), ..violation },
        None => Explanation { title: texts::stale(client), terms: texts::NO_PROOF.to_owned(), ..violation },
    })
}

/// The reason why a write missed the replica that served a later request: a fault, or else replication lag.
pub(super) fn why_missed(run: &Run, write: &Operation, later: &Operation) -> Option<Bar> {
    let ((_, origin), end) = (run.origin(write)?, later.returned?);
    let lag = |text, place| {
        Some(Bar { look: Look::Lag, ..Bar::of_fault(Fault { from: write.invoked, to: end, text, place }) })
    };
    let Some(asked) = later.node else {
        return lag(texts::cache_is_old(run.names.client(later.client)), Some([later.client.into(); 2]));
    };
    // The node that was asked may have passed the request on to another replica.
    let has_it = run.applied(write, later.invoked).any(|(_, node)| node == asked);
    let faults = Faults::during(run, write.invoked, end);
    if has_it || run.session.is_sharded() {
        let holders: Vec<NodeId> = run.applied(write, later.invoked).map(|(_, node)| node).collect();
        let mut lacking = run.frame.nodes.iter().filter(|node| !holders.contains(&node.id));
        let fault = lacking.find_map(|node| faults.between(origin.into(), node.id.into()));
        return fault
            .or_else(|| faults.delay())
            .map(Bar::of_fault)
            .or_else(|| lag(texts::LAG.to_owned(), None));
    }
    let (ends, name) = ([origin, asked].map(Endpoint::from), run.place_name(asked.into()));
    match faults.between(ends[0], ends[1]) {
        Some(fault) => Some(Bar::of_fault(Fault { text: texts::so_cant_reach(&fault.text, name), ..fault })),
        None => faults.delay().map(Bar::of_fault).or_else(|| lag(texts::lag_to(name), Some(ends))),
    }
}

fn explain_overwrite(run: &Run, op: OpId, by: OpId) -> Option<Explanation> {
    let (loser, winner) = (run.operation(op)?, run.operation(by)?);
    let [client, other] = [loser, winner].map(|write| run.names.client(write.client));
    let (mut overwritten, mut kept) =
        (Bar::of_operation(run, loser, Look::Lost), Bar::of_operation(run, winner, Look::Plain));
    overwritten.text += texts::THEN_OVERWRITTEN;
    kept.text += texts::NEWER_TIMESTAMP;
    Some(Explanation {
        title: texts::write_is_overwritten(client),
        bars: why_missed(run, loser, winner).into_iter().chain([overwritten, kept]).collect(),
        says: texts::last_write_wins(other),
        terms: texts::OVERWRITING_IS_EXPECTED.to_owned(),
        guarantee: Some(Promise::NoLostWrites),
    })
}

fn explain_unserved(run: &Run, op: OpId) -> Option<Explanation> {
    let request = run.operation(op)?;
    let (client, kind) = (run.names.client(request.client), describe::call_kind(request.call.kind()));
    let took = units::span(request.returned.unwrap_or(run.session.now()).since(request.invoked));
    let (title, outcome) = match request.outcome {
        Outcome::Pending => (texts::is_waiting(client, kind, took), String::new()),
        Outcome::Refused(why) => {
            (texts::was_refused(client, kind), texts::refusal(describe::wording::reason(why)))
        }
        Outcome::Unknown(why) if !describe::wording::is_timeout(why) => {
            (texts::has_no_result(client, kind), texts::refusal(describe::wording::reason(why)))
        }
        Outcome::Unknown(_) if request.call.kind() == CallKind::Read => {
            (texts::timed_out(client, kind, took), String::new())
        }
        Outcome::Unknown(_) => (texts::timed_out(client, kind, took), texts::outcome_unknown(client)),
        _ => (texts::was_slow(client, kind, took), String::new()),
    };
    let mut bars = vec![Bar::of_operation(run, request, Look::Failed)];
    let says = match run.obstacle(request) {
        Some(obstacle) => {
            let since = obstacle.fault.as_ref().map_or(Time::ZERO, |fault| fault.from).max(request.invoked);
            let until = request.returned.unwrap_or(Time::MAX);
            let stuck = |(node, what)| Bar { to: until, ..Bar::of_node(run, node, Look::Plain, since, what) };
            bars.extend(obstacle.stuck.map(stuck));
            bars.splice(0..0, obstacle.fault.map(Bar::of_fault));
            texts::not_served_because(obstacle.reason)
        }
        None => {
            bars.splice(0..0, run.faults_during(request).latest().map(Bar::of_fault));
            let is_first_election = run.is_before_first_leader(request.invoked);
            let says = if is_first_election { texts::NO_LEADER_YET } else { texts::NO_RESULT_IN_TIME };
            says.to_owned()
        }
    };
    Some(Explanation {
        title,
        bars,
        says: says + &outcome,
        terms: texts::ONLY_AVAILABILITY.to_owned(),
        guarantee: None,
    })
}
