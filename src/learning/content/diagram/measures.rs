//! Takes the measures of a diagram scene's run. `docs/author/scene-reference.md` lists those that only these scenes have.

use netsplit_checkers::models::sequential;
use netsplit_checkers::{Input, Observations, Verdict};
use netsplit_diagram::draw::tree::Trees;
use netsplit_diagram::timestamps::{Stamped, stamp, vector};
use netsplit_diagram::{Recorder, Recording, View};
use netsplit_scenario::Session;
use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template::Value;
use netsplit_scenario::model::Step;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::observe::milestone::{Milestone, Reached, SnapshotStep};

use super::setup::Setup;

/// A scene's history has a handful of operations, which take far fewer steps than this.
const CHECKER_STEPS: u64 = 1_000_000;

/// Measures by name.
pub(super) type Values = Vec<(String, Value)>;

pub(super) fn value(values: &Values, name: &str) -> Option<Value> {
    values.iter().find(|(own, _)| own == name).map(|(_, value)| value.clone())
}

/// Measures a session from the start of the window to its playhead.
pub(super) struct Measurer<'a> {
    session: &'a mut Session,
    setup: &'a Setup,
    first_script: &'a [Step],
    /// Only some measures need it.
    recording: Option<Recording>,
}

impl<'a> Measurer<'a> {
    pub(super) fn new(session: &'a mut Session, setup: &'a Setup, first_script: &'a [Step]) -> Self {
        Self { session, setup, first_script, recording: None }
    }

    pub(super) fn take(mut self, measures: &mut dyn Iterator<Item = &Measure>) -> Values {
        let mut values = Values::new();
        for Measure { name, .. } in measures {
            if values.iter().all(|(known, _)| known != name) {
                let own = self.number(name).map(Value::Number).or_else(|| self.text(name).map(Value::Text));
                let value = own.or_else(|| Window::since(self.session, self.setup.scope.from).value(name));
                values.extend(value.map(|value| (name.clone(), value)));
            }
        }
        values
    }

    fn number(&mut self, name: &str) -> Option<f64> {
        Some(match name.split('.').collect::<Vec<_>>()[..] {
            ["now_ms"] => self.session.now().since(self.setup.view.zero).as_ms(),
            ["par"] => self.setup.solution.len() as f64,
            ["edits"] => {
                self.session.scenario().script.iter().filter(|step| !self.first_script.contains(step)).count()
                    as f64
            }
            ["broken", checker] if checker == sequential::CHECKER.name => match check(self.session, checker)?
            {
                Verdict::Unknown(_) => return None,
                verdict => f64::from(verdict != Verdict::Holds),
            },
            ["swapped", client] => {
                self.operations(client)?.filter(|operation| operation.outcome == Outcome::Swapped).count()
                    as f64
            }
            ["acknowledged", client] => {
                self.operations(client)?.filter(|operation| operation.outcome == Outcome::Written).count()
                    as f64
            }
            ["told", client, number] => {
                let mut reads =
                    self.operations(client)?.filter(|operation| operation.call.kind() == CallKind::Read);
                let read = reads.nth(number.parse::<usize>().ok()?.checked_sub(1)?)?;
                let Outcome::Read(value) = read.outcome else { return None };
                value.map_or(0.0, |value| value.0 as f64)
            }
            ["messages", ref all @ ..] if matches!(all, [] | ["all"]) => {
                let from = self.setup.scope.from;
                let messages = self.recording().messages.iter().filter(|message| message.sent >= from);
                let between_nodes =
                    messages.filter(|message| message.from.node().and(message.to.node()).is_some());
                between_nodes.filter(|message| !all.is_empty() || !message.is_routine).count() as f64
            }
            ["snapshot", part @ ("balances" | "in_flight" | "total" | "channels")] => {
                let count = |reached: &Reached| match (&reached.milestone, part) {
                    (
                        Milestone::Snapshot { step: SnapshotStep::Recorded { balance }, .. },
                        "balances" | "total",
                    ) => *balance,
                    (
                        Milestone::Snapshot { step: SnapshotStep::RecordedChannel { tickets, .. }, .. },
                        "in_flight" | "total",
                    ) => *tickets,
                    (Milestone::Snapshot { step: SnapshotStep::RecordedChannel { .. }, .. }, "channels") => 1,
                    _ => 0,
                };
                self.session.cluster().milestones().iter().map(count).sum::<u64>() as f64
            }
            ["locks", node] => {
                self.session.cluster().view(self.session.find(node)?.node()?).locks().count() as f64
            }
            ["field", node, field] => {
                let fields = self.session.inspect(self.session.find(node)?.node()?).fields;
                fields.iter().find(|(own, _)| *own == field)?.1.parse().ok()?
            }
            ["showed", node, word] => f64::from(self.showed_ms(node, word)? >= 0.0),
            ["showed_ms", node, word] => self.showed_ms(node, word)?,
            ["before", first, second] => f64::from(self.event(first)?.happened_before(&self.event(second)?)),
            ["tree", "compared"] => {
                let view = View { now: self.session.now(), ..self.setup.view.clone() };
                Trees::of(self.recording(), &view)?.compared().concat().len() as f64
            }
            ["inversions"] => {
                let events = self.events();
                let is_inverted = |event: &&Stamped| {
                    event.send.is_some_and(|send| event.time.lamport <= events[send].time.lamport)
                };
                events.iter().filter(is_inverted).count() as f64
            }
            ["lamport", event] => self.event(event)?.time.lamport as f64,
            _ => return None,
        })
    }

    fn text(&mut self, name: &str) -> Option<String> {
        match name.split('.').collect::<Vec<_>>()[..] {
            ["vector", event] => Some(vector(&self.event(event)?.time.vector)),
            ["lamport_order"] => {
                let (mut events, lanes) = (self.events(), &self.setup.view.lanes);
                events.put_in_order_by_key(|event| {
                    (event.time.lamport, lanes.iter().position(|lane| *lane == event.lane))
                });
                Some(events.into_iter().map(|event| event.name).collect::<Vec<_>>().join(", "))
            }
            _ => None,
        }
    }

    /// When a node's lane first had this word in its caption, counted from the axis's zero. It is -1 if it never did.
    fn showed_ms(&mut self, node: &str, word: &str) -> Option<f64> {
        let (node, zero) = (self.session.find(node)?.node()?, self.setup.view.zero);
        let mut states = self.recording().states[node.index()].iter();
        let first = states
            .find(|state| state.lane.caption.as_ref().is_some_and(|caption| caption.text.contains(word)));
        Some(first.map_or(-1.0, |state| state.since.since(zero).as_ms()))
    }

    fn operations(&self, client: &str) -> Option<impl Iterator<Item = &Operation>> {
        let client = self.session.find(client)?.client()?;
        Some(
            self.session
                .cluster()
                .history()
                .operations
                .iter()
                .filter(move |operation| operation.client == client),
        )
    }

    fn recording(&mut self) -> &Recording {
        let (session, scope) = (&*self.session, self.setup.scope);
        self.recording.get_or_insert_with(|| Recorder::record(session, scope, session.now()))
    }

    fn events(&mut self) -> Vec<Stamped> {
        let view = View { now: self.session.now(), ..self.setup.view.clone() };
        stamp(self.recording(), &view)
    }

    fn event(&mut self, name: &str) -> Option<Stamped> {
        self.events().into_iter().find(|event| event.name == name)
    }
}

/// A session follows only the checkers that are cheap on a long history, and sequential consistency isn't one of them.
pub(super) fn check(session: &mut Session, checker: &str) -> Option<Verdict> {
    match checker {
        "" => None,
        _ if checker == sequential::CHECKER.name => session.skipped_register_check().or_else(|| {
            let observations = Observations::from_history(session.cluster().history());
            Some((sequential::CHECKER.check)(&Input::of(&observations), CHECKER_STEPS))
        }),
        _ => session
            .check_results()
            .iter()
            .find(|(name, _)| *name == checker)
            .map(|(_, verdict)| verdict.clone()),
    }
}
