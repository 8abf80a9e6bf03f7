//! The sentences below the map while a key is watched.

use netsplit_sim::frame::{Leaderless, Status as NodeStatus};
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::{Key, NodeId, OpId};
use netsplit_sim::setup::Home;
use netsplit_sim::time::Time;

use super::close_call::CloseCall;
use super::news::{News, is_write, latest, news, old_replicas, read_overlaps_write};
use super::{quorums, route, texts, values};
use crate::design::setup::headline::note;
use crate::explain::finding::lines::whose;
use crate::explain::watch::strip::handovers;
use crate::results::status::{Status, Tone, can_heal};
use crate::state::examples;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::stale::Miss;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::time_scale::milliseconds;
use crate::state::run::values::copies::{Held, KeyCopy};
use crate::state::run::values::{Look, Loss, Values};

/// `None` where the ordinary headline says more, as in the ticket shops.
pub(super) fn caption(run: &Run) -> Option<Status> {
    let words = Words { run, values: values(run).filter(|_| !run.has_shops())? };
    if is_untouched_example(run) {
        return Some(Status { text: note(run).to_owned(), ..Status::default() });
    }
    let (tone, text, why) = match news(run, words.values) {
        None if words.values.history.key == Key::QUIET => (Tone::Plain, texts::START_QUIET.to_owned(), None),
        None => (Tone::Plain, texts::start(words.values.history.key), None),
        Some(News::Pending(op)) => {
            let request = run.operation(op)?;
            let why = is_unserved(request, run.session.now()).then_some(Subject::Unserved(op));
            (Tone::Plain, texts::in_progress(words.client(request), kind(request)), why)
        }
        Some(News::Failed(op)) => {
            let request = run.operation(op)?;
            (
                Tone::Failed,
                words.failure(request),
                is_unserved(request, run.session.now()).then_some(Subject::Unserved(op)),
            )
        }
        Some(News::Lost(Loss::Overwritten(one))) => {
            let (lost, kept) = (run.operation(one.op)?, run.operation(one.by)?);
            let text = texts::overwritten(
                words.client(lost),
                words.result(lost),
                words.client(kept),
                words.result(kept),
            );
            (Tone::Lost, text, Some(Subject::OverwrittenWrite(one.op)))
        }
        Some(News::Lost(Loss::Discarded(one))) => {
            let lost = run.operation(one.op)?;
            (
                Tone::Lost,
                texts::lost(words.client(lost), words.result(lost), run.describe_loss(run.loss_reason(&one))),
                Some(Subject::LostWrite(one.op)),
            )
        }
        Some(News::StaleRead(op)) => {
            (Tone::Stale, words.stale_read(run.operation(op)?), Some(Subject::StaleRead(op)))
        }
        Some(News::Siblings(_)) => {
            let copy = words.values.copies.iter().find(|copy| copy.has_siblings())?;
            (Tone::Lost, texts::siblings(words.list(&copy.held)), None)
        }
        Some(News::Conflict) => (Tone::Lost, words.conflict()?, None),
        Some(News::Read(op)) => (Tone::Plain, words.read(run.operation(op)?), None),
        Some(News::Survived(op)) => {
            let crashed = CloseCall::of(run, words.values, run.operation(op)?)?.node;
            (Tone::Plain, texts::survived_in_flight(whose(run, op)?, words.node(crashed)), None)
        }
        Some(News::Written(op)) if let Some((tone, text)) = words.after_takeover(op) => {
            (tone, text, (tone == Tone::Lost).then_some(Subject::LostWrite(op)))
        }
        Some(News::Written(op)) => (Tone::Plain, words.written(run.operation(op)?), None),
    };
    Some(Status { text: text.trim_end().to_owned(), tone, why, ..Status::default() })
}

/// Whether this is an example about `x`, in which the user hasn't done anything yet. Its note says what to do.
pub(super) fn is_untouched_example(run: &Run) -> bool {
    let scenario = run.session.scenario();
    run.uses_quiet_key()
        && !note(run).is_empty()
        && examples::origin(scenario).is_some_and(|example| example.steps() == scenario.script)
}

pub(super) fn kind(request: &Operation) -> &'static str {
    if is_write(&request) { texts::WRITE } else { texts::READ }
}

pub(super) fn latency(request: &Operation) -> String {
    texts::ms(milliseconds(request.returned.unwrap_or(request.invoked).since(request.invoked).as_ms()))
}

pub(super) struct Words<'a> {
    pub(super) run: &'a Run,
    pub(super) values: &'a Values,
}

impl Words<'_> {
    pub(super) fn client(&self, request: &Operation) -> &str {
        self.run.names.client(request.client)
    }

    pub(super) fn node(&self, node: NodeId) -> &str {
        self.run.place_name(node.into())
    }

    pub(super) fn list(&self, held: &[Held]) -> String {
        let values: Vec<_> = held.iter().filter_map(|held| held.value).collect();
        self.run.value_names(self.values.history.key, &values)
    }

    pub(super) fn result(&self, request: &Operation) -> String {
        self.list(&self.run.result_of(self.values, request))
    }

    fn failure(&self, request: &Operation) -> String {
        match request.outcome {
            Outcome::Unknown(_) if is_write(&request) => match self.run.frame.leaderless {
                Some(Leaderless::NoMajority { reached, members, .. }) => {
                    texts::no_majority(self.client(request), reached, members)
                }
                _ => texts::not_acknowledged(self.client(request)),
            },
            Outcome::NotSwapped => texts::not_swapped(self.client(request)),
            Outcome::Refused(why) => texts::refused(self.client(request), kind(request), why),
            _ => texts::read_failed(self.client(request)),
        }
    }

    /// Whether some client sends its requests to this node.
    fn has_client(&self, node: NodeId) -> bool {
        let session = &self.run.session;
        self.run
            .frame
            .clients
            .iter()
            .filter(|client| self.run.is_client_shown(client.id) && self.run.is_present(client.id.into()))
            .any(|client| {
                session.setup().clients[client.id.index()].home == Home::RoundRobin
                    || session.cluster().fallback_node(client.id).unwrap_or(client.home) == node
            })
    }

    /// Names one copy that misses an acknowledged write, and says whether a client can read there.
    fn old_copy(&self) -> Option<(String, bool)> {
        let cache = self.run.frame.clients.iter().find_map(|client| {
            let held = self.values.history.cached(self.run.session.cluster(), client.id);
            (held.first()?.look == Look::Old).then(|| {
                texts::still_has(texts::cache_of(self.run.names.client(client.id)), self.list(&held))
            })
        });
        let replica =
            old_replicas(self.run, self.values).max_by_key(|copy| self.has_client(copy.node)).map(|copy| {
                (texts::still_has(self.node(copy.node), self.list(&copy.held)), self.has_client(copy.node))
            });
        cache.map(|cache| (cache, true)).or(replica)
    }

    /// The fate of an acknowledged write, if another node has taken over since.
    fn after_takeover(&self, op: OpId) -> Option<(Tone, String)> {
        let (run, leader) = (self.run, self.run.leader()?);
        if last_takeover(run)? < run.operation(op)?.returned? || self.values.history.is_busy {
            return None;
        }
        Some(if run.session.cluster().has_logged(leader, op) {
            (Tone::Plain, texts::survived_takeover(self.node(leader), whose(run, op)?))
        } else {
            (Tone::Lost, texts::missing_after_takeover(self.node(leader), whose(run, op)?))
        })
    }

    /// Names the replicas that got a write through a later move of its shard.
    fn move_since(&self, write: &Operation) -> Option<String> {
        let (_, old) = handovers(self.run, write.call.key(), write.returned?).next()?;
        let owners = self.values.copies.iter().map(|copy| copy.node);
        let new: Vec<NodeId> = owners.filter(|node| !old.members.contains(node)).collect();
        (!new.is_empty()).then(|| texts::has_moved(self.run.place_names(&new)))
    }

    fn written(&self, write: &Operation) -> String {
        let acknowledged = texts::acknowledged(self.client(write), latency(write));
        let has_spread = self.values.copies.iter().all(|copy| copy.op == Some(write.id));
        let count =
            |has: &dyn Fn(&KeyCopy) -> bool| self.values.copies.iter().filter(|copy| has(copy)).count();
        let (applied, logged) = (
            count(&|copy| copy.op == Some(write.id)),
            count(&|copy| copy.logged.is_some_and(|(op, _)| op == write.id)),
        );
        let is_down = |copy: &KeyCopy| self.run.frame.nodes[copy.node.index()].status == NodeStatus::Down;
        let has_it =
            |copy: &KeyCopy| copy.op == Some(write.id) || copy.logged.is_some_and(|(op, _)| op == write.id);
        let down = count(&|copy| is_down(copy) && has_it(copy));
        let (stored, all) = (applied + logged, self.values.copies.len());
        let rest = match self.old_copy() {
            _ if self.values.history.writes.last().is_some_and(|last| last.op != write.id) => {
                texts::LATER_WRITES.to_owned()
            }
            _ if stored > applied && down > 0 => texts::stored_while_down(
                stored,
                all,
                if down == 1 { texts::ONE.to_owned() } else { down.to_string() },
            ),
            _ if logged > 0 => texts::stored_and_applied(stored, all, applied),
            Some((old, true)) => texts::try_a_read(old),
            Some((old, false)) => texts::but(old),
            None if !self.values.next_owners.is_empty() => {
                texts::is_moving(self.run.place_names(&self.values.next_owners))
            }
            None if has_spread => self.move_since(write).unwrap_or_else(|| {
                let last = self.run.applied(write, self.run.session.now()).map(|(at, _)| at).max();
                // The figure is worth giving only if the client got its response first.
                match last
                    .filter(|last| Some(*last) > write.returned && self.run.incident().start().is_none())
                {
                    Some(last) => {
                        texts::became_visible(texts::ms(milliseconds(last.since(write.invoked).as_ms())))
                    }
                    None => texts::HAS_SPREAD.to_owned(),
                }
            }),
            None => String::new(),
        };
        format!("{acknowledged} {rest}")
    }

    fn read(&self, read: &Operation) -> String {
        let (client, value, sets) =
            (self.client(read), self.result(read), quorums::sets(self.run, self.values));
        if self.values.history.is_register() && read_overlaps_write(self.run, self.values) {
            return format!("{} {}", texts::read_in(client, &value, latency(read)), texts::OVERLAPPED);
        }
        let source = self
            .run
            .result_of(self.values, read)
            .pop()
            .and_then(|held| self.run.versions.writer(read.call.key(), held.value?));
        if let Some(write) = source
            .and_then(|op| self.run.operation(op))
            .filter(|write| matches!(write.outcome, Outcome::Unknown(_)))
        {
            return texts::read_failed_write(client, &value, self.client(write));
        }
        let start = match self.old_copy().filter(|_| !self.values.history.is_busy) {
            Some((old, _)) => texts::read_although(client, &value, old),
            None => texts::read_in(client, &value, latency(read)),
        };
        let rest = match (quorums::overlap(&sets).first(), route::server(self.run, read)) {
            _ if read.is_from_cache() => texts::CAME_FROM_CACHE.to_owned(),
            _ if self.run.session.cluster().cached(read.client, read.call.key()).is_some() => {
                texts::now_cached(client)
            }
            (Some(both), _) => texts::in_both_sets(self.node(*both)),
            (None, Some(server)) if sets[1].len() <= 1 => texts::served_by(self.node(server)),
            _ => String::new(),
        };
        format!("{start} {rest}")
    }

    fn stale_read(&self, read: &Operation) -> String {
        let (run, client, value) = (self.run, self.client(read), self.result(read));
        if read.is_from_cache() {
            let miss = run.why_stale(read.id).map_or(Miss::Cached(None), |(_, miss)| miss);
            return texts::stale_cache(client, value, run.describe_miss(&miss));
        }
        let missed = run.missed_writes(read, usize::MAX).last();
        let start = match missed {
            Some(write) if write.client == read.client => {
                texts::wrote_then_read(client, self.result(write), value)
            }
            Some(write) => texts::read_after(client, value, self.client(write), self.result(write)),
            None => texts::read_stale(client, value),
        };
        let sets = quorums::sets(run, self.values);
        let is_apart = sets.iter().all(|set| !set.is_empty()) && quorums::overlap(&sets).is_empty();
        let rest = match missed.and_then(|write| run.miss(write, read)) {
            _ if is_apart && missed == latest(run, self.values)[0] => texts::NO_OVERLAP.to_owned(),
            miss => miss.map(|miss| run.describe_miss(&miss)).unwrap_or_default(),
        };
        format!("{start} {rest}")
    }

    fn conflict(&self) -> Option<String> {
        let mut rivals = self.values.copies.iter().filter(|copy| copy.look() == Look::Conflicting);
        let one = rivals.next()?;
        let other = rivals.find(|other| other.op != one.op)?;
        let start = texts::conflict(
            self.node(one.node),
            self.list(&one.held),
            self.node(other.node),
            self.list(&other.held),
        );
        Some(format!("{start} {}", if can_heal(self.run) { texts::TRY_HEALING } else { "" }))
    }
}

/// The latest takeover of the incident at the playhead. `None` with sharding.
fn last_takeover(run: &Run) -> Option<Time> {
    let start = run.incident().start().filter(|_| run.leader_word().is_some())?;
    run.takeovers().first().map(|(at, _)| *at).filter(|at| *at >= start)
}
