//! Tests shard labels and load on hand-built frames.

use std::rc::Rc;

use netsplit_sim::frame::{Frame, NodeFrame, ReplicaView, Status};
use netsplit_sim::history::{Call, History, Operation, Outcome};
use netsplit_sim::ids::{ClientId, EventId, Key, NodeId, OpId};
use netsplit_sim::setup::Position;
use netsplit_sim::sharding::{Picture, ShardView, ShardingView, Traffic};
use netsplit_sim::time::Time;

use super::*;
use crate::demand::Demand;
use netsplit_sim::sharding::{Move, Shard, ShardId, ShardMap, ShardState};

fn n(number: u16) -> NodeId {
    NodeId(number - 1)
}

pub(crate) fn shard(id: u32, keys: &[u32], members: &[u16]) -> Shard {
    Shard {
        id: ShardId(id),
        label: netsplit_sim::sharding::ShardLabel(id as u16 - 1),
        keys: keys.iter().copied().map(Key).collect(),
        members: members.iter().map(|m| n(*m)).collect(),
    }
}

pub(crate) fn map(shards: Vec<Shard>, keys: u32) -> ShardMap {
    let place = |key: u32| shards.iter().position(|shard| shard.keys.contains(&Key(key)));
    let owners: Vec<u16> = (0..keys).map(|key| place(key).expect("every key has a shard") as u16).collect();
    ShardMap {
        version: 3,
        nodes: vec![n(1), n(2)],
        shards,
        moves: Vec::new(),
        owners: Rc::from(owners),
        picture: Picture::default(),
        ..ShardMap::default()
    }
}

/// The chapter's diagram: A on n1, B on n2, C on both; n3 is on standby.
pub(crate) fn chapter() -> ShardMap {
    map(
        vec![
            shard(1, &[0, 1, 2, 3], &[1]),
            shard(2, &[4, 5, 6, 7], &[2]),
            shard(3, &[8, 9, 10, 11], &[1, 2]),
        ],
        12,
    )
}

pub(crate) fn frame(map: &ShardMap, nodes: u16) -> Frame {
    let map = Rc::new(map.clone());
    let node = |number: u16| {
        let id = NodeId(number);
        let serving = |shard: &Shard| ShardView {
            id: shard.id,
            state: ShardState::Serving,
            role: "primary",
            leads: shard.members[0] == id,
            term: None,
            succession: None,
            keys: shard.keys.len() as u32,
            bytes: 16 * shard.keys.len() as u64,
            served: 0,
        };
        let mine = map.shards.iter().filter(|shard| shard.members.contains(&id));
        let mut copies: Vec<ShardView> = mine.map(serving).collect();
        for coming in map.moves.iter().filter(|coming| coming.to.members.contains(&id)) {
            let of = coming.to.keys.len() as u32;
            let state = ShardState::Arriving { have: of / 2, of };
            copies.push(ShardView { state, ..serving(&coming.to) });
        }
        let sharding = ShardingView {
            map: Rc::clone(&map),
            keeps_map: number == 0,
            controller: None,
            up: Vec::new(),
            copies,
            traffic: Traffic::default(),
        };
        NodeFrame {
            id,
            position: Position { x_km: 400 * i32::from(number), y_km: 0 },
            status: Status::Up,
            clock_ahead_ns: 0,
            clock_drift_ppm: 0,
            slow: 1,
            disk_delay: netsplit_sim::time::Span::ZERO,
            lie: None,
            queue: 0,
            utilisation: 0.0,
            configuration: Rc::default(),
            replica: ReplicaView { sharding: Some(sharding), ..ReplicaView::default() },
            stamp: Default::default(),
        }
    };
    Frame { now: Time(2_000_000_000), nodes: (0..nodes).map(node).collect(), ..Frame::default() }
}

/// Reads of these keys, one each millisecond.
pub(crate) fn reads(keys: &[u32], from_ms: u64) -> History {
    let mut history = History::default();
    for (place, key) in keys.iter().enumerate() {
        history.operations.push(Operation {
            id: OpId(place as u32),
            client: ClientId(0),
            call: Call::Read { key: Key(*key) },
            query: None,
            node: Some(n(1)),
            invoked: Time((from_ms + place as u64) * 1_000_000),
            invoked_event: EventId(place as u32),
            returned: None,
            returned_event: EventId::NONE,
            outcome: Outcome::Pending,
            version: None,
        });
    }
    history
}

fn split(frame: &Frame, pointed: Pointed) -> Shards<'_> {
    Shards::of(frame, pointed).expect("it is split")
}

fn labels(map: &ShardMap) -> Vec<String> {
    let frame = frame(map, 2);
    split(&frame, Pointed::default()).shards.into_iter().map(|shard| shard.label).collect()
}

#[test]
fn the_only_controllers_shard_map_is_preferred_if_available() {
    let mut frame = frame(&chapter(), 2);
    let newer = ShardMap { version: 9, ..chapter() };
    frame.nodes[1].replica.sharding.as_mut().expect("it has one").map = Rc::new(newer);
    assert_eq!(split(&frame, Pointed::default()).map.version, 3, "who keeps the map knows best");
    frame.nodes[0].replica.sharding = None;
    assert_eq!(split(&frame, Pointed::default()).map.version, 9);
}

#[test]
fn shards_have_letters_and_a_load() {
    let map = chapter();
    assert_eq!(labels(&map), ["A", "B", "C"]);
    let load = Demand::of(&reads(&[0, 0, 0, 4], 1_500), &map, Time(2_000_000_000));
    assert_eq!(load.by_shard, [3.0, 1.0, 0.0]);
}

#[test]
fn only_the_last_second_counts_as_load() {
    let map = chapter();
    let mut history = reads(&[8, 8], 100);
    let late = reads(&[0, 4], 1_500).operations;
    history.operations.extend(late);
    let load = Demand::of(&history, &map, Time(2_000_000_000));
    assert_eq!(load.by_shard, [1.0, 1.0, 0.0]);
    // In a run shorter than a second, the rate is over the time so far.
    assert_eq!(Demand::of(&reads(&[0], 100), &map, Time(200_000_000)).by_shard, [5.0, 0.0, 0.0]);
}

#[test]
fn double_letters_follow_z() {
    let shards: Vec<Shard> = (0..27).map(|id| shard(id + 1, &[id], &[1])).collect();
    let labels = labels(&map(shards, 27));
    assert_eq!((labels[0].as_str(), labels[26].as_str()), ("A", "AA"));
}

#[test]
fn a_shard_without_keys_is_not_listed() {
    let mut map = chapter();
    map.owners = Rc::from([0, 0, 0, 0, 0, 0, 0, 0, 2, 2, 2, 2]);
    assert_eq!(labels(&map), ["A", "C"]);
}

#[test]
fn pointing_highlights_a_shards_replicas_or_a_nodes_shards() {
    let frame = frame(&chapter(), 3);
    let lit = |pointed: Pointed| {
        let split = split(&frame, pointed);
        let copies = |node: &NodeFrame| split.copies(node.id).iter().map(|copy| copy.lit).collect::<Vec<_>>();
        (
            split.shards.iter().map(|shard| split.is_lit(shard)).collect::<Vec<_>>(),
            frame.nodes.iter().map(copies).collect::<Vec<_>>(),
        )
    };
    let by_shard = lit(Pointed { shard: Some(Key(9)), ..Pointed::default() });
    let copies = vec![vec![false, true], vec![false, true], vec![]];
    assert_eq!(by_shard, (vec![false, false, true], copies));
    let by_node = lit(Pointed { node: Some(n(2)), ..Pointed::default() });
    let copies = vec![vec![false, false], vec![true, true], vec![]];
    assert_eq!(by_node, (vec![false, true, true], copies));
}

#[test]
fn a_split_point_stays_between_its_neighbours() {
    let frame = frame(&chapter(), 2);
    let room = |key| split(&frame, Pointed::default()).room(Key(key));
    assert_eq!(room(4), (Key(1), Key(7)), "a split point stays before the next one");
    assert_eq!(room(8), (Key(5), Key(11)), "and no range is empty");
}

#[test]
fn a_moving_shard_has_an_arrow_and_an_arriving_replica() {
    let mut map = chapter();
    map.nodes.push(n(3));
    map.moves.push(Move { to: shard(4, &[0, 1, 2, 3], &[3]), from: vec![ShardId(1)], sealing: false });
    let frame = frame(&map, 3);
    let split = split(&frame, Pointed::default());
    assert_eq!(split.arrows(), [(n(1), n(3))]);
    let coming = &split.copies(n(3))[0];
    assert_eq!(
        (coming.label.as_str(), coming.state, coming.share, coming.place),
        ("D", "arriving", Some(0.5), None)
    );
}
