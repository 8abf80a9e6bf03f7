//! Finds the clients that aren't being served, and names the cause from the traces of their requests.

use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status as NodeStatus;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, NodeId, OpId};
use netsplit_sim::time::{Span, Time};

use super::{Status, Tone, texts};
use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::causes::unserved::{Evidence, Obstacle, is_stalled, is_unserved};
use crate::setup::headline::listed;
use crate::units;

/// How long a failed request counts as the current state.
const JUST_NOW: Span = Span::from_s(2);
/// The most clients whose requests are traced for one sentence.
const TRACED: usize = 4;

/// One client's latest reads, or its latest writes.
#[derive(Clone, Copy, Default)]
struct Latest<'a> {
    sent: Option<Time>,
    /// When the latest request that was served was sent.
    served: Option<Time>,
    /// A request that failed just now, or is overdue.
    unserved: Option<&'a Operation>,
}

pub(super) struct Service<'a> {
    run: &'a Run,
    changed: Time,
    /// By client: its reads, then its writes.
    clients: Vec<[Latest<'a>; 2]>,
    /// The unserved request that ended last, and when. One that is still waiting ends now.
    last_unserved: Option<(Time, OpId)>,
    oldest_pending: Option<OpId>,
}

/// How much of the service is lost, from the most to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Extent {
    AllWrites,
    /// Some clients get no request through.
    Clients,
    /// Some clients get no write through.
    WritesOfClients,
    SomeRequests,
}

impl<'a> Service<'a> {
    pub(super) fn of(run: &'a Run) -> Self {
        let (now, changed, lately) = (run.session.now(), run.last_change(), run.scaled(JUST_NOW));
        let clients = vec![Default::default(); run.names.clients.len()];
        let mut service = Self { run, changed, clients, last_unserved: None, oldest_pending: None };
        for request in run.session.cluster().history().operations.iter().rev() {
            let is_write = request.call.kind() != CallKind::Read;
            let Some(client) = service.clients.get_mut(request.client.index()) else { continue };
            let (latest, end) = (&mut client[usize::from(is_write)], request.returned.unwrap_or(now));
            latest.sent.get_or_insert(request.invoked);
            if is_unserved(request, now) {
                service.last_unserved = service.last_unserved.max(Some((end, request.id)));
                if now.since(end) <= if latest.served.is_some() { lately } else { JUST_NOW } {
                    latest.unserved.get_or_insert(request);
                }
            } else if request.returned.is_some() {
                latest.served.get_or_insert(request.invoked);
            } else {
                service.oldest_pending = Some(request.id);
            }
        }
        // A timeout that arrives after the takeover says nothing about a client that is served again.
        let took_over = run.last_takeover().filter(|at| *at > changed && changed > Time::ZERO);
        for latest in service.clients.iter_mut().flatten().filter(|latest| latest.served > took_over) {
            latest.unserved.take_if(|request| Some(request.invoked) < took_over);
        }
        // Waiting for the very first election isn't worth reporting.
        if changed == Time::ZERO && run.leader().is_some() {
            for latest in service.clients.iter_mut().flatten() {
                latest.unserved.take_if(|request| run.is_before_first_leader(request.invoked));
            }
        }
        service
    }

    /// The request that “Why?” explains if no sentence is about a particular one.
    pub(super) fn example(&self) -> Option<&'a Operation> {
        self.worst().map(|(_, requests)| requests[0])
    }

    /// An unserved request that ended after an instant, or is still waiting.
    pub(super) fn unserved_since(&self, since: Time) -> Option<OpId> {
        self.last_unserved.filter(|(end, _)| *end >= since).map(|(_, op)| op)
    }

    /// A request that isn't overdue yet, but has already lost a message that it waits for.
    pub(super) fn stalled(&self) -> Option<OpId> {
        self.oldest_pending.filter(|op| self.run.request_trace(*op).is_some_and(|trace| is_stalled(&trace)))
    }

    /// Whether a write that was sent after an instant has been served.
    pub(super) fn has_written_since(&self, since: Time) -> bool {
        let since = since.max(self.a_moment_ago());
        self.clients.iter().any(|[_, writes]| writes.served >= Some(since))
    }

    fn a_moment_ago(&self) -> Time {
        Time(self.run.session.now().0.saturating_sub(JUST_NOW.0))
    }

    /// From when on a served request disproves that such requests fail. A change may have caused the failure, so requests
    /// that were served before it don't count.
    fn judged_from(&self, unserved: &Operation) -> Time {
        self.changed.min(unserved.invoked).max(self.a_moment_ago())
    }

    /// The largest loss of service, with one request of each affected client. The order of the clients is fixed, which keeps
    /// the sentence from alternating between them.
    fn worst(&self) -> Option<(Extent, Vec<&'a Operation>)> {
        let of_client = |[reads, writes]: &[Latest<'a>; 2]| {
            let request = writes.unserved.or(reads.unserved)?;
            let is_blocked = |latest: &Latest<'_>| latest.served < Some(self.judged_from(request));
            let extent = match (is_blocked(writes), is_blocked(reads)) {
                (true, true) => Extent::Clients,
                (true, false) if writes.unserved.is_some() => Extent::WritesOfClients,
                _ => Extent::SomeRequests,
            };
            Some((extent, request))
        };
        let writes: Vec<&Operation> = self.clients.iter().filter_map(|[_, writes]| writes.unserved).collect();
        if let Some(from) = writes.iter().map(|write| self.judged_from(write)).min() {
            let writers =
                self.clients.iter().filter(|[_, own]| own.unserved.is_some() || own.sent >= Some(from));
            let (writers, has_waited) = (writers.count(), self.run.session.now().since(from) > DEADLINE);
            let is_certain = writers > 1 && (has_waited || writers == writes.len());
            if is_certain && !self.has_written_since(from) {
                return Some((Extent::AllWrites, writes));
            }
        }
        let affected = self.clients.iter().filter_map(of_client);
        let extent = affected.clone().map(|(extent, _)| extent).min()?;
        Some((extent, affected.filter(|(own, _)| *own == extent).map(|(_, request)| request).collect()))
    }

    /// `None` if every request is served, or if the faults that stopped requests are over.
    pub(super) fn status(&self) -> Option<(Extent, Status)> {
        let (run, (extent, requests)) = (self.run, self.worst()?);
        let traced = requests.iter().take(TRACED).filter_map(|one| Some((one.id, run.obstacle(one.id)?)));
        let mut obstacles: Vec<(OpId, Obstacle)> = traced.collect();
        let is_over = |one: &Obstacle| one.fault.as_ref().is_some_and(|fault| fault.to <= run.session.now());
        obstacles.put_in_order_by_key(|(_, obstacle)| (obstacle.evidence, is_over(obstacle)));
        let (op, main) = obstacles.first().filter(|(_, obstacle)| !is_over(obstacle))?;
        let alike =
            obstacles.iter().map(|(_, one)| one).filter(|one| one.evidence == main.evidence && !is_over(one));
        let crashed =
            || run.frame.nodes.iter().filter(|node| node.status == NodeStatus::Down).map(|node| node.id);
        let is_named =
            |node: &NodeId| !main.down.is_empty() && alike.clone().any(|one| one.down.contains(node));
        let (named, others): (Vec<NodeId>, Vec<NodeId>) = crashed().partition(is_named);
        let mut reason = if named.is_empty() { main.reason.clone() } else { run.are_down(&named) };
        let mut waits = main.waits.clone();
        let is_reverse = |one: &Obstacle| {
            one.waits.iter().any(|wait| main.waits.iter().any(|own| own.link == [wait.link[1], wait.link[0]]))
        };
        if let Some(second) =
            alike.clone().find(|one| one.down.is_empty() && one.reason != main.reason && !is_reverse(one))
        {
            // Brackets don't nest, so the second reason goes without its own details.
            reason += &texts::and_also(second.reason.split('⟦').next().unwrap_or_default());
            waits.extend(&second.waits);
        }
        let clients = self.client_names(&requests);
        let problem = match extent {
            Extent::AllWrites => texts::NO_WRITE_SUCCEEDS.to_owned(),
            Extent::Clients if requests.len() == 1 => texts::is_unserved(clients),
            Extent::Clients => texts::are_unserved(clients),
            Extent::WritesOfClients => texts::cant_write(clients),
            Extent::SomeRequests => texts::SOME_ARE_UNSERVED.to_owned(),
        };
        let mut text = match main.evidence {
            Evidence::Nearby => texts::problem_while(problem, reason),
            Evidence::Own | Evidence::Place => texts::problem_because(problem, reason),
        };
        if !others.is_empty() {
            text += &texts::meanwhile(run.are_down(&others));
        }
        Some((extent, Status { why: Some(Subject::Unserved(*op)), waits, ..Status::new(Tone::Failed, text) }))
    }

    /// One or two names, or a count.
    fn client_names(&self, requests: &[&Operation]) -> String {
        if requests.len() > 2 {
            return units::count(requests.len() as u64, texts::CLIENT);
        }
        let name = |client: ClientId| self.run.names.client(client).to_owned();
        listed(&requests.iter().map(|request| name(request.client)).collect::<Vec<_>>())
    }
}
