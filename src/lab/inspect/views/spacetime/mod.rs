//! The lab's space-time diagram. [`netsplit_diagram`] records and draws it; this module decides which part of the run it
//! shows, and connects it to the lab's selection, undo and locks.
//!
//! The timeline of the operations shows the same window of time ([`crate::inspect::views::time_window`]). The diagram ends at the
//! playhead, so the future of an event is its future so far. From the viewpoint of a node, only its own lane is shown.

mod editing;
pub mod filter;
pub mod follow;
mod link;
pub mod narration;
mod outcomes;
pub mod picture;
pub mod select;

use netsplit_diagram::{Recorder, Recording, Scope, View};
use netsplit_sim::ids::{Endpoint, Key};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::Trace;

use crate::inspect::views::time_window::{Window, WindowIntent};
use crate::state::run::Run;
use crate::state::run::large_cluster::longest_delay;
use crate::state::run::selection::Selected;
use editing::Drag;
use filter::Filter;
use follow::Followed;
use select::Relations;

pub const NAMES: f64 = 46.0;
pub const MARGIN: f64 = 8.0;
/// The initial window is this many times the delay of the longest link.
const WINDOW_IN_DELAYS: f64 = 12.0;
/// Where the playhead is after the window has turned a page, in tenths of the width.
const KEPT_TENTHS: u64 = 3;
/// How many times a window that opens without messages may double its length.
const MOST_DOUBLINGS: usize = 5;

#[derive(Clone, Default)]
pub struct SpaceTime {
    pub filter: Filter,
    window: Window,
    /// Whether the first window since [`SpaceTime::open`] has been chosen.
    has_opened: bool,
    followed: Option<Followed>,
    recorder: Option<Recorder>,
    /// The view of the recorder's recording.
    view: View,
    relations: Relations,
    revealed: Option<Selected>,
    drag: Option<Drag>,
    /// Where each lane was last drawn, across the time axis.
    names: Vec<(Endpoint, f64)>,
}

impl SpaceTime {
    pub fn window(&self) -> &Window {
        &self.window
    }

    /// The recording and the view from the last [`SpaceTime::update`].
    pub fn shown(&self) -> Option<(&Recording, &View)> {
        Some((self.recorder.as_ref()?.recording(), &self.view))
    }

    /// Call it when the diagram appears on the screen.
    pub fn open(&mut self) {
        self.has_opened = false;
    }

    /// Records the window up to the playhead. The lanes show the values of `watched`, unless an operation is followed.
    pub fn update(&mut self, run: &Run, watched: Key, is_playing: bool) {
        self.place_window(run);
        self.record(run, watched, is_playing);
        if !run.session.is_replaying() && !std::mem::replace(&mut self.has_opened, true) {
            self.zoom_out_to_arrows(run, watched);
        }
        self.relations.follow(run);
    }

    fn record(&mut self, run: &Run, watched: Key, is_playing: bool) {
        let (from, to) = self.axis(run, is_playing);
        let from = run.recordable_from(from);
        let follow = self.followed.and_then(|followed| followed.find(run));
        let has_details = self.filter.linked.as_ref().is_some_and(|linked| linked.state_picture.is_some());
        let scope = Scope { from, key: follow::key(run, follow).unwrap_or(watched), has_details };
        let (session, now) = (&run.session, run.session.now());
        let recorder = self.recorder.take().and_then(|recorder| {
            let old = recorder.recording();
            if old.scope.key != scope.key || old.to > now.min(to).max(from) {
                None
            } else if old.scope == scope {
                Some(recorder)
            } else if is_playing && from <= self.view.to {
                // The next page overlaps this one, and a new recorder would have to start from a checkpoint.
                recorder.moved_to(session, from)
            } else {
                None
            }
        });
        let recorder = self.recorder.insert(recorder.unwrap_or_else(|| Recorder::new(session, scope)));
        recorder.advance(session, to);
        self.view = self.filter.view(run, recorder.recording(), follow.unwrap_or_default(), to);
    }

    fn has_arrows(&self) -> bool {
        self.shown().is_some_and(|(recording, view)| view.arrows(recording).next().is_some())
    }

    /// In a quiet moment, widens the window until it reaches back to the last messages, if they are near enough.
    fn zoom_out_to_arrows(&mut self, run: &Run, watched: Key) {
        if !self.window.follow || self.has_arrows() {
            return;
        }
        let original = self.window;
        for _ in 0..MOST_DOUBLINGS {
            if self.window.from() == Time::ZERO {
                break;
            }
            self.change_window(run, WindowIntent::Zoomed { factor: 2.0, at: None });
            self.record(run, watched, false);
            if self.has_arrows() {
                return;
            }
        }
        self.window = original;
        self.record(run, watched, false);
    }

    /// A window that follows the playhead turns pages instead of sliding, because moving labels can't be read.
    fn axis(&self, run: &Run, is_playing: bool) -> (Time, Time) {
        let (wanted, now) = ((self.window.from(), self.window.to()), run.session.seek_target());
        let Some((recording, view)) = self.shown().filter(|_| self.window.follow) else { return wanted };
        let (span, old) = (wanted.1.since(wanted.0), (recording.scope.from, view.to));
        if old.1.since(old.0).0.abs_diff(span.0) > 2 || now < view.now {
            wanted
        } else if now <= old.1 {
            old
        } else if is_playing {
            let from = now - Span(span.0 / 10 * KEPT_TENTHS);
            (from, from + span)
        } else {
            wanted
        }
    }

    pub fn change_window(&mut self, run: &Run, intent: WindowIntent) {
        self.window.update(intent, run.session.seek_target());
        if self.window.follow {
            self.followed = None;
        }
    }

    /// Like [`SpaceTime::change_window`], for a gesture in the diagram, whose page may differ from the window.
    pub fn move_axis(&mut self, run: &Run, intent: WindowIntent) {
        self.hold_axis(matches!(intent, WindowIntent::Moved(_) | WindowIntent::Dragged(_)));
        self.change_window(run, intent);
    }

    /// Stops following the playhead, and keeps the axis where it is.
    fn hold_axis(&mut self, holds: bool) {
        let axis = self.shown().map(|(recording, view)| (recording.scope.from, view.to));
        if let Some((from, to)) = axis.filter(|_| holds && self.window.follow) {
            self.window.show(from, to);
        }
    }

    pub(crate) fn truncate(&mut self, trace: &Trace) {
        self.relations.truncate(trace);
    }

    /// The run has a different past.
    pub(crate) fn invalidate(&mut self) {
        (self.recorder, self.relations) = Default::default();
    }

    /// There is a different run, with other lanes and operations.
    pub(crate) fn reset(&mut self) {
        self.window.reset();
        self.open();
        (self.followed, self.drag) = (None, None);
        self.filter.reset();
    }

    /// Moves the window to the playhead, or to a new selection.
    fn place_window(&mut self, run: &Run) {
        let longest = longest_delay(&run.session, &run.frame).0 as f64;
        self.window.set_default_span((longest * WINDOW_IN_DELAYS).clamp(20e6, 4e9));
        // During a replay the playhead hasn't reached its target yet.
        self.window.place(run.session.seek_target());
        if std::mem::replace(&mut self.revealed, run.selected) == run.selected {
            return;
        }
        let event = run.selected_event().map(|(_, event)| event.at);
        if let Some(at) = event.or_else(|| Some(run.selected_operation()?.invoked)) {
            self.window.reveal(at);
        }
    }

    /// Lays out the time window for the timeline of the operations, which shares it.
    pub(super) fn lay_out_window(&mut self, run: &Run, width: f64) {
        self.window.lay_out(NAMES, width - NAMES - MARGIN);
        self.place_window(run);
    }
}

#[cfg(test)]
mod tests;
