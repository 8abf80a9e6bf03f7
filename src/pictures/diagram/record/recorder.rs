//! Replays a window of a session's run on a copy, and records it. A recorder can follow a playing run, a little at a time.

use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::session::Replay;
use netsplit_scenario::{Session, describe};
use netsplit_sim::cluster::{Cluster, Observed};
use netsplit_sim::frame::KeyView;
use netsplit_sim::history::{self, Call, CallKind, History, Many, Outcome};
use netsplit_sim::ids::{NodeId, Value};
use netsplit_sim::observe::caption::Caption;
use netsplit_sim::observe::stamp::Stamp;
use netsplit_sim::protocol::TimerId;
use netsplit_sim::reasons::Reason;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::messages::Messages;
use super::{
    Details, Operation, OperationResult, Recording, Role, Scope, State, Timer, clocks, cuts, details,
};
use crate::texts;

/// The recorder stops after this many messages in the window, so that a very long window can't freeze the page.
const MOST_MESSAGES: usize = 20_000;
/// The limit that includes the messages between the replay's checkpoint and the window.
const MOST_REPLAYED: usize = 100_000;

/// It is valid until the session's scenario changes.
#[derive(Clone)]
pub struct Recorder {
    replay: Replay,
    recording: Recording,
    messages: Messages,
    /// By node: the stamp of its last recorded state.
    stamps: Vec<Option<Stamp>>,
    /// The timers that are running, with their indices in the recording.
    running: Vec<(TimerId, usize)>,
    /// Whether the replay has passed the point at which edits are applied.
    is_counting: bool,
    /// Whether the recording's messages and operations are behind the replay.
    is_stale: bool,
}

impl Recorder {
    pub fn new(session: &Session, scope: Scope) -> Self {
        let mut replay = session.replay_from(Time(scope.from.0.saturating_sub(1)));
        replay.cluster.take_observed();
        let names = session.names().clone();
        let nodes = names.nodes.len();
        let recording = Recording {
            scope,
            to: scope.from,
            names,
            messages: Vec::new(),
            states: vec![Vec::new(); nodes],
            operations: Vec::new(),
            timers: Vec::new(),
            partitions: Vec::new(),
            clocks: Vec::new(),
            local_events: Vec::new(),
            replicas: Vec::new(),
            acceptances: Vec::new(),
            snapshot_steps: Vec::new(),
            is_full: false,
            writers: Vec::new(),
        };
        let (messages, stamps) = (Messages::default(), vec![None; nodes]);
        let mut recorder = Self {
            replay,
            recording,
            messages,
            stamps,
            running: Vec::new(),
            is_counting: false,
            is_stale: true,
        };
        recorder.follow_states(None);
        recorder
    }

    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Records a whole window.
    pub fn record(session: &Session, scope: Scope, to: Time) -> Recording {
        let mut recorder = Self::new(session, scope);
        recorder.advance(session, to);
        recorder.recording
    }

    /// Moves the start of the window to a later instant, without recording anything twice. `None` if a new recorder is needed.
    pub fn moved_to(mut self, session: &Session, from: Time) -> Option<Self> {
        let old = self.recording.scope.from;
        // The replay doesn't thin out its trace as the session does, so it would run out of room.
        let is_thinned = self.replay.cluster.trace().whole_from() != session.cluster().trace().whole_from();
        if is_thinned || !(old..=session.now()).contains(&from) {
            return None;
        }
        self.replay_to(session, from);
        if self.recording.is_full {
            return None;
        }
        self.recording.scope.from = from;
        let origin = self.recording.origin();
        (self.is_counting, self.is_stale) = (self.replay.cluster.now() >= origin, true);
        self.recording.messages.clear();
        self.messages.move_origin(origin, old);
        self.move_timers(origin, old);
        for states in &mut self.recording.states {
            states.drain(..states.partition_point(|state| state.since <= from).saturating_sub(1));
            states[0].since = from;
        }
        Some(self)
    }

    /// Counts the timers from a new origin, and forgets those that had ended before `kept_from`.
    fn move_timers(&mut self, origin: Time, kept_from: Time) {
        let old = std::mem::take(&mut self.recording.timers);
        let timers = &mut self.recording.timers;
        for (index, timer) in old.into_iter().enumerate() {
            match self.running.iter_mut().find(|(_, own)| *own == index) {
                Some((_, own)) => *own = timers.len(),
                None if timer.cancelled.unwrap_or(timer.due) < kept_from => continue,
                None => {}
            }
            let nth = (timer.set >= origin).then(|| next_ordinal(timers, timer.node, timer.name));
            timers.push(Timer { nth, ..timer });
        }
    }

    /// Continues up to an instant, but not past the session's playhead.
    pub fn advance(&mut self, session: &Session, to: Time) {
        self.replay_to(session, to);
        if std::mem::take(&mut self.is_stale) {
            self.copy_messages();
            let (recording, history) = (&mut self.recording, self.replay.cluster.history());
            recording.operations = operations(history, recording.scope.from, session.scenario().keys > 1);
            recording.writers = writers(recording, history);
            if recording.scope.has_details {
                details::update(recording, &self.replay.cluster);
            }
        }
        let (recording, played) = (&mut self.recording, session.played_scenario());
        recording.partitions = cuts::partitions(&played, &recording.names.endpoints(), recording.scope.from);
        recording.clocks = clocks::clocks(&played);
        recording.local_events = local_events(recording, &played.script);
    }

    fn replay_to(&mut self, session: &Session, to: Time) {
        let to = to.min(session.now()).max(self.recording.to);
        self.recording.to = to;
        loop {
            let before = self.replay.cluster.trace().len();
            if self.messages.counted >= MOST_MESSAGES || self.messages.all.len() >= MOST_REPLAYED {
                (self.recording.is_full, self.recording.to) = (true, self.replay.cluster.now());
                break;
            }
            if !session.step_replay(&mut self.replay, to) {
                break;
            }
            self.follow(session, before);
            self.is_stale = true;
        }
    }

    /// Copies the window's new and changed messages to the recording.
    fn copy_messages(&mut self) {
        let (recording, changed) = (&mut self.recording, self.messages.take_changed());
        let Some(first) = changed.first() else { return };
        let (from, messages) = (recording.scope.from, &mut recording.messages);
        messages.truncate(messages.partition_point(|message| message.id < first.id));
        let is_inside = |message: &&super::Message| message.lost.map_or(message.end(), |(at, _)| at) >= from;
        for mut message in changed.iter().filter(is_inside).cloned() {
            if message.caption.text.contains(':') {
                name_nodes(&mut message.caption, &recording.names);
            }
            messages.push(message);
        }
    }

    /// Takes in one step of the replay, whose events begin at `first`.
    fn follow(&mut self, session: &Session, first: usize) {
        let observed = self.replay.cluster.take_observed();
        let (cluster, origin) = (&self.replay.cluster, self.recording.origin());
        let mut delivered = None;
        for (id, event) in cluster.trace().numbered(first) {
            self.is_counting |= event.at >= origin;
            self.messages.follow((cluster, session.about()), (id, event), &observed, self.is_counting);
            if let EventKind::Delivered { message, .. } = event.kind {
                delivered = Some(message);
            }
        }
        self.follow_timers(session, &observed);
        self.follow_states(delivered);
    }

    fn follow_timers(&mut self, session: &Session, observed: &[Observed]) {
        let (cluster, timers) = (&self.replay.cluster, &mut self.recording.timers);
        let now = cluster.now();
        for one in observed {
            let Observed::Timer { node, id, label, due } = *one else { continue };
            let name = session.about().timers.get(usize::from(label)).map_or("", |kind| kind.name);
            if session.profile().drawn_timers.contains(&name) {
                let nth = self.is_counting.then(|| next_ordinal(timers, node, name));
                self.running.push((id, timers.len()));
                timers.push(Timer { node, name, nth, set: now, due, cancelled: None });
            }
        }
        self.running.retain(|&(id, index)| {
            let runs = cluster.timer_due_at(id).is_some();
            if !runs && now < timers[index].due {
                timers[index].cancelled = Some(now);
            }
            runs
        });
    }

    fn follow_states(&mut self, delivered: Option<netsplit_sim::ids::MessageId>) {
        let (cluster, scope) = (&self.replay.cluster, self.recording.scope);
        for ((node, states), known) in (0..).map(NodeId).zip(&mut self.recording.states).zip(&mut self.stamps)
        {
            let (status, stamp) = cluster.status(node);
            let last = states.last();
            if known.is_some_and(|known| known.is(stamp)) && last.is_some_and(|last| last.status == status) {
                continue;
            }
            *known = Some(stamp);
            let mut state = State {
                status,
                since: last.map_or(Time::ZERO, |last| last.since),
                lane: cluster.lane(node, scope.key),
                ..state(cluster, node, scope)
            };
            state.lane.caption.iter_mut().for_each(|caption| name_nodes(caption, &self.recording.names));
            if last == Some(&state) {
                continue;
            }
            if let Some(message) = delivered.filter(|_| last.is_some_and(|last| last.role != state.role)) {
                self.messages.had_effect(message);
            }
            state.since = cluster.now().max(scope.from);
            states.pop_if(|last| last.since >= state.since);
            states.push(state);
        }
    }
}

fn next_ordinal(timers: &[Timer], node: NodeId, name: &str) -> u32 {
    let earlier = timers.iter().rfind(|timer| timer.node == node && timer.name == name);
    earlier.and_then(|timer| timer.nth).unwrap_or(0) + 1
}

fn local_events(recording: &Recording, script: &[Step]) -> Vec<(NodeId, Time)> {
    let local = |step: &Step| {
        let StepAction::Command { node, target: None, .. } = step.action else { return None };
        let sends = recording.messages.iter().any(|one| (one.from, one.sent) == (node.into(), step.at));
        (!sends && (recording.scope.from..=recording.to).contains(&step.at)).then_some((node, step.at))
    };
    script.iter().filter_map(local).collect()
}

/// Replaces `n1`, `n2` and so on with the nodes' names.
fn name_nodes(caption: &mut Caption, names: &Names) {
    let name = |word: &str| names.nodes.get(word.strip_prefix('n')?.parse::<usize>().ok()?.checked_sub(1)?);
    let is_separator = |letter: char| !letter.is_alphanumeric();
    let piece = |piece: &str| {
        let (word, separator) = piece.split_at(piece.trim_end_matches(is_separator).len());
        [name(word).map_or(word, String::as_str), separator].concat()
    };
    for text in [&mut caption.text, &mut caption.short] {
        *text = text.split_inclusive(is_separator).map(piece).collect();
    }
}

fn state(cluster: &Cluster, node: NodeId, scope: Scope) -> State {
    let (view, history) = (cluster.view(node), cluster.history());
    let term = view.term.map(|term| if view.is_epoch { texts::epoch(term) } else { texts::term(term) });
    // Where each node has keys of its own, a transaction involves several, so a lane shows its most recently written key.
    let own_key = view.part.and_then(|_| view.keys.iter().max_by_key(|held| held.op)).map(|held| held.key);
    let text = |held: &KeyView| {
        let value = super::stored_value(history, held.key, held.value);
        if own_key.is_some() { format!("{} = {value}", describe::key(held.key)) } else { value }
    };
    let values = view.keys.iter().filter(|held| held.key == own_key.unwrap_or(scope.key));
    let values: Vec<_> = values.map(|held| (text(held), held.value)).collect();
    State {
        role: Role {
            name: view.role,
            leads: view.leads,
            term,
            votes: view.ballot.and_then(|ballot| ballot.votes).filter(|_| !view.is_epoch),
        },
        has_key: !values.is_empty() || view.part.is_none() && view.sharding.is_none(),
        values,
        details: if scope.has_details {
            details::of(cluster, node, &view, scope.key)
        } else {
            Details::default()
        },
        locks: view.locks().collect(),
        ..State::default()
    }
}

fn operations(history: &History, from: Time, names_keys: bool) -> Vec<Operation> {
    let inside = history.operations.iter().filter(|operation| operation.returned.is_none_or(|at| at >= from));
    let bar = |operation: &history::Operation| {
        let query = operation.query.and_then(|query| history.queries.get(query.0 as usize));
        if query.is_some_and(|query| query.first != operation.id) {
            return None;
        }
        let text = match query.map(|query| query.many) {
            Some(Many::Pair { first, second }) => {
                texts::write_both(describe::key(first), describe::key(second))
            }
            Some(_) => texts::READ_SEVERAL.to_owned(),
            None => call_text(operation.call, names_keys),
        };
        Some(Operation {
            id: operation.id,
            parts: query.map_or(1, |query| query.parts),
            client: operation.client,
            node: operation.node,
            text,
            is_read: operation.call.kind() == CallKind::Read,
            invoked: operation.invoked,
            result: operation.returned.map(|at| result(history, operation, at)),
        })
    };
    inside.filter_map(bar).collect()
}

fn call_text(call: Call, names_key: bool) -> String {
    let key = names_key.then(|| describe::key(call.key()));
    let argument = match call {
        Call::Add { amount, .. } => Some(amount.to_string()),
        Call::Remove { value, .. } => Some(describe::value(value)),
        _ => call.writes().and_then(Value::live).map(describe::value),
    };
    let equals =
        (names_key && matches!(call.kind(), CallKind::Write | CallKind::Cas)).then(|| "=".to_owned());
    [Some(call.kind().name().to_owned()), key, equals, argument]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" ")
}

fn result(history: &History, operation: &history::Operation, at: Time) -> OperationResult {
    let (text, value) = match operation.outcome {
        outcome if outcome.is_success() && operation.query.is_some() => {
            (texts::OK.to_owned(), operation.call.writes())
        }
        Outcome::Read(Some(value)) => {
            (super::stored_value(history, operation.call.key(), value), Some(value))
        }
        Outcome::Read(None) => (texts::EMPTY.to_owned(), None),
        Outcome::Values(values) => (describe::values(history.values(values)), None),
        Outcome::Written | Outcome::Swapped => (texts::OK.to_owned(), operation.call.writes()),
        Outcome::NotSwapped => (texts::FAILED.to_owned(), None),
        Outcome::Refused(_) => (texts::REFUSED.to_owned(), None),
        Outcome::Unknown(Reason::ClientTimeout) => (texts::TIMED_OUT.to_owned(), None),
        Outcome::Unknown(_) | Outcome::Pending => (texts::UNKNOWN.to_owned(), None),
    };
    OperationResult { at, text, value, is_failure: !operation.outcome.is_success() }
}

/// The writers of the values that nodes held when the window began, and of those written since.
fn writers(recording: &Recording, history: &History) -> Vec<(Value, netsplit_sim::ids::ClientId)> {
    let held = recording.states.iter().flat_map(|states| &states[0].values);
    let old = held.filter_map(|(_, value)| {
        history.operations.iter().rfind(|operation| operation.call.writes() == Some(*value))
    });
    let new = recording
        .operations
        .iter()
        .flat_map(|bar| history.operations.iter().skip(bar.id.index()).take(bar.parts as usize));
    old.chain(new).filter_map(|operation| Some((operation.call.writes()?, operation.client))).collect()
}
