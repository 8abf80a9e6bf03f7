//! Explains a stale read, and an overwritten write. In both, a request didn't see an earlier write.

use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::OpId;
use netsplit_sim::observe::lost_writes::Overwrite;
use netsplit_sim::protocol::Promise;
use netsplit_sim::trace::DropCause;

use super::loss::explain_loss;
use super::timestamps::explain_inversion;
use super::violation::violating;
use super::{texts, violation_of};
use crate::explain::finding::Finding;
use crate::explain::finding::bars::{Bar, Look};
use crate::explain::finding::evidence::Necessity;
use crate::explain::finding::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::stale::Miss;
use crate::units;

pub(super) fn explain_stale_read(run: &Run, op: OpId, necessity: &Necessity) -> Option<Finding> {
    let read = run.operation(op)?;
    if is_forged(run.session.cluster().history(), read) {
        return Some(violating(texts::LINEARIZABILITY_TITLE, explain_forgery(run, read)));
    }
    let (write, is_proof) = missed_write(run, read)?;
    let (client, finding) = (run.names.client(read.client), explain_missed(run, write, read, necessity)?);
    Some(match is_proof {
        true => {
            violating(texts::LINEARIZABILITY_TITLE, Finding { title: texts::read_stale(client), ..finding })
        }
        false => Finding { title: texts::stale(client), terms: texts::NO_PROOF.to_owned(), ..finding },
    })
}

/// The write by which a stale read is explained, and whether missing it violates linearizability.
pub(super) fn missed_write<'a>(run: &'a Run, read: &'a Operation) -> Option<(&'a Operation, bool)> {
    // Linearizability leaves the order of overlapping writes open. So the read violates it only if it misses a write
    // that began after the write of its own value had ended.
    let operations = &run.session.cluster().history().operations;
    let is_proof = |write: &&Operation| match read.outcome {
        Outcome::Read(None) => true,
        Outcome::Read(value) => {
            let mut sources = operations
                .iter()
                .filter(|one| one.call.key() == read.call.key() && one.call.writes() == value);
            sources.all(|one| is_acknowledged(one) && one.returned_event < write.invoked_event)
        }
        _ => false,
    };
    let proof = run.missed_writes(read, usize::MAX).find(is_proof);
    Some((proof.or_else(|| run.missed_writes(read, usize::MAX).next())?, proof.is_some()))
}

/// Its title lacks the guarantee.
pub(super) fn explain_forgery(run: &Run, read: &Operation) -> Finding {
    Finding {
        title: texts::read_made_up(run.names.client(read.client)),
        bars: vec![Bar::of_request(run, read, Look::Stale)],
        says: texts::MADE_UP.to_owned(),
        ..violation_of(Promise::Linearizable)
    }
}

/// The bars and the sentence for a read that missed a write.
pub(super) fn explain_missed(
    run: &Run,
    write: &Operation,
    read: &Operation,
    necessity: &Necessity,
) -> Option<Finding> {
    let (source, miss) = (run.source_of(read), proven_miss(run, write, read, necessity));
    let mut finding = match (source.and_then(|source| explain_inversion(run, source, write)), &miss) {
        (Some(inversion), _) => inversion,
        (_, Some(Miss::Lost(lost))) => {
            Finding { short_title: None, ..explain_loss(run, write.id, Some(*lost))? }
        }
        _ => {
            let gap = write.returned.filter(|at| is_acknowledged(write) && *at <= read.invoked);
            let gap = gap.map(|at| match at == read.invoked {
                true => texts::READ_BEGAN_IMMEDIATELY.to_owned(),
                false => texts::read_began_after(units::span(read.invoked.since(at))),
            });
            // Values are numbered when they are sent, which isn't always the order in which they take effect.
            let order = source.filter(|source| source.id > write.id).map(|source| {
                let [newer, older] =
                    [write, source].map(|one| run.value_name(one.call.key(), one.call.writes()));
                texts::sent_first_but_newer(newer, older)
            });
            let sentences: Vec<String> = [gap, miss.as_ref().map(|miss| run.describe_miss(miss)), order]
                .into_iter()
                .flatten()
                .collect();
            let mut bars = miss.as_ref().map_or_else(Vec::new, |miss| bars_of(run, write, read, miss));
            bars.push(Bar::of_request(run, write, Look::Plain));
            Finding { bars, says: sentences.join(" "), ..Finding::default() }
        }
    };
    finding.bars.push(Bar::of_stale_read(run, read));
    finding.causes.extend(miss.map(|miss| Cause::Missed { write: write.id, read: read.id, miss }));
    Some(Finding { guarantee: Some(Promise::Linearizable), ..finding })
}

pub(super) fn explain_overwrite(run: &Run, overwrite: Overwrite, necessity: &Necessity) -> Option<Finding> {
    let (loser, winner) = (run.operation(overwrite.op)?, run.operation(overwrite.by)?);
    let (first, second) = if loser.id < winner.id { (loser, winner) } else { (winner, loser) };
    let miss = proven_miss(run, first, second, necessity)
        .filter(|miss| matches!(miss, Miss::Lag(_) | Miss::Dropped(..)));
    let mut bars = Vec::from_iter(miss.as_ref().and_then(|miss| bar_of(run, first, second, miss)));
    bars.extend([loser, winner].map(|write| Bar::of_request(run, write, Look::Plain)));
    bars.push(Bar::new(
        Step::new(run, overwrite.event, Fact::Overwritten(overwrite)).on(overwrite.node),
        Look::Lost,
    ));
    let [lost, kept] = [loser, winner].map(|write| run.value_name(write.call.key(), write.call.writes()));
    Some(Finding {
        title: texts::write_is_overwritten(run.names.client(loser.client)),
        bars,
        says: texts::last_write_wins(run.names.client(winner.client), kept, lost)
            + if loser.returned_event < winner.invoked_event { texts::IN_SEQUENCE } else { "" },
        terms: texts::OVERWRITING_IS_EXPECTED.to_owned(),
        ..violation_of(Promise::NoLostWrites)
    })
}

/// The replays overrule the trace. A message that was lost is no cause if the anomaly also happens without any fault, and lag is
/// none if it needs one.
fn proven_miss(run: &Run, write: &Operation, later: &Operation, necessity: &Necessity) -> Option<Miss> {
    fn checked(miss: Miss, necessity: &Necessity) -> Miss {
        match miss {
            Miss::Cached(Some(earlier)) => Miss::Cached(Some(Box::new(checked(*earlier, necessity)))),
            Miss::Dropped([_, node], ..) if *necessity == Necessity::Anyway => Miss::Lacking(node),
            Miss::Lag(node) if !necessity.blamed().is_empty() => Miss::Lacking(node),
            miss => miss,
        }
    }
    Some(checked(run.miss(write, later)?, necessity))
}

/// A cached read also has the bar of the read that filled the cache, and the reason why that one was stale.
fn bars_of(run: &Run, write: &Operation, read: &Operation, miss: &Miss) -> Vec<Bar> {
    let Miss::Cached(earlier) = miss else { return Vec::from_iter(bar_of(run, write, read, miss)) };
    let source = run.session.cluster().cache_source(read).filter(|one| one.call.kind() == CallKind::Read);
    let cause = source.zip(earlier.as_deref()).and_then(|(source, miss)| bar_of(run, write, source, miss));
    cause.into_iter().chain(source.map(|source| Bar::of_request(run, source, Look::Plain))).collect()
}

fn bar_of(run: &Run, write: &Operation, later: &Operation, miss: &Miss) -> Option<Bar> {
    match *miss {
        Miss::Failover(ref one) => Bar::of_takeover(run, one.new, one.at),
        Miss::Deposed([_, new], at) => Bar::of_takeover(run, new, at),
        Miss::Dropped([from, to], at, why) => {
            let faults = Faults::during(run, write.invoked, at);
            let fault = match why {
                DropCause::Cut => faults.cut(from.into(), to.into()),
                DropCause::NodeDown => faults.stopped(to.into()),
                DropCause::Loss => faults.message_loss(),
                DropCause::Hand | DropCause::Busy => None,
            };
            fault.map(|fault| Bar::of_fault(run, fault))
        }
        Miss::Lag(node) => {
            let step = Step::new(run, later.invoked_event, Fact::Lag(write.id)).on(node);
            later.returned.map(|to| Bar { from: write.invoked, to, ..Bar::new(step, Look::Lag) })
        }
        Miss::Cached(_) | Miss::Lost(_) | Miss::Wiped(_) | Miss::Lacking(_) => None,
    }
}
