//! The status line under the map: one sentence about the state of the cluster and its cause.

pub mod failover;
mod faults;
pub mod health;
mod load;
mod membership;
mod moves;
pub mod restart;
mod scans;
mod seat;
mod service;
pub(crate) mod sharding_code;
pub mod speech;
mod steady;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod trouble;

use netsplit_scenario::model::Lock;
use netsplit_shards::load::capacity::is_bounded;
use netsplit_sim::time::Time;

use self::sharding_code::SHARDING;
use super::replay::Replay;
use crate::examples;
use crate::map::MapState;
use crate::run::Run;
use crate::run::causes::{Subject, Wait};
use crate::run::side::Side;
use crate::setup::headline::note;
use crate::workspace::Workspace;

/// A longer note, in characters, doesn't fit in the status line of a phone.
const SHORT_NOTE: usize = 80;

/// The colour of the emphasized words. Each has the same meaning as on the map and in the meters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    Latency,
    Stale,
    Lost,
    Failed,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// With the markup of [`crate::page::emphasis`].
    pub text: String,
    /// A second, quieter line, with the same markup. Narrow screens leave it out.
    pub detail: String,
    pub tone: Tone,
    /// The subject of the “Why?” button.
    pub why: Option<Subject>,
    /// The links that the sentence says a request waits for.
    pub waits: Vec<Wait>,
    /// Whether it names no current problem, so that an incident's outcome says more.
    pub(crate) is_calm: bool,
    /// Whether it says why there is no leader.
    pub(crate) is_leaderless: bool,
}

impl Status {
    fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self { text: text.into(), tone, ..Self::default() }
    }

    fn calm(self) -> Self {
        Self { is_calm: true, ..self }
    }

    fn about(self, why: Option<Subject>) -> Self {
        Self { why, ..self }
    }
}

/// `None` while results are hidden.
pub fn status(workspace: &mut Workspace, side: Side, map: &MapState, replay: &Replay) -> Option<Status> {
    if !workspace.shows_results(side) {
        return None;
    }
    if workspace.runs[side].script_error().is_some() {
        return Some(Status::new(Tone::Failed, texts::SCRIPT_HAS_FAILED));
    }
    let (violation, replay) = (replay.subject(), replay.status(&workspace.runs[side]));
    if let Some((text, false)) = replay {
        return Some(Status::new(Tone::Plain, text));
    }
    let trouble = trouble::trouble(&mut workspace.runs[side]);
    let trouble = workspace
        .shows_load()
        .then(|| load::status(&mut workspace.runs[side], trouble.as_ref()))
        .flatten()
        .or(trouble);
    let (run, why) = (&workspace.runs[side], trouble.as_ref().and_then(|trouble| trouble.why));
    if let Some(sale) = seat::sentence(run, workspace.watched()) {
        let is_untouched = run.session.scenario().script.is_empty() && !note(run).is_empty();
        let text = if is_untouched { note(run).to_owned() } else { sale };
        return Some(Status::new(Tone::Plain, text).about(why));
    }
    if let Some((result, _)) = replay {
        return Some(Status::new(Tone::Plain, result).about(violation.or(why)));
    }
    let has_lost_data = trouble.as_ref().is_some_and(|trouble| trouble.tone == Tone::Lost);
    if let Some(text) = membership::sentence(run).filter(|_| !has_lost_data) {
        let other = trouble.unwrap_or_default();
        return Some(Status { text, detail: other.text, is_calm: false, is_leaderless: false, ..other });
    }
    let map = map.read(workspace);
    if trouble.is_some() {
        return trouble;
    }
    if let Some(invitation) = invitation(workspace).filter(|_| map.drag().is_none()) {
        return Some(match SHARDING.get().and_then(|code| (code.scans)(run)) {
            Some(scans) => Status { detail: invitation.text, ..Status::new(Tone::Plain, scans) },
            None => invitation,
        });
    }
    if let Some(status) = SHARDING.get().and_then(|code| (code.moves)(run)) {
        return Some(status);
    }
    let (is_after_drag, writes) = (map.recent_drag().is_some(), map.recent_writes());
    let status = steady::steady_state(&mut workspace.runs[side], is_after_drag, &writes);
    Some(Status { is_calm: !is_after_drag && matches!(status.tone, Tone::Plain | Tone::Latency), ..status })
}

/// A suggestion of something to try, until the first thing has happened.
fn invitation(workspace: &Workspace) -> Option<Status> {
    let run = &workspace.runs[Side::A];
    let (scenario, note) = (run.session.scenario(), note(run));
    // Steps before the workload starts only prepare the run.
    let start = run.session.setup().clients.iter().map(|client| client.starts).min().unwrap_or(Time::ZERO);
    let first_step = scenario.script.iter().find(|step| step.at >= start).map_or(Time::MAX, |step| step.at);
    if first_step <= run.session.now() || !workspace.page.has_tools() || workspace.runs.is_comparing() {
        return None;
    }
    if examples::origin(scenario).is_some_and(|example| example.id == examples::WELCOME) {
        return Some(Status::new(Tone::Plain, texts::INVITATION));
    }
    (!note.is_empty() && long_note(workspace).is_none()).then(|| Status::new(Tone::Plain, note))
}

/// A note that is too long for the status line. It has its own paragraph, where it stays while the user follows it.
pub fn long_note(workspace: &Workspace) -> Option<&str> {
    let run = &workspace.runs[Side::A];
    let is_shown = workspace.page.has_tools() && !workspace.runs.is_comparing() && !is_tall(run);
    // An example’s note is about its ordinary picture.
    let is_shown = is_shown && !(run.is_watched && examples::origin(run.session.scenario()).is_some());
    // An overload takes the status line from the start.
    let longest = if is_bounded(run.session.scenario()) { 0 } else { SHORT_NOTE };
    Some(note(run)).filter(|note| is_shown && note.chars().count() > longest)
}

/// The ticket shops take several sentences to explain.
pub fn is_tall(run: &Run) -> bool {
    run.has_shops()
}

/// Whether the status line offers to heal every link.
pub fn can_heal(run: &Run) -> bool {
    !run.is_locked(Lock::Faults) && run.cut_links().next().is_some()
}
