//! Chooses the labels that people see on shards. Every change of a shard's keys or nodes makes a new shard, so a label
//! has to be handed down to stay with its data.

use netsplit_sim::sharding::{Move, ShardLabel, ShardMap};

/// Labels the moves that are not yet in `map`. Each takes the label of a shard that it replaces: preferably one on the same
/// nodes, and then the one that most of its keys come from. A move that inherits none gets the first unused label.
pub(super) fn hand_down(map: &ShardMap, moves: &mut [Move]) {
    let is_new = |moved: &Move| map.moves.iter().all(|known| known.to.id != moved.to.id);
    let mut unlabelled: Vec<usize> = (0..moves.len()).filter(|&place| is_new(&moves[place])).collect();
    let mut given: Vec<ShardLabel> =
        moves.iter().filter(|moved| !is_new(moved)).map(|moved| moved.to.label).collect();
    let mut claims = Vec::new();
    for &place in &unlabelled {
        let Move { to, from, .. } = &moves[place];
        for old in from.iter().filter_map(|id| map.shard(*id)) {
            let shared = to.keys.iter().filter(|key| old.keys.binary_search(key).is_ok()).count();
            claims.push(((old.members == to.members, shared), place, old.label));
        }
    }
    // Of equal claims, the first move's wins.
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
