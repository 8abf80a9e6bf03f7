//! Replays a part of the run within a few seconds: an incident under another design, or the test of an assignment's goal.

use netsplit_scenario::model::Lock;
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::state::playback::Limits;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The replay is sped up so that it takes no longer than this, in seconds of real time.
const LONGEST_S: f64 = 6.0;
/// It starts this long before the first fault, or less in a short run.
const LEAD_IN: Span = Span::from_s(1);

/// Where a replay ends, and whether the run then plays on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct End {
    pub(crate) until: Time,
    pub(crate) plays_on: bool,
}

#[derive(Clone, Copy, Debug)]
struct Playing {
    from: Time,
    end: End,
    /// The edit revision at the start of the replay. Any further change ends it.
    revision: u64,
}

#[derive(Default)]
pub struct Replay {
    current: Option<Playing>,
}

impl Replay {
    /// The end of the replay in progress, or else the playhead.
    pub(crate) fn end(&self, workspace: &Workspace) -> End {
        let playing = self.current.filter(|replay| replay.revision == workspace.runs.edit_revision());
        let until = workspace.runs[Side::A].session.seek_target();
        playing.map_or(End { until, plays_on: workspace.clock.playing }, |replay| replay.end)
    }

    /// Plays a part of the run, and pauses at its end.
    pub(crate) fn play_part(&mut self, workspace: &mut Workspace, [from, until]: [Time; 2]) {
        self.play(workspace, from, End { until, plays_on: false });
    }

    /// Plays from just before the first fault.
    pub(crate) fn play_incident(&mut self, workspace: &mut Workspace, first: Time, end: End) {
        let from = Time(first.0.saturating_sub(LEAD_IN.0.min(end.until.since(first).0 / 5)));
        self.play(workspace, from, End { plays_on: end.plays_on && !workspace.page.reduced_motion, ..end });
    }

    fn play(&mut self, workspace: &mut Workspace, from: Time, end: End) {
        let plays = from < end.until
            && !workspace.page.reduced_motion
            && !workspace.runs[Side::A].is_locked(Lock::Time);
        workspace.seek(Side::A, if workspace.page.reduced_motion { end.until } else { from });
        if plays {
            workspace.out.announce(texts::REPLAYING);
        }
        workspace.clock.playing = plays || end.plays_on;
        self.current = Some(Playing { from, end, revision: workspace.runs.edit_revision() });
    }

    /// The speed of the next frame, and where it has to stop.
    pub(crate) fn limits(&self) -> Limits {
        let free = Limits { least_speed: 0.0, most_speed: f64::MAX, until: Time::MAX, awaited: None };
        let Some(Playing { from, end: End { until, .. }, .. }) = self.current else { return free };
        Limits { least_speed: until.since(from).0 as f64 / LONGEST_S, until, ..free }
    }

    /// Ends the replay after any change, and when the user has skipped past its end.
    pub(crate) fn follow(&mut self, workspace: &Workspace) {
        self.current.take_if(|replay| {
            replay.revision != workspace.runs.edit_revision()
                || workspace.runs.is_comparing()
                || workspace.runs[Side::A].session.seek_target() > replay.end.until
        });
    }

    pub(crate) fn tick(&mut self, workspace: &mut Workspace) {
        self.follow(workspace);
        let now = workspace.runs[Side::A].session.seek_target();
        if let Some(replay) =
            self.current.take_if(|replay| now == replay.end.until && !workspace.clock.rebuilding)
        {
            workspace.clock.playing = replay.end.plays_on;
            workspace.take_snapshot();
        }
    }
}
