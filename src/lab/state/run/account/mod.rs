//! The one account of a run that the cards, the meters, the caption and the story all describe.
//!
//! It has the run's [`incident`]s with their [`pauses`] and their [`damage`], the [`windows`] that count as “now” and “before”,
//! and the state of each of the [`clients`]. Everything but the incidents is a snapshot. While the run plays, the page takes one
//! each time it draws its panels, so that they change together with the cards.

pub mod clients;
pub(crate) mod damage;
pub(crate) mod incident;
pub(crate) mod pauses;
pub(crate) mod rates;
pub(crate) mod windows;

use netsplit_scenario::metrics::meters::{Reading, Request};
use netsplit_sim::frame::{Leaderless, Status};
use netsplit_sim::ids::OpId;
use serde::{Deserialize, Serialize};

use super::Run;
use super::values::Values;
use clients::{ClientState, Trouble};
use damage::Damage;
use incident::Incidents;
use pauses::Pause;
use windows::Windows;

/// What the faults have done, from the worst to the mildest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Consequence {
    /// A forged value, or a violation of the protocol's own property.
    Violation,
    /// Writes that are lost, or will or may be.
    Loss,
    /// Writes that were overwritten because their nodes had no path between them.
    Overwrite,
    Unserved,
    Stale,
    /// A pause of writes that has ended.
    Pause,
    /// At most a change in latency.
    #[default]
    Calm,
}

/// When one of these changes, the page takes a snapshot immediately, because the map shows them in every frame.
#[derive(Default, PartialEq)]
struct Landmarks {
    faults_and_repairs: usize,
    leaderless: Option<Leaderless>,
    /// Each node's status, and unless it has a role in each of several shards, its role and its votes.
    nodes: Vec<(Status, &'static str, Option<u32>)>,
    /// Of the watched key: how many requests the user has sent, how many of them have ended, and how many writes are gone.
    watched: [usize; 3],
}

#[derive(Default)]
pub(crate) struct Account {
    incidents: Incidents,
    landmarks: Landmarks,
    /// Counts the snapshots.
    pub(crate) snapshot: u64,
    /// Counts the snapshots that the panels have to show without delay.
    pub(crate) news: u64,
    pub(crate) windows: Windows,
    /// The requests that overlap “now”, or the trailing window.
    pub(crate) requests: Vec<Request>,
    /// Of “now”.
    pub(crate) reading: Reading,
    pub(crate) clients: Vec<ClientState>,
    /// By client: see [`rates`].
    pub(crate) served_rates: Vec<Option<f64>>,
    /// The stale reads that count on the clients' cards, in order.
    pub(crate) stale: Vec<OpId>,
    /// Those of the incident at the playhead.
    pub(crate) pauses: Vec<Pause>,
    pub(crate) damage: Damage,
}

impl Account {
    /// The worst consequence. The [`Damage`] stays until the next incident.
    pub(crate) fn worst(&self) -> Consequence {
        let Damage { violation, forged, lost, doomed, overwritten, .. } = &self.damage;
        if violation.is_some() || forged.is_some() {
            Consequence::Violation
        } else if !lost.is_empty() || doomed.is_some() {
            Consequence::Loss
        } else if !overwritten.is_empty() {
            Consequence::Overwrite
        } else {
            self.present()
        }
    }

    /// The worst consequence apart from the [`Damage`].
    pub(crate) fn present(&self) -> Consequence {
        if self.unserved_clients() > 0 {
            Consequence::Unserved
        } else if !self.stale.is_empty() {
            Consequence::Stale
        } else if !self.pauses.is_empty() && self.pauses.iter().all(|pause| pause.end.is_some()) {
            Consequence::Pause
        } else {
            Consequence::Calm
        }
    }

    pub(crate) fn has_had_faults(&self) -> bool {
        self.incidents.faults_and_repairs > 0
    }

    /// The number of red cards.
    pub(crate) fn unserved_clients(&self) -> usize {
        self.clients.iter().filter(|client| client.unserved().is_some()).count()
    }

    fn card_states(&self) -> Vec<Option<&'static str>> {
        self.clients.iter().map(|client| client.trouble.map(Trouble::id)).collect()
    }
}

impl Run {
    /// If `may_hold`, the snapshot stays unless the map is about to contradict it.
    pub(super) fn update_account(&mut self, may_hold: bool) {
        self.update_incidents();
        let is_sharded = self.session.is_sharded();
        let nodes = self.frame.nodes.iter().map(|node| match &node.replica {
            _ if is_sharded => (node.status, "", None),
            view => (node.status, view.role, view.ballot.and_then(|ballot| Some(ballot.votes?.0))),
        });
        let landmarks = Landmarks {
            faults_and_repairs: self.account.incidents.faults_and_repairs,
            leaderless: self.frame.leaderless,
            nodes: nodes.collect(),
            watched: self.values.as_ref().map_or([0; 3], |Values { history, losses, .. }| {
                let ended = history.requests.iter().filter_map(|op| self.operation(*op)?.returned);
                [history.requests.len(), ended.count(), losses.len()]
            }),
        };
        let is_news = landmarks != self.account.landmarks;
        self.account.landmarks = landmarks;
        self.account.news += u64::from(is_news);
        // Without a workload, the map draws each request's result as soon as it has one.
        if is_news || !may_hold || self.axis_span.is_none() {
            self.take_snapshot();
        }
    }

    pub(crate) fn take_snapshot(&mut self) {
        let cards = self.account.card_states();
        self.account.pauses = pauses::find(self, self.incident());
        (self.account.windows, self.account.requests) = Windows::with_requests(self);
        let Account { requests, windows, .. } = &self.account;
        self.account.reading = Reading::by_load(requests, self.session.scenario(), windows.recent);
        self.account.damage =
            Damage::since(self, self.account.incidents.latest_start(), self.account.windows.recent.from);
        (self.account.clients, self.account.stale) = clients::states(self);
        self.account.served_rates = rates::served_by_client(self);
        self.account.snapshot += 1;
        self.account.news += u64::from(cards != self.account.card_states());
    }
}
