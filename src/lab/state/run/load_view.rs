//! A run's state for the load's controls and the throughput meter, and the steps of its script that change the load.

use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_shards::load::{self, Level, capacity};
use netsplit_sim::action::Action;
use netsplit_sim::setup::{KeyPick, Pace};
use netsplit_sim::time::{Span, Time};

use super::Run;
use super::sharding_code::SHARDING;
use netsplit_sim::ids::NodeId;

/// A shorter window has so few requests that any node may look busy.
const SHORTEST_WINDOW: Span = Span::from_ms(500);
/// Above this many requests per second, the map would drown in the marks of single requests.
const HEAVY: f64 = 200.0;

#[derive(Default)]
pub(crate) struct LoadView {
    /// Whether the user has opened or closed the controls.
    pub(crate) asked: Option<bool>,
    /// When a node first became busy. The controls stay from then on, so that they don't vanish once they have solved the problem.
    busy_since: Option<Time>,
    /// The time up to which the run has been searched for a busy node.
    searched_until: Time,
    /// See [`Run::has_heavy_load`].
    is_heavy: bool,
    /// The number of keys before the choice of rising keys increased it.
    pub(crate) usual_keys: Option<u32>,
}

impl LoadView {
    pub(super) fn forget_measurements(&mut self) {
        (self.busy_since, self.searched_until) = (None, Time::ZERO);
    }
}

pub(crate) fn sets_rate(scenario: &Scenario, step: &Step) -> bool {
    matches!(step.action, StepAction::Do(Action::SetPace(_, pace)) if pace.rate().is_some())
        && scenario.client_change(step).is_none()
}

/// From this exponent on, the first key gets over 60% of the requests.
pub(crate) fn has_hot_key(keys: KeyPick) -> bool {
    matches!(keys, KeyPick::Zipf { exponent } if exponent >= 2.0)
}

impl Run {
    pub(super) fn update_load(&mut self) {
        let length = self.scaled(load::WINDOW).max(SHORTEST_WINDOW);
        self.load.update(&mut self.session, &self.frame, length);
        let paces = self.paces_before(self.session.now() + Span(1));
        // The addend makes up for rounding, when a rate is divided among the clients.
        self.load_view.is_heavy = paces.iter().filter_map(|pace| pace.rate()).sum::<f64>() > HEAVY + 0.5;
        let (view, now) = (&mut self.load_view, self.session.now());
        if view.busy_since.is_none_or(|at| at > now) {
            let unsearched = Window { from: view.searched_until, to: now };
            view.busy_since = load::first_busy(&mut self.session, unsearched, length, SHORTEST_WINDOW);
            view.searched_until = now;
        }
        self.find_bottleneck();
    }

    /// Every frame calls this too, because its code may arrive while the run is paused.
    pub(crate) fn find_bottleneck(&mut self) {
        if let Some(code) = SHARDING.get() {
            (code.find_bottleneck)(self);
        }
    }

    /// Whether the load's controls and the throughput meter appear without being asked for.
    pub(crate) fn is_about_load(&self) -> bool {
        self.load_view.busy_since.is_some() || self.is_built_for_load()
    }

    /// Whether a link has to say that the controls are open, because the run itself wouldn't open them.
    pub(crate) fn has_opened_load(&self) -> bool {
        self.load_view.asked == Some(true) && !self.is_built_for_load()
    }

    fn is_built_for_load(&self) -> bool {
        let scenario = self.session.scenario();
        capacity::is_bounded(scenario) || scenario.script.iter().any(|step| sets_rate(scenario, step))
    }

    /// Whether the map shows only a sample of the messages. The clients' settings decide this, so that it doesn't flicker.
    pub(crate) fn has_heavy_load(&self) -> bool {
        self.load_view.is_heavy
    }

    pub(crate) fn has_overloaded_node(&self) -> bool {
        self.overloaded_nodes().next().is_some()
    }

    pub(crate) fn overloaded_nodes(&self) -> impl Iterator<Item = NodeId> {
        (0..)
            .map(NodeId)
            .zip(&self.load.nodes)
            .filter(|(_, load)| load.level() == Level::Overloaded)
            .map(|(node, _)| node)
    }

    /// Each client's pace after the steps before an instant.
    pub(crate) fn paces_before(&self, at: Time) -> Vec<Pace> {
        let scenario = self.session.scenario();
        let mut paces: Vec<Pace> = scenario.clients.iter().map(|client| client.pace).collect();
        for step in scenario.script.iter().take_while(|step| step.at < at) {
            if let StepAction::Do(Action::SetPace(client, pace)) = step.action {
                paces[client.index()] = pace;
            }
        }
        paces
    }
}

/// `None` if a client waits for responses, because its rate then depends on the cluster.
pub(crate) fn total_rate(paces: &[Pace]) -> Option<f64> {
    paces.iter().filter(|pace| !pace.sends_nothing()).try_fold(0.0, |sum, pace| Some(sum + pace.rate()?))
}
