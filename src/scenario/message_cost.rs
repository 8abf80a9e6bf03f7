//! Measures how many messages a committed write takes, for comparison with the formulas in each protocol's profile.
//!
//! One client at n1 writes at intervals, with no other load and no faults. Under a protocol with transactions it writes
//! two keys at once, the first of which is on n1. A message belongs to a write if the trace shows that the write caused
//! it, directly or through other messages. Messages caused by a timer (heartbeats, gossip and batched acknowledgements)
//! are **background**, and are counted per second.
//!
//! Papers differ in what they count, so each formula says whether it includes the client's messages.

use netsplit_protocols::Entry;
use netsplit_protocols::profile::{CostValue, Counted, Purpose};
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, CallKind, Many, Operation, Outcome, Query};
use netsplit_sim::ids::{ClientId, Key, NodeId, OpId, Value};
use netsplit_sim::setup::{LinkQuality, Pace, Position};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{EventKind, Trace};

use crate::metrics::attribution::{Owner, Owners};
use crate::model::limits;
use crate::model::{Client, Home, Node, ParameterValue, Scenario, Step, StepAction};
use crate::problem::texts;
use crate::{Problem, Session};

netsplit_texts::texts! {
    BETWEEN_NODES = "between nodes";
    WITH_REQUEST = "between nodes, plus the request";
    WITH_RESPONSE = "between nodes, plus the request and the response";
}

/// The messages that a formula includes, as a phrase.
pub fn describe_counted(counted: Counted) -> &'static str {
    match counted {
        Counted::Nodes => BETWEEN_NODES,
        Counted::Request => WITH_REQUEST,
        Counted::Client => WITH_RESPONSE,
    }
}

/// The average cost of a write.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cost {
    /// How many writes were committed.
    pub writes: usize,
    /// Messages between nodes that a write causes.
    pub between_nodes: f64,
    pub requests: f64,
    pub answers: f64,
    /// Messages between nodes that no write causes.
    pub background_per_s: f64,
}

impl Cost {
    /// The messages that a formula counts, for each write.
    pub fn counted(&self, counted: Counted) -> f64 {
        match counted {
            Counted::Nodes => self.between_nodes,
            Counted::Request => self.between_nodes + self.requests,
            Counted::Client => self.between_nodes + self.requests + self.answers,
        }
    }
}

/// The time of the first warm-up write. A leader has been elected by then.
const WARM_UP: Time = Time(3_000_000_000);
/// The time of the first measured write.
const BEGIN: Time = Time(6_000_000_000);
/// From one write to the next.
const GAP: Span = Span::from_ms(500);
const WRITES: u64 = 20;

/// Measures what a write costs under a protocol with these parameters, and the rest by default.
pub fn measure(entry: &'static Entry, nodes: u16, parameters: &[(&str, CostValue)]) -> Result<Cost, Problem> {
    if nodes == 0 || usize::from(nodes) > limits::NODES {
        let expected = texts::whole_between(1, limits::NODES);
        return Err(Problem::at("nodes", texts::expected(expected, nodes)));
    }
    let scenario = scenario(entry, nodes, parameters);
    let first = |problems: Vec<Problem>| {
        problems.into_iter().next().unwrap_or_else(|| Problem::general(texts::CANT_RUN))
    };
    let mut session = Session::with_protocols(std::slice::from_ref(entry), scenario).map_err(first)?;
    let end = BEGIN + GAP * WRITES;
    session.seek(end, u64::MAX);
    let history = session.cluster().history();
    // A query counts once, by its first part.
    let speaks = |operation: &Operation| {
        let query = operation.query.and_then(|query| history.queries.get(query.0 as usize));
        query.is_none_or(|query| query.first == operation.id)
    };
    let counts = |op: OpId| {
        let operation = history.operations.get(op.index()).filter(|operation| speaks(operation));
        operation.is_some_and(|operation| operation.invoked >= BEGIN && operation.outcome == Outcome::Written)
    };
    let writes = history.operations.iter().filter(|operation| counts(operation.id)).count();
    let sent = sent(session.cluster().trace(), &history.queries);
    let of_writes = |direction: Direction| {
        let those = sent.iter().filter(|sent| sent.direction == direction && sent.owner.is_some_and(counts));
        those.count() as f64 / writes.max(1) as f64
    };
    let alone =
        |sent: &&Sent| sent.direction == Direction::BetweenNodes && sent.owner.is_none() && sent.at >= BEGIN;
    Ok(Cost {
        writes,
        between_nodes: of_writes(Direction::BetweenNodes),
        requests: of_writes(Direction::Request),
        answers: of_writes(Direction::Answer),
        background_per_s: sent.iter().filter(alone).count() as f64 / (end.since(BEGIN).as_ms() / 1e3),
    })
}

fn scenario(entry: &Entry, nodes: u16, parameters: &[(&str, CostValue)]) -> Scenario {
    let about = (entry.about)();
    let mut scenario = Scenario::empty(about.id);
    scenario.network = LinkQuality::default();
    for (id, chosen) in parameters {
        let value = match chosen {
            CostValue::Choice(id) => ParameterValue::Choice((*id).to_owned()),
            CostValue::Count(count) => ParameterValue::Count(count(u64::from(nodes))),
        };
        scenario.protocol.parameters.insert((*id).to_owned(), value);
    }
    for n in 0..nodes {
        // A polygon with whole kilometres; how far they are from each other does not matter here.
        let position = Position { x_km: i32::from(n % 8) * 20, y_km: i32::from(n / 8) * 20 };
        scenario.nodes.push(Node::new(format!("n{}", n + 1), position));
    }
    scenario.clients.push(Client {
        home: Home::Node(NodeId(0)),
        pace: Pace::Silent,
        ..Client::new("c1", Position::default())
    });
    let defaults: Vec<u64> = about.parameters.iter().map(|p| p.range.default_value(nodes)).collect();
    let calls = (entry.calls)(&defaults.into());
    let (key, value) = (Key(0), Value::FRESH);
    let write = if calls.contains(&CallKind::Write) {
        Call::Write { key, value }
    } else if calls.contains(&CallKind::Insert) {
        Call::Insert { key, value }
    } else {
        Call::Add { key, amount: 1 }
    };
    let writes = BEGIN.since(WARM_UP).0 / GAP.0 + WRITES;
    for n in 0..writes {
        let action = if about.transactions {
            scenario.keys = 2;
            Action::Ask(ClientId(0), Many::Pair { first: key, second: Key(1) })
        } else if entry.purpose == Purpose::Consensus {
            // A key can be written only once.
            scenario.keys = n as u32 + 1;
            Action::Operate(ClientId(0), Call::Write { key: Key(n as u32), value })
        } else {
            Action::Operate(ClientId(0), write)
        };
        scenario.script.push(Step { at: WARM_UP + GAP * n, action: StepAction::Do(action) });
    }
    scenario
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Direction {
    BetweenNodes,
    Request,
    Answer,
}

/// A sent message, and the operation that caused it.
struct Sent {
    at: Time,
    direction: Direction,
    owner: Option<OpId>,
}

fn sent(trace: &Trace, queries: &[Query]) -> Vec<Sent> {
    let mut owners = Owners::default();
    let mut list = Vec::new();
    for (id, event) in trace.numbered(0) {
        let owner = match owners.attribute(id, event) {
            Some(Owner::Operation(op)) => Some(op),
            Some(Owner::Query(query)) => queries.get(query.0 as usize).map(|query| query.first),
            None => None,
        };
        if let EventKind::Sent { from, to, .. } = event.kind {
            let direction = match (from.node(), to.node()) {
                (Some(_), Some(_)) => Direction::BetweenNodes,
                (None, _) => Direction::Request,
                (_, None) => Direction::Answer,
            };
            list.push(Sent { at: event.at, direction, owner });
        }
    }
    list
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::ids::EventId;
    use netsplit_sim::trace::Event;

    #[test]
    fn every_protocol_costs_what_the_literature_says() {
        let mut measured = 0;
        for entry in netsplit_protocols::ALL {
            for published in entry.profile().write_costs {
                for nodes in [3, 5, 8] {
                    let cost = measure(entry, nodes, published.parameters).expect("valid parameters");
                    let name =
                        format!("{}, {}, {nodes} nodes: {cost:?}", (entry.about)().id, published.title);
                    assert_eq!(cost.writes as u64, WRITES, "{name}");
                    let expected = (published.expected)(u64::from(nodes)) as f64;
                    let difference = cost.counted(published.counted) - expected;
                    assert!(difference.abs() < 1e-9, "{name}, expected {expected}");
                    measured += 1;
                }
            }
        }
        assert!(measured >= 27, "only {measured} costs were measured");
    }

    #[test]
    fn every_protocol_can_be_measured_with_its_defaults() {
        for entry in netsplit_protocols::ALL {
            let cost = measure(entry, 3, &[]).expect("valid defaults");
            assert_eq!(cost.writes as u64, WRITES, "{}", (entry.about)().id);
        }
    }

    #[test]
    fn what_a_timer_sets_off_belongs_to_no_write() {
        let event = |at, cause: u32, kind| Event { at: Time(at), cause: EventId(cause), kind };
        let endpoint = |n: u16| netsplit_sim::ids::Endpoint::from(netsplit_sim::ids::NodeId(n));
        let message = |n| netsplit_sim::ids::MessageId(n);
        let send =
            |n, to| EventKind::Sent { message: message(n), from: endpoint(0), to: endpoint(to), label: 0 };
        let trace = [
            event(0, u32::MAX, EventKind::Invoked { op: OpId(3) }),
            event(1, 0, send(0, 1)),
            event(2, 1, EventKind::TimerFired { node: netsplit_sim::ids::NodeId(0), label: 0 }),
            event(2, 2, send(1, 1)),
        ];
        let owners: Vec<Option<OpId>> =
            sent(&trace.to_vec().into(), &[]).iter().map(|sent| sent.owner).collect();
        assert_eq!(owners, [Some(OpId(3)), None]);
    }
}
