//! Changes the scenario of a session. Every change can be undone.

use netsplit_sim::action::Action;
use netsplit_sim::faults::plan::FaultPlan;
use netsplit_sim::faults::random_failures::RandomFailures;
use netsplit_sim::time::Time;

use super::Session;
use super::undo::Affects;
use crate::build::{Built, build};
use crate::edit::random_faults;
use crate::model::{Bookmark, ParameterValue, Parameters, Step, StepAction, limits};
use crate::problem::texts;
use crate::{Problem, Scenario};

/// [`Session::edit`] returns it. After an error, nothing has changed.
///
/// A change to the past starts a replay to the present time. Call [`Session::resume`] until that has finished.
pub struct Editor<'a> {
    session: &'a mut Session,
    group: Option<u64>,
}

impl<'a> Editor<'a> {
    pub(super) fn new(session: &'a mut Session) -> Self {
        Self { session, group: None }
    }

    /// For one move of a gesture, such as dragging a slider. Consecutive steps or replacements in one group are undone together.
    #[must_use]
    pub fn in_group(self, group: u64) -> Self {
        Self { group: Some(group), ..self }
    }

    /// Does something to the cluster now, and writes it into the script. Later steps stay.
    pub fn act(&mut self, action: Action) -> Result<(), Problem> {
        self.session.finish_instant();
        let runner = &self.session.runner;
        self.add_step(runner.script_state.step(&runner.built.about, &action)?)
    }

    /// Like [`Self::act`], for a step of a script.
    pub fn do_step(&mut self, step: StepAction) -> Result<(), Problem> {
        self.session.finish_instant();
        self.add_step(step)
    }

    /// Changes a parameter of the sharding now, and writes that into the script.
    pub fn configure_partitioning(&mut self, id: &str, value: u64) -> Result<(), Problem> {
        self.session.finish_instant();
        let known = self.session.partitioning();
        let Some((parameter, _)) = known.iter().find(|(parameter, _)| parameter.id == id) else {
            return Err(Problem::general(texts::no_sharding_parameter(format_args!("{id:?}"))));
        };
        let value = ParameterValue::from_value(&parameter.range, value);
        let partitioning = Parameters::from([(id.to_owned(), value)]);
        self.add_step(StepAction::Configure { node: None, parameters: Parameters::new(), partitioning })
    }

    /// Does a step at this finished instant, and records it.
    fn add_step(&mut self, action: StepAction) -> Result<(), Problem> {
        let Session { played, changes, .. } = &mut *self.session;
        let index = played.runner.act(action)?;
        changes.added(index, played.runner.scenario.script[index].clone(), self.group);
        Ok(())
    }

    /// Puts a plan's faults into the script as one unit of undo. Returns how many steps they are.
    pub fn add_faults(&mut self, plan: &FaultPlan) -> Result<usize, Problem> {
        let steps = random_faults::steps(self.session.scenario(), plan)?;
        Ok(self.add_steps(steps))
    }

    /// Like [`Self::add_faults`], for crashes and repairs by wear.
    pub fn add_wear(&mut self, wear: &RandomFailures) -> Result<usize, Problem> {
        let steps = random_faults::wear_steps(self.session.scenario(), wear)?;
        Ok(self.add_steps(steps))
    }

    fn add_steps(&mut self, steps: Vec<(usize, Step)>) -> usize {
        let count = steps.len();
        let index = steps.iter().map(|(index, _)| *index).min();
        if let (Some(index), Some((_, first))) = (index, steps.first()) {
            let affects = Affects::From(index, first.at);
            for (index, step) in &steps {
                self.session.runner.scenario.script.insert(*index, step.clone());
            }
            self.session.changes.added_all(steps);
            self.rebuild(affects);
        }
        count
    }

    /// Drops the steps after now.
    pub fn fork(&mut self) {
        let session = &mut *self.session;
        session.finish_instant();
        session.horizon = session.now();
        let (index, rest) = session.runner.truncate_script();
        if !rest.is_empty() {
            session.changes.cut_off(index, rest);
        }
    }

    /// Replaces the scenario, including its script. If only the script differs, the replay starts at the first changed step.
    pub fn replace(&mut self, scenario: Scenario) -> Result<(), Vec<Problem>> {
        if scenario == *self.session.scenario() {
            return Ok(());
        }
        let built = build(&scenario)?.if_runnable()?;
        let old = std::mem::replace(&mut self.session.runner.scenario, scenario);
        let affects = Affects::between(&old, self.session.scenario());
        self.session.changes.replaced(old, self.group);
        self.replay(built, affects);
        Ok(())
    }

    /// Sets the bookmark at this instant; an empty caption removes it. It is no part of the run.
    pub fn bookmark(&mut self, at: Time, caption: &str) -> Result<(), Problem> {
        let caption: String = caption.trim().to_owned();
        let length = caption.chars().count();
        if length > limits::CAPTION {
            return Err(Problem::general(texts::long_caption(limits::CAPTION, length)));
        }
        let mut bookmarks = self.session.runner.scenario.bookmarks.clone();
        let place = bookmarks.partition_point(|bookmark| bookmark.at < at);
        let here = bookmarks.get(place).is_some_and(|bookmark| bookmark.at == at);
        match (here, caption.is_empty()) {
            (true, true) => {
                bookmarks.remove(place);
            }
            (true, false) => bookmarks[place].caption = caption,
            (false, true) => return Ok(()),
            (false, false) if bookmarks.len() >= limits::BOOKMARKS => {
                return Err(Problem::general(texts::too_many_bookmarks(limits::BOOKMARKS)));
            }
            (false, false) => bookmarks.insert(place, Bookmark { at, caption }),
        }
        if bookmarks != self.session.runner.scenario.bookmarks {
            let old = std::mem::replace(&mut self.session.runner.scenario.bookmarks, bookmarks);
            self.session.changes.marked(old);
        }
        Ok(())
    }

    /// Takes back the last change; `false` if there is none.
    pub fn undo(&mut self) -> bool {
        let affects = self.session.changes.undo(&mut self.session.played.runner.scenario);
        affects.inspect(|affects| self.rebuild(*affects)).is_some()
    }

    /// `false` if there is nothing to redo.
    pub fn redo(&mut self) -> bool {
        let affects = self.session.changes.redo(&mut self.session.played.runner.scenario);
        affects.inspect(|affects| self.rebuild(*affects)).is_some()
    }

    /// Rebuilds after a change of the scenario, and seeks to the current time.
    fn rebuild(&mut self, affects: Affects) {
        if affects != Affects::Nothing {
            match build(self.session.scenario()) {
                Ok(built) => self.replay(built, affects),
                Err(problems) => unreachable!("every scenario in force was checked: {problems:?}"),
            }
        }
    }

    /// Replays from where the built scenario differs.
    fn replay(&mut self, built: Built, affects: Affects) {
        let session = &mut *self.session;
        let goal = session.seek_target();
        let old = std::mem::replace(&mut session.runner.built, built);
        match affects {
            Affects::Nothing => return,
            Affects::All => {
                session.start_over();
                session.about = session.runner.cluster.about();
            }
            Affects::From(step, at) => {
                // Up to that step the old and the new script are the same, but only the old one has its roles resolved.
                let applied = old.script.partition_point(|timed| timed.step < step);
                let new = &mut session.runner.built.script;
                new.splice(
                    ..new.partition_point(|timed| timed.step < step),
                    old.script.into_iter().take(applied),
                );
                if session.runner.applied > applied || session.now() > at {
                    session.rewind(at, applied);
                }
            }
        }
        session.goal = (goal > session.now() || session.is_due(goal)).then_some(goal);
    }
}
