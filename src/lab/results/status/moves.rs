//! Says which keys a join or a leave moves, and why another scheme would move a different number.

use netsplit_shards::moves::{Alternative, Cause, Change, KeyMove, Moves, headline};
use netsplit_sim::ids::NodeId;

use super::{Status, Tone, texts};
use crate::design::setup::headline::listed;
use crate::state::run::Run;
use crate::units;

/// More nodes than this are counted and not named.
const NAMED: usize = 3;

/// `None` unless a node has just joined or left.
pub(super) fn status(run: &Run) -> Option<Status> {
    let moves = &run.moves;
    let change = moves.change.as_ref().filter(|change| change.is_last_step || !change.is_done)?;
    let (node, is_join) = match change.cause {
        Cause::Join(node) => (node, true),
        Cause::Leave(node) => (node, false),
        Cause::Other => return None,
    };
    let bystanders =
        moves.keys.iter().filter(|key| key.moves() && key.from != node && key.to != node).count();
    let end: fn(&KeyMove) -> NodeId = if is_join { |key| key.from } else { |key| key.to };
    let (name, partners) = (run.node_name(node), named(run, &moves.nodes_of_moved(end)));
    let text = match (is_join, moves.follows_ring) {
        _ if change.moved == 0 => return None,
        _ if bystanders > 0 => texts::bystanders_move(
            count(bystanders),
            if bystanders == 1 { texts::MOVES } else { texts::MOVE },
            name,
        ),
        (true, true) => texts::takes_arcs(name, partners),
        (true, false) => texts::takes_keys(name, partners),
        (false, true) => texts::passes_clockwise(name, partners),
        (false, false) => texts::passes_keys(name, partners),
    };
    let total = headline(moves, &run.map_names()).map(|line| line.title + ".").unwrap_or_default();
    Some(Status::new(Tone::Plain, text).and(&total).and(&detail(moves, change, is_join)))
}

fn detail(moves: &Moves, change: &Change, is_join: bool) -> String {
    let others = moves.keys.iter().filter(|key| key.gains_replica && !key.moves()).count();
    let after = moves.members.len();
    let before = if is_join { after - 1 } else { after + 1 };
    let (keys, nodes) = (moves.keys.len(), before.max(after));
    let even = (keys + nodes / 2) / nodes;
    // Off by a third and by more than one key, which rounding can't explain.
    let is_uneven = change.moved.abs_diff(even) > (even / 3).max(1);
    match change.alternative {
        _ if others > 0 => texts::other_replicas_move(count(others)),
        _ if moves.follows_ring && is_uneven => texts::uneven_ring(count(even)),
        Some((Alternative::Modulo, moved)) if moved > change.moved => texts::modulo_moves_more(before, after),
        Some((Alternative::Ring, _)) => texts::modulo_keeps(before, after),
        _ => String::new(),
    }
}

fn count(keys: usize) -> String {
    units::count(keys as u64, texts::KEY)
}

fn named(run: &Run, nodes: &[NodeId]) -> String {
    if nodes.len() > NAMED {
        return texts::other_nodes(nodes.len());
    }
    listed(&nodes.iter().map(|node| run.node_name(*node).to_owned()).collect::<Vec<_>>())
}
