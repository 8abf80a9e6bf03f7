//! The view that a slide's link carries, and when each part of it appears. The shell applies it like that of any other link.
//!
//! Most parts set up the picture, so they apply when the slide opens. A followed request, the stepper and the table of two designs
//! give the outcome away, so they wait until the revealed run has come to rest.

use netsplit_scenario::{Scenario, Session};
use netsplit_sim::history::Operation;
use netsplit_sim::time::Time;

use super::list::{Kind, Slide, View};
use super::{Present, Step};
use crate::compare::trade::headings;
use crate::state::downloads::Needs;
use crate::state::page::host::SlideMode;
use crate::state::page::panels::Panel;
use crate::state::page::suffix::{
    BEFORE, COLUMN, FULL, KEY, LAST_STEP, PERIOD, PIN, REQUEST, STEP, Suffix, TAB, TABLE_COLUMN, WHY,
};
use crate::state::run::side::Side;
use crate::state::views;
use crate::state::workspace::Workspace;

/// The parts that explain an outcome.
pub(super) const EXPLANATIONS: [&str; 6] = [REQUEST, WHY, STEP, LAST_STEP, BEFORE, PERIOD];
/// The most characters of a view.
const LONGEST: usize = 2_000;
/// With more nodes, an enlarged map would have to leave out their names and states.
const FEW_NODES: usize = 3;

/// The view in a pasted or stored suffix. A presentation loads every module, so their names are left out.
pub(super) fn read(suffix: &str) -> String {
    let suffix = Suffix(suffix.chars().filter(char::is_ascii_graphic).take(LONGEST).collect());
    suffix.without(&Needs::SCRIPTING.with_tools().modules()).0
}

pub(super) fn of(slide: &Slide) -> Suffix {
    Suffix(slide.suffix.clone())
}

/// The view with which a slide opens. A pinned slider's trend would cover the table that comes at its last stop.
pub(super) fn before_outcome(view: &Suffix) -> Suffix {
    let mut opening = view.without(&EXPLANATIONS);
    if view.get(BEFORE).is_some() && view.get(PIN).is_some() && view.get(COLUMN).is_none() {
        opening.add(COLUMN, &TABLE_COLUMN);
    }
    opening
}

pub(super) fn has_explanation(view: &Suffix) -> bool {
    EXPLANATIONS.iter().any(|name| view.get(name).is_some())
}

/// Whether the view explains a certain request or anomaly, or compares two designs.
pub(super) fn has_subject(view: &Suffix) -> bool {
    has_explanation(&view.without(&[STEP, LAST_STEP]))
}

/// Whether the view doesn't depend on the playhead.
pub(super) fn is_timeless(view: &Suffix) -> bool {
    views::Kind::in_link(view).any(|kind| kind.traits().is_timeless)
}

/// The request that a view follows, if it has been sent by the playhead.
pub(super) fn followed<'a>(view: &Suffix, session: &'a Session) -> Option<&'a Operation> {
    session.cluster().history().operations.get(view.get(REQUEST)?.parse::<usize>().ok()?)
}

/// The headings of the view's table: the previous design, and that of this scenario.
pub(super) fn change_of_design(view: &Suffix, scenario: &Scenario) -> Option<[String; 2]> {
    let previous = netsplit_scenario::link::decode(view.get(BEFORE)?).ok()?.scenario;
    headings::of([&previous, scenario], Time::MAX, false)
}

/// A diagram that has taken the map's place in the lab does so on the projector too.
pub(super) fn projector_view(view: &Suffix) -> View {
    let is_diagram = view.get(TAB) == Some(Panel::SPACE_TIME.0) && view.get(FULL).is_some();
    if is_diagram { View::Diagram } else { View::Cluster }
}

impl Present {
    /// The view of a slide that has just been opened.
    pub(crate) fn take_view(&mut self) -> Option<Suffix> {
        self.pending_view.take()
    }

    /// `None` outside a presentation.
    pub(crate) fn mode(&self) -> Option<SlideMode> {
        let hides_map = self.has_other_view();
        self.on.then(|| SlideMode {
            hides_results: self.hides(),
            // With stops, the outcome is still in the future, and the class needs the load to predict it. But after a change of
            // design, the load is already a result.
            hides_load: self.hides()
                && (self.showing.stops.is_empty() || self.showing.link.get(BEFORE).is_some()),
            hides_map,
            has_captions: hides_map && !self.shows_outcome(),
            watches_key: !hides_map && self.showing.link.get(KEY).is_some(),
        })
    }

    /// The link's view, without a request that hasn't been sent by the playhead. The table waits for the last stop.
    pub(super) fn view_at_playhead(&self, workspace: &Workspace) -> Suffix {
        let request = followed(&self.showing.link, &workspace.runs[Side::A].session);
        let view = self.showing.link.without(if request.is_some() { &[] } else { &[REQUEST] });
        view.without(if self.is_at_last_stop() { &[] } else { &[BEFORE, PERIOD] })
    }

    fn is_at_last_stop(&self) -> bool {
        self.showing.stop + 1 >= self.showing.stops.len()
    }

    /// Whether the slide has a table, but hasn't come to it. A live change has a table of its own.
    pub(crate) fn withholds_table(&self) -> bool {
        self.on
            && self.showing.link.get(BEFORE).is_some()
            && !self.showing.is_live
            && (self.hides() || !self.is_at_last_stop())
    }

    /// Whether the slide reaches its first stop step by step, instead of playing to it.
    pub(super) fn has_steps(&self) -> bool {
        self.showing.link.get(STEP).is_some() && !self.showing.stops.is_empty() && !self.has_other_view()
    }

    /// The link's view, if the presentation is at a stop that has steps.
    pub(crate) fn view_of_steps(&self) -> Option<&Suffix> {
        (self.has_steps() && self.stop().is_some() && self.showing.stop == 0).then_some(&self.showing.link)
    }

    /// Whether the slide ends on one of its steps, and not on the result that follows them.
    pub(crate) fn ends_on_step(&self) -> bool {
        self.view_of_steps().is_some_and(|view| view.get(LAST_STEP).is_some())
            && self.showing.stops.len() == 1
    }

    /// Returns the view once at each stop, so that the lecturer can close its explanation.
    pub(crate) fn take_explanation(&mut self, workspace: &Workspace) -> Option<Suffix> {
        if !self.on || self.hides() || self.showing.is_live || self.has_other_view() {
            self.showing.explained_at = None;
            return None;
        }
        let has_arrived = !(workspace.clock.playing || workspace.clock.rebuilding)
            && (self.stop().is_none() || self.caption(workspace).is_some());
        let here = (self.step == Step::Revealed, self.showing.stop);
        (has_arrived
            && !self.has_steps()
            && has_explanation(&self.showing.link)
            && self.showing.explained_at.replace(here) != Some(here))
        .then(|| self.view_at_playhead(workspace))
    }

    /// Whether the map needs as much room as it has in the lab. It then isn't enlarged, and the controls make way for it.
    pub fn is_detailed(&self, workspace: &Workspace) -> bool {
        let needs_room = workspace.shows_shards()
            || workspace.page.shows_all_modes()
            || workspace.page.is_open(Panel::NODE_STATE)
            || workspace.shows_load()
            || workspace.is_watching()
            || workspace.runs.is_comparing()
            || workspace.runs[Side::A].frame.nodes.len() > FEW_NODES
            || is_timeless(&self.showing.link)
            || has_subject(&self.showing.link);
        needs_room && self.kind() == Kind::Runs && !self.has_other_view()
    }

    pub fn toggle_controls(&mut self) {
        self.showing.has_controls = !self.showing.has_controls;
    }
}
