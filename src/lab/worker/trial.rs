//! Plays one design through an incident, and measures it with the run's account.
//!
//! Some writes are lost only when the nodes meet again, so the trial ends with a repair that the user's run doesn't have.

use netsplit_experiments::replication_modes;
use netsplit_gradebook::assignment::open;
use netsplit_scenario::describe::fault_spans::Impairments;
use netsplit_scenario::metrics::meters::{DEADLINE, Reading, Request, Window};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::Status;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

use crate::run::account::Consequence;
use crate::run::account::clients::is_unserved;
use crate::run::account::damage::Damage;
use crate::run::{Accuracy, Run};

/// A design that needs more events is given up, because it would take too much time and memory.
const MOST_EVENTS: u64 = 1_000_000;
const AFTER_REPAIR: Span = Span::from_s(5);
/// The totals are recorded at the period's start, and after each of this many equal steps.
const STEPS: u64 = 60;

/// A trial counts the requests that are sent in this period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub from_ns: u64,
    pub until_ns: u64,
}

impl Period {
    pub(crate) fn sent(self) -> Window {
        Window { from: Time(self.from_ns), to: Time(self.until_ns) }
    }

    /// By this time, each of the requests has been served or is overdue.
    pub(crate) fn end(self) -> Time {
        Time(self.until_ns) + DEADLINE
    }

    fn time_of(self, step: u64) -> Time {
        Time(self.from_ns + (self.end().0 - self.from_ns) * step / STEPS)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Latency {
    /// The mean over the clients. `None` if no request succeeded.
    pub(crate) ms: Option<f64>,
    /// Whether some client's requests all failed, so that the mean leaves it out.
    pub(crate) is_partial: bool,
}

/// Of the period's requests, as far as they are known at some time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Totals {
    pub(crate) requests: usize,
    /// They failed, or took over a second.
    pub(crate) failed: usize,
    /// The successful reads.
    pub(crate) reads: usize,
    /// The stale and the forged ones.
    pub(crate) stale: usize,
    /// The acknowledged writes that are lost or overwritten by the end of the trial.
    pub(crate) lost: usize,
    pub(crate) write_latency: Latency,
    pub(crate) read_latency: Latency,
}

/// The state of one client at the end of the period.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct ClientResult {
    pub(crate) is_unserved: bool,
    /// Whether its card shows any problem.
    pub(crate) is_affected: bool,
    /// The name of the node that it uses.
    pub(crate) server: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// Such as `synchronous replication`.
    pub(crate) design: String,
    pub(crate) period: Period,
    totals: Vec<Totals>,
    /// Whether some of the lost writes are lost only after the added repair.
    pub(crate) needs_repair: bool,
    /// At the end of the period.
    pub(crate) worst: Consequence,
    pub(crate) clients: Vec<ClientResult>,
    /// How often another node became the leader.
    pub(crate) takeovers: usize,
    /// These two are what the design guarantees under the run's faults.
    pub(crate) keeps_reads_fresh: bool,
    pub(crate) keeps_writes: bool,
    /// Whether the design is for Byzantine nodes, although the run has none.
    pub(crate) is_overkill: bool,
}

impl Outcome {
    /// The totals that were recorded last before an instant.
    pub(crate) fn totals_at(&self, at: Time) -> Totals {
        let step = (0..=STEPS).rfind(|step| self.period.time_of(*step) <= at);
        step.and_then(|step| self.totals.get(step as usize)).copied().unwrap_or_default()
    }

    pub(crate) fn totals(&self) -> Totals {
        self.totals.last().copied().unwrap_or_default()
    }

    pub(crate) fn serves_everyone(&self) -> bool {
        self.clients.iter().all(|client| !client.is_unserved)
    }
}

/// The trials of some designs, one after the other.
pub(super) struct Trials {
    links: Vec<String>,
    period: Period,
    /// The run of the next design, and its outcome once it has reached the repair.
    running: Option<(Run, Option<Outcome>)>,
    /// `None` for a design that is invalid, or that needs too many events.
    outcomes: Vec<Option<Outcome>>,
}

impl Trials {
    pub(super) fn new(links: Vec<String>, period: Period) -> Self {
        Self { links, period, running: None, outcomes: Vec::new() }
    }

    /// Handles up to this many events. Returns the outcomes when all trials have ended.
    pub(super) fn advance(&mut self, events: u64) -> Option<Vec<Option<Outcome>>> {
        let Some(link) = self.links.get(self.outcomes.len()) else {
            return Some(std::mem::take(&mut self.outcomes));
        };
        let running = self.running.take().or_else(|| Some((Run::new(open(link).ok()?).ok()?, None)));
        let Some((mut run, outcome)) = running else {
            self.outcomes.push(None);
            return None;
        };
        let until = self.period.end() + if outcome.is_some() { AFTER_REPAIR } else { Span::ZERO };
        match (run.session.advance(until, events), outcome) {
            (Progress::Reached, None) => {
                let outcome = measure(&mut run, self.period);
                repair(&mut run);
                self.running = Some((run, Some(outcome)));
            }
            (Progress::Reached, Some(mut outcome)) => {
                let before = outcome.totals().lost;
                count_losses(&mut run, self.period, &mut outcome.totals);
                outcome.needs_repair = outcome.totals().lost > before;
                self.outcomes.push(Some(outcome));
            }
            (Progress::OutOfBudget, outcome) if run.session.cluster().totals().events < MOST_EVENTS => {
                self.running = Some((run, outcome));
            }
            (Progress::OutOfBudget | Progress::TraceFull, _) => self.outcomes.push(None),
        }
        None
    }
}

/// Call it at the end of the period.
fn measure(run: &mut Run, period: Period) -> Outcome {
    let mut requests = run.session.requests(Window { to: period.end(), ..period.sent() });
    requests.retain(|one| period.sent().contains(one.called));
    let at_step = |step| {
        count(&requests, run.names.clients.len(), Window { to: period.time_of(step), ..period.sent() })
    };
    let mut totals: Vec<Totals> = (0..=STEPS).map(at_step).collect();
    count_losses(run, period, &mut totals);
    let guarantees = run.session.guarantee_status();
    let clients = (0..).map(ClientId).zip(&run.account.clients).map(|(client, state)| ClientResult {
        is_unserved: state.unserved().is_some(),
        is_affected: state.trouble.is_some(),
        server: server(run, client),
    });
    Outcome {
        design: replication_modes::words(&run.session).0.to_owned(),
        period,
        totals,
        needs_repair: false,
        worst: run.account.worst(),
        clients: clients.collect(),
        takeovers: run.takeovers().iter().filter(|(at, _)| at.0 >= period.from_ns).count(),
        keeps_reads_fresh: guarantees(Promise::Linearizable.checker()).0,
        keeps_writes: guarantees(Promise::NoLostWrites.checker()).0,
        is_overkill: run
            .frame
            .nodes
            .iter()
            .all(|node| node.replica.byzantine_limit.is_some() && node.lie.is_none()),
    }
}

fn count(requests: &[Request], clients: usize, window: Window) -> Totals {
    let (reading, sent) =
        (Reading::of(requests, clients, window), requests.iter().filter(|one| one.called <= window.to));
    let reads = sent
        .clone()
        .filter(|one| !one.is_write && one.succeeded && one.ended.is_some_and(|at| at <= window.to));
    let latency = |of_writes| Latency {
        ms: reading.latency_ms(of_writes, &|_| true).map(|mean| mean.value),
        is_partial: reading.measured_clients(of_writes).len() < reading.active_clients(of_writes),
    };
    Totals {
        requests: sent.clone().count(),
        failed: sent.filter(|one| is_unserved(one, window)).count(),
        reads: reads.clone().count(),
        stale: reads.filter(|one| one.versions_behind > Some(0) || one.forged.is_some()).count(),
        lost: 0,
        write_latency: latency(true),
        read_latency: latency(false),
    }
}

/// Brings the account up to the playhead. A lost write counts from its acknowledgement, even if it was sent before the period.
fn count_losses(run: &mut Run, period: Period, totals: &mut [Totals]) {
    run.update(Key(0), Accuracy::Exact);
    // Under another design, the same faults may be several incidents.
    run.account.damage = Damage::since(run, period.sent().from);
    let Damage { lost, overwritten, .. } = &run.account.damage;
    let writes = lost.iter().map(|(_, one)| &one.op).chain(overwritten).filter_map(|op| run.operation(*op));
    let acknowledged: Vec<Time> =
        writes.filter(|one| one.invoked.0 <= period.until_ns).filter_map(|one| one.returned).collect();
    for (step, totals) in (0..).zip(totals) {
        totals.lost = acknowledged.iter().filter(|at| **at <= period.time_of(step)).count();
    }
}

/// Writes may go straight to the leader, so a read is the better sign of the node that a client has chosen.
fn server(run: &Run, client: ClientId) -> Option<String> {
    let latest = run.operations_from(run.account.windows.recent.from).iter().rev();
    let served = latest.filter(|one| one.client == client && one.outcome.is_success());
    let node = served.min_by_key(|one| one.call.kind() != CallKind::Read)?.node?;
    let other_site = run.site_of(node.into()).filter(|site| Some(*site) != run.site_of(client.into()));
    Some(other_site.map_or(run.node_name(node), |site| run.names.site(site)).to_owned())
}

/// Lets all nodes talk to each other again.
fn repair(run: &mut Run) {
    run.session.fork();
    let mut links = Impairments::new(run.session.scenario());
    run.session.scenario().script.iter().for_each(|step| links.apply(&step.action));
    let nodes = run.frame.nodes.iter().filter(|node| run.is_present(node.id.into()));
    let of_nodes = nodes.filter_map(|node| match node.status {
        Status::Down => Some(Action::Restart(node.id)),
        Status::Paused => Some(Action::Resume(node.id)),
        _ => None,
    });
    for action in of_nodes.chain(links.repairs()).chain([Action::HealAll]).collect::<Vec<_>>() {
        // A repair that is refused leaves its fault, and the trial then finds only the losses that don't need it.
        let _ = run.session.act(action);
    }
}
