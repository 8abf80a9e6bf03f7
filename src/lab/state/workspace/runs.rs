//! The open run, and a second one during a comparison.

use std::ops::{Index, IndexMut};

use netsplit_sim::time::Span;

use super::links::PairOpening;
use super::texts;
use crate::state::run::Run;
use crate::state::run::side::Side;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sides {
    A,
    /// The default, so that a change makes the runs differ.
    #[default]
    B,
    Both,
}

impl Sides {
    /// Each with its `data-control` name after the `side-` prefix, and its button text.
    pub const ALL: [(Self, &'static str, &'static str); 3] =
        [(Self::A, "a", "A"), (Self::B, "b", "B"), (Self::Both, "both", texts::BOTH)];

    pub(crate) fn all(self) -> &'static [Side] {
        match self {
            Self::A => &[Side::A],
            Self::B => &[Side::B],
            Self::Both => &Side::BOTH,
        }
    }
}

/// Index it with a [`Side`]. Side B exists only during a comparison.
pub struct Runs {
    a: Run,
    pub(super) comparison: Option<Box<Comparison>>,
}

pub(super) struct Comparison {
    pub(super) b: Run,
    /// The runs that the controls change.
    chosen: Sides,
    /// How far both runs play before they wait for each other.
    pub(super) chunk: Span,
    pub(super) opening: Option<PairOpening>,
}

impl Runs {
    pub(super) fn new(run: Run) -> Self {
        Self { a: run, comparison: None }
    }

    pub fn is_comparing(&self) -> bool {
        self.comparison.is_some()
    }

    /// The sides that have a run.
    pub fn sides(&self) -> &'static [Side] {
        if self.is_comparing() { &Side::BOTH } else { &[Side::A] }
    }

    /// The runs that the controls change.
    pub fn chosen(&self) -> Sides {
        self.comparison.as_ref().map_or(Sides::A, |comparison| comparison.chosen)
    }

    pub(crate) fn choose(&mut self, sides: Sides) {
        if let Some(comparison) = &mut self.comparison {
            comparison.chosen = sides;
        }
    }

    /// The side that the panels show.
    pub fn shown_side(&self) -> Side {
        if self.chosen() == Sides::B { Side::B } else { Side::A }
    }

    pub(crate) fn both(&self) -> Option<[&Run; 2]> {
        Some([&self.a, &self.comparison.as_ref()?.b])
    }

    pub(crate) fn both_mut(&mut self) -> Option<[&mut Run; 2]> {
        Some([&mut self.a, &mut self.comparison.as_mut()?.b])
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &Run> {
        self.sides().iter().map(|side| &self[*side])
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.all().any(|run| run.session.is_replaying())
    }

    /// A number that changes whenever either run is changed.
    pub(crate) fn edit_revision(&self) -> u64 {
        self.all().map(|run| run.session.changes().revision()).sum()
    }

    pub(super) fn start_comparison(&mut self, b: Run) {
        self.comparison = Some(Box::new(Comparison {
            b,
            chosen: Sides::default(),
            chunk: Span::from_ms(1),
            opening: None,
        }));
    }

    /// The run of the kept side becomes run A.
    pub(super) fn end_comparison(&mut self, keep: Side) {
        if let Some(comparison) = self.comparison.take().filter(|_| keep == Side::B) {
            self.a = comparison.b;
        }
    }
}

const NO_B: &str = "side B exists only during a comparison";

impl Index<Side> for Runs {
    type Output = Run;

    fn index(&self, side: Side) -> &Run {
        match side {
            Side::A => &self.a,
            Side::B => &self.comparison.as_ref().expect(NO_B).b,
        }
    }
}

impl IndexMut<Side> for Runs {
    fn index_mut(&mut self, side: Side) -> &mut Run {
        match side {
            Side::A => &mut self.a,
            Side::B => &mut self.comparison.as_mut().expect(NO_B).b,
        }
    }
}
