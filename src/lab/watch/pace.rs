//! Plays the user's request in slow motion, and pauses at its response if a read could now return an old value.

use netsplit_sim::cluster::Progress;
use netsplit_sim::history::Operation;
use netsplit_sim::time::{Span, Time};

use super::finding::has_old_copy;
use super::{Watch, values};
use crate::run::Run;
use crate::run::side::Side;
use crate::run::time_scale::slowdown;
use crate::units::SPEEDS;
use crate::workspace::Workspace;
use crate::workspace::clock::SEEK;

/// The longest slow motion, in seconds of real time. A request may take far longer to time out.
const LONGEST_S: f64 = 6.0;

pub(super) struct Pace {
    /// The request's position among the user's requests for the key. `None` after its response.
    awaited: Option<usize>,
    from: Time,
    ms_per_second: f64,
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
            ms_per_second: run.slow_motion_ms(),
            revision: run.session.edit_revision(),
        }
    }

    fn is_slow(&self, workspace: &Workspace) -> bool {
        let run = &workspace.runs[Side::A];
        let period = self.from..self.from + Span::from_ms_f64(LONGEST_S * self.ms_per_second);
        !workspace.page.reduced_motion
            && period.contains(&run.session.now())
            && (self.awaited.is_some() || has_old_copy(run))
    }
}

impl Watch {
    /// Such as `20× slower`, during slow motion.
    pub fn slowdown(&self, workspace: &Workspace) -> Option<String> {
        let pace = self.pace.as_ref().filter(|pace| workspace.clock.playing && pace.is_slow(workspace))?;
        Some(slowdown(pace.ms_per_second))
    }

    /// Plays one frame. Returns false if there is no request to play, so that ordinary playback takes over.
    pub(crate) fn play(
        &mut self,
        workspace: &mut Workspace,
        real_ms: f64,
        has_time: &mut dyn FnMut() -> bool,
    ) -> bool {
        let run = &workspace.runs[Side::A];
        let awaited =
            self.pace.as_ref().and_then(|pace| request(run, pace.awaited?)).map(|request| request.id);
        self.pace.take_if(|pace| awaited.is_none() && (pace.awaited.is_some() || !pace.is_slow(workspace)));
        let has_repair = self.pace.is_some() && self.next_repair(run).is_some();
        let Some(pace) = &mut self.pace else { return false };
        let speed =
            if pace.is_slow(workspace) { pace.ms_per_second } else { SPEEDS[workspace.clock.speed].as_ms() };
        let target = run.session.now() + Span::from_ms_f64(speed * real_ms / 1_000.0);
        let response =
            |run: &Run| run.operation(awaited?).filter(|request| request.returned.is_some()).copied();
        // One instant at a time, so that the playhead stops exactly at the response.
        while response(&workspace.runs[Side::A]).is_none() {
            let next =
                workspace.runs[Side::A].session.cluster().next_at().map_or(target, |next| next.min(target));
            if workspace.advance(next, SEEK) == Progress::TraceFull {
                self.pace = None;
                return false;
            }
            if next == target || !workspace.clock.playing || !has_time() {
                break;
            }
        }
        workspace.refresh(Side::A);
        let run = &workspace.runs[Side::A];
        if let Some(response) = response(run) {
            // At full speed, a cached value would expire before the user's next click.
            let is_cached = run.session.cluster().cached(response.client, response.call.key()).is_some();
            workspace.clock.playing =
                !(has_old_copy(run) && !has_repair || is_cached || workspace.clock.stays_paused);
            pace.awaited = None;
        }
        true
    }
}
