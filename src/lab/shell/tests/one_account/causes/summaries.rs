//! Checks that a summary blames only what was needed, and counts all that it covers.

use netsplit_scenario::metrics::meters::is_served;
use netsplit_sim::frame::Leaderless;
use netsplit_sim::history::{CallKind, Operation};

use super::super::recount::{DEADLINE, is_change, is_fault_or_repair};
use super::evidence::{operations, talks};
use super::phrases::{self, SEPARATES, SHARDS_PAUSED, numbers_before};
use super::*;
use crate::state::run::causes::cause::Cause;

pub(super) const NEEDED: &str = "a headline blames no read replica, no removed node and no hidden cut";
pub(super) const CLIENTS: &str = "a summary covers every unserved client";
pub(super) const SEPARATED: &str = "a partition's side has all of its clients";
pub(super) const KEYS: &str = "a count of keys covers those that can't be written";
pub(super) const SHARDS: &str = "a paused shard has lost a replica or a link";

pub(super) fn check_needed(lab: &Lab, status: &Status) -> Check {
    let run = lab.run(Side::A);
    let shows_a_cut =
        || lab.picture(Side::A).links.iter().any(|link| link.cut != Cut::No || link.is_partly_cut);
    let text = words(&status.text);
    let is_gone = |end: &Endpoint| {
        end.node().is_some() && run.session.cluster().is_absent(*end) && !run.session.is_sharded()
    };
    let is_about_commits = status.causes.iter().any(|cause| {
        matches!(cause, Cause::Leaderless(Leaderless::Waits { .. } | Leaderless::NoMajority { .. }))
    });
    let is_idle = |end: &Endpoint| {
        is_gone(end) || is_about_commits && end.node().is_some_and(|node| run.session.is_read_replica(node))
    };
    let is_named = |end: &Endpoint| has_word(&text, run.place_name(*end));
    let is_wrong = |cause: &&Cause| match cause {
        Cause::Down(nodes) => nodes.iter().any(|node| is_idle(&(*node).into())),
        Cause::Unreachable { from, to, .. } => from.iter().chain(to).any(is_idle),
        Cause::ResponsesLost(ends) => ends.iter().any(is_idle),
        Cause::Fault(fault) => fault.place.iter().flatten().any(is_idle),
        Cause::Cuts(links) => {
            let is_link = |[a, b]: &[Endpoint; 2]| {
                text.contains(&format!("{}–{}", run.place_name(*a), run.place_name(*b)))
            };
            let mut idle = links.iter().filter(|link| link.iter().any(is_idle));
            !shows_a_cut()
                || idle.clone().count() == links.len()
                || idle.any(|link| link.iter().all(is_named) && is_link(link))
        }
        _ => false,
    };
    let wrong = status.causes.iter().find(is_wrong);
    if status.causes.is_empty() {
        Check::NoCase
    } else {
        Check::that(wrong.is_none(), || format!("{wrong:?}: {text}"))
    }
}

/// Whether two or more of these writes are overdue, and none has succeeded, in the last three seconds and since the last change.
fn is_unwritable(run: &Run, is_it: &dyn Fn(&Operation) -> bool) -> bool {
    let (now, script) = (run.session.now(), &run.session.scenario().script);
    let changed =
        script.iter().rfind(|step| step.at <= now && is_change(step)).map_or(Time::ZERO, |step| step.at);
    let recent = operations(run)
        .iter()
        .rev()
        .take_while(|one| one.invoked >= changed && one.invoked + DEADLINE * 3 >= now);
    let mut writes = recent.filter(|one| one.call.kind() != CallKind::Read && is_it(one));
    writes.clone().filter(|one| one.invoked + DEADLINE < now).count() >= 2
        && writes.all(|one| one.returned.is_none() || !is_served(one.outcome))
}

fn present_clients(run: &Run) -> impl Iterator<Item = ClientId> {
    run.frame.clients.iter().map(|client| client.id).filter(|client| run.is_present((*client).into()))
}

/// Whether a text names or counts all these clients.
fn covers(run: &Run, text: &str, clients: &[ClientId]) -> Check {
    let unnamed = clients.iter().filter(|client| !has_word(text, run.names.client(**client))).count();
    Check::that(unnamed as f64 <= numbers_before(text, phrases::CLIENTS).sum(), || {
        format!("It should cover {clients:?}: {text}")
    })
}

pub(super) fn check_clients(run: &Run, status: &Status) -> Check {
    let named = super::super::screen::unserved_clients(status);
    if named.is_empty() || run.is_watched {
        return Check::NoCase;
    }
    let mut others = present_clients(run).filter(|client| !named.contains(client));
    let missing = others.find(|client| is_unwritable(run, &|one| one.client == *client));
    Check::that(missing.is_none(), || format!("It leaves out {missing:?}."))
}

/// A side without a node has only its clients to go by.
pub(super) fn check_separated(run: &Run, text: &str) -> Check {
    let Some(sides) = text.find(SEPARATES).and_then(|at| text[at..].split('.').next()) else {
        return Check::NoCase;
    };
    let script = &run.session.scenario().script;
    let groups =
        script.iter().rev().filter(|step| step.at <= run.session.now()).find_map(|step| match &step.action {
            StepAction::Do(Action::Partition(groups)) => Some(groups),
            _ => None,
        });
    let Some(group) = groups.into_iter().flatten().find(|group| group.iter().all(|end| end.node().is_none()))
    else {
        return Check::NoCase;
    };
    let clients: Vec<ClientId> =
        present_clients(run).filter(|client| group.contains(&(*client).into())).collect();
    covers(run, sides, &clients)
}

/// `text` has both lines of the headline. Its numbers of keys add up, apart from the total.
pub(super) fn check_keys(run: &Run, text: &str) -> Check {
    let Some(map) = run.shard_map() else { return Check::NoCase };
    let total = format!(" of {}{}", map.owners.len(), phrases::KEYS);
    let Some(first) = numbers_before(text, &total).next() else { return Check::NoCase };
    let rest = text.split_once(&total).map_or("", |(_, rest)| rest).replace(&total, "");
    let counted = first + numbers_before(&rest, " ").sum::<f64>();
    let is_stuck = |place: &usize| {
        let members = &map.shards[*place].members;
        members.iter().any(|a| members.iter().any(|b| !talks(run, *a, *b)))
            && is_unwritable(run, &|one| map.owner_index(one.call.key()) == Some(*place))
    };
    let keys: usize = (0..map.shards.len()).filter(is_stuck).map(|place| map.shards[place].keys.len()).sum();
    Check::that(counted >= keys as f64, || format!("{keys} keys can't be written: {text}"))
}

pub(super) fn check_paused_shards(run: &Run, text: &str) -> Check {
    let named = SHARDS_PAUSED.iter().find_map(|phrase| text.split_once(phrase)?.1.split('.').next());
    let Some((named, shards)) = named.zip(run.shards()) else { return Check::NoCase };
    let script = || run.session.scenario().script.iter().filter(|step| is_fault_or_repair(step));
    let is_hit = |node: &NodeId| {
        script().any(|step| match step.action {
            StepAction::Do(Action::HealAll) => false,
            StepAction::Do(Action::Site(site, _)) => run.site_of((*node).into()) == Some(site),
            StepAction::Do(Action::Partition(_)) | StepAction::SetNetwork { .. } => true,
            ref action => action.endpoints().contains(&(*node).into()),
        })
    };
    let (hit, whole): (Vec<_>, Vec<_>) =
        shards.shards.iter().partition(|one| one.shard.members.iter().any(is_hit));
    let is_right = numbers_before(named, phrases::SHARDS).all(|count| count <= hit.len() as f64)
        && !whole.iter().any(|shard| has_word(named, &shard.label));
    Check::that(is_right, || {
        format!("Faults hit {:?}: {text}", hit.iter().map(|shard| &shard.label).collect::<Vec<_>>())
    })
}
