//! Extends trials to sharded clusters: a random layout, resharding during the run, multi-key queries, and checks of the
//! final shard map.

use netsplit_protocols::partitioning::{self, Block, Layout, ShardSettings};
use netsplit_protocols::sharded::Note;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::layout::{Placement, Routing};
use netsplit_sim::protocol::{Described, Range};
use netsplit_sim::random::Random;
use netsplit_sim::setup::Setup;
use netsplit_sim::sharding::ShardState;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::trials::{Subject, TrialStep};

/// Every registered scheme with every registered protocol.
#[must_use]
pub fn subjects() -> Vec<(String, Subject)> {
    let schemes = partitioning::ALL.iter().zip(0u16..);
    let all = schemes.flat_map(|(scheme, place)| {
        netsplit_protocols::ALL.iter().filter_map(move |entry| {
            let name = format!("{} of {}", (scheme.about)().id, (entry.about)().id);
            Some((name, Subject { build: entry.sharded?, scheme: Some(place), ..Subject::from(entry) }))
        })
    });
    all.collect()
}

/// A random layout: some nodes stand by, shards have one to three copies, and transfers are slow enough to be
/// interrupted.
#[must_use]
pub fn layout(place: u16, nodes: u16, setup: &mut Setup, random: &mut Random) -> Layout {
    let scheme = &partitioning::ALL[usize::from(place)];
    let about = (scheme.about)();
    setup.keys = 3 + random.below(14) as u32;
    let inside = 2 + random.below(u64::from(nodes) - 1) as u16;
    let copies = 1 + random.below(u64::from(inside.min(3))) as usize;
    let settings = ShardSettings {
        replicas: copies as u16,
        placement: [Placement::Next, Placement::Spread][random.below(2) as usize],
        tag: 1 + random.below(3),
        routing: [Routing::Forward, Routing::Redirect][random.below(2) as usize],
        deadline: Span::from_ms(20 + random.below(400)),
        chunk: 1 + random.below(4),
        pause: Span::from_ms(random.below(60)),
        linger: if random.below(3) == 0 { Span::from_ms(1 + random.below(5)) } else { Span::ZERO },
        replace: if random.below(4) == 0 { Span::from_ms(1_500 + random.below(1_000)) } else { Span::ZERO },
        split: if random.below(3) == 0 { 2 + random.below(4) } else { 0 },
        hot: if random.below(3) == 0 { 150 + random.below(300) } else { 0 },
        merge: if random.below(3) == 0 { 1 + random.below(3) } else { 0 },
        controllers: [0, 0, 0, 1, 5][setup.seed as usize % 7 % 5],
    };
    let own = about.parameters.iter().map(|parameter| {
        let (least, most) = parameter.range.bounds(inside);
        match parameter.range {
            Range::Count { .. } => least + random.below((most - least).min(20) + 1),
            _ => parameter.range.default_value(inside),
        }
    });
    let own = own.collect();
    let mut blocks = Vec::new();
    if about.ordered && random.below(2) == 0 {
        let mut first = 0;
        while first < setup.keys {
            let owners = if random.below(2) == 0 { distinct(copies, inside, random) } else { Vec::new() };
            blocks.push(Block { first: Key(first), owners });
            first += 1 + random.below(6) as u32;
        }
    }
    Layout {
        keys: setup.keys,
        nodes: (0..inside).map(NodeId).collect(),
        regions: (0..nodes).map(|_| random.below(3) as u16).collect(),
        rooms: Vec::new(),
        scheme: place,
        settings,
        own,
        blocks,
        pins: Vec::new(),
    }
}

/// Draws `count` different nodes.
fn distinct(count: usize, nodes: u16, random: &mut Random) -> Vec<NodeId> {
    let mut all: Vec<NodeId> = (0..nodes).map(NodeId).collect();
    (0..count.min(all.len())).map(|_| all.remove(random.below(all.len() as u64) as usize)).collect()
}

/// Joins, leaves, splits and moves at random times, some right after each other.
pub fn changes(
    layout: &Layout,
    nodes: u16,
    until: Time,
    random: &mut Random,
    script: &mut Vec<(Time, TrialStep)>,
) {
    for _ in 0..random.below(7) {
        let mut at = Time(random.below(until.0));
        for _ in 0..=random.below(2) {
            let change = random_change(layout, nodes, random);
            script.push((at, TrialStep::Act(Action::Reshape(change))));
            at += Span::from_ms(random.below(400));
        }
    }
}

pub(crate) fn random_change(layout: &Layout, nodes: u16, random: &mut Random) -> Reshape {
    let one = NodeId(random.below(u64::from(nodes)) as u16);
    let mut key = || Key(random.below(u64::from(layout.keys)) as u32);
    let (a, b) = (key(), key());
    match random.below(10) {
        0..=2 => Reshape::Join(one),
        3..=4 => Reshape::Leave(one),
        5 => Reshape::Remove(one),
        6 => Reshape::Split(a),
        7 => Reshape::Merge(a),
        8 => Reshape::Shift(a, b),
        // As many as there were: the contract is that of a group of this size.
        _ => Reshape::Assign(a, distinct(layout.copies(), nodes, random)),
    }
}

/// Some clients ask about several keys at once.
pub fn queries(setup: &mut Setup, random: &mut Random) {
    for client in &mut setup.clients {
        if random.below(3) == 0 {
            client.mix.scan = 1;
            client.mix.query_all = random.below(2) as u16;
            client.scan_keys = 2 + random.below(4) as u32;
            if client.mix.write > 0 {
                client.mix.pair = 1;
            }
        }
    }
}

/// A change in a word.
#[must_use]
pub fn name(change: &Reshape) -> &'static str {
    match change {
        Reshape::Join(_) => "join",
        Reshape::Leave(_) => "leave",
        Reshape::Remove(_) => "remove",
        Reshape::Split(_) => "split",
        Reshape::Merge(_) => "merge",
        Reshape::Shift(..) => "shift",
        Reshape::Assign(..) => "assign",
    }
}

/// The controller splits and merges ranges by itself as their load decays, so a move may have begun just before the trial's end.
pub fn wait_for_late_split(cluster: &mut Cluster) {
    let (now, second) = (cluster.now(), Span::from_s(1));
    let mut recent = cluster.trace().kept().iter().rev().take_while(|event| now.since(event.at) < second);
    let is_automatic = |note: u8| [Note::Split.kind(), Note::Merged.kind()].contains(&note);
    if recent.any(|event| matches!(event.kind, EventKind::Noted { note, .. } if is_automatic(note)))
        && unsettled(cluster).is_some()
    {
        cluster.run_until(now + second, u64::MAX);
    }
}

/// What is wrong when all has been quiet for long: a move that did not end, a node with an old map, a copy that does
/// not serve, a shard without its copies.
#[must_use]
pub fn unsettled(machine: &Cluster) -> Option<String> {
    let mut frame = Frame::default();
    machine.frame(&mut frame);
    let views: Vec<_> =
        frame.nodes.iter().map(|node| node.replica.sharding.as_ref().expect("it has shards")).collect();
    let map = &views.iter().max_by_key(|view| view.map.version)?.map;
    if frame.waiting_changes > 0 {
        return Some(format!("the controller hasn't decided {} changes", frame.waiting_changes));
    }
    if let Some(moved) = map.moves.first() {
        let (to, from) = (moved.to.id.0, &moved.from);
        return Some(format!("the move of {from:?} to shard {to} did not end, sealing: {}", moved.sealing));
    }
    for (n, view) in views.iter().enumerate() {
        let node = NodeId(n as u16);
        if view.map.version != map.version {
            return Some(format!("n{} has map {} and not {}", n + 1, view.map.version, map.version));
        }
        if view.map != *map {
            return Some(format!("n{} has another map with version {}", n + 1, map.version));
        }
        for shard in map.shards.iter().filter(|shard| shard.members.contains(&node)) {
            let copy = view.copies.iter().find(|copy| copy.id == shard.id);
            if copy.is_none_or(|copy| copy.state != ShardState::Serving) {
                return Some(format!("n{} should serve shard {}: {copy:?}", n + 1, shard.id.0));
            }
        }
        if let Some(copy) = view.copies.iter().find(|copy| map.shard(copy.id).is_none()) {
            return Some(format!("n{} keeps a copy of shard {}, which is gone", n + 1, copy.id.0));
        }
    }
    None
}
