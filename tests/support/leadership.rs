//! The swarm's property for protocols with a leader: a leader that reaches a majority stays in office.
//!
//! A trial takes a cluster through several faults, one at a time, and heals each before the next. With any settings, one
//! leader stays once the cluster has settled. If a node needs a majority's consent to start an election, more holds: a
//! leader that reaches a majority survives both the fault and the healing.

use netsplit_protocols::Entry;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{About, Range};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::{Pace, Setup, light};
use netsplit_sim::time::Span;

use crate::clusters;
use crate::leader_killer::leader;

const FAULTS: usize = 3;
/// How often the leader is looked at in each phase.
const LOOKS: u64 = 6;
/// By how much the 600 km circle of nodes grows: to one country, one continent, and the whole world.
const SCALES: [i32; 3] = [1, 5, 15];

/// Who leads, and in which term.
type Office = (NodeId, Option<u64>);

struct Run {
    cluster: Cluster,
    /// Long enough for several elections.
    phase: Span,
}

/// Whether a protocol has leaders with terms or epochs.
pub fn elects(entry: &Entry) -> bool {
    let defaults: Vec<u64> =
        (entry.about)().parameters.iter().map(|one| one.range.default_value(3)).collect();
    let mut run =
        Run { cluster: (entry.build)(&clusters::racy(1, 3, 0), &defaults.into()), phase: Span::from_s(2) };
    run.wait();
    leader(&run.cluster).is_some_and(|(_, term)| term.is_some())
}

/// Runs one trial. Returns how many times it saw a leader stay in office, or says when one didn't. `flaw` is a choice
/// that the cluster gets without the trial's knowledge.
pub fn trial(entry: &Entry, seed: u64, flaw: Option<(&str, &str)>) -> Result<u32, String> {
    let mut random = stream(seed, Purpose::Faults, 6, 0);
    let nodes = 3 + random.below(3) as u16;
    let scale = SCALES[seed as usize % SCALES.len()];
    let setup = spread(clusters::racy(seed, nodes, 2), scale);
    let round_trip = light(f64::from(4 * 600 * scale));
    let about = (entry.about)();
    let mut parameters = parameters(&about, nodes, round_trip, &mut random);
    let is_set =
        |id, choice| choice_of(&about, id, choice).is_some_and(|(at, value)| parameters[at] == value);
    let needs_consent = is_set("prevote", "on") || is_set("epochs", "on");
    if let Some((place, value)) = flaw.and_then(|(id, choice)| choice_of(&about, id, choice)) {
        parameters[place] = value;
    }
    let phase = Span::from_s(2) + Span(30 * round_trip.0);
    let mut run = Run { cluster: (entry.build)(&setup, &parameters.clone().into()), phase };
    let failed = |what: String| format!("seed {seed}, {parameters:?}: {what}");

    run.wait();
    let mut stayed = 0;
    for _ in 0..FAULTS {
        let before = leader(&run.cluster).ok_or_else(|| failed("no node leads".to_owned()))?;
        let fault = fault(before.0, nodes, &mut random);
        run.cluster.act(&fault);
        if needs_consent && run.reaches_majority(before.0) {
            run.stays(before).map_err(|what| failed(format!("{what} during {fault:?}")))?;
            stayed += 1;
        } else {
            run.wait();
        }
        let incumbent = leader(&run.cluster).filter(|office| needs_consent && run.reaches_majority(office.0));
        run.heal(nodes);
        if incumbent.is_none() {
            run.wait();
        }
        let after = |what| failed(format!("{what} after {fault:?} was healed"));
        match incumbent.or_else(|| leader(&run.cluster)) {
            Some(office) => run.stays(office).map_err(after)?,
            None => return Err(after("no node leads".to_owned())),
        }
        stayed += 1;
    }
    Ok(stayed)
}

fn spread(mut setup: Setup, scale: i32) -> Setup {
    for client in &mut setup.clients {
        (client.pace, client.timeout) = (Pace::Closed { think: Span::from_ms(300) }, Span::from_s(1));
    }
    let of_clients = setup.clients.iter_mut().map(|client| &mut client.position);
    for position in setup.nodes.iter_mut().map(|node| &mut node.position).chain(of_clients) {
        (position.x_km, position.y_km) = (position.x_km * scale, position.y_km * scale);
    }
    setup
}

/// Random settings under which the nodes elect leaders by themselves, and false alarms are rare.
fn parameters(about: &About, nodes: u16, round_trip: Span, random: &mut Random) -> Vec<u64> {
    let mut values = clusters::random_parameters(about, nodes, random);
    for (parameter, value) in about.parameters.iter().zip(&mut values) {
        match parameter.id {
            // Raft makes progress only if a round trip is well below the election timeout (paper, section 5.6).
            "timeout" | "spread" => *value = (*value).max(3 * round_trip.0),
            "phi" | "members" => *value = parameter.range.default_value(nodes),
            _ => {}
        }
    }
    if let Some((place, automatic)) = choice_of(about, "failover", "automatic") {
        values[place] = automatic;
    }
    values
}

/// The place of a parameter, and the value that stands for one of its choices.
fn choice_of(about: &About, id: &str, choice: &str) -> Option<(usize, u64)> {
    let place = about.parameters.iter().position(|parameter| parameter.id == id)?;
    let Range::Choice { of, .. } = &about.parameters[place].range else { return None };
    Some((place, of.iter().position(|one| one.id == choice)? as u64))
}

/// Half of the faults hit the leader.
fn fault(leader: NodeId, nodes: u16, random: &mut Random) -> Action {
    let victim = if random.below(2) == 0 { leader } else { NodeId(random.below(u64::from(nodes)) as u16) };
    let other = NodeId((victim.0 + 1 + random.below(u64::from(nodes) - 1) as u16) % nodes);
    let rest = (0..nodes).map(NodeId).filter(|node| ![victim, other].contains(node));
    match random.below(6) {
        0 => Action::Isolate(victim.into()),
        1 => Action::Cut(victim.into(), other.into()),
        2 => Action::CutOneWay(victim.into(), other.into()),
        3 => Action::Partition(vec![vec![victim.into(), other.into()], rest.map(Into::into).collect()]),
        4 => Action::Crash(victim),
        _ => Action::Pause(victim),
    }
}

impl Run {
    fn wait(&mut self) {
        self.cluster.run_until(self.cluster.now() + self.phase, u64::MAX);
    }

    fn stays(&mut self, office: Office) -> Result<(), String> {
        for _ in 0..LOOKS {
            self.cluster.run_until(self.cluster.now() + Span(self.phase.0 / LOOKS), u64::MAX);
            let now = leader(&self.cluster);
            if now != Some(office) {
                return Err(format!("{office:?} gave way to {now:?} by {:?}", self.cluster.now()));
            }
        }
        Ok(())
    }

    fn heal(&mut self, nodes: u16) {
        self.cluster.act(&Action::HealAll);
        for node in (0..nodes).map(NodeId) {
            self.cluster.act(&Action::Restart(node));
            self.cluster.act(&Action::Resume(node));
        }
    }

    fn reaches_majority(&self, leader: NodeId) -> bool {
        let mut frame = Frame::default();
        self.cluster.frame(&mut frame);
        let works = |node: NodeId| frame.nodes[node.index()].status == Status::Up;
        let is_cut = |node: NodeId| {
            self.cluster
                .link(leader.into(), node.into())
                .is_some_and(|link| link.cut_forward || link.cut_back)
        };
        let reached = frame.nodes.iter().map(|node| node.id).filter(|&node| works(node) && !is_cut(node));
        works(leader) && 2 * reached.count() > frame.nodes.len()
    }
}
