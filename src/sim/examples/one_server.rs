//! Runs the smallest possible protocol, one server with one register, and shows that a run is deterministic.
//!
//! `cargo run -p netsplit-sim --example one_server`

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::durable::Kept;
use netsplit_sim::frame::ReplicaView;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{NodeId, Value, Version};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{
    Answer, Configuration, Context, Name, Never, Order, Place, Protocol, Reason, Request,
};
use netsplit_sim::setup::{ClientSetup, LinkQuality, Mix, NodeSetup, Pace, Position, Setup};
use netsplit_sim::time::{Span, Time};

fn main() {
    let (healthy, crashed) = (run(false), run(true));
    println!("successful operations: {} healthy, {} with a crash", successes(&healthy), successes(&crashed));
    assert!(0 < successes(&crashed) && successes(&crashed) < successes(&healthy));
    assert_eq!(run(true).hash(), crashed.hash(), "the same input gives the same run");
}

/// Runs for two seconds. If `crashes`, the server is down for the second half.
fn run(crashes: bool) -> Cluster {
    let client = ClientSetup {
        pace: Pace::Closed { think: Span::from_ms(10) },
        mix: Mix { read: 1, write: 1, ..Mix::default() },
        ..ClientSetup::new("Ada", Position { x_km: 1_000, y_km: 0 })
    };
    let setup = Setup {
        seed: 1,
        sites: Vec::new(),
        nodes: vec![NodeSetup::new("n1", Position::default())],
        clients: vec![client],
        network: LinkQuality::default(),
        links: Vec::new(),
        keys: 1,
    };
    let mut cluster = Cluster::new::<Server>(&setup, &Configuration::default());
    cluster.run_until(Time::ZERO + Span::from_s(1), u64::MAX);
    if crashes {
        cluster.act(&Action::Crash(NodeId(0)));
    }
    cluster.run_until(Time::ZERO + Span::from_s(2), u64::MAX);
    cluster
}

fn successes(cluster: &Cluster) -> usize {
    cluster.history().operations.iter().filter(|operation| operation.outcome.is_success()).count()
}

#[derive(Clone)]
struct Server {
    register: Kept<Option<(Value, Version)>>,
}

impl Protocol for Server {
    type Settings = ();
    type Message = Never;
    type Timer = Never;
    type Note = Never;
    type Command = Never;
    type Disk = Kept<Option<(Value, Version)>>;

    const NAME: Name =
        Name { id: "one-server", title: "One server", summary: "One node stores one register.", paper: "" };

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let answer = match request.call {
            Call::Read { .. } => Answer::Read(self.register.get()),
            Call::Write { value, .. } => {
                let counter = self.register.get().map_or(0, |(_, version)| version.counter) + 1;
                let version = Version { counter, node: NodeId(0) };
                self.register.set(Some((value, version)));
                // The reply leaves only after the disk has the value.
                context.sync();
                Answer::Written(version)
            }
            _ => Answer::Refused(Reason::Own(&"this server only reads and writes")),
        };
        context.reply(request, answer);
    }

    fn boot(_me: NodeId, _nodes: u16, (): &(), register: Self::Disk) -> Self {
        Self { register }
    }

    fn disk(&mut self) -> &mut Self::Disk {
        &mut self.register
    }

    fn keeps(&self, written: &Written, _place: Place) -> bool {
        self.register.get().is_some_and(|(_, version)| version >= written.version)
    }

    // One server has no messages, timers or settings, and this program draws nothing.
    fn on_message(&mut self, _from: NodeId, _message: Never, _context: &mut Context<'_, Self>) {}
    fn on_timer(&mut self, _timer: Never, _context: &mut Context<'_, Self>) {}
    fn on_order(&mut self, _order: Order<'_, Self>, _context: &mut Context<'_, Self>) {}
    fn view(&self, _view: &mut ReplicaView) {}
}

#[test]
fn the_examples_assertions_hold() {
    main();
}
