//! Puts a story's events into words.
//!
//! A step is placed where its event became known, and a repeat changes only the words of the first such step since the last
//! change. So playing on only appends steps.

use netsplit_protocols::profile::recovery::Mechanism;
use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{ClientId, Endpoint, EventId, Key, NodeId};
use netsplit_sim::setup::{Failover, Home};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use netsplit_texts::capitalised;

use super::campaigns::{Outcome, Round};
use super::record::{Entry, Happening, Record};
use super::step::{Kind, Step};
use super::texts;
use crate::design::setup::headline::listed;
use crate::results::meters::timeline::{change_title, takeover_title};
use crate::results::status::pause::shard_names;
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::account::pauses::{Pause, Scope};
use crate::state::run::changes::Change;
use crate::units;

/// The most operations that are searched for a client's node before the incident.
const LOOK_BACK: usize = 2_000;
/// A longer list shows only its first and its last steps, and the causes of their takeovers.
const MOST_ROWS: usize = 16;
const KEPT_ROWS: (usize, usize) = (2, 6);

/// The numbered steps of the record's incidents. `others` are those of a watched key.
pub(super) fn list(run: &Run, record: &Record, others: Vec<Step>, is_unfolded: bool) -> Vec<Step> {
    let changes = run.story_incidents(record.start).iter().flat_map(|incident| &incident.changes);
    let of_change = |&(change, kind): &(Change, ChangeKind)| {
        Some((
            Step {
                is_fault: kind == ChangeKind::Fault,
                ..Step::new(run, run.event_of(change)?, String::new())
            },
            Some(change),
        ))
    };
    let mut all: Vec<(Step, Option<Change>)> = changes.filter_map(of_change).collect();
    let phases = Phases(all.iter().filter_map(|(step, _)| step.event).collect());
    let others = [others, of_nodes(run, record, &phases), of_clients(run, record.start, &phases)]
        .into_iter()
        .flatten();
    all.extend(others.map(|step| (step, None)));
    all.put_in_order_by_key(|(step, _)| (step.at, step.event));
    (1..).zip(&mut all).for_each(|(number, (step, _))| step.number = number);
    let played = run.session.played_scenario();
    if all.len() > MOST_ROWS && !is_unfolded {
        let tail = all.len() - KEPT_ROWS.1;
        let is_takeover = |index: &usize| all[*index].1.is_none() && all[*index].0.flag.is_some();
        let cause = |index: usize| {
            let (at, faults) = (all[index].0.at, all[..index].iter().filter(|(step, _)| step.is_fault));
            let old = run.leader_at(Time(at.0.saturating_sub(1)))?;
            let stops_it = |(_, change): &&(Step, Option<Change>)| {
                change.is_some_and(|change| played.script[change.step].action.endpoints() == [old.into()])
            };
            let since = run
                .takeovers()
                .into_iter()
                .map(|(since, _)| since)
                .find(|since| *since < at)
                .unwrap_or_default();
            let latest = faults.rev().take_while(|(step, _)| step.at >= since);
            Some(latest.clone().find(stops_it).or(latest.clone().next())?.0.number)
        };
        let causes: Vec<usize> = (tail..all.len()).filter(is_takeover).filter_map(cause).collect();
        all.retain(|(step, _)| {
            step.number <= KEPT_ROWS.0 || step.number > tail || causes.contains(&step.number)
        });
    }
    // Describing a change takes long, so only those that are listed get their words.
    let in_words = |(step, change): (Step, Option<Change>)| {
        let Some(change) = change else { return step };
        let (text, place) = describe(run, &played.script[change.step].action, change.from)
            .unwrap_or_else(|| (capitalised(&run.describe_change(change)), None));
        Step {
            text,
            place,
            flag: change_title(run, &played, change),
            kind: Kind::Change(change.step),
            ..step
        }
    };
    all.into_iter().map(in_words).collect()
}

/// The events that divide an incident into phases, in order.
struct Phases(Vec<EventId>);

impl Phases {
    /// Groups items that are in the order of their events. Each group is from one phase, and becomes one step.
    fn group<'a, T>(&self, items: &'a [T], event: impl Fn(&T) -> EventId) -> impl Iterator<Item = &'a [T]> {
        let phase = move |item: &T| self.0.partition_point(|start| *start <= event(item));
        items.chunk_by(move |a, b| phase(a) == phase(b))
    }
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
        Action::Partition(ref groups) if groups.len() > 2 => {
            return Some((texts::was_split(groups.len()), None));
        }
        Action::Partition(ref groups) if groups.len() == 2 => {
            let nodes = groups.iter().flatten().filter(|one| one.node().is_some()).count();
            let is_whole = nodes > 2 && nodes >= run.members().len();
            match groups.iter().find_map(|group| only_node(group)).filter(|_| is_whole) {
                Some(node) => (node, texts::WAS_CUT_OFF),
                None if run.spans_sites(groups) => {
                    return Some((
                        texts::were_separated(run.side_name(&groups[0]), run.side_name(&groups[1])),
                        None,
                    ));
                }
                None => return None,
            }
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

/// The steps that the nodes took.
fn of_nodes(run: &Run, record: &Record, phases: &Phases) -> Vec<Step> {
    let of_kind = |is_it: &dyn Fn(&Entry) -> bool| -> Vec<Entry> {
        record.entries.iter().copied().filter(is_it).collect()
    };
    let takeovers = of_kind(&|entry| matches!(entry.happening, Happening::TookOver(_)));
    let mut steps = Vec::new();
    if run.shows_shards() {
        steps.extend(
            phases.group(&takeovers, |entry| entry.event).map(|group| shard_takeovers(run, group, phases)),
        );
    } else if let Some(role) = run.leader_word() {
        for (index, entry) in takeovers.iter().enumerate() {
            let step =
                Step::new(run, entry.event, takeover(run, record, entry, role, index + 1 == takeovers.len()));
            steps.push(Step {
                flag: Some(takeover_title(run, entry.node)),
                ..step.on(entry.node).of(kind(entry))
            });
        }
    }
    let mut add =
        |phases: &Phases, is_it: &dyn Fn(&Entry) -> bool, words: &dyn Fn(String, &[Entry]) -> String| {
            for group in phases.group(&of_kind(is_it), |entry| entry.event) {
                let step = Step::new(run, group[0].event, words(node_names(run, group), group));
                steps.push(step.on(group[0].node).of(kind(&group[0])));
            }
        };
    // Each takeover has timeouts of its own.
    let mut terms =
        Phases(phases.0.iter().copied().chain(takeovers.iter().map(|entry| entry.event)).collect());
    terms.0.put_in_order();
    // The other nodes time out later, so the step isn't about them.
    add(&terms, &|entry| matches!(entry.happening, Happening::TimedOut(..)), &|_, group| match (
        run.node_name(group[0].node),
        group[0].happening,
    ) {
        (name, Happening::TimedOut(_, Some(silence))) => texts::timed_out_after(name, units::span(silence)),
        (name, _) => texts::timed_out(name),
    });
    let failed = |entry: &Entry| match entry.happening {
        Happening::FailedRound(index) => Some(&record.rounds[index]),
        _ => None,
    };
    for outcome in [Outcome::Lost, Outcome::Split] {
        add(&terms, &|entry| failed(entry).is_some_and(|round| round.outcome == outcome), &|_, group| {
            failed(&group[0]).map(|round| failed_round(run, round)).unwrap_or_default()
        });
    }
    let is_noted = |role| move |entry: &Entry| entry.happening == Happening::Noted(role);
    if !run.shows_shards() {
        add(phases, &is_noted(NoteRole::SteppedDown), &|names, _| texts::stepped_down(names));
        add(&terms, &is_noted(NoteRole::BecameHead), &|_, group| {
            texts::became_head(run.place_name(group[group.len() - 1].node.into()))
        });
        add(phases, &is_noted(NoteRole::DroppedReplica), &|_, _| texts::DROPPED_REPLICA.to_owned());
    }
    add(phases, &is_noted(NoteRole::InDoubt), &|names, _| texts::in_doubt(names));
    // A watched key has steps of its own for these.
    if !run.is_watched {
        let healed =
            run.story_incidents(record.start).iter().find_map(|one| one.times_of(ChangeKind::Repair).next());
        let is_healed = |entry: &Entry| healed.is_some_and(|at| run.time_of(entry.event) >= at);
        // Handing hints over changes them too.
        add(phases, &|entry| is_noted(NoteRole::ChangedHints)(entry) && !is_healed(entry), &|names, _| {
            texts::keeps_hints(names)
        });
        add(
            phases,
            &|entry| matches!(entry.happening, Happening::CatchesUp(_)) && is_healed(entry),
            &|_, group| {
                let Entry { node, happening: Happening::CatchesUp(mechanism), .. } = group[0] else {
                    unreachable!("only catch-ups are grouped")
                };
                texts::catches_up(run.node_name(node), mechanism_name(run, mechanism))
            },
        );
    }
    steps
}

/// The trace doesn't say which shard a takeover is for, so this compares the leaders at both ends of the phase.
fn shard_takeovers(run: &Run, group: &[Entry], phases: &Phases) -> Step {
    let next = phases.0.partition_point(|start| *start <= group[0].event);
    let from = Time(run.time_of(phases.0[next.saturating_sub(1)]).0.saturating_sub(1));
    let to =
        phases.0.get(next).map_or(run.session.now(), |event| Time(run.time_of(*event).0.saturating_sub(1)));
    let shards = run.shards().map(|shards| shards.shards).unwrap_or_default();
    let has_new_leader = |key: &Key| {
        let [old, new] = [from, to].map(|at| run.shard_timeline.state(*key, at).leader);
        old != new && group.iter().any(|entry| Some(entry.node) == new)
    };
    let taken = shard_names(run, &mut shards.iter().map(|shard| shard.first).filter(has_new_leader))
        .unwrap_or_else(|| texts::A_SHARD.to_owned());
    let names = node_names(run, group);
    Step::new(run, group[0].event, texts::took_over_shard(names, taken)).on(group[0].node).of(kind(&group[0]))
}

fn node_names(run: &Run, group: &[Entry]) -> String {
    let mut nodes: Vec<NodeId> = group.iter().map(|entry| entry.node).collect();
    nodes.put_in_order();
    nodes.dedup();
    run.place_names(&nodes)
}

fn kind(entry: &Entry) -> Kind {
    match entry.happening {
        Happening::TimedOut(leader, silence) => Kind::TimedOut(leader, silence),
        Happening::TookOver(round) => Kind::TookOver(round),
        Happening::FailedRound(round) => Kind::FailedRound(round),
        Happening::CatchesUp(_) => Kind::CaughtUp,
        Happening::Noted(role) => Kind::Noted(role),
    }
}

fn takeover(run: &Run, record: &Record, entry: &Entry, role: &str, is_latest: bool) -> String {
    let (name, view) = (run.node_name(entry.node), &run.frame.nodes[entry.node.index()].replica);
    let Happening::TookOver(Some(round)) = entry.happening else { return texts::became(name, role) };
    // Once the winner has stepped down, its term may be a later one.
    let term = view.term.filter(|_| is_latest && view.leads);
    let prize = term.map_or_else(|| texts::AN_ELECTION.to_owned(), |term| run.describe_term(term));
    let campaign = &record.rounds[round].campaigns[0];
    texts::won(name, prize, campaign.votes(), campaign.voters())
}

fn failed_round(run: &Run, round: &Round) -> String {
    match &round.campaigns[..] {
        [one] if one.is_pre_vote => texts::lost_pre_vote(run.node_name(one.node)),
        [one] => texts::lost_election(run.node_name(one.node)),
        all => texts::split_vote(run.place_names(&all.iter().map(|one| one.node).collect::<Vec<_>>())),
    }
}

/// The steps that the clients saw.
fn of_clients(run: &Run, start: Time, phases: &Phases) -> Vec<Step> {
    let (pauses, mut steps) = (run.pauses_since(start), Vec::new());
    let ended = |is_it: &dyn Fn(&Pause) -> bool| {
        let mut ends: Vec<(EventId, Pause)> =
            pauses.iter().filter(|one| is_it(one)).filter_map(|one| Some((one.end?.0, *one))).collect();
        ends.put_in_order_by_key(|(event, _)| *event);
        ends
    };
    for (event, _) in ended(&|pause| pause.scope == Scope::Cluster) {
        steps.push(Step::new(run, event, texts::RESUMED.to_owned()).of(Kind::Resumed));
    }
    for group in phases.group(&ended(&|pause| pause.shard().is_some()), |(event, _)| *event) {
        let shards = shard_names(run, &mut group.iter().filter_map(|(_, pause)| pause.shard()));
        steps.extend(
            shards.map(|shards| Step::new(run, group[0].0, texts::shard_resumed(shards)).of(Kind::Resumed)),
        );
    }
    // During a pause of the cluster, every client's writes pause.
    let is_own = |pause: &Pause| {
        let overlaps = |other: &Pause| {
            other.scope == Scope::Cluster && (pause.from..pause.from + pause.length).contains(&other.from)
        };
        matches!(pause.scope, Scope::Client(_)) && !pauses.iter().any(overlaps)
    };
    for group in phases.group(&ended(&is_own), |(event, _)| *event) {
        let client = |(_, pause): &(EventId, Pause)| {
            if let Scope::Client(client) = pause.scope { Some(client) } else { None }
        };
        let text =
            texts::client_resumed(client_names(run, &group.iter().filter_map(client).collect::<Vec<_>>()));
        steps.push(Step::new(run, group[0].0, text).of(Kind::Resumed));
    }
    let mut lost: Vec<_> = run.account.damage.all_lost().filter(|(at, _)| *at >= start).copied().collect();
    lost.put_in_order_by_key(|(at, _)| *at);
    for group in phases.group(&lost, |(at, one)| one.event.max(EventId(run.first_event_from(*at) as u32))) {
        let (at, first) = group[0];
        let text = if group.len() == 1 {
            texts::LOST_ONE.to_owned()
        } else {
            texts::lost(units::grouped(group.len() as f64))
        };
        let kind = Kind::Lost(first.op, group.iter().filter(|(_, one)| one.node == first.node).count());
        steps.push(Step { at, ..Step::new(run, first.event, text).on(first.node).of(kind) });
    }
    // With shards, the node of a request can depend on its key.
    let clients = run.frame.clients.iter().filter(|_| !run.is_watched && !run.shows_shards());
    let mut switches: Vec<_> = clients.filter_map(|client| switch(run, client.id, start)).collect();
    switches.put_in_order_by_key(|(request, _)| request.returned_event);
    for group in phases.group(&switches, |(request, _)| request.returned_event) {
        let (first, [old, new]) = (group[0].0, group[0].1.map(|node| run.node_name(node)));
        let names = client_names(run, &group.iter().map(|(request, _)| request.client).collect::<Vec<_>>());
        let is_alike = group.iter().all(|(_, nodes)| *nodes == group[0].1);
        let left = Some(group[0].1[0]).filter(|left| group.iter().all(|(_, [old, _])| old == left));
        let text = if is_alike { texts::switched(names, old, new) } else { texts::switched_nodes(names) };
        steps.push(Step::new(run, first.returned_event, text).on(first.client).of(Kind::Switched(left)));
    }
    steps
}

fn client_names(run: &Run, clients: &[ClientId]) -> String {
    match clients {
        [_] | [_, _] => {
            listed(&clients.iter().map(|client| run.names.client(*client).to_owned()).collect::<Vec<_>>())
        }
        _ => units::count(clients.len() as u64, texts::CLIENT),
    }
}

/// A client's first success at another node than before the incident, and both nodes.
fn switch(run: &Run, client: ClientId, start: Time) -> Option<(&Operation, [NodeId; 2])> {
    let setup = run.session.setup().clients.get(client.index())?;
    if setup.failover == Failover::Off || setup.caches_map || setup.home == Home::RoundRobin {
        return None;
    }
    let (all, later) = (&run.session.cluster().history().operations, run.operations_from(start));
    let node = |one: &Operation| one.node.filter(|_| one.client == client);
    let old = all[..all.len() - later.len()].iter().rev().take(LOOK_BACK).find_map(node)?;
    let own = later.iter().filter(|one| one.client == client);
    let is_elsewhere = |one: &&Operation| one.outcome.is_success() && one.node.is_some_and(|new| new != old);
    // Writes may go straight to the leader, so it only counts while a request at the old node has had no success.
    let follows_failure = |one: &&Operation| {
        let mut earlier = own.clone().take_while(|other| other.id < one.id);
        earlier.any(|other| {
            other.node == Some(old)
                && !(other.outcome.is_success() && other.returned_event < one.returned_event)
        })
    };
    let first = own.clone().filter(is_elsewhere).find(follows_failure)?;
    let rivals = own
        .clone()
        .take_while(|one| one.invoked_event < first.returned_event)
        .filter(is_elsewhere)
        .filter(follows_failure);
    let request = rivals.min_by_key(|one| one.returned_event)?;
    Some((request, [old, request.node?]))
}

pub(crate) fn mechanism_name(run: &Run, mechanism: Mechanism) -> &'static str {
    match mechanism {
        Mechanism::Log if run.has_primary() => texts::PRIMARYS_LOG,
        Mechanism::Log => texts::LEADERS_LOG,
        Mechanism::Snapshot => texts::SNAPSHOT,
        Mechanism::ReadRepair => texts::READ_REPAIR,
        Mechanism::HintedHandoff => texts::HINTED_HANDOFF,
        Mechanism::AntiEntropy => texts::ANTI_ENTROPY,
        _ => texts::MERGE,
    }
}
