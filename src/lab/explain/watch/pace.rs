//! Plays the user's request in slow motion, and pauses at its response if a read could now return an old value.

use netsplit_sim::history::Operation;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::{Span, Time};

use super::news::has_old_copy;
use super::{Watch, values};
use crate::explain::story::slow_motion::slow_motion_ms;
use crate::explain::work::Work;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The longest slow motion, in seconds of real time. A request may take far longer to time out.
const LONGEST_S: f64 = 6.0;

pub(super) struct Pace {
    /// The request's position among the user's requests for the key. `None` after its response.
    awaited: Option<usize>,
    from: Time,
    ms_per_second: f64,
    was_skipped: bool,
    /// The run's edit revision when the request was sent.
    pub(super) revision: u64,
}

fn request(run: &Run, number: usize) -> Option<&Operation> {
    run.operation(*values(run)?.history.requests.get(number)?)
}

impl Pace {
    /// Even a run that the user has paused plays up to the response.
    pub(super) fn start(workspace: &mut Workspace, number: usize) -> Self {
        let run = &workspace.runs[Side::A];
        workspace.clock.playing = true;
        Self {
            awaited: Some(number),
            from: run.session.seek_target(),
            ms_per_second: slow_motion_ms(run),
            was_skipped: false,
            revision: run.session.changes().revision(),
        }
    }

    fn is_slow(&self, workspace: &Workspace) -> bool {
        let run = &workspace.runs[Side::A];
        let period = self.from..self.from + Span::from_ms_f64(LONGEST_S * self.ms_per_second);
        !workspace.page.reduced_motion
            && !self.was_skipped
            && period.contains(&run.session.now())
            && (self.awaited.is_some() || has_old_copy(run))
    }
}

impl Watch {
    /// The slow motion that the user's request asks for.
    pub(super) fn slow_request(&self, workspace: &Workspace) -> Option<f64> {
        self.pace.as_ref().filter(|pace| pace.is_slow(workspace)).map(|pace| pace.ms_per_second)
    }

    pub(super) fn skip(&mut self) {
        self.pace.iter_mut().for_each(|pace| pace.was_skipped = true);
    }

    /// The request whose response ends the next frame.
    pub(super) fn awaited(&self, run: &Run) -> Option<OpId> {
        Some(request(run, self.pace.as_ref()?.awaited?)?.id)
    }

    /// Call it after each frame that has played.
    pub(super) fn pause_at_response(&mut self, workspace: &mut Workspace) {
        let run = &workspace.runs[Side::A];
        let awaited = self.awaited(run).and_then(|op| run.operation(op));
        self.pace.take_if(|pace| awaited.is_none() && (pace.awaited.is_some() || !pace.is_slow(workspace)));
        let Some(response) = awaited.filter(|request| request.returned.is_some()) else { return };
        // At full speed, a cached value would expire before the user's next click.
        let is_cached = run.session.cluster().cached(response.client, response.call.key()).is_some();
        workspace.clock.playing = !(has_old_copy(run) && self.next_repair(run).is_none()
            || is_cached
            || workspace.clock.stays_paused);
        self.pace.iter_mut().for_each(|pace| pace.awaited = None);
    }
}
