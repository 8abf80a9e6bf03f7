//! A state machine in pieces, as it is handed on to the group that takes a group's place
//! ([`crate::portable::Portable`]): each key is a piece, and what belongs to no key is another.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, OpId, Value, Version};

use crate::parts::answers::Answers;
use crate::parts::applied_writes::AppliedWrites;
use crate::parts::state_machine::StateMachine;
use crate::parts::store::Cell;

#[derive(Clone, Debug, Hash)]
pub enum Piece {
    Cell(Cell),
    /// What belongs to no key.
    Rest {
        answers: Answers,
        past: AppliedWrites,
        /// Two numbers that the protocol counts up. The new group starts above them.
        counted: [u64; 2],
    },
}

/// Bytes of a key with its cell.
const CELL: u32 = 24;

impl Piece {
    pub fn of(machine: &StateMachine, part: Option<Key>, counted: [u64; 2]) -> Option<Self> {
        match part {
            Some(key) => machine.get(key).map(Self::Cell),
            None => {
                let (answers, past) = (machine.answers().clone(), machine.past().clone());
                Some(Self::Rest { answers, past, counted })
            }
        }
    }

    /// A piece of the state after these operations, which are not applied yet.
    pub fn after(
        machine: &StateMachine,
        operations: impl Iterator<Item = (OpId, Call, Version)>,
        part: Option<Key>,
        counted: [u64; 2],
    ) -> Option<Self> {
        let changes: Vec<(OpId, Call, Version)> =
            operations.filter(|(_, call, _)| !matches!(call, Call::Read { .. })).collect();
        if changes.iter().all(|(_, call, _)| part.is_some_and(|key| call.key() != key)) {
            return Self::of(machine, part, counted);
        }
        let mut after = machine.clone();
        for (op, call, version) in changes {
            // What was applied before is not applied again, and which operations those are depends on all keys.
            after.apply(op, call, version);
        }
        after.synced();
        Self::of(&after, part, counted)
    }

    /// Merges two pieces of the same part. Cells differ only if two nodes led at once; then the newer version wins.
    pub fn merge(&mut self, other: &Self) {
        match (self, other) {
            (Self::Cell(mine), Self::Cell(theirs)) if order(mine) < order(theirs) => *mine = *theirs,
            (
                Self::Rest { answers, past, counted },
                Self::Rest { answers: others, past: led, counted: theirs },
            ) => {
                answers.merge(others);
                past.join(led);
                for (mine, theirs) in counted.iter_mut().zip(theirs) {
                    *mine = (*mine).max(*theirs);
                }
            }
            // The cell here is the newer one. A part is a key or it is none, so both are of one kind.
            _ => {}
        }
    }

    pub fn whole(pieces: &OrderedMap<Option<Key>, Rc<Self>>) -> (StateMachine, [u64; 2]) {
        let cells = pieces.iter().filter_map(|(&part, piece)| match **piece {
            Self::Cell(cell) => Some((part?, cell)),
            Self::Rest { .. } => None,
        });
        let (answers, past, counted) = match pieces.get(&None).map(Rc::as_ref) {
            Some(Self::Rest { answers, past, counted }) => (answers.clone(), past.clone(), *counted),
            _ => Default::default(),
        };
        (StateMachine::of(cells, answers, past), counted)
    }

    pub fn bytes(&self) -> u32 {
        match self {
            Self::Cell(_) => CELL,
            Self::Rest { answers, .. } => 16 + answers.wire_bytes(),
        }
    }
}

fn order(cell: &Cell) -> (Version, OpId, Value) {
    (cell.version, cell.op, cell.value)
}
