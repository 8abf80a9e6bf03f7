//! Decides which result of the user's requests matters most now. The caption states it, and the offer responds to it.

use netsplit_sim::frame::Status;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::OpId;

use super::close_call::CloseCall;
use super::values;
use crate::state::run::Run;
use crate::state::run::values::copies::KeyCopy;
use crate::state::run::values::{Look, Loss, Values};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum News {
    Pending(OpId),
    Failed(OpId),
    Lost(Loss),
    StaleRead(OpId),
    /// A replica keeps several values. The operation is the latest write.
    Siblings(OpId),
    /// Replicas have different values, and neither write has seen the other.
    Conflict,
    Read(OpId),
    Written(OpId),
    /// See [`CloseCall`].
    Survived(OpId),
}

/// The user's requests for the watched key, in order.
pub(super) fn requests<'a>(
    run: &'a Run,
    values: &'a Values,
) -> impl DoubleEndedIterator<Item = &'a Operation> {
    values.history.requests.iter().filter_map(|op| run.operation(*op))
}

pub(super) fn is_write(request: &&Operation) -> bool {
    request.call.kind() != CallKind::Read
}

/// The user's latest write, and the latest read if it came after that.
pub(super) fn latest<'a>(run: &'a Run, values: &'a Values) -> [Option<&'a Operation>; 2] {
    [requests(run, values).rfind(is_write), requests(run, values).next_back().filter(|last| !is_write(last))]
}

/// The old copies that a read could reach.
pub(super) fn old_replicas<'a>(run: &'a Run, values: &'a Values) -> impl Iterator<Item = &'a KeyCopy> {
    values
        .copies
        .iter()
        .filter(|copy| copy.look() == Look::Old && run.frame.nodes[copy.node.index()].status != Status::Down)
}

/// Whether some running replica or some cache misses an acknowledged write.
pub(super) fn has_old_copy(run: &Run) -> bool {
    values(run).is_some_and(|values| {
        let mut cached = run
            .frame
            .clients
            .iter()
            .flat_map(|client| values.history.cached(run.session.cluster(), client.id));
        old_replicas(run, values).next().is_some()
            || has_conflict(values)
            || cached.any(|held| held.look == Look::Old)
    })
}

fn has_conflict(values: &Values) -> bool {
    let is_rival = |copy: &&KeyCopy| {
        copy.look() == Look::Conflicting
            && !copy.has_siblings()
            && !copy.held[0].value.is_some_and(|value| value.is_forged())
    };
    values.copies.iter().filter(is_rival).count() > 1
}

/// `None` before the first request.
pub(super) fn news(run: &Run, values: &Values) -> Option<News> {
    let (last, [write, _]) = (requests(run, values).next_back()?, latest(run, values));
    let is_news = |loss: &Loss| write.is_some_and(|write| loss.event() > write.invoked_event);
    let loss = requests(run, values).rev().filter_map(|request| values.loss_of(request.id)).find(is_news);
    // The workload's own conflicts come and go too fast to read about.
    let write = write.filter(|_| !values.history.is_busy);
    Some(match (loss, write) {
        _ if last.returned.is_none() => News::Pending(last.id),
        _ if !last.outcome.is_success() || last.outcome == Outcome::NotSwapped => News::Failed(last.id),
        (Some(loss), _) => News::Lost(loss),
        (_, Some(write)) if values.copies.iter().all(KeyCopy::has_siblings) && !values.copies.is_empty() => {
            News::Siblings(write.id)
        }
        _ if values.history.is_stale(last.id) => News::StaleRead(last.id),
        (_, Some(write)) if values.copies.iter().any(KeyCopy::has_siblings) => News::Siblings(write.id),
        (_, Some(_)) if has_conflict(values) => News::Conflict,
        _ if CloseCall::of(run, values, last).is_some() => News::Survived(last.id),
        _ if is_write(&last) => News::Written(last.id),
        _ => News::Read(last.id),
    })
}

/// Whether the latest read began before the latest write had its response.
pub(super) fn read_overlaps_write(run: &Run, values: &Values) -> bool {
    matches!(latest(run, values), [Some(write), Some(read)] if write.returned_event > read.invoked_event)
}
