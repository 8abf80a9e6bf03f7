//! A [trial](netsplit_experiments::trial) as a worker plays it. For the table of two designs and the offers, the worker also
//! notes what the lab would show at the end of the period.

use std::ops::Deref;

use netsplit_experiments::sweep::Variant;
use netsplit_experiments::trial::{Failure, Measure, Outcome, Period, Plan, Step, Trial, is_stale};
use netsplit_scenario::metrics::meters::{Request, Window};
use netsplit_scenario::{Session, link};
use netsplit_shards::load::bottleneck::Cause;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::ClientId;
use serde::{Deserialize, Serialize};

use crate::state::run::account::Consequence;
use crate::state::run::account::clients::Trouble;
use crate::state::run::causes::stale::Miss;
use crate::state::run::script::budget;
use crate::state::run::values::Wanted;
use crate::state::run::{Accuracy, Run};

/// The most urgent first. It takes workers away from the later ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Requester {
    #[default]
    Trade,
    Trend,
    Year,
    AllModes,
    Sweep,
}

/// Everything that a trial's result depends on.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Job {
    /// A sweep's jobs share one link, so that the page doesn't have to encode thousands.
    pub(crate) variant: Variant,
    pub(crate) link: String,
    pub(crate) plan: Plan,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Tried {
    pub(crate) outcome: Outcome,
    /// Only for [`Measure::Totals`].
    pub(crate) screen: Screen,
}

impl Deref for Tried {
    type Target = Outcome;

    fn deref(&self) -> &Outcome {
        &self.outcome
    }
}

/// The run's account at the end of the period.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Screen {
    pub(crate) worst: Consequence,
    pub(crate) clients: Vec<ClientCard>,
    /// `None` unless all stale reads of the period have the same cause.
    pub(crate) stale_cause: Option<StaleCause>,
    /// How often another node became the leader.
    pub(crate) takeovers: usize,
    /// Without a workload, the script has every request, so no difference is chance.
    pub(crate) has_workload: bool,
    pub(crate) has_incident: bool,
    pub(crate) is_overloaded: bool,
    /// Whether one key causes the overload.
    pub(crate) has_hot_key: bool,
    /// Whether the design is for Byzantine nodes, although the run has none.
    pub(crate) is_overkill: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct ClientCard {
    pub(crate) is_unserved: bool,
    /// Whether it shows any problem, apart from an ordinary race.
    pub(crate) is_affected: bool,
    /// The name of the node that the client uses.
    pub(crate) server: Option<String>,
}

pub(super) struct RunningJob {
    job: Job,
    session: Session,
    trial: Trial,
    screen: Screen,
}

pub(super) enum JobState {
    Running(Box<RunningJob>),
    Finished(Box<(Job, Result<Tried, Failure>)>),
}

impl Job {
    pub(crate) fn new(link: String, plan: Plan) -> Self {
        Self { variant: Variant::default(), link, plan }
    }

    pub(super) fn start(self) -> JobState {
        let scenario = link::open(&self.link).map_err(Failure::Invalid);
        match scenario.and_then(|scenario| self.plan.start(self.variant.of(scenario))) {
            Ok(session) => {
                let trial = Trial::new(self.plan.clone());
                JobState::Running(RunningJob { job: self, session, trial, screen: Screen::default() }.into())
            }
            Err(failure) => JobState::Finished((self, Err(failure)).into()),
        }
    }
}

impl RunningJob {
    pub(super) fn advance(mut self: Box<Self>, events: u64) -> JobState {
        let events = budget(self.session.scenario(), events);
        match self.trial.advance(&mut self.session, events) {
            Step::Measured if matches!(self.job.plan.measure, Measure::Totals { .. }) => {
                let mut run = Run::of(self.session);
                self.screen = Screen::of(&mut run, self.job.plan.period);
                self.session = run.session;
                JobState::Running(self)
            }
            Step::Playing | Step::Measured => JobState::Running(self),
            Step::Finished(result) => {
                let Self { job, screen, .. } = *self;
                JobState::Finished((job, result.map(|outcome| Tried { outcome: *outcome, screen })).into())
            }
        }
    }
}

impl Screen {
    fn of(run: &mut Run, period: Period) -> Self {
        run.update(Wanted::FIRST_KEY, Accuracy::Exact);
        let mut requests = run.session.requests(Window { to: period.end(), ..period.sent() });
        requests.retain(|request| period.sent().contains(request.called));
        let is_race = |trouble| matches!(trouble, Trouble::Overwritten { op, .. } if run.account.damage.raced.contains(&op));
        let clients = (0..).map(ClientId).zip(&run.account.clients).map(|(client, state)| ClientCard {
            is_unserved: state.unserved().is_some(),
            is_affected: state.trouble.is_some_and(|trouble| !is_race(trouble)),
            server: server(run, client),
        });
        Self {
            worst: run.account.worst(),
            clients: clients.collect(),
            stale_cause: stale_cause(run, &requests),
            takeovers: run.takeovers().iter().filter(|(at, _)| at.0 >= period.from_ns).count(),
            has_workload: run.axis_span.is_some(),
            has_incident: run.incident().start().is_some(),
            is_overloaded: run.has_overloaded_node(),
            has_hot_key: run
                .load
                .bottleneck
                .as_ref()
                .is_some_and(|one| matches!(one.cause, Cause::HotKey { .. })),
            is_overkill: run
                .frame
                .nodes
                .iter()
                .all(|node| node.replica.byzantine_limit.is_some() && node.lie.is_none()),
        }
    }

    pub(crate) fn unserved_clients(&self) -> usize {
        self.clients.iter().filter(|client| client.is_unserved).count()
    }
}

/// The causes of stale reads that are a design's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum StaleCause {
    Cache,
    Lag,
}

fn stale_cause(run: &Run, requests: &[Request]) -> Option<StaleCause> {
    let mut stale = requests.iter().filter(|request| is_stale(request));
    let cause = |read: &Request| match run.why_stale(read.op)? {
        (_, Miss::Cached(_)) => Some(StaleCause::Cache),
        (_, Miss::Lag(_)) => Some(StaleCause::Lag),
        _ => None,
    };
    let first = cause(stale.next()?)?;
    stale.all(|read| cause(read) == Some(first)).then_some(first)
}

/// Writes may go straight to the leader, so a read is the better sign of the node that a client has chosen.
fn server(run: &Run, client: ClientId) -> Option<String> {
    let latest = run.operations_from(run.account.windows.recent.from).iter().rev();
    let served = latest.filter(|one| one.client == client && one.outcome.is_success());
    let node = served.min_by_key(|one| one.call.kind() != CallKind::Read)?.node?;
    let other_site = run.site_of(node.into()).filter(|site| Some(*site) != run.site_of(client.into()));
    Some(other_site.map_or(run.node_name(node), |site| run.names.site(site)).to_owned())
}
