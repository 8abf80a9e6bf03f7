//! Raft against its paper: the safety properties after every event, the situations that its figures show,
//! elections against their formula, snapshots, changes of the membership, and each way to read.

mod elections;

mod members;

mod paper;

mod reads;

mod runs;

mod safety;

use netsplit_protocols::raft::{Command, Disk, Note, Raft, Role, Settings};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, OpId, Value};
use netsplit_sim::protocol::{Described, Settings as _};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{ClientSetup, Home, KeyPick, LinkQuality, Mix, NodeSetup, Pace, Position, Setup};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;
use netsplit_tests::clusters::configuration;
use netsplit_tests::trials;

/// Nodes and silent clients at one place, all links 1 ms one way, nothing random but the protocol.
fn room(seed: u64, nodes: u16, clients: u16) -> Setup {
    Setup {
        seed,
        sites: Vec::new(),
        nodes: (0..nodes)
            .map(|n| NodeSetup {
                name: format!("n{}", n + 1),
                position: Position::default(),
                service: Span::ZERO,
                fsync: Span::ZERO,
                clock_skew_ns: 0,
                clock_drift_ppm: 0,
                ..NodeSetup::default()
            })
            .collect(),
        clients: (0..clients)
            .map(|c| ClientSetup {
                name: format!("c{}", c + 1),
                position: Position::default(),
                home: Home::Node(NodeId(c % nodes)),
                pace: Pace::Silent,
                mix: Mix { read: 1, write: 1, ..Mix::default() },
                keys: KeyPick::Uniform,
                timeout: Span::from_ms(500),
                retries: 0,
                starts: Time::ZERO,
                operations: None,
                ..ClientSetup::default()
            })
            .collect(),
        network: LinkQuality {
            base: Span::from_ms(1),
            jitter: Jitter::Constant { ms: 0.0 },
            ..LinkQuality::default()
        },
        links: Vec::new(),
        keys: 3,
    }
}

/// The default settings for a cluster of this size.
fn defaults(nodes: u16) -> Settings {
    Settings::defaults(nodes)
}

/// A cluster with short words for what the tests do to it.
struct Lab {
    cluster: Cluster,
    nodes: u16,
}

impl Lab {
    fn new(setup: &Setup, settings: &Settings) -> Self {
        Self::with_disks(setup, settings, |_| Disk::default())
    }

    /// The nodes start from these disks, such as the logs of the paper's figure 7.
    fn with_disks(setup: &Setup, settings: &Settings, disk: fn(NodeId) -> Disk) -> Self {
        let nodes = setup.nodes.len() as u16;
        let disks = (0..nodes).map(NodeId).map(disk).collect();
        Self { cluster: Cluster::with_disks::<Raft>(setup, &configuration(settings), disks), nodes }
    }

    fn now(&self) -> Time {
        self.cluster.now()
    }

    fn run(&mut self, ms: u64) {
        let until = self.now() + Span::from_ms(ms);
        self.cluster.run_until(until, u64::MAX);
    }

    /// Runs until something holds; `false` if it does not in time.
    fn run_until(&mut self, ms: u64, mut holds: impl FnMut(&Self) -> bool) -> bool {
        let end = self.now() + Span::from_ms(ms);
        while !holds(self) {
            if self.cluster.next_at().is_none_or(|at| at > end) {
                return false;
            }
            self.cluster.step();
        }
        true
    }

    fn act(&mut self, action: Action) {
        self.cluster.act(&action);
    }

    fn raft(&self, node: u16) -> &Raft {
        self.cluster.replica::<Raft>(NodeId(node)).expect("the node runs")
    }

    /// The leader of the highest term among those that run.
    fn leader(&self) -> Option<u16> {
        let leads = |&node: &u16| {
            self.cluster.replica::<Raft>(NodeId(node)).is_some_and(|raft| raft.role() == Role::Leader)
        };
        (0..self.nodes).filter(leads).max_by_key(|&node| self.raft(node).term())
    }

    /// Runs until there is a leader that has committed an entry of its term, and tells who.
    fn elect(&mut self) -> u16 {
        let ready = |lab: &Self| {
            lab.leader().is_some_and(|leader| {
                let raft = lab.raft(leader);
                raft.disk().term_at(raft.committed()) == Some(raft.term())
            })
        };
        assert!(self.run_until(5_000, ready), "no leader was elected");
        self.leader().expect("there is one")
    }

    /// Lets a client call, without waiting.
    fn call(&mut self, client: u16, call: Call) -> OpId {
        self.act(Action::Operate(ClientId(client), call));
        OpId(self.cluster.history().operations.len() as u32 - 1)
    }

    fn write(&mut self, client: u16, value: u64) -> OpId {
        self.call(client, Call::Write { key: Key(0), value: Value(value) })
    }

    fn read(&mut self, client: u16) -> OpId {
        self.call(client, Call::Read { key: Key(0) })
    }

    fn outcome(&self, op: OpId) -> Outcome {
        self.cluster.history().operations[op.index()].outcome
    }

    /// Lets a client call and runs until it knows what came of it.
    fn done(&mut self, op: OpId) -> Outcome {
        assert!(self.run_until(5_000, |lab| lab.outcome(op) != Outcome::Pending), "no end of {op:?}");
        self.outcome(op)
    }

    /// How often a node, or any of them, marked a moment.
    fn noted(&self, note: Note) -> usize {
        let noted = |kind: &EventKind| matches!(kind, EventKind::Noted { note: n, .. } if *n == note.kind());
        self.cluster.trace().kept().iter().filter(|event| noted(&event.kind)).count()
    }

    /// What was said of the events, in order.
    fn reasons(&self) -> Vec<&'static str> {
        trials::reasons(&self.cluster)
    }

    fn cut_off(&mut self, node: u16) {
        for other in (0..self.nodes).filter(|&other| other != node) {
            self.act(Action::Cut(NodeId(node).into(), NodeId(other).into()));
        }
    }

    fn tell(&mut self, node: u16, command: Command, target: u16) {
        self.act(Action::Command(NodeId(node), command as u8, Some(NodeId(target))));
    }
}

fn endpoint(node: u16) -> Endpoint {
    NodeId(node).into()
}

#[test]
fn a_leader_rises_and_serves() {
    let mut lab = Lab::new(&room(1, 5, 2), &defaults(5));
    let leader = lab.elect();
    assert_eq!(lab.noted(Note::BecameLeader), 1);
    let write = lab.write(0, 7);
    assert_eq!(lab.done(write), Outcome::Written);
    let read = lab.read(1);
    assert_eq!(lab.done(read), Outcome::Read(Some(Value(7))));
    lab.run(200);
    for node in 0..5 {
        assert_eq!(lab.raft(node).committed(), 2, "the empty entry and the write");
        assert_eq!(lab.raft(node).role() == Role::Leader, node == leader);
    }
}
