//! How each client is served “now”. A request counts exactly as it does in the availability meter.

use netsplit_scenario::metrics::meters::{DEADLINE, Request, Window};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{ClientId, OpId};
use netsplit_sim::time::Span;

use super::Account;
use crate::state::run::Run;
use crate::state::run::causes::Subject;

/// How a client's reads are served, or its writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Service {
    /// None has a result yet.
    Unknown,
    Full,
    /// Some succeeded, but not all of them within the deadline.
    Partial(Trouble),
    /// None succeeded.
    Blocked(Trouble),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ClientState {
    pub(crate) reads: Service,
    pub(crate) writes: Service,
    /// Its latest stale read.
    pub(crate) stale: Option<OpId>,
    /// The problem on its card.
    pub(crate) trouble: Option<Trouble>,
}

/// A card shows the first of these that applies. Each names the operation that Why? explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    TimedOut(OpId),
    Refused(OpId),
    /// It may have succeeded after this time.
    Waiting {
        op: OpId,
        seconds: u64,
    },
    Forged(OpId),
    Lost {
        op: OpId,
        writes: usize,
    },
    /// Without a fault, an overwritten write comes after a stale read.
    Overwritten {
        op: OpId,
        writes: usize,
    },
    Stale(OpId),
}

impl Trouble {
    /// The value of `data-state`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::TimedOut(_) => "timed-out",
            Self::Refused(_) => "refused",
            Self::Waiting { .. } => "waiting",
            Self::Forged(_) => "forged",
            Self::Lost { .. } => "lost",
            Self::Stale(_) => "stale",
            Self::Overwritten { .. } => "overwritten",
        }
    }

    pub fn subject(self) -> Subject {
        match self {
            Self::TimedOut(op) | Self::Refused(op) | Self::Waiting { op, .. } => Subject::Unserved(op),
            Self::Lost { op, .. } => Subject::LostWrite(op),
            Self::Stale(op) | Self::Forged(op) => Subject::StaleRead(op),
            Self::Overwritten { op, .. } => Subject::OverwrittenWrite(op),
        }
    }

    pub fn is_unserved(self) -> bool {
        matches!(self.subject(), Subject::Unserved(_))
    }
}

impl Service {
    /// Requests from before the window count only if no later one has a result. `requests` are in the order of their calls.
    fn of(run: &Run, requests: &[&Request], window: Window) -> Self {
        let ended = |one: &Request| one.ended.filter(|at| *at <= window.to);
        let took = |one: &Request| ended(one).unwrap_or(window.to).since(one.called);
        let has_succeeded = |one: &&Request| one.succeeded && ended(one).is_some();
        let has_result = |one: &&&Request| ended(one).is_some() || took(one) >= DEADLINE;
        let (earlier, sent) = requests.split_at(requests.partition_point(|one| one.called < window.from));
        let mut counted: Vec<&Request> = sent.iter().filter(has_result).copied().collect();
        if counted.is_empty() {
            counted.extend(earlier.iter().filter(has_result).copied().filter(|one| !has_succeeded(one)));
        }
        // A timeout that is longer than the window ends no request that counts, so earlier requests name the problem too.
        let is_waiting = counted.iter().any(|one| ended(one).is_none());
        let named = if is_waiting { requests } else { &counted };
        let waiting = named.iter().find(|one| ended(one).is_none()).filter(|_| is_waiting);
        let failed = named.iter().rfind(|one| ended(one).is_some() && !one.succeeded).map(|one| {
            let is_refused =
                run.operation(one.op).is_some_and(|one| matches!(one.outcome, Outcome::Refused(_)));
            if is_refused { Trouble::Refused(one.op) } else { Trouble::TimedOut(one.op) }
        });
        // The user has seen the response to their own request, however long it took.
        let late = counted.iter().rfind(|one| took(one) > DEADLINE && run.axis_span.is_some());
        let slow = waiting
            .or(late)
            .map(|one| Trouble::Waiting { op: one.op, seconds: took(one).0 / Span::from_s(1).0 });
        match failed.or(slow) {
            None if counted.is_empty() => Self::Unknown,
            None => Self::Full,
            Some(trouble) if counted.iter().any(has_succeeded) => Self::Partial(trouble),
            Some(trouble) => Self::Blocked(trouble),
        }
    }

    pub(crate) fn trouble(self) -> Option<Trouble> {
        if let Self::Partial(trouble) | Self::Blocked(trouble) = self { Some(trouble) } else { None }
    }

    pub(crate) fn has_successes(self) -> bool {
        matches!(self, Self::Full | Self::Partial(_))
    }

    pub(crate) fn is_blocked(self) -> bool {
        matches!(self, Self::Blocked(_))
    }
}

impl ClientState {
    /// Whether its card is red, although neither its reads nor its writes are blocked.
    pub(crate) fn is_partly_served(&self) -> bool {
        self.unserved().is_some() && !self.reads.is_blocked() && !self.writes.is_blocked()
    }

    /// A request that makes its card red.
    pub(crate) fn unserved(&self) -> Option<OpId> {
        if let Subject::Unserved(op) = self.trouble?.subject() { Some(op) } else { None }
    }
}

/// Returns each client's state, and the stale reads of all.
pub(super) fn states(run: &Run) -> (Vec<ClientState>, Vec<OpId>) {
    let (Account { requests, windows, damage, .. }, mut all_stale) = (&run.account, Vec::new());
    let window = windows.recent;
    let mut by_client = vec![Vec::new(); run.names.clients.len()];
    requests
        .iter()
        .filter(|one| one.overlaps(window))
        .for_each(|one| by_client[one.client.index()].push(one));
    let state = |(client, mut own): (ClientId, Vec<&Request>)| {
        own.retain(|_| run.is_present(client.into()));
        own.put_in_order_by_key(|one| (one.called, one.op));
        let is_read = |one: &&&Request| {
            !one.is_write
                && one.succeeded
                && one.called >= window.from
                && one.ended.is_some_and(|at| at <= window.to)
        };
        let mut reads: Vec<&Request> = own.iter().filter(is_read).copied().collect();
        // Without a workload, a card shows the result of the latest request.
        if run.axis_span.is_none() {
            reads.drain(..reads.len().saturating_sub(1));
            let last = own.last().map(|one| one.op);
            own.retain(|one| Some(one.op) == last || one.ended.is_none());
        }
        let stale: Vec<OpId> =
            reads.iter().filter(|one| one.versions_behind > Some(0)).map(|one| one.op).collect();
        let forged = reads.iter().rev().find_map(|one| one.forged);
        let (writes, reads): (Vec<_>, Vec<_>) = own.into_iter().partition(|one| one.is_write);
        let [reads, writes] = [reads, writes].map(|own| Service::of(run, &own, window));
        let count = |all: &mut dyn DoubleEndedIterator<Item = OpId>| {
            let mut own = all.filter(|op| run.operation(*op).is_some_and(|one| one.client == client));
            Some((own.next_back()?, own.count() + 1))
        };
        let overwritten = |all: &[OpId]| {
            count(&mut all.iter().copied()).map(|(op, writes)| Trouble::Overwritten { op, writes })
        };
        let [first, second] =
            if reads.is_blocked() && !writes.is_blocked() { [reads, writes] } else { [writes, reads] };
        let trouble = (first.trouble().or(second.trouble()))
            .or(forged.map(Trouble::Forged))
            .or_else(|| {
                count(&mut damage.lost.iter().map(|(_, one)| one.op))
                    .map(|(op, writes)| Trouble::Lost { op, writes })
            })
            .or_else(|| overwritten(&damage.overwritten))
            .or(stale.last().copied().map(Trouble::Stale))
            .or_else(|| overwritten(&damage.raced));
        all_stale.extend(&stale);
        ClientState { reads, writes, stale: stale.last().copied(), trouble }
    };
    let states = (0..).map(ClientId).zip(by_client).map(state).collect();
    all_stale.put_in_order();
    (states, all_stale)
}
