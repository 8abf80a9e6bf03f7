//! Replays the user's clicks with other settings.
//!
//! A user who reads after a write has waited for its response. Other settings make that response come earlier or later, so the
//! replay waits for it too, and delays the later steps. With fixed times, the read could overlap the write, and would count as
//! fresh whatever it returned.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::Key;
use netsplit_sim::time::{Span, Time};

use crate::state::run::Run;
use crate::state::run::values::Values;
use crate::state::run::values::history::KeyHistory;

/// A longer replay would block the page.
const EVENTS: u64 = 300_000;

pub(super) struct Replayed {
    pub(super) session: Session,
    pub(super) history: KeyHistory,
    /// How much later than in the user's run the last request was sent.
    pub(super) delay: Span,
}

impl Replayed {
    /// Plays `scenario`, which has the run's script, up to the response to the user's last request. `None` if it is invalid
    /// or too long.
    pub(super) fn of(run: &Run, values: &Values, mut scenario: Scenario) -> Option<Self> {
        if run.session.cluster().totals().events > EVENTS {
            return None;
        }
        let (key, script) = (values.history.key, std::mem::take(&mut scenario.script));
        let is_request = |step: &Step| matches!(step.action, StepAction::Do(Action::Operate(_, call)) if call.key() == key || call.key() == Key::QUIET && key == run.quiet_key);
        let session = Session::new(scenario.clone()).ok()?;
        let mut replay = Self { history: KeyHistory::new(&session, key), session, delay: Span::ZERO };
        let original = |number: usize| run.operation(*values.history.requests.get(number)?);
        let (mut sent, mut last_sent) = (0_usize, Time::ZERO);
        for mut step in script {
            if let Some(next) = original(sent).filter(|_| is_request(&step)) {
                replay.session.edit().replace(scenario.clone()).ok()?;
                replay.play_to(last_sent)?;
                for number in (0..sent).filter(|number| {
                    original(*number).is_some_and(|one| one.returned_event < next.invoked_event)
                }) {
                    replay.wait_for(number)?;
                }
                last_sent = replay.session.now().max(step.at + replay.delay);
                (replay.delay, sent) = (last_sent.since(step.at), sent + 1);
            }
            step.at += replay.delay;
            scenario.script.push(step);
        }
        replay.session.edit().replace(scenario).ok()?;
        replay.play_to(last_sent)?;
        replay.wait_for(sent.checked_sub(1)?)?;
        Some(replay)
    }

    /// The user's request with this position.
    pub(super) fn request(&self, number: usize) -> Option<Operation> {
        Some(self.session.cluster().history().operations[self.history.requests.get(number)?.index()])
    }

    pub(super) fn play_to(&mut self, until: Time) -> Option<()> {
        let budget = (2 * EVENTS).checked_sub(self.session.cluster().totals().events)?;
        let progress = self.session.advance(until, budget);
        self.history.follow(self.session.cluster());
        (progress == Progress::Reached).then_some(())
    }

    fn wait_for(&mut self, number: usize) -> Option<()> {
        while self.request(number)?.returned.is_none() {
            self.play_to(self.session.cluster().next_at()?)?;
        }
        Some(())
    }
}
