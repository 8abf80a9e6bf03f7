//! Session bounds for sets.
//!
//! - An element that the session inserted or saw must be present, unless a removal of it was called before
//!   the read returned and isn't definitely older than the insertion.
//! - An element that the session removed must be absent, if it was inserted only once, before the removal,
//!   and the session knew of it at the time. (A set that merges, such as the observed-remove set of Shapiro
//!   et al. 2011, may correctly keep an element that the remover hadn't seen.)
//! - An element that the session saw and later found absent must not reappear, if it was inserted only once.

use std::collections::BTreeMap;

use netsplit_sim::ids::{OpId, Value};

use super::{BoundViolation, ViolationKind};
use crate::history::events::Event;
use crate::history::observation::{Call, Observation};
use crate::history::writes::{Element, KeyWrites};

#[derive(Clone, Debug, Default)]
pub(super) struct LowerBound {
    inserted: Vec<OwnUpdate>,
    removed: Vec<OwnUpdate>,
    /// The return event at which the session first saw the element.
    noticed: Option<u64>,
    /// The return event and id of the first read that included the element.
    seen: Option<(u64, OpId)>,
    /// The same for the first later read that didn't include it.
    gone: Option<(u64, OpId)>,
}

#[derive(Clone, Copy, Debug)]
struct OwnUpdate {
    operation: OpId,
    invoked: u64,
    returned: u64,
}

impl LowerBound {
    pub(super) fn own(&mut self, operation: &Observation, event: Event) {
        let own = OwnUpdate { operation: operation.id, invoked: operation.invoked, returned: event.number };
        if matches!(operation.call, Call::Insert(_)) {
            self.inserted.push(own);
        } else {
            self.removed.push(own);
        }
    }

    pub(super) fn notice(&mut self, event: Event) {
        self.noticed.get_or_insert(event.number);
    }

    /// The operation that requires the element to be present in a read called at `before`, if there is one.
    fn must_be_present(&self, element: &Element, before: u64) -> Option<OpId> {
        let own = |own: &&OwnUpdate| own.returned < before && element.is_kept_from(own.invoked);
        let seen = || {
            let (returned, read) = self.seen?;
            let first = element.insertions.first()?;
            (returned < before && element.is_kept_from(first.invoked)).then_some(read)
        };
        self.inserted.iter().find(own).map(|own| own.operation).or_else(seen)
    }

    /// The operation that requires the element to be absent from a read called at `before`, if there is one.
    fn must_be_absent(&self, element: &Element, before: u64) -> Option<OpId> {
        let [insertion] = element.insertions[..] else { return None };
        let knew = |removal: &OwnUpdate| {
            let own = self.inserted.iter().any(|own| own.returned < removal.invoked);
            own || self.noticed.is_some_and(|noticed| noticed < removal.invoked)
        };
        let own =
            |own: &&OwnUpdate| own.returned < before && insertion.is_done_before(own.invoked) && knew(own);
        let gone = || self.gone.filter(|&(returned, _)| returned < before).map(|(_, read)| read);
        self.removed.iter().find(own).map(|own| own.operation).or_else(gone)
    }
}

pub(super) fn raise_by_read(
    bounds: &mut BTreeMap<Value, LowerBound>,
    read: &Observation,
    found: &[Value],
    event: Event,
) {
    for (element, bound) in bounds.iter_mut() {
        let was_seen = bound.seen.is_some_and(|(returned, _)| returned < read.invoked);
        if was_seen && bound.gone.is_none() && found.binary_search(element).is_err() {
            bound.gone = Some((event.number, read.id));
        }
    }
    for &element in found {
        bounds.entry(element).or_default().seen.get_or_insert((event.number, read.id));
    }
}

pub(super) fn check_read(
    bounds: &BTreeMap<Value, LowerBound>,
    key: &KeyWrites,
    read: &Observation,
    found: &[Value],
) -> Option<BoundViolation> {
    bounds.iter().find_map(|(&value, bound)| {
        let is_there = found.binary_search(&value).is_ok();
        // This is by far the most common case, and needs no lookup of the element's updates.
        if is_there && bound.removed.is_empty() && bound.gone.is_none() {
            return None;
        }
        let element = key.element(value)?;
        let (before, kind) = if is_there {
            (bound.must_be_absent(element, read.invoked)?, ViolationKind::Reappeared(value))
        } else {
            (bound.must_be_present(element, read.invoked)?, ViolationKind::Missing(value))
        };
        Some((before, kind, element.insertions.iter().map(|insertion| insertion.operation).collect()))
    })
}
