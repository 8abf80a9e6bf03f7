//! The status line under the map: one sentence about the state of the cluster and its cause.

mod seat;
mod steady;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod trouble;

use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use crate::examples;
use crate::results::why::Subject;
use crate::shell::Lab;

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
    /// With the marks of [`markup`].
    pub text: String,
    pub tone: Tone,
    /// The subject of the “Why?” button.
    pub why: Option<Subject>,
}

impl Status {
    fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self { text: text.into(), tone, why: None }
    }

    fn about(self, why: Option<Subject>) -> Self {
        Self { why, ..self }
    }
}

impl Lab {
    /// Whether the page may say what a fault has done: not before a class has guessed, not where a guide does the talking, and
    /// not through the eyes of a node.
    pub fn tells_aftermath(&self) -> bool {
        !(self.present.hides() || self.page.route.is_chapter()) && self.run.ground.attention.eyes.is_none()
    }

    /// Whether one click should offer to heal every link.
    pub fn can_heal(&self) -> bool {
        !self.is_locked(Lock::Faults) && self.run.cut_links().next().is_some()
    }

    pub fn status(&mut self) -> Option<Status> {
        if !self.tells_aftermath() {
            return None;
        }
        let replay = self.replay_status();
        if let Some((text, false)) = replay {
            return Some(Status::new(Tone::Plain, text));
        }
        let trouble = self.run.trouble();
        let why = trouble.as_ref().and_then(|trouble| trouble.why);
        if let Some(told) = seat::told(&self.run, self.shown.watched) {
            let is_untouched = self.run.session.scenario().script.is_empty() && !self.note().is_empty();
            let text = if is_untouched { self.note().to_owned() } else { told };
            return Some(Status::new(Tone::Plain, text).about(why));
        }
        if let Some((comparison, _)) = replay {
            return Some(Status::new(Tone::Plain, comparison).about(why));
        }
        Some(trouble.or_else(|| self.invitation()).unwrap_or_else(|| self.run.steady_state()))
    }

    /// A suggestion of something to try, until the first thing has happened.
    fn invitation(&self) -> Option<Status> {
        let (scenario, note) = (self.run.session.scenario(), self.note());
        let first_step = scenario.script.first().map_or(Time::MAX, |step| step.at);
        if first_step <= self.run.session.now()
            || self.run.drag().is_some()
            || !self.is_calm()
            || self.is_comparing()
        {
            return None;
        }
        if examples::origin(scenario).is_some_and(|example| example.id == examples::WELCOME) {
            return Some(Status::new(Tone::Plain, texts::INVITATION));
        }
        (!note.is_empty() && self.long_note().is_none()).then(|| Status::new(Tone::Plain, note))
    }

    /// A note that is too long for the status line. It has its own paragraph, where it stays while the user follows it.
    pub fn long_note(&self) -> Option<&str> {
        let is_shown = self.is_calm() && !self.is_comparing() && !self.has_tall_status();
        Some(self.note()).filter(|note| is_shown && note.chars().count() > SHORT_NOTE)
    }

    /// The ticket shops take several sentences to explain.
    pub fn has_tall_status(&self) -> bool {
        self.run.has_shops()
    }
}
