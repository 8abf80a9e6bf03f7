//! An exercise as data.

use netsplit_checkers::Checker;
use netsplit_protocols::scripted;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{ParameterValue, ProtocolChoice, Script, StepAction, limits};
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Promise;
use netsplit_sim::setup::{KeyPick, Mix, Pace};
use netsplit_sim::time::{Span, Time};

use crate::Cost;

/// Its texts may link to the glossary as `[term]` or `[words](term)`, and quote code in backticks.
#[derive(Clone, Debug)]
pub struct Exercise {
    /// The name of its folder.
    pub id: String,
    /// Its place among the exercises, counted from 1.
    pub number: u32,
    /// The chapters that list it.
    pub chapters: Vec<u32>,
    pub title: String,
    pub question: String,
    /// One sentence.
    pub task: String,
    /// Paragraphs that define the guarantees and the faults.
    pub details: Vec<String>,
    /// An example of each API call that a solution needs.
    pub examples: Vec<Example>,
    pub hints: Vec<String>,
    /// Why a correct solution works. It is shown after a pass.
    pub lesson: String,
    pub starter: String,
    pub guarantees: Vec<&'static Checker>,
    /// Whether each client's own node has to serve it. Partitions don't separate clients from nodes, so a redirect would evade them.
    pub forbids_redirects: bool,
    /// The cost of the reference solution.
    pub reference: Option<Cost>,
    pub tests: Vec<Test>,
    pub search: Search,
    /// The nodes and the silent clients, without a protocol.
    pub(crate) cluster: Scenario,
    /// The `runs` in its file. [`Search::runs`] also counts the runs with late messages.
    pub(crate) random_runs: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Example {
    pub code: String,
    pub says: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Test {
    pub name: String,
    /// A sentence or two about the faults and requests.
    pub says: String,
    pub steps: Vec<TestStep>,
}

/// Steps are timed relative to each other, so that a test means the same for a fast and a slow solution.
#[derive(Clone, Debug, PartialEq)]
pub struct TestStep {
    /// The step first waits until this node's store has a new value.
    pub when_stored: Option<NodeId>,
    /// The step then waits this long.
    pub after: Span,
    pub action: StepAction,
    /// For a request: whether the next step follows without waiting for the response.
    pub is_concurrent: bool,
    /// For a request: whether the solution may refuse it, give up or not respond.
    pub may_fail: bool,
}

/// The random runs that follow the fixed tests.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Search {
    pub runs: u32,
    pub operations: Vec<CallKind>,
    /// The amounts that an `add` may have.
    pub amounts: Vec<i64>,
    pub faults: Vec<FaultKind>,
    /// Whether faults also hit the messages between clients and nodes.
    pub hits_clients: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Loss,
    Reordering,
    Duplication,
    Cut,
    /// It loses the changes that weren't synced.
    Crash,
    ClockSkew,
    /// The operator moves a shard.
    Move,
}

impl FaultKind {
    pub const ALL: [Self; 7] = [
        Self::Loss,
        Self::Reordering,
        Self::Duplication,
        Self::Cut,
        Self::Crash,
        Self::ClockSkew,
        Self::Move,
    ];

    pub fn id(self) -> &'static str {
        match self {
            Self::Loss => "loss",
            Self::Reordering => "reordering",
            Self::Duplication => "duplication",
            Self::Cut => "cut",
            Self::Crash => "crash",
            Self::ClockSkew => "clock-skew",
            Self::Move => "move",
        }
    }
}

/// How long a client in the lab waits between its requests.
const THINK: Span = Span::from_ms(300);

impl Exercise {
    /// The exercise's cluster with a solution, and with clients that keep sending requests, for the lab.
    pub fn playground(&self, source: &str) -> Scenario {
        let mut scenario = self.scenario(source);
        let weight = |kind| self.search.operations.contains(&kind).into();
        let [read, write, cas, add] =
            [CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add].map(weight);
        let clients = scenario.clients.len() as u64;
        for (index, client) in (0..).zip(&mut scenario.clients) {
            client.mix = Mix { read, write, cas, add, ..Mix::default() };
            (client.pace, client.starts) = (Pace::Closed { think: THINK }, Time(THINK.0 * index / clients));
        }
        // A client's compare-and-set expects the value that it last saw, but an exercise's expects an empty key. So the clients
        // compete for one new key after another.
        if cas > 0 {
            scenario.keys = limits::KEYS;
            for client in &mut scenario.clients {
                (client.keys, client.operations) = (KeyPick::Sequential, Some(limits::KEYS));
            }
        }
        scenario
    }

    /// The cluster with a solution, before any step.
    pub(crate) fn scenario(&self, source: &str) -> Scenario {
        let mut protocol =
            ProtocolChoice::scripted(Script { source: source.to_owned(), exercise: self.id.clone() });
        let goals = [
            (Promise::Linearizable, "linearizability"),
            (Promise::ReadYourWrites, "session"),
            (Promise::Converges, "convergence"),
        ];
        let goal = goals
            .into_iter()
            .find(|(promise, _)| self.guarantees.iter().any(|one| one.name == promise.checker()));
        let choices = [
            goal.map(|(_, goal)| (scripted::GOAL, goal)),
            self.search.hits_clients.then_some((scripted::REPEATS, "handled")),
        ];
        for (parameter, choice) in choices.into_iter().flatten() {
            protocol.parameters.insert(parameter.to_owned(), ParameterValue::Choice(choice.to_owned()));
        }
        Scenario { title: self.title.clone(), protocol, ..self.cluster.clone() }
    }
}
