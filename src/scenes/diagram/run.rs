//! Plays one version of a diagram scene's run, measures it, and finds its handles and menus.

use netsplit_checkers::{Input, Observations, Verdict, sequential};
use netsplit_diagram::edit::{Choice, Editor, Grip, Handle, Menu};
use netsplit_diagram::{Recorder, Recording, View};
use netsplit_protocols::Entry;
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template::Value;
use netsplit_scenario::model::Step;
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::setup::{Drags, HandleSetup, Setup};

/// A scene's history has a handful of operations, which take far fewer steps than this.
const CHECKER_STEPS: u64 = 1_000_000;

/// Measures by name.
pub(super) type Values = Vec<(String, Value)>;

pub(super) struct Run {
    pub(super) scenario: Scenario,
    pub(super) hash: u64,
    pub(super) recording: Recording,
    pub(super) view: View,
    /// As of “now”.
    pub(super) values: Values,
    pub(super) witness: Vec<OpId>,
    /// By the setup's handles and arrows. `None` if this run doesn't have it.
    pub(super) grips: Vec<Option<Grip>>,
    pub(super) menus: Vec<Option<Menu>>,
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
        Ok(self.measure(&mut session, &mut self.setup.measures.iter()))
    }

    pub(super) fn play(self, scenario: Scenario, now: Time) -> Result<Run, Vec<Problem>> {
        let (setup, mut session) = (self.setup, Session::with_protocols(self.protocols, scenario.clone())?);
        session.advance(now, u64::MAX);
        let values = self.measure(&mut session, &mut setup.measures.iter().chain(self.measures));
        let witness = match check(&mut session, &setup.witness) {
            Some(Verdict::Broken(witness)) => witness.operations,
            _ => Vec::new(),
        };
        session.advance(setup.view.to, u64::MAX);
        let (recording, view) =
            (Recorder::record(&session, setup.scope, setup.view.to), View { now, ..setup.view.clone() });
        let editor = Editor::new(&session, &recording, &view);
        let grips = setup.handles.iter().map(|handle| self.grip(&editor, &recording, handle)).collect();
        let menu = |(address, choices): &(netsplit_diagram::edit::Address, Vec<Choice>)| {
            let mut menu =
                editor.menu(recording.messages.iter().find(|message| address.matches(message))?)?;
            menu.choices.retain(|choice| choices.contains(choice) || *choice == Choice::Restore);
            Some(menu).filter(|menu| !menu.choices.is_empty())
        };
        let menus = setup.arrows.iter().map(menu).collect();
        Ok(Run { scenario, hash: session.hash(), recording, view, values, witness, grips, menus })
    }

    fn grip(self, editor: &Editor<'_>, recording: &Recording, handle: &HandleSetup) -> Option<Grip> {
        let message = |address: &netsplit_diagram::edit::Address| {
            recording.messages.iter().find(|message| address.matches(message))
        };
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
                editor
                    .steps()
                    .into_iter()
                    .find(|grip| grip.handle == Handle::Step(action.clone(), earlier))?
            }
        };
        let least = grip.range.0.max(handle.range.0);
        grip.range = (least, grip.range.1.min(handle.range.1).max(least));
        Some(grip)
    }

    fn measure(self, session: &mut Session, measures: &mut dyn Iterator<Item = &Measure>) -> Values {
        let mut values = Values::new();
        for Measure { name, .. } in measures {
            if values.iter().all(|(known, _)| known != name) {
                let own = self.own_measure(session, name).map(Value::Number);
                let value = own.or_else(|| Window::since(session, self.setup.scope.from).value(name));
                values.extend(value.map(|value| (name.clone(), value)));
            }
        }
        values
    }

    /// The measures that only diagram scenes have.
    fn own_measure(self, session: &mut Session, name: &str) -> Option<f64> {
        let operations = |session: &Session, client: &str| {
            let client = session.find(client)?.client()?;
            let all = session.cluster().history().operations.iter();
            Some(all.filter(|operation| operation.client == client).copied().collect::<Vec<_>>())
        };
        match name.split('.').collect::<Vec<_>>()[..] {
            ["now_ms"] => Some(session.now().since(self.setup.view.zero).as_ms()),
            ["broken", checker] if checker == sequential::CHECKER.name => match check(session, checker)? {
                Verdict::Unknown(_) => None,
                verdict => Some(f64::from(verdict != Verdict::Holds)),
            },
            ["swapped", client] => Some(
                operations(session, client)?
                    .iter()
                    .filter(|operation| operation.outcome == Outcome::Swapped)
                    .count() as f64,
            ),
            ["told", client, number] => {
                let reads = operations(session, client)?;
                let mut reads = reads.iter().filter(|operation| operation.call.kind() == CallKind::Read);
                let Outcome::Read(value) = reads.nth(number.parse::<usize>().ok()?.checked_sub(1)?)?.outcome
                else {
                    return None;
                };
                Some(value.map_or(0.0, |value| value.0 as f64))
            }
            _ => None,
        }
    }
}

/// A session follows only the checkers that are cheap on a long history, and sequential consistency isn't one of them.
fn check(session: &mut Session, checker: &str) -> Option<Verdict> {
    match checker {
        "" => None,
        _ if checker == sequential::CHECKER.name => {
            let observations = Observations::from_history(session.cluster().history());
            Some((sequential::CHECKER.check)(&Input::of(&observations), CHECKER_STEPS))
        }
        _ => session
            .check_results()
            .iter()
            .find(|(name, _)| *name == checker)
            .map(|(_, verdict)| verdict.clone()),
    }
}

pub(super) fn value(values: &Values, name: &str) -> Option<Value> {
    values.iter().find(|(own, _)| own == name).map(|(_, value)| value.clone())
}
