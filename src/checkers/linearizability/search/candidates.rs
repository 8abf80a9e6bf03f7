//! Chooses the operations that may come next in an order and are worth trying.

use netsplit_sim::ids::Value;

use super::{Deadline, Search, Status};
use crate::linearizability::specification::{Action, State};

impl Search {
    /// Whether an operation is a free move: its outcome is known, it changes nothing, and it fits the current
    /// state.
    pub(super) fn is_free(&self, operation: u32) -> bool {
        let operation = self.operation(operation);
        !operation.placed
            && match operation.status {
                Status::Happened(seen) => operation.action == Action::Read && seen == self.now.state,
                Status::Failed(from) => from != self.now.state,
                Status::Open | Status::GivenUp | Status::NoEffect => false,
            }
    }

    /// The state after an acknowledged update, if that update may come next.
    pub(super) fn known_move(&self, operation: u32) -> Option<State> {
        let operation = self.operation(operation);
        let known = matches!(operation.status, Status::Happened(_)) && !operation.placed;
        // A write would overwrite the preceding optional operation, which was placed only to be observed.
        let hides = self.is_after_optional() && !matches!(operation.action, Action::Cas { .. });
        if !known || hides || operation.action == Action::Read {
            return None;
        }
        operation.action.apply(self.now.state, &self.elements)
    }

    /// Whether the operation with this deadline needs a state that no candidate can produce.
    pub(super) fn is_hopeless(&self, deadline: &Deadline) -> bool {
        if !self.kinds.only_overwrites() {
            return false;
        }
        let Some(need) = self.need(deadline.operation) else { return false };
        need != self.now.state
            && !self.opened[deadline.open.clone()].iter().any(|&operation| self.could_write(operation, need))
            && !self.given_up_writing.get(&need).is_some_and(|places| {
                places
                    .iter()
                    .any(|&place| place < deadline.given_up && self.could_write(self.given_up[place], need))
            })
    }

    fn could_write(&self, operation: u32, state: State) -> bool {
        let operation = self.operation(operation);
        !operation.placed
            && matches!(operation.status, Status::Happened(_) | Status::Open | Status::GivenUp)
            && operation.action.writes() == Some(state)
    }

    /// The state that an operation of known outcome must observe, if there is one.
    fn need(&self, operation: u32) -> Option<State> {
        let operation = self.operation(operation);
        match (operation.status, operation.action) {
            (Status::Happened(seen), Action::Read) => Some(seen),
            (Status::Happened(_), Action::Cas { from, .. }) => Some(from),
            _ => None,
        }
    }

    /// Puts the optional operations that are worth trying from here into `self.optional`.
    pub(super) fn collect_optional(&mut self, deadline: &Deadline) {
        let mut optional = std::mem::take(&mut self.optional);
        optional.clear();
        if !self.may_need_optional(deadline) {
            self.optional = optional;
            return;
        }
        let open = &self.opened[deadline.open.clone()];
        // The candidates are the operations that were open at the return, even if they timed out later, and
        // those that had timed out before it.
        optional.extend(open.iter().copied().filter(|&operation| self.is_optional(operation)));
        match self.wanted(deadline) {
            None => {
                let given_up = &self.given_up[..deadline.given_up];
                self.spent += given_up.len() as u64;
                optional.extend(given_up.iter().copied().filter(|&operation| self.is_optional(operation)));
                if self.kinds.only_elements() {
                    optional.retain(|&operation| self.is_wanted_element(operation, deadline));
                }
            }
            Some(wanted) => {
                optional
                    .retain(|&o| self.operation(o).action.writes().is_some_and(|to| wanted.contains(&to)));
                let places = wanted.iter().filter_map(|state| self.given_up_writing.get(state)).flatten();
                let before =
                    places.filter(|&&place| place < deadline.given_up).map(|&place| self.given_up[place]);
                optional.extend(before.filter(|&operation| self.is_optional(operation)));
            }
        }
        // Among identical operations, keep the first one called.
        optional.sort_unstable_by_key(|&operation| (self.operation(operation).action, operation));
        optional.dedup_by_key(|&mut operation| self.operation(operation).action);
        self.optional = optional;
    }

    /// Whether an operation may take effect now, but need not, and would change something.
    fn is_optional(&self, operation: u32) -> bool {
        let operation = self.operation(operation);
        !operation.placed
            && matches!(operation.status, Status::Open | Status::GivenUp)
            && operation.action != Action::Read
            // A write would overwrite the preceding optional operation.
            && !(self.is_after_optional() && matches!(operation.action, Action::Write(_)))
            && operation.action.apply(self.now.state, &self.elements).is_some_and(|state| state != self.now.state)
    }

    /// Whether any optional operation may be needed here. On a counter or a set, no update needs one: in any
    /// legal order, the optional operation can be exchanged with the update that follows it, or dropped if
    /// that update undoes or repeats it. So it must be followed by a read, perhaps after more optional
    /// operations, and that read must be among the candidates.
    fn may_need_optional(&self, deadline: &Deadline) -> bool {
        let is_read = |&operation: &u32| self.unplaced_read(operation).is_some();
        !(self.kinds.only_adds() || self.kinds.only_elements())
            || self.opened[deadline.open.clone()].iter().any(is_read)
    }

    /// The state that a read returned, if the read isn't placed yet.
    fn unplaced_read(&self, operation: u32) -> Option<State> {
        let entry = self.operation(operation);
        match (entry.status, entry.action) {
            (Status::Happened(seen), Action::Read) if !entry.placed => Some(seen),
            _ => None,
        }
    }

    /// Whether a candidate read needs this optional change to a set. By the argument at
    /// [`Self::may_need_optional`], none of the optional operations just before a read undoes another, so
    /// each must agree with the read's result.
    fn is_wanted_element(&self, operation: u32, deadline: &Deadline) -> bool {
        self.opened[deadline.open.clone()].iter().any(|&read| {
            let Some(seen) = self.unplaced_read(read) else { return false };
            let found = self.seen.get(&read).map_or(&[][..], Vec::as_slice);
            let has = |element: Value| found.binary_search(&element).is_ok();
            match self.operation(operation).action {
                Action::Insert(element) => has(element),
                Action::Remove(element) => !has(element) && (seen.is_set() || seen == State::default()),
                _ => true,
            }
        })
    }

    /// The states that an optional operation could usefully produce, or `None` if any change may help.
    ///
    /// An optional operation only needs to be placed where the next operation depends on it. To see why, take
    /// a legal order with as few optional operations as possible, each as late as possible. An optional
    /// operation can't be last or be followed by a write, because it could then be dropped. Nor can it be
    /// followed by an operation without effect that is also legal before it, because the two could be
    /// exchanged: an optional operation has no deadline. So it is followed by a read or a successful
    /// compare-and-set of the state that it writes, or by a failed compare-and-set of the state that it
    /// replaces. The useful states are therefore those that the candidates of known outcome need, and those
    /// that an optional compare-and-set needs to produce one of them.
    ///
    /// An append keeps the previous text, so any state may be needed later. For counters and sets, see
    /// [`Self::may_need_optional`] and [`Self::is_wanted_element`].
    fn wanted(&self, deadline: &Deadline) -> Option<Vec<State>> {
        if !self.kinds.only_overwrites() {
            return None;
        }
        let mut wanted = Vec::new();
        for &operation in &self.opened[deadline.open.clone()] {
            let entry = self.operation(operation);
            if entry.placed {
                continue;
            }
            if entry.status == Status::Failed(self.now.state) {
                return None;
            }
            if let Some(need) = self.need(operation)
                && !wanted.contains(&need)
            {
                wanted.push(need);
            }
        }
        let mut next = 0;
        while let Some(&state) = wanted.get(next) {
            next += 1;
            let open = self.opened[deadline.open.clone()].iter().copied();
            let places = self.given_up_writing.get(&state).into_iter().flatten();
            for operation in open.chain(places.map(|&place| self.given_up[place])) {
                let entry = self.operation(operation);
                if let Action::Cas { from, to } = entry.action
                    && to == state
                    && !entry.placed
                    && matches!(entry.status, Status::Open | Status::GivenUp)
                    && !wanted.contains(&from)
                {
                    wanted.push(from);
                }
            }
        }
        Some(wanted)
    }
}
