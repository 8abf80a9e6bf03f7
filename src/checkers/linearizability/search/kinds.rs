//! Tracks the kinds of update that a key has had, which determine the optimisations that are sound.

use crate::linearizability::specification::Action;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct UpdateKinds {
    /// Writes and compare-and-sets.
    writes: bool,
    appends: bool,
    adds: bool,
    elements: bool,
}

impl UpdateKinds {
    pub(super) fn note(&mut self, action: Action) {
        match action {
            Action::Read => {}
            Action::Write(_) | Action::Cas { .. } => self.writes = true,
            Action::Append(_) => self.appends = true,
            Action::Add(_) => self.adds = true,
            Action::Insert(_) | Action::Remove(_) => self.elements = true,
        }
    }

    /// Whether there were only reads, writes and compare-and-sets, so that no update's result depends on the
    /// previous state.
    pub(super) fn only_overwrites(self) -> bool {
        !(self.appends || self.adds || self.elements)
    }

    pub(super) fn only_adds(self) -> bool {
        self == Self { adds: true, ..Self::default() }
    }

    pub(super) fn only_elements(self) -> bool {
        self == Self { elements: true, ..Self::default() }
    }
}
