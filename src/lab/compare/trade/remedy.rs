//! The changes of design that a worker tries: another replication mode, one other setting, or shards and more nodes.

use netsplit_experiments::replication_modes::{self, ReplicationMode};
use netsplit_gradebook::assignment::Permission;
use netsplit_protocols::profile::Purpose;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Lock, ParameterValue, StepAction};
use netsplit_sim::frame::{ClientFrame, Leaderless, Status};
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::setup::{Failover, Home};

use super::change::{can_compare, copy_added_keys};
use super::designs::have_same_conditions;
use crate::design::setup::headline::{nodes, sharding};
use crate::design::setup::protocol;
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::changes::is_change;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The ids of a parameter and of one of its choices.
type Choice = (&'static str, &'static str);

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Remedy {
    /// With its id.
    Mode(&'static str),
    /// These clients may use any node.
    ClientFailover(Vec<ClientId>),
    AutomaticFailover(Choice),
    /// It shows the harm that pre-vote has prevented.
    NoPreVote(Choice),
    /// Another sharding scheme, more nodes, or both.
    Scale {
        scheme: Option<&'static str>,
        nodes: Option<usize>,
    },
}

fn mode(id: &str) -> Option<&'static ReplicationMode> {
    replication_modes::MODES.iter().find(|mode| mode.id == id)
}

pub(super) fn modes(workspace: &Workspace) -> Vec<Remedy> {
    other_modes(workspace).into_iter().map(|mode| Remedy::Mode(mode.id)).collect()
}

/// The other modes that store values. None if the protocol has another purpose, or mustn't be changed.
pub(crate) fn other_modes(workspace: &Workspace) -> Vec<&'static ReplicationMode> {
    let run = &workspace.runs[Side::A];
    if run.session.purpose() != Purpose::Store
        || run.is_locked(Lock::Protocol)
        || workspace.page.forbids(Permission::Replication)
    {
        return Vec::new();
    }
    let own = replication_modes::current(&run.session).map(|mode| mode.id);
    let is_store = |mode: &&ReplicationMode| {
        netsplit_protocols::find(mode.protocol).is_some_and(|entry| entry.purpose == Purpose::Store)
    };
    let others = replication_modes::offered(run.session.scenario()).into_iter().filter(is_store);
    others.filter(|mode| Some(mode.id) != own).collect()
}

/// The ways to serve more, in two rounds: first on the present nodes, and then with more of them.
pub(super) fn scales(workspace: &Workspace) -> [Vec<Remedy>; 2] {
    let run = &workspace.runs[Side::A];
    if !can_compare(workspace) || !run.locks().is_empty() || !sharding::can_shard(run) {
        return Default::default();
    }
    let own = run.scheme().map(|scheme| scheme.id).filter(|id| *id != "none");
    let schemes = ["range", "ring"].into_iter().filter(|id| own != Some(id) && run.members().len() > 1);
    let sizes = [6, 9].into_iter().filter(|size| (run.members().len() + 1..=run.most_nodes()).contains(size));
    [
        schemes.map(|id| Remedy::Scale { scheme: Some(id), nodes: None }).collect(),
        sizes
            .map(|size| Remedy::Scale { scheme: own.is_none().then_some("range"), nodes: Some(size) })
            .collect(),
    ]
}

/// The settings that have to do with the run's faults. An assignment gets none, because its rules may not allow them.
pub(super) fn settings(workspace: &Workspace) -> Vec<Remedy> {
    let run = &workspace.runs[Side::A];
    if workspace.page.assignment().is_some() || run.incident().start().is_none() {
        return Vec::new();
    }
    let stranded: Vec<ClientId> =
        run.frame.clients.iter().filter(|client| is_stranded(run, client)).map(|client| client.id).collect();
    let of_clients = !stranded.is_empty() && !run.is_locked(Lock::Workload);
    let (recovery, is_free) = (&run.session.profile().recovery, run.locks().is_empty());
    let is_manual = run.frame.leaderless == Some(Leaderless::ByHand) && run.voters().len() > 2;
    // Without pre-vote, a node that was cut off deposes the leader when it is back.
    let is_repaired = run.incident().times_of(ChangeKind::Repair).next().is_some();
    let is_new = |(id, choice): &Choice| !matches!(run.session.scenario().protocol.parameters.get(*id), Some(ParameterValue::Choice(own)) if own == choice);
    let settings = [
        of_clients.then_some(Remedy::ClientFailover(stranded)),
        recovery.automatic_failover.filter(|_| is_free && is_manual).map(Remedy::AutomaticFailover),
        recovery.without_pre_vote.filter(|one| is_free && is_repaired && is_new(one)).map(Remedy::NoPreVote),
    ];
    settings.into_iter().flatten().collect()
}

/// Whether a client can't reach its node, and its settings keep it from the nodes that it can reach.
fn is_stranded(run: &Run, client: &ClientFrame) -> bool {
    let (id, setup) = (client.id, &run.session.setup().clients[client.id.index()]);
    // Clients don't use a node that is absent, joining or leaving.
    let is_listed = |node: &NodeId| {
        !run.session.cluster().is_absent((*node).into()) && run.member_change(*node).is_none()
    };
    let nodes = || run.frame.nodes.iter().map(|node| node.id).filter(is_listed);
    let can_reach = |node: &NodeId| {
        run.frame.nodes[node.index()].status == Status::Up && run.is_connected(id.into(), (*node).into())
    };
    let is_lost_home =
        |node: NodeId| (node == client.home || setup.home == Home::RoundRobin) && !can_reach(&node);
    let may_use = |node: NodeId| match setup.failover {
        Failover::Off => false,
        Failover::OwnSite => run.site_of(node.into()) == run.site_of(id.into()),
        Failover::AnySite => true,
    };
    // A client with a shard map already avoids the replicas that don't respond.
    !setup.caches_map
        && run.is_present(id.into())
        && nodes().any(is_lost_home)
        && nodes().any(|node| can_reach(&node))
        && !nodes().filter(can_reach).any(may_use)
}

impl Remedy {
    /// The open run with this remedy. `None` if the clients would then send other requests.
    pub(super) fn scenario(&self, workspace: &Workspace) -> Option<Scenario> {
        let old = workspace.runs[Side::A].session.scenario();
        let mut scenario = old.clone();
        match self {
            Self::Mode(id) => {
                let convert = protocol::usual_conversion(workspace);
                let (scenario, dropped) = protocol::under_mode(workspace, Side::A, mode(id)?, convert);
                let keeps_mixes =
                    scenario.clients.iter().map(|one| one.mix).eq(old.clients.iter().map(|one| one.mix));
                // A remedy for a fault may do without the old protocol's commands. Any other one needs the same events.
                let is_fair = match workspace.runs[Side::A].incident().start() {
                    Some(_) => keeps_mixes && dropped.iter().all(|step| is_change(&step.action)),
                    None => have_same_conditions(old, &scenario),
                };
                return is_fair.then_some(scenario);
            }
            &Self::Scale { scheme, nodes } => {
                // The nodes come first, because they limit the replicas.
                nodes.inspect(|count| nodes::resize(&workspace.runs[Side::A], &mut scenario, *count));
                scheme.inspect(|_| sharding::shard(workspace, Side::A, &mut scenario, scheme));
                return have_same_conditions(&self.baseline(old, &scenario), &scenario).then_some(scenario);
            }
            Self::ClientFailover(clients) => {
                clients
                    .iter()
                    .for_each(|client| scenario.clients[client.index()].failover = Failover::AnySite);
            }
            &Self::AutomaticFailover((id, choice)) | &Self::NoPreVote((id, choice)) => {
                scenario.protocol.parameters.insert(id.to_owned(), ParameterValue::Choice(choice.to_owned()));
                scenario.script.retain_mut(|step| {
                    let StepAction::Configure { parameters, partitioning, .. } = &mut step.action else {
                        return true;
                    };
                    parameters.remove(id).is_none() || !parameters.is_empty() || !partitioning.is_empty()
                });
            }
        }
        Some(scenario)
    }

    /// The design to compare the remedy's scenario with. It has the keys that sharding has added.
    pub(super) fn baseline(&self, old: &Scenario, new: &Scenario) -> Scenario {
        let mut baseline = old.clone();
        if matches!(self, Self::Scale { .. }) {
            copy_added_keys(new, &mut baseline);
        }
        baseline
    }

    /// Returns false if the change was refused.
    pub(super) fn apply(&self, workspace: &mut Workspace) -> bool {
        if let Self::Mode(id) = self {
            return mode(id).is_some_and(|mode| protocol::choose_mode(workspace, Side::A, mode));
        }
        workspace.begin_undo_group();
        let Some(scenario) = self.scenario(workspace) else { return false };
        if matches!(self, Self::Scale { .. }) {
            return sharding::replay(workspace, Side::A, scenario);
        }
        let is_done = workspace.edit(Side::A, scenario);
        workspace.example.take_if(|_| is_done);
        is_done
    }
}
