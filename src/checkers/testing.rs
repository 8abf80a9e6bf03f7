//! Helpers for this crate's tests: a short notation for histories, a brute-force linearizability checker, and
//! a generator of correct histories.

use std::collections::BTreeSet;

use netsplit_sim::history::{Call as SimCall, History, Operation, Outcome as SimOutcome, QueryId};
use netsplit_sim::ids::{ClientId, EventId, Key, NodeId, OpId, Value};
use netsplit_sim::reasons::Reason;
use netsplit_sim::time::Time;
use proptest::prelude::*;

use crate::history::observation::{Call, Observation, Observations, Outcome, Session, ValuesId};
use crate::{DEFAULT_BUDGET, Input, LIVE, Live, Replicas, Verdict, find};

/// Parses a history. Operations are separated by `;` or line breaks, and each is `client what call return`.
/// The numbers are both milliseconds and event numbers. `what` is `w3`, `r3`, `r-` (no value), `s3>4`
/// (swapped), `n3>4` (not swapped), `a-2` (added), `i3` (inserted), `d3` (removed), `m3,4` (read several) or
/// `m` (read an empty set). The suffix `?` marks an unknown outcome, and `!` a refusal. A prefix such as
/// `k2:` selects a key other than `k1`. A return of `-` means that the operation is pending.
pub(crate) fn history(text: &str) -> Observations {
    let mut several = Vec::new();
    let mut operations: Vec<Observation> = text
        .split([';', '\n'])
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(|line| {
            let words: Vec<&str> = line.split_whitespace().collect();
            let [client, what, invoked, returned] = words[..] else { panic!("four words: {line}") };
            let (key, what) = what.split_once(':').unwrap_or(("k1", what));
            let returned = (returned != "-").then(|| returned.parse().expect("a return"));
            let (call, outcome) = deed(what, &mut several);
            operation(
                client[1..].parse::<u32>().expect("a client") - 1,
                key[1..].parse::<u32>().expect("a key") - 1,
                call,
                if returned.is_none() { Outcome::Pending } else { outcome },
                invoked.parse().expect("a call"),
                returned,
            )
        })
        .collect();
    operations.sort_by_key(|operation| operation.invoked);
    Observations { several, ..observations(operations) }
}

fn deed(what: &str, several: &mut Vec<Vec<Value>>) -> (Call, Outcome) {
    let (what, end) = match what.strip_suffix('?') {
        Some(what) => (what, Some(Outcome::Unknown)),
        None => match what.strip_suffix('!') {
            Some(what) => (what, Some(Outcome::Refused)),
            None => (what, None),
        },
    };
    let value = |text: &str| (text != "-").then(|| Value(text.parse().expect("a value")));
    let pair = |text: &str| {
        let (from, to) = text.split_once('>').expect("from > to");
        Call::Cas { from: value(from), to: value(to) }
    };
    let (call, outcome) = match what.split_at(1) {
        ("r", seen) => (Call::Read, Outcome::Read(value(seen))),
        ("w", new) => (Call::Write(value(new)), Outcome::Done),
        ("s", both) => (pair(both), Outcome::Done),
        ("n", both) => (pair(both), Outcome::NotSwapped),
        ("a", amount) => (Call::Add(amount.parse().expect("an amount")), Outcome::Done),
        ("i", element) => (Call::Insert(value(element).expect("an element")), Outcome::Done),
        ("d", element) => (Call::Remove(value(element).expect("an element")), Outcome::Done),
        ("m", values) => {
            several.push(values.split(',').filter(|text| !text.is_empty()).filter_map(value).collect());
            (Call::Read, Outcome::Values(ValuesId(several.len() as u32 - 1)))
        }
        _ => panic!("no such deed: {what}"),
    };
    (call, end.unwrap_or(outcome))
}

/// An operation that was sent to the first node. Its id is assigned later.
pub(crate) fn operation(
    client: u32,
    key: u32,
    call: Call,
    outcome: Outcome,
    invoked: u64,
    returned: Option<u64>,
) -> Observation {
    Observation {
        node: Some(NodeId(0)),
        outcome,
        returned,
        invoked_at: Time(invoked * 1_000_000),
        returned_at: Time(returned.unwrap_or(0) * 1_000_000),
        ..Observation::new(Session(client), Key(key), call, invoked)
    }
}

/// A history of operations that are sorted by call.
pub(crate) fn observations(mut operations: Vec<Observation>) -> Observations {
    for (index, operation) in operations.iter_mut().enumerate() {
        operation.id = OpId(index as u32);
    }
    Observations { operations, clock: true, ..Observations::default() }
}

/// The verdict of one checker, without the replicas' state.
pub(crate) fn judge(name: &str, observations: &Observations) -> Verdict {
    judge_with(name, observations, None)
}

pub(crate) fn judge_with(name: &str, observations: &Observations, replicas: Option<&Replicas>) -> Verdict {
    let checker = find(name).expect("a checker of that name");
    (checker.check)(&Input { replicas, ..Input::of(observations) }, DEFAULT_BUDGET)
}

/// Every interleaving of the calls and returns of `count` operations, with the calls in order. Each operation
/// is a pair of event numbers.
pub(crate) fn intervals(count: usize) -> Vec<Vec<(u64, u64)>> {
    fn extend(count: usize, event: u64, so_far: Vec<(u64, u64)>, all: &mut Vec<Vec<(u64, u64)>>) {
        if event == 2 * count as u64 {
            all.push(so_far);
            return;
        }
        for open in 0..so_far.len() {
            if so_far[open].1 == u64::MAX {
                let mut next = so_far.clone();
                next[open].1 = event;
                extend(count, event + 1, next, all);
            }
        }
        if so_far.len() < count {
            let mut next = so_far;
            next.push((event, u64::MAX));
            extend(count, event + 1, next, all);
        }
    }
    let mut all = Vec::new();
    extend(count, 0, Vec::new(), &mut all);
    all
}

/// A generator of small numbers for tests; the tests of this crate need no better one.
pub(crate) struct Numbers(pub(crate) u64);

impl Numbers {
    pub(crate) fn below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % end
    }

    pub(crate) fn one_in(&mut self, many: u64) -> bool {
        self.below(many) == 0
    }
}

/// The parameters of a generated history.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Shape {
    pub(crate) clients: u32,
    pub(crate) keys: u32,
    pub(crate) operations: usize,
    /// How many different values are written; zero for a new one each time.
    pub(crate) values: u64,
    /// One in this many updates has an unknown outcome, or none if it is zero.
    pub(crate) unknown: u64,
}

/// Generates a linearizable history of registers.
pub(crate) fn correct(shape: Shape, seed: u64) -> Observations {
    generate(shape, seed, register_call, |operation, state, _| apply(operation, state)).0
}

/// Generates a linearizable history of any data type, and returns it with each key's final state. At each
/// event, a client makes a call, or its open operation takes effect or returns. Operations that are still
/// open at the end stay pending. `apply` adds results with several values to the list that it is given.
pub(crate) fn generate<S: Clone + Default>(
    shape: Shape,
    seed: u64,
    mut call: impl FnMut(&mut Numbers, &S, Value) -> Call,
    mut apply: impl FnMut(&Observation, &mut S, &mut Vec<Vec<Value>>) -> Outcome,
) -> (Observations, Vec<S>) {
    let mut numbers = Numbers(seed);
    let (mut operations, mut several): (Vec<Observation>, Vec<Vec<Value>>) = (Vec::new(), Vec::new());
    let mut states = vec![S::default(); shape.keys as usize];
    // Per client: the operation and, once it took effect, the outcome.
    let mut open: Vec<Option<(usize, Option<Outcome>)>> = vec![None; shape.clients as usize];
    let mut late: Vec<usize> = Vec::new();
    let mut event = 0;
    while operations.len() < shape.operations || (event % 5 != 0 && open.iter().any(Option::is_some)) {
        event += 1;
        if !late.is_empty() && numbers.one_in(20) {
            let operation = &operations[late.swap_remove(numbers.below(late.len() as u64) as usize)];
            apply(operation, &mut states[operation.key.0 as usize], &mut several);
        }
        let client = numbers.below(u64::from(shape.clients)) as usize;
        open[client] = match open[client] {
            None => {
                let key = numbers.below(u64::from(shape.keys)) as u32;
                let fresh = match shape.values {
                    0 => Value(operations.len() as u64 + 1),
                    values => Value(numbers.below(values)),
                };
                let call = call(&mut numbers, &states[key as usize], fresh);
                operations.push(operation(client as u32, key, call, Outcome::Pending, event, None));
                Some((operations.len() - 1, None))
            }
            Some((index, None)) => {
                let operation = &mut operations[index];
                if operation.call.is_update() && shape.unknown > 0 && numbers.one_in(shape.unknown) {
                    late.push(index);
                    operation.returned = Some(event);
                    operation.outcome = Outcome::Unknown;
                    operation.returned_at = Time(event * 1_000_000);
                    None
                } else {
                    let state = &mut states[operation.key.0 as usize];
                    Some((index, Some(apply(operation, state, &mut several))))
                }
            }
            Some((index, Some(outcome))) => {
                operations[index].returned = Some(event);
                operations[index].outcome = outcome;
                operations[index].returned_at = Time(event * 1_000_000);
                None
            }
        };
    }
    (Observations { several, ..observations(operations) }, states)
}

fn register_call(numbers: &mut Numbers, state: &Option<Value>, fresh: Value) -> Call {
    match numbers.below(6) {
        0..3 => Call::Read,
        3..5 => Call::Write(Some(fresh)),
        _ => Call::Cas { from: *state, to: Some(fresh) },
    }
}

fn apply(operation: &Observation, state: &mut Option<Value>) -> Outcome {
    match operation.call {
        Call::Read => Outcome::Read(*state),
        Call::Cas { from, .. } if from != *state => Outcome::NotSwapped,
        Call::Cas { to: value, .. } | Call::Write(value) => {
            *state = value;
            Outcome::Done
        }
        _ => unreachable!("not called on a register here"),
    }
}

/// Corrupts a history in a few places, by changing the results of reads and the outcomes of updates.
pub(crate) fn spoil(observations: &mut Observations, seed: u64) {
    let mut numbers = Numbers(seed);
    let count = observations.operations.len() as u64;
    for _ in 0..=numbers.below(3) {
        let value = observations.operations[numbers.below(count) as usize].call.writes().flatten();
        let operation = &mut observations.operations[numbers.below(count) as usize];
        if operation.returned.is_none() {
            continue;
        }
        operation.outcome = match (operation.call, numbers.below(4)) {
            (Call::Read, _) => Outcome::Read(value),
            (Call::Cas { .. }, 0) => Outcome::Done,
            (Call::Cas { .. }, 1) => Outcome::NotSwapped,
            (_, 2) => Outcome::Refused,
            (_, 3) => Outcome::Unknown,
            _ => Outcome::Done,
        };
    }
}

/// The history as it was known just after an event.
pub(crate) fn until(whole: &Observations, event: u64) -> Observations {
    Observations {
        several: whole.several.clone(),
        ..observations(crate::history::events::until(whole, event).collect())
    }
}

/// A history of the simulator with the same operations.
pub(crate) fn as_run(observations: &Observations) -> History {
    let operations = observations.operations.iter().map(|seen| Operation {
        id: seen.id,
        client: ClientId(seen.session.0 as u16),
        call: match seen.call {
            Call::Write(value) => SimCall::Write { key: seen.key, value: value.unwrap_or(Value::TOMBSTONE) },
            Call::Cas { from, to } => SimCall::Cas { key: seen.key, from, to: to.expect("a value") },
            Call::Add(amount) => SimCall::Add { key: seen.key, amount },
            Call::Insert(value) => SimCall::Insert { key: seen.key, value },
            Call::Remove(value) => SimCall::Remove { key: seen.key, value },
            Call::Read | Call::Append(_) => SimCall::Read { key: seen.key },
        },
        query: seen.query.map(QueryId),
        node: Some(NodeId(0)),
        invoked: seen.invoked_at,
        invoked_event: EventId(seen.invoked as u32),
        returned: seen.returned.map(|_| seen.returned_at),
        returned_event: seen.returned.map_or(EventId::NONE, |event| EventId(event as u32)),
        outcome: match seen.outcome {
            Outcome::Pending => SimOutcome::Pending,
            Outcome::Read(value) => SimOutcome::Read(value),
            Outcome::Values(id) => SimOutcome::Values(id),
            Outcome::Done if matches!(seen.call, Call::Cas { .. }) => SimOutcome::Swapped,
            Outcome::Done => SimOutcome::Written,
            Outcome::NotSwapped => SimOutcome::NotSwapped,
            Outcome::Refused => SimOutcome::Refused(Reason::Own(&"refused")),
            Outcome::Unknown => SimOutcome::Unknown(Reason::Own(&"no answer")),
        },
        version: None,
    });
    History { operations: operations.collect(), several: observations.several.clone(), queries: Vec::new() }
}

/// A key's state in the brute-force checker.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Held {
    #[default]
    Nothing,
    One(Value),
    /// At least one element.
    Set(BTreeSet<Value>),
}

impl Held {
    pub(crate) fn of(elements: BTreeSet<Value>) -> Self {
        if elements.is_empty() { Self::Nothing } else { Self::Set(elements) }
    }

    pub(crate) fn elements(&self) -> Option<BTreeSet<Value>> {
        match self {
            Self::Nothing => Some(BTreeSet::new()),
            Self::One(_) => None,
            Self::Set(elements) => Some(elements.clone()),
        }
    }

    pub(crate) fn as_read(&self) -> Option<Option<Value>> {
        match self {
            Self::Nothing => Some(None),
            Self::One(value) => Some(Some(*value)),
            Self::Set(_) => None,
        }
    }

    /// The state after an operation, or `None` if its outcome is impossible in this state.
    pub(crate) fn after(&self, seen: &Observations, operation: &Observation) -> Option<Self> {
        let (call, outcome) = (operation.call, operation.outcome);
        match (call, outcome) {
            (_, Outcome::Refused) => None,
            (Call::Read, Outcome::Read(value)) => (self.as_read() == Some(value)).then(|| self.clone()),
            (Call::Read, Outcome::Values(id)) => {
                let found = Self::of(seen.values_of(id).iter().copied().collect());
                (*self == found).then_some(found)
            }
            (Call::Cas { from, .. }, Outcome::NotSwapped) => {
                (self.as_read() != Some(from)).then(|| self.clone())
            }
            (Call::Cas { from, to }, _) => {
                (self.as_read() == Some(from)).then(|| to.map_or(Self::Nothing, Self::One))
            }
            (Call::Write(value), _) => Some(value.map_or(Self::Nothing, Self::One)),
            (Call::Add(amount), _) => {
                let number = self.as_read()?.map_or(0, |value| value.0 as i64);
                let sum = number.wrapping_add(amount);
                // A counter starts at 0, so 0 is the same as no value.
                Some(if sum == 0 { Self::Nothing } else { Self::One(Value(sum as u64)) })
            }
            (Call::Insert(element), _) => Some(Self::of(&self.elements()? | &BTreeSet::from([element]))),
            (Call::Remove(element), _) => Some(Self::of(&self.elements()? - &BTreeSet::from([element]))),
            (Call::Read | Call::Append(_), _) => None,
        }
    }
}

/// Whether a history of one key is linearizable, by trying every order without any cleverness.
pub(crate) fn brute_force(seen: &Observations) -> bool {
    fn deadline(operation: &Observation) -> u64 {
        match operation.outcome {
            Outcome::Pending | Outcome::Unknown | Outcome::Refused => u64::MAX,
            _ => operation.returned.unwrap_or(u64::MAX),
        }
    }
    fn try_all(seen: &Observations, rest: &[Observation], held: &Held) -> bool {
        let first_deadline = rest.iter().map(deadline).min().unwrap_or(u64::MAX);
        first_deadline == u64::MAX
            || rest.iter().enumerate().any(|(index, operation)| {
                let others = || [&rest[..index], &rest[index + 1..]].concat();
                operation.invoked < first_deadline
                    && held.after(seen, operation).is_some_and(|after| try_all(seen, &others(), &after))
            })
    }
    try_all(seen, &seen.operations, &Held::Nothing)
}

/// Compares the checker with [`brute_force`] on every history of `count` operations with these calls and
/// outcomes.
pub(crate) fn compare_all(count: usize, deeds: &[(Call, Outcome)]) {
    let (mut holds, mut broken) = (0, 0);
    for intervals in intervals(count) {
        let mut choice = vec![0; count];
        loop {
            let operations = (0..count).map(|i| {
                let (call, outcome) = deeds[choice[i]];
                operation(i as u32, 0, call, outcome, intervals[i].0, Some(intervals[i].1))
            });
            let seen = Observations { several: several(), ..observations(operations.collect()) };
            let (verdict, expected) = (judge("linearizable", &seen), brute_force(&seen));
            assert_eq!(verdict == Verdict::Holds, expected, "{seen:#?} {verdict:?}");
            *if expected { &mut holds } else { &mut broken } += 1;
            let Some(next) = choice.iter().position(|&deed| deed + 1 < deeds.len()) else { break };
            choice[next] += 1;
            choice[..next].fill(0);
        }
    }
    assert!(holds > 100 && broken > 100, "{holds} {broken}");
}

/// The results of the set reads in those histories, by [`ValuesId`].
fn several() -> Vec<Vec<Value>> {
    let (a, b) = (Value(1), Value(2));
    vec![vec![], vec![a], vec![b], vec![a, b]]
}

/// Whether the verdict is that of brute force, and its witness is sound.
pub(crate) fn agrees(observations: &Observations) -> Result<(), TestCaseError> {
    let verdict = judge("linearizable", observations);
    prop_assert_eq!(
        verdict == Verdict::Holds,
        brute_force(observations),
        "{:?} {:#?}",
        verdict,
        observations
    );
    if let Verdict::Broken(witness) = verdict {
        // The witness's operations are a contradiction without the rest of the history,
        let named = |operation: &&Observation| witness.operations.contains(&operation.id);
        let named: Vec<_> = observations.operations.iter().filter(named).copied().collect();
        let event = witness.event.expect("a return");
        let known = until(
            &Observations { several: observations.several.clone(), ..self::observations(named) },
            event,
        );
        prop_assert!(!brute_force(&known), "{} {:#?}", witness.sentence, known);
        // and the history was linearizable before the witness's last return.
        let before = until(observations, event.saturating_sub(1));
        prop_assert!(event == 0 || brute_force(&before), "{}", witness.sentence);
    }
    Ok(())
}

/// Parameters for histories that are small enough for [`brute_force`].
pub(crate) fn small(operations: std::ops::Range<usize>) -> impl Strategy<Value = Shape> {
    (1..5u32, operations, 0..4u64, 0..5u64).prop_map(|(clients, operations, values, unknown)| Shape {
        clients,
        keys: 1,
        operations,
        values,
        unknown,
    })
}

pub(crate) fn any_shape() -> impl Strategy<Value = Shape> {
    (1..7u32, 1..4u32, 1..80usize, 0..6u64, 0..8u64).prop_map(
        |(clients, keys, operations, values, unknown)| Shape { clients, keys, operations, values, unknown },
    )
}

/// The verdicts of the live checkers on a whole history, in a run whose replicas show nothing.
pub(crate) fn whole(observations: &Observations) -> Vec<(&'static str, Verdict)> {
    let replicas = Replicas::default();
    let input = Input { replicas: Some(&replicas), ..Input::of(observations) };
    LIVE.iter().map(|checker| (checker.name, (checker.check)(&input, DEFAULT_BUDGET))).collect()
}

pub(crate) fn in_words(verdict: &Verdict) -> String {
    match verdict.sentence() {
        "" => verdict.name().into(),
        sentence => format!("{}: {sentence}", verdict.name()),
    }
}

pub(crate) fn says(name: &str, text: &str) -> String {
    in_words(&judge(name, &history(text)))
}

/// Asserts that incremental checking, with occasional rewinds, always agrees with checking the whole history.
pub(crate) fn follows(observations: &Observations, seed: u64) -> Result<(), TestCaseError> {
    let events = observations.operations.iter().flat_map(|o| [Some(o.invoked), o.returned]);
    let end = events.flatten().max().unwrap_or(0);
    let (mut live, mut numbers, mut now) = (Live::new(), Numbers(seed), 0);
    for _ in 0..12 {
        now = if numbers.one_in(5) { numbers.below(now + 1) } else { (now + numbers.below(30)).min(end) };
        let seen = until(observations, now);
        live.observe(&as_run(&seen));
        prop_assert_eq!(live.observations(), &seen);
        for (live, whole) in live.verdicts(Some(&Replicas::default())).into_iter().zip(whole(&seen)) {
            prop_assert_eq!(live, whole, "at {} of {:#?}", now, seen);
        }
        // Key by key, but the keys may be found in another order.
        let mut points =
            [live.points(), crate::linearizability::points(&seen, DEFAULT_BUDGET).unwrap_or_default()];
        points.iter_mut().for_each(|points| points.sort_by_key(|point| point.operation));
        prop_assert_eq!(&points[0], &points[1]);
    }
    Ok(())
}

pub(crate) fn keeps_every_promise(observations: &Observations) -> Result<(), TestCaseError> {
    if judge("linearizable", observations) == Verdict::Holds {
        for (name, verdict) in whole(observations) {
            prop_assert!(
                !matches!(verdict, Verdict::Broken(_)),
                "{}: {:?} {:#?}",
                name,
                verdict,
                observations
            );
        }
    }
    Ok(())
}
