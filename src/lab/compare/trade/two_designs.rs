//! The view that compares two designs. It measures them, and [`table`](super::table) and `headline` word the result.

use std::cell::OnceCell;
use std::rc::Rc;

use netsplit_sim::time::Time;

use super::{designs, headings, headline, period, texts, trials};
use crate::explain::work::{Frame, Work};
use crate::results::status::result::Headline;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;
use crate::state::views::{Designs, Kind, View};
use crate::state::worker::tried::{Requester, Tried};
use crate::state::workspace::trials::link_of;
use crate::state::workspace::{Event, Workspace};

#[derive(Default)]
pub struct TwoDesigns {
    /// It stays on the screen while the next designs are being measured.
    pub(super) shown: Option<Shown>,
    /// The designs that are being measured, and the link of the open run.
    awaited: Option<(Rc<Designs>, String)>,
    has_failed: bool,
}

/// The measured contents of the table.
pub(super) struct Shown {
    pub(super) designs: Rc<Designs>,
    /// Of the previous design and of the current one.
    pub(super) outcomes: [Tried; 2],
    pub(super) headings: [String; 2],
}

pub(crate) fn start(_: &Workspace) -> Box<dyn Work> {
    Box::<TwoDesigns>::default()
}

pub fn close(workspace: &mut Workspace) {
    workspace.close_view(Kind::Table);
    workspace.out.push(Effect::Show("status"));
}

/// `None` if the two designs don't differ in anything that has a name.
fn headings_of(designs: &Designs) -> Option<[String; 2]> {
    // The previous design may set a parameter later than `changed`, in a step that the pinned slider has removed.
    let at = designs.changed.max(Time(designs.period.until_ns));
    headings::of([&designs.previous, &designs.current], at, designs.is_from_sentence)
}

/// If the user has returned to the design on the left, the one before that change takes its place.
pub(super) fn avoid_equal_columns(workspace: &mut Workspace) {
    let Some(designs) = workspace.views.designs().filter(|designs| designs.latest.is_some()) else { return };
    let mut designs = Designs::clone(designs);
    if let Some(latest) = designs.latest.take().filter(|_| headings_of(&designs).is_none()) {
        (designs.anchor, designs.code) =
            (Some(std::mem::replace(&mut designs.previous, latest)), OnceCell::new());
    }
    workspace.views.update(View::Table(Rc::new(designs)));
}

/// Extends the period over the repairs that the playhead has passed, and closes the table after any other change.
fn follow_playhead(workspace: &mut Workspace) {
    let run = &workspace.runs[Side::A];
    let may_follow = workspace.views.explanation().is_none() && !workspace.clock.rebuilding;
    if let Some(old) =
        workspace.views.designs().filter(|one| may_follow && period::changed(run) > one.changed)
    {
        match designs::extended(old, run) {
            Some(new) => workspace.views.update(View::Table(Rc::new(new))),
            None => workspace.close_view(Kind::Table),
        }
    }
}

impl Work for TwoDesigns {
    fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        self.has_failed |= *event == Event::TrialsFailed(Requester::Trade)
            && self.awaited.is_some()
            && workspace.top() == Kind::Table;
        avoid_equal_columns(workspace);
        // Links and the pinned slider use the period of a covered table too.
        if *event == Event::Updated(Side::A) {
            follow_playhead(workspace);
        }
    }

    /// Both designs may have been tried already, and then the table opens without a frame's delay.
    fn update(&mut self, workspace: &mut Workspace, _: Side) {
        self.measure(workspace);
    }

    fn tick(&mut self, workspace: &mut Workspace, frame: &mut Frame<'_>) {
        follow_playhead(workspace);
        frame.has_changed = self.measure(workspace);
    }

    fn headline(&self, workspace: &Workspace, live: Headline) -> Headline {
        match workspace.views.designs() {
            Some(designs) => headline::of_table(workspace, designs, self.measured(workspace), live),
            None => live,
        }
    }
}

impl TwoDesigns {
    /// False until the first designs have been measured.
    pub fn is_filled(&self) -> bool {
        self.shown.is_some()
    }

    /// `None` unless the table has the outcomes of the present designs and period.
    pub(super) fn measured(&self, workspace: &Workspace) -> Option<&Shown> {
        self.shown
            .as_ref()
            .filter(|shown| workspace.views.designs().is_some_and(|one| Rc::ptr_eq(one, &shown.designs)))
    }

    /// Returns whether the table has just been filled or given up.
    fn measure(&mut self, workspace: &mut Workspace) -> bool {
        avoid_equal_columns(workspace);
        let Some(designs) = workspace.views.designs().filter(|_| self.measured(workspace).is_none()).cloned()
        else {
            self.awaited = None;
            return false;
        };
        self.awaited.take_if(|(awaited, _)| !Rc::ptr_eq(awaited, &designs));
        // A run that is too long for a link gets an empty one, whose trial fails.
        let (_, link) = self.awaited.get_or_insert_with(|| {
            (Rc::clone(&designs), link_of(designs.current.clone()).unwrap_or_default())
        });
        let links = [designs.link().unwrap_or_default(), link];
        let outcomes =
            if self.has_failed { None } else { trials::outcomes(workspace, &links, designs.period) };
        let problem = match outcomes.as_deref() {
            None if !self.has_failed => return false,
            None => Some(texts::NO_WORKER),
            Some([Some(before), Some(after)]) if before.totals().requests + after.totals().requests == 0 => {
                None
            }
            Some([Some(before), Some(after)]) => {
                let headings = headings_of(&designs).unwrap_or_else(headings::unnamed);
                (self.shown, self.awaited) =
                    (Some(Shown { designs, outcomes: [before.clone(), after.clone()], headings }), None);
                return true;
            }
            Some(_) => Some(texts::CANT_COMPARE),
        };
        problem.inspect(|problem| workspace.out.notify(Tone::Plain, *problem));
        // An explanation above the table stays open.
        workspace.close_view(Kind::Table);
        true
    }
}
