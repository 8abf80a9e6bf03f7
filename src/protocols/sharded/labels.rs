//! Chooses the labels that people see on shards. Every change of a shard's keys or nodes makes a new shard, so a label
//! has to be inherited to stay with its data.

use netsplit_sim::sharding::{Move, Shard, ShardLabel, ShardMap};

/// Labels the moves that are not yet in `map`. Each takes the label of a shard that it replaces: preferably one on the same
/// nodes, and then the one that most of its keys come from. A move that inherits none gets the first unused label.
pub(super) fn hand_down(map: &ShardMap, moves: &mut [Move]) {
    let is_new = |moved: &Move| map.moves.iter().all(|known| known.to.id != moved.to.id);
    let mut unlabelled: Vec<usize> = (0..moves.len()).filter(|&place| is_new(&moves[place])).collect();
    let mut given: Vec<ShardLabel> =
        moves.iter().filter(|moved| !is_new(moved)).map(|moved| moved.to.label).collect();
    // A shard may have taken over already from one that is still being replaced.
    let stays = |shard: &&Shard| moves.iter().all(|moved| !moved.from.contains(&shard.id));
    given.extend(map.shards.iter().filter(stays).map(|shard| shard.label));
    let mut claims = Vec::new();
    for &place in &unlabelled {
        let Move { to, from, .. } = &moves[place];
        for old in from.iter().filter_map(|id| map.shard(*id)) {
            let shared = to.keys.iter().filter(|key| old.keys.binary_search(key).is_ok()).count();
            claims.push(((old.members == to.members, shared), place, old.label));
        }
    }
    // In a tie, the first move gets the label.
    while let Some(&(_, place, label)) = (claims.iter().rev())
        .filter(|(_, place, label)| unlabelled.contains(place) && !given.contains(label))
        .max_by_key(|(strength, ..)| *strength)
    {
        moves[place].to.label = label;
        unlabelled.retain(|other| *other != place);
        given.push(label);
    }
    given.extend(map.shards.iter().map(|shard| shard.label));
    let unused = (0..).map(ShardLabel).filter(|label| !given.contains(label));
    for (place, label) in unlabelled.into_iter().zip(unused) {
        moves[place].to.label = label;
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::ids::{Key, NodeId};
    use netsplit_sim::sharding::ShardId;

    use super::*;

    fn shard(id: u32, label: u16, keys: std::ops::Range<u32>, node: u16) -> Shard {
        Shard {
            id: ShardId(id),
            label: ShardLabel(label),
            keys: keys.map(Key).collect(),
            members: vec![NodeId(node)],
        }
    }

    fn labels(shards: Vec<Shard>, wanted: Vec<Shard>) -> Vec<u16> {
        let from_the_first = |to| Move { to, from: vec![ShardId(1)], sealing: false };
        let mut moves: Vec<Move> = wanted.into_iter().map(from_the_first).collect();
        hand_down(&ShardMap { shards, ..ShardMap::default() }, &mut moves);
        moves.iter().map(|moved| moved.to.label.0).collect()
    }

    #[test]
    fn the_part_that_stays_on_its_node_keeps_the_label_even_if_it_is_smaller() {
        assert_eq!(
            labels(vec![shard(1, 0, 0..9, 0)], vec![shard(2, 0, 0..7, 1), shard(3, 0, 7..9, 0)]),
            [1, 0]
        );
    }

    #[test]
    fn a_label_that_was_handed_down_already_is_not_given_twice() {
        let half_done = vec![shard(1, 0, 0..9, 0), shard(3, 0, 7..9, 0)];
        assert_eq!(labels(half_done, vec![shard(4, 0, 0..7, 2)]), [1]);
    }
}
