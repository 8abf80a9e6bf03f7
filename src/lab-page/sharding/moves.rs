//! The list of shards that are moving between nodes, with their progress.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::sharding::{Move, ShardState};

use super::{ShardingView, at, texts};
use crate::widgets::prelude::*;

/// The maximum number of moves listed.
const MOVES: usize = 6;

impl ShardingView<'_> {
    pub(super) fn moves(&self) -> Html {
        let moves = &self.sharding.map.moves;
        html! {
            <div class="moves" data-moves={moves.len().to_string()}>
                <h3>{ texts::MOVING_NOW }</h3>
                if moves.is_empty() { <p class="nothing">{ texts::NOTHING_MOVES }</p> }
                <ul>{ for moves.iter().take(MOVES).map(|shard_move| self.shard_move(shard_move)) }</ul>
                if moves.len() > MOVES { <p class="small">{ texts::and_more(moves.len() - MOVES) }</p> }
            </div>
        }
    }

    /// A shard that is moving to new nodes.
    fn shard_move(&self, shard_move: &Move) -> Html {
        let Self { sharding, .. } = self;
        let (id, new, keys) = (shard_move.to.id, &shard_move.to.members, shard_move.to.keys.len() as u32);
        let here = new.iter().map(|node| match sharding.view(*node, id).map(|copy| copy.state) {
            Some(ShardState::Arriving { have, of }) => (have, of),
            Some(ShardState::Serving | ShardState::Sealed) => (keys, keys),
            None => (0, keys),
        });
        let (have, of) = here.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
        let progress = if shard_move.sealing || (of > 0 && have >= of) {
            texts::STOPPING_OLD.to_owned()
        } else {
            texts::place_of(units::grouped(have.into()), units::count(of.into(), "key"))
        };
        let old = shard_move.from.iter().filter_map(|id| sharding.map.shard(*id));
        let mut old: Vec<NodeId> = old.flat_map(|shard| shard.members.clone()).collect();
        old.put_in_order();
        old.dedup();
        let without = |some: &[NodeId], others: &[NodeId]| {
            let rest: Vec<NodeId> = some.iter().copied().filter(|node| !others.contains(node)).collect();
            self.names(if rest.is_empty() { some } else { &rest })
        };
        let (leaving, joining) = (without(&old, new), without(new, &old));
        let way =
            if leaving == joining { texts::rebuilt_on(joining) } else { format!("{leaving} → {joining}") };
        let label = sharding.replaced(shard_move).filter(|_| shard_move.from.len() == 1);
        let what = label.map_or_else(|| units::count(keys.into(), "key"), str::to_owned);
        let share = f64::from(have) / f64::from(of.max(1));
        html! {
            <li key={id.0} data-move={id.0.to_string()} data-have={have.to_string()} data-of={of.to_string()}>
                <span><b>{ what }</b>{ ": " }{ way }</span>
                <span class="unit">{ progress }</span>
                <svg class="progress" width="100%" height="4" aria-hidden="true">
                    <rect class="whole" x="0" y="0" width="100%" height="4" /><rect x="0" y="0" width={at(share)} height="4" /></svg>
            </li>
        }
    }
}
