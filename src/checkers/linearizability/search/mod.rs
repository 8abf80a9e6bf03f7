//! The search for a legal order of one key's operations. In a legal order, each operation takes effect at one
//! instant between its call and its return, and sees the state that the previous ones left.
//!
//! The basic algorithm is Wing and Gong's (1993): place one operation after another, and backtrack at a dead
//! end. Two ideas come from Lowe (2017). The search memoises the configurations (placed operations and state)
//! that are dead ends, and it linearizes just in time, placing nothing until a return requires it. Searching
//! each key separately is sound because linearizability is local (Herlihy and Wing 1990; Horn and Kroening
//! 2015 call it P-compositionality).
//!
//! **The search is incremental.** It receives calls and returns in order, and between them [`Search::run`]
//! extends the current order. A return undoes only the part of the order that it refutes. A dead end stays
//! dead as the history grows: if a configuration could be completed after more events, then a prefix of that
//! completion would complete it now, because the operations that are still open are optional and may have any
//! outcome. So the memo is never cleared, and each configuration is abandoned at most once in a run. It also
//! follows that the search fails at exactly the first return that no order explains.
//!
//! An operation is **optional** if it is still open or its outcome is unknown.
//!
//! **Optimisations**, each with the reason why it loses no legal order:
//! - *Hashing*: configurations, texts and sets are compared by hash. See [`crate::linearizability::memo`] and
//!   [`crate::linearizability::specification`].
//! - *Flat lists*: the candidates at a return are the operations that were open at that return, stored as a
//!   slice of one list. No other operation of known outcome can come next, because it was called after that
//!   return.
//! - *Free moves*: a read of the current value, or a failed compare-and-set that expects another value, is
//!   placed immediately, and no alternative is tried. It changes nothing, so any completion stays legal if it
//!   is moved to the front.
//! - *Reads without a response* are never placed, because they change nothing and constrain nothing.
//! - *Early exit*: the search stops as soon as every operation that returned with a known outcome is placed.
//!   The others may never take effect.
//! - *Symmetry*: among identical optional operations, only the first one called is tried. If a legal order
//!   uses a later one and not the first, the two can be exchanged, because the first was called earlier and
//!   an optional operation has no deadline.
//! - *An optional operation is placed only if the next operation needs it*: see `Search::wanted`.
//!
//! Appends, additions and sets differ from writes only in the last optimisation and in the hashing of texts
//! and sets. A key may get a new kind of update during the run. Earlier dead ends stay dead, because no
//! update of that kind was open at the time.

mod candidates;
mod kinds;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use netsplit_sim::ids::Value;

use crate::linearizability::memo::{Memo, scramble};
use crate::linearizability::specification::{Action, State};
use kinds::UpdateKinds;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// There is a legal order of everything fed so far.
    Fits,
    /// There is no legal order, and later events can't change that.
    Impossible,
    /// The budget ran out. The search can be resumed.
    OutOfSteps,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Status {
    /// Not returned: it may or may not have taken effect.
    Open,
    /// Returned without a known outcome: it may take effect at any time, or never.
    GivenUp,
    /// It took effect before its return. A read saw this state.
    Happened(State),
    /// A compare-and-set found a state other than this one.
    Failed(State),
    /// The operation had no effect and constrains nothing.
    NoEffect,
}

#[derive(Clone, Copy, Debug)]
struct Operation {
    action: Action,
    status: Status,
    placed: bool,
}

/// A return with a known outcome, by which its operation must have been placed.
#[derive(Clone, Debug)]
struct Deadline {
    operation: u32,
    /// The operations open at this return, itself included, in the order of their calls: a slice of [`Search::opened`].
    open: Range<usize>,
    /// How many operations had returned with an unknown outcome by then: the length of a prefix of
    /// [`Search::given_up`].
    given_up: usize,
}

/// A configuration of the search. Its placed operations are in [`Search::stack`].
#[derive(Clone, Copy, Debug, Default)]
struct Configuration {
    state: State,
    fingerprint: u128,
    /// The index of the first return whose operation is not placed.
    deadline: usize,
    /// Whether the last operation placed was optional, so that the next one must depend on it.
    after_optional: bool,
    /// How many candidates have been tried from here.
    tried: usize,
    /// How many returns had been fed when they were tried. After another return, all candidates are tried
    /// again, and the memo skips the dead ends.
    known: usize,
}

#[derive(Clone, Debug)]
struct Placed {
    operation: u32,
    /// The elements of the set that the operation overwrote, if it overwrote one.
    replaced: Option<BTreeSet<Value>>,
    /// Whether it was a free move, to which there is no alternative.
    free: bool,
    before: Configuration,
}

/// The maximum length of [`Search::opened`] (64 MB). A history that needs more has thousands of concurrent
/// operations on one key, so no search would finish.
const OPENED_LIMIT: usize = 1 << 24;

#[derive(Clone, Debug, Default)]
pub(crate) struct Search {
    kinds: UpdateKinds,
    /// The elements of the present state, if it is a set.
    elements: BTreeSet<Value>,
    /// The elements that each read of a set returned.
    seen: BTreeMap<u32, Vec<Value>>,
    operations: Vec<Operation>,
    open: Vec<u32>,
    opened: Vec<u32>,
    given_up: Vec<u32>,
    /// The indices into `given_up`, by the state that the operation writes.
    given_up_writing: BTreeMap<State, Vec<usize>>,
    deadlines: Vec<Deadline>,
    overflowed: bool,
    /// The number of returns fed.
    known: usize,
    now: Configuration,
    stack: Vec<Placed>,
    dead: Memo,
    impossible: bool,
    spent: u64,
    optional: Vec<u32>,
}

impl Search {
    pub(crate) fn new() -> Self {
        Self::default()
    }

    pub(crate) fn spent(&self) -> u64 {
        self.spent
    }

    /// An operation was called. Operations are numbered in the order of their calls.
    pub(crate) fn called(&mut self, action: Action) -> u32 {
        self.kinds.note(action);
        let operation = self.operations.len() as u32;
        self.operations.push(Operation { action, status: Status::Open, placed: false });
        self.open.push(operation);
        operation
    }

    /// An update was acknowledged.
    pub(crate) fn happened(&mut self, operation: u32) {
        self.add_deadline(operation, Status::Happened(State::default()));
    }

    pub(crate) fn saw(&mut self, operation: u32, state: State) {
        self.add_deadline(operation, Status::Happened(state));
    }

    pub(crate) fn saw_set(&mut self, operation: u32, elements: &[Value]) {
        self.seen.insert(operation, elements.to_vec());
        self.add_deadline(operation, Status::Happened(State::set(elements)));
    }

    /// A compare-and-set found another value than it expected.
    pub(crate) fn failed(&mut self, operation: u32) {
        self.unplace(operation);
        let Action::Cas { from, .. } = self.operations[operation as usize].action else {
            unreachable!("only a compare-and-set can fail")
        };
        self.add_deadline(operation, Status::Failed(from));
    }

    /// An operation returned with an unknown outcome.
    pub(crate) fn gave_up(&mut self, operation: u32) {
        let action = self.operations[operation as usize].action;
        if action == Action::Read {
            return self.had_no_effect(operation);
        }
        self.close(operation, Status::GivenUp);
        if let Some(state) = action.writes() {
            self.given_up_writing.entry(state).or_default().push(self.given_up.len());
        }
        self.given_up.push(operation);
    }

    /// An operation definitely had no effect.
    pub(crate) fn had_no_effect(&mut self, operation: u32) {
        self.unplace(operation);
        self.close(operation, Status::NoEffect);
    }

    fn add_deadline(&mut self, operation: u32, status: Status) {
        self.overflowed |= self.opened.len() + self.open.len() > OPENED_LIMIT;
        if !self.overflowed {
            let start = self.opened.len();
            self.opened.extend_from_slice(&self.open);
            let open = start..self.opened.len();
            self.deadlines.push(Deadline { operation, open, given_up: self.given_up.len() });
        }
        self.close(operation, status);
    }

    fn close(&mut self, operation: u32, status: Status) {
        self.operations[operation as usize].status = status;
        self.open.retain(|&open| open != operation);
        self.known += 1;
    }

    /// Backtracks until the operation is no longer placed, because it turned out to have had no effect.
    fn unplace(&mut self, operation: u32) {
        while self.operations[operation as usize].placed {
            self.pop().expect("what is placed is on the stack");
        }
    }

    /// Searches for a legal order until it has spent `limit` steps in total.
    pub(crate) fn run(&mut self, limit: u64) -> Progress {
        if self.impossible {
            return Progress::Impossible;
        }
        loop {
            while self
                .deadlines
                .get(self.now.deadline)
                .is_some_and(|deadline| self.operation(deadline.operation).placed)
            {
                self.now.deadline += 1;
            }
            let all_placed = self.now.deadline == self.deadlines.len();
            if all_placed && !self.overflowed {
                return Progress::Fits;
            }
            if all_placed || self.spent >= limit {
                return Progress::OutOfSteps;
            }
            self.spent += 1;
            if self.now.known != self.known {
                (self.now.known, self.now.tried) = (self.known, 0);
            }
            match self.next_move() {
                Some((operation, state, free)) => self.place(operation, state, free),
                None if !self.backtrack() => {
                    self.impossible = true;
                    return Progress::Impossible;
                }
                None => {}
            }
        }
    }

    /// The operations placed, in the order found.
    pub(crate) fn order(&self) -> impl Iterator<Item = u32> {
        self.stack.iter().map(|placed| placed.operation)
    }

    fn operation(&self, operation: u32) -> &Operation {
        &self.operations[operation as usize]
    }

    fn place(&mut self, operation: u32, state: State, free: bool) {
        let before = self.now;
        let entry = &mut self.operations[operation as usize];
        entry.placed = true;
        let (action, optional) = (entry.action, matches!(entry.status, Status::Open | Status::GivenUp));
        let mut replaced = None;
        if state != before.state {
            match action {
                Action::Insert(element) => {
                    self.elements.insert(element);
                }
                Action::Remove(element) => {
                    self.elements.remove(&element);
                }
                _ if before.state.is_set() => replaced = Some(std::mem::take(&mut self.elements)),
                _ => {}
            }
        }
        self.now = Configuration {
            state,
            fingerprint: before.fingerprint ^ word(operation),
            deadline: before.deadline,
            after_optional: optional && self.kinds.only_overwrites(),
            tried: 0,
            known: self.known,
        };
        self.stack.push(Placed { operation, replaced, free, before });
    }

    fn pop(&mut self) -> Option<Placed> {
        let mut placed = self.stack.pop()?;
        let entry = &mut self.operations[placed.operation as usize];
        entry.placed = false;
        if self.now.state != placed.before.state {
            match entry.action {
                Action::Insert(element) => {
                    self.elements.remove(&element);
                }
                Action::Remove(element) => {
                    self.elements.insert(element);
                }
                _ => {}
            }
        }
        if let Some(replaced) = placed.replaced.take() {
            self.elements = replaced;
        }
        self.now = placed.before;
        Some(placed)
    }

    /// Backtracks from a dead end. Returns false if no alternative is left.
    fn backtrack(&mut self) -> bool {
        loop {
            // A configuration that ends in an optional operation is dead only until an operation that needs
            // it returns. So it isn't memoised, but the one before it is.
            if !self.is_after_optional() {
                self.dead.insert(self.now.fingerprint ^ scramble(self.now.state.0));
            }
            match self.pop() {
                None => return false,
                Some(placed) if !placed.free => return true,
                Some(_) => {}
            }
        }
    }

    /// The next operation to try from here, the state after it, and whether it is a free move.
    fn next_move(&mut self) -> Option<(u32, State, bool)> {
        let deadline = self.deadlines[self.now.deadline].clone();
        if self.now.tried == 0 {
            self.now.tried = 1;
            let free =
                self.opened[deadline.open.clone()].iter().copied().find(|&operation| self.is_free(operation));
            if let Some(operation) = free {
                return Some((operation, self.now.state, true));
            }
            if self.is_hopeless(&deadline) {
                return None;
            }
        }
        // Try the operation with this deadline first: the later the others are placed, the more is known
        // about them.
        let known = 1 + deadline.open.len();
        while self.now.tried <= known {
            let operation = if self.now.tried == 1 {
                deadline.operation
            } else {
                self.opened[deadline.open.start + self.now.tried - 2]
            };
            let again = self.now.tried > 1 && operation == deadline.operation;
            self.now.tried += 1;
            self.spent += 1;
            if !again
                && let Some(state) = self.known_move(operation)
                && !self.is_dead(operation, state)
            {
                return Some((operation, state, false));
            }
        }
        self.collect_optional(&deadline);
        while let Some(&operation) = self.optional.get(self.now.tried - known - 1) {
            self.now.tried += 1;
            self.spent += 1;
            let state = self.operation(operation).action.apply(self.now.state, &self.elements)?;
            if self.kinds.only_overwrites() || !self.is_dead(operation, state) {
                return Some((operation, state, false));
            }
        }
        None
    }

    /// Whether the last operation placed was optional, so that the next one must depend on it.
    fn is_after_optional(&self) -> bool {
        self.now.after_optional && self.kinds.only_overwrites()
    }

    fn is_dead(&self, operation: u32, state: State) -> bool {
        self.dead.contains(self.now.fingerprint ^ word(operation) ^ scramble(state.0))
    }
}

/// The word of an operation in a fingerprint; the highest bit keeps it apart from the words of states.
fn word(operation: u32) -> u128 {
    scramble(1 << 127 | u128::from(operation))
}
