//! The answer to “Why?”: the fault and the operations as bars, a title and a sentence.

use netsplit_checkers::Witness;
use netsplit_scenario::metrics::lost_writes::{LossCause, LostWrite, is_acknowledged};
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::request_trace::{Fate, Hop, spread};
use netsplit_sim::action::Action;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;
use netsplit_sim::trace::DropCause;

use super::bars::{Bar, Look};
use super::blame::blame;
use super::necessity::{Necessity, necessity};
use super::shard::explain_shard;
use super::symptom::Symptom;
use super::timestamps::explain_inversion;
use super::unserved::explain_unserved;
use super::violation::{explain_violation, source_of};
use super::{Why, question, texts, witness};
use crate::state::run::Run;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::faults::{Fault, Faults};
use crate::state::run::causes::losses::Failover;
use crate::state::run::causes::{Subject, Wait};
use crate::state::run::side::Side;
use crate::units;

#[derive(Clone, Debug, Default)]
pub struct Explanation {
    pub title: String,
    /// In the order in which they begin.
    pub bars: Vec<Bar>,
    pub says: String,
    /// A sentence that says whether these settings rule it out.
    pub terms: String,
    /// The guarantee that would rule it out. `None` for an unserved request.
    pub(super) guarantee: Option<Promise>,
    /// The faults that it blames.
    pub(crate) necessity: Necessity,
    /// The links that it says a request waits for.
    pub waits: Vec<Wait>,
    /// The evidence for an unserved request's reason.
    pub causes: Vec<Cause>,
}

pub(crate) const GUARANTEES: [(Promise, &str, &str); 13] = [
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
    /// Explains a subject as of the playhead.
    pub(crate) fn explain(&mut self, run: &mut Run, side: Side, subject: Subject) -> Option<Explanation> {
        let (question, known) = (question(run, subject), &mut self.necessity[side]);
        known.take_if(|(asked, _)| *asked != question);
        let find = || match subject {
            // A shard's state already names its faults, so it needs no replays.
            Subject::Shard(_) => (question, Necessity::Unknown),
            _ => (question, necessity(run, Symptom::of(run, subject), question.1)),
        };
        let necessity = &known.get_or_insert_with(find).1;
        let mut explanation = match subject {
            Subject::StaleRead(op) => explain_stale_read(run, op, necessity),
            Subject::LostWrite(op) => explain_loss(run, op),
            Subject::OverwrittenWrite(op) => {
                let by =
                    run.session.lost_writes().overwritten.iter().find(|one| one.op == op).map(|one| one.by);
                explain_overwrite(run, op, by?, necessity)
            }
            Subject::Unserved(op) => explain_unserved(run, op, necessity),
            Subject::Violation(checker) => explain_violation(run, checker, necessity),
            Subject::Shard(key) => explain_shard(run, key),
        }?;
        if let Some(guarantee) = explanation.guarantee.filter(|_| explanation.terms.is_empty()) {
            explanation.terms = expectation(run, subject, question.1, guarantee, necessity)?;
        }
        blame(run, subject, &mut explanation, necessity);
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
        return Some(Explanation { title, bars, says, ..violation_of(Promise::NoLostWrites) });
    }
    let end = lost.map_or(run.session.now(), |lost| run.time_of(lost.event));
    let mut bars = vec![Bar::of_operation(run, write, Look::Plain)];
    let mut says = lost.map(|lost| texts::sentence(run.loss_reason(&lost))).unwrap_or_default();
    if let Some(Failover { old, new, at, accepted_afterwards, .. }) =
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
    Some(Explanation { title, bars, says, ..violation_of(Promise::NoLostWrites) })
}

/// The crash or the wipe that destroyed a write, or the Byzantine node that never stored it.
fn fault_behind(run: &Run, lost: &LostWrite) -> Option<Fault> {
    let (node, end) =
        (lost.wiped_holder(run.session.cluster()).unwrap_or(lost.node), run.time_of(lost.event));
    let begin = run.operation(lost.op)?.invoked;
    let played = run.session.played_scenario();
    let step = played.script.iter().rfind(|step| match step.action {
        StepAction::Do(Action::Wipe(of) | Action::CrashUnsynced(of)) => {
            of == node && (begin..=end).contains(&step.at)
        }
        StepAction::Do(Action::Crash(of)) => {
            of == node && !run.session.cluster().is_persistent(of) && (begin..=end).contains(&step.at)
        }
        StepAction::Do(Action::Lie(of, _)) => of == node && step.at <= end,
        _ => false,
    })?;
    run.fault_of_step(step)
}

/// [`Why::explain`] adds whether the settings provided the guarantee.
pub(super) fn violation_of(guarantee: Promise) -> Explanation {
    Explanation { guarantee: Some(guarantee), ..Explanation::default() }
}

/// Whether the anomaly was to be expected when it happened. It names no fault that the replays have cleared.
fn expectation(
    run: &mut Run,
    subject: Subject,
    known: Time,
    guarantee: Promise,
    necessity: &Necessity,
) -> Option<String> {
    let witness = match subject {
        Subject::StaleRead(op) | Subject::LostWrite(op) => Witness {
            operations: vec![op],
            nodes: Vec::new(),
            event: None,
            at: Some(known),
            sentence: String::new(),
        },
        _ => witness(run, guarantee.checker())?.clone(),
    };
    let is_cleared = |step| *necessity != Necessity::Unknown && !necessity.blamed().contains(&step);
    Some(run.session.expectation_without(guarantee.checker(), &witness, &is_cleared))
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
            && (is_later(write) || run.is_newer(write, read))
    };
    operations.iter().filter(|_| read.call.kind() == CallKind::Read).filter(is_missed).collect()
}

fn explain_stale_read(run: &Run, op: OpId, necessity: &Necessity) -> Option<Explanation> {
    let read = run.operation(op)?;
    let (missed, client) = (missed_writes(run, read), run.names.client(read.client));
    if is_forged(run.session.cluster().history(), read) {
        return Some(Explanation {
            title: texts::is_violated(texts::LINEARIZABILITY_TITLE, texts::read_made_up(client)),
            bars: vec![Bar::of_operation(run, read, Look::Stale)],
            says: texts::MADE_UP.to_owned(),
            ..violation_of(Promise::Linearizable)
        });
    }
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
            why_missed(run, write, read, necessity)
                .into_iter()
                .chain([Bar::of_operation(run, write, Look::Plain)])
                .collect(),
            texts::read_began_after(units::span(read.invoked.since(write.returned?))),
        ),
    };
    bars.push(stale);
    let violation = Explanation { bars, says, ..violation_of(Promise::Linearizable) };
    Some(match proof {
        Some(_) => Explanation { title: texts::stale_and_violated(client), ..violation },
        None => Explanation { title: texts::stale(client), terms: texts::NO_PROOF.to_owned(), ..violation },
    })
}

/// The reason why a write missed the replicas that served a later request: a fault that lost one of its messages, or else
/// replication lag.
pub(super) fn why_missed(
    run: &Run,
    write: &Operation,
    later: &Operation,
    necessity: &Necessity,
) -> Option<Bar> {
    let ((_, origin), end) = (run.origin(write)?, later.returned?);
    let lag = |text, place| {
        Some(Bar { look: Look::Lag, ..Bar::of_fault(Fault { from: write.invoked, to: end, text, place }) })
    };
    if later.node.is_none() {
        return lag(texts::cache_is_old(run.names.client(later.client)), Some([later.client.into(); 2]));
    }
    let holders: Vec<Endpoint> = run.applied(write, later.invoked).map(|(_, node)| node.into()).collect();
    let trace = run.request_trace(later.id);
    let path = trace.iter().flat_map(|trace| trace.critical_hops()).map(|hop| hop.to);
    let mut lacking: Vec<Endpoint> = path.filter(|to| to.node().is_some() && !holders.contains(to)).collect();
    lacking.dedup();
    let hops = spread(run.session.cluster(), write.id, end).unwrap_or_default();
    let faults = Faults::during(run, write.invoked, end);
    let lost_to_fault = |hop: &Hop| {
        let Fate::Lost { why, .. } = hop.fate else { return None };
        let fault = match why {
            DropCause::Cut => faults.cut(hop.from, hop.to),
            DropCause::NodeDown => faults.stopped(hop.to),
            DropCause::Loss => faults.message_loss(),
            DropCause::Hand | DropCause::Busy => None,
        }?;
        Some(Fault { text: texts::so_didnt_reach(&fault.text, run.place_name(hop.to)), ..fault })
    };
    let mut to_lacking = hops.iter().filter(|hop| lacking.contains(&hop.to) && !necessity.is_faultless());
    match (to_lacking.find_map(lost_to_fault), &lacking[..]) {
        (Some(fault), _) => Some(Bar::of_fault(fault)),
        // A script may have received the write, and then ignored or forgotten it.
        (None, _) if run.is_scripted() => None,
        (None, &[replica]) => lag(texts::lag_to(run.place_name(replica)), Some([origin.into(), replica])),
        (None, _) => lag(texts::LAG.to_owned(), None),
    }
}

fn explain_overwrite(run: &Run, op: OpId, by: OpId, necessity: &Necessity) -> Option<Explanation> {
    let (loser, winner) = (run.operation(op)?, run.operation(by)?);
    let [client, other] = [loser, winner].map(|write| run.names.client(write.client));
    let (mut overwritten, mut kept) =
        (Bar::of_operation(run, loser, Look::Lost), Bar::of_operation(run, winner, Look::Plain));
    overwritten.text += texts::THEN_OVERWRITTEN;
    kept.text += texts::NEWER_TIMESTAMP;
    Some(Explanation {
        title: texts::write_is_overwritten(client),
        bars: why_missed(run, loser, winner, necessity).into_iter().chain([overwritten, kept]).collect(),
        says: texts::last_write_wins(other)
            + if loser.returned_event < winner.invoked_event { texts::IN_SEQUENCE } else { "" },
        terms: texts::OVERWRITING_IS_EXPECTED.to_owned(),
        guarantee: Some(Promise::NoLostWrites),
        ..Explanation::default()
    })
}
