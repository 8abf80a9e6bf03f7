//! Puts an incident's events into words.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{ClientId, Endpoint, EventId, NodeId};
use netsplit_sim::setup::{Failover, Home};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use netsplit_texts::capitalised;

use super::outcome::Outcome;
use super::record::{Entry, Happening, Record};
use super::step::{MOST_STEPS, Rank, Step};
use super::texts;
use crate::results::meters::timeline::{change_title, takeover_title};
use crate::run::Run;
use crate::run::changes::Change;
use crate::run::incident::ChangeKind;
use crate::units;

/// The most operations that are searched for a client's node before the incident.
const LOOK_BACK: usize = 2_000;

/// The incident's first change, and its latest ones.
pub(super) fn changes(run: &Run) -> Vec<Step> {
    let (all, played) = (&run.incident.changes, run.session.played_scenario());
    let step = |(index, &(change, kind)): (usize, &(Change, ChangeKind))| {
        let rank = match kind {
            _ if index == 0 => Rank::Frame,
            _ if index + MOST_STEPS < all.len() => return None,
            ChangeKind::Fault => Rank::LaterFault,
            ChangeKind::Repair => Rank::Heal,
            ChangeKind::Other if matches!(played.script[change.step].action, StepAction::Command { .. }) => {
                Rank::Heal
            }
            ChangeKind::Other => Rank::Other,
        };
        let (text, place) = describe(run, &played.script[change.step].action, change.from)
            .unwrap_or_else(|| (capitalised(&run.describe_change(change)), None));
        let (flag, is_fault) = (change_title(run, &played, change), kind == ChangeKind::Fault);
        Some(Step { flag, is_fault, place, ..Step::new(run, run.event_of(change)?, rank, text) })
    };
    all.iter().enumerate().filter_map(step).collect()
}

/// `None` where the script's own description will do.
fn describe(run: &Run, action: &StepAction, at: Time) -> Option<(String, Option<Endpoint>)> {
    let StepAction::Do(action) = action else { return None };
    let only_node = |group: &[Endpoint]| {
        let mut nodes = group.iter().filter_map(|one| one.node());
        nodes.next().filter(|_| nodes.next().is_none())
    };
    let (node, verb) = match *action {
        Action::HealAll => return Some((texts::HEALED.to_owned(), None)),
        Action::Crash(node) | Action::CrashUnsynced(node) => (node, texts::CRASHED),
        Action::Wipe(node) => (node, texts::LOST_ITS_DISK),
        Action::Pause(node) => (node, texts::WAS_PAUSED),
        Action::Restart(node) => (node, texts::RESTARTED),
        Action::Isolate(one) => (one.node()?, texts::WAS_CUT_OFF),
        Action::Site(site, SiteAction::CutOff) => {
            (only_node(&run.placed().members(site))?, texts::WAS_CUT_OFF)
        }
        Action::Partition(ref groups) if groups.len() == 2 => {
            let nodes = groups.iter().flatten().filter(|one| one.node().is_some()).count();
            let is_whole = nodes > 2 && nodes >= run.members().len();
            (groups.iter().find_map(|group| only_node(group)).filter(|_| is_whole)?, texts::WAS_CUT_OFF)
        }
        _ => return None,
    };
    let name = run.place_name(run.frame.nodes.get(node.index())?.id.into());
    let led =
        run.leader_at(Time(at.0.saturating_sub(1))) == Some(node) && !matches!(action, Action::Restart(_));
    let subject = run
        .leader_word()
        .filter(|_| led)
        .map_or_else(|| name.to_owned(), |role| texts::the_leader(name, role));
    Some((format!("{subject} {verb}"), Some(node.into())))
}

/// The steps that the nodes took. Of each kind there is one, but there can be two takeovers.
pub(super) fn of_nodes(run: &Run, record: &Record, outcome: &Outcome) -> Vec<Step> {
    let name = |entry: &Entry| run.place_name(entry.node.into());
    let step = |entry: &Entry, rank, text| Step::new(run, entry.event, rank, text).on(entry.node);
    let entries = || record.entries.iter();
    let mut takeovers = entries().rev().filter(|entry| matches!(entry.happening, Happening::TookOver { .. }));
    let mut steps = Vec::new();
    if let Some(shard) = &outcome.shard {
        let is_it = |entry: &&Entry| {
            Some(entry.node) == shard.leader
                && outcome.pause.and_then(|pause| pause.end).is_none_or(|end| entry.event < end)
        };
        let entry = takeovers
            .find(is_it)
            .filter(|entry| outcome.pause.is_none_or(|pause| run.time_of(entry.event) >= pause.from));
        steps.extend(
            entry.map(|entry| step(entry, Rank::Recovery, texts::took_over_shard(name(entry), &shard.label))),
        );
    } else if let Some(role) = run.leader_word() {
        let latest = takeovers.clone().next();
        for (entry, rank) in takeovers.zip([Rank::Recovery, Rank::Heal]) {
            let text = takeover(run, entry, role, rank == Rank::Recovery);
            steps.push(Step { flag: Some(takeover_title(run, entry.node)), ..step(entry, rank, text) });
        }
        // The winner's timeout explains the takeover. Until there is a winner, the first timeout does.
        let mut timeouts = entries().filter(|entry| matches!(entry.happening, Happening::TimedOut(_)));
        let timeout = match latest {
            Some(won) => timeouts.rfind(|entry| entry.node == won.node && entry.event < won.event),
            None => timeouts.next(),
        };
        steps.extend(timeout.map(|entry| {
            let text = match entry.happening {
                Happening::TimedOut(Some(silence)) => {
                    texts::timed_out_after(name(entry), units::span(silence))
                }
                _ => texts::timed_out(name(entry)),
            };
            step(entry, Rank::Detection, text)
        }));
    }
    let noted = |role| {
        entries().rfind(|entry| entry.happening == Happening::Noted(role)).filter(|_| !run.shows_shards())
    };
    steps.extend(
        noted(NoteRole::SteppedDown).map(|entry| step(entry, Rank::Other, texts::stepped_down(name(entry)))),
    );
    steps.extend(
        noted(NoteRole::BecameHead).map(|entry| step(entry, Rank::Recovery, texts::became_head(name(entry)))),
    );
    steps.extend(
        noted(NoteRole::DroppedReplica)
            .map(|entry| Step::new(run, entry.event, Rank::Recovery, texts::DROPPED_REPLICA.to_owned())),
    );
    let first = |role| entries().find(|entry| entry.happening == Happening::Noted(role));
    steps.extend(
        first(NoteRole::InDoubt).map(|entry| step(entry, Rank::Detection, texts::in_doubt(name(entry)))),
    );
    // A watched key has steps of its own for these.
    if !run.is_watched {
        steps.extend(
            first(NoteRole::ChangedHints)
                .map(|entry| step(entry, Rank::Detection, texts::keeps_hints(name(entry)))),
        );
        let healed = run.incident.times_of(ChangeKind::Repair).next_back();
        steps.extend(entries().find_map(|entry| {
            let Happening::CatchesUp(mechanism) = entry.happening else { return None };
            (run.time_of(entry.event) >= healed?).then(|| {
                step(entry, Rank::Recovery, texts::catches_up(name(entry), run.mechanism_name(mechanism)))
            })
        }));
    }
    steps
}

fn takeover(run: &Run, entry: &Entry, role: &str, is_latest: bool) -> String {
    let (name, view) = (run.place_name(entry.node.into()), &run.frame.nodes[entry.node.index()].replica);
    // A thinned trace has no messages to count.
    let Happening::TookOver { votes: Some(votes @ 2..), was_split } = entry.happening else {
        return texts::became(name, role);
    };
    // Once the winner has stepped down, its term may be a later one.
    let term = view.term.filter(|_| is_latest && view.leads);
    let prize = term.map_or_else(|| texts::AN_ELECTION.to_owned(), |term| run.describe_term(term));
    let voted = |node: &NodeId| {
        run.session.cluster().lifetime(*node).contains(&run.time_of(entry.event))
            && !run.session.is_read_replica(*node)
            && !view.non_members.contains(node)
    };
    let voters = run.frame.nodes.iter().map(|node| node.id).filter(voted).count();
    if was_split { texts::won_after_split(name, prize) } else { texts::won(name, prize, votes, voters) }
}

/// The steps that the clients saw. `lost` has the event of each write that the incident has lost.
pub(super) fn of_clients(run: &Run, outcome: &Outcome, lost: &[EventId]) -> Vec<Step> {
    let resumed = match (outcome.pause, outcome.slowest, &outcome.shard) {
        (Some(pause), _, Some(shard)) => pause.end.map(|end| (end, texts::shard_resumed(&shard.with_others))),
        (Some(pause), ..) => pause.end.map(|end| (end, texts::RESUMED.to_owned())),
        (None, Some((client, pause)), _) => {
            pause.end.map(|end| (end, texts::client_resumed(run.names.client(client))))
        }
        _ => None,
    };
    let loss = lost.iter().max().map(|event| {
        let text = if lost.len() == 1 {
            texts::LOST_ONE.to_owned()
        } else {
            texts::lost(units::grouped(lost.len() as f64))
        };
        Step::new(run, *event, Rank::Recovery, text)
    });
    // With shards, the node of a request can depend on its key.
    let switches = run
        .frame
        .clients
        .iter()
        .filter(|_| !run.is_watched && !run.shows_shards())
        .filter_map(|client| switch(run, client.id));
    resumed
        .map(|(event, text)| Step::new(run, event, Rank::Service, text))
        .into_iter()
        .chain(loss)
        .chain(switches.take(2))
        .collect()
}

/// A client's first successful request at another node than before the incident.
fn switch(run: &Run, client: ClientId) -> Option<Step> {
    let setup = run.session.setup().clients.get(client.index())?;
    if setup.failover == Failover::Off || setup.caches_map || setup.home == Home::RoundRobin {
        return None;
    }
    let (all, later) =
        (&run.session.cluster().history().operations, run.operations_from(run.incident.start()?));
    let node = |one: &Operation| one.node.filter(|_| one.client == client);
    let old = all[..all.len() - later.len()].iter().rev().take(LOOK_BACK).find_map(node)?;
    let mut after_failure =
        later.iter().filter(|one| one.client == client).skip_while(|one| one.outcome.is_success());
    let request =
        after_failure.find(|one| one.outcome.is_success() && one.node.is_some_and(|new| new != old))?;
    let text = texts::switched(
        run.names.client(client),
        run.place_name(old.into()),
        run.place_name(request.node?.into()),
    );
    Some(Step::new(run, request.invoked_event, Rank::Client, text).on(client))
}
