//! Describes the protocol's cost while there are no faults: stale reads, or the path that recent writes took.

use netsplit_scenario::request_trace::{RequestTrace, Spent};
use netsplit_sim::ids::{Endpoint, OpId};
use netsplit_sim::time::Span;

use super::claim::{Claim, Link};
use super::damage::overwritten;
use super::sharding_code::SHARDING;
use super::{Status, Tone, texts};
use crate::map::round_trip::{RoundTrip, Write};
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::stale::Miss;
use crate::units;

/// A shorter wait isn't worth a sentence, even if it is most of a write's latency.
const NOTICEABLE: Span = Span::from_ms(1);
/// The most nodes of a write's path that are listed.
const LISTED: usize = 5;

/// The thing that the user is looking at. Ordinary stale reads and races come and go, and mustn't interrupt it.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Context {
    Nothing,
    Drag,
    /// The table of two designs has counted them over a longer time.
    Table,
}

/// `writes` has a recent write of each client, the slowest first.
pub(super) fn steady_state(run: &Run, context: Context, writes: &[Write]) -> Status {
    let (stale, is_after_drag) = (run.account.stale.last().copied(), context == Context::Drag);
    let why = stale.map(Subject::StaleRead);
    if let Some(op) = stale.filter(|_| context == Context::Nothing) {
        return why_stale(run, op).about(why);
    }
    if let Some(overwritten) =
        overwritten(run, &run.account.damage.raced, false).filter(|_| context == Context::Nothing)
    {
        return overwritten;
    }
    if let Some(scans) = SHARDING.get().and_then(|code| (code.scans)(run)).filter(|_| !is_after_drag) {
        return Status::new(Tone::Plain, scans).about(why);
    }
    let layout = |run: &Run| SHARDING.get().and_then(|code| (code.layout)(run));
    let Some(slowest) = writes.first() else {
        return layout(run).unwrap_or_else(|| Claim::NoRecentWrite.status(run, Vec::new())).about(why);
    };
    if let Some(text) = long_wait(run, &slowest.trace).filter(|_| !is_after_drag) {
        return Status::new(Tone::Latency, text).about(why);
    }
    // With sharding, each key has its own path.
    if let Some(layout) = layout(run) {
        return layout.about(why);
    }
    let trip = slowest.limit.filter(|_| !run.session.is_sharded());
    let text = match trip {
        Some(trip) => round_trip(run, trip),
        None if writes.iter().all(|write| visited(&write.trace).len() == 1) => one_node(run).to_owned(),
        None => path(run, &slowest.trace),
    };
    Status { why, waits: trip.iter().map(|trip| trip.wait).collect(), ..Status::new(Tone::Latency, text) }
}

fn why_stale(run: &Run, op: OpId) -> Status {
    match run.why_stale(op).filter(|(_, miss)| !matches!(miss, Miss::Lacking(_))) {
        Some((write, miss)) => {
            Claim::Stale(Link::Because).status(run, vec![Cause::Missed { write, read: op, miss }])
        }
        None => Claim::Stale(Link::Alone).status(run, Vec::new()),
    }
}

/// Describes a write that spent most of its time at nodes, so that no round trip limits it.
fn long_wait(run: &Run, trace: &RequestTrace) -> Option<String> {
    let is_most =
        |spent: &Spent| trace.total(*spent) >= NOTICEABLE && 2 * trace.total(*spent).0 > trace.latency().0;
    let spent = [Spent::Queue, Spent::Disk, Spent::Waiting].into_iter().find(is_most)?;
    let longest =
        trace.parts.iter().filter(|part| part.kind.spent() == spent).max_by_key(|part| part.duration())?;
    let (client, time) = (run.names.client(trace.operation.client), units::span(trace.latency()));
    let place = run.place_name(longest.place);
    Some(match spent {
        Spent::Queue => texts::mostly_queued(client, time, place),
        Spent::Disk => texts::mostly_on_disk(client, time, place),
        _ => texts::mostly_waiting(client, time, place),
    })
}

/// Names a round trip, such as the one that the map highlights.
pub(crate) fn round_trip(run: &Run, trip: RoundTrip) -> String {
    let ([from, to], time, nodes) = (trip.wait.link, units::ms(trip.ms), run.voters().len());
    // The nodes of a remote site take turns at replying first, so the site is named instead.
    let site = |end: Endpoint| {
        run.site_of(end).filter(|_| end.node().is_some() && run.site_of(from) != run.site_of(to))
    };
    let name = |end: Endpoint| site(end).map_or(run.place_name(end), |site| run.names.site(site));
    let (sender, receiver) = (if trip.is_replication { run.place_name(from) } else { name(from) }, name(to));
    let role_of = |end: Endpoint| run.leader_word().filter(|_| run.leader().map(Endpoint::from) == Some(end));
    if !trip.is_replication {
        return match role_of(to) {
            Some(role) => texts::travels_to_leader(sender, role, time),
            None => texts::travels_to(sender, receiver, time),
        };
    }
    match role_of(from) {
        Some(_) if run.has_primary() && trip.awaited + 1 == nodes && trip.is_longest => {
            texts::waits_for_farthest(receiver, time)
        }
        Some(_) if !run.has_primary() && trip.awaited == nodes / 2 && nodes > 2 => {
            texts::waits_for_majority(receiver, time)
        }
        Some(role) => texts::leader_waits_for(role, receiver, time),
        None => texts::waits_for_replica(sender, receiver, time),
    }
}

/// The nodes on a request's critical path, in order.
fn visited(trace: &RequestTrace) -> Vec<Endpoint> {
    let mut nodes: Vec<Endpoint> =
        trace.critical_hops().map(|hop| hop.to).filter(|to| to.node().is_some()).collect();
    nodes.dedup();
    nodes
}

fn one_node(run: &Run) -> &'static str {
    match run.frame.nodes.iter().filter(|node| run.is_present(node.id.into())).count() {
        1 => texts::ONE_REPLICA,
        _ if run.has_primary() => texts::PRIMARY_ALONE,
        _ => texts::NODE_ALONE,
    }
}

fn path(run: &Run, trace: &RequestTrace) -> String {
    let nodes = visited(trace);
    let mut names: Vec<&str> = nodes.iter().take(LISTED).map(|node| run.place_name(*node)).collect();
    names.extend((nodes.len() > LISTED).then_some("…"));
    texts::took_path(
        run.names.client(trace.operation.client),
        units::span(trace.latency()),
        names.join(" → "),
    )
}
