//! Two runs in lockstep: the same seed, the same faults, the same gestures.
//!
//! What a person does on either stage is done to both, and the slower run holds both back. Controls change the chosen
//! run, so that only one thing differs. Each of the two stays a run like any other, and its own link opens exactly that
//! run.

mod differences;
mod presets;
mod table;

#[cfg(test)]
mod tests;

use netsplit_scenario::Session;
use netsplit_sim::time::{Span, Time};

use crate::page::effect::Effect;
use crate::page::panels::Panel;
use crate::run::Run;
use crate::shell::Lab;
use crate::texts;

pub(crate) use crate::workspace::runs::Runs;
pub use crate::workspace::runs::Side;
pub use differences::Difference;
pub use presets::Preset;
pub use table::{CompareTable, FigureRow, VerdictRow};

pub(crate) use crate::workspace::links::PairOpening;

/// The most events that a run handles before it waits for the other.
pub(crate) const TOGETHER: u64 = 20_000;
/// The longest time that a run plays on before it waits for the other.
pub(crate) const LONGEST: Span = Span::from_s(1);
pub(crate) const SHORTEST: Span = Span(1_000);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sides {
    A,
    /// The default, so that something differs at all.
    #[default]
    B,
    Both,
}

impl Sides {
    /// Each with its name in `data-control` behind `side-`, and the text on its button.
    pub const ALL: [(Self, &'static str, &'static str); 3] =
        [(Self::A, "a", "A"), (Self::B, "b", "B"), (Self::Both, "both", texts::BOTH)];

    fn all(self) -> &'static [Side] {
        match self {
            Self::A => &[Side::A],
            Self::B => &[Side::B],
            Self::Both => &Side::BOTH,
        }
    }
}

pub struct Compare {
    pub sides: Sides,
    pub(crate) busy: bool,
    /// Whether a change of the cluster is made in both runs.
    pub(crate) mirrors: bool,
    /// How far both runs play before they wait for each other.
    pub(crate) chunk: Span,
    /// How many changes of each run one undo takes back, the latest last.
    pub(crate) done: Vec<[u64; 2]>,
    /// Likewise for redo.
    pub(crate) undone: Vec<[u64; 2]>,
    /// How many changes each run had at the last look.
    pub(crate) made: [u64; 2],
    pub(crate) opening: Option<PairOpening>,
    titles: [String; 2],
    /// Each run's count of changes and its parameters when the titles were made.
    titled: Option<[(u64, Vec<u64>); 2]>,
}

impl Default for Compare {
    fn default() -> Self {
        Self {
            sides: Sides::default(),
            busy: false,
            mirrors: true,
            chunk: Span::from_ms(1),
            done: Vec::new(),
            undone: Vec::new(),
            made: [0, 0],
            opening: None,
            titles: Default::default(),
            titled: None,
        }
    }
}

/// Which run an action applies to in a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum To {
    /// A. For time, the first stage and the page.
    #[default]
    Page,
    /// B. For the second stage.
    B,
    Shown,
    Chosen,
    Each,
}

impl Lab {
    pub fn is_comparing(&self) -> bool {
        self.run.both().is_some()
    }

    pub fn shown_side(&self) -> Side {
        if self.is_comparing() && self.compare.sides == Sides::B { Side::B } else { Side::A }
    }

    pub fn is_holding(&self) -> bool {
        self.present.is_guarded() || self.run.is_held() || self.run.other().is_some_and(Run::is_held)
    }

    pub fn can_undo(&self) -> bool {
        if self.is_comparing() { !self.compare.done.is_empty() } else { self.run.session.can_undo() }
    }

    pub fn can_redo(&self) -> bool {
        if self.is_comparing() { !self.compare.undone.is_empty() } else { self.run.session.can_redo() }
    }

    pub fn choose_sides(&mut self, sides: Sides) {
        self.compare.sides = sides;
        self.run.draft = None;
    }

    /// Starts a comparison: B is a copy of the run.
    pub fn begin_comparison(&mut self) {
        // A guided run shows one thing at a time.
        if self.is_comparing() || !self.page.route.is_lab() {
            return;
        }
        let scenario = self.run.session.scenario().clone();
        match self.run.beside(scenario) {
            Ok(other) => {
                self.put_beside(other);
                self.open_panel(Panel::COMPARE);
                self.say(texts::COMPARING);
            }
            Err(problems) => self.complain(&problems),
        }
    }

    pub(crate) fn put_beside(&mut self, other: Run) {
        let busy = self.compare.busy;
        self.compare = Compare { busy, ..Compare::default() };
        self.run.put_beside(other);
        self.shown.panel = Panel::COMPARE;
        self.level();
        self.forget_changes();
    }

    pub fn end_comparison(&mut self, keep: Side) {
        if !self.is_comparing() {
            return;
        }
        self.leave_behind();
        self.run.keep(keep);
        self.drop_comparison();
        if keep == Side::B {
            self.rewritten();
            self.fit();
        }
        self.tell_address();
        let stays = keep.letter();
        self.say(texts::comparison_ended(stays));
    }

    /// The run was replaced, so its comparison ends.
    pub(crate) fn drop_comparison(&mut self) {
        self.run.keep(Side::A);
        let busy = self.compare.busy;
        self.compare = Compare { busy, ..Compare::default() };
        if self.shown.panel == Panel::COMPARE {
            self.shown.panel = Panel::OVERVIEW;
        }
    }

    pub(crate) fn does_compared(&mut self, to: To, what: &dyn Fn(&mut Self)) -> Vec<Effect> {
        self.compare.busy = true;
        let mut effects = match to {
            To::Page => self.does_on(Side::A, true, what),
            To::B => self.does_on(Side::B, true, what),
            To::Shown => self.does_on(self.shown_side(), true, what),
            To::Chosen | To::Each => {
                let sides = if to == To::Each { &Side::BOTH } else { self.compare.sides.all() };
                let plan = self.plan.clone();
                let mut effects = Vec::new();
                for side in sides {
                    // Adding faults moves the seed on, but both runs get the same ones.
                    self.plan.clone_from(&plan);
                    effects.extend(self.does_on(*side, false, what));
                }
                effects
            }
        };
        self.note_changes();
        self.compare.busy = false;
        effects.append(&mut self.effects);
        effects
    }

    pub(crate) fn show_this_side(&mut self) {
        let side = self.run.meant;
        if self.is_comparing() && self.shown_side() != side {
            self.compare.sides = if side == Side::A { Sides::A } else { Sides::B };
            self.say(texts::now_shows(side.letter()));
        }
    }

    fn does_on(&mut self, side: Side, mirrors: bool, what: &dyn Fn(&mut Self)) -> Vec<Effect> {
        self.compare.mirrors = mirrors;
        let mut effects = self.on_side(side, |lab| {
            what(lab);
            lab.follow_scene();
            lab.level();
            std::mem::take(&mut lab.effects)
        });
        self.compare.mirrors = true;
        if side == Side::B {
            for effect in &mut effects {
                if let Effect::Focus(target) = *effect {
                    *effect = Effect::FocusB(target);
                }
            }
        }
        effects
    }

    /// Whether the next event happens in the other run.
    pub(crate) fn is_behind(&self) -> bool {
        let next = |session: &Session| session.cluster().next_at().unwrap_or(Time(u64::MAX));
        self.run.other().is_some_and(|other| next(&other.session) < next(&self.run.session))
    }
}
