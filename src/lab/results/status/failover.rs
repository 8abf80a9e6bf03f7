//! The status line's offer to let stranded clients use another node.
//!
//! Failover is a setting of the whole run, so accepting the offer replays the run. The offer only appears once a trial of that
//! replay has served the clients. The trial advances a little in each frame, and its code loads with the tools.

use netsplit_scenario::metrics::meters::DEADLINE;
use netsplit_scenario::model::Lock;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::{ClientFrame, Status as NodeStatus};
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::setup::{Failover, Home};
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::page::effect::Effect;
use crate::run::Run;
use crate::run::causes::unserved::is_unserved;
use crate::run::side::Side;
use crate::units;
use crate::workspace::Workspace;

const EVENTS_PER_FRAME: u64 = 2_000;
/// A longer trial is abandoned, because it would take too much time and memory.
const MOST_EVENTS: u64 = 1_000_000;
/// How many of the latest requests are searched for one that wasn't served.
const LOOK_BACK: usize = 5_000;
/// How long a client has to go without a failure to count as served.
const STEADY: Span = Span::from_s(3);

/// A trial's result is valid until one of these changes.
#[derive(PartialEq)]
struct Situation {
    stranded: Vec<ClientId>,
    edit_revision: u64,
    last_change: Time,
}

struct Trial {
    session: Session,
    /// By this time the clients have had the time to find a working node.
    settled: Time,
}

#[derive(Default)]
pub struct FailoverOffer {
    situation: Option<Situation>,
    trial: Option<Box<Trial>>,
    label: Option<String>,
}

impl FailoverOffer {
    /// The text of the button.
    pub fn label(&self) -> Option<&str> {
        self.label.as_deref()
    }

    pub(crate) fn is_searching(&self) -> bool {
        self.trial.is_some()
    }

    pub(crate) fn tick(&mut self, workspace: &Workspace) {
        let (run, situation) = (&workspace.runs[Side::A], situation(workspace));
        if situation != self.situation {
            let trial = situation.as_ref().and_then(|new| Trial::start(run, &new.stranded)).map(Box::new);
            *self = Self { situation, trial, label: None };
        }
        let (Some(trial), Some(situation)) = (&mut self.trial, &self.situation) else { return };
        match trial.session.advance(trial.settled + STEADY + DEADLINE, run.budget(EVENTS_PER_FRAME)) {
            Progress::OutOfBudget if trial.session.cluster().totals().events < run.budget(MOST_EVENTS) => {
                return;
            }
            Progress::Reached => self.label = trial.label(run, &situation.stranded),
            Progress::OutOfBudget | Progress::TraceFull => {}
        }
        self.trial = None;
    }

    /// Turns failover on, replays the run to the playhead, and says so in a notice that offers Undo.
    pub fn accept(&mut self, workspace: &mut Workspace) {
        let offered =
            situation(workspace).filter(|now| self.label.is_some() && self.situation.as_ref() == Some(now));
        let (run, Some(Situation { stranded, .. })) = (&workspace.runs[Side::A], offered) else { return };
        let (scenario, notice) =
            (with_failover(run, &stranded), texts::replayed_with_failover(named(run, &stranded)));
        workspace.begin_undo_group();
        if workspace.edit_from_start(Side::A, scenario) {
            workspace.report_removal(&notice);
            workspace.resume_after_gesture();
            workspace.out.push(Effect::Show("status"));
        }
    }
}

/// `None` if no client is stranded, or if the page mustn't offer to change the clients.
fn situation(workspace: &Workspace) -> Option<Situation> {
    let run = &workspace.runs[Side::A];
    let is_free = !run.is_locked(Lock::Workload) && workspace.page.assignment().is_none();
    let is_shown =
        workspace.shows_results(Side::A) && !workspace.runs.is_comparing() && !workspace.is_watching();
    if !is_free || !is_shown || workspace.clock.rebuilding {
        return None;
    }
    let stranded: Vec<ClientId> =
        run.frame.clients.iter().filter(|client| is_stranded(run, client)).map(|client| client.id).collect();
    (!stranded.is_empty()).then(|| Situation {
        stranded,
        edit_revision: run.session.edit_revision(),
        last_change: run.last_change(),
    })
}

fn can_reach(run: &Run, client: ClientId, node: NodeId) -> bool {
    run.frame.nodes[node.index()].status == NodeStatus::Up
        && is_listed(run, node)
        && run.is_connected(client.into(), node.into())
}

/// Clients don't use a node that is absent, joining or leaving.
fn is_listed(run: &Run, node: NodeId) -> bool {
    !run.session.cluster().is_absent(node.into()) && run.member_change(node).is_none()
}

/// Whether a client's requests fail at a node that it can't reach, and its settings keep it from the nodes that it can reach.
fn is_stranded(run: &Run, client: &ClientFrame) -> bool {
    let (id, setup, now) = (client.id, &run.session.setup().clients[client.id.index()], run.session.now());
    let nodes = || run.frame.nodes.iter().map(|node| node.id).filter(|node| is_listed(run, *node));
    let is_lost_home =
        |node: NodeId| (node == client.home || setup.home == Home::RoundRobin) && !can_reach(run, id, node);
    let may_use = |node: NodeId| match setup.failover {
        Failover::Off => false,
        Failover::OwnSite => run.site_of(node.into()) == run.site_of(id.into()),
        Failover::AnySite => true,
    };
    let reachable = || nodes().filter(|node| can_reach(run, id, *node));
    let has_just_failed = |request: &Operation| {
        request.client == id
            && run.is_present(id.into())
            && is_unserved(request, now)
            && request.returned.is_none_or(|ended| now.since(ended) <= STEADY)
            && request.node.is_some_and(is_lost_home)
    };
    // A client with a shard map already avoids the replicas that don't respond.
    !setup.caches_map
        && nodes().any(is_lost_home)
        && reachable().next().is_some()
        && !reachable().any(may_use)
        && run.session.cluster().history().operations.iter().rev().take(LOOK_BACK).any(has_just_failed)
}

fn with_failover(run: &Run, clients: &[ClientId]) -> Scenario {
    let mut scenario = run.session.scenario().clone();
    clients.iter().for_each(|client| scenario.clients[client.index()].failover = Failover::AnySite);
    scenario
}

/// One name, or a count.
fn named(run: &Run, clients: &[ClientId]) -> String {
    match clients {
        [client] => run.names.client(*client).to_owned(),
        _ => units::count(clients.len() as u64, texts::CLIENT),
    }
}

impl Trial {
    fn start(run: &Run, clients: &[ClientId]) -> Option<Self> {
        if run.session.cluster().totals().events > run.budget(MOST_EVENTS) {
            return None;
        }
        let (mut scenario, now) = (with_failover(run, clients), run.session.now());
        // Failover mustn't get the credit for a later restart.
        scenario.script.retain(|step| step.at <= now);
        // Each unreachable node may cost one timeout, and an election may cost another.
        let search = |client: &ClientId| {
            let unreachable = run.frame.nodes.iter().filter(|node| !can_reach(run, *client, node.id));
            scenario.clients[client.index()].timeout * (unreachable.count() as u64 + 1)
        };
        let settled = now + clients.iter().map(search).max()? + DEADLINE;
        Some(Self { session: Session::new(scenario).ok()?.with_thinning(), settled })
    }

    /// `None` unless every client is served in the end.
    fn label(&self, run: &Run, clients: &[ClientId]) -> Option<String> {
        let mut places = clients.iter().map(|client| self.new_place(run, *client));
        let first = places.next()??;
        let place =
            places.try_fold(first, |all, one| Some(if one? == all { all } else { texts::OTHER_NODES }))?;
        Some(texts::let_use(named(run, clients), place))
    }

    /// The name of the site that serves all of a client's requests, or of the node if it is at the client's own site.
    fn new_place<'a>(&self, run: &'a Run, client: ClientId) -> Option<&'a str> {
        let latest = self.session.cluster().history().operations.iter().rev();
        let own = latest.take_while(|one| one.invoked >= self.settled).filter(|one| one.client == client);
        if own.clone().any(|one| is_unserved(one, self.session.now())) {
            return None;
        }
        // Writes may go straight to the leader, so a read is the better sign of the node that the client has chosen.
        let served = own.filter(|one| {
            one.returned.is_some() && one.node.is_some_and(|node| can_reach(run, client, node))
        });
        let node = served.min_by_key(|one| one.call.kind() != CallKind::Read)?.node?;
        let other_site = run.site_of(node.into()).filter(|site| Some(*site) != run.site_of(client.into()));
        Some(other_site.map_or(run.node_name(node), |site| run.names.site(site)))
    }
}
