//! Changes a run: actions at the playhead, and edits of the scenario. In a comparison, a gesture goes to both runs.

use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::Messages;
use netsplit_texts::capitalised;

use super::clock::SEEK;
use super::locks::lock_of;
use super::{Event, Workspace, texts};
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::units;

/// The runs of a comparison that a change is made in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// For gestures and faults, so that both runs face the same conditions.
    BothRuns,
    /// For settings, which are meant to differ.
    ThisRun,
}

type Change<'a> = &'a dyn Fn(&mut Session) -> Result<(), Problem>;

impl Workspace {
    /// The following changes are undone together.
    pub(crate) fn begin_undo_group(&mut self) {
        self.undo_group += 1;
    }

    /// Performs a gesture at the playhead. Returns false if it was refused.
    pub fn act(&mut self, side: Side, action: Action) -> bool {
        self.begin_undo_group();
        self.act_in_group(side, Reach::BothRuns, action)
    }

    /// Performs a gesture that consists of several actions.
    pub(crate) fn act_all(&mut self, side: Side, actions: Vec<Action>) {
        self.begin_undo_group();
        for action in actions {
            self.act_in_group(side, Reach::BothRuns, action);
        }
    }

    /// Like [`Self::act_all`], for actions of which the first is the gesture. The others follow silently, unless it is refused.
    pub(crate) fn act_with_follow_ups(&mut self, side: Side, actions: Vec<Action>) {
        let mut actions = actions.into_iter();
        if actions.next().is_some_and(|first| self.act(side, first)) {
            let earlier = self.out.pending();
            actions.for_each(|action| _ = self.act_in_group(side, Reach::BothRuns, action));
            self.out.silence_after(earlier);
        }
    }

    /// Performs an action as part of the current undo group.
    pub(crate) fn act_in_group(&mut self, side: Side, reach: Reach, action: Action) -> bool {
        let is_invited = |site| self.runs[side].moved_site(&action) == Some(site);
        let movable = self.page.hosting.scene().and_then(|scene| scene.movable_site);
        if !self.page.allowed().gestures && !movable.is_some_and(is_invited) {
            self.events.push(Event::Blocked(action));
            return false;
        }
        if !self.allows(side, lock_of(&action)) || !self.rules_allow_action(side, &action) {
            return false;
        }
        let group = self.undo_group;
        let mirrored = (reach == Reach::BothRuns && self.runs.is_comparing())
            .then(|| translate(&action, &self.runs[side].session, &self.runs[side.other()].session));
        let there = mirrored
            .map(|action| move |session: &mut Session| session.edit().in_group(group).act(action.clone()?));
        let there = there.as_ref().map(|change| change as Change<'_>);
        let is_done = self.change(side, &|session| session.edit().in_group(group).act(action.clone()), there);
        // A scene's run opens paused, and its reader doesn't expect to press Play after “Buy”.
        let is_a_reader = self.runs[side].is_from_scene() && !self.page.shows_all_controls();
        self.clock.playing |= is_done && is_a_reader && matches!(action, Action::Operate(..));
        if is_done {
            self.report_skipped_step(side);
            self.resume_after_gesture();
        }
        is_done
    }

    fn report_gesture(&mut self, side: Side) {
        self.close_views_after_gesture();
        self.events.push(Event::Acted(side));
    }

    /// Says why the step at the playhead was skipped, if it was, because the map shows no change.
    fn report_skipped_step(&mut self, side: Side) {
        let (run, now) = (&self.runs[side], self.runs[side].session.now());
        let played = run.session.scenario().script.partition_point(|step| step.at <= now);
        if let Some(step) = run.session.skipped_steps().find(|step| step + 1 == played) {
            let text = capitalised(&run.session.describe_step_with(step, &run.map_names()));
            self.out.notify(Tone::Plain, format!("{text}."));
        }
    }

    /// Records a move as part of the current undo group. `is_first` is true for the first move of a gesture.
    ///
    /// A drag in a playing run records many moves, and a link doesn't say where the drag ends. So a gesture that closely
    /// follows a move of the same thing first repeats that move, which has no effect and which no drag does otherwise.
    pub(crate) fn record_move(&mut self, side: Side, action: Action, is_first: bool) -> bool {
        let is_allowed = match self.runs[side].move_continued_by(&action) {
            Some(last) if is_first && last != action => self.act_in_group(side, Reach::BothRuns, last),
            Some(last) if !is_first && last == action => return true,
            _ => true,
        };
        is_allowed && self.act_in_group(side, Reach::BothRuns, action)
    }

    /// A gesture shows its effect only as time passes, so it resumes a run that the user didn't pause on purpose.
    pub(crate) fn resume_after_gesture(&mut self) {
        self.clock.playing |= self.page.allowed().playback && !self.clock.stays_paused;
    }

    /// Sets a parameter of one run's sharding scheme at the playhead.
    pub(crate) fn configure_sharding(&mut self, side: Side, id: &str, value: u64) {
        let group = self.undo_group;
        self.change(side, &|session| session.edit().in_group(group).configure_partitioning(id, value), None);
    }

    /// Adds a step to this side's script, and optionally another to the other side's.
    fn change(&mut self, side: Side, here: Change<'_>, there: Option<Change<'_>>) -> bool {
        if self.clock.rebuilding {
            // Most replays end soon enough to wait for them.
            self.resume(SEEK);
            self.refresh(side);
        }
        if self.clock.rebuilding && self.runs.is_replaying() {
            self.out.notify(Tone::Plain, texts::STILL_REPLAYING);
            return false;
        }
        let here = here(&mut self.runs[side].session);
        let there = there.map(|change| change(&mut self.runs[side.other()].session));
        for (changed, result) in [(side, Some(&here)), (side.other(), there.as_ref())] {
            if result.is_some_and(Result::is_ok) {
                self.runs[changed].rescale();
                self.report_gesture(changed);
            }
        }
        if there.is_some() {
            self.refresh(side.other());
        }
        let (done_in, problem) = match (here, there) {
            (Ok(()), there) => {
                let session = &self.runs[side].session;
                if let Some(step) =
                    session.scenario().script.iter().rposition(|step| step.at <= session.now())
                {
                    self.out.announce(session.describe_step_with(step, &self.runs[side].map_names()));
                }
                self.refresh(side);
                let Some(Err(problem)) = there else { return true };
                (side, problem)
            }
            (Err(problem), Some(Ok(()))) => (side.other(), problem),
            (Err(problem), _) => {
                self.out.report(&[problem]);
                return false;
            }
        };
        self.out
            .notify(Tone::Plain, texts::only_done_in(done_in.letter(), done_in.other().letter(), problem));
        true
    }

    /// Replaces one run's scenario, and replays it to the playhead. Returns false if that was refused.
    pub(crate) fn edit(&mut self, side: Side, scenario: Scenario) -> bool {
        if !self.allows_edit(side, &scenario) || !self.rules_allow(side, &scenario) {
            return false;
        }
        let size = |run: &Run| (run.names.nodes.len(), run.names.clients.len());
        let before = size(&self.runs[side]);
        if let Err(problems) = self.runs[side].edit(self.undo_group, scenario) {
            self.out.report(&problems);
            return false;
        }
        self.invalidate(side);
        if size(&self.runs[side]) != before {
            self.refit(side);
        }
        true
    }

    /// Like [`Self::edit`] for a scenario that differs only in its script. A short replay finishes immediately, so that a
    /// drag sees its result in the same frame.
    pub(crate) fn edit_script(&mut self, side: Side, scenario: Scenario) -> bool {
        let is_done = self.edit(side, scenario);
        if is_done {
            self.resume(SEEK);
            self.refresh(side);
        }
        is_done
    }

    /// Like [`Self::edit_script`], for a gesture that leaves the run before the playhead unchanged.
    pub(crate) fn edit_at_playhead(&mut self, side: Side, scenario: Scenario) -> bool {
        let is_done = self.edit_script(side, scenario);
        if is_done {
            self.report_gesture(side);
            self.resume_after_gesture();
        }
        is_done
    }

    /// Like [`Self::edit`], and announces that the run is replayed from its start.
    pub(crate) fn edit_from_start(&mut self, side: Side, scenario: Scenario) -> bool {
        if scenario == *self.runs[side].session.scenario() {
            return true;
        }
        let loses_steps = scenario.script.len() < self.runs[side].session.scenario().script.len();
        if !self.edit(side, scenario) {
            return false;
        }
        let run = &self.runs[side];
        if !run.is_at_start() || run.session.is_replaying() {
            self.out.announce(texts::changed_from_the_start(units::playhead(run.session.seek_target())));
        }
        if loses_steps {
            self.report_removal(texts::ACTIONS_REMOVED);
        }
        true
    }
}

/// The same action for the other run of a comparison, which may have a different protocol.
fn translate(action: &Action, here: &Session, there: &Session) -> Result<Action, Problem> {
    let different_messages = || Problem::general(texts::MESSAGES_DIFFER);
    match action {
        &Action::EditMessage(messages, None, edit) => {
            let kind =
                here.about().messages.get(usize::from(messages.label)).ok_or_else(different_messages)?;
            let label = there.about().messages.iter().position(|other| other.name == kind.name);
            let label = label.ok_or_else(different_messages)? as u8;
            Ok(Action::EditMessage(Messages { label, ..messages }, None, edit))
        }
        Action::DropMessage(_)
        | Action::DuplicateMessage(_)
        | Action::EditMessage(..)
        | Action::SetTimeout(..)
        | Action::HoldMessage(_)
        | Action::ReleaseMessage(_) => Err(different_messages()),
        Action::Command(node, number, target) => {
            let known = here.about().commands.get(usize::from(*number)).ok_or_else(different_messages)?;
            let mut commands = there.about().commands.iter();
            match commands.position(|command| command.id == known.id && command.target == known.target) {
                Some(place) => Ok(Action::Command(*node, place as u8, *target)),
                None => Err(Problem::general(texts::no_such_command(there.about().title, known.title))),
            }
        }
        &Action::Relocate(endpoint, site) => {
            let name = here.names().site(site);
            let site =
                there.names().find_site(name).ok_or_else(|| Problem::general(texts::no_such_site(name)))?;
            Ok(Action::Relocate(endpoint, site))
        }
        action => Ok(action.clone()),
    }
}
