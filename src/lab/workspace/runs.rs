//! The open run, and a second one beside it in a comparison. One of them is current, and that is the run that the
//! methods of the lab read and change.

use std::ops::{Deref, DerefMut};

use crate::run::Run;
use crate::shell::Lab;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    A,
    B,
}

impl Side {
    pub const BOTH: [Self; 2] = [Self::A, Self::B];

    pub fn letter(self) -> &'static str {
        match self {
            Self::A => "A",
            Self::B => "B",
        }
    }

    pub fn other(self) -> Self {
        match self {
            Self::A => Self::B,
            Self::B => Self::A,
        }
    }
}

/// The open runs. Dereferences to the current one.
pub(crate) struct Runs {
    a: Run,
    b: Option<Box<Run>>,
    pub(crate) meant: Side,
}

impl Runs {
    pub(crate) fn new(run: Run) -> Self {
        Self { a: run, b: None, meant: Side::A }
    }

    pub(crate) fn both(&self) -> Option<[&Run; 2]> {
        Some([&self.a, self.b.as_deref()?])
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &Run> {
        [Some(&self.a), self.b.as_deref()].into_iter().flatten()
    }

    pub(crate) fn both_mut(&mut self) -> Option<[&mut Run; 2]> {
        Some([&mut self.a, self.b.as_deref_mut()?])
    }

    pub(crate) fn other(&self) -> Option<&Run> {
        let [a, b] = self.both()?;
        Some(if self.meant == Side::A { b } else { a })
    }

    pub(crate) fn put_beside(&mut self, run: Run) {
        self.b = Some(Box::new(run));
    }

    pub(crate) fn keep(&mut self, side: Side) {
        if let Some(b) = self.b.take().filter(|_| side == Side::B) {
            self.a = *b;
        }
        self.meant = Side::A;
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.a.session.is_replaying() || self.b.as_ref().is_some_and(|b| b.session.is_replaying())
    }
}

impl Deref for Runs {
    type Target = Run;

    fn deref(&self) -> &Run {
        match &self.b {
            Some(b) if self.meant == Side::B => b,
            _ => &self.a,
        }
    }
}

impl DerefMut for Runs {
    fn deref_mut(&mut self) -> &mut Run {
        match &mut self.b {
            Some(b) if self.meant == Side::B => b,
            _ => &mut self.a,
        }
    }
}

impl Lab {
    /// Makes A current. Whatever happens to the page starts with it.
    pub fn look_at_a(&mut self) {
        self.run.meant = Side::A;
    }

    pub fn look_at_shown(&mut self) {
        self.run.meant = self.shown_side();
    }

    /// Does something with this side as the current one.
    pub fn on_side<T>(&mut self, side: Side, what: impl FnOnce(&mut Self) -> T) -> T {
        let before = std::mem::replace(&mut self.run.meant, side);
        let result = what(self);
        // A comparison that ended meanwhile has left only A.
        self.run.meant = if self.is_comparing() { before } else { Side::A };
        result
    }

    pub fn look_at_chosen<T>(&mut self, look: impl FnOnce(&mut Self) -> T) -> T {
        self.on_side(self.shown_side(), look)
    }
}
