//! Plays one version of a diagram scene's run, measures it, and finds its handles and menus.

use netsplit_checkers::Verdict;
use netsplit_diagram::edit::{Address, Choice, Editor, Grip, Handle, Menu, Place};
use netsplit_diagram::record::Message;
use netsplit_diagram::{Recorder, Recording, View};
use netsplit_protocols::Entry;
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::model::{ParameterValue, Step, StepAction};
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::measures::{Measurer, Values, check};
use super::setup::{Drags, HandleSetup, Setup};
use super::{hint, texts};

pub(super) struct Run {
    pub(super) scenario: Scenario,
    pub(super) hash: u64,
    pub(super) recording: Recording,
    pub(super) view: View,
    /// As of “now”.
    pub(super) values: Values,
    pub(super) witness: Vec<OpId>,
    /// The title of the protocol's deliberate flaw, if one is switched on.
    pub(super) flaw: Option<&'static str>,
    /// By the setup's handles and arrows. `None` if this run doesn't have it. In a puzzle, those of all arrows follow.
    pub(super) grips: Vec<Option<Grip>>,
    pub(super) menus: Vec<Option<Menu>>,
    /// The handle that only moves “now”, unless the setup has one of its own.
    pub(super) now_grip: Option<Grip>,
}

impl Run {
    pub(super) fn message(&self, address: &Address) -> Option<&Message> {
        self.recording.messages.iter().find(|message| address.matches(message))
    }
}

/// The settings that all versions of a beat's run share.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub(super) protocols: &'static [Entry],
    pub(super) setup: &'a Setup,
    pub(super) measures: &'a [Measure],
    /// The script that the run began with.
    pub(super) first_script: &'a [Step],
}

impl Context<'_> {
    /// Plays a run up to `now`, and takes only the measures of the results. This is what the outcome strip needs.
    pub(super) fn results(self, scenario: Scenario, now: Time) -> Result<Values, Vec<Problem>> {
        let mut session = Session::with_protocols(self.protocols, scenario)?;
        session.advance(now, u64::MAX);
        Ok(Measurer::new(&mut session, self.setup, self.first_script).take(&mut self.setup.measures.iter()))
    }

    pub(super) fn play(self, scenario: Scenario, now: Time) -> Result<Run, Vec<Problem>> {
        let (setup, mut session) = (self.setup, Session::with_protocols(self.protocols, scenario.clone())?);
        session.advance(now, u64::MAX);
        let measurer = Measurer::new(&mut session, setup, self.first_script);
        let values = measurer.take(&mut setup.measures.iter().chain(self.measures));
        let witness = match check(&mut session, &setup.witness) {
            Some(Verdict::Broken(witness)) => witness.operations,
            _ => Vec::new(),
        };
        session.advance(setup.view.to, u64::MAX);
        let (recording, view) =
            (Recorder::record(&session, setup.scope, setup.view.to), View { now, ..setup.view.clone() });
        let editor = Editor::new(&session, &recording, &view);
        let mut grips: Vec<_> =
            setup.handles.iter().map(|handle| self.grip(&editor, &recording, handle)).collect();
        let menu = |(address, choices): &(Address, Vec<Choice>)| {
            let mut menu =
                editor.menu(recording.messages.iter().find(|message| address.matches(message))?)?;
            menu.choices.retain(|choice| choices.contains(choice) || *choice == Choice::Restore);
            Some(menu).filter(|menu| !menu.choices.is_empty())
        };
        let mut menus: Vec<_> = setup.arrows.iter().map(menu).collect();
        for message in view.arrows(&recording).filter(|_| setup.is_puzzle) {
            grips.push(editor.arrival(message).filter(|grip| grip.range.0 < grip.range.1));
            menus.push(editor.menu(message));
        }
        let has_own_now = setup.handles.iter().any(|handle| handle.drags == Drags::Now);
        let now_grip = (!has_own_now).then(|| editor.now());
        let is_harmless = matches!(scenario.protocol.parameters.get("flaw"), Some(ParameterValue::Choice(flaw)) if *flaw == setup.harmless_flaw);
        Ok(Run {
            scenario,
            hash: session.hash(),
            flaw: session.flaw().filter(|_| !is_harmless),
            recording,
            view,
            values,
            witness,
            grips,
            menus,
            now_grip,
        })
    }

    fn grip(self, editor: &Editor<'_>, recording: &Recording, handle: &HandleSetup) -> Option<Grip> {
        let message = |address: &Address| recording.messages.iter().find(|message| address.matches(message));
        let mut grip = match &handle.drags {
            Drags::Now => editor.now(),
            Drags::Arrival(address) => editor.arrival(message(address)?)?,
            Drags::EveryArrival(address) => editor.every_arrival(message(address)?)?,
            Drags::Timer(node, name, nth) => {
                let mut timers =
                    recording.timers.iter().filter(|timer| timer.name.eq_ignore_ascii_case(name));
                editor.timer(timers.find(|timer| (timer.node, timer.nth) == (*node, Some(*nth)))?)?
            }
            Drags::Step(index) => {
                let action = &self.first_script.get(*index)?.action;
                let earlier =
                    self.first_script[..*index].iter().filter(|step| step.action == *action).count();
                let mut grips = editor.all_steps().into_iter();
                let mut grip = grips.find(|grip| grip.handle == Handle::Step(action.clone(), earlier))?;
                grip.place = handle.lane.map_or(grip.place, Place::Lane);
                if matches!(action, StepAction::Do(Action::Operate(..) | Action::Ask(..))) {
                    grip.name = texts::time_of(hint::handle_name(&grip, recording, &self.setup.view));
                }
                grip
            }
            Drags::Length(index, from, name) => editor.length(*index, handle.lane?, *from, name)?,
        };
        let least = grip.range.0.max(handle.range.0);
        grip.range = (least, grip.range.1.min(handle.range.1).max(least));
        Some(grip)
    }
}
