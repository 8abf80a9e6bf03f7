//! The load that each client offers, and the weight that this gives it in the lab's meters and tables.
//!
//! The load comes from the clients' settings, not from the requests that they happened to send, so weights have no noise.

use netsplit_sim::action::Action;
use netsplit_sim::ids::ClientId;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};

use super::weighted::shares;
use super::{Outcomes, Reading, Request, Window};
use crate::Scenario;
use crate::model::{Client, StepAction};

/// The clients' paces over a whole run.
#[derive(Clone, Debug)]
pub struct OfferedLoad {
    clients: Vec<Schedule>,
}

#[derive(Clone, Debug)]
struct Schedule {
    /// Each pace with the time from which it applies, in order.
    paces: Vec<(Time, Pace)>,
    starts: Time,
    most_requests: Option<u32>,
    /// The fractions of its requests that are reads and writes.
    shares: [f64; 2],
}

impl Schedule {
    fn of(client: &Client) -> Self {
        let [reads, writes] = shares(client.mix);
        let all = (reads + writes).max(1.0);
        Self {
            paces: vec![(Time::ZERO, client.pace)],
            starts: client.starts,
            most_requests: client.operations,
            shares: [reads / all, writes / all],
        }
    }

    /// The expected numbers of reads and writes. `None` if the client waits for responses at some time in the window.
    fn requests_in(&self, window: Window) -> Option<[f64; 2]> {
        // An empty window has the paces of its instant.
        let end = window.to.max(window.from + Span(1));
        let mut requests = 0.0;
        for (index, (since, pace)) in self.paces.iter().enumerate() {
            let from = window.from.max(self.starts).max(*since);
            let to = self.paces.get(index + 1).map_or(end, |(next, _)| end.min(*next));
            if from >= to {
                continue;
            }
            if pace.waits() {
                return None;
            }
            requests += pace.rate().unwrap_or(0.0) * to.since(from).as_ms() / 1_000.0;
        }
        if let Some(most) = self.most_requests {
            requests = requests.min(f64::from(most));
        }
        Some(self.shares.map(|share| share * requests))
    }
}

impl OfferedLoad {
    pub fn of(scenario: &Scenario) -> Self {
        let mut clients: Vec<Schedule> = scenario.clients.iter().map(Schedule::of).collect();
        for step in &scenario.script {
            if let StepAction::Do(Action::SetPace(client, pace)) = step.action {
                clients[client.index()].paces.push((step.at, pace));
            }
        }
        Self { clients }
    }

    /// By client: the expected numbers of reads and writes. `None` if a client waits for responses, because the cluster then
    /// decides its rate, and a blocked client would hardly count.
    pub fn requests_in(&self, window: Window) -> Option<Vec<[f64; 2]>> {
        self.clients.iter().map(|client| client.requests_in(window)).collect()
    }
}

impl Outcomes {
    fn results(&self) -> u32 {
        self.served + self.unserved
    }
}

impl Reading {
    /// The reading of the lab's meters and tables, which [weight the clients by their load](Self::weighted_by).
    pub fn by_load(requests: &[Request], scenario: &Scenario, window: Window) -> Self {
        Self::of(requests, scenario.clients.len(), window).weighted_by(&OfferedLoad::of(scenario), window)
    }

    /// Weights each client's reads and writes by how many it offers in `sent`. The weights stay equal unless every client that
    /// sends has an open pace.
    pub fn weighted_by(mut self, load: &OfferedLoad, sent: Window) -> Self {
        let Some(offered) = load.requests_in(sent) else { return self };
        let mut weights = Vec::new();
        for (outcomes, offered) in self.clients.iter().zip(offered) {
            let has_new_requests = outcomes.iter().any(|own| own.results() > own.unserved_earlier);
            if has_new_requests && offered == [0.0; 2] {
                return self;
            }
            // A scripted request outside the mix counts once, and so does one that a removed client has left behind.
            let weight = |kind: usize| {
                if offered[kind] > 0.0 { offered[kind] } else { f64::from(outcomes[kind].results()) }
            };
            weights.push([weight(0), weight(1)]);
        }
        let mut of_senders = weights.iter().filter(|own| **own != [0.0; 2]);
        let first = of_senders.next();
        if of_senders.any(|own| Some(own) != first) {
            self.weights = Some(weights);
        }
        self
    }

    /// Whether the clients have different weights.
    pub fn is_weighted_by_load(&self) -> bool {
        self.weights.is_some()
    }

    /// A client's weight in a mean of writes or of reads. `None` means both.
    pub fn weight(&self, client: ClientId, of_writes: Option<bool>) -> f64 {
        let Some(weights) = &self.weights else { return 1.0 };
        let own = weights.get(client.index()).copied().unwrap_or_default();
        of_writes.map_or(own[0] + own[1], |of_writes| own[usize::from(of_writes)])
    }
}
