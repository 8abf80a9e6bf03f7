//! Words each step as one line, with the names and roles of its own moment. The time bar, the list and the chart show that line.

use netsplit_protocols::profile::recovery::{Mechanism, NoteRole};
use netsplit_scenario::Scenario;
use netsplit_scenario::describe::fault_spans::{Fault, FaultSpan, fault_spans};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Operation, Outcome};
use netsplit_sim::ids::{ClientId, Endpoint, EventId, Key, NodeId, OpId, Value};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;
use netsplit_texts::capitalised;

use super::step::{Fact, Step, Switch};
use super::texts;
use crate::design::setup::headline::listed;
use crate::explain::finding::campaigns::Round;
use crate::results::meters::timeline::{change_title, takeover_title};
use crate::results::status::pause::shard_names;
use crate::state::run::Run;
use crate::state::run::account::pauses::Scope;
use crate::state::run::changes::Change;
use crate::{describe, units};

/// Fills in a step's text and flag, and the place of a change.
pub(crate) fn word(run: &Run, played: &Scenario, step: &mut Step) {
    if let Fact::Change(change) = step.fact {
        let action = &played.script[change.step].action;
        let (text, node) = of_action(run, action, change, step.event).unzip();
        step.text = match text {
            _ if run.is_no_op(change) => capitalised(&run.describe_mark(change)),
            text => text.unwrap_or_else(|| capitalised(&run.describe_change(change))),
        };
        step.flag = change_title(run, played, change);
        step.place = node.flatten().map(|node| [node.into(); 2]).or(match action.endpoints()[..] {
            [one] => Some([one; 2]),
            [one, other] => Some([one, other]),
            _ => None,
        });
    } else {
        step.text = line(run, step).unwrap_or_default();
        step.flag = step
            .node()
            .filter(|_| matches!(step.fact, Fact::TookOver(_) | Fact::Promoted(_)))
            .map(|node| takeover_title(run, node));
    }
}

fn line(run: &Run, step: &Step) -> Option<String> {
    let then = run.moment(step.at);
    let name = step.node().map_or("", |node| then.name(node));
    Some(match &step.fact {
        Fact::Change(_) => return None,
        Fact::TimedOut { silence, .. } => match silence.and_then(|silence| silence.last) {
            Some(last) => texts::timed_out_after(name, units::span(step.at.since(last.at))),
            None => texts::timed_out(name),
        },
        Fact::TookOver(None) | Fact::Promoted(_) => texts::became(name, run.role_word()),
        Fact::TookOver(Some(round)) => {
            let (campaign, view) = (&round.campaigns[0], &run.frame.nodes[step.node()?.index()].replica);
            // Once the winner has stepped down, its term may be a later one.
            let term = view
                .term
                .filter(|_| view.leads && run.takeovers().first() == Some(&(step.at, campaign.node)));
            let prize = term.map_or_else(|| texts::AN_ELECTION.to_owned(), |term| run.describe_term(term));
            texts::won(name, prize, campaign.votes(), campaign.voters())
        }
        Fact::TookOverShards(nodes, keys) => {
            let shards = shard_names(run, &mut keys.iter().copied());
            texts::took_over_shard(then.names(nodes), shards.as_deref().unwrap_or(texts::A_SHARD))
        }
        Fact::FailedRound(round) => match &**round {
            Round { campaigns, .. } if campaigns.len() > 1 => {
                texts::split_vote(then.names(&campaigns.iter().map(|one| one.node).collect::<Vec<_>>()))
            }
            Round { campaigns, .. } if campaigns[0].is_pre_vote => texts::lost_pre_vote(name),
            _ => texts::lost_election(name),
        },
        Fact::Noted(role, nodes) => match role {
            NoteRole::SteppedDown => texts::stepped_down(then.names(nodes)),
            NoteRole::BecameHead => texts::became_head(name),
            NoteRole::InDoubt => texts::in_doubt(then.names(nodes)),
            NoteRole::ChangedHints => texts::keeps_hints(then.names(nodes)),
            _ => texts::DROPPED_REPLICA.to_owned(),
        },
        Fact::CaughtUp(one) => {
            let mechanism = mechanism_name(run, one.mechanism, one.from, step.at);
            if one.dropped.is_some() {
                texts::got_updates(name, mechanism)
            } else {
                texts::caught_up(name, mechanism)
            }
        }
        Fact::Resumed(_, scopes) => {
            // The step is at the first one's event.
            let names = |scopes: &[Scope]| {
                let mut keys = scopes
                    .iter()
                    .filter_map(|one| if let Scope::Shard(key) = one { Some(*key) } else { None });
                let clients = scopes
                    .iter()
                    .filter_map(|one| if let Scope::Client(id) = one { Some(*id) } else { None });
                match scopes[0] {
                    Scope::Shard(_) => {
                        texts::on_shards(shard_names(run, &mut keys).as_deref().unwrap_or(texts::A_SHARD))
                    }
                    _ => texts::for_clients(client_names(run, clients)),
                }
            };
            match scopes.split_at(1) {
                ([Scope::Cluster], _) => texts::RESUMED.to_owned(),
                (first, []) => texts::resumed(names(first)),
                (first, others) => texts::resumed_in_turn(names(first), names(others)),
            }
        }
        Fact::Switched(_, all) => {
            let Switch { client, old, new, .. } = all[0];
            let first = texts::switched(run.names.client(client), then.name(old), then.name(new));
            match &all[1..] {
                [] => first,
                others => {
                    texts::switched_later(first, client_names(run, others.iter().map(|one| one.client)))
                }
            }
        }
        Fact::Request { op, times, is_stale } => request(run, run.operation(*op)?, *times, *is_stale)?,
        // A watched key's value is only a number.
        Fact::AcknowledgedAlone(op, _) if run.is_watched => texts::kept_acknowledging(name, whose(run, *op)?),
        Fact::AcknowledgedAlone(op, _) => texts::kept_acknowledging(name, written(run, *op)?),
        Fact::ReachedOnly(op, nodes) => texts::reached_only(whose(run, *op)?, then.names(nodes)),
        Fact::Lag(op) => texts::lag(name, written(run, *op)?),
        Fact::Lost(all) if all.len() == 1 => texts::was_lost(whose(run, all[0].op)?),
        Fact::Lost(all) => texts::lost(units::grouped(all.len() as f64)),
        Fact::Overwritten(one) => {
            let winner = run.operation(one.by)?.call;
            texts::overwritten(written(run, one.op)?, run.value_name(winner.key(), winner.writes()), name)
        }
        Fact::Replaced(op) => texts::was_replaced(whose(run, *op)?, name),
        Fact::Hint(owner) => texts::stored_hint(name, then.name(*owner)),
        Fact::Told(text) | Fact::Present(text, _) => text.clone(),
    })
}

/// The line and its node. `None` where the script's own description will do.
fn of_action(
    run: &Run,
    action: &StepAction,
    change: Change,
    event: Option<EventId>,
) -> Option<(String, Option<NodeId>)> {
    let StepAction::Do(action) = action else { return None };
    let then = run.moment_after(change.first_step, change.from);
    let exists = |node: &NodeId| run.session.cluster().lifetime(*node).contains(&change.from);
    let nodes =
        |group: &[Endpoint]| group.iter().filter_map(|one| one.node()).filter(exists).collect::<Vec<_>>();
    let only_node = |group: &[Endpoint]| <[NodeId; 1]>::try_from(nodes(group)).ok().map(|[node]| node);
    let (node, verb) = match *action {
        Action::HealAll => return Some((texts::HEALED.to_owned(), None)),
        Action::Crash(node) => (node, texts::CRASHED),
        Action::CrashUnsynced(node) => (node, texts::CRASHED_UNFLUSHED),
        Action::Wipe(node) => (node, texts::LOST_ITS_DISK),
        Action::Pause(node) => (node, texts::WAS_PAUSED),
        Action::Resume(node) => (node, texts::RESUMED_RUNNING),
        Action::Restart(node) => (node, texts::RESTARTED),
        Action::Isolate(one) => (one.node()?, texts::WAS_CUT_OFF),
        Action::Site(site, SiteAction::CutOff) => {
            (only_node(&run.session.scenario().placed_after(change.step).members(site))?, texts::WAS_CUT_OFF)
        }
        Action::Partition(ref groups) if groups.len() > 2 => {
            return Some((texts::was_split(groups.len()), None));
        }
        Action::Partition(ref groups) if groups.len() == 2 => {
            let count = nodes(&groups.concat()).len();
            let is_whole = count > 2 && count >= run.members().into_iter().filter(exists).count();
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
    let name = then.name(run.frame.nodes.get(node.index())?.id);
    let is_repair = matches!(action, Action::Restart(_) | Action::Resume(_));
    let subject = match run.leader_word().zip(event) {
        Some((role, event)) if !is_repair && leads_before(run, node, event) => texts::the_leader(name, role),
        _ => name.to_owned(),
    };
    Some((format!("{subject} {verb}"), Some(node)))
}

/// Whether a node is the last one to have taken over before an event, and hasn't lost that role since.
fn leads_before(run: &Run, node: NodeId, event: EventId) -> bool {
    let (trace, at) = (run.session.cluster().trace(), run.time_of(event));
    let mut notes = run.markers.latest(trace).filter(|(id, _)| *id < event);
    let latest = notes.find_map(|(_, one)| match one.kind {
        EventKind::Noted { node: own, note } => match run.roles.note(note)? {
            NoteRole::TookOver => Some((one.at, own == node)),
            NoteRole::SteppedDown if own == node => Some((one.at, false)),
            _ => None,
        },
        _ => None,
    });
    let (since, leads) = latest.unwrap_or((Default::default(), run.has_primary() && node == NodeId(0)));
    // An elected leader forgets its role in a crash.
    let has_crashed = |span: &FaultSpan| {
        (span.fault, span.endpoint) == (Fault::Down, Some(node.into())) && (since..at).contains(&span.from)
    };
    leads && (run.has_primary() || !fault_spans(&run.session.played_scenario()).iter().any(has_crashed))
}

fn client_names(run: &Run, clients: impl Iterator<Item = ClientId>) -> String {
    let names: Vec<String> = clients.map(|client| run.names.client(client).to_owned()).collect();
    if names.len() > 2 { units::count(names.len() as u64, texts::CLIENT) } else { listed(&names) }
}

/// A value with its key, such as `k6 = v159`. The map names the watched key already.
fn with_key(run: &Run, key: Key, value: String) -> String {
    if run.is_watching(key) { value } else { texts::key_is(run.shown_key(key), value) }
}

/// The value of a write, with its key.
fn written(run: &Run, op: OpId) -> Option<String> {
    let call = run.operation(op)?.call;
    let value = call.writes().map(|value| with_key(run, call.key(), run.value_name(call.key(), Some(value))));
    Some(value.unwrap_or_else(|| texts::update_to(run.shown_key(call.key()))))
}

/// Such as `Bo’s write of 2`.
pub(crate) fn whose(run: &Run, op: OpId) -> Option<String> {
    let request = run.operation(op)?;
    let what = match (request.call, request.call.writes()) {
        (Call::Write { .. } | Call::Cas { .. }, Some(value)) if value != Value::TOMBSTONE => written(run, op),
        (call, _) => (!run.is_watching(call.key())).then(|| run.shown_key(call.key())),
    };
    let kind = match request.call {
        Call::Add { .. } | Call::Insert { .. } | Call::Remove { .. } => texts::UPDATE,
        call => describe::call_kind(call.kind()),
    };
    let start = texts::request_of(run.names.client(request.client), kind);
    Some(what.map_or(start.clone(), |what| texts::of(&start, what)))
}

fn request(run: &Run, request: &Operation, times: usize, is_stale: bool) -> Option<String> {
    let (client, key, whose) =
        (run.names.client(request.client), request.call.key(), whose(run, request.id)?);
    let name = |value| run.value_name(key, Some(value));
    let at_key = if run.is_watching(key) { String::new() } else { texts::in_key(run.shown_key(key)) };
    let read = match (request.call, request.outcome) {
        (_, Outcome::Pending) => return Some(texts::is_waiting(whose)),
        (Call::Read { .. }, outcome) if !outcome.is_success() => return Some(texts::failed(whose)),
        (_, outcome) if !outcome.is_success() => return Some(texts::unacknowledged(whose)),
        (_, Outcome::NotSwapped) => return Some(texts::not_swapped(whose)),
        (_, Outcome::Read(None)) => texts::found_empty(client, run.shown_key(key)),
        (_, Outcome::Read(Some(value))) => texts::read(client, with_key(run, key, name(value))),
        (_, Outcome::Values(values)) => texts::read(
            client,
            with_key(run, key, run.value_names(key, run.session.cluster().history().values(values))),
        ),
        (Call::Add { amount, .. }, _) => {
            let total = amount.unsigned_abs().saturating_mul(times as u64);
            return Some(
                if amount < 0 { texts::removed(client, total) } else { texts::added(client, total) }
                    + &at_key,
            );
        }
        (Call::Insert { value, .. }, _) => return Some(texts::added(client, name(value)) + &at_key),
        (Call::Remove { value, .. }, _) => return Some(texts::removed(client, name(value)) + &at_key),
        _ => return Some(texts::acknowledged(whose)),
    };
    Some(if is_stale { texts::stale(read) } else { read })
}

/// A log is the leader's only if its sender led at that time. A candidate, for example, fetches the log of a backup.
pub(crate) fn mechanism_name(run: &Run, mechanism: Mechanism, sender: NodeId, at: Time) -> String {
    match mechanism {
        Mechanism::Log if run.leader_at(at) == Some(sender) && !run.has_stepped_down(sender, at) => {
            texts::log_of_role(run.role_word())
        }
        Mechanism::Log => texts::log_of(run.moment(at).name(sender)),
        Mechanism::Snapshot => texts::SNAPSHOT.to_owned(),
        Mechanism::ReadRepair => texts::READ_REPAIR.to_owned(),
        Mechanism::HintedHandoff => texts::HINTED_HANDOFF.to_owned(),
        Mechanism::AntiEntropy => texts::ANTI_ENTROPY.to_owned(),
        Mechanism::Merge => texts::MERGE.to_owned(),
    }
}
