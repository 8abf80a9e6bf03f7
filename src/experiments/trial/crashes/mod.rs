//! Crashes nodes and whole sites in turn, and measures the requests that the design still serves when each crash has settled.
//!
//! The order matters: asynchronous failover survives two crashes in turn, but not both at once. The [`orders`] form a tree, and
//! an order continues from the checkpoint of its parent, so each one costs a single crash. `probes` find out which `requests` a
//! state serves. If the design is near its capacity, the same crashes are also played under its `load`.
//!
//! A fresh cluster isn't typical, because it has its first leader, and its clients remember their first redirects. So the orders
//! begin after a tour, in which each node crashes and restarts.

mod load;
pub mod orders;
mod probes;
mod requests;

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::model::{ParameterValue, limits};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Checkpoint, Cluster, Progress};
use netsplit_sim::frame::{Frame, Leaderless};
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::Parameter;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

use super::{Failure, MOST_EVENTS};
use load::Load;
pub use orders::Part;
use orders::{Layout, nodes_of};
use probes::{Probed, Probes};

/// An election may need several rounds, and each backup in line waits for one more failure timeout.
const PROTOCOL_TIMEOUTS: u64 = 6;
/// A client may wait for two timeouts before it finds a node that can serve it.
const CLIENT_TIMEOUTS: u64 = 3;
/// If a crash's result depends on what came before it, the likeliest orders are played after this many tours.
const TOURS: u16 = 8;
/// The setting of sharding that replaces dead nodes.
const REPLACE: &str = "replace";

/// The result of one order of crashes. The arrays have the writes first, and then the reads.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Played {
    /// Each crash has one bit for each of its nodes. Several nodes crash together when their site fails.
    pub order: Vec<u16>,
    /// The fraction of the requests that fail once the last crash has settled.
    pub failed: [f64; 2],
    /// The time in which the other requests failed too, after the crash and after its repair, in seconds of a complete outage.
    /// Only a first crash has it.
    pub pause_s: [f64; 2],
    pub hindrance: Option<Hindrance>,
}

/// A reason for failed writes, other than too few running nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hindrance {
    /// Single requests are served, but not the whole load.
    Overload,
    /// Requests succeed, but only after their deadline.
    Latency,
    /// The primary is down, and only an operator could promote a backup.
    NoPromotion,
    /// Requests keep failing after the crashed node has restarted. The trial ends with this order.
    NoRecovery,
}

pub(super) struct Crashes {
    cluster: Cluster,
    probes: Probes,
    load: Option<Load>,
    layout: Layout,
    part: Part,
    /// The next order is the last. Each comes after its parent.
    waiting: Vec<Vec<u16>>,
    /// The state after each beginning of the latest order, from the empty one on, and the probes that fail there.
    path: Vec<(Checkpoint, Vec<bool>)>,
    tours: u16,
    /// For each node, the result of its crash in the first tour.
    toured: Vec<Visit>,
    depends_on_history: bool,
}

#[derive(Clone, Default)]
struct Visit {
    failed: [f64; 2],
    has_slow_return: bool,
}

/// Whether a design replaces dead nodes. Trials don't, because a node that was replaced never returns.
pub fn replaces_nodes(scenario: &Scenario) -> bool {
    let setting = scenario.partitioning.as_ref().and_then(|sharding| sharding.parameters.get(REPLACE));
    setting.is_some_and(|value| *value != ParameterValue::Time(Span::ZERO))
}

/// The load waits until the crashes begin.
pub(super) fn prepare(scenario: &mut Scenario, start: Time) {
    scenario.clients.iter_mut().for_each(|client| client.starts = start + Span(1));
    scenario.partitioning.iter_mut().for_each(|sharding| _ = sharding.parameters.remove(REPLACE));
    let protocol = netsplit_protocols::find(&scenario.protocol.name);
    if protocol.is_some_and(|entry| entry.purpose == Purpose::Consensus) {
        scenario.keys = limits::KEYS;
    }
}

/// The time that a design gets to recover from a crash. It follows from the timeouts of its protocol and its clients.
pub fn settling_time(session: &Session) -> Span {
    let own = session.about().parameters.iter().cloned().zip(session.parameters(NodeId(0)));
    let is_timeout = |parameter: &Parameter| parameter.is_timeout() && parameter.id != REPLACE;
    let timeouts = own.chain(session.partitioning()).filter(|(parameter, _)| is_timeout(parameter));
    let of_protocol = timeouts.map(|(_, ns)| Span(ns)).max().unwrap_or(Span::from_s(1));
    let of_clients = session.scenario().clients.iter().map(|client| {
        client.timeout * CLIENT_TIMEOUTS + if client.breaker > 0 { client.breaker_rest } else { Span::ZERO }
    });
    of_protocol * PROTOCOL_TIMEOUTS + of_clients.max().unwrap_or_default()
}

fn run(cluster: &mut Cluster, time: Span) -> Result<(), Failure> {
    let progress = cluster.run_until(cluster.now() + time, MOST_EVENTS);
    match cluster.error() {
        Some(error) => Err(Failure::Invalid(error.message.clone())),
        None if progress == Progress::Reached => Ok(()),
        None => Err(Failure::TooManyEvents),
    }
}

fn act_on(cluster: &mut Cluster, nodes: u16, action: fn(NodeId) -> Action) {
    nodes_of(nodes).for_each(|node| cluster.act(&action(node)));
}

fn frame(cluster: &Cluster) -> Frame {
    let mut frame = Frame::default();
    cluster.frame(&mut frame);
    frame
}

/// A session's cluster, whose clients send nothing by themselves.
fn silenced(session: &Session) -> Cluster {
    let mut cluster = session.cluster().clone();
    for (id, client) in (0..).map(ClientId).zip(&session.scenario().clients) {
        if !client.pace.sends_nothing() {
            cluster.act(&Action::SetPace(id, Pace::Silent));
        }
    }
    cluster
}

fn has_caches(scenario: &Scenario) -> bool {
    scenario.clients.iter().any(|client| client.cache > Span::ZERO)
}

/// A cache helps only for its lifetime, which is short beside a repair. So probes mustn't be answered from one.
fn without_caches(session: &Session) -> Result<Cluster, Failure> {
    let mut scenario = session.scenario().clone();
    if !has_caches(&scenario) {
        return Ok(silenced(session));
    }
    scenario.clients.iter_mut().for_each(|client| client.cache = Span::ZERO);
    let mut other = super::start(scenario)?;
    other.advance(session.now(), MOST_EVENTS);
    Ok(silenced(&other))
}

impl Crashes {
    pub(super) fn new(session: &Session, part: Part) -> Result<Self, Failure> {
        let (layout, settling) = (Layout::of(session.scenario()), settling_time(session));
        let mut waiting = layout.orders(part);
        waiting.reverse();
        Ok(Self {
            cluster: without_caches(session)?,
            probes: Probes::new(session, settling),
            load: Load::if_heavy(session, settling)?,
            layout,
            part,
            waiting,
            path: Vec::new(),
            tours: 0,
            toured: Vec::new(),
            depends_on_history: false,
        })
    }

    /// Returns false if no order was left.
    pub(super) fn play_next(&mut self, results: &mut Vec<Played>) -> Result<bool, Failure> {
        if self.waiting.is_empty() && self.depends_on_history && self.tours < TOURS {
            self.waiting = self.layout.likeliest_orders();
            self.waiting.reverse();
        }
        let Some(order) = self.waiting.pop() else { return Ok(false) };
        let (mut played, failing) = match order[..] {
            [] => self.tour()?,
            [nodes] if self.part.reports(&order) => self.first_crash(nodes)?,
            _ => self.later_crash(&order)?,
        };
        if let Some(load) = self.load.as_mut().filter(|_| played.hindrance != Some(Hindrance::NoRecovery)) {
            load.play(&order, &mut played)?;
        }
        if played.hindrance == Some(Hindrance::NoRecovery) {
            results.push(Played { order, ..played });
            (self.waiting, self.depends_on_history) = (Vec::new(), false);
            return Ok(true);
        }
        if order.is_empty() || self.waiting.last().is_some_and(|next| next.len() > order.len()) {
            self.path.truncate(order.len());
            self.path.push((self.cluster.checkpoint(), failing));
        }
        results.extend(self.part.reports(&order).then_some(Played { order, ..played }));
        Ok(true)
    }

    fn tour(&mut self) -> Result<(Played, Vec<bool>), Failure> {
        let mut healthy = match self.path.first() {
            Some((start, _)) => {
                self.cluster.restore(start);
                self.probes.play(&mut self.cluster, &[])?
            }
            None => self.probes.calibrate(&mut self.cluster)?,
        };
        let mut visits = vec![Visit::default(); self.layout.nodes.into()];
        for node in self.layout.tour(self.tours).into_iter().filter(|_| !self.probes.uses_up_keys()) {
            self.cluster.act(&Action::Crash(node));
            let failed = self.probes.play(&mut self.cluster, &[])?.failed;
            self.cluster.act(&Action::Restart(node));
            let repaired = self.probes.play(&mut self.cluster, &[])?;
            if repaired.failed.iter().zip(healthy.failed).any(|(now, before)| *now > before)
                && repaired.hindrance.is_none()
            {
                return Ok(self.result(Probed { hindrance: Some(Hindrance::NoRecovery), ..repaired }));
            }
            visits[node.index()] = Visit { failed, has_slow_return: repaired.pause_s != [0.0; 2] };
            healthy = repaired;
        }
        if self.tours == 0 {
            self.toured = visits;
        }
        self.tours += 1;
        self.load.iter_mut().for_each(|load| load.start_from(&self.cluster));
        Ok(self.result(Probed { pause_s: [0.0; 2], ..healthy }))
    }

    fn first_crash(&mut self, nodes: u16) -> Result<(Played, Vec<bool>), Failure> {
        self.cluster.restore(&self.path[0].0);
        act_on(&mut self.cluster, nodes, Action::Crash);
        let mut probed = self.probes.play_densely(&mut self.cluster)?;
        let visits = || nodes_of(nodes).map(|node| &self.toured[node.index()]);
        self.depends_on_history |= nodes.is_power_of_two()
            && !self.probes.uses_up_keys()
            && visits().any(|visit| visit.failed != probed.failed);
        if visits().any(|visit| visit.has_slow_return) {
            let crashed = self.cluster.checkpoint();
            act_on(&mut self.cluster, nodes, Action::Restart);
            let repaired = self.probes.play_densely(&mut self.cluster)?;
            probed.pause_s = [0, 1].map(|kind| probed.pause_s[kind] + repaired.pause_s[kind]);
            self.cluster.restore(&crashed);
        }
        Ok(self.result(probed))
    }

    /// A further crash never helps, so the probes that already fail aren't sent again.
    fn later_crash(&mut self, order: &[u16]) -> Result<(Played, Vec<bool>), Failure> {
        let (parent, failing) = &self.path[order.len() - 1];
        self.cluster.restore(parent);
        act_on(&mut self.cluster, order[order.len() - 1], Action::Crash);
        let probed = self.probes.play(&mut self.cluster, failing)?;
        Ok(self.result(Probed { pause_s: [0.0; 2], ..probed }))
    }

    fn result(&self, Probed { failed, pause_s, hindrance, failing }: Probed) -> (Played, Vec<bool>) {
        let waits_for_operator =
            || failed[0] > 0.0 && frame(&self.cluster).leaderless == Some(Leaderless::ByHand);
        let hindrance = hindrance.or_else(|| waits_for_operator().then_some(Hindrance::NoPromotion));
        (Played { order: Vec::new(), failed, pause_s, hindrance }, failing)
    }
}
