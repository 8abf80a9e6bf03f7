//! The keys that move when a node joins. The partitioning schemes of the simulator place each key before and after.

use netsplit_protocols::partitioning::{modulo, ring};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::NodeId;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Map, Mark, Row, Shape, Table};
use crate::question::{Choice, Form, Question, joined, listed};
use crate::script::node_id;
use crate::texts;

/// The last one joins.
const NAMES: [&str; 4] = ["A", "B", "C", "D"];
const JOINING: NodeId = NodeId(3);
/// The number of hash values.
const HASHES: u64 = 100;
/// Keys and nodes take different slots of the ring, so that they are far enough apart for a finger.
const SLOTS: usize = 18;
const KEYS_ON_RING: usize = 9;
const RADIUS: f64 = 146.0;

pub(super) fn with_modulo(draws: &mut Draws, cases: Cases) -> Question {
    first_accepted(|| by_modulo(draws, cases).filter(moves_only_some))
}

pub(super) fn with_ring(draws: &mut Draws, cases: Cases) -> Question {
    first_accepted(|| on_ring(draws, cases).filter(moves_only_some))
}

fn moves_only_some(question: &Question) -> bool {
    let moving = question.choices().iter().filter(|choice| choice.is_right).count();
    (1..question.choices().len()).contains(&moving)
}

fn on_ring(draws: &mut Draws, cases: Cases) -> Option<Question> {
    let virtual_nodes = draws.between(1, 2);
    let slots = draws.distinct(KEYS_ON_RING + NAMES.len() * virtual_nodes, SLOTS);
    let mut keys: Vec<u64> = slots.iter().map(|slot| 3 + *slot as u64 * HASHES / SLOTS as u64).collect();
    let points = keys.split_off(KEYS_ON_RING).into_iter().enumerate();
    let mut after: Vec<_> = points.map(|(index, hash)| (hash, node_id(index % NAMES.len()))).collect();
    keys.put_in_order();
    after.put_in_order();
    let before: Vec<_> = after.iter().copied().filter(|(_, node)| *node != JOINING).collect();

    let owners =
        |key: &u64| [&before, &after].map(|points| ring::owner(points, *key).expect("there are nodes"));
    let moving = || keys.iter().filter(|key| owners(key)[1] == JOINING);
    let leaves_a_key_behind = |key: &u64| keys.iter().any(|other| owners(other) == [owners(key)[0]; 2]);
    let follows_old_node = |key: &u64| {
        after.iter().rfind(|(hash, _)| hash < key).or(after.last()).is_some_and(|(_, node)| *node != JOINING)
    };
    // A ring is meant to move few keys, and a small sample must not suggest otherwise.
    let is_typical = moving().count() <= KEYS_ON_RING / 3;
    if !cases.allow(is_typical && moving().any(leaves_a_key_behind) && moving().any(follows_old_node)) {
        return None;
    }

    let choice = |key: &u64| {
        let [old, new] = owners(key);
        let reason = if old == new {
            texts::key_stays(NAMES[old.index()])
        } else {
            texts::key_moves(NAMES[old.index()], NAMES[new.index()])
        };
        Choice { label: texts::key(key), is_right: old != new, reason, run: None }
    };
    let new_points = after.iter().filter(|(_, node)| *node == JOINING).map(|(hash, _)| hash);
    Some(Question {
        given: texts::ring_given(listed(new_points)),
        ask: texts::MOVING_ASK.to_owned(),
        figure: Figure::Map(map(&keys, &after)),
        form: Form::Many(keys.iter().map(choice).collect()),
        explanation: texts::RING_EXPLAINED.to_owned(),
        runs: Vec::new(),
    })
}

fn map(keys: &[u64], points: &[(u64, NodeId)]) -> Map {
    let at = |hash: u64, radius| Map::point(hash as f64 / HASHES as f64, radius);
    let arc = |from: u64, to: u64| {
        let is_long = (to + HASHES - from) % HASHES > HASHES / 2;
        let (from, to, is_long) = (at(from, RADIUS), at(to, RADIUS), u8::from(is_long));
        format!("M{:.1} {:.1}A{RADIUS} {RADIUS} 0 {is_long} 1 {:.1} {:.1}", from.x, from.y, to.x, to.y)
    };
    let described = points.iter().map(|(hash, node)| texts::point_described(NAMES[node.index()], hash));
    let mut map = Map {
        description: texts::ring_described(texts::CLOCKWISE, joined(described, " ")),
        lines: [(0, 25), (25, 50), (50, 75), (75, 0)].map(|(from, to)| arc(from, to)).concat(),
        ..Map::default()
    };
    for (index, key) in keys.iter().enumerate() {
        map.marks.push(Mark { at: at(*key, RADIUS), text: key.to_string(), shape: Shape::Key(index) });
    }
    for (index, &(hash, node)) in points.iter().enumerate() {
        let shape = if node == JOINING { Shape::MainNode } else { Shape::Node };
        map.marks.push(Mark { at: at(hash, RADIUS), text: NAMES[node.index()].to_owned(), shape });
        map.marks.push(Mark { at: at(hash, RADIUS - 38.0), text: hash.to_string(), shape: Shape::Label });
        if node == JOINING {
            map.decisive_lines += &arc(points[(index + points.len() - 1) % points.len()].0, hash);
        }
    }
    map.marks.push(Mark { at: at(0, 0.0), text: texts::CLOCKWISE.to_owned(), shape: Shape::Label });
    map
}

fn by_modulo(draws: &mut Draws, cases: Cases) -> Option<Question> {
    let nodes = draws.between(2, 4);
    let hashes = draws.distinct(5, 40);
    let owners = |hash: &usize| [nodes, nodes + 1].map(|nodes| modulo::bucket(*hash as u64, nodes));
    let moves = || hashes.iter().map(owners).filter(|[old, new]| old != new);
    // Most keys move, and not only to the new node.
    if !cases.allow(2 * moves().count() > hashes.len() && moves().any(|[_, new]| new < nodes)) {
        return None;
    }
    let name = |index: usize| format!("k{}", index + 1);
    let choice = |(index, hash): (usize, &usize)| {
        let [old, new] = owners(hash);
        let reason = texts::remainders(hash, nodes, old, nodes + 1, new);
        Choice { label: name(index), is_right: old != new, reason, run: None }
    };
    let row = |(index, hash): (usize, &usize)| Row {
        name: name(index),
        cells: vec![Cell::plain(hash)],
        choice: Some(index),
        ..Row::default()
    };
    let headings = [texts::KEY_HEADING, texts::HASH_HEADING].map(str::to_owned).to_vec();
    Some(Question {
        given: texts::modulo_given(nodes, nodes + 1),
        ask: texts::MOVING_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: hashes.iter().enumerate().map(row).collect() }),
        form: Form::Many(hashes.iter().enumerate().map(choice).collect()),
        explanation: texts::modulo_explained(nodes, nodes + 1),
        runs: Vec::new(),
    })
}
