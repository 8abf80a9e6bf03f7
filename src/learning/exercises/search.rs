//! Plays one random run of a few requests and faults, which its number determines.
//!
//! The lab's fault search watches a busy cluster for a long time. A script is a hundred times slower than a built-in protocol,
//! and a student needs a run that fits into one diagram. So these runs last only a few round trips, and most faults are aimed at
//! a message that has just been sent.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, Value};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

use crate::driver::Driver;
use crate::{FaultKind, Search};

const MAX_FAULTS: u32 = 12;
/// The ranges from which waits are drawn, in milliseconds: shorter than a message, a few messages, and longer than a timeout.
const WAITS_MS: [(u64, u64); 3] = [(1, 10), (10, 80), (80, 350)];
/// The time after the last request in which faults continue.
pub(crate) const TAIL: Span = Span::from_ms(100);

pub(crate) fn move_command(shard: usize) -> String {
    format!("move-shard-{shard}")
}

/// Plays the requests and faults of the run with this number. Every tenth run has no faults.
pub(crate) fn play(search: &Search, number: u32, driver: &mut Driver) {
    let mut random = stream(1, Purpose::Hunt, (number >> 16) as u16, number as u16);
    // Leaving out some kinds of fault makes room for more of the others (Groce and others, Swarm Testing, 2012).
    let is_used =
        |kind: &FaultKind| !number.is_multiple_of(10) && (*kind == FaultKind::Move || random.chance(0.7));
    let faults = search.faults.iter().copied().filter(is_used).collect();
    let rate = pick(&mut random, &[0.05, 0.15, 0.3]);
    let keys = driver.scenario().keys;
    let favourite_key = Key(random.below(keys.into()) as u32);
    let mut injector = Injector {
        search,
        driver,
        random,
        faults,
        rate,
        favourite_key,
        faults_left: MAX_FAULTS,
        repairs: Vec::new(),
    };
    injector.play();
}

struct Injector<'a> {
    search: &'a Search,
    driver: &'a mut Driver,
    random: Random,
    faults: Vec<FaultKind>,
    /// The probability of a fault at each message.
    rate: f64,
    /// Most requests use this key, because a violation needs several on the same one.
    favourite_key: Key,
    faults_left: u32,
    /// The restarts and heals that are due later.
    repairs: Vec<Step>,
}

impl Injector<'_> {
    fn play(&mut self) {
        let pace = pick(&mut self.random, &[15, 40, 100]);
        self.skew_clocks();
        for _ in 0..4 + self.random.below(9) {
            let gap = Span::from_ms(1 + self.random.below(pace));
            self.watch_until(next_millisecond(self.driver.now() + gap));
            if self.faults.contains(&FaultKind::Move) && self.random.chance(0.35) {
                self.move_shard();
            } else {
                self.request();
            }
        }
        self.watch_until(self.driver.now() + TAIL);
    }

    fn skew_clocks(&mut self) {
        for node in self.nodes().into_iter().filter(|_| self.faults.contains(&FaultKind::ClockSkew)) {
            if self.random.chance(0.5) {
                let ahead = Span::from_ms(pick(&mut self.random, &[50, 200, 1_000]));
                self.driver.act(StepAction::Do(Action::SetClock(node, ahead.0 as i64, 0)));
            }
        }
    }

    /// Plays on, injects faults at random messages, and makes the repairs that are due.
    fn watch_until(&mut self, until: Time) {
        loop {
            let due = (0..self.repairs.len()).filter(|index| self.repairs[*index].at <= until);
            let due = due.min_by_key(|index| self.repairs[*index].at);
            match (self.driver.next_instant(due.map_or(until, |index| self.repairs[index].at)), due) {
                (Some(events), _) => events.iter().for_each(|event| self.react(event)),
                (None, Some(index)) => self.driver.act(self.repairs.remove(index).action),
                (None, None) => return,
            }
        }
    }

    fn request(&mut self) {
        let (scenario, history) = (self.driver.scenario(), self.driver.cluster().history());
        let is_idle = |client: &ClientId| {
            history.operations.iter().all(|one| one.client != *client || one.returned.is_some())
        };
        let idle: Vec<ClientId> = (0..scenario.clients.len() as u16).map(ClientId).filter(is_idle).collect();
        if idle.is_empty() {
            return;
        }
        // A read of a cluster without data can't show anything.
        let is_useful = |kind: &CallKind| *kind != CallKind::Read || !history.operations.is_empty();
        let kinds: Vec<CallKind> = self.search.operations.iter().copied().filter(is_useful).collect();
        let kind = if kinds.is_empty() { CallKind::Read } else { pick(&mut self.random, &kinds) };
        let call = call(kind, self.key(), pick(&mut self.random, &self.search.amounts));
        let first = self.driver.cluster().trace().len();
        self.driver.act(StepAction::Do(Action::Operate(pick(&mut self.random, &idle), call)));
        for event in self.driver.cluster().trace().since(first).to_vec() {
            self.react(&event);
        }
    }

    fn key(&mut self) -> Key {
        let any_key = Key(self.random.below(self.driver.scenario().keys.into()) as u32);
        if self.random.chance(0.75) { self.favourite_key } else { any_key }
    }

    /// Only the solution knows which node owns the shard, so all nodes but the new owner are asked.
    fn move_shard(&mut self) {
        let nodes = self.nodes();
        let (shard, to) = (self.key().0 as usize % nodes.len().min(3), pick(&mut self.random, &nodes));
        for node in nodes.into_iter().filter(|node| *node != to) {
            self.driver.act(StepAction::Command { node, command: move_command(shard), target: Some(to) });
        }
    }

    fn react(&mut self, event: &Event) {
        let EventKind::Sent { from, to, label, .. } = event.kind else { return };
        if self.faults.is_empty() || self.faults_left == 0 || !self.random.chance(self.rate) {
            return;
        }
        let is_exposed = self.search.hits_clients || from.node().and(to.node()).is_some();
        let (kind, name) = (pick(&mut self.random, &self.faults), self.driver.message_kind(label));
        let edit = |edit| {
            is_exposed.then(|| StepAction::EditMessage {
                from,
                to,
                kind: name.to_owned(),
                nth: Some(1),
                edit,
            })
        };
        let victim =
            if self.random.chance(0.7) { from.node().or(to.node()) } else { to.node().or(from.node()) };
        let Some(victim) = victim else { return };
        let (least, most) = pick(&mut self.random, &WAITS_MS);
        let wait = Span::from_ms(least + self.random.below(most - least));
        let is_cut = self.repairs.iter().any(|repair| repair.action == StepAction::Do(Action::HealAll));
        let others = || self.nodes().into_iter().filter(|node| *node != victim).map(Endpoint::from).collect();
        let (fault, repair) = match kind {
            FaultKind::Loss => (edit(MessageEdit::Drop), None),
            FaultKind::Reordering => (edit(MessageEdit::Delay(wait)), None),
            FaultKind::Duplication => (edit(MessageEdit::Duplicate), None),
            FaultKind::Crash if self.driver.cluster().status(victim).0 == Status::Up => {
                (Some(StepAction::Do(Action::CrashUnsynced(victim))), Some(Action::Restart(victim)))
            }
            FaultKind::Cut if !is_cut && self.nodes().len() > 1 => {
                let partition = Action::Partition(vec![vec![victim.into()], others()]);
                (Some(StepAction::Do(partition)), Some(Action::HealAll))
            }
            _ => (None, None),
        };
        let Some(fault) = fault else { return };
        self.faults_left -= 1;
        self.driver.act(fault);
        let at = next_millisecond(self.driver.now() + wait);
        self.repairs.extend(repair.map(|repair| Step { at, action: StepAction::Do(repair) }));
    }

    fn nodes(&self) -> Vec<NodeId> {
        (0..self.driver.scenario().nodes.len() as u16).map(NodeId).collect()
    }
}

/// An operation of one of the kinds that an exercise can have. A compare-and-set expects an empty key.
pub(crate) fn call(kind: CallKind, key: Key, amount: i64) -> Call {
    match kind {
        CallKind::Write => Call::Write { key, value: Value::FRESH },
        CallKind::Add => Call::Add { key, amount },
        CallKind::Cas => Call::Cas { key, from: None, to: Value::FRESH },
        _ => Call::Read { key },
    }
}

fn next_millisecond(at: Time) -> Time {
    Time(at.0.next_multiple_of(Span::from_ms(1).0))
}

pub(crate) fn pick<T: Copy>(random: &mut Random, list: &[T]) -> T {
    list[random.below(list.len() as u64) as usize]
}
