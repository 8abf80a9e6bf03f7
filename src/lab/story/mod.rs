//! Tells the recipient of a link what its sender did, and plays that again on request.
//!
//! The story is derived from the script, so every link has one. `telling` puts it into words, and `pace` decides how fast
//! it plays.

mod pace;
mod telling;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use crate::page::effect::Effect;
use crate::playback::Limits;
use crate::run::side::Side;
use crate::workspace::Workspace;
use pace::Pace;
use telling::Told;

#[derive(Default)]
pub struct Story {
    link: Option<Link>,
}

/// The link that the open runs came from.
struct Link {
    /// The moment that was shared.
    until: Time,
    /// The changes up to that moment.
    changes: Vec<Told>,
    /// Whether the run is still replaying to the shared moment. Until then, roles such as `leader` have no node.
    is_opening: bool,
    /// The edit revision, and whether there were two runs. The story ends when either differs.
    opened_as: (u64, bool),
    is_dismissed: bool,
    watching: Option<Watching>,
}

struct Watching {
    pace: Pace,
    /// How many changes the banner has shown.
    shown: usize,
    /// How long the banner has shown the latest change, in milliseconds of real time.
    shown_ms: f64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Banner {
    /// The whole story, or during playback the number of the latest change.
    pub text: String,
    /// During playback, the change that has just happened.
    pub latest: Option<String>,
    /// False if the link locks the time.
    pub can_watch: bool,
}

fn state(workspace: &Workspace) -> (u64, bool) {
    (workspace.runs.edit_revision(), workspace.runs.is_comparing())
}

impl Story {
    /// Call it when someone else's link has been opened.
    pub(crate) fn begin(&mut self, workspace: &mut Workspace) {
        let until = workspace.runs[Side::A].session.seek_target();
        let changes = telling::changes(&workspace.runs, until);
        self.link = (until > Time::ZERO && !changes.is_empty()).then(|| Link {
            until,
            changes,
            is_opening: true,
            opened_as: state(workspace),
            is_dismissed: false,
            watching: None,
        });
        self.tick(workspace, 0.0);
    }

    /// Call it when another run or another address is open.
    pub(crate) fn forget(&mut self) {
        self.link = None;
    }

    /// Hides the banner. Playback still stops at the shared moment.
    pub fn dismiss(&mut self, workspace: &mut Workspace) {
        if let Some(link) = &mut self.link {
            link.is_dismissed = true;
            workspace.out.push(Effect::Show("stage"));
        }
    }

    /// Whether the run came with a banner, even if the banner is gone. The page reserves its space, so that nothing moves.
    pub fn has_room(&self) -> bool {
        self.link.is_some()
    }

    fn current(&self, workspace: &Workspace) -> Option<&Link> {
        let applies = workspace.page.has_free_playback() && workspace.shows_results(Side::A);
        self.link.as_ref().filter(|link| applies && !link.is_opening && link.opened_as == state(workspace))
    }

    pub fn banner(&self, workspace: &Workspace) -> Option<Banner> {
        let link = self.current(workspace).filter(|link| !link.is_dismissed)?;
        let (text, latest) = match link.watching.as_ref().map(|watching| watching.shown) {
            None => (telling::summary(&link.changes), None),
            Some(0) => (texts::BEFORE_THE_FIRST_CHANGE.to_owned(), None),
            Some(number) => (link.label(number), Some(link.changes[number - 1].text.clone())),
        };
        Some(Banner { text, latest, can_watch: !workspace.runs.all().any(|run| run.is_locked(Lock::Time)) })
    }

    /// Plays from just before the first change to the shared moment.
    pub fn watch(&mut self, workspace: &mut Workspace) {
        let can_watch = self.banner(workspace).is_some_and(|banner| banner.can_watch);
        let Some(link) = self.link.as_mut().filter(|_| can_watch) else { return };
        let pace = Pace::new(&workspace.runs[Side::A], &workspace.clock, link.changes.len());
        workspace.seek(Side::A, pace.start(&link.changes));
        workspace.synchronize(Side::A);
        workspace.clock.playing = true;
        link.watching = Some(Watching { pace, shown: 0, shown_ms: 0.0 });
        workspace.out.announce(texts::BEFORE_THE_FIRST_CHANGE);
        workspace.out.push(Effect::Show("stage"));
    }

    /// The speed of the next frame, and where it has to stop. `None` unless the story is playing.
    pub(crate) fn limits(&self, workspace: &Workspace) -> Option<Limits> {
        let link = self.current(workspace)?;
        let Watching { pace, shown, shown_ms } = link.watching.as_ref()?;
        let now = workspace.runs[Side::A].session.now();
        let limits = pace.limits(&link.changes, now, link.until, &workspace.clock);
        // The next change waits until there has been time to read about the last one.
        let is_early = *shown > 0 && *shown_ms < pace.reading_ms();
        let next = link
            .changes
            .get(*shown)
            .map_or(Time::MAX, |next| Time(next.from.0.saturating_sub(is_early.into())));
        Some(Limits { until: limits.until.min(next).max(now), ..limits })
    }

    /// `real_ms` is the real time since the last call.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, real_ms: f64) {
        let is_ready = |link: &&mut Link| link.opened_as == state(workspace) && !workspace.clock.rebuilding;
        let Some(link) = self.link.as_mut().filter(is_ready) else { return };
        if std::mem::take(&mut link.is_opening) {
            link.changes = telling::changes(&workspace.runs, link.until);
            // Every step may have been skipped, for lack of a leader.
            link.is_dismissed = link.changes.is_empty();
        }
        link.follow_playhead(workspace, real_ms);
    }
}

impl Link {
    fn label(&self, number: usize) -> String {
        texts::change_number(number, self.changes.len())
    }

    fn follow_playhead(&mut self, workspace: &mut Workspace, real_ms: f64) {
        let Some(mut watching) = self.watching.take() else { return };
        let now = workspace.runs[Side::A].session.now();
        // The user has moved past the shared moment.
        if now > self.until {
            return;
        }
        watching.shown_ms += real_ms;
        let happened = self.changes.partition_point(|change| change.from <= now);
        let is_read = watching.shown == 0 || watching.shown_ms >= watching.pace.reading_ms();
        // Simultaneous changes are shown one after another. After scrubbing, the banner skips to the latest change.
        let next = self.changes.get(watching.shown);
        let shown = if workspace.clock.playing && next.is_some_and(|next| next.from == now) {
            watching.shown + usize::from(is_read)
        } else {
            happened
        };
        if shown != watching.shown {
            (watching.shown, watching.shown_ms) = (shown, 0.0);
            if let Some(change) = self.changes[..shown].last() {
                workspace.out.announce(format!("{} {}", self.label(shown), change.text));
            }
        } else if now == self.until && shown == happened && (is_read || !workspace.clock.playing) {
            workspace.clock.pause();
            return workspace.out.announce(texts::BACK_AT_THE_SHARED_MOMENT);
        }
        self.watching = Some(watching);
    }
}
