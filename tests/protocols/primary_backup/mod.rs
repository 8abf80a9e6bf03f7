//! Primary/backup and the single copy: failover by hand and by suspicion, split brain made and prevented, backups that
//! return, and what a write costs.

mod costs;

mod demotion;

mod detectors;

mod failover;

mod rejoining;

mod sessions;

mod split_brain;

mod uncommitted_reads;

mod waiting;

use netsplit_protocols::primary_backup::{Command, Note, PrimaryBackup, Settings};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, OpId, Value};
use netsplit_sim::protocol::{Described, Promise, Settings as _};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{ClientSetup, Home, KeyPick, LinkQuality, Mix, NodeSetup, Pace, Position, Setup};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;
use netsplit_tests::{clusters, trials};

const KEY: Key = Key(0);
const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

/// A room with this many nodes, a client beside each that asks only when told to, and a millisecond between
/// any two.
fn room(nodes: u16) -> Setup {
    let here = Position { x_km: 0, y_km: 0 };
    Setup {
        seed: 1,
        sites: Vec::new(),
        nodes: (0..nodes)
            .map(|n| NodeSetup {
                name: format!("n{}", n + 1),
                position: here,
                service: Span::from_us(20),
                fsync: Span::from_us(100),
                clock_skew_ns: 0,
                clock_drift_ppm: 0,
                ..NodeSetup::default()
            })
            .collect(),
        clients: (0..nodes)
            .map(|c| ClientSetup {
                name: format!("c{}", c + 1),
                position: here,
                home: Home::Node(NodeId(c)),
                pace: Pace::Silent,
                mix: Mix { write: 1, ..Mix::default() },
                keys: KeyPick::Uniform,
                timeout: Span::from_ms(200),
                retries: 0,
                starts: Time::ZERO,
                operations: None,
                ..ClientSetup::default()
            })
            .collect(),
        network: LinkQuality { base: Span::from_ms(1), jitter: Jitter::NONE, ..LinkQuality::default() },
        links: Vec::new(),
        keys: 4,
    }
}

/// The default settings, which are the same in every cluster of two or more nodes.
fn defaults() -> Settings {
    Settings::defaults(2)
}

/// A run with a script made on the way.
struct Play {
    cluster: Cluster,
}

impl Play {
    fn new(nodes: u16, settings: Settings) -> Self {
        Self::of(&room(nodes), settings)
    }

    fn of(setup: &Setup, settings: Settings) -> Self {
        Self { cluster: clusters::start::<PrimaryBackup>(setup, &settings) }
    }

    fn until(&mut self, ms: u64) -> &mut Self {
        self.cluster.run_until(Time::ZERO + Span::from_ms(ms), u64::MAX);
        self
    }

    fn act(&mut self, action: Action) -> &mut Self {
        self.cluster.act(&action);
        self
    }

    fn configure(&mut self, settings: Settings) -> &mut Self {
        self.act(Action::Configure(None, clusters::configuration(&settings)))
    }

    fn command(&mut self, node: NodeId, command: Command) -> &mut Self {
        self.act(Action::Command(node, command as u8, None))
    }

    /// A client asks; answers the number of its operation.
    fn ask(&mut self, client: u16, call: Call) -> OpId {
        let op = OpId(self.cluster.history().operations.len() as u32);
        self.act(Action::Operate(ClientId(client), call));
        op
    }

    fn write(&mut self, client: u16, value: u64) -> OpId {
        self.ask(client, Call::Write { key: KEY, value: Value(value) })
    }

    fn read(&mut self, client: u16) -> OpId {
        self.ask(client, Call::Read { key: KEY })
    }

    fn outcome(&self, op: OpId) -> Outcome {
        self.cluster.history().operations[op.index()].outcome
    }

    /// Cuts a node and its own client off from everybody else.
    fn cut_off(&mut self, node: NodeId, nodes: u16) -> &mut Self {
        let (mut alone, mut rest) = (Vec::new(), Vec::new());
        for n in 0..nodes {
            let side: &mut Vec<Endpoint> = if n == node.0 { &mut alone } else { &mut rest };
            side.extend([Endpoint::from(NodeId(n)), Endpoint::from(ClientId(n))]);
        }
        self.act(Action::Partition(vec![alone, rest]))
    }

    /// When a node marked this moment, each time.
    fn noted(&self, node: NodeId, note: Note) -> Vec<Time> {
        let mine = |kind| kind == EventKind::Noted { node, note: note.kind() };
        self.cluster.trace().kept().iter().filter(|event| mine(event.kind)).map(|event| event.at).collect()
    }

    /// By node: whether it believes that it leads, and what its copy holds of the key.
    fn nodes(&self) -> Vec<(bool, Option<u64>)> {
        let mut frame = Frame::default();
        self.cluster.frame(&mut frame);
        let held = |keys: &[netsplit_sim::frame::KeyView]| {
            keys.iter().find(|view| view.key == KEY).map(|view| view.value.0)
        };
        frame.nodes.iter().map(|node| (node.replica.leads, held(&node.replica.keys))).collect()
    }

    fn reasons(&self) -> Vec<&'static str> {
        trials::reasons(&self.cluster)
    }

    fn broken(&self, promises: &[Promise]) -> Vec<(Promise, String)> {
        trials::broken(&self.cluster, promises)
    }
}
