//! Builds and plays the scenario behind a question. Nodes and clients are indices, and times are whole milliseconds.

use netsplit_diagram::{Overlay, Recorder, Scope, View};
use netsplit_scenario::model::{Client, Home, Link, Node, Overrides, ParameterValue, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, Value};
use netsplit_sim::setup::{Pace, Position};
use netsplit_sim::time::{Span, Time};

use crate::figure::Diagram;

/// The one-way delay of every link that has none of its own.
pub(crate) const DELAY_MS: u64 = 10;
/// Longer than any run, for timers that must not fire and messages that must not arrive.
pub(crate) const NEVER_MS: u64 = 60_000;
pub(crate) const KEY: Key = Key(0);

pub(crate) fn ms(ms: u64) -> Time {
    Time::ZERO + Span::from_ms(ms)
}

pub(crate) fn node_id(index: usize) -> NodeId {
    NodeId(index as u16)
}

pub(crate) fn node(index: usize) -> Endpoint {
    node_id(index).into()
}

pub(crate) fn client(index: usize) -> Endpoint {
    ClientId(index as u16).into()
}

/// `n1`, `n2` and so on.
pub(crate) fn node_name(index: usize) -> String {
    format!("n{}", index + 1)
}

pub(crate) fn write(value: usize) -> Call {
    Call::Write { key: KEY, value: Value(value as u64) }
}

/// Replaces `v1`, `v2` and so on in a diagram.
pub(crate) fn value_words(names: impl IntoIterator<Item = impl ToString>) -> Vec<(String, String)> {
    (1..).zip(names).map(|(value, name)| (format!("v{value}"), name.to_string())).collect()
}

#[derive(Clone)]
pub(crate) struct Script(Scenario);

impl Script {
    pub(crate) fn new(protocol: &str, nodes: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let mut scenario = Scenario::empty(protocol);
        scenario.nodes = nodes.into_iter().map(|name| Node::new(name, Position::default())).collect();
        scenario.network.base = Span::from_ms(DELAY_MS);
        Self(scenario)
    }

    pub(crate) fn set_keys(&mut self, keys: u32) {
        self.0.keys = keys;
    }

    pub(crate) fn set_count(&mut self, parameter: &str, count: usize) {
        self.0.protocol.parameters.insert(parameter.to_owned(), ParameterValue::Count(count as u64));
    }

    pub(crate) fn set_time(&mut self, parameter: &str, ms: u64) {
        self.0.protocol.parameters.insert(parameter.to_owned(), ParameterValue::Time(Span::from_ms(ms)));
    }

    pub(crate) fn set_choice(&mut self, parameter: &str, choice: &str) {
        self.0.protocol.parameters.insert(parameter.to_owned(), ParameterValue::Choice(choice.to_owned()));
    }

    pub(crate) fn set_delay(&mut self, between: [Endpoint; 2], ms: u64) {
        let quality = Overrides { base: Some(Span::from_ms(ms)), ..Overrides::default() };
        self.0.links.push(Link { between, quality });
    }

    /// Adds a client that does only what the script says, and returns its index.
    pub(crate) fn add_client(&mut self, name: &str, home: usize) -> usize {
        let home = Home::Node(node_id(home));
        self.0.clients.push(Client { home, pace: Pace::Silent, ..Client::new(name, Position::default()) });
        self.0.clients.len() - 1
    }

    /// Gives each node a client with the same index.
    pub(crate) fn add_clients(&mut self) {
        for home in 0..self.0.nodes.len() {
            self.add_client(&format!("c{}", home + 1), home);
        }
    }

    pub(crate) fn step(&mut self, at_ms: u64, action: StepAction) {
        self.0.script.push(Step { at: ms(at_ms), action });
    }

    pub(crate) fn act(&mut self, at_ms: u64, action: Action) {
        self.step(at_ms, StepAction::Do(action));
    }

    pub(crate) fn call(&mut self, at_ms: u64, client: usize, call: Call) {
        self.act(at_ms, Action::Operate(ClientId(client as u16), call));
    }

    /// Edits the next message of a kind from one node to another.
    pub(crate) fn edit(&mut self, at_ms: u64, [from, to]: [usize; 2], kind: &str, edit: MessageEdit) {
        let (from, to, kind) = (node(from), node(to), kind.to_owned());
        self.step(at_ms, StepAction::EditMessage { from, to, kind, nth: Some(1), edit });
    }

    /// Connects these nodes with each other, and cuts every other link between nodes.
    pub(crate) fn connect_only(&mut self, at_ms: u64, group: &[usize]) {
        let others = (0..self.0.nodes.len()).filter(|other| !group.contains(other));
        let mut groups: Vec<_> = others.map(|other| vec![node(other)]).collect();
        groups.push(group.iter().copied().map(node).collect());
        self.act(at_ms, if groups.len() == 1 { Action::HealAll } else { Action::Partition(groups) });
    }

    pub(crate) fn play(&self, until_ms: u64) -> Session {
        let mut scenario = self.0.clone();
        scenario.script.put_in_order_by_key(|step| step.at);
        let mut session = Session::with_protocols(netsplit_protocols::ALL, scenario)
            .unwrap_or_else(|problems| panic!("a generated scenario is invalid: {}", problems[0]));
        session.advance(ms(until_ms), u64::MAX);
        session
    }
}

/// Records a run from an instant up to its playhead. The axis starts at 0.
pub(crate) fn record(session: &Session, from_ms: u64, lanes: impl IntoIterator<Item = Endpoint>) -> Diagram {
    let (from, to) = (ms(from_ms), session.now());
    Diagram {
        recording: Recorder::record(session, Scope { from, key: KEY, has_details: false }, to),
        view: View { to, now: to, zero: from, lanes: lanes.into_iter().collect(), ..View::default() },
        overlay: Overlay::default(),
    }
}
