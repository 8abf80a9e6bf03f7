//! Measures queries over several keys, and the rounds of clients' jobs.

use netsplit_sim::action::Action;
use netsplit_sim::history::{History, Many, Outcome, Query, QueryId};
use netsplit_sim::ids::{ClientId, EventId, NodeId, OpId};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

use crate::build::TimedAction;
use crate::metrics::attribution::{Owner, Owners};
use crate::metrics::values::PointOutcome;

/// The kinds of queries, as they appear in the names of metrics.
pub(crate) const KINDS: [&str; 3] = ["scan", "query_all", "pair"];

/// The index in [`KINDS`].
pub(crate) fn kind_index(many: Many) -> usize {
    match many {
        Many::Scan { .. } => 0,
        Many::All => 1,
        Many::Pair { .. } => 2,
    }
}

/// A finished query.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct QueryPoint {
    pub query: QueryId,
    pub client: ClientId,
    /// The node that it was sent to.
    pub node: NodeId,
    pub many: Many,
    pub ended: Time,
    pub outcome: PointOutcome,
    /// From request to response.
    pub latency_ms: f64,
    /// How many keys it asked for.
    pub parts: u32,
    /// How many of them were answered in time.
    pub done: u32,
    /// How many shards were asked.
    pub shards: u32,
    /// Whether a node had a hiccup on one of its messages before it ended: see
    /// [`netsplit_sim::setup::NodeSetup::hiccup_share`].
    pub slow: bool,
}

/// The counts of a query so far.
#[derive(Clone, Copy, Debug, Default)]
struct QueryCounts {
    messages: u32,
    slow: bool,
    /// Its kind, once it has ended; late messages still count.
    ended: Option<usize>,
}

#[derive(Debug, Default)]
pub(crate) struct Queries {
    owners: Owners,
    /// By query.
    met: Vec<QueryCounts>,
    /// The messages of finished queries, by kind.
    pub(crate) messages: [u64; KINDS.len()],
    /// Finished queries, in the order of their ends.
    pub(crate) points: Vec<QueryPoint>,
}

impl Queries {
    pub(crate) fn event(&mut self, id: EventId, event: &Event, history: &History) {
        // Nothing belongs to a query before the first is asked.
        if self.met.is_empty() && !matches!(event.kind, EventKind::Asked { .. }) {
            return;
        }
        let owner = self.owners.attribute(id, event);
        match (event.kind, owner) {
            (EventKind::Asked { query }, _) => self.met.resize(query.0 as usize + 1, QueryCounts::default()),
            (EventKind::Sent { .. }, Some(Owner::Query(query))) => {
                let met = &mut self.met[query.0 as usize];
                met.messages += 1;
                if let Some(kind) = met.ended {
                    self.messages[kind] += 1;
                }
            }
            (EventKind::Hiccup { .. }, Some(Owner::Query(query))) => self.met[query.0 as usize].slow = true,
            (EventKind::Told { query }, _) => {
                let Some(ended) = history.queries.get(query.0 as usize) else { return };
                let met = &mut self.met[query.0 as usize];
                met.ended = Some(kind_index(ended.many));
                self.messages[kind_index(ended.many)] += u64::from(met.messages);
                self.points.push(QueryPoint {
                    query,
                    client: ended.client,
                    node: ended.node,
                    many: ended.many,
                    ended: event.at,
                    outcome: outcome(ended, history),
                    latency_ms: event.at.since(ended.invoked).as_ms(),
                    parts: ended.parts,
                    done: ended.done,
                    shards: ended.shards,
                    slow: met.slow,
                });
            }
            _ => {}
        }
    }

    pub(crate) fn messages(&self, query: QueryId) -> u32 {
        self.met.get(query.0 as usize).map_or(0, |met| met.messages)
    }
}

/// A query succeeds or is refused only as a whole. After a partial response, its outcome counts as unknown.
fn outcome(query: &Query, history: &History) -> PointOutcome {
    let mut parts = history.operations.iter().skip(query.first.index()).take(query.parts as usize);
    if query.done == query.parts {
        PointOutcome::Success
    } else if parts.all(|part| matches!(part.outcome, Outcome::Refused(_))) {
        PointOutcome::Refused
    } else {
        PointOutcome::Unknown
    }
}

/// The operation or query that a client's job is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Awaited {
    Operation(OpId),
    Query(QueryId),
}

#[derive(Clone, Copy, Debug, Default)]
struct Round {
    began: Option<Time>,
    waits: Option<Awaited>,
    ended: u32,
}

/// The rounds of all jobs so far.
#[derive(Debug, Default)]
pub(crate) struct Jobs {
    /// By client.
    paces: Vec<Pace>,
    rounds: Vec<Round>,
    /// Finished rounds: when the last access ended, whose it is, and how long it takes including its computing.
    pub(crate) done: Vec<(Time, ClientId, Span)>,
}

impl Jobs {
    pub(crate) fn new(paces: Vec<Pace>) -> Self {
        Self { rounds: vec![Round::default(); paces.len()], paces, done: Vec::new() }
    }

    /// Whether any client has a job, or had one.
    pub(crate) fn is_any(&self) -> bool {
        !self.done.is_empty() || self.paces.iter().any(|pace| matches!(pace, Pace::Job { .. }))
    }

    pub(crate) fn event(&mut self, event: &Event, history: &History, script: &[TimedAction]) {
        let client_of = |waits: Awaited| match waits {
            Awaited::Operation(op) => history.operations.get(op.index()).map(|operation| operation.client),
            Awaited::Query(query) => history.queries.get(query.0 as usize).map(|query| query.client),
        };
        match event.kind {
            // Operations that the user requested are not part of the job.
            EventKind::Invoked { op } if event.cause == EventId::NONE => {
                self.starts(client_of(Awaited::Operation(op)), Awaited::Operation(op), event.at);
            }
            EventKind::Asked { query } if event.cause == EventId::NONE => {
                self.starts(client_of(Awaited::Query(query)), Awaited::Query(query), event.at);
            }
            EventKind::Returned { op } => {
                self.ends(client_of(Awaited::Operation(op)), Awaited::Operation(op), event.at);
            }
            EventKind::Told { query } => {
                self.ends(client_of(Awaited::Query(query)), Awaited::Query(query), event.at);
            }
            EventKind::Acted { index } => {
                if let Some(Action::SetPace(client, pace)) =
                    script.get(index as usize).map(|timed| &timed.action)
                    && let Some(round) = self.rounds.get_mut(client.index())
                {
                    *round = Round::default();
                    self.paces[client.index()] = *pace;
                }
            }
            _ => {}
        }
    }

    fn starts(&mut self, client: Option<ClientId>, waits: Awaited, at: Time) {
        let Some(round) = client.and_then(|client| self.rounds.get_mut(client.index())) else { return };
        round.began.get_or_insert(at);
        round.waits = Some(waits);
    }

    fn ends(&mut self, client: Option<ClientId>, waits: Awaited, at: Time) {
        let Some(client) = client else { return };
        let Some(round) = self.rounds.get_mut(client.index()) else { return };
        if round.waits != Some(waits) {
            return;
        }
        round.waits = None;
        round.ended += 1;
        if let Pace::Job { accesses, compute } = self.paces[client.index()]
            && round.ended >= accesses
        {
            self.done.extend(round.began.map(|began| (at, client, at.since(began) + compute)));
            *round = Round::default();
        }
    }
}
