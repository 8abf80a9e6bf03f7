//! The headline of a sharded cluster: which shards fail or have lost a replica, and how the rest has coped.

#[cfg(test)]
pub(crate) mod tests;
mod texts;

use netsplit_protocols::profile::Coordinator;
use netsplit_shards::health::{Cause, Condition, ShardHealth};
use netsplit_shards::{LabelledShard, Shards};
use netsplit_sim::frame::{Leaderless, Status as NodeStatus};
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::Failover;
use netsplit_sim::time::Time;

use super::{Status, Tone};
use crate::design::setup::headline::listed;
use crate::results::status::faults::crashed_nodes;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::Cause as Reason;

use crate::state::run::causes::faults::Faults;
use crate::units;

/// More shards or clients than this are counted instead of named.
const NAMED: usize = 3;
/// How many of the latest requests are searched for the node that a client uses.
const LOOK_BACK: usize = 500;

/// Shards that one sentence is about.
struct Group<'a> {
    run: &'a Run,
    shards: Vec<&'a LabelledShard<'a>>,
}

impl<'a> Group<'a> {
    fn of(run: &'a Run, shards: &'a Shards<'a>, includes: &dyn Fn(&ShardHealth) -> bool) -> Option<Self> {
        let is_included =
            |shard: &&LabelledShard<'_>| run.shard_health.shards.get(shard.place).is_some_and(includes);
        let shards: Vec<_> = shards.shards.iter().filter(is_included).collect();
        (!shards.is_empty()).then_some(Self { run, shards })
    }

    fn first(&self) -> &'a ShardHealth {
        &self.run.shard_health.shards[self.shards[0].place]
    }

    fn pick<T>(&self, singular: T, plural: T) -> T {
        if self.shards.len() == 1 { singular } else { plural }
    }

    /// Such as `A and C`. `None` if there are too many.
    fn letters(&self) -> Option<String> {
        let letters: Vec<String> = self.shards.iter().map(|shard| shard.label.clone()).collect();
        (letters.len() <= NAMED).then(|| listed(&letters))
    }

    fn count(&self) -> String {
        units::count(self.shards.len() as u64, texts::SHARD)
    }

    /// The subject of a sentence, such as `Shards A and C`.
    fn name(&self) -> String {
        self.letters().map_or_else(
            || self.count(),
            |letters| self.pick(texts::shard(&letters), texts::shards(&letters)),
        )
    }

    fn members_that_are(&self, status: NodeStatus) -> Vec<NodeId> {
        let nodes = self.run.frame.nodes.iter().filter(|node| node.status == status).map(|node| node.id);
        nodes.filter(|node| self.shards.iter().any(|shard| shard.shard.members.contains(node))).collect()
    }

    /// The faults that are in the way of any of these shards.
    fn causes(&self) -> Vec<Reason> {
        let faults = Faults::now(self.run);
        let of_shard = |shard: &&LabelledShard<'_>| {
            let state = &self.run.shard_health.shards[shard.place].state;
            self.run.shard_links(&shard.shard.members, state)
        };
        let mut causes = faults.on_links(self.shards.iter().flat_map(of_shard));
        // A phone shows only the first.
        if self.first().state.cause == Cause::CutOff {
            causes.reverse();
        }
        causes
    }

    /// Such as `: n1 and n2 are down`. Empty if no fault is in the way.
    fn reason(&self) -> String {
        let clauses = self.run.clauses(&self.causes());
        if clauses.is_empty() { clauses } else { texts::reason(clauses) }
    }

    fn status(&self, tone: Tone, problem: &str, reason: &str, details: &[String]) -> Status {
        let (causes, mut others) = (self.causes(), crashed_nodes(self.run));
        others.retain(|node| {
            !causes.iter().any(|cause| matches!(cause, Reason::Down(named) if named.contains(node)))
        });
        let meanwhile = (!others.is_empty()).then(|| texts::meanwhile(self.run.are_down(&others)));
        let details: Vec<&str> =
            details.iter().chain(&meanwhile).map(String::as_str).filter(|one| !one.is_empty()).collect();
        let status = Status::new(tone, texts::sentence(problem, reason))
            .about(Some(Subject::Shard(self.shards[0].first)))
            .because(self.shards.iter().map(|shard| Reason::Shard(shard.first)).chain(causes));
        Status { detail: details.join(" "), ..status }
    }
}

/// The worst failure of a shard. `None` if every shard serves every client, and without sharding.
pub(super) fn outage(run: &Run) -> Option<Status> {
    let shards = run.shards()?;
    // An election ends by itself, so a lasting failure matters more.
    let severity = |shard: &&ShardHealth| {
        (
            shard.condition,
            shard.state.fails[1],
            shard.state.cause != Cause::CutOff,
            shard.state.cause != Cause::Election,
        )
    };
    let worst = run.shard_health.shards.iter().rev().max_by_key(severity)?;
    let state = Some(worst.state).filter(|state| state.condition >= Condition::Partial)?;
    let names_clients = state.cause == Cause::CutOff && state.fails == [false; 2];
    let group = Group::of(run, &shards, &|shard| {
        (shard.condition, shard.state.cause, shard.state.fails) == (state.condition, state.cause, state.fails)
            && (!names_clients || shard.state.cut_off() == state.cut_off())
    })?;
    let (name, role) = (group.name(), run.shard_leader_word().unwrap_or_default());
    let (is, has) = group.pick((texts::IS, texts::HAS), (texts::ARE, texts::HAVE));
    let (mut reason, mut advice) = (group.reason(), "");
    let problem = match state.cause {
        Cause::NoMajority => {
            if let ([left], 1) = (&group.members_that_are(NodeStatus::Up)[..], group.shards.len()) {
                reason =
                    texts::only_one_is_left(run.node_name(*left), worst.replicas / 2 + 1, worst.replicas);
            }
            group.pick(texts::lost_its_majority(&name), texts::lost_their_majorities(&name))
        }
        Cause::Election if run.session.profile().coordinator == Coordinator::Primary => {
            texts::failing_over(name, is)
        }
        Cause::Election => group.pick(texts::elects_a_leader(&name), texts::elect_leaders(&name)),
        Cause::NoLeader => {
            if awaits_promotion(run, group.shards[0]) {
                advice = texts::PROMOTE_A_BACKUP;
            }
            texts::has_no(name, has, role)
        }
        Cause::NoBackup => texts::lacks_backups(name, has),
        Cause::NoQuorum => texts::has_no_quorum(name, has),
        Cause::Down => {
            match (&group.members_that_are(NodeStatus::Down)[..], worst.replicas, group.shards.len()) {
                ([node], 1, 1) => reason = texts::only_replica_is_down(run.node_name(*node)),
                _ => advice = group.pick(texts::NO_OTHER_COPY, texts::NO_OTHER_COPIES),
            }
            texts::is_unavailable(name, is)
        }
        Cause::Unstable => texts::is_unstable(name, is, role),
        Cause::CutOff if state.fails == [false; 2] => {
            let clients = state.cut_off().iter().map(|client| run.names.client(client).to_owned());
            let whom = match group.letters() {
                _ if group.shards.len() == shards.shards.len() => texts::EVERY_SHARD.to_owned(),
                Some(letters) => group.pick(texts::of_shard(&letters), texts::of_shards(&letters)),
                None => group.count(),
            };
            let clients: Vec<String> = clients.collect();
            let is = if clients.len() == 1 { texts::IS } else { texts::ARE };
            texts::is_cut_off_from(client_names(&clients), is, whom)
        }
        Cause::CutOff => texts::is_unreachable(name, is),
        Cause::Handover | Cause::Starting | Cause::None => texts::waits_for_handover(name, is),
    };
    let rest = match state.fails {
        [false, true] => texts::READS_STILL_WORK,
        [true, false] => texts::WRITES_STILL_WORK,
        _ => "",
    };
    let details = [
        affected_keys(run, &shards),
        rest.to_owned(),
        advice.to_owned(),
        new_leaders(run, &shards),
        moved_clients(run),
    ];
    Some(group.status(Tone::Failed, &problem, &reason, &details))
}

/// Counts the keys of all failing shards, by what their clients can't do.
fn affected_keys(run: &Run, shards: &Shards<'_>) -> String {
    let (all, mut parts) = (shards.map.owners.len(), Vec::new());
    for fails in [[true, true], [false, true], [true, false], [false, false]] {
        let is_affected = |one: &ShardHealth| one.condition >= Condition::Partial && one.state.fails == fails;
        let Some(group) = Group::of(run, shards, &is_affected) else { continue };
        let count: usize = group.shards.iter().map(|shard| shard.keys as usize).sum();
        let (number, is) = (units::grouped(count as f64), if count == 1 { texts::IS } else { texts::ARE });
        let keys = if parts.is_empty() {
            texts::some_keys(number, units::count(all as u64, texts::KEY))
        } else {
            texts::more_keys(number)
        };
        parts.push(match fails {
            [true, true] => texts::is_unavailable(keys, is),
            _ if count == all => return String::new(),
            [false, true] => texts::cant_be_written(keys),
            [true, false] => texts::cant_be_read(keys),
            [false, false] => texts::is_partly_available(keys, is),
        });
    }
    parts.join(texts::AND) + "."
}

fn awaits_promotion(run: &Run, shard: &LabelledShard<'_>) -> bool {
    let Some(survey) = run.session.cluster().activity().surveys.last() else { return false };
    let place = usize::from(survey.map.owners[shard.first.0 as usize]);
    survey.shards[place].leaderless == Some(Leaderless::ByHand)
}

/// The shards that serve without one of their replicas.
pub(super) fn at_risk(run: &Run) -> Option<Status> {
    let shards = run.shards()?;
    if let Some(group) = Group::of(run, &shards, &|shard| shard.repaired.is_some()) {
        let problem = texts::is_being_repaired(group.name(), group.pick(texts::IS, texts::ARE));
        return Some(group.status(Tone::Stale, &problem, &group.reason(), &[texts::COPIES.to_owned()]));
    }
    let group = Group::of(run, &shards, &|shard| shard.condition == Condition::AtRisk)?;
    let problem = texts::lost_a_replica(group.name(), group.pick(texts::HAS, texts::HAVE));
    let mut details = [new_leaders(run, &shards), moved_clients(run)];
    if details.iter().all(String::is_empty) {
        group.pick(texts::ITS_REPLICAS_SERVE, texts::THEIR_REPLICAS_SERVE).clone_into(&mut details[0]);
    }
    Some(group.status(Tone::Stale, &problem, &group.reason(), &details))
}

/// The shards whose leader has changed during the current faults.
fn new_leaders(run: &Run, shards: &Shards<'_>) -> String {
    let now = run.session.now();
    let Some(before) = Faults::during(run, now, now).start().map(|start| Time(start.0.saturating_sub(1)))
    else {
        return String::new();
    };
    let has_changed = |shard: &&LabelledShard<'_>| {
        let [old, new] = [before, now].map(|at| run.shard_timeline.state(shard.first, at).leader);
        old.is_some() && new.is_some() && old != new
    };
    let group = Group { run, shards: shards.shards.iter().filter(has_changed).collect() };
    let names = group.name();
    match run.session.profile().coordinator {
        _ if group.shards.is_empty() => String::new(),
        Coordinator::ElectedLeader => {
            group.pick(texts::elected_a_leader(&names), texts::elected_leaders(&names))
        }
        Coordinator::Primary => {
            group.pick(texts::has_a_new_primary(&names), texts::have_new_primaries(&names))
        }
        _ => String::new(),
    }
}

/// The clients that have failed over from a node that they can't use.
fn moved_clients(run: &Run) -> String {
    let (mut names, mut last) = (Vec::new(), "");
    for (client, setup) in run.frame.clients.iter().zip(&run.session.setup().clients) {
        let is_usable = |node: NodeId| {
            run.frame.nodes[node.index()].status == NodeStatus::Up
                && run.is_connected(client.id.into(), node.into())
        };
        if setup.failover == Failover::Off || setup.caches_map || is_usable(client.home) {
            continue;
        }
        let mut latest = run.session.cluster().history().operations.iter().rev().take(LOOK_BACK);
        if let Some(node) = latest
            .find(|one| one.client == client.id)
            .and_then(|one| one.node)
            .filter(|node| is_usable(*node))
        {
            names.push(run.names.client(client.id).to_owned());
            last = run.node_name(node);
        }
    }
    match &names[..] {
        [] => String::new(),
        [one] => texts::moved_to(one, last),
        several => texts::moved_to_other_nodes(client_names(several)),
    }
}

fn client_names(names: &[String]) -> String {
    if names.len() <= NAMED { listed(names) } else { units::count(names.len() as u64, texts::CLIENT) }
}

/// Describes the replicas of the shards while nothing is wrong. `None` without sharding.
pub(super) fn layout(run: &Run) -> Option<Status> {
    let shards = run.shards()?;
    let sizes = || shards.shards.iter().map(|shard| shard.shard.members.len());
    let (fewest, most) = (sizes().min()?, sizes().max()?);
    let is_spread = |shard: &LabelledShard<'_>| {
        let has_one = |site| {
            shard.shard.members.iter().filter(|node| run.site_of((**node).into()) == Some(site)).count() == 1
        };
        run.occupied_sites().into_iter().all(has_one)
    };
    let is_spread = most == run.occupied_sites().len() && shards.shards.iter().all(is_spread);
    let places = if is_spread { texts::ONE_AT_EACH_SITE } else { "" };
    let others = |word: &str| units::count(most as u64 - 1, word);
    let (text, detail) = match run.session.profile().coordinator {
        _ if most == 1 => (texts::ONE_COPY.to_owned(), texts::ONE_COPY_MEANS),
        _ if fewest < most => (texts::replicas_vary(fewest, most), ""),
        Coordinator::ElectedLeader => {
            (texts::one_leader(others(texts::FOLLOWER), places), texts::LEADER_MEANS)
        }
        Coordinator::Primary => (texts::one_primary(others(texts::BACKUP), places), texts::PRIMARY_MEANS),
        Coordinator::OnlyReplica => (texts::ONE_COPY.to_owned(), texts::ONE_COPY_MEANS),
        _ => (texts::equal_replicas(most, places), texts::LEADERLESS_MEANS),
    };
    Some(Status { detail: detail.to_owned(), ..Status::new(Tone::Plain, text) })
}
