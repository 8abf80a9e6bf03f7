//! Counts the requests and waiting times of anonymous clients, as the trace grows.

use netsplit_scenario::model::Node;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::OpId;
use netsplit_sim::observe::activity::ActivityKind;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use crate::theatre::recording::Crowd;

/// A client is late if it waits this many times as long as the fastest one.
const LATE: f64 = 5.0;

/// The crowd so far.
#[derive(Default)]
pub(super) struct Counter {
    crowd: Crowd,
    /// The shortest that anybody has waited.
    shortest_ms: f64,
    /// How many events of the trace have been processed, and up to which time.
    events: usize,
    until: Time,
    /// Everybody who asked before this one was answered.
    first: usize,
    /// How many steps of the nodes' work have been processed.
    steps: usize,
    machines: Vec<Machine>,
}

struct Machine {
    workers: u16,
    /// The start time of each message in service.
    began: Vec<Time>,
}

impl Counter {
    pub(super) fn new(together: u32, nodes: &[Node]) -> Self {
        let machine = |node: &Node| Machine { workers: node.workers, began: Vec::new() };
        Self {
            crowd: Crowd { together, ..Crowd::default() },
            shortest_ms: f64::MAX,
            machines: nodes.iter().map(machine).collect(),
            ..Self::default()
        }
    }

    /// Processes the new events.
    pub(super) fn update(&mut self, cluster: &Cluster, is_one: impl Fn(&Operation) -> bool) -> Crowd {
        let (trace, history, now) = (cluster.trace(), &cluster.history().operations, cluster.now());
        for event in trace.since(self.events) {
            match event.kind {
                EventKind::Invoked { op } if is_one(&history[op.index()]) => {
                    self.pass(event.at);
                    self.crowd.waiting += 1;
                }
                EventKind::Returned { op } if is_one(&history[op.index()]) => {
                    self.answered(event.at, op, history);
                }
                _ => {}
            }
        }
        self.events = trace.len();
        self.pass(now);
        let steps = &cluster.activity().nodes;
        for step in steps.since(self.steps) {
            let Machine { workers, began } = &mut self.machines[step.node.index()];
            let ended = match step.what {
                ActivityKind::Began => {
                    began.push(step.at);
                    continue;
                }
                ActivityKind::Served { place, .. } => usize::from(place)..usize::from(place) + 1,
                ActivityKind::Stopped | ActivityKind::Crashed => 0..began.len(),
                ActivityKind::Came | ActivityKind::Flushing { .. } | ActivityKind::Flushed => continue,
            };
            let worked: f64 = began.drain(ended).map(|began| step.at.since(began).as_ms()).sum();
            self.crowd.busy_ms += worked / f64::from(*workers);
        }
        self.steps = steps.end();
        let waits = |op: &Operation| op.returned.is_none() && is_one(op);
        self.first += history[self.first..].iter().take_while(|op| !waits(op)).count();
        let waited = history.get(self.first).map_or(0.0, |op| now.since(op.invoked).as_ms());
        Crowd { longest_ms: self.crowd.longest_ms.max(waited), ..self.crowd }
    }

    fn answered(&mut self, at: Time, op: OpId, history: &[Operation]) {
        self.pass(at);
        self.crowd.waiting -= 1;
        self.crowd.served += 1;
        let waited = at.since(history[op.index()].invoked).as_ms();
        self.crowd.longest_ms = self.crowd.longest_ms.max(waited);
        self.shortest_ms = self.shortest_ms.min(waited);
        self.crowd.late += u32::from(waited > self.shortest_ms * LATE);
    }

    fn pass(&mut self, now: Time) {
        let ms = now.since(self.until).as_ms();
        self.crowd.waited_ms += ms * f64::from(self.crowd.waiting);
        self.until = now;
    }
}
